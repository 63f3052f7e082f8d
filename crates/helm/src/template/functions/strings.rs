//! Printing, cutting and joining strings. Lengths count bytes, as in Go.

use super::text::{from_bytes, to_bytes};
use super::{
    Call, CallResult, Function, GoMapEntry, GoValue, ListKind, MapKind, SourceRole, TextBuilder,
    TracedText, format, function,
};

pub(super) const ALL: &[Function] = &[
    function("hello", "", |c| c.ok_str("Hello!")),
    function("print", "d*", |c| c.ok_text(|out| print(c, out, false))),
    function("println", "d*", |c| c.ok_text(|out| print(c, out, true))),
    function("printf", "sd*", |c| {
        c.ok_text(|out| *out = format::printf(c.heap, &c.text(0), &c.args[1..]))
    }),
    function("toString", "a", |c| Ok(to_string(c, c.args[0]))),
    function("toStrings", "d", |c| {
        c.ok_list(ListKind::Strings, to_strings(c, c.args[0]))
    }),
    function("cat", "a*", |c| spaced(c, |out, text| out.push(text))),
    function("quote", "a*", |c| {
        spaced(c, |out, text| out.push_quoted("\"", text, format::escape))
    }),
    function("squote", "a*", |c| {
        spaced(c, |out, text| out.push_quoted("'", text, |_| None))
    }),
    function("indent", "is", |c| indent(c, false)),
    function("nindent", "is", |c| indent(c, true)),
    function("trim", "s", |c| Ok(c.part(0, c.str(0).trim()))),
    function("trimAll trimall", "ss", |c| {
        let cut: std::collections::BTreeSet<_> = c.str(0).chars().collect();
        Ok(c.part(1, c.str(1).trim_matches(|letter| cut.contains(&letter))))
    }),
    function("trimPrefix", "ss", |c| {
        Ok(c.str(1)
            .strip_prefix(c.str(0))
            .map_or(c.args[1], |rest| c.part(1, rest)))
    }),
    function("trimSuffix", "ss", |c| {
        Ok(c.str(1)
            .strip_suffix(c.str(0))
            .map_or(c.args[1], |rest| c.part(1, rest)))
    }),
    function("contains", "ss", |c| c.ok_bool(c.str(1).contains(c.str(0)))),
    function("hasPrefix", "ss", |c| {
        c.ok_bool(c.str(1).starts_with(c.str(0)))
    }),
    function("hasSuffix", "ss", |c| {
        c.ok_bool(c.str(1).ends_with(c.str(0)))
    }),
    function("trunc", "is", |c| {
        match (c.int(0), to_bytes(c.str(1)).len() as i64) {
            (count @ 0.., length) => cut(c, 1, 0, count.min(length)),
            (count, length) => cut(c, 1, (length + count).max(0), length),
        }
    }),
    function("substr", "iis", |c| {
        match (c.int(0), c.int(1), to_bytes(c.str(2)).len() as i64) {
            (..0, end, _) => cut(c, 2, 0, end),
            (start, end, length) => {
                cut(c, 2, start, if end < 0 { length } else { end.min(length) })
            }
        }
    }),
    function("repeat", "is", |c| {
        c.ok_str(c.str(1).repeat(c.size(0, c.str(1).len())?))
    }),
    function("replace", "sss", replace),
    function("nospace", "s", |c| {
        // Sprig reads the bytes as Latin-1 once it finds a space.
        let bytes = c.str(0).bytes().map(char::from);
        if !bytes.clone().any(char::is_whitespace) {
            return Ok(c.args[0]);
        }
        c.ok_str(
            bytes
                .filter(|letter| !letter.is_whitespace())
                .collect::<String>(),
        )
    }),
    function("plural", "ssi", |c| Ok(c.args[usize::from(c.int(2) != 1)])),
    function("abbrev", "is", |c| {
        c.ok_str(abbreviate(c.str(1).as_bytes(), 0, c.int(0)))
    }),
    function("abbrevboth", "iis", |c| {
        c.ok_str(abbreviate(c.str(2).as_bytes(), c.int(0), c.int(1)))
    }),
    function("wrap", "is", |c| {
        c.ok_text(|out| wrap(out, &c.text(1), c.int(0), "\n", false))
    }),
    function("wrapWith", "iss", |c| {
        c.ok_text(|out| wrap(out, &c.text(2), c.int(0), c.str(1), true))
    }),
    function("splitList", "ss", |c| {
        c.ok_list(ListKind::Strings, split(c, 1, -1))
    }),
    function("split", "ss", |c| numbered(c, split(c, 1, -1))),
    function("splitn", "sis", |c| numbered(c, split(c, 2, c.int(1)))),
    function("join", "sd", |c| {
        c.ok_text(|out| {
            for (index, item) in to_strings(c, c.args[1]).iter().enumerate() {
                if index > 0 {
                    out.push(&c.text(0));
                }
                out.push(&item.as_text().unwrap_or_default());
            }
        })
    }),
    function("sortAlpha", "d", |c| {
        let mut items = if c.args[0].is_nil() {
            vec![to_string(c, c.args[0])]
        } else {
            to_strings(c, c.args[0])
        };
        items.sort_by_key(GoValue::as_str);
        c.ok_list(ListKind::Strings, items)
    }),
];

