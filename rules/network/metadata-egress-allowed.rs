//! Policies that allow access to the cloud metadata service.

use seaworthy_base::value::Cidr;
use seaworthy_engine::ObjectContext;
use seaworthy_yaml::Node;

use super::policy::{self, Direction};

/// The metadata addresses of AWS (IPv4 and IPv6), Azure, Google and OpenStack.
const ADDRESSES: &[&str] = &["169.254.169.254", "fd00:ec2::254"];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context
        .node
        .get("spec")
        .filter(|spec| policy::restricts(*spec, Direction::Egress))?;
    let object = context.object;
    for rule in policy::rules(spec, Direction::Egress) {
        let is_closed = rule
            .get("ports")
            .is_some_and(|ports| !ports.is_empty() && !ports.items().any(is_http));
        let peers = policy::peers(rule, Direction::Egress).filter(|_| !is_closed);
        for block in peers.filter_map(|peer| peer.get("ipBlock")) {
            let Some(cidr) = block.get("cidr") else {
                continue;
            };
            let excepted: Vec<_> = block.items_at("except").map(Node::text).collect();
            let is_open = |address: &&&str| {
                contains(&cidr.text(), address)
                    && !excepted.iter().any(|except| contains(except, address))
            };
            if let Some(address) = ADDRESSES.iter().find(is_open) {
                let message = format!("{object} allows egress to the metadata address `{address}`");
                context.report(cidr, message);
            }
        }
    }
    Some(())
}

/// Whether a port includes the metadata service's port. A named port might.
fn is_http(port: Node) -> bool {
    super::policy::covers_port(port, 80)
}

/// Whether a range contains an address.
fn contains(cidr: &str, address: &str) -> bool {
    let both = Cidr::parse(cidr).zip(Cidr::parse(address));
    both.is_some_and(|(cidr, address)| cidr.contains(&address))
}
