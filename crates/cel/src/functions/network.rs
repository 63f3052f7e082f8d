//! Functions for URLs, IP addresses and CIDRs.

use std::net::IpAddr;
use std::sync::Arc;

use seaworthy_base::value::ip;

use crate::url::{self, ParsedUrl};
use crate::value::{CelValue, EvalError, EvalResult, error};

/// Evaluates a call, or returns `None` for other functions.
pub(super) fn call<'v>(function: &str, arguments: &[CelValue<'v>]) -> Option<EvalResult<'v>> {
    Some(match (function, arguments) {
        ("url" | "isURL", [CelValue::Text(text)]) => match (url::read(text), function) {
            (ParsedUrl::Unsure, _) => Err(EvalError::Unknown),
            (reading, "isURL") => Ok(CelValue::Bool(matches!(reading, ParsedUrl::Url(_)))),
            (ParsedUrl::Url(url), _) => Ok(CelValue::Url(Arc::new(url))),
            (ParsedUrl::None, _) => error("URL parse error during conversion from string"),
        },
        (function, [CelValue::Url(url)]) => match function {
            "getScheme" => Ok(CelValue::text(&url.scheme)),
            "getHost" => Ok(CelValue::text(&url.host)),
            "getHostname" => Ok(CelValue::text(url.hostname())),
            "getPort" => Ok(CelValue::text(url.port())),
            "getEscapedPath" => Ok(CelValue::text(&url.path)),
            "getQuery" => query(&url.query),
            _ => return None,
        },
        ("isIP", [CelValue::Text(text)]) => Ok(CelValue::Bool(address(text).is_some())),
        ("ip", [CelValue::Text(text)]) => match address(text) {
            Some(address) => Ok(CelValue::Ip(address)),
            None => error(format!(
                "IP Address \"{text}\" parse error during conversion from string"
            )),
        },
        ("ip.isCanonical", [CelValue::Text(text)]) => match address(text) {
            Some(address) => Ok(CelValue::Bool(address.to_string() == **text)),
            None => error(format!(
                "IP Address \"{text}\" parse error during conversion from string"
            )),
        },
        (function, [CelValue::Ip(address)]) => call_on_address(function, *address)?,
        ("isCIDR", [CelValue::Text(text)]) => Ok(CelValue::Bool(range(text).is_some())),
        ("cidr", [CelValue::Text(text)]) => match range(text) {
            Some((address, bits)) => Ok(CelValue::Cidr(address, bits)),
            None => error("network address parse error during conversion from string"),
        },
        (function, [CelValue::Cidr(address, bits), rest @ ..]) => {
            call_on_range(function, (*address, *bits), rest)?
        }
        _ => return None,
    })
}

/// `netip.ParseAddr`, without zones and without IPv4 in IPv6.
fn address(text: &str) -> Option<IpAddr> {
    match text.parse().ok()? {
        IpAddr::V6(address) if address.to_ipv4_mapped().is_some() => None,
        address => Some(address),
    }
}

/// `netip.ParsePrefix`.
fn range(text: &str) -> Option<(IpAddr, u8)> {
    let (address, bits) = text.rsplit_once('/')?;
    let address = self::address(address)?;
    let is_number = bits.bytes().all(|byte| byte.is_ascii_digit())
        && (bits.len() == 1 || !bits.starts_with('0'));
    let most = if address.is_ipv4() { 32 } else { 128 };
    let bits = bits
        .parse()
        .ok()
        .filter(|bits| is_number && *bits <= most)?;
    Some((address, bits))
}

fn call_on_address<'v>(function: &str, address: IpAddr) -> Option<EvalResult<'v>> {
    let is_link_local = match address {
        IpAddr::V4(address) => address.is_link_local(),
        IpAddr::V6(address) => address.segments()[0] & 0xffc0 == 0xfe80,
    };
    Some(Ok(match function {
        "family" => CelValue::Int(if address.is_ipv4() { 4 } else { 6 }),
        "isUnspecified" => CelValue::Bool(address.is_unspecified()),
        "isLoopback" => CelValue::Bool(address.is_loopback()),
        "isLinkLocalUnicast" => CelValue::Bool(is_link_local),
        "isLinkLocalMulticast" => CelValue::Bool(match address {
            IpAddr::V4(address) => address.octets()[..3] == [224, 0, 0],
            IpAddr::V6(address) => address.segments()[0] & 0xff0f == 0xff02,
        }),
        "isGlobalUnicast" => CelValue::Bool(
            !address.is_unspecified()
                && !address.is_loopback()
                && !address.is_multicast()
                && !is_link_local
                && address != IpAddr::V4(std::net::Ipv4Addr::BROADCAST),
        ),
        _ => return None,
    }))
}

fn call_on_range<'v>(
    function: &str,
    range: (IpAddr, u8),
    rest: &[CelValue<'v>],
) -> Option<EvalResult<'v>> {
    let (own, bits) = range;
    let holds = |address: IpAddr| ip::contains(range, address);
    Some(Ok(match (function, rest) {
        ("ip", []) => CelValue::Ip(own),
        ("prefixLength", []) => CelValue::Int(i64::from(bits)),
        ("masked", []) => CelValue::Cidr(ip::first_of(range), bits),
        ("containsIP", [CelValue::Ip(address)]) => CelValue::Bool(holds(*address)),
        ("containsIP", [CelValue::Text(text)]) => match address(text) {
            Some(address) => CelValue::Bool(holds(address)),
            None => {
                return Some(error(format!(
                    "IP Address \"{text}\" parse error during conversion from string"
                )));
            }
        },
        ("containsCIDR", [CelValue::Cidr(address, other)]) => {
            CelValue::Bool(bits <= *other && holds(*address))
        }
        ("containsCIDR", [CelValue::Text(text)]) => match self::range(text) {
            Some((address, other)) => CelValue::Bool(bits <= other && holds(address)),
            None => {
                return Some(error(
                    "network address parse error during conversion from string",
                ));
            }
        },
        _ => return None,
    }))
}

/// `a=1&b=2&a=3` as a map of lists.
fn query<'v>(text: &str) -> EvalResult<'v> {
    let mut found: Vec<(&str, Vec<&str>)> = Vec::new();
    if text.contains(['+', ';']) {
        return Err(EvalError::Unknown);
    }
    for pair in text.split('&').filter(|pair| !pair.is_empty()) {
        let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
        match found.iter_mut().find(|(known, _)| *known == key) {
            Some((_, values)) => values.push(value),
            None => found.push((key, vec![value])),
        }
    }
    let entries = found
        .into_iter()
        .map(|(key, values)| (CelValue::text(key), CelValue::texts(values)));
    Ok(CelValue::Map(Arc::new(entries.collect())))
}
