//! `source.helm`: <https://argo-cd.readthedocs.io/en/stable/user-guide/helm/>.

use seaworthy_helm::{Release, RemoteChart, SetKind, ValuesLayer};
use seaworthy_kustomize::Value;

use super::Application;
use crate::render::chart::Install;
use crate::render::job::{Job, JobResult, Stop};
use crate::render::paths;
use crate::source::PathPattern;

/// Renders a chart from a Helm repository or registry.
pub(super) fn render_remote(
    job: &mut Job<'_>,
    app: &Application<'_>,
    source: &Value,
) -> JobResult<Vec<Value>> {
    let url = source.text_of("repoURL").trim_end_matches('/');
    let (repository, name) = source
        .non_empty("chart")
        .map_or_else(|| paths::split(url), |chart| (url, chart.text()));
    let remote = RemoteChart {
        repository: if repository.contains("://") {
            repository.to_owned()
        } else {
            format!("oci://{repository}")
        },
        name: name.to_owned(),
        version: source.text_of("targetRevision").to_owned(),
    };
    // Rules check the values of well-known charts even if the chart is not here.
    let files = SourceFiles {
        app,
        source,
        root: "",
        chart: "",
    };
    let mut missing = None;
    for entry in source
        .at(&["helm", "valueFiles"])
        .into_iter()
        .flat_map(Value::items)
    {
        if entry.text().starts_with('$')
            && let Ok(path) = files.resolve(job, entry)
        {
            if files.referenced(entry).is_some()
                && !is_pattern(&path)
                && !paths::exists(job.files, &path)
            {
                missing.get_or_insert(entry);
            }
            job.rendering
                .values_files
                .push((entry.text().to_owned(), path));
        }
    }
    let chart = job.remote_chart(
        Some(remote),
        source.get("chart").unwrap_or(source),
        source.get("targetRevision"),
    );
    // A file of another source is missing with or without the chart.
    let is_required = !source
        .get("helm")
        .is_some_and(|helm| helm.flag("ignoreMissingValueFiles"));
    if let Some(error @ Stop::Error(_)) = missing
        .filter(|_| is_required)
        .map(|entry| files.missing(job, entry))
    {
        return Err(error);
    }
    let chart = chart?;
    render(job, app, source, &chart, &chart)
}

/// Renders the chart at `chart`, in the repository at `root`.
pub(super) fn render(
    job: &mut Job<'_>,
    app: &Application<'_>,
    source: &Value,
    root: &str,
    chart: &str,
) -> JobResult<Vec<Value>> {
    let no_options = Value::map(source.origin);
    let options = source.get("helm").unwrap_or(&no_options);
    let namespace = options
        .non_empty("namespace")
        .unwrap_or(&app.namespace)
        .text();
    let release = Release {
        name: options
            .non_empty("releaseName")
            .unwrap_or(app.name)
            .text()
            .to_owned(),
        namespace: if namespace.is_empty() {
            "default"
        } else {
            namespace
        }
        .to_owned(),
        kube_version: options
            .non_empty("kubeVersion")
            .map(|version| version.text().to_owned()),
        api_versions: options
            .items_of("apiVersions")
            .iter()
            .map(|version| version.text().to_owned())
            .collect(),
        include_crds: !options.flag("skipCrds"),
        // Argo CD renders tests, but never applies them.
        skip_tests: options.flag("skipTests") || !job.settings.is_exact,
        skip_schema_validation: options.flag("skipSchemaValidation"),
        ..Release::default()
    };
    let mut install = Install::new(release, app.name.origin);
    install.has_cluster = false;
    let files = SourceFiles {
        app,
        source,
        root,
        chart,
    };
    install.release.values = files.values(job, options)?;
    if let Some(values) = options.get("valuesObject").or(options.get("values")) {
        install.add_values(job, values);
    }
    for is_string in [false, true] {
        // The image updater writes the key in lower case.
        let parameters = options.items_of("parameters").iter();
        for parameter in parameters
            .filter(|one| is_string == (one.flag("forceString") || one.flag("forcestring")))
        {
            let value = parameter.get("value").unwrap_or(parameter);
            let mut text = app.expand(source, value.text());
            if !(text.starts_with('{') && text.ends_with('}')) {
                text = text.replace("\\,", ",").replace(',', "\\,");
            }
            let kind = if is_string {
                SetKind::String
            } else {
                SetKind::Typed
            };
            install.set(
                job,
                kind,
                &format!("{}={text}", parameter.text_of("name")),
                value.origin,
            );
        }
    }
    for parameter in options.items_of("fileParameters") {
        let path = parameter.get("path").unwrap_or(parameter);
        let text = job
            .chart_file(chart, &files.resolve(job, path)?)
            .ok_or_else(|| files.missing(job, path))?;
        install.set(
            job,
            SetKind::Literal,
            &format!("{}={text}", parameter.text_of("name")),
            path.origin,
        );
    }
    job.install(chart, install)
}

