//! What `ARCHITECTURE.md` promises, as far as Cargo does not enforce it.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use regex::Regex;
use walkdir::WalkDir;

/// The layers of `src/`, lowest first. The table in `src/lib.rs` describes them.
const LAYERS: &[&[&str]] = &[
    &["config", "explain", "fixer", "import", "suppress"],
    &["lint", "survey", "server", "download"],
    &["cli", "commands"],
];

/// The only module tree that can use each external package. Those that any module can use are not listed.
const PACKAGES: &[(&str, &str)] = &[
    ("anstream", "src/commands/terminal.rs"),
    ("anstyle", "crates/report/src/paint.rs"),
    ("bumpalo", "crates/helm/src/template/heap.rs"),
    ("cel", "crates/cel/src/syntax.rs"),
    ("clap", "src/cli/"),
    ("clap_complete", "src/cli/"),
    ("clap_mangen", "src/cli/"),
    ("flate2", "crates/helm/src/archive.rs"),
    ("gix", "crates/project/src/source/git.rs"),
    ("globset", "crates/project/src/source/globs.rs"),
    ("ignore", "crates/project/src/source/gitignore/"),
    ("indicatif", "src/commands/terminal.rs"),
    ("ipnet", "crates/base/src/value/ip.rs"),
    ("jsonschema", "crates/json-schema/"),
    ("lsp_server", "src/server/mod.rs"),
    ("miette", "crates/report/src/draw.rs"),
    ("percent_encoding", "crates/base/src/value/path.rs"),
    ("regex", "crates/base/src/value/pattern.rs"),
    ("regex_syntax", "crates/base/src/value/pattern.rs"),
    ("serde_yaml", "crates/engine/src/read.rs"),
    ("sha1", "crates/helm/src/template/functions/encoding.rs"),
    ("similar", "crates/engine/src/fix/diff.rs"),
    ("strsim", "crates/base/src/value/near.rs"),
    ("supports_hyperlinks", "src/commands/terminal.rs"),
    ("tempfile", "src/commands/fix.rs"),
    ("terminal_size", "src/commands/terminal.rs"),
    ("toml", "crates/helm/src/template/functions/"),
    ("walkdir", "crates/project/src/source/entries.rs"),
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
fn an_external_package_is_named_in_one_module() {
    let mut wrong = Vec::new();
    for (file, code) in sources() {
        for (package, home) in PACKAGES.iter().filter(|(_, home)| !file.starts_with(home)) {
            let is_in_path = |c: char| c.is_alphanumeric() || c == '_' || c == ':';
            let path = format!("{package}::");
            if code
                .match_indices(&path)
                .any(|(at, _)| !code[..at].ends_with(is_in_path))
            {
                wrong.push(format!("{file} names `{package}`, which belongs to {home}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn only_one_package_below_the_program_touches_the_disk() {
    let disk =
        Regex::new(r"\bfs::|\bFile::|\.(read_dir|exists|is_dir|is_file|canonicalize)\(\)").unwrap();
    let mut files = sources();
    files.retain(|(file, code)| {
        !file.starts_with("src/") && !file.starts_with("crates/project/") && disk.is_match(code)
    });
    let files: Vec<_> = files.iter().map(|(file, _)| file).collect();
    assert!(files.is_empty(), "{files:#?}");
}

#[test]
fn no_two_types_share_a_name() {
    let definition = Regex::new(r"(?m)^(?:pub\S* )?(?:struct|enum|trait|type) (\w+)").unwrap();
    let mut files: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (file, code) in sources() {
        for name in definition.captures_iter(&code) {
            files
                .entry(name[1].to_owned())
                .or_default()
                .push(file.clone());
        }
    }
    // By the convention of Rust, each package can have its own `Error`.
    files.retain(|name, files| files.len() > 1 && name != "Error");
    assert!(files.is_empty(), "{files:#?}");
}

#[test]
fn files_are_short() {
    let mut long = Vec::new();
    for (file, _) in sources() {
        let lines = without_tests(&fs::read_to_string(&file).unwrap())
            .lines()
            .count();
        long.extend((lines > 500).then_some((file, lines)));
    }
    assert!(long.is_empty(), "over 500 lines: {long:#?}");
}

#[test]
fn the_pages_for_contributors_name_files_that_exist() {
    let path =
        Regex::new(r"`((?:src|crates|rules|tests|docs|packaging|fixtures)/[\w./-]*)`").unwrap();
    for page in [
        "ARCHITECTURE.md",
        "CONTRIBUTING.md",
        "docs/new-kubernetes-release.md",
    ] {
        let text = fs::read_to_string(page).unwrap();
        for path in path.captures_iter(&text) {
            assert!(Path::new(&path[1]).exists(), "{page} names {}", &path[1]);
        }
    }
}

/// The path and the code of every file that becomes a part of the program, without comments and tests.
fn sources() -> Vec<(String, String)> {
    let is_program = Regex::new(r"^(src|rules|crates/[\w-]+/src)/.*\.rs$").unwrap();
    let is_tool = Regex::new(r"^rules/(build\.rs|tables/)|/oracle\.rs$").unwrap();
    let files = ["src", "rules", "crates"]
        .into_iter()
        .flat_map(WalkDir::new);
    let files = files.map(|file| file.unwrap().path().to_string_lossy().replace('\\', "/"));
    let sources: Vec<_> = files
        .filter(|file| is_program.is_match(file) && !is_tool.is_match(file))
        .map(|file| {
            let text = fs::read_to_string(&file).unwrap();
            let code = without_tests(&text).split_inclusive('\n');
            let code = code.filter(|line| !line.trim_start().starts_with("//"));
            (file, code.collect())
        })
        .collect();
    assert!(sources.len() > 500, "the sources were not found");
    sources
}

fn without_tests(text: &str) -> &str {
    text.split("#[cfg(test)]\nmod tests").next().unwrap_or(text)
}

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|layer| layer.contains(&module))
}

/// The top module, the path and the code of every file in `src/`.
fn modules() -> Vec<(String, PathBuf, String)> {
    let modules = sources().into_iter().filter_map(|(file, code)| {
        let module = file
            .strip_prefix("src/")?
            .split(['/', '.'])
            .next()?
            .to_owned();
        (module != "lib" && module != "main").then(|| (module, PathBuf::from(&file), code))
    });
    modules.collect()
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
    for (file, text) in sources() {
        for call in [".leak()", "::leak(", "mem::forget", "process::exit"] {
            assert!(!text.contains(call), "{file} has {call}");
        }
    }
}

/// A module's root can define types for its children, but no children depend on each other in a circle.
#[test]
fn sibling_modules_have_no_cycles() {
    let files = modules();
    for parent in ["commands", "config", "lint"] {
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
