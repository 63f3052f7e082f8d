//! What `helm lint` rejects, although the chart renders. The source is `pkg/chart/v2/lint/rules` of Helm.

mod address;
mod metadata;

use seaworthy_base::budget::Budget;
use seaworthy_base::span::Span;
use seaworthy_base::value::path::base_name;
use seaworthy_yaml::{Syntax, Tree};

use super::chart::Package;
use super::context::Context;
use super::files::{ChartFile, join};
use super::render::MAX_ERRORS;
use super::template::{TracedText, WrittenValue};
use super::{Chart, FileSpan};

/// A reason for which `helm lint` fails.
#[derive(Clone, Debug)]
pub struct LintError {
    /// The location to edit.
    pub place: FileSpan,
    /// One lower-case clause.
    pub message: String,
    /// The fix, in the imperative.
    pub help: &'static str,
}

/// The first errors of one chart.
#[derive(Default)]
struct LintErrors(Vec<LintError>);

impl LintErrors {
    fn add(&mut self, place: FileSpan, message: impl Into<String>, help: &'static str) {
        if self.0.len() < MAX_ERRORS {
            self.0.push(LintError {
                place,
                message: message.into(),
                help,
            });
        }
    }
}

impl Chart {
    /// The errors that do not depend on values. [`ChartOutput::lint_errors`](super::ChartOutput::lint_errors) has the others.
    ///
    /// Subcharts from a repository or an archive are skipped, and a placeholder is never an error.
    #[must_use]
    pub fn lint(&self, budget: &Budget) -> Vec<LintError> {
        let (root, mut errors) = (&self.root, LintErrors::default());
        metadata::check_fields(&self.files[root.metadata_file], &root.metadata, &mut errors);
        self.check_layout(&mut errors);
        // Helm reads the CRDs of subcharts only if the chart itself has the directory.
        let has_crds = root.other_files.keys().any(|it| it.starts_with("crds/"));
        let mut pending = vec![root];
        while let Some(package) = pending.pop() {
            metadata::check_loading(&self.files, package, &mut errors);
            for (name, &file) in package.other_files.iter().filter(|_| has_crds) {
                let file = &self.files[file];
                if is_crd_file(name) && budget.spend(file.text.len() / 2).is_ok() {
                    check_crds(file, &mut errors);
                }
            }
            let children = package.children.iter();
            pending.extend(children.filter(|child| is_maintained_with(package, child)));
        }
        errors.0
    }

    /// The location of the version.
    #[must_use]
    pub fn version_place(&self) -> FileSpan {
        self.files[self.root.metadata_file].at(self.root.metadata.span_at("version"))
    }

    fn check_layout(&self, errors: &mut LintErrors) {
        let root = &self.root;
        let start = |file: usize| self.files[file].at(Span::default());
        for (name, &file) in &root.templates {
            if !matches!(extension(name), "yaml" | "yml" | "tpl" | "txt") {
                errors.add(
                    start(file),
                    format!("template `{}` has an invalid extension", base_name(name)),
                    "use `.yaml`, `.yml`, `.tpl` or `.txt`, or list it in `.helmignore`",
                );
            }
        }
        for name in ["templates", "crds"] {
            if let Some(&file) = root.other_files.get(name) {
                let message = format!("`{name}` must be a directory");
                errors.add(start(file), message, "rename or remove the file");
            }
        }
        for child in &root.children {
            let mut declared = root.dependencies.iter();
            if !declared.any(|it| it.remote.name == child.name) {
                errors.add(
                    self.name_place(),
                    format!("subchart `{}` is not in `dependencies`", child.name),
                    "add it to `dependencies`, or remove it from `charts/`",
                );
            }
        }
        let lock = join(&root.path, "Chart.lock");
        if let Some(file) = self.files.iter().find(|file| *file.path == *lock)
            && let Err(error) = WrittenValue::parse(&file.text, Syntax::Yaml)
        {
            errors.add(
                file.at(error.span),
                "`Chart.lock` is not valid YAML",
                "run `helm dependency update`",
            );
        }
    }
}

