//! The builder against the recorded answers of kustomize 5.8.1, and its origins against changes of the input.
#![expect(
    clippy::unwrap_used,
    reason = "test data that cannot be read fails the test"
)]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::files::{ProjectFiles, ReadError, ReadErrorKind};
use seaworthy_base::span::{Location, Span};
use seaworthy_kustomize::{Build, BuildOptions};
use seaworthy_testing::{needs_shared, shared};
use seaworthy_yaml::{Kind, Node, Syntax, Tree};
use serde::Deserialize;

/// Cases whose output differs, and why.
const DIFFERENT: [(&str, &str); 4] = [
    (
        "krusty/managedbylabel/TestAddManagedbyLabel",
        "needs a deprecated flag",
    ),
    (
        "probe/emission/scalars",
        "other escapes for U+FEFF and U+2028",
    ),
    (
        "probe/repl/structured-data",
        "YAML inside a string loses its comments",
    ),
    (
        "probe/emission/key-order-strings",
        "other order of keys that start with digits",
    ),
];

/// A directory on disk, with some files replaced or added.
#[derive(Default)]
struct Files {
    root: Option<PathBuf>,
    texts: BTreeMap<String, String>,
}

impl ProjectFiles for Files {
    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        let text = self.texts.get(path).map(|text| text.clone().into_bytes());
        let bytes = text.or_else(|| fs::read(self.root.as_ref()?.join(path)).ok());
        bytes.map(Arc::from).ok_or(ReadError {
            message: "cannot be read".into(),
            help: None,
            fault: ReadErrorKind::Input,
            spot: None,
        })
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        if let Some(root) = &self.root {
            let entries = fs::read_dir(root.join(path)).ok()?.flatten();
            return Some(
                entries
                    .map(|entry| {
                        (
                            entry.file_name().into_string().unwrap(),
                            entry.path().is_dir(),
                        )
                    })
                    .collect(),
            );
        }
        let names = self
            .texts
            .keys()
            .filter_map(|file| file.strip_prefix(path)?.strip_prefix('/'));
        Some(
            names
                .map(|name| (name.to_owned(), false))
                .collect::<Vec<_>>(),
        )
        .filter(|names| !names.is_empty())
    }
}

impl Files {
    fn of(texts: &[(&str, &str)]) -> Self {
        let texts = texts
            .iter()
            .map(|&(path, text)| (path.into(), text.into()))
            .collect();
        Self { root: None, texts }
    }

    fn text(&self, path: &str) -> String {
        String::from_utf8_lossy(&self.read(path).unwrap()).into_owned()
    }

    /// `path: text` of a location.
    fn quote(&self, build: &Build, location: Location) -> String {
        let path = &build.rendered.files[location.source.0 as usize];
        format!("{path}: {}", &self.text(path)[location.span.range()])
    }
}

#[derive(Deserialize)]
struct Case {
    id: String,
    dir: String,
    root: String,
    args: Vec<String>,
    expected: Option<String>,
}

impl Case {
    fn all(shared: &Path) -> Vec<Self> {
        let lines = fs::read_to_string(shared.join("cases.jsonl")).unwrap();
        let cases = lines
            .lines()
            .map(|line| serde_json::from_str::<Self>(line).unwrap());
        cases
            .filter(|case| shared.join(&case.dir).exists())
            .collect()
    }

    fn build(&self, files: &Files, keep_order: bool) -> Build {
        let load_anywhere = self.args.iter().any(|flag| flag == "LoadRestrictionsNone");
        let directory = format!("{}/{}", self.dir, self.root);
        seaworthy_kustomize::build(
            files,
            directory.trim_end_matches("/."),
            BuildOptions {
                load_anywhere,
                keep_order,
            },
        )
    }
}

/// The path, text and span of each scalar in the output.
fn scalars(build: &Build) -> Vec<(String, String, Span)> {
    fn collect(node: Node<'_>, path: String, found: &mut Vec<(String, String, Span)>) {
        for (index, child) in node.items().chain(node.entries()).enumerate() {
            collect(
                child,
                format!(
                    "{path}/{}",
                    child.key_text().unwrap_or(index.to_string().into())
                ),
                found,
            );
        }
        if node.kind() == Kind::Scalar {
            found.push((path, node.text().into_owned(), node.span()));
        }
    }
    let (mut tree, mut found) = (Tree::default(), Vec::new());
    tree.parse(&build.rendered.text, Syntax::Yaml);
    for (index, document) in tree.documents().enumerate() {
        document
            .root()
            .into_iter()
            .for_each(|root| collect(root, index.to_string(), &mut found));
    }
    found
}

