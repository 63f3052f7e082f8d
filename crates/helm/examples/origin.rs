//! Renders a chart, and asks where a field of the output came from.
#![expect(clippy::print_stdout, reason = "an example prints its result")]

use std::error::Error;

use seaworthy_base::files::{Lines, MemoryFiles, ProjectFiles};
use seaworthy_helm::{Chart, Release};
use seaworthy_yaml::Tree;

const TEMPLATE: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
";

fn main() -> Result<(), Box<dyn Error>> {
    let files = MemoryFiles::from_iter([
        (
            "web/Chart.yaml",
            "apiVersion: v2\nname: web\nversion: 1.0.0\n",
        ),
        ("web/values.yaml", "replicas: 3\n"),
        ("web/templates/deployment.yaml", TEMPLATE),
    ]);
    let rendered = Chart::load(&files, "web")?
        .render(&Release::default())
        .output;

    // Prints `web/values.yaml:1`, then `web/templates/deployment.yaml:6`.
    let tree = Tree::from_yaml(&rendered.text);
    let replicas = tree
        .root()
        .and_then(|root| root.at("/spec/replicas"))
        .ok_or("no replicas")?;
    let (_, origin) = rendered
        .origins
        .within(replicas.span())
        .next()
        .ok_or("no origin")?;
    println!("replicas: {}", replicas.raw());
    for origin in rendered.origins.chain(origin) {
        let path = &rendered.files[origin.location.source.0 as usize];
        let text = files.text(path).ok_or("unknown file")?;
        let line = Lines::new(&text).position(origin.location.span.start).line;
        println!("  from {path}:{line} ({:?})", origin.role);
    }
    Ok(())
}
