//! Parsers for the string formats that manifests use.

pub mod constraint;
pub mod cron;
pub mod date;
pub mod duration;
pub mod glob;
pub mod image;
pub mod ip;
pub mod name;
pub mod near;
pub mod path;
pub mod pattern;
pub mod placeholder;
pub mod quantity;
pub mod semver;
pub mod share;
pub mod time_zone;
pub mod version;

pub use constraint::Constraint;
pub use date::Date;
pub use image::ImageReference;
pub use ip::Cidr;
pub use name::Grammar;
pub use quantity::Quantity;
pub use semver::SemVer;
pub use version::Version;

/// Whether the text is one or more ASCII digits.
#[must_use]
pub fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a text contains a constant word. Preparing a search costs as much as searching a manifest, so it is done only once.
#[macro_export]
macro_rules! contains {
    ($text:expr, $word:expr) => {{
        static FINDER: std::sync::LazyLock<memchr::memmem::Finder> =
            std::sync::LazyLock::new(|| memchr::memmem::Finder::new($word));
        FINDER.find($text.as_bytes()).is_some()
    }};
}
pub use contains;
