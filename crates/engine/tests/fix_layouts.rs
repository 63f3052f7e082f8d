//! Random changes to documents in random layouts, read back by an independent YAML parser.

use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use seaworthy_base::finding::{Applicability, Operation};
use seaworthy_base::span::SourceId;
use seaworthy_engine::fix::{self, FixBudget, FixBuilder};
use seaworthy_testing::Random;
use seaworthy_yaml::{Syntax, Tree};
use serde_json::{Value, json};

#[test]
fn a_change_keeps_the_layout_and_all_other_values() {
    let cases = if cfg!(debug_assertions) {
        1000
    } else {
        100_000
    };
    let declined = std::cell::Cell::new(0);
    let config = Config {
        cases,
        failure_persistence: None,
        max_shrink_iters: 0,
        ..Config::default()
    };
    let result = TestRunner::new(config).run(&any::<u64>(), |seed| {
        declined.set(declined.get() + u32::from(try_change(seed | 1).is_none()));
        Ok(())
    });
    result.unwrap();
    // For example, a block cannot move into brackets.
    assert!(
        declined.get() < cases / 10,
        "{declined:?} of {cases} changes were declined"
    );
}

#[test]
fn a_value_that_aliases_share_is_not_changed() {
    let text = "a: &port 80\nb: *port\nc: &base {x: 1}\nd: {<<: *base}\n";
    for pointer in ["/a", "/c/x", "/c/new"] {
        assert_eq!(changed(text, 0, pointer, Operation::Set(json!("2"))), None);
    }
    assert_eq!(changed(text, 0, "/a", Operation::Remove), None);
    assert_eq!(changed(text, 0, "/d/x", Operation::Remove), None);
    assert_eq!(
        changed(text, 0, "/a", Operation::Rename("z".into())).unwrap(),
        text.replacen('a', "z", 1)
    );
}

#[test]
fn new_text_follows_the_style_around_it() {
    let set = |value| Operation::Set(value);
    let move_to = |to: &str| Operation::Move(to.into());
    for (before, pointer, operation, after) in [
        ("a: 'x' # c\n", "/a", set(json!("it's")), "a: 'it''s' # c\n"),
        (
            "\u{feff}a: x",
            "/b",
            set(json!("no")),
            "\u{feff}a: x\nb: \"no\"",
        ),
        (
            "a:\n    b:\n    - 1\nz: 1\n",
            "/c/d/-",
            set(json!(2)),
            "a:\n    b:\n    - 1\nz: 1\nc:\n    d:\n    - 2\n",
        ),
        (
            "a: {} # c\r\n",
            "/a/b",
            set(json!(1)),
            "a: # c\r\n  b: 1\r\n",
        ),
        (
            "{\n\t\"a\": 1\n}",
            "/b/c",
            set(json!("x")),
            "{\n\t\"a\": 1,\n\t\"b\": {\"c\": \"x\"}\n}",
        ),
        ("a: # c\n  b: 1\n", "/a/b", Operation::Remove, "a: {} # c\n"),
        (
            "l:\n- a: 1\n  b: 2\n- b: 3\n",
            "/l/*/a",
            Operation::Remove,
            "l:\n- b: 2\n- b: 3\n",
        ),
        (
            "a:\n  x: 1\n# why\nb: | # c\n  t\n",
            "/b",
            move_to("/a/b"),
            "a:\n  x: 1\n  # why\n  b: | # c\n    t\n",
        ),
        (
            "l:\n- f.yaml # c\n",
            "/l/*",
            move_to("/l/*/path"),
            "l:\n- path: f.yaml # c\n",
        ),
    ] {
        assert_eq!(
            changed(before, 0, pointer, operation).as_deref(),
            Some(after),
            "{before}"
        );
    }
}

fn changed(text: &str, document: usize, pointer: &str, operation: Operation) -> Option<String> {
    let mut tree = Tree::default();
    tree.parse(text, Syntax::Yaml);
    let document = tree.documents().nth(document).unwrap();
    let mut builder = FixBuilder::at(SourceId(0), document.root().unwrap());
    let changes = builder
        .change(pointer, operation)
        .finish(Applicability::Safe, "")
        .edits;
    fix::apply(
        text,
        fix::edits(
            document,
            document.root()?.span(),
            &changes,
            &mut FixBudget::for_text(0),
        )?,
    )
}

