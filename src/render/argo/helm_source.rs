//! `source.helm`: charts are not rendered, but rules check the values of well-known ones.

use super::Application;
use crate::kustomize::Value;
use crate::render::job::{Job, Result, Stop};
use crate::render::paths;

pub(super) fn render_remote(
    job: &mut Job<'_>,
    app: &Application<'_>,
    source: &Value,
) -> Result<Vec<Value>> {
    for entry in source
        .at(&["helm", "valueFiles"])
        .into_iter()
        .flat_map(Value::items)
    {
        if let Some((_, path)) = entry.text().split_once('/')
            && let Some(checkout) = job.inputs.checkouts.values().next()
        {
            job.rendering
                .values_files
                .push((entry.text().to_owned(), paths::below(&checkout.root, path)));
        }
    }
    Err(Stop::Gap(
        app.name.origin,
        "the chart is not rendered".into(),
    ))
}
