//! The branches of charts that were reached, for `--show coverage`.

use std::io;

use seaworthy_base::finding::ChartCoverage;

use super::visible;

/// Writes one line for each chart, and below it one for each template with branches that were not reached.
pub(super) fn write(charts: &[ChartCoverage], out: &mut dyn io::Write) -> io::Result<()> {
    for chart in charts {
        let (path, reached) = (visible::line(&chart.path), chart.reached());
        match (chart.branches, chart.stopped) {
            (0, None) => continue,
            (0, Some(reason)) => writeln!(out, "chart `{path}`: not explored, because {reason}")?,
            (all, None) => writeln!(out, "chart `{path}`: reached {reached} of {all} branches")?,
            (all, Some(reason)) => writeln!(
                out,
                "chart `{path}`: reached {reached} of {all} branches; {reason}"
            )?,
        }
        for branches in chart.unreached.chunk_by(|one, other| one.0 == other.0) {
            let mut lines: Vec<_> = branches.iter().map(|(_, line)| line.to_string()).collect();
            lines.dedup();
            let word = if lines.len() == 1 { "line" } else { "lines" };
            writeln!(
                out,
                "  not reached: {}, {word} {}",
                visible::line(&branches[0].0),
                lines.join(", ")
            )?;
        }
        writeln!(out)?;
    }
    Ok(())
}