fn try_change(seed: u64) -> Option<()> {
    let mut writer = Writer {
        random: Random(seed),
        count: 0,
        pointers: Vec::new(),
    };
    let newline = ["\n", "\r\n"][writer.random.below(2)];
    let parts: Vec<_> = (0..3)
        .map(|_| writer.block_entry("", None, 0).replace('\n', newline))
        .collect();
    let head = "first: &x 1 # one\n---\nshared: &s [1]\nalias: *s\n".replace('\n', newline);
    let tail = ["", "\n", "\n---\nlast:   1"][writer.random.below(3)].replace('\n', newline);
    let before = format!("{head}{}{tail}", parts.join(newline));
    let read =
        |text: &str| serde_yaml::from_str::<Value>(text.split("---").nth(1).unwrap()).expect(text);

    let mut expected = read(&before);
    let (pointer, target) = (writer.pointer(), writer.pointer());
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let take = |root: &mut Value| match root.pointer_mut(parent).unwrap() {
        Value::Array(items) => items.remove(key.parse().unwrap()),
        mapping => mapping.as_object_mut().unwrap().remove(key).unwrap(),
    };
    let old = expected.pointer(&pointer).unwrap().clone();
    let can_receive =
        expected.pointer(&target).unwrap().is_object() && !target.starts_with(&pointer);
    let new = [
        json!("a: b"),
        json!(5),
        json!({"m": [{"p": 1, "q": "true"}]}),
    ][writer.random.below(3)]
    .clone();
    let (at, operation) = match writer.random.below(5) {
        0 if key.starts_with('k') => {
            expected.pointer_mut(parent).unwrap()["new"] = take(&mut expected);
            (pointer.clone(), Operation::Rename("new".into()))
        }
        1 | 2 if can_receive => {
            expected.pointer_mut(&target).unwrap()["new"] = json!({"inner": old});
            take(&mut expected);
            (
                pointer.clone(),
                Operation::Move(format!("{target}/new/inner")),
            )
        }
        1 => {
            *expected.pointer_mut(&pointer).unwrap() = json!({"new": old});
            (pointer.clone(), Operation::Move(format!("{pointer}/new")))
        }
        2 | 3 if !old.is_array() => {
            let (below, slot) = (
                if old.is_object() { "/new" } else { "" },
                expected.pointer_mut(&pointer).unwrap(),
            );
            *(if old.is_object() {
                &mut slot["new"]
            } else {
                slot
            }) = new.clone();
            (format!("{pointer}{below}"), Operation::Set(new))
        }
        _ => {
            take(&mut expected);
            (pointer.clone(), Operation::Remove)
        }
    };

    let after = changed(&before, 1, &at, operation.clone())?;
    let context = format!("{operation:?} at {at}\n{before}\n=====\n{after}");
    assert_eq!(read(&after), expected, "{context}");
    assert!(
        after.starts_with(&head) && after.ends_with(&tail),
        "{context}"
    );
    assert_eq!(before.ends_with('\n'), after.ends_with('\n'), "{context}");
    assert!(
        !after.replace(newline, "").contains(['\r', '\n']),
        "{context}"
    );
    assert!(
        operation == Operation::Remove || before.matches('#').count() == after.matches('#').count(),
        "{context}"
    );
    let is_touched = |part: &&String| {
        [&pointer, &target]
            .iter()
            .any(|it| part.contains(it.split('/').nth(1).unwrap()))
    };
    assert!(
        parts
            .iter()
            .filter(|part| !is_touched(part))
            .all(|part| after.contains(part)),
        "{context}"
    );
    Some(())
}

/// Writes random YAML, and records the pointer of each value.
struct Writer {
    random: Random,
    count: usize,
    pointers: Vec<String>,
}

impl Writer {
    fn pointer(&mut self) -> String {
        self.pointers[self.random.below(self.pointers.len())].clone()
    }

    /// Returns the pointer of a new item or key, and the key as it is written.
    fn child(&mut self, parent: &str, index: Option<usize>) -> (String, Option<String>) {
        self.count += 1;
        let name = index.map_or(format!("k{}é", self.count), |index| index.to_string());
        self.pointers.push(format!("{parent}/{name}"));
        let quote = ["", "", "'", "\""][self.random.below(4)];
        (
            format!("{parent}/{name}"),
            index.is_none().then(|| format!("{quote}{name}{quote}:")),
        )
    }

    fn sometimes(&mut self, text: &str) -> String {
        text.repeat(usize::from(self.random.below(5) == 0))
    }

    fn block_entry(&mut self, parent: &str, index: Option<usize>, column: usize) -> String {
        let (pointer, key) = self.child(parent, index);
        let indent = " ".repeat(column);
        let above = self.sometimes(&format!("{indent}# above: - [\n"));
        let anchor = self.sometimes(&format!(" &a{}", self.count));
        let comment = self.sometimes("  # beside, 😀");
        let value = match self.random.below(if column < 6 { 8 } else { 4 }) {
            0 => format!(" |-{comment}\n{indent}  one\n\n{indent}    two"),
            1..4 => format!(" {}{comment}", self.flow(&pointer, 0)),
            choice => {
                let is_list = choice == 4;
                let step = if is_list && key.is_some() {
                    [0, 2, 4]
                } else {
                    [2, 3, 4]
                }[self.random.below(3)];
                let indexes = 0..=self.random.below(3);
                let entries: Vec<_> = indexes
                    .map(|at| self.block_entry(&pointer, is_list.then_some(at), column + step))
                    .collect();
                match entries.join("\n") {
                    body if key.is_none() && anchor.is_empty() => body[column + 1..].to_owned(),
                    body => format!("{comment}\n{body}"),
                }
            }
        };
        let anchor = if value.starts_with(" *") { "" } else { &anchor };
        format!(
            "{above}{indent}{}{anchor}{value}",
            key.as_deref().unwrap_or("-")
        )
    }

    fn flow(&mut self, parent: &str, depth: usize) -> String {
        let is_list = match self.random.below(if depth < 2 { 8 } else { 6 }) {
            scalar @ 0..6 => {
                return ["plain text", "'single'", "\"double\"", "12", "~", "*s"][scalar]
                    .to_owned();
            }
            choice => choice == 6,
        };
        let separator = [", ", ",", ",\n                "][self.random.below(3)];
        let entries = (0..self.random.below(4)).map(|at| {
            let (pointer, key) = self.child(parent, is_list.then_some(at));
            key.map_or_else(String::new, |key| key + " ") + &self.flow(&pointer, depth + 1)
        });
        let body = entries.collect::<Vec<_>>().join(separator);
        if is_list {
            format!("[{body}]")
        } else {
            format!("{{ {body} }}")
        }
    }
}
