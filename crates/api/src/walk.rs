//! Finds the values of an object that the API server cannot decode.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::budget::{Amount, Budget};
use seaworthy_base::value::{near, placeholder};
use seaworthy_yaml::{Kind, Node, Style};

use super::misplaced::{accepts, belongs_under};
use super::plain::{self, ComplexSchemas, holds_schemas};
use super::{Correction, Definition, Field, NEWEST, Type, scalar, served};

/// A value that the API server rejects, drops or reinterprets.
#[derive(Debug)]
pub struct Fault<'t> {
    /// The value, or the parent of a missing field.
    pub node: Node<'t>,
    /// The kind of problem.
    pub problem: FaultKind,
    /// The correction, if it is unambiguous.
    pub correction: Option<Correction>,
}

/// The kind of a decoding or schema problem.
#[derive(Debug)]
pub enum FaultKind {
    /// The value is invalid. The message follows the field name.
    Unreadable(Cow<'static, str>),
    /// A string is expected, but the unquoted value has this type, such as `a boolean`.
    Unquoted(&'static str),
    /// A value of a custom resource is not in its `enum`.
    NotInEnum {
        /// The message that follows the field name.
        message: Cow<'static, str>,
        /// The allowed value that it is a typo of.
        near: Option<String>,
    },
    /// This required field is missing.
    Missing(Cow<'static, str>),
    /// The field is unknown. Holds a hint if the intended field is known.
    Unknown(Option<String>),
    /// The API server accepts and drops the field. The message follows the field name.
    Dropped(Cow<'static, str>),
    /// A key without a value. In a map it gets the zero value; a declared field is absent.
    Blank(Type),
    /// A CEL rule of the CRD could not be evaluated.
    NotEvaluated,
    /// Validation ran out of its budget, so other faults might be missing.
    OverBudget,
}

impl<'t> Fault<'t> {
    pub(super) const fn over_budget(node: Node<'t>) -> Self {
        Self {
            node,
            problem: FaultKind::OverBudget,
            correction: None,
        }
    }
}

/// The budget for validating an object against a schema from the input.
pub(super) fn budget_for(root: Node<'_>) -> Budget {
    Budget::new(Amount::for_input(500 + root.span().len()) / 10)
}

impl FaultKind {
    /// Whether the server refuses the object for it.
    #[must_use]
    pub fn is_refused(&self) -> bool {
        !matches!(
            self,
            Self::Dropped(_) | Self::Blank(_) | Self::NotEvaluated | Self::OverBudget
        )
    }
}

/// How the API server processes a part of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Processing {
    /// Decoded strictly and validated.
    All,
    /// Decoded and validated; unknown fields are dropped.
    Known,
    /// Decoded strictly and dropped.
    None,
}

/// Returns the faults of an object, in traversal order.
///
/// Null is absent. `status` is only decoded, because the API server drops it.
pub(super) fn faults<'t>(
    root: Node<'t>,
    definition: &'static Definition,
    minor: u8,
    others: &mut ComplexSchemas<'t>,
) -> Vec<Fault<'t>> {
    let mut walk = Decoder {
        root: definition,
        minor,
        pending: Vec::with_capacity(24),
        shared: FxHashSet::default(),
        others,
        faults: Vec::new(),
    };
    walk.pending
        .push((root, Type::Object(definition), Processing::All));
    while let Some((node, of, usage)) = walk.pending.pop() {
        if !(node.alias().is_some() && walk.is_known(node, of)) {
            walk.validate(node, of, usage);
        }
    }
    walk.faults
}

/// Every fault of the `metadata` of an object of any kind.
pub(super) fn metadata_faults(metadata: Node<'_>, minor: u8) -> Vec<Fault<'_>> {
    let of = served("v1", "Namespace", minor)
        .and_then(|kind| kind.definition.field("metadata", minor))
        .map(|field| field.of);
    match of {
        Some(Type::Object(definition)) => {
            faults(metadata, definition, minor, &mut ComplexSchemas::default())
        }
        _ => Vec::new(),
    }
}

struct Decoder<'o, 't> {
    root: &'static Definition,
    minor: u8,
    /// The values left to check.
    pending: Vec<(Node<'t>, Type, Processing)>,
    /// Alias targets with the address of their type, so that each is checked once.
    shared: FxHashSet<(u32, usize)>,
    others: &'o mut ComplexSchemas<'t>,
    faults: Vec<Fault<'t>>,
}

impl<'t> Decoder<'_, 't> {
    fn is_known(&mut self, node: Node<'t>, of: Type) -> bool {
        let holds = match of {
            Type::Object(definition) => std::ptr::from_ref(definition).addr(),
            Type::Map(of) | Type::List(of) | Type::Either(of, _) => std::ptr::from_ref(of).addr(),
            _ => return false,
        };
        !self.shared.insert((node.id(), holds))
    }

    fn validate(&mut self, node: Node<'t>, of: Type, usage: Processing) {
        match (node.kind(), of) {
            (_, Type::Any) => {}
            (Kind::Mapping, Type::Either(mapping, _)) => {
                self.pending.push((node, *mapping, Processing::Known));
            }
            // The decoder ignores a scalar in place of a mapping or list.
            (Kind::Scalar, Type::Either(_, Type::List(_))) => {}
            (_, Type::Either(_, other)) => self.pending.push((node, *other, Processing::Known)),
            // A null item of a list is an object without fields.
            (Kind::Scalar, Type::Object(_)) if node.is_null() => {}
            (Kind::Scalar, of) => self.scalar(node, of, usage),
            (Kind::Mapping, Type::Object(definition)) if plain::is_schema(definition) => {
                self.schemas(node, definition, usage);
            }
            (Kind::Mapping, Type::Object(definition)) => {
                self.object(node, definition, usage, |_, _| true);
            }
            (Kind::Mapping, Type::Map(of)) => {
                for blank in node.nulls().filter(|_| usage == Processing::All) {
                    self.fault(blank, FaultKind::Blank(*of));
                }
                let values = node
                    .entries()
                    .filter(|value| !is_valid_string(*value, *of))
                    .map(|value| (value, *of, usage));
                self.pending.extend(values);
            }
            (Kind::Sequence, Type::List(of)) => {
                for item in node.items().filter(|_| usage == Processing::All) {
                    if let Some(words) = scalar::fault_of_blank(item, *of) {
                        self.fault(item, FaultKind::Unreadable(words));
                    }
                }
                let items = node
                    .items()
                    .filter(|item| !is_valid_string(*item, *of))
                    .map(|item| (item, *of, usage));
                self.pending.extend(items);
            }
            // `[YOUR_KEY]`
            (Kind::Sequence, _)
                if node.style() == Style::Flow
                    && !node.is_empty()
                    && node
                        .items()
                        .all(|item| placeholder::looks_like_placeholder(&item.text())) => {}
            (kind, of) => {
                let what = if kind == Kind::Sequence {
                    "a list"
                } else {
                    "a mapping"
                };
                let words = format!("must be {}, not {what}", scalar::describe_type(of));
                self.fault(node, FaultKind::Unreadable(words.into()));
            }
        }
    }

    fn scalar(&mut self, node: Node<'t>, of: Type, usage: Processing) {
        let of = match of {
            // Enum values are checked only in fields that are kept.
            Type::Enum(_) if usage == Processing::None => Type::String,
            of => of,
        };
        if let Some(words) = scalar::fault(node, of)
            && !is_replaced(&node.text(), of)
        {
            let problem = match (of, scalar::unquoted(node)) {
                (Type::String, Some(what)) => FaultKind::Unquoted(what),
                _ => FaultKind::Unreadable(words),
            };
            let correction = match of {
                Type::Int32 | Type::Int64 => Correction::integer(node),
                Type::Bool => Correction::boolean(node),
                Type::Enum(words) => Correction::word(node, words),
                _ => None,
            };
            self.faults.push(Fault {
                node,
                problem,
                correction,
            });
        }
    }

    /// Checks a CRD schema and its descendants.
    fn schemas(&mut self, root: Node<'t>, definition: &'static Definition, usage: Processing) {
        for other in self.others.of(root).iter() {
            let usage = if other.is_overlooked {
                Processing::Known
            } else {
                usage
            };
            let (schema, of) = (other.schema, Type::Object(definition));
            match schema.kind() {
                Kind::Mapping => {
                    let is_left = |name: &str, value: Node<'_>| !holds_schemas(name, value.kind());
                    self.object(schema, definition, usage, is_left);
                }
                _ if schema.is_null() && usage == Processing::All => {
                    self.fault(schema, FaultKind::Blank(of));
                }
                _ => self.validate(schema, of, usage),
            }
        }
    }

    /// Checks the fields of an object, and queues the values for which `is_left` returns `true`.
    fn object(
        &mut self,
        node: Node<'t>,
        definition: &'static Definition,
        usage: Processing,
        is_left: impl Fn(&str, Node<'t>) -> bool,
    ) {
        let is_root = std::ptr::eq(definition, self.root);
        for value in node.entries_and_nulls() {
            let Some(name) = value.key_text() else {
                continue;
            };
            match definition.field(&name, self.minor) {
                // Null is absent.
                Some(field) if value.is_null() => {
                    if usage == Processing::All
                        && matches!(field.of, Type::Object(_) | Type::String)
                    {
                        self.fault(value, FaultKind::Blank(field.of));
                    }
                }
                Some(field) => {
                    let is_kept = usage == Processing::None
                        || self.is_kept(field, value) && !self.is_lost(node, field, value);
                    let is_input = is_kept && !(is_root && field.name == "status");
                    let usage = if is_input { usage } else { Processing::None };
                    if !is_valid_string(value, field.of) && is_left(&name, value) {
                        self.pending.push((value, field.of, usage));
                    }
                }
                None if placeholder::is_placeholder(&name) => {}
                None if usage == Processing::Known => {
                    let words = "is unknown, and the API server drops it without a warning";
                    self.fault(value, FaultKind::Dropped(words.into()));
                }
                None => {
                    let hint = self.hint(&name, value, definition);
                    self.faults.push(Fault {
                        node: value,
                        problem: FaultKind::Unknown(hint),
                        correction: self.correction(&name, value, definition),
                    });
                }
            }
        }
    }

    /// Whether the feature gate of the field is on, or the value needs none.
    fn is_kept(&mut self, field: &Field, value: Node<'t>) -> bool {
        let gate = field.gate.filter(|gate| gate.on_since > self.minor);
        let is_other = |kept: &str| {
            let text = value.text();
            kept.is_empty() || text != kept && !placeholder::is_placeholder(&text)
        };
        let Some(gate) = gate.filter(|gate| is_other(gate.kept)) else {
            return true;
        };
        let until = match gate.on_since {
            minor if minor <= NEWEST => format!("before Kubernetes 1.{minor}"),
            _ => "by default".to_owned(),
        };
        let words = format!(
            "is dropped: feature gate `{}` is disabled {until}",
            gate.name
        );
        self.fault(value, FaultKind::Dropped(words.into()));
        false
    }

    /// Reports and returns whether the API server drops this `dataSource` of a claim.
    fn is_lost(&mut self, spec: Node<'t>, field: &Field, value: Node<'t>) -> bool {
        let is_lost = field.name == "dataSource"
            && self.root.name == "PersistentVolumeClaim"
            && !is_source_kept(spec, value);
        if is_lost {
            let words =
                "is dropped: use `dataSourceRef` for anything but a claim or a VolumeSnapshot";
            self.fault(value, FaultKind::Dropped(words.into()));
        }
        is_lost
    }

    /// Suggests the intended field for an unknown name.
    fn hint(&self, name: &str, value: Node<'t>, definition: &Definition) -> Option<String> {
        if is_directive(name) {
            let words =
                "this is a patch directive; list the file under `patches` in a kustomization";
            return Some(words.to_owned());
        }
        if let Some((from, to)) = definition.version_range(name) {
            let minor = self.minor;
            return Some(if from > minor {
                format!("`{name}` needs Kubernetes 1.{from}, but the target version is 1.{minor}")
            } else {
                format!(
                    "`{name}` was removed in Kubernetes 1.{}",
                    to.saturating_add(1)
                )
            });
        }
        let names = definition.fields(self.minor).map(|field| field.name);
        if let Some(near) = near::within(name, names, name.len().div_ceil(4).min(3)) {
            return Some(format!("did you mean `{near}`?"));
        }
        let path = belongs_under(self.root, name, value.kind(), self.minor)?;
        Some(format!("`{name}` belongs under `{path}`"))
    }

    /// The right key or the right parent for an unknown field, unless both are possible.
    fn correction(
        &self,
        name: &str,
        value: Node<'t>,
        definition: &Definition,
    ) -> Option<Correction> {
        let fields = definition
            .fields(self.minor)
            .filter(|field| accepts(field.of, value.kind()));
        let key = Correction::key(name, fields.map(|field| field.name));
        let parent = belongs_under(self.root, name, value.kind(), self.minor);
        key.xor(parent.map(Correction::Parent))
            .filter(|_| definition.version_range(name).is_none())
    }

    fn fault(&mut self, node: Node<'t>, problem: FaultKind) {
        self.faults.push(Fault {
            node,
            problem,
            correction: None,
        });
    }
}

/// Returns whether a key is a strategic merge patch directive
/// (<https://github.com/kubernetes/community/blob/master/contributors/devel/sig-api-machinery/strategic-merge-patch.md>).
#[must_use]
pub fn is_directive(key: &str) -> bool {
    let is_it = |name: &&str| {
        let rest = key.strip_prefix(*name);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    DIRECTIVES.iter().any(is_it)
}

const DIRECTIVES: [&str; 4] = [
    "$patch",
    "$retainKeys",
    "$setElementOrder",
    "$deleteFromPrimitiveList",
];

/// Returns whether a text might contain a directive. Searching for `$` is not enough, because CRD patterns use it often.
#[must_use]
pub fn may_hold_directive(text: &str) -> bool {
    let mut places = memchr::memchr_iter(b'$', text.as_bytes());
    let is_one = |rest: &[u8]| {
        DIRECTIVES
            .iter()
            .any(|name| rest.starts_with(name.as_bytes()))
    };
    places.any(|at| text.as_bytes().get(at..).is_some_and(is_one))
}

/// Returns whether a claim keeps its `dataSource`: `EnforceDataSourceBackwardsCompatibility` of `pkg/api/persistentvolumeclaim`.
/// Cross-namespace references are dropped before this step.
pub(super) fn is_source_kept(spec: Node<'_>, source: Node<'_>) -> bool {
    let text = |field: &str| source.get(field).map(Node::text).unwrap_or_default();
    let reference = spec
        .get("dataSourceRef")
        .filter(|reference| reference.get("namespace").is_none());
    reference.is_some()
        || matches!(
            (&*text("apiGroup"), &*text("kind")),
            ("", "PersistentVolumeClaim") | ("snapshot.storage.k8s.io", "VolumeSnapshot")
        )
}

/// Most values are valid strings, which need no further look.
fn is_valid_string(value: Node<'_>, of: Type) -> bool {
    matches!(of, Type::String) && value.is_str()
}

fn is_capital(text: &str) -> bool {
    let is_boolean = ["FALSE", "OFF", "TRUE", "YES"].contains(&text);
    !is_boolean && text.len() > 2 && text.bytes().all(|byte| byte.is_ascii_uppercase())
}

/// Returns whether an invalid value is a placeholder, such as `$(PORT)` in an integer field.
fn is_replaced(text: &str, of: Type) -> bool {
    // `ROLLING_UPDATE` is a mistake in an enum, but `DISK_SIZE` is a placeholder for a size.
    let waits = match of {
        Type::Enum(_) => placeholder::is_placeholder,
        // A note such as `<your password>` is left in Secrets by mistake more often than a program replaces it.
        Type::Bytes => placeholder::is_substituted,
        // `PORT` can only be a placeholder here.
        Type::Int32 | Type::Int64 | Type::Quantity if is_capital(text) => return true,
        _ => placeholder::looks_like_placeholder,
    };
    waits(text) || text.starts_with("$(") && text.ends_with(')')
}
