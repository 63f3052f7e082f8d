//! The renderer against what Helm 3.22 and 4.3 printed (`../shared/helm`).

use std::fs;
use std::path::Path;

use seaworthy::helm::{Chart, HelmVersion, Release, SetKind, ValuesLayer};
use serde_json::Value;

use crate::{project, shell, stride, support};

/// The cases in which the output differs from Helm's. `docs/helm.md` lists the main reasons.
const KNOWN: &str = "fn-b64dec-010 printf-292 printf-297 printf-326 fromYaml-037 fromYaml-038 fromYaml-049 fromYaml-050 \
    fromYamlArray-019 fromYamlArray-025 fromYaml-types-019 fromYaml-types-025 fromJson-025 fromJson-026 fromJson-061 fromJson-062 \
    fromJson-064 fromToml-005 kube-version-015 kube-version-016 object-chart-032 chart-yaml-015 crypto-fixed-001 crypto-fixed-002 \
    crypto-fixed-003 datadog/private-action-runner#default nginxinc/nginx-ingress#default";

/// The malformed inputs that Helm 4 treats differently from Helm 3, while seaworthy does not.
const KNOWN_V4: &str = "fromYaml-values-031 kube-version-017 kube-version-018 set-053 set-056 set-string-053 set-string-056 \
    chart-yaml-004 values-yaml-040";

#[test]
fn functions_give_what_helm_gives() {
    let Some(root) = support::shared("helm") else {
        return;
    };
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

#[test]
fn render_prints_what_helm_template_prints() {
    let Some(root) = support::shared("helm") else {
        return;
    };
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

fn cases(file: &Path, nth: usize) -> Vec<Value> {
    let text = fs::read_to_string(file).unwrap();
    let cases = text
        .lines()
        .step_by(stride(nth))
        .map(|line| serde_json::from_str::<Value>(line).unwrap());
    cases
        .filter(|case| KNOWN.split(' ').all(|id| case["id"] != id))
        .collect()
}

fn strings(value: &Value) -> impl Iterator<Item = &str> {
    value
        .as_array()
        .into_iter()
        .flatten()
        .chain([value])
        .filter_map(Value::as_str)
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

fn is_at_same_line(found: &str, expected: &Value) -> bool {
    let position = |error: &str| {
        error.split([' ', '(', ')']).find_map(|word| {
            let (file, rest) = word
                .split_once(':')
                .filter(|(file, _)| file.contains("/templates/"))?;
            Some((
                file.to_owned(),
                rest.split(':').next()?.parse::<u32>().ok()?,
            ))
        })
    };
    position(expected.as_str().unwrap()).is_none_or(|expected| position(found) == Some(expected))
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
            &seaworthy::yaml::base64(encoded.trim()).unwrap(),
        )
        .replace("<no value>", "")),
        _ => Ok(rendering.output.text),
    }
}
