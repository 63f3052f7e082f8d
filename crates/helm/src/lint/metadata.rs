//! The errors of `helm lint` in `Chart.yaml`.

use seaworthy_base::value::SemVer;
use seaworthy_base::value::placeholder::is_placeholder;

use super::LintErrors;
use super::address::{is_email, is_request_url, is_url};
use crate::chart::Package;
use crate::files::ChartFile;
use crate::template::{WrittenContent, WrittenValue};

const SEMANTIC_VERSION: &str = "set a semantic version such as `version: 0.1.0`";
const FULL_URL: &str = "write a full URL that starts with `https://`";

/// What keeps Helm from loading a chart or a subchart, and does not keep seaworthy from rendering it.
pub(super) fn check_loading(files: &[ChartFile], package: &Package, errors: &mut LintErrors) {
    let (file, chart) = (&files[package.metadata_file], &package.metadata);
    let version = &package.version;
    if version.is_empty() {
        let place = file.at(chart.span_at("name"));
        errors.add(place, "`version` is missing", SEMANTIC_VERSION);
    } else if SemVer::parse(version).is_none() && !is_placeholder(version) {
        let message = format!("chart version `{version}` is not a semantic version");
        errors.add(file.at(chart.span_at("version")), message, SEMANTIC_VERSION);
    }
    if matches!(&*package.name, "." | "..") {
        let message = format!("chart name `{}` is not allowed", package.name);
        errors.add(file.at(chart.span_at("name")), message, "rename the chart");
    }
    let mut types = TypeCheck { file, errors };
    for key in ["keywords", "sources"] {
        for item in chart.items_at(key) {
            types.text(item, &format!("an item of `{key}`"));
        }
    }
    for entry in chart.get("annotations").map_or(&[][..], |it| it.entries()) {
        types.text(&entry.value, &format!("annotation `{}`", entry.key));
    }
    for maintainer in chart.items_at("maintainers") {
        types.mapping(maintainer, "maintainers", &["name", "email", "url"]);
    }
    for dependency in &package.dependencies {
        let (entry, file) = (&dependency.entry, &files[dependency.file]);
        types.file = file;
        let texts = ["name", "version", "repository", "condition", "alias"];
        types.mapping(entry, "dependencies", &texts);
        for value in entry.entries() {
            match (&*value.key, &value.value.content) {
                (_, WrittenContent::Null)
                | ("tags" | "import-values", WrittenContent::List(_))
                | ("enabled", WrittenContent::Bool(_)) => {}
                (key @ ("tags" | "import-values"), _) => {
                    types.fail(&value.value, &format!("`{key}`"), "a list");
                }
                ("enabled", _) => types.fail(&value.value, "`enabled`", "a boolean"),
                _ => {}
            }
        }
    }
}

/// Reports the values that Go cannot decode into their fields.
struct TypeCheck<'a> {
    file: &'a ChartFile,
    errors: &'a mut LintErrors,
}

impl TypeCheck<'_> {
    fn text(&mut self, value: &WrittenValue, subject: &str) {
        if matches!(
            value.content,
            WrittenContent::List(_) | WrittenContent::Map(_)
        ) {
            self.fail(value, subject, "a string");
        }
    }

    fn mapping(&mut self, item: &WrittenValue, list: &str, texts: &[&str]) {
        if !matches!(item.content, WrittenContent::Map(_)) {
            self.fail(
                item,
                &format!("an item of `{list}`"),
                "a mapping with `name`",
            );
        }
        for key in texts {
            if let Some(value) = field(item, key) {
                self.text(value, &format!("`{key}`"));
            }
        }
    }

    fn fail(&mut self, value: &WrittenValue, subject: &str, wanted: &str) {
        let place = self.file.at(value.span.first_line(&self.file.text));
        let message = format!("{subject} must be {wanted}");
        self.errors
            .add(place, message, "change the type of the value");
    }
}

