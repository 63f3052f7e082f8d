//! Estimates the depth of an expression from its text. The parser is recursive, so deep input would overflow the stack.

/// The cost of a bracket or branch: the parser recurses several times for each subexpression.
const BRACKET: usize = 3;

/// Returns an upper bound for the depth, counting nested brackets and chains of operators and selections.
pub(super) fn levels(text: &str) -> usize {
    let mut scan = DepthScanner {
        rest: text,
        word: "",
        open: vec![0],
        deepest: 0,
    };
    match scan.all() {
        Some(()) => scan.deepest,
        // The string boundaries are unknown, so count every character.
        None => {
            text.bytes()
                .filter(|byte| byte.is_ascii_punctuation())
                .count()
                * BRACKET
        }
    }
}

struct DepthScanner<'t> {
    rest: &'t str,
    /// The name or number just read.
    word: &'t str,
    /// The length of the current operator chain in each open bracket.
    open: Vec<usize>,
    deepest: usize,
}

impl<'t> DepthScanner<'t> {
    /// Returns `None` if a string is unterminated or ambiguous.
    fn all(&mut self) -> Option<()> {
        while let Some(c) = self.rest.chars().next() {
            let length = self
                .rest
                .find(|c: char| !c.is_ascii_alphanumeric() && c != '_')
                .unwrap_or(self.rest.len());
            if length > 0 {
                self.word = self.take(length);
                // `a in b` also extends the chain.
                self.count(usize::from(self.word == "in"));
                continue;
            }
            match c {
                '"' | '\'' => self.string(c)?,
                '/' if self.rest.starts_with("//") => {
                    let end = self.rest.find('\n').unwrap_or(self.rest.len());
                    self.take(end);
                }
                '(' | '[' | '{' => {
                    self.count(BRACKET);
                    self.open.push(0);
                }
                ')' | ']' | '}' if self.open.len() > 1 => {
                    self.open.pop();
                }
                // These operators do not nest.
                ',' | '&' | '|' => self.restart(),
                '?' => self.count(BRACKET),
                '=' if self.rest.starts_with("==") => {}
                '+' | '-' | '*' | '/' | '%' | '<' | '>' | '=' | '!' | '.' => self.count(1),
                _ => {}
            }
            if !matches!(c, '"' | '\'') && !self.rest.is_empty() && !self.rest.starts_with("//") {
                let length = self.rest.chars().next().map_or(0, char::len_utf8);
                self.take(length);
            }
            self.word = "";
        }
        Some(())
    }

    fn take(&mut self, length: usize) -> &'t str {
        let (taken, rest) = self
            .rest
            .split_at_checked(length)
            .unwrap_or((self.rest, ""));
        self.rest = rest;
        taken
    }

    fn count(&mut self, steps: usize) {
        if let Some(last) = self.open.last_mut() {
            *last += steps;
        }
        self.deepest = self.deepest.max(self.open.iter().sum());
    }

    fn restart(&mut self) {
        if let Some(last) = self.open.last_mut() {
            *last = 0;
        }
    }

    /// Skips a string literal.
    fn string(&mut self, quote: char) -> Option<()> {
        let is_raw = match self.word {
            "" | "b" | "B" => false,
            "r" | "R" | "br" | "bR" | "Br" | "BR" => true,
            // A string directly after a name or number is ambiguous.
            _ => return None,
        };
        let triple = quote.to_string().repeat(3);
        let is_long = self.rest.starts_with(&triple);
        let end = if is_long { &*triple } else { triple.get(..1)? };
        self.take(end.len());
        loop {
            if self.rest.starts_with(end) {
                self.take(end.len());
                return Some(());
            }
            match self.rest.chars().next()? {
                '\\' if !is_raw => {
                    self.take(1);
                    let length = self.rest.chars().next()?.len_utf8();
                    self.take(length);
                }
                '\n' | '\r' if !is_long => return None,
                c => {
                    self.take(c.len_utf8());
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::levels;

    #[test]
    fn counts_nesting_and_chains() {
        assert_eq!(levels("a"), 0);
        assert_eq!(levels("a.b.c"), 2);
        assert_eq!(levels("f(a.b, c.d.e)"), 5);
        assert_eq!(levels("1 + 2 + 3"), 2);
        assert_eq!(levels("a.b == 1 && c.d == 2 || e.f"), 2);
        assert_eq!(levels("'1 + 2 + 3' + r'\\' + \"(((\""), 2);
        assert_eq!(levels("a // (((("), 0);
        assert_eq!(levels("'''it's'''"), 0);
        assert_eq!(levels("\"(((("), 15);
    }
}
