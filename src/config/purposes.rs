//! `purposes` and `directory-names`: what files are for.

use std::path::Path;
use std::sync::Arc;

use seaworthy_base::files::Locator;
use seaworthy_base::finding::{FilePurpose, Purpose};
use seaworthy_project::source::Globs;
use seaworthy_yaml::Node;
use serde_json::{Value, json};

use super::read::{ConfigReader, Noun, Read, suggestion};
use super::values::{Paths, Word, WordTable};

/// The whole directory names that give files a purpose, unless `directory-names` replaces them.
pub const DIRECTORY_NAMES: [(Purpose, &[&str]); 5] = [
    (
        Purpose::Sample,
        &[
            "demo",
            "dev",
            "development",
            "docs",
            "example",
            "examples",
            "hack",
            "sample",
            "samples",
            "test",
            "tutorials",
        ],
    ),
    (
        Purpose::Vendored,
        &["node_modules", "third_party", "upstream", "vendor"],
    ),
    (Purpose::Template, &["skeleton", "templates"]),
    (
        Purpose::TestData,
        &["__snapshots__", "e2e", "fixtures", "testdata", "tests"],
    ),
    (Purpose::Unused, &["archive", "archived", "deprecated"]),
];

/// The purposes that a configuration and the files that it extends give to paths and to directory names.
#[derive(Clone, Debug)]
pub struct PurposeSettings {
    /// The last match applies.
    paths: Vec<(Globs, FilePurpose)>,
    names: Vec<(Purpose, Vec<Arc<str>>)>,
}

impl Default for PurposeSettings {
    fn default() -> Self {
        let own = |(purpose, names): (Purpose, &[&str])| {
            (purpose, names.iter().copied().map(Arc::from).collect())
        };
        Self {
            paths: Vec::new(),
            names: DIRECTORY_NAMES.map(own).into(),
        }
    }
}

impl PurposeSettings {
    /// Adds the keys of one file, which take precedence. `globs` are those of `paths`, compiled.
    pub(super) fn add(
        &mut self,
        paths: &PurposePaths,
        globs: &[Globs],
        names: &ByPurpose<Vec<Arc<str>>>,
        places: &Locator<'_>,
    ) {
        for ((purpose, key, _), globs) in paths.0.iter().zip(globs) {
            let place = places.place(key.span);
            let purpose = FilePurpose::new(
                *purpose,
                "`purposes` lists it",
                place.path,
                Some(place.start.line),
            );
            self.paths.push((globs.clone(), purpose));
        }
        for (purpose, _, names) in &names.0 {
            self.names.retain(|(other, _)| other != purpose);
            self.names.push((*purpose, names.clone()));
        }
    }

    /// The purpose that `purposes` gives to a file.
    #[must_use]
    pub fn purpose_of_file(&self, file: &Path) -> Option<&FilePurpose> {
        let (_, purpose) = self.paths.iter().rfind(|(globs, _)| globs.matches(file))?;
        Some(purpose)
    }

    /// The purpose of the files below a directory with this name.
    #[must_use]
    pub fn purpose_of_name(&self, directory: &str) -> Option<Purpose> {
        let mut names = self.names.iter();
        let (purpose, _) =
            names.rfind(|(_, names)| names.iter().any(|name| **name == *directory))?;
        Some(*purpose)
    }
}

/// A mapping whose keys are purposes, in the order written.
#[derive(Clone, Debug, Default)]
pub(super) struct ByPurpose<V>(pub(super) Vec<(Purpose, Word, V)>);

/// The value of `purposes`.
pub(super) type PurposePaths = ByPurpose<Paths>;

impl<V: Read> Read for ByPurpose<V> {
    fn noun() -> Noun {
        let one = V::noun().one;
        Noun::new(
            format!("a mapping from each purpose to {one}"),
            format!("mappings from each purpose to {one}"),
        )
    }

    fn schema() -> Value {
        let keys = Purpose::NAMES.map(|(name, _)| (name.to_owned(), V::schema()));
        json!({"type": "object", "properties": serde_json::Map::from_iter(keys), "additionalProperties": false})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let mut entries = Vec::new();
        for (key, value) in WordTable::<V>::read(node, reader)?.0 {
            match Purpose::NAMES.iter().find(|(name, _)| *name == key.text) {
                Some((_, purpose)) => entries.push((*purpose, key, value)),
                None => {
                    let names = Purpose::NAMES.iter().map(|(name, _)| *name);
                    let help = suggestion(&key.text, names.clone()).unwrap_or_else(|| {
                        format!("the purposes are {}", super::read::listed(names))
                    });
                    reader
                        .problem(key.span, format!("unknown purpose `{}`", key.text))
                        .help = Some(help);
                }
            }
        }
        Some(Self(entries))
    }
}
