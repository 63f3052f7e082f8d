//! `extends` and `--config`: inherits settings from other files.

use std::env;
use std::path::{Path, PathBuf};

use seaworthy_base::files::Locator;
use seaworthy_base::finding::Problem;
use seaworthy_project::source::{confine, confine_link, read_file, relative_path, resolved, shown};

use super::file::Configuration;
use super::find::ConfigError;
use super::options::Options;

/// The most files that one configuration can extend, directly or not. This bounds the work on hostile input.
const MAX_BASES: usize = 64;

impl Configuration {
    /// Reads a file and all files that it extends.
    ///
    /// # Errors
    ///
    /// When a file is unreadable, invalid or outside the repository, or `extends` is circular.
    pub fn load(file: &Path) -> Result<Self, ConfigError> {
        let text = confine_link(file)
            .and_then(|()| read_file(file))
            .map_err(|error| ConfigError::from_text(file, error))?;
        Self::with_bases(file, text, &mut vec![resolved(file)], &mut 0)
    }

    /// `open` is the stack of files being read, ending with this one. `count` is the number of files read so far.
    fn with_bases(
        file: &Path,
        text: String,
        open: &mut Vec<PathBuf>,
        count: &mut usize,
    ) -> Result<Self, ConfigError> {
        let mut own = Self::read(file, text).map_err(ConfigError::Wrong)?;
        let current = env::current_dir().unwrap_or_default();
        own.confine_paths(file)?;
        own.check_environments(file)?;
        for word in own.extends.0.clone() {
            let wrong = |message: String, help: Option<String>| {
                let places = Locator::new(own.path.clone(), &own.text);
                ConfigError::Wrong(vec![Problem {
                    help,
                    ..places.problem(word.span, message)
                }])
            };
            let directory = file.parent().unwrap_or(Path::new(""));
            let base = resolved(&directory.join(&word.text));
            if let Some(first) = open.iter().position(|file| *file == base) {
                let circle = open[first..].iter().chain([&base]);
                let names =
                    circle.map(|file| format!("`{}`", shown(&relative_path(&current, file))));
                let names = names.collect::<Vec<_>>().join(" extends ");
                let help = Some("remove this `extends`".to_owned());
                return Err(wrong(format!("circular `extends`: {names}"), help));
            }
            *count += 1;
            if *count > MAX_BASES {
                let message = format!("the configuration extends more than {MAX_BASES} files");
                return Err(wrong(message, Some("merge some of them".to_owned())));
            }
            let text = read_file(&base)
                .map_err(|error| wrong(format!("`{}` {}", word.text, error.message), error.help))?;
            open.push(base.clone());
            let base = Self::with_bases(&relative_path(&current, &base), text, open, count)?;
            open.pop();
            own.bases.push(base);
        }
        own.inherit();
        Ok(own)
    }

    /// Makes the file of `--config` the first one that this configuration extends.
    pub(super) fn on_central(mut self, options: &Options) -> Result<Self, ConfigError> {
        let Some(file) = &options.rules.config else {
            return Ok(self);
        };
        let central = Self::load(file)?;
        let contains = |outer: &Self, inner: &Self| {
            outer
                .chain()
                .iter()
                .any(|base| resolved(Path::new(&*base.path)) == resolved(Path::new(&*inner.path)))
        };
        if !self.is_file() || contains(&central, &self) {
            return Ok(central);
        }
        if central.fails_on_gaps() {
            self.fail_on_gaps = Some(true);
        }
        self.bases.retain(|base| !contains(&central, base));
        self.bases.insert(0, central);
        self.inherit();
        Ok(self)
    }

    /// Refuses paths that lead out of the repository of `file`.
    fn confine_paths(&self, file: &Path) -> Result<(), ConfigError> {
        let rules = self.custom_rules.iter().map(|directory| &directory.0);
        for path in self.extends.0.iter().chain(rules).chain(&self.baseline) {
            if let Err(error) = confine(&file.with_file_name("").join(&path.text), file) {
                let places = Locator::new(self.path.clone(), &self.text);
                let problem = places.problem(path.span, format!("`{}` {error}", path.text));
                return Err(ConfigError::Wrong(vec![Problem {
                    help: error.help,
                    ..problem
                }]));
            }
        }
        Ok(())
    }

    /// Inherits versions, clusters, external objects and roles.
    fn inherit(&mut self) {
        for base in self.bases.iter().rev() {
            if self.kubernetes.0.is_empty() {
                self.kubernetes.clone_from(&base.kubernetes);
            }
            if self.clusters.is_empty() {
                self.clusters.clone_from(&base.clusters);
            }
        }
        let external = self.bases.iter().flat_map(|base| base.external.clone());
        self.external = external.chain(self.external.clone()).collect();
        let roles = self.bases.iter().flat_map(|base| base.roles.0.clone());
        self.roles.0.extend(roles.collect::<Vec<_>>());
        self.complete_clusters();
    }
}
