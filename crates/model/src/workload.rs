//! Objects that start pods.

use rustc_hash::FxHashSet;
use seaworthy_base::value::ImageReference;
use seaworthy_yaml::{Kind, Node};

use super::graph::{Reference, references};
use super::{Container, ContainerKind, Object};

/// An object that starts pods, including custom resources.
#[derive(Clone, Copy, Debug)]
pub struct Workload<'s, 't> {
    /// The object.
    pub object: &'s Object<'t>,
    /// The index of the object in its set.
    pub index: usize,
    /// The pod that it starts.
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
    /// Returns whether the workload runs until it is stopped. This excludes jobs, pods that do not restart, Helm and Argo CD
    /// hooks, and templates.
    #[must_use]
    pub fn is_long_running(&self) -> bool {
        self.pod.is_long_running
    }

    /// Returns whether the workload is a Job, or a bare pod that does not restart.
    #[must_use]
    pub fn runs_once(&self) -> bool {
        let is_task = self.object.is("", "Pod") || self.object.is("batch", "Job");
        is_task && !self.is_long_running()
    }

    /// Returns whether the workload is a Helm or Argo CD hook.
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

/// The standard sidecars of CSI drivers.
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
            let image = container.node.text_at("image");
            let image = image.as_deref().and_then(ImageReference::parse);
            let name = image.and_then(|image| image.path.rsplit('/').next());
            name.is_some_and(|name| CSI_HELPERS.contains(&name))
        })
    }

    /// Returns the node of the ServiceAccount name; `None` means `default`.
    #[must_use]
    pub fn account(&self) -> Option<Node<'t>> {
        // `serviceAccount` is a deprecated alias.
        let names = ["serviceAccountName", "serviceAccount"];
        let mut accounts = names.iter().filter_map(|name| self.spec.get(name));
        accounts.next().filter(|account| !account.text().is_empty())
    }

    /// Returns the pod that an object starts.
    ///
    /// A live object that a controller created is skipped, because its owner is checked instead.
    pub(super) fn started_by(object: &Object<'t>) -> Vec<Self> {
        let mut pods = Self::of(object).map_or_else(|| custom_templates(object), |pod| vec![pod]);
        for pod in &mut pods {
            pod.references = references(object.root, pod).into();
            pod.is_long_running = is_long_running(object, pod.spec);
        }
        let is_generated = !pods.is_empty() && object.is_controlled() && object.is_live();
        if is_generated { Vec::new() } else { pods }
    }

    fn of(object: &Object<'t>) -> Option<Self> {
        let root = object.root;
        let template = match (object.intended_group(), &*object.kind) {
            ("", "Pod") => return Self::at(root),
            ("", "PodTemplate") => root.get("template"),
            ("batch", "CronJob") => root.at("/spec/jobTemplate/spec/template"),
            (
                "" | "apps" | "apps.openshift.io" | "batch" | "extensions" | "serving.knative.dev",
                _,
            ) => root.at("/spec/template"),
            ("argoproj.io", "Workflow" | "WorkflowTemplate" | "ClusterWorkflowTemplate") => {
                return Self::from_workflow(root.get("spec")?);
            }
            ("argoproj.io", "CronWorkflow") => {
                return Self::from_workflow(root.at("/spec/workflowSpec")?);
            }
            _ if object.is_custom_workload() => root.at("/spec/template"),
            _ => None,
        };
        template
            .and_then(Self::at)
            .or_else(|| Self::unwritten(object, template))
    }

    /// Returns the pod settings of an Argo workflow, whose `spec` has fields such as `serviceAccountName` and `volumes`. A
    /// workflow without an entrypoint does not run, or gets its settings from a template.
    fn from_workflow(spec: Node<'t>) -> Option<Self> {
        spec.get("entrypoint")
            .map(|_| Self::new(spec.get("podMetadata"), spec))
    }

    /// Returns a stand-in for a missing pod spec, so that labels and replicas can still be checked. Its `spec` has no pod fields.
    fn unwritten(object: &Object<'t>, template: Option<Node<'t>>) -> Option<Self> {
        let starts_pods = matches!(
            (object.intended_group(), &*object.kind),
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
        let mut once = SeenNodes::default();
        let mut containers = Vec::new();
        for list in ["containers", "initContainers", "ephemeralContainers"] {
            let nodes = spec.items_at(list).filter(|node| once.is_new(*node));
            containers.extend(nodes.map(|node| Container {
                node,
                image: node.get("image"),
                kind: container_kind(node, list),
            }));
        }
        let mut once = SeenNodes::default();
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

    /// Returns whether the pod spec has `containers`.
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
            .filter(|it| matches!(it.kind, ContainerKind::Regular | ContainerKind::Sidecar))
    }

    /// The containers listed under `containers`.
    pub fn regular_containers(&self) -> impl Iterator<Item = Container<'t>> + Clone {
        self.containers()
            .filter(|it| it.kind == ContainerKind::Regular)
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

    /// The pod's `annotations`.
    #[must_use]
    pub fn annotations(&self) -> Option<Node<'t>> {
        self.metadata?.get("annotations")
    }

    /// Returns the legacy seccomp annotations of the pod (`None`) and its containers. Fields replaced them in Kubernetes 1.19
    /// (KEP-135), and they have no effect since 1.27.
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

