//! Moves an object to a newer API version, with the fields that changed.
//!
//! Kubernetes: <https://kubernetes.io/docs/reference/using-api/deprecation-guide/>.

use seaworthy_base::finding::Applicability::{self, Safe, Unsafe};
use seaworthy_base::finding::Operation;
use seaworthy_base::value::placeholder;
use seaworthy_engine::fix::FixBuilder;
use seaworthy_model::{Object, select_all};
use seaworthy_yaml::Node;

/// Adds the changes that an object needs for the API version `to`. `None` if they are not known for certain.
pub(super) fn migrate(fix: &mut FixBuilder, object: &Object, to: &str) -> Option<Applicability> {
    let (from, root) = (&*object.api_version, object.root);
    match (&*object.kind, to) {
        ("CronJob", "batch/v1") | ("Ingress", "networking.k8s.io/v1beta1") => Some(Safe),
        ("PodDisruptionBudget", "policy/v1") => {
            // An empty selector selected no pods, and now selects all.
            root.at("/spec/selector")?
                .entries()
                .any(|terms| !terms.is_empty())
                .then_some(Safe)
        }
        // Branches of a template that were not rendered would keep the old fields.
        _ if object.template.is_some() => None,
        // Looking up each path or metric by its index takes quadratic time.
        ("Ingress" | "HorizontalPodAutoscaler", _) if root.span().len() > 32 << 10 => None,
        ("Ingress", "networking.k8s.io/v1") => ingress(fix, root),
        ("HorizontalPodAutoscaler", "autoscaling/v2") => autoscaler(fix, root),
        (kind @ ("Deployment" | "DaemonSet" | "ReplicaSet" | "StatefulSet"), "apps/v1") => {
            if root.at("/spec/selector").is_none() {
                root.at("/spec/template/metadata/labels")
                    .filter(|labels| !labels.is_empty())?;
                let selector = "/spec/selector/matchLabels".to_owned();
                fix.change("/spec/template/metadata/labels", Operation::Copy(selector));
            }
            fix.remove("/spec/rollbackTo")
                .remove("/spec/templateGeneration");
            // Before `apps/v1beta2`, the defaults for rollouts were different.
            Some(if from == "apps/v1beta2" || kind == "ReplicaSet" {
                Safe
            } else {
                Unsafe
            })
        }
        (kind, "cert-manager.io/v1") if object.group() == "cert-manager.io" => {
            cert_manager(fix, root, kind)
        }
        (kind, _) if object.group().ends_with(".toolkit.fluxcd.io") && from.contains("beta") => {
            flux(fix, root, kind)
        }
        _ => None,
    }
}

fn ingress(fix: &mut FixBuilder, root: Node) -> Option<Applicability> {
    let mut backends = vec!["/spec/backend".to_owned()];
    for path in
        items(root, "/spec/rules").flat_map(|rule| items(root, &format!("{rule}/http/paths")))
    {
        if root.at(&format!("{path}/pathType")).is_none() {
            // The default of the beta versions.
            fix.set(&format!("{path}/pathType"), "ImplementationSpecific");
        }
        backends.push(format!("{path}/backend"));
    }
    for backend in backends {
        let port = match root.at(&format!("{backend}/servicePort")) {
            None => continue,
            Some(port) if port.as_i64().is_some() => "service/port/number",
            Some(port)
                if placeholder::looks_like_placeholder(&port.text())
                    || !port.text().starts_with(char::is_lowercase) =>
            {
                return None;
            }
            Some(_) => "service/port/name",
        };
        move_fields(
            fix,
            &backend,
            &[("serviceName", "service/name"), ("servicePort", port)],
        );
    }
    fix.rename("/spec/backend", "defaultBackend");
    Some(Safe)
}

