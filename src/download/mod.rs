//! Fills the cache of downloads with the user's `helm`, `git` and `curl`. No other module starts a program or uses the network.
//!
//! A stranger can choose the addresses. `address.rs` checks them, and `program.rs` limits what a program can take.

mod address;
mod curl;
mod git;
mod helm;
mod program;

use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{fs, io, thread};

use seaworthy_base::files::{Remote, RemoteKind, UrlParts};
use seaworthy_project::source::{
    CacheRecord, CachedContent, DownloadCache, DownloadFailure, Logins,
};

use crate::config::{Configuration, NetworkOptions};
use program::Programs;

/// How many downloads run at once. They mostly wait, so the number of cores does not matter.
const PARALLEL: usize = 8;

/// Upper limit for the downloads of one run. The largest public repositories need a few hundred.
const MAX_DOWNLOADS: usize = 2000;

/// What became of one download.
#[derive(Debug)]
pub(crate) enum DownloadOutcome {
    /// The cache has new content for it.
    New,
    /// The cache already had it.
    Cached,
    Failed(DownloadFailure),
}

/// The downloads of one run.
pub(crate) struct Downloader<'r> {
    cache: &'r DownloadCache,
    configuration: &'r Configuration,
    network: NetworkOptions,
    programs: Programs,
    helm: helm::HelmRepositories,
    git: git::GitSettings,
    started: AtomicUsize,
}

/// One download in progress.
struct Transfer<'t> {
    downloader: &'t Downloader<'t>,
    remote: &'t Remote,
    uses_logins: bool,
    /// The empty directory that the programs run in. No configuration of the project applies there.
    directory: &'t Path,
}

type TransferResult<T> = Result<T, DownloadFailure>;

impl<'r> Downloader<'r> {
    /// Creates the cache if it is missing.
    pub(crate) fn new(
        cache: &'r DownloadCache,
        network: NetworkOptions,
        configuration: &'r Configuration,
    ) -> io::Result<Self> {
        drop(cache.stage()?);
        cache.remove_abandoned();
        Ok(Self {
            cache,
            configuration,
            network,
            programs: Programs::new(network.timeout),
            helm: helm::HelmRepositories::default(),
            git: git::GitSettings::default(),
            started: AtomicUsize::new(0),
        })
    }

    /// Downloads in parallel, and records each result in the cache. `progress` is called from any thread after each one.
    pub(crate) fn download_all(
        &self,
        wanted: Vec<Remote>,
        logins: &Logins,
        progress: &(dyn Fn() + Sync),
    ) -> io::Result<Vec<(Remote, DownloadOutcome)>> {
        let workers = PARALLEL.min(wanted.len());
        let queue = Mutex::new(wanted.into_iter());
        let work = || {
            let mut outcomes = Vec::new();
            let next = || queue.lock().ok()?.next();
            while let Some(remote) = next() {
                let outcome = self.download(&remote, logins.cover(&remote))?;
                outcomes.push((remote, outcome));
                progress();
            }
            Ok::<_, io::Error>(outcomes)
        };
        thread::scope(|scope| {
            let workers: Vec<_> = (0..workers).map(|_| scope.spawn(work)).collect();
            let mut all = Vec::new();
            for worker in workers {
                all.extend(worker.join().map_err(|_| io::ErrorKind::Other)??);
            }
            Ok(all)
        })
    }

    fn download(&self, remote: &Remote, uses_logins: bool) -> io::Result<DownloadOutcome> {
        let mut old = self.cache.record(remote).content;
        let is_usable = |content: &CachedContent| content.is_public || uses_logins;
        if remote.is_pinned() && old.as_ref().is_some_and(is_usable) {
            return Ok(DownloadOutcome::Cached);
        }
        if self.started.fetch_add(1, Ordering::Relaxed) >= MAX_DOWNLOADS {
            let reason = format!("one run makes at most {MAX_DOWNLOADS} downloads");
            return Ok(DownloadOutcome::Failed(DownloadFailure::Other(reason)));
        }
        let staging = self.cache.stage()?;
        let transfer = Transfer {
            downloader: self,
            remote,
            uses_logins,
            directory: staging.path(),
        };
        let (content, failure, outcome) = match transfer.run() {
            Ok(mut content) => {
                let same = old.filter(|old| old.name == content.name);
                let outcome = match same.as_ref().is_some_and(is_usable) {
                    true => DownloadOutcome::Cached,
                    false => DownloadOutcome::New,
                };
                content.is_public |= same.is_some_and(|old| old.is_public);
                (Some(content), None, outcome)
            }
            Err(failure) => {
                // Without a network, the last resolution of a range or branch is still the best one.
                let is_gone = !matches!(failure, DownloadFailure::Other(_));
                old.take_if(|old| is_gone && is_usable(old));
                (old, Some(failure.clone()), DownloadOutcome::Failed(failure))
            }
        };
        self.cache.save(remote, &CacheRecord { content, failure })?;
        Ok(outcome)
    }
}

impl Transfer<'_> {
    fn run(&self) -> TransferResult<CachedContent> {
        let result = match self.remote.kind {
            RemoteKind::Chart => helm::pull(self),
            RemoteKind::Repository => git::fetch(self),
            RemoteKind::File => curl::get(self),
        };
        result.map_err(|failure| match failure {
            DownloadFailure::Other(reason) => DownloadFailure::Other(self.masked(&reason)),
            absent => absent,
        })
    }

    /// The failure for what a program has printed.
    fn failure(&self, message: &str) -> DownloadFailure {
        let mut reason: String = self.masked(message).chars().take(300).collect();
        if !self.uses_logins {
            reason += " (no login was used, because the base does not name this address)";
        }
        DownloadFailure::Other(reason)
    }

    /// Programs repeat the URL in their messages, which end up in reports.
    fn masked(&self, message: &str) -> String {
        let url = &self.remote.url;
        let parts = UrlParts::of(url);
        let user = Some(parts.user).filter(|_| parts.scheme.starts_with("http"));
        let name = user.and_then(|user| user.split(':').next());
        let secrets = [user, name, url.split_once('?').map(|(_, query)| query)];
        let secrets = secrets.into_iter().flatten().filter(|it| it.len() > 7);
        secrets.fold(message.to_owned(), |text, it| text.replace(it, "***"))
    }

    /// Moves a file into the cache, if `version_of` accepts its bytes.
    fn keep_file(
        &self,
        file: &Path,
        version_of: impl FnOnce(&[u8]) -> TransferResult<String>,
    ) -> TransferResult<CachedContent> {
        let bytes = fs::read(file)?;
        let content = self.content(&bytes, version_of(&bytes)?);
        self.downloader.cache.keep(file, &content.name)?;
        Ok(content)
    }

    fn content(&self, identity: &[u8], version: String) -> CachedContent {
        CachedContent {
            name: DownloadCache::content_name(identity),
            version,
            is_public: !self.uses_logins,
        }
    }
}

fn refuse<T>(reason: impl Into<String>) -> TransferResult<T> {
    Err(DownloadFailure::Other(reason.into()))
}