fn origins(build: &Build, span: Span) -> Vec<Location> {
    let origins = &build.rendered.origins;
    let (_, first) = origins.within(span).next().unwrap();
    origins.chain(first).map(|origin| origin.location).collect()
}

#[needs_shared("kustomize")]
#[test]
fn output_and_refusals_are_those_of_kustomize() {
    let shared = shared("kustomize");
    let files = Files {
        root: Some(shared.clone()),
        ..Files::default()
    };
    let differs = |case: &Case| {
        let build = case.build(&files, false);
        let output = (build.error.is_none() && build.rendered.gaps.is_empty())
            .then_some(build.rendered.text);
        output != case.expected.as_ref().map(|path| files.text(path))
    };
    let mut different: Vec<_> = Case::all(&shared)
        .into_iter()
        .filter(differs)
        .map(|case| case.id)
        .collect();
    different.retain(|id| DIFFERENT.iter().all(|(known, _)| known != id));
    assert_eq!(different, [""; 0]);
}

/// Fields by which patches, references and selectors find their objects. A change there alters what is applied to what.
fn is_identifying(path: &str) -> bool {
    let keys = [
        "/kind",
        "/apiVersion",
        "/apiGroup",
        "/name",
        "Name",
        "/namespace",
    ];
    keys.iter().any(|key| path.ends_with(key))
}

/// Changes the last letter or digit that is blamed, so that all offsets stay the same.
fn mutate(text: &str, span: Span) -> Option<String> {
    let at = span.start as usize
        + text[span.range()].rfind(|character: char| character.is_ascii_alphanumeric())?;
    let other = match &text[at..=at] {
        "7" => "6",
        "q" => "z",
        digit if digit.parse::<u8>().is_ok() => "7",
        _ => "q",
    };
    Some([&text[..at], other, &text[at + 1..]].concat())
}

