//! Tests defining a commission in a table, signing, and verifying the signatures.

use std::fs;

use saylau_testing::Like;

use super::Workdir;
use crate::program::{command, fixtures};

const PRESIDENT: &str = "president/ballots.csv --kind president --date 1999-01-10 --commission members.csv";

/// Creates ballots and the key pairs `aigul`, `bolat` and `dana`.
pub(super) fn setup() -> Workdir {
    let (dir, folder) = (Workdir::new(), fixtures().join("oddities/a-commission-of-seven"));
    dir.stdout("example president");
    let toml: toml::Table = fs::read_to_string(folder.join("election.toml")).unwrap().parse().unwrap();
    for (member, name) in toml["commission"]["member"].as_array().unwrap().iter().zip(["aigul", "bolat", "dana"]) {
        dir.save(name, fs::read(folder.join("keys").join(member["id"].as_str().unwrap())).unwrap());
        dir.save(&format!("{name}.pub"), member["key"].as_str().unwrap());
    }
    dir
}

#[test]
fn table_allows_title_any_column_order_and_translated_roles() {
    let dir = setup();
    let key = dir.read("bolat.pub");
    let tables = [
        format!(
            "Избирательная комиссия\n№;Должность;Фамилия;Имя;Ключ\n1;Председатель;Абаева;А.;aigul.pub\n2;Заместитель председателя;Баев;Б.;{key}\n3;член комиссии;Даев;Д.;-\n"
        ),
        format!("Абаева А.,төрағасы,aigul.pub\nБаев Б.,төрағаның орынбасары,{key} bolat@laptop\nДаев Д.,мүшесі,\n"),
    ];
    for table in tables {
        dir.save("members.csv", &table);
        let signed = dir.stdout(&format!("certify {PRESIDENT} --out out --key aigul --key bolat"));
        for line in [
            "(certified: signed by 2 of 3)",
            "Абаева А., chairperson: signed",
            "Баев Б., @role-deputy(): signed",
            "Даев Д., member: @commission-no-key()",
        ] {
            assert!(signed.contains_like(line), "{line}\n{signed}");
        }
        dir.stdout("verify out --commission members.csv --require-signatures");
        let is_named = dir.read("out-election/election.toml").contains_like("name = \"@ru:title-commission()\"");
        assert_eq!(is_named, table.starts_with("Избирательная"));
        fs::remove_dir_all(dir.path().join("out")).unwrap();
    }
}

#[test]
fn key_files_can_be_named_after_roles() {
    let dir = setup();
    for (name, role) in [("aigul", "chair"), ("bolat", "deputy"), ("dana", "secretary")] {
        dir.save(&format!("{role}.pub"), dir.read(&format!("{name}.pub")));
    }
    dir.save("members.csv", "name,role,key\nA,chair,chair.pub\nB,deputy,deputy.pub\nD,secretary,secretary.pub\n");
    assert!(dir.stdout(&format!("certify {PRESIDENT} --out out --key aigul --key dana")).contains("signed by 2 of 3"));
}

#[test]
fn init_accepts_commission_with_or_without_files() {
    let dir = setup();
    dir.save("members.csv", "name,role\nA. Abaeva,chair\nB. Baev,secretary\n");
    let begun = "--ballot Akhmetov --ballot Berikova --kind president --date 1999-01-10 --commission members.csv";
    for (line, out) in [(PRESIDENT, "drafted"), (begun, "begun")] {
        dir.stdout(&format!("init {line} --commission-name Central --out {out}"));
        let shown = dir.stdout(&format!("verify --commission {out}/election.toml"));
        assert!(
            shown.starts_with("Central\n  A. Abaeva, chairperson") && shown.contains("B. Baev, secretary"),
            "{shown}"
        );
    }
}

