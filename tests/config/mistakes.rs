//! The location, message and help of each kind of error.

use std::path::Path;

use seaworthy::config::Configuration;
use seaworthy_report::View;

use super::{configuration, shown};

fn mistakes(text: &str) -> Vec<String> {
    let read = Configuration::read(Path::new("seaworthy.yaml"), text.to_owned());
    shown(&read.expect_err("there is a mistake"))
}

#[track_caller]
fn one(text: &str, mistake: &str) {
    assert_eq!(mistakes(text), [mistake]);
}

#[test]
fn an_unknown_key() {
    one(
        "slect: [all]\n",
        "1:1-6 unknown key `slect` in the configuration | did you mean `select`?",
    );
    one(
        "select: [all]\nwéb🚢: 1\n",
        "2:1-5 unknown key `wéb🚢` in the configuration | the keys are `extends`, `profile`, `select`, `ignore`, `enforce`, `rules`, `overrides`, \
         `custom-rules`, `registries`, `download-hosts`, `download-logins`, `exclude`, `purposes`, `directory-names`, `fail-on`, `fail-on-gaps`, `explore-charts`, `baseline`, `kubernetes`, `clusters`, `environments`, `external` and `roles`",
    );
    one(
        "fail_on: error\n",
        "1:1-8 unknown key `fail_on` in the configuration | did you mean `fail-on`?",
    );
    one(
        "clusters:\n  - name: a\n    path: [x]\n    paths: [x]\n",
        "3:5-9 unknown key `path` in the cluster | did you mean `paths`?",
    );
}

#[test]
fn an_unknown_key_without_a_value() {
    one(
        "exlude:\n",
        "1:1-7 unknown key `exlude` in the configuration | did you mean `exclude`?",
    );
}

#[test]
fn a_scalar_in_place_of_a_list() {
    one(
        "select: all\n",
        "1:9-12 `select` is a string, not a list of names | write `select: [all]`",
    );
    one(
        "exclude: \"vendor/**\"\n",
        "1:10-21 `exclude` is a string, not a list of globs | write `exclude: [\"vendor/**\"]`",
    );
}

#[test]
fn a_collection_in_place_of_something_else_is_marked_at_its_key() {
    one(
        "ignore:\n  a: 1\n  b: 2\n",
        "1:1-7 `ignore` is a mapping, not a list of names",
    );
    one(
        "rules: [a]\n",
        "1:1-6 `rules` is a list, not a mapping to one of `error`, `warning`, `info` and `off`, or to `severity` and parameters \
         with their values",
    );
    one(
        "clusters: {name: a, paths: [x]}\n",
        "1:1-9 `clusters` is a mapping, not a list of clusters",
    );
    one(
        "select: [[a]]\n",
        "1:10-13 an item of `select` is a list, not a name",
    );
    one(
        "- select\n",
        "1:1-9 the configuration is a list, not a mapping",
    );
    one(
        "hello\n",
        "1:1-6 the configuration is a string, not a mapping",
    );
}

#[test]
fn a_rule_setting_is_a_level_or_a_mapping() {
    one(
        "rules:\n  host-network: 3\n",
        "2:17-18 `3` is not one of `error`, `warning`, `info` and `off`",
    );
    one(
        "rules:\n  host-network: [off]\n",
        "2:3-15 `host-network` is a list, not one of `error`, `warning`, `info` and `off`, or a mapping of `severity` and \
         parameters to values",
    );
    one(
        "rules:\n  host-network: {severity: loud}\n",
        "2:28-32 `loud` is not one of `error`, `warning`, `info` and `off`",
    );
}

#[test]
fn an_incomplete_override() {
    one(
        "overrides:\n  - rules: {a: off}\n",
        "2:5-10 the override has no conditions | add `paths`, `kind`, `name`, `namespace`, `labels` or `container`, or move the settings to the top level",
    );
    one(
        "overrides:\n  - kind: Pod\n    ignore: [{rules: [a]}]\n",
        "3:15-20 the `ignore` entry has no `reason` | add `reason`, a string",
    );
    one(
        "overrides:\n  - kind: Pod\n    ignore: [{rules: [a], reason: ''}]\n",
        "3:35-37 `reason` is an empty string, not a string",
    );
    one(
        "overrides:\n  - kind: []\n",
        "2:5-9 `kind` is empty | add at least one name; `*` matches every name",
    );
    one(
        "overrides:\n  - kind: Pod\n    ignore: [{rules: [a], reason: b, until: soon}]\n",
        "3:45-49 `soon` is not a date such as `2030-12-31`",
    );
    one(
        "overrides:\n  - kind: Pod\n    ignore: [{rules: [a], reason: b, until: 2030-02-30}]\n",
        "3:45-55 `2030-02-30` is not a date such as `2030-12-31`",
    );
    one(
        "overrides:\n  - label: {app: web}\n    kind: Pod\n",
        "2:5-10 unknown key `label` in the override | did you mean `labels`?",
    );
}

