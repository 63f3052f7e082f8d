//! References to missing objects that no other rule covers.

use std::borrow::Cow;

use super::MAX_COMPARED;
use super::missing::{missing, name_of};
use crate::finding::Severity;
use crate::manifest::Object;
use crate::manifest::graph::{Wanted, custom_references, is_usual_class};
use crate::rule::ObjectContext;
use crate::yaml::Node;

/// A reference to an object.
struct ObjectReference<'t> {
    /// The rule's case.
    case: &'static str,
    node: Node<'t>,
    group: Cow<'t, str>,
    kind: Cow<'t, str>,
    namespace: Option<Cow<'t, str>>,
}

/// Preinstalled StorageClasses, in addition to those with a known provisioner: AKS
/// (<https://learn.microsoft.com/azure/aks/concepts-storage>), Docker Desktop, Longhorn, GKE
/// (<https://cloud.google.com/kubernetes-engine/docs/concepts/persistent-volumes>), kind and minikube.
const PREINSTALLED_CLASSES: &[&str] = &[
    "default",
    "hostpath",
    "longhorn",
    "managed-premium",
    "standard",
];

/// The case for other references that a built-in operator schema marks.
const CUSTOM_RESOURCE: &str = "custom-resource";

pub(crate) fn check(context: &ObjectContext) {
    let pod = context.as_workload().map(|workload| workload.pod.spec);
    for named in named(context.object, pod).into_iter().take(MAX_COMPARED) {
        evaluate(context, &named);
    }
}

fn evaluate<'t>(context: &ObjectContext<'_, 't>, named: &ObjectReference<'t>) -> Option<()> {
    let name = named.node.text();
    let wanted = Wanted::new(
        (&named.group, &named.kind),
        named.namespace.as_deref(),
        &name,
    );
    let is_given = PREINSTALLED_CLASSES.contains(&&*name) || is_usual_class(&name);
    if named.kind == "StorageClass" && is_given && !context.cluster.complete {
        return None;
    }
    if context.object.operator_kind.is_some()
        && let Some((index, other)) = context.graph().similar_name(wanted)
    {
        let message = format!(
            "{} `{name}` does not exist; did you mean `{other}`?",
            named.kind
        );
        context
            .report(named.node, message)
            .case("near-miss")
            .absent(name_of(wanted))
            .label(
                context.name_of(index),
                format!("{} `{other}` defined here", named.kind),
            )
            .help(format!("change the name to `{other}`"));
        return Some(());
    }
    let found = missing(context, context.index, named.node, wanted)?;
    if let Some(kind) = other_scope_kind(&named.kind) {
        let other = context
            .graph()
            .named((wanted.group, kind), wanted.namespace, &name)
            .next();
        if let Some((other, _)) = other {
            found.cancel();
            let message = format!("`{name}` has the kind {kind}, not {}", named.kind);
            context
                .report(named.node, message)
                .case("kind")
                .likely()
                .absent(name_of(wanted))
                .label(
                    context.name_of(other),
                    format!("{kind} `{name}` defined here"),
                )
                .help(format!("set `kind: {kind}`"));
            return Some(());
        }
    }
    // The platform usually defines classes, policies and providers elsewhere.
    if found.is_case("near-miss") {
        found.severity(Severity::Warning);
    } else {
        found.case(named.case);
        // Many operators create a missing Secret themselves, or look for it in their own namespace.
        if named.case == CUSTOM_RESOURCE && !context.cluster.complete {
            found.possible().severity(Severity::Info);
        }
    }
    Some(())
}

/// Returns the cluster-scoped variant of a namespaced kind, or the reverse.
fn other_scope_kind(kind: &str) -> Option<&'static str> {
    Some(match kind {
        "Issuer" => "ClusterIssuer",
        "ClusterIssuer" => "Issuer",
        "SecretStore" => "ClusterSecretStore",
        "ClusterSecretStore" => "SecretStore",
        "TriggerAuthentication" => "ClusterTriggerAuthentication",
        "ClusterTriggerAuthentication" => "TriggerAuthentication",
        _ => return None,
    })
}

