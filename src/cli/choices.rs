//! The values of flags that take one word from a list.

use clap::ValueEnum;
use clap::builder::PossibleValue;

use crate::config::{Color, FailOn, Listing, Page, Show};
use crate::finding::Severity;
use crate::helm::HelmVersion;
use crate::survey;

/// Implements [`ValueEnum`] for types of lower layers, which do not use clap. Each row is a word, its value and optional help.
macro_rules! choices {
    ($($type:ty { $($word:literal => $value:expr $(, $help:literal)?;)* })*) => {$(
        impl ValueEnum for $type {
            fn value_variants<'a>() -> &'a [Self] {
                &[$($value),*]
            }

            fn to_possible_value(&self) -> Option<PossibleValue> {
                let rows = [$(($value, PossibleValue::new($word)$(.help($help))?)),*];
                rows.into_iter().find_map(|(value, word)| (value == *self).then_some(word))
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
        "suppressed" => Self::Suppressed, "Suppressed findings";
        "possible" => Self::Possible, "Findings with low confidence";
    }
    survey::Format {
        "text" => Self::Text, "For a terminal";
        "markdown" => Self::Markdown, "For a wiki or a pull request";
        "html" => Self::Html, "One self-contained file with a dependency graph";
        "json" => Self::Json, "For programs";
    }
}
