//! Parses a rule file and explains its errors. Only this module uses `serde_yaml`.

use seaworthy_base::value::near::nearest;

use super::RuleFile;

/// An error in a rule file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct RuleError {
    /// One line, lower case, names in backticks.
    pub message: String,
    /// How to fix it.
    pub help: Option<String>,
    /// The location in the rule's file.
    pub at: RuleErrorPlace,
}

/// A place in the file of a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleErrorPlace {
    /// The value at a JSON pointer (RFC 6901).
    Pointer(String),
    /// A line, and a character of it; both from 1.
    Point(usize, usize),
}

impl RuleError {
    /// An error in the value at a JSON pointer.
    pub(super) fn at(pointer: impl Into<String>, message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            help: None,
            at: RuleErrorPlace::Pointer(pointer.into()),
        }
    }

    pub(super) fn help(self, help: impl Into<String>) -> Self {
        Self {
            help: Some(help.into()),
            ..self
        }
    }

    /// Prefixes the error's pointer.
    pub(super) fn below(self, pointer: &str) -> Self {
        match self.at {
            RuleErrorPlace::Pointer(own) => Self {
                at: RuleErrorPlace::Pointer(format!("{pointer}{own}")),
                ..self
            },
            RuleErrorPlace::Point(..) => self,
        }
    }
}

/// Parses a rule file.
pub fn read(text: &str) -> Result<RuleFile, RuleError> {
    serde_yaml::from_str(text).map_err(|error| fault(&error))
}

fn fault(error: &serde_yaml::Error) -> RuleError {
    let words = error.to_string();
    let (words, at) = match error.location() {
        Some(place) => {
            let words = words
                .rsplit_once(" at line ")
                .map_or(&*words, |split| split.0);
            (words, RuleErrorPlace::Point(place.line(), place.column()))
        }
        None => (&*words, RuleErrorPlace::Pointer(String::new())),
    };
    let (message, help) = rewrite_error(words);
    RuleError { message, help, at }
}

/// Rewrites an error of `serde`, with a suggestion if it lists the valid names.
fn rewrite_error(words: &str) -> (String, Option<String>) {
    let prefix = [
        "unknown field `",
        "unknown variant `",
        "missing field `",
        "duplicate field `",
    ];
    let found = prefix.iter().find_map(|prefix| {
        let (path, rest) = words.split_once(prefix)?;
        let (word, rest) = rest.split_once('`')?;
        Some((*prefix, path.trim_end_matches(": "), word, rest))
    });
    let Some((prefix, path, word, rest)) = found else {
        return (reword_type_error(words), None);
    };
    let of = if path.is_empty() {
        "a rule".to_owned()
    } else {
        format!("`{path}`")
    };
    let known = || rest.split('`').skip(1).step_by(2);
    let near = nearest(word, known()).map(|near| format!("did you mean `{near}`?"));
    let all = || {
        known()
            .map(|word| format!("`{word}`"))
            .collect::<Vec<_>>()
            .join(", ")
    };
    match prefix {
        "unknown field `" => (
            format!("{of} has no key `{word}`"),
            near.or_else(|| Some(format!("the keys are {}", all()))),
        ),
        "unknown variant `" => (format!("`{word}` must be one of {}", all()), near),
        "missing field `" => (format!("{of} has no `{word}`"), None),
        _ => (format!("duplicate key `{word}`"), None),
    }
}

/// Rewrites a type error of `serde`.
fn reword_type_error(words: &str) -> String {
    if words.contains("untagged enum Example") {
        return "an example must be a string, or a mapping with `text`".to_owned();
    }
    let parts = words.split_once(": invalid type: ");
    let parts = parts.and_then(|(path, rest)| Some((path, rest.split_once(", expected ")?)));
    match parts {
        Some((path, (found, wanted))) => format!("`{path}` is a {found}, not {wanted}"),
        None => words.to_owned(),
    }
}
