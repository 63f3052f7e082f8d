//! Compares our parser with libyaml and granit on real and mutated manifests.

use std::collections::BTreeSet;
use std::io::{Seek, Write};
use std::path::{Path, PathBuf};
use std::process::Command;

use seaworthy_testing::{Random, needs_shared, needs_success, shared};
use seaworthy_yaml::{Document, Kind, Node, Scalar, Syntax, Tree};

use crate::oracle::events::{Event, Properties, of_documents};
use crate::oracle::{granit, invariants, libyaml};

/// Errors that go-yaml's decoder or kubectl raises for input that libyaml accepts.
const REFUSED_LATER: &[&str] = &[
    "invalid map key",
    "key is null",
    "unknown anchor",
    "map merge requires",
    "cannot decode",
    "unsupported value",
    "invalid base64",
    "contains itself",
    "excessive aliasing",
    "unsupported map key",
    "incompatible YAML document",
    "could not determine a constructor",
];

/// The manifests of the corpus and the values files of Helm charts: path and text.
fn manifests() -> Vec<(PathBuf, String)> {
    let folders = ["corpus", "helm/charts"].map(shared);
    let files = folders
        .iter()
        .flat_map(|folder| walkdir::WalkDir::new(folder).sort_by_file_name());
    let paths = files.map(|entry| entry.expect("the corpus can be read").into_path());
    let yaml = paths.filter(|path| {
        path.extension()
            .is_some_and(|extension| extension == "yaml" || extension == "yml")
            && (path.starts_with(&folders[0]) || is_values_file(path))
    });
    yaml.filter_map(|path| std::fs::read_to_string(&path).ok().map(|text| (path, text)))
        .collect()
}

/// Matches `values.yaml`, `values-production.yaml` and any file in `ci`. Templates are not YAML.
fn is_values_file(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let folder = path.parent().and_then(Path::file_name);
    name.contains("values") && folder.is_none_or(|folder| folder != "templates")
        || folder.is_some_and(|folder| folder == "ci")
}

/// Describes how our result for `text` differs from libyaml's.
fn compare_with_libyaml(tree: &mut Tree, text: &str) -> Option<String> {
    tree.parse(text, Syntax::Yaml);
    let (expected, error) = libyaml::events(text);
    let ours = tree.documents().find_map(|document| document.error());
    match (ours, error) {
        (Some(_), Some(_)) => None,
        (Some(ours), None)
            if REFUSED_LATER
                .iter()
                .any(|message| ours.message.contains(message)) =>
        {
            None
        }
        (Some(ours), None) => Some(format!("only we refuse it: {ours:?}")),
        (None, Some(error)) => Some(format!("only libyaml refuses it: {error}")),
        (None, None) => difference(&of_documents(tree), &expected),
    }
}

fn difference(ours: &[Event], theirs: &[Event]) -> Option<String> {
    if ours == theirs {
        return None;
    }
    let i = ours
        .iter()
        .zip(theirs)
        .take_while(|(ours, theirs)| ours == theirs)
        .count();
    Some(format!(
        "event {i}: ours {:?}, theirs {:?}",
        ours.get(i),
        theirs.get(i)
    ))
}

#[needs_shared("corpus")]
#[test]
fn libyaml_reads_the_same() {
    let mut tree = Tree::default();
    let manifests = manifests();
    let wrong: Vec<String> = manifests
        .iter()
        .filter_map(|(path, text)| {
            compare_with_libyaml(&mut tree, text)
                .map(|wrong| format!("{}: {wrong}", path.display()))
        })
        .collect();
    assert!(
        wrong.is_empty(),
        "{} of {}:\n{}",
        wrong.len(),
        manifests.len(),
        wrong.join("\n")
    );
}

/// Removes details that granit lacks: anchor names and a missing final line break.
fn without_names(events: &[Event]) -> Vec<Event> {
    let nameless = |properties: &Properties| Properties {
        anchor: properties.anchor.as_ref().map(|_| String::new()),
        tag: properties.tag.clone(),
    };
    events
        .iter()
        .map(|event| match event {
            Event::Alias(_) => Event::Alias(String::new()),
            Event::Scalar {
                properties,
                style,
                value,
            } => Event::Scalar {
                properties: nameless(properties),
                style: *style,
                value: value.clone(),
            },
            Event::SequenceStart { properties, flow } => Event::SequenceStart {
                properties: nameless(properties),
                flow: *flow,
            },
            Event::MappingStart { properties, flow } => Event::MappingStart {
                properties: nameless(properties),
                flow: *flow,
            },
            other => other.clone(),
        })
        .collect()
}

