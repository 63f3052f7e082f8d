//! Turns the changes that a rule describes into edits of the files that the user wrote.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::path::Path;

use seaworthy_base::finding::{Operation, ValueChange};
use seaworthy_base::span::{Location, OriginRole};
use seaworthy_base::value::path::base_name;
use seaworthy_engine::fix::{self, FixBudget, descend};
use seaworthy_model::ObjectSet;
use seaworthy_project::source::{SourceKind, is_kustomization, resolved};
use seaworthy_yaml::{Document, Kind, Node, Style, Tree};

use super::Input;
use super::source_map::{MappedText, SourceMap};

type FixEdits = Vec<(Location, String)>;

/// Resolves the fixes of one set.
pub(super) struct FixResolver<'a> {
    inputs: &'a [Input],
    set: &'a ObjectSet<'a>,
    map: &'a SourceMap<'a>,
    /// For each input. Files that rendered text comes from are parsed only if a fix needs them.
    origins: Vec<OnceCell<Box<Tree>>>,
    budgets: Vec<RefCell<FixBudget>>,
}

impl<'a> FixResolver<'a> {
    pub(super) fn new(inputs: &'a [Input], set: &'a ObjectSet<'a>, map: &'a SourceMap<'a>) -> Self {
        let budget =
            |input: &Input| FixBudget::for_text(input.text.as_deref().map_or(0, str::len)).into();
        Self {
            inputs,
            set,
            map,
            origins: inputs.iter().map(|_| OnceCell::new()).collect(),
            budgets: inputs.iter().map(budget).collect(),
        }
    }

    /// Returns the edits for all changes, sorted, or `None` if one cannot be made. `marked` is what the rule reported.
    pub(super) fn edits(&self, changes: &[ValueChange], marked: Location) -> Option<FixEdits> {
        let mut edits = BTreeSet::new();
        for changes in changes.chunk_by(|one, next| one.location == next.location) {
            let base = changes.first()?.location;
            edits.extend(match self.map.text(base.source) {
                Some(text) => self.at_origin(text, changes, marked)?,
                None => self.at(base, changes)?,
            });
        }
        let edits = Vec::from_iter(edits);
        let are_apart = edits.is_sorted_by(|(one, _), (next, _)| {
            one.source != next.source || one.span.end <= next.span.start
        });
        (are_apart && !edits.is_empty()).then_some(edits)
    }

