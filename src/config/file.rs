//! The keys of `seaworthy.yaml`. The reader, the JSON Schema and the reference page all use this table.

use std::env;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_api::UserSchemas;
use seaworthy_base::files::Locator;
use seaworthy_base::finding::{Problem, Severity};
use seaworthy_base::value::{Version, glob};
use seaworthy_model::{Cluster, External};
use seaworthy_project::source::{
    ExcludeError, Excludes, Globs, is_within, nearest, relative_path, shown,
};
use seaworthy_yaml::Tree;

use super::cluster::DeclaredCluster;
use super::options::Options;
use super::overrides::Override;
use super::purposes::{ByPurpose, PurposePaths};
use super::read::{ConfigReader, KeyDefinition, Keyed, key};
use super::roles::Roles;
use super::setting::RuleSetting;
use super::values::{Extends, FailOn, Glob, RuleDirectory, Versions, Word, WordTable};

/// The default name of the baseline.
const BASELINE: &str = "seaworthy-baseline.json";

/// The contents of `seaworthy.yaml`. The default equals an empty file.
#[derive(Clone, Debug, Default)]
pub struct Configuration {
    /// The files to inherit from.
    pub(super) extends: Extends,
    /// The profile to run instead of the default rules.
    pub profile: Option<Word>,
    /// The rules to run instead of the default, or in addition to the profile.
    pub select: Vec<Word>,
    /// The rules to skip.
    pub ignore: Vec<Word>,
    /// Rules that always run, and that only this file can suppress or weaken.
    pub enforce: Vec<Word>,
    /// Severities and parameters.
    pub rules: WordTable<RuleSetting>,
    /// Settings for some files and objects, in file order.
    pub overrides: Vec<Override>,
    /// Directories with custom rules, relative to this file.
    pub custom_rules: Vec<RuleDirectory>,
    /// The allowed image registries.
    pub registries: Vec<Arc<str>>,
    /// The hosts that downloads can use.
    download_hosts: Option<Vec<Arc<str>>>,
    /// The addresses for which a pull request can use the logins of the machine.
    download_logins: Vec<Arc<str>>,
    /// The paths to skip.
    pub exclude: Vec<Glob>,
    /// What files are for.
    pub(super) purposes: PurposePaths,
    /// The directory names that replace the default ones of a purpose.
    pub(super) directory_names: ByPurpose<Vec<Arc<str>>>,
    /// The lowest severity that fails the run.
    pub fail_on: Option<FailOn>,
    /// Whether the run fails if something could not be checked.
    pub fail_on_gaps: Option<bool>,
    /// Whether the branches of charts are explored.
    explore_charts: Option<bool>,
    /// The baseline, relative to this file.
    pub baseline: Option<Word>,
    /// The default target versions of Kubernetes.
    pub kubernetes: Versions,
    /// The clusters, in the order written.
    pub clusters: Vec<DeclaredCluster>,
    /// The values files of charts, by chart and environment.
    pub(super) environments: WordTable<WordTable<Vec<Word>>>,
    /// Objects that exist in every cluster and are in no file.
    pub external: Vec<External>,
    /// Additional roles of workloads.
    pub(super) roles: Roles,
    /// The schemas from `--schema-location`.
    pub(super) schemas: Arc<UserSchemas>,
    /// `exclude`, ready to match.
    pub(super) excluded: Globs,
    /// Each entry of `purposes`, ready to match.
    pub(super) purpose_globs: Vec<Globs>,
    pub(super) path: Arc<str>,
    pub(super) text: String,
    /// The extended files, lowest precedence first.
    pub(super) bases: Vec<Self>,
}

impl Keyed for Configuration {
    const NAME: &'static str = "the configuration";

    fn keys() -> Vec<KeyDefinition<Self>> {
        let mut keys = Self::keys_about_rules();
        keys.extend(Self::keys_about_project());
        keys
    }
}

