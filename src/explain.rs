//! Renders the documentation page of a rule.

use std::fmt::Write as _;

use seaworthy_base::value::near::nearest;
use seaworthy_engine::{Activation, CustomRule, Example, RuleDefinition, RuleFile};
use seaworthy_report::{rule_url, severity_word};
use seaworthy_rules::embedded::{self};
use seaworthy_rules::has_peer_id;
use serde_json::Value;

/// Returns the Markdown pages for a rule ID, `id/case` or another linter's ID.
///
/// # Errors
///
/// When no rule matches.
pub fn pages_of(word: &str, own: &[CustomRule]) -> Result<String, String> {
    let pages: Vec<_> = whole(word, own)?.iter().map(page).collect();
    Ok(pages.join("\n---\n\n"))
}

/// Returns the same rules as JSON: `{version, rules: [{id, group, …}]}`, with all keys of the rule file.
///
/// # Errors
///
/// When no rule matches.
pub fn json_of(word: &str, own: &[CustomRule]) -> Result<String, String> {
    let rules = whole(word, own)?;
    let rules = rules.iter().map(|rule| {
        let mut row = serde_json::json!({"id": rule.id, "group": rule.group});
        row["url"] = url(&rule.id, &rule.file).into();
        if let (Some(row), Ok(Value::Object(file))) =
            (row.as_object_mut(), serde_json::to_value(&rule.file))
        {
            row.extend(file);
        }
        row
    });
    let document = serde_json::json!({"version": 1, "rules": rules.collect::<Vec<_>>()});
    Ok(format!("{document:#}\n"))
}

/// Returns the Markdown page of a loaded rule. Built-in rules are loaded without their page, so this parses their file.
#[must_use]
pub fn page_of(id: &str, group: &str, file: &RuleFile) -> String {
    let whole = file
        .docs
        .is_empty()
        .then(|| embedded::whole(id).ok())
        .flatten();
    page(&RuleDefinition {
        id: id.to_owned(),
        group: group.to_owned(),
        file: whole.unwrap_or_else(|| file.clone()),
    })
}

/// Returns the web address of a rule's page, if it has one. For a custom rule, this is its first link.
#[must_use]
pub fn url(id: &str, file: &RuleFile) -> Option<String> {
    if embedded::has(id) {
        return rule_url(id);
    }
    let is_address = |link: &&String| {
        (link.starts_with("https://") || link.starts_with("http://"))
            && !link.contains(|c: char| c.is_whitespace() || c.is_control())
    };
    file.links.iter().find(is_address).cloned()
}

/// Loads the matching rules with their pages and examples.
fn whole(word: &str, own: &[CustomRule]) -> Result<Vec<RuleDefinition>, String> {
    let mut rules = embedded::all()?;
    let is_on_disk = |id: &str| own.iter().any(|rule| rule.id == id);
    rules.retain(|rule| !is_on_disk(&rule.id));
    rules.extend(own.iter().map(CustomRule::entry));
    let named = named(&rules, word).into_iter().map(|rule| {
        let is_built_in = !is_on_disk(&rule.id);
        let file = is_built_in.then(|| embedded::whole(&rule.id)).transpose()?;
        Ok(RuleDefinition {
            file: file.unwrap_or_else(|| rule.file.clone()),
            ..rule.clone()
        })
    });
    let named: Vec<_> = named.collect::<Result<_, String>>()?;
    if named.is_empty() {
        let near = nearest(word, rules.iter().map(|rule| &*rule.id))
            .map(|near| format!("; did you mean `{near}`?"))
            .unwrap_or_default();
        return Err(format!("unknown rule `{word}`{near}"));
    }
    Ok(named)
}

fn named<'r>(rules: &'r [RuleDefinition], word: &str) -> Vec<&'r RuleDefinition> {
    let id = word.split_once('/').map_or(word, |(id, _)| id);
    let own =
        |rule: &&RuleDefinition| rule.id == id || rule.file.combines.iter().any(|part| part == id);
    let found: Vec<_> = rules.iter().filter(own).collect();
    if !found.is_empty() {
        return found;
    }
    rules
        .iter()
        .filter(|rule| has_peer_id(&rule.file, word))
        .collect()
}

/// The page, Markdown.
fn page(rule: &RuleDefinition) -> String {
    let file = &rule.file;
    let mut page = format!("# {}\n\n{}.\n\n", rule.id, file.summary);
    let on = match file.default {
        Activation::On => "enabled by default",
        Activation::OptIn => "opt-in",
    };
    let since = match &*file.since {
        "" => String::new(),
        version => format!(" · since {version}"),
    };
    let severity = severity_word(file.severity);
    let _ = writeln!(page, "{severity} · group `{}` · {on}{since}\n", rule.group);
    let _ = writeln!(page, "{}\n", file.docs.trim());
    cases(&mut page, file);
    help(&mut page, file);
    examples(&mut page, "Bad example", file.examples.bad.first());
    examples(&mut page, "Good example", file.examples.good.first());
    let _ = writeln!(
        page,
        "## Suppress\n\nAdd this comment on the line or above it: `# seaworthy: ignore[{}] reason`\n",
        rule.id
    );
    links(&mut page, rule, file);
    page
}

fn cases(page: &mut String, file: &RuleFile) {
    if file.cases.is_empty() {
        return;
    }
    page.push_str("## Cases\n\n");
    for (name, case) in &file.cases.0 {
        let severity = severity_word(case.severity.unwrap_or(file.severity));
        let opt_in = if case.default == Some(Activation::OptIn) && file.default == Activation::On {
            ", opt-in"
        } else {
            ""
        };
        let says = case
            .message
            .as_deref()
            .map(|message| format!(": {message}"))
            .unwrap_or_default();
        let _ = writeln!(page, "- `{name}` ({severity}{opt_in}){says}");
    }
    page.push('\n');
}

fn help(page: &mut String, file: &RuleFile) {
    let Some(help) = &file.help else { return };
    let (words, yaml) = help
        .trim_end()
        .split_once('\n')
        .unwrap_or((help.trim_end(), ""));
    let _ = writeln!(page, "## How to fix\n\n{words}\n");
    if !yaml.is_empty() {
        let _ = writeln!(page, "```yaml\n{yaml}\n```\n");
    }
}

fn examples(page: &mut String, title: &str, example: Option<&Example>) {
    let text = match example {
        Some(Example::Text(text)) => text,
        Some(Example::Detailed(details)) => &details.text,
        None => return,
    };
    let _ = writeln!(page, "## {title}\n\n```yaml\n{}\n```\n", text.trim_end());
}

fn links(page: &mut String, rule: &RuleDefinition, file: &RuleFile) {
    let url = rule_url(&rule.id).filter(|_| embedded::has(&rule.id));
    if url.is_none() && file.links.is_empty() && file.peers.is_empty() {
        return;
    }
    page.push_str("## More\n\n");
    for link in &file.links {
        let _ = writeln!(page, "- {link}");
    }
    for (linter, ids) in &file.peers {
        let _ = writeln!(page, "- {linter}: {}", ids.join(", "));
    }
    if let Some(url) = url {
        let _ = writeln!(page, "- {url}");
    }
}
