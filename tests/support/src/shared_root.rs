//! Where the external test data is.

use std::env;
use std::path::{Path, PathBuf};

/// `$SEAWORTHY_SHARED`, or `../shared`. A relative path starts at the root of the workspace.
pub(crate) fn shared_root(workspace: &Path) -> PathBuf {
    workspace.join(env::var_os("SEAWORTHY_SHARED").unwrap_or_else(|| "../shared".into()))
}
