//! Strings in the format of a known credential.

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::{Kind, Node, base64};

use super::named;
use super::shape::{self, Credential};

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    let is_secret = object.is("", "Secret");
    // Charts generate keys and certificates when they are rendered.
    if is_secret && (object.template.is_some() || object.is_live())
        || object.kind == "CustomResourceDefinition"
    {
        return;
    }
    // Secret values are encoded. Elsewhere, a credential's prefix appears literally in the source.
    if !is_secret && !shape::may_hold(context.node.raw()) {
        return;
    }
    let encoded = context.node.get("data").filter(|_| is_secret);
    let mut walk = CredentialSearch {
        context,
        seen: FxHashSet::default(),
    };
    let mut pending = vec![(context.node, None)];
    while let Some((node, name)) = pending.pop() {
        if encoded.is_some_and(|encoded| encoded.id() == node.id()) {
            node.entries().for_each(|entry| walk.decoded(entry));
            continue;
        }
        walk.visit(node, name, &mut pending);
    }
}

/// A node and its name.
type NamedNode<'t> = (Node<'t>, Option<Node<'t>>);

/// The minimum length of a credential.
const SHORTEST: usize = 14;

struct CredentialSearch<'a, 's, 't> {
    context: &'a ObjectContext<'s, 't>,
    /// The aliased nodes that were already visited.
    seen: FxHashSet<u32>,
}

impl<'t> CredentialSearch<'_, '_, 't> {
    /// `name` is the node's key, or the name of its variable.
    fn visit(&mut self, node: Node<'t>, name: Option<Node<'t>>, pending: &mut Vec<NamedNode<'t>>) {
        if node.alias().is_some() && !self.seen.insert(node.id()) {
            return;
        }
        match node.kind() {
            Kind::Mapping => {
                let variable = node.get("name");
                let is_value = |entry: Node<'t>| entry.key_text().as_deref() == Some("value");
                let named = |entry| (entry, variable.filter(|_| is_value(entry)).or(entry.key()));
                pending.extend(node.entries().map(named));
            }
            Kind::Sequence => pending.extend(node.items().map(|item| (item, None))),
            // A public key ID next to a reference to its secret.
            Kind::Scalar if node.key_text().is_some_and(|key| key == "accessKeyID") => {}
            Kind::Scalar if node.span().len() >= SHORTEST => {
                let text = node.text();
                let found = shape::find(&text).or_else(|| named::find(&text));
                let found = found.or_else(|| named::of(&name?.text(), &text));
                if let Some(found) = found.filter(|found| !self.is_allowed(&text, found)) {
                    self.add(mark(node, &text, &found), &found);
                } else if let Some(found) = shape::example(&text) {
                    self.add_example(mark(node, &text, &found), &found);
                }
            }
            Kind::Scalar => {}
        }
    }

    /// Searches a base64-encoded Secret value.
    fn decoded(&mut self, node: Node<'t>) {
        let bytes = base64(&node.text()).unwrap_or_default();
        let text = String::from_utf8(bytes).unwrap_or_default();
        if let Some(found) = shape::find(&text).filter(|found| !self.is_allowed(&text, found)) {
            self.add(Anchor::Value(node), &found);
        }
    }

    fn is_allowed(&self, text: &str, found: &Credential) -> bool {
        let token = text.get(found.range.clone());
        token.is_some_and(|token| {
            self.context
                .params
                .strings("allowed")
                .any(|allowed| allowed == token)
        })
    }

    fn add(&mut self, mark: Anchor<'_, 't>, found: &Credential) {
        let (object, what) = (self.context.object, &found.what);
        let message = format!("{object} contains {what} in plain text");
        self.context.report(mark, message).case(found.case);
    }

    fn add_example(&mut self, mark: Anchor<'_, 't>, found: &Credential) {
        let (object, what) = (self.context.object, &found.what);
        let message = format!("{object} contains an example of {what}");
        self.context
            .report(mark, message)
            .case("example")
            .possible();
    }
}

/// Returns the credential's span if it appears literally in the source, or else the whole scalar.
fn mark<'t>(node: Node<'t>, text: &str, found: &Credential) -> Anchor<'static, 't> {
    Anchor::text_in(node, text.get(found.range.clone()).unwrap_or_default())
}
