//! Syntax errors: their exact location, kubectl's message and the likely cause.

use seaworthy_yaml::{Document, Error, Node, Span, Syntax, Tree};

/// Texts in which `«»` marks the error, and `‹›` the quote or bracket that is not closed. Then message and hint.
///
/// The messages are those of go-yaml v2.4.2, but where it blames Go's types: null keys, and templates read as keys.
#[rustfmt::skip]
const BROKEN: &[(&str, &str, &str)] = &[
    ("a:\n«\t»b: 1", "found character that cannot start any token", "a tab cannot indent YAML; use spaces"),
    ("a: 1\n«\t»b: 2", "found a tab character that violates indentation", "a tab cannot indent YAML; use spaces"),
    ("- a\n-«\t»b: 1", "found character that cannot start any token", "a tab cannot indent YAML; use spaces"),
    ("a: «‹\"›b»", "found unexpected end of stream", "the quote that opens here is never closed"),
    ("a: «‹'›b»\nc: 1", "found unexpected end of stream", "the quote that opens here is never closed"),
    ("a: «‹\"›b»\n---\nc: d", "found unexpected document indicator", "the quote that opens here is never closed"),
    ("a: «‹[›»1, 2", "did not find expected ',' or ']'", "the `[` that opens here is never closed"),
    ("a: «‹{›»b: 1", "did not find expected ',' or '}'", "the `{` that opens here is never closed"),
    ("a: «‹[›»1, 2\nb: 3", "did not find expected ',' or ']'", "the `[` that opens here is never closed"),
    ("- a: «‹{›»b: 1\n  c: 2", "did not find expected ',' or '}'", "the `{` that opens here is never closed"),
    ("a: «‹[›»\n  1\nb: 2", "did not find expected ',' or ']'", "a comma is missing, or the `[` that opens here is never closed"),
    ("‹{›a: 1\nb«:» 2}", "did not find expected ',' or '}'", "a comma is missing, or the `{` that opens here is never closed"),
    ("a: ‹{›b: 1«]»\n", "did not find expected ',' or '}'", "close `{` with `}`"),
    ("a: b«:» c", "mapping values are not allowed in this context", "quote a value that contains `: `"),
    ("image: nginx:latest tag«:» x", "mapping values are not allowed in this context", "quote a value that contains `: `"),
    ("a:\n  b: 1\n «c:» 2", "did not find expected key", "the line is indented by 1 space, the lines before it by 0 or 2"),
    ("a:\n  b: 1\n   c«:» 2", "mapping values are not allowed in this context", "this line is indented too far, so it continues the previous value; indent it by 2"),
    ("a: 1\n  b«:» 2", "mapping values are not allowed in this context", "this line is indented too far, so it continues the previous value; indent it by 0"),
    ("key\nb«:» 1", "mapping values are not allowed in this context", "the previous line has no `: `, so this line continues it"),
    ("key:value\nb«:» 1", "mapping values are not allowed in this context", "put a space after `key:`"),
    ("a: 1\n«key:value»\nb: 1", "could not find expected ':'", "put a space after `key:`"),
    ("name: «{{ .Values.x }}»", "invalid map key", "quote a value that begins with `{{`, or check the output of `helm template`"),
    ("«{{- if .x }}»\na: 1\n{{- end }}", "invalid map key", "quote a value that begins with `{{`, or check the output of `helm template`"),
    ("a: 1\n«{{ include \"x\" . }}»\nb: 2", "could not find expected ':'", "quote a value that begins with `{{`, or check the output of `helm template`"),
    ("a: «{{ .x }}»-{{ .y }}", "invalid map key", "quote a value that begins with `{{`, or check the output of `helm template`"),
    ("a: «*nobody»", "unknown anchor 'nobody' referenced", "`&nobody` is not defined earlier in this document"),
    ("a: &x [«*x»]", "anchor 'x' value contains itself", "the alias is inside the value that it refers to"),
    ("<<<<<<< HEAD\na«:» 1\n=======\na: 2\n>>>>>>> x", "mapping values are not allowed in this context", "a merge conflict has not been resolved"),
    ("a: 1\n«<<<<<<< HEAD»\nb: 1\n=======\nb: 2\n>>>>>>> x", "could not find expected ':'", "a merge conflict has not been resolved"),
    ("a: «@b»", "found character that cannot start any token", "quote a value that begins with `@`"),
    ("a: «`b`»", "found character that cannot start any token", "quote a value that begins with a backtick"),
    ("a: «-» b", "block sequence entries are not allowed in this context", "start the list on a new line"),
    ("a: \"b\" «c»", "did not find expected key", "only a comment can follow the value on its line"),
    ("a: 'it'«s'»", "did not find expected key", "write `''` for a quote between single quotes"),
    ("a: |«x»\n  b", "did not find expected comment or line break", "start the text of a block scalar on the next line"),
    ("a: |«0»\n  b", "found an indentation indicator equal to 0", "the indentation indicator must be 1 to 9"),
    ("a: |\n«\t»b", "found a tab character where an indentation space is expected", "a tab cannot indent YAML; use spaces"),
    ("a: \"«\\q»\"", "found unknown escape character", "write `\\\\` for a backslash, or use single quotes"),
    ("a: \"«\\ud83d»\"", "found invalid Unicode character escape code", "YAML does not allow surrogate pairs; use the character itself, or `\\U` and 8 digits"),
    ("a: \"«\\x4»\"", "did not find expected hexdecimal number", "`\\x` needs 2 hexadecimal digits, `\\u` needs 4, and `\\U` needs 8"),
    ("«%YAML 1.2»\n---\na: 1", "found incompatible YAML document", "Kubernetes reads YAML 1.1; remove the directive"),
    ("«%FOO»\n---\na: 1", "found unknown directive name", "a line that starts with `%` is a directive; only `%YAML 1.1` and `%TAG` are supported"),
    ("a: «!<x»\nb: 1", "did not find the expected '>'", "quote a value that begins with `!`"),
    ("a: «!h!x» 1", "found undefined tag handle", "quote a value that begins with `!`"),
    ("a: &x «&y» 1", "did not find expected key", "a value can have only one anchor"),
    ("a: [&x «&y» 1]", "did not find expected ',' or ']'", "a value can have only one anchor"),
    ("a: {b: !x «!y» 1}", "did not find expected ',' or '}'", "a value can have only one tag"),
    ("a: «&» b", "did not find expected alphabetic or numeric character", "quote a value that begins with `&`"),
    ("«:» b", "did not find expected key", "there is no key before the `:`"),
    ("? «[»a]\n: b", "invalid map key", "keys must be strings in Kubernetes, not mappings or lists"),
    ("«[»a]: b", "invalid map key", "keys must be strings in Kubernetes, not mappings or lists"),
    ("a: 1\n«?»\nb: 1", "map key is null", "keys must be strings; quote this key"),
    ("«~»: b", "map key is null", "keys must be strings; quote this key"),
    ("a: «.inf»", "json: unsupported value: +Inf", "JSON has no such number; quote it if it is a string"),
    ("a: «!!int x»", "cannot decode !!str `x` as a !!int", "remove the tag, or use a value of that type"),
    ("<<: «1»", "map merge requires map or sequence of maps as the value", "`<<` takes an alias of a mapping, or a list of them"),
    ("a: 1\n...\n«b: 2»", "did not find expected <document start>", "a document after `...` or a directive must start with `---`"),
    ("a:\n  - b\n «-» c", "did not find expected key", "the line is indented by 1 space, the lines before it by 0, 2 or 4"),
    ("containers:\n- name: a\n  image: b\n «env:» c", "did not find expected key", "the line is indented by 1 space, the lines before it by 0 or 2"),
    ("a: «}»\n", "did not find expected node content", "quote a value that begins with `}`"),
    ("- a\n«b:» 1", "did not find expected '-' indicator", "lines at this indentation must start with `- `"),
    ("a: 1\n«-» b", "did not find expected key", "the previous key already has a value, so a list cannot follow"),
    ("\"a\" : 1\n«\"b\"»\n", "could not find expected ':'", "a key is expected at this indentation; add `: ` after it"),
    ("a:\n  \"b\n  c\"«:» 1", "mapping values are not allowed in this context", "a key and its `:` must be on the same line"),
    ("a: &a1 1\nb: «*a2»", "unknown anchor 'a2' referenced", "`&a2` is not defined earlier in this document"),
    ("a: |\n b\n  c\n«d»\ne: 1", "could not find expected ':'", "a key is expected at this indentation; add `: ` after it"),
    ("command: [\"a\", «‹\"›b]»", "found unexpected end of stream", "the quote that opens here is never closed"),
    ("args: ‹[›\"--x=y\" «\"--z\"»]", "did not find expected ',' or ']'", "separate items in brackets with commas"),
    ("args: «‹[›»--a=b:c, \"d\"", "did not find expected ',' or ']'", "the `[` that opens here is never closed"),
    ("annotations: ‹{›a: b\n  c«:» d}", "did not find expected ',' or '}'", "a comma is missing, or the `{` that opens here is never closed"),
    ("a: \"b«\u{7}»\"", "control characters are not allowed", ""),
    ("x: «!!python/object/apply:os.system» [exit 7]", "could not determine a constructor for the tag 'tag:yaml.org,2002:python/object/apply:os.system'", "Kubernetes does not support tags that construct objects of a programming language"),
    ("a: «!!binary ===»", "!!binary value contains invalid base64 data", "remove the tag, or use a value of that type"),
    ("«18446744073709551615»: x", "unsupported map key of type: uint64", "keys must be strings; quote this key"),
];

