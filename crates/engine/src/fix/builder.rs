//! How a rule describes a fix.

use seaworthy_base::finding::{Applicability, Fix, Operation, ValueChange};
use seaworthy_base::span::{Location, SourceId};
use seaworthy_yaml::Node;
use serde_json::Value;

/// Collects the changes of one fix. They are made in order; pointers are as in [`ValueChange::pointer`].
#[derive(Debug)]
pub struct FixBuilder {
    location: Location,
    changes: Vec<ValueChange>,
}

impl FixBuilder {
    /// Starts a fix whose pointers begin at this value. The empty pointer is the value itself.
    #[must_use]
    pub fn at(source: SourceId, node: Node<'_>) -> Self {
        // Editing the anchor of an alias would change other fields. No value has the span of the alias, so there is no fix.
        let span = node.alias().unwrap_or(node.span());
        Self {
            location: Location { source, span },
            changes: Vec::new(),
        }
    }

    /// Adds a change.
    pub fn change(&mut self, pointer: &str, operation: Operation) -> &mut Self {
        self.changes.push(ValueChange {
            location: self.location,
            pointer: pointer.to_owned(),
            operation,
        });
        self
    }

    /// Adds an [`Operation::Set`].
    pub fn set(&mut self, pointer: &str, value: impl Into<Value>) -> &mut Self {
        self.change(pointer, Operation::Set(value.into()))
    }

    /// Adds an [`Operation::Remove`].
    pub fn remove(&mut self, pointer: &str) -> &mut Self {
        self.change(pointer, Operation::Remove)
    }

    /// Adds an [`Operation::Rename`].
    pub fn rename(&mut self, pointer: &str, key: &str) -> &mut Self {
        self.change(pointer, Operation::Rename(key.to_owned()))
    }

    /// Adds an [`Operation::Move`].
    pub fn move_to(&mut self, pointer: &str, to: &str) -> &mut Self {
        self.change(pointer, Operation::Move(to.to_owned()))
    }

    /// Returns the fix. The title is an imperative in lower case.
    #[must_use]
    pub fn finish(&mut self, applicability: Applicability, title: impl Into<String>) -> Fix {
        Fix {
            title: title.into(),
            applicability,
            edits: std::mem::take(&mut self.changes),
        }
    }
}
