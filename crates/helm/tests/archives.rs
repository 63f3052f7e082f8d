//! Crafted archives that tar readers disagree about. The expected files are those that Helm 4.2 renders.

use std::io::Write;

use seaworthy_base::files::MemoryFiles;
use seaworthy_helm::{Chart, Error, ErrorKind, Release};

use crate::METADATA;

const TEMPLATE: &str = "t/templates/a.yaml";

/// A header of this type, followed by the data. `change` edits the header before its checksum is set.
fn member_with(kind: u8, name: &str, data: &str, change: impl Fn(&mut [u8; 512])) -> Vec<u8> {
    let mut header = tar::Header::new_ustar();
    header.as_old_mut().name[..name.len()].copy_from_slice(name.as_bytes());
    header.as_old_mut().linkflag = [kind];
    header.set_size(data.len() as u64);
    change(header.as_mut_bytes());
    header.set_cksum();
    let mut bytes = [header.as_bytes(), data.as_bytes()].concat();
    bytes.resize(bytes.len().next_multiple_of(512), 0);
    bytes
}

fn member(kind: u8, name: &str, data: &str) -> Vec<u8> {
    member_with(kind, name, data, |_| ())
}

fn pax(key: &str, value: &str) -> Vec<u8> {
    let length = key.len() + value.len() + 5;
    member(b'x', "pax", &format!("{length} {key}={value}\n"))
}

/// Renders a chart with these members after its `Chart.yaml`. Each member is a gzip stream of its own.
fn render(members: &[Vec<u8>]) -> Result<String, Error> {
    let mut packed = Vec::new();
    for member in [&[member(b'0', "t/Chart.yaml", METADATA)], members].concat() {
        let mut stream = flate2::write::GzEncoder::new(&mut packed, flate2::Compression::fast());
        stream.write_all(&member).unwrap();
        stream.finish().unwrap();
    }
    let chart = Chart::load(&MemoryFiles::from_iter([("t.tgz", packed)]), "t.tgz")?;
    Ok(chart.render(&Release::default()).output.text)
}

#[test]
fn the_files_are_those_that_helm_installs() {
    let (installed, other) = ("kind: Installed\n", "kind: Other\n");
    let plain = member(b'0', TEMPLATE, installed);
    let elsewhere = member(b'0', "t/notes", installed);
    let in_prefix = |header: &mut [u8; 512]| {
        header[263..265].copy_from_slice(b"xx");
        header[345..356].copy_from_slice(b"t/templates");
    };
    let size_of_next = |header: &mut [u8; 512]| header[124..135].copy_from_slice(b"00000002000");
    let directory_mode = |header: &mut [u8; 512]| header[100..107].copy_from_slice(b"0040644");
    let cases = [
        ("a second gzip stream", vec![plain.clone()]),
        ("a contiguous file", vec![member(b'7', TEMPLATE, installed)]),
        ("an unknown type", vec![member(b'Z', TEMPLATE, installed)]),
        (
            "a backslash",
            vec![member(b'0', r"t/x\templates/a.yaml", installed)],
        ),
        (
            "a prefix in an unknown version",
            vec![member_with(b'0', "a.yaml", installed, in_prefix)],
        ),
        (
            "a directory with a size",
            vec![member_with(b'5', "t/d/", "", size_of_next), plain.clone()],
        ),
        (
            "a later file",
            vec![member(b'0', TEMPLATE, other), plain.clone()],
        ),
        (
            "a later directory",
            vec![
                plain.clone(),
                member_with(b'0', TEMPLATE, other, directory_mode),
            ],
        ),
        (
            "two extensions",
            vec![
                pax("path", "t/other"),
                pax("path", TEMPLATE),
                elsewhere.clone(),
            ],
        ),
        (
            "a long name and an extension",
            vec![
                member(b'L', "long", TEMPLATE),
                pax("path", "t/other"),
                elsewhere,
            ],
        ),
        (
            "a global extension",
            vec![pax("path", "t/other"), member(b'g', "global", ""), plain],
        ),
    ];
    for (name, members) in cases {
        let output = render(&members).unwrap();
        assert!(
            output.contains(installed) && !output.contains(other),
            "{name}: {output}"
        );
    }
}

#[test]
fn what_helm_might_read_differently_is_a_gap() {
    let cases = [
        vec![
            pax("GNU.sparse.name", TEMPLATE),
            member(b'0', "t/notes", ""),
        ],
        vec![member(b'0', "t/Chart.yaml", "type: library\n")],
        vec![
            member(b'0', "t/crds/a.yaml", "a: 1"),
            member(b'0', "t/crds/a.yaml", "a: 2"),
        ],
    ];
    for members in cases {
        assert_eq!(render(&members).unwrap_err().kind, ErrorKind::Limit);
    }
}

#[test]
fn an_archive_unpacks_in_proportion_to_its_size() {
    let members = vec![member(b'0', "t/notes", &"a".repeat(4_000_000)); 4];
    assert!(
        render(&members)
            .unwrap_err()
            .message
            .contains("times its size")
    );
}
