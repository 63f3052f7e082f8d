//! Finds objects that the project creates without a manifest: with Terraform, Pulumi, Ansible or a script.

use std::path::{Path, PathBuf};

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::ObjectName;
use seaworthy_model::graph::is_gitops_kind;

use super::path::has_extension;
use super::read::read_small;

/// Extensions of files that can create objects.
const EXTENSIONS: &[&str] = &[
    "bash",
    "bicep",
    "cs",
    "cue",
    "go",
    "gotmpl",
    "hcl",
    "j2",
    "js",
    "jsonnet",
    "libsonnet",
    "mk",
    "nix",
    "ps1",
    "py",
    "sh",
    "template",
    "tf",
    "tftpl",
    "tmpl",
    "tofu",
    "tpl",
    "ts",
];

/// Names of such files.
const NAMES: &[&str] = &[
    "Jenkinsfile",
    "Justfile",
    "Makefile",
    "Tiltfile",
    "justfile",
];

/// A file that creates objects contains one of these.
const MARKERS: &[&str] = &[
    "apiVersion",
    "argocd",
    "flux create",
    "k8s",
    "kubectl",
    "kubernetes",
    "oc create",
];

/// Terraform and Pulumi resources that install objects without naming them.
const INSTALLERS: &[&str] = &["resource \"helm_release\"", "helm.v3.", "helm.v4."];

/// Upper limit of the bytes that are searched. Beyond it, every object counts as created.
const MAX_BYTES: usize = 16 << 20;

/// Files and texts that can create objects. Files are read only if an object is about to be reported as not found.
#[derive(Clone, Debug, Default)]
pub struct Scripts {
    files: Vec<PathBuf>,
    texts: Vec<String>,
}

impl Scripts {
    /// Adds a regular file, if its name shows that it can create objects.
    pub(super) fn add_file(&mut self, path: &Path) {
        if has_extension(path, EXTENSIONS) || NAMES.iter().any(|name| path.ends_with(name)) {
            self.files.push(path.to_owned());
        }
    }

    /// Adds a YAML document that is not a manifest, if it is a playbook or a pipeline that creates objects.
    pub fn add_text(&mut self, text: &str) {
        if text.contains("kubectl ") || text.contains("k8s:") {
            self.texts.push(text.to_owned());
        }
    }

    /// Adds other scripts.
    pub fn add(&mut self, other: Self) {
        self.files.extend(other.files);
        self.texts.extend(other.texts);
    }

    /// Returns the objects that a script might create: it mentions their kind and name, or installs a chart in their namespace.
    pub fn created<'o>(
        &self,
        objects: impl Iterator<Item = &'o ObjectName>,
    ) -> FxHashSet<ObjectName> {
        let mut by_word: FxHashMap<&str, Vec<&ObjectName>> = FxHashMap::default();
        for object in objects.collect::<FxHashSet<_>>() {
            by_word.entry(name_of(object)).or_default().push(object);
            by_word.entry(&object.namespace).or_default().push(object);
        }
        let (mut created, mut searched) = (FxHashSet::default(), 0);
        let files = self.files.iter().filter(|_| !by_word.is_empty());
        for text in files
            .filter_map(|file| read(file))
            .chain(self.texts.iter().cloned())
        {
            searched += text.len();
            if searched > MAX_BYTES {
                return by_word
                    .values()
                    .flatten()
                    .map(|object| (*object).clone())
                    .collect();
            }
            created.extend(created_by(&text, &by_word).into_iter().cloned());
        }
        created
    }
}

fn read(file: &Path) -> Option<String> {
    String::from_utf8(read_small(file)?).ok()
}

fn created_by<'o>(
    text: &str,
    by_word: &FxHashMap<&str, Vec<&'o ObjectName>>,
) -> Vec<&'o ObjectName> {
    let installs = INSTALLERS.iter().any(|marker| text.contains(marker));
    if !installs && !MARKERS.iter().any(|marker| text.contains(marker)) {
        return Vec::new();
    }
    let words = text.split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '.' | '_'));
    // The empty word stands for objects without a namespace, and is needed only once.
    let words = words.filter(|word| !word.is_empty()).chain([""]);
    let words: FxHashSet<_> = words.filter(|word| by_word.contains_key(word)).collect();
    if words.is_empty() {
        return Vec::new();
    }
    let folded = text.to_ascii_lowercase().replace('_', "");
    let mut kinds = FxHashMap::default();
    let candidates = words.iter().flat_map(|word| &by_word[word]).copied();
    let is_created = |object: &&'o ObjectName| {
        let group = object.api_version.split_once('/').unwrap_or_default().0;
        installs && (!is_gitops_kind(group, &object.kind) || words.contains(name_of(object)))
            || words.contains(name_of(object))
                && *kinds
                    .entry(&object.kind)
                    .or_insert_with(|| mentions_kind(&folded, &object.kind))
    };
    candidates.filter(is_created).collect()
}

/// Pods are known by a label, such as `app=web`.
fn name_of(object: &ObjectName) -> &str {
    object.name.rsplit('=').next().unwrap_or_default()
}

/// `folded` is in lower case and has no underscores, so that `kubernetes_config_map` mentions a ConfigMap.
fn mentions_kind(folded: &str, kind: &str) -> bool {
    match kind {
        "Pod" => folded.contains("matchlabels"),
        "AppProject" => folded.contains("proj"),
        _ => folded.contains(&kind.to_ascii_lowercase()) || folded.contains(" create "),
    }
}
