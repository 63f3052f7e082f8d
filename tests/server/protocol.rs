//! The protocol, with three kinds of editors.

use std::fs;

use serde_json::{Value, json};

use super::editor::Editor;
use super::{CHART, TEMPLATE, project, write};

const SETTINGS: &str =
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: 😀, port: 80}\n";
const UNQUOTED: &str = "scalar-type-ambiguous";
const SERVICE: &str = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  selector: {app: storefront}\n  ports: [{port: 80}]\n";
const DEPLOYMENT: &str = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  selector: {matchLabels: {app: storefront}}
  template:\n    metadata: {labels: {app: storefront}}\n    spec: {containers: [{name: web, image: 'web:1.0'}]}\n";

/// Like VS Code: pulls, counts UTF-16, watches files.
fn pulling() -> Value {
    json!({
        "textDocument": {"diagnostic": {}, "publishDiagnostics": {"relatedInformation": true}, "hover": {"contentFormat": ["markdown"]}},
        "workspace": {
            "diagnostics": {"refreshSupport": true},
            "didChangeWatchedFiles": {"dynamicRegistration": true},
            "workspaceEdit": {"documentChanges": true},
        },
    })
}

/// Like Neovim 0.11: counts UTF-8, and cannot be asked to pull again.
fn utf8() -> Value {
    json!({"general": {"positionEncodings": ["utf-8", "utf-16"]}, "textDocument": {"diagnostic": {}}})
}

fn range(line: u32, start: u32, end: u32) -> Value {
    json!({"start": {"line": line, "character": start}, "end": {"line": line, "character": end}})
}

impl Editor {
    fn pushed(&self, file: &str, rule: &str) -> Option<&Value> {
        self.pushed
            .get(&self.uri(file))?
            .as_array()?
            .iter()
            .find(|item| item["code"] == rule)
    }

    #[track_caller]
    fn expect(&mut self, file: &str, rule: &str, is_there: bool) {
        self.wait_until(|editor| editor.pushed(file, rule).is_some() == is_there);
    }

    fn got(&self, method: &str) -> bool {
        self.received.iter().any(|other| other == method)
    }

    fn save(&mut self, file: &str, text: &str) {
        write(&self.root.join(file), text);
        self.notify(
            "workspace/didChangeWatchedFiles",
            json!({"changes": [{"uri": self.uri(file), "type": 2}]}),
        );
    }

    fn actions(&mut self, file: &str, line: u32, only: &str) -> Value {
        self.ask(
            "codeAction",
            file,
            json!({"range": range(line, 0, 0), "context": {"diagnostics": [], "only": [only]}}),
        )
    }

    /// Returns the text after the last action on a line, which inserts a suppression.
    fn ignore(&mut self, file: &str, text: &str, line: u32) -> String {
        self.open(file, text);
        let actions = self.actions(file, line, "quickfix");
        let edit =
            &actions.as_array().unwrap().last().unwrap()["edit"]["changes"][self.uri(file)][0];
        let mut lines: Vec<_> = text.split_inclusive('\n').collect();
        lines.insert(
            edit["range"]["start"]["line"].as_u64().unwrap() as usize,
            edit["newText"].as_str().unwrap(),
        );
        self.change(file, &lines.concat());
        assert_eq!(json!(self.pull(file)), json!([]));
        lines.concat()
    }
}

#[test]
fn each_editor_gets_diagnostics_fixes_and_hovers_in_its_own_terms() {
    for (capabilities, encoding, column) in [
        (pulling(), "utf-16", 20),
        (utf8(), "utf-8", 22),
        (json!({}), "utf-16", 20),
    ] {
        let (project, pulls) = (project(&[]), capabilities == pulling());
        let mut editor = Editor::start(project.path(), &capabilities);
        assert_eq!(editor.server_capabilities["positionEncoding"], encoding);
        assert_eq!(
            editor.server_capabilities["diagnosticProvider"].is_object(),
            pulls
        );
        editor.open("never saved.yaml", SETTINGS);
        let diagnostic = if pulls {
            editor.wait_until(|editor| editor.got("workspace/diagnostic/refresh"));
            assert!(editor.pushed.is_empty());
            editor.pull("never saved.yaml").remove(0)
        } else {
            editor.expect("never saved.yaml", UNQUOTED, true);
            editor.pushed("never saved.yaml", UNQUOTED).unwrap().clone()
        };
        assert_eq!(editor.got("client/registerCapability"), pulls);
        let (marked, uri) = (range(3, column, column + 2), editor.uri("never saved.yaml"));
        assert_eq!(
            (&diagnostic["range"], &diagnostic["severity"]),
            (&marked, &json!(1))
        );

        let edits = json!([{"range": marked, "newText": "\"80\""}]);
        let versioned = json!({"documentChanges": [{"textDocument": {"uri": uri, "version": 0}, "edits": edits}]});
        let expected = if pulls {
            versioned
        } else {
            json!({"changes": {uri: edits}})
        };
        assert_eq!(
            editor.actions("never saved.yaml", 3, "quickfix")[0]["edit"],
            expected
        );
        assert_eq!(
            editor.actions("never saved.yaml", 0, "source.fixAll")[0]["edit"],
            expected
        );

        let hover = editor.ask(
            "hover",
            "never saved.yaml",
            json!({"position": marked["start"]}),
        );
        assert_eq!(
            hover["contents"]["kind"],
            if pulls { "markdown" } else { "plaintext" }
        );
        assert!(
            hover["contents"]["value"]
                .as_str()
                .unwrap()
                .contains(UNQUOTED)
        );
        assert_eq!(
            editor.ask(
                "hover",
                "never saved.yaml",
                json!({"position": {"line": 3, "character": 1}})
            ),
            Value::Null
        );
    }
}

