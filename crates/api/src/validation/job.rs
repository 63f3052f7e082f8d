//! Jobs: `pkg/apis/batch/validation`.

use rustc_hash::FxHashSet;
use seaworthy_base::value::{Grammar, cron, placeholder};
use seaworthy_yaml::Node;

use super::meta;
use super::read::{has, list, text};
use super::validator::{ErrorTopic, Validator};

/// `ValidateJob`. Its name becomes a label of its pods.
pub(super) fn job<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let Some(spec) = root.get("spec") else {
        return;
    };
    selector(validator, spec);
    let Some(name) = root.at("/metadata/name") else {
        return;
    };
    let completions = spec.int_at("completions").unwrap_or(0);
    let text = name.text();
    validator.topic = ErrorTopic::Name;
    if text.len() > 63 && !spec.is_true("manualSelector") {
        validator.invalid(
            name,
            "must be no more than 63 characters: it becomes a label of the pods",
        );
    } else if self::text(spec, "completionMode") == "Indexed" && completions > 0 {
        // The hostname of an indexed pod is the Job's name and the index, so the API server checks the highest index.
        let host = format!("{text}-{}", completions.saturating_sub(1));
        if Grammar::Label.fault(&host).is_some() {
            validator.invalid(
                name,
                format!("will not be able to create pod with invalid DNS label: {host}"),
            );
        }
    }
    validator.topic = ErrorTopic::Field;
}

/// The API server generates the selector unless `manualSelector` is set.
fn selector<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let selector = spec.get("selector");
    if !spec.is_true("manualSelector") {
        if let Some(selector) = selector.filter(|selector| !meta::is_empty(*selector)) {
            validator.invalid(selector, "`selector` not auto-generated");
        }
        return;
    }
    let metadata = spec.at("/template/metadata");
    match selector {
        None => validator.required(spec, "selector", ""),
        Some(selector) if meta::selects(selector, metadata) == Some(false) => {
            let labels = metadata
                .and_then(|metadata| metadata.get("labels"))
                .or(metadata);
            validator.invalid(
                labels.unwrap_or(spec),
                "`selector` does not match template `labels`",
            );
        }
        Some(_) => {}
    }
}

/// `validateJobSpec`.
pub(super) fn job_spec<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let is_indexed = text(spec, "completionMode") == "Indexed";
    let number = |field: &str| spec.int_at(field);
    if has(spec, "maxFailedIndexes") && !has(spec, "backoffLimitPerIndex") {
        validator.required(
            spec,
            "backoffLimitPerIndex",
            "when maxFailedIndexes is specified",
        );
    }
    if !is_indexed {
        for field in ["backoffLimitPerIndex", "maxFailedIndexes", "successPolicy"] {
            validator.forbid(spec, field, "requires indexed completion mode");
        }
    }
    if is_indexed {
        indexed(
            validator,
            spec,
            number("completions").unwrap_or(1),
            number("parallelism").unwrap_or(1),
            number("maxFailedIndexes"),
        );
    }
    if let Some(policy) = spec.get("podReplacementPolicy")
        && has(spec, "podFailurePolicy")
        && policy.text() != "Failed"
    {
        validator.unsupported(policy, &["Failed"]);
    }
    let Some(template) = spec.get("template") else {
        return;
    };
    restart_policy(validator, spec, template);
    failure_policy(validator, spec, template);
}

fn indexed<'t>(
    validator: &mut Validator<'t>,
    spec: Node<'t>,
    completions: i64,
    parallelism: i64,
    failed: Option<i64>,
) {
    // If both are absent, they default to 1 in a Job, but not in a job template.
    let is_filled_in = validator.kind == "Job" && !has(spec, "parallelism");
    if !has(spec, "completions") && !is_filled_in {
        validator.required(spec, "completions", "when completion mode is Indexed");
    }
    if parallelism > 100_000 {
        validator.forbid(
            spec,
            "parallelism",
            "must be less than or equal to 100000 when completion mode is Indexed",
        );
    }
    if failed.is_some_and(|failed| failed > completions) {
        validator.forbid(
            spec,
            "maxFailedIndexes",
            "must be less than or equal to completions",
        );
    }
    if failed.is_some_and(|failed| failed > 100_000) {
        validator.forbid(
            spec,
            "maxFailedIndexes",
            "must be less than or equal to 100000",
        );
    }
    if completions > 100_000 && has(spec, "backoffLimitPerIndex") {
        if failed.is_none() {
            validator.required(
                spec,
                "maxFailedIndexes",
                "must be specified when completions is above 100000",
            );
        }
        if parallelism > 10_000 {
            validator.forbid(spec, "parallelism", "must be less than or equal to 10000 when completions are above 100000 and used with backoff limit per index");
        }
        if failed.is_some_and(|failed| failed > 10_000) {
            validator.forbid(spec, "maxFailedIndexes", "must be less than or equal to 10000 when completions are above 100000 and used with backoff limit per index");
        }
    }
    for rule in spec.items_at("/successPolicy/rules") {
        success_rule(validator, rule, completions);
    }
}

