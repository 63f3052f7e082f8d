//! Maps locations in rendered text to the characters that the user can edit.

use rustc_hash::FxHashMap;
use seaworthy_base::files::is_download;
use seaworthy_base::finding::{Label, RuleClass, Violation};
use seaworthy_base::span::{Location, OriginId, OriginRole, SourceId, Span, narrow};
use seaworthy_model::ObjectSet;
use seaworthy_project::render::Rendering;
use seaworthy_yaml::Node;

use super::Input;
use super::rendered::{RenderedProject, SetRendering};

/// The origins of the rendered texts of one set. All locations refer to the inputs of that set.
pub(super) struct SourceMap<'a> {
    pub(super) rendered: &'a RenderedProject<'a>,
    /// Sorted by source.
    pub(super) texts: Vec<MappedText<'a>>,
}

/// A rendered text among the inputs. The files of its origins follow it.
pub(super) struct MappedText<'a> {
    pub(super) source: SourceId,
    pub(super) part: &'a SetRendering,
    pub(super) rendering: &'a Rendering,
    inputs: &'a [Input],
    /// For each of its files, the input that has the text.
    holders: Vec<SourceId>,
}

/// One of the places that a piece of rendered text came from.
#[derive(Clone, Copy)]
pub(super) struct OriginLink {
    pub(super) location: Location,
    pub(super) role: OriginRole,
}

impl<'a> SourceMap<'a> {
    /// `first` is the index of the input of the first part.
    pub(super) fn new(
        rendered: &'a RenderedProject<'a>,
        parts: &'a [SetRendering],
        inputs: &'a [Input],
        mut first: usize,
    ) -> Self {
        let mut known = FxHashMap::default();
        let texts = parts.iter().map(|part| {
            let (source, rendering) = (SourceId(first as u32), &*part.unit.rendering);
            first += 1 + rendering.output.files.len();
            let files = rendering.output.files.iter().zip(source.0 + 1..);
            MappedText {
                source,
                holders: files
                    .map(|(path, own)| *known.entry(path).or_insert(SourceId(own)))
                    .collect(),
                part,
                rendering,
                inputs,
            }
        });
        Self {
            rendered,
            texts: texts.collect(),
        }
    }

