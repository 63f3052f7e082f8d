//! Asks what the API server of the newest Kubernetes would say about a Deployment.
#![expect(clippy::print_stdout, reason = "an example prints its result")]

use seaworthy_api::{NEWEST, verdict};
use seaworthy_yaml::Tree;

const MANIFEST: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replica: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: Web, image: web}]}
";

fn main() -> Result<(), &'static str> {
    let tree = Tree::from_yaml(MANIFEST);
    let root = tree.root().ok_or("the manifest is empty or invalid")?;
    let answer = verdict(root, "apps/v1", "Deployment", NEWEST);
    // Decoding finds the unknown field `replica`.
    for fault in answer.faults {
        println!("bytes {:?}: {:?}", fault.node.span().range(), fault.problem);
    }
    // Validation refuses the name `Web`.
    for refusal in answer.refusals {
        println!(
            "bytes {:?}: {:?}",
            refusal.place.node().span().range(),
            refusal.error
        );
    }
    Ok(())
}
