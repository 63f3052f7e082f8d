//! Schedules that are invalid or never run.

use seaworthy_api::validation::ErrorTopic;
use seaworthy_base::value::cron;
use seaworthy_engine::ObjectContext;

use super::refused;

pub(crate) fn check(context: &ObjectContext) {
    refused::report_errors(context, ErrorTopic::Schedule);
    let object = context.object;
    if !context.object.is("batch", "CronJob") {
        return;
    }
    let schedule = context.object.root.at("/spec/schedule");
    if let Some(schedule) = schedule.filter(|schedule| cron::never_runs(&schedule.text())) {
        let message = format!("{object} never runs because `spec.schedule` matches no date");
        // February 31 is a common way to define a job that is only started by hand.
        let is_intended = schedule.text().contains(" 31 2 ");
        context
            .report(schedule, message)
            .case("never-fires")
            .info_if(is_intended);
    }
}
