//! How much of a chart was seen.

use std::sync::Arc;

/// The branches of one chart: the bodies of `if`, `else`, `with` and `range` in its own templates.
#[derive(Clone, Debug, Default)]
pub struct ChartCoverage {
    /// The directory of the chart, as reports show it.
    pub path: Arc<str>,
    /// The number of its branches; 0 if it was not explored in this run.
    pub branches: usize,
    /// The file and the first line of each branch that no values reached, in the order of files and lines.
    pub unreached: Vec<(Arc<str>, u32)>,
    /// Why it was not explored, or not to the end.
    pub stopped: Option<&'static str>,
}

impl ChartCoverage {
    /// The number of branches that were rendered.
    #[must_use]
    pub const fn reached(&self) -> usize {
        self.branches - self.unreached.len()
    }
}
