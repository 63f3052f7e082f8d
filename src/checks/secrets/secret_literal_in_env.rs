//! Environment variables with plain-text secrets.

use super::{literal, names};
use crate::finding::Confidence;
use crate::rule::ContainerContext;

pub(crate) fn check(context: &ContainerContext) {
    let variables = context.node.items_at("env");
    for variable in variables {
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
    let is_named = names::is_secret(name);
    let may_hold = names::may_hold_secret(name) || names::may_name_an_object(name);
    let (case, what) = if is_secret(name, text) {
        let what = "contains a plain-text secret";
        return Some((None, Confidence::Likely, what));
    } else if is_named && literal::is_to_come(text) || literal::is_key_to_come(text) {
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
    names::is_secret(name) && literal::is_secret(text) && !literal::may_say_where(name, text)
}
