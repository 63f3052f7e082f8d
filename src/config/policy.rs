//! A configuration with its selectors resolved to rules.

use std::borrow::Cow;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::files::Locator;
use seaworthy_base::finding::{ResolvedLocation, Severity, Violation};
use seaworthy_base::value::Date;
use seaworthy_engine::Rule;
use seaworthy_model::{Cluster, Object};
use seaworthy_project::source::absolute;

use super::environments::DeclaredEnvironment;
use super::file::Configuration;
use super::names::{RuleCase, RuleNames, UnknownWord, part};
use super::options::Options;
use super::overrides::{Ignore, Override, texts_of};
use super::purposes::PurposeSettings;
use super::selection::Selection;
use super::severities::{Severities, add_levels};
use super::values::{ConfiguredLevel, Word};
use super::word_index::WordIndex;

/// The selection, severities and overrides for the files below one configuration.
#[derive(Clone, Debug, Default)]
pub struct Policy {
    /// The settings for files outside the declared clusters.
    pub cluster: Cluster,
    /// Which rules run.
    pub selection: Selection,
    /// The severities that apply without an override.
    pub severities: Severities,
    /// What files are for.
    pub purposes: PurposeSettings,
    /// The environments of charts, lowest precedence first.
    pub environments: Vec<DeclaredEnvironment>,
    overrides: Vec<ResolvedOverride>,
    /// The overrides that have `paths`.
    by_path: WordIndex,
    /// The overrides that have no `paths`.
    by_object: WordIndex,
    enforced: FxHashSet<RuleCase>,
    /// The absolute directory of the configuration, if it has a file.
    directory: Option<PathBuf>,
}

/// An override with its selectors resolved.
#[derive(Clone, Debug)]
struct ResolvedOverride {
    own: Override,
    levels: FxHashMap<RuleCase, ConfiguredLevel>,
    accepted: Vec<IgnoreEntry>,
}

/// Findings that an override accepts.
#[derive(Clone, Debug)]
pub struct IgnoreEntry {
    /// The rules to suppress.
    pub words: Vec<AcceptedWord>,
    /// The user's reason.
    pub reason: Arc<str>,
    /// The last day of the suppression, and its location.
    pub until: Option<(Date, ResolvedLocation)>,
    /// Whether the run covers the whole directory of the configuration. Only then can the entry be called unused.
    pub is_whole: bool,
}

/// A selector in an `ignore` entry.
#[derive(Clone, Debug)]
pub struct AcceptedWord {
    /// As written.
    pub text: Arc<str>,
    /// Its location in the configuration.
    pub place: ResolvedLocation,
    /// The error, if the selector is unknown.
    pub unknown: Option<UnknownWord>,
    parts: FxHashSet<RuleCase>,
}

/// A violation with the facts that overrides match on.
#[derive(Clone, Copy, Debug)]
pub struct ViolationContext<'a, 't> {
    /// The overrides with `paths` that match its file, from [`Policy::overrides_for`].
    pub overrides: &'a [usize],

    /// The object.
    pub object: Option<&'a Object<'t>>,
    /// The violation.
    pub violation: &'a Violation,
}

/// With the severities of the rules, and no exception.
impl From<&Selection> for Policy {
    fn from(selection: &Selection) -> Self {
        Self {
            selection: selection.clone(),
            ..Self::default()
        }
    }
}

