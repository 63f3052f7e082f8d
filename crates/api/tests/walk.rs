//! Compares the built-in schema walk with `jsonschema`, using the same tables, on real manifests and their mutations.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use jsonschema::Validator;
use seaworthy_api::{Definition, NEWEST, ServedKind, Type, served, verdict};
use seaworthy_base::value::placeholder;
use seaworthy_testing::{Random, needs_shared, shared};
use seaworthy_yaml::{Kind, Node, Scalar, Syntax, Tree};
use serde_json::{Map, Value, json};

/// The target versions and the number of mutations. Debug builds run 1% of them.
const MINORS: &[u8] = if cfg!(debug_assertions) {
    &[NEWEST]
} else {
    &[24, 28, 31, 34, NEWEST]
};
const CHANGED: usize = if cfg!(debug_assertions) {
    1_000
} else {
    100_000
};

#[needs_shared("corpus")]
#[test]
fn jsonschema_agrees() {
    let corpus = shared("corpus");
    let objects = objects(&corpus);
    assert!(objects.len() > 1_000, "{} objects", objects.len());
    let mut random = Random(0x5EA0_0234);
    let (mut asked, mut refused, mut differences) = (0, 0, Vec::new());
    for &minor in MINORS {
        let mut oracles: BTreeMap<String, Validator> = BTreeMap::new();
        let mut ask = |object: &Value| {
            let Some(kind) = kind_of(object, minor) else {
                return;
            };
            let name = format!("{} {}", kind.api_version, kind.kind);
            let oracle = oracles.entry(name).or_insert_with(|| oracle(kind, minor));
            let is_refused = is_refused(object, kind, minor);
            if is_refused == oracle.is_valid(object) {
                differences.push(format!("1.{minor}, refused here: {is_refused}: {object}"));
            }
            asked += 1;
            refused += usize::from(is_refused);
        };
        objects.iter().for_each(&mut ask);
        for _ in 0..CHANGED / MINORS.len() {
            let mut object = objects[random.below(objects.len())].clone();
            change(&mut object, &mut random);
            ask(&object);
        }
    }
    assert!(refused > asked / 10, "{refused} of {asked}");
    let shown = differences.iter().take(20).cloned().collect::<Vec<_>>();
    let count = differences.len();
    assert!(count == 0, "{count} of {asked}:\n{}", shown.join("\n"));
}

fn kind_of(object: &Value, minor: u8) -> Option<&'static ServedKind> {
    served(
        object["apiVersion"].as_str()?,
        object["kind"].as_str()?,
        minor,
    )
}

fn is_refused(object: &Value, kind: &ServedKind, minor: u8) -> bool {
    let text = object.to_string();
    let mut tree = Tree::default();
    tree.parse(&text, Syntax::Json);
    let root = tree.documents().next().unwrap().root().unwrap();
    let faults = verdict(root, kind.api_version, kind.kind, minor).faults;
    faults.iter().any(|fault| fault.problem.is_refused())
}

/// Returns a file's objects as Kubernetes reads them, except those with placeholders.
fn objects(corpus: &Path) -> Vec<Value> {
    let files = walkdir::WalkDir::new(corpus).sort_by_file_name();
    let files = files.into_iter().map(|entry| entry.unwrap().into_path());
    let is_yaml = |path: &std::path::PathBuf| path.extension().is_some_and(|it| it == "yaml");
    let mut found = Vec::new();
    let mut tree = Tree::default();
    for text in files
        .filter(is_yaml)
        .filter_map(|path| fs::read_to_string(path).ok())
    {
        tree.parse(&text, Syntax::Yaml);
        let documents = tree.documents().filter(|it| it.error().is_none());
        let objects = documents.filter_map(|document| read(document.root()?));
        found.extend(objects.filter(|object| kind_of(object, NEWEST).is_some()));
    }
    found
}

fn read(node: Node<'_>) -> Option<Value> {
    Some(match node.kind() {
        Kind::Mapping => {
            let entries = node.entries_and_nulls();
            let entries = entries.map(|value| Some((value.key_text()?.into_owned(), read(value)?)));
            Value::Object(entries.collect::<Option<Map<_, _>>>()?)
        }
        Kind::Sequence => Value::Array(node.items().map(read).collect::<Option<_>>()?),
        Kind::Scalar => match node.scalar() {
            Scalar::Null => Value::Null,
            Scalar::Bool(value) => value.into(),
            Scalar::Int(value) => value.into(),
            Scalar::UInt(value) => value.into(),
            Scalar::Float(value) => value.into(),
            Scalar::Str(text) if placeholder::looks_like_placeholder(&text) => return None,
            Scalar::Str(text) => text.into(),
        },
    })
}

/// Changes one thing at any depth.
fn change(value: &mut Value, random: &mut Random) {
    let is_here = random.below(5) == 0;
    match value {
        Value::Object(fields) if !fields.is_empty() && !is_here => {
            let at = random.below(fields.len());
            change(fields.values_mut().nth(at).unwrap(), random);
        }
        Value::Array(items) if !items.is_empty() && !is_here => {
            let at = random.below(items.len());
            change(&mut items[at], random);
        }
        Value::Object(fields) if random.below(2) == 0 => {
            let names = [
                "spec",
                "name",
                "metadata",
                "unheardOf",
                "items",
                "value",
                "status",
            ];
            let name = names[random.below(names.len())];
            fields.insert(name.to_owned(), another(random));
        }
        _ => *value = another(random),
    }
}

