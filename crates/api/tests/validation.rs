//! Compares validation with Kubernetes on mutated objects. `oracle/validation/main.go` recorded its results in
//! `verdicts.tsv`.

use seaworthy_api::{Validation, verdict};
use seaworthy_yaml::{Syntax, Tree};
use serde_json::Value;

const VERDICTS: &str = include_str!("oracle/validation/verdicts.tsv");

/// The Kubernetes version of the recorded results.
const MINOR: u8 = 34;

/// Kinds and fields for which the server does more than this validation.
const ARGUED: &[(&str, &str, &str)] = &[(
    "LimitRange",
    "metadata.name",
    "one without a name gets one before it is validated",
)];

#[test]
fn the_server_refuses_the_same_objects() {
    let (mut seed, mut asked) = (Value::Null, 0);
    let mut differences = Vec::new();
    for line in VERDICTS.lines() {
        if let Some(object) = line.strip_prefix("= ") {
            seed = serde_json::from_str(object).unwrap();
            assert!(!is_refused(&seed), "{object}");
            continue;
        }
        let [pointer, put, said] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("`{line}` says nothing");
        };
        let kind = seed["kind"].as_str().unwrap();
        let is_argued = ARGUED
            .iter()
            .any(|(of, field, _)| *of == kind && *field == said);
        if said == "panic" || is_argued {
            continue;
        }
        asked += 1;
        if is_refused(&changed(&seed, pointer, put)) != (said != "ok") {
            differences.push(format!("{kind} {pointer} {put}: {said}"));
        }
    }
    assert!(asked > 2000, "{asked}");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

/// The object with another value at the pointer; with none for `-`.
fn changed(seed: &Value, pointer: &str, put: &str) -> Value {
    let mut object = seed.clone();
    if put != "-" {
        *object.pointer_mut(pointer).unwrap() = serde_json::from_str(put).unwrap();
        return object;
    }
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let fields = object.pointer_mut(parent).unwrap().as_object_mut().unwrap();
    fields.remove(&key.replace("~1", "/").replace("~0", "~"));
    object
}

fn is_refused(object: &Value) -> bool {
    let text = object.to_string();
    let mut tree = Tree::default();
    tree.parse(&text, Syntax::Json);
    let root = tree.documents().next().unwrap().root().unwrap();
    let (api, kind) = (
        object["apiVersion"].as_str().unwrap(),
        object["kind"].as_str().unwrap(),
    );
    let Validation { faults, refusals } = verdict(root, api, kind, MINOR);
    faults.iter().any(|fault| fault.problem.is_refused()) || !refusals.is_empty()
}
