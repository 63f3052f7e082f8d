//! Validation of rule names and parameter values.

use serde_json::json;

use super::{configuration, files, rules, shown_error};

fn mistakes(text: &str) -> Vec<String> {
    let read = configuration(text);
    shown_error(&read.apply(&mut files()).expect_err("there is a mistake"))
}

#[track_caller]
fn one(text: &str, mistake: &str) {
    assert_eq!(mistakes(text), [mistake]);
}

#[test]
fn unknown_names() {
    one(
        "select: [default, host-netwrok]\n",
        "1:19-31 unknown rule, case, group or profile `host-netwrok` | did you mean `host-network`?",
    );
    one(
        "ignore:\n  - host-network/node-agnet\n",
        "2:5-28 unknown rule, case, group or profile `host-network/node-agnet` | did you mean `host-network/node-agent`?",
    );
    one(
        "rules:\n  securty: off\n",
        "2:3-10 unknown rule, case, group or profile `securty` | did you mean `security`?",
    );
    one(
        "ignore: [zebra-crossing]\n",
        "1:10-24 unknown rule, case, group or profile `zebra-crossing` | `seaworthy rules` lists every rule, group and profile",
    );
}

#[test]
fn parameters_of_an_unknown_rule() {
    one(
        "rules:\n  image-untrustd: {registries: []}\n",
        "2:3-17 unknown rule `image-untrustd` | did you mean `image-untrusted`?",
    );
    // A group has no parameters.
    one(
        "rules:\n  resources: {at-most: 3}\n",
        "2:3-12 unknown rule `resources` | `seaworthy rules` lists every rule",
    );
}

#[test]
fn an_unknown_parameter() {
    one(
        "rules:\n  image-untrusted:\n    registry: [ghcr.io]\n",
        "3:5-13 `image-untrusted` has no parameter `registry` | did you mean `registries`?",
    );
    one(
        "rules:\n  image-untrusted: {color: red}\n",
        "2:21-26 `image-untrusted` has no parameter `color` | its parameters are `any`, `at-most`, `names`, `pattern`, `ratio`, \
         `registries` and `strict`",
    );
    one(
        "rules:\n  host-network: {color: red}\n",
        "2:18-23 `host-network` has no parameter `color` | it has no parameters",
    );
}

#[test]
fn a_value_of_another_type() {
    let value = |text: &str| format!("rules:\n  image-untrusted: {{{text}}}\n");
    one(
        &value("registries: ghcr.io"),
        "2:33-40 `registries` is a string, not a list of strings | the default is `[\"docker.io\"]`",
    );
    one(
        &value("registries: [ghcr.io, 1.30]"),
        "2:21-31 `registries` is a list, not a list of strings | the default is `[\"docker.io\"]`",
    );
    one(
        &value("at-most: '3'"),
        "2:30-33 `at-most` is a string, not an integer | the default is `3`",
    );
    one(
        &value("at-most: 2.5"),
        "2:30-33 `at-most` is a number, not an integer | the default is `3`",
    );
    one(
        &value("strict: 'no'"),
        "2:29-33 `strict` is a string, not a boolean | the default is `true`",
    );
    one(
        &value("names: []"),
        "2:21-26 `names` is a list, not a mapping | the default is `{}`",
    );
}

#[test]
fn all_mistakes_at_once_and_nothing_is_applied() {
    let read = configuration(
        "rules:\n  image-untrusted: {at-most: 5, strict: 1}\n  nobody: off\nselect: [nothing-like-it]\n",
    );
    let mut files = files();
    let found = shown_error(&read.apply(&mut files).expect_err("there are mistakes"));
    let places: Vec<_> = found.iter().map(|mistake| &mistake[..3]).collect();
    assert_eq!(places, ["2:4", "3:3", "4:1"]);
    assert_eq!(files[1].file.params["at-most"], json!(3));
}

#[test]
fn values_reach_the_rule() {
    let read = configuration(
        "rules:\n  image-unknown:\n    registries: [ghcr.io, quay.io]\n    at-most: 5\n    ratio: 1\n    strict: no\n    names: {a: [1]}\n    any: x\n",
    );
    let mut files = files();
    read.apply(&mut files).unwrap();
    let params = &files[1].file.params;
    assert_eq!(params["registries"], json!(["ghcr.io", "quay.io"]));
    assert_eq!(params["at-most"], json!(5));
    assert_eq!(params["ratio"], json!(1));
    assert_eq!(params["strict"], json!(false));
    assert_eq!(params["names"], json!({"a": [1]}));
    assert_eq!(params["any"], json!("x"));
    assert_eq!(params["pattern"], json!("a+"));
    rules(files);
}

#[test]
fn an_invalid_value_is_reported_with_its_location() {
    let read = configuration("rules:\n  image-untrusted:\n    pattern: 'a('\n");
    let mut files = files();
    read.apply(&mut files).unwrap();
    let file = files.remove(1);
    let made = seaworthy_engine::Rule::new(&file.id, &file.group, file.file, None);
    let why = made.expect_err("`a(` is no pattern");
    let refused = read.refused("image-untrusted", &why.message);
    let refused = shown_error(&refused.expect("the configuration gives it a value")).concat();
    let begin = "2:3-18 invalid parameters for `image-untrusted`: ";
    assert!(refused.starts_with(begin), "{refused}");
    assert!(read.refused("host-network", "").is_none());
}
