//! An editor that talks to `seaworthy server` over its standard streams.

use std::collections::BTreeMap;
use std::io::{BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use lsp_server::Message;
use serde_json::{Value, json};

/// `SEAWORTHY_PROGRAM` selects another build, such as an optimized one for a long run.
pub(crate) fn program() -> PathBuf {
    std::env::var_os("SEAWORTHY_PROGRAM")
        .map_or(env!("CARGO_BIN_EXE_seaworthy").into(), PathBuf::from)
}

pub(crate) struct Editor {
    pub(crate) root: PathBuf,
    pub(crate) server: Child,
    pub(crate) server_capabilities: Value,
    /// The pushed diagnostics, by URI.
    pub(crate) pushed: BTreeMap<String, Value>,
    /// The methods of the server's other requests and notifications.
    pub(crate) received: Vec<String>,
    messages: Receiver<Value>,
    counter: i64,
}

impl Editor {
    pub(crate) fn start(root: &Path, capabilities: &Value) -> Self {
        let mut command = Command::new(program());
        let mut server = command
            .arg("server")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut output = BufReader::new(server.stdout.take().unwrap());
        let (sender, messages) = channel();
        std::thread::spawn(move || {
            std::iter::from_fn(|| Message::read(&mut output).ok()?)
                .all(|message| sender.send(json!(message)).is_ok())
        });
        let mut editor = Self {
            root: std::path::absolute(root).unwrap(),
            server,
            server_capabilities: Value::Null,
            pushed: BTreeMap::new(),
            received: Vec::new(),
            messages,
            counter: 0,
        };
        let response = editor.request(
            "initialize",
            json!({"rootUri": editor.uri(""), "capabilities": capabilities}),
        );
        editor.server_capabilities = response["result"]["capabilities"].clone();
        editor.notify("initialized", json!({}));
        editor
    }

    pub(crate) fn uri(&self, file: &str) -> String {
        let path = self
            .root
            .join(file)
            .display()
            .to_string()
            .replace('\\', "/");
        format!(
            "file:///{}",
            path.trim_start_matches('/')
                .replace(' ', "%20")
                .replace('é', "%C3%A9")
        )
    }

    /// Sends messages in one write.
    pub(crate) fn send(&mut self, messages: &[Value]) {
        let mut bytes = Vec::new();
        for message in messages {
            serde_json::from_value::<Message>(message.clone())
                .unwrap()
                .write(&mut bytes)
                .unwrap();
        }
        self.server
            .stdin
            .as_ref()
            .unwrap()
            .write_all(&bytes)
            .unwrap();
    }

    pub(crate) fn notify(&mut self, method: &str, params: Value) {
        self.send(&[json!({"method": method, "params": params})]);
    }

    /// Returns the whole response.
    pub(crate) fn request(&mut self, method: &str, params: Value) -> Value {
        self.counter += 1;
        self.send(&[json!({"id": self.counter, "method": method, "params": params})]);
        self.response()
    }

    pub(crate) fn response(&mut self) -> Value {
        std::iter::repeat_with(|| self.receive())
            .find(|message| message["method"].is_null())
            .unwrap()
    }

    /// Returns the result of a request about a file.
    pub(crate) fn ask(&mut self, method: &str, file: &str, mut params: Value) -> Value {
        params["textDocument"] = json!({"uri": self.uri(file)});
        self.request(&format!("textDocument/{method}"), params)["result"].take()
    }

    pub(crate) fn pull(&mut self, file: &str) -> Vec<Value> {
        serde_json::from_value(self.ask("diagnostic", file, json!({}))["items"].take()).unwrap()
    }

    pub(crate) fn open(&mut self, file: &str, text: &str) {
        let document =
            json!({"uri": self.uri(file), "languageId": "yaml", "version": 0, "text": text});
        self.notify("textDocument/didOpen", json!({"textDocument": document}));
    }

    pub(crate) fn change(&mut self, file: &str, text: &str) {
        self.counter += 1;
        let document = json!({"uri": self.uri(file), "version": self.counter});
        self.notify(
            "textDocument/didChange",
            json!({"textDocument": document, "contentChanges": [{"text": text}]}),
        );
    }

    pub(crate) fn close(&mut self, file: &str) {
        self.notify(
            "textDocument/didClose",
            json!({"textDocument": {"uri": self.uri(file)}}),
        );
    }

    #[track_caller]
    pub(crate) fn wait_until(&mut self, condition: impl Fn(&Self) -> bool) {
        while !condition(self) {
            self.receive();
        }
    }

    #[track_caller]
    fn receive(&mut self) -> Value {
        let Ok(message) = self.messages.recv_timeout(Duration::from_secs(60)) else {
            panic!(
                "the server is silent after {:?} and {}",
                self.received,
                json!(self.pushed)
            );
        };
        let params = &message["params"];
        match message["method"].as_str() {
            Some("textDocument/publishDiagnostics") => {
                self.pushed.insert(
                    params["uri"].as_str().unwrap().to_owned(),
                    params["diagnostics"].clone(),
                );
            }
            method => self.received.extend(method.map(str::to_owned)),
        }
        message
    }
}

impl Drop for Editor {
    fn drop(&mut self) {
        let _ = self.server.kill().and_then(|()| self.server.wait());
    }
}
