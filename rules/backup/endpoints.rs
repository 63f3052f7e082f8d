//! Finds backup targets and resolves them to objects in the cluster.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::value::placeholder;
use seaworthy_model::graph::{Claim, Graph};
use seaworthy_model::{
    ChartRelease, Object, ObjectSet, VolumeTrait, Workload, WorkloadRole, host_of, provisioner_has,
    select_all, service_of_host, source_of,
};
use seaworthy_yaml::{Node, base64};

use super::jobs::makes_backups;
use super::table;

/// A backup target.
#[derive(Debug)]
pub struct Endpoint<'t> {
    /// The index of its object in the set.
    pub object: usize,
    /// The node with the address.
    pub node: Node<'t>,
    /// The host part of the address.
    pub host: String,
}

/// Secret keys that hold the target of restic, VolSync or Longhorn.
const SECRET_KEYS: &[&str] = &["RESTIC_REPOSITORY", "KOPIA_REPOSITORY", "AWS_ENDPOINTS"];

/// Name fragments of variables that hold a backup target.
const VARIABLES: &[&str] = &["REPOSITORY", "ENDPOINT", "S3_HOST", "S3_URL"];

/// Prefixes of variables that hold the source instead: those of `etcdctl` and `etcdutl`.
const SOURCES: &str = "ETCDCTL_";

/// Returns all backup targets in the set.
pub fn endpoints<'t>(set: &ObjectSet<'t>) -> Vec<Endpoint<'t>> {
    let mut found = Vec::new();
    for (object, one) in set.indexed() {
        let mut add = |node: Node<'t>, text: &str| {
            if let Some(host) = host(text) {
                found.push(Endpoint { object, node, host });
            }
        };
        if let Some(product) = table::product(one) {
            let nodes = product
                .endpoints
                .iter()
                .flat_map(|pointer| select_all(one.root, pointer));
            nodes.for_each(|node| add(node, &node.text()));
        } else if one.is("", "Secret") {
            in_secret(one, &mut add);
        } else if let Some(release) = ChartRelease::of(one) {
            let targets = release.backup_targets().into_iter();
            targets.for_each(|node| add(node, &node.text()));
        }
    }
    for workload in set.workloads() {
        if makes_backups(workload).is_none() {
            continue;
        }
        found.extend(script_target(workload));
        for node in variables(workload) {
            found.extend(host(&node.text()).map(|host| Endpoint {
                object: workload.index,
                node,
                host,
            }));
        }
    }
    found
}

fn in_secret<'t>(secret: &Object<'t>, add: &mut dyn FnMut(Node<'t>, &str)) {
    for key in SECRET_KEYS {
        if let Some(node) = secret.root.get("stringData").and_then(|data| data.get(key)) {
            add(node, &node.text());
        }
        let encoded = secret.root.get("data").and_then(|data| data.get(key));
        let decoded = encoded.and_then(|node| Some((node, base64(node.text().trim())?)));
        if let Some((node, bytes)) = decoded {
            add(node, &String::from_utf8_lossy(&bytes));
        }
    }
}

fn variables<'t>(workload: Workload<'_, 't>) -> Vec<Node<'t>> {
    let containers = workload.pod.containers();
    let all = containers.flat_map(|container| container.node.items_at("env"));
    let named = all.filter(|variable| {
        let name = variable.text_or_empty("name");
        VARIABLES.iter().any(|part| name.contains(part))
            && !name.starts_with(SOURCES)
            && !name.contains("SOURCE")
    });
    named.filter_map(|variable| variable.get("value")).collect()
}

/// The target in the commands of a backup job. With several hosts, one of them can be a source or a second copy.
fn script_target<'t>(workload: Workload<'_, 't>) -> Option<Endpoint<'t>> {
    let containers = workload.pod.containers();
    let arguments = containers.flat_map(|it| it.node.each_of(["command", "args"]));
    let (mut before, mut targets) = (<[String; 3]>::default(), Vec::new());
    for node in arguments.flat_map(Node::items) {
        let text = node.text();
        let words =
            text.split(|c: char| c.is_whitespace() || matches!(c, '=' | '"' | '\'' | '\\' | ';'));
        for word in words.filter(|word| !word.is_empty()) {
            // `mc alias set NAME URL`, and the flags of `aws`, `rclone` and `restic`.
            let is_target = match before.each_ref().map(String::as_str) {
                ["alias", "set", _]
                | ["host", "add", _]
                | [.., "--endpoint-url" | "--s3-endpoint"] => true,
                [.., flag] => matches!(flag, "-r" | "--repo") && word.contains("://"),
            };
            if is_target {
                targets.push((node, host(word).filter(|_| !word.contains('$'))?));
            }
            before.rotate_left(1);
            word.clone_into(&mut before[2]);
        }
    }
    targets.dedup_by(|(_, one), (_, other)| one == other);
    let [(node, host)] = <[_; 1]>::try_from(targets).ok()?;
    Some(Endpoint {
        object: workload.index,
        node,
        host,
    })
}

/// URL schemes whose host is a cloud bucket.
const CLOUD_SCHEMES: &[&str] = &["s3", "gs", "gcs", "azblob", "az", "b2", "swift"];

