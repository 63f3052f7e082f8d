//! YAML and JSON in strings that no parser can read.

use rustc_hash::FxHashSet;
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::span::Span;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext, SetContext};
use seaworthy_model::{ChartRelease, Object, select_all};
use seaworthy_yaml::{Document, Error, Kind, Node, Syntax, Tree};

/// The fields that hold the values of a release as text: API group, kind and pointer.
const VALUES: &[(&str, &str, &str)] = &[
    ("argoproj.io", "Application", "/spec/source/helm/values"),
    ("argoproj.io", "Application", "/spec/sources/*/helm/values"),
    (
        "argoproj.io",
        "ApplicationSet",
        "/spec/template/spec/source/helm/values",
    ),
    (
        "argoproj.io",
        "ApplicationSet",
        "/spec/template/spec/sources/*/helm/values",
    ),
    ("helm.cattle.io", "HelmChart", "/spec/valuesContent"),
    ("helm.cattle.io", "HelmChartConfig", "/spec/valuesContent"),
];

/// Keys without an extension that hold YAML, by the name of the ConfigMap:
/// <https://argo-cd.readthedocs.io/en/stable/operator-manual/argocd-cm-yaml/> and
/// <https://docs.aws.amazon.com/eks/latest/userguide/auth-configmap.html>.
const YAML_KEYS: &[(&str, &[&str])] = &[
    (
        "argocd-cm",
        &[
            "dex.config",
            "oidc.config",
            "repositories",
            "resource.customizations",
            "resource.exclusions",
            "resource.inclusions",
        ],
    ),
    ("aws-auth", &["mapAccounts", "mapRoles", "mapUsers"]),
];

/// The starts of what Go, Jinja, ERB, Terraform, a shell or a script replaces.
const MARKERS: &[&str] = &["{{", "{%", "<%", "%{", "${", "$(", "%%", "@@", "__"];

/// Upper limit for the findings in one text. Locating each takes a pass over it.
const MAX_FINDINGS: usize = 8;

/// Upper limit for the marked characters. JSON is often one long line.
const MAX_MARKED: usize = 60;

pub(crate) fn check(context: &SetContext) {
    let mut seen = FxHashSet::default();
    for release in context.each_object() {
        for (index, node) in values_texts(&release) {
            let owner = context.object_at(index);
            if seen.insert((owner.source, node.id())) {
                check_text(&owner, node, Syntax::Yaml, true);
            }
        }
    }
    for owner in context.each_object() {
        for (node, syntax) in files(owner.object) {
            if !seen.contains(&(owner.source, node.id())) {
                check_text(&owner, node, syntax, false);
            }
        }
    }
}

/// Returns the strings that a release reads as values, each with the index of its object.
fn values_texts<'t>(context: &ObjectContext<'_, 't>) -> Vec<(usize, Node<'t>)> {
    let object = context.object;
    let own = VALUES
        .iter()
        .filter(|(group, kind, _)| object.is(group, kind));
    let own = own.flat_map(|(.., pointer)| select_all(object.root, pointer));
    let mut texts: Vec<_> = own.map(|node| (context.index, node)).collect();
    if object.is("helm.toolkit.fluxcd.io", "HelmRelease") {
        let references = object.root.items_at("/spec/valuesFrom");
        for reference in references.filter(|it| it.non_empty("targetPath").is_none()) {
            let [kind, name] = ["kind", "name"].map(|key| reference.text_or_empty(key));
            let key = reference
                .text_at("valuesKey")
                .unwrap_or("values.yaml".into());
            let named = context
                .graph()
                .named(("", &kind), object.namespace.as_deref(), &name);
            let named = named.take(MAX_COMPARED_EACH);
            texts.extend(named.filter_map(|(index, it)| Some((index, plain_data(it)?.get(&key)?))));
        }
    }
    texts
}

fn plain_data<'t>(object: &Object<'t>) -> Option<Node<'t>> {
    match (object.group(), &*object.kind) {
        ("", "ConfigMap") => object.root.get("data"),
        ("", "Secret") => object.root.get("stringData"),
        _ => None,
    }
}

/// Returns the strings whose key says that they are YAML or JSON.
fn files<'t>(object: &Object<'t>) -> Vec<(Node<'t>, Syntax)> {
    let known = YAML_KEYS.iter().find(|(name, _)| *name == object.name);
    let with_syntax = |node: Node<'t>| {
        let key = node.key_text()?;
        let syntax = match key.rsplit_once('.') {
            Some((_, "yaml" | "yml")) => Syntax::Yaml,
            Some((_, "json")) => Syntax::Json,
            _ => known
                .filter(|(_, keys)| keys.contains(&&*key))
                .map(|_| Syntax::Yaml)?,
        };
        Some((node, syntax))
    };
    if let Some(data) = plain_data(object) {
        let written = data.entries().filter(|node| node.alias().is_none());
        return written.filter_map(with_syntax).collect();
    }
    let values = ChartRelease::of(object).and_then(|release| release.values);
    let scalars = values.into_iter().flat_map(Node::scalars_within);
    // A single line in values can be the path or the URL of the file.
    let texts = scalars.filter(|node| node.text().trim_end().contains('\n'));
    texts.filter_map(with_syntax).collect()
}

