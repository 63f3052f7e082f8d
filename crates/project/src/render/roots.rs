//! Finds the starting points of a project: the kustomizations and files that nothing else deploys.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rayon::prelude::*;
use seaworthy_base::budget::{Amount, Budget};
use seaworthy_helm::Chart;
use seaworthy_yaml::{Node, Tree};

use super::local_chart::charts_among;
use super::shares::{self, Identity, Reserve, StartBudget};
use super::walk::GitOpsWalk;
use super::{Renderer, Rendering, RenderingNode, Repositories, Resource, paths};

/// A file of the project.
#[derive(Debug)]
pub struct Candidate {
    /// Its path in the project.
    pub path: Arc<str>,
    /// The rendering that it starts if nothing else uses it; `None` for files such as patches and values.
    pub start: Option<StartKind>,
    /// Its objects, if it has any of Flux or Argo CD.
    pub resources: Vec<Resource>,
}

/// The kinds of starting points.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartKind {
    /// A kustomization.
    Kustomization,
    /// Plain manifests of one directory.
    Manifests,
    /// A chart without a release. The path of its candidate is its directory or archive.
    Chart,
}

/// A starting point, and everything that is deployed from it.
#[derive(Clone, Debug)]
pub struct Root {
    /// Its kind.
    pub start: StartKind,
    /// The kustomization file, or the manifests that have Flux or Argo CD objects. Never empty.
    pub files: Vec<Arc<str>>,
    /// The files that a kustomization lists, directly or through others. They are checked as written if it is not built.
    pub listed: BTreeSet<Arc<str>>,
    /// The renderings. There are none for a component.
    pub units: Vec<RenderingNode>,
}

impl Root {
    /// The directory that it starts in.
    #[must_use]
    pub fn directory(&self) -> &str {
        paths::split(&self.files[0]).0
    }
}

/// The entries of a kustomization: manifests, and the files of other kustomizations.
#[derive(Default)]
struct ListedFiles {
    files: Vec<Arc<str>>,
    is_component: bool,
}

/// A starting point before it is known whether another one deploys it.
struct Seed {
    root: Root,
    /// The objects in its files, as they are written.
    resources: Vec<Resource>,
    is_wanted: bool,
}

/// Whether the seeds deploy nothing in the project, whether others might deploy them, and how deep their directories are.
type Wave = (bool, bool, usize);

/// Groups the seeds, each with its share. Likely roots come first, so that what they deploy is not also rendered by itself.
fn waves(
    seeds: Vec<Seed>,
    shares: Vec<Amount>,
    repositories: &Repositories,
) -> BTreeMap<Wave, Vec<(Seed, Amount)>> {
    let mut deployers: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    let mut has_targets = vec![false; seeds.len()];
    for (index, seed) in seeds.iter().enumerate() {
        for resource in seed.resources.iter().filter(|one| one.deploys()) {
            has_targets[index] |= &*resource.kind != "HelmRelease";
            for target in repositories.targets(resource) {
                deployers.entry(target).or_default().insert(index);
            }
        }
    }
    let (mut waves, mut of_deployed) = (BTreeMap::<_, Vec<_>>::new(), Amount::default());
    for (index, (seed, share)) in seeds.into_iter().zip(shares).enumerate() {
        let above = paths::ancestors(&seed.root.files[0]);
        let is_deployed = above
            .filter_map(|directory| deployers.get(directory))
            .flatten()
            .any(|other| *other != index);
        let depth = if is_deployed && has_targets[index] {
            seed.root.files[0].matches('/').count()
        } else {
            0
        };
        if is_deployed {
            of_deployed = of_deployed + share;
        }
        waves
            .entry((!has_targets[index], is_deployed, depth))
            .or_default()
            .push((seed, share));
    }
    // The first roots do the work of the seeds that they deploy.
    if let Some(first) = waves.values_mut().next() {
        let part = of_deployed / first.len();
        first
            .iter_mut()
            .for_each(|(_, share)| *share = *share + part);
    }
    waves
}

