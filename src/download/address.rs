//! Refuses addresses that could reach the machine itself, or that a program could take for an option.

use seaworthy_base::files::{Remote, RemoteKind, UrlParts};

use super::{Transfer, TransferResult, refuse};

/// Upper limit for a URL, a name or a version.
const MAX_LENGTH: usize = 2048;

impl Transfer<'_> {
    /// Checks the words that a program gets. `url` is that of the remote, or what its alias stands for.
    pub(super) fn check_address(&self, url: &str) -> TransferResult<()> {
        let Remote {
            kind,
            name,
            version,
            ..
        } = self.remote;
        let parts = UrlParts::of(url);
        let is_ssh =
            parts.scheme == "ssh" || parts.scheme.is_empty() && parts.path.starts_with(':');
        match (kind, parts.scheme) {
            (_, "https") | (RemoteKind::Chart, "oci") => {}
            (_, "http") if self.downloader.network.plain_http => {}
            (_, "http") => return refuse("plain HTTP needs `--plain-http`"),
            (RemoteKind::Repository, _) if is_ssh && self.uses_logins => {}
            (RemoteKind::Repository, _) if is_ssh => {
                return refuse("SSH needs a login, but the base does not name this address");
            }
            (RemoteKind::Repository, _) => return refuse("only `https` and `ssh` are allowed"),
            (RemoteKind::Chart, _) => return refuse("only `https` and `oci` are allowed"),
            (RemoteKind::File, _) => return refuse("only `https` is allowed"),
        }
        // Programs disagree about the host of a URL that has other characters.
        let is_url = consists_of(url, "-._~:/?=&%+@,[]")
            && consists_of(parts.host, "-._:[]")
            && consists_of(parts.user, "-._~:%+=")
            && !parts.host.is_empty()
            && !parts.path.starts_with(":-");
        if !is_url {
            return refuse("its URL is invalid");
        }
        let is_name = consists_of(name, "-._/")
            && name.starts_with(|first: char| first.is_ascii_alphanumeric())
            && !name.contains("..");
        if *kind == RemoteKind::Chart && !is_name {
            return refuse("its name is invalid");
        }
        if !consists_of(version, "-._/+:@ *^~<>=!|,") {
            return refuse("its version is invalid");
        }
        let host = without_port(parts.host).to_lowercase();
        if !self.downloader.configuration.allows_host(&host) {
            return refuse(format!("`download-hosts` does not list `{host}`"));
        }
        Ok(())
    }
}

/// Whether a word has only letters, digits and these characters, and does not look like an option.
fn consists_of(word: &str, others: &str) -> bool {
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || others.contains(letter);
    word.len() <= MAX_LENGTH && !word.starts_with('-') && word.chars().all(is_allowed)
}

fn without_port(host: &str) -> &str {
    match host.rsplit_once(':') {
        Some((name, port)) if port.bytes().all(|byte| byte.is_ascii_digit()) => name,
        _ => host,
    }
}
