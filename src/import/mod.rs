//! Converts the configurations of other linters to `seaworthy.yaml`.

mod checkov;
mod kube_linter;
mod kubeconform;
mod kubescape;
mod pattern;
mod peer;
mod polaris;
mod trivy;
mod write;

use seaworthy_engine::{Activation, RuleDefinition};
use seaworthy_yaml::{Node, Tree};

use peer::Peer;

/// The converted settings. `Display` writes them as YAML.
#[derive(Clone, Debug, std::default::Default)]
pub struct Imported {
    /// The files and flags it comes from.
    from: Vec<String>,
    select: Vec<NotedValue>,
    ignore: Vec<NotedValue>,
    rules: Vec<(NotedValue, &'static str)>,
    exclude: Vec<NotedValue>,
    overrides: Vec<ImportedOverride>,
    kubernetes: Option<String>,
    fail_on: Option<&'static str>,
    /// The settings that were not converted, each as `file:line: message`.
    pub left: Vec<String>,
}

/// A value for the new file, with a note about its source.
#[derive(Clone, Debug, PartialEq, Eq)]
struct NotedValue {
    text: String,
    note: String,
}

/// An entry of `overrides`.
#[derive(Clone, Debug, std::default::Default)]
struct ImportedOverride {
    /// Keys of an override, each with its patterns.
    places: Vec<(&'static str, Vec<String>)>,
    labels: Vec<(String, String)>,
    /// The rules to disable.
    off: Vec<String>,
    /// The rules to suppress.
    accepted: Vec<String>,
    reason: String,
    until: Option<String>,
}

/// A file that is being read.
struct ImportedFile<'t> {
    name: &'t str,
    text: &'t str,
}

impl Imported {
    /// Converts one file. Its name or contents identify the linter.
    ///
    /// # Errors
    ///
    /// When the linter is unknown or the file does not parse.
    pub fn add(&mut self, name: &str, text: &str, rules: &[RuleDefinition]) -> Result<(), String> {
        self.from.push(format!("`{name}`"));
        let file = ImportedFile { name, text };
        let base = name.rsplit('/').next().unwrap_or(name);
        let is_yaml = base.ends_with(".yaml") || base.ends_with(".yml");
        if base.contains("trivyignore") && !is_yaml {
            trivy::lines(&file, &Peer::new("trivy", rules), self);
            return Ok(());
        }
        let tree = Tree::from_yaml(text);
        let document = tree.documents().next();
        if let Some(error) = document.and_then(|document| document.error().cloned()) {
            let line = file.line(error.span.start);
            return Err(format!("{name}:{line}: {}", error.message));
        }
        let Some(root) = document.and_then(|document| document.root()) else {
            return Ok(());
        };
        match detect_linter(base, root) {
            Some("kube-linter") => {
                kube_linter::read(&file, root, &Peer::new("kube-linter", rules), self)
            }
            Some("checkov") => checkov::read(&file, root, &Peer::new("checkov", rules), self),
            Some("polaris") => polaris::read(&file, root, &Peer::new("polaris", rules), self),
            Some("trivy") => trivy::read(&file, root, &Peer::new("trivy", rules), self),
            Some(_) => kubescape::read(&file, root, &Peer::new("kubescape", rules), self),
            None => {
                return Err(format!(
                    "`{name}` is not a configuration of kube-linter, checkov, polaris, trivy or kubescape"
                ));
            }
        }
        Ok(())
    }

    /// Converts kubeconform flags.
    pub fn add_kubeconform(&mut self, flags: &str) {
        self.from.push("the flags of kubeconform".to_owned());
        kubeconform::read(flags, self);
    }

    fn select(&mut self, word: &str, note: &str) {
        add(&mut self.select, word, note);
    }

    /// Runs a rule or profile next to the default rules, and lets each of its findings fail the run.
    fn gate(&mut self, selector: &str, note: &str) {
        self.select("default", "");
        self.fail(selector, note);
    }

    /// Runs a rule or profile, and lets each of its findings fail the run.
    fn fail(&mut self, selector: &str, note: &str) {
        self.select(selector, note);
        let note = if note == selector { "" } else { note };
        self.rules.push((
            NotedValue {
                text: selector.to_owned(),
                note: note.to_owned(),
            },
            "error",
        ));
    }

