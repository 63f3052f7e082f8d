//! Ranges of addresses that contradict each other.

use super::ranges::Use::{Dns, LoadBalancer, Nodes, Plugin, Pods, Proxy, Services};
use super::ranges::{Range, Use, of_set};
use crate::rule::SetContext;
use crate::value::Cidr;

/// How many ranges of one use are compared: more stand only in a set that was made to be slow, or in one of many clusters.
const MOST: usize = 16;

pub(crate) fn check(context: &SetContext) {
    let ranges = of_set(context);
    let of = |used_for: Use| -> Vec<&Range<'_>> {
        ranges
            .iter()
            .filter(|range| range.used_for == used_for)
            .collect()
    };
    let (pods, services) = (of(Pods), of(Services));
    // Several clusters in one set have different ranges, and nobody knows whose the others are.
    if is_ambiguous(&pods) || is_ambiguous(&services) || ranges.len() > 8 * MOST {
        return;
    }
    let report = |one: &Range, other: &Range, case: &str, message: &str| {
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
            let mut like = theirs.iter().filter(|other| one.cidr.is_like(&other.cidr));
            if like.clone().all(|other| !other.cidr.holds(&one.cidr))
                && let Some(other) = like.next()
            {
                report(one, other, case, message);
            }
        }
    };
    apart(Services, Pods, "Services and pods share addresses");
    apart(Pods, Nodes, "pods and nodes share addresses");
    apart(Services, Nodes, "Services and nodes share addresses");
    apart(
        LoadBalancer,
        Pods,
        "load balancers give out addresses of pods",
    );
    apart(
        LoadBalancer,
        Services,
        "load balancers give out addresses of Services",
    );
    let message = "the network plugin gives pods addresses outside the cluster's range";
    within(Plugin, Pods, "plugin", message);
    let message = "kube-proxy takes other addresses for those of pods";
    within(Proxy, Pods, "proxy", message);
    let message = "pods ask a DNS server at an address that no Service can have";
    within(Dns, Services, "dns", message);
}

/// Whether more than one range of a family is meant for the same.
fn is_ambiguous(ranges: &[&Range<'_>]) -> bool {
    let mut pairs = ranges.iter().zip(ranges.iter().skip(1));
    pairs.any(|(one, other)| one.cidr.is_like(&other.cidr) && one.cidr != other.cidr)
        || ranges.len() > MOST
}

/// Addresses on the node itself: NodeLocal DNSCache, the DNS of a Talos host.
fn is_local(cidr: &Cidr) -> bool {
    Cidr::parse("169.254.0.0/16").is_some_and(|local| local.holds(cidr))
}
