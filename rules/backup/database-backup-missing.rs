//! Operator-managed databases without backups.

use rustc_hash::FxHashMap;
use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder, label_at_name};
use seaworthy_model::graph::may_share_namespace;
use seaworthy_model::{Object, ObjectSet, select_all};
use seaworthy_yaml::Node;

use super::coverage::BackupCoverage;
use super::table::{self, DatabaseKind};

pub(crate) fn check(context: &SetContext) {
    let databases: Vec<_> = context
        .indexed()
        .filter_map(|(index, object)| Some((index, object, table::database(object)?)))
        .filter(|(_, object, database)| !is_exempt(object, database))
        .filter(|(index, ..)| !context.graph().is_patched_at(*index))
        .collect();
    if databases.is_empty() {
        return;
    }
    let makers = BackupIndex::of(context);
    let coverage = BackupCoverage::of(context.graph());
    // Longhorn backs up every volume that is in no other group.
    let mut jobs = context
        .graph()
        .of_kind(("longhorn.io", "RecurringJob"), None);
    let longhorn = jobs.find(|(_, job)| {
        job.root.has_text("/spec/task", "backup")
            && job
                .root
                .items_at("/spec/groups")
                .any(|group| group.text() == "default")
    });
    for (index, object, database) in databases {
        let Some(violation) = evaluate(context, index, database, &makers) else {
            continue;
        };
        let namespace = object.namespace.as_deref();
        let other = coverage
            .backup_of_names(std::iter::once(&*object.name), namespace)
            .or_else(|| coverage.backup_of_namespace(namespace))
            .or(longhorn.map(|(job, _)| job).filter(|_| {
                // Longhorn's chart makes it the default class (`persistence.defaultClass`).
                object
                    .root
                    .text_at("/spec/storage/storageClass")
                    .is_none_or(|class| class.contains("longhorn"))
            }));
        match other {
            None => {}
            // A file backup of a running database offers partial protection.
            Some(other) if matches!(context.objects[other].group(), "k8up.io" | "longhorn.io") => {
                violation
                    .edit(|it| it.labels.clear())
                    .severity(Severity::Info)
                    .label(context.name_of(other), "backs up only its live files");
            }
            Some(_) => violation.cancel(),
        }
    }
}

/// Whether the database is a replica or declares an external backup.
fn is_exempt(object: &Object, database: &DatabaseKind) -> bool {
    let replica = Some(database.replica).filter(|pointer| !pointer.is_empty());
    let replica = replica.and_then(|pointer| object.root.at(pointer));
    replica.is_some_and(|node| node.as_bool() != Some(false))
        || object.annotation("seaworthy/backup").is_some()
}

/// Database backup objects, by kind and database name.
struct BackupIndex<'s, 't>(
    FxHashMap<(&'static str, String), Vec<usize>>,
    &'s ObjectSet<'t>,
);

/// Maximum number of objects to compare per name.
const MAX_ITEMS: usize = 64;

impl<'s, 't> BackupIndex<'s, 't> {
    fn of(set: &'s ObjectSet<'t>) -> Self {
        let kinds: Vec<_> = table::DATABASES
            .iter()
            .flat_map(|database| database.made_by)
            .collect();
        let mut found: FxHashMap<_, Vec<usize>> = FxHashMap::default();
        for (index, object) in set.indexed() {
            for ((group, kind), field) in &kinds {
                let is_recurring =
                    *group != "k8s.mariadb.com" || object.root.at("/spec/schedule").is_some();
                if object.is(group, kind) && is_recurring {
                    let name = object.root.text_or_empty(field);
                    found
                        .entry((*kind, name.into_owned()))
                        .or_default()
                        .push(index);
                }
            }
        }
        Self(found, set)
    }

    /// Whether the database has a backup object.
    fn has(&self, object: &Object, database: &DatabaseKind) -> bool {
        database.made_by.iter().any(|((_, kind), _)| {
            let makers = self.0.get(&(*kind, object.name.clone().into_owned()));
            let mut makers = makers.into_iter().flatten().take(MAX_ITEMS);
            makers.any(|&maker| {
                let own = self.1.objects[maker].namespace.as_deref();
                may_share_namespace(own, object.namespace.as_deref())
            })
        })
    }

    /// Returns an object of this kind that backs up another database.
    fn witness(&self, database: &DatabaseKind) -> Option<usize> {
        let kinds = || database.made_by.iter().map(|((_, kind), _)| *kind);
        let makers = self
            .0
            .iter()
            .filter(|((kind, _), _)| kinds().any(|own| own == *kind));
        makers.flat_map(|(_, makers)| makers).copied().min()
    }
}

fn evaluate<'c>(
    context: &'c SetContext,
    index: usize,
    database: &DatabaseKind,
    makers: &BackupIndex,
) -> Option<ViolationBuilder<'c>> {
    let object = &context.objects[index];
    let name = &object.name;
    let spec = object.root.get("spec")?;
    let is_there = |pointers: &[&str]| {
        let mut found = pointers
            .iter()
            .flat_map(|pointer| select_all(object.root, pointer));
        found.find(|node| node.as_bool() != Some(false) && !is_off(*node))
    };
    let switch = Some(database.enabled).filter(|pointer| !pointer.is_empty());
    let switch = switch.and_then(|pointer| object.root.at(pointer));
    if let Some(node) = switch.filter(|node| node.as_bool() == Some(false)) {
        let message = format!("database `{name}` has backups disabled");
        return Some(context.report((index, node), message).case("disabled"));
    }
    let section = is_there(database.section);
    if section.is_none() && !database.section.is_empty() {
        let field = database.section[0].split('/').nth(2).unwrap_or("backup");
        let mark = Anchor::missing(spec, field);
        // The Zalando operator can configure WAL archiving globally.
        let is_global = object.group() == "acid.zalan.do" && !context.graph().is_complete();
        return Some(
            context
                .report((index, mark), format!("database `{name}` has no backup"))
                .case("section")
                .confidence(if is_global {
                    Confidence::Possible
                } else {
                    Confidence::Certain
                })
                .info_if(is_global),
        );
    }
    let place = section.map_or(Anchor::Value(context.name_of(index).node), Anchor::Key);
    if !database.schedules.is_empty() && is_there(database.schedules).is_none() {
        let message = format!("database `{name}` has a backup target but no schedule");
        return Some(
            context
                .report((index, place), message)
                .case("schedule")
                .likely(),
        );
    }
    if database.made_by.is_empty() || makers.has(object, database) {
        return None;
    }
    let witness = makers.witness(database);
    let is_known = witness.is_some() || context.graph().is_complete();
    let label = witness.map(|other| label_at_name(context, other, "backs up another database"));
    let kind = database.made_by[0].0.1;
    let message = format!("database `{name}` has no {kind}");
    Some(
        context
            .report((index, place), message)
            .case("schedule")
            .confidence(if is_known {
                Confidence::Likely
            } else {
                Confidence::Possible
            })
            .info_if(!is_known)
            .labels(label),
    )
}

/// Whether a schedule entry is disabled.
fn is_off(node: Node) -> bool {
    node.is_false("enabled")
}
