//! Profiles: named selections, derived from the rule files.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Activation, RuleFile};

/// A selection that has a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Profile {
    /// The name for `--profile`.
    pub name: &'static str,
    /// A short description.
    pub about: String,
    holds: ProfileRules,
}

/// The rules that a profile contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ProfileRules {
    /// The rules that are enabled by default.
    Default,
    /// The default rules and all opt-in warnings and errors.
    Strict,
    /// The rules that list it under `profiles`.
    Named,
    /// The rules of a standard, by its key in `peers`.
    Standard(&'static str),
    /// The default checks of another linter: its key in `peers`, and the IDs that it disables by default.
    Peer(&'static str, &'static [&'static str]),
}

/// The name, description and rules of each standard.
const STANDARDS: &[(&str, &str, ProfileRules)] = &[
    (
        "pss-baseline",
        "the Pod Security Standard `baseline`",
        ProfileRules::Named,
    ),
    (
        "pss-restricted",
        "the Pod Security Standard `restricted`",
        ProfileRules::Named,
    ),
    (
        "nsa",
        "the hardening guide of NSA and CISA",
        ProfileRules::Standard("nsa"),
    ),
    (
        "cis",
        "the CIS Kubernetes Benchmark",
        ProfileRules::Standard("cis"),
    ),
];

/// The keys of `peers` that are standards.
const NO_LINTERS: &[&str] = &["pss", "nsa", "cis"];

/// Every profile, in the order of a list for people.
pub fn profiles() -> impl Iterator<Item = Profile> + Clone {
    let own = [
        (
            "default",
            "the rules that are enabled by default",
            ProfileRules::Default,
        ),
        (
            "strict",
            "the default rules, plus all opt-in warnings and errors",
            ProfileRules::Strict,
        ),
    ];
    let own = own.map(|(name, about, holds)| Profile {
        name,
        about: about.to_owned(),
        holds,
    });
    let standards = STANDARDS.iter().map(|(name, about, holds)| Profile {
        name,
        about: (*about).to_owned(),
        holds: *holds,
    });
    let peers = seaworthy_rules::PEERS
        .iter()
        .filter(|(key, ..)| !NO_LINTERS.contains(key));
    let peers = peers.map(|(key, name, off)| Profile {
        name: key,
        about: format!("the default checks of {name}"),
        holds: ProfileRules::Peer(key, off),
    });
    own.into_iter().chain(standards).chain(peers)
}

impl Profile {
    /// Finds a profile by name.
    pub(super) fn named(word: &str) -> Option<Self> {
        profiles().find(|profile| profile.name == word)
    }

    /// Whether a rule runs, in part or as a whole.
    #[must_use]
    pub fn contains(&self, file: &RuleFile) -> bool {
        let cases = (0..file.cases.0.len()).map(Some);
        let mut parts = std::iter::once(None).chain(cases);
        parts.any(|case| self.contains_part(file, case))
    }

    pub(super) fn contains_part(&self, file: &RuleFile, case: Option<usize>) -> bool {
        let own = case.map(|case| &file.cases.0[case].1);
        let is_on = || own.and_then(|own| own.default).unwrap_or(file.default) == Activation::On;
        let severity = || own.and_then(|own| own.severity).unwrap_or(file.severity);
        let ids = |key| file.peers.get(key).into_iter().flatten();
        if file.profiles.iter().any(|name| name == self.name) {
            return true;
        }
        match self.holds {
            ProfileRules::Default => is_on(),
            // Rules for a whole level of a standard run only in that standard's profile.
            ProfileRules::Strict => {
                is_on() || severity() >= Severity::Warning && file.profiles.is_empty()
            }
            ProfileRules::Named => false,
            ProfileRules::Standard(key) => ids(key).next().is_some(),
            ProfileRules::Peer(key, off) => ids(key).any(|id| !off.contains(&&**id)),
        }
    }
}
