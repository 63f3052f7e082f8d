//! `src/` is layered: a module uses only lower layers and its own children.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The layers, lowest first. The table in `src/lib.rs` describes them.
const LAYERS: &[&[&str]] = &[
    &["span", "budget"],
    &["yaml", "value", "finding"],
    &["source", "json_schema", "cel"],
    &["schema", "helm", "fix"],
    &["manifest", "kustomize"],
    &["rule", "report", "render"],
    &["checks", "explain", "config", "suppress", "import"],
    &["lint", "survey", "server"],
    &["cli", "commands"],
];

/// The only module tree that can use each package. Packages that any module can use are not listed.
const PACKAGES: &[(&str, &str)] = &[
    ("anstream", "commands/terminal.rs"),
    ("anstyle", "report/paint.rs"),
    ("bumpalo", "helm/template/heap.rs"),
    ("cel", "cel/syntax.rs"),
    ("clap", "cli.rs"),
    ("clap_complete", "cli.rs"),
    ("clap_mangen", "cli.rs"),
    ("flate2", "helm/archive.rs"),
    ("gix", "source/git.rs"),
    ("globset", "source/globs.rs"),
    ("ignore", "source/gitignore.rs"),
    ("indicatif", "commands/terminal.rs"),
    ("ipnet", "value/ip.rs"),
    ("jsonschema", "json_schema.rs"),
    ("lsp_server", "server/mod.rs"),
    ("miette", "report/draw.rs"),
    ("percent_encoding", "value/path.rs"),
    ("regex", "value/pattern.rs"),
    ("regex_syntax", "value/pattern.rs"),
    ("serde_yaml", "rule/read.rs"),
    ("sha1", "helm/template/functions/encoding.rs"),
    ("similar", "fix/diff.rs"),
    ("strsim", "value/near.rs"),
    ("supports_hyperlinks", "commands/terminal.rs"),
    ("tempfile", "commands/fix.rs"),
    ("terminal_size", "commands/terminal.rs"),
    ("toml", "helm/template/functions.rs"),
    ("walkdir", "source/entries.rs"),
];

