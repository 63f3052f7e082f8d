//! The tokens inside an action, and Go's literals.

use seaworthy_base::span::Span;

use super::parse::SyntaxError;
use super::text::from_bytes;

pub(super) const SPACES: [char; 4] = [' ', '\t', '\r', '\n'];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TokenKind {
    /// `}}` or `-}}`.
    Close,
    Word,
    Field,
    Dot,
    Variable,
    Number,
    Str,
    Char,
    Declare,
    Sign(u8),
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Token {
    pub kind: TokenKind,
    pub span: Span,
    pub follows_space: bool,
}

/// The first token at or after `from`.
pub(super) fn token(text: &str, from: usize) -> Result<Token, SyntaxError> {
    let rest = text[from..].trim_start_matches(SPACES);
    let start = text.len() - rest.len();
    let fail = |message: &str| {
        SyntaxError::new(
            Span::new(start, start + rest.chars().next().map_or(0, char::len_utf8)),
            message,
        )
    };
    let name = |skip: usize| {
        // Bytes are faster than characters, and most names are ASCII.
        let ascii = rest[skip..]
            .bytes()
            .take_while(u8::is_ascii_alphanumeric)
            .count();
        let after =
            rest[skip + ascii..].trim_start_matches(|c: char| c.is_alphanumeric() || c == '_');
        match after.chars().next() {
            Some(c)
                if !matches!(
                    c,
                    ' ' | '\t' | '\r' | '\n' | '.' | ',' | '|' | ':' | '(' | ')'
                ) && !after.starts_with("}}") =>
            {
                let at = text.len() - after.len();
                Err(SyntaxError::new(
                    Span::new(at, at + c.len_utf8()),
                    format!("bad character U+{:04X} {c:?}", u32::from(c)),
                ))
            }
            _ => Ok(rest.len() - after.len()),
        }
    };
    let (kind, length) = match rest.as_bytes() {
        [] => return Err(fail("unclosed action")),
        [b'}', b'}', ..] => (TokenKind::Close, 2),
        // In Go, `-}}` is a trim marker only after white space.
        [b'-', b'}', b'}', ..] if start > from => (TokenKind::Close, 3),
        [b':', b'=', ..] => (TokenKind::Declare, 2),
        [b':', ..] => return Err(fail("expected :=")),
        [b'"', ..] => (
            TokenKind::Str,
            quoted_length(rest).ok_or_else(|| fail("unterminated quoted string"))?,
        ),
        [b'\'', ..] => (
            TokenKind::Char,
            quoted_length(rest).ok_or_else(|| fail("unterminated character constant"))?,
        ),
        [b'`', ..] => (
            TokenKind::Str,
            2 + rest[1..]
                .find('`')
                .ok_or_else(|| fail("unterminated raw quoted string"))?,
        ),
        [b'$', ..] => (TokenKind::Variable, name(1)?),
        [b'.', b'0'..=b'9', ..] | [b'+' | b'-' | b'0'..=b'9', ..] => {
            (TokenKind::Number, number_length(rest.as_bytes()))
        }
        [b'.', ..] => match name(1)? {
            1 => (TokenKind::Dot, 1),
            length => (TokenKind::Field, length),
        },
        [sign, ..] if sign.is_ascii_punctuation() && *sign != b'_' => (TokenKind::Sign(*sign), 1),
        _ => (TokenKind::Word, name(0)?),
    };
    Ok(Token {
        kind,
        span: Span::new(start, start + length),
        follows_space: start > from,
    })
}

fn quoted_length(text: &str) -> Option<usize> {
    let (bytes, mut at) = (text.as_bytes(), 1);
    loop {
        match *bytes.get(at)? {
            b'\n' => return None,
            b'\\' => at += 2,
            byte if byte == bytes[0] => return Some(at + 1),
            _ => at += 1,
        }
    }
}

fn number_length(bytes: &[u8]) -> usize {
    let continues = |pair: &&[u8]| {
        pair[1].is_ascii_alphanumeric()
            || matches!(
                pair,
                [_, b'.' | b'_'] | [b'e' | b'E' | b'p' | b'P', b'+' | b'-']
            )
    };
    1 + bytes.windows(2).take_while(continues).count()
}

/// Go's `strconv.ParseInt` with base 0.
pub(super) fn integer(text: &str) -> Option<i64> {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    if digits.starts_with('_') || digits.ends_with('_') || digits.contains(['-', '+']) {
        return None;
    }
    let (radix, skip) = match digits.as_bytes() {
        [b'0', b'x' | b'X', ..] => (16, 2),
        [b'0', b'o' | b'O', ..] => (8, 2),
        [b'0', b'b' | b'B', ..] => (2, 2),
        [b'0', _, ..] => (8, 1),
        _ => (10, 0),
    };
    let value = i128::from_str_radix(&digits[skip..].replace('_', ""), radix).ok()?;
    i64::try_from(if text.starts_with('-') { -value } else { value }).ok()
}

/// A float literal: `1.5`, `1e3` or `0x1p10`.
pub(super) fn float(text: &str) -> Option<f64> {
    let value = match text.split_once(['p', 'P']) {
        Some((digits, exponent)) => {
            let fraction = digits
                .split_once('.')
                .map_or(0, |(_, fraction)| fraction.len());
            integer(&digits.replace('.', ""))? as f64
                * (exponent.parse::<f64>().ok()? - 4.0 * fraction as f64).exp2()
        }
        None if text.contains(['.', 'e', 'E']) => text.replace('_', "").parse::<f64>().ok()?,
        None => return None,
    };
    value.is_finite().then_some(value)
}

/// Go's `strconv.Unquote`, for a literal with both of its quotes.
pub(super) fn unquote(literal: &str) -> Option<String> {
    let mut rest = &literal[1..literal.len() - 1];
    if literal.starts_with('`') {
        return Some(rest.replace('\r', ""));
    }
    let mut bytes = Vec::new();
    while let Some((before, after)) = rest.split_once('\\') {
        bytes.extend(before.bytes());
        let letter = after.bytes().next()?;
        let (digits, radix) =
            match letter {
                b'x' => (1..3, 16),
                b'u' => (1..5, 16),
                b'U' => (1..9, 16),
                b'0'..=b'7' => (0..3, 8),
                _ => {
                    let known = b"abtnvfr"
                        .iter()
                        .position(|known| *known == letter)
                        .map(|index| 7 + index as u8);
                    bytes.push(known.or(
                        (letter == b'\\' || letter == literal.as_bytes()[0]).then_some(letter),
                    )?);
                    rest = &after[1..];
                    continue;
                }
            };
        rest = after.get(digits.end..)?;
        let code = u32::from_str_radix(&after[digits], radix).ok()?;
        match letter {
            b'u' | b'U' => bytes.extend(char::from_u32(code)?.encode_utf8(&mut [0; 4]).bytes()),
            _ => bytes.push(u8::try_from(code).ok()?),
        }
    }
    bytes.extend(rest.bytes());
    Some(from_bytes(&bytes))
}