    /// Whether a location is in a manifest, a kustomization, a template or values.
    ///
    /// A pull request can list any file as values or as a patch, or link to it. So only built-in rules edit such files whatever
    /// their names, and none edits hidden ones, such as workflows.
    pub(super) fn is_editable(&self, at: Location, is_built_in: bool) -> bool {
        let is_manifest = |root: Node<'_>| {
            let keys = ["apiVersion", "kind", "metadata"];
            keys.iter().filter(|key| root.get(key).is_some()).count() > 1
        };
        if self
            .document(at)
            .and_then(|document| document.root())
            .is_some_and(is_manifest)
        {
            return true;
        }
        let input = &self.inputs[self.map.shared(at).source.0 as usize];
        let target = self
            .map
            .rendered
            .project
            .path_of(&resolved(Path::new(&*input.path)));
        let path = target.as_deref().unwrap_or(&input.path);
        let is_used = !matches!(
            input.kind,
            SourceKind::Manifest | SourceKind::Consumed | SourceKind::Configuration
        );
        let is_hidden = path
            .split('/')
            .any(|name| name.starts_with('.') && name != "..");
        let is_template = path.split('/').any(|name| name == "templates");
        let is_values = base_name(path).starts_with("values");
        is_kustomization(Path::new(path))
            || is_used && (is_values || is_template || is_built_in && !is_hidden)
    }

    /// Makes the changes with pointers that start at `base`.
    fn at(&self, base: Location, changes: &[ValueChange]) -> Option<FixEdits> {
        let budget = &mut self.budgets[self.map.shared(base).source.0 as usize].borrow_mut();
        let edits = fix::edits(self.document(base)?, base.span, changes, budget)?;
        Some(
            edits
                .into_iter()
                .map(|(span, text)| (Location { span, ..base }, text))
                .collect(),
        )
    }

    /// Makes changes of rendered text in the file that wrote the marked field last.
    fn at_origin(
        &self,
        text: &MappedText<'_>,
        changes: &[ValueChange],
        marked: Location,
    ) -> Option<FixEdits> {
        let base = changes.first()?.location;
        let below_base = |at: Location| -> Option<Vec<_>> {
            let nodes = descend(self.document(base)?.root()?, at.span)
                .skip_while(|node| node.span() != base.span);
            Some(nodes.collect())
                .filter(|nodes: &Vec<_>| at.source == base.source && !nodes.is_empty())
        };
        let rendered = below_base(marked).or_else(|| below_base(base))?;
        let field = *rendered.last()?;
        let key = field
            .key()
            .filter(|key| field.kind() != Kind::Scalar || key.span().contains(marked.span));
        let links = text.links(key.unwrap_or(field).span());
        let is_migration = changes.last()?.pointer == "/apiVersion";
        let link = links
            .iter()
            .find(|link| !is_migration || link.role != OriginRole::Patch)?;
        let is_copied = || {
            links
                .iter()
                .any(|link| text.text_at(link.location).contains("toYaml"))
        };
        match link.role {
            _ if text.is_downloaded(link.location) => return None,
            OriginRole::Template => {
                return self
                    .in_copied_text(text, changes)
                    .filter(|edits| !is_migration || !self.chooses_version(edits));
            }
            OriginRole::Manifest | OriginRole::Patch => {}
            OriginRole::Value if is_copied() => {}
            _ => return None,
        }

        let written: Vec<_> =
            descend(self.document(link.location)?.root()?, link.location.span).collect();
        let origin = *written.last()?;
        if origin.style() == Style::Literal && origin.text() != field.text() {
            // A patch or values inside a string.
            return self.in_copied_text(text, changes);
        }
        let written = &written[written.len().checked_sub(rendered.len())?..];
        // A JSON patch has its value under another key.
        let keeps_key = |change: &ValueChange| {
            !change.pointer.is_empty()
                || matches!(change.operation, Operation::Set(_) | Operation::Write(_))
        };
        let mut pairs = written
            .iter()
            .zip(&rendered)
            .skip(changes.iter().all(keeps_key).into());
        let is_same_value = origin.kind() == field.kind()
            && (key.is_some()
                || origin.text() == field.text() && origin.is_str() == field.is_str());
        if !is_same_value || !pairs.all(|(one, other)| one.key_text() == other.key_text()) {
            return None;
        }
        let mut edits = self.at(
            Location {
                span: written.first()?.span(),
                ..link.location
            },
            changes,
        )?;
        if is_migration {
            let in_patches = self.in_patches(text, *rendered.first()?, changes, &edits)?;
            edits.extend(in_patches);
        }
        Some(edits)
    }

    /// A patch finds its object by `apiVersion`, so it must follow. `None` if the fields of a patched object change.
    fn in_patches(
        &self,
        text: &MappedText<'_>,
        object: Node<'_>,
        changes: &[ValueChange],
        in_base: &FixEdits,
    ) -> Option<FixEdits> {
        let origins = &text.rendering.output.origins;
        let all = origins
            .overlapping(object.span())
            .flat_map(|(_, id)| origins.chain(id));
        let patches = all
            .filter(|origin| origin.role == OriginRole::Patch)
            .map(|origin| text.locate(origin.location));
        let mut roots: Vec<_> = patches
            .filter_map(|at| Some((at.source, self.document(at)?.root()?)))
            .collect();
        if !(roots.is_empty()
            || self.is_one_word(in_base)
                && self.is_one_word(&self.at(changes.first()?.location, changes)?))
        {
            return None;
        }
        roots.retain(|(_, root)| {
            ["apiVersion", "kind"]
                .iter()
                .all(|key| root.get(key).map(Node::text) == object.get(key).map(Node::text))
        });
        let roots: BTreeSet<_> = roots
            .into_iter()
            .map(|(source, root)| Location {
                source,
                span: root.span(),
            })
            .collect();
        let edits: Option<Vec<_>> = roots
            .into_iter()
            .map(|root| self.at(root, changes))
            .collect();
        Some(edits?.concat())
    }

    /// Replaces one key or value in text that cannot be parsed, but was copied to the output byte for byte.
    fn in_copied_text(&self, text: &MappedText<'_>, changes: &[ValueChange]) -> Option<FixEdits> {
        let edits = self.at(changes.first()?.location, changes);
        let (at, new) = edits.filter(|edits| self.is_one_word(edits))?.pop()?;
        Some(vec![(text.copied_from(at.span)?, new)])
    }

    fn is_one_word(&self, edits: &FixEdits) -> bool {
        let is_word = |text: &str| !text.is_empty() && !text.contains(char::is_whitespace);
        matches!(&edits[..], [(at, new)] if is_word(new) && self.text(*at).get(at.span.range()).is_some_and(is_word))
    }

    /// Returns whether a template might have the old API version on purpose, for old clusters.
    fn chooses_version(&self, edits: &FixEdits) -> bool {
        edits.iter().any(|(at, new)| {
            let template = self.text(*at);
            template.contains("Capabilities") || template.split_whitespace().any(|word| word == new)
        })
    }

    fn text(&self, at: Location) -> &str {
        self.inputs[self.map.shared(at).source.0 as usize]
            .text
            .as_deref()
            .unwrap_or_default()
    }

    fn document(&self, at: Location) -> Option<Document<'_>> {
        let input = &self.inputs[self.map.shared(at).source.0 as usize];
        if input.kind != SourceKind::Origin {
            return document_at(self.set, at);
        }
        let tree = self.origins[self.map.shared(at).source.0 as usize].get_or_init(|| {
            let mut tree = Box::<Tree>::default();
            tree.parse(self.text(at), input.syntax);
            tree
        });
        tree.documents()
            .find(|document| document.span().contains(at.span))
    }
}

/// Returns the document of a set that contains a location.
pub(super) fn document_at<'t>(
    set: &ObjectSet<'t>,
    Location { source, span }: Location,
) -> Option<Document<'t>> {
    let after = set.documents.partition_point(|(other, document)| {
        (*other, document.span().start) <= (source, span.start)
    });
    let (other, document) = set.documents.get(after.checked_sub(1)?)?;
    (*other == source && document.span().contains(span)).then_some(*document)
}
