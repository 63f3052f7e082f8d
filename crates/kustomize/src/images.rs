//! The entries of `images`.

use rustc_hash::FxHashSet;
use seaworthy_base::value::path::base_name;

use super::accumulate::{Accumulation, Layer};
use super::field_spec::{FieldSpec, Visitor};
use super::select::NamePattern;
use super::{Builder, NoteKind, Result, Value};

const TAG_AND_DIGEST: &str = "(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?$";

impl<'f> Builder<'f> {
    pub(super) fn set_images(
        &mut self,
        layer: &Layer<'_>,
        entry: &Value,
        specs: &[&FieldSpec],
        set: &mut Accumulation,
    ) -> Result {
        let name = entry.get("name").unwrap_or(entry);
        // Kustomize inserts the name into a regular expression without escaping it, so `.` matches any character.
        let matcher = self.matcher(name.text(), ["^", TAG_AND_DIGEST], name)?;
        let (mut rewritten, mut others) = (FxHashSet::default(), Vec::new());
        let mut write = |builder: &mut Self, image: &mut Value| {
            builder.expect(image.is_scalar(), image, "a string")?;
            if !matches(&matcher, image.text()) {
                others.push(image.clone());
                return Ok(());
            }
            let tag = ["newTag", "digest", "tagSuffix"]
                .iter()
                .find_map(|key| entry.non_empty(key));
            let mut origin = image.origin;
            if !rewritten.contains(&origin) {
                // Most findings about an image are about its tag, so the place that wrote the tag comes first.
                origin = match entry.non_empty("newName") {
                    Some(name) if split(image.text()).0 == image.text() => {
                        builder.chain(name.origin, origin)
                    }
                    Some(name) => builder.chain(origin, name.origin),
                    None => origin,
                };
                origin = tag.map_or(origin, |tag| builder.chain(tag.origin, origin));
                rewritten.insert(origin);
            }
            image.respell(&rewrite(image.text(), entry), origin);
            builder.spend(image.text().len(), entry.origin)
        };
        for resource in &mut set.resources {
            // Kustomize makes both passes, so a `tagSuffix` is added twice to most images.
            if resource.id().kind != "CustomResourceDefinition" {
                self.visit_containers(&mut resource.value, &mut write)?;
                self.visit_specs(&mut resource.value, specs, None, &mut write)?;
            }
        }
        if rewritten.is_empty() && !set.has_gap && !layer.is_component() {
            let names = others.iter().map(|image| split(image.text()).0);
            let mut mistake = self.error(
                name.origin,
                format!("`images` entry `{}` matches no image", name.text()),
            );
            mistake = match names
                .clone()
                .find(|other| base_name(other) == base_name(name.text()) && *other != name.text())
            {
                Some(other) => mistake.help(format!(
                    "use the name that the image has at this point: `{other}`"
                )),
                None => mistake.suggest(name.text(), names),
            };
            self.note(NoteKind::UnmatchedImage, mistake);
        }
        Ok(())
    }

    /// Visits the images in all lists named `containers` or `initContainers`, at any depth.
    fn visit_containers(&mut self, value: &mut Value, visit: &mut Visitor<'_, 'f>) -> Result {
        self.spend(4, value.origin)?;
        value
            .children_mut()
            .try_for_each(|child| self.visit_containers(child, visit))?;
        for key in ["containers", "initContainers"] {
            for container in value.get_mut(key).into_iter().flat_map(Value::items_mut) {
                self.expect(
                    container.is_map() || container.is_null(),
                    container,
                    "a container",
                )?;
                container
                    .get_mut("image")
                    .map_or(Ok(()), |image| visit(self, image))?;
            }
        }
        Ok(())
    }
}

fn matches(matcher: &NamePattern, image: &str) -> bool {
    let NamePattern::Literal(name) = matcher else {
        return matcher.matches(image);
    };
    image
        .split_at_checked(name.len())
        .is_some_and(|(start, rest)| {
            let is_tag =
                |character: char| character.is_ascii_alphanumeric() || "_.{}-".contains(character);
            let rest = [":", "@sha256:"].iter().fold(rest, |rest, mark| {
                rest.strip_prefix(mark)
                    .map_or(rest, |rest| rest.trim_start_matches(is_tag))
            });
            rest.is_empty() && matcher.matches(start)
        })
}

/// Name, tag and digest. Unlike a runtime, kustomize accepts any text.
fn split(image: &str) -> (&str, &str, &str) {
    let (rest, digest) = image.split_once('@').unwrap_or((image, ""));
    let host = rest.find('/').unwrap_or(0);
    match rest[host..].split_once(':') {
        Some((path, tag)) => (&rest[..host + path.len()], tag, digest),
        None => (rest, "", digest),
    }
}

fn rewrite(image: &str, entry: &Value) -> String {
    let (name, tag, digest) = split(image);
    let (tag, digest) = match ["newTag", "digest", "tagSuffix"].map(|key| entry.text_of(key)) {
        ["", "", ""] => (tag.to_owned(), digest),
        ["", "", suffix] => (format!("{tag}{suffix}"), ""),
        // In kustomize, `newTag` alone removes the digest, and `digest` alone removes the tag.
        [tag, digest, _] => (tag.to_owned(), digest),
    };
    let mut image = entry
        .non_empty("newName")
        .map_or(name, Value::text)
        .to_owned();
    for (mark, part) in [(":", tag.as_str()), ("@", digest)] {
        if !part.is_empty() {
            image.extend([mark, part]);
        }
    }
    image
}
