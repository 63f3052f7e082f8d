//! The fix that a rule file declares.

use seaworthy_base::finding::{Applicability, Fix, Operation};

use super::file::{DeclaredChange, DeclaredFix};
use super::{RuleError, Subject};
use crate::fix::FixBuilder;

impl DeclaredFix {
    /// Returns the fix for one target.
    pub(super) fn of(&self, subject: &Subject<'_, '_>) -> Option<Fix> {
        let mut fix = FixBuilder::at(subject.source, subject.node);
        for change in &self.changes {
            let (pointer, operation) = change.read().ok()?;
            fix.change(pointer, operation);
        }
        let applicability = if self.safe {
            Applicability::Safe
        } else {
            Applicability::Unsafe
        };
        Some(fix.finish(applicability, &self.title))
    }

    /// Returns the first invalid change as an error.
    pub(super) fn validate(&self) -> Result<(), RuleError> {
        for (index, change) in self.changes.iter().enumerate() {
            change
                .read()
                .map_err(|why| RuleError::at(format!("/fix/changes/{index}"), why))?;
        }
        Ok(())
    }
}

impl DeclaredChange {
    fn read(&self) -> Result<(&str, Operation), String> {
        let to = || self.to.as_ref().ok_or("`to` is missing");
        let text = || to()?.as_str().ok_or("`to` must be a string");
        let (at, operation) = match (&self.set, &self.remove, &self.rename, &self.r#move) {
            (Some(at), None, None, None) => (at, Operation::Set(to()?.clone())),
            (None, Some(at), None, None) => (at, Operation::Remove),
            (None, None, Some(at), None) => (at, Operation::Rename(text()?.to_owned())),
            (None, None, None, Some(at)) => (at, Operation::Move(pointer(text()?)?.to_owned())),
            _ => {
                return Err(
                    "a change needs exactly one of `set`, `remove`, `rename` and `move`".to_owned(),
                );
            }
        };
        Ok((pointer(at)?, operation))
    }
}

fn pointer(text: &str) -> Result<&str, String> {
    let valid = text.starts_with('/').then_some(text);
    valid.ok_or_else(|| format!("`{text}` is not a JSON pointer such as `/spec/replicas`"))
}
