//! The renderer against what Helm 3.22 and 4.3 printed (`../shared/helm`).

use seaworthy_helm::{Chart, HelmVersion, Release, SetKind, ValuesLayer};
use seaworthy_testing::helm_cases::{cases, is_at_same_line, strings};
use seaworthy_testing::{needs_shared, shared};
use serde_json::Value;

use crate::project;

/// The malformed inputs that Helm 4 treats differently from Helm 3, while seaworthy does not.
const KNOWN_V4: &str = "fromYaml-values-031 kube-version-017 kube-version-018 set-053 set-056 set-string-053 set-string-056 \
    chart-yaml-004 values-yaml-040";

#[needs_shared("helm")]
#[test]
fn functions_give_what_helm_gives() {
    let root = shared("helm");
    let mut wrong = Vec::new();
    for case in cases(&root.join("functions.jsonl"), 11)
        .iter()
        .filter(|case| case["nondeterministic"].is_null())
    {
        let v4 = KNOWN_V4
            .split(' ')
            .all(|id| case["id"] != id)
            .then_some(HelmVersion::V4);
        for version in [HelmVersion::V3].into_iter().chain(v4) {
            let differs = version == HelmVersion::V4
                && (case["output_v4"].is_string() || case["error_v4"].is_string());
            let expected = case[if differs { "output_v4" } else { "output" }].as_str();
            let found = run_function(case, version);
            let is_right = match &found {
                Ok(output) => Some(output.as_str()) == expected,
                Err(error) => {
                    expected.is_none()
                        && (version == HelmVersion::V4 || is_at_same_line(error, &case["error"]))
                }
            };
            wrong.extend(
                (!is_right)
                    .then(|| format!("{} {version:?}: {found:?}, not {expected:?}", case["id"])),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn run_function(case: &Value, helm_version: HelmVersion) -> Result<String, String> {
    let others = ["files", "templates"]
        .iter()
        .filter_map(|key| case[key].as_object())
        .flatten();
    let mut files: Vec<_> = others
        .map(|(path, text)| (path.as_str(), text.as_str().unwrap()))
        .collect();
    files.extend(
        case["chart"]
            .as_str()
            .filter(|text| !text.is_empty())
            .map(|text| ("Chart.yaml", text)),
    );
    files.extend(case["values"].as_str().map(|text| ("values.yaml", text)));
    // Most outputs are not YAML, so they travel as Base64.
    let is_wrapped = case["error"].is_null() && case["direct"] != true;
    files.push((
        "templates/case.yaml",
        r#"case: {{ include (print .Template.BasePath "/_case.tpl") . | b64enc }}"#,
    ));
    files.push((
        if is_wrapped {
            "templates/_case.tpl"
        } else {
            "templates/case.yaml"
        },
        case["template"].as_str().unwrap(),
    ));
    let sets = [
        ("set_json", SetKind::Json),
        ("set", SetKind::Typed),
        ("set_string", SetKind::String),
        ("set_literal", SetKind::Literal),
    ];
    let sets = sets.into_iter().flat_map(|(key, kind)| {
        strings(&case[key]).map(move |text| ValuesLayer::set(kind, text, None))
    });
    let release = Release {
        name: case["release"]["name"].as_str().unwrap_or("r").to_owned(),
        namespace: case["release"]["namespace"]
            .as_str()
            .unwrap_or("default")
            .to_owned(),
        is_upgrade: case["release"]["is_upgrade"] == true,
        kube_version: strings(&case["capabilities"]["kube_version"])
            .find(|text| !text.is_empty())
            .map(String::from),
        api_versions: strings(&case["capabilities"]["api_versions"])
            .map(String::from)
            .collect(),
        values: strings(&case["values_files"])
            .map(|text| ValuesLayer::file("own.yaml", text))
            .chain(sets)
            .collect(),
        helm_version,
        ..Release::default()
    };
    let rendering = Chart::load(&project(&files), "")
        .map_err(|error| error.to_string())?
        .render(&release);
    let encoded = rendering
        .output
        .text
        .lines()
        .find_map(|line| line.strip_prefix("case:"))
        .filter(|_| is_wrapped);
    match (rendering.errors.first(), encoded) {
        (Some(error), _) => Err(error.to_string()),
        (_, Some(encoded)) => Ok(String::from_utf8_lossy(
            &seaworthy_yaml::base64(encoded.trim()).unwrap(),
        )
        .replace("<no value>", "")),
        _ => Ok(rendering.output.text),
    }
}
