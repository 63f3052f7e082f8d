//! Answers the survey's questions for one set.

mod backup;
mod delivery;
mod dependencies;
mod hosts;
mod installation;
mod monitoring;
mod registry;
mod storage;
mod workloads;

use seaworthy_base::finding::ResolvedLocation;
use seaworthy_base::span::Location;
use seaworthy_engine::{Anchor, origin_in};
use seaworthy_model::graph::Graph;
use seaworthy_model::{Object, ObjectSet, WorkloadRole, chart_name, chart_of};
use seaworthy_yaml::Node;

use super::area::{Area, Question};
use super::set_survey::{Answer, SetSurvey, SourceLine, Unchecked};
use hosts::Hosts;

/// Surveys a set. `name` describes the set, and `place` resolves its locations.
#[must_use]
pub fn collect(
    set: &ObjectSet<'_>,
    name: &str,
    place: &dyn Fn(Location) -> ResolvedLocation,
) -> SetSurvey {
    let mut notes = SurveyBuilder {
        set,
        graph: set.graph(),
        place,
        hosts: Hosts::of(set),
        set_survey: SetSurvey {
            set: name.to_owned(),
            is_complete: set.cluster.complete,
            objects: set.objects.len(),
            ..SetSurvey::default()
        },
    };
    installation::collect(&mut notes);
    monitoring::collect(&mut notes);
    backup::collect(&mut notes);
    registry::collect(&mut notes);
    delivery::collect(&mut notes);
    storage::collect(&mut notes);
    workloads::collect(&mut notes);
    unrendered(&mut notes);
    dependencies::collect(&mut notes);
    notes.set_survey
}

/// The survey of a set while it is collected.
struct SurveyBuilder<'a, 's, 't> {
    set: &'s ObjectSet<'t>,
    graph: Graph<'s, 't>,
    place: &'a dyn Fn(Location) -> ResolvedLocation,
    hosts: Hosts<'s, 't>,
    set_survey: SetSurvey,
}

impl<'t> SurveyBuilder<'_, '_, 't> {
    /// Records an answer that is located in an object.
    fn add(&mut self, question: Question, text: impl Into<String>, object: usize, node: Node<'t>) {
        let spot = self.source_line(object, Anchor::Value(node));
        self.add_at(question, text, vec![spot]);
    }

    /// Records an answer with its locations.
    fn add_at(&mut self, question: Question, text: impl Into<String>, locations: Vec<SourceLine>) {
        self.set_survey.answers.push(Answer {
            question,
            text: text.into(),
            locations,
        });
    }

    /// Records every object that has one of the roles.
    fn add_by_role(&mut self, question: Question, roles: &[WorkloadRole]) {
        for &(index, role) in self.graph.roles() {
            if roles.contains(&role) {
                let object = &self.set.objects[index];
                let text = format!("{}: {}", role.describe(), called(object));
                let name = self.graph.name_of(index).node;
                self.add(question, text, index, name);
            }
        }
    }

    /// Returns the first role of an object.
    fn role_of(&self, object: usize) -> Option<WorkloadRole> {
        let roles = self.graph.roles();
        let first = roles.partition_point(|(other, _)| *other < object);
        let role = roles.get(first).filter(|(other, _)| *other == object);
        role.map(|(_, role)| *role)
    }

    fn source_line(&self, object: usize, mark: Anchor<'_, 't>) -> SourceLine {
        self.source_line_at(origin_in(&self.set.objects[object], mark).location)
    }

    fn source_line_at(&self, location: Location) -> SourceLine {
        let place = (self.place)(location);
        SourceLine {
            path: place.path,
            line: place.start.line,
        }
    }
}

/// Describes an object, as in Deployment `shop/web`. A release includes its chart.
fn called(object: &Object<'_>) -> String {
    let mut called = format!("{} `{}`", object.kind, full_name(object));
    if let Some(chart) = chart_name(object) {
        called += &format!(" of chart `{chart}`");
    }
    called
}

/// Returns `namespace/name`.
fn full_name(object: &Object<'_>) -> String {
    match &object.namespace {
        Some(namespace) => format!("{namespace}/{}", object.name),
        None => object.name.to_string(),
    }
}

/// Records a gap for each chart that was not rendered.
fn unrendered(notes: &mut SurveyBuilder<'_, '_, '_>) {
    for (index, object) in notes.set.indexed() {
        let Some(chart) = chart_of(object) else {
            continue;
        };
        let gap = Unchecked {
            area: notes.role_of(index).map_or(Area::Workloads, area_of),
            text: format!(
                "chart `{}` of {} `{}` was not rendered; only its values were read",
                chart_name(object).unwrap_or_default(),
                object.kind,
                full_name(object)
            ),
            spot: notes.source_line(index, Anchor::Value(chart)),
        };
        notes.set_survey.gaps.push(gap);
    }
}

/// Returns the area of a role.
fn area_of(role: WorkloadRole) -> Area {
    match role {
        WorkloadRole::Registry | WorkloadRole::ImageMirror => Area::Registry,
        WorkloadRole::Vcs
        | WorkloadRole::CiServer
        | WorkloadRole::CiRunner
        | WorkloadRole::Builder
        | WorkloadRole::Gitops => Area::Delivery,
        WorkloadRole::Prometheus
        | WorkloadRole::Alertmanager
        | WorkloadRole::MetricsAgent
        | WorkloadRole::MetricsServer
        | WorkloadRole::TelemetryAgent => Area::Monitoring,
        WorkloadRole::LogCollector => Area::Debugging,
        WorkloadRole::ClusterDns | WorkloadRole::Network | WorkloadRole::KubeProxy => {
            Area::ControlPlane
        }
        WorkloadRole::Storage | WorkloadRole::ObjectStore => Area::Storage,
        WorkloadRole::Database
        | WorkloadRole::IngressController
        | WorkloadRole::LoadBalancer
        | WorkloadRole::Vpn
        | WorkloadRole::CertManager
        | WorkloadRole::SecretOperator
        | WorkloadRole::Vault
        | WorkloadRole::IdentityProvider => Area::Workloads,
    }
}
