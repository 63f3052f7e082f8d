//! The Kubernetes meaning of YAML: objects, workloads, containers, and the references between them.

pub mod access;
pub mod change;
mod chart_values;
mod cluster;
mod component;
mod container;
pub mod defaults;
pub mod graph;
mod images;
mod inventory;
mod limit_range;
mod names;
mod object;
mod pod_security;
mod pointer;
mod provisioners;
mod release;
mod role;
mod roles;
mod selector;
mod set;
mod template;
mod workload;

pub use chart_values::{ChartValues, Origin, ValuesFiles};
pub use cluster::{Cluster, ClusterRole, External};
pub use component::{
    Component, ComponentViews, Form, Pair, Setting, is_node_configuration, written,
};
pub use container::Container;
pub use images::{Image, images, images_of_pods};
pub use inventory::{Inventory, Machines, has_kubespray_variables};
pub use names::{Address, AddressBook, Hop, HopKind, canonical_host, host_of, service_of_host};
pub use object::{Object, is_cluster_scoped, is_named_cluster_scoped, objects};
pub use pod_security::{Level, PodSecurityViolation};
pub use pointer::{every, pointer_to, push_field};
pub use provisioners::{VolumeTrait, encryption_parameter, makes, source_of};
pub use release::{Release, addresses_of_release, image_of_values};
pub use role::{Program, Role};
pub use roles::{
    CustomRole, WorkloadRole, chart_name, chart_of, name_charts, operated_groups, role_of_image,
    role_of_kind,
};
pub use selector::Selector;
pub use set::ObjectSet;
pub use template::{is_for_substitution, is_template};
pub use workload::{PodSpec, Workload};

pub use seaworthy_base::value::Version;
