//! From the text of each template to Helm's output: splits it into documents, sorts them, and records their origins.

use std::collections::BTreeSet;
use std::ops::Range;

use seaworthy_base::span::{Location, Origin, OriginId, OriginRole, Origins, SourceId, Span};
use seaworthy_yaml::{Kind, Node, Syntax, Tree};

use super::context::Context;
use super::glob::FileGlob;
use super::holes::IncompleteOutput;
use super::mistakes::PrintedMistakes;
use super::render::MAX_ERRORS;
use super::template::{CallFrame, SourceRole, TextBuilder, TextSource, yaml_error};
use super::{ChartOutput, Error, ErrorCause, ErrorKind, RandomValue};

/// Helm's `InstallOrder`. Helm 3 lacks the last two.
const INSTALL_ORDER: &str = "PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy PodDisruptionBudget \
    ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition \
    ClusterRole ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service \
    DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass \
    Ingress APIService MutatingWebhookConfiguration ValidatingWebhookConfiguration";
const HOOKS: &str = "pre-install post-install pre-delete post-delete pre-upgrade post-upgrade pre-rollback post-rollback test test-success";

/// The output of one template.
pub(super) struct RenderedFile<'a> {
    pub name: &'a str,
    text: TextBuilder,
    /// If the output lacks something: the offsets in the template of the actions that would print it.
    holes: Option<BTreeSet<u32>>,
    has_lookup: bool,
}

impl<'a> RenderedFile<'a> {
    pub(super) fn new(
        name: &'a str,
        mut text: TextBuilder,
        holes: Option<BTreeSet<u32>>,
        has_lookup: bool,
    ) -> Self {
        if holes.is_some() {
            // A placeholder on a line of its own represents a whole block, and would not be valid YAML.
            let all = text.as_text();
            let lines = all
                .text
                .lines()
                .map(str::trim)
                .filter(|line| !line.is_empty())
                .map(|line| all.range_of(line));
            text = TextBuilder::without(
                &all,
                lines.filter(|line| {
                    all.source_of(line.start..line.start + 1).role == SourceRole::Gap
                }),
            );
        }
        Self {
            name,
            text,
            holes,
            has_lookup,
        }
    }
}

impl RenderedFile<'_> {
    pub(super) fn printed(&self) -> &str {
        &self.text.text
    }
}

struct RenderedDocument<'f> {
    file: &'f RenderedFile<'f>,
    range: Range<usize>,
    kind: String,
    hooks: Vec<String>,
}

