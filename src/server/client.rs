//! The editor's capabilities, settings and unit of columns.

use seaworthy_base::finding::{self, Finding, Reason, ResolvedLocation};
use seaworthy_report::{Show, View};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

pub(super) const QUICK_FIX: &str = "quickfix";
pub(super) const FIX_ALL: &str = "source.fixAll.seaworthy";

#[derive(Default)]
pub(super) struct Client {
    /// Whether it pulls diagnostics, and can be asked to pull again after a change in another file.
    pub(super) pulls: bool,
    pub(super) watches_files: bool,
    pub(super) has_related_information: bool,
    pub(super) has_markdown: bool,
    pub(super) has_versioned_edits: bool,
    /// Whether it implements the command `seaworthy.ignore`, as the VS Code extension does.
    pub(super) asks_for_reason: bool,
    pub(super) settings: EditorSettings,
    counts_utf8: bool,
}

/// See `docs/editors.md`.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct EditorSettings {
    show_info: bool,
    show_possible: bool,
    pub(super) yaml_language_server: Overlap,
}

/// The problems that yaml-language-server already reports in open files.
#[derive(Clone, Copy, Default, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Overlap {
    #[default]
    Off,
    /// Syntax errors, and schema errors in files that name their schema.
    Syntax,
    /// Also schema errors in all other manifests.
    Schema,
}

/// Both numbers start at 0.
#[derive(Clone, Copy, PartialEq, PartialOrd, Deserialize, Serialize)]
pub(super) struct LspPosition {
    pub(super) line: u32,
    pub(super) character: u32,
}

#[derive(Clone, Copy, Deserialize, Serialize)]
pub(super) struct LspRange {
    pub(super) start: LspPosition,
    pub(super) end: LspPosition,
}

impl LspRange {
    pub(super) fn touches(self, other: Self) -> bool {
        self.start <= other.end && other.start <= self.end
    }
}

impl Client {
    pub(super) fn new(capabilities: &Value) -> Self {
        let has = |pointer| {
            capabilities
                .pointer(pointer)
                .is_some_and(|value| *value == true || value.is_object())
        };
        let lists = |pointer, word: &str| {
            let list = capabilities.pointer(pointer).and_then(Value::as_array);
            list.is_some_and(|list| list.contains(&word.into()))
        };
        Self {
            pulls: has("/textDocument/diagnostic") && has("/workspace/diagnostics/refreshSupport"),
            watches_files: has("/workspace/didChangeWatchedFiles/dynamicRegistration"),
            has_related_information: has("/textDocument/publishDiagnostics/relatedInformation"),
            has_markdown: lists("/textDocument/hover/contentFormat", "markdown"),
            has_versioned_edits: has("/workspace/workspaceEdit/documentChanges"),
            asks_for_reason: has("/experimental/askForReason"),
            settings: EditorSettings::default(),
            counts_utf8: lists("/general/positionEncodings", "utf-8"),
        }
    }

    /// Reads the settings, which can be nested under `seaworthy`. Editors also send empty and unrelated settings.
    pub(super) fn configure(&mut self, settings: &Value) -> serde_json::Result<()> {
        let settings = settings.get("seaworthy").unwrap_or(settings);
        let names = ["showInfo", "showPossible", "yamlLanguageServer"];
        if names.iter().any(|name| settings.get(name).is_some()) {
            self.settings = EditorSettings::deserialize(settings)?;
        }
        Ok(())
    }

    pub(super) fn server_capabilities(&self) -> Value {
        const FULL_TEXT: u8 = 1;
        let all_files = json!({"filters": [{"scheme": "file", "pattern": {"glob": "**/*"}}]});
        let mut capabilities = json!({
            "positionEncoding": if self.counts_utf8 { "utf-8" } else { "utf-16" },
            "textDocumentSync": {"openClose": true, "change": FULL_TEXT, "save": true},
            "hoverProvider": true,
            "codeActionProvider": {"codeActionKinds": [QUICK_FIX, FIX_ALL]},
            "workspace": {
                "workspaceFolders": {"supported": true, "changeNotifications": true},
                "fileOperations": {"didRename": all_files, "didDelete": all_files},
            },
        });
        if self.pulls {
            capabilities["diagnosticProvider"] = json!({"identifier": "seaworthy", "interFileDependencies": true, "workspaceDiagnostics": false});
        }
        capabilities
    }

    pub(super) fn shows(&self, finding: &Finding) -> bool {
        let settings = &self.settings;
        let show = [
            (settings.show_info, Show::Info),
            (settings.show_possible, Show::Hidden(Reason::Possible)),
        ];
        let show = show
            .into_iter()
            .filter_map(|(is_on, what)| is_on.then_some(what));
        View {
            show: show.collect(),
            ..View::default()
        }
        .writes(finding)
    }

    pub(super) fn range(&self, location: &ResolvedLocation) -> LspRange {
        self.range_between((location.start, location.end))
    }

    pub(super) fn range_between(
        &self,
        (start, end): (finding::Position, finding::Position),
    ) -> LspRange {
        let position = |at: finding::Position| LspPosition {
            line: at.line.saturating_sub(1),
            character: if self.counts_utf8 { at.utf8 } else { at.utf16 }.saturating_sub(1),
        };
        LspRange {
            start: position(start),
            end: position(end),
        }
    }
}

/// The parameters of `client/registerCapability`. Renaming or deleting a directory is reported only for the directory itself.
pub(super) fn file_watchers() -> Value {
    const CREATED_OR_DELETED: u8 = 5;
    json!({"registrations": [{
        "id": "files",
        "method": "workspace/didChangeWatchedFiles",
        "registerOptions": {"watchers": [
            {"globPattern": "**/*.{yaml,yml,json,tpl,txt,tgz,env,ini,properties,gitignore,helmignore}"},
            {"globPattern": "**/*", "kind": CREATED_OR_DELETED},
        ]},
    }]})
}
