//! Settings of Argo CD that its CRDs accept, but that it refuses or ignores.

use seaworthy_base::finding::Applicability;
use seaworthy_base::value::{near, placeholder};
use seaworthy_engine::fix::FixBuilder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::{Level, application_spec};
use seaworthy_yaml::Node;

use super::argo_cd::{self, IN_CLUSTER};

const SWITCH: &[&str] = &["true", "false"];

/// The sync options of Argo CD 3.5 with their values: <https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/>.
const SYNC_OPTIONS: &[(&str, &[&str])] = &[
    ("ApplyOutOfSyncOnly", SWITCH),
    ("ClientSideApplyMigration", SWITCH),
    ("CreateNamespace", SWITCH),
    ("Delete", &["false", "confirm", "true"]),
    ("FailOnSharedResource", SWITCH),
    ("Force", SWITCH),
    ("Prune", &["false", "confirm", "true"]),
    ("PruneLast", SWITCH),
    (
        "PrunePropagationPolicy",
        &["foreground", "background", "orphan"],
    ),
    ("Replace", SWITCH),
    ("RespectIgnoreDifferences", SWITCH),
    ("ServerSideApply", SWITCH),
    ("SkipDryRunOnMissingResource", SWITCH),
    ("Validate", SWITCH),
    // Flamingo, a distribution of Argo CD, adds these: <https://flux-subsystem-argo.github.io/website/>.
    ("AutoCreateFluxResources", SWITCH),
    ("FluxSubsystem", SWITCH),
];

const COMPARE_OPTION: &str = "move it to the annotation `argocd.argoproj.io/compare-options`";

/// Settings that are often taken for sync options, with the way to set them.
const OTHER_SETTINGS: &[(&str, &str)] = &[
    ("IgnoreExtraneous", COMPARE_OPTION),
    ("IncludeMutationWebhook", COMPARE_OPTION),
    ("Retry", "set `syncPolicy.retry` instead"),
    ("SelfHeal", "set `syncPolicy.automated.selfHeal` instead"),
    ("ServerSideDiff", COMPARE_OPTION),
];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let annotations = context.node.at("/metadata/annotations");
    if let Some(node) = annotations.and_then(|it| it.get("argocd.argoproj.io/sync-options")) {
        for option in node.text().split(',') {
            sync_option(context, node, option.trim());
        }
    }
    if context.object.group() != argo_cd::GROUP {
        return None;
    }
    if context.object.kind == "AppProject" {
        let destinations = context.node.items_at("/spec/destinations");
        for destination in destinations.filter(|it| it.non_empty("name").is_none()) {
            server(context, destination, "project-server");
        }
    }
    let spec = application_spec(&context.object.kind, context.node)?;
    for node in spec.items_at("/syncPolicy/syncOptions") {
        node.as_str()
            .and_then(|option| sync_option(context, node, &option));
    }
    namespace_metadata(context, spec);
    let destination = spec.get("destination")?;
    let known = |key| {
        let node = destination.non_empty(key);
        node.filter(|node| !placeholder::is_placeholder(&node.text()))
    };
    match known("server").zip(known("name")) {
        Some((server, name)) => {
            context
                .report(
                    Anchor::Key(name),
                    "destination has both `name` and `server`",
                )
                .case("destination")
                .label(server, "server set here");
            Some(())
        }
        None => server(context, destination, "server"),
    }
}

/// Reports a `server` that cannot be an address. Hosts have a dot or a port, and the ARNs of EKS have colons.
fn server(context: &ObjectContext, destination: Node, case: &str) -> Option<()> {
    let node = destination.non_empty("server")?;
    let text = node.text();
    if IN_CLUSTER.0.strip_prefix("https://") == Some(&*text) {
        context
            .report(
                node,
                format!("server `{text}` lacks `https://`, so it matches no cluster"),
            )
            .case(case)
            .help(format!("set `server: {}`", IN_CLUSTER.0));
        return Some(());
    }
    let is_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '@');
    if !text.chars().all(is_name) || placeholder::looks_like_placeholder(&text) {
        return None;
    }
    let fix = FixBuilder::at(context.source, destination)
        .rename("/server", "name")
        .finish(Applicability::Unsafe, "replace `server` with `name`");
    context
        .report(
            node,
            format!("`server` must be a URL, but `{text}` is the name of a cluster"),
        )
        .case(case)
        .fix(fix);
    Some(())
}

/// Argo CD compares each option with its exact text, and ignores any other.
fn sync_option(context: &ObjectContext, node: Node, option: &str) -> Option<()> {
    if option.is_empty() || placeholder::is_placeholder(option) {
        return None;
    }
    let (key, value) = option.split_once('=').unwrap_or((option, ""));
    let is_key = |name: &str| name.eq_ignore_ascii_case(key.trim());
    let names = SYNC_OPTIONS.iter().map(|(name, _)| *name);
    let meant = names.clone().find(|name| is_key(name));
    let meant = meant.or_else(|| near::within(key, names, 2));
    let help = match SYNC_OPTIONS.iter().find(|(name, _)| Some(*name) == meant) {
        Some((name, values)) if *name == key && values.contains(&value) => return None,
        Some((name, values)) => {
            let lower = value.trim().to_ascii_lowercase();
            let value = near::nearest(&lower, values.iter().copied()).unwrap_or(values[0]);
            Some(format!("did you mean `{name}={value}`?"))
        }
        None => {
            let other = OTHER_SETTINGS.iter().find(|(name, _)| is_key(name));
            other.map(|(_, help)| (*help).to_owned())
        }
    };
    let message = format!("Argo CD ignores the unknown sync option `{option}`");
    context
        .report(Anchor::text_in(node, option), message)
        .case("sync-option")
        .help(help);
    Some(())
}

fn namespace_metadata(context: &ObjectContext, spec: Node) -> Option<()> {
    let (metadata, is_applied) = argo_cd::namespace_metadata(spec)?;
    let mut options = spec.items_at("/syncPolicy/syncOptions");
    if !is_applied {
        let is_open = options.any(|option| placeholder::is_placeholder(&option.text()))
            || context.node.at("/spec/templatePatch").is_some();
        let message = "Argo CD ignores `managedNamespaceMetadata` without `CreateNamespace=true`";
        if !is_open && (metadata.is_filled("labels") || metadata.is_filled("annotations")) {
            context
                .report(Anchor::Key(metadata), message)
                .case("namespace-metadata");
        }
        return None;
    }
    let labels = metadata.get("labels")?;
    for mode in ["enforce", "audit", "warn"] {
        if let Some(node) = labels.get(&format!("pod-security.kubernetes.io/{mode}"))
            && let level = node.text()
            && level != "privileged"
            && level.parse::<Level>().is_err()
            && !placeholder::is_placeholder(&level)
        {
            let message =
                format!("`{level}` is not a Pod Security level, so the namespace is refused");
            context.report(node, message).case("pod-security");
        }
    }
    Some(())
}