pub(super) fn print(c: &Call<'_, '_>, out: &mut TextBuilder, is_line: bool) {
    for (index, value) in c.args.iter().enumerate() {
        // Go's `fmt.Sprint` adds a space only between two operands that are not strings.
        if index > 0 && (is_line || value.as_str().or(c.args[index - 1].as_str()).is_none()) {
            out.push_str(" ");
        }
        out.push(&format::display(c.heap, *value));
    }
    out.push_str(if is_line { "\n" } else { "" });
}

fn to_string<'a>(c: &Call<'_, 'a>, value: GoValue<'a>) -> GoValue<'a> {
    let text = c.to_text(value);
    c.heap.slice(&text, 0..text.text.len())
}

fn to_strings<'a>(c: &Call<'_, 'a>, value: GoValue<'a>) -> Vec<GoValue<'a>> {
    let items = value.as_list().unwrap_or(std::slice::from_ref(&value));
    items
        .iter()
        .filter(|item| !item.is_nil())
        .map(|item| to_string(c, *item))
        .collect()
}

/// Writes the arguments that are not nil, with spaces between them.
fn spaced<'a>(c: &Call<'_, 'a>, write: fn(&mut TextBuilder, &TracedText<'_>)) -> CallResult<'a> {
    c.ok_text(|out| {
        for (index, value) in c.args.iter().filter(|value| !value.is_nil()).enumerate() {
            out.push_str(if index > 0 { " " } else { "" });
            write(out, &c.to_text(*value));
        }
    })
}

fn indent<'a>(c: &Call<'_, 'a>, starts_line: bool) -> CallResult<'a> {
    let (text, padding) = (c.text(1), format!("\n{}", " ".repeat(c.size(0, 1)?)));
    c.ok_text(|out| {
        for (index, line) in text.text.split('\n').enumerate() {
            out.push_from(
                &padding[usize::from(index == 0 && !starts_line)..],
                c.site.with_role(c.site.role.min(SourceRole::Indent)),
            );
            out.push_range(&text, text.range_of(line));
        }
    })
}

fn cut<'a>(c: &Call<'_, 'a>, index: usize, start: i64, end: i64) -> CallResult<'a> {
    let (text, range) = (c.str(index), start as usize..end as usize);
    let bytes = to_bytes(text);
    match (text.get(range.clone()), bytes.get(range)) {
        (Some(part), _) if bytes.len() == text.len() => Ok(c.part(index, part)),
        (_, Some(part)) => c.ok_str(from_bytes(part)),
        _ => Err(format!(
            "runtime error: slice bounds out of range [{start}:{end}]"
        )),
    }
}

fn replace<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let (text, mut from) = (c.text(2), 0);
    c.ok_text(|out| {
        for (at, old) in text.text.match_indices(c.str(0)) {
            out.push_range(&text, from..at);
            out.push(&c.text(1));
            from = at + old.len();
        }
        out.push_range(&text, from..text.text.len());
    })
}

/// Go's `strings.SplitN` of an argument at the first argument.
fn split<'a>(c: &Call<'_, 'a>, index: usize, most: i64) -> Vec<GoValue<'a>> {
    let (separator, most) = (c.str(0), usize::try_from(most).unwrap_or(usize::MAX));
    // Rust also splits before the first and after the last character at an empty separator.
    let parts = c.str(index).splitn(
        most.saturating_add(usize::from(separator.is_empty())),
        separator,
    );
    let parts = parts.filter(|part| !separator.is_empty() || !part.is_empty());
    parts
        .take_while(|_| c.heap.spend(16))
        .map(|part| c.part(index, part))
        .collect()
}

fn numbered<'a>(c: &Call<'_, 'a>, parts: Vec<GoValue<'a>>) -> CallResult<'a> {
    let entries = parts
        .into_iter()
        .enumerate()
        .map(|(index, part)| GoMapEntry::new(c.heap.alloc_str(&format!("_{index}")), part));
    c.ok_map(MapKind::Strings, entries)
}

fn abbreviate(text: &[u8], offset: i64, width: i64) -> String {
    // Sprig returns the text unchanged if the width is too small. The other limits are those of `goutils.AbbreviateFull`.
    if width < 4 || offset > 0 && width < 7 || text.len() as i64 <= width {
        return from_bytes(text);
    }
    let kept = width as usize - 3;
    match (offset.max(0) as usize).min(text.len() - kept) {
        ..=4 => format!("{}...", from_bytes(&text[..kept])),
        offset if offset + kept < text.len() => {
            format!("...{}", abbreviate(&text[offset..], 0, width - 3))
        }
        offset => format!("...{}", from_bytes(&text[offset..])),
    }
}

fn wrap(
    out: &mut TextBuilder,
    text: &TracedText<'_>,
    width: i64,
    separator: &str,
    cuts_words: bool,
) {
    let (mut rest, width) = (text.text.as_bytes(), width.max(1) as usize);
    let is_space = |byte: &u8| *byte == b' ';
    while rest.len() > width {
        if rest[0] == b' ' {
            rest = &rest[1..];
            continue;
        }
        let (end, skip) = match rest[..=width].iter().rposition(is_space) {
            Some(space) => (space, 1),
            None if cuts_words => (width, 0),
            None => match rest.iter().position(is_space) {
                Some(space) => (space, 1),
                None => break,
            },
        };
        out.push_from(&from_bytes(&rest[..end]), text.source);
        out.push_from(
            if separator.is_empty() {
                "\n"
            } else {
                separator
            },
            text.source,
        );
        rest = &rest[end + skip..];
    }
    out.push_from(&from_bytes(rest), text.source);
}