impl Policy {
    /// Combines a configuration with the flags.
    ///
    /// # Errors
    ///
    /// When a selector is unknown. [`Configuration::apply`] reports those in the file first, with their location.
    pub fn new(
        rules: &[Rule],
        configuration: &Configuration,
        options: &Options,
    ) -> Result<Self, UnknownWord> {
        let names = RuleNames::from_rules(rules);
        let (mut overrides, mut purposes) = (Vec::new(), PurposeSettings::default());
        let chain = configuration.chain();
        for (index, file) in chain.iter().enumerate() {
            let enforced = names.enforced(&chain[..index]);
            let places = Locator::new(file.path.clone(), &file.text);
            purposes.add(
                &file.purposes,
                &file.purpose_globs,
                &file.directory_names,
                &places,
            );
            let is_whole = file.is_within(&options.paths);
            for own in &file.overrides {
                overrides.push(
                    ResolvedOverride::new(&names, own, &places, is_whole)?.without(&enforced),
                );
            }
        }
        let enforced = names.enforced(&chain);
        // Files that a restricted configuration excludes are still read, for the enforced rules only.
        let restricted = chain[configuration.unrestricted()..].iter();
        for file in restricted.filter(|file| !file.exclude.is_empty()) {
            let excluded = ResolvedOverride {
                own: Override::for_paths(&file.exclude, &file.excluded),
                levels: names
                    .parts()
                    .map(|part| (part, ConfiguredLevel::Off))
                    .collect(),
                accepted: Vec::new(),
            };
            overrides.push(excluded.without(&enforced));
        }
        let (mut by_path, mut by_object) = (Vec::new(), Vec::new());
        for (index, ResolvedOverride { own, .. }) in overrides.iter().enumerate() {
            match own.path_words() {
                Some(words) => by_path.push((index, vec![words])),
                None => by_object.push((index, own.object_words())),
            }
        }
        Ok(Self {
            by_path: WordIndex::new(&by_path),
            by_object: WordIndex::new(&by_object),
            cluster: configuration.undeclared(),
            enforced,
            directory: configuration
                .is_file()
                .then(|| absolute(configuration.directory())),
            selection: Selection::configured(rules, configuration, options)?,
            severities: Severities::new(rules, configuration)?,
            purposes,
            environments: configuration.declared_environments(),
            overrides,
        })
    }

    /// Whether `enforce` lists a rule, or this case of it.
    #[must_use]
    pub fn enforces(&self, rule: usize, rules: &[Rule], case: Option<&str>) -> bool {
        self.enforced.contains(&part(rule, rules, case))
    }

    /// Whether `enforce` lists any rule.
    #[must_use]
    pub fn is_enforcing(&self) -> bool {
        !self.enforced.is_empty()
    }

    /// The absolute directory of the configuration, if it has a file.
    #[must_use]
    pub fn directory(&self) -> Option<&Path> {
        self.directory.as_deref()
    }

    /// The indexes of the rules that `enforce` lists, once for each case.
    pub fn enforced_rules(&self) -> impl Iterator<Item = usize> {
        self.enforced.iter().map(|(rule, _)| *rule)
    }

    /// The same policy with only the enforced rules whose index passes a test.
    #[must_use]
    pub fn only_enforced(&self, is_kept: impl Fn(usize) -> bool) -> Self {
        let mut policy = self.clone();
        policy
            .selection
            .retain(|part| self.enforced.contains(part) && is_kept(part.0));
        policy
    }

    /// Disables the custom rules that only other configurations load.
    pub fn leave_out(&mut self, rules: &[Rule], is_foreign: impl Fn(&str) -> bool) {
        self.selection.leave_out(rules, is_foreign);
    }

    /// Sets the cluster.
    #[must_use]
    pub fn on(self, cluster: Cluster) -> Self {
        Self { cluster, ..self }
    }

    /// The index of the policy for a file: that of the nearest configuration above it, or else the first.
    #[must_use]
    pub fn nearest(policies: &[Self], file: &Path) -> usize {
        if policies.len() == 1 {
            return 0;
        }
        let place = absolute(file);
        let near = |(index, policy): (usize, &Self)| Some((policy.nearness(&place)?, index));
        policies
            .iter()
            .enumerate()
            .filter_map(near)
            .max()
            .map_or(0, |(_, index)| index)
    }

