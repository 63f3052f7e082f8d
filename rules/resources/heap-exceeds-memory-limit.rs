//! Memory settings that do not fit in the container's limit.

use seaworthy_base::value::Quantity;
use seaworthy_engine::ContainerContext;
use seaworthy_model::Container;

use super::amount::{WrittenQuantity, amount};
use super::heap::{MemoryKind, MemorySetting, file_setting, settings};

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let limit = context.container.node.at("/resources/limits/memory");
    let settings = settings(context.container);
    inverted(context, &settings);
    let limit = limit
        .and_then(amount)
        .filter(|limit| !limit.value.is_zero())?;
    for setting in settings.iter().chain(&file_setting(context)) {
        evaluate(context, setting, &limit);
    }
    Some(())
}

/// Java does not start if the initial heap exceeds the maximum.
fn inverted<'t>(context: &ContainerContext<'_, 't>, settings: &[MemorySetting<'t>]) {
    let of = |what| settings.iter().find(|setting| setting.what == what);
    if let (Some(first), Some(most)) = (of(MemoryKind::FirstHeap), of(MemoryKind::Heap))
        && first.size > most.size
    {
        let message = format!(
            "container `{}` cannot start: initial heap `{}` exceeds maximum `{}`",
            context.name(),
            first.text,
            most.text
        );
        context
            .report(first.mark(), message)
            .case("inverted")
            .label(most.mark(), "maximum heap set here");
    }
}

fn evaluate<'t>(
    context: &ContainerContext<'_, 't>,
    setting: &MemorySetting<'t>,
    limit: &WrittenQuantity<'t>,
) {
    let tight = limit.value.percent(most_of_limit(context.container));
    let is_tight = match setting.what {
        MemoryKind::Heap => {
            setting.size > tight && !has_room(context.container, setting.size, limit.value)
        }
        MemoryKind::Percentage => {
            let heap = limit
                .value
                .percent(setting.size.as_units().unwrap_or(100).min(100));
            setting.size > Quantity::from_units(85)
                && !has_room(context.container, heap, limit.value)
        }
        MemoryKind::FirstHeap => return,
        MemoryKind::SoftLimit | MemoryKind::Buffer => false,
    };
    let is_over = match setting.what {
        MemoryKind::Heap | MemoryKind::Buffer => setting.size >= limit.value,
        MemoryKind::SoftLimit => setting.size > limit.value,
        MemoryKind::Percentage | MemoryKind::FirstHeap => false,
    };
    let (case, message) = if is_over {
        (
            "over",
            format!(
                "`{}` does not fit in the `{}` limit of container `{}`",
                setting.text,
                limit.text,
                context.name()
            ),
        )
    } else if is_tight {
        (
            "tight",
            format!(
                "`{}` is too close to the `{}` limit of container `{}`",
                setting.text,
                limit.text,
                context.name()
            ),
        )
    } else {
        return;
    };
    context
        .report(
            (setting.config_map.unwrap_or(context.index), setting.mark()),
            message,
        )
        .case(case)
        .label((context.index, limit.node), "memory limit set here");
}

/// Returns the highest safe heap percentage. Elasticsearch and Kafka also need page cache:
/// <https://www.elastic.co/docs/deploy-manage/deploy/self-managed/important-settings-configuration>.
fn most_of_limit(container: Container) -> i64 {
    let image = container.node.text_or_empty("image");
    let caches = ["elasticsearch", "kafka", "opensearch"];
    if caches.iter().any(|name| image.contains(name)) {
        75
    } else {
        85
    }
}

/// Whether 2 GiB remain, which is enough for threads and code next to a heap of any size. A page cache needs more.
fn has_room(container: Container, heap: Quantity, limit: Quantity) -> bool {
    let gibibytes = |size: Quantity| {
        size.divided_by(Quantity::from_units(1 << 30))
            .unwrap_or_default()
    };
    most_of_limit(container) > 75 && gibibytes(limit) - gibibytes(heap) >= 2.0
}
