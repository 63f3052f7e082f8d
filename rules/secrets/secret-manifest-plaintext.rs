//! Secrets that are stored without encryption.

use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::Object;
use seaworthy_yaml::{Node, base64};

use super::{literal, names, shape};

pub(crate) fn check(context: &SetContext) {
    let witness = context
        .indexed()
        .find(|(_, object)| is_protected_secret(object));
    // Flux and Argo CD apply the value in Git, so it is the real one.
    let is_deployed = |secret: &Object| context.appliers.contains_key(&secret.source);
    for context in context.each_object() {
        let secret = context.object;
        if secret.is("", "Secret")
            && is_source(secret)
            && let Some((key, value)) = open_value(secret, witness.is_some() || is_deployed(secret))
        {
            let unlike = if witness.is_some() {
                ", unlike other Secrets"
            } else {
                ""
            };
            let found = context
                .report(
                    value,
                    format!("{secret} stores `{key}` unencrypted{unlike}"),
                )
                .likely();
            if let Some((index, witness)) = witness {
                found.label(
                    (index, witness.root.get("kind").unwrap_or(witness.root)),
                    format!("`{}` is protected", witness.name),
                );
            }
        }
    }
}

/// Kinds that produce a Secret without containing its plain text.
const PROTECTED_KINDS: &[&str] = &[
    "BitwardenSecret",
    "ClusterExternalSecret",
    "ExternalSecret",
    "InfisicalSecret",
    "OnePasswordItem",
    "SealedSecret",
    "VaultDynamicSecret",
    "VaultStaticSecret",
];

/// Whether the object shows that this repository protects its secrets.
fn is_protected_secret(object: &Object) -> bool {
    PROTECTED_KINDS.contains(&&*object.kind) || object.is("", "Secret") && is_encrypted(object)
}

/// SOPS adds its metadata to the encrypted document.
fn is_encrypted(object: &Object) -> bool {
    object.root.get("sops").is_some()
}

/// Whether the object is handwritten, not rendered or exported.
fn is_source(object: &Object) -> bool {
    object.template.is_none() && !object.is_live() && !is_encrypted(object)
}

/// The first value that is a secret, with its key. Unless `is_strict`, only a generated value counts.
fn open_value<'t>(secret: &Object<'t>, is_strict: bool) -> Option<(String, Node<'t>)> {
    let values = ["data", "stringData"]
        .into_iter()
        .filter_map(|map| Some((map, secret.root.get(map)?)));
    let mut values = values.flat_map(|(map, node)| node.entries().map(move |entry| (map, entry)));
    values.find_map(|(map, value)| {
        let key = value.key_text()?.into_owned();
        let written = value.text();
        let text = match map {
            "data" => String::from_utf8(base64(&written)?).ok()?,
            _ => written.clone().into_owned(),
        };
        let is_open = !placeholder::is_placeholder(&written) && !placeholder::is_placeholder(&text);
        let is_secret =
            names::is_secret(&key) && literal::is_secret(&text) || shape::find(&text).is_some();
        let is_guessable = names::is_secret(&key) && literal::is_first_guess(&key, &text);
        (is_open && (is_guessable || is_secret && (is_strict || is_generated(&text))))
            .then_some((key, value))
    })
}

/// Whether a value is long, and switches between digits, capitals and small letters more often than words do.
fn is_generated(text: &str) -> bool {
    let class = |byte: u8| (byte.is_ascii_digit(), byte.is_ascii_uppercase());
    let switches = text
        .as_bytes()
        .windows(2)
        .filter(|pair| class(pair[0]) != class(pair[1]));
    text.len() >= 24 && switches.count() * 5 >= text.len() * 2 && shape::find(text).is_none()
}