/// Whether a subchart is a directory in `charts/` that does not come from a repository.
fn is_maintained_with(parent: &Package, child: &Package) -> bool {
    let mut entries = parent.dependencies.iter().map(|it| &it.remote);
    child.path.starts_with(&join(&parent.path, "charts/"))
        && extension(&child.path) != "tgz"
        && !entries.any(|it| {
            it.name == child.name
                && !it.repository.is_empty()
                && !it.repository.starts_with("file://")
        })
}

fn extension(path: &str) -> &str {
    base_name(path).rsplit_once('.').map_or("", |(_, end)| end)
}

fn has_extension(path: &str, extensions: &[&str]) -> bool {
    let own = extension(path);
    extensions.iter().any(|it| it.eq_ignore_ascii_case(own))
}

fn is_crd_file(name: &str) -> bool {
    name.starts_with("crds/") && has_extension(name, &["yaml", "yml", "json"])
}

/// Reports the first document that is not a CRD.
fn check_crds(file: &ChartFile, errors: &mut LintErrors) {
    let (tree, name) = (Tree::from_yaml(&file.text), base_name(&file.path));
    for document in tree.documents() {
        if let Some(error) = document.error() {
            return errors.add(
                file.at(error.span.first_line(&file.text)),
                format!("`{name}` in `crds/` is not valid YAML"),
                "write plain YAML; Helm does not render templates in `crds/`",
            );
        }
        let Some(root) = document.root().filter(|root| !root.is_null()) else {
            continue;
        };
        let group = root.text_or_empty("apiVersion");
        let key = if !root.has_text("kind", "CustomResourceDefinition") {
            "kind"
        } else if !group.starts_with("apiextensions.k8s.io") {
            "apiVersion"
        } else {
            continue;
        };
        return errors.add(
            file.at(root.get(key).unwrap_or(root).span().first_line(&file.text)),
            format!("`{name}` in `crds/` has a document that is not a CRD"),
            "move it out of `crds/`, or list it in `.helmignore`",
        );
    }
}

/// Checks the output of the template `name`, which `helm lint` reads with the parser of Kubernetes.
pub(super) fn check_output(
    context: &Context<'_>,
    name: &str,
    output: &TracedText<'_>,
) -> Option<LintError> {
    let is_own = name.split('/').nth(1) == Some("templates");
    if !is_own || !has_extension(name, &["yaml", "yml"]) {
        return None;
    }
    let text = output.text;
    let error = |span: Span, message: &str, help| {
        Some(LintError {
            place: context.locate(output.source_of(span.range()))?,
            message: message.to_owned(),
            help,
        })
    };
    let starts = memchr::memmem::find_iter(text.as_bytes(), "\n---").map(|at| at + 1);
    for start in text
        .starts_with("---")
        .then_some(0)
        .into_iter()
        .chain(starts)
    {
        let rest = text[start + 3..].lines().next().unwrap_or_default().trim();
        if !rest.is_empty() && !rest.starts_with('#') {
            return error(
                Span::new(start, start + 3),
                "text follows `---` on the same line of the output",
                "keep the line break after `---`; `{{-` and `-}}` remove it",
            );
        }
    }
    const POLICY: &str = "helm.sh/resource-policy";
    if !text.contains(POLICY) || !text.contains("items") {
        return None;
    }
    let tree = Tree::from_yaml(text);
    let list = tree.root().filter(|root| root.has_text("kind", "List"))?;
    let mut items = list.items_at("items");
    let policy = items.find_map(|item| item.at("/metadata/annotations")?.get(POLICY))?;
    error(
        policy.key()?.span(),
        "Helm ignores `helm.sh/resource-policy` on an item of a `List`",
        "write the item as a document of its own",
    )
}
