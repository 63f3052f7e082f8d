//! Upper and lower case, and styles of names.

use super::{Call, CallResult, Dialect, Function, function};

pub(super) const ALL: &[Function] = &[
    function("upper", "s", |c| map(c, |_, letter| upper(letter))),
    function("lower", "s", |c| map(c, |_, letter| lower(letter))),
    // Sprig calls Go's `strings.Title`, for which `_` and digits do not end a word.
    function("title", "s", |c| {
        map(c, |before, letter| {
            let starts_word = before.is_whitespace()
                || before.is_ascii() && !before.is_ascii_alphanumeric() && before != '_';
            if starts_word { upper(letter) } else { letter }
        })
    }),
    function("untitle", "s", |c| {
        map(c, |before, letter| {
            if before.is_whitespace() {
                lower(letter)
            } else {
                letter
            }
        })
    }),
    function("swapcase", "s", |c| {
        map(c, |_, letter| {
            if letter.is_uppercase() {
                lower(letter)
            } else {
                upper(letter)
            }
        })
    }),
    // Sprig's `initials` takes the first byte of each word, not the first character.
    function("initials", "s", |c| {
        c.ok_str(
            c.str(0)
                .split_whitespace()
                .filter_map(|word| word.bytes().next())
                .map(char::from)
                .collect::<String>(),
        )
    }),
    // Sprig's `camelcase` calls `xstrings.ToPascalCase`, so the first letter is uppercase.
    function("camelcase", "s", |c| c.ok_str(pascal_case(c.str(0)))),
    function("snakecase", "s", |c| {
        c.ok_str(separate_words(c.str(0), '_'))
    }),
    function("kebabcase", "s", |c| {
        c.ok_str(separate_words(c.str(0), '-'))
    }),
    function("normalize", "s", |c| {
        let name = c.str(0).to_lowercase().replace(
            |letter: char| !letter.is_ascii_alphanumeric() && letter != '.',
            "-",
        );
        c.ok_str(name[..name.len().min(253)].trim_matches(['-', '.']))
    })
    .only_in(Dialect::ArgoCd),
    function("slugify", "aa*", slugify).only_in(Dialect::ArgoCd),
];

/// Go maps one character to one character, so `ß` stays.
fn upper(letter: char) -> char {
    let mut mapped = letter.to_uppercase();
    mapped
        .next()
        .filter(|_| mapped.len() == 0)
        .unwrap_or(letter)
}

fn lower(letter: char) -> char {
    letter.to_lowercase().next().unwrap_or(letter)
}

/// Maps each character, given the one before it.
fn map<'a>(c: &Call<'_, 'a>, change: fn(char, char) -> char) -> CallResult<'a> {
    let (text, mut before) = (c.text(0), ' ');
    let changed: String = text
        .text
        .chars()
        .map(|letter| change(std::mem::replace(&mut before, letter), letter))
        .collect();
    if text.text.is_ascii() {
        c.ok_text(|out| out.push_like(&changed, &text, 0, 0))
    } else {
        c.ok_str(changed)
    }
}

fn is_connector(letter: char) -> bool {
    matches!(letter, '-' | '_') || letter.is_whitespace()
}

fn pascal_case(text: &str) -> String {
    let (mut out, mut is_in_capitals, mut has_word) = (String::new(), false, false);
    for letter in text.chars() {
        if is_connector(letter) {
            out.push(letter);
        } else if !has_word || out.ends_with(is_connector) {
            if has_word {
                out.pop();
            }
            (has_word, is_in_capitals) = (true, letter.is_uppercase());
            out.push(upper(letter));
        } else {
            is_in_capitals &= letter.is_uppercase();
            out.push(if is_in_capitals {
                lower(letter)
            } else {
                letter
            });
        }
    }
    out
}

#[derive(Clone, Copy, PartialEq)]
enum CharacterClass {
    Upper,
    Lower,
    Digit,
    /// Connectors and punctuation, next to which nothing is inserted.
    Mark,
    Other,
}

/// `HTTPServer` becomes `http_server`, `http2xx` becomes `http_2xx`, and `Bld4Floor` becomes `bld4_floor`.
fn separate_words(text: &str, connector: char) -> String {
    let class = |letter: char| match letter {
        _ if is_connector(letter)
            || letter.is_ascii_punctuation() && !"$+<=>^`|~".contains(letter) =>
        {
            CharacterClass::Mark
        }
        _ if letter.is_uppercase() => CharacterClass::Upper,
        _ if letter.is_lowercase() => CharacterClass::Lower,
        _ if letter.is_numeric() => CharacterClass::Digit,
        _ => CharacterClass::Other,
    };
    let (mut out, mut before, mut is_in_number) = (String::new(), CharacterClass::Mark, false);
    for (at, letter) in text.char_indices() {
        let (own, mut following) = (class(letter), text[at..].chars().skip(1).map(class));
        let starts_word = match (before, own) {
            (CharacterClass::Mark, _)
            | (_, CharacterClass::Mark)
            | (CharacterClass::Upper | CharacterClass::Digit, CharacterClass::Lower) => false,
            (CharacterClass::Upper, CharacterClass::Upper) => {
                following.next() == Some(CharacterClass::Lower)
            }
            _ if before == own => false,
            (_, CharacterClass::Digit) => {
                !is_in_number
                    && following.find(|next| *next != CharacterClass::Digit)
                        == Some(CharacterClass::Lower)
            }
            _ => true,
        };
        out.extend(starts_word.then_some(connector));
        out.push(if is_connector(letter) {
            connector
        } else {
            lower(letter)
        });
        is_in_number = own == CharacterClass::Digit || is_in_number && own == CharacterClass::Lower;
        before = own;
    }
    out
}

/// `slugify [LENGTH [KEEP_WORDS]] TEXT`
fn slugify<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let length = c.args[0].as_int().unwrap_or(50).max(1) as usize;
    let keeps_words = c
        .args
        .get(1)
        .and_then(super::GoValue::as_bool)
        .unwrap_or(true);
    let text = c.str(c.args.len() - 1).to_lowercase();
    let words: Vec<_> = text
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let slug = words.join("-");
    let end = slug.get(..=length).map_or(slug.len(), |start| {
        start.rfind('-').filter(|_| keeps_words).unwrap_or(length)
    });
    c.ok_str(slug[..end].trim_end_matches('-'))
}
