//! Kubelets whose certificates are not replaced before they expire.

use super::demand::{FlagRequirement, ask, is_false};
use crate::manifest::{Program, Setting};
use crate::rule::{Params, SetContext};

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "client",
        Program::Kubelet,
        &["rotate-certificates"],
        is_false,
        "loses the cluster when its certificate expires",
    ),
    FlagRequirement::when(
        "server",
        Program::Kubelet,
        &["feature-gates"],
        forbids_rotation,
        "does not renew the certificate that it serves",
    ),
    FlagRequirement::when(
        "server",
        Program::ControllerManager,
        &["feature-gates"],
        forbids_rotation,
        "renews no certificates that kubelets serve",
    ),
];

fn forbids_rotation(setting: &Setting<'_>, _: Params<'_>) -> bool {
    let pairs = setting.pairs();
    let gate = pairs
        .iter()
        .find(|pair| pair.name == "RotateKubeletServerCertificate");
    gate.is_some_and(|gate| gate.value == "false")
}

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
