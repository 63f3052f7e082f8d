//! Classifies the files that kustomizations refer to: patches, values and generator inputs are not manifests.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use seaworthy_base::finding::Outcome;
use seaworthy_yaml::{Node, Tree};

use super::files::Storage;
use super::path::{has_extension, lexical, shown};
use super::walk::FoundFile;
use super::{Skipped, SourceKind};

/// The names of the file (kustomize, `konfig.RecognizedKustomizationFileNames`).
const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// The group of the kinds that kustomize reads. The `Kustomization` of Flux is an ordinary object.
const GROUP: &str = "kustomize.config.k8s.io/";

/// The kustomizations of a run.
#[derive(Debug, Default)]
pub(super) struct Kustomizations {
    files: Storage,
    /// The files and directories that they refer to, with links resolved.
    referenced: HashMap<PathBuf, KustomizationFileRole>,
    directories: HashSet<PathBuf>,
}

/// The role of a file in a kustomization. If it has several roles, the last one here applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum KustomizationFileRole {
    /// The content of a ConfigMap or Secret.
    Data,
    /// A patch, or configuration of kustomize itself.
    Patch,
    /// The values of a chart.
    Values,
    Resource,
}

/// Whether a file has the name of a kustomization.
#[must_use]
pub fn is_kustomization(path: &Path) -> bool {
    path.file_name()
        .is_some_and(|name| NAMES.iter().any(|known| name == *known))
}

impl Kustomizations {
    pub(super) fn of(files: &Storage) -> Self {
        Self {
            files: files.clone(),
            ..Self::default()
        }
    }

    /// Reads a kustomization that was found. If it is unreadable, that is reported when it is read as a source.
    pub(super) fn add(&mut self, found: &FoundFile) {
        if self.read(&found.directory, &found.path) {
            self.directories.insert(found.directory.to_path_buf());
        }
    }

    /// Reads the kustomization of a directory that is not searched, if it has one.
    pub(super) fn add_context(&mut self, directory: &Path) {
        for name in NAMES {
            if self.directories.contains(directory) || self.read(directory, &directory.join(name)) {
                return;
            }
        }
    }

    /// The kind that kustomizations give a file; `Err` if it is not checked as YAML.
    pub(super) fn kind_of(&self, found: &FoundFile) -> Option<Result<SourceKind, Skipped>> {
        if is_kustomization(&found.path) {
            return self
                .directories
                .contains(&*found.directory)
                .then_some(Ok(SourceKind::Kustomization));
        }
        match self.referenced.get(&found.identity) {
            Some(KustomizationFileRole::Data) => Some(Err(Skipped {
                path: shown(&found.path).into(),
                outcome: Outcome::Empty,
                reason: "is the content of a ConfigMap or Secret that kustomize generates"
                    .to_owned(),
            })),
            Some(KustomizationFileRole::Patch) => Some(Ok(SourceKind::Patch)),
            Some(KustomizationFileRole::Values) => Some(Ok(SourceKind::Values)),
            Some(KustomizationFileRole::Resource) | None => None,
        }
    }

    pub(super) fn into_referenced(self) -> HashSet<PathBuf> {
        self.referenced.into_keys().collect()
    }

    /// Records the references of a file, and returns whether it is a kustomization.
    fn read(&mut self, directory: &Path, file: &Path) -> bool {
        let Ok(text) = self.files.read(file) else {
            return false;
        };
        let tree = Tree::from_yaml(&text);
        let Some(root) = tree.documents().find_map(|document| document.root()) else {
            return true;
        };
        if root
            .get("apiVersion")
            .is_some_and(|version| !version.text().starts_with(GROUP))
        {
            return false;
        }
        for (role, path) in root.entries().flat_map(references) {
            let mut path = lexical(&directory.join(path));
            // Resources are many, and their role changes nothing.
            if role != KustomizationFileRole::Resource && self.files.is_link(&path) {
                path = self.files.canonicalize(&path).unwrap_or(path);
            }
            let known = self.referenced.entry(path).or_insert(role);
            *known = role.max(*known);
        }
        true
    }
}

/// The paths in a field of a kustomization. As in Go's JSON, the case of its name does not matter.
fn references<'t>(field: Node<'t>) -> Vec<(KustomizationFileRole, String)> {
    let under = |keys: &[&str]| -> Vec<Node<'t>> {
        let values = field
            .items()
            .flat_map(|item| keys.iter().filter_map(move |key| item.get(key)));
        values
            .flat_map(|value| value.items().chain([value]))
            .collect()
    };
    let name = field.key_text().unwrap_or_default().to_ascii_lowercase();
    let (role, nodes) = match &*name {
        "resources" | "bases" | "components" => {
            (KustomizationFileRole::Resource, field.items().collect())
        }
        "patches"
        | "patchesjson6902"
        | "patchesstrategicmerge"
        | "replacements"
        | "configurations"
        | "crds"
        | "generators"
        | "transformers"
        | "validators" => (
            KustomizationFileRole::Patch,
            field
                .items()
                .map(|item| item.get("path").unwrap_or(item))
                .collect(),
        ),
        "openapi" => (
            KustomizationFileRole::Patch,
            field.get("path").into_iter().collect(),
        ),
        "configmapgenerator" | "secretgenerator" => (
            KustomizationFileRole::Data,
            under(&["files", "envs", "env"]),
        ),
        "helmcharts" => (
            KustomizationFileRole::Values,
            under(&["valuesFile", "additionalValuesFiles"]),
        ),
        _ => return Vec::new(),
    };
    let texts = nodes
        .into_iter()
        .filter_map(Node::as_str)
        .filter(|text| !text.contains('\n'));
    let reference = |text: std::borrow::Cow<'_, str>| {
        let (key, path) = text
            .split_once('=')
            .filter(|_| role == KustomizationFileRole::Data)
            .unwrap_or((text.rsplit('/').next().unwrap_or_default(), &text));
        // Flux passes such keys to charts.
        let is_values = name == "configmapgenerator"
            && key.contains("values")
            && has_extension(key, &["yaml", "yml"]);
        (
            if is_values {
                KustomizationFileRole::Values
            } else {
                role
            },
            path.to_owned(),
        )
    };
    texts.map(reference).collect()
}
