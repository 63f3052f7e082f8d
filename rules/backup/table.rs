//! Facts about backup products and databases, from `tables/backups.table`.

use seaworthy_base::value::ImageReference;
use seaworthy_model::Object;
use seaworthy_yaml::Node;

/// A kind that creates backups or defines their target.
#[derive(Debug)]
pub(super) struct BackupKind {
    kind: (&'static str, &'static str),
    /// The field that pauses it; empty if there is none.
    pub(super) paused: &'static str,
    /// Fields with the URL or host that backups go to.
    pub(super) endpoints: &'static [&'static str],
}

/// A kind from which an operator creates a database.
#[derive(Debug)]
pub(super) struct DatabaseKind {
    kind: (&'static str, &'static str),
    /// Backups need at least one of these fields.
    pub(super) section: &'static [&'static str],
    /// The field that can disable backups; empty if there is none.
    pub(super) enabled: &'static str,
    /// Recurring backups need at least one of these fields.
    pub(super) schedules: &'static [&'static str],
    /// Kinds that create its backups, with the field that refers to the database.
    pub(super) made_by: &'static [((&'static str, &'static str), &'static str)],
    /// The field that marks it as a replica; empty if there is none.
    pub(super) replica: &'static str,
}

include!(concat!(env!("OUT_DIR"), "/backups.rs"));

/// Returns the table entry for a backup object.
pub(super) fn product(object: &Object) -> Option<&'static BackupKind> {
    let mut rows = PRODUCTS.iter();
    rows.find(|row| object.is(row.kind.0, row.kind.1))
}

/// Kinds in [`PRODUCTS`] that only define a target.
const DESTINATIONS: &[&str] = &[
    "BackupStorage",
    "BackupStorageLocation",
    "BackupTarget",
    "ClusterRepository",
    "ObjectStore",
    "Profile",
    "Repository",
];

/// Whether an object only defines a backup target.
pub fn is_destination(object: &Object) -> bool {
    product(object).is_some() && DESTINATIONS.contains(&&*object.kind)
}

/// The state of an object that creates backups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackupState {
    /// It is running.
    Active,
    /// It is paused or disabled.
    Suspended,
}

/// Returns the state of a schedule or of a database's own backups. etcd backups are handled separately.
pub fn maker(object: &Object) -> Option<BackupState> {
    let root = object.root;
    if let Some(database) = database(object) {
        let mut fields = database.section.iter().chain(database.schedules);
        let is_told = fields.any(|field| root.at(field).is_some());
        return is_told.then_some(BackupState::Active);
    }
    let is_cluster = object.group() == "provisioning.cattle.io";
    let product = product(object).filter(|_| !is_cluster && !is_destination(object))?;
    let switch = root
        .at(product.paused)
        .filter(|_| !product.paused.is_empty());
    Some(match switch.and_then(Node::as_bool) {
        Some(true) => BackupState::Suspended,
        _ => BackupState::Active,
    })
}

/// Returns the table entry for a database object.
pub(super) fn database(object: &Object) -> Option<&'static DatabaseKind> {
    let mut rows = DATABASES.iter();
    rows.find(|row| object.is(row.kind.0, row.kind.1))
}

/// The program of `tables/backups.table` that a container runs to copy data elsewhere.
pub(super) fn dump_program(container: Node) -> Option<&'static str> {
    let lists = ["command", "args"].into_iter();
    let words = lists.flat_map(|list| container.items_at(list));
    let line: Vec<_> = words.map(Node::text).collect();
    let line = line.join(" ");
    let begins = |word: &&str| {
        let first = word.as_bytes().first();
        let mut programs = DUMPS.iter();
        programs.any(|program| program.as_bytes().first() == first && program.starts_with(word))
    };
    // Matches are rare, so skip words until one can start a command.
    let mut words = line
        .split(is_between_words)
        .skip_while(|word| !begins(word));
    let words: Vec<&str> = [words.next()?].into_iter().chain(words).collect();
    let is_run = |program: &&&str| {
        let mut rest = words.iter();
        program
            .split(' ')
            .all(|wanted| rest.any(|word| *word == wanted))
    };
    DUMPS.iter().find(is_run).copied()
}

/// Whether a character separates shell words. The last segment of a path counts as a word.
fn is_between_words(c: char) -> bool {
    c.is_whitespace()
        || matches!(
            c,
            '/' | ';' | '|' | '&' | '(' | ')' | '$' | '`' | '"' | '\'' | '=' | '{' | '}'
        )
}

/// Whether the image name is that of a backup tool.
pub(super) fn is_backup_image(image: &str) -> bool {
    let path = ImageReference::parse(image).map(|image| image.path);
    let last = path.and_then(|path| path.rsplit('/').next());
    last.is_some_and(|last| {
        let mut words = last.split(['-', '_']);
        words.any(|word| {
            matches!(
                word,
                "backup" | "backups" | "backupper" | "restic" | "borgmatic" | "kopia"
            )
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use seaworthy_yaml::Tree;

    fn with_root<T>(text: &str, check_flags: impl FnOnce(Node<'_>) -> T) -> T {
        let tree = Tree::from_yaml(text);
        let root = tree.root();
        check_flags(root.expect("the text says something"))
    }

    #[test]
    fn programs() {
        for (container, expected) in [
            (
                "{command: [/bin/sh, -c, 'pg_dump shop | gzip > /backup/x.gz']}",
                Some("pg_dump"),
            ),
            (
                "{command: [/usr/bin/restic], args: [backup, /data]}",
                Some("restic"),
            ),
            (
                "{args: ['redis-cli -h db --rdb /out/dump.rdb']}",
                Some("redis-cli --rdb"),
            ),
            (
                "{args: ['etcdctl --endpoints=x snapshot save /b']}",
                Some("etcdctl snapshot"),
            ),
            ("{args: ['redis-cli ping']}", None),
            ("{args: ['my-pg_dumper']}", None),
        ] {
            assert_eq!(with_root(container, dump_program), expected, "{container}");
        }
    }

    #[test]
    fn images() {
        for (image, expected) in [
            ("ghcr.io/example/postgres-backup-s3:16", true),
            ("restic/restic:0.17", true),
            ("example/backupserver", false),
            ("postgres:17", false),
        ] {
            assert_eq!(is_backup_image(image), expected, "{image}");
        }
    }
}
