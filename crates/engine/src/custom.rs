//! Rules that are read from disk at run time.

use std::sync::Arc;

use seaworthy_base::files::{Lines, Locator};
use seaworthy_base::finding::Problem;
use seaworthy_base::span::Span;
use seaworthy_yaml::{Node, Tree};

use super::read::{self, RuleError, RuleErrorPlace};
use super::{Check, Rule, RuleDefinition, RuleFile};

/// The group of a rule that is not in a subdirectory.
const GROUP: &str = "custom";

/// Reserved words of `--select`.
const RESERVED: [&str; 2] = ["all", "default"];

/// A rule that was read from disk.
#[derive(Clone, Debug)]
pub struct CustomRule {
    /// The name of its file.
    pub id: String,
    /// The name of its subdirectory, or `custom`.
    pub group: String,
    /// The file, with documentation and examples.
    pub file: RuleFile,
    /// The path for messages.
    pub path: Arc<str>,
    /// Whether it is used instead of the built-in rule with the same id.
    pub replaces_built_in: bool,
    text: String,
}

impl CustomRule {
    /// Reads a file. `path` is for messages, and `below` is relative to the rules directory.
    ///
    /// # Errors
    /// The first problem in the file.
    pub fn read(path: &str, below: &str, text: String) -> Result<Self, Box<Problem>> {
        Self::parse(path, name(below), text, None)
    }

    /// Reads a file that replaces a built-in rule. `check` is that rule's function, if it has one.
    ///
    /// # Errors
    /// The first problem in the file.
    pub fn replacing(
        path: &str,
        (group, id): (&str, &str),
        text: String,
        check: Option<Check>,
    ) -> Result<Self, Box<Problem>> {
        let mut rule = Self::parse(path, (group.into(), id.into()), text, check)?;
        rule.replaces_built_in = true;
        Ok(rule)
    }

    fn parse(
        path: &str,
        (group, id): (String, String),
        text: String,
        check: Option<Check>,
    ) -> Result<Self, Box<Problem>> {
        let problem = |fault: &RuleError| Box::new(problem(path, &text, fault));
        check_name(&id, "a rule").map_err(|fault| problem(&fault))?;
        check_name(&group, "a group").map_err(|fault| problem(&fault))?;
        if let Some(broken) = syntax_error(path, &text) {
            return Err(Box::new(broken));
        }
        let file = read::read(&text).map_err(|fault| problem(&fault))?;
        if check.is_none() && !file.is_declared() {
            let fault = RuleError::at("", "a rule needs an `assert`, a `cel` or `flags`");
            return Err(problem(&fault));
        }
        Rule::new(&id, &group, file.clone(), check).map_err(|fault| problem(&fault))?;
        Ok(Self {
            id,
            group,
            file,
            path: path.into(),
            replaces_built_in: false,
            text,
        })
    }

    /// The line of the value at a JSON pointer.
    #[must_use]
    pub fn line_of(&self, pointer: &str) -> u32 {
        let span = span_of(&self.text, pointer);
        Lines::new(&self.text).position(span.start).line
    }

    /// The rule in the same form as a built-in one.
    #[must_use]
    pub fn entry(&self) -> RuleDefinition {
        RuleDefinition {
            id: self.id.clone(),
            group: self.group.clone(),
            file: self.file.clone(),
        }
    }

    /// Reports a name conflict with other rules, each given as ID, group and file.
    #[must_use]
    pub fn clash<'r>(
        &self,
        others: impl Iterator<Item = (&'r str, &'r str, &'r RuleFile)> + Clone,
    ) -> Option<Problem> {
        let is_taken = others.clone().any(|(id, ..)| id == self.id);
        let mut words = others.flat_map(|(_, group, file)| {
            let profiles = file.profiles.iter().map(String::as_str);
            profiles.chain([group]).chain(RESERVED)
        });
        let fault = if is_taken {
            RuleError::at("", format!("rule `{}` already exists", self.id))
                .help("rename the file, for example with your organization as a prefix")
        } else {
            let word = words.find(|word| self.id == *word)?;
            RuleError::at("", format!("`{word}` is the name of a group or profile"))
                .help("rename the file")
        };
        Some(problem(&self.path, &self.text, &fault))
    }
}

