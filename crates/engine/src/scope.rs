//! The conditions under which a rule or case applies.

use seaworthy_base::budget::Budget;
use seaworthy_base::value::version::Bounds;
use seaworthy_model::{Cluster, ContainerKind, Object};

use super::kinds::Kinds;
use super::matcher::SchemaMatcher;
use super::{Case, Predicate, RuleError, RuleFile, Subject, When, Workloads, predicate};

/// The conditions under which a target is checked.
#[derive(Debug)]
pub(super) struct RuleScope {
    kinds: Kinds,
    only: Vec<ContainerKind>,
    workloads: Option<Workloads>,
    unless: Vec<Predicate>,
    facts: Vec<Predicate>,
    kubernetes: Option<Bounds>,
    this: Option<SchemaMatcher>,
    pod: Option<SchemaMatcher>,
    object: Option<SchemaMatcher>,
}

impl RuleScope {
    pub(super) fn from_rule(file: &RuleFile) -> Result<Self, RuleError> {
        let scope = Self::new(
            &file.kinds,
            &file.only,
            file.workloads,
            file.when.as_ref(),
            &file.unless,
        )?;
        scope.with_versions(file.kubernetes.as_deref())
    }

    pub(super) fn from_case(case: &Case) -> Result<Self, RuleError> {
        let scope = Self::new(
            &case.kinds,
            &case.only,
            case.workloads,
            case.when.as_ref(),
            &case.unless,
        )?;
        scope.with_versions(case.kubernetes.as_deref())
    }

    fn new(
        kinds: &[String],
        only: &[ContainerKind],
        workloads: Option<Workloads>,
        when: Option<&When>,
        unless: &[Predicate],
    ) -> Result<Self, RuleError> {
        let schema = |name: &str, pick: fn(&When) -> Option<&serde_json::Value>| {
            let matcher = when.and_then(pick).map(SchemaMatcher::new).transpose();
            matcher.map_err(|why| RuleError::at(format!("/when/{name}"), why))
        };
        Ok(Self {
            kinds: Kinds::new(kinds).map_err(|why| RuleError::at("/kinds", why))?,
            only: only.to_vec(),
            workloads,
            unless: unless.to_vec(),
            facts: when.map(|when| when.facts.clone()).unwrap_or_default(),
            kubernetes: None,
            this: schema("self", |when| when.this.as_ref())?,
            pod: schema("pod", |when| when.pod.as_ref())?,
            object: schema("object", |when| when.object.as_ref())?,
        })
    }

    fn with_versions(self, bounds: Option<&str>) -> Result<Self, RuleError> {
        let kubernetes = bounds.map(str::parse).transpose();
        let kubernetes = kubernetes.map_err(|why| RuleError::at("/kubernetes", why))?;
        Ok(Self { kubernetes, ..self })
    }

    /// Whether it applies to one of the target versions.
    pub(super) fn matches_version(&self, cluster: &Cluster) -> bool {
        self.kubernetes.is_none_or(|bounds| {
            let newest = [cluster.newest()];
            let versions = if cluster.is_pinned() {
                &*cluster.versions
            } else {
                &newest
            };
            versions.iter().any(|version| bounds.hold(*version))
        })
    }

    /// Whether it applies to objects of this kind.
    pub(super) fn matches_kind(&self, object: Option<&Object<'_>>) -> bool {
        self.kinds.hold(object)
    }

    /// Whether all conditions are true. A pod schema is false outside a workload.
    pub(super) fn matches(&self, subject: &Subject<'_, '_>, budget: &Budget) -> bool {
        self.kinds.hold(subject.object.map(|(_, object)| object))
            && self.matches_target(subject, budget)
    }

    /// Like [`Self::matches`], if the kind is already known to match.
    pub(super) fn matches_target(&self, subject: &Subject<'_, '_>, budget: &Budget) -> bool {
        let matches_workload = || {
            self.workloads.is_none()
                || subject
                    .workload
                    .is_some_and(|workload| workload.is_long_running())
        };
        let is_true = |&fact: &Predicate| predicate::matches(fact, subject);
        let matches_facts = || !self.unless.iter().any(is_true) && self.facts.iter().all(is_true);
        self.matches_version(&subject.set.cluster)
            && self.matches_role(subject)
            && matches_workload()
            && matches_facts()
            && self.matches_schemas(subject, budget)
    }

    fn matches_role(&self, subject: &Subject<'_, '_>) -> bool {
        self.only.is_empty()
            || subject
                .container
                .is_some_and(|container| self.only.contains(&container.kind))
    }

    fn matches_schemas(&self, subject: &Subject<'_, '_>, budget: &Budget) -> bool {
        if self.this.is_none() && self.pod.is_none() && self.object.is_none() {
            return true;
        }
        let pod = subject.workload.map(|workload| workload.pod.spec);
        let object = subject.object.map(|(_, object)| object.root);
        let nodes = [
            (&self.this, Some(subject.node)),
            (&self.pod, pod),
            (&self.object, object),
        ];
        nodes.into_iter().all(|(schema, node)| match schema {
            Some(schema) => node.is_some_and(|node| schema.matches(node, budget)),
            None => true,
        })
    }
}
