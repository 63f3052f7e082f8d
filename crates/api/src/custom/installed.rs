//! Finds the operator releases that a repository installs without containing their CRDs.

use memchr::memmem;
use seaworthy_base::value::{Version, contains};
use seaworthy_yaml::Node;

/// Chart names, and the name of their operator in `tables/api-versions.yaml`. Except for Flux and Traefik, a chart has the same
/// version as its operator.
const CHARTS: &[(&str, &str)] = &[
    ("cert-manager", "cert-manager"),
    ("crossplane", "Crossplane"),
    ("eck-operator", "ECK"),
    ("external-secrets", "External Secrets"),
    ("flux-instance", "Flux"),
    ("gateway-helm", "Envoy Gateway"),
    ("grafana-operator", "Grafana Operator"),
    ("istiod", "Istio"),
    ("karpenter", "Karpenter"),
    ("keda", "KEDA"),
    ("kueue", "Kueue"),
    ("longhorn", "Longhorn"),
    ("rook-ceph", "Rook"),
    ("strimzi-kafka-operator", "Strimzi"),
    ("traefik", "Traefik"),
];

/// The lower bound of a version that is not pinned.
const ANY: Version = Version { major: 0, minor: 0 };

/// The first chart version that installs Traefik 3: <https://github.com/traefik/traefik-helm-chart/releases/tag/v28.0.0>.
const TRAEFIK_3_CHART: u16 = 28;

/// Returns whether the text might install a known operator, without parsing it.
pub(super) fn might_be_in(text: &str) -> bool {
    let has = |word: &str| memmem::find(text.as_bytes(), word.as_bytes()).is_some();
    contains!(text, "FluxInstance")
        || contains!(text, "fluxcd/flux")
        || (contains!(text, "chart") || contains!(text, "oci://"))
            && CHARTS.iter().any(|(chart, _)| has(chart))
            && ["fluxcd.io/", "argoproj.io/", "helm.cattle.io/"]
                .into_iter()
                .any(has)
}

/// Returns each operator that the object installs, with the oldest version that it allows.
pub(super) fn releases(object: Node<'_>) -> Vec<(&'static str, Version)> {
    let (kind, spec) = (
        object.text_or_empty("kind"),
        object.get("spec").unwrap_or(object),
    );
    let charts = match &*kind {
        "FluxInstance" => return vec![("Flux", lower_bound(spec.at("/distribution/version")))],
        // With this value, later releases still serve the removed version.
        _ if spec.raw().contains("unsafeServeV1Beta1") => return vec![("External Secrets", ANY)],
        "GitRepository" | "OCIRepository"
            if ["fluxcd/flux2", "fluxcd/flux-manifests"]
                .iter()
                .any(|end| spec.text_or_empty("url").ends_with(end)) =>
        {
            return vec![("Flux", lower_bound(spec.at("/ref/tag")))];
        }
        "HelmRelease" => vec![(spec.at("/chart/spec/chart"), spec.at("/chart/spec/version"))],
        // A `Chart.yaml`. An optional dependency might not be installed.
        "" => object
            .items_at("dependencies")
            .filter(|it| !it.has_any(&["condition", "tags"]))
            .map(|it| (it.get("name"), it.get("version")))
            .collect(),
        "HelmChart" => vec![(spec.get("chart"), spec.get("version"))],
        "OCIRepository" => vec![(
            spec.get("url"),
            spec.at("/ref/semver").or(spec.at("/ref/tag")),
        )],
        "Application" => {
            let sources = spec.items_at("sources");
            let sources = sources.chain(spec.get("source"));
            sources
                .map(|it| (it.get("chart"), it.get("targetRevision")))
                .collect()
        }
        _ => Vec::new(),
    };
    let releases = charts.into_iter().filter_map(|(chart, version)| {
        let chart = chart?.text();
        let name = chart.rsplit('/').next()?;
        let (_, operator) = CHARTS.iter().find(|(known, _)| *known == name)?;
        let version = match (name, lower_bound(version)) {
            ("flux-instance", _) => lower_bound(spec.at("/values/instance/distribution/version")),
            ("traefik", chart) if chart.major >= TRAEFIK_3_CHART => Version { major: 3, minor: 0 },
            ("traefik", _) => ANY,
            (_, version) => version,
        };
        Some((*operator, version))
    });
    releases.collect()
}

/// Returns the oldest version that `v1.14.2`, `1.x`, `^1.14` or `>=1.14.0 <2.0.0` allows.
fn lower_bound(constraint: Option<Node<'_>>) -> Version {
    let text = constraint.map(Node::text).unwrap_or_default();
    let bounds = text.split("||").map(|range| {
        let range = range.trim_start_matches([' ', '^', '~', '>', '=']);
        let first = range.split([' ', ',']).next().unwrap_or_default();
        first.replace(['x', '*'], "0").parse().unwrap_or(ANY)
    });
    bounds.min().unwrap_or(ANY)
}
