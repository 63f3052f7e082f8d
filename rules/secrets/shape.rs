//! Finds credentials by their prefix, alphabet and length.

use std::ops::Range;
use std::sync::LazyLock;

use aho_corasick::packed;

use super::named;

/// A credential in a text.
pub(super) struct Credential {
    /// The rule's case for the provider.
    pub(super) case: &'static str,
    /// Its description in messages.
    pub(super) what: &'static str,
    /// Its bytes.
    pub(super) range: Range<usize>,
}

/// The format of a credential.
struct CredentialFormat {
    case: &'static str,
    what: &'static str,
    start: &'static str,
    /// The characters that can follow the prefix.
    body: fn(u8) -> bool,
    /// Their minimum and maximum count.
    count: (usize, usize),
}

const MANY: usize = 4096;

const SHAPES: &[CredentialFormat] = &[
    shape("aws", "an AWS access key", "AKIA", is_upper, (16, 16)),
    shape("aws", "an AWS access key", "ASIA", is_upper, (16, 16)),
    shape(
        "azure",
        "an Azure storage account key",
        "AccountKey=",
        is_base64,
        (86, 88),
    ),
    shape(
        "digitalocean",
        "a DigitalOcean token",
        "dop_v1_",
        is_hex,
        (64, 64),
    ),
    shape(
        "docker",
        "a Docker Hub token",
        "dckr_pat_",
        is_url_safe,
        (27, 27),
    ),
    shape("gcp", "a Google API key", "AIza", is_url_safe, (35, 35)),
    shape(
        "github",
        "a GitHub token",
        "ghp_",
        is_alphanumeric,
        (36, 36),
    ),
    shape(
        "github",
        "a GitHub token",
        "gho_",
        is_alphanumeric,
        (36, 36),
    ),
    shape(
        "github",
        "a GitHub token",
        "ghs_",
        is_alphanumeric,
        (36, 36),
    ),
    shape(
        "github",
        "a GitHub token",
        "ghu_",
        is_alphanumeric,
        (36, 36),
    ),
    shape(
        "github",
        "a GitHub token",
        "ghr_",
        is_alphanumeric,
        (36, 76),
    ),
    shape("github", "a GitHub token", "github_pat_", is_word, (82, 82)),
    shape("gitlab", "a GitLab token", "glpat-", is_url_safe, (20, 300)),
    shape(
        "gitlab",
        "a GitLab runner token",
        "glrt-",
        is_url_safe,
        (20, 300),
    ),
    shape("heroku", "a Heroku API key", "HRKU-", is_url_safe, (36, 60)),
    shape(
        "launchdarkly",
        "a LaunchDarkly SDK key",
        "sdk-",
        is_uuid,
        (36, 36),
    ),
    shape(
        "newrelic",
        "a New Relic key",
        "NRAK-",
        is_alphanumeric,
        (27, 27),
    ),
    shape("npm", "an npm token", "npm_", is_alphanumeric, (36, 36)),
    shape("sendgrid", "a SendGrid key", "SG.", is_dotted, (66, 66)),
    shape("slack", "a Slack token", "xoxb-", is_dashed, (40, MANY)),
    shape("slack", "a Slack token", "xoxp-", is_dashed, (40, MANY)),
    shape("slack", "a Slack token", "xapp-", is_dashed, (40, MANY)),
    shape(
        "slack",
        "a Slack webhook",
        "hooks.slack.com/services/T",
        is_path,
        (36, 60),
    ),
    shape(
        "stripe",
        "a Stripe key",
        "sk_live_",
        is_alphanumeric,
        (24, 200),
    ),
    shape(
        "stripe",
        "a Stripe key",
        "rk_live_",
        is_alphanumeric,
        (24, 200),
    ),
    shape(
        "terraform",
        "a Terraform token",
        ".atlasv1.",
        is_url_safe,
        (60, 80),
    ),
    shape(
        "twilio",
        "a Twilio API key ID",
        TWILIO,
        is_any_hex,
        (32, 32),
    ),
    shape("vault", "a Vault token", "hvs.", is_url_safe, (24, MANY)),
    shape("vault", "a Vault token", "hvb.", is_url_safe, (100, MANY)),
];

const fn shape(
    case: &'static str,
    what: &'static str,
    start: &'static str,
    body: fn(u8) -> bool,
    count: (usize, usize),
) -> CredentialFormat {
    CredentialFormat {
        case,
        what,
        start,
        body,
        count,
    }
}

/// A very common prefix that is rarely followed by a key.
const TWILIO: &str = "SK";
const TOKEN: &str = "eyJ";
const PEM: &str = "-----BEGIN ";

/// Whether the text contains any credential prefix.
pub(super) fn may_hold(text: &str) -> bool {
    let is_key = |at: usize| text[at + TWILIO.len()..].bytes().take(32).all(is_any_hex);
    let mut keys = memchr::memmem::find_iter(text.as_bytes(), TWILIO);
    PREFIX_SEARCHERS.iter().any(|prefixes| {
        prefixes
            .as_ref()
            .is_none_or(|prefixes| prefixes.find(text).is_some())
    }) || keys.any(is_key)
}

/// `None` if the CPU lacks the required SIMD instructions.
/// Short prefixes have their own searcher, because they would make the other one stop at many false matches.
static PREFIX_SEARCHERS: LazyLock<[Option<packed::Searcher>; 2]> = LazyLock::new(|| {
    let starts = SHAPES.iter().map(|shape| shape.start);
    let starts = starts.filter(|start| *start != TWILIO);
    let names = named::HINTS.iter().copied();
    let (short, long): (Vec<_>, Vec<_>) = starts
        .chain([TOKEN, PEM])
        .chain(names)
        .partition(|start| start.len() < 4);
    [short, long].map(packed::Searcher::new)
});

