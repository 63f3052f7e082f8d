//! Why a chart does not render.

use seaworthy_base::budget::OverBudget;
use seaworthy_base::value::placeholder::might_be_marker;

use super::FileSpan;
use super::template::{ExecError, GoData, GoValue, SourceRole, SyntaxError, TextSource};

pub(super) const OVER_LIMIT: &str = "rendering exceeds the limits for time and memory";

/// An error with its location. It displays as Helm words it.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{helm_text}")]
pub struct Error {
    /// The step that failed.
    pub kind: ErrorKind,
    /// What went wrong in that step.
    pub cause: ErrorCause,
    /// The problem, without positions.
    pub message: String,
    /// The location to edit; `None` if the cause is not in a file.
    pub place: Option<FileSpan>,
    /// Other locations with their labels: the value involved, and the chain of includes.
    pub related: Vec<(FileSpan, String)>,
    helm_text: Box<str>,
}

/// The step of rendering that failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// The chart cannot be loaded or installed.
    Chart,
    /// A dependency is not in `charts/`.
    MissingDependency,
    /// The values or other arguments of the release are invalid.
    Values,
    /// The values do not match `values.schema.json`.
    Schema,
    /// The chart does not support the version of Kubernetes.
    KubeVersion,
    /// A template cannot be parsed.
    Syntax,
    /// A template fails while it runs.
    Execution,
    /// A template stops on purpose, with `required` or `fail`.
    Required,
    /// A template fails after it asked for an object or a CRD that only a cluster can have.
    NeedsCluster,
    /// The output is not a YAML object.
    Output,
    /// Rendering takes too much time or memory, or an archive is ambiguous. Helm itself might succeed.
    Limit,
    /// An archive is a Git LFS pointer, not the file itself.
    LfsPointer,
}

