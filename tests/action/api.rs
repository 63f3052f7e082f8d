//! A stand-in for the comments of pull request 7 in GitHub's API: <https://docs.github.com/en/rest/issues/comments>.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use serde_json::{Value, json};

/// The token of a workflow, one that can only read, and that of the user `maintainer`.
pub(super) const TOKENS: [&str; 3] = ["ghs_writes", "ghs_reads", "ghp_personal"];

pub(super) struct Api {
    pub(super) address: String,
    comments: Arc<Mutex<Vec<Value>>>,
}

impl Api {
    pub(super) fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let api = Self {
            address: format!("http://{}", listener.local_addr().unwrap()),
            comments: Arc::default(),
        };
        let comments = api.comments.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming() {
                serve(&stream.unwrap(), &mut comments.lock().unwrap());
            }
        });
        api
    }

    pub(super) fn add(&self, login: &str, body: &str) {
        add(&mut self.comments.lock().unwrap(), login, body);
    }

    /// The texts of the comments of a user.
    pub(super) fn comments_of(&self, login: &str) -> Vec<String> {
        let comments = self.comments.lock().unwrap();
        let own = comments.iter().filter(|it| it["user"]["login"] == login);
        own.map(|it| it["body"].as_str().unwrap().to_owned())
            .collect()
    }
}

fn add(comments: &mut Vec<Value>, login: &str, body: &str) {
    let kind = if login.ends_with("[bot]") {
        "Bot"
    } else {
        "User"
    };
    comments
        .push(json!({"id": comments.len(), "body": body, "user": {"login": login, "type": kind}}));
}

fn serve(mut stream: &TcpStream, comments: &mut Vec<Value>) {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map(Result::unwrap);
    let head: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
    let header = |start: &str| head.iter().find_map(|line| line.strip_prefix(start));
    let mut body = vec![0; header("Content-Length: ").map_or(0, |it| it.parse().unwrap())];
    reader.read_exact(&mut body).unwrap();
    let body: Value = serde_json::from_slice(&body).unwrap_or_default();
    let (status, answer) = answer(
        head[0].trim_end_matches(" HTTP/1.1"),
        header("Authorization: Bearer ").unwrap_or_default(),
        body["body"].as_str().unwrap_or_default(),
        comments,
    );
    write!(
        stream,
        "HTTP/1.1 {status} -\r\nConnection: close\r\n\r\n{answer}"
    )
    .unwrap();
}

fn answer(request: &str, token: &str, body: &str, comments: &mut Vec<Value>) -> (u16, Value) {
    let is_personal = token == TOKENS[2];
    let page = request.strip_prefix("GET /repos/shop/shop/issues/7/comments?per_page=100&page=");
    let edited = request.strip_prefix("PATCH /repos/shop/shop/issues/comments/");
    match (page, edited) {
        _ if !TOKENS.contains(&token) => (401, json!({})),
        _ if request == "GET /user" && is_personal => (200, json!({"login": "maintainer"})),
        (Some(page), _) => {
            let page = comments.chunks(100).nth(page.parse::<usize>().unwrap() - 1);
            (200, json!(page.unwrap_or_default()))
        }
        _ if request == "GET /user" || token == TOKENS[1] => (403, json!({})),
        _ if body.is_empty() || body.chars().count() > 65_536 => (422, json!({})),
        // A token that can write can edit the comments of others.
        (_, Some(id)) => {
            comments[id.parse::<usize>().unwrap()]["body"] = body.into();
            (200, json!({}))
        }
        _ if request == "POST /repos/shop/shop/issues/7/comments" => {
            let login = if is_personal {
                "maintainer"
            } else {
                "github-actions[bot]"
            };
            add(comments, login, body);
            (201, json!({}))
        }
        _ => (404, json!({})),
    }
}
