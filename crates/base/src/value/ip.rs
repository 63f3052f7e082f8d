//! Parses IP addresses as `k8s.io/utils/net` does, which allows leading zeros.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use ipnet::IpNet;

/// Parses an address; `None` if the API server rejects it.
#[must_use]
pub fn parse(text: &str) -> Option<IpAddr> {
    if !text.contains(':') {
        return v4(text).map(IpAddr::V4);
    }
    // An IPv6 address can end in an IPv4 address.
    let tail = text.rsplit(':').next().unwrap_or_default();
    if tail.contains('.') {
        let tail = v4(tail)?;
        let head = text.rsplit_once(':')?.0;
        return format!("{head}:{tail}")
            .parse::<Ipv6Addr>()
            .ok()
            .map(IpAddr::V6);
    }
    text.parse::<Ipv6Addr>().ok().map(IpAddr::V6)
}

fn v4(text: &str) -> Option<Ipv4Addr> {
    let mut parts = text.split('.').map(number);
    let octets = [
        parts.next()??,
        parts.next()??,
        parts.next()??,
        parts.next()??,
    ];
    parts.next().is_none().then(|| octets.into())
}

fn number(text: &str) -> Option<u8> {
    super::is_digits(text).then(|| text.parse().ok())?
}

/// Parses `10.0.0.0/8` into address and prefix length; `None` if the API server rejects it.
#[must_use]
pub fn parse_network(text: &str) -> Option<(IpAddr, u8)> {
    let (address, length) = text.split_once('/')?;
    let address = parse(address)?;
    let most = if address.is_ipv4() { 32 } else { 128 };
    number(length)
        .filter(|length| *length <= most)
        .map(|length| (address, length))
}

/// The first address of the network.
#[must_use]
pub fn first_of((address, length): (IpAddr, u8)) -> IpAddr {
    IpNet::new(address, length).map_or(address, |network| network.network())
}

/// Returns whether the network contains the address.
#[must_use]
pub fn contains((network, length): (IpAddr, u8), address: IpAddr) -> bool {
    IpNet::new(network, length).is_ok_and(|network| network.contains(&address))
}

/// A range of addresses (CIDR, RFC 4632).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cidr(IpNet);

impl Cidr {
    /// Parses `10.0.0.0/8`, or a single address.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let single = || text.parse::<IpAddr>().ok().map(IpNet::from);
        Some(Self(text.parse().ok().or_else(single)?.trunc()))
    }

    /// Whether it contains every address of `other`.
    #[must_use]
    pub fn contains(&self, other: &Self) -> bool {
        self.0.contains(&other.0)
    }

    /// Whether the ranges share an address.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.contains(other) || other.contains(self)
    }

    /// Whether both are IPv4, or both IPv6.
    #[must_use]
    pub fn is_same_family(&self, other: &Self) -> bool {
        self.0.addr().is_ipv4() == other.0.addr().is_ipv4()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// From `parse_test.go` and `net_test.go` of `k8s.io/utils`.
    #[test]
    fn addresses() {
        for text in [
            "127.0.0.1",
            "010.000.015.001",
            "::1",
            "fd00::1",
            "::ffff:1.2.3.4",
            "2001:db8:0:0:0:0:0:1",
        ] {
            assert!(parse(text).is_some(), "{text}");
        }
        for text in [
            "",
            "1.2.3",
            "1.2.3.4.5",
            "1.2.3.256",
            "a.b.c.d",
            "1.2.3.4/8",
            "fe80::1%eth0",
            ":::",
            "1.2.3.-4",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
    }

    #[test]
    fn networks() {
        for text in [
            "10.0.0.0/8",
            "192.168.0.10/16",
            "fd00::/64",
            "0.0.0.0/0",
            "010.0.0.0/8",
        ] {
            assert!(parse_network(text).is_some(), "{text}");
        }
        for text in [
            "10.0.0.0",
            "10.0.0.0/33",
            "10.0.0/8",
            "fd00::/129",
            "/8",
            "10.0.0.0/",
        ] {
            assert_eq!(parse_network(text), None, "{text}");
        }
        let inside = |network: &str, address: &str| {
            parse_network(network)
                .zip(parse(address))
                .is_some_and(|(network, address)| contains(network, address))
        };
        assert!(
            inside("10.0.0.0/8", "10.9.9.9")
                && inside("0.0.0.0/0", "1.2.3.4")
                && inside("::/0", "fd00::1")
        );
        assert!(!inside("10.0.0.0/8", "11.0.0.0") && !inside("10.0.0.0/8", "fd00::1"));
    }
}
