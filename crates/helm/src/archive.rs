//! Reads a `.tgz` as Helm does: `LoadArchiveFiles` on top of Go's `compress/gzip` and `archive/tar`.
//!
//! Tar readers disagree about crafted archives, so another one would check other files than Helm installs.

use std::io::{self, Read};

use flate2::bufread::MultiGzDecoder;

use super::glob::clean_path;

const BLOCK: usize = 512;

/// The members of an archive, in order.
pub(super) struct Archive<'b>(MultiGzDecoder<&'b [u8]>);

/// Why an archive is not read.
pub(super) enum ArchiveError {
    /// Helm refuses it.
    Invalid(String),
    /// Helm might accept it.
    Unsupported(&'static str),
    /// The caller refused the size of a member.
    TooLarge,
}

impl From<io::Error> for ArchiveError {
    fn from(error: io::Error) -> Self {
        Self::Invalid(error.to_string())
    }
}

/// What the extension headers say about the member after them.
#[derive(Default)]
struct Extensions {
    long_name: Vec<u8>,
    pax_path: Vec<u8>,
    pax_size: Option<usize>,
}

struct Header([u8; BLOCK]);

impl<'b> Archive<'b> {
    pub(super) fn new(bytes: &'b [u8]) -> Self {
        Self(MultiGzDecoder::new(bytes))
    }

    /// Returns the next file with its path inside the chart. A link is an empty file.
    ///
    /// `admit` gets the name and size of each member before it is unpacked, and returns whether to go on.
    pub(super) fn next_file(
        &mut self,
        admit: &mut dyn FnMut(&str, usize) -> bool,
    ) -> Result<Option<(String, Vec<u8>)>, ArchiveError> {
        let mut extensions = Extensions::default();
        while let Some(header) = self.header()? {
            let (kind, mut name, mut size) =
                (header.0[156], header.name()?, header.number(124, 12)?);
            if kind == b'S' {
                return Err(SPARSE);
            }
            if !matches!(kind, b'x' | b'g' | b'L' | b'K') {
                let names = [&extensions.long_name, &extensions.pax_path];
                name = names
                    .into_iter()
                    .find(|name| !name.is_empty())
                    .cloned()
                    .unwrap_or(name);
                size = extensions.pax_size.unwrap_or(size);
            }
            let name = String::from_utf8_lossy(&name);
            let is_directory = kind == b'5' || kind == 0 && name.ends_with('/');
            // Links, devices and directories have no data, whatever their size is.
            if is_directory || matches!(kind, b'1'..=b'6') {
                size = 0;
            }
            if !admit(&name, size) {
                return Err(ArchiveError::TooLarge);
            }
            let mut data = vec![0; size.next_multiple_of(BLOCK)];
            self.0.read_exact(&mut data)?;
            data.truncate(size);
            match kind {
                b'x' => extensions.read_pax(&data)?,
                b'L' => extensions.long_name = until_nul(&data).to_vec(),
                b'K' => {}
                // Helm skips global headers and directories. Go's `archive/tar` also takes the mode 040000 for a directory.
                _ if kind == b'g'
                    || is_directory
                    || header.number(100, 8)? & !0o7777 == 0o40000 =>
                {
                    extensions = Extensions::default();
                }
                _ => return Ok(Some((path_in_chart(&name)?, data))),
            }
        }
        Ok(None)
    }

    fn header(&mut self) -> Result<Option<Header>, ArchiveError> {
        let Some(mut block) = self.block()? else {
            // The archive ends with two such blocks.
            return self.block()?.map_or(Ok(None), |_| Err(invalid_header()));
        };
        let header = Header(block);
        let checksum = header.number(148, 8)? as isize;
        block[148..156].fill(b' ');
        let unsigned: isize = block.iter().map(|&byte| isize::from(byte)).sum();
        let signed: isize = block.iter().map(|&byte| isize::from(byte as i8)).sum();
        // Go's `archive/tar` accepts both sums, because old versions of Sun's tar added signed bytes.
        if checksum != unsigned && checksum != signed {
            return Err(invalid_header());
        }
        Ok(Some(header))
    }