    /// The rendered text that an input is, or is an origin of.
    pub(super) fn owner(&self, source: SourceId) -> Option<&MappedText<'a>> {
        self.texts.get(
            self.texts
                .partition_point(|text| text.source <= source)
                .checked_sub(1)?,
        )
    }

    pub(super) fn text(&self, source: SourceId) -> Option<&MappedText<'a>> {
        self.owner(source).filter(|text| text.source == source)
    }

    /// Whether Flux or Argo CD deploys the rendering that an input belongs to.
    pub(super) fn is_deployed(&self, source: SourceId) -> bool {
        self.owner(source)
            .is_some_and(|text| text.part.unit.owner.is_some())
    }

    /// The same location in the input that has the text of its file. Several renderings share that input.
    pub(super) fn shared(&self, location: Location) -> Location {
        self.owner(location.source)
            .map_or(location, |text| text.shared(location))
    }

    /// Returns where a location was written. A location in a file is returned unchanged.
    pub(super) fn resolve(&self, location: Location) -> Location {
        let Some(text) = self.text(location.source) else {
            return location;
        };
        let links = text.links(location.span);
        let link = links
            .iter()
            .find(|link| !text.is_downloaded(link.location))
            .or(links.first());
        link.map_or_else(|| text.anchor(), |link| link.location)
    }

    /// Every piece of a file that is part of a rendered value, or that the value replaced.
    pub(super) fn pieces(&self, location: Location) -> Vec<Location> {
        let Some(text) = self.text(location.source) else {
            return Vec::new();
        };
        let ranges = text.rendering.output.origins.overlapping(location.span);
        let links = ranges.flat_map(|range| {
            let origins = &text.rendering.output.origins;
            let parts = origins
                .parts(range.1)
                .flat_map(|part| origins.chain(part.origin));
            let parts = parts.map(|origin| OriginLink {
                location: text.locate(origin.location),
                role: origin.role,
            });
            text.chain(range, location.span).into_iter().chain(parts)
        });
        let is_action = |link: &OriginLink| {
            let before = text.text_at(Location {
                span: Span {
                    start: 0,
                    end: link.location.span.start,
                },
                ..link.location
            });
            link.role == OriginRole::Placeholder
                || link.role == OriginRole::Template
                    && before.trim_end_matches([' ', '-']).ends_with("{{")
        };
        links
            .filter(|link| !is_action(link))
            .map(|link| link.location)
            .collect()
    }

    /// Whether the user has excluded the file of a resolved location.
    pub(super) fn is_excluded(&self, location: Location) -> bool {
        let path = self
            .owner(location.source)
            .and_then(|text| text.path(location));
        path.is_some_and(|path| {
            self.rendered.file(path).is_none() && self.rendered.project.is_excluded(path)
        })
    }

    /// Moves a violation to the place to edit. Returns all locations at which a comment can suppress it.
    ///
    /// `is_about_name` says that a marked name is wrong itself, and does not stand for its object or container.
    pub(super) fn relocate(
        &self,
        set: &ObjectSet<'_>,
        violation: &mut Violation,
        is_about_name: bool,
        class: Option<RuleClass>,
    ) -> Vec<Location> {
        let mut covered = vec![violation.location];
        let Some(text) = self.owner(violation.location.source) else {
            return covered;
        };
        let mut links = vec![OriginLink {
            location: violation.location,
            role: OriginRole::Template,
        }];
        if violation.location.source == text.source {
            links = text.links(violation.location.span);
            covered.extend(links.iter().map(|link| link.location));
            let object = violation
                .object
                .map(|index| &set.objects[index])
                .filter(|object| object.source == text.source);
            // For comments that cover the whole object or file in the base.
            let metadata = object
                .and_then(|object| object.root.get("metadata"))
                .and_then(Node::key);
            covered.extend(
                metadata
                    .into_iter()
                    .flat_map(|key| text.links(key.span()))
                    .map(|link| link.location),
            );
            if let Some(link) = object.and_then(|object| text.removal(object.root, violation)) {
                links.drain(..links.len().saturating_sub(1));
                links.insert(0, link);
            } else if let Some(link) = text
                .named_item(violation.location.span, &links)
                .filter(|_| !is_about_name)
            {
                links = vec![link];
            }
        }
        if text
            .rendering
            .chart
            .as_ref()
            .is_some_and(|chart| chart.branch.is_some())
        {
            // The values are not the user's, so the template is the place to edit.
            links.sort_by_key(|link| link.role != OriginRole::Template);
        }
        let editable = links.iter().find(|link| !text.is_downloaded(link.location));
        let dependency = || {
            text.dependency_entry(links.last()?.location)
                .filter(|entry| !text.is_downloaded(*entry))
        };
        violation.location = editable
            .map(|link| link.location)
            .or_else(dependency)
            .unwrap_or_else(|| text.anchor());
        if let Some(other) = links
            .iter()
            .find(|link| link.location.source != violation.location.source)
        {
            violation.labels.push(Label {
                location: other.location,
                message: label(other.role).to_owned(),
            });
        }
        if text
            .rendering
            .retyped
            .iter()
            .any(|at| text.locate(*at) == violation.location)
            && class == Some(RuleClass::Value)
        {
            violation.help = Some(
                "Flux drops these quotes; put them into the variable instead: `PORT: '\"8080\"'`"
                    .to_owned(),
            );
        }
        covered.push(violation.location);
        covered.into_iter().map(|at| text.shared(at)).collect()
    }
}

impl<'a> MappedText<'a> {
    /// Translates a location of the rendering into one of the set.
    pub(super) fn locate(&self, location: Location) -> Location {
        Location {
            source: SourceId(self.source.0 + 1 + location.source.0),
            ..location
        }
    }

