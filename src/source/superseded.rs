//! Finds files that have a newer version in the same tree, such as `install-v1.2.0.yaml` next to `install-v1.3.0.yaml`. They
//! are kept for users of the old version.

use std::collections::HashMap;

use super::Source;

/// A version as numbers that can be compared.
type Release = Vec<u32>;

/// Marks every source that has a newer version.
pub(super) fn mark(sources: &mut [Source]) {
    let mut newest: HashMap<String, Release> = HashMap::new();
    let mut released = Vec::new();
    for (index, source) in sources.iter().enumerate() {
        if let Some((name, release)) = read(&source.path) {
            let known = newest.entry(name.clone()).or_default();
            if release > *known {
                known.clone_from(&release);
            }
            released.push((index, name, release));
        }
    }
    for (index, name, release) in released {
        sources[index].purpose.is_superseded = release < newest[&name];
    }
}

/// Splits a path into its unversioned name and its version numbers. Returns `None` if it has no version.
fn read(path: &str) -> Option<(String, Release)> {
    let mut name = String::new();
    let mut release = Release::new();
    let mut rest = path;
    let mut is_word = false;
    while let Some(first) = rest.chars().next() {
        let found = if is_word { None } else { version(rest) };
        if let Some((numbers, after)) = found {
            release.extend(numbers);
            name.push('*');
            rest = after;
            continue;
        }
        // A version does not begin in the middle of an IP address.
        is_word = first.is_ascii_alphanumeric() || first == '.';
        name.push(first);
        rest = &rest[first.len_utf8()..];
    }
    (!release.is_empty()).then_some((name, release))
}

/// The version that a text begins with, and what follows: `v1.2`, `0.3.1`, `v2_0_0`, `1.2.0-rc1`. Four numbers are an address.
fn version(text: &str) -> Option<([u32; 5], &str)> {
    let marked = text.strip_prefix(['v', 'V']);
    let separators: &[char] = if marked.is_some() {
        &['.', '_']
    } else {
        &['.']
    };
    let (major, mut rest) = number(marked.unwrap_or(text))?;
    let mut numbers = [major, 0, 0, LAST, 0];
    let mut count = 1;
    while let Some((next, after)) = rest.strip_prefix(separators).and_then(number) {
        *numbers[..3].get_mut(count)? = next;
        (count, rest) = (count + 1, after);
    }
    if count == 1 || rest.starts_with(|c: char| c.is_ascii_alphabetic()) {
        return None;
    }
    if let Some((stage, number, after)) = preview(rest) {
        (numbers[3], numbers[4], rest) = (stage, number, after);
    }
    Some((numbers, rest))
}

/// Stages on the way to a release.
const STAGES: [&str; 3] = ["alpha", "beta", "rc"];

/// The release itself.
const LAST: u32 = STAGES.len() as u32;

/// `-rc.1`: the stage, its number, and what follows.
fn preview(text: &str) -> Option<(u32, u32, &str)> {
    let text = text.strip_prefix(['-', '_', '.'])?;
    let mut stages = (0..).zip(STAGES);
    let (stage, rest) = stages.find_map(|(stage, name)| Some((stage, text.strip_prefix(name)?)))?;
    let numbered = rest.strip_prefix(['-', '_', '.']).unwrap_or(rest);
    let (number, rest) = number(numbered).unwrap_or((0, rest));
    Some((stage, number, rest))
}

fn number(text: &str) -> Option<(u32, &str)> {
    let end = text.find(|c: char| !c.is_ascii_digit());
    let (digits, rest) = text.split_at(end.unwrap_or(text.len()));
    Some((digits.parse().ok()?, rest))
}

#[cfg(test)]
mod tests {
    use super::read;

    #[test]
    fn versions_in_paths() {
        let release = |path| read(path).map(|(name, release)| (name, release[..3].to_vec()));
        let found = |name: &str, release: [u32; 3]| Some((name.to_owned(), release.to_vec()));
        assert_eq!(
            release("install/v2_0_1_full.yaml"),
            found("install/*_full.yaml", [2, 0, 1])
        );
        assert_eq!(
            release("deploy/1.8/web.yaml"),
            found("deploy/*/web.yaml", [1, 8, 0])
        );
        assert_eq!(release("web-v0.3.1.yaml"), found("web-*.yaml", [0, 3, 1]));
        for none in [
            "nodes/10.0.0.7.yaml",
            "v1beta1.yaml",
            "job_1_2.yaml",
            "web2.yaml",
            "v2/web.yaml",
            "k8s/1.2x.yaml",
        ] {
            assert_eq!(release(none), None, "{none}");
        }
    }

    #[test]
    fn previews_come_before_their_release() {
        let release = |path| read(path).expect("it has a version").1;
        let order = [
            "a-v1.2.0-alpha.yaml",
            "a-v1.2.0-rc0.yaml",
            "a-v1.2.0-rc.1.yaml",
            "a-v1.2.0.yaml",
            "a-v1.10.0.yaml",
        ];
        assert!(
            order
                .windows(2)
                .all(|pair| release(pair[0]) < release(pair[1]))
        );
    }
}
