//! Generates the index of the operator tables in `schemas/operators/`.

use std::collections::{BTreeMap, BTreeSet};

/// Returns the Rust source that `src/custom/operators.rs` includes. `tables` maps file names to their contents.
///
/// # Errors
/// If two tables define the same kind.
pub(crate) fn rust(tables: &BTreeMap<String, String>) -> Result<String, String> {
    let mut operators = String::new();
    let mut groups = BTreeSet::new();
    let mut owners = BTreeMap::new();
    for (index, (file, text)) in tables.iter().enumerate() {
        for line in text.lines().take_while(|line| !line.is_empty()) {
            let ["kind", group, _, kind, ..] = line.split([' ', '/']).collect::<Vec<_>>()[..]
            else {
                continue;
            };
            groups.insert((group, index));
            if let Some(other) = owners.insert((group, kind), file).filter(|it| *it != file) {
                return Err(format!("{other} and {file} both define {kind} of {group}"));
            }
        }
        let name = file.trim_end_matches(".txt");
        operators.push_str(&format!(
            "Operator::new({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/schemas/operators/\", {file:?}))),\n"
        ));
    }
    let (count, groups) = (tables.len(), Vec::from_iter(groups));
    Ok(format!(
        "static OPERATORS: [Operator; {count}] = [\n{operators}];\nstatic GROUPS: &[(&str, usize)] = &{groups:?};\n"
    ))
}
