//! The attributes in `.gitattributes` that say that others write a file.

use ignore::gitignore::{Gitignore, GitignoreBuilder};

/// The attributes for files that others write: <https://github.com/github-linguist/linguist/blob/main/docs/overrides.md>.
const NAMES: [&str; 2] = ["linguist-vendored", "linguist-generated"];

/// The lines of one `.gitattributes` that set or unset one of the attributes of Linguist.
#[derive(Debug)]
pub struct Attributes([AttributePatterns; NAMES.len()]);

/// The patterns of one attribute. Those that unset it are negated.
#[derive(Debug)]
struct AttributePatterns {
    matcher: Gitignore,
    lines: Vec<(String, u32)>,
}

impl Attributes {
    /// The name of the file.
    pub const FILE: &str = ".gitattributes";

    /// Reads the file as gitattributes(5) describes it. Like Git, it skips invalid lines.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        Self(NAMES.map(|name| {
            let (mut builder, mut lines) = (GitignoreBuilder::new(""), Vec::new());
            for (line, number) in text.lines().zip(1..) {
                let mut words = line.split_ascii_whitespace();
                let Some(pattern) = words.next().filter(|word| !word.starts_with(['#', '!']))
                else {
                    continue;
                };
                let state = |word: &str| match word.strip_prefix(name) {
                    Some("" | "=true") => Some(""),
                    Some("=false") => Some("!"),
                    _ => (word.strip_prefix(['-', '!']) == Some(name)).then_some("!"),
                };
                if let Some(negation) = words.rev().find_map(state) {
                    let pattern = format!("{negation}{pattern}");
                    let _ = builder.add_line(None, &pattern);
                    lines.push((pattern, number));
                }
            }
            let matcher = builder.build().unwrap_or_else(|_| Gitignore::empty());
            AttributePatterns { matcher, lines }
        }))
    }

    /// Finds the attribute that is set for a file: its name, the index of the file that sets it, and the line.
    ///
    /// `files` are the attribute files from the nearest directory upwards, each with the file's path below that directory.
    #[must_use]
    pub fn find(files: &[(&Self, &str)]) -> Option<(&'static str, usize, Option<u32>)> {
        NAMES.into_iter().enumerate().find_map(|(attribute, name)| {
            let (index, patterns, glob) =
                files.iter().enumerate().find_map(|(index, (own, path))| {
                    let patterns = &own.0[attribute];
                    Some((
                        index,
                        patterns,
                        *patterns.matcher.matched(path, false).inner()?,
                    ))
                })?;
            let line = patterns
                .lines
                .iter()
                .rfind(|(pattern, _)| pattern == glob.original());
            (!glob.is_whitelist()).then_some((name, index, line.map(|(_, line)| *line)))
        })
    }
}
