//! The schemas of `--schema-location`: CRDs, and JSON Schemas in the layouts and templates of kubeconform.

use std::path::{Path, PathBuf};
use std::str::FromStr;

use seaworthy_api::{CustomKinds, SchemaLookup, SchemaSource, UserSchemas};
use seaworthy_base::value::{Version, near};
use seaworthy_json_schema::Schema;
use seaworthy_yaml::Tree;

use super::{read_file, shown, syntax_of, yaml_files};

/// A file, directory or path template with schemas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SchemaLocation {
    /// The part of the path before the first variable. It must exist.
    root: PathBuf,
    /// Paths with variables, in the order in which they are tried.
    templates: Vec<String>,
    /// Whether the user gave a path without variables.
    is_plain: bool,
}

/// The template variables of kubeconform.
const VARIABLES: [&str; 6] = [
    "NormalizedKubernetesVersion",
    "StrictSuffix",
    "ResourceKind",
    "ResourceAPIVersion",
    "Group",
    "KindSuffix",
];

/// The supported directory layouts: kubeconform's default, the CRD catalog, and the output of `openapi2jsonschema`.
const LAYOUTS: [&str; 4] = [
    "{{NormalizedKubernetesVersion}}-standalone{{StrictSuffix}}/{{ResourceKind}}{{KindSuffix}}.json",
    "{{Group}}/{{ResourceKind}}_{{ResourceAPIVersion}}.json",
    "{{ResourceKind}}{{KindSuffix}}.json",
    "{{ResourceKind}}_{{ResourceAPIVersion}}.json",
];

impl FromStr for SchemaLocation {
    type Err = String;

    /// Parses a directory, a file, or a path with variables such as `{{.ResourceKind}}`.
    fn from_str(text: &str) -> Result<Self, String> {
        if text.starts_with("http://") || text.starts_with("https://") {
            return Err(format!(
                "URLs are not supported; download `{text}` and pass the directory"
            ));
        }
        let template = normal(text)?;
        let root = template.split("{{").next().unwrap_or_default();
        let is_whole = root.len() == template.len();
        let root = if is_whole {
            root
        } else {
            root.rfind('/').map_or(".", |at| &root[..at])
        };
        let root = PathBuf::from(if root.is_empty() { "/" } else { root });
        if !root.exists() {
            return Err(format!("`{}` does not exist", shown(&root)));
        }
        let below = |layout: &str| format!("{}/{layout}", template.trim_end_matches('/'));
        let templates = if template.ends_with("json") {
            vec![template]
        } else {
            LAYOUTS.iter().map(|layout| below(layout)).collect()
        };
        Ok(Self {
            root,
            templates,
            is_plain: is_whole,
        })
    }
}

impl SchemaLocation {
    /// The file or directory that contains all of its schemas.
    #[must_use]
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Reads the CRDs of the location. Adds a warning for each unreadable file, and one if there is no schema of any type.
    fn read_crds(&self, warnings: &mut Vec<String>) -> CustomKinds {
        let mut crds = CustomKinds::default();
        let entries = entries(&self.root);
        // kubeconform's default layout has hundreds of thousands of files, and no CRDs.
        let is_default_layout = entries
            .iter()
            .any(|it| file_name(it).contains("-standalone") && it.is_dir());
        if is_default_layout || !self.is_plain && !entries.is_empty() {
            return crds;
        }
        let mut files = vec![self.root.clone()];
        if self.root.is_dir() {
            files = yaml_files(&self.root).unwrap_or_else(|error| {
                warnings.push(error.to_string());
                Vec::new()
            });
            files.extend(
                entries
                    .iter()
                    .filter(|it| is_json(it) && !is_json_schema(it))
                    .cloned(),
            );
        }
        for file in files {
            if let Err(cause) = add_crds(&mut crds, &file) {
                warnings.push(format!(
                    "cannot read schemas from `{}`: {cause}",
                    shown(&file)
                ));
            }
        }
        let nested = entries.iter().flat_map(|entry| self::entries(entry));
        let mut files = entries.iter().cloned().chain(nested);
        if crds.is_empty() && !is_json(&self.root) && !files.any(|file| is_json_schema(&file)) {
            warnings.push(format!(
                "no schema in `{}`: expected `apiextensions.k8s.io/v1` CRDs, or JSON Schemas named `GROUP/KIND_VERSION.json`",
                shown(&self.root)
            ));
        }
        crds
    }
}

