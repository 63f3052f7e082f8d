//! `seaworthy render` against what `helm template` printed.

use std::fs;

use seaworthy_testing::helm_cases::{cases, is_at_same_line, strings};
use seaworthy_testing::{needs_shared, shared, shell};
use serde_json::Value;

#[needs_shared("helm")]
#[test]
fn render_prints_what_helm_template_prints() {
    let root = shared("helm");
    let mut wrong = Vec::new();
    for case in cases(&root.join("cases.jsonl"), 29) {
        let ran = shell::typed(env!("CARGO_BIN_EXE_seaworthy"))
            .inside(&root)
            .args(arguments(&case))
            .run();
        let expect = &case["expect"];
        let is_right = match expect["output"].as_str() {
            Some(file) => {
                unmasked(&ran.stdout, &expect["mask"])
                    == unmasked(
                        &fs::read_to_string(root.join(file)).unwrap(),
                        &expect["mask"],
                    )
            }
            None => ran.code != Some(0) && is_at_same_line(&ran.stderr, &expect["error"]),
        };
        wrong.extend((!is_right).then(|| format!("{}: {}", case["id"], ran.stderr)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn arguments(case: &Value) -> Vec<String> {
    let fixed = [
        "render",
        "--helm-version=3",
        case["release"].as_str().unwrap_or("rel"),
        case["chart"].as_str().unwrap(),
    ];
    let mut arguments = fixed.map(String::from).to_vec();
    let flags = "namespace values set set-string set-json set-file set-literal api-versions show-only kube-version \
        is-upgrade include-crds skip-tests no-hooks skip-schema-validation";
    for flag in flags.split(' ') {
        let value = &case[flag.replace('-', "_")];
        arguments.extend(
            strings(value)
                .map(|text| format!("--{flag}={text}"))
                .chain((*value == true).then(|| format!("--{flag}"))),
        );
    }
    arguments
}

/// The lines that do not hold random text.
fn unmasked<'t>(text: &'t str, mask: &Value) -> Vec<&'t str> {
    let is_masked = |line: usize| {
        mask.as_array()
            .into_iter()
            .flatten()
            .any(|entry| entry[0] == line)
    };
    text.split('\n')
        .zip(1..)
        .filter(|(_, line)| !is_masked(*line))
        .map(|(text, _)| text)
        .collect()
}
