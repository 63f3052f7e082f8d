//! A loaded chart: its metadata, values, templates and subcharts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use seaworthy_base::budget::Budget;
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::value::{Constraint, SemVer, Version};
use seaworthy_json_schema::{ContainedSchema, ValuesSchema, bundle};
use seaworthy_yaml::Syntax;

use super::dependency::ChartDependency;
use super::files::{ChartFile, ChartReader, Contents, join, parsed_size};
use super::metadata::validate;
use super::template::WrittenValue;
use super::{Error, ErrorKind, FileSpan, RemoteChart, ValuesLayer};

/// Upper limit for subcharts of subcharts. Dependencies with `file://` can form a cycle.
const MAX_DEPTH: usize = 10;
const MAX_DEPENDENCIES: usize = 500;

/// A chart with its subcharts, ready to be rendered any number of times.
#[derive(Debug)]
pub struct Chart {
    pub(super) files: Vec<ChartFile>,
    pub(super) root: Package,
    /// Whether a missing dependency is a gap instead of an error.
    pub(super) allows_gaps: bool,
    pub(super) reads: OnceLock<super::usage::ValueReads>,
}

impl Chart {
    /// Loads a directory or `.tgz` as Helm does, with the dependencies that are downloaded.
    ///
    /// # Errors
    /// If a file cannot be read, the chart is too large, or `Chart.yaml` is missing or invalid.
    pub fn load(files: &dyn ProjectFiles, path: &str) -> Result<Self, Error> {
        Self::read(files, path, false, &Budget::unlimited())
    }

    /// Like [`Chart::load`], but also finds dependencies at their `file://` path, and accepts a placeholder as the version.
    /// Dependencies that are still missing become gaps of the rendering.
    ///
    /// # Errors
    /// As [`Chart::load`].
    pub fn load_with_dependencies(files: &dyn ProjectFiles, path: &str) -> Result<Self, Error> {
        Self::read(files, path, true, &Budget::unlimited())
    }

    /// Like [`Chart::load_with_dependencies`], and charges `budget` for all that renderings of the chart share.
    ///
    /// # Errors
    /// As [`Chart::load`], and if the budget runs out.
    pub fn load_within(
        files: &dyn ProjectFiles,
        path: &str,
        budget: &Budget,
    ) -> Result<Self, Error> {
        let chart = Self::read(files, path, true, budget)?;
        chart.reads_within(budget);
        budget.spend(0)?;
        Ok(chart)
    }

    /// The contents of the files that Helm reads from a directory or archive. Archives stay packed.
    #[must_use]
    pub fn written_files(files: &dyn ProjectFiles, path: &str) -> Vec<Arc<[u8]>> {
        if let Ok(archive) = files.read(path) {
            return vec![archive];
        }
        let contents = ChartReader::new(files, &Budget::unlimited()).read(path);
        contents
            .into_iter()
            .flatten()
            .map(|(_, bytes)| bytes)
            .collect()
    }

    /// The name in `Chart.yaml`.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.root.name
    }

    /// The version in `Chart.yaml`.
    #[must_use]
    pub fn version(&self) -> &str {
        &self.root.version
    }

    /// The location of the name.
    #[must_use]
    pub fn name_place(&self) -> FileSpan {
        self.files[self.root.metadata_file].at(self.root.metadata.span_at("name"))
    }

    /// A release of this minor version of Kubernetes that `kubeVersion` allows.
    #[must_use]
    pub fn supported_release(&self, version: Version) -> Option<SemVer> {
        let wanted = self.root.metadata.text_at("kubeVersion");
        Constraint::parse(if wanted.is_empty() { "*" } else { &wanted })?.patch_release(version)
    }

    /// The subcharts that come from a repository: the path of each, and the entry of `dependencies` that asks for it.
    #[must_use]
    pub fn vendored(&self) -> Vec<(String, FileSpan)> {
        let vendored = self.root.dependencies.iter().filter_map(
            |ChartDependency {
                 remote,
                 entry,
                 file,
                 ..
             }| {
                let child = self
                    .root
                    .children
                    .iter()
                    .find(|child| child.name == remote.name)?;
                let is_local =
                    remote.repository.is_empty() || remote.repository.starts_with("file://");
                (!is_local).then(|| {
                    (
                        child.path.clone(),
                        self.files[*file].at(entry.span_at("name")),
                    )
                })
            },
        );
        vendored.collect()
    }

    /// Whether it has a `values.schema.json`.
    #[must_use]
    pub fn has_schema(&self) -> bool {
        self.root.schema_file.is_some()
    }

    /// Whether it only provides helpers for other charts.
    #[must_use]
    pub fn is_library(&self) -> bool {
        self.root.is_library()
    }

    /// The text of a file of the chart, which can be inside an archive.
    #[must_use]
    pub fn text_of(&self, path: &str) -> Option<&str> {
        self.files
            .iter()
            .find(|file| &*file.path == path)
            .map(|file| file.text.as_str())
    }

    fn read(
        files: &dyn ProjectFiles,
        path: &str,
        allows_gaps: bool,
        budget: &Budget,
    ) -> Result<Self, Error> {
        let mut loader = Loader {
            reader: ChartReader::new(files, budget),
            files: Vec::new(),
            is_lenient: allows_gaps,
        };
        let contents = loader.reader.read(path)?;
        let root = loader.package(path, contents, 0)?;
        Ok(Self {
            files: loader.files,
            root,
            allows_gaps,
            reads: OnceLock::new(),
        })
    }
}

