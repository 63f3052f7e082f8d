//! Random values, keys and certificates. They are fixed placeholders of the right shape, so that findings are repeatable.

use data_encoding::BASE64;

use super::encoding::decode_base64;
use super::text::to_bytes;
use super::{Call, CallResult, Function, GoData, GoValue, MapKind, SourceRole, function};
use crate::template::StructType;

const ALPHANUMERIC: &[u8] = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
/// Takes the place of the initialization vector of AES.
const NOT_ENCRYPTED: &str = "not encrypted...";

static CERTIFICATE: StructType = StructType {
    name: "sprig.certificate",
    fields: &[("Cert", "Cert"), ("Key", "Key")],
};

pub(super) const ALL: &[Function] = &[
    // Only letters: digits alone would read as a number.
    function("randAlphaNum randAlpha randAscii", "i", |c| {
        random(
            c,
            &draw(c, &ALPHANUMERIC[..52], c.size(0, 1).unwrap_or_default()),
        )
    }),
    function("randNumeric", "i", |c| {
        random(c, &draw(c, b"123456789", c.size(0, 1).unwrap_or_default()))
    }),
    function("randBytes", "i", |c| {
        random(
            c,
            &BASE64.encode(draw(c, ALPHANUMERIC, c.size(0, 1)?).as_bytes()),
        )
    }),
    function("randInt", "ii", |c| {
        if c.int(1) <= c.int(0) {
            return Err("invalid argument to Intn".to_owned());
        }
        Ok(GoData::Int(c.int(0)).at(c.site.with_role(SourceRole::Random)))
    }),
    function("uuidv4", "", |c| {
        random(
            c,
            &format!(
                "00000000-0000-4000-8000-{}",
                draw(c, b"0123456789abcdef", 12)
            ),
        )
    }),
    function("shuffle", "s", |c| random(c, c.str(0))),
    function("bcrypt", "s", |c| random(c, &bcrypt(c))),
    // Sprig returns the errors of `htpasswd`, `derivePassword` and `genPrivateKey` as their result.
    function("htpasswd", "ss", |c| match c.str(0) {
        user if user.contains(':') => c.ok_str(format!("invalid username: {user}")),
        user => random(c, &format!("{user}:{}", bcrypt(c))),
    }),
    function("derivePassword", "issss", |c| match c.str(1) {
        "maximum" => c.ok_str(draw(c, ALPHANUMERIC, 20)),
        "long" => c.ok_str(draw(c, ALPHANUMERIC, 14)),
        "medium" | "basic" => c.ok_str(draw(c, ALPHANUMERIC, 8)),
        "short" => c.ok_str(draw(c, ALPHANUMERIC, 4)),
        "pin" => c.ok_str(draw(c, b"123456789", 4)),
        other => c.ok_str(format!("cannot find password template {other}")),
    }),
    function("encryptAES", "ss", |c| {
        random(
            c,
            &BASE64.encode(&to_bytes(&format!("{NOT_ENCRYPTED}{}", c.str(1)))),
        )
    }),
    function("decryptAES", "ss", |c| {
        c.ok_str(
            decode_base64(c.str(1))?
                .strip_prefix(NOT_ENCRYPTED)
                .unwrap_or("${DECRYPTED}"),
        )
    }),
    function("genPrivateKey", "s", |c| match c.str(0) {
        "" | "rsa" => pem(c, "RSA PRIVATE KEY", 49),
        "dsa" => pem(c, "DSA PRIVATE KEY", 18),
        "ecdsa" => pem(c, "EC PRIVATE KEY", 3),
        "ed25519" => pem(c, "PRIVATE KEY", 1),
        other => c.ok_str(format!("Unknown type {other}")),
    }),
    function("genCA", "si", generate),
    function("genCAWithKey", "sis", generate),
    function("genSelfSignedCert", "slli", generate),
    function("genSelfSignedCertWithKey", "sllis", generate),
    function("genSignedCert", "sllic", generate),
    function("genSignedCertWithKey", "sllics", generate),
    function("buildCustomCert", "ss", |c| {
        let decode = |index, what| {
            let text = decode_base64(c.str(index))
                .ok()
                .filter(|text| text.contains("-----BEGIN "));
            c.ok_str(text.ok_or_else(|| format!("unable to decode {what}"))?)
        };
        Ok(certificate(
            c,
            decode(0, "certificate")?,
            decode(1, "private key")?,
        ))
    }),
];

fn random<'a>(c: &Call<'_, 'a>, text: &str) -> CallResult<'a> {
    Ok(c.heap
        .string(text)
        .data
        .at(c.site.with_role(SourceRole::Random)))
}

/// Draws characters with Knuth's linear congruential generator.
fn draw(c: &Call<'_, '_>, alphabet: &[u8], count: usize) -> String {
    let seed = &c.effects.seed;
    c.heap.spend(count / 2);
    let letters = (0..count).map(|_| {
        seed.update(|seed| seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1));
        char::from(alphabet[(seed.get() >> 33) as usize % alphabet.len()])
    });
    letters.collect()
}

fn bcrypt(c: &Call<'_, '_>) -> String {
    format!("$2a$10${}", draw(c, ALPHANUMERIC, 53))
}

fn pem<'a>(c: &Call<'_, 'a>, label: &str, lines: usize) -> CallResult<'a> {
    let body: String = (0..lines)
        .map(|_| draw(c, ALPHANUMERIC, 64) + "\n")
        .collect();
    random(
        c,
        &format!(
            "-----BEGIN {label}-----\nMII{}-----END {label}-----\n",
            &body[3..]
        ),
    )
}

fn generate<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let given = c.args.last().copied().filter(|key| key.as_str().is_some());
    Ok(certificate(
        c,
        pem(c, "CERTIFICATE", 17)?,
        given.map_or_else(|| pem(c, "RSA PRIVATE KEY", 25), Ok)?,
    ))
}

fn certificate<'a>(c: &Call<'_, 'a>, cert: GoValue<'a>, key: GoValue<'a>) -> GoValue<'a> {
    c.heap.object(
        MapKind::Struct(&CERTIFICATE),
        [("Cert", cert), ("Key", key)],
    )
}