impl Configuration {
    fn keys_about_rules() -> Vec<KeyDefinition<Self>> {
        vec![
            key(
                "extends",
                "Configurations to inherit from, relative to this file and inside the repository. Later ones take precedence.",
                |file| &mut file.extends,
            ),
            key(
                "profile",
                "The profile to run: `default`, `strict`, `pss-baseline`, `pss-restricted`, `nsa`, `cis`, or another linter's name. `--profile` or `--select` replaces it.",
                |file| &mut file.profile,
            ),
            key(
                "select",
                "The rules to run instead of the default, or in addition to `profile`: IDs, `id/case`, groups, profiles, `default` or `all`. `--profile` or `--select` replaces it.",
                |file| &mut file.select,
            ),
            key(
                "ignore",
                "The rules to skip, written as in `select`. `--ignore` adds to it.",
                |file| &mut file.ignore,
            ),
            key(
                "enforce",
                "Rules that always run, written as in `select`. Comments, annotations, baselines and configurations that extend this file cannot suppress or weaken them.",
                |file| &mut file.enforce,
            ),
            key(
                "rules",
                "The severity of a rule, case or group, and the parameters of a rule. `off` works like `ignore`. A case takes precedence over its rule, and a rule over its group.",
                |file| &mut file.rules,
            ),
            key(
                "overrides",
                "Different settings for some files or objects. If several overrides match, the last one wins.",
                |file| &mut file.overrides,
            ),
            key(
                "custom-rules",
                "Directories with custom rules, relative to this file. `--rules` adds to it.",
                |file| &mut file.custom_rules,
            ),
            key(
                "registries",
                "The allowed prefixes of image names. This is the default for the parameter `allowed` of `image-registry-not-allowed`.",
                |file| &mut file.registries,
            ),
        ]
    }

    fn keys_about_project() -> Vec<KeyDefinition<Self>> {
        vec![
            key(
                "download-hosts",
                "The only hosts to [download](downloads.md) from, with `*` as a wildcard. If several files set it, a host must be in each list. Default: all hosts.",
                |file| &mut file.download_hosts,
            ),
            key(
                "download-logins",
                "Addresses such as `registry.example/charts` below which [`--diff-base` uses your logins](downloads.md#pull-requests), even if the base does not name them. It applies only in the file of `--config`.",
                |file| &mut file.download_logins,
            ),
            key(
                "exclude",
                "Files and directories to skip. `--exclude` adds to it.",
                |file| &mut file.exclude,
            ),
            key(
                "purposes",
                "What files are for: `production`, `sample`, `vendored`, `template`, `test-data` or `unused`, each with its globs. It takes precedence over all other evidence. If several match, the last one wins.",
                |file| &mut file.purposes,
            ),
            key(
                "directory-names",
                "The whole directory names that give files a purpose if nothing else does. A list replaces the default list of its purpose, which `seaworthy init` writes.",
                |file| &mut file.directory_names,
            ),
            key(
                "fail-on",
                "The lowest severity that fails the run. The default is `error`, or `warning` with `--since` and `--diff-base`. `--fail-on` replaces it.",
                |file| &mut file.fail_on,
            ),
            key(
                "fail-on-gaps",
                "Exit with code 1 if something could not be checked, such as a remote base or a chart that is not downloaded. Default: `false`.",
                |file| &mut file.fail_on_gaps,
            ),
            key(
                "explore-charts",
                "Also check the branches of your charts that their default values do not reach. Default: `true`.",
                |file| &mut file.explore_charts,
            ),
            key(
                "baseline",
                "The baseline file. The default is `seaworthy-baseline.json` next to this file. `--baseline` replaces it.",
                |file| &mut file.baseline,
            ),
            key("kubernetes", "The target Kubernetes versions.", |file| {
                &mut file.kubernetes
            }),
            key(
                "clusters",
                "Your clusters. All files of a cluster are checked together, even if they are in different directories.",
                |file| &mut file.clusters,
            ),
            key(
                "environments",
                "For each chart directory, its [environments](helm.md#environments) with their values files. Later files take precedence. All paths are relative to this file.",
                |file| &mut file.environments,
            ),
            key(
                "external",
                "Objects that exist in every cluster but not in the files, as `Kind/namespace/name` with `*` as a wildcard. References to them are not reported.",
                |file| &mut file.external,
            ),
            key(
                "roles",
                "The roles of workloads that seaworthy does not recognize. List image suffixes (`team/registry`), chart names or kinds (`example.com/Registry`).",
                |file| &mut file.roles,
            ),
        ]
    }
}

