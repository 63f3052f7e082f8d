//! Which lists a strategic merge patch merges, and by which keys.

use super::resource::ResourceId;
use super::{Value, tables};

/// The type of a value, as far as merging depends on it.
#[derive(Clone, Copy)]
pub(super) enum MergeSchema<'s> {
    /// A type of Kubernetes 1.21, and for a list of that type the keys by which it merges.
    Builtin(MergeType, Option<&'static [&'static str]>),
    /// A schema in the file of the `openapi` field, and all definitions of that file.
    Custom {
        schema: &'s Value,
        definitions: &'s Value,
    },
}

#[derive(Clone, Copy)]
pub(super) enum MergeType {
    /// An object or a template, with the type of its `spec`.
    Object(&'static MergeType),
    Metadata,
    Status,
    WorkloadSpec,
    CronJobSpec,
    PodSpec,
    Container,
    EphemeralContainer,
    ServiceSpec,
    NodeSpec,
    Other,
}

impl<'s> MergeSchema<'s> {
    /// The schema of a value that has `apiVersion` and `kind`. An `openapi` file replaces the built-in schemas.
    pub(super) fn of(object: &Value, openapi: Option<&'s Value>) -> Option<Self> {
        object.non_empty("kind")?;
        let id = ResourceId {
            name: "",
            namespace: "",
            ..ResourceId::of(object)
        };
        if let Some(file) = openapi.filter(|file| file.is_map()) {
            let definitions = file.get("definitions")?;
            let schema = definitions.children().find(|schema| {
                let mut kinds = schema.items_of("x-kubernetes-group-version-kind").iter();
                kinds.any(|kind| ResourceId::from_selector(kind) == id)
            })?;
            return Some(Self::Custom {
                schema,
                definitions,
            });
        }
        let spec = match (id.group, id.kind) {
            ("kustomize.config.k8s.io", "Kustomization") => &MergeType::Other,
            _ if !tables::is_known_version(id) => return None,
            ("apps", "Deployment" | "StatefulSet" | "DaemonSet" | "ReplicaSet")
            | ("", "ReplicationController") => &MergeType::WorkloadSpec,
            ("batch", "Job") if id.version == "v1" => &MergeType::WorkloadSpec,
            ("batch", "CronJob") => &MergeType::CronJobSpec,
            ("", "Pod") => &MergeType::PodSpec,
            ("", "Service") => &MergeType::ServiceSpec,
            (_, "Node" | "CSINode") => &MergeType::NodeSpec,
            ("apps", kind) if kind != "ControllerRevision" => return None,
            _ => &MergeType::Other,
        };
        Some(Self::Builtin(MergeType::Object(spec), None))
    }

    pub(super) fn field(self, key: &str) -> Option<Self> {
        match self {
            Self::Builtin(parent, _) => Some(builtin_field(parent, key)),
            Self::Custom {
                schema,
                definitions,
            } => {
                let field = schema
                    .at(&["properties", key])
                    .or(schema.get("additionalProperties"));
                Self::resolved(field?, definitions)
            }
        }
    }

    pub(super) fn items(self) -> Option<Self> {
        match self {
            Self::Builtin(items, _) => Some(Self::Builtin(items, None)),
            Self::Custom {
                schema,
                definitions,
            } => Self::resolved(schema.get("items")?, definitions),
        }
    }

    /// The keys by which a list merges: none for a set of scalars, and `None` if a patch replaces the list.
    pub(super) fn merge_keys(self) -> Option<Vec<&'s str>> {
        match self {
            Self::Builtin(_, keys) => keys.map(<[_]>::to_vec),
            Self::Custom { schema, .. } => {
                schema
                    .text_of("x-kubernetes-patch-strategy")
                    .split(',')
                    .find(|strategy| *strategy == "merge")?;
                Some(match schema.get("x-kubernetes-list-map-keys") {
                    Some(keys) => keys.items().iter().map(Value::text).collect(),
                    None => {
                        Vec::from_iter(schema.get("x-kubernetes-patch-merge-key").map(Value::text))
                    }
                })
            }
        }
    }

    fn resolved(mut schema: &'s Value, definitions: &'s Value) -> Option<Self> {
        const REFERENCE_LIMIT: usize = 8;
        for _ in 0..REFERENCE_LIMIT {
            match schema.text_of("$ref").strip_prefix("#/definitions/") {
                Some(name) => schema = definitions.get(name)?,
                None => {
                    return Some(Self::Custom {
                        schema,
                        definitions,
                    });
                }
            }
        }
        None
    }
}

fn builtin_field(parent: MergeType, key: &str) -> MergeSchema<'static> {
    use MergeType::{
        Container, CronJobSpec, EphemeralContainer, Metadata, NodeSpec, Object, Other, PodSpec,
        ServiceSpec, Status, WorkloadSpec,
    };
    let field = match (parent, key) {
        (Object(_), "metadata") => Metadata,
        (Object(spec), "spec") => *spec,
        (Object(_), "status") => Status,
        (Object(_) | WorkloadSpec, "template") => Object(&PodSpec),
        (CronJobSpec, "jobTemplate") => Object(&WorkloadSpec),
        (PodSpec, "containers" | "initContainers") => Container,
        (PodSpec, "ephemeralContainers") => EphemeralContainer,
        _ => Other,
    };
    let keys: &[&str] = match (parent, key) {
        (Metadata, "finalizers") | (NodeSpec, "podCIDRs") => &[],
        (Metadata, "ownerReferences") => &["uid"],
        (Object(_), "webhooks" | "secrets" | "configMapGenerator" | "secretGenerator")
        | (PodSpec, "containers" | "initContainers" | "ephemeralContainers")
        | (PodSpec, "imagePullSecrets" | "volumes")
        | (Container | EphemeralContainer, "env")
        | (NodeSpec, "drivers") => &["name"],
        (Status, "conditions" | "addresses") => &["type"],
        (PodSpec, "hostAliases") | (Status, "podIPs") => &["ip"],
        (PodSpec, "topologySpreadConstraints") => &["topologyKey", "whenUnsatisfiable"],
        (Container | EphemeralContainer, "volumeDevices") => &["devicePath"],
        (Container | EphemeralContainer, "volumeMounts") => &["mountPath"],
        (Container, "ports") => &["containerPort", "protocol"],
        (ServiceSpec, "ports") => &["port", "protocol"],
        _ => return MergeSchema::Builtin(field, None),
    };
    MergeSchema::Builtin(field, Some(keys))
}
