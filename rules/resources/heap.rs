//! Reads the memory settings of Java, Node.js, Go and databases.

use rustc_hash::FxHashSet;
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::value::{ImageReference, Quantity, placeholder};
use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_model::Container;
use seaworthy_yaml::Node;

/// A flag or variable that sets a memory size.
pub(super) struct MemorySetting<'t> {
    node: Node<'t>,
    /// The index of the ConfigMap that has it, if it is in a file.
    pub(super) config_map: Option<usize>,
    /// The flag as it is written.
    pub(super) text: String,
    /// The kind of memory.
    pub(super) what: MemoryKind,
    /// The size.
    pub(super) size: Quantity,
}

/// The kind of memory that a setting controls.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MemoryKind {
    /// The maximum heap of Java or Node.js, which also need other memory.
    Heap,
    /// Java's initial heap.
    FirstHeap,
    /// Go's soft limit for all memory.
    SoftLimit,
    /// A database's buffer or cache.
    Buffer,
    /// Java's heap as a percentage of the limit.
    Percentage,
}

impl<'t> MemorySetting<'t> {
    /// Its location.
    pub(super) fn mark(&self) -> Anchor<'static, 't> {
        Anchor::text_in(self.node, &self.text)
    }
}

/// Variables that Java, or the scripts around it, read flags from.
const JAVA_VARIABLES: &[&str] = &[
    "CATALINA_OPTS",
    "ES_JAVA_OPTS",
    "JAVA_OPTS",
    "JAVA_TOOL_OPTIONS",
    "JDK_JAVA_OPTIONS",
    "KAFKA_HEAP_OPTS",
    "LS_JAVA_OPTS",
    "MAVEN_OPTS",
    "OPENSEARCH_JAVA_OPTS",
];

/// Returns the container's settings. If a flag repeats in one value, the last applies.
pub(super) fn settings(container: Container<'_>) -> Vec<MemorySetting<'_>> {
    let mut found = Vec::new();
    for variable in container.node.items_at("env") {
        if let (Some(name), Some(value)) = (variable.get("name"), variable.get("value")) {
            add_variable_settings(&name.text(), value, &mut found);
        }
    }
    add_arguments_settings(container, &mut found);
    found
}

/// Returns the buffer size in the configuration file of a database, if a ConfigMap of the set has that file.
pub(super) fn file_setting<'t>(context: &ContainerContext<'_, 't>) -> Option<MemorySetting<'t>> {
    let image = context.node.text_at("image")?;
    let program = ImageReference::parse(&image)?.path.rsplit('/').next()?;
    // The key in the file, and the same setting as an argument.
    let (key, flag) = match program {
        "postgres" | "postgis" | "timescaledb" | "pgvector" => {
            ("shared_buffers", "shared_buffers=")
        }
        "mysql" | "mariadb" | "percona" | "percona-server" => {
            ("innodb_buffer_pool_size", "--innodb-buffer-pool-size=")
        }
        "redis" | "valkey" => ("maxmemory", "--maxmemory "),
        _ => return None,
    };
    let arguments = context
        .node
        .each_of(["command", "args"])
        .flat_map(Node::items);
    let arguments = arguments
        .map(Node::text)
        .collect::<Vec<_>>()
        .join(" ")
        .replace('_', "-");
    let words: FxHashSet<_> = arguments.split([' ', '=', '\n']).collect();
    if words
        .iter()
        .any(|word| word.trim_start_matches('-') == key.replace('_', "-"))
    {
        return None;
    }
    let is_read = |path: &str| {
        let is_default = path.starts_with("/etc/mysql/") || path.starts_with("/etc/my.cnf");
        words.contains(&*path.replace('_', "-")) || is_default && path.ends_with(".cnf")
    };
    let files = mounted_files(context)
        .into_iter()
        .filter(|(path, ..)| is_read(path));
    let mut settings = files.filter_map(|(_, index, node)| {
        let text = node.text();
        let (line, value) = text.lines().rev().find_map(|line| {
            let line = line.split('#').next()?.trim();
            let (name, value) = line.split_once([' ', '\t', '='])?;
            (name.replace('-', "_") == key)
                .then(|| (line, value.trim_matches([' ', '\t', '=', '"', '\''])))
        })?;
        let (what, size) = database_buffer(program, "", &format!("{flag}{value}"))?;
        Some(MemorySetting {
            node,
            config_map: Some(index),
            text: line.to_owned(),
            what,
            size,
        })
    });
    settings.next_back()
}

/// The keys of ConfigMaps that a container mounts: the path of each file, the index of its ConfigMap, and its contents.
fn mounted_files<'t>(context: &ContainerContext<'_, 't>) -> Vec<(String, usize, Node<'t>)> {
    let (mut files, namespace) = (Vec::new(), context.object.namespace.as_deref());
    for mount in context
        .node
        .items_at("volumeMounts")
        .take(MAX_COMPARED_EACH)
    {
        let volume = context.pod.volume(&mount.text_or_empty("name"));
        let Some(source) = volume.and_then(|volume| volume.get("configMap")) else {
            continue;
        };
        let name = source.text_or_empty("name");
        let Some((index, map)) = context
            .graph()
            .named(("", "ConfigMap"), namespace, &name)
            .next()
        else {
            continue;
        };
        let directory = mount.text_or_empty("mountPath");
        for data in map.root.entries_at("data").take(MAX_COMPARED_EACH) {
            let key = data.key_text().unwrap_or_default();
            let mut items = source.items_at("items").take(MAX_COMPARED_EACH);
            let file = match source.is_filled("items") {
                true => items
                    .find(|item| item.has_text("key", &key))
                    .and_then(|item| item.text_at("path")),
                false => Some(key),
            };
            let path = file.and_then(|file| match mount.non_empty("subPath") {
                Some(only) => (only.text() == file).then(|| directory.to_string()),
                None => Some(format!("{}/{file}", directory.trim_end_matches('/'))),
            });
            files.extend(path.map(|path| (path, index, data)));
        }
    }
    files
}

