//! Builds an overlay, and asks which patch wrote a field.
#![expect(clippy::print_stdout, reason = "an example prints its result")]

use std::error::Error;

use seaworthy_base::files::{Lines, MemoryFiles, ProjectFiles};
use seaworthy_kustomize::{BuildOptions, build};
use seaworthy_yaml::Tree;

fn main() -> Result<(), Box<dyn Error>> {
    let web = |replicas| {
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: web}}\nspec: {{replicas: {replicas}}}\n"
        )
    };
    let files = MemoryFiles::from_iter([
        ("base/kustomization.yaml", "resources: [web.yaml]"),
        ("base/web.yaml", &web(1)),
        (
            "prod/kustomization.yaml",
            "{resources: [../base], patches: [{path: scale.yaml}]}",
        ),
        ("prod/scale.yaml", &web(3)),
    ]);
    let built = build(&files, "prod", BuildOptions::default());
    if let Some(error) = built.error {
        return Err(error.message.into());
    }
    let rendered = built.rendered;

    // Prints the patch in `prod/scale.yaml` first, and the value that it replaced in `base/web.yaml` last.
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
