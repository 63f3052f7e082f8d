//! The language server (LSP 3.17). The only module that names `lsp_server`.
//!
//! One thread reads messages, and one handles them in order. A change only marks its project as stale. The project is checked
//! when no more messages are waiting or a request needs the findings, so fast typing does not pile up work.

mod actions;
mod client;
mod diagnostics;
mod suppression;
mod uri;
mod workspace;

use std::collections::{BTreeMap, VecDeque};
use std::io::{self, BufRead, Write};
use std::path::PathBuf;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use lsp_server::{ErrorCode, Message, Notification, Request, RequestId, Response};
use serde_json::{Value, json};

use client::{Client, LspRange};
use workspace::Workspace;

pub use workspace::{CheckProject, ProjectFailure};

/// How long the server waits for the next change before it checks.
const DEBOUNCE: Duration = Duration::from_millis(30);

/// Serves one editor until it exits. `new_check` is called once per project.
///
/// Returns whether the editor requested the shutdown. The current directory of the process follows the project being checked.
///
/// # Errors
///
/// When the streams fail, or the input is not the language server protocol.
pub fn serve(
    mut input: impl BufRead + Send + 'static,
    output: &mut dyn Write,
    new_check: fn() -> Box<CheckProject>,
) -> io::Result<bool> {
    let (sender, receiver) = mpsc::channel();
    thread::Builder::new().spawn(move || {
        let mut messages = std::iter::from_fn(|| Message::read(&mut input).transpose());
        messages.all(|message| sender.send(message).is_ok())
    })?;
    let mut server = Server {
        output,
        state: SessionState::Starting,
        client: Client::default(),
        workspace: Workspace::new(new_check),
        published: BTreeMap::new(),
        pulled: BTreeMap::new(),
        requests_sent: 0,
    };
    server.run(&receiver)?;
    Ok(server.state == SessionState::ShutDown)
}

#[derive(Clone, Copy, PartialEq)]
enum SessionState {
    Starting,
    Running,
    ShutDown,
}

struct Server<'o> {
    output: &'o mut dyn Write,
    state: SessionState,
    client: Client,
    workspace: Workspace,
    /// The diagnostics that were pushed to the editor, by URI, with the version of the document.
    published: BTreeMap<String, (Option<i64>, Vec<Value>)>,
    /// The diagnostics that the editor has pulled or was asked to pull, by URI.
    pulled: BTreeMap<String, Vec<Value>>,
    requests_sent: i32,
}