/// Returns the object's references, except those that other rules check.
fn named<'t>(object: &Object<'t>, pod: Option<Node<'t>>) -> Vec<ObjectReference<'t>> {
    let places = References { object };
    let mut found = Vec::new();
    if let Some(pod) = pod {
        found.extend(places.cluster_wide(
            "class",
            pod,
            "/priorityClassName",
            ("scheduling.k8s.io", "PriorityClass"),
        ));
        found.extend(places.cluster_wide(
            "class",
            pod,
            "/runtimeClassName",
            ("node.k8s.io", "RuntimeClass"),
        ));
    }
    match (object.group(), &*object.kind) {
        ("admissionregistration.k8s.io", _) => places.of_admission(&mut found),
        ("apiregistration.k8s.io", "APIService") => {
            found.extend(places.service("api-service", object.root.at("/spec/service")));
        }
        ("apiextensions.k8s.io", "CustomResourceDefinition") => {
            let service = object
                .root
                .at("/spec/conversion/webhook/clientConfig/service");
            found.extend(places.service("crd-conversion", service));
        }
        ("" | "apps", _) => places.of_core(&mut found),
        ("networking.k8s.io", "Ingress") => {
            let class = ("networking.k8s.io", "IngressClass");
            found.extend(places.cluster_wide(
                "class",
                object.root,
                "/spec/ingressClassName",
                class,
            ));
        }
        ("keda.sh", "ScaledObject" | "ScaledJob") => places.of_scaler(&mut found),
        ("argoproj.io", "Application") => places.of_application(&mut found),
        ("kustomize.toolkit.fluxcd.io" | "helm.toolkit.fluxcd.io", _) => places.of_flux(&mut found),
        _ => {}
    }
    // Other rules check the references of the pod.
    let custom =
        custom_references(object).filter(|it| !pod.is_some_and(|pod| pod.holds(it.name.id())));
    found.extend(custom.map(|reference| ObjectReference {
        case: match reference.group {
            "cert-manager.io" => "issuer",
            "external-secrets.io" => "secret-store",
            _ if reference.kind.ends_with("Class") => "class",
            _ => CUSTOM_RESOURCE,
        },
        node: reference.name,
        group: reference.group.into(),
        kind: reference.kind,
        namespace: reference.namespace,
    }));
    found
}

/// Collects the references of an object.
struct References<'o, 't> {
    object: &'o Object<'t>,
}

