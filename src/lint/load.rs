//! Reads and parses the texts of one set, and collects their objects.

use std::sync::Arc;

use rustc_hash::FxHashMap;
use seaworthy_base::span::SourceId;
use seaworthy_base::value::contains;
use seaworthy_model::{
    Object, ObjectSet, ValuesFiles, is_named_cluster_scoped, is_template, name_charts, objects,
};
use seaworthy_project::source::SourceKind;
use seaworthy_yaml::{Document, Tree};

use super::file_set::{FileSet, GroupedBy};
use super::rendered::RenderedProject;
use super::source_map::SourceMap;
use super::{Input, Loaded};

/// The texts of a set.
pub(super) fn read(project: &Loaded<'_>, file_set: &FileSet) -> Vec<Input> {
    let input = |&id: &SourceId| {
        let source = &project.discovery[id];
        let text = project
            .scan
            .take(id)
            .map_or_else(|| source.read().map(Arc::from), Ok);
        let purpose = |path: &Arc<str>| {
            project
                .purposes
                .file_purpose(path, text.as_deref().unwrap_or_default())
        };
        Input {
            path: source.path.clone(),
            kind: source.kind,
            purpose: source
                .project_path
                .as_ref()
                .map(purpose)
                .unwrap_or_default(),
            syntax: source.syntax(),
            text,
        }
    };
    let mut inputs: Vec<_> = file_set.sources.iter().map(input).collect();
    project.rendered.complete(
        &file_set.sources,
        &file_set.parts,
        &|path, text| project.purposes.file_purpose(path, text),
        &mut inputs,
    );
    if let Some(purpose) = &file_set.purpose {
        for input in inputs
            .iter_mut()
            .filter(|input| !project.purposes.is_configured(&input.path))
        {
            input.purpose = purpose.clone();
        }
    }
    inputs
}

/// Parses each text. An unreadable input gets an empty tree.
pub(super) fn parse(inputs: &[Input]) -> Vec<Tree> {
    let parse = |input: &Input| {
        let text = input.text.as_ref().ok().filter(|text| {
            input.kind != SourceKind::Origin
                || !input.is_template() && has_secrets_or_directives(text)
        });
        Tree::new(text.cloned().unwrap_or_default(), input.syntax)
    };
    inputs.iter().map(parse).collect()
}

/// Whether a file that findings are moved into needs to be parsed. Most do not.
fn has_secrets_or_directives(text: &str) -> bool {
    let words = [
        "Secret",
        "secretGenerator",
        "secretgenerator",
        "seaworthy",
        "checkov:",
        "trivy:",
        "kics-scan",
        "gitleaks:",
    ];
    words
        .iter()
        .any(|word| memchr::memmem::find(text.as_bytes(), word.as_bytes()).is_some())
}

pub(super) fn object_set<'t>(
    file_set: &FileSet,
    inputs: &'t [Input],
    trees: &'t [Tree],
) -> ObjectSet<'t> {
    let mut set = ObjectSet::of(file_set.cluster.clone());
    set.is_undeployed = file_set.is_undeployed;
    set.has_gap = file_set.is_in_failed_build || inputs.iter().any(|input| input.text.is_err());
    set.is_unbuilt = file_set.grouped_by == GroupedBy::Unbuilt;
    for (index, (input, tree)) in inputs.iter().zip(trees).enumerate() {
        let Ok(text) = &input.text else { continue };
        // In rendered text, a comment is only a comment.
        let is_file = index < file_set.sources.len();
        if input.kind == SourceKind::Origin || is_file && is_ytt_template(text, tree) {
            continue;
        }
        let source = SourceId(index as u32);
        match input.kind {
            SourceKind::Patch => set.patches.push(source),
            SourceKind::Values => set.values_files.push(source),
            _ => {}
        }
        let templates = Templates::new(text, tree);
        for document in tree.documents() {
            set.documents.push((source, document));
            if input.kind == SourceKind::Manifest && document.error().is_some() {
                set.incomplete
                    .entry(None)
                    .or_default()
                    .push_str(&input.path);
            }
            if input.kind == SourceKind::Manifest && document.error().is_none() {
                let objects = objects(source, document, templates.of(document)).into_iter();
                let is_patch = |object: &Object<'_>| {
                    is_file
                        && (file_set.may_hold_patches && object.is_patch()
                            || object.is_hive_patch())
                };
                set.objects
                    .extend(objects.filter(|object| !is_patch(object)));
            }
        }
    }
    if set.objects.iter().any(Object::is_local_cluster) {
        set.cluster.nodes.get_or_insert(1);
    }
    if file_set.may_be_patched {
        let of_flux = set
            .objects
            .iter()
            .filter(|object| object.group().ends_with(".fluxcd.io"));
        set.partial = of_flux.map(|object| object.source).collect();
        set.partial.dedup();
    }
    name_namespaces(&mut set);
    name_charts(&mut set.objects);
    set
}

/// The unrendered contents of the files of these kinds. The set itself has only their rendered form.
pub(super) fn as_written<'t>(
    inputs: &'t [Input],
    trees: &'t [Tree],
    kinds: &[SourceKind],
) -> ObjectSet<'t> {
    let mut set = ObjectSet::default();
    let files = inputs.iter().zip(trees).zip((0..).map(SourceId));
    for ((_, tree), source) in files.filter(|((input, _), _)| kinds.contains(&input.kind)) {
        let documents = tree.documents();
        for document in documents.filter(|document| !is_template(document)) {
            set.documents.push((source, document));
            set.objects.extend(objects(source, document, None));
        }
    }
    set
}

