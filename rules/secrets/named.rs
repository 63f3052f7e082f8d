//! Finds credentials without a prefix by the name before them: `HEROKU_API_KEY=…`.

use super::shape::{Credential, is_random, is_url_safe, is_uuid};

/// A provider whose credentials have no prefix.
struct Service {
    /// Its name in lowercase.
    name: &'static str,
    what: &'static str,
    body: fn(u8) -> bool,
    /// The lengths of its credentials.
    lengths: &'static [usize],
}

const SERVICES: &[Service] = &[
    service("bitbucket", "a Bitbucket secret", is_small, &[32]),
    service("datadog", "a Datadog key", is_small, &[32, 40]),
    service("heroku", "a Heroku API key", is_uuid, &[36]),
    service("launchdarkly", "a LaunchDarkly token", is_url_safe, &[40]),
    service("new-relic", "a New Relic key", is_small, &[64]),
    service("new_relic", "a New Relic key", is_small, &[64]),
    service("newrelic", "a New Relic key", is_small, &[64]),
    service("okta", "an Okta token", is_url_safe, &[42]),
    service("sumo", "a Sumo Logic key", is_small, &[14, 64]),
];

const fn service(
    name: &'static str,
    what: &'static str,
    body: fn(u8) -> bool,
    lengths: &'static [usize],
) -> Service {
    Service {
        name,
        what,
        body,
        lengths,
    }
}

/// A fragment of each name, in lowercase, uppercase and capitalized form.
pub(super) const HINTS: &[&str] = &[
    "bucket", "BUCKET", "Bucket", "datadog", "DATADOG", "Datadog", "heroku", "HEROKU", "Heroku",
    "darkly", "DARKLY", "Darkly", "relic", "RELIC", "Relic", "okta", "OKTA", "Okta", "sumo",
    "SUMO", "Sumo",
];

/// Maximum distance between the provider's name and the value.
const MAX_BETWEEN: usize = 20;

/// Finds a provider's name followed by an assignment of a value with the right length.
pub(super) fn find(text: &str) -> Option<Credential> {
    let lower = text.to_ascii_lowercase();
    SERVICES.iter().find_map(|service| {
        let mut names = lower.match_indices(service.name);
        names.find_map(|(at, name)| service.behind(text, at + name.len()))
    })
}

/// Matches a whole value whose name identifies the provider.
pub(super) fn of(name: &str, text: &str) -> Option<Credential> {
    let found = find(&format!("{name}={text}"))?;
    let before = name.len() + 1;
    (found.range.start >= before).then(|| Credential {
        range: found.range.start - before..found.range.end - before,
        ..found
    })
}

impl Service {
    /// Finds the credential in an assignment that continues at this offset.
    fn behind(&self, text: &str, at: usize) -> Option<Credential> {
        let rest = text.get(at..)?;
        let count = |text: &str, is: fn(u8) -> bool| text.bytes().take_while(|b| is(*b)).count();
        let name = count(rest, is_of_name);
        let start = name + count(&rest[name..], is_sign);
        let is_given = rest[name..start].contains(['=', ':', '>']);
        let length = count(&rest[start..], self.body);
        let end = start + length;
        let is_whole = !rest[end..].starts_with(|c: char| c.is_ascii_alphanumeric());
        let fits = self.lengths.contains(&length) && name <= MAX_BETWEEN;
        (is_given && is_whole && fits && is_random(&rest[start..end])).then(|| Credential {
            case: "by-name",
            what: self.what,
            range: at + start..at + end,
        })
    }
}

fn is_of_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.')
}

/// Whether a byte can separate a name from its value: a space, quote or assignment sign.
fn is_sign(byte: u8) -> bool {
    matches!(
        byte,
        b' ' | b'\t' | b'"' | b'\'' | b'`' | b'=' | b':' | b'|' | b'<' | b'>'
    )
}

fn is_small(byte: u8) -> bool {
    byte.is_ascii_lowercase() || byte.is_ascii_digit()
}
