//! Downloads a single file with `curl`.

use std::process::Command;

use seaworthy_project::source::{CachedContent, DownloadFailure, MAX_BYTES};

use super::{Transfer, TransferResult, refuse};

pub(super) fn get(transfer: &Transfer<'_>) -> TransferResult<CachedContent> {
    let (url, downloader) = (&transfer.remote.url, transfer.downloader);
    transfer.check_address(url)?;
    let protocols = match downloader.network.plain_http {
        true => "=https,http",
        false => "=https",
    };
    let mut curl = Command::new("curl");
    // `--disable` skips `.curlrc`, which can have logins. It works only as the first argument.
    curl.arg(match transfer.uses_logins {
        true => "--netrc-optional",
        false => "--disable",
    });
    curl.args([
        "--silent",
        "--show-error",
        "--fail",
        "--location",
        "--globoff",
    ])
    .args(["--proto", protocols, "--proto-redir", protocols])
    .args(["--max-filesize", &MAX_BYTES.to_string()])
    .args(["--output", "file", "--url", url]);
    match downloader.programs.run(&mut curl, transfer.directory)? {
        Ok(_) => {}
        // kustomize has no logins for files, so it gets the same answer.
        Err(message) if message.contains("returned error: 404") => {
            return Err(DownloadFailure::NoSuchName);
        }
        Err(message) => return Err(transfer.failure(&message)),
    }
    transfer.keep_file(&transfer.directory.join("file"), |bytes| {
        match bytes.trim_ascii_start().starts_with(b"<") {
            true => refuse("the server answered with a web page"),
            false => Ok(String::new()),
        }
    })
}