pub(super) fn write(
    context: &Context<'_>,
    crds: &[(String, usize)],
    files: &[RenderedFile<'_>],
    frames: &[CallFrame],
    rendering: &mut ChartOutput,
) -> Result<(), Error> {
    let release = context.release;
    let crds = crds.iter().map(|(name, file)| {
        let mut text = TextBuilder::default();
        text.push(&context.content(*file));
        context
            .spend(text.text.len() / 2)
            .map(|()| RenderedFile::new(name, text, None, false))
    });
    let crds = crds.collect::<Result<Vec<_>, _>>()?;
    let mut documents: Vec<_> = crds
        .iter()
        .map(|file| RenderedDocument {
            file,
            range: 0..file.text.text.len(),
            kind: String::new(),
            hooks: Vec::new(),
        })
        .collect();
    documents.extend(sorted_documents(
        context,
        files,
        frames,
        &mut rendering.errors,
    )?);
    let complete = files.iter().filter(|file| file.holes.is_none());
    rendering.lint_errors = complete
        .filter_map(|file| super::lint::check_output(context, file.name, &file.text.as_text()))
        .collect();
    let mut shown: Vec<_> = documents
        .iter()
        .filter(|_| release.show_only.is_empty())
        .collect();
    for pattern in &release.show_only {
        let (glob, before) = (FileGlob::parse(pattern, false), shown.len());
        shown.extend(documents.iter().filter(|document| {
            glob.as_ref()
                .zip(document.file.name.split_once('/'))
                .is_some_and(|(glob, (_, name))| glob.matches(name))
        }));
        if shown.len() == before {
            return Err(Error::new(
                ErrorKind::Values,
                format!("could not find template {pattern} in chart"),
                None,
            ));
        }
    }
    let (mut out, mut misprinted) = (
        TextBuilder::default(),
        PrintedMistakes::new(context, frames),
    );
    // Helm trims the text of all manifests and adds one line break, even if the text is empty. The hooks follow it.
    let last_manifest = documents.iter().rfind(|document| document.hooks.is_empty());
    if last_manifest.is_none() && release.show_only.is_empty() {
        out.push_str("\n");
    }
    for document in shown {
        let (file, mut range) = (document.file, document.range.clone());
        if last_manifest.is_some_and(|last| std::ptr::eq(last, document)) {
            range.end = range.start + file.text.text[range.clone()].trim_end().len();
        }
        let (first_segment, start) = (out.segments.len(), out.text.len());
        out.push_str(&format!("---\n# Source: {}\n", file.name));
        out.push_range(&file.text.as_text(), range);
        out.push_str(if release.show_only.is_empty() || context.is_v3() {
            "\n"
        } else {
            "\n\n"
        });
        misprinted.search(&out, first_segment, start);

        // Hooks are created again on every run anyway.
        let random = out.segments[first_segment..].iter().filter(|segment| {
            segment.source.role == SourceRole::Random && document.hooks.is_empty()
        });
        let calls = random.filter_map(|segment| context.locate(segment.source));
        rendering.random.extend(calls.map(|call| RandomValue {
            call,
            kind: document.kind.clone(),
            has_lookup: file.has_lookup,
        }));
    }
    context.spend(if out.is_full() { usize::MAX } else { 0 })?;
    rendering.misprinted = misprinted.found;
    record_origins(&out, frames, rendering);
    rendering.output.text = out.text;
    Ok(())
}

fn sorted_documents<'f>(
    context: &Context<'_>,
    files: &'f [RenderedFile<'f>],
    frames: &[CallFrame],
    errors: &mut Vec<Error>,
) -> Result<Vec<RenderedDocument<'f>>, Error> {
    let (mut tree, mut documents) = (Tree::default(), Vec::new());
    for file in files {
        for text in split(&file.text.text, context.is_v3()) {
            context.spend(500)?;
            let range = file.text.as_text().range_of(text);
            match read_head(&mut tree, text) {
                Ok((kind, hooks)) => documents.push(RenderedDocument {
                    file,
                    range,
                    kind,
                    hooks,
                }),
                Err(_) if errors.len() >= MAX_ERRORS => {}
                Err(problem) if !problem.is_certain(context, file, range.clone(), frames) => {}
                Err(problem) => errors.push(problem.locate(context, file, range.start, frames)),
            }
        }
    }
    let release = context.release;
    // Helm drops a document with an unknown hook. When checking, a rule reports it.
    let is_known =
        |hook: &str| context.chart.allows_gaps || HOOKS.split(' ').any(|known| known == hook);
    documents.retain(|document| {
        document.hooks.iter().all(|hook| {
            is_known(hook) && !release.no_hooks && !(release.skip_tests && hook.starts_with("test"))
        })
    });
    let order: Vec<_> = INSTALL_ORDER.split(' ').collect();
    let order = &order[..order.len() - if context.is_v3() { 2 } else { 0 }];
    // Helm prints hooks last and sorts them by kind, not by weight. Unknown kinds follow the known ones, by name.
    documents.sort_by_cached_key(|document| {
        (
            !document.hooks.is_empty(),
            order
                .iter()
                .position(|kind| *kind == document.kind)
                .unwrap_or(order.len()),
            document.kind.clone(),
        )
    });
    Ok(documents)
}

