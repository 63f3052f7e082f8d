//! What a rule is, and how rules run.
//!
//! A [`RuleFile`] is the format of a rule, and a [`Rule`] the loaded one. The [`Engine`] runs rules on a set of objects. A coded rule
//! gets a context, such as [`ContainerContext`], and reports through a [`ViolationBuilder`]. [`fix`] turns the changes that a rule asks
//! for into edits of the text.
//!
//! It must not know any built-in rule, the configuration, the renderers or the disk.
#![forbid(unsafe_code)]

mod anchor;
mod assert;
mod collector;
mod condition;
mod context;
mod custom;
mod declared_fix;
mod engine;
pub mod example;
mod fields;
mod file;
pub mod fix;
mod flags;
mod kinds;
mod matcher;
mod message;
mod needs;
mod params;
mod place;
mod plan;
mod predicate;
mod read;
mod scope;
mod shares;
mod subject;
mod violation_builder;

use std::sync::{Arc, OnceLock};

pub use anchor::Anchor;
pub use collector::{RuleViolation, ViolationFilter};
pub use context::{
    Check, ContainerContext, DocumentContext, ObjectContext, SetContext, WorkloadContext,
};
pub use custom::CustomRule;
pub use engine::Engine;
pub use fields::DecidingFields;
pub use file::{
    Activation, Case, Cases, DetailedExample, Example, Examples, Predicate, Reads, RuleFile,
    Target, When, Workloads,
};
pub use params::Params;
pub use place::{
    Place, SetPlace, Site, label_at_name, label_in, label_of, origin_in, violation_at,
};
pub use read::{RuleError, RuleErrorPlace, read as read_rule_file};
pub use subject::{Subject, for_each_subject};
pub use violation_builder::{OptionalText, ViolationBuilder};

use assert::{Assertions, BeyondPlan};
use kinds::Kinds;
use needs::Needs;
use scope::RuleScope;
use seaworthy_base::budget::Budget;
use seaworthy_base::finding::{Severity, Violation};

/// A rule file with its ID and group.
#[derive(Clone, Debug)]
pub struct RuleDefinition {
    /// The name of the file.
    pub id: String,
    /// The name of the directory.
    pub group: String,
    /// The file, without documentation and examples.
    pub file: RuleFile,
}

/// A loaded rule.
#[derive(Debug)]
pub struct Rule {
    /// The name of its file.
    pub id: Arc<str>,
    /// The name of its file's directory.
    pub group: Arc<str>,
    /// Its file. Built-in rules omit documentation and examples here.
    pub file: RuleFile,
    /// Whether its file or its parameters come from the input. Its work is then counted.
    is_from_input: bool,
    kinds: Kinds,
    needs: Needs,
    check: Option<Check>,
    compiled: OnceLock<Result<CompiledRule, RuleError>>,
}

/// The scope and logic of a rule. It is compiled on first use, because most runs contain few kinds.
#[derive(Debug)]
struct CompiledRule {
    scope: RuleScope,
    logic: Logic,
}

#[derive(Debug)]
enum Logic {
    Declared(Assertions),
    Coded(Check),
    Flags,
}

impl Rule {
    /// Validates and compiles a rule, with its function if it is coded.
    ///
    /// # Errors
    /// The first problem in the file.
    pub fn new(
        id: &str,
        group: &str,
        file: RuleFile,
        check: Option<Check>,
    ) -> Result<Self, RuleError> {
        let rule = Self::lazy(id, group, file, check)?;
        rule.compiled()?;
        flags::validate(&rule.file.flags)?;
        assert::check_patterns(&rule.file, rule.assertions())?;
        Ok(rule)
    }

    /// Like [`Rule::new`], for a validated file, which is compiled on first use. An invalid one reports nothing.
    ///
    /// # Errors
    /// Invalid `kinds` or `needs`.
    pub fn lazy(
        id: &str,
        group: &str,
        file: RuleFile,
        check: Option<Check>,
    ) -> Result<Self, RuleError> {
        Ok(Self {
            id: id.into(),
            group: group.into(),
            is_from_input: true,
            kinds: Kinds::new(&file.kinds).map_err(|why| RuleError::at("/kinds", why))?,
            needs: Needs::new(&file.needs).map_err(|why| RuleError::at("/needs", why))?,
            check,
            compiled: OnceLock::new(),
            file,
        })
    }

