//! Pods that a level of the Pod Security Standards forbids.

use crate::finding::Violation;
use crate::manifest::Level;
use crate::rule::{Anchor, Subject};

pub(super) fn baseline(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    check(subject, Level::Baseline, out);
}

pub(super) fn restricted(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    check(subject, Level::Restricted, out);
}

fn check(subject: &Subject<'_, '_>, level: Level, out: &mut Vec<Violation>) {
    let Some(workload) = subject.workload else {
        return;
    };
    let minor = subject.set.cluster.minor();
    for breach in workload.pod.breaches(level, minor) {
        let mark = Anchor::of(breach.node, breach.missing);
        let message = format!("{}, which the level `{level}` forbids", breach.what);
        out.push(Violation {
            case: Some(breach.control.into()),
            container: breach.container.map(|it| it.name().into_owned()),
            ..subject.violation(mark, message)
        });
    }
}