impl Server<'_> {
    fn run(&mut self, receiver: &Receiver<io::Result<Message>>) -> io::Result<()> {
        let (mut queue, mut must_publish) = (VecDeque::new(), false);
        loop {
            if queue.is_empty() {
                match receiver.recv_timeout(if must_publish {
                    DEBOUNCE
                } else {
                    Duration::MAX
                }) {
                    Ok(message) => queue.push_back(message?),
                    Err(RecvTimeoutError::Disconnected) => return Ok(()),
                    Err(RecvTimeoutError::Timeout) => {
                        must_publish = false;
                        self.publish()?;
                    }
                }
            }
            for message in receiver.try_iter() {
                queue.push_back(message?);
            }
            match queue.pop_front() {
                Some(Message::Request(request)) => {
                    let result = if queue.iter().any(|later| cancels(later, &request.id)) {
                        Err((
                            ErrorCode::RequestCanceled,
                            "the request was cancelled".to_owned(),
                        ))
                    } else {
                        self.answer(&request)
                    };
                    self.send(match result {
                        Ok(value) => Response::new_ok(request.id, value),
                        Err((code, message)) => Response::new_err(request.id, code as i32, message),
                    })?;
                }
                Some(Message::Notification(notification)) if notification.method == "exit" => {
                    return Ok(());
                }
                Some(Message::Notification(notification))
                    if self.state == SessionState::Running =>
                {
                    self.handle(&notification)?;
                    must_publish = true;
                }
                _ => {}
            }
        }
    }

    fn answer(
        &mut self,
        Request { method, params, .. }: &Request,
    ) -> Result<Value, (ErrorCode, String)> {
        let result = match (self.state, method.as_str()) {
            (SessionState::Starting, "initialize") => Some(self.initialize(params)),
            (SessionState::Starting, _) => {
                return Err((
                    ErrorCode::ServerNotInitialized,
                    "send `initialize` first".to_owned(),
                ));
            }
            (SessionState::ShutDown, _) | (_, "initialize") => {
                return Err((
                    ErrorCode::InvalidRequest,
                    format!("`{method}` is no longer allowed"),
                ));
            }
            (_, "shutdown") => {
                self.state = SessionState::ShutDown;
                Some(Value::Null)
            }
            (_, "textDocument/diagnostic") => self.pull(params),
            (_, "textDocument/hover") => self.hover(params),
            (_, "textDocument/codeAction") => self.code_actions(params),
            _ => {
                return Err((
                    ErrorCode::MethodNotFound,
                    format!("unsupported method `{method}`"),
                ));
            }
        };
        result.ok_or_else(|| {
            (
                ErrorCode::InvalidParams,
                format!("invalid parameters for `{method}`"),
            )
        })
    }

    fn initialize(&mut self, params: &Value) -> Value {
        self.state = SessionState::Running;
        self.client = Client::new(&params["capabilities"]);
        self.configure(&params["initializationOptions"]);
        let mut directories = paths(&params["workspaceFolders"]);
        directories.extend(params["rootUri"].as_str().and_then(uri::to_path));
        self.workspace.change_directories(&directories, &[]);
        json!({
            "capabilities": self.client.server_capabilities(),
            "serverInfo": {"name": "seaworthy", "version": env!("CARGO_PKG_VERSION")},
        })
    }

    fn configure(&mut self, settings: &Value) {
        if let Err(error) = self.client.configure(settings) {
            self.workspace
                .errors
                .push(format!("invalid settings: {error}"));
        }
    }

    fn handle(&mut self, Notification { method, params }: &Notification) -> io::Result<()> {
        let document = &params["textDocument"];
        let uri = document["uri"].as_str().unwrap_or_default();
        match method.as_str() {
            "initialized" if self.client.watches_files => {
                self.request("client/registerCapability", client::file_watchers())?
            }
            "textDocument/didOpen" | "textDocument/didChange" => {
                let change = params["contentChanges"]
                    .as_array()
                    .and_then(|changes| changes.last());
                if let Some(text) = change.unwrap_or(document)["text"].as_str() {
                    self.workspace.edit(uri, document["version"].as_i64(), text);
                }
            }
            "textDocument/didClose" => self.workspace.close(uri),
            "workspace/didChangeWatchedFiles" => {
                let is_git = |path: &PathBuf| path.iter().any(|name| name == ".git");
                if !paths(&params["changes"]).iter().all(is_git) {
                    self.workspace.invalidate();
                }
            }
            "textDocument/didSave" | "workspace/didRenameFiles" | "workspace/didDeleteFiles" => {
                self.workspace.invalidate()
            }
            "workspace/didChangeWorkspaceFolders" => {
                let event = &params["event"];
                self.workspace
                    .change_directories(&paths(&event["added"]), &paths(&event["removed"]));
            }
            "workspace/didChangeConfiguration" => self.configure(&params["settings"]),
            _ => {}
        }
        Ok(())
    }

    /// Brings the findings up to date, and returns the file of a request. It is empty for a document that is not a file.
    fn checked_file(&mut self, params: &Value) -> Option<PathBuf> {
        let path = uri::to_path(params["textDocument"]["uri"].as_str()?);
        self.workspace.check();
        Some(
            path.map(|path| seaworthy_project::source::resolved(&path))
                .unwrap_or_default(),
        )
    }

    fn pull(&mut self, params: &Value) -> Option<Value> {
        let path = self.checked_file(params)?;
        let items = diagnostics::file_diagnostics(&self.workspace, &self.client, &path);
        let report = json!({"kind": "full", "items": items});
        if !items.is_empty() {
            self.pulled.insert(self.workspace.uri(&path), items);
        }
        Some(report)
    }

    fn hover(&mut self, params: &Value) -> Option<Value> {
        let at = serde_json::from_value(params["position"].clone()).ok()?;
        let path = self.checked_file(params)?;
        let hover = diagnostics::hover(
            &self.workspace,
            &self.client,
            &path,
            LspRange { start: at, end: at },
        );
        Some(hover.unwrap_or_default())
    }

    fn code_actions(&mut self, params: &Value) -> Option<Value> {
        let range = serde_json::from_value(params["range"].clone()).ok()?;
        let only: Option<Vec<String>> =
            serde_json::from_value(params["context"]["only"].clone()).ok()?;
        let path = self.checked_file(params)?;
        let is_requested =
            |kind: &str| only.iter().flatten().any(|prefix| kind.starts_with(prefix));
        let mut actions = Vec::new();
        if only.is_none() || is_requested(client::QUICK_FIX) {
            actions.extend(actions::quick_fixes(
                &self.workspace,
                &self.client,
                &path,
                range,
            ));
        }
        // It checks the project several times, and editors ask for actions whenever the cursor moves.
        if is_requested(client::FIX_ALL) {
            actions.extend(actions::fix_all(&mut self.workspace, &self.client, &path));
        }
        Some(actions.into())
    }

    /// Sends the diagnostics that have changed. Editors pull only open files, so all others are always pushed.
    fn publish(&mut self) -> io::Result<()> {
        if self.state != SessionState::Running {
            return Ok(());
        }
        self.workspace.check();
        for error in std::mem::take(&mut self.workspace.errors) {
            self.notify(
                "window/showMessage",
                json!({"type": 1, "message": format!("seaworthy: {error}")}),
            )?;
        }
        let (mut pushed, mut pulled) = (BTreeMap::new(), BTreeMap::new());
        for path in self.workspace.files() {
            let items = diagnostics::file_diagnostics(&self.workspace, &self.client, path);
            let (uri, document) = (self.workspace.uri(path), self.workspace.document(path));
            if items.is_empty() {
                continue;
            }
            if self.client.pulls && document.is_some() {
                pulled.insert(uri, items);
            } else {
                pushed.insert(uri, (document.and_then(|document| document.version), items));
            }
        }
        let before = std::mem::take(&mut self.published);
        for uri in before.keys().filter(|uri| !pushed.contains_key(*uri)) {
            self.notify(
                "textDocument/publishDiagnostics",
                json!({"uri": uri, "diagnostics": []}),
            )?;
        }
        for (uri, (version, items)) in pushed
            .iter()
            .filter(|(uri, now)| before.get(*uri) != Some(now))
        {
            let mut params = json!({"uri": uri, "diagnostics": items});
            if let Some(version) = version {
                params["version"] = json!(version);
            }
            self.notify("textDocument/publishDiagnostics", params)?;
        }
        if self.client.pulls && self.pulled != pulled {
            self.request("workspace/diagnostic/refresh", Value::Null)?;
        }
        (self.published, self.pulled) = (pushed, pulled);
        Ok(())
    }

    fn notify(&mut self, method: &str, params: Value) -> io::Result<()> {
        self.send(Notification::new(method.to_owned(), params))
    }

    fn request(&mut self, method: &str, params: Value) -> io::Result<()> {
        self.requests_sent = self.requests_sent.wrapping_add(1);
        self.send(Request::new(
            self.requests_sent.into(),
            method.to_owned(),
            params,
        ))
    }

    fn send(&mut self, message: impl Into<Message>) -> io::Result<()> {
        message.into().write(&mut self.output)
    }
}

fn cancels(message: &Message, id: &RequestId) -> bool {
    matches!(message, Message::Notification(it) if it.method == "$/cancelRequest" && it.params["id"] == json!(id))
}

/// Returns the files in a list of objects that have a `uri`.
fn paths(list: &Value) -> Vec<PathBuf> {
    let items = list.as_array().into_iter().flatten();
    items
        .filter_map(|item| uri::to_path(item["uri"].as_str()?))
        .collect()
}
