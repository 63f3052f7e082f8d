//! Rendering a chart never panics, and every origin and error is a valid range of its file.
//!
//! The input is a template, optionally followed by a line `===` and the values.

#![no_main]

use libfuzzer_sys::fuzz_target;
use seaworthy_base::files::MemoryFiles;
use seaworthy_base::span::Span;
use seaworthy_helm::{Chart, ChartOutput, Release};

fn render(text: &str) {
    let (template, values) = text.split_once("\n===\n").unwrap_or((text, ""));
    let files = MemoryFiles::from_iter([
        ("Chart.yaml", "name: t"),
        ("values.yaml", values),
        ("templates/a.yaml", template),
    ]);
    let chart = Chart::load_with_dependencies(&files, "").unwrap();
    let check = |path: &str, span: Span| {
        assert!(
            chart.text_of(path).unwrap().get(span.range()).is_some(),
            "{path} {span:?}"
        )
    };
    let ChartOutput { output, errors, .. } = chart.render(&Release::default());
    for (_, id) in output.origins.within(Span::new(0, output.text.len())) {
        for origin in output.origins.chain(id) {
            check(
                &output.files[origin.location.source.0 as usize],
                origin.location.span,
            );
        }
    }
    let keys = [chart.unused_defaults(), chart.undefined_values()].concat();
    let places = errors.iter().flat_map(|error| {
        error
            .related
            .iter()
            .map(|(place, _)| place)
            .chain(&error.place)
    });
    places
        .chain(keys.iter().map(|key| &key.place))
        .for_each(|place| check(&place.path, place.span));
}

fuzz_target!(|text: &str| render(text));
