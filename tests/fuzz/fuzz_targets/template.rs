//! Rendering a chart never panics, and every origin and error is a valid range of its file.
//!
//! The input is a template, optionally followed by a line `===` and the values. Only the renderer is included, so that no other
//! code is instrumented.

#![no_main]
#![allow(dead_code, unused_imports)]

use std::sync::Arc;

use libfuzzer_sys::fuzz_target;
use seaworthy_fuzz::{span, yaml};

#[path = "../../src/budget.rs"]
mod budget;
#[path = "../../src/helm/mod.rs"]
mod helm;
#[path = "../../src/json_schema"]
mod json_schema {
    mod cost;
    mod nodes;
    mod values;

    pub use values::ValuesSchema;
}
#[path = "../../src/value"]
mod value {
    pub mod constraint;
    pub mod duration;
    pub mod near;
    pub mod path;
    pub mod pattern;
    pub mod semver;
    pub mod version;

    pub use {constraint::Constraint, semver::SemVer, version::Version};

    pub fn is_digits(text: &str) -> bool {
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
    }
}
/// The part of `source` that the renderer uses.
mod source {
    pub type ReadError = &'static str;

    pub trait ProjectFiles {
        fn read(&self, path: &str) -> Result<std::sync::Arc<[u8]>, ReadError>;
        fn list(&self, path: &str) -> Option<Vec<(String, bool)>>;
    }
}

struct Files<'t>([(&'t str, &'t str); 3]);

impl source::ProjectFiles for Files<'_> {
    fn read(&self, path: &str) -> Result<Arc<[u8]>, source::ReadError> {
        let (_, text) = self
            .0
            .iter()
            .find(|(name, _)| *name == path)
            .ok_or("does not exist")?;
        Ok(text.as_bytes().into())
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        path.is_empty()
            .then(|| self.0.map(|(name, _)| (name.to_owned(), false)).into())
    }
}

fn render(text: &str) {
    let (template, values) = text.split_once("\n===\n").unwrap_or((text, ""));
    let files = Files([
        ("Chart.yaml", "name: t"),
        ("values.yaml", values),
        ("templates/a.yaml", template),
    ]);
    let chart = helm::Chart::load_with_dependencies(&files, "").unwrap();
    let check = |path: &str, span: span::Span| {
        assert!(
            chart.text_of(path).unwrap().get(span.range()).is_some(),
            "{path} {span:?}"
        )
    };
    let helm::Rendering { output, errors, .. } = chart.render(&helm::Release::default());
    for (_, id) in output.origins.within(span::Span::new(0, output.text.len())) {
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