/// The same for JSON, with the messages of Go's `encoding/json`.
const BROKEN_JSON: &[(&str, &str)] = &[
    (
        "{\"a\": 1,«}»",
        "invalid character '}' looking for beginning of object key string",
    ),
    ("{\"a\" «1»}", "invalid character '1' after object key"),
    (
        "{\"a\": 1 «\"»b\": 2}",
        "invalid character '\"' after object key:value pair",
    ),
    ("[1 «2»]", "invalid character '2' after array element"),
    (
        "[1,«]»",
        "invalid character ']' looking for beginning of value",
    ),
    (
        "{\"a\": tr«e»e}",
        "invalid character 'e' in literal true (expecting 'u')",
    ),
    (
        "{\"a\": 0«1»}",
        "invalid character '1' after object key:value pair",
    ),
    ("{\"a\": -«x»}", "invalid character 'x' in numeric literal"),
    (
        "{\"a\": \"\\«q»\"}",
        "invalid character 'q' in string escape code",
    ),
    (
        "{\"a\": \"\\u12«x»4\"}",
        "invalid character 'x' in \\u hexadecimal character escape",
    ),
    ("«‹{›»\"a\": [1, 2]", "unexpected end of JSON input"),
    (
        "{\"a\": «é»}",
        "invalid character 'é' looking for beginning of value",
    ),
];

