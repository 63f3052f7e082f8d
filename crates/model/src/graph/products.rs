//! Objects that controllers create at run time.

use std::borrow::Cow;

use seaworthy_yaml::{Document, Node};

use super::{items, text};
use crate::{Object, access, chart_name};

/// The kind and name of a created object.
pub(super) type CreatedObject<'t> = (&'static str, Cow<'t, str>);

/// The most common kinds that create exactly one Secret.
pub(super) const SECRET_CREATORS: &[(&str, &str)] = &[
    ("bitnami.com", "SealedSecret"),
    ("cert-manager.io", "Certificate"),
    ("external-secrets.io", "ExternalSecret"),
];

/// Returns whether every namespace or cluster has the object. It is created by Kubernetes (KEP-1205 for the certificate;
/// <https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings> for the roles), OpenShift
/// (<https://docs.redhat.com/en/documentation/openshift_container_platform/>, service CA) or Istio.
pub(super) fn is_given(kind: &str, name: &str) -> bool {
    let is_role = matches!(kind, "Role" | "ClusterRole");
    // <https://docs.goauthentik.io/add-secure-apps/outposts/integrations/kubernetes/>
    kind == "Service" && name.starts_with("ak-outpost-")
        || kind == "Namespace" && is_given_namespace(name)
        || is_role && access::is_reserved(name)
        || matches!(
            (kind, name),
            ("ServiceAccount", "default")
            | (
                "ConfigMap",
                "kube-root-ca.crt" | "openshift-service-ca.crt" | "istio-ca-root-cert"
            )
            // <https://fluxcd.io/flux/installation/bootstrap/>, <https://fluxoperator.dev/docs/crd/fluxinstance/>
            | ("GitRepository" | "OCIRepository", "flux-system")
            // The Prometheus operator creates these.
            | ("Service", "alertmanager-operated" | "prometheus-operated" | "thanos-ruler-operated")
            | ("ClusterRole", "admin" | "cluster-admin" | "edit" | "view")
            | ("Role", "extension-apiserver-authentication-reader")
            // <https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/>
            | ("PriorityClass", "system-cluster-critical" | "system-node-critical")
        )
}

/// Kubernetes reserves `kube-`, and OpenShift, GKE and Rancher have a prefix each. `flux bootstrap` creates `flux-system`.
fn is_given_namespace(name: &str) -> bool {
    let prefixes = ["kube-", "openshift-", "gke-", "cattle-"];
    matches!(name, "default" | "flux-system" | "openshift")
        || prefixes.iter().any(|prefix| name.starts_with(prefix))
}

/// Kinds that create only known objects, or none that a pod refers to.
const PLAIN_KINDS: &[&str] = &[
    "argoproj.io/Rollout",
    "bitnami.com/SealedSecret",
    "cert-manager.io/Certificate",
    "cert-manager.io/ClusterIssuer",
    "cert-manager.io/Issuer",
    "external-secrets.io/ClusterSecretStore",
    "external-secrets.io/ExternalSecret",
    "external-secrets.io/SecretStore",
    "keda.sh/ScaledObject",
    "keda.sh/TriggerAuthentication",
    "monitoring.coreos.com/PodMonitor",
    "monitoring.coreos.com/PrometheusRule",
    "monitoring.coreos.com/ServiceMonitor",
    "projectcontour.io/HTTPProxy",
    "route.openshift.io/Route",
    "traefik.io/IngressRoute",
    "traefik.io/Middleware",
];

/// Returns whether the object's controller might create objects with unknown names.
pub(super) fn may_make_anything(object: &Object<'_>) -> bool {
    let is_named = || {
        let mut plain = PLAIN_KINDS.iter().filter_map(|name| name.split_once('/'));
        plain.any(|(group, kind)| object.is(group, kind))
    };
    !object.is_builtin() && !object.group().ends_with("istio.io") && !is_named()
}