fn add_crds(crds: &mut CustomKinds, file: &Path) -> Result<(), String> {
    let text = read_file(file).map_err(|error| error.message)?;
    if !text.contains("CustomResourceDefinition") {
        return Ok(());
    }
    let mut tree = Tree::default();
    tree.parse(&text, syntax_of(&shown(file)));
    crds.add(&tree);
    let error = tree.documents().find_map(|document| document.error());
    error.map_or(Ok(()), |error| {
        let before = text.bytes().take(error.span.start as usize);
        let line = before.filter(|byte| *byte == b'\n').count() + 1;
        Err(format!("syntax error on line {line}"))
    })
}

/// Returns the sorted entries of a directory; none for a file.
fn entries(directory: &Path) -> Vec<PathBuf> {
    let entries = directory.read_dir().into_iter().flatten().flatten();
    let mut paths: Vec<_> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn file_name(path: &Path) -> String {
    path.file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase()
}

fn is_json(path: &Path) -> bool {
    path.extension()
        .is_some_and(|extension| extension == "json")
}

/// Returns whether the file name ends in an API version, as in all of [`LAYOUTS`].
fn is_json_schema(path: &Path) -> bool {
    let name = file_name(path);
    let version = name
        .rsplit(['_', '-'])
        .next()
        .and_then(|it| it.strip_prefix('v'));
    is_json(path) && version.is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()))
}

/// The template with every variable written as `{{Name}}`.
fn normal(text: &str) -> Result<String, String> {
    let mut out = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) = after
            .split_once("}}")
            .ok_or_else(|| format!("unclosed `{{{{` in `{text}`"))?;
        let name = name.trim().trim_start_matches('.').trim();
        if !VARIABLES.contains(&name) {
            let near =
                near::nearest(name, VARIABLES).map(|near| format!("; did you mean `{near}`?"));
            let known = || format!("; expected one of `{}`", VARIABLES.join("`, `"));
            return Err(format!(
                "unknown variable `{name}`{}",
                near.unwrap_or_else(known)
            ));
        }
        out.push_str(&format!("{before}{{{{{name}}}}}"));
        rest = after;
    }
    out.push_str(rest);
    Ok(out)
}

/// Reads the CRDs of all locations, and returns them with a warning for each location without schemas and each unreadable file.
///
/// JSON Schemas are looked up later, in the given order.
#[must_use]
pub fn read_schemas(locations: Vec<SchemaLocation>) -> (UserSchemas, Vec<String>) {
    let (mut crds, mut warnings) = (CustomKinds::default(), Vec::new());
    if locations.is_empty() {
        return (UserSchemas::default(), warnings);
    }
    for location in &locations {
        crds.merge(location.read_crds(&mut warnings));
    }
    (UserSchemas::new(crds, SchemaFiles(locations)), warnings)
}

/// The JSON Schemas on disk.
#[derive(Debug)]
struct SchemaFiles(Vec<SchemaLocation>);

impl SchemaSource for SchemaFiles {
    fn find(&self, api_version: &str, kind: &str, version: Option<Version>) -> SchemaLookup {
        if !is_inside(api_version, kind) {
            return SchemaLookup::Nowhere;
        }
        let templates = self.0.iter().flat_map(|location| &location.templates);
        let paths = templates.flat_map(|template| paths(template, api_version, kind, version));
        let mut files = paths.map(PathBuf::from).filter(|path| path.is_file());
        files.next().map_or(SchemaLookup::Nowhere, read)
    }
}

/// Returns whether the names are safe path segments, so that a manifest cannot escape the directory.
fn is_inside(api_version: &str, kind: &str) -> bool {
    let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
    [group, version, kind]
        .iter()
        .all(|name| !name.contains(['/', '\\', '\0']) && !name.contains(".."))
}

