//! Version ranges such as `>=1.22-0 <1.30`, as `github.com/Masterminds/semver` reads them.

use super::{SemVer, Version};

/// Alternatives separated by `||`. A version must match all bounds of one alternative.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Constraint(Vec<Vec<VersionBound>>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct VersionBound {
    operator: &'static str,
    version: SemVer,
    /// How many numbers are given. The others are wildcards.
    given: usize,
}

const OPERATORS: [&str; 12] = [
    ">=", "=>", "<=", "=<", "!=", "~>", ">", "<", "^", "~", "=", "",
];

impl Constraint {
    /// Returns `None` if the text is not a constraint.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        text.split("||")
            .map(bounds)
            .collect::<Option<_>>()
            .filter(|_| text.len() <= 512)
            .map(Self)
    }

    /// Whether the version is in the range. A prerelease matches only an alternative that mentions a prerelease.
    #[must_use]
    pub fn matches(&self, version: &SemVer) -> bool {
        self.0.iter().any(|all| {
            let allows_prerelease = all.iter().any(|bound| !bound.version.prerelease.is_empty());
            (allows_prerelease || version.prerelease.is_empty())
                && all.iter().all(|bound| bound.matches(version))
        })
    }

    /// Whether any patch release of this minor version is in the range.
    #[must_use]
    pub fn contains(&self, version: Version) -> bool {
        self.patch_release(version).is_some()
    }

    /// A patch release of this minor version that is in the range.
    #[must_use]
    pub fn patch_release(&self, version: Version) -> Option<SemVer> {
        let named = self
            .0
            .iter()
            .flatten()
            .map(|bound| bound.version.numbers[2]);
        let patches =
            std::iter::once(0).chain(named.flat_map(|patch| [patch, patch.saturating_add(1)]));
        let mut releases = patches.map(|patch| SemVer {
            numbers: [version.major.into(), version.minor.into(), patch],
            ..SemVer::default()
        });
        releases.find(|release| self.matches(release))
    }
}

impl VersionBound {
    fn matches(&self, version: &SemVer) -> bool {
        let (own, exact) = (self.version.numbers, version.compare(&self.version));
        let shares = |count: usize| version.numbers[..count] == own[..count];
        let coarse = if self.given == 3 {
            exact
        } else {
            version.numbers[..self.given].cmp(&own[..self.given])
        };
        match self.operator {
            ">=" | "=>" => exact.is_ge(),
            "<" => exact.is_lt(),
            // Masterminds/semver treats missing numbers as wildcards: `>1.2` means `>=1.3.0`, and `<=1.2` includes 1.2.9.
            ">" => coarse.is_gt(),
            "<=" | "=<" => coarse.is_le(),
            "!=" => coarse.is_ne(),
            // In Masterminds/semver, `~0.0.0` matches every version.
            "~" | "~>" => {
                exact.is_ge() && (shares(self.given.min(2)) || self.given == 3 && own == [0; 3])
            }
            "^" => {
                exact.is_ge()
                    && shares(
                        own.iter()
                            .position(|number| *number > 0)
                            .map_or(self.given, |first| first + 1),
                    )
            }
            _ => exact.is_ge() && coarse.is_eq(),
        }
    }
}

/// Bounds separated by spaces or commas. `1.22 - 1.30` is two bounds.
fn bounds(text: &str) -> Option<Vec<VersionBound>> {
    let mut bounds: Vec<VersionBound> = Vec::new();
    let mut words = text.split(',').flat_map(str::split_whitespace);
    while let Some(mut word) = words.next() {
        if word == "-" {
            bounds.last_mut()?.operator = ">=";
            word = "<=";
        }
        let operator = OPERATORS.into_iter().find(|sign| word.starts_with(sign))?;
        let version = Some(&word[operator.len()..])
            .filter(|rest| !rest.is_empty())
            .or_else(|| words.next())?;
        let (numbers, suffix) = version.split_at(version.find(['-', '+']).unwrap_or(version.len()));
        let given: Vec<_> = numbers
            .split('.')
            .take_while(|number| !matches!(*number, "x" | "X" | "*"))
            .collect();
        let numbers = if given.is_empty() {
            "0".to_owned()
        } else {
            given.join(".")
        };
        bounds.push(VersionBound {
            operator,
            version: SemVer::parse(&(numbers + suffix))?,
            given: given.len(),
        });
    }
    (!bounds.is_empty()).then_some(bounds)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The minor versions of 1.x up to 1.40 that are wanted: the first, the last, and how many.
    fn wanted(text: &str) -> Option<(u8, u8, usize)> {
        let constraint = Constraint::parse(text)?;
        let minors = 0..=40;
        let held: Vec<_> = minors
            .filter(|&minor| constraint.contains(Version::from_minor(minor)))
            .collect();
        Some((*held.first()?, *held.last()?, held.len()))
    }

    /// <https://github.com/Masterminds/semver#checking-version-constraints>, on versions with every patch.
    #[test]
    fn what_charts_ask_for() {
        for (text, expected) in [
            (">=1.25.0-0", (25, 40, 16)),
            (">= 1.21-0", (21, 40, 20)),
            (">=v1.23.0-0", (23, 40, 18)),
            ("^1.10.0-0", (10, 40, 31)),
            ("~1.28", (28, 28, 1)),
            ("1.x", (0, 40, 41)),
            ("!=1.24", (0, 40, 40)),
            ("1.28.3", (28, 28, 1)),
            (">=1.22.0-0 <1.30.0-0", (22, 29, 8)),
            (">=1.22, <=1.30", (22, 30, 9)),
            ("<1.30.4", (0, 30, 31)),
            (">1.24", (25, 40, 16)),
            (">1.24.3", (24, 40, 17)),
            ("1.22 - 1.25", (22, 25, 4)),
            ("1.22 || >=1.39", (22, 40, 3)),
        ] {
            assert_eq!(wanted(text), Some(expected), "{text}");
        }
    }

    #[test]
    fn what_is_not_read() {
        for text in ["", "1.2.3.4", "latest", ">="] {
            assert_eq!(Constraint::parse(text), None, "{text}");
        }
    }
}