/// Whether a text is a ytt template, whose code is in comments.
pub(super) fn is_ytt_template(text: &str, tree: &Tree) -> bool {
    tree.comments().iter().any(|comment| {
        let code = text
            .get(comment.range())
            .and_then(|comment| comment.strip_prefix("#@"));
        // Charts describe their values with `# @schema`, sometimes with the space in the wrong place.
        let code = code.filter(|code| !code.starts_with(" schema "));
        let starts = [
            " end", " load(", " def ", " for ", " if ", " if/", "overlay/", "data/", "schema/",
        ];
        // `#@ a note` on a line of its own is an ordinary comment.
        let is_value = text[..comment.start as usize]
            .trim_end_matches(' ')
            .ends_with(|c| c != '\n');
        code.is_some_and(|code| is_value || starts.iter().any(|start| code.starts_with(start)))
    })
}

/// Tells the rules which texts were rendered, for which object, and how completely.
pub(super) fn describe_renderings<'t>(set: &mut ObjectSet<'t>, map: &SourceMap<'t>) {
    if map.texts.is_empty() {
        return;
    }
    // The objects of a release have lost Helm's `# Source` comments.
    for object in set
        .objects
        .iter_mut()
        .filter(|object| object.template.is_none())
    {
        let rendering = map
            .owner(object.source)
            .map(|text| text.rendering)
            .filter(|rendering| rendering.chart.is_some());
        let file = rendering.and_then(|rendering| {
            Some(
                &**rendering.path_of(
                    rendering
                        .output
                        .first_written(object.root.get("kind")?.span())?,
                ),
            )
        });
        object.template = file.filter(|file| file.contains("templates/") || file.contains("crds/"));
    }
    for object in &mut set.objects {
        object.written_name = written_name(object, map);
    }
    let mut by_name = FxHashMap::default();
    for (index, object) in set.objects.iter().enumerate() {
        for namespace in ["", object.namespace.as_deref().unwrap_or_default()] {
            by_name.insert((&*object.kind, namespace, &*object.name), index);
        }
    }
    for text in &map.texts {
        let (rendering, owner) = (text.rendering, text.part.unit.owner.as_ref());
        set.rendered.push(text.source);
        if owner.is_none() && rendering.chart.is_some() {
            let spans = seaworthy_project::render::release_names(&rendering.output).into_iter();
            set.release_names
                .extend(spans.map(|span| seaworthy_base::span::Location {
                    source: text.source,
                    span,
                }));
        }
        set.partial
            .extend(rendering.is_partial.then_some(text.source));
        // Rules know which namespace a release can fill, so a missing chart does not hide what is absent elsewhere.
        let is_release = owner
            .is_some_and(|owner| &*owner.kind == "HelmRelease" || rendering.has_remote_chart());
        set.has_gap |=
            !is_release && (rendering.error.is_some() || !rendering.output.gaps.is_empty());
        let bringer =
            owner.and_then(|owner| by_name.get(&(&*owner.kind, &*owner.namespace, &*owner.name)));
        let gaps = rendering.output.gaps.iter().map(|gap| &gap.reason);
        for reason in gaps.chain(rendering.error.iter().map(|error| &error.message)) {
            set.incomplete
                .entry(bringer.copied())
                .or_default()
                .push_str(reason);
        }
        set.appliers
            .extend(bringer.map(|&index| (text.source, index)));
    }
}

/// The name of an object in its file, if kustomize has extended it.
fn written_name<'t>(object: &Object<'t>, map: &SourceMap<'t>) -> Option<&'t str> {
    let text = map.text(object.source)?;
    let name = object.root.at("/metadata/name");
    let name = name.filter(|_| object.template.is_none())?;
    let link = *text.links(name.span()).first()?;
    let written = text.text_at(link.location).trim_matches(['"', '\'']);
    (!written.is_empty() && written != object.name && object.name.contains(written))
        .then_some(written)
}

/// The texts of the set that Applications take the values of charts from.
pub(super) fn values_files(file_set: &FileSet, rendered: &RenderedProject<'_>) -> ValuesFiles {
    let files = file_set
        .parts
        .iter()
        .flat_map(|part| &part.unit.rendering.values_files);
    let found = files.filter_map(|(entry, path)| {
        let index = file_set
            .sources
            .binary_search(&rendered.file(path)?.id)
            .ok()?;
        Some((entry.clone(), SourceId(index as u32)))
    });
    found.collect()
}

/// Puts the objects without a namespace into the one that is declared for the cluster.
fn name_namespaces(set: &mut ObjectSet<'_>) {
    let Some(namespace) = &set.cluster.namespace else {
        return;
    };
    for object in &mut set.objects {
        if !object.is_cluster_scoped() && !is_named_cluster_scoped(&object.kind) {
            object
                .namespace
                .get_or_insert_with(|| namespace.to_string().into());
        }
    }
}

/// Helm's `# Source: chart/templates/x.yaml` comments.
pub(super) struct Templates<'t> {
    text: &'t str,
    tree: Option<&'t Tree>,
}

/// The comment that Helm writes above each object: `# Source: shop/templates/web.yaml`.
pub(super) const SOURCE: &str = "# Source: ";

impl<'t> Templates<'t> {
    pub(super) fn new(text: &'t str, tree: &'t Tree) -> Self {
        let has_one = contains!(text, SOURCE);
        Self {
            text,
            tree: has_one.then_some(tree),
        }
    }

    /// The first such comment between the document's beginning and its first key.
    pub(super) fn of(&self, document: Document<'_>) -> Option<&'t str> {
        let comments = self.tree?.comments();
        let root = document.root()?.span();
        let first = comments.partition_point(|comment| comment.start < document.span().start);
        let mut before = comments[first..]
            .iter()
            .take_while(|comment| comment.start < root.start);
        before
            .find_map(|comment| self.text.get(comment.range())?.strip_prefix(SOURCE))
            .map(str::trim)
    }
}
