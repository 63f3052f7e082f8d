//! `seaworthy charts`: prints a shell script that downloads the charts that the project refers to.

use std::collections::{BTreeMap, BTreeSet};

use seaworthy_helm::{RemoteChart, shell_quoted};

use super::run::Run;
use super::{Error, print, terminal};
use crate::config::Options;

/// Prints one command for each chart that is not downloaded yet. It never runs them.
///
/// # Errors
/// If the configuration is invalid or a path does not exist.
pub fn charts(options: &Options) -> Result<u8, Error> {
    let run = Run::of(options)?;
    let project = &*run.discovery.project;
    let renderings = run.linter(options).renderings(&run.discovery);
    let unusable = |chart: &RemoteChart| {
        terminal::print_stderr(format_args!(
            "cannot download chart `{}` from `{}`",
            chart.name, chart.repository
        ))
    };

    // The commands by the comment that goes above them.
    let mut sections: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let released: BTreeSet<_> = renderings
        .iter()
        .flat_map(|rendering| &rendering.remote_charts)
        .collect();
    for chart in released
        .into_iter()
        .filter(|chart| chart.find(project).is_none())
    {
        match chart.pull_command() {
            Some(command) => sections
                .entry("Charts of releases".to_owned())
                .or_default()
                .extend([command]),
            None => unusable(chart),
        }
    }
    let dependencies: BTreeSet<_> = renderings
        .iter()
        .flat_map(|rendering| &rendering.chart)
        .flat_map(|chart| &chart.missing)
        .collect();
    for dependency in dependencies {
        // Only Helm knows the address behind the alias of a repository.
        let is_alias = ["@", "alias:"]
            .iter()
            .any(|start| dependency.chart.repository.starts_with(start));
        let (comment, command) = match (dependency.chart.pull_command(), dependency.build_command())
        {
            (Some(pull), Some(build)) => (format!("Dependencies; or run: {build}"), pull),
            (None, Some(build)) if is_alias => (
                "Dependencies that use an alias from `helm repo add`".to_owned(),
                build,
            ),
            _ => {
                unusable(&dependency.chart);
                continue;
            }
        };
        sections.entry(comment).or_default().insert(command);
    }
    if sections.is_empty() {
        terminal::print_stderr("no charts to download");
        return print(b"");
    }
    let root = project.shown("");
    let mut script = if matches!(root.as_str(), "" | ".") {
        String::new()
    } else {
        format!("cd -- {} || exit\n", shell_quoted(&root))
    };
    let mut printed = BTreeSet::new();
    for (comment, commands) in &sections {
        let new: Vec<_> = commands
            .iter()
            .map(String::as_str)
            .filter(|command| printed.insert(*command))
            .collect();
        if !new.is_empty() {
            script += &format!("# {comment}\n{}\n", new.join("\n"));
        }
    }
    print(script.as_bytes())
}
