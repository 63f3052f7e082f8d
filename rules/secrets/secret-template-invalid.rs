//! Templates that the External Secrets Operator cannot run.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::span::Span;
use seaworthy_base::value::{near, placeholder};
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_helm::ForeignTemplate;
use seaworthy_model::select_all;
use seaworthy_yaml::Node;

/// The strings of a `template` that the operator runs.
const TEMPLATES: &[&str] = &[
    "/data/*",
    "/metadata/annotations/*",
    "/metadata/labels/*",
    "/templateFrom/*/literal",
];

/// The operator's own functions, of both engines: <https://external-secrets.io/latest/guides/templating/#helper-functions>.
const FUNCTIONS: &[&str] = &[
    "base64decode",
    "base64encode",
    "certSANs",
    "filterCertChain",
    "filterPEM",
    "fromJSON",
    "fullPemToPkcs12",
    "fullPemToPkcs12Pass",
    "getSecretKey",
    "hexdec",
    "jwkPrivateKeyPem",
    "jwkPublicKeyPem",
    "pemCertificate",
    "pemPrivateKey",
    "pemToPkcs12",
    "pemToPkcs12Pass",
    "pemTruststoreToPKCS12",
    "pemTruststoreToPKCS12Pass",
    "pkcs12cert",
    "pkcs12certPass",
    "pkcs12key",
    "pkcs12keyPass",
    "rsaDecrypt",
    "toBytes",
    "toJSON",
];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let spec = spec.get("externalSecretSpec").unwrap_or(spec);
    let template = spec
        .at("/target/template")
        .or_else(|| spec.get("template"))?;
    let keys = fetched_keys(spec);
    for node in TEMPLATES
        .iter()
        .flat_map(|pointer| select_all(template, pointer))
    {
        check_template(context, node, keys.as_ref());
    }
    Some(())
}

/// Returns the keys that templates can read, if the object lists them all.
fn fetched_keys(spec: Node<'_>) -> Option<FxHashSet<Cow<'_, str>>> {
    (spec.is_filled("data") && !spec.is_filled("dataFrom")).then_some(())?;
    let keys = spec.items_at("data").map(|it| it.text_at("secretKey"));
    keys.map(|key| key.filter(|key| !placeholder::is_placeholder(key)))
        .collect()
}

fn check_template(
    context: &ObjectContext,
    node: Node,
    keys: Option<&FxHashSet<Cow<str>>>,
) -> Option<()> {
    // A chart prints such a text before the operator sees it.
    let text = node
        .as_str()
        .filter(|text| !text.contains(".Values.") && !text.contains(".Release."))?;
    let (name, at) = (node.key_text()?, |span| Anchor::within(node, &text, span));
    let template = match ForeignTemplate::parse(&text) {
        Ok(template) => template,
        Err((span, message)) => {
            let word = word_around(&text, span);
            let written = &text[word.range()];
            // Flux replaces the variable first.
            (!written.contains('$') || !text.contains("${")).then_some(())?;
            let key = written
                .strip_prefix('.')
                .filter(|_| &text[span.range()] == "-");
            context
                .report(at(word), format!("template `{name}` is invalid: {message}"))
                .case("syntax")
                .help(key.map(|key| format!("write `index . \"{key}\"` for a key with a hyphen")));
            return Some(());
        }
    };
    let mut functions = template.functions.into_iter();
    if let Some(span) = functions.find(|span| !FUNCTIONS.contains(&&text[span.range()])) {
        let function = &text[span.range()];
        context
            .report(
                at(span),
                format!("template `{name}` calls the unknown function `{function}`"),
            )
            .case("function")
            .likely()
            .help(format!(
                "correct the name, or write `.{function}` to read a key"
            ));
    }
    let (keys, mut fields) = (keys?, template.fields.into_iter());
    let span = fields.find(|span| !keys.contains(&text[span.range()]))?;
    let field = &text[span.range()];
    let similar = near::nearest(field, keys.iter().map(|key| &**key).take(MAX_COMPARED_EACH));
    context
        .report(
            at(span),
            format!("template `{name}` reads `{field}`, which `data` does not fetch"),
        )
        .case("key")
        .help(similar.map(|key| format!("did you mean `{key}`?")));
    Some(())
}

/// Extends a span to the whole operand, such as `.api-key`.
fn word_around(text: &str, span: Span) -> Span {
    let is_part = |letter: char| letter.is_alphanumeric() || "._-$".contains(letter);
    let start = text[..span.start as usize].trim_end_matches(is_part).len();
    let rest = text[span.end as usize..].trim_start_matches(is_part);
    Span::new(start, text.len() - rest.len())
}
