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
