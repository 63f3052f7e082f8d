//! The identity of a finding across runs.

use std::env;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::finding::{Finding, ObjectName};
use seaworthy_project::source::shown;
use serde_json::{Value, json};

use crate::config::read::{KeyDefinition, Keyed, key};

/// Longer values are cut to this many characters.
const LONGEST: usize = 80;

/// The identity of a finding: one line of the baseline.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct FindingKey {
    pub(super) path: Arc<str>,
    pub(super) object: Option<Arc<str>>,
    pub(super) rule: Arc<str>,
    pub(super) container: Option<Arc<str>>,
    pub(super) field: Option<Arc<str>>,
    pub(super) value: Option<Arc<str>>,
}

impl FindingKey {
    /// Its line in the file.
    pub(super) fn row(&self) -> Value {
        let mut row = json!({"path": &*self.path});
        let parts = [
            ("object", &self.object),
            ("container", &self.container),
            ("field", &self.field),
            ("value", &self.value),
        ];
        for (name, part) in parts {
            if let Some(part) = part {
                row[name] = json!(&**part);
            }
        }
        row["rule"] = json!(&*self.rule);
        row
    }
}

impl Keyed for FindingKey {
    const NAME: &'static str = "the finding";

    fn keys() -> Vec<KeyDefinition<Self>> {
        vec![
            key(
                "path",
                "The file, relative to the baseline.",
                |own: &mut Self| &mut own.path,
            )
            .required(),
            key("rule", "The rule, `id` or `id/case`.", |own: &mut Self| {
                &mut own.rule
            })
            .required(),
            key("object", "The object.", |own: &mut Self| &mut own.object),
            key("container", "The container.", |own: &mut Self| {
                &mut own.container
            }),
            key(
                "field",
                "The field, as a JSON pointer with `*` for list indexes.",
                |own: &mut Self| &mut own.field,
            ),
            key("value", "The value of the field.", |own: &mut Self| {
                &mut own.value
            }),
        ]
    }
}

/// Computes identities, with paths relative to the baseline.
pub(super) struct KeyBuilder {
    here: PathBuf,
    pub(super) directory: PathBuf,
}

impl KeyBuilder {
    pub(super) fn new(file: &Path) -> Self {
        let here = env::current_dir().unwrap_or_default();
        let directory = here.join(file.parent().unwrap_or(Path::new("")));
        Self { here, directory }
    }

    pub(super) fn known(&self, finding: &Finding) -> FindingKey {
        let rule = match &finding.case {
            Some(case) => format!("{}/{case}", finding.rule).into(),
            None => finding.rule.clone(),
        };
        let field = without_numbers(&finding.pointer);
        FindingKey {
            path: self.path(&finding.place.path).into(),
            object: finding.object.as_deref().map(object),
            rule,
            container: finding.container.as_deref().map(Arc::from),
            field: (!field.is_empty()).then(|| field.into()),
            value: value(finding),
        }
    }

    pub(super) fn path(&self, path: &str) -> String {
        let absolute = self.here.join(path);
        shown(
            absolute
                .strip_prefix(&self.directory)
                .unwrap_or(Path::new(path)),
        )
    }
}

/// Returns `apps/Deployment shop/web`. The API version is left out, so the entry survives a migration.
fn object(name: &ObjectName) -> Arc<str> {
    let group = name
        .api_version
        .split_once('/')
        .map_or(String::new(), |(group, _)| format!("{group}/"));
    let namespace = if name.namespace.is_empty() {
        String::new()
    } else {
        format!("{}/", name.namespace)
    };
    // The hash of a generated ConfigMap or Secret changes with its data.
    let stem = seaworthy_model::without_hash(&name.name).unwrap_or(&name.name);
    format!("{group}{} {namespace}{stem}", name.kind).into()
}

/// Replaces list indexes with `*`, because they change when an item is inserted.
fn without_numbers(pointer: &str) -> String {
    let segments = pointer.split('/').map(|segment| {
        let is_number = !segment.is_empty() && segment.bytes().all(|byte| byte.is_ascii_digit());
        if is_number { "*" } else { segment }
    });
    segments.collect::<Vec<_>>().join("/")
}

/// Returns the marked value, or `None` for a missing field.
fn value(finding: &Finding) -> Option<Arc<str>> {
    if finding.is_missing {
        return None;
    }
    let text = finding.place.marked()?;
    let short = text
        .char_indices()
        .nth(LONGEST)
        .map_or(text, |(end, _)| &text[..end]);
    (!short.is_empty()).then(|| short.into())
}
