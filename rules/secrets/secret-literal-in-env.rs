//! Environment variables with plain-text secrets.

use seaworthy_base::finding::Confidence;
use seaworthy_engine::ContainerContext;

use super::{literal, names};

pub(crate) fn check(context: &ContainerContext) {
    check_arguments(context);
    for variable in context.node.items_at("env") {
        let (Some(name), Some(value)) = (variable.get("name"), variable.get("value")) else {
            continue;
        };
        let (name, Some(text)) = (name.text(), value.as_str()) else {
            continue;
        };
        let Some((case, confidence, what)) = verdict(&name, &text) else {
            continue;
        };
        if allows(context, &name, &text) {
            continue;
        }
        let container = context.name();
        let message = format!("variable `{name}` of container `{container}` {what}");
        context
            .report(value, message)
            .case(case)
            .confidence(confidence);
    }
}

/// Returns the case, confidence and message for a variable.
fn verdict(name: &str, text: &str) -> Option<(Option<&'static str>, Confidence, &'static str)> {
    let is_mentioned = names::mentions_secret(name);
    let is_named = is_mentioned && names::is_secret(name);
    let may_hold =
        is_mentioned && (names::may_hold_secret(name) || names::may_name_an_object(name));
    let (case, what) = if is_secret(name, text) {
        let what = "contains a plain-text secret";
        return Some((None, Confidence::Likely, what));
    } else if is_named && literal::is_dummy(text) || literal::is_dummy_key(text) {
        ("to-come", "is a placeholder for a secret")
    } else if may_hold && literal::is_secret(text) {
        let what = "might contain a plain-text secret";
        ("mentioned", what)
    } else if (is_named || may_hold) && literal::is_given(text) {
        ("any-value", "is named like a secret")
    } else {
        return None;
    };
    Some((Some(case), Confidence::Possible, what))
}

fn allows(context: &ContainerContext, name: &str, text: &str) -> bool {
    let holds = |list, word: &str| context.params.strings(list).any(|allowed| allowed == word);
    holds("allowed-names", name) || holds("allowed-values", text)
}

fn is_secret(name: &str, text: &str) -> bool {
    let is_literal = || literal::is_secret(text) || literal::is_first_guess(name, text);
    names::is_secret(name) && is_literal() && !literal::might_be_reference(name, text)
        || literal::password_in_url(text).is_some()
}

/// Reports `--password=value` and `--password value`.
fn check_arguments(context: &ContainerContext) {
    let mut words = context
        .node
        .items_at("command")
        .chain(context.node.items_at("args"))
        .peekable();
    while let Some(word) = words.next() {
        let text = word.text();
        if !text.starts_with('-') {
            continue;
        }
        let (flag, node, value) = match (text.split_once('='), words.peek()) {
            (Some((flag, value)), _) => (flag, word, value.into()),
            (None, Some(next)) => (&*text, *next, next.text()),
            (None, None) => continue,
        };
        let name = if flag == "--requirepass" {
            "password"
        } else {
            flag
        };
        if is_secret(name, &value)
            && !value.starts_with('-')
            && !names::may_name_an_object(name)
            && !allows(context, flag, &value)
        {
            let name = context.name();
            let message = format!("`{flag}` of container `{name}` contains a secret in plain text");
            context.report(node, message).case("argument").likely();
        }
    }
}
