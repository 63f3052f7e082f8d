//! Finds a pod's databases and the volumes behind their data.

use std::borrow::Cow;

use seaworthy_base::value::{ImageReference, path, placeholder};
use seaworthy_engine::ObjectContext;
use seaworthy_model::{Container, Workload};
use seaworthy_yaml::Node;

use super::database_table::{DATABASES, DataDirectory, Database};

/// A container that runs a database from its official image.
pub(super) struct DatabaseServer<'t> {
    pub(super) database: &'static Database,
    pub(super) container: Container<'t>,
    /// The `image` field.
    pub(super) image: Node<'t>,
    /// The data directory, or all candidates if the version is unknown.
    pub(super) directories: Vec<String>,
    /// Whether the container overrides the image's default directory.
    pub(super) is_configured: bool,
    /// Whether it reads a configuration file, which might set another directory.
    pub(super) has_settings: bool,
    mounts: Vec<DatabaseMount<'t>>,
}

/// A volume mount.
#[derive(Clone)]
pub(super) struct DatabaseMount<'t> {
    /// The `mountPath` field.
    pub(super) node: Node<'t>,
    /// The path, cleaned.
    pub(super) path: String,
    /// The volume's name.
    pub(super) volume: Cow<'t, str>,
    /// The lifetime of its data.
    pub(super) life: VolumeLifetime<'t>,
}

/// The lifetime of a volume's data.
#[derive(Clone, Copy)]
pub(super) enum VolumeLifetime<'t> {
    /// As long as the pod, with the volume's source field.
    Pod(Node<'t>),
    /// Longer than the pod.
    Longer,
    /// Unknown, or not meant for data.
    Other,
}

/// Registries that host official images.
const REGISTRIES: &[&str] = &[
    "docker.elastic.co",
    "docker.io",
    "gcr.io",
    "ghcr.io",
    "index.docker.io",
    "mirror.gcr.io",
    "public.ecr.aws",
    "quay.io",
    "registry-1.docker.io",
];

/// Returns the pod's databases. Skips run-once pods and those named as tests or caches.
pub(super) fn servers<'t>(context: &ObjectContext<'_, 't>) -> Vec<DatabaseServer<'t>> {
    let Some(workload) = context.as_workload() else {
        return Vec::new();
    };
    if !workload.is_long_running() || !workload.object.is_builtin() {
        return Vec::new();
    }
    let servers = workload
        .pod
        .regular_containers()
        .filter_map(|container| DatabaseServer::of(context, container));
    servers.filter(|_| !has_disposable_name(workload)).collect()
}

fn has_disposable_name(workload: Workload) -> bool {
    let name = workload.object.name.to_ascii_lowercase();
    name.contains("test") || name.contains("cache")
}

/// Whether a workload's name or configuration shows that its data is disposable.
pub(super) fn is_cache(workload: Workload) -> bool {
    let is_it = |container: Container| {
        let text = container.node.text_at("image")?;
        let database = database(&ImageReference::parse(&text)?)?;
        Some(is_without_data(
            database,
            container,
            &command_words(container),
        ))
    };
    let mut containers = workload.pod.containers().filter_map(is_it);
    has_disposable_name(workload) || containers.any(|is_cache| is_cache)
}

impl<'t> DatabaseServer<'t> {
    fn of(context: &ObjectContext<'_, 't>, container: Container<'t>) -> Option<Self> {
        let image = container.image?;
        let text = image.text();
        let reference = ImageReference::parse(&text)?;
        let database = database(&reference)?;
        let words = command_words(container);
        if !is_server(database, container, &words) || is_without_data(database, container, &words) {
            return None;
        }
        let configured_directory = configured_directory(database, container, &words)?;
        let is_configured = configured_directory.is_some();
        let mounts = mounts(context, container);
        let directories = match configured_directory {
            Some(directory) => vec![path::clean(&directory)],
            None => defaults(database, reference.tag),
        };
        (!directories.is_empty()).then_some(Self {
            database,
            container,
            image,
            directories,
            is_configured,
            has_settings: names_settings(&words) || mounts.iter().any(DatabaseMount::is_settings),
            mounts,
        })
    }

