//! What a rule is: how it is written, what it looks at, how it decides.

mod anchor;
mod assert;
mod collector;
mod condition;
mod context;
mod diagnostic;
pub mod embedded;
pub mod engine;
pub mod example;
mod file;
mod fix;
mod flags;
mod kinds;
mod matcher;
mod message;
mod needs;
mod own;
mod params;
mod peer_id;
mod place;
mod plan;
mod predicate;
mod read;
mod scope;
mod subject;

use std::sync::{Arc, OnceLock};

pub use anchor::Anchor;
pub use collector::{RuleViolation, ViolationFilter};
pub use context::{
    Check, ContainerContext, DocumentContext, ObjectContext, SetContext, WorkloadContext,
};
pub use diagnostic::{Diagnostic, OptionalText};
pub use file::{
    Case, Cases, Default, Example, Examples, Folder, Predicate, RuleFile, Target, When, Workloads,
};
pub use own::OwnRule;
pub use params::Params;
pub use peer_id::{canonical_peer_id, has_peer_id};
pub use place::{
    Place, SetPlace, Site, label_at_name, label_in, label_of, origin_in, violation_at,
};
pub use read::{At, Fault};
pub use subject::{Subject, for_each_subject};

use crate::finding::{Severity, Violation};
use assert::{Assertions, BeyondPlan};
use kinds::Kinds;
use needs::Needs;
use scope::Scope;

/// A rule: what it is called, what it says, how it decides.
#[derive(Debug)]
pub struct Rule {
    /// The name of its file.
    pub id: Arc<str>,
    /// The name of its file's folder.
    pub group: Arc<str>,
    /// What its author wrote, without the page.
    pub file: RuleFile,
    kinds: Kinds,
    needs: Needs,
    check: Option<Check>,
    judging: OnceLock<Result<CompiledRule, Fault>>,
}

/// Where a rule applies and how it decides. Made when the first object that it may mean is met: most runs meet few kinds.
#[derive(Debug)]
struct CompiledRule {
    scope: Scope,
    logic: Logic,
}

#[derive(Debug)]
enum Logic {
    Declared(Assertions),
    Coded(Check),
    Flags,
}

impl Rule {
    /// Makes a rule of its file, and of its function if it has one.
    ///
    /// # Errors
    /// What is wrong with the file, in words for its author.
    pub fn new(id: &str, group: &str, file: RuleFile, check: Option<Check>) -> Result<Self, Fault> {
        let rule = Self::unread(id, group, file, check)?;
        rule.judging()?;
        flags::validate(&rule.file.flags)?;
        assert::check_patterns(&rule.file, rule.assertions())?;
        Ok(rule)
    }

    /// As [`Rule::new`], for a file that is known to be right: what is wrong with it would make it say nothing.
    ///
    /// # Errors
    /// What is wrong with its `kinds`.
    pub fn unread(
        id: &str,
        group: &str,
        file: RuleFile,
        check: Option<Check>,
    ) -> Result<Self, Fault> {
        Ok(Self {
            id: id.into(),
            group: group.into(),
            kinds: Kinds::new(&file.kinds).map_err(|why| Fault::at("/kinds", why))?,
            needs: Needs::new(&file.needs).map_err(|why| Fault::at("/needs", why))?,
            check,
            judging: OnceLock::new(),
            file,
        })
    }

    fn judging(&self) -> Result<&CompiledRule, Fault> {
        let read = || CompiledRule::new(&self.id, &self.file, self.check);
        self.judging
            .get_or_init(read)
            .as_ref()
            .map_err(Clone::clone)
    }

    fn assertions(&self) -> &[assert::Assertion] {
        match self.judging().map(|judging| &judging.logic) {
            Ok(Logic::Declared(assertions)) => &assertions.all,
            _ => &[],
        }
    }

    /// What the user may set of it.
    fn params(&self) -> Params<'_> {
        Params::new(&self.file.params)
    }

    /// The violation with its case's help, or the rule's, where it brings none of its own; YAML indented as the target is.
    pub(crate) fn with_help(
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

    /// The schemas of a declared rule, parameters put in; of an expression, one that anything satisfies.
    pub fn schemas(&self) -> impl Iterator<Item = &serde_json::Value> {
        self.assertions().iter().map(|assertion| &assertion.schema)
    }

    /// Whether a schema of it is more than a plan can express, so that each target is judged by the general engine.
    #[must_use]
    pub fn is_beyond_plan(&self) -> bool {
        let mut all = self.assertions().iter();
        all.any(|assertion| matches!(assertion.beyond_plan, Some(BeyondPlan::Schema(_))))
    }

    /// Why an expression of the rule says nothing of a target that the rule is about.
    #[must_use]
    pub fn trouble(&self, subject: &Subject<'_, '_>) -> Option<String> {
        let judging = self.judging().ok()?;
        let is_meant = self.file.target == Some(subject.target()) && judging.scope.holds(subject);
        let mut assertions = self.assertions().iter().filter(|_| is_meant);
        assertions.find_map(|assertion| assertion.trouble(subject))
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

    /// How bad a violation of it is: its own severity, else its case's, else the rule's; never above the rule's.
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
    fn new(id: &str, file: &RuleFile, check: Option<Check>) -> Result<Self, Fault> {
        let logic = match (check, Assertions::new(file)?) {
            (None, Some(assertions)) => Logic::Declared(assertions),
            (Some(check), None) => Logic::Coded(check),
            (None, None) if !file.flags.is_empty() => Logic::Flags,
            (None, None) => {
                let message =
                    format!("`{id}` has no `assert` and no `cel`, and no function has its name");
                return Err(Fault::at("", message));
            }
            (Some(_), Some(_)) => {
                let message = format!("`{id}` is declared and has a function, too");
                return Err(Fault::at("/assert", message));
            }
        };
        if matches!(logic, Logic::Declared(_)) && (file.target.is_none() || file.message.is_none())
        {
            let message = format!("`{id}` is declared and needs `target` and `message`");
            return Err(Fault::at("", message));
        }
        let scope = Scope::of_rule(file)?;
        Ok(Self { scope, logic })
    }
}

impl file::Preview {
    /// Whether this program is older than the release that ends the preview.
    #[must_use]
    pub fn is_active(&self) -> bool {
        let numbers = |version: &str| {
            version
                .split('.')
                .take(2)
                .map(|part| part.parse().ok())
                .collect::<Vec<Option<u32>>>()
        };
        numbers(env!("CARGO_PKG_VERSION")) < numbers(&self.until)
    }
}
