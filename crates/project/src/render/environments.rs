//! The environments that a configuration lists for charts.

use std::collections::BTreeMap;

use super::{Renderer, ValuesFile};

/// The values files of each environment, by the directory of the chart and the name of the environment.
pub type Environments = BTreeMap<String, BTreeMap<String, Vec<ValuesFile>>>;

impl Renderer<'_> {
    /// The environments of a chart, with those of their files that exist. An earlier commit can lack some of them, or all.
    pub(super) fn environments_of(&self, chart: &str) -> Vec<(&str, Vec<ValuesFile>)> {
        let declared = self.environments.get(chart).into_iter().flatten();
        let found = declared.filter_map(|(name, listed)| {
            let mut files = listed.clone();
            files.retain(|file| self.files.read(&file.path).is_ok());
            (listed.is_empty() || !files.is_empty()).then_some((name.as_str(), files))
        });
        found.collect()
    }
}
