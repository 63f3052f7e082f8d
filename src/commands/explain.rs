//! `seaworthy explain`: the page of a rule.

use super::rulebook::{configuration, custom_rules};
use super::{Error, print_text};
use crate::config::{Page, RuleSource};
use crate::explain;

/// Prints the page of a rule. `word` is its ID or another linter's ID.
pub fn explain(word: &str, page: Page, source: &RuleSource) -> Result<u8, Error> {
    let own = custom_rules(&configuration(source)?, &source.directories)?;
    let pages = match page {
        Page::Markdown => explain::pages_of(word, &own),
        Page::Json => explain::json_of(word, &own),
    };
    print_text(&pages.map_err(Error::UnknownRule)?)
}
