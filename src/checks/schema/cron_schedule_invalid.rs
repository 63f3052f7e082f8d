//! Schedules that the API server refuses, and those that never come due.

use super::refused;
use crate::finding::Violation;
use crate::rule::{Anchor, Subject, of_case};
use crate::schema::validation::Topic;
use crate::value::cron;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    refused::say(subject, Topic::Schedule, out);
    let Some((_, object)) = subject.object.filter(|(_, it)| it.is("batch", "CronJob")) else {
        return;
    };
    let schedule = object.root.at("/spec/schedule");
    if let Some(schedule) = schedule.filter(|schedule| cron::never_runs(&schedule.text())) {
        let message = "`spec.schedule` names no day that there is: the job never runs";
        let violation = subject.violation(Anchor::Value(schedule), message);
        out.push(of_case("never-fires", violation));
    }
}
