//! Docker Hub's official images.

use seaworthy_base::value::ImageReference;

/// Their names, including four that are no longer built.
///
/// Source: <https://github.com/docker-library/official-images/tree/37079fb336f572a88700cf32e5e1f6be54a04e8f/library>
const OFFICIAL: &[&str] = table!("official-images");

/// Whether the image is in no registry, because it is built locally or replaced by Skaffold or kustomize.
pub(super) fn is_local_only(image: &ImageReference) -> bool {
    image.host.is_none() && !image.path.contains('/') && !is_official(image)
}

/// Whether this is an official image.
pub(super) fn is_official(image: &ImageReference) -> bool {
    image.host.is_none() && OFFICIAL.contains(&image.path)
}
