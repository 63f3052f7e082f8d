//! `environments`: the values files that a chart is deployed with.

use std::path::{Path, PathBuf};

use seaworthy_base::files::Locator;
use seaworthy_base::finding::Problem;
use seaworthy_project::source::{confine, resolved};

use super::file::Configuration;
use super::find::ConfigError;
use super::values::Word;

/// One environment of a chart. Its paths are resolved.
#[derive(Clone, Debug)]
pub struct DeclaredEnvironment {
    /// The directory of the chart.
    pub chart: PathBuf,
    /// The name in findings.
    pub name: String,
    /// The values files. Later ones take precedence.
    pub files: Vec<PathBuf>,
}

impl Configuration {
    /// The environments of all extended files and of this one, lowest precedence first.
    pub(super) fn declared_environments(&self) -> Vec<DeclaredEnvironment> {
        let mut all = Vec::new();
        for file in self.chain() {
            let path = |word: &Word| resolved(&file.directory().join(&word.text));
            for (chart, environments) in &file.environments.0 {
                all.extend(
                    environments
                        .0
                        .iter()
                        .map(|(name, files)| DeclaredEnvironment {
                            chart: path(chart),
                            name: name.text.clone(),
                            files: files.iter().map(path).collect(),
                        }),
                );
            }
        }
        all
    }

    /// Checks that each chart and each values file exists in the repository of `file`.
    pub(super) fn check_environments(&self, file: &Path) -> Result<(), ConfigError> {
        let places = Locator::new(self.path.clone(), &self.text);
        let mut problems = Vec::new();
        let mut check = |word: &Word, fault: fn(&Path) -> Option<PathFault>| {
            let path = file.with_file_name("").join(&word.text);
            let fault = match confine(&path, file) {
                Ok(()) => fault(&path).map(|(why, help)| (why.to_owned(), Some(help.to_owned()))),
                Err(error) => Some((error.to_string(), error.help)),
            };
            problems.extend(fault.map(|(why, help)| Problem {
                help,
                ..places.problem(word.span, format!("`{}` {why}", word.text))
            }));
        };
        for (chart, environments) in &self.environments.0 {
            check(chart, chart_fault);
            for values in environments.0.iter().flat_map(|(_, files)| files) {
                check(values, values_fault);
            }
        }
        if problems.is_empty() {
            Ok(())
        } else {
            Err(ConfigError::Wrong(problems))
        }
    }
}

/// What is wrong with a path, and the help.
type PathFault = (&'static str, &'static str);

const RELATIVE: &str = "write the path relative to this file";

fn chart_fault(directory: &Path) -> Option<PathFault> {
    let is_chart = |directory: &Path| directory.join("Chart.yaml").is_file();
    if !is_chart(directory) {
        return Some(("has no `Chart.yaml`", RELATIVE));
    }
    let directory = resolved(directory);
    let charts = directory.parent().filter(|it| it.ends_with("charts"))?;
    is_chart(charts.parent()?).then_some((
        "is a subchart",
        "list the environments of the chart that includes it",
    ))
}

fn values_fault(file: &Path) -> Option<PathFault> {
    let why = if file.exists() {
        "is not a file"
    } else {
        "does not exist"
    };
    (!file.is_file()).then_some((why, RELATIVE))
}