#[test]
fn a_mistake_of_many_lines_is_marked_in_its_first() {
    one(
        "fail-on: |\n  error\n  warning\n",
        "1:10-11 `error\nwarning\n` is not one of `error`, `warning`, `info` and `never`",
    );
}

#[test]
fn a_value_with_an_unintended_yaml_type() {
    one(
        "ignore: [on]\n",
        "1:10-12 an item of `ignore` is a boolean, not a name | quote it: `\"on\"`",
    );
    one(
        "clusters:\n  - {name: 12, paths: [x]}\n",
        "2:12-14 `name` is a number, not a name | quote it: `\"12\"`",
    );
}

#[test]
fn an_unknown_enum_value() {
    one(
        "rules:\n  host-network: warn\n",
        "2:17-21 `warn` is not one of `error`, `warning`, `info` and `off` | did you mean `warning`?",
    );
    one(
        "rules:\n  host-network: fatal\n",
        "2:17-22 `fatal` is not one of `error`, `warning`, `info` and `off`",
    );
    one(
        "fail-on: eror\n",
        "1:10-14 `eror` is not one of `error`, `warning`, `info` and `never` | did you mean `error`?",
    );
    one(
        "clusters:\n  - {name: a, paths: [x], role: prodcution}\n",
        "2:33-43 `prodcution` is not one of `production`, `staging`, `development`, `tools` and `monitoring` | did you mean `production`?",
    );
}

#[test]
fn off_needs_no_quotes() {
    // Kubernetes' YAML reads it as a boolean.
    assert_eq!(
        configuration("rules: {a: off, b: 'off'}\n").rules.0.len(),
        2
    );
}

#[test]
fn an_invalid_or_too_small_number() {
    let cluster = |value: &str| format!("clusters:\n  - {{name: a, paths: [x], nodes: {value}}}\n");
    one(
        &cluster("three"),
        "2:34-39 `nodes` is a string, not a number",
    );
    one(&cluster("'3'"), "2:34-37 `nodes` is a string, not a number");
    one(&cluster("0"), "2:34-35 `0` is not a positive integer");
    one(&cluster("-2"), "2:34-36 `-2` is not a positive integer");
    one(&cluster("1.5"), "2:34-37 `1.5` is not a positive integer");
    one(
        &cluster("5000000000"),
        "2:34-44 `5000000000` is not a positive integer",
    );
}

#[test]
fn a_boolean_in_quotes() {
    one(
        "clusters:\n  - {name: a, paths: [x], complete: 'yes'}\n",
        "2:37-42 `complete` is a string, not a boolean",
    );
}

#[test]
fn a_cluster_without_name_or_paths() {
    one(
        "clusters:\n  - paths: [x]\n",
        "2:5-10 the cluster has no `name` | add `name`, a name",
    );
    one(
        "clusters:\n  - role: tools\n    name: a\n",
        "2:5-9 the cluster has no `paths` | add `paths`, a list of globs",
    );
    one(
        "clusters:\n  - name: a\n    paths: []\n",
        "3:5-10 `paths` is empty | add at least one glob; `**` matches everything",
    );
    one(
        "clusters: [a]\n",
        "1:12-13 an item of `clusters` is a string, not a mapping",
    );
}

#[test]
fn two_clusters_of_one_name() {
    one(
        "clusters:\n  - {name: a, paths: [u]}\n  - {name: b, paths: [v]}\n  - {name: a, paths: [w]}\n",
        "4:12-13 duplicate cluster name `a` | + 2:12 first defined here",
    );
}

#[test]
fn a_glob_that_cannot_match() {
    one(
        "exclude: ['a[b']\n",
        "1:11-16 `a[b` is not a valid glob: unclosed character class; missing ']'",
    );
    one(
        "exclude:\n  - /vendor\n",
        "2:5-12 `/vendor` is an absolute path | write the glob relative to this file",
    );
    one(
        "exclude: ['!vendor/keep']\n",
        "1:11-25 negated globs such as `!vendor/keep` are not supported | list the paths that should match",
    );
    one(
        "clusters:\n  - name: a\n    paths: [\"../other/**\"]\n",
        "3:13-26 `../other/**` is outside the directory of this file | move the setting to a configuration in a parent directory",
    );
    one(
        "exclude: ['']\n",
        "1:11-13 an item of `exclude` is an empty string, not a glob",
    );
}