/// The first credential of a text.
pub(super) fn find(text: &str) -> Option<Credential> {
    if text.len() < 20 || !may_hold(text) {
        return None;
    }
    provider_credential(text, is_random)
        .or_else(|| jwt(text))
        .or_else(|| private_key(text))
}

/// Finds the first example or dummy value in a credential format.
pub(super) fn example(text: &str) -> Option<Credential> {
    if text.len() < 20 || !may_hold(text) {
        return None;
    }
    provider_credential(text, |body| !is_random(body))
}

fn provider_credential(text: &str, is_meant: fn(&str) -> bool) -> Option<Credential> {
    text.bytes().enumerate().find_map(|(at, byte)| {
        let shapes = BY_FIRST[usize::from(byte)].iter();
        shapes
            .into_iter()
            .find_map(|shape| shape.at(text, at, is_meant))
    })
}

/// The formats by their first byte, so that one pass covers them all.
static BY_FIRST: LazyLock<Vec<Vec<&CredentialFormat>>> = LazyLock::new(|| {
    let mut shapes = vec![Vec::new(); 256];
    for shape in SHAPES {
        let first = shape.start.bytes().next().unwrap_or_default();
        shapes[usize::from(first)].push(shape);
    }
    shapes
});

impl CredentialFormat {
    /// The credential that begins at this byte.
    fn at(&self, text: &str, at: usize, is_meant: fn(&str) -> bool) -> Option<Credential> {
        let body = text.get(at..)?.strip_prefix(self.start)?;
        let before = text.as_bytes().get(at.wrapping_sub(1));
        let is_inside_a_word = before.is_some_and(|byte| byte.is_ascii_alphanumeric())
            && self.start.starts_with(|c: char| c.is_ascii_alphanumeric());
        let count = body.bytes().take_while(|byte| (self.body)(*byte)).count();
        let fits = (self.count.0..=self.count.1).contains(&count);
        // A presigned URL shows the ID of the key, which is useless without its secret.
        let is_public = text[..at].ends_with("X-Amz-Credential=");
        (fits && !is_inside_a_word && !is_public && is_meant(&body[..count])).then(|| Credential {
            case: self.case,
            what: self.what,
            range: at..at + self.start.len() + count,
        })
    }
}

/// Whether the text looks generated. Examples are repetitive or say that they are examples.
pub(super) fn is_random(body: &str) -> bool {
    let mut seen = [false; 256];
    body.bytes().for_each(|byte| seen[byte as usize] = true);
    let distinct = seen.iter().filter(|seen| **seen).count();
    let body = body.to_ascii_lowercase();
    distinct >= 8 && !EXAMPLES.iter().any(|word| body.contains(word))
}

/// Fragments that identify an example.
const EXAMPLES: &[&str] = &["example", "placeholder", "xxxxxxxx"];

/// Three parts of URL-safe Base64, the first two of which begin with `{"`.
fn jwt(text: &str) -> Option<Credential> {
    memchr::memmem::find_iter(text.as_bytes(), TOKEN).find_map(|at| {
        let token = text.get(at..)?;
        let len = token.bytes().take_while(|byte| is_dotted(*byte)).count();
        let token = token.get(..len)?;
        let parts: Vec<_> = token.split('.').collect();
        let is_token = matches!(parts.as_slice(), [header, claims, signature]
            if header.len() > 12 && claims.len() > 12 && claims.starts_with(TOKEN) && signature.len() > 20);
        (is_token && is_random(token)).then(|| Credential {
            case: "jwt",
            what: "a signed token (JWT)",
            range: at..at + len,
        })
    })
}

/// Finds an unencrypted, non-empty PEM private key.
fn private_key(text: &str) -> Option<Credential> {
    memchr::memmem::find_iter(text.as_bytes(), PEM).find_map(|at| {
        let rest = text.get(at + PEM.len()..)?;
        let (kind, body) = rest.split_once("-----")?;
        let is_key = kind.len() < 40 && kind.contains("PRIVATE KEY") && !kind.contains("ENCRYPTED");
        let body = body.trim_start_matches(|c: char| c.is_whitespace() || c == '\\' || c == 'n');
        let count = body.bytes().take_while(|byte| is_base64(*byte)).count();
        (is_key && count >= 24 && is_random(&body[..count])).then(|| Credential {
            case: "private-key",
            what: "a private key",
            range: at..at + PEM.len() + kind.len() + "-----".len(),
        })
    })
}

fn is_upper(byte: u8) -> bool {
    byte.is_ascii_uppercase() || byte.is_ascii_digit()
}

fn is_alphanumeric(byte: u8) -> bool {
    byte.is_ascii_alphanumeric()
}

fn is_word(byte: u8) -> bool {
    is_alphanumeric(byte) || byte == b'_'
}

fn is_dashed(byte: u8) -> bool {
    is_alphanumeric(byte) || byte == b'-'
}

pub(super) fn is_url_safe(byte: u8) -> bool {
    is_word(byte) || byte == b'-'
}

fn is_dotted(byte: u8) -> bool {
    is_url_safe(byte) || byte == b'.'
}

fn is_path(byte: u8) -> bool {
    is_alphanumeric(byte) || byte == b'/'
}

fn is_base64(byte: u8) -> bool {
    is_alphanumeric(byte) || matches!(byte, b'+' | b'/' | b'=')
}

fn is_hex(byte: u8) -> bool {
    byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte)
}

fn is_any_hex(byte: u8) -> bool {
    byte.is_ascii_hexdigit()
}

pub(super) fn is_uuid(byte: u8) -> bool {
    is_hex(byte) || byte == b'-'
}
