//! Applications that their AppProject does not permit: <https://argo-cd.readthedocs.io/en/stable/user-guide/projects/>.

use rustc_hash::FxHashSet;
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::value::{contains, glob, placeholder};
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Object, application_sources, application_spec};
use seaworthy_yaml::Node;

use super::argo_cd::{GROUP, IN_CLUSTER, is_in_cluster};

/// A longer list of a project is not checked. This bounds the work on hostile input.
const MAX_ENTRIES: usize = 256;

/// An Application, or the template of an ApplicationSet, with its project.
#[derive(Clone, Copy)]
struct ProjectMember<'s, 't> {
    spec: Node<'t>,
    project: &'s Object<'t>,
    project_index: usize,
}

pub(crate) fn check(context: &SetContext) {
    // A global project adds its own lists to those of the projects that it selects.
    let mut roots = context.documents.iter().filter_map(|(_, it)| it.root());
    if context
        .graph()
        .of_kind((GROUP, "AppProject"), None)
        .next()
        .is_none()
        || context.graph().is_patched()
        || roots.any(|root| contains!(root.raw(), "globalProjects"))
    {
        return;
    }
    let mut reported = FxHashSet::default();
    for (index, object) in context.indexed() {
        if let Some(member) = ProjectMember::of(context, index) {
            member.check_sources(context, index);
            member.check_destination(context, index);
        }
        let deployer = context.deployers(index).next();
        if let Some(deployer) = deployer.filter(|it| it.object.kind == "Application")
            && let Some(member) = ProjectMember::of(context, deployer.index)
            && let Some((list, message)) = member.refusal(object)
            && reported.insert((deployer.index, list))
        {
            let kind = object.root.get("kind").unwrap_or(object.root);
            member.report(context, (index, kind), (list, "object"), message);
        }
    }
}

impl<'s, 't> ProjectMember<'s, 't> {
    /// Returns `None` if the set has no project of that name, or different ones.
    fn of(context: &SetContext<'s, 't>, index: usize) -> Option<Self> {
        let object = &context.set.objects[index];
        let spec =
            application_spec(&object.kind, object.root).filter(|_| object.group() == GROUP)?;
        // The generated Applications are checked, but their template is incomplete.
        if object.kind == "ApplicationSet" && object.root.at("/spec/templatePatch").is_some() {
            return None;
        }
        let name = spec.text_at("project")?;
        let mut projects = context
            .set
            .graph()
            .named((GROUP, "AppProject"), None, &name);
        let (project_index, project) = projects.next()?;
        // An Argo CD that manages itself deploys its projects a second time.
        let settings = |object: &Object<'t>| object.root.get("spec").map(Node::raw);
        let mut others = projects.take(MAX_COMPARED_EACH);
        let is_clear = others.all(|(_, other)| settings(other) == settings(project));
        is_clear.then_some(Self {
            spec,
            project,
            project_index,
        })
    }

