//! YAML, JSON, Base64, hashes and escapes.

use std::sync::LazyLock;

use data_encoding::{BASE32, BASE64, Encoding, HEXLOWER};
use seaworthy_yaml::Syntax;
use sha2::Digest;

use super::json::{self, JsonStyle};
use super::text::{from_bytes, to_bytes};
use super::{
    Call, CallResult, Dialect, Function, GoData, GoMapEntry, GoValue, ListKind, MapKind,
    SourceRole, TextBuilder, format, function,
};
use crate::template::yaml::to_yaml;
use crate::template::{WrittenContent, WrittenValue};

pub(super) const ALL: &[Function] = &[
    function("toYaml", "d", |c| {
        Ok(c.heap.text(&to_yaml(c.heap, c.args[0], false)))
    }),
    function("mustToYaml", "d", |c| {
        Ok(c.heap.text(&to_yaml(c.heap, c.args[0], false)))
    })
    .only_in(Dialect::Helm4),
    function("toYamlPretty", "d", |c| {
        Ok(c.heap.text(&to_yaml(c.heap, c.args[0], true)))
    }),
    function("toJson mustToJson", "d", |c| to_json(c, JsonStyle::Compact)),
    function("toRawJson mustToRawJson", "d", |c| {
        to_json(c, JsonStyle::Raw)
    }),
    function("toPrettyJson mustToPrettyJson", "d", |c| {
        to_json(c, JsonStyle::Pretty)
    }),
    function("fromYaml", "s", |c| decode_map(c, Syntax::Yaml)),
    function("fromJson", "s", |c| decode_map(c, Syntax::Json)),
    function("fromYamlArray", "s", |c| decode_list(c, Syntax::Yaml)),
    function("fromJsonArray", "s", |c| decode_list(c, Syntax::Json)),
    function("mustFromJson", "s", |c| {
        Ok(decode(c, Syntax::Json)?.to_value(c.heap, &c.text(0)))
    }),
    function("b64enc", "s", encode_base64),
    function("b32enc", "s", |c| {
        c.ok_str(BASE32.encode(&to_bytes(c.str(0))))
    }),
    // Sprig's `b64dec` and `b32dec` return the error message as their result.
    function("b64dec", "s", |c| {
        c.ok_str(decode_base64(c.str(0)).unwrap_or_else(|error| error))
    }),
    function("b32dec", "s", |c| {
        c.ok_str(decode_digits(&lenient(&BASE32), c.str(0)).unwrap_or_else(|error| error))
    }),
    function("sha1sum", "s", hash::<sha1::Sha1>),
    function("sha256sum", "s", hash::<sha2::Sha256>),
    function("sha512sum", "s", hash::<sha2::Sha512>),
    function("adler32sum", "s", |c| {
        let (low, high) = to_bytes(c.str(0)).iter().fold((1, 0), |(low, high), byte| {
            let low = (low + u32::from(*byte)) % 65521;
            (low, (high + low) % 65521)
        });
        c.ok_str((high << 16 | low).to_string())
    }),
    function("html", "d*", |c| {
        escape(c, |letter| match letter {
            '"' | '\'' => Some(format!("&#{};", u32::from(letter))),
            '&' => Some("&amp;".to_owned()),
            '<' => Some("&lt;".to_owned()),
            '>' => Some("&gt;".to_owned()),
            _ => None,
        })
    }),
    function("js", "d*", |c| {
        escape(c, |letter| match letter {
            '\\' | '\'' | '"' => Some(format!("\\{letter}")),
            _ => ("<>&=".contains(letter) || !format::is_printable(letter))
                .then(|| format!("\\u{:04X}", u32::from(letter))),
        })
    }),
    function("urlquery", "d*", |c| {
        escape(c, |letter| {
            if letter == ' ' {
                Some("+".to_owned())
            } else {
                super::urls::escape(letter, "")
            }
        })
    }),
];

fn to_json<'a>(c: &Call<'_, 'a>, style: JsonStyle) -> CallResult<'a> {
    c.ok_text(|out| json::write(c.heap, out, c.args[0], style, 0))
}

fn decode(c: &Call<'_, '_>, syntax: Syntax) -> Result<WrittenValue, String> {
    c.heap.spend(64 + c.str(0).len() / 2);
    if syntax == Syntax::Json {
        json::validate(c.str(0))?;
    }
    let written = WrittenValue::parse(c.str(0), syntax).map_err(|error| error.message)?;
    // Aliases can make it much larger than its text.
    c.heap.spend(written.size() / 8);
    Ok(written)
}