/// Groups whose objects configure a controller, which creates nothing that other objects refer to.
const PASSIVE_GROUPS: &[&str] = &[
    "cilium.io",
    "image.toolkit.fluxcd.io",
    "kustomize.toolkit.fluxcd.io",
    "metallb.io",
    "monitoring.coreos.com",
    "notification.toolkit.fluxcd.io",
    "source.toolkit.fluxcd.io",
    "traefik.containo.us",
    "traefik.io",
    "velero.io",
];

/// The namespace in which the object's controller creates objects with unknown names. The inner `None` is any namespace.
pub(super) fn open_namespace<'t>(object: &Object<'t>) -> Option<Option<Cow<'t, str>>> {
    // The objects of a directory are either in the set or recorded as a gap.
    let deploys_directory =
        || object.is("argoproj.io", "Application") && chart_name(object).is_none();
    if !may_make_anything(object) || PASSIVE_GROUPS.contains(&object.group()) || deploys_directory()
    {
        return None;
    }
    let targets = [
        "/spec/targetNamespace",
        "/spec/destination/namespace",
        "/spec/template/spec/destination/namespace",
    ];
    let target = targets.iter().find_map(|pointer| object.root.at(pointer));
    Some(target.map(Node::text).or_else(|| object.namespace.clone()))
}

/// Returns the objects that this object is known to create.
///
/// Sources: <https://external-secrets.io/latest/api/spec/>, <https://github.com/bitnami-labs/sealed-secrets>,
/// <https://cert-manager.io/docs/reference/api-docs/>,
/// <https://developer.hashicorp.com/vault/docs/platform/k8s/vso/api-reference>,
/// <https://infisical.com/docs/integrations/platforms/kubernetes/overview> and <https://github.com/bitwarden/sm-kubernetes>.
pub(super) fn object_products<'t>(object: &Object<'t>) -> Vec<CreatedObject<'t>> {
    let root = object.root;
    let at = |pointer: &str| root.text_at(pointer);
    let or_own = |name: Option<Cow<'t, str>>| Some(name.unwrap_or_else(|| object.name.clone()));
    let secret = match (object.group(), &*object.kind) {
        ("external-secrets.io", "ExternalSecret") => or_own(at("/spec/target/name")),
        ("external-secrets.io", "ClusterExternalSecret") => or_own(
            at("/spec/externalSecretSpec/target/name").or_else(|| at("/spec/externalSecretName")),
        ),
        ("bitnami.com", "SealedSecret") => or_own(at("/spec/template/metadata/name")),
        ("cert-manager.io", "Certificate") => at("/spec/secretName"),
        ("cert-manager.io", "Issuer" | "ClusterIssuer") => {
            at("/spec/acme/privateKeySecretRef/name")
        }
        ("secrets.hashicorp.com", _) => at("/spec/destination/name"),
        ("secrets.infisical.com", _) => at("/spec/managedSecretReference/secretName"),
        ("k8s.bitwarden.com", _) => at("/spec/secretName"),
        // OpenShift's service CA.
        ("", "Service") => object
            .annotation("service.beta.openshift.io/serving-cert-secret-name")
            .or_else(|| object.annotation("service.alpha.openshift.io/serving-cert-secret-name")),
        _ => None,
    };
    let mut made: Vec<CreatedObject<'t>> =
        secret.map(|name| ("Secret", name)).into_iter().collect();
    match (object.group(), &*object.kind) {
        ("secrets-store.csi.x-k8s.io", "SecretProviderClass") => {
            let spec = root.get("spec").into_iter();
            let synced = spec.flat_map(|spec| items(spec, "secretObjects"));
            made.extend(synced.filter_map(|one| Some(("Secret", text(one, "secretName")?))));
        }
        ("networking.k8s.io", "Ingress") => {
            let spec = root.get("spec").into_iter();
            let entries = spec.flat_map(|spec| items(spec, "tls"));
            let issued = object
                .annotation("cert-manager.io/cluster-issuer")
                .is_some()
                || object.annotation("cert-manager.io/issuer").is_some();
            let names = entries.filter(|_| issued);
            made.extend(names.filter_map(|entry| Some(("Secret", text(entry, "secretName")?))));
        }
        ("batch", "Job" | "CronJob") => made.extend(job_products(root)),
        ("apps", "StatefulSet") => made.extend(stateful_set_products(object)),
        _ => {}
    }
    made.extend(created_namespace(object).map(|name| ("Namespace", name)));
    made
}