    /// Returns the closest mount at or above a directory.
    pub(super) fn mount_of(&self, directory: &str) -> Option<&DatabaseMount<'t>> {
        let above = self
            .mounts
            .iter()
            .filter(|mount| path::is_at_or_below(directory, &mount.path));
        above.max_by_key(|mount| mount.path.len())
    }

    /// The mounts whose data outlives the pod.
    pub(super) fn persistent(&self) -> impl Iterator<Item = &DatabaseMount<'t>> {
        self.mounts
            .iter()
            .filter(|mount| matches!(mount.life, VolumeLifetime::Longer))
    }
}

/// The configuration file flags of PostgreSQL, MySQL, MariaDB and MongoDB.
const SETTINGS: &[&str] = &[
    "config_file=",
    "--config",
    "--defaults-file",
    "--defaults-extra-file",
];

fn names_settings(words: &[Cow<'_, str>]) -> bool {
    let mut words = words.iter();
    words.any(|word| SETTINGS.iter().any(|flag| word.contains(flag)))
}

impl DatabaseMount<'_> {
    /// Whether the path holds configuration: `/etc/mysql/conf.d`, `/etc/my.cnf`, `/etc/mongod.conf`.
    fn is_settings(&self) -> bool {
        let mut places = ["/etc/my", "/etc/mariadb", "/etc/mongo"].iter();
        matches!(self.life, VolumeLifetime::Other)
            && places.any(|place| self.path.starts_with(place))
    }
}

fn database(image: &ImageReference) -> Option<&'static Database> {
    if !image.host.is_none_or(|host| REGISTRIES.contains(&host)) {
        return None;
    }
    let path = image.path.strip_prefix("docker/").unwrap_or(image.path);
    let path = path.strip_prefix("library/").unwrap_or(path);
    DATABASES
        .iter()
        .find(|database| database.repositories.contains(&path))
}

