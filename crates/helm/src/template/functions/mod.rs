//! The functions of Go's templates, Sprig 3.3 and Helm, as tables.

mod case;
mod collections;
mod encoding;
mod logic;
mod methods;
mod numbers;
mod patterns;
mod random;
mod strings;
mod time;
mod toml;
mod urls;

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::LazyLock;

use rustc_hash::FxHashMap;
use seaworthy_base::value::pattern::{Regex, Size};

use super::{
    GoData, GoMap, GoMapEntry, GoValue, Heap, ListKind, MapKind, SourceRole, TextBuilder,
    TextSource, TracedText, format, json, text,
};

/// The size of a pattern, and the result of compiling it.
type CompiledPattern = (Size, Result<Rc<Regex>, String>);

pub(super) use methods::method;
pub(super) use time::{duration_text, rfc3339, time_text};

/// The program whose functions are available.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialect {
    Helm3,
    Helm4,
    /// The templates of an ApplicationSet.
    ArgoCd,
}

type CallResult<'a> = Result<GoValue<'a>, String>;
type Implementation = for<'c, 'a> fn(&Call<'c, 'a>) -> CallResult<'a>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Function {
    /// In a table, all names of the function, separated by spaces.
    pub name: &'static str,
    /// The only dialect that has it.
    pub dialect: Option<Dialect>,
    /// One letter per parameter (see [`Function::type_name`]). A final `*` repeats the last one any number of times.
    parameters: &'static str,
    pub(super) run: Implementation,
}

const fn function(name: &'static str, parameters: &'static str, run: Implementation) -> Function {
    Function {
        name,
        dialect: None,
        parameters,
        run,
    }
}

static FUNCTIONS: LazyLock<FxHashMap<&str, Function>> = LazyLock::new(|| {
    let tables = [
        case::ALL,
        collections::ALL,
        encoding::ALL,
        logic::ALL,
        numbers::ALL,
        patterns::ALL,
        random::ALL,
        strings::ALL,
        time::ALL,
        toml::ALL,
        urls::ALL,
    ];
    let functions = tables.into_iter().flatten();
    functions
        .flat_map(|function| {
            function
                .name
                .split(' ')
                .map(|name| (name, Function { name, ..*function }))
        })
        .collect()
});

impl Function {
    pub(super) fn named(name: &str) -> Option<&'static Self> {
        FUNCTIONS.get(name)
    }

    pub(crate) fn similar_to(name: &str) -> Option<&'static str> {
        FUNCTIONS
            .keys()
            .copied()
            .filter(|known| seaworthy_base::value::near::is_typo(name, known))
            .min()
    }

    const fn only_in(self, dialect: Dialect) -> Self {
        Self {
            dialect: Some(dialect),
            ..self
        }
    }

    /// The Go type of a parameter. `a` and `d` take anything; with `d` the function can walk all of the value.
    pub(super) fn type_name(parameter: u8) -> &'static str {
        match parameter {
            b's' => "string",
            b'i' => "int",
            b'f' => "float64",
            b'b' => "bool",
            b'm' => "map[string]interface {}",
            b'l' => "[]interface {}",
            b't' => "time.Time",
            b'c' => "sprig.certificate",
            b'v' => "*semver.Version",
            _ => "interface {}",
        }
    }

    pub(super) fn parameter(&self, index: usize) -> u8 {
        let letters = self.parameters.trim_end_matches('*').as_bytes();
        letters
            .get(index)
            .or(letters.last())
            .copied()
            .unwrap_or(b'a')
    }

    pub(crate) fn check_count(&self, count: usize) -> Result<(), String> {
        let letters = self.parameters.len();
        let wanted = match self.parameters.ends_with('*') {
            true if count + 2 < letters => format!("at least {}", letters - 2),
            false if count != letters => letters.to_string(),
            _ => return Ok(()),
        };
        Err(format!(
            "wrong number of args for {}: want {wanted} got {count}",
            self.name
        ))
    }
}

