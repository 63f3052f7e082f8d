//! Read access to the files of a project, for what is made of many of them: charts and kustomizations.

use std::sync::Arc;

use super::{Download, ReadError, Remote};

/// The files that a renderer can read.
///
/// Paths are relative to the root of the project, with `/` between segments and without `.` and `..`; the root itself is `""`.
/// A link that leads out of the project counts as missing. In a check, so does a file that Git ignores.
pub trait ProjectFiles: Sync {
    /// The bytes of a regular file.
    ///
    /// # Errors
    ///
    /// When there is no such file, or it cannot be read or is too large.
    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError>;

    /// The decoded text of a file, which origins point into; `None` if it is missing or is not text.
    fn text(&self, path: &str) -> Option<String> {
        super::decode(self.read(path).ok()?.to_vec()).ok()
    }

    /// The names in a directory, sorted, each with whether it is a directory; `None` if `path` is not a directory.
    fn list(&self, path: &str) -> Option<Vec<(String, bool)>>;

    /// Looks for something from elsewhere among the downloads. It never uses the network.
    fn download(&self, _remote: &Remote) -> Download {
        Download::Pending
    }

    /// The total size of the files that were read so far. A file counts once, however many links lead to it.
    fn bytes_read(&self) -> usize {
        0
    }

    /// Whether a file is missing and Git ignores it, so that it is probably created before a build.
    fn is_created_locally(&self, _path: &str) -> bool {
        false
    }
}