/// The words of `command` and `args`.
fn command_words(container: Container<'_>) -> Vec<Cow<'_, str>> {
    let lists = ["command", "args"].into_iter();
    let lists = lists.filter_map(|list| container.node.get(list));
    lists.flat_map(Node::items).map(Node::text).collect()
}

/// Whether the container runs the server: by the image's entrypoint, or by its name.
fn is_server(database: &Database, container: Container, words: &[Cow<'_, str>]) -> bool {
    let Some(first) = words.first() else {
        return true;
    };
    let program = first.rsplit('/').next().unwrap_or_default();
    let is_named = database.servers.contains(&program) || program == "docker-entrypoint.sh";
    // The entrypoint of the image takes flags for the server.
    is_named || container.node.get("command").is_none() && program.starts_with('-')
}

/// Whether the container is a cache or a member without data.
fn is_without_data(database: &Database, container: Container, words: &[Cow<'_, str>]) -> bool {
    let has_text_part = |what: &str| words.iter().any(|word| word.contains(what));
    let variable = |name: &str| {
        let mut variables = container.node.items_at("env");
        variables.find(|variable| variable.get("name").is_some_and(|it| it.text() == name))
    };
    let value = |name| variable(name).map(|it: Node| it.text_or_empty("value"));
    match database.name {
        "MongoDB" => has_text_part("arbiter") || container.name().contains("arbiter"),
        "Redis" => {
            let settings = words.windows(2).any(|pair| {
                let (flag, value) = (pair[0].trim_start_matches('-'), pair[1].trim());
                matches!(
                    (flag, value),
                    ("save", "" | "\"\"" | "''") | ("appendonly", "no")
                )
            });
            let keeps = has_text_part("--appendonly yes")
                || words
                    .windows(2)
                    .any(|pair| pair[0] == "--appendonly" && pair[1] == "yes");
            settings && !keeps
                || has_text_part("maxmemory-policy")
                || has_text_part(".conf")
                || has_text_part("--sentinel")
        }
        "Elasticsearch" | "OpenSearch" => {
            let roles = value("node.roles").or_else(|| value("node.data"));
            roles.is_some_and(|roles| !roles.contains("data") && roles != "true")
        }
        _ => false,
    }
}

/// Returns the configured data directory; `Some(None)` if it is unset, and `None` if it is unknown.
fn configured_directory<'t>(
    database: &Database,
    container: Container<'t>,
    words: &[Cow<'t, str>],
) -> Option<Option<Cow<'t, str>>> {
    let mut found = None;
    for (at, word) in words.iter().enumerate() {
        let (flag, value) = match word.split_once('=') {
            Some((flag, value)) => (flag, Some(Cow::Owned(value.to_owned()))),
            None => (&**word, words.get(at + 1).cloned()),
        };
        if database.flags.contains(&flag) {
            found = Some(value?);
        }
    }
    for variable in container.node.items_at("env") {
        let name = variable.text_or_empty("name");
        if found.is_none() && database.variables.contains(&&*name) {
            found = Some(variable.get("value")?.text());
        }
    }
    match found {
        Some(value) if !value.starts_with('/') || placeholder::is_placeholder(&value) => None,
        found => Some(found),
    }
}

/// Returns the image's default data directories.
fn defaults(database: &Database, tag: Option<&str>) -> Vec<String> {
    let major = tag.and_then(major);
    match (&database.directory, major) {
        (DataDirectory::At(directory), _) => vec![(*directory).to_owned()],
        (DataDirectory::Since(last, before, after), Some(major)) => {
            let directory = if major <= *last { before } else { after };
            vec![directory.replace("{}", &major.to_string())]
        }
        // One newer version represents them all, because they share a parent directory.
        (DataDirectory::Since(last, before, after), None) => vec![
            (*before).to_owned(),
            after.replace("{}", &(last + 1).to_string()),
        ],
        (DataDirectory::By(directories), Some(major)) => {
            let directory = directories.iter().find(|(version, _)| *version == major);
            directory
                .map(|(_, path)| (*path).to_owned())
                .into_iter()
                .collect()
        }
        (DataDirectory::By(_), None) | (DataDirectory::Configured, _) => Vec::new(),
    }
}

/// Returns 16 for `16-alpine`, `2.17.2-pg16` and `pg16`.
pub(super) fn major(tag: &str) -> Option<u32> {
    let number = match tag.rfind("pg") {
        Some(at) => &tag[at + 2..],
        None => tag.strip_prefix('v').unwrap_or(tag),
    };
    let digits = number.find(|c: char| !c.is_ascii_digit());
    number[..digits.unwrap_or(number.len())].parse().ok()
}

fn mounts<'t>(context: &ObjectContext<'_, 't>, container: Container<'t>) -> Vec<DatabaseMount<'t>> {
    let mounts = container.node.items_at("volumeMounts");
    mounts
        .filter_map(|mount| {
            let volume = mount.get("name")?.text();
            let node = mount.get("mountPath")?;
            Some(DatabaseMount {
                node,
                path: path::clean(&node.text()),
                life: volume_lifetime(context, &volume),
                volume,
            })
        })
        .collect()
}

fn volume_lifetime<'t>(context: &ObjectContext<'_, 't>, volume: &str) -> VolumeLifetime<'t> {
    let Some(workload) = context.as_workload() else {
        return VolumeLifetime::Other;
    };
    let is_it = |name: Option<Node>| name.is_some_and(|name| name.text() == volume);
    let mut templates = workload.object.root.items_at("/spec/volumeClaimTemplates");
    if templates.any(|template| is_it(template.at("/metadata/name"))) {
        return VolumeLifetime::Longer;
    }
    let mut volumes = workload.pod.volumes();
    let Some(volume) = volumes.find(|volume| is_it(volume.get("name"))) else {
        return VolumeLifetime::Other;
    };
    let of_pod = ["emptyDir", "ephemeral"];
    let unowned = [
        "configMap",
        "csi",
        "downwardAPI",
        "image",
        "projected",
        "secret",
    ];
    match of_pod.iter().find_map(|source| volume.get(source)) {
        Some(source) => VolumeLifetime::Pod(source),
        None if unowned.iter().any(|source| volume.get(source).is_some()) => VolumeLifetime::Other,
        None if volume.len() < 2 => VolumeLifetime::Other,
        None => VolumeLifetime::Longer,
    }
}
