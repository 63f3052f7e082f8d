//! What the files themselves prove about their purpose.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError};

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::{FilePurpose, Purpose};
use seaworthy_base::value::path::{base_name, join};
use seaworthy_project::render::ancestors;
use seaworthy_project::source::{Attributes, Project, SourceKind};
use seaworthy_yaml::{Node, Tree};

use crate::lint::rendered::{RenderedProject, SetRendering};

/// Finds the proof that others write a file.
pub(super) struct Vendors<'p> {
    pub(super) project: &'p Project,
    /// The `.gitattributes` of each directory that was looked at.
    attributes: Mutex<FxHashMap<String, Option<Arc<Attributes>>>>,
}

impl<'p> Vendors<'p> {
    pub(super) fn new(project: &'p Project) -> Self {
        Self {
            project,
            attributes: Mutex::default(),
        }
    }

    pub(super) fn find(&self, path: &str, text: &str) -> Option<FilePurpose> {
        let own = |because, line| {
            FilePurpose::new(Purpose::Vendored, because, self.project.shown(path), line)
        };
        if let Some(line) = generated_header(text) {
            Some(own("its header says that it is generated", Some(line)))
        } else if is_bundle(text) {
            Some(own("it is the installation bundle of an operator", None))
        } else {
            self.by_attribute(path)
        }
    }

    fn by_attribute(&self, path: &str) -> Option<FilePurpose> {
        let files = ancestors(path)
            .skip(1)
            .filter_map(|directory| Some((directory, self.attributes_in(directory)?)));
        let files: Vec<_> = files.collect();
        let below = |directory: &str| path[directory.len()..].trim_start_matches('/');
        let nearest_first = files
            .iter()
            .map(|(directory, attributes)| (&**attributes, below(directory)));
        let (name, index, line) = Attributes::find(&nearest_first.collect::<Vec<_>>())?;
        let file = self.project.shown(&join(files[index].0, Attributes::FILE)?);
        Some(FilePurpose::new(
            Purpose::Vendored,
            format!("it is marked `{name}`"),
            file,
            line,
        ))
    }

    fn attributes_in(&self, directory: &str) -> Option<Arc<Attributes>> {
        let mut known = self
            .attributes
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if let Some(attributes) = known.get(directory) {
            return attributes.clone();
        }
        let text = join(directory, Attributes::FILE).and_then(|file| self.project.text(&file));
        let attributes = text.map(|text| Arc::new(Attributes::parse(&text)));
        known.insert(directory.to_owned(), attributes.clone());
        attributes
    }
}

/// Returns the line, from 1, at which the comments at the top say that a program generated the file.
///
/// The conventions are those of Go and Flux (`generated … DO NOT EDIT`) and of Phabricator (`@generated`).
fn generated_header(text: &str) -> Option<u32> {
    let lines = text.trim_start_matches('\u{feff}').lines();
    let header = lines
        .take_while(|line| line.is_empty() || line.starts_with('#') || line.starts_with("---"));
    let (mut generated, mut is_protected) = (None, false);
    for (line, number) in header.zip(1..) {
        let line = line.to_ascii_lowercase();
        is_protected |= line.contains("do not edit") || line.contains("@generated");
        generated = generated.or(line.contains("generated").then_some(number));
    }
    generated.filter(|_| is_protected)
}

/// Whether one file has everything that installs an operator: its CRDs, its permissions and its workload.
fn is_bundle(text: &str) -> bool {
    let kinds = memchr::memmem::find_iter(text.as_bytes(), "\nkind: ");
    let kinds = kinds.filter_map(|at| {
        text[at + "\nkind: ".len()..]
            .split_ascii_whitespace()
            .next()
    });
    let (mut has_crd, mut has_binding, mut has_workload) = (false, false, false);
    for kind in kinds {
        match kind {
            // The Operator Lifecycle Manager has all three in this object.
            "ClusterServiceVersion" => return true,
            "CustomResourceDefinition" => has_crd = true,
            "ClusterRoleBinding" => has_binding = true,
            "DaemonSet" | "Deployment" | "StatefulSet" => has_workload = true,
            _ => {}
        }
    }
    has_crd && has_binding && has_workload
}

/// The files that KUTTL and Chainsaw compare with the cluster. They have partial objects, which are never applied.
pub(super) fn assertions(
    rendered: &RenderedProject<'_>,
) -> impl Iterator<Item = (Arc<str>, FilePurpose)> {
    let project = rendered.project;
    let proof = |test: &str| {
        FilePurpose::new(
            Purpose::TestData,
            "it is an assertion of a test",
            project.shown(test),
            None,
        )
    };
    let mut found = Vec::new();
    for (path, _) in rendered.files() {
        let name = base_name(path);
        if matches!(name, "chainsaw-test.yaml" | "chainsaw-test.yml") {
            found.extend(
                compared_files(project, path)
                    .into_iter()
                    .map(|file| (file.into(), proof(path))),
            );
        } else if is_assertion_step(name) {
            let suites = ancestors(path).skip(1).flat_map(|above| {
                ["kuttl-test.yaml", ".chainsaw.yaml"].map(|name| join(above, name))
            });
            let suite = suites
                .flatten()
                .find(|suite| rendered.file(suite).is_some());
            found.extend(suite.map(|suite| (path.clone(), proof(&suite))));
        }
    }
    found.sort_by(|one: &(Arc<str>, FilePurpose), other| {
        (&one.0, one.1.to_string()).cmp(&(&other.0, other.1.to_string()))
    });
    found.into_iter()
}

