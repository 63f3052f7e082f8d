//! Whatever starts pods.

use rustc_hash::FxHashSet;

use super::graph::{Reference, references};
use super::{Container, Object, Role};
use crate::value::ImageReference;
use crate::yaml::{Kind, Node};

/// An object that starts pods, of any kind, custom ones included.
#[derive(Clone, Copy, Debug)]
pub struct Workload<'s, 't> {
    /// The object.
    pub object: &'s Object<'t>,
    /// Where the object stands in its set.
    pub index: usize,
    /// What it starts.
    pub pod: &'s PodSpec<'t>,
}

/// The pod that a workload starts. It is derived once per object and shared by all rules.
#[derive(Debug)]
pub struct PodSpec<'t> {
    /// The pod's own metadata: labels and annotations.
    pub metadata: Option<Node<'t>>,
    /// The pod's `spec`.
    pub spec: Node<'t>,
    /// The ConfigMaps, Secrets, claims and the ServiceAccount that it refers to.
    pub references: Box<[Reference<'t>]>,
    containers: Box<[Container<'t>]>,
    volumes: Box<[Node<'t>]>,
    is_long_running: bool,
}

impl Workload<'_, '_> {
    /// Whether it is meant to run until somebody stops it: no Job, no CronJob, no pod that is not restarted, no hook of
    /// Helm or Argo CD, no template that nobody runs.
    #[must_use]
    pub fn is_long_running(&self) -> bool {
        self.pod.is_long_running
    }

    /// Whether it is for one task: a Job, or a bare pod that nobody starts again.
    #[must_use]
    pub fn runs_once(&self) -> bool {
        let is_task = self.object.is("", "Pod") || self.object.is("batch", "Job");
        is_task && !self.is_long_running()
    }

    /// Whether Helm or Argo CD runs it at a certain moment of a release.
    #[must_use]
    pub fn is_hook(&self) -> bool {
        is_hook(self.object)
    }

    /// Whether `helm test` runs it.
    #[must_use]
    pub fn is_helm_test(&self) -> bool {
        let hooks = self.object.annotation("helm.sh/hook");
        hooks.is_some_and(|hooks| hooks.split(',').any(|hook| hook.trim().starts_with("test")))
    }
}

fn is_hook(object: &Object) -> bool {
    let hooks = ["helm.sh/hook", "argocd.argoproj.io/hook"];
    hooks.iter().any(|key| object.annotation(key).is_some())
}

fn is_long_running(object: &Object, spec: Node) -> bool {
    let restart = spec.text_at("restartPolicy");
    let finite = matches!(
        &*object.kind,
        "Job"
            | "CronJob"
            | "PodTemplate"
            | "ScaledJob"
            | "JobSet"
            | "Workflow"
            | "WorkflowTemplate"
            | "ClusterWorkflowTemplate"
            | "CronWorkflow"
    );
    !finite && !is_hook(object) && !matches!(restart.as_deref(), Some("Never" | "OnFailure"))
}

/// The programs that stand beside every CSI driver and speak to Kubernetes for it.
const CSI_HELPERS: &[&str] = &[
    "csi-attacher",
    "csi-node-driver-registrar",
    "csi-provisioner",
    "csi-resizer",
    "csi-snapshotter",
];

impl<'t> PodSpec<'t> {
    /// Whether it is a CSI driver, which exists to mount volumes on its node.
    #[must_use]
    pub fn is_storage_driver(&self) -> bool {
        self.containers().any(|container| {
            let image = container.node.get("image").map(Node::text);
            let image = image.as_deref().and_then(ImageReference::parse);
            let name = image.and_then(|image| image.path.rsplit('/').next());
            name.is_some_and(|name| CSI_HELPERS.contains(&name))
        })
    }

    /// The name of the ServiceAccount that it runs under; `default` where it names none.
    #[must_use]
    pub fn account(&self) -> Option<Node<'t>> {
        // The second is the name that the field had before; the server keeps both alike.
        let names = ["serviceAccountName", "serviceAccount"];
        let mut accounts = names.iter().filter_map(|name| self.spec.get(name));
        accounts.next().filter(|account| !account.text().is_empty())
    }

    /// The pod an object starts, if it starts any.
    ///
    /// A pod that a controller made is its controller's business and none of its own.
    pub(super) fn started_by(object: &Object<'t>) -> Option<Self> {
        let mut pod = Self::of(object)?;
        pod.references = references(object.root, &pod).into();
        pod.is_long_running = is_long_running(object, pod.spec);
        (!object.is_controlled() || !object.is_live()).then_some(pod)
    }

    fn of(object: &Object<'t>) -> Option<Self> {
        let root = object.root;
        let template = match (object.meant_group(), &*object.kind) {
            ("", "Pod") => return Self::at(root),
            ("", "PodTemplate") => root.get("template"),
            ("batch", "CronJob") => root.at("/spec/jobTemplate/spec/template"),
            (
                "" | "apps" | "apps.openshift.io" | "batch" | "extensions" | "serving.knative.dev",
                _,
            ) => root.at("/spec/template"),
            // What looks like a pod in there is a chart's values.
            ("helm.toolkit.fluxcd.io" | "helm.cattle.io", _)
            | ("argoproj.io", "Application" | "ApplicationSet") => None,
            ("argoproj.io", "Workflow" | "WorkflowTemplate" | "ClusterWorkflowTemplate") => {
                return Self::of_workflow(root.get("spec")?);
            }
            ("argoproj.io", "CronWorkflow") => {
                return Self::of_workflow(root.at("/spec/workflowSpec")?);
            }
            _ if object.is_builtin() => None,
            _ => return custom_template(root),
        };
        template
            .and_then(Self::at)
            .or_else(|| Self::unwritten(object, template))
    }

    /// What the pods of an Argo workflow have in common: its `spec` has the fields of a pod's, such as `serviceAccountName` and `volumes`. One
    /// without an entrypoint is not run by itself, and one that takes that of a template has it there.
    fn of_workflow(spec: Node<'t>) -> Option<Self> {
        spec.get("entrypoint")
            .map(|_| Self::new(spec.get("podMetadata"), spec))
    }

    /// The pod of an object that must have one and does not write it. The API server refuses it, and what there is can be judged all the
    /// same: the labels of a template without a `spec`, a number of replicas. Its `spec` is a mapping that has no field of a pod.
    fn unwritten(object: &Object<'t>, template: Option<Node<'t>>) -> Option<Self> {
        let starts_pods = matches!(
            (object.meant_group(), &*object.kind),
            (
                "apps",
                "Deployment" | "StatefulSet" | "DaemonSet" | "ReplicaSet"
            ) | ("apps.openshift.io", "DeploymentConfig")
        );
        let template = template.filter(|template| template.kind() == Kind::Mapping);
        let is_written = template.is_some_and(|template| template.get("spec").is_some());
        let metadata = template.and_then(|template| template.get("metadata"));
        (starts_pods && !is_written).then(|| Self::new(metadata, template.unwrap_or(object.root)))
    }

    fn at(template: Node<'t>) -> Option<Self> {
        let spec = template
            .get("spec")
            .filter(|spec| spec.kind() == Kind::Mapping)?;
        Some(Self::new(template.get("metadata"), spec))
    }

    fn new(metadata: Option<Node<'t>>, spec: Node<'t>) -> Self {
        let mut once = Once::default();
        let mut containers = Vec::new();
        for list in ["containers", "initContainers", "ephemeralContainers"] {
            let nodes = spec.items_at(list).filter(|node| once.is_new(*node));
            containers.extend(nodes.map(|node| Container {
                node,
                image: node.get("image"),
                role: role_of(node, list),
            }));
        }
        let mut once = Once::default();
        let volumes = spec.items_at("volumes").filter(|node| once.is_new(*node));
        Self {
            metadata,
            spec,
            references: Box::default(),
            containers: containers.into(),
            volumes: volumes.collect(),
            is_long_running: false,
        }
    }

    /// Whether the object says what the pod consists of, as the API server wants it.
    #[must_use]
    pub fn is_written(&self) -> bool {
        self.spec.get("containers").is_some()
    }

    /// Every container, regular ones first, in the order written.
    pub fn containers(&self) -> impl Iterator<Item = Container<'t>> + Clone {
        self.containers.iter().copied()
    }

    /// The containers that run as long as the pod does: regular ones and sidecars.
    pub fn running_containers(&self) -> impl Iterator<Item = Container<'t>> + Clone {
        self.containers()
            .filter(|it| matches!(it.role, Role::Regular | Role::Sidecar))
    }

    /// The containers listed under `containers`.
    pub fn regular_containers(&self) -> impl Iterator<Item = Container<'t>> + Clone {
        self.containers().filter(|it| it.role == Role::Regular)
    }

    /// The `image` of each container.
    pub fn images(&self) -> impl Iterator<Item = Node<'t>> + Clone {
        self.containers().filter_map(|container| container.image)
    }

    /// The pod's `labels`.
    #[must_use]
    pub fn labels(&self) -> Option<Node<'t>> {
        self.metadata?.get("labels")
    }

    /// The value of one of the pod's labels.
    #[must_use]
    pub fn label(&self, key: &str) -> Option<std::borrow::Cow<'t, str>> {
        self.labels()?.get(key).map(Node::text)
    }

    /// The pod's `annotations`.
    #[must_use]
    pub fn annotations(&self) -> Option<Node<'t>> {
        self.metadata?.get("annotations")
    }

    /// The annotations that gave seccomp profiles to the pod (`None`) and its containers before Kubernetes 1.19 had fields for them
    /// (KEP-135). Nothing reads them since 1.27.
    #[must_use]
    pub fn seccomp_annotations(&self) -> Vec<(Option<Container<'t>>, Node<'t>)> {
        let Some(annotations) = self.annotations() else {
            return Vec::new();
        };
        let of_pod = annotations.get("seccomp.security.alpha.kubernetes.io/pod");
        let of_containers = self.containers().filter_map(|container| {
            let name = container.name();
            let key = format!("container.seccomp.security.alpha.kubernetes.io/{name}");
            Some((Some(container), annotations.get(&key)?))
        });
        let of_pod = of_pod.map(|node| (None, node)).into_iter();
        of_pod.chain(of_containers).collect()
    }

    /// Every volume that is a mapping.
    pub fn volumes(&self) -> impl Iterator<Item = Node<'t>> + Clone {
        self.volumes.iter().copied()
    }

    /// The volume with this name.
    #[must_use]
    pub fn volume(&self, name: &str) -> Option<Node<'t>> {
        self.volumes().find(|volume| volume.has_text("name", name))
    }
}

