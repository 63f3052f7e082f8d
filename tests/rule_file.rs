//! The JSON Schema for rule files agrees with the reader.
//!
//! `SEAWORTHY_WRITE=1 cargo test --test program rule_file::` updates it.

use std::fs;
use std::path::PathBuf;

use seaworthy_engine::RuleFile;
use serde_json::{Value, json};

fn schema() -> Value {
    let generator = schemars::generate::SchemaSettings::draft07().into_generator();
    let mut schema = generator.into_root_schema_for::<RuleFile>().to_value();
    schema["title"] = "A seaworthy rule".into();
    schema
}

const COMMITTED: &str = "docs/seaworthy-rule.schema.json";

#[test]
fn the_schema_is_the_committed_one() {
    let generated = serde_json::to_string_pretty(&schema()).unwrap() + "\n";
    if std::env::var_os("SEAWORTHY_WRITE").is_some() {
        fs::write(COMMITTED, &generated).unwrap();
    }
    let committed = fs::read_to_string(COMMITTED).unwrap_or_default();
    let way_out = "`SEAWORTHY_WRITE=1 cargo test --test program rule_file::` writes it";
    assert!(committed == generated, "{COMMITTED} is another: {way_out}");
    assert!(jsonschema::draft7::meta::is_valid(&schema()));
}

fn files(folder: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path());
    entries
        .flat_map(|path| match path.is_dir() {
            true => files(path.to_str().unwrap()),
            false => vec![path],
        })
        .filter(|path| {
            path.extension()
                .is_some_and(|extension| extension == "yaml")
        })
        .collect()
}

#[test]
fn every_rule_fits() {
    let validator = jsonschema::draft7::new(&schema()).unwrap();
    let files: Vec<_> = [files("rules"), files("fixtures/policies")].concat();
    assert!(files.len() > 300, "{} rules", files.len());
    for file in files {
        let rule: Value = serde_yaml::from_str(&fs::read_to_string(&file).unwrap()).unwrap();
        let errors: Vec<_> = validator
            .iter_errors(&rule)
            .map(|error| error.to_string())
            .collect();
        assert!(errors.is_empty(), "{}: {errors:?}", file.display());
    }
}

#[test]
fn it_rejects_invalid_rules() {
    let validator = jsonschema::draft7::new(&schema()).unwrap();
    let rule = json!({"summary": "Wrong", "severity": "error", "default": "on"});
    assert!(validator.is_valid(&rule));
    let with = |key: &str, value: Value| {
        let mut rule = rule.clone();
        rule[key] = value;
        rule
    };
    let wrong = [
        with("sevrity", json!("error")),
        with("severity", json!("fatal")),
        with("kinds", json!("apps/Deployment")),
        with("kinds", json!(["Deployment"])),
        with("assert", json!("required")),
        with("cases", json!({"mild": {"docs": "none of its own"}})),
        with("examples", json!({"bad": ["kind: Pod"]})),
        with(
            "examples",
            json!({"bad": [{"files": {}}], "good": ["kind: Pod"]}),
        ),
    ];
    for rule in wrong {
        assert!(!validator.is_valid(&rule), "{rule}");
        let text = serde_yaml::to_string(&rule).unwrap();
        let kinds_alone = rule["kinds"].is_array() || rule["assert"].is_string();
        assert_eq!(
            serde_yaml::from_str::<RuleFile>(&text).is_ok(),
            kinds_alone,
            "{rule}"
        );
    }
}

#[test]
fn every_built_in_rule_has_a_version_and_an_explanation() {
    for file in files("rules") {
        let rule: Value = serde_yaml::from_str(&fs::read_to_string(&file).unwrap()).unwrap();
        for key in ["since", "docs"] {
            let says = rule[key]
                .as_str()
                .is_some_and(|text| !text.trim().is_empty());
            assert!(says, "{} has no `{key}`", file.display());
        }
    }
}

#[test]
fn built_in_rules_keep_the_order_of_their_cases() {
    use seaworthy_engine::Cases;
    use seaworthy_rules::embedded;
    let names = |cases: Cases| Vec::from_iter(cases.0.into_iter().map(|case| case.0));
    for rule in embedded::all().unwrap() {
        let written = embedded::whole(&rule.id).unwrap();
        assert_eq!(names(rule.file.cases), names(written.cases), "{}", rule.id);
    }
}
