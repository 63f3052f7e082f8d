//! Compares value parsers with their Kubernetes counterparts. `oracle/values/main.go` recorded the results in
//! `verdicts.tsv`.

use seaworthy_base::value::{Grammar, Quantity, cron, duration};

const VERDICTS: &str = include_str!("oracle/values/verdicts.tsv");

/// Returns a grammar's strings with their verdicts. Errors are truncated to their first words.
fn rows(grammar: &str) -> Vec<(String, Result<&'static str, &'static str>)> {
    let lines = VERDICTS.lines().filter(|line| !line.starts_with('#'));
    let columns = lines.filter_map(|line| {
        let mut columns = line.splitn(3, '\t');
        Some((columns.next()?, columns.next()?, columns.next()?))
    });
    let rows: Vec<_> = columns
        .filter(|(of, _, _)| *of == grammar)
        .map(|(_, text, verdict)| {
            let text = serde_json::from_str(text).expect("the string is JSON");
            (text, verdict.strip_prefix('!').map_or(Ok(verdict), Err))
        })
        .collect();
    assert!(!rows.is_empty(), "nobody was asked about {grammar}");
    rows
}

/// Fails with a list of the strings on which we disagree.
fn agree(grammar: &str, same: impl Fn(&str, Result<&str, &str>) -> Result<(), String>) {
    let rows = rows(grammar);
    let wrong: Vec<String> = rows
        .iter()
        .filter_map(|(text, verdict)| {
            let ours = same(text, *verdict).err()?;
            Some(format!("{text:?}: ours {ours}, theirs {verdict:?}"))
        })
        .collect();
    assert!(
        wrong.is_empty(),
        "{grammar}: {} of {}:\n{}",
        wrong.len(),
        rows.len(),
        wrong.join("\n")
    );
}

/// Parses an amount in billionths digit by digit, because it can overflow any integer.
fn amount(nanos: &str) -> Quantity {
    let (sign, digits) = match nanos.strip_prefix('-') {
        Some(digits) => (-1, digits),
        None => (1, nanos),
    };
    let amount = digits.chars().fold(Quantity::from_units(0), |sum, digit| {
        let digit = format!("{digit}n");
        sum.times(10) + Quantity::parse(&digit).expect("a few billionths")
    });
    amount.times(sign)
}

#[test]
fn quantities() {
    agree("quantity", |text, verdict| {
        let ours = Quantity::parse(text);
        if ours == verdict.ok().map(amount) {
            return Ok(());
        }
        Err(format!("{ours:?}"))
    });
}

#[test]
fn schedules() {
    agree("cron", |text, verdict| {
        let ours = cron::fault(text);
        // The API server checks for `timeZone` before it parses the schedule.
        if ours.is_some() == (verdict.is_err() || text.contains("TZ")) {
            return Ok(());
        }
        Err(format!("{ours:?}"))
    });
}

#[test]
fn durations() {
    agree("duration", |text, verdict| {
        same_length(duration::seconds(text), verdict)
    });
}

#[test]
fn durations_of_prometheus() {
    agree("prometheus", |text, verdict| {
        same_length(duration::prometheus_seconds(text), verdict)
    });
}

/// Seconds are the same as nanoseconds, but for the last of these.
fn same_length(ours: Option<f64>, theirs: Result<&str, &str>) -> Result<(), String> {
    let theirs = theirs.ok();
    let theirs = theirs.map(|nanos| nanos.parse::<f64>().expect("a number") / 1e9);
    let same = match (ours, theirs) {
        (Some(ours), Some(theirs)) => (ours - theirs).abs() <= theirs.abs().mul_add(1e-12, 1.5e-9),
        (ours, theirs) => ours == theirs,
    };
    if same {
        Ok(())
    } else {
        Err(format!("{ours:?}"))
    }
}

#[test]
fn names() {
    use Grammar::*;
    for grammar in [
        Label,
        ServiceLabel,
        Subdomain,
        Wildcard,
        SearchDomain,
        Qualified,
        LabelValue,
        EnvVar,
        ConfigKey,
        PathSegment,
        PortName,
        HeaderName,
        DomainPath,
        FullyQualified,
        DomainName,
        Identifier,
    ] {
        agree(&format!("{grammar:?}"), |text, verdict| {
            let ours = grammar.fault(text);
            let same = match (ours.as_deref(), verdict) {
                (None, Ok(_)) => true,
                // newer servers say "label key" where others say "qualified name"
                (Some(_), Err(_)) if grammar == Qualified => true,
                // refused as a required field, without words
                (Some(_), Err("")) => true,
                (Some(ours), Err(theirs)) => {
                    // Some validations join their errors with commas.
                    theirs
                        .split(['!', ','])
                        .any(|said| !said.is_empty() && is_same(ours, said))
                }
                _ => false,
            };
            if same {
                Ok(())
            } else {
                Err(format!("{ours:?}"))
            }
        });
    }
}

/// Whether one text begins with the other: the server adds examples, and only the first words were written down. Newer servers
/// count "bytes" where others count "characters".
fn is_same(ours: &str, said: &str) -> bool {
    let counted = |text: &str| text.replace("characters", "bytes");
    let begin = |ours: &str, said: &str| ours.starts_with(said) || said.starts_with(ours);
    begin(ours, said) || begin(&counted(ours), &counted(said))
}