    /// Returns the depth of the configuration's directory, if it contains the absolute path `file`.
    fn nearness(&self, file: &Path) -> Option<usize> {
        match &self.directory {
            None => Some(0),
            Some(directory) => file
                .starts_with(directory)
                .then(|| directory.components().count()),
        }
    }

    /// Returns the indexes of the overrides whose `paths` match a file.
    #[must_use]
    pub fn overrides_for(&self, file: &Path) -> Vec<usize> {
        let path = std::iter::once_with(|| absolute(file).to_string_lossy().into_owned());
        let mut matching = self.by_path.candidates(path);
        matching.retain(|&index| self.overrides[index].own.matches_file(file));
        matching
    }

    /// Returns the indexes of the overrides without `paths` that might match an object or one of its containers.
    #[must_use]
    pub fn overrides_near<'c>(
        &self,
        object: Option<&'c Object<'_>>,
        containers: impl Iterator<Item = Cow<'c, str>>,
    ) -> Vec<usize> {
        self.by_object
            .candidates(object.into_iter().flat_map(texts_of).chain(containers))
    }

    /// Whether the rule is enabled for this violation.
    #[must_use]
    pub fn enables(&self, rule: usize, rules: &[Rule], about: ViolationContext<'_, '_>) -> bool {
        let case = about.violation.case.as_deref();
        self.selection.enables(rule, rules, case)
            && self.level(part(rule, rules, case), about) != Some(ConfiguredLevel::Off)
    }

    /// Returns the configured severity, or else that of the rule. A case never lowers an enforced rule to `info`.
    #[must_use]
    pub fn severity(
        &self,
        rule: usize,
        rules: &[Rule],
        about: ViolationContext<'_, '_>,
    ) -> Severity {
        let part = part(rule, rules, about.violation.case.as_deref());
        if let Some(ConfiguredLevel::At(severity)) = self.level(part, about) {
            return severity;
        }
        let severity = self.severities.of(rule, rules, about.violation);
        let file = &rules[rule].file;
        // An opt-in case reports something else, not a milder form of the same problem.
        let is_opt_in = part.1.is_some_and(|case| {
            file.cases.0[case].1.default == Some(seaworthy_engine::Activation::OptIn)
        });
        let is_lowered = severity == Severity::Info && !self.severities.is_set(part) && !is_opt_in;
        if is_lowered && self.enforced.contains(&part) {
            file.severity
        } else {
            severity
        }
    }

    /// Whether the configuration sets the severity of a violation.
    #[must_use]
    pub fn sets_severity(
        &self,
        rule: usize,
        rules: &[Rule],
        about: ViolationContext<'_, '_>,
    ) -> bool {
        let part = part(rule, rules, about.violation.case.as_deref());
        self.severities.is_set(part) || self.level(part, about).is_some()
    }

    /// The highest severity that a finding of the rule can have.
    #[must_use]
    pub fn highest(&self, rule: usize, rules: &[Rule]) -> Severity {
        let of_overrides = self.overrides.iter().flat_map(|scoped| &scoped.levels);
        let set = of_overrides.filter_map(|((own, _), level)| match level {
            ConfiguredLevel::At(severity) if *own == rule => Some(*severity),
            _ => None,
        });
        let base = self.severities.highest(rule, rules);
        set.fold(base, Severity::max)
    }

    /// Returns the unexpired entries that suppress a violation, each with its matching selector.
    pub fn accepting<'p>(
        &'p self,
        rule: usize,
        rules: &'p [Rule],
        about: ViolationContext<'p, '_>,
        today: Date,
    ) -> impl Iterator<Item = (&'p IgnoreEntry, &'p AcceptedWord)> {
        let part = part(rule, rules, about.violation.case.as_deref());
        let matching = self.matching(about, |scoped| !scoped.accepted.is_empty());
        let accepted = matching.flat_map(|index| &self.overrides[index].accepted);
        let accepted = accepted.filter(move |accepted| !accepted.is_expired(today));
        accepted.flat_map(move |accepted| {
            let words = accepted.words.iter();
            let named = words.filter(move |word| word.parts.contains(&part));
            named.map(move |word| (accepted, word))
        })
    }

    /// Returns all `ignore` entries.
    pub fn accepted(&self) -> impl Iterator<Item = &IgnoreEntry> {
        self.overrides.iter().flat_map(|scoped| &scoped.accepted)
    }

    /// Returns the indexes of the overrides that set parameters and match the violation, in order.
    pub fn with_params<'p>(
        &'p self,
        about: ViolationContext<'p, '_>,
    ) -> impl DoubleEndedIterator<Item = usize> {
        self.matching(about, |scoped| {
            scoped
                .own
                .rules
                .0
                .iter()
                .any(|(_, setting)| !setting.params.0.is_empty())
        })
    }

    fn level(&self, part: RuleCase, about: ViolationContext<'_, '_>) -> Option<ConfiguredLevel> {
        let last = self
            .matching(about, |scoped| scoped.levels.contains_key(&part))
            .next_back()?;
        self.overrides[last].levels.get(&part).copied()
    }

    /// The indexes of the overrides that are relevant and match, in order.
    fn matching<'p>(
        &'p self,
        about: ViolationContext<'p, '_>,
        is_relevant: impl Fn(&ResolvedOverride) -> bool,
    ) -> impl DoubleEndedIterator<Item = usize> {
        let container = about.violation.container.as_deref().map(Cow::Borrowed);
        let mut near = self.overrides_near(about.object, container.into_iter());
        near.extend(about.overrides);
        near.sort();
        near.into_iter().filter(move |&index| {
            self.overrides
                .get(index)
                .is_some_and(|scoped| is_relevant(scoped) && scoped.matches(about))
        })
    }
}

