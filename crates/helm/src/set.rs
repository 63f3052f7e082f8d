//! The grammar of `--set` and its variants: `a.b[0].c=x,list={1,2}`.

use seaworthy_yaml::Syntax;

use super::HelmVersion;
use super::context::Context;
use super::template::{
    GoData, GoMap, GoMapEntry, GoValue, Heap, ListKind, TextSource, TracedText, WrittenValue,
};

/// Helm's limits.
const MAX_INDEX: usize = 65_536;
const MAX_DEPTH: usize = 30;

/// How the values of an assignment are read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SetKind {
    /// `--set`: booleans, integers and `null` get their types.
    Typed,
    /// `--set-string`.
    String,
    /// `--set-json`.
    Json,
    /// `--set-literal`: one assignment, without escapes.
    Literal,
}

pub(super) fn apply<'a>(
    context: &Context<'a>,
    values: &'a GoMap<'a>,
    kind: SetKind,
    text: &str,
    source: TextSource,
) -> Result<(), String> {
    let mut parser = SetParser {
        heap: context.heap,
        rest: text,
        kind,
        source,
    };
    let flag = ["set", "set-string", "set-json", "set-literal"][kind as usize];
    let fail = |cause| format!("failed parsing --{flag} data: {cause}");
    if kind == SetKind::Json
        && context.release.helm_version == HelmVersion::V4
        && text.trim_start().starts_with('{')
    {
        super::values::overlay(
            values,
            parser.json().map_err(fail)?.as_map().unwrap_or(values),
        );
    }
    while !parser.rest.is_empty() && !context.heap.is_exhausted() {
        parser.key(values, 0).map_err(fail)?;
    }
    Ok(())
}

struct SetParser<'t, 'a> {
    heap: &'a Heap,
    rest: &'t str,
    kind: SetKind,
    source: TextSource,
}

impl<'a> SetParser<'_, 'a> {
    /// Reads up to one of the characters in `stops`, and returns which it was.
    fn until(&mut self, stops: &str) -> (&'a str, Option<char>) {
        let (mut letters, mut read) = (self.rest.chars(), String::new());
        let is_literal = self.kind == SetKind::Literal;
        let stop = loop {
            match letters.next() {
                Some('\\') if !is_literal => read.extend(letters.next()),
                Some(letter) if !stops.contains(letter) || is_literal && letter == ',' => {
                    read.push(letter)
                }
                stop => break stop,
            }
        };
        self.rest = letters.as_str();
        (self.heap.alloc_str(&read), stop)
    }

    fn key(&mut self, map: &GoMap<'a>, depth: usize) -> Result<(), String> {
        match self.until("=[,.") {
            ("", None) => {}
            (key, None | Some(',')) => return Err(format!("key {key:?} has no value")),
            (key, Some(sign)) => {
                let is_cut_off = sign == '.' && self.rest.is_empty();
                let value = self.after(sign, map.get(key), depth)?;
                if !is_cut_off
                    && sign == '.'
                    && value
                        .as_map()
                        .is_some_and(|inner| inner.entries().is_empty())
                {
                    return Err(format!("key map {key:?} has no value"));
                }
                // Helm's `strvals` ignores an empty key, as in `=x`.
                if !key.is_empty() && !is_cut_off {
                    map.insert(GoMapEntry {
                        key,
                        key_source: self.source,
                        value,
                    });
                }
            }
        }
        Ok(())
    }

    /// The new value of the key or index before `sign`.
    fn after(
        &mut self,
        sign: char,
        old: Option<GoValue<'a>>,
        depth: usize,
    ) -> Result<GoValue<'a>, String> {
        let conflict = "unable to parse key: it already has a value of another type";
        match sign {
            '=' => self.value(),
            _ if depth >= MAX_DEPTH => Err(format!(
                "value name nested level is greater than maximum supported nested level of {MAX_DEPTH}"
            )),
            '.' => {
                let map = old
                    .map_or(Some(self.heap.empty_map()), |old| old.as_map())
                    .ok_or(conflict)?;
                self.key(map, depth + 1)?;
                Ok(GoData::Map(map).at(self.source))
            }
            _ => {
                let mut items = old
                    .map_or(Some(&[][..]), |old| old.as_list())
                    .ok_or(conflict)?
                    .to_vec();
                let (digits, close) = self.until("]");
                let index = digits
                    .parse::<usize>()
                    .ok()
                    .filter(|index| close.is_some() && *index <= MAX_INDEX)
                    .ok_or_else(|| format!("invalid index {digits:?}"))?;
                match self.until("=[.") {
                    ("", None) => {}
                    ("", Some(sign)) => {
                        items.resize(items.len().max(index + 1), GoValue::default());
                        let old = Some(items[index]).filter(|old: &GoValue<'a>| {
                            if sign == '.' {
                                old.as_map().is_some()
                            } else {
                                !old.is_nil()
                            }
                        });
                        items[index] = self.after(sign, old, depth + 1)?;
                    }
                    (extra, _) => {
                        return Err(format!("unexpected data at end of array index: {extra:?}"));
                    }
                }
                Ok(self.heap.list(ListKind::Any, items).at(self.source))
            }
        }
    }

    fn value(&mut self) -> Result<GoValue<'a>, String> {
        if self.kind == SetKind::Json {
            return self.json();
        }
        let Some(list) = self
            .rest
            .strip_prefix('{')
            .filter(|_| self.kind != SetKind::Literal)
        else {
            let (text, _) = self.until(",");
            return Ok(self.typed(text));
        };
        self.rest = list;
        let mut items = Vec::new();
        loop {
            let (text, stop) = self.until(",}");
            items.push(self.typed(text));
            if stop.ok_or("list must terminate with '}'")? == '}' {
                self.rest = self.rest.strip_prefix(',').unwrap_or(self.rest);
                return Ok(self.heap.list(ListKind::Any, items).at(self.source));
            }
        }
    }

    fn typed(&self, text: &'a str) -> GoValue<'a> {
        let data = match (text.to_ascii_lowercase().as_str(), text.parse()) {
            _ if self.kind != SetKind::Typed => return self.heap.str(text, self.source),
            ("true", _) => GoData::Bool(true),
            ("false", _) => GoData::Bool(false),
            ("null", _) => GoData::Nil,
            // Helm's `typedVal` leaves floats and numbers with a leading zero as strings.
            (_, Ok(number)) if text == "0" || !text.starts_with('0') => GoData::Int64(number),
            _ => return self.heap.str(text, self.source),
        };
        data.at(self.source)
    }

    fn json(&mut self) -> Result<GoValue<'a>, String> {
        let mut stream =
            serde_json::Deserializer::from_str(self.rest).into_iter::<serde::de::IgnoredAny>();
        if !self.rest.trim_start().starts_with(',') {
            stream
                .next()
                .transpose()
                .map_err(|error| error.to_string())?;
        }
        let (json, rest) = self.rest.split_at(stream.byte_offset());
        self.rest = rest
            .trim_start()
            .strip_prefix(',')
            .unwrap_or(rest.trim_start());
        Ok(WrittenValue::parse(json, Syntax::Json)
            .map_err(|error| error.message)?
            .to_value(self.heap, &TracedText::new("", self.source)))
    }
}