fn add_variable_settings<'t>(name: &str, value: Node<'t>, out: &mut Vec<MemorySetting<'t>>) {
    let text = value.text();
    if placeholder::is_placeholder(&text) {
        return;
    }
    if JAVA_VARIABLES.contains(&name) {
        add_flags_settings(value, java, out);
    } else if name == "NODE_OPTIONS" {
        add_flags_settings(value, node_js, out);
    } else if name == "GOMEMLIMIT"
        && let Some(size) = go_size(&text)
    {
        out.push(MemorySetting {
            node: value,
            config_map: None,
            text: text.into_owned(),
            what: MemoryKind::SoftLimit,
            size,
        });
    }
}

/// Parses a flag into its kind and size.
type FlagParser = fn(&str) -> Option<(MemoryKind, Quantity)>;

fn add_flags_settings<'t>(node: Node<'t>, flag: FlagParser, out: &mut Vec<MemorySetting<'t>>) {
    let first = out.len();
    for word in node.text().split_whitespace() {
        let Some((what, size)) = flag(word) else {
            continue;
        };
        if let Some(at) = out[first..].iter().position(|other| other.what == what) {
            out.remove(first + at);
        }
        out.push(MemorySetting {
            node,
            config_map: None,
            text: word.to_owned(),
            what,
            size,
        });
    }
}

fn add_arguments_settings<'t>(container: Container<'t>, out: &mut Vec<MemorySetting<'t>>) {
    let lists = ["command", "args"].into_iter();
    let lists = lists.filter_map(|list| container.node.get(list));
    let image = container.node.text_at("image");
    let image = image.as_deref().and_then(ImageReference::parse);
    let program = image.and_then(|image| image.path.rsplit('/').next());
    let mut before = String::new();
    let mut found: Vec<MemorySetting<'t>> = Vec::new();
    for node in lists.flat_map(Node::items) {
        let text = node.text();
        let flags = [java as FlagParser, node_js];
        let known = flags.iter().find_map(|flag| flag(&text));
        let known = known.or_else(|| database_buffer(program.unwrap_or_default(), &before, &text));
        if let Some((what, size)) = known
            && !placeholder::is_placeholder(&text)
        {
            found.retain(|other| other.what != what);
            found.push(MemorySetting {
                node,
                config_map: None,
                text: text.clone().into_owned(),
                what,
                size,
            });
        }
        before = text.into_owned();
    }
    out.append(&mut found);
}

