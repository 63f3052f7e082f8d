//! Prometheus retention that exceeds its volume.

use seaworthy_base::finding::Severity;
use seaworthy_base::value::{Quantity, duration};
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder};
use seaworthy_model::Object;
use seaworthy_yaml::Node;

use super::monitors::GROUP;
use super::storage::servers;
use crate::registry::data::DirectoryStorage;

pub(crate) fn check(context: &SetContext) {
    for (index, object) in context.indexed() {
        if object.is(GROUP, "Prometheus") {
            check_operator(context, index, object);
        }
    }
    for server in servers(context) {
        let Some((flag, size)) =
            super::storage::flag_of(&server.arguments, "storage.tsdb.retention.size")
        else {
            continue;
        };
        let volume = match server.data() {
            Some(DirectoryStorage::Volume { mount, .. } | DirectoryStorage::Template { mount }) => {
                mount.text_at("name")
            }
            _ => None,
        };
        let claim = volume.and_then(|volume| context.graph().claim(server.workload, &volume));
        if let Some((claim, room)) =
            claim.and_then(|claim| Some((claim, claim.spec.at("/resources/requests/storage")?)))
            && exceeds(&size, &room.text()) == Some(true)
        {
            violation(
                context,
                server.workload.index,
                Anchor::Value(flag),
                &size,
                &room.text(),
            )
            .container(
                server
                    .container
                    .get("name")
                    .map(|name| name.text().into_owned()),
            )
            .label((claim.object, room), "volume size set here");
        }
    }
}

fn check_operator(context: &SetContext, index: usize, object: &Object) -> Option<()> {
    let room = object
        .root
        .at("/spec/storage/volumeClaimTemplate/spec/resources/requests/storage")?;
    let Some(size) = object.root.at("/spec/retentionSize") else {
        by_time_alone(context, index, object, room);
        return Some(());
    };
    let is_more = exceeds(&size.text(), &room.text())?;
    if is_more {
        violation(
            context,
            index,
            Anchor::Value(size),
            &size.text(),
            &room.text(),
        )
        .label((index, room), "volume size set here");
    }
    Some(())
}

fn violation<'c>(
    context: &'c SetContext,
    index: usize,
    mark: Anchor,
    size: &str,
    room: &str,
) -> ViolationBuilder<'c> {
    let object = &context.objects[index];
    let message = format!("{object} retains up to `{size}`, which fills its `{room}` volume");
    context.report((index, mark), message).case("size")
}

/// Two weeks of a small cluster fit in 20 GB. Longer retention has an unpredictable size.
fn by_time_alone(context: &SetContext, index: usize, object: &Object, room: Node) -> Option<()> {
    let time = object.root.at("/spec/retention")?;
    let text = time.text();
    let kept = duration::prometheus_seconds(&text);
    let is_long = kept.is_some_and(|seconds| seconds > 15.0 * 86_400.0);
    if is_long {
        let message = format!("{object} retains metrics for `{text}` without a size limit");
        context
            .report((index, time), message)
            .case("time-alone")
            .severity(Severity::Info)
            .likely()
            .label((index, room), "volume size set here");
    }
    Some(())
}

/// Whether the retention size leaves too little room for the blocks that are being written.
fn exceeds(size: &str, room: &str) -> Option<bool> {
    let kept = bytes(size)?;
    let room = Quantity::parse(room)?;
    // Compare with 95% in integer arithmetic.
    let twenty = (0..20).fold(Quantity::from_units(0), |sum, _| sum + kept);
    let nineteen = (0..19).fold(Quantity::from_units(0), |sum, _| sum + room);
    Some(!kept.is_zero() && twenty >= nineteen)
}

/// Prometheus uses decimal unit names for powers of 1024 (`units.Base2Bytes` of `alecthomas/units`).
fn bytes(size: &str) -> Option<Quantity> {
    let number = size.trim().trim_end_matches("iB").trim_end_matches('B');
    let binary = match number.chars().last()? {
        'K' | 'M' | 'G' | 'T' | 'P' | 'E' => format!("{number}i"),
        _ => number.to_owned(),
    };
    Quantity::parse(&binary)
}

#[cfg(test)]
mod tests {
    use super::exceeds;

    #[test]
    fn sizes() {
        for (size, room, expected) in [
            ("60GB", "50Gi", Some(true)),
            ("50GB", "50Gi", Some(true)),
            ("47GB", "50Gi", Some(false)),
            ("48GB", "50Gi", Some(true)),
            ("42GiB", "50Gi", Some(false)),
            ("47GB", "50G", Some(true)),
            ("0", "50Gi", Some(false)),
            ("512MB", "1Gi", Some(false)),
            ("much", "50Gi", None),
        ] {
            assert_eq!(exceeds(size, room), expected, "{size} {room}");
        }
    }
}
