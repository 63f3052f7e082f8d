//! `vars`: replaces `$(NAME)` by a field of an object, after all names are final.

use rustc_hash::FxHashMap;

use super::accumulate::Accumulation;
use super::resource::ResourceId;
use super::{Builder, Result, Value, field_path};

impl Builder<'_> {
    /// Binds each var to its object now, because overlays can rename the object.
    pub(super) fn declare_vars(&mut self, vars: &[Value], set: &mut Accumulation) -> Result {
        for var in vars {
            let wanted = object_of(var);
            let matches = |id: ResourceId<'_>| match wanted.namespace {
                "" => {
                    wanted
                        == ResourceId {
                            namespace: "",
                            ..id
                        }
                }
                _ => wanted.is_same(id),
            };
            if let Some(index) = self.find_one(set, wanted, var, matches)? {
                set.resources[index]
                    .vars
                    .push(var.text_of("name").to_owned());
            }
            self.add_var(var.clone(), set)?;
        }
        Ok(())
    }

    pub(super) fn add_var(&mut self, var: Value, set: &mut Accumulation) -> Result {
        let name = var.get("name").unwrap_or(&var);
        self.spend(4 * set.vars.len(), name.origin)?;
        if set
            .vars
            .iter()
            .any(|other| other.text_of("name") == name.text())
        {
            return self.fail(name, format!("var `{}` is declared twice", name.text()));
        }
        set.vars.push(var);
        Ok(())
    }

    pub(super) fn substitute_vars(&mut self, set: &mut Accumulation) -> Result {
        if set.vars.is_empty() {
            return Ok(());
        }
        let mut values = FxHashMap::default();
        for var in &set.vars {
            let name = var.text_of("name");
            let Some(resource) = set
                .resources
                .iter()
                .find(|resource| resource.vars.iter().any(|bound| bound == name))
            else {
                self.not_found(
                    set,
                    object_of(var),
                    var.at(&["objref", "name"]).unwrap_or(var),
                )?;
                continue;
            };
            let written = var
                .get("fieldref")
                .and_then(|field| field.non_empty("fieldPath"));
            let path = written.map_or("metadata.name", Value::text);
            let steps: Vec<_> = field_path::parse(path)
                .into_iter()
                .flat_map(split_index)
                .collect();
            match field_path::lookup(&resource.value, &steps) {
                Some(value) => values.extend(value.is_scalar().then(|| (name, value.clone()))),
                None => {
                    return self.fail(
                        written.unwrap_or(var),
                        format!("{} has no `{path}`", resource.id()),
                    );
                }
            }
        }
        let specs = set.configuration.table("varReference");
        for resource in &mut set.resources {
            self.visit_specs(&mut resource.value, &specs, None, &mut |builder, field| {
                field
                    .items()
                    .iter()
                    .try_for_each(|item| builder.expect(item.is_string(), item, "a string"))?;
                field
                    .children_mut()
                    .try_for_each(|child| builder.expand(child, &values))?;
                builder.expand(field, &values)
            })?;
        }
        Ok(())
    }

    /// A string that is only `$(NAME)` takes the type of the value. `$$` is `$`, and unknown names stay.
    fn expand(&mut self, field: &mut Value, values: &FxHashMap<&str, Value>) -> Result {
        if !field.is_string() || !field.text().contains('$') {
            return Ok(());
        }
        let (mut rest, mut text, mut origin) = (field.text(), String::new(), field.origin);
        while let Some((before, after)) = rest.split_once('$') {
            text.push_str(before);
            self.spend(after.len() / 16, origin)?;
            let Some((name, after)) = after
                .strip_prefix('(')
                .and_then(|inner| inner.split_once(')'))
            else {
                text.push('$');
                rest = after.strip_prefix('$').unwrap_or(after);
                continue;
            };
            rest = after;
            let Some(value) = values.get(name) else {
                text.extend(["$(", name, ")"]);
                continue;
            };
            self.spend(value.text().len(), origin)?;
            if field.text().len() == name.len() + "$()".len() {
                return self.overwrite(field, value.clone());
            }
            origin = self.chain(origin, value.origin);
            text.push_str(value.text());
        }
        *field = Value::string(text + rest, origin);
        Ok(())
    }
}

fn object_of(var: &Value) -> ResourceId<'_> {
    let Some(reference) = var.get("objref") else {
        return ResourceId::default();
    };
    let (id, ResourceId { group, version, .. }) = (
        ResourceId::from_selector(reference),
        ResourceId::of(reference),
    );
    match (group, version) {
        (_, "") => id,
        ("", _) => ResourceId { version, ..id },
        _ => ResourceId {
            group,
            version,
            ..id
        },
    }
}

/// `ports[0]` is `ports`, then `0`.
fn split_index(step: String) -> Vec<String> {
    match step
        .strip_suffix(']')
        .and_then(|step| step.rsplit_once('['))
    {
        Some((key, index)) if index.parse::<usize>().is_ok() => {
            vec![key.to_owned(), index.to_owned()]
        }
        _ => vec![step],
    }
}