/// The text without its marks, the bytes between `«»`, and those between `‹›`.
fn unmarked(marked: &str) -> (String, Span, Option<Span>) {
    let mut text = String::new();
    let mut places = [None; 4];
    for character in marked.chars() {
        match "«»‹›".chars().position(|mark| mark == character) {
            Some(mark) => places[mark] = Some(text.len()),
            None => text.push(character),
        }
    }
    let [start, end, opened, opened_end] = places;
    let span = |start: Option<usize>, end: Option<usize>| Some(Span::new(start?, end?));
    (
        text,
        span(start, end).expect("every text marks its error"),
        span(opened, opened_end),
    )
}

/// The first error of a text that has one.
fn error(text: &str, syntax: Syntax) -> Option<Error> {
    let mut tree = Tree::default();
    tree.parse(text, syntax);
    tree.documents().find_map(Document::error).cloned()
}

#[test]
fn broken_documents() {
    let mut wrong = Vec::new();
    for (marked, message, hint) in BROKEN {
        let (text, span, opened) = unmarked(marked);
        let Some(error) = error(&text, Syntax::Yaml) else {
            wrong.push(format!("{text:?} is accepted"));
            continue;
        };
        let found = (
            &*error.message,
            error.hint.as_deref().unwrap_or_default(),
            error.span,
            error.opened,
        );
        if found != (*message, *hint, span, opened) {
            wrong.push(format!(
                "{text:?}\n  {found:?}\n  {:?}",
                (message, hint, span, opened)
            ));
        }
    }
    assert!(
        wrong.is_empty(),
        "{} of {}:\n{}",
        wrong.len(),
        BROKEN.len(),
        wrong.join("\n")
    );
}

