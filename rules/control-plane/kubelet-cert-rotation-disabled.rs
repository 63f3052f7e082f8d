//! Kubelets without certificate rotation.

use seaworthy_engine::SetContext;
use seaworthy_model::{Program, Setting};

fn forbids_rotation(setting: &Setting) -> bool {
    let pairs = setting.pairs();
    let gate = pairs
        .iter()
        .find(|pair| pair.name == "RotateKubeletServerCertificate");
    gate.is_some_and(|gate| gate.value == "false")
}

pub(crate) fn check(context: &SetContext) {
    for kubelet in context.components_of(Program::Kubelet) {
        let effect = "does not renew its client certificate";
        context
            .report_flag(kubelet, "rotate-certificates", effect, |it| {
                it.is_bool(false)
            })
            .map(|it| it.case("client"));
    }
    for program in [Program::Kubelet, Program::ControllerManager] {
        for component in context.components_of(program) {
            let effect = "disables serving certificate rotation";
            context
                .report_flag(component, "feature-gates", effect, forbids_rotation)
                .map(|it| it.case("server"));
        }
    }
}
