//! Reads the recorded answers of Helm 3.22 and 4.3 (`../shared/helm`).

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::stride;

/// The cases in which the output differs from Helm's. `docs/helm.md` lists the main reasons.
const KNOWN: &str = "fn-b64dec-010 printf-292 printf-297 printf-326 fromYaml-037 fromYaml-038 fromYaml-049 fromYaml-050 \
    fromYamlArray-019 fromYamlArray-025 fromYaml-types-019 fromYaml-types-025 fromJson-025 fromJson-026 fromJson-061 fromJson-062 \
    fromJson-064 fromToml-005 kube-version-015 kube-version-016 object-chart-032 chart-yaml-015 crypto-fixed-001 crypto-fixed-002 \
    crypto-fixed-003 datadog/private-action-runner#default nginxinc/nginx-ingress#default";

/// The cases of a file, by [`stride`], without the known differences.
pub fn cases(file: &Path, nth: usize) -> Vec<Value> {
    let text = fs::read_to_string(file).unwrap();
    let cases = text
        .lines()
        .step_by(stride(nth))
        .map(|line| serde_json::from_str::<Value>(line).unwrap());
    cases
        .filter(|case| KNOWN.split(' ').all(|id| case["id"] != id))
        .collect()
}

/// A string, or the strings of a list.
pub fn strings(value: &Value) -> impl Iterator<Item = &str> {
    value
        .as_array()
        .into_iter()
        .flatten()
        .chain([value])
        .filter_map(Value::as_str)
}

/// Whether an error names the template and the line that Helm's error names.
pub fn is_at_same_line(found: &str, expected: &Value) -> bool {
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