#[test]
fn modules_use_only_lower_layers() {
    let mut wrong = Vec::new();
    for (module, file, text) in modules() {
        let own = layer(&module).unwrap_or_else(|| panic!("`{module}` is on no layer"));
        for used in names_after_crate(&text) {
            let is_below = layer(&used).is_some_and(|other| other < own);
            if used != module && !is_below {
                wrong.push(format!("{}: `{module}` names `{used}`", file.display()));
            }
        }
        if text.contains("super::super") {
            wrong.push(format!("{}: `super::super`", file.display()));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_package_is_named_in_one_module() {
    let mut wrong = Vec::new();
    for (_, file, text) in modules() {
        let place = file
            .strip_prefix("src")
            .unwrap()
            .to_string_lossy()
            .replace('\\', "/");
        let is_away = |home: &str| {
            let children = format!("{}/", home.trim_end_matches(".rs"));
            home != place && !place.starts_with(&children)
        };
        for (package, home) in PACKAGES.iter().filter(|(_, home)| is_away(home)) {
            let code = text
                .lines()
                .filter(|line| !line.trim_start().starts_with("//"));
            let path = format!("{package}::");
            let names = |line: &str| {
                line.match_indices(&path).any(|(at, _)| {
                    !line[..at].ends_with(|c: char| c.is_alphanumeric() || c == '_' || c == ':')
                })
            };
            if code.into_iter().any(names) {
                wrong.push(format!(
                    "{place} names `{package}`, which belongs to {home}"
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn every_package_has_its_module() {
    let manifest = fs::read_to_string("Cargo.toml").unwrap();
    let table = manifest
        .split("[dependencies]")
        .nth(1)
        .unwrap()
        .split("\n[")
        .next()
        .unwrap();
    let shared_by_all = [
        "aho-corasick",
        "data-encoding",
        "jiff",
        "memchr",
        "rayon",
        "rustc-hash",
        "serde",
        "serde_json",
        "sha2",
        "thiserror",
    ];
    let names = table
        .lines()
        .filter_map(|line| line.split_once(" ="))
        .map(|(name, _)| name.trim());
    let homeless: Vec<_> = names
        .filter(|name| !shared_by_all.contains(name))
        .filter(|name| {
            PACKAGES
                .iter()
                .all(|(package, _)| *package != name.replace('-', "_"))
        })
        .collect();
    assert!(homeless.is_empty(), "{homeless:#?}");
}

#[test]
fn files_are_short() {
    let long: BTreeMap<_, _> = modules()
        .into_iter()
        .map(|(_, file, text)| {
            (
                file,
                text.split("#[cfg(test)]")
                    .next()
                    .unwrap_or_default()
                    .lines()
                    .count(),
            )
        })
        .filter(|(_, lines)| *lines > 500)
        .collect();
    assert!(long.is_empty(), "over 500 lines: {long:#?}");
}

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|layer| layer.contains(&module))
}

/// Top module, file and text of every file of the library.
fn modules() -> Vec<(String, PathBuf, String)> {
    let mut modules = Vec::new();
    for file in rust_files(Path::new("src")) {
        let below_src = file.strip_prefix("src").unwrap();
        let module = below_src.components().next().unwrap().as_os_str();
        let module = Path::new(module)
            .file_stem()
            .unwrap()
            .to_string_lossy()
            .into_owned();
        if module != "lib" && module != "main" {
            let text = fs::read_to_string(&file).unwrap();
            modules.push((module, file, text));
        }
    }
    assert!(modules.len() > 20, "the modules were not found");
    modules
}

fn rust_files(path: &Path) -> Vec<PathBuf> {
    if path.is_file() {
        return vec![path.to_owned()];
    }
    let entries = fs::read_dir(path).unwrap();
    entries
        .flat_map(|entry| rust_files(&entry.unwrap().path()))
        .collect()
}

/// Every `x` of a `crate::x` or a `crate::{x, …}` in code.
fn names_after_crate(text: &str) -> Vec<String> {
    let code = text
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"));
    let code = code.collect::<Vec<_>>().join("\n");
    code.split("crate::")
        .skip(1)
        .flat_map(first_names)
        .collect()
}

fn first_names(rest: &str) -> Vec<String> {
    let name = |text: &str| {
        let text = text.trim();
        text.split(|c: char| !c.is_alphanumeric() && c != '_')
            .next()
            .unwrap_or("")
            .to_owned()
    };
    let Some(group) = rest.strip_prefix('{') else {
        return vec![name(rest)];
    };
    let (mut depth, mut names, mut start) = (0, Vec::new(), 0);
    for (at, c) in group.char_indices() {
        match c {
            '{' => depth += 1,
            ',' | '}' if depth == 0 => {
                names.push(name(&group[start..at]));
                start = at + 1;
                if c == '}' {
                    break;
                }
            }
            '}' => depth -= 1,
            _ => {}
        }
    }
    names.retain(|name| !name.is_empty());
    names
}

/// A language server creates and drops the engine many times in one process.
#[test]
fn nothing_leaks_or_exits() {
    for (_, file, text) in modules() {
        for call in [".leak()", "::leak(", "mem::forget", "process::exit"] {
            assert!(!text.contains(call), "{} has {call}", file.display());
        }
    }
}

/// A module's root can define types for its children, but no children depend on each other in a circle.
#[test]
fn sibling_modules_have_no_cycles() {
    let files = modules();
    for parent in ["cel", "commands", "config", "lint"] {
        let mut uses: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (_, file, text) in files.iter().filter(|(module, ..)| module == parent) {
            let Some(child) = file.iter().nth(2) else {
                continue;
            };
            let child = child.to_string_lossy().replace(".rs", "");
            let code = text.split("#[cfg(test)]").next().unwrap().lines();
            let code: String = code
                .filter(|line| !line.trim_start().starts_with("//"))
                .collect();
            // In a grandchild, `super` is the child itself.
            let is_child = file.iter().nth(3).is_none_or(|name| name == "mod.rs");
            let prefix = format!("crate::{parent}::");
            let code = code.replace("super::", if is_child { &prefix } else { "" });
            let names = code.split(&prefix).skip(1).flat_map(first_names);
            uses.entry(child.clone())
                .or_default()
                .extend(names.filter(|name| *name != child));
        }
        assert!(uses.len() > 10, "the files of `{parent}` were not found");
        while let Some(leaf) = uses
            .keys()
            .find(|name| uses[*name].iter().all(|used| !uses.contains_key(used)))
            .cloned()
        {
            uses.remove(&leaf);
        }
        assert!(
            uses.is_empty(),
            "`{parent}` has a cycle among {:?}",
            uses.keys()
        );
    }
}
