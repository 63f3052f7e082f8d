//! Kubelets that evict too late, or not at all.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Completeness, Component, Pair, Program, Setting};

/// The kubelet's default signals. A custom list replaces all of them (pkg/kubelet/eviction/defaults_linux.go).
const SIGNALS: [&str; 4] = [
    "memory.available",
    "nodefs.available",
    "nodefs.inodesFree",
    "imagefs.available",
];

pub(crate) fn check(context: &SetContext) {
    for kubelet in context.components_of(Program::Kubelet) {
        if let Some(hard) = known(kubelet, "eviction-hard") {
            if !disabled(context, kubelet, hard) {
                partial(context, kubelet, hard);
            }
            images(context, kubelet, &hard.pairs());
        }
        soft(context, kubelet);
    }
}

fn known<'c, 't>(kubelet: &'c Component<'t>, name: &str) -> Option<&'c Setting<'t>> {
    let setting = kubelet.setting(name)?;
    (!setting.is_placeholder() && !setting.pairs().is_empty()).then_some(setting)
}

fn partial(context: &SetContext, kubelet: &Component, hard: &Setting) {
    let merges = kubelet.setting("merge-default-eviction-settings");
    if merges.is_some_and(|setting| setting.is_bool(true)) {
        return;
    }
    let pairs = hard.pairs();
    let missing: Vec<_> = SIGNALS
        .into_iter()
        .filter(|signal| pairs.iter().all(|pair| pair.name != *signal))
        .map(|signal| format!("`{signal}`"))
        .collect();
    if !missing.is_empty() {
        let message = format!("`{}` omits {}", hard.written, missing.join(", "));
        context.report_in(kubelet, hard, message).case("partial");
    }
}

/// Reports disabled thresholds, and returns whether there are any.
fn disabled<'t>(context: &SetContext<'_, 't>, kubelet: &Component<'t>, hard: &Setting<'t>) -> bool {
    let pairs = hard.pairs();
    let is_off = |pair: &&Pair<'t>| {
        matches!(&*pair.value, "0%" | "100%")
            && SIGNALS.contains(&&*pair.name)
            && pair.name != "nodefs.inodesFree"
    };
    let off: Vec<_> = pairs.iter().filter(is_off).collect();
    let Some(first) = off.first() else {
        return false;
    };
    let names: Vec<_> = off.iter().map(|pair| format!("`{}`", pair.name)).collect();
    let message = format!(
        "threshold `{}` disables eviction for {}",
        first.value,
        names.join(", ")
    );
    let node = hard.node.get(&first.name).filter(|_| hard.span.is_none());
    let place = node.map_or_else(|| Anchor::at_setting(hard), Anchor::Value);
    context.report_in(kubelet, place, message).case("disabled");
    true
}

/// Image garbage collection must start before disk eviction.
fn images<'t>(
    context: &SetContext<'_, 't>,
    kubelet: &Component<'t>,
    hard: &[Pair<'t>],
) -> Option<()> {
    let high = kubelet.setting("image-gc-high-threshold-percent")?;
    let free = hard.iter().find(|pair| pair.name == "imagefs.available");
    let free = free.and_then(|pair| pair.value.strip_suffix('%')?.parse::<f64>().ok());
    let percent = high.value.parse::<f64>();
    if let (Some(free), Ok(percent)) = (free, percent)
        && percent > 100.0 - free
    {
        let message = format!(
            "`kubelet` evicts pods at {}% disk usage, before it deletes images at {percent}%",
            100.0 - free
        );
        context.report_in(kubelet, high, message).case("images");
    }
    Some(())
}

/// The kubelet does not start with a soft threshold that has no grace period (pkg/kubelet/eviction/helpers.go, `ParseThresholdConfig`).
fn soft(context: &SetContext, kubelet: &Component) -> Option<()> {
    let soft = known(kubelet, "eviction-soft")?;
    let grace = kubelet.setting("eviction-soft-grace-period");
    if kubelet.form == Completeness::Addition && grace.is_none()
        || grace.is_some_and(Setting::is_placeholder)
    {
        return None;
    }
    let periods = grace.map(Setting::pairs).unwrap_or_default();
    for pair in soft.pairs() {
        if periods.iter().all(|period| period.name != pair.name) {
            let name = &pair.name;
            let message =
                format!("`kubelet` cannot start: soft threshold `{name}` has no grace period");
            let node = soft.node.get(&pair.name).filter(|_| soft.span.is_none());
            let place = node.map_or_else(|| Anchor::at_setting(soft), Anchor::Value);
            context
                .report_in(kubelet, place, message)
                .case("grace-period");
        }
    }
    Some(())
}
