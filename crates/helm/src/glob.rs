//! Go's path patterns: `filepath.Match` for `.helmignore`, and `github.com/gobwas/glob` for `.Files.Glob`.
//!
//! They differ from the globs of `.gitignore`: `**.txt` matches at any depth, and `a/**/b` does not match `a/b`.

use std::iter::Peekable;
use std::str::Chars;

/// Upper limit for the length of a pattern, which also limits the nesting of braces.
const MAX_LENGTH: usize = 1024;

pub(super) struct FileGlob(Vec<GlobPart>);

enum GlobPart {
    Letter(char),
    Class {
        is_negated: bool,
        ranges: Vec<(char, char)>,
    },
    Star {
        crosses_slash: bool,
    },
    Alternatives(Vec<FileGlob>),
}

impl FileGlob {
    /// With `is_extended`, the pattern can use `**`, `{a,b}` and `[!a]`.
    pub(super) fn parse(pattern: &str, is_extended: bool) -> Option<Self> {
        (pattern.len() <= MAX_LENGTH)
            .then(|| Self::read(&mut pattern.chars().peekable(), is_extended, ""))?
    }

    pub(super) fn matches(&self, path: &str) -> bool {
        self.advance(path, vec![0]).last() == Some(&path.len())
    }

    fn read(rest: &mut Peekable<Chars<'_>>, is_extended: bool, stop_at: &str) -> Option<Self> {
        let mut parts = Vec::new();
        while let Some(letter) = rest.next_if(|letter| !stop_at.contains(*letter)) {
            parts.push(match letter {
                '\\' => GlobPart::Letter(rest.next()?),
                '?' => GlobPart::Class {
                    is_negated: true,
                    ranges: vec![('/', '/')],
                },
                '*' => GlobPart::Star {
                    crosses_slash: is_extended && rest.next_if_eq(&'*').is_some(),
                },
                '[' => {
                    let is_negated = rest
                        .next_if_eq(if is_extended { &'!' } else { &'^' })
                        .is_some();
                    let mut ranges = Vec::new();
                    while rest.next_if_eq(&']').is_none() {
                        let low = rest.next()?;
                        ranges.push((
                            low,
                            if rest.next_if_eq(&'-').is_some() {
                                rest.next()?
                            } else {
                                low
                            },
                        ));
                    }
                    GlobPart::Class { is_negated, ranges }
                }
                '{' if is_extended => {
                    let mut alternatives = vec![Self::read(rest, true, ",}")?];
                    while rest.next()? == ',' {
                        alternatives.push(Self::read(rest, true, ",}")?);
                    }
                    GlobPart::Alternatives(alternatives)
                }
                _ => GlobPart::Letter(letter),
            });
        }
        Some(Self(parts))
    }

    /// From the sorted offsets at which the pattern can start to those at which it can end. This avoids backtracking.
    fn advance(&self, path: &str, mut offsets: Vec<usize>) -> Vec<usize> {
        let step = |at: &mut usize, fits: &dyn Fn(char) -> bool| {
            let letter = path[*at..].chars().next().filter(|letter| fits(*letter));
            letter.map(|letter| *at += letter.len_utf8()).is_some()
        };
        for part in &self.0 {
            match part {
                _ if offsets.is_empty() => break,
                GlobPart::Letter(wanted) => {
                    offsets.retain_mut(|at| step(at, &|letter| letter == *wanted))
                }
                GlobPart::Class { is_negated, ranges } => offsets.retain_mut(|at| {
                    step(at, &|letter| {
                        ranges
                            .iter()
                            .any(|&(low, high)| (low..=high).contains(&letter))
                            != *is_negated
                    })
                }),
                GlobPart::Star { crosses_slash } => {
                    for mut at in
                        std::mem::replace(&mut offsets, Vec::with_capacity(path.len() + 1))
                    {
                        while offsets.last() < Some(&at) {
                            offsets.push(at);
                            step(&mut at, &|letter| *crosses_slash || letter != '/');
                        }
                    }
                }
                GlobPart::Alternatives(globs) => {
                    offsets = globs
                        .iter()
                        .flat_map(|glob| glob.advance(path, offsets.clone()))
                        .collect();
                    offsets.sort_unstable();
                    offsets.dedup();
                }
            }
        }
        offsets
    }
}

/// Go's `path.Clean`.
pub(super) fn clean_path(path: &str) -> String {
    if path.starts_with('/') {
        return seaworthy_base::value::path::clean(path);
    }
    let kept = seaworthy_base::value::path::segments(path);
    if kept.is_empty() {
        ".".to_owned()
    } else {
        kept.join("/")
    }
}
