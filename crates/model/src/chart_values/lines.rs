//! Maps the lines of a decoded string to offsets in its file.

use seaworthy_yaml::{Node, Style};

/// The lines of a decoded scalar.
#[derive(Debug, Default)]
pub(super) struct ScalarLines {
    /// The start of each line in the string, and in the file if it occurs there verbatim.
    starts: Vec<(u32, Option<u32>)>,
}

impl ScalarLines {
    /// Maps a scalar whose decoded value is `text`.
    pub(super) fn of(scalar: Node<'_>, text: &str) -> Self {
        let raw = scalar.raw();
        // The header of a block scalar is not a line.
        let is_block = matches!(scalar.style(), Style::Literal | Style::Folded);
        let header = raw.find('\n').filter(|_| is_block);
        let mut read = header.map_or(0, |end| end + 1);
        // Stop at the first line that differs, because escapes might make later lines match at the wrong offset.
        let mut is_same = true;
        let mut start = 0;
        let starts = text.split('\n').map(|line| {
            let found = raw
                .get(read..)
                .filter(|_| is_same)
                .and_then(|rest| memchr::memmem::find(rest.as_bytes(), line.as_bytes()));
            is_same &= found.is_some();
            let written = found.map(|found| {
                let at = read + found;
                read = at + line.len();
                scalar.span().start + at as u32
            });
            let own = start;
            start += line.len() as u32 + 1;
            (own, written)
        });
        Self {
            starts: starts.collect(),
        }
    }

    /// Converts an offset in the string to one in the file.
    pub(super) fn place(&self, byte: u32) -> Option<u32> {
        let after = self.starts.partition_point(|(own, _)| *own <= byte);
        let (own, written) = self.starts.get(after.checked_sub(1)?)?;
        Some((*written)? + byte - own)
    }

    /// The offset of each line in the file.
    pub(super) fn starts(&self) -> impl Iterator<Item = Option<u32>> {
        self.starts.iter().map(|(_, written)| *written)
    }
}