    /// Reads a block; `None` if it has only zeros, or if there is none.
    fn block(&mut self) -> io::Result<Option<[u8; BLOCK]>> {
        let mut block = [0; BLOCK];
        if self.0.read(&mut block[..1])? > 0 {
            self.0.read_exact(&mut block[1..])?;
        }
        Ok(Some(block).filter(|block| *block != [0; BLOCK]))
    }
}

const SPARSE: ArchiveError = ArchiveError::Unsupported("has a sparse file");

impl Header {
    fn name(&self) -> Result<Vec<u8>, ArchiveError> {
        let prefix_end = match &self.0[257..265] {
            // Go's `archive/tar` recognizes the STAR format by this trailer. Its prefix is shorter.
            [b'u', b's', b't', b'a', b'r', 0, ..] if self.0.ends_with(b"tar\0") => 476,
            [b'u', b's', b't', b'a', b'r', 0, ..] => 500,
            // GNU tar has two times here. If they are invalid, Go guesses that they are a prefix.
            b"ustar  \0" if self.number(345, 12).and(self.number(357, 12)).is_err() => {
                return Err(ArchiveError::Unsupported("has an ambiguous header"));
            }
            _ => 345,
        };
        let name = until_nul(&self.0[..100]);
        Ok(match until_nul(&self.0[345..prefix_end]) {
            [] => name.to_vec(),
            prefix => [prefix, b"/", name].concat(),
        })
    }

    /// A field in octal digits, or in base 256 after the byte `0x80`.
    fn number(&self, start: usize, length: usize) -> Result<usize, ArchiveError> {
        let number = match &self.0[start..start + length] {
            [0x80, bytes @ ..] => bytes.iter().try_fold(0_usize, |sum, &byte| {
                Some(sum.checked_mul(256)? + usize::from(byte))
            }),
            field => {
                let text = String::from_utf8_lossy(field);
                let digits = until_nul(text.trim_matches([' ', '\0']).as_bytes());
                digits.iter().try_fold(0_usize, |sum, &digit| {
                    Some(sum.checked_mul(8)? + char::from(digit).to_digit(8)? as usize)
                })
            }
        };
        number.ok_or_else(invalid_header)
    }
}

impl Extensions {
    /// Reads records such as `12 path=a/b\n`. They replace those of an earlier header, and the last one with a key applies.
    fn read_pax(&mut self, mut records: &[u8]) -> Result<(), ArchiveError> {
        let decimal = |digits| str::from_utf8(digits).ok()?.parse::<usize>().ok();
        (self.pax_path, self.pax_size) = (Vec::new(), None);
        while !records.is_empty() {
            let record = memchr::memchr(b' ', records).and_then(|space| {
                let (record, rest) = records.split_at_checked(decimal(&records[..space])?)?;
                let record = record.get(space + 1..)?.strip_suffix(b"\n")?;
                let (key, value) = record.split_at(memchr::memchr(b'=', record)?);
                Some((key, &value[1..], rest))
            });
            let (key, value, rest) = record.ok_or_else(invalid_header)?;
            match key {
                b"path" => self.pax_path = value.to_vec(),
                b"size" => self.pax_size = decimal(value),
                _ if key.starts_with(b"GNU.sparse.") => return Err(SPARSE),
                _ => {}
            }
            records = rest;
        }
        Ok(())
    }
}

/// Removes the first directory. If a name has a backslash, only backslashes end that directory.
fn path_in_chart(name: &str) -> Result<String, ArchiveError> {
    let separator = if name.contains('\\') { '\\' } else { '/' };
    let inside = name.split_once(separator).map_or("", |(_, inside)| inside);
    let path = clean_path(&inside.replace('\\', "/"));
    // Helm rejects every path that starts with two dots, even a name such as `..data`.
    if path == "." || path.starts_with("..") || path.starts_with('/') {
        let problem = "it has a file outside its directory";
        return Err(ArchiveError::Invalid(problem.to_owned()));
    }
    Ok(path)
}

fn until_nul(bytes: &[u8]) -> &[u8] {
    &bytes[..memchr::memchr(0, bytes).unwrap_or(bytes.len())]
}

fn invalid_header() -> ArchiveError {
    ArchiveError::Invalid("invalid tar header".to_owned())
}
