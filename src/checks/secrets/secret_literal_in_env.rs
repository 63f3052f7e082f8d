//! Environment variables that hold what their names keep secret.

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

/// The case, how sure it is, and what the variable does.
fn verdict(name: &str, text: &str) -> Option<(Option<&'static str>, Confidence, &'static str)> {
    let is_named = names::is_secret(name);
    let may_hold = names::may_hold_secret(name) || names::may_name_an_object(name);
    let (case, what) = if is_secret(name, text) {
        let what = "holds its secret in plain text";
        return Some((None, Confidence::Likely, what));
    } else if is_named && literal::is_to_come(text) || literal::is_key_to_come(text) {
        ("to-come", "is where a secret is to be put in")
    } else if may_hold && literal::is_secret(text) {
        let what = "speaks of a secret, and may hold it in plain text";
        ("mentioned", what)
    } else if (is_named || may_hold) && literal::is_given(text) {
        ("any-value", "has the name of a secret, and a value")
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
