//! Embeds every `<group>/<id>.yaml`, so adding a file adds a rule, and converts `tables/` to Rust.

mod tables;

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_yaml::Mapping;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

// Without a `rerun-if-changed` line, Cargo runs it again when any file of the package changes or is added.
fn main() -> Result<()> {
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let mut rules = Vec::new();
    for group in entries(&root)?.iter().filter(|path| path.is_dir()) {
        for file in entries(group)? {
            let named = |error: &dyn std::fmt::Display| format!("{}: {error}", file.display());
            match file.extension().and_then(|extension| extension.to_str()) {
                Some("yaml") => {
                    let row = rule_row(stem(group), &file).map_err(|error| named(&error))?;
                    rules.push((stem(&file).to_owned(), row));
                }
                Some("table") => {
                    let rust = tables::rust(stem(&file), &fs::read_to_string(&file)?);
                    let rust = rust.map_err(|error| named(&error))?;
                    fs::write(out.join(stem(&file)).with_extension("rs"), rust)?;
                }
                Some("yml") => return Err(named(&"a rule file must end in `.yaml`").into()),
                _ => {}
            }
        }
    }
    rules.sort();
    let rows: String = rules.into_iter().map(|(_, row)| row).collect();
    Ok(fs::write(out.join("rules.rs"), format!("&[\n{rows}]\n"))?)
}

/// The source of one `EmbeddedRule`.
fn rule_row(group: &str, path: &Path) -> Result<String> {
    // A mapping keeps the order of the cases. The first one that matches wins.
    let mut rule: Mapping = serde_yaml::from_str(&fs::read_to_string(path)?)?;
    rule.retain(|key, _| !matches!(key.as_str(), Some("docs" | "links" | "examples")));
    let (id, json) = (stem(path), serde_json::to_string(&rule)?);
    let check = if path.with_extension("rs").exists() {
        // The compiler verifies that the function takes the context of the rule's `target`.
        let context = match rule.get("target").and_then(|target| target.as_str()) {
            None => "Set",
            Some("document" | "component") => "Document",
            Some("object" | "rbac-rule") => "Object",
            Some("workload" | "pod") => "Workload",
            Some("container") => "Container",
            Some(other) => return Err(format!("unknown target `{other}`").into()),
        };
        let module = format!("crate::{group}::{id}").replace('-', "_");
        format!("Some(Check::{context}(|context| {{ {module}::check(context); }}))")
    } else if has_logic(&rule) {
        "None".to_owned()
    } else {
        // The pipeline reports these rules, such as `build-failed`.
        "Some(Check::Set(|_| {}))".to_owned()
    };
    Ok(format!(
        "EmbeddedRule {{ id: {id:?}, group: {group:?}, json: {json:?}, yaml: include_str!({path:?}), check: {check} }},\n"
    ))
}

/// Whether a rule, or one of its cases, declares what it checks.
fn has_logic(rule: &Mapping) -> bool {
    let cases = rule.get("cases").and_then(|cases| cases.as_mapping());
    let mut cases = cases.into_iter().flat_map(Mapping::values);
    ["assert", "cel", "flags"]
        .iter()
        .any(|key| rule.contains_key(key))
        || cases.any(|case| case.as_mapping().is_some_and(has_logic))
}

fn entries(directory: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(directory)?;
    entries.map(|entry| Ok(entry?.path())).collect()
}

fn stem(path: &Path) -> &str {
    path.file_stem()
        .and_then(|stem| stem.to_str())
        .unwrap_or_default()
}