#[test]
fn table_error_reports_line_and_writes_nothing() {
    let dir = setup();
    for (rows, expected) in [
        ("A,chair,aigul.pub\nB,janitor,bolat.pub\n", ["members.csv:3", "@member-role-unknown(written=janitor)"]),
        ("A,chair,aigul.pub\n\nB,chair,bolat.pub\n", ["members.csv:4", "@second-chairperson()"]),
        ("A,chair,aigul.pub\nB,member,aigul.pub\n", ["members.csv:3", "@key-shared-with(member=A)"]),
        ("A,chair,aigul\nB,member,bolat.pub\n", ["members.csv:2", "@private-key-given()"]),
        ("A,chair,aigul.pub\nB,member,lost.pub\n", ["members.csv:3", "@cannot-read-key(file=lost.pub)"]),
        ("A,chair,aigul.pub\nB,member,\nD,member,\n", ["members.csv", "@too-few-keys(must_sign=2, keys=1, all=3)"]),
        ("A,,\nB,,\n", ["members.csv", "@role-column-missing()"]),
    ] {
        dir.save("members.csv", format!("name,role,key\n{rows}"));
        let refused = dir.certify_error(PRESIDENT, 2);
        assert!(expected.iter().all(|part| refused.contains_like(part)), "{expected:?}\n{refused}");
        assert!(!dir.path().join("out-election").exists());
    }
}

#[test]
fn too_few_signatures_are_reported() {
    let dir = setup();
    dir.save("members.csv", "A,chair,aigul.pub\nB,member,bolat.pub\nD,member,dana.pub\n");
    dir.stdout(&format!("certify {PRESIDENT} --out out --key aigul"));
    let run = dir.run("verify out --commission members.csv --require-signatures", &[]);
    assert_eq!(run.code, Some(1));
    assert!(
        run.stdout
            .contains_like("✗ failed: @failed-too-few()\n    @check-difference(place=signatures, expected=2[..])"),
        "{}",
        run.stdout
    );
    assert!(run.stdout.lines().next().unwrap().ends_like("@verdict-too-few()"), "{}", run.stdout);
    assert!(!run.stdout.contains("valid signature"), "{}", run.stdout);
}

#[test]
fn file_manager_artefacts_are_reported_and_ignored() {
    let dir = setup();
    dir.save("members.csv", "A,chair,aigul.pub\nB,member,bolat.pub\n");
    dir.save("files/ballots.csv", dir.read("president/ballots.csv")).save("files/Thumbs.db", [0, 1, 2]);
    let certify = "certify files --kind president --date 1999-01-10 --commission members.csv --out out";
    dir.stdout(certify);
    dir.save("out/desktop.ini", "[.ShellClassInfo]").save("out-election/.DS_Store", [0]);
    dir.stdout(&format!("{certify} --key aigul"));
    dir.save("out/.DS_Store", [0]).save("out/signatures/._member-1.sig", [0]);
    let verified = dir.stdout("verify out --inputs out-election");
    assert!(verified.ends_like("@ignored-system-files(ignored=.DS_Store, signatures/._member-1.sig)\n"), "{verified}");
    dir.stdout("sign out --key bolat");
    dir.save("out/._folder/index.html", "Somebody else won.");
    assert!(dir.run("verify out", &[]).stdout.contains_like("✗ failed: @failed-files()"));
}

#[test]
#[cfg(unix)]
fn passphrase_protected_key_signs() {
    use std::os::unix::fs::PermissionsExt;
    use std::process::Command;

    let dir = setup();
    let made = Command::new("ssh-keygen")
        .args(["-q", "-t", "ed25519", "-N", "open sesame", "-f", "locked"])
        .current_dir(dir.path())
        .status();
    if made.is_err() {
        return eprintln!("NOT TESTED: there is no ssh-keygen on this machine");
    }
    dir.save("members.csv", "A,chair,locked.pub\n");
    dir.stdout(&format!("certify {PRESIDENT} --out out"));
    for (typed, code) in [("wrong", 2), ("open sesame", 0)] {
        let asks = dir.save("asks", format!("#!/bin/sh\necho {typed}\n")).path().join("asks");
        fs::set_permissions(&asks, fs::Permissions::from_mode(0o700)).unwrap();
        let mut sign = command();
        sign.args(["sign", "out", "--key", "locked"])
            .current_dir(dir.path())
            .env("SSH_ASKPASS", asks)
            .env("SSH_ASKPASS_REQUIRE", "force");
        assert_eq!(sign.output().unwrap().status.code(), Some(code), "{typed}");
        assert_eq!(dir.path().join("out/signatures").exists(), code == 0);
    }
    dir.stdout("verify out --commission members.csv --require-signatures");
}
