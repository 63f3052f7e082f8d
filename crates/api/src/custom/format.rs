//! The string formats that the API server validates in custom resources, as far as they can be checked with certainty.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use seaworthy_base::value::{duration, ip};

use crate::time::{is_date, is_time};

/// A `format` of a schema. The API server ignores those it does not know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StringFormat {
    /// Applies to integers.
    Int32,
    Byte,
    Date,
    DateTime,
    Duration,
    Ipv4,
    Ipv6,
    Cidr,
    Uuid,
}

impl StringFormat {
    pub(super) fn of(name: &str) -> Option<Self> {
        Some(match name {
            "int32" => Self::Int32,
            "byte" => Self::Byte,
            "date" => Self::Date,
            "date-time" | "datetime" => Self::DateTime,
            "duration" => Self::Duration,
            "ipv4" => Self::Ipv4,
            "ipv6" => Self::Ipv6,
            "cidr" => Self::Cidr,
            "uuid" => Self::Uuid,
            _ => return None,
        })
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Int32 => "a 32-bit integer",
            Self::Byte => "base64",
            Self::Date => "a date such as `2025-01-02`",
            Self::DateTime => "a time such as `2025-01-02T15:04:05Z`",
            Self::Duration => "a duration such as `1h30m`",
            Self::Ipv4 => "an IPv4 address",
            Self::Ipv6 => "an IPv6 address",
            Self::Cidr => "a CIDR such as `10.0.0.0/8`",
            Self::Uuid => "a UUID",
        }
    }

    /// Returns whether the text has this format, as in `k8s.io/kube-openapi/pkg/validation/strfmt`.
    pub(super) fn matches(self, text: &str) -> bool {
        match self {
            Self::Int32 => true,
            Self::Byte => seaworthy_yaml::base64(text).is_some(),
            Self::Date => is_date(text),
            // Lowercase letters are allowed.
            Self::DateTime => is_time(&text.to_ascii_uppercase()),
            Self::Duration => duration::seconds(text).is_some() || is_worded_duration(text),
            Self::Ipv4 => text.parse::<Ipv4Addr>().is_ok(),
            Self::Ipv6 => text.parse::<Ipv6Addr>().is_ok(),
            Self::Cidr => is_cidr(text),
            Self::Uuid => is_uuid(text),
        }
    }
}

/// Matches `3 days` or `2w` anywhere in the text. Units are not checked, because long units can have any suffix.
fn is_worded_duration(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_digit() && !c.is_whitespace() && !c.is_alphabetic())
        .any(|part| {
            let digits = part.find(|c: char| c.is_ascii_digit());
            let behind = digits.and_then(|at| part.get(at..));
            behind.is_some_and(|rest| rest.chars().any(char::is_alphabetic))
        })
}

fn is_cidr(text: &str) -> bool {
    // Unlike in built-in kinds, the address cannot have leading zeros.
    let address = text.split('/').next().unwrap_or_default();
    address.parse::<IpAddr>().is_ok() && ip::parse_network(text).is_some()
}

/// Dashes are optional.
fn is_uuid(text: &str) -> bool {
    let digits = text.bytes().filter(|byte| *byte != b'-');
    let is_hex = text
        .bytes()
        .all(|byte| byte == b'-' || byte.is_ascii_hexdigit());
    is_hex && digits.count() == 32
}