#[test]
fn broken_json() {
    for (marked, message) in BROKEN_JSON {
        let (text, span, opened) = unmarked(marked);
        let error = error(&text, Syntax::Json).unwrap_or_else(|| panic!("{text:?} is accepted"));
        assert_eq!(
            (&*error.message, error.span, error.opened),
            (*message, span, opened),
            "{text:?}"
        );
    }
}

/// Message and line of each document: the line counts from 0.
fn verdicts(text: &str) -> Vec<Option<String>> {
    let mut tree = Tree::default();
    tree.parse(text, Syntax::Yaml);
    tree.documents()
        .map(|document| document.error().map(|error| error.message.to_string()))
        .collect()
}

#[test]
fn neighbours_are_read() {
    let text = "a: 1\n---\nb: [\n---\nc: 'x\n---\n{{ d }}\n---\nd: \"\n...\n---\ne: 2\n";
    let mut tree = Tree::default();
    tree.parse(text, Syntax::Yaml);
    let whole: Vec<bool> = tree
        .documents()
        .map(|document| document.error().is_none())
        .collect();
    assert_eq!(whole, [true, false, false, false, false, true]);
    let last = tree
        .documents()
        .last()
        .and_then(Document::root)
        .and_then(|root| root.get("e"));
    assert_eq!(last.and_then(Node::as_i64), Some(2));
    let spans: Vec<&str> = tree
        .documents()
        .map(|document| &text[document.span().range()])
        .collect();
    assert_eq!(spans[0], "a: 1\n");
    assert_eq!(spans[1], "\nb: [\n");
    assert_eq!(spans[5], "\ne: 2\n");
}

#[test]
fn certain_content_is_kept() {
    let text = "metadata:\n  name: web\n  labels: {app: web}\nspec:\n  a: 1\n b: 2\nlost: true\n";
    let mut tree = Tree::default();
    tree.parse(text, Syntax::Yaml);
    let document = tree.documents().next().unwrap();
    assert!(document.error().is_some());
    let root = document.root().unwrap();
    assert_eq!(
        root.at("/metadata/name").and_then(Node::as_str).as_deref(),
        Some("web")
    );
    assert_eq!(root.at("/metadata/labels/app").map(Node::raw), Some("web"));
    assert_eq!(root.at("/spec/a").and_then(Node::as_i64), Some(1));
    assert!(root.get("lost").is_none());
}

#[test]
fn depth_is_limited() {
    for (open, close) in [("[", "]"), ("{a: ", "}"), ("- ", ""), ("? ", "")] {
        let deep = |depth: usize| format!("x:\n  {}1{}\n", open.repeat(depth), close.repeat(depth));
        assert_eq!(verdicts(&deep(100_000)).len(), 1);
        assert!(verdicts(&deep(100_000))[0].is_some(), "{open}");
        if open != "? " {
            assert_eq!(verdicts(&deep(990)), [None], "{open}");
        }
    }
    let message = verdicts(&format!("x: {}", "[".repeat(2000)));
    assert_eq!(message, [Some("exceeded max depth of 1000".to_owned())]);
}

#[test]
fn aliases_have_a_budget() {
    let laughs = |levels: usize| {
        let level = |i: usize| {
            format!(
                "a{i}: &a{i} [{}]\n",
                vec![format!("*a{}", i - 1); 10].join(", ")
            )
        };
        (1..levels).fold("a0: &a0 lol\n".to_owned(), |text, i| text + &level(i))
    };
    assert_eq!(verdicts(&laughs(3)), [None]);
    assert_eq!(
        verdicts(&laughs(12)),
        [Some("document contains excessive aliasing".to_owned())]
    );
    let many = format!("x:\n  - &a y\n{}", "  - *a\n".repeat(200_000));
    assert_eq!(verdicts(&many), [None]);
}