/// The causes of an [`Error`] that decide who has to act, and how.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorCause {
    /// Any other, or one that is not known.
    Other,
    /// The schema demands a value that is missing, empty or a placeholder.
    ValueUnset,
    /// The schema of a subchart does not allow `global`, which Helm always adds.
    GlobalForbidden,
    /// A template reads a field of a value that is not set.
    ParentUnset,
    /// A template passes a value that is not set to a function.
    ArgumentUnset,
    /// A template is wrong, whatever the values are.
    Template,
    /// No chart defines the template that is included.
    UndefinedTemplate,
    /// This built-in object is read from `.` inside `range` or `with`.
    NotRoot(&'static str),
    /// A helper reads this built-in object, but its argument is not the root context.
    RootNotPassed(&'static str),
}

impl From<OverBudget> for Error {
    fn from(_: OverBudget) -> Self {
        Self::new(ErrorKind::Limit, OVER_LIMIT, None)
    }
}

impl Error {
    /// Whether a value that is not set can be the cause.
    #[must_use]
    pub fn may_need_values(&self) -> bool {
        matches!(self.kind, ErrorKind::Execution | ErrorKind::Output)
            && matches!(
                self.cause,
                ErrorCause::Other | ErrorCause::ParentUnset | ErrorCause::ArgumentUnset
            )
    }

    /// The error of an expression that fails whenever it runs.
    pub(super) fn certain(cause: ErrorCause, message: String, place: FileSpan) -> Self {
        Self::new(ErrorKind::Execution, message, Some(place)).because(cause)
    }

    pub(super) fn because(self, cause: ErrorCause) -> Self {
        Self { cause, ..self }
    }

    /// The message for [`ErrorCause::NotRoot`].
    pub(super) fn not_root(object: &str) -> String {
        format!("`.{object}` does not exist here, because `.` is not the root context")
    }

    /// The message for [`ErrorCause::UndefinedTemplate`].
    pub(super) fn undefined(name: &str) -> String {
        format!("template `{name}` is not defined")
    }

    pub(super) fn new(
        kind: ErrorKind,
        message: impl Into<String>,
        place: Option<FileSpan>,
    ) -> Self {
        let message = message.into();
        Self {
            kind,
            cause: ErrorCause::Other,
            helm_text: message.as_str().into(),
            message,
            place,
            related: Vec::new(),
        }
    }

    /// Sets Helm's wording, where it differs from the message.
    pub(super) fn with_helm_wording(self, helm_text: String) -> Self {
        Self {
            helm_text: helm_text.into(),
            ..self
        }
    }

    pub(super) fn from_missing(names: &[&str], is_v3: bool) -> Self {
        let message = format!(
            "found in Chart.yaml, but missing in charts/ directory: {}",
            names.join(", ")
        );
        let (an, quote) = if is_v3 { ("An", '`') } else { ("an", '\'') };
        let helm_text = format!(
            "{an} error occurred while checking for chart dependencies. \
             You may need to run {quote}helm dependency build{quote} to fetch missing dependencies: {message}"
        );
        Self::new(ErrorKind::MissingDependency, message, None).with_helm_wording(helm_text)
    }

    pub(super) fn from_schema(
        chart: &str,
        path: &[String],
        problem: &str,
        value: GoValue<'_>,
        place: Option<FileSpan>,
    ) -> Self {
        let found = match value.data {
            GoData::Nil => "null",
            GoData::Bool(_) => "boolean",
            GoData::Str(_) => "string",
            GoData::List(_) => "array",
            GoData::Map(_) => "object",
            _ => "number",
        };
        let (at, words) = match (problem, path, problem.strip_prefix("is not of type ")) {
            ("is required", [parent @ .., key], _) => (parent, format!("missing property '{key}'")),
            ("is not allowed", [parent @ .., key], _) => {
                (parent, format!("additional properties '{key}' not allowed"))
            }
            (_, _, Some(wanted)) => (
                path,
                format!("got {found}, want {}", wanted.trim_matches('"')),
            ),
            _ => (path, problem.to_owned()),
        };
        // A rule for a mapping or a list, such as `oneOf`, can ask for more entries.
        let is_unset = match value.data {
            _ if problem == "is required" => true,
            _ if problem == "is not allowed" => false,
            GoData::Nil => true,
            GoData::Str(text) => text.text.is_empty() || might_be_marker(text.text),
            _ if problem.starts_with("is not of type ") => false,
            GoData::Map(_) | GoData::List(_) => true,
            _ => !value.is_true(),
        };
        let cause = match path {
            _ if is_unset => ErrorCause::ValueUnset,
            [key] if key == "global" && problem == "is not allowed" => ErrorCause::GlobalForbidden,
            _ => ErrorCause::Other,
        };
        let pointer: String = at.iter().flat_map(|key| ["/", key.as_str()]).collect();
        let subject = if path.is_empty() {
            "the values document".to_owned()
        } else {
            format!("value `{}`", path.join("."))
        };
        Self::new(ErrorKind::Schema, format!("{subject} {problem}"), place).because(cause).with_helm_wording(format!(
            "values don't meet the specifications of the schema(s) in the following chart(s):\n{chart}:\n- at '{pointer}': {words}"
        ))
    }

    pub(super) fn from_syntax(
        error: &SyntaxError,
        name: &str,
        file: &super::files::ChartFile,
    ) -> Self {
        let line = file.text[..error.span.start as usize].matches('\n').count() + 1;
        let span = error.opened.unwrap_or(error.span);
        let message = match error.message.as_str() {
            "unexpected EOF" => format!(
                "`{}` has no matching `{{{{ end }}}}`",
                &file.text[span.range()]
            ),
            other if other.starts_with("function ") => {
                let name = &file.text[span.range()];
                let meant = super::template::Function::similar_to(name)
                    .map(|meant| format!("; did you mean `{meant}`?"));
                format!("unknown function `{name}`{}", meant.unwrap_or_default())
            }
            other => other.to_owned(),
        };
        Self::new(ErrorKind::Syntax, message, Some(file.at(span)))
            .with_helm_wording(format!("parse error at ({name}:{line}): {}", error.message))
    }

    pub(super) fn from_failure(
        failure: &ExecError,
        locate: impl Fn(TextSource) -> Option<FileSpan>,
    ) -> Self {
        let mut steps = failure
            .trace
            .iter()
            .rev()
            .filter(|step| !step.position.is_empty());
        let prefix = match failure.kind {
            ErrorKind::Required => format!(
                "execution error at ({}): ",
                steps.next().map_or("", |step| &step.position)
            ),
            _ => steps
                .map(|step| ["template", &step.position, &step.context, ""].join(": "))
                .collect(),
        };
        let mut places = failure.trace.iter().filter_map(|step| locate(step.source));
        let (message, cause) =
            plain(failure).unwrap_or_else(|| (failure.message.clone(), failure.cause));
        let mut error = Self::new(failure.kind, message, places.next())
            .because(cause)
            .with_helm_wording(prefix + &failure.message);
        let value = locate(failure.value).filter(|_| failure.value.role == SourceRole::Value);
        error
            .related
            .extend(value.map(|place| (place, "value set here".to_owned())));
        error
            .related
            .extend(places.map(|place| (place, "included from here".to_owned())));
        error.related.dedup();
        error
    }
}

/// Plain words for the most common of Go's messages, and their causes.
fn plain(failure: &ExecError) -> Option<(String, ErrorCause)> {
    let message = Some(&failure.message).filter(|_| failure.kind == ErrorKind::Execution)?;
    match failure.cause {
        ErrorCause::NotRoot(object) | ErrorCause::RootNotPassed(object) => {
            return Some((Error::not_root(object), failure.cause));
        }
        ErrorCause::UndefinedTemplate => {
            return Some((Error::undefined(message.split('"').nth(1)?), failure.cause));
        }
        _ => {}
    }
    let unless_known = |cause| match failure.cause {
        ErrorCause::Other => cause,
        known => known,
    };
    if let Some(field) = message.strip_prefix("nil pointer evaluating interface {}.") {
        let expression = failure
            .trace
            .first()?
            .context
            .split_once(" at <")?
            .1
            .replace('>', ".");
        let parent = Some(expression.rsplit_once(&format!(".{field}."))?.0)
            .filter(|parent| !parent.is_empty());
        let parent = parent.unwrap_or(".");
        let message = format!("`{parent}` is not set, so it has no field `{field}`");
        return Some((message, unless_known(ErrorCause::ParentUnset)));
    }
    let (_, types) = message.split_once(" value; expected ")?;
    let name = |go_type| match go_type {
        "string" => "a string",
        "int" => "an `int`",
        "int64" => "an `int64`",
        "float64" => "a number (`float64`)",
        "bool" => "a boolean",
        "map[string]interface {}" => "a mapping",
        "[]interface {}" => "a list",
        "interface {}" => "not set",
        other => other,
    };
    let (expected, found) = types
        .split_once("; got ")
        .unwrap_or((types, "interface {}"));
    let cause = match found {
        "interface {}" => unless_known(ErrorCause::ArgumentUnset),
        _ => failure.cause,
    };
    let (expected, found) = (name(expected), name(found));
    let message = format!("the function expects {expected}, but the value is {found}");
    Some((message, cause))
}
