//! Embeds every `rules/<group>/<id>.yaml`, so adding a file adds a rule.
//!
//! The parts that a run needs go into one JSON text, which loads in under 1 ms instead of 10 ms for the YAML files. The full files
//! are also embedded for `seaworthy explain`. The generators in `tables/` and `schemas/` convert their data to Rust.

use std::collections::BTreeMap;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

#[path = "tables/backups.rs"]
mod backups;
#[path = "tables/charts.rs"]
mod charts;
#[path = "schemas/compact.rs"]
mod compact;
#[path = "schemas/constraints.rs"]
mod constraints;
#[expect(
    dead_code,
    unreachable_pub,
    reason = "only the rule's format is used here"
)]
#[path = "src/rule/file.rs"]
mod file;
#[expect(
    dead_code,
    unreachable_pub,
    reason = "only the rule's format is used here"
)]
#[path = "src/finding.rs"]
mod finding;
#[path = "tables/kubernetes_releases.rs"]
mod kubernetes_releases;
#[path = "tables/lifecycle.rs"]
mod lifecycle;
#[expect(unreachable_pub, reason = "only the rule's format is used here")]
#[path = "src/manifest/role.rs"]
mod manifest;
#[path = "schemas/operators.rs"]
mod operator_schemas;
#[path = "tables/operators.rs"]
mod operators;
#[path = "tables/peers.rs"]
mod peers;
#[expect(dead_code, reason = "only the hash is used here")]
#[path = "src/schema/name_index.rs"]
mod place_of_name;
#[path = "schemas/places.rs"]
mod places;
#[path = "tables/provisioners.rs"]
mod provisioners;
#[path = "tables/retired.rs"]
mod retired;
#[path = "tables/roles.rs"]
mod roles;
#[path = "tables/rows.rs"]
mod rows;
#[expect(
    dead_code,
    unused_imports,
    unreachable_pub,
    reason = "only the rule's format is used here"
)]
#[path = "src/span/mod.rs"]
mod span;

/// The file of a table, and the function that converts it to Rust.
type Table = (&'static str, fn(&str) -> Result<String, String>);

/// The generated files in `OUT_DIR`, with their sources.
const TABLES: &[(&str, Table)] = &[
    ("backups.rs", ("tables/backups.yaml", backups::rust)),
    ("charts.rs", ("tables/charts.yaml", charts::rust)),
    (
        "kubernetes_releases.rs",
        ("tables/kubernetes-releases.yaml", kubernetes_releases::rust),
    ),
    (
        "lifecycle.rs",
        ("tables/api-versions.yaml", lifecycle::rust),
    ),
    ("operators.rs", ("tables/operators.yaml", operators::rust)),
    ("peers.rs", ("tables/peers.yaml", peers::rust)),
    (
        "provisioners.rs",
        ("tables/provisioners.yaml", provisioners::rust),
    ),
    ("retired.rs", ("tables/retired.yaml", retired::rust)),
    ("roles.rs", ("tables/roles.yaml", roles::rust)),
    ("gates.rs", ("schemas/gates.txt", compact::gates)),
    (
        "versions.rs",
        (
            "tables/kubernetes-releases.yaml",
            kubernetes_releases::versions,
        ),
    ),
    ("schema.rs", ("schemas/kubernetes.txt", compact::rust)),
];

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=rules");
    println!("cargo::rerun-if-changed=schemas");
    println!("cargo::rerun-if-changed=tables");
    println!("cargo::rerun-if-changed=src/rule/file.rs");
    let root = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let out = PathBuf::from(env::var("OUT_DIR")?);
    embed_rules(&root.join("rules"), &out)?;
    for (name, (file, rust)) in TABLES {
        let text = fs::read_to_string(root.join(file))?;
        fs::write(out.join(name), rust(&text)?)?;
    }
    for (name, text) in read_files(&root.join("tables/checks"))? {
        let rust = rows::table(&text).map_err(|error| format!("tables/checks/{name}: {error}"))?;
        fs::write(out.join(format!("table-{name}")).with_extension("rs"), rust)?;
    }
    let tables = read_files(&root.join("schemas/constraints"))?;
    fs::write(out.join("constraints.rs"), constraints::rust(&tables)?)?;
    let tables = read_files(&root.join("schemas/operators"))?;
    fs::write(
        out.join("operator_schemas.rs"),
        operator_schemas::rust(&tables)?,
    )?;
    Ok(())
}