/// Finds the files that the options of a source refer to.
struct SourceFiles<'a> {
    app: &'a Application<'a>,
    source: &'a Value,
    root: &'a str,
    chart: &'a str,
}

impl SourceFiles<'_> {
    fn values(&self, job: &Job<'_>, options: &Value) -> JobResult<Vec<ValuesLayer>> {
        let entries = options.items_of("valueFiles");
        let resolved = entries
            .iter()
            .map(|entry| self.resolve(job, entry))
            .collect::<JobResult<Vec<_>>>()?;
        let mut layers = Vec::new();
        let mut taken = resolved.clone();
        for (entry, path) in entries.iter().zip(&resolved) {
            let is_pattern = is_pattern(path);
            let mut is_found = false;
            for path in if is_pattern {
                matching(job, path)
            } else {
                vec![path.clone()]
            } {
                let Some(text) = job.chart_file(self.chart, &path) else {
                    continue;
                };
                is_found = true;
                if !is_pattern || !taken.contains(&path) {
                    layers.push(ValuesLayer::file(&path, &text));
                    taken.push(path);
                }
            }
            if !is_found && !options.flag("ignoreMissingValueFiles") {
                return Err(self.missing(job, entry));
            }
        }
        Ok(layers)
    }

    fn resolve(&self, job: &Job<'_>, entry: &Value) -> JobResult<String> {
        if entry.text().contains("://") {
            return Err(Stop::Gap(
                entry.origin,
                format!(
                    "{} reads values from a URL or through a plugin",
                    self.app.title()
                ),
            ));
        }
        let referenced = self.referenced(entry);
        let root = match referenced {
            Some(source) => &super::checkout(job, source)?.root,
            None => self.root,
        };
        let text = match entry.text().find('/').filter(|_| referenced.is_some()) {
            Some(slash) => &entry.text()[slash..],
            None => entry.text(),
        };
        let path = self.app.expand(self.source, text);
        let path = paths::join(
            if path.starts_with('/') {
                root
            } else {
                self.chart
            },
            &path,
        );
        path.filter(|path| paths::relative(root, path).is_some())
            .ok_or_else(|| {
                job.error(
                    entry,
                    format!("file `{}` is outside the repository", entry.text()),
                    "use a second source with `ref` for it",
                )
            })
    }

    /// The source that an entry such as `$values/shop.yaml` starts with.
    fn referenced(&self, entry: &Value) -> Option<&Value> {
        let (name, _) = entry.text().strip_prefix('$')?.split_once('/')?;
        self.app
            .sources
            .iter()
            .find(|source| source.text_of("ref") == name)
    }

    fn missing(&self, job: &Job<'_>, entry: &Value) -> Stop {
        let is_certain = job
            .inputs
            .checkouts
            .values()
            .all(|checkout| checkout.is_certain);
        job.missing_path(entry, &self.app.title(), is_certain)
    }
}

fn is_pattern(path: &str) -> bool {
    path.contains(['*', '?', '['])
}

/// The files that match a pattern: those of a directory, then those of its subdirectories.
fn matching(job: &Job<'_>, pattern: &str) -> Vec<String> {
    let (directory, matcher) = (paths::fixed_prefix(pattern), PathPattern::new(pattern));
    let mut found = Vec::new();
    paths::walk(job, directory, |path, is_directory| {
        found.extend(
            Some(paths::below(directory, path))
                .filter(|path| !is_directory && matcher.matches(path)),
        );
        true
    });
    found.sort_by(|left, right| paths::split(left).cmp(&paths::split(right)));
    found
}
