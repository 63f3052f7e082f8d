//! Regular expressions and version constraints.

use std::rc::Rc;

use seaworthy_base::budget::BYTES_PER_STEP;
use seaworthy_base::value::pattern::{self, Regex, Size};
use seaworthy_base::value::{Constraint, SemVer};

use super::methods::version_object;
use super::{Call, CallResult, Function, ListKind, function};

pub(super) const ALL: &[Function] = &[
    // Sprig's `regexMatch` ignores the error of an invalid pattern and returns false.
    function("regexMatch", "ss", |c| {
        c.ok_bool(compiled(c).is_ok_and(|regex| regex.is_match(c.str(1))))
    }),
    function("mustRegexMatch", "ss", |c| {
        c.ok_bool(compiled(c)?.is_match(c.str(1)))
    }),
    function("regexFind mustRegexFind", "ss", |c| {
        Ok(c.part(
            1,
            compiled(c)?
                .find(c.str(1))
                .map_or("", |found| found.as_str()),
        ))
    }),
    function("regexFindAll mustRegexFindAll", "ssi", |c| {
        let regex = compiled(c)?;
        // In Go's `FindAllString`, a negative count means all matches. The cast makes it a very large limit.
        let mut found = regex
            .find_iter(c.str(1))
            .take(c.int(2) as usize)
            .take_while(|_| pay_for_match(c))
            .peekable();
        let kind = if found.peek().is_some() {
            ListKind::Strings
        } else {
            ListKind::Nil
        };
        c.ok_list(kind, found.map(|found| c.part(1, found.as_str())))
    }),
    function("regexReplaceAll mustRegexReplaceAll", "sss", |c| {
        replace(c, c.str(2).contains('$'))
    }),
    function(
        "regexReplaceAllLiteral mustRegexReplaceAllLiteral",
        "sss",
        |c| replace(c, false),
    ),
    function("regexSplit mustRegexSplit", "ssi", split),
    function("regexQuoteMeta", "s", |c| {
        c.ok_text(|out| {
            out.push_escaped(&c.text(0), |letter| {
                r"\.+*?()|[]{}^$"
                    .contains(letter)
                    .then(|| format!("\\{letter}"))
            })
        })
    }),
    function("semver", "s", |c| {
        version_object(c, &version(c.str(0))?, c.args[0])
    }),
    function("semverCompare", "ss", |c| {
        c.heap.spend(c.str(0).len());
        let constraint = Constraint::parse(c.str(0))
            .ok_or_else(|| format!("improper constraint: {:?}", c.str(0)))?;
        c.ok_bool(constraint.matches(&version(c.str(1))?))
    }),
];

pub(super) fn version(text: &str) -> Result<SemVer, String> {
    SemVer::parse(text).ok_or_else(|| "invalid semantic version".to_owned())
}

/// The first argument as a regular expression, for searching the second.
fn compiled(c: &Call<'_, '_>) -> Result<Rc<Regex>, String> {
    let (text, mut known) = (c.str(0), c.effects.regexes.borrow_mut());
    let spend = |steps| c.heap.spend(steps).then_some(()).ok_or_else(String::new);
    if !known.contains_key(text) {
        spend(50 * text.len())?;
        let size = Size::of(text);
        spend(size.compiling().steps + size.compiling().bytes / BYTES_PER_STEP)?;
        known.insert(
            text.to_owned(),
            (size, pattern::compile_go(text).map(Rc::new)),
        );
    }
    let (size, regex) = &known[text];
    spend(size.capturing(c.str(1).len()))?;
    regex.clone()
}

/// In the worst case, each search reads the rest of the text.
fn pay_for_match(c: &Call<'_, '_>) -> bool {
    c.heap.spend(4 + c.str(1).len() / 1024)
}

fn replace<'a>(c: &Call<'_, 'a>, expands: bool) -> CallResult<'a> {
    let (regex, text, mut from) = (compiled(c)?, c.text(1), 0);
    let references = c.str(2).matches('$').count();
    c.ok_text(|out| {
        for groups in regex
            .captures_iter(text.text)
            .take_while(|_| pay_for_match(c))
        {
            let range = groups.get_match().range();
            out.push_range(&text, from..range.start);
            from = range.end;
            if !expands {
                out.push(&c.text(2));
            } else if c
                .heap
                .spend(c.str(2).len() + references.saturating_mul(range.len()))
            {
                let mut expanded = String::new();
                groups.expand(c.str(2), &mut expanded);
                out.push_from(&expanded, text.source_of(range));
            }
        }
        out.push_range(&text, from..text.text.len());
    })
}

fn split<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let (regex, text, most) = (compiled(c)?, c.str(1), c.int(2) as usize);
    if most == 0 {
        return c.ok_list(ListKind::Nil, []);
    }
    // Go does not split at an empty match at either end.
    let separators = regex
        .find_iter(text)
        .take_while(|_| pay_for_match(c))
        .filter(|found| found.end() > 0 && found.start() < text.len());
    let mut from = 0;
    let mut parts: Vec<_> = separators
        .take(most - 1)
        .map(|found| &text[std::mem::replace(&mut from, found.end())..found.start()])
        .collect();
    parts.push(&text[from..]);
    c.ok_list(
        ListKind::Strings,
        parts.into_iter().map(|part| c.part(1, part)),
    )
}
