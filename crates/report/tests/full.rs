//! The format for people: read the snapshots.

use seaworthy_base::finding::{Coverage, FileCoverage, Finding, Outcome, Report};
use seaworthy_report::{Format, View};

use crate::sample::{
    WEB, entry, everything, finding, hostile, many, object, place, place_at, related, sample, text,
    topics,
};

#[test]
fn shows_the_default_output() {
    insta::assert_snapshot!(text(Format::Full, &sample(), &View::default()));
}

#[test]
fn shows_everything_in_color_with_links() {
    let view = View {
        color: true,
        hyperlinks: true,
        show: vec![seaworthy_report::Show::Coverage],
        statistics: true,
        ..everything()
    };
    let text = text(Format::Full, &sample(), &view);
    insta::assert_snapshot!(text.replace('\u{1b}', "␛"));
}

#[test]
fn shows_hostile_text_harmlessly() {
    insta::assert_snapshot!(text(Format::Full, &hostile(), &View::default()));
}

#[test]
fn groups_similar_findings() {
    insta::assert_snapshot!(text(Format::Full, &many(), &View::default()));
}

#[test]
fn folds_nothing_when_asked_for_all() {
    let all = View {
        all: true,
        ..View::default()
    };
    let text = text(Format::Full, &many(), &all);
    assert_eq!(text.matches("has no memory limit").count(), 102);
    assert!(!text.contains("more like"), "{text}");
}

#[test]
fn merges_the_findings_of_a_topic() {
    let report = topics();
    insta::assert_snapshot!(text(Format::Full, &report, &View::default()));
}

#[test]
fn names_the_object_if_the_line_lacks_context() {
    let mut one = finding("r", "m", place("<stdin>", WEB, "web"));
    one.object = object("apps/v1", "Deployment", "shop", "web");
    let mut report = Report {
        findings: vec![one],
        ..Report::default()
    };
    let shown = |report: &Report| text(Format::Full, report, &View::default());
    assert!(shown(&report).contains("\n  in: Deployment `web`\n"));
    report.findings[0].template = Some("shop/templates/web.yaml".into());
    assert!(shown(&report).contains("\n  in: Deployment `web` from shop/templates/web.yaml\n"));
    report.findings[0].template = None;
    report.findings[0].place.path = "web.yaml".into();
    assert!(!shown(&report).contains("  in: "));
}

#[test]
fn breaks_sentences_where_a_terminal_would() {
    let view = View {
        width: 90,
        ..View::default()
    };
    let mut report = topics();
    for finding in &mut report.findings {
        finding.message += " and goes on at length about what comes of it";
    }
    let text = text(Format::Full, &report, &view);
    let longest = text.lines().map(|line| line.chars().count()).max();
    assert!(longest <= Some(90), "{text}");
    assert!(text.contains("\n          "), "{text}");
}

#[test]
fn all_shows_each_finding_of_a_topic() {
    let all = View {
        all: true,
        ..View::default()
    };
    let text = text(Format::Full, &topics(), &all);
    assert!(!text.contains("also:"), "{text}");
    assert_eq!(text.matches("]: ").count(), 13);
}

/// A path is shown in step order, not in file order.
#[test]
fn shows_related_locations_in_reported_order() {
    let long = "a: 1\n\n\n\nb: 2\n\n\n\nc: 3\n";
    let one = Finding {
        related: vec![
            related(place("z.yaml", long, "c: 3"), "first"),
            related(place("other.yaml", WEB, "kind"), "second"),
            related(place("z.yaml", long, "a: 1"), "third"),
        ],
        ..finding("way", "it goes round", place("z.yaml", long, "b: 2"))
    };
    let report = Report {
        findings: vec![one],
        ..Report::default()
    };
    let text = text(Format::Full, &report, &View::default());
    let places = ["b: 2", "first", "second", "third"].map(|words| text.find(words));
    assert!(places.is_sorted() && places[0].is_some(), "{text}");
}

#[test]
fn says_how_many_of_a_topic_are_left_out() {
    let volume = |index: usize| Finding {
        topic: Some("node-access".into()),
        object: object("v1", "Pod", "", "agent"),
        ..finding(
            "host-path-volume",
            &format!("volume `{index}` is a directory of the node"),
            place_at("agent.yaml", WEB, index..index + 1),
        )
    };
    let report = Report {
        findings: (0..12).map(volume).collect(),
        ..Report::default()
    };
    let text = text(Format::Full, &report, &View::default());
    assert_eq!(text.matches("is a directory of the node").count(), 7);
    assert!(
        text.contains("\n        and 5 more (--all shows them)\n"),
        "{text}"
    );
    assert!(text.contains("\n12 warnings\n"), "{text}");
}

