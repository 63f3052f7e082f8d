//! Runs all of the API server's stages on one object. The server itself stops at the first stage that fails.

use super::plain::Others;
use super::validation::{self, Invalid};
use super::{Fault, served, walk};
use crate::yaml::Node;

/// The API server's errors for an object.
#[derive(Debug, Default)]
pub struct Verdict<'t> {
    /// Decoding problems, in traversal order.
    pub faults: Vec<Fault<'t>>,
    /// Validation errors, in traversal order.
    pub refusals: Vec<Invalid<'t>>,
}

/// Checks an object for a minor version. For a custom resource, this checks only the metadata.
#[must_use]
pub fn verdict<'t>(root: Node<'t>, api_version: &str, kind: &str, minor: u8) -> Verdict<'t> {
    let Some(kind) = served(api_version, kind, minor) else {
        return Verdict {
            faults: Vec::new(),
            refusals: validation::of_custom(root, api_version),
        };
    };
    let mut others = Others::default();
    let faults = walk::faults(root, kind.definition, minor, &mut others);
    Verdict {
        faults,
        refusals: validation::refusals(root, kind, minor, others),
    }
}
