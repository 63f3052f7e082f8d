//! The format of a rule file. The doc comments here are also the descriptions in its JSON Schema.

mod examples;

use std::collections::BTreeMap;
use std::fmt;

use seaworthy_base::finding::{ApiServerAction, Concern, RuleClass, Severity};
use seaworthy_model::{ContainerKind, Program};
use serde::de::{Deserializer, MapAccess, Visitor};
use serde::ser::{SerializeMap, Serializer};
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use examples::*;

/// A rule. Its ID is the name of the file, and its group the name of the directory.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct RuleFile {
    /// The title: the problem in a few words, without a full stop.
    pub summary: String,
    /// The highest severity of any of its cases.
    pub severity: Severity,
    /// Whether it is enabled by default.
    pub default: Activation,
    /// The release that added it. Optional for custom rules.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub since: String,
    /// The explanation, in Markdown: why it matters, when it does not, and how to fix it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub docs: String,
    /// Links to further reading.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<String>,
    /// The IDs of equivalent checks, by linter.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub peers: BTreeMap<String, Vec<String>>,
    /// Rules whose findings it reports as one. It replaces them, and their IDs also select, configure and suppress it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub combines: Vec<String>,
    /// The target to check. A coded rule without one checks the whole set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub target: Option<Target>,
    /// For a coded rule: keys and `group/Kind`s of which at least one must occur. Without any of them, the rule is skipped.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub needs: Vec<String>,
    /// `group/Kind` of the object. `core` is the core group, `group/*` a whole group, and `!group/Kind` excludes a kind.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schemars", schemars(inner(pattern("^!?[^/]+/[^/]+$"))))]
    pub kinds: Vec<String>,
    /// Roles of the container.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<ContainerKind>,
    /// Which workloads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub workloads: Option<Workloads>,
    /// Conditions that must be true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<When>,
    /// Facts that must be false.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unless: Vec<Predicate>,
    /// The target versions of Kubernetes to which it applies: `>=1.30`, `<1.27`, or both.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kubernetes: Option<String>,
    /// The message of a declared rule. It can contain `{name}`, `{key}`, `{value}`, `{kind}` and `{object}`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// How to fix it: one line, then optional YAML to paste into the target.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub help: Option<String>,
    /// The changes that resolve a finding of `assert` or `cel`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fix: Option<DeclaredFix>,
    /// A JSON Schema (2020-12) that a good target satisfies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemars", schemars(extend("type" = ["object", "boolean"])))]
    pub assert: Option<Value>,
    /// A CEL expression that is true for a good target. It can use `self`, `pod`, `object` and `params`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cel: Option<String>,
    /// A dotted path from the failing node. Its longest existing part is marked instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mark: Option<String>,
    /// Requirements for the flags of control-plane and node components, instead of `target` and `assert`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub flags: Vec<FlagRequirement>,
    /// Separate assertions (with `assert` or `cel`) and milder variants (without), in order.
    #[serde(default, skip_serializing_if = "Cases::is_empty")]
    #[cfg_attr(feature = "schemars", schemars(with = "BTreeMap<String, Case>"))]
    pub cases: Cases,
    /// Parameters and their defaults. A schema refers to one as `{param: name}`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub params: BTreeMap<String, Value>,
    /// General rules whose findings this rule replaces at the same location.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub silences: Vec<String>,
    /// Findings with the same topic in one workload are shown as one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub topic: Option<String>,
    /// The kind of problem. The default is `function` if the API server refuses the object, otherwise `readiness`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub concern: Option<Concern>,
    /// What it reports, if that changes how its findings are located, merged or compared.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub class: Option<RuleClass>,
    /// The text that it checks. The default is the result of a build.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reads: Option<Reads>,
    /// The profiles that include it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub profiles: Vec<String>,
    /// How the API server reacts to the problem.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub server: Option<ApiServerAction>,
    /// The examples, which are both tests and documentation.
    #[serde(default, skip_serializing_if = "Examples::is_empty")]
    pub examples: Examples,
}

