//! Resolves the references of a chart's schema to the schemas of its subcharts. Helm would download those from their URLs.

use std::collections::BTreeMap;

use seaworthy_base::value::path::segments;
use serde_json::Value;

use super::cost;

/// The keyword below which the other documents are placed.
const KEY: &str = "x-bundled";

/// The schema of a subchart.
pub struct ContainedSchema<'c> {
    /// The text of its `values.schema.json`. Its `$id` is the URL that it stands for.
    pub text: &'c str,
    /// The other files of the subchart, each with its path and text.
    pub files: Vec<(&'c str, &'c str)>,
}

/// Returns one schema that has all documents that `text` refers to; `None` if it refers to none of them.
#[must_use]
pub fn bundle(text: &str, contained: &[ContainedSchema<'_>]) -> Option<String> {
    contained.first()?;
    let root: Value = serde_json::from_str(text).ok()?;
    cost::descendants(&root)
        .filter_map(|part| part["$ref"].as_str())
        .find(|reference| !reference.starts_with('#'))?;
    let mut unused = BTreeMap::new();
    for chart in contained {
        let schema: Value = serde_json::from_str(chart.text).unwrap_or_default();
        if let Some(id) = schema["$id"].as_str().filter(|id| id.len() < 1024) {
            let files = chart.files.iter();
            unused.extend(files.map(|(path, text)| (resolve(id, path), *text)));
            unused.insert(resolve("", id.trim_end_matches('#')), chart.text);
        }
    }
    let mut bundle = SchemaBundle {
        unused,
        documents: vec![(String::new(), root)],
        indexes: BTreeMap::new(),
    };
    let mut next = 0;
    while let Some((url, document)) = bundle.documents.get_mut(next) {
        let (url, mut document) = (url.clone(), document.take());
        bundle.rewrite(&mut document, &url, next);
        bundle.documents[next].1 = document;
        next += 1;
    }
    let mut documents = bundle.documents.into_iter().map(|(_, document)| document);
    let (mut root, others) = (documents.next()?, Vec::from_iter(documents));
    let draft = others.first()?.get("$schema").cloned();
    let keywords = root.as_object_mut()?;
    if let Some(draft) = draft {
        keywords.entry("$schema").or_insert(draft);
    }
    keywords.insert(KEY.to_owned(), others.into());
    Some(root.to_string())
}

struct SchemaBundle<'c> {
    /// The texts that nothing has referred to so far, by URL.
    unused: BTreeMap<String, &'c str>,
    /// The root, and then the others, each with its URL.
    documents: Vec<(String, Value)>,
    indexes: BTreeMap<String, usize>,
}

impl SchemaBundle<'_> {
    /// Turns the references in a part of document number `own` into pointers from the root.
    fn rewrite(&mut self, part: &mut Value, url: &str, own: usize) {
        if let Some(Value::String(reference)) = part.get_mut("$ref") {
            let (target, pointer) = reference.split_once('#').unwrap_or((reference, ""));
            let index = match target {
                "" => Some(own),
                target => self.index_of(resolve(url, target)),
            };
            if let Some(index) = index.and_then(|index| index.checked_sub(1))
                && (pointer.is_empty() || pointer.starts_with('/'))
            {
                *reference = format!("#/{KEY}/{index}{pointer}");
            }
        }
        let mut rewrite = |inner| self.rewrite(inner, url, own);
        match part {
            Value::Object(object) => object.values_mut().for_each(&mut rewrite),
            Value::Array(items) => items.iter_mut().for_each(&mut rewrite),
            _ => {}
        }
    }

    fn index_of(&mut self, url: String) -> Option<usize> {
        if let Some(text) = self.unused.remove(&url) {
            let document = serde_json::from_str(text).ok()?;
            self.indexes.insert(url.clone(), self.documents.len());
            self.documents.push((url.clone(), document));
        }
        self.indexes.get(&url).copied()
    }
}

/// Resolves a reference against the URL of its document. The result is only compared with other results.
fn resolve(base: &str, reference: &str) -> String {
    match reference.contains("://") {
        true => segments(reference).join("/"),
        false => segments(&format!("{base}/../{reference}")).join("/"),
    }
}