/// Derives the group and ID from a path in the rules directory.
fn name(below: &str) -> (String, String) {
    let (directory, file) = below.rsplit_once('/').unwrap_or(("", below));
    let id = file.rsplit_once('.').map_or(file, |(id, _)| id);
    let group = directory.rsplit('/').next().filter(|name| !name.is_empty());
    (group.unwrap_or(GROUP).to_owned(), id.to_owned())
}

/// Names must be safe in comma-separated lists, in brackets and in URLs.
fn check_name(name: &str, of: &str) -> Result<(), RuleError> {
    let is_word = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let begins = name.starts_with(|c: char| c.is_ascii_lowercase());
    if begins && !name.ends_with('-') && name.chars().all(is_word) {
        return Ok(());
    }
    let message = format!("`{name}` cannot be the name of {of}");
    Err(RuleError::at("", message)
        .help("use lowercase letters, digits and dashes, such as `acme-owner-missing`"))
}

/// Reports a text that is not exactly one YAML document.
fn syntax_error(path: &str, text: &str) -> Option<Problem> {
    let tree = Tree::from_yaml(text);
    let documents: Vec<_> = tree.documents().collect();
    let broken = documents.iter().find_map(|document| document.error());
    if let Some(error) = broken {
        return Some(Problem {
            help: error.hint.as_deref().map(str::to_owned),
            ..problem_at(path, text, error.span, &error.message)
        });
    }
    let root = documents.get(1)?.root()?;
    let span = root
        .entries_written()
        .find_map(Node::key)
        .unwrap_or(root)
        .span();
    Some(problem_at(
        path,
        text,
        span,
        "a rule must be a single YAML document",
    ))
}

/// Locates an error in the text.
fn problem(path: &str, text: &str, fault: &RuleError) -> Problem {
    let span = match &fault.at {
        RuleErrorPlace::Point(line, column) => word_at(text, *line, *column),
        RuleErrorPlace::Pointer(pointer) => span_of(text, pointer),
    };
    Problem {
        help: fault.help.clone(),
        ..problem_at(path, text, span, &fault.message)
    }
}

fn problem_at(path: &str, text: &str, span: Span, message: &str) -> Problem {
    Locator::new(path.into(), text).problem(span, message)
}

/// The word that begins at a character of a line.
fn word_at(text: &str, line: usize, column: usize) -> Span {
    let before: usize = text
        .split_inclusive('\n')
        .take(line - 1)
        .map(str::len)
        .sum();
    let line = text[before..].lines().next().unwrap_or_default();
    let start = line
        .char_indices()
        .nth(column - 1)
        .map_or(line.len(), |(start, _)| start);
    let rest = &line[start..];
    let end = match rest.chars().next() {
        Some(quote @ ('"' | '\'')) => rest[1..].find(quote).map(|end| end + 2),
        _ => rest
            .find([' ', ':', ',', '}', ']', '#'])
            .filter(|end| *end > 0),
    };
    let length = end.unwrap_or(rest.len());
    Span::new(before + start, before + start + length)
}

/// The key at a pointer or at its nearest existing parent. For the root, the first key.
fn span_of(text: &str, pointer: &str) -> Span {
    let tree = Tree::from_yaml(text);
    let root = tree.root();
    let Some(root) = root else {
        return Span::default();
    };
    let mut pointer = pointer;
    let found = loop {
        match root.at(pointer) {
            Some(node) if !pointer.is_empty() => break node.key().unwrap_or(node),
            _ => {}
        }
        match pointer.rsplit_once('/') {
            Some((shorter, _)) => pointer = shorter,
            None => break root.entries_written().find_map(Node::key).unwrap_or(root),
        }
    };
    found.span()
}