impl RuleFile {
    /// The kind of problem, with its default.
    #[must_use]
    pub fn concern(&self) -> Concern {
        self.concern.unwrap_or(match self.server {
            Some(ApiServerAction::Refuses) => Concern::Function,
            _ => Concern::Readiness,
        })
    }

    /// The rules whose findings it replaces at the same location.
    pub fn replaced_rules(&self) -> impl Iterator<Item = &str> {
        self.silences
            .iter()
            .chain(&self.combines)
            .map(String::as_str)
    }

    /// Whether the file itself has the logic, as `assert`, `cel` or `flags`. Otherwise the rule needs a function.
    #[must_use]
    pub fn is_declared(&self) -> bool {
        let mut cases = self.cases.0.iter();
        self.assert.is_some()
            || self.cel.is_some()
            || !self.flags.is_empty()
            || cases.any(|(_, case)| case.assert.is_some() || case.cel.is_some())
    }
}

/// Whether it is enabled by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Activation {
    /// Enabled by default.
    On,
    /// It is selected by id, group or profile.
    OptIn,
}

/// The texts that a rule checks when a file is the input of a build.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Reads {
    /// Only the file as it is written.
    Written,
    /// The file and the result.
    Both,
}

/// The thing that a rule checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Target {
    /// Any YAML document.
    Document,
    /// One Kubernetes object.
    Object,
    /// An object that starts pods.
    Workload,
    /// The `spec` of a pod or pod template.
    Pod,
    /// A container, including the settings that it inherits from the pod's security context.
    Container,
    /// One of the `rules` of a Role or ClusterRole.
    RbacRule,
    /// A control-plane or node component, with its flags under `settings`.
    Component,
}

/// A choice of workloads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Workloads {
    /// Workloads that run until they are stopped. Excludes jobs, hooks and pods that are not restarted.
    LongRunning,
}

/// Conditions on the target, its pod and its object.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct When {
    /// A schema for the target.
    #[serde(rename = "self", skip_serializing_if = "Option::is_none")]
    pub this: Option<Value>,
    /// A schema for the pod's `spec`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pod: Option<Value>,
    /// A schema for the object.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub object: Option<Value>,
    /// Facts that must be true.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub facts: Vec<Predicate>,
}

/// Facts that a schema cannot see.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Predicate {
    /// `helm test` runs the pod.
    HelmTest,
    /// Helm or Argo CD runs the pod as a hook.
    Hook,
    /// The pod is for Windows nodes.
    WindowsPod,
    /// The container is a known helper beside the real one, or the pause image.
    KnownHelper,
    /// A LimitRange of the namespace gives containers a default memory limit.
    LimitRangeMemoryLimit,
    /// A LimitRange sets a default memory request, or a default limit, which implies one.
    LimitRangeMemoryRequest,
    /// A LimitRange sets a default CPU limit.
    LimitRangeCpuLimit,
    /// A LimitRange sets a default CPU request, or a default limit, which implies one.
    LimitRangeCpuRequest,
    /// The cluster is declared to have one node.
    OneNode,
    /// The cluster is declared to have one zone.
    OneZone,
    /// The set has volumes of the class, and every node reaches them.
    SharedVolumes,
    /// A Job, or a bare pod that is not restarted.
    RunsOnce,
    /// A Job, a CronJob, or any other workload that is not long-running.
    Finishes,
    /// The workload sets `replicas: 0`.
    NoReplicas,
    /// An Ingress or another route of the file set sends requests to the Service.
    Routed,
    /// The pod is a CSI driver.
    StorageDriver,
    /// The container, or every regular one of the pod, is a network plugin, a load balancer or a VPN.
    NetworkTool,
    /// A deprecated annotation gives the container a seccomp profile.
    SeccompAnnotation,
    /// The object is a static pod of the control plane.
    StaticPod,
    /// Kubernetes, an installer or a cloud provider manages the role or binding.
    ManagedAccess,
}

