//! Lists and dictionaries. `set`, `unset` and `merge` change their first argument.

use super::numbers::to_int;
use super::text::to_bytes;
use super::{
    Call, CallResult, Function, GoData, GoMap, GoMapEntry, GoValue, Heap, ListKind, MapKind,
    SourceRole, function,
};

pub(super) const ALL: &[Function] = &[
    function("len", "a", |c| {
        let length = match (c.args[0].data, c.args[0].as_map()) {
            (GoData::Str(text) | GoData::Bytes(text), _) => to_bytes(text.text).len(),
            (GoData::List(list), _) => list.items.len(),
            (_, Some(map)) => map.entries().len(),
            (GoData::Nil, _) => return Err("len of nil pointer".to_owned()),
            _ => return Err(format!("len of type {}", c.args[0].type_name())),
        };
        c.ok(GoData::Int(length as i64))
    }),
    function("index", "aa*", |c| {
        c.args[1..]
            .iter()
            .try_fold(c.args[0], |value, key| index(c, value, *key))
    }),
    function("list tuple", "a*", |c| list(c, c.args)),
    function("append push mustAppend mustPush", "aa", |c| {
        list(c, c.items(0)?.iter().chain(&c.args[1..]))
    }),
    function("prepend mustPrepend", "aa", |c| {
        list(c, c.args[1..].iter().chain(c.items(0)?))
    }),
    function("first mustFirst", "a", |c| {
        Ok(c.items(0)?.first().copied().unwrap_or_default())
    }),
    function("last mustLast", "a", |c| {
        Ok(c.items(0)?.last().copied().unwrap_or_default())
    }),
    function("rest mustRest", "a", |c| {
        c.items(0)?
            .split_first()
            .map_or_else(|| c.ok_list(ListKind::Nil, []), |(_, rest)| list(c, rest))
    }),
    function("initial mustInitial", "a", |c| {
        c.items(0)?
            .split_last()
            .map_or_else(|| c.ok_list(ListKind::Nil, []), |(_, rest)| list(c, rest))
    }),
    function("reverse mustReverse", "a", |c| {
        list(c, c.items(0)?.iter().rev())
    }),
    function("compact mustCompact", "a", |c| {
        list(
            c,
            c.items(0)?
                .iter()
                .filter(|item| c.heap.spend(1) && item.is_true()),
        )
    }),
    function("uniq mustUniq", "d", |c| {
        let mut kept = Vec::new();
        for item in c.items(0)? {
            if !contains(c, &kept, item) {
                kept.push(*item);
            }
        }
        list(c, &kept)
    }),
    function("without mustWithout", "da*", |c| {
        list(
            c,
            c.items(0)?
                .iter()
                .filter(|item| !contains(c, &c.args[1..], item)),
        )
    }),
    function("has mustHas", "da", |c| {
        c.ok_bool(!c.args[1].is_nil() && contains(c, c.items(1)?, &c.args[0]))
    }),
    // Sprig's `slice` replaces Go's built-in function, so it does not accept strings.
    function("slice mustSlice", "aa*", slice),
    function("concat", "a*", |c| {
        let lists = (0..c.args.len())
            .map(|index| c.items(index))
            .collect::<Result<Vec<_>, _>>()?;
        // Sprig appends to a nil slice, so the result is `null` in JSON if all lists are empty.
        let kind = if c.args.iter().any(GoValue::is_true) {
            ListKind::Any
        } else {
            ListKind::Nil
        };
        c.ok_list(kind, lists.into_iter().flatten().copied())
    }),
    function("chunk mustChunk", "ia", |c| {
        let size = usize::try_from(c.int(0))
            .ok()
            .filter(|size| *size > 0)
            .ok_or("the size must be positive")?;
        c.ok_list(
            ListKind::Any,
            c.items(1)?.chunks(size).flat_map(|chunk| list(c, chunk)),
        )
    }),
    // Sprig gives a last key without a value the empty string.
    function("dict", "a*", |c| {
        let pairs = c.args.chunks(2);
        c.ok_map(
            MapKind::Any,
            pairs.map(|pair| {
                entry(
                    c,
                    pair[0],
                    pair.get(1).copied().unwrap_or_else(|| c.heap.string("")),
                )
            }),
        )
    }),
    // Sprig's `get` returns the empty string for a missing key, not nil.
    function("get", "ms", |c| {
        Ok(c.map(0)
            .get(c.str(1))
            .unwrap_or_else(|| c.heap.str("", c.site)))
    }),
    function("set", "msa", |c| {
        if c.map(0).kind.get() == MapKind::Nil {
            return Err("assignment to entry in nil map".to_owned());
        }
        c.map(0).insert(entry(c, c.args[1], c.args[2]));
        Ok(c.args[0])
    }),
    function("unset", "ms", |c| {
        c.map(0).remove(c.str(1));
        Ok(c.args[0])
    }),
    function("hasKey", "ms", |c| {
        c.ok_bool(c.map(0).get(c.str(1)).is_some())
    }),
    function("pluck", "sm*", |c| {
        c.ok_list(
            ListKind::Any,
            (1..c.args.len()).filter_map(|index| c.map(index).get(c.str(0))),
        )
    }),
    function("keys", "m*", |c| {
        let entries = (0..c.args.len()).flat_map(|index| c.map(index).snapshot());
        c.ok_list(
            ListKind::Strings,
            entries.map(|entry| c.heap.str(entry.key, entry.key_source)),
        )
    }),
    function("values", "m", |c| {
        c.ok_list(
            ListKind::Any,
            c.map(0).entries().iter().map(|entry| entry.value),
        )
    }),
    function("pick", "ms*", |c| {
        c.ok_map(
            MapKind::Any,
            (1..c.args.len()).filter_map(|index| c.map(0).entry(c.str(index))),
        )
    }),
    function("omit", "ms*", |c| {
        let copy = c.heap.map(MapKind::Any, c.map(0).snapshot());
        (1..c.args.len()).for_each(|index| copy.remove(c.str(index)));
        c.ok(GoData::Map(copy))
    }),
    function("dig", "a*", dig),
    function("merge mustMerge", "mm*", |c| merge_all(c, false)),
    function("mergeOverwrite mustMergeOverwrite", "mm*", |c| {
        merge_all(c, true)
    }),
    function("deepCopy mustDeepCopy", "d", |c| match c.args[0] {
        value if value.is_nil() => {
            Err("reflect: call of reflect.Value.Type on zero Value".to_owned())
        }
        value => Ok(c.heap.deep_copy(value)),
    }),
];