/// Splits at each `---` that begins a line, even if text follows it.
fn split(text: &str, is_v3: bool) -> Vec<&str> {
    let (mut rest, mut parts) = (text.trim_start(), Vec::new());
    rest = rest.strip_prefix("---").unwrap_or(rest);
    loop {
        // Helm 3 skips all white space after a separator, and so misses a second one that follows directly.
        rest = if is_v3 { rest.trim() } else { rest };
        let end = memchr::memmem::find(rest.as_bytes(), b"\n---");
        let part = end.map_or(rest, |end| &rest[..=end]);
        parts.extend(
            Some(if is_v3 {
                part.trim()
            } else {
                part.trim_start()
            })
            .filter(|part| !part.is_empty()),
        );
        match end {
            Some(end) => rest = &rest[end + 4..],
            None => return parts,
        }
    }
}

/// Why Helm cannot read a rendered document.
struct DocumentError {
    span: Span,
    message: String,
    helm_text: String,
}

/// The kind and the hooks of a document.
fn read_head(tree: &mut Tree, text: &str) -> Result<(String, Vec<String>), DocumentError> {
    tree.parse(text, Syntax::Yaml);
    let document = tree.documents().next();
    if let Some(error) = document.and_then(|document| document.error()) {
        return Err(DocumentError {
            span: error.span,
            message: format!("the output is not valid YAML: {}", error.message),
            helm_text: yaml_error(text, error),
        });
    }
    let Some(root) = document
        .and_then(|document| document.root())
        .filter(|root| !root.is_null())
    else {
        return Ok(Default::default());
    };
    // Helm decodes each document into `SimpleHead`, so only these fields must have the right type.
    let annotations = root.at("/metadata/annotations");
    let mappings = [Some(root), root.get("metadata"), annotations]
        .into_iter()
        .flatten()
        .map(|node| (node, Kind::Mapping, "a mapping"));
    let strings = ["/apiVersion", "/kind", "/metadata/name"]
        .into_iter()
        .filter_map(|pointer| root.at(pointer))
        .chain(annotations.into_iter().flat_map(Node::entries));
    if let Some((node, _, wanted)) = mappings
        .chain(strings.map(|node| (node, Kind::Scalar, "a string")))
        .find(|(node, kind, _)| node.kind() != *kind)
    {
        let message = format!(
            "{} must be {wanted}",
            node.key_text().map_or_else(
                || "the rendered document".to_owned(),
                |key| format!("the rendered `{key}`")
            )
        );
        return Err(DocumentError {
            span: node.span().first_line(text),
            helm_text: format!("error unmarshaling JSON: {message}"),
            message,
        });
    }
    let hooks = annotations.and_then(|annotations| annotations.get_written("helm.sh/hook"));
    let hooks = hooks.map(|hooks| {
        hooks
            .text()
            .split(',')
            .map(|hook| hook.trim().to_lowercase())
            .collect()
    });
    Ok((
        root.get("kind")
            .map(|kind| kind.text().into_owned())
            .unwrap_or_default(),
        hooks.unwrap_or_default(),
    ))
}

impl DocumentError {
    /// Whether it does not depend on what the file lacks. `document` is a range of the file's output.
    fn is_certain(
        &self,
        context: &Context<'_>,
        file: &RenderedFile<'_>,
        document: Range<usize>,
        frames: &[CallFrame],
    ) -> bool {
        file.holes.as_ref().is_none_or(|holes| {
            let output = IncompleteOutput {
                context,
                frames,
                text: file.text.as_text(),
                holes,
            };
            output.is_broken_at(document.clone(), document.start + self.span.start as usize)
        })
    }