    fn ignore(&mut self, word: &str, note: &str) {
        add(&mut self.ignore, word, note);
    }

    fn exclude(&mut self, word: &str, note: &str) {
        add(&mut self.exclude, word, note);
    }

    /// Records an ID that no rule matches.
    fn unknown(&mut self, file: &ImportedFile<'_>, at: Node<'_>, peer: &Peer<'_>, id: &str) {
        if peer.rules_of(id).is_empty() {
            let words = format!("no rule matches the {} check `{id}`", peer.name);
            self.leave(file, at, &words);
        }
    }

    /// Sets the severity of a rule, and selects it if it is opt-in.
    fn level(&mut self, rule: &RuleDefinition, note: String, level: &'static str) {
        if level != "off" && rule.file.default == Activation::OptIn {
            self.select("default", "");
            self.select(&rule.id, &note);
        }
        let text = rule.id.clone();
        self.rules.push((NotedValue { text, note }, level));
    }

    fn leave(&mut self, file: &ImportedFile<'_>, at: Node<'_>, words: &str) {
        let line = file.line(at.key().unwrap_or(at).span().start);
        self.left.push(format!("{}:{line}: {words}", file.name));
    }
}

/// Adds a value, or extends the note of an existing one.
fn add(words: &mut Vec<NotedValue>, text: &str, note: &str) {
    let note = if note == text { "" } else { note };
    match words.iter_mut().find(|word| word.text == text) {
        // The first source had the same name and needed no note.
        Some(word) if word.note.is_empty() && !note.is_empty() => {
            word.note = format!("{text}, {note}");
        }
        Some(word) if !note.is_empty() && !word.note.contains(note) => {
            word.note = format!("{}, {note}", word.note);
        }
        Some(_) => {}
        None => words.push(NotedValue {
            text: text.to_owned(),
            note: note.to_owned(),
        }),
    }
}

impl ImportedFile<'_> {
    /// The line of a byte, from 1.
    fn line(&self, byte: u32) -> usize {
        let before = self
            .text
            .as_bytes()
            .get(..byte as usize)
            .unwrap_or_default();
        1 + memchr::memchr_iter(b'\n', before).count()
    }
}

/// Identifies the linter by the file name, or else by the keys.
fn detect_linter(name: &str, root: Node<'_>) -> Option<&'static str> {
    let names = [
        ("kube-linter", "kube-linter"),
        ("kubelinter", "kube-linter"),
        ("checkov", "checkov"),
        ("polaris", "polaris"),
        ("trivyignore", "trivy"),
    ];
    if let Some((_, peer)) = names.iter().find(|(part, _)| name.contains(part)) {
        return Some(peer);
    }
    let has = |keys: &[&str]| keys.iter().any(|key| root.get(key).is_some());
    let is_exception = |item: Node<'_>| item.get("posturePolicies").is_some();
    let checks = root.get("checks");
    let lists = [
        "addAllBuiltIn",
        "doNotAutoAddDefaults",
        "include",
        "exclude",
        "ignorePaths",
    ];
    if root.items().any(is_exception) {
        Some("kubescape")
    } else if has(&["misconfigurations", "vulnerabilities"]) {
        Some("trivy")
    } else if has(&["skip-check", "check", "skip-path", "framework"]) {
        Some("checkov")
    } else if checks.is_some_and(|checks| lists.iter().any(|key| checks.get(key).is_some())) {
        Some("kube-linter")
    } else if checks.is_some() || has(&["exemptions"]) {
        Some("polaris")
    } else {
        None
    }
}

/// The strings of a list, or the one string there is, or those between commas in it; each with its node.
fn strings<'t>(node: Option<Node<'t>>) -> Vec<(String, Node<'t>)> {
    let Some(node) = node else {
        return Vec::new();
    };
    let single = (node.is_empty() && node.as_str().is_some()).then_some(node);
    let items = node.items().chain(single);
    let words = items.flat_map(|item| {
        let text = item.text().into_owned();
        let words = text.split(',').map(|word| (word.trim().to_owned(), item));
        words.collect::<Vec<_>>()
    });
    words.filter(|(word, _)| !word.is_empty()).collect()
}