/// Decodes into the Go type of `empty`, which is also the result for an empty document.
fn decode_as<'a>(c: &Call<'_, 'a>, syntax: Syntax, empty: GoData<'a>) -> CallResult<'a> {
    let written = decode(c, syntax)?;
    let mismatch = || written.mismatch(GoValue::from(empty).type_name());
    match (&written.content, empty) {
        (WrittenContent::Null, _) => c.ok(empty),
        (WrittenContent::Map(_), GoData::Map(_)) | (WrittenContent::List(_), GoData::List(_)) => {
            Ok(written.to_value(c.heap, &c.text(0)))
        }
        _ if syntax == Syntax::Json => Err(mismatch()),
        _ => Err(format!(
            "error unmarshaling JSON: while decoding JSON: {}",
            mismatch()
        )),
    }
}

/// Helm's decoders do not fail: they return the error in their result.
pub(super) fn error_map<'a>(c: &Call<'_, 'a>, error: &str) -> CallResult<'a> {
    c.ok(GoData::Map(c.heap.map(
        MapKind::Any,
        [GoMapEntry::new("Error", c.ok_str(error)?)],
    )))
}

fn decode_map<'a>(c: &Call<'_, 'a>, syntax: Syntax) -> CallResult<'a> {
    decode_as(c, syntax, GoData::Map(c.heap.empty_map())).or_else(|error| error_map(c, &error))
}

fn decode_list<'a>(c: &Call<'_, 'a>, syntax: Syntax) -> CallResult<'a> {
    decode_as(c, syntax, c.heap.list(ListKind::Any, []))
        .or_else(|error| c.ok(c.heap.list(ListKind::Any, [c.ok_str(error)?])))
}

/// Each digit keeps the source of the bytes that it encodes.
fn encode_base64<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let (text, bytes) = (c.text(0), to_bytes(c.str(0)));
    let digits = BASE64.encode(&bytes);
    if text.segments.len() < 2 || bytes.len() != text.text.len() {
        return c.ok_str(digits);
    }
    c.ok_text(|out| {
        let mut start = 0;
        for (index, segment) in text.segments.iter().enumerate() {
            let end = match text.segments.get(index + 1) {
                Some(next) if next.source.role > segment.source.role => {
                    segment.end as usize * 4 / 3
                }
                Some(_) => (segment.end as usize * 4).div_ceil(3),
                None => digits.len(),
            };
            out.push_from(&digits[start..end], segment.source);
            start = end;
        }
    })
}

pub(super) fn decode_base64(text: &str) -> Result<String, String> {
    static LENIENT: LazyLock<Encoding> = LazyLock::new(|| lenient(&BASE64));
    decode_digits(&LENIENT, text)
}

/// Go skips line breaks and ignores surplus bits.
fn lenient(encoding: &Encoding) -> Encoding {
    let mut specification = encoding.specification();
    specification.check_trailing_bits = false;
    specification.ignore.push_str("\r\n");
    specification
        .encoding()
        .unwrap_or_else(|_| encoding.clone())
}

fn decode_digits(encoding: &Encoding, text: &str) -> Result<String, String> {
    encoding
        .decode(text.as_bytes())
        .map(|bytes| from_bytes(&bytes))
        .map_err(|error| {
            let symbols = encoding.specification().symbols;
            let at = text
                .find(|letter| !symbols.contains(letter) && !"=\r\n".contains(letter))
                .unwrap_or(error.position);
            format!("illegal base{} data at input byte {at}", symbols.len())
        })
}

/// No single value is to blame for a checksum, but the checksum of a placeholder is a placeholder.
fn hash<'a, D: Digest>(c: &Call<'_, 'a>) -> CallResult<'a> {
    c.heap.spend(40 + c.str(0).len() / 4);
    let value = c.ok_str(HEXLOWER.encode(&D::digest(to_bytes(c.str(0)))))?;
    Ok(if value.source.role > SourceRole::Value {
        value
    } else {
        value.data.at(c.site)
    })
}

fn escape<'a>(c: &Call<'_, 'a>, escape: fn(char) -> Option<String>) -> CallResult<'a> {
    // Go's `evalArgs` prints nil as `<no value>` for `html`, `js` and `urlquery`.
    let args: Vec<_> = c
        .args
        .iter()
        .map(|arg| {
            if arg.is_nil() {
                c.heap.string("<no value>")
            } else {
                *arg
            }
        })
        .collect();
    let mut printed = TextBuilder::default();
    super::strings::print(&Call { args: &args, ..*c }, &mut printed, false);
    c.ok_text(|out| out.push_escaped(&printed.as_text(), escape))
}