#[test]
fn keeps_findings_apart_that_differ_in_more_than_names() {
    let one = |message: &str| finding("port-unknown", message, place("a.yaml", "a: 1\n", "a"));
    let messages = [
        "`a` has no port `b`",
        "`c` has no port `d`",
        "`e` has no port `f`",
        "`g` names no port",
    ];
    let report = Report {
        findings: messages.iter().map(|message| one(message)).collect(),
        ..Report::default()
    };
    assert!(!text(Format::Full, &report, &View::default()).contains("more like"));
}

#[test]
fn shows_a_few_other_places_and_says_how_many_are_left() {
    let mut one = finding(
        "name-taken",
        "eight more have this name",
        place("a.yaml", WEB, "web"),
    );
    let other = |index: usize| related(place(&format!("{index}.yaml"), WEB, "web"), "here too");
    one.related = (0..8).map(other).collect();
    let report = Report {
        findings: vec![one],
        ..Report::default()
    };
    let text = text(Format::Full, &report, &View::default());
    assert_eq!(text.matches("here too").count(), 6);
    assert!(
        text.contains("  note: 2 more locations are in `--format json`\n"),
        "{text}"
    );
}

#[test]
fn cuts_lines_to_the_terminal() {
    for width in [1, 40, 80, 200, 5_000] {
        let view = View {
            width,
            ..View::default()
        };
        let longest = text(Format::Full, &hostile(), &view)
            .lines()
            .map(|line| line.chars().count())
            .max();
        assert!(
            longest <= Some(width.clamp(60, 220)),
            "{longest:?} characters in {width} columns"
        );
    }
}

#[test]
fn quiet_prints_only_findings() {
    let quiet = View {
        quiet: true,
        ..View::default()
    };
    assert_eq!(text(Format::Full, &Report::default(), &quiet), "");
    let text = text(Format::Full, &many(), &quiet);
    assert!(text.ends_with("(--all shows them)\n\n"), "{text}");
}

#[test]
fn ends_with_what_was_covered() {
    let linted = |objects| entry("a.yaml", Outcome::Linted, objects, "");
    let nothing = || entry("b.yaml", Outcome::Empty, 0, "empty");
    let chart = || entry("c", Outcome::NotChecked, 0, "a Helm chart");
    let stdin = entry("<stdin>", Outcome::Linted, 3, "");
    let cases = [
        (vec![], "checked nothing"),
        (vec![linted(1)], "no findings: checked 1 object in 1 file"),
        (
            vec![linted(2), linted(3)],
            "no findings: checked 5 objects in 2 files",
        ),
        (
            vec![linted(2), nothing()],
            "no findings: checked 2 objects in 1 file",
        ),
        (
            vec![linted(2), chart()],
            "not checked: c: a Helm chart\nno findings\nchecked 2 objects in 1 file; 1 input could not be checked (use --show coverage)",
        ),
        (
            vec![linted(2), chart(), chart()],
            "not checked: c: a Helm chart\nnot checked: c: a Helm chart\nno findings\nchecked 2 objects in 1 file; 2 inputs could not be checked (use --show coverage)",
        ),
        (
            vec![nothing()],
            "checked nothing; 1 file holds no Kubernetes object (use --show coverage)",
        ),
        (
            vec![nothing(), nothing(), chart()],
            "not checked: c: a Helm chart\nchecked nothing; 2 files hold no Kubernetes object; 1 input could not be checked (use --show coverage)",
        ),
        (
            vec![stdin],
            "no findings: checked 3 objects from standard input",
        ),
    ];
    for (entries, last) in cases {
        assert_eq!(last_lines(entries), format!("{last}\n"));
    }
}

#[test]
fn groups_inputs_with_the_same_help() {
    let build = |path: &str| {
        let reason = format!("a chart: `helm template {path} | seaworthy check -`");
        entry(path, Outcome::NotChecked, 0, &reason)
    };
    let report = Report {
        coverage: Coverage {
            entries: vec![
                build("a"),
                entry("b.yaml", Outcome::Linted, 2, ""),
                build("c"),
            ],
        },
        ..Report::default()
    };
    let view = View {
        show: vec![seaworthy_report::Show::Coverage],
        ..View::default()
    };
    assert_eq!(
        text(Format::Full, &report, &view),
        "checked together: directory deploy\n  b.yaml  2 objects\n\n\
         not checked: a chart: `helm template PATH | seaworthy check -`\n  a\n  c\n\n\
         no findings\nchecked 2 objects in 1 file; 2 inputs could not be checked (use --show coverage)\n"
    );
}

#[test]
fn a_clean_run_mentions_hidden_findings() {
    let mut report = sample();
    report
        .findings
        .retain(|finding| !View::default().writes(finding));
    report.coverage.entries.pop();
    assert_eq!(
        text(Format::Full, &report, &View::default()),
        "no findings: checked 2 objects in 2 files (hidden: 1 info, 1 suppressed, 1 possible; use --show all)\n"
    );
}

fn last_lines(entries: Vec<FileCoverage>) -> String {
    let report = Report {
        coverage: Coverage { entries },
        ..Report::default()
    };
    text(Format::Full, &report, &View::default())
}
