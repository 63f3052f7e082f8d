//! Email addresses and URLs as `github.com/asaskevich/govalidator` accepts them. In rare forms, these accept more.

/// `IsEmail`: no display name, and a domain with a dot.
pub(super) fn is_email(text: &str) -> bool {
    let Some((user, domain)) = text.rsplit_once('@') else {
        return false;
    };
    let is_quoted = user.len() > 1 && user.starts_with('"') && user.ends_with('"');
    let is_atom = |atom: &str| !atom.is_empty() && has_only(atom, "!#$%&'*+-/=?^_`{|}~");
    let is_letter = |it: char| is_alphanumeric(it) && !it.is_ascii_digit();
    let domain = domain.strip_suffix('.').unwrap_or(domain);
    (is_quoted || user.split('.').all(is_atom))
        && domain.rsplit_once('.').is_some_and(|(name, top)| {
            has_only(domain, "-._~") && has_ends(name, is_alphanumeric) && has_ends(top, is_letter)
        })
}

/// `IsURL`: the scheme is optional.
pub(super) fn is_url(text: &str) -> bool {
    let rest = match text.split_once("://") {
        Some(("ftp" | "http" | "https" | "tcp" | "udp" | "ws" | "wss", rest)) => rest,
        _ if text.contains(['.', ':']) => text,
        _ => return false,
    };
    let is_host = |rest: &str| {
        let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
        let (host, port) = authority.split_once(':').unwrap_or((authority, "0"));
        let host = host.strip_suffix('.').unwrap_or(host);
        host.starts_with('[')
            || has_only(host, "-._")
                && has_ends(host, is_alphanumeric)
                && !host.contains("..")
                && (1..=5).contains(&port.len())
                && port.bytes().all(|it| it.is_ascii_digit())
    };
    let after_user = rest.rsplit_once('@').filter(|(user, _)| !user.is_empty());
    text.len() > 3
        && !text.contains(|it: char| it.is_ascii_whitespace())
        && (is_host(rest) || after_user.is_some_and(|(_, rest)| is_host(rest)))
}

/// `IsRequestURL`: Go's `url.ParseRequestURI` accepts it, and finds a scheme.
pub(super) fn is_request_url(text: &str) -> bool {
    let Some((scheme, rest)) = text.split_once(':') else {
        return false;
    };
    // Go checks neither the query nor an opaque URL such as `data:…`.
    let path = rest.split('?').next().filter(|it| it.starts_with('/'));
    let path = path.unwrap_or_default();
    let is_escape = |it: &str| it.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    let authority = path.strip_prefix("//").and_then(|it| it.split('/').next());
    let host = authority.and_then(|it| it.rsplit('@').next());
    let host = host.unwrap_or_default();
    let port = host.rsplit_once(':').filter(|_| !host.ends_with(']'));
    scheme.starts_with(|it: char| it.is_ascii_alphabetic())
        && scheme.is_ascii()
        && has_only(scheme, "+-.")
        && !text.contains(|it: char| it.is_ascii_control())
        && path.split('%').skip(1).all(is_escape)
        && has_only(host, "-._~!$&'()*+,;=:[]<>\"%")
        && port.is_none_or(|(_, port)| port.bytes().all(|it| it.is_ascii_digit()))
}

fn is_alphanumeric(character: char) -> bool {
    character.is_ascii_alphanumeric() || !character.is_ascii()
}

fn has_only(text: &str, others: &str) -> bool {
    text.chars()
        .all(|it| is_alphanumeric(it) || others.contains(it))
}

fn has_ends(text: &str, is_end: fn(char) -> bool) -> bool {
    text.starts_with(is_end) && text.ends_with(is_end)
}
