//! Tracks the values that differ when the chart is installed: the results of `lookup`, the clock and random functions.
//!
//! They are fixed here. If one of them decides what a template prints, a cluster can get objects that were never checked.

use seaworthy_base::span::Span;

use super::exec::Executor;
use super::functions::Function;
use super::heap::Heap;
use super::scope::RunningTemplate;
use super::syntax::TemplateNode;
use super::text::SourceRole;
use super::value::GoValue;

/// How a value can differ in a real installation, in ascending order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Variation {
    #[default]
    None,
    /// Only in its characters, as a generated password or a date does.
    Characters,
    /// In any way, because it comes from the cluster, is unknown, or was chosen by a value that varies.
    Any,
}

/// The variation of a function's result. `read` is that of everything it has read.
pub(super) fn call_variation(name: &str, args: &[GoValue<'_>], read: Variation) -> Variation {
    let deciding = match name {
        "lookup" | "getHostByName" | "randInt" | "shuffle" => return Variation::Any,
        "now" | "ago" | "date" | "dateInZone" | "date_in_zone" | "htmlDate" | "htmlDateInZone"
        | "durationRound" | "uuidv4" | "bcrypt" | "htpasswd" | "encryptAES" => {
            return read.max(Variation::Characters);
        }
        _ if name.starts_with("rand") || name.starts_with("gen") => {
            return read.max(Variation::Characters);
        }
        _ if read == Variation::None => return read,
        "printf" => &args[..1],
        "set" => &args[1..2],
        "ternary" => &args[2..],
        "default" | "get" | "index" => &args[1..],
        "coalesce" => &args[..args.len().saturating_sub(1)],
        // These pass their arguments on, whatever they are.
        "quote" | "squote" | "print" | "println" | "cat" | "toString" | "indent" | "nindent"
        | "trim" | "trimSuffix" | "trimPrefix" | "trunc" | "lower" | "upper" | "nospace"
        | "b64enc" | "b32enc" | "sha1sum" | "sha256sum" | "sha512sum" | "toYaml" | "toJson"
        | "unixEpoch" | "dateModify" | "list" | "dict" | "required" => &[],
        _ => return Variation::Any,
    };
    match deciding.iter().any(GoValue::varies) {
        true => Variation::Any,
        false => read,
    }
}

/// Whether a template names a function whose result varies.
#[must_use]
pub fn has_varying_call(text: &str) -> bool {
    let is_varying = |word: &str| {
        Function::named(word).is_some()
            && call_variation(word, &[], Variation::None) != Variation::None
    };
    let actions = text.split_once("{{").map_or("", |(_, actions)| actions);
    actions
        .split(|c: char| !c.is_alphanumeric() && !"._$".contains(c))
        .any(is_varying)
}

/// Whether a function changes a map that other templates can read.
pub(crate) fn is_mutation(name: &str) -> bool {
    matches!(
        name,
        "set" | "unset" | "merge" | "mustMerge" | "mergeOverwrite" | "mustMergeOverwrite"
    )
}

impl GoValue<'_> {
    pub(super) fn varies(&self) -> bool {
        self.source.variation != Variation::None
    }
}

impl Heap {
    /// Records that the current operand depends on a value with this variation.
    pub(super) fn vary(&self, variation: Variation) {
        self.variation.set(variation.max(self.variation.get()));
    }
}

impl<'a> Executor<'a> {
    /// Records that the current operand reads a value.
    pub(super) fn read(&self, value: GoValue<'a>) {
        let is_variable = || {
            value.source.role == SourceRole::Value
                && value
                    .as_str()
                    .is_some_and(|text| self.heap.spend_bytes(text.len()) && text.contains("${"))
        };
        self.heap.vary(match value.is_unknown() {
            true => Variation::Any,
            false => value.source.variation,
        });
        if self.has_variables && is_variable() {
            self.heap.vary(Variation::Characters);
        }
    }

    /// Records that the expression at `span` can give other output in a real installation.
    pub(super) fn undecided_at(&mut self, scope: &RunningTemplate<'_, 'a>, span: Span) {
        self.undecided.get_or_insert_with(|| scope.source(span));
        if scope.frame == 0 {
            self.holes.insert(span.start);
        }
    }
}

/// Whether nodes print only white space.
pub(super) fn are_blank(nodes: &[TemplateNode], scope: &RunningTemplate<'_, '_>) -> bool {
    nodes.iter().all(
        |node| matches!(node, TemplateNode::Text(span) if scope.slice(*span).trim().is_empty()),
    )
}
