//! The parsers of values against their Go originals, and lines and columns.

mod lines;
mod values;