/// Returns the namespace that the object creates. A HelmRelease cannot create the one that it is in.
fn created_namespace<'t>(object: &Object<'t>) -> Option<Cow<'t, str>> {
    let root = object.root;
    let of_argo = |spec: Node<'t>| {
        let mut options = spec.items_at("/syncPolicy/syncOptions");
        let creates = options.any(|option| option.text() == "CreateNamespace=true");
        spec.text_at("/destination/namespace").filter(|_| creates)
    };
    match (object.group(), &*object.kind) {
        ("helm.toolkit.fluxcd.io", "HelmRelease") | ("helm.cattle.io", "HelmChart") => {
            let creates = root.is_true("/spec/install/createNamespace")
                || root.is_true("/spec/createNamespace");
            root.text_at("/spec/targetNamespace").filter(|_| creates)
        }
        ("argoproj.io", "Application") => of_argo(root.get("spec")?),
        ("argoproj.io", "ApplicationSet") => of_argo(root.at("/spec/template/spec")?),
        ("project.openshift.io", _)
        | ("hnc.x-k8s.io", "SubnamespaceAnchor")
        | ("kubeflow.org", "Profile") => Some(object.name.clone()),
        _ => None,
    }
}

/// Returns the Secrets that a job creates with `--secret-name=x`, as webhook certificate jobs do.
fn job_products<'t>(root: Node<'t>) -> impl Iterator<Item = CreatedObject<'t>> {
    let template = root
        .at("/spec/template")
        .or_else(|| root.at("/spec/jobTemplate/spec/template"));
    let containers = template.and_then(|template| template.at("/spec/containers"));
    let containers = containers.into_iter().flat_map(Node::items);
    let arguments = containers.flat_map(|container| items(container, "args"));
    arguments.filter_map(|argument| {
        let text = argument.text();
        let name = text.trim_start_matches('-').strip_prefix("secret-name=")?;
        Some(("Secret", Cow::Owned(name.to_owned())))
    })
}

/// Upper limit for claim names generated per template.
const MAX_CLAIMS: i64 = 16;

/// The claims of a StatefulSet: template, set and ordinal, with dashes between.
fn stateful_set_products<'t>(object: &Object<'t>) -> Vec<CreatedObject<'t>> {
    let root = object.root;
    let replicas = root.int_at("/spec/replicas").unwrap_or(1);
    let templates = root.get("spec").into_iter();
    let templates = templates.flat_map(|spec| items(spec, "volumeClaimTemplates"));
    let names = templates.filter_map(|template| template.at("/metadata/name"));
    names
        .flat_map(|name| {
            let ordinals = 0..replicas.clamp(1, MAX_CLAIMS);
            ordinals.map(move |ordinal| {
                let claim = format!("{}-{}-{ordinal}", name.text(), object.name);
                ("PersistentVolumeClaim", Cow::Owned(claim))
            })
        })
        .collect()
}

/// Returns the output of a kustomization's generators, without the hash suffix.
pub(super) fn kustomization_products(document: Document<'_>) -> Vec<CreatedObject<'_>> {
    let lists = [
        ("configMapGenerator", "ConfigMap"),
        ("secretGenerator", "Secret"),
    ];
    let generated = lists.into_iter().flat_map(|(list, kind)| {
        let root = document.root().into_iter();
        let generators = root.flat_map(move |root| items(root, list));
        generators.filter_map(move |generator| Some((kind, text(generator, "name")?)))
    });
    generated.collect()
}

/// Returns whether a document is a kustomization that modifies its resources.
pub(super) fn patches(root: Node<'_>) -> bool {
    let fields = [
        "patches",
        "patchesStrategicMerge",
        "patchesJson6902",
        "components",
        "replacements",
    ];
    let is_kustomization = root
        .get("apiVersion")
        .is_none_or(|version| version.text().starts_with("kustomize.config.k8s.io/"));
    is_kustomization && fields.iter().any(|field| root.get(field).is_some())
}
