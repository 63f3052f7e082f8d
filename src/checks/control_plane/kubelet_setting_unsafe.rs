//! Settings of the kubelet that harden a node.

use super::demand::{FlagRequirement, ask, is_false, is_set};
use crate::manifest::Program;
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "streaming-timeout",
        Program::Kubelet,
        &["streaming-connection-idle-timeout"],
        |setting, _| matches!(&*setting.value, "0" | "0s" | "0m" | "0h"),
        "never closes idle sessions",
    ),
    FlagRequirement::when(
        "kernel-defaults",
        Program::Kubelet,
        &["protect-kernel-defaults"],
        is_false,
        "can change kernel settings",
    ),
    FlagRequirement::when(
        "iptables-chains",
        Program::Kubelet,
        &["make-iptables-util-chains"],
        is_false,
        "does not manage iptables chains",
    ),
    FlagRequirement::when(
        "hostname-override",
        Program::Kubelet,
        &["hostname-override"],
        is_set,
        "might not match its certificate",
    ),
    // From the kubelet's validation: "must not be a negative number".
    FlagRequirement::when(
        "event-qps",
        Program::Kubelet,
        &["event-qps"],
        |setting, _| setting.value.starts_with('-'),
        "cannot start",
    ),
    FlagRequirement::when(
        "pod-pids",
        Program::Kubelet,
        &["pod-max-pids"],
        |setting, _| setting.value == "-1",
        "does not limit processes per pod",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