#[needs_shared("corpus")]
#[test]
fn granit_reads_the_same() {
    let mut tree = Tree::default();
    let manifests = manifests();
    let mut wrong = Vec::new();
    for (path, text) in &manifests {
        tree.parse(text, Syntax::Yaml);
        let refused = tree.documents().any(|document| document.error().is_some());
        if refused {
            continue;
        }
        let lenient = tree
            .documents()
            .any(|document| !document.leniences().is_empty());
        let answer = match granit::ask(text) {
            Ok(answer) if !lenient => answer,
            Ok(_) => {
                wrong.push(format!("{}: only we say it is no YAML 1.2", path.display()));
                continue;
            }
            Err(_) if lenient => continue,
            Err(error) => {
                wrong.push(format!(
                    "{}: only granit refuses it: {error}",
                    path.display()
                ));
                continue;
            }
        };
        let mut mine = without_names(&of_documents(&tree));
        let mut theirs = without_names(&answer.events);
        if !text.ends_with('\n') {
            for events in [&mut mine, &mut theirs] {
                let last = events.iter_mut().rev().find_map(|event| match event {
                    Event::Scalar { value, .. } => Some(value),
                    _ => None,
                });
                last.into_iter()
                    .for_each(|value| value.truncate(value.trim_end().len()));
            }
        }
        let comments: Vec<(usize, usize)> = tree
            .comments()
            .iter()
            .map(|span| (span.start as usize, span.end as usize))
            .collect();
        let mut scalars = Vec::new();
        tree.documents()
            .filter_map(Document::root)
            .for_each(|root| scalar_spans(root, &mut scalars));
        let problem = difference(&mine, &theirs)
            .or_else(|| (comments != answer.comments).then(|| "other comments".to_owned()))
            .or_else(|| (scalars != answer.scalars).then(|| "other spans of scalars".to_owned()));
        wrong.extend(problem.map(|problem| format!("{}: {problem}", path.display())));
    }
    assert!(
        wrong.is_empty(),
        "{} of {}:\n{}",
        wrong.len(),
        manifests.len(),
        wrong.join("\n")
    );
}

fn scalar_spans(node: Node<'_>, spans: &mut Vec<(usize, usize)>) {
    if node.alias().is_some() {
        return;
    }
    match node.kind() {
        Kind::Scalar if !node.span().is_empty() && !node.raw().starts_with(['|', '>']) => {
            spans.push((node.span().start as usize, node.span().end as usize));
        }
        Kind::Scalar => {}
        Kind::Sequence => node.items().for_each(|item| scalar_spans(item, spans)),
        Kind::Mapping => {
            for value in node.entries_written() {
                value
                    .key()
                    .into_iter()
                    .for_each(|key| scalar_spans(key, spans));
                scalar_spans(value, spans);
            }
        }
    }
}

/// Returns the distinct plain scalars of all manifests, except those that depend on their context.
fn plain_scalars() -> BTreeSet<String> {
    let mut tree = Tree::default();
    let mut scalars = BTreeSet::new();
    for (_, text) in manifests() {
        tree.parse(&text, Syntax::Yaml);
        let mut spans = Vec::new();
        tree.documents()
            .filter(|document| document.error().is_none())
            .filter_map(Document::root)
            .for_each(|root| scalar_spans(root, &mut spans));
        let raw = spans.into_iter().map(|(start, end)| &text[start..end]);
        scalars.extend(
            raw.filter(|raw| !raw.contains(['\n', '\t']))
                .map(str::to_owned),
        );
    }
    scalars
}

/// Resolves each scalar with `sigs.k8s.io/yaml`.
fn ask_go(scalars: &BTreeSet<String>) -> String {
    let mut input = tempfile::tempfile().unwrap();
    for scalar in scalars {
        writeln!(input, "{scalar}").unwrap();
    }
    input.rewind().unwrap();
    let answer = Command::new("go")
        .args(["run", ".", "scalars"])
        .current_dir("tests/oracle/go-yaml")
        .env("GOFLAGS", "-mod=readonly")
        .env("GOPROXY", "off")
        .stdin(input)
        .output()
        .unwrap();
    assert!(answer.status.success(), "{answer:?}");
    String::from_utf8(answer.stdout).unwrap()
}

/// One item of a list as JSON: `[value]`.
fn item_as_json(tree: &mut Tree, scalar: &str) -> Option<serde_json::Value> {
    let text = format!("- {scalar}");
    tree.parse(&text, Syntax::Yaml);
    let document = tree.documents().next()?;
    if document.error().is_some() {
        return None;
    }
    let item = document.root()?.items().next()?;
    Some(match item.scalar() {
        Scalar::Null => serde_json::json!([null]),
        Scalar::Bool(value) => serde_json::json!([value]),
        Scalar::Int(value) => serde_json::json!([value]),
        Scalar::UInt(value) => serde_json::json!([value]),
        Scalar::Float(value) => serde_json::json!([value]),
        Scalar::Str(value) => serde_json::json!([value]),
    })
}