fn success_rule<'t>(validator: &mut Validator<'t>, rule: Node<'t>, completions: i64) {
    let mut total = None;
    if let Some(indexes) = rule.get("succeededIndexes") {
        match count_of(&indexes.text(), completions) {
            Ok(count) => total = Some(count),
            Err(why) => {
                validator.invalid(indexes, format!("error parsing succeededIndexes: {why}"))
            }
        }
    }
    if let Some(count) = rule.get("succeededCount") {
        let value = count.as_i64().unwrap_or(0);
        if value > completions {
            validator.invalid(count, format!("must be less than or equal to {completions} (the number of specified completions)"));
        } else if total.is_some_and(|total| value > total) {
            validator.invalid(count, "must be less than or equal to the number of indexes in the specified succeededIndexes field");
        }
    }
}

/// Counts the indexes in `1,3-5`: `validateIndexesFormat`.
fn count_of(text: &str, completions: i64) -> Result<i64, &'static str> {
    let (mut last, mut total) = (None, 0);
    for interval in text.split(',').filter(|_| !text.is_empty()) {
        let mut ends = interval.split('-').map(|end| {
            end.parse::<i64>()
                .map_err(|_| "cannot convert string to integer for index")
        });
        let first = ends
            .next()
            .unwrap_or(Err("cannot convert string to integer for index"))?;
        let end = ends.next().transpose()?;
        if ends.next().is_some() {
            return Err("an index interval can have at most two parts separated by '-'");
        }
        if first >= completions || end.is_some_and(|end| end >= completions) {
            return Err("too large index");
        }
        if end.is_some_and(|end| first >= end) || last.is_some_and(|last| last >= first) {
            return Err("non-increasing order");
        }
        let end = end.unwrap_or(first);
        total += end - first + 1;
        last = Some(end);
    }
    Ok(total)
}

fn restart_policy<'t>(validator: &mut Validator<'t>, spec: Node<'t>, template: Node<'t>) {
    let Some(pod) = template.get("spec") else {
        validator.required(template, "spec", "");
        return;
    };
    match &*text(pod, "restartPolicy") {
        "" => validator.required(
            pod,
            "restartPolicy",
            "valid values: \"OnFailure\", \"Never\"",
        ),
        "Never" => {}
        "OnFailure" if !has(spec, "podFailurePolicy") => {}
        "OnFailure" => validator.forbid(
            pod,
            "restartPolicy",
            "only \"Never\" is supported when podFailurePolicy is specified",
        ),
        _ => {
            if let Some(policy) = pod.get("restartPolicy") {
                validator.unsupported(policy, &["OnFailure", "Never"]);
            }
        }
    }
}

fn failure_policy<'t>(validator: &mut Validator<'t>, spec: Node<'t>, template: Node<'t>) {
    let containers = template
        .get("spec")
        .into_iter()
        .flat_map(|pod| list(pod, "containers").chain(list(pod, "initContainers")));
    let names: FxHashSet<_> = containers
        .map(|container| text(container, "name"))
        .collect();
    for rule in spec.items_at("/podFailurePolicy/rules") {
        if text(rule, "action") == "FailIndex" && !has(spec, "backoffLimitPerIndex") {
            validator.forbid(
                rule,
                "action",
                "requires the backoffLimitPerIndex to be set",
            );
        }
        let Some(codes) = rule.get("onExitCodes") else {
            continue;
        };
        if let Some(name) = codes
            .get("containerName")
            .filter(|name| !names.contains(&name.text()))
        {
            validator.invalid(
                name,
                "must be one of the container or initContainer names in the pod template",
            );
        }
        let mut last = None;
        for code in list(codes, "values") {
            let value = code.as_i64();
            if value == Some(0) && text(codes, "operator") == "In" {
                validator.invalid(code, "must not be 0 for the In operator");
            }
            if last > value
                && let Some(values) = codes.get("values")
            {
                validator.invalid(values, "must be ordered");
            }
            last = value;
        }
    }
}

/// `ValidateJobTemplateSpec`.
pub(super) fn job_template<'t>(validator: &mut Validator<'t>, template: Node<'t>) {
    let Some(spec) = template.get("spec") else {
        return;
    };
    validator.forbid(spec, "selector", "`selector` will be auto-generated");
    if spec.is_true("manualSelector") {
        validator.forbid(spec, "manualSelector", "only false is supported here");
    }
}

/// `ValidateCronJobCreate`: job names add 11 characters.
pub(super) fn cron_job<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    if let Some(name) = root.at("/metadata/name")
        && name.text().len() > 52
    {
        validator.topic = ErrorTopic::Name;
        validator.invalid(name, "must be no more than 52 characters");
        validator.topic = ErrorTopic::Field;
    }
}

/// `validateCronJobSpec`.
pub(super) fn cron_job_spec<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    validator.topic = ErrorTopic::Schedule;
    match spec.non_empty("schedule") {
        None => validator.required(spec, "schedule", ""),
        Some(schedule) => {
            if let Some(why) = schedule.as_str().and_then(|text| cron::fault(&text)) {
                validator.invalid(schedule, why);
            }
        }
    }
    if let Some(zone) = spec.get("timeZone")
        && let Some(text) = zone
            .as_str()
            .filter(|text| !placeholder::is_placeholder(text))
    {
        if text.is_empty() {
            validator.invalid(zone, "timeZone must be nil or non-empty string");
        } else if text.eq_ignore_ascii_case("Local") {
            validator.invalid(zone, "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones");
        } else if !seaworthy_base::value::time_zone::is_known(&text) {
            validator.invalid(zone, format!("unknown time zone {text}"));
        }
    }
    validator.topic = ErrorTopic::Field;
}
