//! Base64 (RFC 4648), as in `!!binary` and in Secrets.

use data_encoding::BASE64_MIME_PERMISSIVE;

/// Decodes like Go: line breaks and trailing bits are ignored, and padding is required and ends the text.
pub fn decode(text: &str) -> Option<Vec<u8>> {
    if text.trim_end_matches(['=', '\r', '\n']).contains('=') {
        return None;
    }
    BASE64_MIME_PERMISSIVE.decode(text.as_bytes()).ok()
}
