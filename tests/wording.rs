//! Checks the countable parts of the writing style in `rules/`.
//!
//! Messages are read from the carets in each rule's examples. `tests/rules.rs` proves that the rules print exactly these.

use std::fs;
use std::sync::LazyLock;

use seaworthy_engine::example;
use serde_yaml::Value;
use walkdir::WalkDir;

const MAX_TITLE_CHARACTERS: usize = 60;
const MAX_MESSAGE_CHARACTERS: usize = 90;
const MAX_HELP_WORDS: usize = 12;
const MAX_SENTENCE_WORDS: usize = 25;

/// Words that usually hide the subject or paraphrase a technical term.
const AVOIDED: &str = "who|whoever|nobody|somebody|anybody|everybody|stands|lies|told|said|is no|no more|any more|\
    , too|one that|of your own|may|folder|folders|mend|mended|anew|he|his|him";

/// Ordinary English phrases that contain an avoided word.
const ACCEPTED: &[&str] = &["anyone who", "attacker who", "there is no", "is no longer"];

/// Rules that quote a parser, Helm, the API server or a policy. Users search their logs for that exact text.
const QUOTING: &[&str] = &[
    "admission-policy-violated",
    "chart-render-failed",
    "cron-schedule-invalid",
    "label-invalid",
    "object-invalid",
    "resource-name-invalid",
    "yaml-syntax-error",
];

/// Rules that also report documents, templates, patches or comments without a name.
const NAMELESS: &[&str] = &[
    "chart-render-failed",
    "control-plane-quorum-unsafe",
    "kustomize-patch-unmatched",
    "suppression-ineffective",
    "yaml-not-portable",
    "yaml-syntax-error",
];

#[test]
fn titles_are_short_headlines() {
    require(&[Part::Title], |_, title| {
        let has_article = ["A ", "An ", "The "].iter().any(|it| title.starts_with(it));
        title.chars().count() <= MAX_TITLE_CHARACTERS && !has_article && !title.ends_with('.')
    });
}

#[test]
fn messages_fit_on_one_line() {
    require(&[Part::Message], |rule, message| {
        QUOTING.contains(&rule) || counted_length(message) <= MAX_MESSAGE_CHARACTERS
    });
}

/// The name is that of the object, or of its container, volume, image, component or field.
#[test]
fn messages_name_their_subject() {
    require(&[Part::Message], |rule, message| {
        let mut names = message.split('`').skip(1).step_by(2);
        let is_vague = ["this ", "it "].iter().any(|it| message.starts_with(it));
        NAMELESS.contains(&rule) || names.any(|name| !name.is_empty()) && !is_vague
    });
}

#[test]
fn help_is_short() {
    require(&[Part::Help], |_, help| {
        without_code(help).split_whitespace().count() <= MAX_HELP_WORDS
    });
}

#[test]
fn sentences_are_short() {
    require(&[Part::Sentence], |_, sentence| {
        sentence.split_whitespace().count() <= MAX_SENTENCE_WORDS
    });
}

#[test]
fn rules_use_plain_words() {
    let parts = [Part::Title, Part::Sentence, Part::Help, Part::Label];
    require(&parts, |_, text| is_plain(text));
    require(&[Part::Message], |rule, message| {
        QUOTING.contains(&rule) || is_plain(message)
    });
}

#[test]
fn comments_use_plain_words() {
    require(&[Part::Comment], |_, comment| is_plain(comment));
}

#[derive(Clone, Copy, PartialEq)]
enum Part {
    Title,
    /// One sentence of the explanation.
    Sentence,
    /// The first line of a help text, without the YAML to paste.
    Help,
    Message,
    Label,
    /// One comment line in an example or in the code.
    Comment,
}

/// The texts of one file.
type Texts = Vec<(Part, String)>;

/// The texts of every file, with the file's name.
static FILES: LazyLock<Vec<(String, Texts)>> = LazyLock::new(|| {
    let entries = WalkDir::new("rules").min_depth(2).into_iter();
    let paths = entries.map(|entry| entry.unwrap().into_path());
    let files = paths
        .filter(|path| path.is_file() && !path.starts_with("rules/tables"))
        .map(|path| {
            let source = fs::read_to_string(&path).unwrap();
            let texts = match path
                .extension()
                .is_some_and(|extension| extension == "yaml")
            {
                true => rule_texts(&source),
                false => comments(&source, "//"),
            };
            (path.file_stem().unwrap().display().to_string(), texts)
        });
    files.collect()
});

/// Fails with a list of the texts that `accepts` rejects. It gets the file's name and the text.
fn require(parts: &[Part], accepts: impl Fn(&str, &str) -> bool) {
    let (mut checked, mut rejected) = (0, Vec::new());
    for (name, texts) in FILES.iter() {
        for (_, text) in texts.iter().filter(|(part, _)| parts.contains(part)) {
            checked += 1;
            if !accepts(name, text) {
                rejected.push(format!("{name}: {text}"));
            }
        }
    }
    assert!(checked > 300, "found only {checked} texts");
    assert!(rejected.is_empty(), "rewrite:\n{}", rejected.join("\n"));
}

fn rule_texts(source: &str) -> Texts {
    let rule: Value = serde_yaml::from_str(source).unwrap();
    let mut texts = comments(source, "# ");
    texts.push((Part::Title, rule["summary"].as_str().unwrap().to_owned()));
    let docs = without_code(rule["docs"].as_str().unwrap());
    let docs = docs.replace("\n\n", ". ").replace("\n- ", ". ");
    for sentence in docs.replace('\n', " ").split(". ") {
        texts.push((Part::Sentence, sentence.to_owned()));
    }
    let cases = rule["cases"].as_mapping().into_iter().flatten();
    for owner in cases.map(|(_, case)| case).chain([&rule]) {
        let help = owner["help"].as_str().and_then(|help| help.lines().next());
        texts.extend(help.map(|help| (Part::Help, help.to_owned())));
    }
    for caret in example::expected(source) {
        let part = if caret.is_label {
            Part::Label
        } else {
            Part::Message
        };
        texts.push((
            part,
            caret.message.trim_start_matches("possible: ").to_owned(),
        ));
    }
    texts
}

fn comments(source: &str, marker: &str) -> Texts {
    let lines = source.lines().map(str::trim_start);
    lines
        .filter(|line| line.starts_with(marker) && !example::is_mark(line))
        .map(|line| (Part::Comment, line.to_owned()))
        .collect()
}

/// Counts characters. A field path can have any length, so only its last key counts.
fn counted_length(message: &str) -> usize {
    let paths = message.split('`').filter(|part| part.starts_with("spec."));
    let parents: usize = paths.filter_map(|path| Some(path.rfind('.')? + 1)).sum();
    message.chars().count() - parents
}

/// Replaces each span in backticks with one word.
fn without_code(text: &str) -> String {
    text.split('`').step_by(2).collect::<Vec<_>>().join("X")
}

fn is_plain(text: &str) -> bool {
    let text = without_code(text).to_lowercase().replace(',', " , ");
    let words = text.split([' ', '.', ':', ';', '(', ')', '\'']);
    let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
    let mut text = format!(" {} ", words.join(" "));
    for phrase in ACCEPTED {
        text = text.replace(phrase, "");
    }
    !AVOIDED
        .split('|')
        .any(|word| text.contains(&format!(" {word} ")))
}
