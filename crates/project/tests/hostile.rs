//! Hostile inputs, if their generator is available.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use seaworthy_base::files::Lines;
use seaworthy_project::source::{Excludes, discover};
use seaworthy_testing::{needs_program, needs_shared, shared};

#[needs_shared("hostile")]
#[needs_program("python3")]
#[test]
fn hostile_inputs_are_read_or_refused_with_a_reason() {
    let generator = shared("hostile/gen_hostile.py");
    let out = tempfile::tempdir().unwrap();
    let out = out.path().join("hostile");
    let written = Command::new("python3").arg(&generator).arg(&out).status();
    assert!(written.unwrap().success());
    let refused = BTreeMap::from([
        ("binary", "is binary, not text"),
        (
            "dangling-symlink",
            "is a link to `gone.yaml`, which does not exist",
        ),
        ("fifo", "is a named pipe, not a regular file"),
        ("gzip", "is gzip-compressed"),
        (
            "invalid-utf8",
            "is not valid UTF-8: byte 0xDF is unexpected",
        ),
        ("socket", "is a socket, not a regular file"),
        (
            "symlink-loop",
            "is a link to `b.yaml`, which cannot be followed: too many levels of symbolic links",
        ),
        (
            "utf16-truncated",
            "is not valid UTF-16: it ends in the middle of a character",
        ),
    ]);
    let mut cases = 0;
    for case in fs::read_dir(&out).unwrap() {
        let path = case.unwrap().path();
        if !path.is_dir() {
            continue;
        }
        cases += 1;
        let name = path.file_name().unwrap().to_str().unwrap().to_owned();
        let found = discover(&[path], &Excludes::default(), None).unwrap();
        let expected = match &*name {
            "empty-directory" | "endless" | "read-error" => 0,
            "odd-names" => 7,
            "symlink-loop" => 2,
            "broken-file" => 3,
            "template-file" => 2,
            _ => 1,
        };
        assert_eq!(found.sources.len(), expected, "{name}");
        for source in &found.sources {
            match (source.read(), refused.get(&*name)) {
                (Ok(text), None) => {
                    let end = Lines::new(&text).position(u32::MAX);
                    assert_eq!(end.byte as usize, text.len(), "{name}");
                }
                (Err(error), Some(reason)) if source.path.ends_with("b.yaml") => {
                    assert_eq!(error.message, reason.replace("b.yaml", "manifest.yaml"));
                }
                (Err(error), Some(reason)) => assert_eq!(error.message, *reason, "{name}"),
                // Root can read the file anyway.
                (Err(error), None) if name == "unreadable" => {
                    assert_eq!(error.message, "cannot be opened: permission denied");
                }
                (Err(error), None) => panic!("{name}: {error}"),
                (Ok(_), Some(reason)) => panic!("{name}: was read, but {reason}"),
            }
        }
    }
    assert!(cases >= 90, "{cases} cases");
}
