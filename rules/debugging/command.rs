//! Parses command lines and inline shell scripts.

use seaworthy_yaml::Node;

/// A parsed command line.
pub(super) enum CommandLine<'t> {
    /// A program and its arguments.
    Program(Vec<Node<'t>>),
    /// A script that is given to a shell.
    Script(Node<'t>),
}

impl<'t> CommandLine<'t> {
    /// Parses a command line; `None` if it is empty.
    pub(super) fn of(words: Vec<Node<'t>>) -> Option<Self> {
        let first = words.first()?.text();
        if !matches!(name(&first), "sh" | "bash" | "ash" | "dash" | "zsh") {
            return Some(Self::Program(words));
        }
        // After `-c`, `-ec` or `-exc`, the first non-flag word is the script.
        let is_script_flag = |word: &Node| {
            let word = word.text();
            word.starts_with('-') && !word.starts_with("--") && word.ends_with('c')
        };
        let Some(flag) = words.iter().position(is_script_flag) else {
            return Some(Self::Program(words));
        };
        let mut rest = words.iter().skip(flag + 1);
        let script = rest.find(|word| !word.text().starts_with('-'))?;
        Some(Self::Script(*script))
    }

    /// Returns the command that a container declares.
    pub(super) fn from_container(container: Node<'t>) -> Option<Self> {
        let command = container.get("command")?;
        let args = container.items_at("args");
        Self::of(command.items().chain(args).collect())
    }
}

/// Returns a program's name without its directory.
pub(super) fn name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

/// Splits a script into commands, each with its terminator: `;`, `&`, `&&`, `||`, `|`, a newline or nothing. Respects
/// quotes and skips comments.
pub(super) fn commands(script: &str) -> Vec<(&str, &str)> {
    let mut found = Vec::new();
    let mut scan = ScriptScanner::default();
    let mut start = 0;
    let bytes = script.as_bytes();
    let mut at = 0;
    while at < bytes.len() {
        let length = scan.separator(bytes, at);
        if length > 0 {
            push(&mut found, &script[start..at], &script[at..at + length]);
            at += length;
            start = at;
        } else {
            at += 1;
        }
    }
    push(&mut found, &script[start..], "");
    found
}

fn push<'s>(found: &mut Vec<(&'s str, &'s str)>, command: &'s str, separator: &'s str) {
    let command = command.trim();
    if !command.is_empty() && !command.starts_with('#') {
        found.push((command, separator));
    }
}

/// The state of the script scanner.
#[derive(Default)]
struct ScriptScanner {
    quote: Option<u8>,
    is_escaped: bool,
    is_comment: bool,
}

impl ScriptScanner {
    /// Returns the length in bytes of the separator at this position, or 0.
    fn separator(&mut self, bytes: &[u8], at: usize) -> usize {
        let byte = bytes[at];
        if std::mem::take(&mut self.is_escaped) {
            return 0;
        }
        if self.is_comment {
            self.is_comment = byte != b'\n';
            return usize::from(byte == b'\n');
        }
        match (self.quote, byte) {
            (Some(b'"') | None, b'\\') => self.is_escaped = true,
            (Some(quote), _) if quote == byte => self.quote = None,
            (Some(_), _) => {}
            (None, b'"' | b'\'') => self.quote = Some(byte),
            (None, b'#') => self.is_comment = at == 0 || bytes[at - 1].is_ascii_whitespace(),
            (None, b'\n' | b';') => return 1,
            (None, b'&' | b'|') => return Self::operator(bytes, at),
            (None, _) => {}
        }
        0
    }

    /// `&`, `&&`, `|`, `||`; not the `&` of a redirection (`2>&1`, `&>file`).
    fn operator(bytes: &[u8], at: usize) -> usize {
        let byte = bytes[at];
        let next = bytes.get(at + 1).copied();
        let is_redirection =
            byte == b'&' && (next == Some(b'>') || at > 0 && matches!(bytes[at - 1], b'>' | b'<'));
        match next {
            _ if is_redirection => 0,
            Some(next) if next == byte => 2,
            _ => 1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::commands;

    /// As `sh` splits them (POSIX, Shell Command Language, 2.9).
    #[test]
    fn scripts_are_split() {
        for (script, expected) in [
            ("a", vec![("a", "")]),
            (
                "a && b || true",
                vec![("a", "&&"), ("b", "||"), ("true", "")],
            ),
            ("a &\nwait", vec![("a", "&"), ("wait", "")]),
            (
                "a 2>&1 | tee x; b",
                vec![("a 2>&1", "|"), ("tee x", ";"), ("b", "")],
            ),
            ("a &> log", vec![("a &> log", "")]),
            (
                "echo 'a; b' \"c && d\"",
                vec![("echo 'a; b' \"c && d\"", "")],
            ),
            ("# a; b\nc # d; e\nf", vec![("c # d; e", "\n"), ("f", "")]),
            ("echo a\\;b", vec![("echo a\\;b", "")]),
            ("", vec![]),
        ] {
            assert_eq!(commands(script), expected, "{script}");
        }
    }
}
