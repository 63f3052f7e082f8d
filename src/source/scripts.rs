//! Finds objects that the project creates without a manifest: with Terraform, Pulumi, Ansible, a script or a documented command.

use std::path::{Path, PathBuf};

use rustc_hash::{FxHashMap, FxHashSet};

use super::path::has_extension;
use super::read::read_small;
use crate::finding::ObjectName;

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
    "md",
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
const MARKERS: &[&str] = &["apiVersion", "k8s", "kubectl", "kubernetes", "oc create"];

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

/// What a script does with a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ScriptUse {
    /// It writes the file.
    Creates,
    /// It embeds the file, or replaces text in it.
    Completes,
    /// It applies the file to a cluster for development.
    Develops,
}

impl Scripts {
    /// Returns what the scripts do with YAML files, each with the names of its directory and of the file.
    #[must_use]
    pub fn uses(&self) -> FxHashSet<(ScriptUse, String, String)> {
        let (mut uses, mut searched) = (FxHashSet::default(), 0);
        for script in self
            .files
            .iter()
            .filter(|file| !has_extension(file, &["md"]))
        {
            let text = read(script).unwrap_or_default();
            searched += text.len();
            if searched > MAX_BYTES {
                break;
            }
            let own = script
                .parent()
                .and_then(Path::file_name)
                .unwrap_or_default()
                .to_string_lossy();
            let develops = script.ends_with("Tiltfile").then_some(ScriptUse::Develops);
            for line in text
                .lines()
                .filter(|line| line.contains(".y") && !line.trim_start().starts_with('#'))
            {
                let words: Vec<_> = line
                    .split([' ', '\t', '"', '\'', '(', ')'])
                    .filter(|word| !word.is_empty())
                    .collect();
                // Without an output format, a dry run only validates the file.
                let prints = line.contains("--dry-run=client") && line.contains(" -o");
                let completes = prints
                    || words.iter().any(|word| {
                        matches!(*word, "//go:embed" | "envsubst" | "sed" | "templatefile")
                    });
                for pair in words
                    .windows(2)
                    .filter(|pair| has_extension(pair[1], &["yaml", "yml"]))
                {
                    let creates = matches!(pair[0], ">" | "-o" | "--output");
                    let action = creates
                        .then_some(ScriptUse::Creates)
                        .or(completes.then_some(ScriptUse::Completes))
                        .or(develops);
                    let mut names = pair[1].rsplit('/').filter(|name| *name != ".");
                    let (name, directory) = (
                        names.next().unwrap_or_default(),
                        names.next().unwrap_or(&own),
                    );
                    uses.extend(
                        action.map(|action| (action, directory.to_owned(), name.to_owned())),
                    );
                }
            }
        }
        uses
    }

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

/// In documentation, only the commands count: prose also mentions names that are wrong.
fn read(file: &Path) -> Option<String> {
    let text = String::from_utf8(read_small(file)?).ok()?;
    let is_prose = has_extension(file, &["md"])
        && !text
            .lines()
            .any(|line| line.contains("kubectl") && line.contains(" create "));
    (!is_prose).then_some(text)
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
        installs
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
        _ => folded.contains(&kind.to_ascii_lowercase()) || folded.contains(" create "),
    }
}