/// What aliases stand for, each but once: a list of ten thousand aliases is one thing, written in one place.
#[derive(Default)]
struct Once(FxHashSet<u32>);

impl Once {
    fn is_new(&mut self, node: Node<'_>) -> bool {
        node.kind() == Kind::Mapping && (node.alias().is_none() || self.0.insert(node.id()))
    }
}

fn role_of(container: Node<'_>, list: &str) -> Role {
    let restarts = || container.get("restartPolicy").map(Node::text).as_deref() == Some("Always");
    match list {
        "ephemeralContainers" => Role::Ephemeral,
        // KEP-753: an init container that is always restarted runs beside the others.
        "initContainers" if restarts() => Role::Sidecar,
        "initContainers" => Role::Init,
        _ => Role::Regular,
    }
}

/// How deep and how wide a custom resource is searched for a pod template.
const MAX_DEPTH: usize = 6;
const MAX_NODES: usize = 400;

/// The first pod template of a custom resource: a mapping under a key named `template` or `…Template` whose `spec` lists
/// containers that name an image.
fn custom_template(root: Node<'_>) -> Option<PodSpec<'_>> {
    let mut level = vec![root.get("spec")?];
    let mut seen = 0;
    for _ in 0..MAX_DEPTH {
        let mut next = Vec::new();
        for child in level
            .into_iter()
            .flat_map(|node| node.entries().collect::<Vec<_>>())
        {
            seen += 1;
            if seen > MAX_NODES {
                return None;
            }
            if is_template_key(child) && has_pod_spec(child) {
                return PodSpec::at(child);
            }
            next.push(child);
        }
        level = next;
    }
    None
}

fn is_template_key(node: Node<'_>) -> bool {
    let key = node.key_text().unwrap_or_default();
    key == "template" || key.ends_with("Template")
}

fn has_pod_spec(template: Node<'_>) -> bool {
    let containers = template.at("/spec/containers");
    let mut containers = containers.into_iter().flat_map(Node::items);
    containers.any(|container| container.get("name").is_some() && container.get("image").is_some())
}
