//! Runs all of the API server's stages on one object. The server itself stops at the first stage that fails.

use seaworthy_yaml::Node;

use super::plain::ComplexSchemas;
use super::validation::{self, Invalid};
use super::{Fault, served, walk};

/// The API server's errors for an object.
#[derive(Debug, Default)]
pub struct Validation<'t> {
    /// Decoding problems, in traversal order.
    pub faults: Vec<Fault<'t>>,
    /// Validation errors, in traversal order.
    pub refusals: Vec<Invalid<'t>>,
}

/// Checks an object for a minor version. For a custom resource, this checks only the metadata.
#[must_use]
pub fn verdict<'t>(root: Node<'t>, api_version: &str, kind: &str, minor: u8) -> Validation<'t> {
    let Some(kind) = served(api_version, kind, minor) else {
        return Validation {
            faults: Vec::new(),
            refusals: validation::custom_metadata_errors(root, api_version),
        };
    };
    let mut others = ComplexSchemas::default();
    let faults = walk::faults(root, kind.definition, minor, &mut others);
    Validation {
        faults,
        refusals: validation::refusals(root, kind, minor, others),
    }
}