/// Returns the host of a URL, restic's `s3:https://host/bucket` or `host:port`; `None` if it is missing or unknown.
fn host(text: &str) -> Option<String> {
    let text = text.trim();
    if placeholder::is_placeholder(text) || text.contains("$(") {
        return None;
    }
    let text = ["s3:", "rest:", "sftp:"]
        .iter()
        .find_map(|prefix| {
            text.strip_prefix(prefix)
                .filter(|rest| !rest.starts_with("//"))
        })
        .unwrap_or(text);
    let scheme = text.split_once("://").map(|(scheme, _)| scheme);
    let is_cloud = scheme.is_some_and(|scheme| CLOUD_SCHEMES.contains(&scheme));
    host_of(text).filter(|_| !is_cloud)
}

/// Maps hosts to objects in the set.
pub(super) struct EndpointHosts<'s, 't> {
    graph: Graph<'s, 't>,
    /// The in-cluster stores, by host.
    stores: FxHashMap<Cow<'t, str>, usize>,
}

/// The target that a host resolves to.
#[derive(Debug)]
pub(super) enum EndpointTarget<'t> {
    /// A workload, or a custom resource that creates one.
    Store(usize),
    /// A Service of the set, whose pods are not in it.
    Service(usize),
    /// A cluster DNS name that matches nothing in the set.
    Name,
    /// A workload that stores its data externally, with the node that shows this.
    Gateway(usize, Node<'t>),
}

impl<'s, 't> EndpointHosts<'s, 't> {
    /// The object stores of a set.
    pub(super) fn of(graph: Graph<'s, 't>) -> Self {
        let mut stores = FxHashMap::default();
        for index in graph.with_role(WorkloadRole::ObjectStore) {
            let Some(workload) = graph.workload(index) else {
                continue;
            };
            for address in graph.addresses(workload) {
                // A short name means this Service in its own namespace only.
                if address.host.contains('.') {
                    stores.entry(address.host).or_insert(index);
                }
            }
        }
        Self { graph, stores }
    }

    /// Resolves a host as seen from a namespace.
    pub(super) fn reached(
        &self,
        host: &str,
        namespace: Option<&str>,
    ) -> Option<EndpointTarget<'t>> {
        if let Some(&store) = self.stores.get(host) {
            return Some(self.store(store));
        }
        let (name, of, is_named) = service_of_host(host, namespace)?;
        match self.graph.named(("", "Service"), of, name).next() {
            Some((index, service)) => self.service(index, service),
            None => is_named.then_some(EndpointTarget::Name),
        }
    }

    /// A Service without a selector or of type `ExternalName` can point anywhere.
    fn service(&self, index: usize, service: &Object<'t>) -> Option<EndpointTarget<'t>> {
        if service.root.has_text("/spec/type", "ExternalName") {
            return None;
        }
        service
            .root
            .at("/spec/selector")
            .filter(|selector| !selector.is_empty())?;
        Some(match self.graph.workloads_of(index).next() {
            Some(edge) => self.store(edge.to.object),
            None => EndpointTarget::Service(index),
        })
    }

    fn store(&self, index: usize) -> EndpointTarget<'t> {
        let workload = self.graph.workload(index);
        match workload.and_then(|workload| self.outside(workload)) {
            Some(node) => EndpointTarget::Gateway(index, node),
            None => EndpointTarget::Store(index),
        }
    }

    /// Returns the node that shows that a workload stores its data outside the cluster.
    fn outside(&self, workload: Workload<'s, 't>) -> Option<Node<'t>> {
        let mounts = workload
            .pod
            .containers()
            .flat_map(|container| container.node.items_at("volumeMounts"));
        let names = mounts.filter_map(|mount| Some(mount.get("name")?.text()));
        let mut nfs = workload
            .pod
            .volumes()
            .filter_map(|volume| volume.get("nfs"));
        let by_claim = |name: Cow<'t, str>| {
            self.graph
                .claim(workload, &name)
                .and_then(|claim| self.claimed_outside(claim))
        };
        nfs.next().or_else(|| names.into_iter().find_map(by_claim))
    }

    fn claimed_outside(&self, claim: Claim<'t>) -> Option<Node<'t>> {
        let class = self.graph.storage_class(claim);
        let provisioner = class.and_then(|class| class.provisioner);
        if provisioner
            .is_some_and(|provisioner| provisioner_has(&provisioner, VolumeTrait::OffCluster))
        {
            return claim.spec.get("storageClassName");
        }
        let name = claim.spec.get("volumeName")?;
        let (_, volume) = self
            .graph
            .cluster_wide(("", "PersistentVolume"), &name.text())?;
        source_of(volume, VolumeTrait::OffCluster).map(|_| name)
    }
}

#[cfg(test)]
mod tests {
    use super::host;

    #[test]
    fn hosts() {
        for (text, expected) in [
            ("http://minio.velero.svc:9000", Some("minio.velero.svc")),
            (
                "https://MINIO.velero.svc.cluster.local/x",
                Some("minio.velero.svc"),
            ),
            ("s3:http://minio.backup:9000/bucket", Some("minio.backup")),
            (
                "s3:s3.eu-central-1.amazonaws.com/bucket",
                Some("s3.eu-central-1.amazonaws.com"),
            ),
            (
                "rest:https://user:word@rest.example:8000/",
                Some("rest.example"),
            ),
            ("minio:9000", Some("minio")),
            ("s3://bucket@eu-central-1/", None),
            ("nfs://nas.example:/backups", Some("nas.example")),
            ("https://${HOST}/x", None),
            ("/mnt/backup", None),
        ] {
            assert_eq!(host(text).as_deref(), expected, "{text}");
        }
    }
}
