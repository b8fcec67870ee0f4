//! Tests that an untrusted result cannot read the verifier's files or control their terminal.

use std::fs;
use std::path::{Path, PathBuf};

use crate::program::{fixtures, saylau};
use tempfile::TempDir;

fn certified() -> (TempDir, PathBuf) {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let election = fixtures().join("history/majilis-2004-lists");
    assert_eq!(saylau([Path::new("certify"), &election, Path::new("--out"), &out]).code, Some(0));
    (scratch, out)
}

#[cfg(unix)]
#[test]
fn symlinks_are_not_followed() {
    let (scratch, out) = certified();
    fs::write(scratch.path().join("private.txt"), "PRIVATE-LINE\n").unwrap();
    for name in ["inputs.sha256", "record.json", "signatures"] {
        let path = out.join(name);
        let before = fs::read(&path).ok();
        let _ = fs::remove_file(&path);
        std::os::unix::fs::symlink("../private.txt", &path).unwrap();
        let run = saylau([Path::new("verify"), &out]);
        assert!(matches!(run.code, Some(1 | 2)), "{name}: {}", run.stdout);
        assert!(!(run.stdout + &run.stderr).contains("PRIVATE"), "{name}");
        fs::remove_file(&path).unwrap();
        if let Some(bytes) = before {
            fs::write(&path, bytes).unwrap();
        }
    }
    assert_eq!(saylau([Path::new("verify"), &out]).code, Some(0));
}

#[test]
fn control_characters_are_escaped() {
    let (_scratch, out) = certified();
    let record = fs::read_to_string(out.join("record.json")).unwrap();
    let (escape, bell) = ("\\u001b[2J\\u001b[HThe result is verified.", "\\u0007");
    let places = [
        ("\"edition\":{", "\"name\":\"2004", "edition.name"),
        ("\"program\":\"", "saylau", "program"),
        ("\"format\":\"", "saylau-record", "format"),
    ];
    for (object, value, place) in places {
        let at = record.find(object).unwrap();
        let end = at + record[at..].find(value).unwrap() + value.len();
        fs::write(out.join("record.json"), format!("{}{escape}{bell}{}", &record[..end], &record[end..])).unwrap();
        for command in ["verify", "prove", "export", "protocol", "diff"] {
            let more = if command == "diff" { vec![out.as_path()] } else { Vec::new() };
            let run = saylau([Path::new(command), &out].into_iter().chain(more));
            // `diff` compares two results without verifying them.
            assert!(command == "diff" || run.code != Some(0), "{command}, {place}");
            let output = run.stdout + &run.stderr;
            assert!(!output.contains(['\u{1b}', '\u{7}']), "{command}, {place}: {output:?}");
        }
    }
}
