//! The values of flags that take one word from a list.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use seaworthy_base::finding::{Purpose, Reason, Severity};
use seaworthy_helm::HelmVersion;
use seaworthy_report::Show;

use crate::config::{Color, FailOn, Listing, Page};
use crate::survey;

/// A type that a flag selects by a word. clap's `ValueEnum` cannot be implemented for the types of other packages.
pub(super) trait Choices: Clone + Send + Sync + 'static {
    /// Each word with its value.
    fn choices() -> Vec<(PossibleValue, Self)>;
}

/// The `value_parser` of such a flag.
pub(super) fn choice<T: Choices>() -> impl TypedValueParser<Value = T> {
    let words = T::choices().into_iter().map(|(word, _)| word);
    PossibleValuesParser::new(words).try_map(|given| {
        let mut choices = T::choices().into_iter();
        let value = choices.find_map(|(word, value)| word.matches(&given, false).then_some(value));
        value.ok_or("unknown value")
    })
}

/// Implements [`Choices`]. Each row is a word, its value and optional help.
macro_rules! choices {
    ($($type:ty { $($word:literal => $value:expr $(, $help:literal)?;)* })*) => {$(
        impl Choices for $type {
            fn choices() -> Vec<(PossibleValue, Self)> {
                vec![$((PossibleValue::new($word)$(.help($help))?, $value)),*]
            }
        }
    )*};
}

choices! {
    Color {
        "auto" => Self::Auto;
        "always" => Self::Always;
        "never" => Self::Never;
    }
    seaworthy_report::DiffFormat {
        "text" => Self::Text, "For a terminal";
        "markdown" => Self::Markdown, "For a comment on a pull request";
        "json" => Self::Json, "For programs";
    }
    FailOn {
        "error" => Self::At(Severity::Error);
        "warning" => Self::At(Severity::Warning);
        "info" => Self::At(Severity::Info);
        "never" => Self::Never;
    }
    HelmVersion {
        "3" => Self::V3;
        "4" => Self::V4;
    }
    Listing {
        "text" => Self::Text, "One line per rule";
        "json" => Self::Json, "For programs";
        "markdown" => Self::Markdown, "A table";
    }
    Page {
        "markdown" => Self::Markdown, "For people";
        "json" => Self::Json, "For programs";
    }
    Show {
        "coverage" => Self::Coverage, "Every input, and whether it was checked";
        "info" => Self::Info, "Findings of severity `info`";
        "all" => Self::All, "Every finding";
        "suppressed" => Self::Hidden(Reason::Suppressed), "What a comment, an annotation or the configuration accepts";
        "baseline" => Self::Hidden(Reason::Baseline), "What the baseline lists";
        "existing" => Self::Hidden(Reason::Existing), "What existed before the change";
        "possible" => Self::Hidden(Reason::Possible), "What the files do not prove";
        "sample" => Self::Hidden(Reason::Purpose(Purpose::Sample)), "What does not matter in a sample";
        "vendored" => Self::Hidden(Reason::Purpose(Purpose::Vendored)), "What does not matter in the files of others";
        "template" => Self::Hidden(Reason::Purpose(Purpose::Template)), "What a program or a user still fills in";
        "test-data" => Self::Hidden(Reason::Purpose(Purpose::TestData)), "Findings in test data";
        "unused" => Self::Hidden(Reason::Purpose(Purpose::Unused)), "Findings in files that nothing applies";
    }
    survey::SurveyFormat {
        "text" => Self::Text, "For a terminal";
        "markdown" => Self::Markdown, "For a wiki or a pull request";
        "html" => Self::Html, "One self-contained file with a dependency graph";
        "json" => Self::Json, "For programs";
    }
}