    /// The items of a list of the project; `None` if it is unknown or too long to compare.
    fn list(self, key: &str) -> Option<Vec<Node<'t>>> {
        let spec = self.project.root.get("spec")?;
        // Argo CD creates `default` with all permissions. A manifest replaces only the lists that it has.
        if self.project.name == "default" && spec.get(key).is_none() {
            return None;
        }
        let items = spec.items_at(key);
        Some(items.take(MAX_ENTRIES).collect()).filter(|items: &Vec<_>| items.len() < MAX_ENTRIES)
    }

    fn check_sources(self, context: &SetContext<'_, 't>, index: usize) -> Option<()> {
        let patterns = self.list("sourceRepos")?;
        let urls = application_sources(self.spec)
            .into_iter()
            .take(MAX_COMPARED_EACH);
        for node in urls.filter_map(|source| source.non_empty("repoURL")) {
            let url = node.text();
            if !permits_repository(&patterns, &url) && !self.has_scoped(context, "repository") {
                let message = format!("{} does not permit repository `{url}`", self.project);
                self.report(
                    context,
                    (index, node),
                    ("sourceRepos", "repository"),
                    message,
                );
            }
        }
        Some(())
    }

    fn check_destination(self, context: &SetContext<'_, 't>, index: usize) -> Option<()> {
        let destination = self.spec.get("destination")?;
        let cluster = destination
            .non_empty("server")
            .or(destination.non_empty("name"))?;
        let namespace = destination.non_empty("namespace");
        let name = namespace.map(Node::text).unwrap_or_default();
        if self.permits_destination(Some(&name))? || self.has_scoped(context, "cluster") {
            return None;
        }
        let (node, what) = match namespace {
            _ if !self.permits_destination(None)? => {
                (cluster, format!("cluster `{}`", cluster.text()))
            }
            Some(node) => (node, format!("namespace `{name}`")),
            None => (cluster, "a destination without a namespace".to_owned()),
        };
        let message = format!("{} does not permit {what}", self.project);
        self.report(
            context,
            (index, node),
            ("destinations", "destination"),
            message,
        );
        Some(())
    }

    /// Whether the project might permit the Application's cluster with a namespace, or with any.
    fn permits_destination(self, namespace: Option<&str>) -> Option<bool> {
        let destination = self.spec.get("destination")?;
        let own = |key| destination.non_empty(key).map(Node::text);
        // Argo CD knows both the address and the name of a cluster, but the Application shows only one.
        let server = match is_in_cluster(destination) {
            true => Some(IN_CLUSTER.0.into()),
            false => own("server"),
        };
        let server = server.as_deref().map(|server| server.trim_end_matches('/'));
        let name = own("name");
        let mut is_permitted = false;
        for entry in self.list("destinations")? {
            let field = |key, value: Option<&str>| {
                let pattern = entry.text_or_empty(key);
                match value {
                    Some(value) => matches_or_negates(&pattern, value),
                    None => pattern.is_empty().then_some(false),
                }
            };
            let cluster = [field("server", server), field("name", name.as_deref())];
            let in_namespace = namespace.and_then(|_| field("namespace", namespace));
            let is_denied = entry.text_or_empty("namespace").starts_with('!');
            if is_denied && in_namespace == Some(false) && cluster[0] == Some(true) {
                return Some(false);
            }
            is_permitted |= cluster != [Some(false); 2] && in_namespace != Some(false);
        }
        Some(is_permitted)
    }

    /// The list of the project that keeps the Application from deploying an object, and the message.
    fn refusal(self, object: &Object) -> Option<(&'static str, String)> {
        let lists = |key| {
            let is_listed = |entry: &Node| {
                let field = |key, value| matches(&entry.text_or_empty(key), value);
                let name = entry
                    .non_empty("name")
                    .map_or(Some(true), |_| field("name", &object.name));
                [
                    field("group", object.group()),
                    field("kind", &object.kind),
                    name,
                ]
                .iter()
                .all(|it| *it != Some(false))
            };
            Some(self.list(key)?.iter().any(is_listed))
        };
        let (project, kind) = (self.project, &object.kind);
        let refused = |list| Some((list, format!("{project} does not permit kind `{kind}`")));
        if object.is_cluster_scoped() {
            return match lists("clusterResourceWhitelist")? {
                false => refused("clusterResourceWhitelist"),
                true => None,
            };
        }
        // The scope of another kind is unknown.
        let namespace = object
            .namespace
            .as_deref()
            .filter(|_| object.is_builtin())?;
        if project.root.is_filled("/spec/namespaceResourceWhitelist")
            && !lists("namespaceResourceWhitelist")?
        {
            return refused("namespaceResourceWhitelist");
        }
        let own = self.spec.text_or_empty("/destination/namespace");
        let is_refused =
            self.permits_destination(Some(&own))? && !self.permits_destination(Some(namespace))?;
        is_refused.then(|| {
            (
                "destinations",
                format!("{project} does not permit {object} in namespace `{namespace}`"),
            )
        })
    }

    /// Whether a Secret scopes a repository or cluster to the project, which then permits it:
    /// <https://argo-cd.readthedocs.io/en/stable/user-guide/projects/#project-scoped-repositories-and-clusters>.
    fn has_scoped(self, context: &SetContext, what: &str) -> bool {
        let namespace = self.project.namespace.as_deref();
        let kinds = [
            ("", "Secret"),
            ("bitnami.com", "SealedSecret"),
            ("external-secrets.io", "ExternalSecret"),
        ];
        let secrets = kinds
            .into_iter()
            .flat_map(|kind| context.graph().of_kind(kind, namespace));
        secrets.take(MAX_COMPARED_EACH).any(|(_, secret)| {
            let templates = secret
                .root
                .each_of(["/spec/template", "/spec/target/template"]);
            templates.chain([secret.root]).any(|part| {
                part.has_text("/metadata/labels/argocd.argoproj.io~1secret-type", what)
                    && (part.has_any(&["/data/project", "/stringData/project"])
                        || secret.root.at("/spec/encryptedData/project").is_some())
            })
        })
    }

    fn report(
        self,
        context: &SetContext<'_, 't>,
        place: (usize, Node<'t>),
        (list, case): (&str, &str),
        message: String,
    ) {
        let root = self.project.root;
        let list_node = root.get("spec").and_then(|spec| spec.get(list));
        let mark = list_node.map_or(
            Anchor::Value(context.name_of(self.project_index).node),
            Anchor::Key,
        );
        let found = context
            .report(place, message)
            .case(case)
            .help(format!(
                "add it to `{list}` of the project, or use another project"
            ))
            .label((self.project_index, mark), "project defined here");
        // Global projects select by label, and their configuration can be outside the files.
        let mut keys = root
            .entries_at("/metadata/labels")
            .filter_map(Node::key_text);
        if keys.any(|key| !key.starts_with("app.kubernetes.io/") && !key.starts_with("helm.sh/")) {
            found.possible();
        }
    }
}