/// The state that functions keep between calls.
#[derive(Default)]
pub(crate) struct Effects {
    /// Whether `lookup` was called.
    pub has_lookup: Cell<bool>,
    /// Whether a template asked for an API that a CRD might provide.
    pub lacks_api: Cell<bool>,
    /// The seed of the next random placeholder. Reset it for each file, so that one file's placeholders do not depend on another's.
    pub seed: Cell<u64>,
    regexes: RefCell<FxHashMap<String, CompiledPattern>>,
}

/// The arguments of a call. Their number and types match the function's parameters.
pub(super) struct Call<'c, 'a> {
    pub heap: &'a Heap,
    pub effects: &'c Effects,
    pub args: &'c [GoValue<'a>],
    /// The location of the call.
    pub site: TextSource,
}

impl<'a> Call<'_, 'a> {
    fn text(&self, index: usize) -> TracedText<'a> {
        self.args[index].as_text().unwrap_or_default()
    }

    fn str(&self, index: usize) -> &'a str {
        self.text(index).text
    }

    fn int(&self, index: usize) -> i64 {
        self.args[index].as_int().unwrap_or_default()
    }

    fn map(&self, index: usize) -> &'a GoMap<'a> {
        match self.args[index].data {
            GoData::Map(map) => map,
            _ => self.heap.empty_map(),
        }
    }

    fn items(&self, index: usize) -> Result<&'a [GoValue<'a>], String> {
        let value = self.args[index];
        value
            .as_list()
            .ok_or_else(|| format!("expected a list, got {}", value.type_name()))
    }

    /// Sprig's conversion to a string.
    fn to_text(&self, value: GoValue<'a>) -> TracedText<'a> {
        match value.data {
            GoData::Bytes(bytes) => TracedText::new(bytes.text, value.source),
            _ if self.heap.spend_walk(value, 0) => format::display(self.heap, value),
            _ => TracedText::default(),
        }
    }

    /// Returns a computed result. It leads to the value that it was computed from, or else to the call.
    fn ok(&self, data: GoData<'a>) -> CallResult<'a> {
        let best = self
            .args
            .iter()
            .map(|arg| arg.source)
            .max_by_key(|source| source.role);
        Ok(data.at(best
            .filter(|source| source.role >= SourceRole::Value)
            .map_or(self.site, TextSource::derived)))
    }

    fn ok_bool(&self, value: bool) -> CallResult<'a> {
        self.ok(GoData::Bool(value))
    }

    fn ok_str(&self, text: impl AsRef<str>) -> CallResult<'a> {
        self.ok(self.heap.string(text.as_ref()).data)
    }

    /// Returns a string whose pieces keep their sources.
    fn ok_text(&self, write: impl FnOnce(&mut TextBuilder)) -> CallResult<'a> {
        let mut out = TextBuilder::default();
        write(&mut out);
        if out.text.is_empty() {
            self.ok_str("")
        } else {
            Ok(self.heap.text(&out))
        }
    }

    /// A slice of a string argument, with its sources.
    fn part(&self, index: usize, part: &str) -> GoValue<'a> {
        let text = self.text(index);
        self.heap.slice(&text, text.range_of(part))
    }

    fn ok_list(
        &self,
        kind: ListKind,
        items: impl IntoIterator<Item = GoValue<'a>>,
    ) -> CallResult<'a> {
        Ok(self.heap.list(kind, items).at(self.site))
    }

    fn ok_map(
        &self,
        kind: MapKind,
        entries: impl IntoIterator<Item = GoMapEntry<'a>>,
    ) -> CallResult<'a> {
        Ok(GoData::Map(self.heap.map(kind, entries)).at(self.site))
    }

    /// An argument that says how many bytes to make; 0 if the budget does not allow them.
    fn size(&self, index: usize, unit: usize) -> Result<usize, String> {
        let count =
            usize::try_from(self.int(index)).map_err(|_| "strings: negative Repeat count")?;
        Ok(if self.heap.spend(count.saturating_mul(unit.max(1))) {
            count
        } else {
            0
        })
    }
}
