//! Images from retired registries and repositories.

use rustc_hash::FxHashMap;
use seaworthy_base::finding::{Applicability, Fix, Operation, ValueChange};
use seaworthy_base::span::Location;
use seaworthy_base::value::ImageReference;
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::{Image, ObjectSet, images_of_pods};
use serde_json::{Map, Value};

use super::prefix::{begins_with, name_in_full};

/// Maximum number of additional images to label.
const MAX_LABELS: usize = 4;

/// A retired prefix.
struct RetiredPrefix<'r> {
    prefix: &'r str,
    /// Its status, as a predicate for the message.
    what: &'r str,
    /// The migration advice.
    help: Option<&'r str>,
    /// The new prefix of the same images.
    renamed: Option<&'r str>,
    /// Prefixes below it that are still active.
    except: Vec<&'r str>,
    /// Whether its images can no longer be pulled.
    is_gone: bool,
    /// Whether only versioned tags are affected, and `latest` is still available.
    only_versions: bool,
}

impl<'r> RetiredPrefix<'r> {
    fn of(row: &'r Map<String, Value>) -> Option<Self> {
        let text = |key| row.get(key).and_then(Value::as_str);
        let is = |key| row.get(key).and_then(Value::as_bool) == Some(true);
        let except = row.get("except").and_then(Value::as_array);
        Some(Self {
            prefix: text("prefix")?,
            what: text("what").unwrap_or("is retired"),
            help: text("help"),
            renamed: text("renamed"),
            except: except
                .into_iter()
                .flatten()
                .filter_map(Value::as_str)
                .collect(),
            is_gone: is("gone"),
            only_versions: is("only-versions"),
        })
    }

    fn from_user(prefix: &'r str) -> Self {
        Self {
            prefix,
            what: "is retired",
            help: None,
            renamed: None,
            except: Vec::new(),
            is_gone: false,
            only_versions: false,
        }
    }

    fn means(&self, name: &str, text: &str) -> bool {
        let has_version = || {
            let tag = ImageReference::parse(text).and_then(|image| image.tag);
            tag.is_some_and(|tag| tag != "latest")
        };
        begins_with(name, self.prefix)
            && (!self.only_versions || has_version())
            && !self.except.iter().any(|other| begins_with(name, other))
    }
}

pub(crate) fn check(context: &SetContext) {
    let own = context.params.rows("retired").filter_map(RetiredPrefix::of);
    let retired: Vec<_> = own
        .chain(
            context
                .params
                .strings("extra")
                .map(RetiredPrefix::from_user),
        )
        .collect();
    let mut groups: Vec<(usize, Vec<Image<'_>>)> = Vec::new();
    let mut by_chart = FxHashMap::default();
    for image in images_of_pods(context) {
        let Some(name) = name_in_full(&image.text) else {
            continue;
        };
        let Some(which) = retired.iter().position(|row| row.means(&name, &image.text)) else {
            continue;
        };
        let chart = chart_of(context.objects[image.object].template);
        let group = *by_chart.entry((which, chart)).or_insert(groups.len());
        if group == groups.len() {
            groups.push((which, Vec::new()));
        }
        groups[group].1.push(image);
    }
    for (which, images) in groups.iter() {
        check_group(context, &retired[*which], images);
    }
}

/// Returns the top-level chart: `shop` for `shop/charts/db/templates/x.yaml`.
fn chart_of(template: Option<&str>) -> Option<&str> {
    template?.split_once('/').map(|(chart, _)| chart)
}

/// Reports a chart's images with the same retired prefix once.
fn check_group<'t>(
    context: &SetContext<'_, 't>,
    retired: &RetiredPrefix,
    images: &[Image<'t>],
) -> Option<()> {
    let (first, others) = images.split_first()?;
    let prefix = retired.prefix;
    let more = match others.len() {
        0 => String::new(),
        1 => " (2 images)".to_owned(),
        more => format!(" ({} images)", more + 1),
    };
    let message = format!("`{prefix}` {}{more}", retired.what);
    let labels = others.iter().take(MAX_LABELS);
    let labels =
        labels.map(|image| label_in(context, image.object, mark(image, prefix), "also affected"));
    context
        .report((first.object, mark(first, prefix)), message)
        .case(if retired.is_gone { "gone" } else { "frozen" })
        .container(first.container.as_deref())
        .labels(labels)
        .help(retired.help.map(str::to_owned))
        .fix(retired.renamed.map(|now| fix(context, images, prefix, now)));
    Some(())
}

/// Returns the location of the explicit part of the prefix.
fn mark<'t>(image: &Image<'t>, prefix: &str) -> Anchor<'static, 't> {
    let written = image.text.starts_with(prefix);
    let implied = prefix
        .strip_prefix("docker.io/")
        .filter(|rest| image.text.starts_with(rest));
    let length = implied.map_or(prefix.len(), str::len);
    if written || implied.is_some() {
        Anchor::start_of(image.node, &image.text, length)
    } else {
        Anchor::Value(image.node)
    }
}

/// Replaces the prefix in every image. It is unsafe: a firewall or a mirror might not know the new registry.
fn fix<'t>(set: &ObjectSet<'t>, images: &[Image<'t>], prefix: &str, now: &str) -> Fix {
    let change = |image: &Image<'t>| {
        Some(ValueChange {
            location: Location {
                source: set.objects[image.object].source,
                span: image.node.span(),
            },
            pointer: String::new(),
            operation: Operation::Set(
                format!("{now}{}", image.node.text().strip_prefix(prefix)?).into(),
            ),
        })
    };
    Fix {
        title: format!("pull the images from `{now}`"),
        applicability: Applicability::Unsafe,
        edits: images.iter().filter_map(change).collect(),
    }
}
