//! Semantic versions, as leniently as `github.com/Masterminds/semver` reads them: `v1.2` is `1.2.0`.

use std::cmp::Ordering;
use std::fmt;

/// The version of a chart or an application.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SemVer {
    /// Major, minor and patch.
    pub numbers: [u64; 3],
    /// The text after `-`.
    pub prerelease: String,
    /// The text after `+`.
    pub metadata: String,
}

impl SemVer {
    /// Returns `None` if the text is not a version.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        (text.len() <= 256).then(|| Self::read(text))?
    }

    /// Accepts only the canonical form, as `github.com/blang/semver` does for CEL.
    #[must_use]
    pub fn parse_strict(text: &str) -> Option<Self> {
        let overflows = |part: &str| super::is_digits(part) && part.parse::<u64>().is_err();
        Self::read(text)
            .filter(|it| it.to_string() == text && !it.prerelease.split('.').any(overflows))
    }

    fn read(text: &str) -> Option<Self> {
        let (rest, metadata) = suffix(text.strip_prefix('v').unwrap_or(text), '+')?;
        let (rest, prerelease) = suffix(rest, '-')?;
        let mut numbers = [0; 3];
        for (index, number) in rest.split('.').enumerate() {
            *numbers.get_mut(index)? = number.parse().ok()?;
        }
        let has_leading_zero = prerelease
            .split('.')
            .any(|part| part.len() > 1 && part.starts_with('0') && part.parse::<u64>().is_ok());
        (!has_leading_zero).then(|| Self {
            numbers,
            prerelease: prerelease.to_owned(),
            metadata: metadata.to_owned(),
        })
    }

    /// Compares by precedence, which ignores the metadata.
    #[must_use]
    pub fn compare(&self, other: &Self) -> Ordering {
        let release = |version: &Self| (version.numbers, version.prerelease.is_empty());
        release(self)
            .cmp(&release(other))
            .then_with(|| self.identifiers().cmp(other.identifiers()))
    }

    /// Numbers sort before words.
    fn identifiers(&self) -> impl Iterator<Item = Result<u64, &str>> {
        self.prerelease
            .split('.')
            .map(|part| part.parse().map_err(|_| part))
    }
}

impl fmt::Display for SemVer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.numbers;
        write!(f, "{major}.{minor}.{patch}")?;
        let suffixes = [('-', &self.prerelease), ('+', &self.metadata)];
        suffixes
            .iter()
            .filter(|(_, text)| !text.is_empty())
            .try_for_each(|(sign, text)| write!(f, "{sign}{text}"))
    }
}

fn suffix(text: &str, sign: char) -> Option<(&str, &str)> {
    let is_identifier = |part: &str| {
        !part.is_empty()
            && part
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    match text.split_once(sign) {
        Some((rest, suffix)) => suffix
            .split('.')
            .all(is_identifier)
            .then_some((rest, suffix)),
        None => Some((text, "")),
    }
}
