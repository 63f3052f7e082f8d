//! Annotations that controllers know.

/// The names below each prefix, as the controllers document them, old ones included.
pub(super) const KNOWN: &[(&str, &[&str])] = table!("annotations");

/// The allowed values of enumerated annotations, ignoring case.
pub(super) const VALUES: &[(&str, &[&str])] = &[
    (
        "argocd.argoproj.io/hook",
        &[
            "PostDelete",
            "PostSync",
            "PreDelete",
            "PreSync",
            "Skip",
            "Sync",
            "SyncFail",
        ],
    ),
    (
        "argocd.argoproj.io/hook-delete-policy",
        &["BeforeHookCreation", "HookFailed", "HookSucceeded"],
    ),
    ("helm.sh/resource-policy", &["keep"]),
    ("nginx.ingress.kubernetes.io/affinity", &["cookie"]),
    (
        "nginx.ingress.kubernetes.io/auth-type",
        &["basic", "digest"],
    ),
    (
        "nginx.ingress.kubernetes.io/backend-protocol",
        &["AUTO_HTTP", "FCGI", "GRPC", "GRPCS", "HTTP", "HTTPS"],
    ),
];
