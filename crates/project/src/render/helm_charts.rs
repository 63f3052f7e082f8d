//! Builds a kustomization together with its `helmCharts`, as `kustomize build --enable-helm` does.

use seaworthy_base::files::Remote;
use seaworthy_helm::{Release, RemoteChart, ValuesLayer};
use seaworthy_kustomize::{ChartRequest, Value};

use super::chart::Install;
use super::job::{Job, JobResult, Stop};
use super::paths;

impl Job<'_> {
    pub(super) fn build_with_charts(
        &mut self,
        directory: &str,
        kustomization: &Value,
    ) -> JobResult<Vec<Value>> {
        let without_charts = self.builder.build(directory, kustomization, Vec::new())?;
        let mut outputs = Vec::new();
        for request in self.builder.take_chart_requests() {
            outputs.push(match self.inflate(&request) {
                Err(Stop::Gap(at, reason)) => {
                    self.builder.add_gap(at, reason);
                    None
                }
                objects => Some(objects?),
            });
        }
        if outputs.iter().all(Option::is_none) {
            return Ok(without_charts);
        }
        self.builder.provide_charts(outputs);
        Ok(self.builder.build(directory, kustomization, Vec::new())?)
    }

    fn inflate(
        &mut self,
        ChartRequest { directory, entry }: &ChartRequest,
    ) -> JobResult<Vec<Value>> {
        let name = entry.get("name").unwrap_or(entry);
        if self.settings.is_exact
            && !self
                .settings
                .kustomize_build_options
                .contains("--enable-helm")
        {
            return Err(self.error(
                name,
                "kustomize renders `helmCharts` only with `--enable-helm`",
                "add the flag to the build options",
            ));
        }
        let chart = self.find_chart(directory, entry, name);
        let text = |key| entry.get(key).map(|value| value.text().to_owned());
        let defaults = Release::default();
        let release = Release {
            name: text("releaseName")
                .or(text("nameTemplate"))
                .unwrap_or(defaults.name),
            namespace: text("namespace").unwrap_or(defaults.namespace),
            kube_version: text("kubeVersion"),
            api_versions: entry
                .items_of("apiVersions")
                .iter()
                .map(|version| version.text().to_owned())
                .collect(),
            include_crds: entry.flag("includeCRDs"),
            no_hooks: entry.flag("skipHooks"),
            skip_tests: entry.flag("skipTests"),
            ..defaults
        };
        let mut install = Install::new(release, name.origin);
        let (file, inline) = (entry.get("valuesFile"), entry.get("valuesInline"));
        let layers = match entry.text_of("valuesMerge") {
            "merge" => [inline, file],
            "replace" => [inline.or(file), None],
            _ => [file, inline],
        };
        for layer in layers
            .into_iter()
            .flatten()
            .chain(entry.items_of("additionalValuesFiles"))
        {
            if layer.is_string() {
                match self.values_file(directory, layer) {
                    Ok(values) => install.release.values.push(values),
                    // The file might be a part of the chart that is missing.
                    Err(stop) if is_in_chart_home(directory, entry, layer) => {
                        return Err(chart.err().unwrap_or(stop));
                    }
                    Err(stop) => return Err(stop),
                }
            } else {
                install.add_values(self, layer);
            }
            if layer.is_map()
                && file.is_none()
                && entry.text_of("valuesMerge") == "merge"
                && let Ok(chart) = &chart
            {
                let path = format!("{chart}/values.yaml");
                install.release.values.extend(
                    self.chart_file(chart, &path)
                        .map(|text| ValuesLayer::file(&path, &text)),
                );
            }
        }
        self.install(&chart?, install)
    }

    /// The chart in `chartHome`, where kustomize also keeps its downloads, or else the one in the cache.
    fn find_chart(&mut self, directory: &str, entry: &Value, at: &Value) -> JobResult<String> {
        let [name, version, repository] =
            ["name", "version", "repo"].map(|key| entry.text_of(key).to_owned());
        let home = chart_home(entry);
        let local = if version.is_empty() || repository.is_empty() {
            format!("{home}/{name}")
        } else {
            format!("{home}/{name}-{version}/{name}")
        };
        match paths::join(directory, &local).filter(|path| self.files.list(path).is_some()) {
            Some(path) => Ok(path),
            None => self.remote_chart(
                (!repository.is_empty()).then_some(RemoteChart {
                    repository,
                    name,
                    version,
                }),
                at,
                entry.get("version"),
            ),
        }
    }

    fn values_file(&mut self, directory: &str, entry: &Value) -> JobResult<ValuesLayer> {
        let written = entry.text();
        let path = match written.contains("://") {
            true => Some(self.download(&Remote::file(written), entry, None)?),
            false => paths::join(directory, written),
        };
        let Some(path) = path else {
            return Err(Stop::Gap(
                entry.origin,
                format!("values file `{written}` is not in this project"),
            ));
        };
        let Some(text) = self.read_text(&path) else {
            return Err(self.error(
                entry,
                format!("`{path}` does not exist"),
                "correct the path of the values file",
            ));
        };
        // It is an input of the build even if the chart is not downloaded.
        self.builder.source(&path);
        Ok(ValuesLayer::file(&path, &text))
    }
}

fn chart_home(entry: &Value) -> &str {
    entry.get("chartHome").map_or("charts", Value::text)
}

fn is_in_chart_home(directory: &str, entry: &Value, file: &Value) -> bool {
    let [home, file] = [chart_home(entry), file.text()].map(|path| paths::join(directory, path));
    home.zip(file)
        .is_none_or(|(home, file)| paths::relative(&home, &file).is_some())
}