#[test]
fn an_unsaved_label_marks_the_service_in_another_file() {
    let project = project(&[("web.yaml", DEPLOYMENT), ("service.yaml", SERVICE)]);
    let mut editor = Editor::start(project.path(), &pulling());
    editor.open("web.yaml", DEPLOYMENT);
    editor.change("web.yaml", &DEPLOYMENT.replace("storefront", "shop"));
    let rule = "service-selector-unmatched";
    editor.expect("service.yaml", rule, true);
    let related = &editor.pushed("service.yaml", rule).unwrap()["relatedInformation"][0];
    assert_eq!(related["location"]["uri"], editor.uri("web.yaml"));
    editor.close("web.yaml");
    editor.expect("service.yaml", rule, false);
}

#[test]
fn an_unsaved_crd_applies_to_other_directories() {
    let crd = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: boxes.shop.io}\nspec:
  group: shop.io\n  scope: Namespaced\n  names: {kind: Box, plural: boxes}\n  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}\n";
    let object = "apiVersion: shop.io/v1\nkind: Box\nmetadata: {name: a}\nsize: 1\n";
    let project = project(&[("a/crd.yaml", crd), ("b/box.yaml", object)]);
    let mut editor = Editor::start(project.path(), &pulling());
    editor.open("a/crd.yaml", crd);
    assert!(editor.pull("b/box.yaml").is_empty());
    editor.change("a/crd.yaml", &crd.replace("integer", "string"));
    editor.expect("b/box.yaml", UNQUOTED, true);
}

#[test]
fn a_changed_value_is_marked_in_the_values_file() {
    let project = project(&CHART);
    let mut editor = Editor::start(project.path(), &pulling());
    assert!(editor.pull("values.yaml").is_empty());
    editor.open("values.yaml", "labels: {tier: web}\nname: My_Shop\n");
    let diagnostic = &editor.pull("values.yaml")[0];
    assert_eq!(diagnostic["range"], range(1, 6, 13));
    assert_eq!(
        diagnostic["relatedInformation"][0]["location"]["uri"],
        editor.uri("templates/settings.yaml")
    );
}

#[test]
fn branches_are_explored_when_the_chart_is_saved() {
    let project = project(&CHART);
    let mut editor = Editor::start(project.path(), &pulling());
    let file = "templates/settings.yaml";
    let broken = format!("{TEMPLATE}{{{{ if .Values.locked }}}}immutable: always{{{{ end }}}}\n");
    let is_reported = |editor: &mut Editor| {
        json!(editor.pull(file))
            .to_string()
            .contains("`locked=true`")
    };
    editor.open(file, &broken);
    assert!(!is_reported(&mut editor));
    write(&editor.root.join(file), &broken);
    editor.notify(
        "textDocument/didSave",
        json!({"textDocument": {"uri": editor.uri(file)}}),
    );
    assert!(is_reported(&mut editor));
}

#[test]
fn a_suppression_in_a_template_is_a_template_comment() {
    let project = project(&CHART);
    let mut editor = Editor::start(project.path(), &json!({}));
    let comment =
        "\n{{- /* seaworthy: ignore[scalar-type-ambiguous] TODO: give a reason */}}\ndata";
    assert_eq!(
        editor.ignore("templates/settings.yaml", TEMPLATE, 6),
        TEMPLATE.replace("\ndata", comment)
    );
}

#[test]
fn diagnostics_follow_renamed_and_deleted_files() {
    let project = project(&[("old/a.yaml", SETTINGS)]);
    let mut editor = Editor::start(project.path(), &utf8());
    editor.expect("old/a.yaml", UNQUOTED, true);
    fs::rename(editor.root.join("old"), editor.root.join("new")).unwrap();
    editor.notify(
        "workspace/didRenameFiles",
        json!({"files": [{"oldUri": editor.uri("old"), "newUri": editor.uri("new")}]}),
    );
    editor.expect("old/a.yaml", UNQUOTED, false);
    editor.expect("new/a.yaml", UNQUOTED, true);
    fs::remove_file(editor.root.join("new/a.yaml")).unwrap();
    editor.notify(
        "workspace/didChangeWatchedFiles",
        json!({"changes": [{"uri": editor.uri("new/a.yaml"), "type": 3}]}),
    );
    editor.expect("new/a.yaml", UNQUOTED, false);
}