fn another(random: &mut Random) -> Value {
    let values = [
        json!(null),
        json!(true),
        json!(0),
        json!(-7),
        json!(3_000_000_000_i64),
        json!(1.5),
        json!(""),
        json!("x"),
        json!("7"),
        json!("10Gi"),
        json!("YQ=="),
        json!("2025-01-02T15:04:05Z"),
        json!([]),
        json!([null]),
        json!(["x"]),
        json!([{}]),
        json!({}),
        json!({"a": "b"}),
        json!({"name": "x"}),
    ];
    values[random.below(values.len())].clone()
}

/// The server's treatment of a subtree, which determines how strictly it is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    /// It is kept.
    Kept,
    /// It is kept, except for unknown fields.
    KnownKept,
    /// It is thrown away once it is read.
    Dropped,
}

/// The kind as a JSON Schema.
fn oracle(kind: &ServedKind, minor: u8) -> Validator {
    let mut schemas = Schemas {
        minor,
        root: kind.definition,
        written: BTreeMap::new(),
    };
    let reference = schemas.object(kind.definition, Part::Kept);
    let written = schemas.written.into_iter();
    let schema = json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "$defs": written.collect::<Map<_, _>>(),
        "allOf": [reference],
    });
    jsonschema::validator_for(&schema).unwrap()
}

struct Schemas {
    minor: u8,
    root: &'static Definition,
    written: BTreeMap<String, Value>,
}

impl Schemas {
    /// A reference to the schema of a definition, which is written when it is first met.
    fn object(&mut self, definition: &'static Definition, part: Part) -> Value {
        let name = format!("{}-{:p}-{part:?}", definition.name, definition);
        if !self.written.contains_key(&name) {
            self.written.insert(name.clone(), Value::Null);
            let is_root = std::ptr::eq(definition, self.root);
            let fields = definition.fields(self.minor).map(|field| {
                let is_off = field.gate.is_some_and(|gate| gate.on_since > self.minor);
                let is_dropped = is_off || is_root && field.name == "status";
                let part = if is_dropped { Part::Dropped } else { part };
                (field.name.to_owned(), self.or_null(field.of, part))
            });
            let fields: Map<_, _> = fields.collect();
            let schema = json!({
                "type": "object",
                "properties": fields,
                "additionalProperties": part == Part::KnownKept,
            });
            self.written.insert(name.clone(), schema);
        }
        json!({ "$ref": format!("#/$defs/{name}") })
    }

    /// A field without a value is absent, an item without one is the zero value.
    fn or_null(&mut self, of: Type, part: Part) -> Value {
        json!({ "anyOf": [{ "type": "null" }, self.schema(of, part)] })
    }

    fn schema(&mut self, of: Type, part: Part) -> Value {
        match of {
            Type::Any => json!(true),
            Type::String => json!({ "type": "string" }),
            // An empty one is absent.
            Type::Enum(words) if part != Part::Dropped => {
                let words = [words, &[""]].concat();
                json!({ "enum": words })
            }
            Type::Enum(_) => json!({ "type": "string" }),
            Type::Int32 => json!({ "type": "integer", "minimum": i32::MIN, "maximum": i32::MAX }),
            Type::Int64 => json!({ "type": "integer" }),
            Type::Number => json!({ "type": "number" }),
            Type::Bool => json!({ "type": "boolean" }),
            Type::Bytes => text(r"^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$"),
            Type::Time => text(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$"),
            Type::MicroTime => text(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(Z|[+-]\d\d:\d\d)$"),
            Type::IntOrString => {
                json!({ "anyOf": [{ "type": "string" }, self.schema(Type::Int32, part)] })
            }
            Type::Quantity => {
                let amount =
                    text(r"^\s*[+-]?(\d+\.?\d*|\.\d+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?\d+)?\s*$");
                json!({ "anyOf": [{ "type": "number" }, amount] })
            }
            Type::Object(definition) => self.object(definition, part),
            Type::Map(of) => {
                json!({ "type": "object", "additionalProperties": self.or_null(*of, part) })
            }
            Type::List(of) => {
                // A null item is the zero value, which no enum contains.
                let items = match *of {
                    Type::Enum(words) if part == Part::Kept => json!({ "enum": words }),
                    of => self.or_null(of, part),
                };
                json!({ "type": "array", "items": items })
            }
            Type::Either(mapping, other) => {
                // For a list, the decoder treats any other value as absent.
                let rest = match other {
                    Type::List(_) => json!({ "type": ["string", "number", "boolean"] }),
                    _ => json!(false),
                };
                let (mapping, other) = (
                    self.schema(*mapping, Part::KnownKept),
                    self.schema(*other, Part::KnownKept),
                );
                json!({ "anyOf": [mapping, other, rest] })
            }
        }
    }
}

fn text(pattern: &str) -> Value {
    json!({ "type": "string", "pattern": pattern })
}