    /// `offset` is where the document starts in the file's output.
    fn locate(
        self,
        context: &Context<'_>,
        file: &RenderedFile<'_>,
        offset: usize,
        frames: &[CallFrame],
    ) -> Error {
        let text = file.text.as_text();
        let at =
            (offset + self.span.start as usize).min(text.text.trim_end().len().saturating_sub(1));
        let segment_at = |at: usize| {
            text.segments.get(
                text.segments
                    .partition_point(|segment| segment.end as usize <= at),
            )
        };
        let line_start = |at: usize| {
            memchr::memrchr(b'\n', &text.text.as_bytes()[..at]).map_or(0, |end| end + 1)
        };
        let (line, previous) = (
            line_start(at),
            line_start(text.text[..line_start(at)].trim_end().len()),
        );
        let segment = segment_at(at);
        let calls = std::iter::successors(
            segment.and_then(|segment| frame(frames, segment.frame)),
            |inner| frame(frames, inner.parent),
        );
        let mut sources = vec![(
            text.source_of(at..(offset + self.span.end as usize).max(at + 1)),
            "output written here",
        )];
        sources.extend(
            calls
                .take(10)
                .map(|call| (call.source, "printed from here")),
        );
        // The parser notices wrong indentation in the first line that was inserted, or in the line after the last.
        let inserted_in = |start: usize| {
            let end = text.text[start..]
                .find('\n')
                .map_or(text.text.len(), |length| start + length);
            (start..end)
                .filter_map(segment_at)
                .map(|segment| segment.source)
                .find(|source| source.role == SourceRole::Indent)
        };
        let is_about_structure = ["did not find expected", "not allowed in this context"]
            .iter()
            .any(|words| self.message.contains(words));
        let (own, before) = (inserted_in(line), inserted_in(previous));
        // After a block, "not allowed" is about indentation only if the line looks like a continuation.
        let depth = |start: usize| {
            text.text[start..]
                .bytes()
                .take_while(|byte| *byte == b' ')
                .count()
        };
        let before = before.filter(|_| {
            own.is_some() || !self.message.contains("not allowed") || depth(line) > depth(previous)
        });
        let is_inside_block = own == before
            && segment_at(previous).is_some_and(|segment| Some(segment.source) == own);
        let (mut message, mut cause) = (self.message, ErrorCause::Other);
        if let Some(indent) = own
            .or(before)
            .filter(|_| is_about_structure && !is_inside_block)
        {
            sources.insert(0, (indent, ""));
            cause = ErrorCause::Template;
            message = message.replace(
                "the output is not valid YAML",
                "the indented output is not valid YAML",
            );
        }
        let mut places = sources
            .into_iter()
            .filter_map(|(source, label)| Some((context.locate(source)?, label.to_owned())));
        let mut error = Error::new(
            ErrorKind::Output,
            message,
            places.next().map(|(place, _)| place),
        );
        error.related.extend(places);
        error.because(cause).with_helm_wording(format!(
            "YAML parse error on {}: {}",
            file.name, self.helm_text
        ))
    }
}

fn frame(frames: &[CallFrame], number: u32) -> Option<&CallFrame> {
    frames.get((number as usize).checked_sub(1)?)
}

fn record_origins(out: &TextBuilder, frames: &[CallFrame], rendering: &mut ChartOutput) {
    let origins = &mut rendering.output.origins;
    let mut known = vec![None; frames.len() + 1];
    for segment in &out.segments {
        let printed_by = frame_origin(origins, frames, &mut known, segment.frame);
        let origin = if segment.source.role == SourceRole::Indent {
            printed_by
        } else {
            add_origin(origins, segment.source, printed_by)
        };
        origins.extend_to(segment.end as usize, origin);
    }
}

fn frame_origin(
    origins: &mut Origins,
    frames: &[CallFrame],
    known: &mut [Option<OriginId>],
    number: u32,
) -> Option<OriginId> {
    if known[number as usize].is_none() {
        let frame = frame(frames, number)?;
        let parent = frame_origin(origins, frames, known, frame.parent);
        known[number as usize] = add_origin(origins, frame.source, parent);
    }
    known[number as usize]
}

fn add_origin(
    origins: &mut Origins,
    source: TextSource,
    previous: Option<OriginId>,
) -> Option<OriginId> {
    let role = match source.role {
        SourceRole::None => return previous,
        SourceRole::Value => OriginRole::Value,
        SourceRole::Random | SourceRole::Gap => OriginRole::Placeholder,
        _ => OriginRole::Template,
    };
    Some(origins.add(Origin {
        location: Location {
            source: SourceId(source.file),
            span: source.span,
        },
        role,
        previous,
    }))
}