/// One chart or subchart. Numbers are indexes into [`Chart::files`].
#[derive(Debug, Default)]
pub(super) struct Package {
    pub path: String,
    pub name: String,
    pub version: String,
    pub metadata: WrittenValue,
    pub metadata_file: usize,
    pub values: Option<ValuesLayer>,
    pub schema_file: Option<usize>,
    /// The schema together with those of the subcharts that it refers to.
    pub bundled_schema: Option<String>,
    pub schema: OnceLock<Result<ValuesSchema, String>>,
    pub templates: BTreeMap<String, usize>,
    /// The contents of `.Files`.
    pub other_files: BTreeMap<String, usize>,
    pub dependencies: Vec<ChartDependency>,
    pub children: Vec<Package>,
}

impl Package {
    pub(super) fn is_library(&self) -> bool {
        self.metadata.text_at("type") == "library"
    }

    pub(super) fn lacks(&self, dependency: &ChartDependency) -> bool {
        // Helm's `CheckDependencies` compares only names, and ignores the version and the alias.
        self.children
            .iter()
            .all(|child| child.name != dependency.remote.name)
    }

    pub(super) fn missing(&self) -> impl Iterator<Item = &ChartDependency> {
        self.dependencies
            .iter()
            .filter(|dependency| self.lacks(dependency))
    }
}

struct Loader<'f> {
    reader: ChartReader<'f>,
    files: Vec<ChartFile>,
    is_lenient: bool,
}

