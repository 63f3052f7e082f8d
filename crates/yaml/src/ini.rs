//! Parses Ansible's INI inventories into a list of sections, each with a list of lines.

use super::Tree;
use super::arena::{JSON, Style};
use super::parser::{Expectation, FrameKind, OpenCollection, Parser, ScalarToken};
use crate::Span;

/// Parses `text` into the empty tree. This never fails; text before the first section is skipped.
pub(super) fn parse(tree: &mut Tree, text: &str) {
    let mut parser = Parser::new(tree, text, text.as_bytes());
    parser.frames.clear();
    parser.frames.push(OpenCollection::root(0));
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        parser.ini_line(start, line);
        start += line.len();
    }
    while !parser.frames.is_empty() {
        parser.close();
    }
    let span = Span::new(0, text.len());
    parser.tree.add_document(span, None, text.len());
    parser.finish();
}

/// How many collections are open inside a section: the list of sections, the section, its lines.
const INSIDE: usize = 4;

impl Parser<'_> {
    fn ini_line(&mut self, start: usize, line: &str) {
        let (words, comment) = match line.find(['#', ';']) {
            Some(at) if line[..at].trim().is_empty() => ("", Some(at)),
            _ => match line.find(" #") {
                Some(at) => (&line[..at], Some(at + 1)),
                None => (line, None),
            },
        };
        if let Some(at) = comment {
            let end = start + line.trim_end().len();
            self.tree.comments.push(Span::new(start + at, end));
        }
        let start = start + (words.len() - words.trim_start().len());
        let words = words.trim();
        let name = words
            .strip_prefix('[')
            .and_then(|rest| rest.strip_suffix(']'));
        if let Some(name) = name {
            self.ini_section(start + 1, name);
        } else if !words.is_empty() && self.frames.len() == INSIDE {
            self.push_scalar(string(start, words));
            self.count();
        }
    }

    fn ini_section(&mut self, start: usize, name: &str) {
        if self.frames.len() == 1 {
            self.ini_open(FrameKind::Sequence, start);
        }
        while self.frames.len() > 2 {
            self.close();
        }
        self.count();
        self.ini_open(FrameKind::Mapping, start);
        self.count();
        self.push_key(string(start, name));
        self.ini_open(FrameKind::Sequence, start);
    }

    /// Opens a collection. INI nesting never reaches the depth limit.
    fn ini_open(&mut self, holder: FrameKind, start: usize) {
        self.set(Expectation::Entry, start);
        let opened = self.open(holder, 0, start);
        debug_assert!(opened.is_ok(), "INI nests at most three collections");
    }
}

/// Creates a scalar that is always a string.
fn string(start: usize, text: &str) -> ScalarToken {
    ScalarToken {
        span: (start, start + text.len()),
        indent: 0,
        style: Style::Double,
        flags: JSON,
    }
}

#[cfg(test)]
mod tests {
    use crate::{Node, Syntax, Tree};

    #[test]
    fn sections_are_lists_of_lines() {
        let text = "; first\nlost\n[all]\nnode1 ip=10.0.0.1 # main\n\n[etcd:children]\r\nkube_control_plane\r\n[none]\n[wéb:vars]\nport = 22\n";
        let mut tree = Tree::default();
        tree.parse(text, Syntax::Ini);
        let document = tree.documents().next().expect("there is one");
        let root = document.root().expect("it says something");
        let sections = root.items().flat_map(Node::entries).map(|section| {
            let lines: Vec<_> = section.items().map(Node::text).collect();
            let key = section.key().expect("it has a name");
            assert_eq!(text[key.span().range()], *key.text());
            (key.text(), lines.join("|"))
        });
        let sections: Vec<_> = sections.collect();
        let expected = [
            ("all", "node1 ip=10.0.0.1"),
            ("etcd:children", "kube_control_plane"),
            ("none", ""),
            ("wéb:vars", "port = 22"),
        ];
        assert_eq!(
            sections,
            expected.map(|(name, lines)| (name.into(), lines.to_owned()))
        );
        let comments = tree.comments().iter().map(|span| &text[span.range()]);
        assert_eq!(comments.collect::<Vec<_>>(), ["; first", "# main"]);
    }

    #[test]
    fn text_without_sections_is_empty() {
        for text in ["", "\n", "node1\n", "[\n]\n"] {
            let mut tree = Tree::default();
            tree.parse(text, Syntax::Ini);
            let document = tree.documents().next().expect("there is one");
            assert!(document.root().is_none(), "{text}");
        }
    }
}