impl Renderer<'_> {
    /// Renders everything that the files deploy. `candidates` are sorted by path.
    pub fn roots(&self, candidates: &[Candidate], mut repositories: Repositories) -> Vec<Root> {
        repositories.learn_written(
            candidates.iter().flat_map(|file| &file.resources),
            self.files,
        );
        let seeds = self.seeds(candidates);
        let charts = charts_among(candidates);
        let mut shares = self.shares(&seeds, &charts);
        let charts: Vec<_> = charts
            .into_iter()
            .zip(shares.split_off(seeds.len()))
            .collect();
        let mut reserve = Reserve::new(self.files);
        let (mut roots, mut consumers) = (Vec::new(), BTreeMap::<Arc<str>, BTreeSet<usize>>::new());
        for ((_, is_deployed, _), mut seeds) in waves(seeds, shares, &repositories) {
            seeds.retain_mut(|(seed, _)| {
                seed.root.files.retain(|file| !consumers.contains_key(file));
                !seed.root.files.is_empty()
            });
            let grow = |seed: &Seed, account: &StartBudget| {
                let walk = GitOpsWalk::new(self, account, &repositories, is_deployed);
                self.grow(seed, candidates, account, walk)
            };
            for root in reserve.render(&seeds, grow) {
                for file in root.units.iter().flat_map(|unit| unit.rendering.consumed()) {
                    consumers
                        .entry(file.clone())
                        .or_default()
                        .insert(roots.len());
                }
                roots.push(root);
            }
        }
        let releases = roots
            .iter()
            .flat_map(|root| &root.units)
            .flat_map(|unit| &unit.rendering.chart);
        let deployed = releases
            .flat_map(|chart| &chart.installed)
            .map(String::as_str)
            .collect();
        for root in self.chart_roots(candidates, &charts, &repositories, &deployed, &mut reserve) {
            for file in root
                .units
                .iter()
                .skip(1)
                .flat_map(|unit| unit.rendering.consumed())
            {
                consumers
                    .entry(file.clone())
                    .or_default()
                    .insert(roots.len());
            }
            roots.push(root);
        }
        // If roots deploy each other, the first one stays a root.
        let mut is_root = vec![true; roots.len()];
        for (index, root) in roots.iter().enumerate().rev() {
            let is_consumed = |file| {
                consumers
                    .get(file)
                    .into_iter()
                    .flatten()
                    .any(|&other| other != index && is_root[other])
            };
            is_root[index] = root.start == StartKind::Chart || !root.files.iter().all(is_consumed);
        }
        roots
            .into_iter()
            .zip(is_root)
            .filter_map(|(root, is_root)| is_root.then_some(root))
            .collect()
    }

    /// Renders each `Chart.yaml` and kustomization file by itself, without what it deploys. They have equal shares.
    pub fn each_alone(&self, files: &[&str]) -> Vec<Arc<Rendering>> {
        let mut reserve = Reserve::new(self.files);
        let share = reserve.for_input() / files.len();
        let starts: Vec<_> = files.iter().map(|file| (*file, share)).collect();
        reserve.render(&starts, |file, account| {
            let render = |budget: &Budget| match paths::split(file) {
                (directory, "Chart.yaml") => self.chart(directory, budget),
                (directory, _) => self.kustomization(directory, budget),
            };
            account
                .pay(Identity::for_file(file), account.share, render)
                .0
        })
    }

    /// The share of the budget for each seed, followed by that for each chart.
    fn shares(&self, seeds: &[Seed], charts: &[Arc<str>]) -> Vec<Amount> {
        let of_seeds = seeds.par_iter().map(|seed| {
            let files = seed.root.listed.iter().chain(&seed.root.files);
            let files: BTreeSet<_> = files.filter(|_| seed.is_wanted).collect();
            files
                .iter()
                .filter_map(|file| self.files.read(file).ok())
                .collect()
        });
        let of_charts = charts
            .par_iter()
            .map(|chart| Chart::written_files(self.files, chart));
        shares::by_size(&of_seeds.chain(of_charts).collect::<Vec<_>>())
    }

    fn grow(
        &self,
        seed: &Seed,
        candidates: &[Candidate],
        account: &StartBudget,
        walk: GitOpsWalk<'_>,
    ) -> Root {
        let mut root = seed.root.clone();
        let directory = root.directory();
        root.units = match root.start {
            _ if !seed.is_wanted => Vec::new(),
            StartKind::Chart => Vec::new(),
            StartKind::Kustomization => {
                let identity = Identity::for_file(&root.files[0]);
                let (rendering, left) = account.pay(identity, account.share, |budget| {
                    self.kustomization(directory, budget)
                });
                let resources = if Resource::may_be_in(&rendering.output.text) {
                    Resource::in_rendering(&rendering)
                } else {
                    Vec::new()
                };
                walk.run(Some(rendering), resources, left)
            }
            StartKind::Manifests => {
                let mut resources = seed.resources.clone();
                resources.retain(|one| !one.deploys() || root.files.contains(&one.file));
                if resources
                    .iter()
                    .any(|one| !one.data_references().is_empty())
                {
                    let neighbors = candidates.iter().filter(|file| {
                        file.resources.is_empty() && paths::split(&file.path).0 == directory
                    });
                    resources.extend(
                        neighbors
                            .flat_map(|file| Resource::in_file(&file.path, self.text(&file.path))),
                    );
                }
                walk.run(None, resources, account.share)
            }
        };
        root
    }

    fn seeds(&self, candidates: &[Candidate]) -> Vec<Seed> {
        let kustomizations = candidates
            .par_iter()
            .filter(|file| file.start == Some(StartKind::Kustomization));
        let listings: BTreeMap<_, _> = kustomizations
            .map(|file| (&file.path, self.listing(&file.path)))
            .collect();
        let included: BTreeSet<_> = listings
            .values()
            .flat_map(|listing| &listing.files)
            .collect();
        let find = |path: &Arc<str>| {
            Some(
                &candidates[candidates
                    .binary_search_by(|file| file.path.cmp(path))
                    .ok()?],
            )
        };
        let (mut seeds, mut reached) = (Vec::new(), BTreeSet::new());
        // Kustomizations that include each other are left over at the end. Building one reports the cycle.
        let (tops, others): (Vec<&Arc<str>>, Vec<_>) =
            listings.keys().partition(|file| !included.contains(**file));
        for file in tops.into_iter().chain(others) {
            if reached.contains(file) {
                continue;
            }
            let (mut listed, mut pending) = (BTreeSet::new(), vec![file]);
            while let Some(next) = pending.pop() {
                if listed.insert(next.clone()) {
                    reached.insert(next);
                    pending.extend(
                        listings
                            .get(next)
                            .into_iter()
                            .flat_map(|listing| &listing.files),
                    );
                }
            }
            let resources: Vec<_> = listed
                .iter()
                .filter_map(find)
                .flat_map(|file| file.resources.clone())
                .collect();

            let root = Root {
                start: StartKind::Kustomization,
                files: vec![file.clone()],
                listed,
                units: Vec::new(),
            };
            seeds.push(Seed {
                root,
                resources,
                is_wanted: !listings[file].is_component,
            });
        }
        let mut directories: BTreeMap<_, Vec<&Candidate>> = BTreeMap::new();
        for file in candidates.iter().filter(|file| {
            file.start == Some(StartKind::Manifests)
                && !file.resources.is_empty()
                && !reached.contains(&file.path)
        }) {
            directories
                .entry(paths::split(&file.path).0)
                .or_default()
                .push(file);
        }
        seeds.extend(directories.into_values().map(|manifests| {
            let deploying = manifests
                .iter()
                .filter(|file| file.resources.iter().any(Resource::deploys));
            let files = deploying.map(|file| file.path.clone()).collect();
            let root = Root {
                start: StartKind::Manifests,
                files,
                listed: BTreeSet::new(),
                units: Vec::new(),
            };
            Seed {
                root,
                resources: manifests
                    .iter()
                    .flat_map(|file| file.resources.clone())
                    .collect(),
                is_wanted: true,
            }
        }));
        seeds.retain(|seed| !seed.root.files.is_empty());
        seeds
    }

    fn listing(&self, file: &str) -> ListedFiles {
        let text = self.text(file);
        let tree = Tree::from_yaml(&text);
        let Some(root) = tree.documents().find_map(|document| document.root()) else {
            return ListedFiles::default();
        };
        let entries = [
            "resources",
            "bases",
            "components",
            "generators",
            "transformers",
        ]
        .into_iter()
        .filter_map(|field| root.get(field))
        .flat_map(Node::items);
        let listed = entries.filter_map(|entry| paths::join(paths::split(file).0, &entry.text()));
        ListedFiles {
            files: listed
                .map(|path| {
                    paths::kustomization_in(self.files, &path)
                        .unwrap_or(path)
                        .into()
                })
                .collect(),
            is_component: root
                .get("kind")
                .is_some_and(|kind| kind.text() == "Component"),
        }
    }

    fn text(&self, file: &str) -> String {
        self.files.text(file).unwrap_or_default()
    }
}
