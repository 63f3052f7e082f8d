//! Paths and URLs, as Go's `path` and `net/url` handle them.

use super::text::from_bytes;
use super::{Call, CallResult, Function, MapKind, function};
use crate::glob::clean_path;

pub(super) const ALL: &[Function] = &[
    function("base osBase", "s", |c| {
        match c.str(0).rsplit('/').find(|name| !name.is_empty()) {
            Some(name) => Ok(c.part(0, name)),
            None => c.ok_str(clean_path(c.str(0))),
        }
    }),
    function("dir osDir", "s", |c| {
        c.ok_str(clean_path(
            c.str(0).trim_end_matches(|letter| letter != '/'),
        ))
    }),
    function("clean osClean", "s", |c| c.ok_str(clean_path(c.str(0)))),
    function("ext osExt", "s", |c| {
        let extension = c.str(0).rfind('.').map(|dot| &c.str(0)[dot..]);
        Ok(c.part(
            0,
            extension
                .filter(|extension| !extension.contains('/'))
                .unwrap_or_default(),
        ))
    }),
    function("isAbs osIsAbs", "s", |c| {
        c.ok_bool(c.str(0).starts_with('/'))
    }),
    function("urlParse", "s", |c| {
        parse(c).map_err(|cause| format!("unable to parse url: parse {:?}: {cause}", c.str(0)))
    }),
    function("urlJoin", "m", join),
];

/// The percent-encoding of a character, unless it is unreserved or in `allowed`.
pub(super) fn escape(letter: char, allowed: &str) -> Option<String> {
    let is_kept =
        letter.is_ascii_alphanumeric() || "-_.~".contains(letter) || allowed.contains(letter);
    (!is_kept).then(|| {
        letter
            .to_string()
            .bytes()
            .map(|byte| format!("%{byte:02X}"))
            .collect()
    })
}

fn unescape(text: &str) -> Result<String, String> {
    let mut parts = text.split('%');
    let mut bytes = Vec::from(parts.next().unwrap_or_default());
    for part in parts {
        bytes.push(
            part.get(..2)
                .and_then(|digits| u8::from_str_radix(digits, 16).ok())
                .ok_or("invalid URL escape")?,
        );
        bytes.extend(part.bytes().skip(2));
    }
    Ok(from_bytes(&bytes))
}

fn parse<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let (rest, fragment) = c.str(0).split_once('#').unwrap_or((c.str(0), ""));
    let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
    let is_scheme = |name: &str| {
        name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"+-.".contains(&byte))
    };
    let (scheme, rest) = rest
        .split_once(':')
        .filter(|(name, _)| is_scheme(name))
        .unwrap_or(("", rest));
    let (opaque, rest) = if scheme.is_empty() || rest.starts_with('/') {
        ("", rest)
    } else {
        (rest, "")
    };
    if rest
        .split('/')
        .next()
        .is_some_and(|first| first.contains(':'))
    {
        return Err("first path segment in URL cannot contain colon".to_owned());
    }
    let (authority, path) = rest.strip_prefix("//").map_or(("", rest), |rest| {
        rest.split_at(rest.find('/').unwrap_or(rest.len()))
    });
    let (user, host) = authority.rsplit_once('@').unwrap_or(("", authority));
    let (name, port) = host
        .rsplit_once(':')
        .filter(|_| !host.ends_with(']'))
        .unwrap_or((host, ""));
    if !port.bytes().all(|byte| byte.is_ascii_digit())
        || name.contains([' ', '{', '}', '|', '\\', '^', '`'])
        || name.starts_with('[') != name.ends_with(']')
    {
        return Err(format!("invalid host {host:?}"));
    }
    let fields = [
        ("scheme", c.ok_str(scheme.to_lowercase())?),
        ("host", c.part(0, host)),
        ("hostname", c.part(0, name.trim_matches(['[', ']']))),
        ("path", c.ok_str(unescape(path)?)?),
        ("query", c.part(0, query)),
        ("opaque", c.part(0, opaque)),
        ("fragment", c.ok_str(unescape(fragment)?)?),
        ("userinfo", c.part(0, user)),
    ];
    Ok(c.heap.object(MapKind::Any, fields))
}

fn join<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let [scheme, user, host, path, query, opaque, fragment] = [
        "scheme", "userinfo", "host", "path", "query", "opaque", "fragment",
    ]
    .map(|key| {
        c.map(0)
            .get(key)
            .and_then(|value| value.as_text())
            .unwrap_or_default()
    });
    let has = |parts: &[super::TracedText<'_>]| parts.iter().any(|part| !part.text.is_empty());
    let when = |condition: bool, sign: &'static str| if condition { sign } else { "" };
    c.ok_text(|out| {
        out.push(&scheme);
        out.push_str(when(has(&[scheme]), ":"));
        out.push(&opaque);
        if !has(&[opaque]) {
            out.push_str(when(
                has(&[scheme, host, user]) && has(&[host, path, user]),
                "//",
            ));
            out.push(&user);
            out.push_str(when(has(&[user]), "@"));
            out.push(&host);
            out.push_str(when(
                has(&[path]) && has(&[host]) && !path.text.starts_with('/'),
                "/",
            ));
            out.push_escaped(&path, |letter| escape(letter, "$&+,/:;=@"));
        }
        out.push_str(when(has(&[query]), "?"));
        out.push(&query);
        out.push_str(when(has(&[fragment]), "#"));
        out.push_escaped(&fragment, |letter| escape(letter, "$&+,/:;=?@!()*"));
    })
}