/// Both tools find assertions by their names: <https://github.com/kudobuilder/kuttl/blob/main/docs/testing/steps.md>.
fn is_assertion_step(name: &str) -> bool {
    let step = name
        .split_once('-')
        .filter(|(number, _)| seaworthy_base::value::is_digits(number));
    step.is_some_and(|(_, rest)| rest.starts_with("assert") || rest.starts_with("error"))
}

/// <https://kyverno.github.io/chainsaw/latest/operations/>.
fn compared_files(project: &Project, test: &str) -> Vec<String> {
    let tree = Tree::from_yaml(&project.text(test).unwrap_or_default());
    let roots = tree.documents().filter_map(|document| document.root());
    let operations = roots
        .flat_map(|root| root.items_at("/spec/steps"))
        .flat_map(|step| step.items_at("try"));
    let files = operations.take(MAX_ITEMS).filter_map(|operation| {
        ["/assert/file", "/error/file", "/patch/file"]
            .iter()
            .find_map(|pointer| operation.text_at(pointer))
    });
    files
        .filter_map(|file| join(directory(test), &file))
        .collect()
}

/// Bounds the work on hostile input, where aliases multiply the steps or fields.
const MAX_ITEMS: usize = 1024;

/// The files that no kustomization lists, and that only repeat the kinds and names of objects that one does list.
///
/// A kustomization must be in the same directory or one level up. If it is in a directory next to that of the file, the file can
/// also be an alternative, so its objects must lack most fields of their originals.
pub(super) fn unused_patches(rendered: &RenderedProject<'_>) -> Vec<(Arc<str>, FilePurpose)> {
    let project = rendered.project;
    let kustomizations = rendered
        .files()
        .filter(|(_, file)| file.kind == SourceKind::Kustomization);
    let kustomizations: BTreeMap<_, _> = kustomizations
        .map(|(path, _)| (directory(path), path))
        .collect();
    let by_parent: FxHashMap<_, _> = kustomizations
        .iter()
        .map(|(own, path)| (directory(own), *path))
        .collect();
    let mut listed: FxHashSet<_> = rendered
        .roots
        .iter()
        .flat_map(|(root, _)| &root.listed)
        .collect();
    listed.extend(rendered.parts().flat_map(SetRendering::files));
    let manifests = rendered
        .files()
        .filter(|(_, file)| file.kind == SourceKind::Manifest && !kustomizations.is_empty());
    let (listed, others): (Vec<_>, Vec<_>) = manifests
        .map(|(path, _)| path)
        .partition(|path| listed.contains(path));
    let others = others.into_par_iter().filter_map(|path| {
        let own = ancestors(path)
            .skip(1)
            .take(2)
            .find_map(|above| kustomizations.get(above));
        let kustomization = own.or_else(|| by_parent.get(directory(directory(path))))?;
        Some((
            path,
            *kustomization,
            own.is_some(),
            outlines(project, path).filter(|objects| !objects.is_empty())?,
        ))
    });
    let others: Vec<_> = others.collect();
    let originals = listed
        .into_par_iter()
        .filter(|_| !others.is_empty())
        .filter_map(|path| outlines(project, path));
    let mut fields: FxHashMap<_, Vec<_>> = FxHashMap::default();
    for original in originals.flatten_iter().collect::<Vec<_>>() {
        fields
            .entry(original.identity)
            .or_default()
            .push(original.fields);
    }
    let patches = others.into_iter().filter(|(_, _, is_near, objects)| {
        objects.iter().all(|object| {
            let lacks_most = |original: &BTreeSet<String>| {
                original.intersection(&object.fields).count() * 2 < original.len()
            };
            fields
                .get(&object.identity)
                .is_some_and(|originals| *is_near || originals.iter().all(lacks_most))
        })
    });
    let because = "it is a patch that no kustomization lists";
    patches
        .map(|(path, kustomization, ..)| {
            (
                path.clone(),
                FilePurpose::new(Purpose::Unused, because, project.shown(kustomization), None),
            )
        })
        .collect()
}

/// The kind and name of an object, and the keys of its `spec`.
struct Outline {
    identity: (String, String),
    fields: BTreeSet<String>,
}

/// The outline of each document; `None` if one is not an object.
fn outlines(project: &Project, path: &str) -> Option<Vec<Outline>> {
    let tree = Tree::from_yaml(&project.text(path)?);
    let outline = |root: Node<'_>| {
        Some(Outline {
            identity: (
                root.text_at("kind")?.into_owned(),
                root.text_at("/metadata/name")?.into_owned(),
            ),
            fields: root
                .entries_at("spec")
                .filter_map(Node::key_text)
                .take(MAX_ITEMS)
                .map(String::from)
                .collect(),
        })
    };
    tree.documents()
        .filter_map(|document| document.root())
        .map(outline)
        .collect()
}

fn directory(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(directory, _)| directory)
}
