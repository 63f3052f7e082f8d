//! The examples in a rule file.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The examples of a rule.
#[derive(Clone, Debug, std::default::Default, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Examples {
    /// Manifests with carets under the expected findings.
    #[cfg_attr(feature = "schemars", schemars(length(min = 1)))]
    pub bad: Vec<Example>,
    /// Manifests without findings.
    #[cfg_attr(feature = "schemars", schemars(length(min = 1)))]
    pub good: Vec<Example>,
}

impl Examples {
    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.bad.is_empty() && self.good.is_empty()
    }
}

/// One manifest, alone or with files beside it.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub enum Example {
    /// The manifest.
    Text(String),
    /// The manifest with other files and settings.
    Detailed(DetailedExample),
}

/// A manifest with files beside it.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct DetailedExample {
    /// The manifest.
    pub text: String,
    /// The path of the manifest, if it matters to the rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// Other files, by path.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    /// Makes the example a change. In the earlier version of its files, each key is replaced by its value.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub was: BTreeMap<String, String>,
    /// Values for the rule's parameters.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub params: BTreeMap<String, Value>,
    /// A `seaworthy.yaml`. The files belong to its first cluster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub config: Option<String>,
    /// The target versions of Kubernetes, as on the command line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kubernetes: Option<String>,
}
