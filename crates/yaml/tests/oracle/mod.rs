//! Other parsers to compare with, and what must hold for every tree.

pub(crate) mod events;
pub(crate) mod granit;
#[expect(
    unreachable_pub,
    reason = "the fuzz targets include it in their library"
)]
pub(crate) mod invariants;
pub(crate) mod libyaml;
pub(crate) mod notation;
