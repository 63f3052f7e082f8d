//! What a kustomization that cannot be built would have changed in its files. Findings about those fields have no proof.

use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::{Concern, Violation};
use seaworthy_base::value::path::join;
use seaworthy_model::{Object, pointer_to};
use seaworthy_project::source::{Project, SourceKind, resolved};
use seaworthy_yaml::{Node, Tree};

use super::Input;

/// The patches, images, replicas and replacements of the kustomizations of a set.
#[derive(Default)]
pub(super) struct PendingChanges(Vec<PendingChange>);

struct PendingChange {
    /// Of the objects that it changes; `None` matches all.
    kind: Option<String>,
    name: Option<String>,
    /// A text that has the names of the fields that it changes; `None` if they are not known.
    fields: Option<String>,
    /// Whether it is a patch, which can also make the other fields of its objects valid.
    is_patch: bool,
}

/// Beyond this number, every field counts as changed. It bounds the work on hostile input.
const MAX_CHANGES: usize = 256;

const ANYTHING: PendingChange = PendingChange {
    kind: None,
    name: None,
    fields: None,
    is_patch: true,
};

impl PendingChanges {
    pub(super) fn of(inputs: &[Input], project: &Project) -> Self {
        let mut changes = Self::default();
        for input in inputs
            .iter()
            .filter(|input| input.kind == SourceKind::Kustomization)
        {
            let tree = Tree::from_yaml(input.text.as_deref().unwrap_or_default());
            let file = project
                .path_of(&resolved(input.path.as_ref().as_ref()))
                .unwrap_or_default();
            let directory = file.rsplit_once('/').map_or("", |(directory, _)| directory);
            let read = |path: &str| project.text(&join(directory, path)?);
            for field in tree.root().into_iter().flat_map(Node::entries) {
                for item in field.items() {
                    changes.add(&field.key_text().unwrap_or_default(), item, &read);
                    if changes.0.len() > MAX_CHANGES {
                        return Self(vec![ANYTHING]);
                    }
                }
            }
        }
        changes
    }

    /// Whether a change might resolve a violation. If the object is only unfit, the change must name the field.
    pub(super) fn might_resolve(
        &self,
        object: &Object<'_>,
        violation: &Violation,
        concern: Concern,
    ) -> bool {
        let field = || {
            let pointer = violation
                .node
                .map(|node| pointer_to(object.root, node))
                .unwrap_or_default();
            let path = violation.missing.clone().unwrap_or(pointer);
            path.rsplit(['/', '.'])
                .next()
                .unwrap_or_default()
                .to_owned()
        };
        let matches = |wanted: &Option<String>, own: &str| {
            wanted.as_deref().is_none_or(|wanted| wanted == own)
        };
        self.0.iter().any(|change| {
            matches(&change.kind, &object.kind)
                && matches(&change.name, &object.name)
                && (change.is_patch && concern == Concern::Function
                    || change
                        .fields
                        .as_ref()
                        .is_none_or(|text| text.contains(&field())))
        })
    }

    /// Adds one item of a list of a kustomization.
    fn add(&mut self, list: &str, item: Node<'_>, read: &dyn Fn(&str) -> Option<String>) {
        let everywhere = |fields: &str| PendingChange {
            fields: Some(fields.to_owned()),
            is_patch: false,
            ..ANYTHING
        };
        match list {
            "images" => self.0.push(everywhere("image")),
            "replicas" => self.0.push(everywhere("replicas")),
            "replacements" => self.0.push(everywhere(
                &item
                    .text_at("path")
                    .and_then(|path| read(&path))
                    .unwrap_or_else(|| item.raw().to_owned()),
            )),
            "transformers" => self.0.push(ANYTHING),
            "patches" | "patchesJson6902" | "patchesStrategicMerge" => {
                let inline = item
                    .text_at("patch")
                    .or(item.as_str().filter(|text| text.contains('\n')));
                let file = || read(&item.text_at("path").or(item.as_str())?);
                match inline.map(String::from).or_else(file) {
                    Some(patch) => self.add_patch(item.get("target"), &patch),
                    None => self.0.push(PendingChange {
                        is_patch: true,
                        ..everywhere("")
                    }),
                }
            }
            _ => {}
        }
    }

    fn add_patch(&mut self, target: Option<Node<'_>>, patch: &str) {
        // The names of a target are regular expressions.
        let plain = |node: Node<'_>, pointer| {
            let text = node.text_at(pointer)?;
            text.chars()
                .all(|c| c.is_alphanumeric() || c == '-')
                .then(|| text.into_owned())
        };
        let change = |node, name| PendingChange {
            kind: plain(node, "kind"),
            name: plain(node, name),
            fields: Some(patch.to_owned()),
            is_patch: true,
        };
        let tree = Tree::from_yaml(patch);
        let roots = tree
            .documents()
            .filter_map(|document| document.root())
            .take(MAX_CHANGES + 1);
        match target {
            Some(target) => self.0.push(change(target, "name")),
            None => self
                .0
                .extend(roots.map(|root| change(root, "/metadata/name"))),
        }
    }
}
