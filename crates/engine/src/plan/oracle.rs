//! The plan against `json_schema`, on real and mutated documents: the same schemas must fail at the same nodes.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use seaworthy_json_schema::{FailureKind, Schema, SchemaFailure};
use seaworthy_testing::{find_shared, workspace};
use seaworthy_yaml::{Node, Syntax, Tree};
use serde_json::{Value, json};
use walkdir::WalkDir;

use super::{Plan, PlanRun};
use crate::Rule;

/// The number of documents to check. The weekly run raises it.
fn wanted() -> usize {
    let set = std::env::var("SEAWORTHY_ORACLE_DOCUMENTS").ok();
    set.and_then(|count| count.parse().ok()).unwrap_or(4_000)
}

#[test]
fn plan_and_json_schema_agree() {
    let schemas = schemas();
    let plan = Plan::new(
        schemas
            .iter()
            .enumerate()
            .map(|(id, schema)| (id as u32, schema)),
    )
    .unwrap();
    let oracles: Vec<Schema> = schemas
        .iter()
        .map(|schema| Schema::new(schema).unwrap())
        .collect();
    let mut random = Random(0x5EED);
    let texts = texts();
    let mut tree = Tree::default();
    let (mut judged, mut failures) = (0, 0);
    while judged < wanted() {
        let text = &texts[random.below(texts.len())];
        let text = if judged < texts.len() {
            text.clone()
        } else {
            mutated(text, &mut random)
        };
        tree.parse(&text, Syntax::Yaml);
        for document in tree
            .documents()
            .filter(|document| document.error().is_none())
        {
            let Some(root) = document.root() else {
                continue;
            };
            for target in targets(root) {
                failures += compare(&plan, &oracles, target, &text);
            }
        }
        judged += 1;
    }
    assert!(failures > judged / 2, "hardly anything failed: {failures}");
}

/// Compares the failures at one node; returns how many there were.
fn compare(plan: &Plan, oracles: &[Schema], target: Node<'_>, text: &str) -> usize {
    let mut run = PlanRun::default();
    run.evaluate(plan, target, None);
    let ours: BTreeSet<_> = run
        .failures
        .iter()
        .map(|(id, failure)| place(*id, failure))
        .collect();
    let theirs: BTreeSet<_> = (0u32..)
        .zip(oracles)
        .flat_map(|(id, oracle)| {
            oracle
                .failures(target)
                .into_iter()
                .map(move |failure| place(id, &failure))
        })
        .collect();
    assert_eq!(ours, theirs, "in\n{text}");
    ours.len()
}

fn place(schema: u32, failure: &SchemaFailure<'_>) -> (u32, u32, String) {
    let why = match &failure.why {
        FailureKind::Missing(field) => format!("missing {field}"),
        FailureKind::Forbidden => "unwanted".to_owned(),
        FailureKind::Value => "value".to_owned(),
    };
    (schema, failure.node.id(), why)
}

