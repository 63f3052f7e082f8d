//! The values of flags that take one word from a list.

use clap::ValueEnum;
use clap::builder::PossibleValue;

use crate::config::{Color, FailOn, Listing, Page};
use crate::finding::{Purpose, Reason, Severity};
use crate::helm::HelmVersion;
use crate::report::Show;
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
    survey::Format {
        "text" => Self::Text, "For a terminal";
        "markdown" => Self::Markdown, "For a wiki or a pull request";
        "html" => Self::Html, "One self-contained file with a dependency graph";
        "json" => Self::Json, "For programs";
    }
}