/// Follows `pkg/apis/autoscaling/v2beta1/conversion.go` of Kubernetes.
fn autoscaler(fix: &mut FixBuilder, root: Node) -> Option<Applicability> {
    const TARGETS: [(&str, &str, &str); 4] = [
        (
            "targetAverageUtilization",
            "Utilization",
            "target/averageUtilization",
        ),
        ("targetAverageValue", "AverageValue", "target/averageValue"),
        ("averageValue", "AverageValue", "target/averageValue"),
        ("targetValue", "Value", "target/value"),
    ];
    const METRIC: [(&str, &str); 3] = [
        ("metricName", "metric/name"),
        ("selector", "metric/selector"),
        ("metricSelector", "metric/selector"),
    ];
    const SOURCES: [&str; 5] = [
        "resource",
        "containerResource",
        "pods",
        "object",
        "external",
    ];
    // In this version, `spec.behavior` was stored in an annotation.
    if root
        .at("/metadata/annotations/autoscaling.alpha.kubernetes.io~1behavior")
        .is_some()
    {
        return None;
    }
    for source in items(root, "/spec/metrics")
        .flat_map(|metric| SOURCES.map(|source| format!("{metric}/{source}")))
    {
        let Some(node) = root.at(&source) else {
            continue;
        };
        let targets: Vec<_> = TARGETS
            .into_iter()
            .filter(|(old, ..)| node.get(old).is_some())
            .collect();
        let [(old, kind, new)] = targets[..] else {
            return None;
        };
        if source.ends_with("/object") {
            fix.rename(&format!("{source}/target"), "describedObject");
        }
        move_fields(fix, &source, &METRIC);
        fix.set(&format!("{source}/target/type"), kind);
        move_fields(fix, &source, &[(old, new)]);
    }
    Some(Safe)
}

/// <https://cert-manager.io/docs/releases/release-notes/release-notes-1.0/>
fn cert_manager(fix: &mut FixBuilder, root: Node, kind: &str) -> Option<Applicability> {
    match kind {
        "Certificate" => {
            for pointer in ["/spec/keyAlgorithm", "/spec/keyEncoding"] {
                if let Some(value) = root.at(pointer) {
                    let known = ["RSA", "ECDSA", "PKCS1", "PKCS8"];
                    fix.set(
                        pointer,
                        known
                            .into_iter()
                            .find(|word| word.eq_ignore_ascii_case(&value.text()))?,
                    );
                }
            }
            let fields = [
                ("keyAlgorithm", "privateKey/algorithm"),
                ("keyEncoding", "privateKey/encoding"),
                ("keySize", "privateKey/size"),
                ("organization", "subject/organizations"),
                ("uriSANs", "uris"),
                ("emailSANs", "emailAddresses"),
            ];
            move_fields(fix, "/spec", &fields);
        }
        "Issuer" | "ClusterIssuer" => {
            let fields = [
                ("acmedns", "acmeDNS"),
                ("azuredns", "azureDNS"),
                ("clouddns", "cloudDNS"),
            ];
            move_fields(fix, "/spec/acme/solvers/*/dns01", &fields);
        }
        "CertificateRequest" => move_fields(fix, "/spec", &[("csr", "request")]),
        _ => return None,
    }
    Some(Unsafe)
}

/// See "API changes" in the release notes of Flux 2.0, 2.3 and 2.7 (<https://github.com/fluxcd/flux2/releases>).
fn flux(fix: &mut FixBuilder, root: Node, kind: &str) -> Option<Applicability> {
    let mut patchers = select_all(root, "/spec/postRenderers/*/kustomize")
        .into_iter()
        .chain(root.get("spec"));
    let has_old_patches = patchers.any(|node| {
        node.get("patchesStrategicMerge")
            .or(node.get("patchesJson6902"))
            .is_some()
    });
    let template = root.text_or_empty("/spec/git/commit/messageTemplate");
    if has_old_patches || template.contains(".Updated") || template.contains(".Changed.ImageResult")
    {
        return None;
    }
    let chart = if kind == "HelmChart" {
        "/spec"
    } else {
        "/spec/chart/spec"
    };
    if root.at(&format!("{chart}/valuesFile")).is_some() {
        // It was merged before the list, so it cannot be appended.
        if root.at(&format!("{chart}/valuesFiles")).is_some() {
            return None;
        }
        move_fields(fix, chart, &[("valuesFile", "valuesFiles/-")]);
    }
    match kind {
        "Kustomization" => fix.remove("/spec/validation"),
        "GitRepository" => fix
            .remove("/spec/gitImplementation")
            .remove("/spec/accessFrom"),
        "Bucket" | "HelmChart" => fix.remove("/spec/accessFrom"),
        _ => fix,
    };
    Some(Unsafe)
}

fn move_fields(fix: &mut FixBuilder, parent: &str, fields: &[(&str, &str)]) {
    for (old, new) in fields {
        fix.move_to(&format!("{parent}/{old}"), &format!("{parent}/{new}"));
    }
}

/// Returns a pointer to each item of a list.
fn items(root: Node, list: &str) -> std::vec::IntoIter<String> {
    let indexes = 0..root.at(list).map_or(0, Node::len);
    indexes
        .map(|index| format!("{list}/{index}"))
        .collect::<Vec<_>>()
        .into_iter()
}
