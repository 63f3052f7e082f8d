//! Makes references follow the objects that got a new name or namespace.

use rustc_hash::FxHashMap;

use super::accumulate::Accumulation;
use super::resource::{BuildResource, ResourceId};
use super::{Builder, Result, Value};

/// The identities of all objects, which stay readable while their fields change.
struct IdIndex<'a> {
    all: &'a [BuildResource],
    by_previous_name: FxHashMap<&'a str, Vec<&'a BuildResource>>,
}

/// One field spec applied to one object.
struct NameReference<'a> {
    index: &'a IdIndex<'a>,
    referrer: &'a BuildResource,
    /// The identities that the referenced object must match: from the table, and from a `roleRef`.
    targets: [ResourceId<'a>; 2],
    /// The namespaces of the service accounts in a RoleBinding.
    subject_namespaces: &'a [String],
}

impl Builder<'_> {
    pub(super) fn fix_references(&mut self, set: &mut Accumulation) -> Result {
        let all: Vec<BuildResource> = set.resources.iter_mut().map(identity).collect();
        let mut index = IdIndex {
            all: &all,
            by_previous_name: FxHashMap::default(),
        };
        for resource in &all {
            for id in resource.previous_ids() {
                let named = index.by_previous_name.entry(id.name).or_default();
                if named
                    .last()
                    .is_none_or(|last| !std::ptr::eq(*last, resource))
                {
                    named.push(resource);
                }
            }
        }
        let specs = set.configuration.table("nameReference");
        for (resource, referrer) in set.resources.iter_mut().zip(&all) {
            self.spend(specs.len(), referrer.value.origin)?;
            let subject_namespaces = &self.subject_namespaces(&resource.value)?;
            let id = referrer.original_id();
            for spec in specs.iter().filter(|spec| spec.selects(id)) {
                let role = referrer.value.get("roleRef").filter(|role| {
                    spec.path == ["roleRef", "name"] && role.entry("apiGroup").is_some()
                });
                let role = role.map(|role| ResourceId {
                    group: role.text_of("apiGroup"),
                    kind: role.text_of("kind"),
                    ..ResourceId::default()
                });
                let targets = [spec.target.id(), role.unwrap_or_default()];
                let reference = NameReference {
                    index: &index,
                    referrer,
                    targets,
                    subject_namespaces,
                };
                self.visit_path(
                    &mut resource.value,
                    &spec.path,
                    None,
                    &mut |builder, field| builder.follow(field, &reference),
                )?;
            }
        }
        Ok(())
    }

    fn subject_namespaces(&self, object: &Value) -> Result<Vec<String>> {
        let subjects = object.items_of("subjects").iter();
        let accounts = subjects.filter(|subject| {
            object.text_of("kind") == "RoleBinding" && subject.text_of("kind") == "ServiceAccount"
        });
        accounts
            .filter_map(|subject| subject.entry("namespace"))
            .map(|entry| {
                self.expect(entry.value.is_string(), &entry.value, "a string")
                    .map(|()| entry.value.text().to_owned())
            })
            .collect()
    }

    /// Updates a name, a mapping with `name` and `namespace`, or a list of them.
    fn follow(&mut self, field: &mut Value, reference: &NameReference<'_>) -> Result {
        if field.is_list() {
            return field
                .children_mut()
                .try_for_each(|item| self.follow(item, reference));
        }
        let is_map = field.is_map();
        let name = match field.entry("name") {
            Some(entry) => &entry.value,
            None if is_map => return self.fail(field, "reference has no `name`"),
            None => &*field,
        };
        let Some(named) = reference.index.by_previous_name.get(name.text()) else {
            return Ok(());
        };
        self.spend(
            40 * named.len()
                + if is_map {
                    10 * reference.index.all.len()
                } else {
                    0
                },
            name.origin,
        )?;
        let candidates = reference.candidates(
            named,
            field.entry("namespace").map(|entry| entry.value.text()),
        );
        let Some(target) = candidates.first() else {
            return Ok(());
        };
        let id = target.id();
        if candidates.iter().any(|other| {
            other.id().name != id.name || is_map && other.id().namespace != id.namespace
        }) {
            return self.fail(
                name,
                format!("`{}` can refer to more than one {}", name.text(), id.kind),
            );
        }
        if let Some(namespace) = target
            .value
            .get("metadata")
            .and_then(|metadata| metadata.non_empty("namespace"))
            && let Some(old) = field.get_or_insert("namespace", namespace.clone())
        {
            if old.text() == namespace.text() {
                old.origin = self.chain(old.origin, namespace.origin);
            } else {
                self.overwrite(old, namespace.clone())?;
            }
        }
        if let Some(name) = if is_map {
            field.get_mut("name")
        } else {
            Some(field)
        } {
            name.respell(id.name, self.chain(name.origin, target.name().origin));
        }
        self.spend(id.name.len(), target.value.origin)
    }
}

impl NameReference<'_> {
    /// Narrows down the objects that once had the name. `namespace` is the one that the reference gives.
    fn candidates<'r>(
        &self,
        named: &[&'r BuildResource],
        namespace: Option<&str>,
    ) -> Vec<&'r BuildResource> {
        let own = self.referrer.id().effective();
        let is_near = |id: ResourceId<'_>| {
            own.is_cluster_scoped()
                || id.is_cluster_scoped()
                || id.effective().namespace == own.namespace
        };
        let is_subject = |id: ResourceId<'_>| {
            self.subject_namespaces
                .iter()
                .any(|namespace| namespace == id.namespace)
        };
        let mut candidates = named.to_vec();
        candidates.retain(|resource| {
            let id = resource.id();
            self.targets
                .iter()
                .all(|target| resource.previous_ids().any(|id| target.selects(id)))
                && (is_near(id) || id.kind == "ServiceAccount" && is_subject(id))
        });
        if let Some(namespace) = namespace.filter(|_| !candidates.is_empty()) {
            let began_there = |resource: &BuildResource| {
                resource.original_id().effective().namespace == namespace
            };
            if self.index.all.iter().any(|resource| {
                began_there(resource) && (is_near(resource.id()) || is_subject(resource.id()))
            }) {
                candidates.retain(|resource| began_there(resource));
            } else {
                candidates.retain(|resource| resource.id().effective().namespace == namespace);
            }
        }
        // Kustomize narrows several candidates by their prefixes and suffixes, first leniently and then strictly.
        for allows_empty in [true, false] {
            if candidates.len() > 1 {
                candidates.retain(|resource| {
                    resource
                        .affixes
                        .iter()
                        .zip(&self.referrer.affixes)
                        .all(|(one, other)| {
                            (allows_empty || one.is_empty() == other.is_empty())
                                && (one.ends_with(other) || other.ends_with(one))
                        })
                });
            }
        }
        candidates
    }
}

/// A copy with only the fields that decide about references.
fn identity(resource: &mut BuildResource) -> BuildResource {
    let mut head = Value::map(resource.value.origin);
    for entry in ["apiVersion", "kind", "metadata", "roleRef"]
        .iter()
        .filter_map(|key| resource.value.entry(key))
    {
        head.insert(entry.clone());
    }
    let whole = std::mem::replace(&mut resource.value, head);
    let copy = resource.clone();
    resource.value = whole;
    copy
}