fn list<'i, 'a: 'i>(
    c: &Call<'_, 'a>,
    items: impl IntoIterator<Item = &'i GoValue<'a>>,
) -> CallResult<'a> {
    c.ok_list(ListKind::Any, items.into_iter().copied())
}

fn contains<'a>(c: &Call<'_, 'a>, items: &[GoValue<'a>], wanted: &GoValue<'a>) -> bool {
    items
        .iter()
        .take_while(|_| c.heap.spend_walk(*wanted, 0))
        .any(|item| wanted.equals(item))
}

fn entry<'a>(c: &Call<'_, 'a>, key: GoValue<'a>, value: GoValue<'a>) -> GoMapEntry<'a> {
    let key = c.to_text(key);
    GoMapEntry {
        key: key.text,
        key_source: key.source,
        value,
    }
}

fn index<'a>(c: &Call<'_, 'a>, value: GoValue<'a>, key: GoValue<'a>) -> CallResult<'a> {
    if value.is_unknown() {
        return Ok(value);
    }
    if let Some(map) = value.as_map() {
        let key = key
            .as_str()
            .ok_or_else(|| format!("value has type {}; should be string", key.type_name()))?;
        return Ok(map.get(key).unwrap_or_else(|| {
            if map.is_incomplete.get() {
                c.heap.str("", c.site.with_role(SourceRole::Gap))
            } else {
                map.zero()
            }
        }));
    }
    let position = key
        .as_int()
        .ok_or_else(|| format!("cannot index slice/array with type {}", key.type_name()));
    let found = match value.data {
        GoData::List(list) => list.items.get(position? as usize).copied(),
        GoData::Str(text) | GoData::Bytes(text) => to_bytes(text.text)
            .get(position? as usize)
            .map(|byte| GoData::Int((*byte).into()).into()),
        GoData::Nil => return Err("index of untyped nil".to_owned()),
        _ => return Err(format!("can't index item of type {}", value.type_name())),
    };
    found.ok_or_else(|| format!("index out of range: {}", to_int(key)))
}

fn slice<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let items = c.items(0)?;
    let bound = |index: usize, default| {
        c.args
            .get(index)
            .map_or(default, |bound| to_int(*bound) as usize)
    };
    match c.args[0].data {
        GoData::List(list) if !items.is_empty() => {
            let part = items
                .get(bound(1, 0)..bound(2, items.len()))
                .ok_or("reflect.Value.Slice: slice index out of bounds")?;
            c.ok_list(list.kind, part.iter().copied())
        }
        // Sprig returns nil for an empty list, without checking the bounds.
        _ => Ok(GoValue::default()),
    }
}

fn dig<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let (keys, default, mut value) = match c.args {
        [keys @ .., default, value] if !keys.is_empty() => (keys, *default, *value),
        _ => return Err("dig needs at least three arguments".to_owned()),
    };
    let mismatch = |value: &GoValue<'_>, wanted| {
        format!(
            "interface conversion: interface {{}} is {}, not {wanted}",
            value.type_name()
        )
    };
    for key in keys {
        // Sprig asserts the exact type `map[string]interface{}`, so `dig` fails on `.Values` itself.
        let map = value
            .as_map()
            .filter(|map| map.kind.get() == MapKind::Any)
            .ok_or_else(|| mismatch(&value, "map[string]interface {}"))?;
        match map.get(key.as_str().ok_or_else(|| mismatch(key, "string"))?) {
            Some(found) => value = found,
            None => return Ok(default),
        }
    }
    Ok(value)
}

fn merge_all<'a>(c: &Call<'_, 'a>, overwrites: bool) -> CallResult<'a> {
    if c.map(0).kind.get() == MapKind::Nil {
        c.map(0).kind.set(MapKind::Any);
    }
    (1..c.args.len()).for_each(|index| merge(c.heap, c.map(0), c.map(index), overwrites, 0));
    Ok(c.args
        .iter()
        .find(|arg| arg.is_unknown())
        .map_or(c.args[0], |unknown| c.args[0].data.at(unknown.source)))
}

/// Merges as `dario.cat/mergo` does: an empty value in the target counts as absent.
fn merge<'a>(heap: &Heap, target: &GoMap<'a>, from: &GoMap<'a>, overwrites: bool, depth: usize) {
    if std::ptr::eq(target, from) || !heap.descend(depth) {
        return;
    }
    for entry in from.snapshot() {
        let old = target.get(entry.key).unwrap_or_default();
        let maps = old.as_map().zip(entry.value.as_map());
        if let Some((old, new)) = maps {
            merge(heap, old, new, overwrites, depth + 1);
        }
        let replaces = match entry.value.data {
            GoData::Nil => overwrites,
            _ if !old.is_true() => true,
            GoData::List(_) => overwrites,
            _ => overwrites && maps.is_none() && old.as_list().is_none(),
        };
        if replaces {
            target.insert(entry);
        }
    }
}
