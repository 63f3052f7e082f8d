//! A project that exists only in memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{ProjectFiles, ReadError};

/// Files in memory, by their paths from the project's root. A directory exists if a file is in it.
#[derive(Clone, Debug, Default)]
pub struct MemoryFiles(BTreeMap<String, Arc<[u8]>>);

impl MemoryFiles {
    /// Adds or replaces a file.
    pub fn insert(&mut self, path: &str, content: impl AsRef<[u8]>) {
        self.0.insert(path.to_owned(), content.as_ref().into());
    }
}

impl<P: AsRef<str>, C: AsRef<[u8]>> FromIterator<(P, C)> for MemoryFiles {
    fn from_iter<I: IntoIterator<Item = (P, C)>>(files: I) -> Self {
        let mut all = Self::default();
        for (path, content) in files {
            all.insert(path.as_ref(), content);
        }
        all
    }
}

impl ProjectFiles for MemoryFiles {
    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        let content = self.0.get(path).cloned();
        content.ok_or_else(|| ReadError::input("does not exist"))
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        let prefix = match path {
            "" => String::new(),
            _ => format!("{path}/"),
        };
        let from = self.0.range(prefix.clone()..);
        let below = from.map_while(|(file, _)| file.strip_prefix(&prefix));
        let names: BTreeMap<_, _> = below
            .map(|rest| match rest.split_once('/') {
                Some((directory, _)) => (directory.to_owned(), true),
                None => (rest.to_owned(), false),
            })
            .collect();
        (path.is_empty() || !names.is_empty()).then(|| names.into_iter().collect())
    }
}
