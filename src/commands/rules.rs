//! `seaworthy rules`: lists the rules and profiles.

use std::fmt::Write as _;

use seaworthy_engine::{Activation, Rule};
use seaworthy_report::{severity_word, visible};

use super::rulebook::{self, configuration, custom_rules};
use super::{Error, print_text, resolved_rules};
use crate::config::{Configuration, Listing, Profile, RuleSource, profiles};
use crate::explain;

/// Writes every rule to standard output.
pub fn rules(listing: Listing, source: &RuleSource) -> Result<u8, Error> {
    let own = custom_rules(&configuration(source)?, &source.directories)?;
    let rules = resolved_rules::compile_all(rulebook::files(&own)?, &Configuration::default())?;
    let text = match listing {
        Listing::Text => text(&rules),
        Listing::Json => json(&rules),
        Listing::Markdown => markdown(&rules),
    };
    print_text(&text)
}

fn text(rules: &[Rule]) -> String {
    let width = rules
        .iter()
        .map(|rule| rule.id.len())
        .max()
        .unwrap_or_default();
    let mut text = String::new();
    for rule in sorted(rules) {
        let (severity, on) = (severity_word(rule.file.severity), default(rule));
        let _ = writeln!(
            text,
            "{:width$}  {:11}  {severity:7}  {on:6}  {}",
            rule.id,
            rule.group,
            visible::line(&rule.file.summary)
        );
    }
    text.push_str("\nprofiles\n");
    for profile in profiles() {
        let count = profile_rules(&profile, rules).count();
        let _ = writeln!(
            text,
            "{:14}  {count:3} rules  {}",
            profile.name, profile.about
        );
    }
    text
}

/// The rules of a profile.
fn profile_rules<'r>(profile: &Profile, rules: &'r [Rule]) -> impl Iterator<Item = &'r Rule> {
    rules.iter().filter(|rule| profile.contains(&rule.file))
}

fn markdown(rules: &[Rule]) -> String {
    let mut text =
        "| rule | group | severity | default | what is wrong |\n|---|---|---|---|---|\n".to_owned();
    for rule in sorted(rules) {
        let summary = rule.file.summary.replace('|', "\\|");
        let _ = writeln!(
            text,
            "| `{}` | {} | {} | {} | {summary} |",
            rule.id,
            rule.group,
            severity_word(rule.file.severity),
            default(rule)
        );
    }
    text.push_str("\n| profile | rules | what runs |\n|---|---|---|\n");
    for profile in profiles() {
        let count = profile_rules(&profile, rules).count();
        let _ = writeln!(text, "| `{}` | {count} | {} |", profile.name, profile.about);
    }
    text
}

fn json(rules: &[Rule]) -> String {
    let profiles: Vec<_> = profiles()
        .map(|profile| {
            let ids: Vec<_> = profile_rules(&profile, rules)
                .map(|rule| &*rule.id)
                .collect();
            serde_json::json!({"name": profile.name, "about": profile.about, "rules": ids})
        })
        .collect();
    let rules = sorted(rules).into_iter().map(|rule| {
        let cases = rule.file.cases.0.iter().map(|(name, _)| name);
        serde_json::json!({
            "id": *rule.id,
            "group": *rule.group,
            "severity": rule.file.severity,
            "default": rule.file.default,
            "summary": rule.file.summary,
            "since": rule.file.since,
            "cases": cases.collect::<Vec<_>>(),
            "peers": rule.file.peers,
            "url": explain::url(&rule.id, &rule.file),
        })
    });
    let document = serde_json::json!({
        "version": 1,
        "rules": rules.collect::<Vec<_>>(),
        "profiles": profiles,
    });
    format!("{document:#}\n")
}

fn sorted(rules: &[Rule]) -> Vec<&Rule> {
    let mut sorted: Vec<_> = rules.iter().collect();
    sorted.sort_by(|left, right| (&left.group, &left.id).cmp(&(&right.group, &right.id)));
    sorted
}

fn default(rule: &Rule) -> &'static str {
    match rule.file.default {
        Activation::On => "on",
        Activation::OptIn => "opt-in",
    }
}