/// The rules of `chartfile.go`, which apply only to the outermost chart.
pub(super) fn check_fields(file: &ChartFile, chart: &WrittenValue, errors: &mut LintErrors) {
    let mut add = |value: &WrittenValue, message: String, help| {
        errors.add(file.at(value.span.first_line(&file.text)), message, help);
    };
    const USE_V2: &str = "set `apiVersion: v2`";
    match filled(chart, "apiVersion") {
        None => add(
            chart.get("name").unwrap_or(chart),
            "`apiVersion` is missing".to_owned(),
            USE_V2,
        ),
        Some((value, text)) if text == "v1" => {
            let has_dependencies = !chart.items_at("dependencies").is_empty();
            let has_type = filled(chart, "type").is_some();
            for (key, is_set) in [("dependencies", has_dependencies), ("type", has_type)] {
                if is_set {
                    add(
                        value,
                        format!("`apiVersion: v1` does not allow `{key}`"),
                        USE_V2,
                    );
                }
            }
        }
        Some((value, text)) if text != "v2" && !is_placeholder(&text) => {
            add(
                value,
                format!("chart API version `{text}` is unknown"),
                USE_V2,
            );
        }
        Some(_) => {}
    }
    for entry in chart.entries() {
        let (key, value) = (&*entry.key, &entry.value);
        match (key, &value.content) {
            ("version" | "appVersion", WrittenContent::Number(_) | WrittenContent::Bool(_))
            | ("appVersion", WrittenContent::Null) => {
                add(
                    value,
                    format!("`{key}` must be a string"),
                    "put the value in quotes",
                );
            }
            ("version", _) if is_lowest_version(&value.text()) => {
                let message = "`version` must be greater than `0.0.0-0`".to_owned();
                add(value, message, SEMANTIC_VERSION);
            }
            _ => {}
        }
    }
    let maintainers = chart.items_at("maintainers").iter();
    for maintainer in maintainers.filter(|it| matches!(it.content, WrittenContent::Map(_))) {
        if filled(maintainer, "name").is_none() {
            add(
                maintainer,
                "maintainer has no `name`".to_owned(),
                "add `name`",
            );
        }
        if let Some((value, text)) = invalid(maintainer, "email", is_email) {
            let message = format!("`{text}` is not an email address");
            add(value, message, "correct the address, or remove `email`");
        }
        if let Some((value, text)) = invalid(maintainer, "url", is_url) {
            add(value, format!("`{text}` is not a URL"), FULL_URL);
        }
    }
    let sources = chart.items_at("sources").iter();
    let sources = sources
        .filter(|it| !matches!(it.content, WrittenContent::List(_) | WrittenContent::Map(_)))
        .map(|source| (source, source.text()))
        .filter(|(_, text)| !is_request_url(text) && !is_placeholder(text));
    for (value, text) in sources.chain(invalid(chart, "icon", is_request_url)) {
        add(
            value,
            format!("`{text}` is not a URL with a scheme"),
            FULL_URL,
        );
    }
}

fn is_lowest_version(text: &str) -> bool {
    SemVer::parse(text).is_some_and(|it| it.numbers == [0; 3] && it.prerelease == "0")
}

/// Go matches the keys of a struct in any case.
fn field<'w>(mapping: &'w WrittenValue, key: &str) -> Option<&'w WrittenValue> {
    let mut entries = mapping.entries().iter();
    Some(&entries.find(|it| it.key.eq_ignore_ascii_case(key))?.value)
}

fn filled<'w>(mapping: &'w WrittenValue, key: &str) -> Option<(&'w WrittenValue, String)> {
    let value = field(mapping, key)?;
    Some((value, value.text())).filter(|(_, text)| !text.is_empty())
}

fn invalid<'w>(
    mapping: &'w WrittenValue,
    key: &str,
    is_valid: fn(&str) -> bool,
) -> Option<(&'w WrittenValue, String)> {
    filled(mapping, key).filter(|(_, text)| !is_valid(text) && !is_placeholder(text))
}