/// The root, and every container and pod.
fn targets(root: Node<'_>) -> Vec<Node<'_>> {
    let mut targets = vec![root];
    for pointer in [
        "/spec",
        "/spec/template/spec",
        "/spec/jobTemplate/spec/template/spec",
    ] {
        let Some(spec) = root.at(pointer) else {
            continue;
        };
        targets.push(spec);
        targets.extend(spec.get("containers").into_iter().flat_map(Node::items));
    }
    targets
}

/// The schemas of all rules, and one for every keyword a plan knows.
fn schemas() -> Vec<Value> {
    let files = WalkDir::new(workspace().join("rules"))
        .into_iter()
        .flatten();
    let files = files.filter(|file| file.path().extension().is_some_and(|it| it == "yaml"));
    let declared = files.filter_map(|file| {
        let file = crate::read_rule_file(&fs::read_to_string(file.path()).unwrap()).unwrap();
        Rule::new("rule", "group", file, None).ok()
    });
    let mut schemas: Vec<Value> = declared
        .flat_map(|rule| rule.schemas().cloned().collect::<Vec<_>>())
        .collect();
    schemas.retain(Plan::expresses);
    schemas.extend([
        json!({"required": ["kind", "metadata", "nobody"]}),
        json!({"properties": {"metadata": {"required": ["namespace"], "additionalProperties": {"minProperties": 1}}}}),
        json!({"properties": {"spec": {"properties": {"replicas": {"minimum": 2, "maximum": 9, "type": "integer"}}}}}),
        json!({"properties": {"replicas": {"exclusiveMinimum": 1, "exclusiveMaximum": 3}}}),
        json!({"properties": {"name": {"pattern": "^[a-m]", "minLength": 4, "maxLength": 9}}}),
        json!({"properties": {"ports": {"minItems": 2, "maxItems": 3, "items": {"required": ["name"]}}}}),
        json!({"properties": {"env": {"contains": {"properties": {"name": {"const": "PATH"}}, "required": ["name"]}}}}),
        json!({"properties": {"metadata": {"propertyNames": {"enum": ["name", "labels"]}, "maxProperties": 2}}}),
        json!({"anyOf": [{"required": ["image"]}, {"required": ["kind"], "properties": {"kind": {"enum": ["Pod", "Service"]}}}]}),
        json!({"if": {"required": ["image"]}, "then": {"required": ["resources"]}, "else": {"properties": {"spec": false}}}),
        json!({"allOf": [{"not": {"required": ["image"]}}, {"properties": {"kind": {"type": ["string", "null"]}}}]}),
        json!({"properties": {"metadata": {"properties": {"labels": {"additionalProperties": {"type": "string"}}}}}}),
        json!({"not": {"properties": {"ports": {"items": {"required": ["protocol"]}}}, "required": ["ports"]}}),
        json!({"properties": {"data": {"additionalProperties": false}, "imagePullPolicy": {"const": "Always"}}}),
        json!({"properties": {"readOnly": {"enum": [true, 0, "no", null]}, "args": {"items": {"type": "string"}}}}),
    ]);
    schemas
}

/// Small manifests: a built-in one, and real ones if they are available.
fn texts() -> Vec<String> {
    let corpus = find_shared("corpus").map(|corpus| WalkDir::new(corpus).sort_by_file_name());
    let files = corpus.into_iter().flatten().flatten();
    let files = files.filter(|file| file.path().extension().is_some_and(|it| it == "yaml"));
    let real = files.filter_map(|file| small_text(file.path()));
    std::iter::once(OURS.to_owned()).chain(real).collect()
}

fn small_text(path: &Path) -> Option<String> {
    fs::read_to_string(path)
        .ok()
        .filter(|text| text.len() < 4096)
}

const OURS: &str = "apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {app: web, tier: 3}
spec:
  replicas: 2
  template:
    spec:
      containers:
        - name: app
          image: registry.example/app:1.4.2
          imagePullPolicy: Always
          ports: [{containerPort: 80}, {name: metrics, containerPort: 9090}]
          env:
            - {name: PATH, value: /bin}
          securityContext: {privileged: true, runAsUser: 0}
        - &side
          name: side
          readOnly: no
          args: [1, two, null]
        - <<: *side
          name: other
";

/// The text with one to three lines deleted, doubled, swapped, or given another value.
fn mutated(text: &str, random: &mut Random) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for _ in 0..=random.below(3) {
        if lines.len() < 2 {
            break;
        }
        let at = random.below(lines.len());
        let other = random.below(lines.len());
        match random.below(4) {
            0 => drop(lines.remove(at)),
            1 => lines.insert(at, lines[at].clone()),
            2 => lines.swap(at, other),
            _ => {
                const VALUES: &[&str] = &[
                    "null", "true", "0", "3", "\"3\"", "[]", "{}", "1.5", "no", "x", "~", "",
                ];
                let key = lines[at].split_once(": ").map(|(key, _)| key.to_owned());
                if let Some(key) = key {
                    lines[at] = format!("{key}: {}", VALUES[random.below(VALUES.len())]);
                }
            }
        }
    }
    lines.join("\n")
}

/// The same numbers in every run (xorshift).
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 % bound as u64) as usize
    }
}