fn check_text(context: &ObjectContext, node: Node, syntax: Syntax, is_values: bool) -> Option<()> {
    let text = node
        .as_str()
        .filter(|text| !is_for_another_parser(text, syntax))?;
    let (name, tree) = (node.key_text()?, Tree::new(&*text, syntax));
    let at = |span| Anchor::within(node, &text, rest_of_line(&text, span));
    let case = if is_values { "values" } else { "file" };
    // Helm reads only the first document.
    let documents = || {
        tree.documents()
            .take(if is_values { 1 } else { usize::MAX })
    };
    if let Some(error) = documents().find_map(Document::error) {
        (!has_marker_at(&text, error)).then_some(())?;
        let language = if syntax == Syntax::Json {
            "JSON"
        } else {
            "YAML"
        };
        let opened = error.opened.filter(|it| it.start != error.span.start);
        context
            .report(
                at(error.span),
                format!("`{name}` is not valid {language}: {}", error.message),
            )
            .case(case)
            .help(error.hint.as_deref())
            .label_each(opened.map(at), "opened here");
        return Some(());
    }
    let root = tree.root().filter(|root| !root.is_null())?;
    if is_values && root.kind() != Kind::Mapping && !placeholder::might_be_marker(text.trim()) {
        context
            .report(
                at(root.span()),
                format!("`{name}` must contain a YAML mapping"),
            )
            .case(case)
            .help("write each value as `key: value`");
    }
    let duplicates = documents().flat_map(Document::duplicate_keys);
    // Only for Kubernetes are `on` and `true` the same key.
    let duplicates =
        duplicates.filter(|(first, later)| syntax == Syntax::Yaml && first.text() == later.text());
    // Helm accepts a key twice, so only a lost value matters. A value is the node after its key.
    let value = |key: Node| tree.node(key.id() + 1);
    let is_same = |(first, later): &(Node, Node)| {
        value(*first)
            .zip(value(*later))
            .is_some_and(|(one, other)| one.raw() == other.raw())
    };
    for (first, later) in duplicates
        .take(MAX_COMPARED_EACH)
        .filter(|pair| !is_values || !is_same(pair))
        .take(MAX_FINDINGS)
    {
        context
            .report(
                at(later.span()),
                format!("`{name}` has the key `{}` twice", later.text()),
            )
            .case("duplicate-key")
            .label(at(first.span()), "first defined here");
    }
    Some(())
}

/// Whether the text is encrypted, a template, or JSON with comments.
fn is_for_another_parser(text: &str, syntax: Syntax) -> bool {
    let mut lines = text.lines().map(str::trim_start);
    text.starts_with("ENC[")
        || match syntax {
            Syntax::Json => {
                !text.trim_start().starts_with(['{', '['])
                    || lines.any(|line| {
                        line.starts_with("//") || line.starts_with("/*") || line.contains(" // ")
                    })
            }
            _ => lines.any(placeholder::is_action),
        }
}

/// Whether a placeholder can be the cause of the error. It can be on the previous line, because a plain scalar continues to the next colon.
fn has_marker_at(text: &str, error: &Error) -> bool {
    let is_near = |span: Span| {
        let before = text.get(..span.start as usize).unwrap_or_default();
        let (above, rest) = text.split_at(before.rfind('\n').map_or(0, |end| end + 1));
        let lines = [above.trim_end().lines().next_back(), rest.lines().next()];
        let is_word = |word: &str| {
            word.starts_with(['$', '%', '@', '<']) && placeholder::might_be_marker(word)
        };
        lines.into_iter().flatten().any(|line| {
            MARKERS.iter().any(|marker| line.contains(marker))
                || line.split_whitespace().any(is_word)
        })
    };
    is_near(error.span) || error.opened.is_some_and(is_near)
}

/// Extends a span, because a single character cannot be found again in the file. At the end of a line, it returns that line.
fn rest_of_line(text: &str, span: Span) -> Span {
    let (before, rest) = text
        .split_at_checked(span.start as usize)
        .unwrap_or_default();
    let start = if rest
        .lines()
        .next()
        .is_some_and(|line| !line.trim().is_empty())
    {
        before.len()
    } else {
        let before = before.trim_end();
        before.len()
            - before
                .lines()
                .next_back()
                .unwrap_or_default()
                .trim_start()
                .len()
    };
    let line = text[start..].lines().next().unwrap_or_default().trim_end();
    let length = line
        .char_indices()
        .nth(MAX_MARKED)
        .map_or(line.len(), |(at, _)| at);
    Span::new(start, start + length)
}