/// Whether the `sourceRepos` might permit a URL. One pattern must match, and no negated one must exclude it.
fn permits_repository(patterns: &[Node], url: &str) -> bool {
    let (url, mut is_permitted) = (normalize(url), false);
    for pattern in patterns.iter().map(|pattern| pattern.text()) {
        let denied = pattern.strip_prefix('!');
        let pattern = normalize(denied.unwrap_or(&pattern));
        // `*` stays inside a segment of the path, unless it is the whole pattern.
        let has_same_depth = pattern.matches('/').count() == url.matches('/').count()
            || pattern.contains("**")
            || pattern == "*" && denied.is_none();
        let is_match = matches(&pattern, &url).map(|it| it && has_same_depth);
        match denied {
            Some(_) if is_match == Some(true) => return false,
            Some(_) => is_permitted = true,
            None => is_permitted |= is_match != Some(false),
        }
    }
    is_permitted || placeholder::is_placeholder(&url)
}

/// Argo CD ignores the case, `.git`, and the two spellings of an SSH address. HTTPS and SSH remain different.
fn normalize(url: &str) -> String {
    if placeholder::is_placeholder(url) {
        return url.to_owned();
    }
    let url = url.trim().to_lowercase();
    let url = match url.strip_prefix("ssh://") {
        Some(rest) => rest.to_owned(),
        None if url.contains('@') && !url.contains("://") => url.replacen(':', "/", 1),
        None => url,
    };
    url.strip_suffix(".git").unwrap_or(&url).to_owned()
}

fn matches_or_negates(pattern: &str, value: &str) -> Option<bool> {
    match pattern.strip_prefix('!') {
        Some(denied) => matches(denied, value).map(|it| !it),
        None => matches(pattern, value),
    }
}

/// `None` if one side is a placeholder, or if the pattern has other wildcards than `*`.
fn matches(pattern: &str, value: &str) -> Option<bool> {
    let is_known = !pattern.contains(['?', '[', '{', '\\'])
        && !placeholder::is_placeholder(pattern)
        && !placeholder::is_placeholder(value);
    is_known.then(|| glob::matches(pattern, value))
}
