//! Objects that need an object from a later wave: <https://argo-cd.readthedocs.io/en/stable/user-guide/sync-waves/>.

use std::fmt;

use rustc_hash::FxHashSet;
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_engine::ObjectContext;
use seaworthy_model::Object;
use seaworthy_model::graph::{ObjectRef, custom_references};
use seaworthy_yaml::Node;

const WAVE: &str = "argocd.argoproj.io/sync-wave";

/// The phases of a sync, in their order.
const PHASES: [&str; 3] = ["PreSync", "Sync", "PostSync"];

/// The kinds whose health depends on their pods.
const AWAITED_WORKLOADS: &[&str] = &[
    "DaemonSet",
    "Deployment",
    "Job",
    "Pod",
    "Rollout",
    "StatefulSet",
];

/// Custom resources with a built-in health check, and the kinds without which they stay unhealthy.
const AWAITED_RESOURCES: &[(&str, &str, &[&str])] = &[
    (
        "cert-manager.io",
        "Certificate",
        &["ClusterIssuer", "Issuer"],
    ),
    (
        "external-secrets.io",
        "ExternalSecret",
        &["ClusterSecretStore", "SecretStore"],
    ),
];

/// When Argo CD first applies an object.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SyncStep {
    /// An index into [`PHASES`].
    phase: usize,
    wave: i64,
}

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let (object, namespace) = (context.object, context.object.namespace.as_deref());
    let step = SyncStep::of(object)?;
    let deployer = context.deployers(context.index).next();
    if deployer.is_some_and(|it| it.object.kind != "Application") || context.graph().is_patched() {
        return None;
    }
    let is_awaited = AWAITED_WORKLOADS.contains(&&*object.kind)
        && object.root.int_at("/spec/replicas") != Some(0);
    if let Some(workload) = context.as_workload().filter(|_| is_awaited) {
        let mut seen = FxHashSet::default();
        for reference in workload.pod.references.iter().filter(|it| !it.optional) {
            let (kind, name) = (reference.to.kind(), reference.name.text());
            if (kind, &*name) != ("ServiceAccount", "default") && seen.insert((kind, name.clone()))
            {
                evaluate(
                    context,
                    step,
                    reference.name,
                    ObjectRef::new(("", kind), namespace, &name),
                );
            }
        }
    }
    let (_, _, needed) = AWAITED_RESOURCES
        .iter()
        .find(|(group, kind, _)| object.is(group, kind))?;
    for reference in custom_references(object).filter(|it| needed.contains(&&*it.kind)) {
        let (kind, name) = ((reference.group, &*reference.kind), reference.name.text());
        let wanted = ObjectRef::new(kind, reference.namespace.as_deref(), &name);
        evaluate(context, step, reference.name, wanted);
    }
    Some(())
}

/// Reports the reference if each definition of its target is in the same rendering, and comes later.
fn evaluate(context: &ObjectContext, step: SyncStep, node: Node, wanted: ObjectRef) -> Option<()> {
    let graph = context.graph();
    let defined = graph.named((wanted.group, wanted.kind), wanted.namespace, wanted.name);
    let defined = defined.map(|(index, _)| index).take(MAX_COMPARED_EACH);
    let later = |index: usize| {
        let other = &context.objects[index];
        SyncStep::of(other)
            .filter(|own| *own > step && other.source == context.source)
            .map(|own| (own, index))
    };
    let all: Vec<_> = defined
        .chain(graph.maker(wanted))
        .map(later)
        .collect::<Option<_>>()?;
    let (created, index) = all.into_iter().min()?;
    let (object, ObjectRef { kind, name, .. }) = (context.object, wanted);
    let message = format!("{object} in {step} waits for {kind} `{name}` from {created}");
    context
        .report(node, message)
        .label(context.name_of(index), format!("applied in {created}"));
    Some(())
}

impl SyncStep {
    /// `None` if the step is unknown, or not part of a successful sync. `chart-hook-dependency-missing` covers the hooks of Helm.
    fn of(object: &Object) -> Option<Self> {
        let phase = match object.annotation("argocd.argoproj.io/hook") {
            Some(hooks) => PHASES
                .iter()
                .position(|phase| hooks.split(',').any(|it| it.trim() == *phase))?,
            None if object.annotation("helm.sh/hook").is_some() => return None,
            None => 1,
        };
        let wave = object
            .annotation(WAVE)
            .or_else(|| object.annotation("helm.sh/hook-weight"));
        let wave = wave.map_or(Some(0), |wave| wave.parse().ok())?;
        Some(Self { phase, wave })
    }
}

impl fmt::Display for SyncStep {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match PHASES[self.phase] {
            "Sync" => write!(out, "wave {}", self.wave),
            phase if self.wave == 0 => write!(out, "phase `{phase}`"),
            phase => write!(out, "wave {} of `{phase}`", self.wave),
        }
    }
}