/// Deduplicates alias targets, so that many aliases to one node are checked once.
#[derive(Default)]
struct SeenNodes(FxHashSet<u32>);

impl SeenNodes {
    fn is_new(&mut self, node: Node<'_>) -> bool {
        node.kind() == Kind::Mapping && (node.alias().is_none() || self.0.insert(node.id()))
    }
}

fn container_kind(container: Node<'_>, list: &str) -> ContainerKind {
    let restarts = || container.text_at("restartPolicy").as_deref() == Some("Always");
    match list {
        "ephemeralContainers" => ContainerKind::Ephemeral,
        // KEP-753: an init container that is always restarted runs beside the others.
        "initContainers" if restarts() => ContainerKind::Sidecar,
        "initContainers" => ContainerKind::Init,
        _ => ContainerKind::Regular,
    }
}

/// Upper limits for the search for pod templates in one custom resource.
const MAX_DEPTH: usize = 10;
const MAX_NODES: usize = 2000;
const MAX_PODS: usize = 32;
const MAX_CONTAINERS: usize = 64;

/// API groups whose objects contain policies, patches or chart values, which can resemble pods. Subgroups are included.
const WITHOUT_PODS: &[&str] = &[
    "gatekeeper.sh",
    "helm.cattle.io",
    "kro.run",
    "kyverno.io",
    "open-cluster-management.io",
    "toolkit.fluxcd.io",
];

/// Fields that contain fragments of other objects in any kind.
const FRAGMENTS: &[&str] = &[
    "base",
    "generators",
    "helm",
    "patch",
    "patches",
    "values",
    "valuesObject",
];

/// Returns the pod templates of a custom resource, shallowest first: mappings whose `spec` has containers with images.
///
/// A template with a container that has no image only overrides parts of the operator's pod, so nothing can be called missing in it.
fn custom_templates<'t>(object: &Object<'t>) -> Vec<PodSpec<'t>> {
    let mut pods = Vec::new();
    if object.is_builtin()
        || WITHOUT_PODS
            .iter()
            .any(|group| object.group().ends_with(group))
    {
        return pods;
    }
    let mut queue = Vec::from_iter(object.root.get("spec").map(|spec| (spec, 0)));
    let (mut next, mut visited) = (0, 0);
    while let Some(&(node, depth)) = queue.get(next) {
        next += 1;
        for child in node.entries().chain(node.items()) {
            visited += 1;
            if visited > MAX_NODES || pods.len() == MAX_PODS {
                return pods;
            }
            let key = child.key_text().unwrap_or_default();
            if child.kind() == Kind::Scalar || FRAGMENTS.contains(&&*key) {
                continue;
            }
            if child.get("spec").is_some_and(has_images) {
                pods.extend(PodSpec::at(child));
            } else if (key == "podSpec" || key.ends_with("PodSpec")) && has_images(child) {
                pods.push(PodSpec::new(None, child));
            } else if depth < MAX_DEPTH {
                queue.push((child, depth + 1));
            }
        }
    }
    pods
}

fn has_images(spec: Node<'_>) -> bool {
    let mut containers = spec.items_at("containers").take(MAX_CONTAINERS).peekable();
    containers.peek().is_some() && containers.all(|container| container.get("image").is_some())
}