#[needs_shared("corpus")]
#[needs_success("env GOPROXY=off go -C crates/yaml/tests/oracle/go-yaml list -deps")]
#[test]
fn go_yaml_resolves_the_same() {
    let scalars = plain_scalars();
    let answer = ask_go(&scalars);
    let mut tree = Tree::default();
    let mut wrong = Vec::new();
    assert_eq!(answer.lines().count(), scalars.len());
    for (scalar, line) in scalars.iter().zip(answer.lines()) {
        let json = line[scalar.len() + 1..].split('\t').next();
        let theirs = json.and_then(|json| serde_json::from_str(json).ok());
        let ours = item_as_json(&mut tree, scalar);
        if ours != theirs {
            wrong.push(format!("{scalar}: ours {ours:?}, theirs {theirs:?}"));
        }
    }
    assert!(
        wrong.is_empty(),
        "{} of {}:\n{}",
        wrong.len(),
        scalars.len(),
        wrong.join("\n")
    );
}

/// The fragments that mutations insert.
const INSERTS: &[&str] = &[
    " ", "\n", ":", "-", "#", "'", "\"", "|", ">", "[", "]", "{", "}", ",", "&a ", "*a", "? ",
    "\t", "  ", "- ", ": ", " #c", "\n\n", "\r\n", "\r", "---\n", "\\", "%", "@", "é", "...\n",
    "|-\n", ">2+\n", "key: v\n", "<<: *a\n", "\u{85}", "\u{2028}", "\x07", "\0", "~", "yes",
    "0x1f", ".inf", "!!int ", "!t ", "{{ .x }}",
];

fn damage(text: &str, random: &mut Random) -> String {
    let mut text = text.to_owned();
    for _ in 0..=random.below(3) {
        let mut p = random.below(text.len() + 1);
        while !text.is_char_boundary(p) {
            p -= 1;
        }
        let line = text[..p].rfind('\n').map_or(0, |newline| newline + 1);
        match random.below(4) {
            0 | 1 => text.insert_str(p, INSERTS[random.below(INSERTS.len())]),
            2 => {
                text = text
                    .char_indices()
                    .filter(|(i, _)| !(p..p + 3).contains(i))
                    .map(|(_, character)| character)
                    .collect()
            }
            _ if random.below(2) == 0 => text.insert_str(line, "  "),
            _ => text.replace_range(
                line..line
                    + text[line..]
                        .bytes()
                        .take(2)
                        .take_while(|&byte| byte == b' ')
                        .count(),
                "",
            ),
        }
    }
    text
}

/// Whether go-yaml and libyaml might disagree. The test suite covers these cases, and we follow go-yaml.
fn disputed(text: &str) -> bool {
    let flow = text.contains(['[', ']', '{']);
    let in_flow = ["?", "!", ":,", ":]", ":}", ":[", ":{"];
    let anywhere = ["\\'", "\\/", "\u{2028}", "\u{feff}"];
    text.trim_start().starts_with('{')
        || anywhere.iter().any(|sign| text.contains(sign))
        || flow && in_flow.iter().any(|sign| text.contains(sign))
}

/// The number of mutated texts. Optimized builds run ten times as many.
const DAMAGED: usize = if cfg!(debug_assertions) {
    10_000
} else {
    200_000
};

#[needs_shared("corpus")]
#[test]
fn mutated_manifests_get_the_same_verdict() {
    let manifests: Vec<String> = manifests()
        .into_iter()
        .map(|(_, text)| text)
        .filter(|text| text.len() < 3000)
        .collect();
    if manifests.is_empty() {
        return;
    }
    let mut random = Random(0x5EA0_0127);
    let mut tree = Tree::default();
    let mut wrong = Vec::new();
    for _ in 0..DAMAGED {
        let text = damage(&manifests[random.below(manifests.len())], &mut random);
        let problem = compare_with_libyaml(&mut tree, &text);
        wrong.extend(
            problem
                .filter(|_| !disputed(&text))
                .map(|problem| format!("{problem}\n{text:?}")),
        );
        for syntax in [Syntax::Yaml, Syntax::Json] {
            tree.parse(&text, syntax);
            invariants::whole(&tree, &text);
            invariants::scalars_again(&tree);
            invariants::bounded(&tree, &text);
            invariants::duplicates(&tree, &text);
        }
        // A section's list begins where its name does, unlike anything in YAML.
        tree.parse(&text, Syntax::Ini);
        let mut nodes = tree.documents().filter_map(Document::root);
        assert!(nodes.all(|root| text.get(root.span().range()) == Some(root.raw())));
    }
    assert!(wrong.is_empty(), "{}:\n{}", wrong.len(), wrong.join("\n"));
}