/// Expands a template, with and without `-strict`.
fn paths(template: &str, api_version: &str, kind: &str, version: Option<Version>) -> Vec<String> {
    if !template.contains("{{") {
        let is_of = is_called(Path::new(template), &kind.to_lowercase());
        return if is_of {
            vec![template.to_owned()]
        } else {
            Vec::new()
        };
    }
    let (group, own) = api_version
        .rsplit_once('/')
        .unwrap_or((api_version, api_version));
    let first = group.split('.').next().unwrap_or_default().to_lowercase();
    let suffix = match api_version.split_once('/') {
        Some((_, version)) => format!("-{first}-{}", version.to_lowercase()),
        None => format!("-{first}"),
    };
    let version = version.map_or_else(|| "master".to_owned(), |version| format!("v{version}.0"));
    let fill = |strict: &str| {
        template
            .replace("{{NormalizedKubernetesVersion}}", &version)
            .replace("{{StrictSuffix}}", strict)
            .replace("{{ResourceKind}}", &kind.to_lowercase())
            .replace("{{ResourceAPIVersion}}", own)
            .replace("{{Group}}", group)
            .replace("{{KindSuffix}}", &suffix)
    };
    vec![fill("-strict"), fill("")]
}

/// Returns whether a file is named after the kind: `widget.json`, `widget_v1.json`, `widget-example-v1.json`.
fn is_called(file: &Path, kind: &str) -> bool {
    let name = file_name(file);
    let rest = name.strip_prefix(kind);
    rest.is_some_and(|rest| rest.starts_with(['.', '_', '-']))
}

fn read(path: PathBuf) -> SchemaLookup {
    let text = match read_file(&path) {
        Ok(text) => text,
        Err(error) => return SchemaLookup::Broken(shown(&path), error.message),
    };
    let schema = serde_json::from_str(&text)
        .map_err(|error| error.to_string())
        .and_then(|schema| Schema::from_user(&schema));
    match schema {
        Ok(schema) => SchemaLookup::Schema(shown(&path), schema),
        Err(error) => SchemaLookup::Broken(shown(&path), error),
    }
}

#[cfg(test)]
mod tests {
    use super::{SchemaLocation, is_inside, paths};

    #[test]
    fn templates_of_kubeconform() {
        let template = "/s/{{NormalizedKubernetesVersion}}-standalone{{StrictSuffix}}/{{ResourceKind}}{{KindSuffix}}.json";
        let core = paths(template, "v1", "Pod", "1.34".parse().ok());
        assert_eq!(core[0], "/s/v1.34.0-standalone-strict/pod-v1.json");
        let grouped = paths(template, "networking.k8s.io/v1", "Ingress", None);
        assert_eq!(
            grouped[1],
            "/s/master-standalone/ingress-networking-v1.json"
        );
        let catalogue = "/c/{{Group}}/{{ResourceKind}}_{{ResourceAPIVersion}}.json";
        let custom = paths(catalogue, "cert-manager.io/v1", "Certificate", None);
        assert_eq!(custom[0], "/c/cert-manager.io/certificate_v1.json");
    }

    #[test]
    fn a_manifest_cannot_escape_the_directory() {
        assert!(is_inside("cert-manager.io/v1", "Certificate"));
        assert!(is_inside("v1", "Pod"));
        for (api_version, kind) in [
            ("example.org/v1", "../../outside"),
            ("../v1", "Widget"),
            ("a/../b/v1", "Widget"),
            ("example.org/..", "Widget"),
            ("v1", "C:\\outside"),
        ] {
            assert!(!is_inside(api_version, kind), "{api_version} {kind}");
        }
    }

    #[test]
    fn rejects_invalid_locations() {
        for (text, why) in [
            ("https://example.org/schemas", "URLs are not supported"),
            ("src/{{.Kind}}.json", "unknown variable `Kind`"),
            ("src/{{.ResourceKnd}}.json", "did you mean `ResourceKind`?"),
            ("src/{{.Group", "unclosed"),
            ("no/such/folder", "`no/such/folder` does not exist"),
            ("no/such/{{.Group}}.json", "`no/such` does not exist"),
        ] {
            let error = text.parse::<SchemaLocation>().unwrap_err();
            assert!(error.contains(why), "{error}");
        }
        assert!("src".parse::<SchemaLocation>().is_ok());
    }
}
