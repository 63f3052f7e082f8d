//! What the tests and benchmarks of all packages share.
#![expect(
    clippy::unwrap_used,
    reason = "a helper that fails is a test that fails"
)]

pub mod clock;
pub mod heap;
pub mod helm_cases;
mod random;
mod shared_root;
pub mod shell;

use std::path::{Path, PathBuf};

pub use random::Random;
pub use seaworthy_testing_macros::{
    needs_file_permissions, needs_program, needs_shared, needs_success,
};

/// The root of the workspace.
#[must_use]
pub fn workspace() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .unwrap()
}

/// A part of the external test data, for a test with [`needs_shared`].
///
/// # Panics
/// If it is missing.
#[must_use]
#[track_caller]
pub fn shared(part: &str) -> PathBuf {
    find_shared(part)
        .unwrap_or_else(|| panic!("`{part}` is not in `../shared` or `$SEAWORTHY_SHARED`"))
}

/// A part of the external test data, if it exists.
#[must_use]
pub fn find_shared(part: &str) -> Option<PathBuf> {
    let path = shared_root::shared_root(workspace()).join(part);
    path.exists().then_some(path)
}

/// A `.tgz` with these files.
#[must_use]
pub fn archive(files: &[(&str, &str)]) -> Vec<u8> {
    let mut archive = tar::Builder::new(flate2::write::GzEncoder::new(
        Vec::new(),
        flate2::Compression::fast(),
    ));
    for (path, text) in files {
        // `set_path` would refuse the hostile names.
        let mut header = tar::Header::new_gnu();
        header.as_old_mut().name[..path.len()].copy_from_slice(path.as_bytes());
        header.set_size(text.len() as u64);
        header.set_cksum();
        archive.append(&header, text.as_bytes()).unwrap();
    }
    archive.into_inner().unwrap().finish().unwrap()
}

/// How many cases make one step: 1 in an optimized build or with `SEAWORTHY_ALL=1`, otherwise `nth`.
#[must_use]
pub fn stride(nth: usize) -> usize {
    if cfg!(debug_assertions) && std::env::var_os("SEAWORTHY_ALL").is_none() {
        nth
    } else {
        1
    }
}