impl Loader<'_> {
    fn package(&mut self, path: &str, contents: Contents, depth: usize) -> Result<Package, Error> {
        if depth > MAX_DEPTH {
            return Err(Error::new(
                ErrorKind::Limit,
                "dependencies are nested too deeply or form a cycle",
                None,
            ));
        }
        let mut package = Package {
            path: path.to_owned(),
            ..Package::default()
        };
        let mut subcharts: BTreeMap<String, Contents> = BTreeMap::new();
        for (name, bytes) in contents {
            // Helm's loader puts a `.prov` file under `charts/` into `.Files`, not into a subchart.
            if let Some(inside) = name
                .strip_prefix("charts/")
                .filter(|inside| !inside.ends_with(".prov"))
            {
                let (subchart, name) = inside.split_once('/').unwrap_or((inside, ""));
                subcharts
                    .entry(subchart.to_owned())
                    .or_default()
                    .push((name.to_owned(), bytes));
                continue;
            }
            self.reader.budget.keep(parsed_size(&name, &bytes))?;
            self.files.push(ChartFile::new(&join(path, &name), &bytes));
            let list = if name.starts_with("templates/") {
                &mut package.templates
            } else {
                &mut package.other_files
            };
            list.insert(name, self.files.len() - 1);
        }
        self.metadata(&mut package)?;
        package.schema_file = package.other_files.remove("values.schema.json");
        let values = package
            .other_files
            .remove("values.yaml")
            .map(|index| &self.files[index]);
        package.values = values.map(|file| ValuesLayer::file(&file.path, &file.text));
        for document in package.values.iter().flat_map(ValuesLayer::documents) {
            self.reader.budget.keep(document.size())?;
        }
        // Helm skips names that start with `_` or `.`. Any other entry must be a chart, so `charts/README.md` is an error.
        for (name, contents) in subcharts
            .into_iter()
            .filter(|(name, _)| !name.starts_with(['_', '.']))
        {
            let path = join(path, &format!("charts/{name}"));
            let contents = match &contents[..] {
                [(_, bytes)] if name.ends_with(".tgz") => self.reader.unpack(&path, bytes)?,
                _ => contents,
            };
            let child = self.package(&path, contents, depth + 1).map_err(|error| {
                Error::new(
                    error.kind,
                    format!(
                        "error unpacking subchart {name} in {}: {}",
                        package.name, error.message
                    ),
                    error.place,
                )
            });
            package.children.push(child?);
        }

        let mut found = BTreeSet::new();
        for index in 0..package.dependencies.len() {
            if package.lacks(&package.dependencies[index]) {
                let dependency = &mut package.dependencies[index];
                found.extend(dependency.find(self.reader.project, path, self.is_lenient));
            }
        }
        for path in found {
            let contents = self.reader.read(&path)?;
            package
                .children
                .push(self.package(&path, contents, depth + 1)?);
        }
        if let Some(file) = package.schema_file {
            let text = &self.files[file].text;
            package.bundled_schema = bundle(text, &self.contained_schemas(&package));
            let text = package.bundled_schema.as_ref().unwrap_or(text);
            ValuesSchema::charge_parsing(text, self.reader.budget)?;
        }
        Ok(package)
    }

    fn contained_schemas<'s>(&'s self, package: &'s Package) -> Vec<ContainedSchema<'s>> {
        let text = |file: usize| self.files[file].text.as_str();
        let schemas = package.children.iter().filter_map(|child| {
            let files = child.other_files.iter();
            Some(ContainedSchema {
                text: text(child.schema_file?),
                files: files.map(|(name, &file)| (&**name, text(file))).collect(),
            })
        });
        schemas.collect()
    }

    fn yaml(&self, index: usize) -> Result<WrittenValue, Error> {
        let file = &self.files[index];
        let written = WrittenValue::parse(&file.text, Syntax::Yaml).map_err(|error| {
            invalid(
                file.at(error.span),
                format!("cannot load Chart.yaml: {}", error.message),
            )
        })?;
        self.reader.budget.keep(written.size())?;
        Ok(written)
    }

    fn metadata(&self, package: &mut Package) -> Result<(), Error> {
        let files = &mut package.other_files;
        let own = files
            .remove("Chart.yaml")
            .ok_or_else(|| Error::new(ErrorKind::Chart, "Chart.yaml file is missing", None))?;
        let metadata = self.yaml(own)?;
        validate(&metadata, self.is_lenient)
            .map_err(|(span, message)| invalid(self.files[own].at(span), message))?;
        let lock = files
            .remove("Chart.lock")
            .or(files.get("requirements.lock").copied());
        let lock = lock
            .and_then(|lock| self.yaml(lock).ok())
            .unwrap_or_default();
        // Helm reads `requirements.yaml` after `Chart.yaml`, even for `apiVersion: v2`, so its dependencies take precedence.
        let requirements = files
            .get("requirements.yaml")
            .map(|&file| self.yaml(file).map(|written| (file, written)))
            .transpose()?;
        let (file, declaring) = match &requirements {
            Some((file, written)) if written.get("dependencies").is_some() => (*file, written),
            _ => (own, &metadata),
        };
        for entry in declaring.items_at("dependencies") {
            let [name, alias, repository, version] =
                ["name", "alias", "repository", "version"].map(|key| entry.text_at(key));
            let fail = |problem| {
                invalid(
                    self.files[file].at(entry.span_at("name")),
                    format!("validation: {problem}"),
                )
            };
            if alias
                .contains(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter))
            {
                return Err(fail(format!(
                    "dependency {name:?} has disallowed characters in the alias"
                )));
            }
            let key = if alias.is_empty() {
                name.clone()
            } else {
                alias
            };
            if package.dependencies.iter().any(|other| other.key == key) {
                return Err(fail(format!(
                    "more than one dependency with name or alias {key:?}"
                )));
            }
            if package.dependencies.len() == MAX_DEPENDENCIES {
                return Err(Error::new(
                    ErrorKind::Limit,
                    format!("the chart has more than {MAX_DEPENDENCIES} dependencies"),
                    None,
                ));
            }
            let mut remote = RemoteChart {
                repository,
                name,
                version,
            };
            let locked = lock
                .items_at("dependencies")
                .iter()
                .take(MAX_DEPENDENCIES)
                .filter(|locked| locked.text_at("name") == remote.name);
            if let Some(version) = locked
                .map(|locked| locked.text_at("version"))
                .find(|version| remote.accepts(version))
            {
                remote.version = version;
            }
            package.dependencies.push(ChartDependency {
                remote,
                key,
                entry: entry.clone(),
                file,
                unavailable: None,
            });
        }
        (package.name, package.version) = (metadata.text_at("name"), metadata.text_at("version"));
        (package.metadata, package.metadata_file) = (metadata, own);
        Ok(())
    }
}

fn invalid(place: FileSpan, message: String) -> Error {
    Error::new(ErrorKind::Chart, message, Some(place))
}