impl Configuration {
    /// Parses the file at `path`. [`Configuration::apply`] validates the rule names later.
    ///
    /// # Errors
    ///
    /// Lists all problems in file order.
    pub fn read(path: &Path, text: String) -> Result<Self, Vec<Problem>> {
        let name: Arc<str> = shown(path).into();
        let tree = Tree::from_yaml(&text);
        let mut reader = ConfigReader::new(Locator::new(name.clone(), &text));
        let directory = path.parent().unwrap_or(Path::new(""));
        let mut configuration: Self = reader.root(&tree).unwrap_or_default();
        configuration.finish(directory, &mut reader);
        let mut problems = reader.problems;
        if !problems.is_empty() {
            problems.sort_by_key(|problem| problem.place.start);
            return Err(problems);
        }
        Ok(Self {
            path: name,
            text,
            ..configuration
        })
    }

    /// Returns all extended files and this one, lowest precedence first.
    pub(super) fn chain(&self) -> Vec<&Self> {
        let bases = self.bases.iter().flat_map(Self::chain);
        bases.chain([self]).collect()
    }

    /// The number of files in [`Self::chain`] that no `enforce` restricts: those up to the first file that has the key.
    pub(super) fn unrestricted(&self) -> usize {
        let chain = self.chain();
        let first = chain.iter().position(|file| !file.enforce.is_empty());
        first.map_or(chain.len(), |index| index + 1)
    }

    /// Returns `fail-on`. A file that `enforce` restricts can only make it stricter, also if it is left at `default`.
    fn configured_fail_on(&self, default: Severity) -> FailOn {
        let chain = self.chain();
        let (free, restricted) = chain.split_at(self.unrestricted());
        let last = |files: &[&Self]| files.iter().rev().find_map(|file| file.fail_on);
        match (last(free).unwrap_or(FailOn::At(default)), last(restricted)) {
            (FailOn::At(central), Some(FailOn::At(own))) => FailOn::At(central.min(own)),
            (central, None | Some(FailOn::Never)) => central,
            (_, Some(own)) => own,
        }
    }

    /// Returns `profile` and `select` from the last file that sets either.
    pub(super) fn selected(&self) -> (&[Word], &[Word]) {
        let chain = self.chain().into_iter().rev();
        let mut selects = chain.map(|file| (file.profile.as_slice(), file.select.as_slice()));
        let nearest = selects.find(|(profile, select)| !profile.is_empty() || !select.is_empty());
        nearest.unwrap_or_default()
    }

    /// Replaces the target versions of all clusters, unless `versions` is empty.
    pub fn pin(&mut self, versions: &Versions) {
        if versions.0.is_empty() {
            return;
        }
        self.kubernetes.clone_from(versions);
        for declared in &mut self.clusters {
            declared.cluster.versions.clone_from(&versions.0);
        }
    }

    /// Sets where to find the schemas of custom resources.
    pub fn find_schemas(&mut self, locations: &Arc<UserSchemas>) {
        self.schemas = locations.clone();
        for declared in &mut self.clusters {
            declared.cluster.schemas = self.schemas.clone();
        }
    }

    /// Returns the target versions of all clusters.
    pub fn versions(&self) -> impl Iterator<Item = Version> {
        let declared = self.clusters.iter().flat_map(|own| &own.cluster.versions);
        self.kubernetes.0.iter().chain(declared).copied()
    }

    /// Combines `exclude` and `--exclude`.
    ///
    /// # Errors
    ///
    /// When a glob on the command line is invalid.
    pub fn excludes(&self, options: &Options) -> Result<Excludes, ExcludeError> {
        Ok(self.add_excludes(Excludes::new(&options.exclude)?))
    }

    /// Adds `exclude` to existing excludes.
    #[must_use]
    pub fn add_excludes(&self, excludes: Excludes) -> Excludes {
        let chain = self.chain().into_iter().take(self.unrestricted());
        chain.fold(excludes, |all, file| all.and(file.excluded.clone()))
    }

    /// Whether any file sets `exclude`.
    #[must_use]
    pub fn excludes_something(&self) -> bool {
        self.chain().iter().any(|file| !file.exclude.is_empty())
    }

    /// Returns the `custom-rules` directories of all files.
    #[must_use]
    pub fn rule_directories(&self) -> Vec<PathBuf> {
        let words = self.rule_directory_entries();
        words
            .map(|(file, word)| file.directory().join(&word.text))
            .collect()
    }

    /// Returns each `custom-rules` entry with its file.
    pub(super) fn rule_directory_entries(&self) -> impl Iterator<Item = (&Self, &Word)> {
        let chain = self.chain().into_iter();
        chain.flat_map(|file| file.custom_rules.iter().map(move |own| (file, &own.0)))
    }

