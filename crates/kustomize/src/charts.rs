//! The entries of `helmCharts`. The builder does not render them: a first build asks for them, and a second one uses the results.

use std::collections::VecDeque;
use std::{mem, slice};

use super::accumulate::{Accumulation, Layer};
use super::resource::{BuildResource, ResourceId};
use super::{Builder, Result, Value};

/// A chart that a kustomization asks for.
#[derive(Clone, Debug)]
pub struct ChartRequest {
    /// The directory of the kustomization.
    pub directory: String,
    /// The entry of `helmCharts`, with the `chartHome` and the `namespace` that it inherits.
    pub entry: Value,
}

#[derive(Default)]
pub(super) struct ChartGenerators {
    requests: Vec<ChartRequest>,
    outputs: VecDeque<Option<Vec<Value>>>,
}

impl Builder<'_> {
    /// The charts that the last build left out. Those that are never taken become gaps.
    pub fn take_chart_requests(&mut self) -> Vec<ChartRequest> {
        mem::take(&mut self.charts.requests)
    }

    /// Gives the next build the objects of each request, in order; `None` for a chart that is not available.
    pub fn provide_charts(&mut self, outputs: Vec<Option<Vec<Value>>>) {
        self.charts.outputs = outputs.into();
    }

    pub(super) fn add_chart_gaps(&mut self) {
        for ChartRequest { entry, .. } in self.take_chart_requests() {
            self.add_gap(
                entry.origin,
                format!("chart `{}` is not rendered", entry.text_of("name")),
            );
        }
    }

    pub(super) fn inflate_chart(
        &mut self,
        layer: &Layer<'_>,
        entry: &Value,
        set: &mut Accumulation,
    ) -> Result {
        let output = self.charts.outputs.pop_front();
        if output.is_none() {
            let request = request(layer, entry.clone());
            self.require(&request.entry, "name")?;
            self.charts.requests.push(request);
        }
        let output = output.flatten();
        set.has_gap |= output.is_none() || !self.output.gaps.is_empty();
        for object in self.objects_of(output.unwrap_or_default())? {
            let mut resource = BuildResource::new(object);
            resource.is_from_chart = true;
            resource.metadata_map("annotations", entry.origin);
            let generator = ResourceId {
                kind: "HelmChartInflationGenerator",
                ..ResourceId::default()
            };
            self.extend_trails(
                layer,
                entry.origin,
                generator,
                slice::from_mut(&mut resource),
            )?;
            set.resources.push(resource);
        }
        self.check_unique(&set.resources, entry.get("name"))
    }
}

fn request(layer: &Layer<'_>, mut entry: Value) -> ChartRequest {
    // The fields of the deprecated `helmChartInflationGenerator`.
    let renamed = [
        ("chartName", "name"),
        ("chartVersion", "version"),
        ("chartRepoUrl", "repo"),
        ("values", "valuesFile"),
        ("valuesLocal", "valuesInline"),
    ];
    let renamed = renamed.map(|(old, new)| (new, entry.remove(old)));
    let inherited = [
        (
            "chartHome",
            layer.file.at(&["helmGlobals", "chartHome"]).cloned(),
        ),
        (
            "namespace",
            layer
                .ancestors()
                .find_map(|layer| layer.file.non_empty("namespace"))
                .cloned(),
        ),
    ];
    for (key, value) in renamed.into_iter().chain(inherited) {
        if let Some(value) = value {
            entry.get_or_insert(key, value);
        }
    }
    ChartRequest {
        directory: layer.directory.to_owned(),
        entry,
    }
}