    /// Marks a rule that is part of the program, so that its work is not counted.
    #[must_use]
    pub fn trusted(self) -> Self {
        Self {
            is_from_input: false,
            ..self
        }
    }

    fn compiled(&self) -> Result<&CompiledRule, RuleError> {
        let read = || CompiledRule::new(&self.id, &self.file, self.check);
        self.compiled
            .get_or_init(read)
            .as_ref()
            .map_err(Clone::clone)
    }

    fn assertions(&self) -> &[assert::Assertion] {
        match self.compiled().map(|compiled| &compiled.logic) {
            Ok(Logic::Declared(assertions)) => &assertions.all,
            _ => &[],
        }
    }

    fn params(&self) -> Params<'_> {
        Params::new(&self.file.params)
    }

    /// Adds the help of the case or rule if the violation has none, and indents its YAML like the target.
    pub fn with_help(
        &self,
        mut violation: Violation,
        subject: Option<&Subject<'_, '_>>,
    ) -> Violation {
        let case = violation.case.as_ref().and_then(|name| self.case(name));
        let help = violation
            .help
            .take()
            .or_else(|| case.and_then(|case| case.help.clone()))
            .or_else(|| self.file.help.clone());
        violation.help = match subject {
            Some(subject) => help.map(|help| subject.indented(&help)),
            None => help,
        };
        violation
    }

    /// The schemas of a declared rule, with parameters substituted. An expression counts as `true`.
    pub fn schemas(&self) -> impl Iterator<Item = &serde_json::Value> {
        self.assertions().iter().map(|assertion| &assertion.schema)
    }

    /// Whether one of its schemas needs the slower, general validator.
    #[must_use]
    pub fn is_beyond_plan(&self) -> bool {
        let mut all = self.assertions().iter();
        all.any(|assertion| matches!(assertion.beyond_plan, Some(BeyondPlan::Schema(_))))
    }

    /// Why one of its expressions cannot be evaluated on a target in its scope.
    #[must_use]
    pub fn evaluation_error(&self, subject: &Subject<'_, '_>) -> Option<String> {
        let compiled = self.compiled().ok()?;
        let applies = self.file.target == Some(subject.target())
            && compiled.scope.matches(subject, &Budget::unlimited());
        let mut assertions = self.assertions().iter().filter(|_| applies);
        assertions.find_map(|assertion| assertion.evaluation_error(subject))
    }

    /// The case with this name.
    #[must_use]
    pub fn case(&self, name: &str) -> Option<&Case> {
        self.file
            .cases
            .0
            .iter()
            .find(|(case, _)| case == name)
            .map(|(_, case)| case)
    }

    /// The severity of the violation, its case or the rule, in this order. It never exceeds the rule's.
    #[must_use]
    pub fn severity_of(&self, violation: &Violation) -> Severity {
        let case = violation.case.as_ref().and_then(|name| self.case(name));
        let severity = violation.severity.or(case.and_then(|case| case.severity));
        severity
            .unwrap_or(self.file.severity)
            .min(self.file.severity)
    }
}

impl CompiledRule {
    fn new(id: &str, file: &RuleFile, check: Option<Check>) -> Result<Self, RuleError> {
        let logic = match (check, Assertions::new(file)?) {
            (None, Some(assertions)) => Logic::Declared(assertions),
            (Some(check), None) => Logic::Coded(check),
            (None, None) if !file.flags.is_empty() => Logic::Flags,
            (None, None) => {
                let message =
                    format!("`{id}` has no `assert` and no `cel`, and no function has its name");
                return Err(RuleError::at("", message));
            }
            (Some(_), Some(_)) => {
                let message = format!("`{id}` has both an assertion and a function");
                return Err(RuleError::at("/assert", message));
            }
        };
        if matches!(logic, Logic::Declared(_)) && (file.target.is_none() || file.message.is_none())
        {
            let message = format!("`{id}` is declared and needs `target` and `message`");
            return Err(RuleError::at("", message));
        }
        let scope = RuleScope::from_rule(file)?;
        Ok(Self { scope, logic })
    }
}
