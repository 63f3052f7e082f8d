//! Kubelets without certificate rotation.

use super::demand::{FlagRequirement, ask, is_false};
use crate::manifest::{Program, Setting};
use crate::rule::{Params, SetContext};

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "client",
        Program::Kubelet,
        &["rotate-certificates"],
        is_false,
        "does not renew its client certificate",
    ),
    FlagRequirement::when(
        "server",
        Program::Kubelet,
        &["feature-gates"],
        forbids_rotation,
        "disables serving certificate rotation",
    ),
    FlagRequirement::when(
        "server",
        Program::ControllerManager,
        &["feature-gates"],
        forbids_rotation,
        "disables serving certificate rotation",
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
