//! Finds and reads the files that a kustomization names.

use std::collections::VecDeque;
use std::sync::Arc;

use seaworthy_base::span::{Location, OriginId, OriginRole, Span};
use seaworthy_base::value::path::{base_name, clean, join};

use super::builder::VALUE_WORK;
use super::parse::YamlVersion;
use super::{Builder, Error, FILE_NAMES, NOT_IN_GIT, Result, Value, ValueContent};

impl Builder<'_> {
    /// Reads the kustomization file of a directory without checking its fields; `None` if there is none.
    ///
    /// # Errors
    ///
    /// If there are two such files, or the file is not YAML.
    pub fn read_kustomization(&mut self, directory: &str) -> Result<Option<Value>> {
        let listed = self.files.list(directory).unwrap_or_default();
        let mut paths = FILE_NAMES
            .iter()
            .filter(|name| {
                listed
                    .iter()
                    .any(|(file, is_directory)| file == *name && !is_directory)
            })
            .filter_map(|name| join(directory, name));
        let Some(path) = paths.next() else {
            return Ok(None);
        };
        let location = Location {
            source: self.source(&path),
            span: Span::default(),
        };
        let start = self.new_origin(location, OriginRole::Option);
        if let Some(other) = paths.next() {
            let message = format!(
                "directory has a second kustomization file, `{}`",
                base_name(&other)
            );
            return Err(self.error(start, message).help("remove one of them"));
        }
        let documents =
            self.read_yaml(&path, Some(start), OriginRole::Option, YamlVersion::Config)?;
        // Kustomize ignores all documents of a kustomization file after the first.
        Ok(documents.into_iter().next().or(Some(Value::map(start))))
    }

    /// Reads the non-empty documents of a file as kubectl does (YAML 1.1).
    ///
    /// # Errors
    ///
    /// If the file cannot be read or is not YAML.
    pub fn read_documents(&mut self, path: &str) -> Result<Vec<Value>> {
        self.read_yaml(path, None, OriginRole::Manifest, YamlVersion::Config)
    }

    /// The path in the project that an entry of the kustomization in `directory` names; `None` after recording a gap.
    pub(super) fn resolve(&mut self, directory: &str, entry: &Value) -> Result<Option<String>> {
        let written = entry.text();
        if written.is_empty() {
            return self.fail(entry, "path is empty");
        }
        if written.starts_with('/') {
            let error = self.error(entry.origin, format!("path `{written}` is absolute"));
            return Err(error.help("use a path relative to the kustomization"));
        }
        let reason = match (join(directory, written), super::remote::parse(written)) {
            (Some(path), None) if self.files.is_created_locally(&path) => {
                format!("`{written}` {NOT_IN_GIT}")
            }
            (Some(path), None) => return Ok(Some(path)),
            // Kustomize first tries an entry as a file, so a local file takes precedence over a remote of the same spelling.
            (Some(path), _) if self.files.read(&path).is_ok() => return Ok(Some(path)),
            (_, Some((remote, inside))) => match remote.locate(self.files) {
                Ok(root) => {
                    let modules = self.files.read(&format!("{root}/.gitmodules"));
                    self.spend(modules.map_or(0, |bytes| 20 * bytes.len()), entry.origin)?;
                    self.note_absent_submodules(&root);
                    return Ok(join(&root, &clean(&inside)));
                }
                Err(missing) => missing.reason,
            },
            (None, None) => format!("`{written}` is outside the project"),
        };
        self.add_gap(entry.origin, reason);
        Ok(None)
    }

    /// As `resolve`, for a file: it must be in or below `directory`.
    pub(super) fn resolve_file(
        &mut self,
        directory: &str,
        entry: &Value,
    ) -> Result<Option<String>> {
        let path = self.resolve(directory, entry)?;
        let is_outside = |path: &String| {
            !is_within(path, directory)
                && super::remote::parse(entry.text()).is_none()
                && self.files.read(path).is_ok()
        };
        if !self.options.load_anywhere && path.as_ref().is_some_and(is_outside) {
            let message = format!(
                "file `{}` is outside the directory of the kustomization",
                entry.text()
            );
            let help = "move the file, or build with `--load-restrictor LoadRestrictionsNone`";
            return Err(self.error(entry.origin, message).help(help));
        }
        Ok(path)
    }

    /// The documents of the file that an entry names; none if it is a gap.
    pub(super) fn load(
        &mut self,
        directory: &str,
        entry: &Value,
        role: OriginRole,
        dialect: YamlVersion,
    ) -> Result<Vec<Value>> {
        match self.resolve_file(directory, entry)? {
            Some(path) => self.read_yaml(&path, Some(entry.origin), role, dialect),
            None => Ok(Vec::new()),
        }
    }

    /// The first document of a file of options.
    pub(super) fn load_config(&mut self, directory: &str, entry: &Value) -> Result<Value> {
        let documents = self.load(directory, entry, OriginRole::Option, YamlVersion::Config)?;
        Ok(documents
            .into_iter()
            .next()
            .unwrap_or(Value::map(entry.origin)))
    }

    pub(super) fn read_bytes(
        &mut self,
        path: &str,
        named_at: Option<OriginId>,
    ) -> Result<Arc<[u8]>> {
        let bytes = self.files.read(path).map_err(|error| {
            let (parent, name) = path.rsplit_once('/').unwrap_or(("", path));
            let neighbors = self.files.list(parent).unwrap_or_default();
            let names = neighbors.iter().map(|(name, _)| name.as_str());
            let error = if names.clone().any(|other| other == name) {
                Error::unplaced(format!("`{path}` {}", error.message))
            } else {
                Error::unplaced(format!("`{path}` does not exist")).suggest(name, names)
            };
            Error {
                location: named_at.map(|at| self.location(at)),
                ..error
            }
        })?;
        named_at.map_or(Ok(()), |at| self.spend(bytes.len() + 20 * VALUE_WORK, at))?;
        Ok(bytes)
    }

    fn read_yaml(
        &mut self,
        path: &str,
        named_at: Option<OriginId>,
        role: OriginRole,
        dialect: YamlVersion,
    ) -> Result<Vec<Value>> {
        let bytes = self.read_bytes(path, named_at)?;
        let text = seaworthy_base::files::decode(bytes.to_vec()).map_err(|error| Error {
            location: named_at.map(|at| self.location(at)),
            message: format!("`{path}` {}", error.message),
            help: error.help,
        })?;
        self.parse_file(path, &text, role, dialect)
    }

    /// Checks that documents are objects, and replaces each list of objects by its items.
    pub(super) fn objects_of(&mut self, documents: Vec<Value>) -> Result<Vec<Value>> {
        let mut open = VecDeque::from(documents);
        let mut objects = Vec::new();
        while let Some(mut object) = open.pop_front() {
            if object.is_empty() {
                continue;
            }
            self.check_object(&object)?;
            let is_list = object.text_of("kind").ends_with("List");
            match is_list.then(|| object.remove("items")).flatten() {
                Some(Value {
                    data: ValueContent::List(items),
                    ..
                // Kustomize puts the items of a list after the other objects of the file.
                }) => open.extend(items),
                Some(items) => self.expect(items.is_null(), &items, "a list")?,
                None => objects.push(object),
            }
        }
        Ok(objects)
    }

    pub(super) fn check_object(&self, object: &Value) -> Result {
        self.expect(object.is_map(), object, "an object")?;
        let Some(kind) = object.get("kind").filter(|kind| !kind.text().is_empty()) else {
            let first = object
                .entries()
                .first()
                .map_or(object.origin, |entry| entry.origin);
            return Err(self.error(first, "document has no `kind`"));
        };
        let name = object.at(&["metadata", "name"]).map_or("", Value::text);
        if name.is_empty() && !kind.text().ends_with("List") {
            return self.fail(kind, format!("{} has no `metadata.name`", kind.text()));
        }
        Ok(())
    }
}

pub(super) fn is_within(path: &str, directory: &str) -> bool {
    let rest = path.strip_prefix(directory);
    directory.is_empty() || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