impl ResolvedOverride {
    fn new(
        names: &RuleNames<'_>,
        own: &Override,
        places: &Locator<'_>,
        is_whole: bool,
    ) -> Result<Self, UnknownWord> {
        let mut levels = FxHashMap::default();
        add_levels(names, &own.rules, &mut levels)?;
        let accepted = own.ignore.iter();
        Ok(Self {
            own: own.clone(),
            levels,
            accepted: accepted
                .map(|ignore| IgnoreEntry::new(names, ignore, places, is_whole))
                .collect(),
        })
    }

    fn without(mut self, enforced: &FxHashSet<RuleCase>) -> Self {
        self.levels.retain(|part, _| !enforced.contains(part));
        for selector in self.accepted.iter_mut().flat_map(|entry| &mut entry.words) {
            selector.parts.retain(|part| !enforced.contains(part));
        }
        self
    }

    fn matches(&self, about: ViolationContext<'_, '_>) -> bool {
        self.own
            .matches_object(about.object, about.violation.container.as_deref())
    }
}

impl IgnoreEntry {
    fn new(names: &RuleNames<'_>, ignore: &Ignore, places: &Locator<'_>, is_whole: bool) -> Self {
        let word = |word: &Word| {
            let found = names.find(&word.text);
            AcceptedWord {
                text: word.text.as_str().into(),
                place: places.place(word.span),
                unknown: found.clone().err(),
                parts: found.into_iter().flatten().collect(),
            }
        };
        let until = ignore.until;
        Self {
            words: ignore.rules.iter().map(word).collect(),
            reason: ignore.reason.clone(),
            until: until.map(|day| (day.date, places.place(day.span))),
            is_whole,
        }
    }

    /// Whether the entry has expired.
    #[must_use]
    pub fn is_expired(&self, today: Date) -> bool {
        self.until.as_ref().is_some_and(|(date, _)| *date < today)
    }
}

impl AcceptedWord {
    /// Returns the indexes of the selected rules.
    pub fn rules(&self) -> impl Iterator<Item = usize> {
        self.parts.iter().map(|(rule, _)| *rule)
    }
}