    /// Returns the lowest severity that fails the run, or `None` for `never`. The flag takes precedence.
    #[must_use]
    pub fn threshold(&self, options: &Options) -> Option<Severity> {
        let default = match options.since {
            // A comparison shows only new findings, so a warning is the change's own.
            Some(_) => Severity::Warning,
            None => Severity::Error,
        };
        match options
            .fail_on
            .unwrap_or_else(|| self.configured_fail_on(default))
        {
            FailOn::At(severity) => Some(severity),
            FailOn::Never => None,
        }
    }

    /// Whether the run fails if something could not be checked. A file that `enforce` restricts cannot switch that off.
    #[must_use]
    pub fn fails_on_gaps(&self) -> bool {
        let chain = self.chain();
        let last = |files: &[&Self]| files.iter().rev().find_map(|file| file.fail_on_gaps);
        last(&chain[..self.unrestricted()]) == Some(true) || last(&chain) == Some(true)
    }

    /// Whether the branches of charts are explored. A file that `enforce` restricts cannot switch that off.
    #[must_use]
    pub fn explores_charts(&self) -> bool {
        let chain = self.chain();
        let last = |files: &[&Self]| files.iter().rev().find_map(|file| file.explore_charts);
        last(&chain[..self.unrestricted()]) != Some(false) || last(&chain) != Some(false)
    }

    /// Whether every `download-hosts` lists a host.
    #[must_use]
    pub fn allows_host(&self, host: &str) -> bool {
        let lists = self.chain().into_iter();
        let is_listed = |own: &Arc<str>| glob::matches(&own.to_lowercase(), host);
        lists
            .filter_map(|file| file.download_hosts.as_ref())
            .all(|hosts| hosts.iter().any(is_listed))
    }

    /// Returns the `download-logins` of all files.
    #[must_use]
    pub fn download_logins(&self) -> Vec<String> {
        let chain = self.chain().into_iter();
        let logins = chain.flat_map(|file| &file.download_logins);
        logins.map(ToString::to_string).collect()
    }

    /// Returns the baseline to use: `--baseline`, the default one, or a new file next to the configuration.
    #[must_use]
    pub fn baseline(&self, options: &Options) -> Option<PathBuf> {
        let standing = || self.default_baseline(options);
        let new = || {
            options
                .write_baseline
                .then(|| self.directory().join(BASELINE))
        };
        options.baseline.clone().or_else(standing).or_else(new)
    }

    /// Returns the baseline that applies without a flag: `baseline`, or `seaworthy-baseline.json` next to the configuration.
    /// Without a configuration, it searches the current directory and its parents.
    #[must_use]
    pub fn default_baseline(&self, options: &Options) -> Option<PathBuf> {
        let mut chain = self.chain().into_iter().rev();
        let named =
            chain.find_map(|file| Some(file.directory().join(&file.baseline.as_ref()?.text)));
        let beside = || {
            let file = self.directory().join(BASELINE);
            (self.is_file() && file.exists()).then_some(file)
        };
        let above = || {
            let current = env::current_dir().ok()?;
            let found = nearest(&current, &[BASELINE]).pop()?;
            let is_central = options
                .rules
                .config
                .as_deref()
                .is_some_and(|file| shown(file) == *self.path);
            let is_wanted = (!self.is_file() || is_central) && !options.rules.no_config;
            is_wanted.then(|| relative_path(&current, &found))
        };
        named.or_else(beside).or_else(above)
    }

    /// Whether the configuration comes from a file.
    pub(super) fn is_file(&self) -> bool {
        !self.path.is_empty()
    }

    /// Returns the file's directory; empty for the current one.
    pub(super) fn directory(&self) -> &Path {
        Path::new(&*self.path).parent().unwrap_or(Path::new(""))
    }

    /// Whether these paths include the whole directory of the configuration.
    #[must_use]
    pub fn is_within(&self, paths: &[PathBuf]) -> bool {
        let directory = self.directory();
        paths.iter().any(|path| is_within(directory, path))
    }

    /// Returns the settings for files outside the declared clusters.
    #[must_use]
    pub fn undeclared(&self) -> Cluster {
        Cluster {
            versions: self.kubernetes.0.clone(),
            external: self.external.clone(),
            roles: self.roles.0.clone(),
            schemas: self.schemas.clone(),
            ..Cluster::default()
        }
    }
}
