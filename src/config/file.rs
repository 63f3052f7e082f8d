//! `seaworthy.yaml`: what may stand in it. These tables are the reader, the JSON Schema and the reference.

use std::env;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::cluster::DeclaredCluster;
use super::extends::Extends;
use super::find::seen_from;
use super::options::Options;
use super::overrides::Override;
use super::places::Places;
use super::read::{Key, Keyed, Reader, key};
use super::roles::Roles;
use super::setting::Setting;
use super::values::{FailOn, Glob, RuleFolder, Table, Versions, Word};
use crate::finding::{Problem, Severity};
use crate::manifest::{Cluster, External};
use crate::schema::{Location, Locations};
use crate::source::{ExcludeError, Excludes, Globs, lies_in, nearest, shown};
use crate::value::Version;
use crate::yaml::{Syntax, Tree};

/// The file of known findings, unless it has another name.
const BASELINE: &str = "seaworthy-baseline.json";

/// What the file says. The default says nothing, as where there is no file.
#[derive(Clone, Debug, Default)]
pub struct Configuration {
    /// Files that it builds upon.
    pub(super) extends: Extends,
    /// The profile that runs in place of the default.
    pub profile: Option<Word>,
    /// Words of what runs in place of the default, or besides the profile.
    pub select: Vec<Word>,
    /// Words of what does not run.
    pub ignore: Vec<Word>,
    /// Rules that always run, and that only this file can suppress or weaken.
    pub enforce: Vec<Word>,
    /// How severe rules, cases and groups are, and the parameters of rules.
    pub rules: Table<Setting>,
    /// What is different for some files and objects, in the order written.
    pub overrides: Vec<Override>,
    /// Folders with rules of the user's own, seen from the folder of this file.
    pub custom_rules: Vec<RuleFolder>,
    /// The registries that images may come from.
    pub registries: Vec<Arc<str>>,
    /// What is passed over.
    pub exclude: Vec<Glob>,
    /// The severity from which on the exit code is 1.
    pub fail_on: Option<FailOn>,
    /// Whether the run fails if something could not be checked.
    pub fail_on_gaps: Option<bool>,
    /// The file of known findings, seen from the folder of this one.
    pub baseline: Option<Word>,
    /// Versions of Kubernetes, where a cluster has none of its own.
    pub kubernetes: Versions,
    /// The clusters, in the order written.
    pub clusters: Vec<DeclaredCluster>,
    /// Objects that exist in every cluster and are in no file.
    pub external: Vec<External>,
    /// What workloads are for, besides what the tables know.
    pub(super) roles: Roles,
    /// Where schemas lie; the command line says it.
    pub(super) schemas: Arc<Locations>,
    /// `exclude`, ready to match.
    pub(super) excluded: Globs,
    pub(super) path: Arc<str>,
    pub(super) text: String,
    /// What it extends, the one that counts least first.
    pub(super) bases: Vec<Self>,
}

impl Keyed for Configuration {
    const NAME: &'static str = "the configuration";

