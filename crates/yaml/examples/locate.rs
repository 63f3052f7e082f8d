//! Reads a manifest as Kubernetes does, and shows where a surprising value is written.
#![expect(clippy::print_stdout, reason = "an example prints its result")]

use seaworthy_yaml::Tree;

const MANIFEST: &str = "\
kind: ConfigMap
data:
  country: NO
  version: 1.10
";

fn main() -> Result<(), &'static str> {
    let tree = Tree::from_yaml(MANIFEST);
    let root = tree.root().ok_or("the manifest is empty or invalid")?;
    for value in root.entries_at("/data") {
        let bytes = value.span().range();
        // Prints `Bool(false)` for `NO`, and `Float(1.1)` for `1.10`.
        println!("bytes {bytes:?}: `{}` is {:?}", value.raw(), value.scalar());
    }
    Ok(())
}
