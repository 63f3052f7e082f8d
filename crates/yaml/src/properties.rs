//! Anchors, tags and aliases.

use super::arena::{NONE, NULLS, ODD_KEY, Slot, SlotKind, Style, TagDirective};
use super::bytes::{blank, name_end};
use super::node::{Kind, Node};
use super::parser::{ParseResult, Parser, PendingProperties};
use super::resolve::{self, REPOSITORY, Tag};
use super::{binary, directive, hint};
use crate::Span;

/// The bytes that the aliases of a short text can stand for. The API server accepts requests of up to 3 MiB.
const MAX_ALIASED: usize = 4 << 20;

impl Parser<'_> {
    /// Reads the anchor or tag at `p` into `own`. Returns the byte after it.
    pub(super) fn property(&mut self, p: usize, own: &mut PendingProperties) -> ParseResult {
        let anchor = self.at(p) == b'&';
        let slot = if anchor {
            &mut own.anchor
        } else {
            &mut own.tag
        };
        if !slot.is_empty() {
            return Err(self.second_property(p));
        }
        let end = if anchor { self.name(p)? } else { self.tag(p)? };
        *slot = if anchor {
            Span::new(p + 1, end)
        } else {
            Span::new(p, end)
        };
        Ok(end)
    }

    /// The end of the name after `&` or `*` at `p`.
    fn name(&self, p: usize) -> ParseResult {
        let end = name_end(self.bytes, p + 1);
        let next = self.at(end);
        if end == p + 1 || !blank(next) && !b"?:,]}%@`".contains(&next) {
            return Err(self.nameless(p));
        }
        Ok(end)
    }

    /// The end of the tag at `p`.
    fn tag(&mut self, p: usize) -> ParseResult {
        let verbatim = self.at(p + 1) == b'<';
        let mut end = if verbatim { p + 2 } else { p + 1 };
        while is_uri(self.at(end)) {
            if self.at(end) == b'%' {
                self.uri_escape(end)?;
            }
            end += 1;
        }
        if verbatim {
            if self.at(end) != b'>' || end == p + 2 {
                return Err(self
                    .problem(p, end, "did not find the expected '>'")
                    .with_cause(hint::quote(b'!')));
            }
            end += 1;
        }
        if !blank(self.at(end)) {
            return Err(self
                .problem(p, end + 1, "did not find expected whitespace or line break")
                .with_cause(hint::quote(b'!')));
        }
        self.known_handle(p, end)?;
        self.check_tag_name(p, end);
        Ok(end)
    }

    fn uri_escape(&self, p: usize) -> ParseResult<()> {
        if self.at(p + 1).is_ascii_hexdigit() && self.at(p + 2).is_ascii_hexdigit() {
            return Ok(());
        }
        Err(self.problem(p, p + 3, "did not find URI escaped octet"))
    }

    /// `!handle!suffix` needs a `%TAG` directive.
    fn known_handle(&self, p: usize, end: usize) -> ParseResult<()> {
        let handle = handle(&self.text[p..end]);
        let directives = directive::tag_directives(self.tree, self.tree.documents.len() as u32);
        let declared = |directive: &TagDirective| &self.text[directive.handle.range()] == handle;
        if matches!(handle, "" | "!" | "!!") || directives.iter().any(declared) {
            return Ok(());
        }
        Err(self
            .problem(p, end, "found undefined tag handle")
            .with_cause(hint::quote(b'!')))
    }

    /// The end of the alias at `p`.
    pub(super) fn alias_end(&self, p: usize) -> ParseResult {
        self.name(p)
    }

    /// Adds the alias from `start` to `end` as a value.
    pub(super) fn push_alias(&mut self, start: usize, end: usize) {
        self.alias(start, end, 0);
        if let Some(frame) = self.frames.last_mut() {
            frame.flags |= NULLS;
        }
    }

    /// Adds the alias from `start` to `end` as a key.
    pub(super) fn push_alias_key(&mut self, start: usize, end: usize) {
        let index = self.upcoming();
        self.alias(start, end, ODD_KEY);
        self.odd_key(index);
    }

    /// Adds an alias. An undefined, recursive or excessive alias is an error and becomes null.
    fn alias(&mut self, start: usize, end: usize, flags: u16) {
        let target = match self.target(start, end) {
            Ok(target) => target,
            Err(error) => {
                self.note(error);
                NONE
            }
        };
        self.push(Slot {
            start: start as u32,
            end: end as u32,
            more: target,
            form: SlotKind::Alias,
            style: Style::Plain,
            flags,
        });
    }

    /// Resolves the alias at `start..end`.
    fn target(&mut self, start: usize, end: usize) -> ParseResult<u32> {
        let name = &self.text[start + 1..end];
        let Some(&target) = self.anchors.get(name) else {
            return Err(self.unknown_anchor(start, end));
        };
        let slot = self.tree.nodes.get(target as usize);
        let after = slot.map_or(target, |slot| slot.next(target));
        if after == 0 {
            let message = format!("anchor '{}' value contains itself", hint::short(name));
            return Err(self
                .problem(start, end, message)
                .hint("the alias is inside the value that it refers to"));
        }
        self.charge(target, after, start, end)?;
        Ok(target)
    }

    /// Counts the nodes that the alias expands to, and enforces the expansion limit of go-yaml.
    fn charge(&mut self, target: u32, after: u32, start: usize, end: usize) -> ParseResult<()> {
        let (before, through) = (self.expanded_before(target), self.expanded_before(after));
        let size = u64::from(after - target) + through.0 - before.0;
        let borrowed = self
            .aliases
            .last()
            .map_or(0, |last| last.1)
            .saturating_add(size);
        let index = self.upcoming();
        let nodes = borrowed.saturating_add(u64::from(index - self.first) + 1);
        if borrowed > 100
            && nodes > 1000
            && borrowed as f64 / nodes as f64 > allowed_alias_ratio(nodes)
        {
            return Err(self.problem(start, end, "document contains excessive aliasing"));
        }
        // go-yaml counts only nodes, and starts again in each document.
        let written = self
            .tree
            .nodes
            .get(target as usize)
            .map_or(0, |slot| slot.span().len());
        let bytes = self.tree.aliased_bytes + written + (through.1 - before.1);
        if bytes > MAX_ALIASED.saturating_add(self.text.len().saturating_mul(16)) {
            return Err(self
                .problem(
                    start,
                    end,
                    "aliases expand to more text than seaworthy checks",
                )
                .hint("split the file, or repeat fewer values"));
        }
        let in_document = self.expanded_before(index).1 + (bytes - self.tree.aliased_bytes);
        self.tree.aliased_bytes = bytes;
        self.aliases.push((index, borrowed, in_document));
        Ok(())
    }

    /// Returns the numbers of nodes and of bytes that earlier aliases of the document expand to.
    fn expanded_before(&self, node: u32) -> (u64, usize) {
        let count = self.aliases.partition_point(|alias| alias.0 < node);
        count
            .checked_sub(1)
            .and_then(|last| self.aliases.get(last))
            .map_or((0, 0), |alias| (alias.1, alias.2))
    }

    /// Checks that a node is valid for its tag.
    pub(super) fn check_tag(&mut self, node: u32, written: Span) {
        let value = Node::new(self.tree, node);
        let Some(full) = value.tag() else { return };
        let (start, end) = (written.start as usize, written.end as usize);
        if let Some(name) = full.strip_prefix(REPOSITORY)
            && name.contains(['/', '.'])
        {
            let message = format!(
                "could not determine a constructor for the tag '{}'",
                hint::short(&full)
            );
            let hint =
                "Kubernetes does not support tags that construct objects of a programming language";
            let error = self.problem(start, end, message).hint(hint);
            return self.note(error);
        }
        if value.kind() != Kind::Scalar {
            return;
        }
        let tag = resolve::tag(&full);
        let text = value.text();
        let message = match resolve::tagged(tag, &text) {
            Err(other) => format!(
                "cannot decode !!{other} `{}` as a !!{}",
                hint::short(&text),
                full.trim_start_matches(REPOSITORY)
            ),
            Ok(_) if tag == Tag::Binary && binary::decode(&text).is_none() => {
                "!!binary value contains invalid base64 data".to_owned()
            }
            Ok(_) => return,
        };
        let span = value.span();
        let end = (span.end as usize).max(end);
        let error = self.problem(start, end, message);
        self.note(error.hint("remove the tag, or use a value of that type"));
    }
}

/// `allowedAliasRatio` of go-yaml: from 99 % of 400,000 nodes down to 10 % of 4,000,000.
fn allowed_alias_ratio(nodes: u64) -> f64 {
    match nodes {
        0..=400_000 => 0.99,
        4_000_000.. => 0.10,
        _ => 0.99 - 0.89 * ((nodes - 400_000) as f64 / 3_600_000.0),
    }
}

/// The handle of a tag as written: `!`, `!!`, `!name!`, or nothing for `!<…>`.
pub(super) fn handle(tag: &str) -> &str {
    if tag.starts_with("!<") {
        return "";
    }
    let name = tag[1..]
        .bytes()
        .take_while(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-'))
        .count();
    if tag.as_bytes().get(name + 1) == Some(&b'!') {
        &tag[..name + 2]
    } else {
        &tag[..1]
    }
}

fn is_uri(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || b"_-;/?:@&=+$.,!~*'()[]%".contains(&byte)
}
