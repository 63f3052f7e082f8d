//! Applies the configurations to the rules of a run.

use seaworthy_engine::{Rule, RuleDefinition};

use super::rulebook::{self, CustomRules};
use super::{Error, fail};
use crate::config::{Configuration, Options, Policy};
use crate::lint::RuleVariant;

/// The compiled rules, one policy per configuration, and the variants of rules that have other parameters for some files.
pub(super) struct ResolvedRules {
    pub(super) rules: Vec<Rule>,
    pub(super) policies: Vec<Policy>,
    pub(super) variants: Vec<RuleVariant>,
}

impl ResolvedRules {
    /// Resolves the main configuration and those of subdirectories.
    pub(super) fn new(
        configuration: &Configuration,
        nested: &[Configuration],
        own: &CustomRules,
        options: &Options,
    ) -> Result<Self, Error> {
        let mut files = rulebook::files(&own.rules)?;
        let as_written = if nested.is_empty() {
            Vec::new()
        } else {
            files.clone()
        };
        configuration.apply(&mut files)?;
        let mut variants = overridden(configuration, &files, 0)?;
        for (index, own) in nested.iter().enumerate() {
            let mut own_files = as_written.clone();
            own.apply(&mut own_files)?;
            variants.extend(overridden(own, &own_files, index + 1)?);
            variants.extend(differing(own, own_files, &files, index + 1)?);
        }
        let rules = compile_all(files, configuration)?;
        let all = std::iter::once(configuration).chain(nested);
        let policies = all.map(|own| Policy::new(&rules, own, options));
        let mut policies = policies
            .collect::<Result<Vec<_>, _>>()
            .map_err(|error| Error::UnknownRule(error.to_string()))?;
        for (index, policy) in policies.iter_mut().enumerate() {
            policy.leave_out(&rules, |id| own.is_foreign(index, id));
        }
        Ok(Self {
            rules,
            policies,
            variants,
        })
    }
}

/// Returns the rules whose parameters an override changes.
fn overridden(
    configuration: &Configuration,
    files: &[RuleDefinition],
    policy: usize,
) -> Result<Vec<RuleVariant>, Error> {
    let variant = |(of, overridden): (usize, Vec<(usize, RuleDefinition)>)| {
        let (places, own): (Vec<_>, Vec<_>) = overridden.into_iter().unzip();
        Ok(RuleVariant {
            policy,
            of: Some(of),
            places,
            rules: compile_all(own, configuration)?,
        })
    };
    let all = configuration.overridden(files).into_iter();
    all.map(variant).collect()
}

/// Returns the rules whose parameters a subdirectory changes.
fn differing(
    configuration: &Configuration,
    own: Vec<RuleDefinition>,
    files: &[RuleDefinition],
    policy: usize,
) -> Result<Option<RuleVariant>, Error> {
    let pairs = own.into_iter().zip(files).enumerate();
    let differing = pairs.filter(|(_, (own, file))| own.file.params != file.file.params);
    let (places, own): (Vec<_>, Vec<_>) = differing.map(|(place, (own, _))| (place, own)).unzip();
    if places.is_empty() {
        return Ok(None);
    }
    Ok(Some(RuleVariant {
        policy,
        of: None,
        places,
        rules: compile_all(own, configuration)?,
    }))
}

/// Compiles rule files.
pub(super) fn compile_all(
    files: Vec<RuleDefinition>,
    configuration: &Configuration,
) -> Result<Vec<Rule>, Error> {
    let make = |rule: RuleDefinition| {
        if !configuration.sets_params(&rule.id) {
            return seaworthy_rules::lazy_rule(rule).map_err(fail);
        }
        let id = rule.id.clone();
        seaworthy_rules::rule(rule).map_err(|why| {
            configuration
                .refused(&id, &why)
                .map_or_else(|| fail(&why), Error::from)
        })
    };
    files.into_iter().map(make).collect()
}
