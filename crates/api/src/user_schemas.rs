//! The schemas that the user supplies for custom kinds: CRDs, and JSON Schemas.

use std::fmt::Debug;
use std::sync::{Arc, Mutex};

use rustc_hash::FxHashMap;
use seaworthy_base::value::{Version, placeholder};
use seaworthy_json_schema::{FailureKind, Schema};
use seaworthy_yaml::Node;

use super::{CustomKinds, Fault, FaultKind};

/// CRDs, and a source of JSON Schemas. A JSON Schema is read when its kind first occurs.
#[derive(Debug, Default)]
pub struct UserSchemas {
    /// The CRDs.
    pub crds: CustomKinds,
    source: Option<Box<dyn SchemaSource>>,
    read: Mutex<FxHashMap<LookupKey, Arc<SchemaLookup>>>,
}

/// Finds JSON Schemas, for example in a directory.
pub trait SchemaSource: Debug + Send + Sync {
    /// The schema for a kind in a version of Kubernetes, or in the newest one.
    fn find(&self, api_version: &str, kind: &str, version: Option<Version>) -> SchemaLookup;
}

/// The result of a JSON Schema lookup.
#[derive(Debug)]
pub enum SchemaLookup {
    /// No location has the kind.
    Nowhere,
    /// The path of an invalid schema, and the error.
    Broken(String, String),
    /// The path and the schema.
    Schema(String, Schema),
}

/// API version, kind, and the version of Kubernetes.
type LookupKey = (String, String, Option<Version>);

impl UserSchemas {
    /// The CRDs come first. The source is asked for other kinds.
    pub fn new(crds: CustomKinds, source: impl SchemaSource + 'static) -> Self {
        Self {
            crds,
            source: Some(Box::new(source)),
            read: Mutex::default(),
        }
    }

    /// Returns the JSON Schema for the kind and Kubernetes version.
    #[must_use]
    pub fn find(
        &self,
        api_version: &str,
        kind: &str,
        version: Option<Version>,
    ) -> Arc<SchemaLookup> {
        let Some(source) = &self.source else {
            return Arc::new(SchemaLookup::Nowhere);
        };
        let key = (api_version.to_owned(), kind.to_owned(), version);
        // If the lock is poisoned, another thread already reports a panic.
        let Ok(mut read) = self.read.lock() else {
            return Arc::new(SchemaLookup::Nowhere);
        };
        read.entry(key)
            .or_insert_with(|| Arc::new(source.find(api_version, kind, version)))
            .clone()
    }
}

/// Sources cannot be compared. All clusters of a run share one.
impl PartialEq for UserSchemas {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || self.source.is_none() && other.source.is_none()
    }
}

impl Eq for UserSchemas {}

/// Validates an object against a JSON Schema. Placeholders are always valid.
#[must_use]
pub fn json_schema_faults<'t>(schema: &Schema, root: Node<'t>) -> Vec<Fault<'t>> {
    if schema.charge(root, &super::walk::budget_for(root)).is_err() {
        return vec![Fault::over_budget(root)];
    }
    let failures = schema.failures_with_messages(root).into_iter();
    let faults = failures.filter_map(|(failure, message)| {
        let node = failure.node;
        let problem = match failure.why {
            FailureKind::Forbidden => FaultKind::Unknown(None),
            FailureKind::Missing(field) => FaultKind::Missing(field.into()),
            FailureKind::Value if placeholder::is_placeholder(&node.text()) => return None,
            FailureKind::Value => FaultKind::Unreadable(
                message.map_or("does not match its schema".into(), Into::into),
            ),
        };
        Some(Fault {
            node,
            problem,
            correction: None,
        })
    });
    faults.collect()
}
