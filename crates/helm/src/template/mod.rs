//! Go's `text/template` with the functions of Sprig and Helm. Every value and every piece of text keeps its [`TextSource`].
//!
//! Error messages use Go's wording, because that is what users search for.

mod call;
mod certainty;
mod exec;
mod format;
mod functions;
mod heap;
mod json;
mod lex;
mod parse;
mod scope;
mod syntax;
mod text;
mod trace;
mod value;
mod variation;
mod written;
mod yaml;

pub(super) use exec::{CallFrame, Executor, ParsedTemplate};
pub(super) use functions::{Dialect, Function};
pub(super) use heap::Heap;
pub(super) use json::to_serde;
pub(super) use parse::{SyntaxError, parse, parse_foreign};
pub(super) use scope::{ExecError, built_in};
pub(super) use syntax::{Branch, Operand, OperandBase, Pipeline, Template, TemplateNode};
pub(super) use text::{SourceRole, TextBuilder, TextSource, TracedText, from_bytes};
pub(super) use trace::Trace;
pub use trace::{KeyStep, ValueKey, ValueKeys};
pub(super) use value::{GoData, GoMap, GoMapEntry, GoValue, ListKind, MapKind, StructType};
pub use variation::has_varying_call;
pub(super) use variation::is_mutation;
pub(super) use written::{WrittenContent, WrittenEntry, WrittenValue, yaml_error};
