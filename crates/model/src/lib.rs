//! What YAML means to Kubernetes: objects, workloads, containers, and the references between them.
//!
//! An [`ObjectSet`] holds the [`Object`]s that are applied together. Rules ask it for [`Workload`]s and [`Container`]s, for the
//! [`graph`] between objects, and for what a [`change`] does. Facts about products are in `tables/`.
//!
//! It must not know rules, the configuration, the renderers or the disk.
#![forbid(unsafe_code)]

pub mod access;
pub mod change;
mod chart_values;
mod cluster;
mod component;
mod container;
pub mod defaults;
mod gitops;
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
mod roles;
mod selector;
mod set;
mod template;
mod workload;

pub use chart_values::{ChartValues, NodeOrigin, ValuesFiles};
pub use cluster::{Cluster, ClusterRole, External};
pub use component::{
    Completeness, Component, ComponentViews, Pair, Program, Setting, is_node_configuration,
    source_span,
};
pub use container::{Container, ContainerKind};
pub use gitops::{application_sources, application_spec, git_urls};
pub use images::{Image, images, images_of_pods};
pub use inventory::{Inventory, Machines, has_kubespray_variables};
pub use names::{Address, AddressBook, Hop, HopKind, canonical_host, host_of, service_of_host};
pub use object::{Object, is_cluster_scoped, is_named_cluster_scoped, objects, without_hash};
pub use pod_security::{Level, PodSecurityViolation};
pub use pointer::{mappings_within, pointer_to, push_field, select_all};
pub use provisioners::{VolumeTrait, encryption_parameter, provisioner_has, source_of};
pub use release::{ChartRelease, addresses_of_release, image_of_values};
pub use roles::{
    CustomRole, WorkloadRole, chart_name, chart_of, name_charts, role_of_image, role_of_kind,
};
pub use selector::Selector;
pub use set::ObjectSet;
pub use template::{is_for_substitution, is_template};
pub use workload::{PodSpec, Workload};
