//! Address ranges that overlap or do not match.

use seaworthy_base::value::Cidr;
use seaworthy_engine::SetContext;

use super::ranges::RangePurpose::{Dns, LoadBalancer, Nodes, Plugin, Pods, Proxy, Services};
use super::ranges::{AddressRange, RangePurpose, address_ranges};

/// Maximum number of ranges per use. More occur only in hostile input or multi-cluster sets.
const MAX_ITEMS: usize = 16;

pub(crate) fn check(context: &SetContext) {
    let ranges = address_ranges(context);
    let of = |used_for: RangePurpose| -> Vec<&AddressRange<'_>> {
        ranges
            .iter()
            .filter(|range| range.used_for == used_for)
            .collect()
    };
    let (pods, services) = (of(Pods), of(Services));
    // With several clusters in one set, ranges cannot be assigned to a cluster.
    if is_ambiguous(&pods) || is_ambiguous(&services) || ranges.len() > 8 * MAX_ITEMS {
        return;
    }
    let report = |one: &AddressRange, other: &AddressRange, case: &str, message: &str| {
        let message = format!("{message}: `{}` and `{}`", one.text, other.text);
        context
            .report(one.spot, message)
            .case(case)
            .label(other.spot, "the other range");
    };
    let apart = |ours, theirs, message| {
        let theirs = of(theirs);
        for one in of(ours) {
            if let Some(other) = theirs.iter().find(|other| one.cidr.overlaps(&other.cidr)) {
                report(one, other, "overlap", message);
            }
        }
    };
    let within = |ours, theirs, case, message| {
        let theirs = of(theirs);
        for one in of(ours).iter().filter(|one| !is_local(&one.cidr)) {
            let mut like = theirs
                .iter()
                .filter(|other| one.cidr.is_same_family(&other.cidr));
            if like.clone().all(|other| !other.cidr.contains(&one.cidr))
                && let Some(other) = like.next()
            {
                report(one, other, case, message);
            }
        }
    };
    apart(Services, Pods, "Service and pod ranges overlap");
    apart(Pods, Nodes, "pod and node ranges overlap");
    apart(Services, Nodes, "Service and node ranges overlap");
    apart(LoadBalancer, Pods, "load balancer and pod ranges overlap");
    apart(
        LoadBalancer,
        Services,
        "load balancer and Service ranges overlap",
    );
    let message = "network plugin range is outside the pod range";
    within(Plugin, Pods, "plugin", message);
    let message = "kube-proxy range is outside the pod range";
    within(Proxy, Pods, "proxy", message);
    let message = "DNS address is outside the Service range";
    within(Dns, Services, "dns", message);
}

/// Whether one use has different ranges of the same address family.
fn is_ambiguous(ranges: &[&AddressRange]) -> bool {
    let mut pairs = ranges.iter().zip(ranges.iter().skip(1));
    pairs.any(|(one, other)| one.cidr.is_same_family(&other.cidr) && one.cidr != other.cidr)
        || ranges.len() > MAX_ITEMS
}

/// Addresses on the node itself: NodeLocal DNSCache, the DNS of a Talos host.
fn is_local(cidr: &Cidr) -> bool {
    Cidr::parse("169.254.0.0/16").is_some_and(|local| local.contains(cidr))
}
