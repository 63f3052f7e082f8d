//! Pools whose replicas can all be on one host.

use seaworthy_engine::ObjectContext;

use super::rook::pools;

pub(crate) fn check(context: &ObjectContext) {
    for pool in pools(context.object) {
        // `ceph-pool-unsafe-replication` reports single replicas.
        if pool.spec.int_at("/replicated/size") == Some(1) {
            continue;
        }
        let domain = pool.spec.get("failureDomain");
        let Some(domain) = domain.filter(|domain| domain.text() == "osd") else {
            continue;
        };
        let has_spare = pool
            .spec
            .int_at("/erasureCoded/codingChunks")
            .is_some_and(|it| it >= 3);
        let is_single = context.cluster.nodes == Some(1);
        let case = match (is_single, has_spare) {
            (true, _) => "only-node",
            (false, true) => "spare-chunks",
            (false, false) => "disks",
        };
        let message = format!("all replicas of pool `{}` can be on one host", pool.name);
        context.report(domain, message).case(case);
    }
}
