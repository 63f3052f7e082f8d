//! Versions and version ranges: `1.34`, `v1.34.2`, `1.31..1.34`.

use std::fmt;
use std::str::FromStr;

/// A minor version of Kubernetes or of an operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The `1` in `1.34`.
    pub major: u16,
    /// The `34` in `1.34`.
    pub minor: u16,
}

impl Version {
    /// Kubernetes 1.x.
    #[must_use]
    pub const fn from_minor(minor: u8) -> Self {
        Self {
            major: 1,
            minor: minor as u16,
        }
    }
}

impl FromStr for Version {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let wrong = || format!("`{text}` is not a version such as `1.34`");
        let mut numbers = text.strip_prefix('v').unwrap_or(text).splitn(3, '.');
        let number = |part: Option<&str>| {
            let digits = part.filter(|part| part.bytes().all(|byte| byte.is_ascii_digit()));
            digits.and_then(|part| part.parse().ok()).ok_or_else(wrong)
        };
        Ok(Self {
            major: number(numbers.next())?,
            minor: number(numbers.next())?,
        })
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// Upper limit for the width of a range.
const MAX_MINORS: u16 = 100;

/// Parses a version or an inclusive range such as `1.31..1.34`, oldest first.
///
/// # Errors
/// If a version or the range is invalid.
pub fn range(text: &str) -> Result<Vec<Version>, String> {
    let Some((first, last)) = text.split_once("..") else {
        return Ok(vec![text.parse()?]);
    };
    let (first, last): (Version, Version) = (first.trim().parse()?, last.trim().parse()?);
    if first > last {
        return Err(format!("version range `{text}` starts after its end"));
    }
    if first.major != last.major || last.minor - first.minor > MAX_MINORS {
        return Err(format!("version range `{text}` is too wide"));
    }
    let version = |minor| Version { minor, ..first };
    Ok((first.minor..=last.minor).map(version).collect())
}

/// A version condition: `>=1.30`, `<1.27`, or both separated by a space.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bounds {
    /// The inclusive lower bound.
    from: Option<Version>,
    /// The exclusive upper bound.
    until: Option<Version>,
}

impl Bounds {
    /// Returns whether the version is within the bounds.
    #[must_use]
    pub fn hold(self, version: Version) -> bool {
        self.from.is_none_or(|from| version >= from) && self.until.is_none_or(|end| version < end)
    }
}

impl FromStr for Bounds {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut bounds = Self::default();
        for word in text.split_whitespace() {
            let (bound, version) = match (word.strip_prefix(">="), word.strip_prefix('<')) {
                (Some(version), _) => (&mut bounds.from, version),
                (None, Some(version)) => (&mut bounds.until, version),
                (None, None) => {
                    return Err(format!(
                        "invalid version bound `{word}`; expected a form such as `>=1.30` or `<1.30`"
                    ));
                }
            };
            if bound.replace(version.parse()?).is_some() {
                return Err(format!("`{text}` has two lower or two upper bounds"));
            }
        }
        if bounds == Self::default() {
            return Err("the version is missing".to_owned());
        }
        Ok(bounds)
    }
}

#[cfg(test)]
mod tests {
    use super::{Bounds, Version};

    #[test]
    fn upper_bound_is_exclusive() {
        let hold = |bounds: &str, minor| {
            let bounds: Bounds = bounds.parse().expect(bounds);
            bounds.hold(Version::from_minor(minor))
        };
        assert!(!hold(">=1.30", 29) && hold(">=1.30", 30));
        assert!(hold("<1.30", 29) && !hold("<1.30", 30));
        assert!(!hold(">=1.9 <1.30", 8) && hold(">=1.9 <1.30", 9) && !hold(">=1.9 <1.30", 30));
    }

    #[test]
    fn rejects_invalid_bounds() {
        for text in ["", "1.30", ">1.30", ">=1", ">=1.30 >=1.31", "<=1.30"] {
            assert!(text.parse::<Bounds>().is_err(), "{text}");
        }
    }
}
