//! Answers the questions about image registries.

use rustc_hash::FxHashMap;
use seaworthy_base::value::ImageReference;
use seaworthy_engine::Anchor;
use seaworthy_model::{WorkloadRole, canonical_host, images};

use super::SurveyBuilder;
use crate::survey::area::Question;
use crate::survey::set_survey::SourceLine;

/// Images without a host are Docker Hub's.
pub(super) const DOCKER_HUB: &str = "docker.io";

pub(super) fn collect(notes: &mut SurveyBuilder<'_, '_, '_>) {
    let mut order: Vec<String> = Vec::new();
    let mut by_source: FxHashMap<String, Vec<SourceLine>> = FxHashMap::default();
    for image in images(notes.set) {
        let Some(host) = host_of_image(&image.text) else {
            continue;
        };
        let namespace = notes.set.objects[image.object].namespace.clone();
        let text = notes.hosts.described(&host, namespace.as_deref());
        let spot = notes.source_line(image.object, Anchor::Value(image.node));
        let locations = by_source.entry(text.clone()).or_insert_with(|| {
            order.push(text);
            Vec::new()
        });
        locations.push(spot);
    }
    for text in order {
        let locations = by_source.remove(&text).unwrap_or_default();
        notes.add_at(Question::ImageSource, text, locations);
    }
    notes.add_by_role(
        Question::OwnRegistry,
        &[WorkloadRole::Registry, WorkloadRole::ImageMirror],
    );
}

/// Returns the registry host and port of an image, if known.
pub(super) fn host_of_image(image: &str) -> Option<String> {
    if seaworthy_base::value::placeholder::is_placeholder(image) {
        return None;
    }
    let image = ImageReference::parse(image)?;
    let host = canonical_host(image.host.unwrap_or(DOCKER_HUB)).into_owned();
    Some(match image.port {
        Some(port) => format!("{host}:{port}"),
        None => host,
    })
}