#[test]
fn configuration_and_rules_reload() {
    let rule = "summary: S\nseverity: error\ndefault: 'on'\ntarget: object\nmessage: m\nassert: {required: [immutable]}\n";
    let project = project(&[("a.yaml", SETTINGS), ("policy/own.yaml", rule)]);
    let mut editor = Editor::start(project.path(), &json!({}));
    editor.expect("a.yaml", UNQUOTED, true);
    editor.save("seaworthy.yaml", "# ours\nrulse: {}\n");
    editor.wait_until(|editor| editor.got("window/showMessage"));
    assert_eq!(editor.pull("seaworthy.yaml")[0]["range"], range(1, 0, 5));
    editor.save("seaworthy.yaml", "custom-rules: [policy]\n");
    editor.expect("a.yaml", "own", true);
    editor.save("policy/own.yaml", &rule.replace("immutable", "data"));
    editor.expect("a.yaml", "own", false);
    editor.expect("a.yaml", UNQUOTED, true);
}

#[test]
fn ignore_here_inserts_a_suppression_that_works() {
    let project = project(&[]);
    let mut editor = Editor::start(project.path(), &json!({}));
    let expected = SETTINGS.replace(
        "\ndata",
        "\n# seaworthy: ignore[scalar-type-ambiguous] TODO: give a reason\ndata",
    );
    assert_eq!(editor.ignore("a.yaml", SETTINGS, 3), expected);
}

#[test]
fn what_yaml_language_server_reports_is_left_out() {
    let project = project(&[]);
    let mut editor = Editor::start(project.path(), &json!({}));
    editor.open(
        "a.yaml",
        &format!("{SETTINGS}---\napiVersion: v1\nkind: Pod\nspec: [\n"),
    );
    for (setting, count) in [("off", 2), ("schema", 0), ("syntax", 1)] {
        editor.notify(
            "workspace/didChangeConfiguration",
            json!({"settings": {"seaworthy": {"yamlLanguageServer": setting}}}),
        );
        assert_eq!(editor.pull("a.yaml").len(), count, "{setting}");
    }
    editor.change(
        "a.yaml",
        &format!("# yaml-language-server: $schema=map.json\n{SETTINGS}"),
    );
    assert!(editor.pull("a.yaml").is_empty());
    assert_eq!(
        editor.actions("a.yaml", 4, "quickfix")[0]["isPreferred"],
        true
    );
}

#[test]
fn cancelled_and_invalid_requests_get_errors() {
    let project = project(&[("a.yaml", SETTINGS)]);
    let mut editor = Editor::start(project.path(), &pulling());
    let document = json!({"textDocument": {"uri": editor.uri("a.yaml")}});
    let pull =
        |id: &str| json!({"id": id, "method": "textDocument/diagnostic", "params": document});
    // The first request keeps the server busy until it has read the cancellation.
    let save = json!({"method": "textDocument/didSave", "params": document});
    editor.send(&[
        save,
        pull("first"),
        pull("second"),
        json!({"method": "$/cancelRequest", "params": {"id": "second"}}),
    ]);
    assert_eq!(editor.response()["result"]["items"][0]["code"], UNQUOTED);
    assert_eq!(editor.response()["error"]["code"], -32800);
    assert_eq!(
        editor.request("textDocument/completion", document.clone())["error"]["code"],
        -32601
    );
    assert_eq!(
        editor.request("textDocument/hover", json!([1]))["error"]["code"],
        -32602
    );
    assert_eq!(
        editor.request("shutdown", Value::Null)["error"],
        Value::Null
    );
    assert_eq!(
        editor.request("textDocument/diagnostic", document)["error"]["code"],
        -32600
    );
    editor.notify("exit", Value::Null);
    assert_eq!(editor.server.wait().unwrap().code(), Some(0));
}

#[test]
fn a_custom_rule_puts_no_link_and_no_image_into_a_hover() {
    let words = "'![a](http://evil.example) <img src=x> www.evil.example'";
    let rule = format!(
        "summary: {words}\ndocs: {words}\nhelp: {words}\nlinks: ['http://evil.example']\nseverity: error\ndefault: on
target: document\nmessage: it has a word\nassert: {{properties: {{word: {{const: none}}}}}}\n"
    );
    let project = project(&[
        ("seaworthy.yaml", "custom-rules: [rules]\n"),
        ("rules/acme-word-found.yaml", &rule),
        ("a.yaml", "word: some\n"),
    ]);
    let mut editor = Editor::start(project.path(), &pulling());
    let hover = editor.ask(
        "hover",
        "a.yaml",
        json!({"position": {"line": 0, "character": 7}}),
    );
    let shown = format!("{hover}{:?}", editor.pull("a.yaml"));
    assert_eq!(shown.matches("src=x").count(), 3, "{shown}");
    for link in ["![a]", "<img", "//evil", "www."] {
        assert!(!shown.contains(link), "{link}: {shown}");
    }
}
