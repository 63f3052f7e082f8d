//! Pod Security Admission by level and Kubernetes version: the controls of
//! <https://kubernetes.io/docs/concepts/security/pod-security-standards/> as implemented in
//! `k8s.io/pod-security-admission/policy`.

mod baseline;
mod restricted;

use std::fmt;
use std::str::FromStr;

use seaworthy_base::value::placeholder;
use seaworthy_yaml::{Kind, Node};

use super::{Container, PodSpec};

/// A restrictive level of the standards. Stricter levels compare greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Prevents known privilege escalations.
    Baseline,
    /// Also enforces hardening.
    Restricted,
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Baseline => "baseline",
            Self::Restricted => "restricted",
        })
    }
}

impl FromStr for Level {
    type Err = ();

    /// Parses the value of a namespace label.
    fn from_str(name: &str) -> Result<Self, ()> {
        match name {
            "baseline" => Ok(Self::Baseline),
            "restricted" => Ok(Self::Restricted),
            _ => Err(()),
        }
    }
}

/// A setting of a pod that a level forbids.
#[derive(Debug)]
pub struct PodSecurityViolation<'t> {
    /// The control that forbids it.
    pub control: &'static str,
    /// The value; for a missing field, the mapping that lacks it.
    pub node: Node<'t>,
    /// The missing field.
    pub missing: Option<&'static str>,
    /// The container that it is about.
    pub container: Option<Container<'t>>,
    /// The message: ``container `app` is privileged``.
    pub what: String,
}

type Control = for<'t> fn(&mut PodChecker<'_, 't>);

/// Every control: name, lowest level, first minor version, and check.
const CONTROLS: &[(&str, Level, u8, Control)] = &[
    ("host-process", Level::Baseline, 0, baseline::host_process),
    ("host-namespaces", Level::Baseline, 0, baseline::namespaces),
    ("privileged", Level::Baseline, 0, baseline::privileged),
    ("capabilities", Level::Baseline, 0, baseline::capabilities),
    ("host-path", Level::Baseline, 0, baseline::host_path),
    ("host-ports", Level::Baseline, 0, baseline::host_ports),
    ("host-probes", Level::Baseline, 34, baseline::host_probes),
    ("apparmor", Level::Baseline, 0, baseline::apparmor),
    ("selinux", Level::Baseline, 0, baseline::selinux),
    ("proc-mount", Level::Baseline, 0, baseline::proc_mount),
    ("seccomp", Level::Baseline, 0, baseline::seccomp),
    ("sysctls", Level::Baseline, 0, baseline::sysctls),
    ("volume-types", Level::Restricted, 0, restricted::volumes),
    (
        "privilege-escalation",
        Level::Restricted,
        8,
        restricted::privilege_escalation,
    ),
    (
        "run-as-non-root",
        Level::Restricted,
        0,
        restricted::run_as_non_root,
    ),
    (
        "run-as-user",
        Level::Restricted,
        23,
        restricted::run_as_user,
    ),
];

/// The state of checking one pod against a level.
struct PodChecker<'s, 't> {
    pod: &'s PodSpec<'t>,
    level: Level,
    /// The Kubernetes minor version.
    minor: u8,
    control: &'static str,
    found: Vec<PodSecurityViolation<'t>>,
}

impl<'t> PodSpec<'t> {
    /// Returns the violations of a level in Kubernetes 1.`minor`.
    #[must_use]
    pub fn violations(&self, level: Level, minor: u8) -> Vec<PodSecurityViolation<'t>> {
        let mut checker = PodChecker {
            pod: self,
            level,
            minor,
            control: "",
            found: Vec::new(),
        };
        for (name, lowest, since, forbid) in CONTROLS {
            if *lowest <= level && *since <= minor {
                checker.control = name;
                forbid(&mut checker);
            }
        }
        checker.found
    }
}

/// A security context field and its container; `None` for the pod's own context.
type SecurityField<'t> = (Option<Container<'t>>, Node<'t>);

impl<'t> PodChecker<'_, 't> {
    /// Returns whether the level is `restricted` and the version is at least 1.`minor`.
    fn is_restricted_since(&self, minor: u8) -> bool {
        self.level == Level::Restricted && self.minor >= minor
    }

    /// Returns whether the pod runs on Windows, which exempts it from Linux-only controls.
    fn is_for_windows(&self) -> bool {
        self.minor >= 25 && self.pod.spec.has_text("/os/name", "windows")
    }

    /// Returns whether the pod has a user namespace, which exempts it from some controls on root.
    fn has_own_users(&self) -> bool {
        let shares = self.pod.spec.bool_at("hostUsers");
        self.minor >= 35 && shares == Some(false)
    }

    /// Returns a field from every security context that sets it, starting with the pod's.
    fn settings(&self, pointer: &str) -> Vec<SecurityField<'t>> {
        let of = |holder: Node<'t>| holder.get("securityContext")?.at(pointer);
        let of_pod = of(self.pod.spec).map(|node| (None, node));
        let containers = self.pod.containers();
        let of_containers = containers.filter_map(|it| Some((Some(it), of(it.node)?)));
        of_pod.into_iter().chain(of_containers).collect()
    }

    /// Reports a forbidden value, unless it is a placeholder.
    fn forbid(&mut self, container: Option<Container<'t>>, node: Node<'t>, what: String) {
        if node.kind() != Kind::Scalar || !placeholder::is_placeholder(&node.text()) {
            self.push(container, node, None, what);
        }
    }

    /// Reports a missing field, unless a placeholder might add it.
    fn miss(&mut self, container: Container<'t>, pointer: &'static str, what: String) {
        let (mut parent, mut field) = (container.node, pointer);
        while let Some((first, rest)) = field.split_once('/') {
            match parent.get(first) {
                Some(next) => (parent, field) = (next, rest),
                None => field = first,
            }
        }
        let is_unknown =
            |entry: Node<'_>| placeholder::is_placeholder(&entry.key_text().unwrap_or_default());
        if !parent.entries().any(is_unknown) {
            self.push(Some(container), parent, Some(field), what);
        }
    }

    fn push(
        &mut self,
        container: Option<Container<'t>>,
        node: Node<'t>,
        missing: Option<&'static str>,
        what: String,
    ) {
        self.found.push(PodSecurityViolation {
            control: self.control,
            node,
            missing,
            container,
            what,
        });
    }
}

/// Describes the owner of a setting: ``container `app` ``, or the pod.
fn owner_name(container: Option<Container<'_>>) -> String {
    container.map_or_else(|| "the pod".to_owned(), |container| container.to_string())
}