/// One case of a rule. Omitted fields come from the rule.
///
/// A case without `assert` and `cel` is a variant. If the rule's own assertion fails, the first matching variant applies.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Case {
    /// Not above the rule's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub severity: Option<Severity>,
    /// How the API server reacts to the problem.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub server: Option<ApiServerAction>,
    /// Whether it is enabled by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub default: Option<Activation>,
    /// `group/Kind` of the object. `core` is the core group, `group/*` a whole group, and `!group/Kind` excludes a kind.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schemars", schemars(inner(pattern("^!?[^/]+/[^/]+$"))))]
    pub kinds: Vec<String>,
    /// Roles of the container.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<ContainerKind>,
    /// Which workloads.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub workloads: Option<Workloads>,
    /// Conditions that must be true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<When>,
    /// Facts that must be false.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unless: Vec<Predicate>,
    /// The target versions of Kubernetes to which it applies: `>=1.30`, `<1.27`, or both.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kubernetes: Option<String>,
    /// The message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// How to fix it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub help: Option<String>,
    /// The changes that resolve a finding of `assert` or `cel`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fix: Option<DeclaredFix>,
    /// A JSON Schema (2020-12) that a good target satisfies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemars", schemars(extend("type" = ["object", "boolean"])))]
    pub assert: Option<Value>,
    /// A CEL expression that is true for a good target. It can use `self`, `pod`, `object` and `params`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cel: Option<String>,
    /// A dotted path from the failing node. Its longest existing part is marked instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mark: Option<String>,
}

/// The changes that resolve a finding.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct DeclaredFix {
    /// A description of the fix, as an imperative in lower case.
    pub title: String,
    /// Whether `--fix` applies it. Otherwise it needs `--unsafe-fixes`.
    #[serde(default)]
    pub safe: bool,
    /// The changes, in order.
    pub changes: Vec<DeclaredChange>,
}

/// One change, at a JSON pointer that starts at the target.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct DeclaredChange {
    /// The field to set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub set: Option<String>,
    /// The field to remove.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remove: Option<String>,
    /// The field to rename.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rename: Option<String>,
    /// The field to move.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub r#move: Option<String>,
    /// The new value, key or pointer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<Value>,
}

/// Cases by name, in the order written.
#[derive(Clone, Debug, std::default::Default)]
pub struct Cases(pub Vec<(String, Case)>);

impl Cases {
    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Serialize for Cases {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.0.len()))?;
        for (name, case) in &self.0 {
            map.serialize_entry(name, case)?;
        }
        map.end()
    }
}

impl<'de> Deserialize<'de> for Cases {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct InOrder;
        impl<'de> Visitor<'de> for InOrder {
            type Value = Cases;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("cases by name")
            }
            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Cases, A::Error> {
                let mut cases = Vec::new();
                while let Some(entry) = map.next_entry()? {
                    cases.push(entry);
                }
                Ok(Cases(cases))
            }
        }
        deserializer.deserialize_map(InOrder)
    }
}

/// A requirement for one flag. Without `forbid` and `require`, the flag must be set.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct FlagRequirement {
    /// The case of the finding.
    pub case: Option<String>,
    /// The component that has the flag.
    pub component: Program,
    /// The flag, without leading dashes.
    pub flag: String,
    /// Flags that can take its place if it is not set.
    #[serde(default)]
    pub or: Vec<String>,
    /// The value that it must not have.
    pub forbid: Option<FlagValue>,
    /// The value that it must have.
    pub require: Option<FlagValue>,
    /// A flag with URLs. The requirement does not apply if all of them are local.
    pub unless_local: Option<String>,
    /// The consequence. It follows the component's name in the message.
    pub effect: String,
}

/// The value of a flag.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(
    untagged,
    expecting = "expected `true`, `false` or a pattern in quotes"
)]
pub enum FlagValue {
    /// Any spelling of this boolean.
    Bool(bool),
    /// A regular expression for the whole value.
    Pattern(String),
}