#[test]
fn an_invalid_version() {
    one(
        "kubernetes: latest\n",
        "1:13-19 `latest` is not a version such as `1.34`",
    );
    one(
        "kubernetes: ['1.34', 1.x]\n",
        "1:22-25 `1.x` is not a version such as `1.34`",
    );
    one(
        "kubernetes: 1.34..1.31\n",
        "1:13-23 version range `1.34..1.31` starts after its end",
    );
    one(
        "kubernetes: 1.0..1.60000\n",
        "1:13-25 version range `1.0..1.60000` is too wide",
    );
    one(
        "kubernetes: 1.30..2.1\n",
        "1:13-22 version range `1.30..2.1` is too wide",
    );
    one(
        "kubernetes: {min: 1.30}\n",
        "1:1-11 `kubernetes` is a mapping, not a version such as `1.34`, a range such as `1.31..1.34`, or a list of them",
    );
}

#[test]
fn an_invalid_external_object() {
    let help = "write `Kind/namespace/name` or `Kind/name`, `*` for any";
    one(
        "external: [Secret]\n",
        &format!("1:12-18 invalid object pattern `Secret` | {help}"),
    );
    one(
        "external: [secret/shop/tls]\n",
        &format!("1:12-27 invalid object pattern `secret/shop/tls` | {help}"),
    );
    one(
        "external: [Secret//tls]\n",
        &format!("1:12-23 invalid object pattern `Secret//tls` | {help}"),
    );
    one(
        "external: [v1/Secret/shop/tls]\n",
        &format!("1:12-30 invalid object pattern `v1/Secret/shop/tls` | {help}"),
    );
}

#[test]
fn an_invalid_namespace() {
    one(
        "clusters:\n  - {name: a, paths: [x], namespace: Shop}\n",
        "2:38-42 invalid namespace name `Shop` | use up to 63 lowercase letters, digits and inner dashes",
    );
}

#[test]
fn a_key_twice() {
    one(
        "ignore: [a]\nselect: [b]\nignore: [c]\n",
        "3:1-7 duplicate key `ignore` | + 1:1 first defined here",
    );
    one(
        "rules:\n  a: info\n  a: off\n",
        "3:3-4 duplicate key `a` | + 2:3 first defined here",
    );
}

#[test]
fn what_is_no_yaml() {
    let found = mistakes("select: [all\nignore: [a]\n");
    assert_eq!(found.len(), 1, "{found:?}");
    assert!(found[0].contains("opened here"), "{found:?}");
    assert!(found[0].contains("+ 1:9"), "{found:?}");
}

#[test]
fn a_second_document() {
    one(
        "select: [all]\n---\nignore: [a]\n",
        "3:1-7 the configuration must be a single YAML document",
    );
    assert_eq!(configuration("---\nselect: [all]\n---\n").select.len(), 1);
}

#[test]
fn nothing_is_fine() {
    for text in [
        "",
        "# later\n",
        "---\n",
        "\u{feff}",
        "ignore:\nselect: ~\n",
        "{}",
    ] {
        assert!(configuration(text).ignore.is_empty(), "{text:?}");
    }
}

#[test]
fn all_mistakes_at_once_in_the_order_of_the_text() {
    let text =
        "selekt: [a]\nfail-on: fatal\nexclude: ['a[']\nclusters:\n  - name: a\n    nodes: 0\n";
    let places: Vec<_> = mistakes(text)
        .iter()
        .map(|mistake| mistake.split('-').next().unwrap().to_owned())
        .collect();
    assert_eq!(places, ["1:1", "2:10", "3:11", "5:5", "6:12"]);
}

#[test]
fn aliases_and_merges() {
    let text = "ignore: &few [a, b]\nselect: *few\nclusters:\n  - &base {name: a, paths: [x], nodes: 3}\n  - <<: *base\n    name: b\n";
    let read = configuration(text);
    assert_eq!(read.select.len(), 2);
    assert_eq!(read.clusters[1].cluster.nodes, Some(3));
    assert_eq!(&*read.clusters[1].cluster.name, "b");
    one(
        "exclude: &few\n  - a\nfail-on: *few\n",
        "3:1-8 `fail-on` is a list, not one of `error`, `warning`, `info` and `never`",
    );
}

#[test]
fn a_mistake_is_drawn_as_a_finding_is() {
    let text =
        "# what runs\nselect: [default]\nignroe:\n  - host-network\nignore: []\nignore: []\n";
    let read = Configuration::read(Path::new("deploy/seaworthy.yaml"), text.to_owned());
    let error = seaworthy::config::ConfigError::Wrong(read.expect_err("there are mistakes"));
    let mut out = Vec::new();
    error.write(&View::default(), &mut out).unwrap();
    insta::assert_snapshot!(String::from_utf8(out).unwrap());
}
