//! Plain Secrets in sets that protect other Secrets.

use super::{literal, names, shape};
use crate::manifest::Object;
use crate::rule::SetContext;
use crate::value::placeholder;
use crate::yaml::{Node, base64};

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let witness = context.objects.iter().position(is_protected_secret)?;
    let (index, witness) = (witness, &context.objects[witness]);
    let kind = witness.root.get("kind").unwrap_or(witness.root);
    for context in context.each_object() {
        let secret = context.object;
        if secret.is("", "Secret")
            && is_source(secret)
            && let Some((key, value)) = open_value(secret)
        {
            let message = format!(
                "Secret `{}` stores `{key}` unencrypted, unlike other Secrets",
                secret.name
            );
            context
                .report(value, message)
                .likely()
                .label((index, kind), format!("`{}` is protected", witness.name));
        }
    }
    Some(())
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

/// The first value that is a secret, with its key.
fn open_value<'t>(secret: &Object<'t>) -> Option<(String, Node<'t>)> {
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
        let is_open = !placeholder::is_unknown(&written) && !placeholder::is_unknown(&text);
        let is_secret =
            names::is_secret(&key) && literal::is_secret(&text) || shape::find(&text).is_some();
        (is_open && is_secret).then_some((key, value))
    })
}