#[needs_shared("kustomize")]
#[test]
fn changing_the_blamed_text_changes_the_fields_that_blame_it() {
    let shared = shared("kustomize");
    let mut files = Files {
        root: Some(shared.clone()),
        ..Files::default()
    };
    let (wanted, largest) = if cfg!(debug_assertions) {
        (500, 20_000)
    } else {
        (1500, 40_000)
    };
    let size = |case: &Case| {
        case.expected
            .as_ref()
            .map_or(0, |path| fs::metadata(shared.join(path)).unwrap().len())
    };
    let mut cases = Case::all(&shared);
    cases.retain(|case| case.id.starts_with("real/") && (1..largest).contains(&size(case)));
    let (mut random, mut tried, mut wrong) = (seaworthy_testing::Random(25), 0, Vec::new());
    while tried < wanted {
        files.texts.clear();
        let case = &cases[random.below(cases.len())];
        // Sorting would move an object whose identity is changed.
        let build = case.build(&files, true);
        let before = scalars(&build);
        // Most fields come straight from a base. Every second sample is one that an overlay wrote.
        let is_written = |span| origins(&build, span).len() > 1;
        let pool: Vec<_> = (0..before.len())
            .filter(|&index| tried % 2 == 0 || is_written(before[index].2))
            .collect();
        let Some(&sample) = pool.get(random.below(pool.len())) else {
            continue;
        };
        let (field, _, span) = &before[sample];
        let blamed = origins(&build, *span)[0];
        let path = &build.rendered.files[blamed.source.0 as usize];
        let Some(changed) = mutate(&files.text(path), blamed.span) else {
            continue;
        };
        files.texts.insert(path.to_string(), changed);
        let after = scalars(&case.build(&files, true));
        // The build now fails, or a patch no longer applies: the fields cannot be compared.
        if !before
            .iter()
            .map(|field| &field.0)
            .eq(after.iter().map(|field| &field.0))
        {
            continue;
        }
        tried += 1;
        // The kind and type of a generated object are not written anywhere, and blame its name.
        let is_implied = ["v1", "ConfigMap", "Secret", "Opaque"].contains(&&*before[sample].1)
            && path.contains("kustomization");
        if before[sample].1 == after[sample].1 && !is_implied {
            wrong.push(format!(
                "{}: {field} does not follow {}",
                case.id,
                files.quote(&build, blamed)
            ));
        }
        let others = before
            .iter()
            .zip(&after)
            .filter(|(old, new)| without_hash(&old.1) != without_hash(&new.1));
        for (other, _) in others.filter(|(old, _)| !origins(&build, old.2).contains(&blamed)) {
            if !is_identifying(field) {
                wrong.push(format!(
                    "{}: {} also follows {}",
                    case.id,
                    other.0,
                    files.quote(&build, blamed)
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The hash in a generated name depends on all data of the object.
fn without_hash(name: &str) -> &str {
    let is_hash = |hash: &str| {
        hash.len() == 10 && hash.chars().all(|digit| "2456789bcdfghkmt".contains(digit))
    };
    name.rsplit_once('-')
        .filter(|(_, hash)| is_hash(hash))
        .map_or(name, |(name, _)| name)
}

const WEB: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {tier: front}}
spec:
  replicas: 1
  template:
    spec:
      containers:
        - {name: app, image: 'web:1', resources: {limits: {memory: 1Gi}}}
";

fn overlay(fields: &str) -> (Files, Build) {
    let files = Files::of(&[
        (
            "base/kustomization.yaml",
            "resources: [web.yaml]\nnamePrefix: a-\n",
        ),
        ("base/web.yaml", WEB),
        (
            "prod/kustomization.yaml",
            &format!("resources:\n- ../base\n{fields}"),
        ),
        ("prod/app.env", "# comment\nLEVEL=debug\n"),
    ]);
    let build = seaworthy_kustomize::build(&files, "prod", BuildOptions::default());
    (files, build)
}

#[test]
fn each_field_blames_the_place_that_wrote_it_last() {
    let (files, build) = overlay(
        "images: [{name: web, newTag: v2}]
configMapGenerator: [{name: env, envs: [app.env]}]
patches:
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        template: {spec: {containers: [{name: app, resources: null}]}}
",
    );
    let blamed = |suffix: &str| -> Vec<String> {
        let (.., span) = scalars(&build)
            .into_iter()
            .find(|(path, ..)| path.ends_with(suffix))
            .unwrap();
        origins(&build, span)
            .into_iter()
            .map(|location| files.quote(&build, location))
            .collect()
    };
    assert_eq!(
        blamed("/replicas"),
        ["prod/kustomization.yaml: 3", "base/web.yaml: 1"]
    );
    assert_eq!(
        blamed("/image"),
        ["prod/kustomization.yaml: v2", "base/web.yaml: 'web:1'"]
    );
    assert_eq!(blamed("/containers/0/name"), ["base/web.yaml: app"]);
    assert_eq!(
        blamed("1/metadata/name"),
        ["base/web.yaml: web", "base/kustomization.yaml: a-"]
    );
    assert_eq!(blamed("/LEVEL"), ["prod/app.env: debug"]);
    assert_eq!(
        files.quote(&build, build.removals[0].location),
        "prod/kustomization.yaml: resources"
    );
}

/// Each answer was checked with kustomize 5.8.1.
#[test]
fn targets_select_as_in_kustomize() {
    for (target, matches) in [
        ("name: web", true),
        ("name: a-web", true),
        ("name: we", false),
        ("name: 'w.*|x'", true),
        ("namespace: default", true),
        ("group: apps, version: v1beta1", false),
        ("labelSelector: 'tier in (back, front),!canary'", true),
        ("labelSelector: 'tier notin (front)'", false),
        ("labelSelector: 'team!=a'", true),
        ("annotationSelector: tier", false),
    ] {
        let (_, build) = overlay(&format!(
            "patches:\n- target: {{{target}}}\n  patch: '- {{op: add, path: /hit, value: 1}}'\n"
        ));
        assert_eq!(
            (build.error, build.rendered.text.contains("hit: 1")),
            (None, matches),
            "{target}"
        );
    }
}

#[test]
fn nothing_is_missing_that_a_remote_base_might_have() {
    let uses = "replicas: [{name: api, count: 2}]\nimages: [{name: api, newTag: v2}]\n";
    let (files, build) = overlay(uses);
    assert_eq!(
        files.quote(&build, build.error.clone().unwrap().location.unwrap()),
        "prod/kustomization.yaml: api"
    );
    let (files, build) = overlay(&format!("- https://example.com/api\n{uses}"));
    assert_eq!(
        (&build.error, build.notes.len(), build.rendered.gaps.len()),
        (&None, 0, 1)
    );
    assert_eq!(
        files.quote(&build, build.rendered.gaps[0].location),
        "prod/kustomization.yaml: https://example.com/api"
    );
}

#[test]
fn a_patch_that_doubles_its_object_again_and_again_is_stopped() {
    let copies =
        (0..60).map(|index| format!("    - {{op: copy, from: /spec, path: /spec/copy{index}}}\n"));
    let (_, build) = overlay(&format!(
        "patches:\n- target: {{name: web}}\n  patch: |\n{}",
        copies.collect::<String>()
    ));
    assert!(build.error.unwrap().message.contains("too large"));
}
