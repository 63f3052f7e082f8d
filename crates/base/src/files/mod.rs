//! Files as the renderers and the rules see them: bytes, decoded text, lines and columns. Nothing here touches the disk.

mod decode;
mod error;
mod lines;
mod locator;
mod memory;
mod project_files;
mod remote;

pub use decode::decode;
pub use error::{InvalidBytes, ReadError, ReadErrorKind};
pub use lines::Lines;
pub use locator::Locator;
pub use memory::MemoryFiles;
pub use project_files::ProjectFiles;
pub use remote::{
    DOWNLOADS, Download, Remote, RemoteKind, Unavailable, UrlParts, address_of, is_download,
};