    fn shared(&self, location: Location) -> Location {
        let file = location.source.0.checked_sub(self.source.0 + 1);
        let holder = file.and_then(|file| self.holders.get(file as usize));
        holder.map_or(location, |&source| Location { source, ..location })
    }

    pub(super) fn anchor(&self) -> Location {
        self.locate(self.rendering.anchor.unwrap_or_default())
    }

    /// The file in which an object was written; for one from a downloaded chart, the file of the release.
    pub(super) fn file_of(&self, root: Node<'_>) -> SourceId {
        let origin = self
            .rendering
            .output
            .first_written(root.get("kind").unwrap_or(root).span());
        origin
            .map(|origin| self.locate(origin))
            .filter(|at| !self.is_downloaded(*at))
            .unwrap_or_else(|| self.anchor())
            .source
    }

    /// The whole text of the file that contains a location.
    pub(super) fn file(&self, location: Location) -> &'a str {
        let text = self.inputs[self.shared(location).source.0 as usize]
            .text
            .as_deref();
        text.unwrap_or_default()
    }

    pub(super) fn text_at(&self, location: Location) -> &'a str {
        self.file(location)
            .get(location.span.range())
            .unwrap_or_default()
    }

    /// The path in the project of the file that contains a location.
    pub(super) fn path(&self, location: Location) -> Option<&str> {
        Some(
            self.rendering
                .output
                .files
                .get(location.source.0.checked_sub(self.source.0 + 1)? as usize)?,
        )
    }

    /// Whether a location is in a chart that others maintain. An archive that is checked by itself does not count.
    pub(super) fn is_downloaded(&self, location: Location) -> bool {
        let depth = |location| {
            self.path(location)
                .map(|path| path.matches(".tgz/").count() + usize::from(is_download(path)))
        };
        let own = if self.part.unit.owner.is_none() {
            depth(self.anchor())
        } else {
            None
        };
        depth(location) > own.or(Some(0)) || self.dependency_entry(location).is_some()
    }

    /// Whether a location of the rendering is in a file that was copied from elsewhere.
    pub(super) fn is_vendored(&self, location: Location) -> bool {
        let input = &self.inputs[self.locate(location).source.0 as usize];
        input.purpose.purpose == seaworthy_base::finding::Purpose::Vendored
    }

    /// The entry in `Chart.yaml` of the dependency that contains a location.
    pub(super) fn dependency_entry(&self, location: Location) -> Option<Location> {
        let (path, chart) = (self.path(location)?, self.rendering.chart.as_ref()?);
        chart
            .vendored
            .iter()
            .find(|(prefix, _)| path.starts_with(prefix))
            .map(|(_, entry)| self.locate(*entry))
    }

    fn output(&self, span: Span) -> &str {
        self.rendering
            .output
            .text
            .get(span.range())
            .unwrap_or_default()
    }

    /// The places that a span came from, the last writer first.
    ///
    /// If it has several parts, values count before templates, and the last value wins: the tag of `repository:tag`.
    pub(super) fn links(&self, span: Span) -> Vec<OriginLink> {
        let span = span.first_line(&self.rendering.output.text);
        let chains = self
            .rendering
            .output
            .origins
            .overlapping(span)
            .map(|range| self.chain(range, span));
        // The user's values count before the defaults of the chart, and those before a downloaded chart.
        let rank = |chain: &[OriginLink]| {
            let value = chain
                .first()
                .filter(|link| link.role == OriginRole::Value)?
                .location;
            let is_default = self.path(value).is_some_and(|path| {
                matches!(path.rsplit('/').next(), Some("values.yaml" | "Chart.yaml"))
            });
            Some((!self.is_downloaded(value), !is_default))
        };
        chains
            .reduce(|best, next| {
                if rank(&next).is_some() && rank(&next) >= rank(&best) {
                    next
                } else {
                    best
                }
            })
            .unwrap_or_default()
    }

    fn chain(&self, (range, id): (Span, OriginId), span: Span) -> Vec<OriginLink> {
        let inner = Span {
            start: span.start.saturating_sub(range.start),
            end: span.end.min(range.end).saturating_sub(range.start),
        };
        let links = self.rendering.output.origins.chain(id).map(|origin| {
            let mut location = self.locate(origin.location);
            // A template can repeat a short text thousands of times, and each finding would search all of them.
            let is_searched = range.len() <= 16 * location.span.len().max(256);
            if !span.contains(range)
                && is_searched
                && let Some(found) = narrow(self.output(range), inner, self.text_at(location))
            {
                location.span = found.after(location.span.start);
            }
            OriginLink {
                location,
                role: origin.role,
            }
        });
        links.collect()
    }

    /// Whether a span of the output has a stand-in for a random, dated or missing value.
    pub(super) fn is_placeholder(&self, span: Span) -> bool {
        let origins = &self.rendering.output.origins;
        let mut all = origins.within(span).flat_map(|(_, id)| origins.chain(id));
        all.any(|origin| origin.role == OriginRole::Placeholder)
    }

    pub(super) fn copied_from(&self, span: Span) -> Option<Location> {
        let origins = &self.rendering.output.origins;
        let (range, id) = origins
            .overlapping(span)
            .next()
            .filter(|(range, _)| range.contains(span))?;
        let origin = origins.chain(id).next()?;
        let is_copy = matches!(
            origin.role,
            OriginRole::Manifest | OriginRole::Patch | OriginRole::Template
        ) && self.text_at(self.locate(origin.location)) == self.output(range);
        Some(self.chain((range, id), span).first()?.location)
            .filter(|at| is_copy && !self.is_downloaded(*at))
    }

    /// The patch that removed a missing field.
    fn removal(&self, root: Node<'_>, violation: &Violation) -> Option<OriginLink> {
        let field = violation
            .missing
            .as_ref()
            .filter(|_| !self.rendering.removals.is_empty())?;
        let parent = root
            .at(&seaworthy_model::pointer_to(root, violation.node?))?
            .span();
        // The innermost mapping that contains the parent is the parent itself, but their spans differ in blanks.
        let is_parent = |span: Span| {
            span.start <= parent.start
                && self
                    .output(Span {
                        end: parent.start,
                        ..span
                    })
                    .trim_matches([' ', '-', '\n'])
                    .is_empty()
        };
        let removal = self
            .rendering
            .removals
            .iter()
            .find(|removal| removal.key == *field && is_parent(removal.parent))?;
        Some(OriginLink {
            location: self.locate(removal.location),
            role: OriginRole::Patch,
        })
    }

    /// Finds the definition of the object or container whose `name` is at this span. Prefixes, helpers and values only name it.
    fn named_item(&self, span: Span, links: &[OriginLink]) -> Option<OriginLink> {
        let before = self
            .output(Span {
                start: 0,
                end: span.start,
            })
            .trim_end()
            .strip_suffix(" name:")?;
        let keys = self.links(Span::new(before.len() + 1, before.len() + " name".len()));
        let key = *keys
            .iter()
            .rfind(|link| link.role == OriginRole::Manifest)
            .or(keys.first())?;
        let follows_key = |link: &&OriginLink| {
            link.location.source == key.location.source
                && link.location.span.start.wrapping_sub(key.location.span.end) < 8
        };
        let in_manifest = links.iter().rfind(|link| link.role == OriginRole::Manifest);
        Some(
            *links
                .iter()
                .find(follows_key)
                .or(in_manifest)
                .unwrap_or(&key),
        )
    }
}

fn label(role: OriginRole) -> &'static str {
    match role {
        OriginRole::Template | OriginRole::Placeholder => "rendered here",
        OriginRole::Value => "value set here",
        OriginRole::Manifest | OriginRole::Generator => "first written here",
        OriginRole::Patch | OriginRole::Option => "changed here earlier",
    }
}
