//! Entries that name a file or a Git repository elsewhere:
//! <https://github.com/kubernetes-sigs/kustomize/blob/master/examples/remoteBuild.md>.

use seaworthy_base::files::{Remote, UrlParts};
use seaworthy_base::value::path::{percent_decode, segments};

/// Returns what an entry needs, and the path inside it. `None` if the entry is a local path.
pub(super) fn parse(entry: &str) -> Option<(Remote, String)> {
    if !is_remote(entry) {
        return None;
    }
    let written = entry.strip_prefix("git::").unwrap_or(entry);
    let (url, query) = written.split_once('?').unwrap_or((written, ""));
    let url = match url.strip_prefix("github.com") {
        Some(rest) => format!("https://github.com/{}", rest.get(1..).unwrap_or_default()),
        None => url.to_owned(),
    };
    let parameter = |name| query.split('&').find_map(|pair| pair.strip_prefix(name));
    let revision = parameter("ref=").or_else(|| parameter("version="));
    let parts = UrlParts::of(&url);
    let path = parts.path;
    let marked = marked_end(path);
    // kustomize tries each URL as a file first. A repository answers that with a web page, so its form has to tell.
    let is_file = [".yaml", ".yml", ".json"]
        .iter()
        .any(|end| path.ends_with(end))
        || revision.is_none()
            && (!query.is_empty()
                || segments(path).len() < 2
                || parts.host == "raw.githubusercontent.com");
    if entry.starts_with("http") && marked.is_none() && is_file {
        return Some((Remote::file(entry), String::new()));
    }
    let end = marked.unwrap_or_else(|| after_segments(path, 0, 2));
    let (repository, inside) = url.split_at(url.len() - path.len() + end);
    let revision = percent_decode(revision.unwrap_or_default()).unwrap_or_default();
    Some((Remote::repository(repository, &revision), inside.to_owned()))
}

/// The end of the repository in a path, if a marker shows it. The order is that of kustomize's `parsePathParts`.
fn marked_end(path: &str) -> Option<usize> {
    let azure = path.find("/_git/").map(|at| after_segments(path, at, 2));
    let suffix = || {
        let mut ends = path.match_indices(".git").map(|(at, _)| at + ".git".len());
        ends.find(|&end| end == path.len() || path[end..].starts_with('/'))
    };
    azure.or_else(|| path.find("//")).or_else(suffix)
}

/// The offset after so many names, counted from the separator at `start`.
fn after_segments(path: &str, start: usize, count: usize) -> usize {
    let slashes = path.match_indices('/').map(|(at, _)| at);
    let end = slashes.filter(|&at| at > start).nth(count - 1);
    end.unwrap_or(path.len())
}

fn is_remote(path: &str) -> bool {
    let lower = path.to_ascii_lowercase();
    let prefixes = [
        "http://",
        "https://",
        "ssh://",
        "file://",
        "git::",
        "github.com/",
        "github.com:",
    ];
    let host = path.split('/').next().unwrap_or_default();
    prefixes.iter().any(|prefix| lower.starts_with(prefix))
        || host.starts_with("git@")
        || host.contains('@') && host.contains(':')
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The forms in `remoteBuild.md` and in kustomize's `repospec_test.go`.
    #[test]
    fn repositories() {
        for line in [
            "https://git.example/a/b/c//d/e?ref=v1&timeout=9 https://git.example/a/b/c //d/e v1",
            "https://git.example/a/b/c/d?version=x%2Fy https://git.example/a/b /c/d x/y",
            "github.com/a/b/c?ref=v1 https://github.com/a/b /c v1",
            "github.com:a/b https://github.com/a/b  ",
            "git::https://git.example/a/b/c.git/d https://git.example/a/b/c.git /d ",
            "git@git.example:a/b/c?ref=v1 git@git.example:a/b /c v1",
            "ssh://git@git.example:22/a/b.git//c ssh://git@git.example:22/a/b.git //c ",
            "https://dev.azure.com/a/b/_git/c/d https://dev.azure.com/a/b/_git/c /d ",
        ] {
            let words: Vec<_> = line.split(' ').collect();
            let expected = (Remote::repository(words[1], words[3]), words[2].to_owned());
            assert_eq!(parse(words[0]), Some(expected));
        }
    }

    #[test]
    fn files() {
        for url in [
            "https://github.com/a/b/releases/download/v1/install.yaml",
            "https://raw.githubusercontent.com/a/a.github.io/main/install",
            "https://files.example/install",
        ] {
            assert_eq!(parse(url), Some((Remote::file(url), String::new())));
        }
        assert_eq!(parse("../base"), None);
    }
}
