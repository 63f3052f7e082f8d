//! Builds the dependency graph of a set.

mod edges;

use rustc_hash::FxHashMap;
use seaworthy_engine::Anchor;
use seaworthy_model::WorkloadRole;

use super::registry::host_of_image;
use super::{SurveyBuilder, full_name};
use crate::survey::set_survey::{NeedReason, PartDependency, PlatformPart, SourceLine};

pub(super) fn collect(notes: &mut SurveyBuilder<'_, '_, '_>) {
    let mut map = GraphBuilder::default();
    for workload in notes.set.workloads() {
        map.object(notes, workload.index);
    }
    for &(index, _) in notes.graph.roles() {
        map.object(notes, index);
    }
    edges::images(notes, &mut map);
    edges::storage(notes, &mut map);
    edges::configuration(notes, &mut map);
    edges::routes(notes, &mut map);
    edges::sources(notes, &mut map);
    edges::classes(notes, &mut map);
    notes.set_survey.parts = map.parts;
    notes.set_survey.needs = map.needs;
}

/// The graph under construction.
#[derive(Default)]
struct GraphBuilder {
    parts: Vec<PlatformPart>,
    needs: Vec<PartDependency>,
    /// Parts by object index.
    objects: FxHashMap<usize, usize>,
    /// Parts that are not objects of the set, such as hosts and classes, by name.
    others: FxHashMap<(&'static str, String), usize>,
}

impl GraphBuilder {
    /// Returns the part for an object.
    fn object(&mut self, notes: &SurveyBuilder<'_, '_, '_>, index: usize) -> usize {
        if let Some(&part) = self.objects.get(&index) {
            return part;
        }
        let object = &notes.set.objects[index];
        let part = PlatformPart {
            kind: object.kind.to_string(),
            name: full_name(object),
            role: notes.role_of(index).map(WorkloadRole::describe),
            spot: notes.source_line(index, Anchor::Value(notes.graph.name_of(index).node)),
        };
        self.parts.push(part);
        self.objects.insert(index, self.parts.len() - 1);
        self.parts.len() - 1
    }

    /// Returns the part for something that is not an object of the set.
    fn other(&mut self, kind: &'static str, name: String, spot: &SourceLine) -> usize {
        let parts = &mut self.parts;
        let key = (kind, name.clone());
        *self.others.entry(key).or_insert_with(|| {
            parts.push(PlatformPart {
                kind: kind.to_owned(),
                name,
                role: None,
                spot: spot.clone(),
            });
            parts.len() - 1
        })
    }

    fn need(&mut self, from: usize, to: usize, reason: NeedReason, spot: SourceLine) {
        if from != to {
            self.needs.push(PartDependency {
                from,
                to,
                reason,
                spot,
            });
        }
    }
}

/// Returns the only object with a role; `None` if there are several.
fn only(notes: &SurveyBuilder<'_, '_, '_>, role: WorkloadRole) -> Option<usize> {
    let mut players = notes.graph.with_role(role);
    let first = players.next()?;
    players.next().is_none().then_some(first)
}