impl<'t> References<'_, 't> {
    fn list(&self, pointer: &str) -> impl Iterator<Item = Node<'t>> + use<'t> {
        self.object.root.items_at(pointer)
    }

    fn cluster_wide(
        &self,
        case: &'static str,
        of: Node<'t>,
        pointer: &str,
        (group, kind): (&'static str, &'static str),
    ) -> Option<ObjectReference<'t>> {
        // An empty name is not a reference.
        let node = of.at(pointer).filter(|node| !node.text().is_empty())?;
        Some(ObjectReference {
            case,
            node,
            group: group.into(),
            kind: kind.into(),
            namespace: None,
        })
    }

    /// A Service that the API server calls.
    fn service(&self, case: &'static str, of: Option<Node<'t>>) -> Option<ObjectReference<'t>> {
        let of = of?;
        Some(ObjectReference {
            case,
            node: of.get("name")?,
            group: "".into(),
            kind: "Service".into(),
            namespace: Some(of.get("namespace")?.text()),
        })
    }

    fn of_admission(&self, out: &mut Vec<ObjectReference<'t>>) {
        for webhook in self.list("/webhooks") {
            out.extend(self.service("webhook-service", webhook.at("/clientConfig/service")));
        }
        let policy = match &*self.object.kind {
            "ValidatingAdmissionPolicyBinding" => "ValidatingAdmissionPolicy",
            "MutatingAdmissionPolicyBinding" => "MutatingAdmissionPolicy",
            _ => return,
        };
        let kind = ("admissionregistration.k8s.io", policy);
        out.extend(self.cluster_wide(
            "admission-policy-binding",
            self.object.root,
            "/spec/policyName",
            kind,
        ));
    }

    fn of_core(&self, out: &mut Vec<ObjectReference<'t>>) {
        let root = self.object.root;
        let class = ("storage.k8s.io", "StorageClass");
        match &*self.object.kind {
            "PersistentVolumeClaim" => {
                let volume = ("", "PersistentVolume");
                out.extend(self.cluster_wide("claim-volume", root, "/spec/volumeName", volume));
                // A static volume can use a class name that does not exist.
                if out.is_empty() {
                    out.extend(self.cluster_wide("class", root, "/spec/storageClassName", class));
                }
            }
            "StatefulSet" => {
                for claim in self.list("/spec/volumeClaimTemplates") {
                    out.extend(self.cluster_wide("class", claim, "/spec/storageClassName", class));
                }
            }
            "PersistentVolume" => {
                let claim = root.at("/spec/claimRef");
                out.extend(claim.and_then(|claim| {
                    Some(ObjectReference {
                        case: "volume-claim",
                        node: claim.get("name")?,
                        group: "".into(),
                        kind: "PersistentVolumeClaim".into(),
                        namespace: Some(claim.get("namespace")?.text()),
                    })
                }));
            }
            "Secret" => {
                let account = root.at("/metadata/annotations");
                let account = account.and_then(|all| all.get("kubernetes.io/service-account.name"));
                out.extend(
                    account
                        .map(|node| self.own("token-secret-account", node, "", "ServiceAccount")),
                );
            }
            _ => {}
        }
    }

    fn of_scaler(&self, out: &mut Vec<ObjectReference<'t>>) {
        for trigger in self.list("/spec/triggers") {
            if let Some(reference) = trigger.get("authenticationRef") {
                let kind = reference.text_at("kind");
                let kind = kind.unwrap_or("TriggerAuthentication".into());
                out.extend(self.scoped("scale-trigger", reference, "keda.sh", kind));
            }
        }
    }

    fn of_application(&self, out: &mut Vec<ObjectReference<'t>>) {
        let project = self.object.root.at("/spec/project");
        // Argo CD creates this project.
        let project = project.filter(|project| !matches!(&*project.text(), "" | "default"));
        out.extend(project.map(|node| self.own("project", node, "argoproj.io", "AppProject")));
    }

    fn of_flux(&self, out: &mut Vec<ObjectReference<'t>>) {
        let sources = [
            "/spec/sourceRef",
            "/spec/chart/spec/sourceRef",
            "/spec/chartRef",
        ];
        for source in sources
            .iter()
            .filter_map(|pointer| self.object.root.at(pointer))
        {
            let kind = source.text_or_empty("kind");
            let namespace = source.text_at("namespace");
            out.extend(source.get("name").map(|node| ObjectReference {
                namespace: namespace.or_else(|| self.object.namespace.clone()),
                kind,
                ..self.own("source", node, "source.toolkit.fluxcd.io", "")
            }));
        }
    }

    /// Reads a reference under `of` whose kind decides whether it is namespaced.
    fn scoped(
        &self,
        case: &'static str,
        of: Node<'t>,
        group: &'static str,
        kind: Cow<'t, str>,
    ) -> Option<ObjectReference<'t>> {
        let is_cluster_wide = kind.starts_with("Cluster");
        let namespace = self.object.namespace.clone().filter(|_| !is_cluster_wide);
        Some(ObjectReference {
            kind,
            namespace,
            ..self.own(case, of.get("name")?, group, "")
        })
    }

    fn own(
        &self,
        case: &'static str,
        node: Node<'t>,
        group: &'static str,
        kind: &'static str,
    ) -> ObjectReference<'t> {
        ObjectReference {
            case,
            node,
            group: group.into(),
            kind: kind.into(),
            namespace: self.object.namespace.clone(),
        }
    }
}