/// <https://docs.oracle.com/en/java/javase/21/docs/specs/man/java.html>
fn java(word: &str) -> Option<(MemoryKind, Quantity)> {
    if let Some(size) = word.strip_prefix("-Xmx") {
        return Some((MemoryKind::Heap, binary_size(size)?));
    }
    if let Some(size) = word.strip_prefix("-Xms") {
        return Some((MemoryKind::FirstHeap, binary_size(size)?));
    }
    if let Some(size) = word.strip_prefix("-XX:MaxHeapSize=") {
        return Some((MemoryKind::Heap, binary_size(size)?));
    }
    let percentage = word.strip_prefix("-XX:MaxRAMPercentage=")?;
    let is_number = |b: u8| b.is_ascii_digit() || b == b'.';
    let percentage = Some(percentage).filter(|it| it.bytes().all(is_number))?;
    Some((MemoryKind::Percentage, Quantity::parse(percentage)?))
}

/// <https://nodejs.org/api/cli.html#--max-old-space-sizesize-in-mib>
fn node_js(word: &str) -> Option<(MemoryKind, Quantity)> {
    let word = word.strip_prefix("--max")?.replace('_', "-");
    let size = word.strip_prefix("-old-space-size=")?;
    let size: i64 = size.parse().ok()?;
    Some((
        MemoryKind::Heap,
        Quantity::from_units(size.checked_mul(1 << 20)?),
    ))
}

/// Buffers of PostgreSQL, MySQL, Redis and memcached, as arguments of their images.
fn database_buffer(program: &str, before: &str, word: &str) -> Option<(MemoryKind, Quantity)> {
    let size = match program {
        "postgres" | "postgis" | "timescaledb" | "pgvector" => {
            let size = word
                .trim_start_matches('-')
                .strip_prefix("shared_buffers=")?;
            // Without a unit it counts pages.
            let unit = size.find(|c: char| !c.is_ascii_digit())?;
            binary_size(size.get(..=unit)?)?
        }
        "mysql" | "mariadb" | "percona" | "percona-server" => {
            let word = word.replace('_', "-");
            binary_size(word.strip_prefix("--innodb-buffer-pool-size=")?)?
        }
        "redis" | "valkey" if before == "--maxmemory" => redis_size(word)?,
        "redis" | "valkey" => redis_size(word.strip_prefix("--maxmemory ")?)?,
        "memcached" => {
            let size = match word.strip_prefix("-m") {
                Some(size) if !size.is_empty() => size.trim_start_matches(['=', ' ']),
                _ if before == "-m" => word,
                _ => word.strip_prefix("--memory-limit=")?,
            };
            let size: i64 = size.parse().ok()?;
            Quantity::from_units(size.checked_mul(1 << 20)?)
        }
        _ => return None,
    };
    Some((MemoryKind::Buffer, size))
}

/// `512m`, `2G`: a number and a letter for a power of 1024.
fn binary_size(text: &str) -> Option<Quantity> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = match text[digits.len()..].to_ascii_lowercase().as_str() {
        "" => 1,
        "k" => 1 << 10,
        "m" => 1 << 20,
        "g" => 1 << 30,
        "t" => 1 << 40,
        _ => return None,
    };
    let number: i64 = digits.parse().ok()?;
    Some(Quantity::from_units(number.checked_mul(unit)?))
}

/// `2gb` is 2 times 1024³, `2g` 2 times 1000³: <https://redis.io/docs/latest/operate/oss_and_stack/management/config/>.
fn redis_size(text: &str) -> Option<Quantity> {
    let text = text.to_ascii_lowercase();
    match text.strip_suffix('b') {
        Some(binary) if !binary.ends_with(|c: char| c.is_ascii_digit()) => binary_size(binary),
        Some(bytes) => binary_size(bytes),
        None => Quantity::parse(&text.replace('m', "M").replace('g', "G")),
    }
}

/// `512MiB`: <https://pkg.go.dev/runtime#hdr-Environment_Variables>.
fn go_size(text: &str) -> Option<Quantity> {
    let text = text.strip_suffix('B').unwrap_or(text);
    Quantity::parse(text).filter(|_| !text.ends_with(['m', 'u', 'n', 'k', 'M', 'G', 'T']))
}