/// Writes the run-time data and the documentation of every rule.
fn embed_rules(rules: &Path, out: &Path) -> Result<(), Box<dyn Error>> {
    let mut hot = Vec::new();
    let (mut pages, mut checks) = (String::new(), String::new());
    for (group, id, path) in rule_files(rules)? {
        let text = fs::read_to_string(&path)?;
        let rule: file::RuleFile =
            serde_yaml::from_str(&text).map_err(|error| format!("{}: {error}", path.display()))?;
        if !rule.is_declared() {
            checks.push_str(&check_entry(&group, &id, rule.target));
        }
        // A `serde_json::Value` would sort the cases, and the first matching one wins.
        let file = serde_json::to_string(&without_page(rule))?;
        hot.push(format!(
            r#"{{"id":{id:?},"group":{group:?},"file":{file}}}"#
        ));
        pages.push_str(&format!(
            "    ({id:?}, {group:?}, include_str!({path:?})),\n"
        ));
    }
    fs::write(out.join("rules.json"), format!("[{}]", hot.join(",")))?;
    fs::write(out.join("checks.rs"), format!("&[\n{checks}]\n"))?;
    fs::write(out.join("pages.rs"), format!("&[\n{pages}]\n"))?;
    Ok(())
}

/// Registers `check` in `src/checks/<group>/<id>.rs`. The compiler then verifies that it takes the context of the rule's `target`.
fn check_entry(group: &str, id: &str, target: Option<file::Target>) -> String {
    use file::Target;
    let context = match target {
        None => "Set",
        Some(Target::Document | Target::Component) => "Document",
        Some(Target::Object | Target::RbacRule) => "Object",
        Some(Target::Workload | Target::Pod) => "Workload",
        Some(Target::Container) => "Container",
    };
    let module = format!("{group}::{id}").replace('-', "_");
    format!("    ({id:?}, Check::{context}(|context| {{ {module}::check(context); }})),\n")
}

/// Group, id and path of a rule.
type Place = (String, String, PathBuf);

/// Every rule, sorted by id.
fn rule_files(rules: &Path) -> Result<Vec<Place>, Box<dyn Error>> {
    let mut found = Vec::new();
    for group in fs::read_dir(rules)? {
        let group = group?.path();
        for file in fs::read_dir(&group)? {
            let file = file?.path();
            let name = |path: &Path| {
                path.file_stem()
                    .unwrap_or_default()
                    .to_string_lossy()
                    .into_owned()
            };
            if file.extension().is_none_or(|extension| extension != "yaml") {
                return Err(format!("{}: a rule file must end in `.yaml`", file.display()).into());
            }
            found.push((name(&group), name(&file), file));
        }
    }
    found.sort_by(|left, right| left.1.cmp(&right.1));
    Ok(found)
}

/// Removes the documentation and examples from a rule.
fn without_page(mut rule: file::RuleFile) -> file::RuleFile {
    rule.docs.clear();
    rule.links.clear();
    rule.examples = file::Examples::default();
    rule
}

/// The text of each file in a directory, by file name.
fn read_files(directory: &Path) -> Result<BTreeMap<String, String>, Box<dyn Error>> {
    let mut files = BTreeMap::new();
    for file in fs::read_dir(directory)? {
        let path = file?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        files.insert(name.into_owned(), fs::read_to_string(&path)?);
    }
    Ok(files)
}
