//! Origins, tested by changing the place that is blamed and rendering again.
#![expect(clippy::print_stderr, reason = "shows what was measured")]

use std::ops::Range;

use seaworthy_base::files::{MemoryFiles, ProjectFiles};
use seaworthy_base::span::{RenderedText, Span};
use seaworthy_helm::{Chart, Release, ValuesLayer};
use seaworthy_testing::{Random, needs_shared, shared, stride};
use seaworthy_yaml::{Kind, Node, Syntax, Tree};
use walkdir::WalkDir;

use crate::chart;

#[test]
fn a_value_keeps_its_origin_through_functions() {
    let values = "name: needle\nmap: {key: needle}\nlist: [a, needle]\ntext: |\n  first\n  {{ .Release.Name }} needle\n";
    let helper = r#"{{ define "name" }}x-{{ .Values.name | trunc 63 | trimSuffix "-" }}{{ end }}"#;
    for (action, line) in [
        ("{{ .Values.none | default .Values.name | quote }}", 1),
        (
            r#"{{ printf "%s-%s" .Release.Name .Values.name | lower }}"#,
            1,
        ),
        (r#"{{ include "name" . | replace "-" "_" }}"#, 1),
        (r#"{{ tpl "{{ .Values.name }}" . }}"#, 1),
        ("{{ toYaml .Values.map | nindent 2 }}", 2),
        ("{{ (toYaml .Values.map | fromYaml).key }}", 2),
        ("{{ merge (dict) .Values.map | toJson }}", 2),
        ("{{ range .Values.list }}{{ . }}{{ end }}", 3),
        ("{{ tpl .Values.text . | quote }}", 6),
    ] {
        let template = format!("a: {action}");
        let output = chart(&[
            ("values.yaml", values),
            ("templates/_h.tpl", helper),
            ("templates/a.yaml", &template),
        ])
        .render(&Release::default())
        .output;
        let at = output.text.find("needle").unwrap();
        let (path, range) = blamed(&output, at).unwrap();
        assert_eq!(
            (path, values[..range.start].lines().count(), &values[range]),
            ("values.yaml", line, "n"),
            "{action}"
        );
        let outermost = output.first_written(Span::new(at, at + 1)).unwrap();
        assert_eq!(
            &*output.files[outermost.source.0 as usize], "templates/a.yaml",
            "{action}"
        );
    }
}

#[test]
fn the_last_layer_is_blamed_and_a_byte_order_mark_counts() {
    let chart = chart(&[
        ("values.yaml", "a: one\n"),
        ("templates/a.yaml", "\u{feff}Key: {{ .Values.a }}"),
    ]);
    let output = chart
        .render(&Release {
            values: vec![ValuesLayer::file("own.yaml", "\u{feff}a: two\n")],
            ..Release::default()
        })
        .output;
    assert_eq!(
        blamed(&output, output.text.find("two").unwrap()),
        Some(("own.yaml", 6..7))
    );
    assert_eq!(
        blamed(&output, output.text.find("\nKey").unwrap() + 1),
        Some(("templates/a.yaml", 3..4))
    );
}

/// The sampled field must change, and every other character that changes must blame the same place.
#[needs_shared("helm")]
#[test]
fn changing_the_blamed_place_changes_the_field() {
    let (mut random, mut tried, mut steering, mut wrong) = (Random(26), 0, 0, Vec::new());
    for sample in samples() {
        let fields = scalars(&sample.output.text);
        for _ in 0..5 {
            let field = fields[random.below(fields.len())].clone();
            let Some(at) = field
                .clone()
                .rfind(|&at| sample.output.text.as_bytes()[at].is_ascii_alphanumeric())
            else {
                continue;
            };
            // Computed text, such as the release name, leads to an action, which has no single character to change.
            let Some((path, range)) = blamed(&sample.output, at)
                .filter(|(path, range)| range.len() == 1 && !path.contains(".tgz/"))
            else {
                continue;
            };
            let Some(changed) = sample.change(path, range.clone()) else {
                steering += 1;
                continue;
            };
            tried += 1;
            let other = changed
                .iter()
                .find(|&&other| !sample.leads_to(other, path, &range));
            if !changed.contains(&at) || other.is_some() {
                wrong.push(format!(
                    "{path} {range:?}: {}",
                    sample.line(*other.unwrap_or(&at))
                ));
            }
        }
    }
    eprintln!("{tried} fields; {steering} more steer a condition or the order");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(tried >= 500 / stride(30) && steering * 4 < tried);
}

#[needs_shared("helm")]
#[test]
fn the_characters_of_a_value_lead_to_its_key() {
    let (mut random, mut all, mut traced) = (Random(62), 0, 0);
    for sample in samples() {
        let path = format!("{}/values.yaml", sample.path);
        let text = sample.text(&path);
        let mut values = scalars(&text);
        values.retain(|range| {
            range.len() > 2
                && sample
                    .output
                    .text
                    .contains(text[range.clone()].trim_matches(['"', '\'']))
        });
        for _ in 0..values.len().min(3) {
            let range = values.swap_remove(random.below(values.len()));
            let changed = sample.change(&path, range.clone()).unwrap_or_default();
            all += changed.len();
            traced += changed
                .iter()
                .filter(|&&at| sample.leads_to(at, &path, &range))
                .count();
        }
    }
    eprintln!("{traced} of {all} characters lead to their value");
    assert!(all > 0 && traced * 100 >= all * 95);
}

#[needs_shared("helm")]
#[test]
fn renaming_an_unused_key_changes_nothing() {
    for sample in samples() {
        let unused = Chart::load(&sample.project, &sample.path)
            .unwrap()
            .unused_defaults();
        let Some(path) = unused.first().map(|key| &key.place.path) else {
            continue;
        };
        let text = unused.iter().fold(sample.text(path), |text, key| {
            shifted(&text, key.place.span.range())
        });
        let mut changed = sample.project.clone();
        changed.insert(path, &text);
        assert!(
            render(&changed, &sample.path).is_some_and(|output| output.text == sample.output.text),
            "{path}"
        );
    }
}

/// A public chart that renders with its defaults.
struct Sample {
    project: MemoryFiles,
    path: String,
    output: RenderedText,
}

fn samples() -> impl Iterator<Item = Sample> {
    let charts = WalkDir::new(shared("helm/charts"))
        .max_depth(2)
        .sort_by_file_name();
    let charts = charts
        .into_iter()
        .filter_entry(|entry| entry.file_name() != "synthetic");
    let charts = charts
        .flatten()
        .filter(|entry| entry.depth() == 2 && entry.path().is_dir());
    charts.step_by(stride(23)).filter_map(|chart| {
        let path = chart.file_name().to_string_lossy().into_owned();
        let files = WalkDir::new(chart.path()).into_iter().flatten();
        let files = files.filter_map(|file| {
            let name = file.path().strip_prefix(chart.path()).ok()?.to_str()?;
            Some((
                format!("{path}/{}", name.replace('\\', "/")),
                std::fs::read(file.path()).ok()?,
            ))
        });
        let project = files.collect();
        let output = render(&project, &path).filter(|output| output.text.contains("\nkind: "))?;
        Some(Sample {
            project,
            path,
            output,
        })
    })
}

impl Sample {
    fn text(&self, path: &str) -> String {
        String::from_utf8_lossy(&self.project.read(path).unwrap_or_default()).into_owned()
    }

    fn line(&self, at: usize) -> &str {
        let start = self.output.text.as_bytes()[..at]
            .iter()
            .rposition(|byte| *byte == b'\n')
            .map_or(0, |end| end + 1);
        self.output.text[start..].lines().next().unwrap_or_default()
    }

    fn leads_to(&self, at: usize, path: &str, range: &Range<usize>) -> bool {
        blamed(&self.output, at).is_some_and(|(other, found)| {
            other == path && found.start < range.end && range.start < found.end
        })
    }

    /// The bytes of the output that change with a range of a file. `None` if more than text changes: its length, or the order of lines.
    ///
    /// Checksums are left out, because they depend on a whole file.
    fn change(&self, path: &str, range: Range<usize>) -> Option<Vec<usize>> {
        let (original, old) = (self.text(path), &self.output.text);
        let mut changed = self.project.clone();
        changed.insert(path, shifted(&original, range));
        let new = render(&changed, &self.path);
        let new = new.filter(|new| new.text.lines().map(str::len).eq(old.lines().map(str::len)))?;
        let is_checksum = |at| {
            ["checksum", "hash"]
                .iter()
                .any(|word| self.line(at).to_lowercase().contains(word))
        };
        Some(
            (0..old.len())
                .filter(|&at| old.as_bytes()[at] != new.text.as_bytes()[at] && !is_checksum(at))
                .collect(),
        )
    }
}

fn render(project: &MemoryFiles, path: &str) -> Option<RenderedText> {
    let rendering = Chart::load(project, path).ok()?.render(&Release {
        skip_schema_validation: true,
        ..Release::default()
    });
    rendering.errors.is_empty().then_some(rendering.output)
}

/// Replaces each letter and digit in a range by the next one.
fn shifted(text: &str, range: Range<usize>) -> String {
    let mut bytes = text.as_bytes().to_vec();
    for byte in bytes[range]
        .iter_mut()
        .filter(|byte| byte.is_ascii_alphanumeric())
    {
        *byte = if matches!(*byte, b'z' | b'Z' | b'9') {
            *byte - 1
        } else {
            *byte + 1
        };
    }
    String::from_utf8(bytes).unwrap()
}

/// The place that a byte of the output leads to: one byte if its range was copied, or else the whole origin.
fn blamed(output: &RenderedText, at: usize) -> Option<(&str, Range<usize>)> {
    let (range, id) = output.origins.overlapping(Span::new(at, at + 1)).next()?;
    let location = output.origins.chain(id).next()?.location;
    let start = location.span.range().start + at - range.range().start;
    Some((
        &output.files[location.source.0 as usize],
        if range.len() == location.span.len() {
            start..start + 1
        } else {
            location.span.range()
        },
    ))
}

/// The values of all fields, except booleans, null and kinds, which decide rather than say something.
fn scalars(text: &str) -> Vec<Range<usize>> {
    let mut tree = Tree::default();
    tree.parse(text, Syntax::Yaml);
    let (mut pending, mut found): (Vec<Node<'_>>, _) = (
        tree.documents()
            .filter_map(|document| document.root())
            .collect(),
        Vec::new(),
    );
    while let Some(node) = pending.pop() {
        pending.extend(node.items().chain(node.entries()));
        let is_plain_field = node.kind() == Kind::Scalar
            && node.as_bool().is_none()
            && node.key_text().as_deref() != Some("kind");
        found.extend(is_plain_field.then(|| node.span().range()));
    }
    found
}
