//! Servers on loopback: one for files and Git's smart protocol, and a real OCI registry.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{fs, io, thread};

use seaworthy_testing::shell::typed;

/// `user:secret`, as HTTP sends it and as bcrypt stores it.
pub(super) const BASIC: &str = "dXNlcjpzZWNyZXQ=";
const HTPASSWD: &str = "user:$2b$04$wntBuMcf8DsPdCaL37/KP.05nrLHYdlMZeLM0IhWuRCeJ4P3Gdkt.";

/// Serves a directory. `/private/` needs a login, and a file that contains `hang` never arrives completely.
pub(super) struct WebServer {
    pub(super) url: String,
    requests: Arc<Mutex<Vec<String>>>,
}

impl WebServer {
    pub(super) fn start(root: PathBuf) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let requests = Arc::new(Mutex::new(Vec::new()));
        let log = requests.clone();
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let (root, log) = (root.clone(), log.clone());
                thread::spawn(move || answer(&stream, &root, &log));
            }
        });
        Self { url, requests }
    }

    /// How many requests had this text in their path.
    pub(super) fn count(&self, part: &str) -> usize {
        let requests = self.requests.lock().unwrap();
        requests.iter().filter(|path| path.contains(part)).count()
    }
}

fn answer(mut stream: &TcpStream, root: &Path, log: &Mutex<Vec<String>>) -> io::Result<()> {
    let (mut reader, mut head) = (BufReader::new(stream), String::new());
    while reader.read_line(&mut head)? > 2 {}
    let header = |name: &str| {
        let mut fields = head.lines().filter_map(|line| line.split_once(": "));
        let found = fields.find(|(own, _)| own.eq_ignore_ascii_case(name));
        found.unwrap_or_default().1
    };
    let mut words = head.split(' ');
    let (method, target) = (words.next().unwrap(), words.next().unwrap_or_default());
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let mut body = vec![0; header("content-length").parse().unwrap_or(0)];
    reader.read_exact(&mut body)?;
    log.lock().unwrap().push(target.to_owned());
    let mut start = |rest: &str| write!(stream, "HTTP/1.0 {rest}");
    if path.starts_with("/private/") && !header("authorization").ends_with(BASIC) {
        return start("401 Unauthorized\r\nWWW-Authenticate: Basic realm=\"tests\"\r\n\r\n");
    }
    match fs::read(root.join(path.trim_start_matches('/'))) {
        Ok(bytes) if bytes == b"hang" => {
            start("200 OK\r\nContent-Length: 1000\r\n\r\npart")?;
            reader.read_to_end(&mut body).map(drop)
        }
        _ if path.contains(".git/") => {
            let output = typed("git")
                .args(["http-backend"])
                .env("GIT_PROJECT_ROOT", root.to_str().unwrap())
                .env("GIT_HTTP_EXPORT_ALL", "1")
                .env("GIT_PROTOCOL", header("git-protocol"))
                .env("REQUEST_METHOD", method)
                .env("PATH_INFO", path)
                .env("QUERY_STRING", query)
                .env("CONTENT_TYPE", header("content-type"))
                .given(body)
                .0
                .output()?;
            start("200 OK\r\n")?;
            stream.write_all(&output.stdout)
        }
        Ok(bytes) => {
            start("200 OK\r\n\r\n")?;
            stream.write_all(&bytes)
        }
        Err(_) => start("404 Not Found\r\n\r\n"),
    }
}

/// Distribution's registry, with the login `user:secret`.
pub(super) struct OciRegistry {
    pub(super) host: String,
    process: Child,
}

impl OciRegistry {
    pub(super) fn start(directory: &Path) -> Self {
        let host = TcpListener::bind("127.0.0.1:0").unwrap().local_addr();
        let host = host.unwrap().to_string();
        let settings = format!(
            "{{version: 0.1, storage: {{inmemory: {{}}}}, http: {{addr: '{host}'}}, auth: {{htpasswd: {{realm: tests, path: htpasswd}}}}}}"
        );
        fs::write(directory.join("htpasswd"), HTPASSWD).unwrap();
        fs::write(directory.join("registry.yaml"), settings).unwrap();
        let mut command = Command::new("docker-registry");
        command
            .args(["serve", "registry.yaml"])
            .current_dir(directory);
        command.stdout(Stdio::null()).stderr(Stdio::null());
        let process = command.spawn().unwrap();
        let registry = Self { host, process };
        wait_until(|| TcpStream::connect(&registry.host).is_ok());
        registry
    }
}

impl Drop for OciRegistry {
    fn drop(&mut self) {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
    }
}

#[track_caller]
pub(super) fn wait_until(is_done: impl Fn() -> bool) {
    let start = Instant::now();
    while !is_done() {
        assert!(start.elapsed() < Duration::from_secs(60), "gave up waiting");
        thread::sleep(Duration::from_millis(10));
    }
}
