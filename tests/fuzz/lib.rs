//! What the fuzz targets of the YAML parser share.

#[path = "../../crates/yaml/tests/oracle/invariants.rs"]
pub mod invariants;

use seaworthy_yaml::{Syntax, Tree};

/// Parses `bytes`, as YAML and as JSON, and hands each tree on with its text.
pub fn each_syntax(bytes: &[u8], mut look: impl FnMut(&Tree, &str)) {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    let mut tree = Tree::default();
    for syntax in [Syntax::Yaml, Syntax::Json] {
        tree.parse(text, syntax);
        look(&tree, text);
    }
}