    fn keys() -> Vec<Key<Self>> {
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
            key(
                "exclude",
                "Files and directories to skip. `--exclude` adds to it.",
                |file| &mut file.exclude,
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
    /// Reads the text of the file. `path` is where it stands.
    ///
    /// Words of rules are not looked at: that is [`Configuration::apply`]'s.
    ///
    /// # Errors
    /// Everything that is wrong with it, in the order of the text.
    pub fn read(path: &Path, text: String) -> Result<Self, Vec<Problem>> {
        let name: Arc<str> = shown(path).into();
        let mut tree = Tree::default();
        tree.parse(&text, Syntax::Yaml);
        let mut reader = Reader::new(Places::new(name.clone(), &text));
        let folder = path.parent().unwrap_or(Path::new(""));
        let mut configuration: Self = reader.root(&tree, &text).unwrap_or_default();
        configuration.finish(folder, &mut reader);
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

    /// The files that it extends, with those that they extend, and itself: each counts before those ahead of it.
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

    /// Returns `fail-on`. A file that `enforce` restricts can only make it stricter.
    fn configured_fail_on(&self) -> Option<FailOn> {
        let chain = self.chain();
        let (free, restricted) = chain.split_at(self.unrestricted());
        let last = |files: &[&Self]| files.iter().rev().find_map(|file| file.fail_on);
        match (last(free), last(restricted)) {
            (Some(FailOn::At(central)), Some(FailOn::At(own))) => {
                Some(FailOn::At(central.min(own)))
            }
            (central, None | Some(FailOn::Never)) => central,
            (_, own) => own,
        }
    }

    /// What runs in place of the default, if the file or one that it extends says so.
    pub(super) fn selected(&self) -> (&[Word], &[Word]) {
        let chain = self.chain().into_iter().rev();
        let mut selects = chain.map(|file| (file.profile.as_slice(), file.select.as_slice()));
        let nearest = selects.find(|(profile, select)| !profile.is_empty() || !select.is_empty());
        nearest.unwrap_or_default()
    }

    /// Every set is for these versions of Kubernetes, whatever the file says of it; nothing changes when there are none.
    pub fn pin(&mut self, versions: &Versions) {
        if versions.0.is_empty() {
            return;
        }
        self.kubernetes.clone_from(versions);
        for declared in &mut self.clusters {
            declared.cluster.versions.clone_from(&versions.0);
        }
    }

    /// Kinds that are not Kubernetes' own have their schemas there.
    pub fn find_schemas(&mut self, locations: Vec<Location>) {
        self.schemas = Arc::new(Locations::new(locations));
        for declared in &mut self.clusters {
            declared.cluster.schemas = self.schemas.clone();
        }
    }

    /// Every version of Kubernetes that a set is for.
    pub fn versions(&self) -> impl Iterator<Item = Version> {
        let declared = self.clusters.iter().flat_map(|own| &own.cluster.versions);
        self.kubernetes.0.iter().chain(declared).copied()
    }

    /// What is passed over: what the file says, seen from its folder, and what the command line says.
    ///
    /// # Errors
    /// The first pattern of the command line that is no glob.
    pub fn excludes(&self, options: &Options) -> Result<Excludes, ExcludeError> {
        Ok(self.add_excludes(Excludes::new(&options.exclude)?))
    }

    /// The same, besides what is passed over already.
    #[must_use]
    pub fn add_excludes(&self, excludes: Excludes) -> Excludes {
        let chain = self.chain().into_iter().take(self.unrestricted());
        chain.fold(excludes, |all, file| all.and(file.excluded.clone()))
    }

    /// Whether it says that something is passed over.
    #[must_use]
    pub fn excludes_something(&self) -> bool {
        self.chain().iter().any(|file| !file.exclude.is_empty())
    }

    /// The folders with rules of the user's own: those of the files that it extends, and its own.
    #[must_use]
    pub fn rule_folders(&self) -> Vec<PathBuf> {
        let words = self.words_of_folders();
        words
            .map(|(file, word)| file.folder().join(&word.text))
            .collect()
    }

    /// What names them, each with the file that it stands in.
    pub(super) fn words_of_folders(&self) -> impl Iterator<Item = (&Self, &Word)> {
        let chain = self.chain().into_iter();
        chain.flat_map(|file| file.custom_rules.iter().map(move |own| (file, &own.0)))
    }

    /// The severity from which on the exit code is 1; `None` for never. The command line goes before the file.
    #[must_use]
    pub fn threshold(&self, options: &Options) -> Option<Severity> {
        let own = || self.configured_fail_on();
        match options.fail_on.or_else(own) {
            // A comparison shows only new findings, so a warning is the change's own.
            None if options.since.is_some() => Some(Severity::Warning),
            None => Some(Severity::Error),
            Some(FailOn::At(severity)) => Some(severity),
            Some(FailOn::Never) => None,
        }
    }

    /// Whether the run fails if something could not be checked.
    #[must_use]
    pub fn fails_on_gaps(&self) -> bool {
        self.chain()
            .into_iter()
            .rev()
            .find_map(|file| file.fail_on_gaps)
            .unwrap_or_default()
    }

    /// The file of known findings: the one that the command line names, or else the standing one. Where there is neither, one is
    /// written beside the configuration.
    #[must_use]
    pub fn baseline(&self, options: &Options) -> Option<PathBuf> {
        let standing = || self.standing_baseline(options);
        let new = || options.write_baseline.then(|| self.folder().join(BASELINE));
        options.baseline.clone().or_else(standing).or_else(new)
    }

    /// The file of known findings that counts without a word on the command line: the one that the configuration names, or else
    /// `seaworthy-baseline.json` beside it; where there is no configuration, the nearest one from the current folder upwards.
    #[must_use]
    pub fn standing_baseline(&self, options: &Options) -> Option<PathBuf> {
        let mut chain = self.chain().into_iter().rev();
        let named = chain.find_map(|file| Some(file.folder().join(&file.baseline.as_ref()?.text)));
        let beside = || {
            let file = self.folder().join(BASELINE);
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
            is_wanted.then(|| seen_from(&current, &found))
        };
        named.or_else(beside).or_else(above)
    }

    /// Whether there is a file, rather than nothing that says anything.
    pub(super) fn is_file(&self) -> bool {
        !self.path.is_empty()
    }

    /// The folder it stands in; empty for the current one.
    pub(super) fn folder(&self) -> &Path {
        Path::new(&*self.path).parent().unwrap_or(Path::new(""))
    }

    /// Whether everything that it speaks of lies below these paths.
    #[must_use]
    pub fn is_within(&self, paths: &[PathBuf]) -> bool {
        let folder = self.folder();
        paths.iter().any(|path| lies_in(folder, path))
    }

    /// What is known of clusters that are not declared.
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
