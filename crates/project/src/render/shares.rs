//! Divides the budget of a run among its renderings.
//!
//! Each starting point gets its share before anything is rendered. A rendering passes on what it has left to the objects that it
//! deploys, in equal parts for each file. So no file can use the share of another, and threads never compete for one.
//!
//! Renderings whose shares are too small are repeated with a part of a reserve, which is again divided by file.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use rayon::prelude::*;
use rustc_hash::FxHashMap;
use seaworthy_base::budget::{Amount, Budget};
use seaworthy_base::files::ProjectFiles;

use super::cache::lock;

/// The part of the shares, and of the reserve, that does not depend on the size of the input. The largest public charts take a quarter.
const MINIMUM: Amount = Amount {
    steps: 20_000_000,
    bytes: 64 << 20,
};

/// How often the reserve is divided for one group of starting points. A rendering that succeeds can deploy others that need it.
const MAX_ROUNDS: usize = 6;

/// Tells the renderings of one starting point apart.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Identity {
    /// The file that asks for the rendering.
    pub(super) file: Arc<str>,
    /// For a Flux or Argo CD object: its kind, name, cluster and namespace.
    pub(super) object: [Arc<str>; 4],
}

/// The budget of one starting point.
pub(super) struct StartBudget {
    pub(super) share: Amount,
    /// What single renderings got from the reserve.
    grants: BTreeMap<Identity, Amount>,
    bill: Mutex<Bill>,
}

#[derive(Default)]
struct Bill {
    spent: Amount,
    /// The renderings that ran out, with the amount that each one had.
    exhausted: BTreeMap<Identity, Amount>,
}

/// The part of the budget that is not divided in advance. It grows with the files that are read.
pub(super) struct Reserve<'f> {
    files: &'f dyn ProjectFiles,
    spent: Amount,
}

/// Returns the share of each starting point, given the contents of its files. Those that use the same file divide what it adds.
pub(super) fn by_size(contents: &[Vec<Arc<[u8]>>]) -> Vec<Amount> {
    let mut users: FxHashMap<_, usize> = FxHashMap::default();
    for file in contents.iter().flatten() {
        *users.entry(file.as_ptr()).or_default() += 1;
    }
    let part = |file: &Arc<[u8]>| Amount::for_input(file.len()) / users[&file.as_ptr()];
    let share = |files: &Vec<_>| MINIMUM / contents.len() + files.iter().map(part).sum();
    contents.iter().map(share).collect()
}

/// Divides an amount equally among the distinct files, and the part of each file among its occurrences.
pub(super) fn by_file<'f>(
    amount: Amount,
    files: impl Iterator<Item = &'f str> + Clone,
) -> Vec<Amount> {
    let mut counts: FxHashMap<_, usize> = FxHashMap::default();
    for file in files.clone() {
        *counts.entry(file).or_default() += 1;
    }
    files
        .map(|file| amount / counts.len() / counts[file])
        .collect()
}

impl Identity {
    /// The rendering of a kustomization, or of a chart with a values file.
    pub(super) fn for_file(file: &str) -> Self {
        Self {
            file: file.into(),
            ..Self::default()
        }
    }
}

impl StartBudget {
    /// Runs one rendering with its share and its grant. Returns the result, and the amount that is left.
    pub(super) fn pay<T>(
        &self,
        identity: Identity,
        share: Amount,
        render: impl FnOnce(&Budget) -> T,
    ) -> (T, Amount) {
        let limit = share + self.grants.get(&identity).copied().unwrap_or_default();
        let budget = Budget::new(limit);
        let result = render(&budget);
        let mut bill = lock(&self.bill);
        bill.spent = bill.spent + (limit - budget.left());
        if budget.is_exhausted() {
            bill.exhausted.insert(identity, limit);
        }
        (result, budget.left())
    }
}

impl<'f> Reserve<'f> {
    pub(super) fn new(files: &'f dyn ProjectFiles) -> Self {
        Self {
            files,
            spent: Amount::default(),
        }
    }

    /// The amount for all files that were read so far.
    pub(super) fn for_input(&self) -> Amount {
        MINIMUM + Amount::for_input(self.files.bytes_read())
    }

    /// Renders starting points in parallel, each with its share, and again if one of its renderings gets a grant.
    pub(super) fn render<S: Sync, T: Send>(
        &mut self,
        starts: &[(S, Amount)],
        render: impl Fn(&S, &StartBudget) -> T + Sync,
    ) -> Vec<T> {
        let first = |(start, share): &(S, Amount)| {
            let account = StartBudget {
                share: *share,
                grants: BTreeMap::new(),
                bill: Mutex::default(),
            };
            (render(start, &account), account)
        };
        let (mut results, mut accounts): (Vec<_>, Vec<_>) = starts.par_iter().map(first).unzip();
        for _ in 0..MAX_ROUNDS {
            let has_grant = self.grant(&mut accounts);
            if !has_grant.contains(&true) {
                break;
            }
            let all = (starts, &mut results, &accounts, has_grant).into_par_iter();
            let spent =
                all.filter(|(.., has_grant)| *has_grant)
                    .map(|((start, _), result, account, _)| {
                        let before = std::mem::take(&mut *lock(&account.bill));
                        *result = render(start, account);
                        lock(&account.bill).spent - before.spent
                    });
            self.spent = self.spent + spent.sum();
        }
        results
    }

    /// Divides half of the reserve among the renderings that ran out. Returns for each account whether it got anything.
    fn grant(&self, accounts: &mut [StartBudget]) -> Vec<bool> {
        let mut has_grant = vec![false; accounts.len()];
        let exhausted = accounts.iter().enumerate().flat_map(|(index, account)| {
            let own = lock(&account.bill).exhausted.clone();
            own.into_iter()
                .map(move |(identity, had)| (index, identity, had))
        });
        let exhausted: Vec<_> = exhausted.collect();
        if exhausted.is_empty() {
            return has_grant;
        }
        let half = self.for_input() - self.spent / 2;
        let parts = by_file(
            half,
            exhausted.iter().map(|(_, identity, _)| &*identity.file),
        );
        for ((index, identity, had), part) in exhausted.into_iter().zip(parts) {
            // The work is repeated from its start, so a small increase would mostly be wasted.
            if !(had + had / 2).covers(part) {
                let grant = accounts[index].grants.entry(identity).or_default();
                *grant = *grant + part;
                has_grant[index] = true;
            }
        }
        has_grant
    }
}
