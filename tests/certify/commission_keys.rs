//! Tests parsing and validating the commission in `election.toml`.

use saylau_ingest::{Loaded, load};
use saylau_record::signing::public_key::PublicKey;
use saylau_sources::error::Error;
use saylau_tally::commission::Role;
use saylau_testing::{Like, assert_like};

const ELECTION: &str = r#"id = "test"
date = 2004-09-19
title = "Test"
[[contest]]
id = "lists"
kind = "majilis-list"
option = [{ id = "a" }, { id = "b" }, { id = "c" }]
[[source]]
kind = "protocols"
layout = "wide"
files = ["p.csv"]
contest = "lists"
columns.station = "station"
"#;

const ED: &str = include_str!("../../crates/record/tests/signatures/ed.pub");
const P256: &str = include_str!("../../crates/record/tests/signatures/p256.pub");
const SK_ED: &str = include_str!("../../crates/record/tests/signatures/sk-ed.pub");
const SK_P256: &str = include_str!("../../crates/record/tests/signatures/sk-p256.pub");
const RSA: &str = include_str!("../../crates/record/tests/signatures/rsa.pub");

/// A weak Ed25519 key: the curve's identity point, for which one signature verifies every message.
const WEAK: &str = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAEAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// Rewrites a public key line in the format of a key held in a hardware token.
fn to_hardware_key(line: &str) -> String {
    let point = PublicKey::read(line).unwrap().point().to_vec();
    let mut wire = Vec::new();
    for part in [&b"sk-ssh-ed25519@openssh.com"[..], &point, b"ssh:"] {
        wire.extend(u32::try_from(part.len()).unwrap().to_be_bytes());
        wire.extend(part);
    }
    PublicKey::from_wire(&wire).unwrap().line()
}

fn read(commission: &str) -> Result<Loaded, Error> {
    let dir = tempfile::tempdir().unwrap();
    std::fs::write(dir.path().join("election.toml"), format!("{ELECTION}{commission}")).unwrap();
    std::fs::write(dir.path().join("p.csv"), "station,a,b,c\n1,1,2,3\n").unwrap();
    load(dir.path(), &saylau_job::load_options())
}

fn member(id: &str, role: &str, key: &str) -> String {
    let key = if key.is_empty() { String::new() } else { format!("key = \"{}\"\n", key.trim_end()) };
    format!("[[commission.member]]\nid = \"{id}\"\nname = \"{id}\"\nrole = \"{role}\"\n{key}")
}

fn commission(members: &[String]) -> String {
    format!("[commission]\nname = \"The commission\"\n{}", members.concat())
}

#[test]
fn commission_is_optional() {
    assert_eq!(read("").unwrap().commission, None);
}

#[test]
fn accepts_supported_keys_and_strips_comments() {
    let commented = format!("{} Somebody's key, with a comment", ED.trim_end());
    let members = [
        member("a", "chairperson", &commented),
        member("b", "deputy", P256),
        member("c", "secretary", SK_ED),
        member("d", "member", SK_P256),
        member("e", "member", ""),
    ];
    let read = read(&commission(&members)).unwrap().commission.unwrap();
    let keys: Vec<_> = read.members.iter().map(|member| member.key.clone()).collect();
    let plain = |line: &str| Some(line.split_whitespace().take(2).collect::<Vec<_>>().join(" "));
    assert_eq!(keys, [plain(ED), plain(P256), plain(SK_ED), plain(SK_P256), None]);
    assert_eq!(read.members[0].role, Role::Chairperson);
    assert_eq!(read.must_sign, 3, "a majority of all five, including the member without a key");
}

#[test]
fn must_sign_is_configurable_and_validated() {
    let members = [member("a", "member", ED), member("b", "member", P256), member("c", "member", "")];
    let with_must_sign = |number: u64| {
        let text = commission(&members);
        read(&text.replacen("[[", &format!("must_sign = {number}\n[["), 1))
    };
    assert_eq!(with_must_sign(2).unwrap().commission.unwrap().must_sign, 2);
    let error = with_must_sign(3).unwrap_err();
    assert_like(error.message(), "@too-few-keys(must_sign=3, keys=2, all=3)");
    // A decision requires a majority of all members (Law on Elections, Art. 20).
    for number in [0, 1, 4] {
        let error = with_must_sign(number).unwrap_err();
        assert_eq!(error.message(), format!("`must_sign` cannot be {number} with 3 members"));
    }
}

#[test]
fn rejects_invalid_commission_with_location() {
    let long = "a".repeat(33);
    let lines = ELECTION.lines().count();
    // Each case is an invalid commission, the error's line within it, and the expected message.
    let cases = [
        (commission(&[]), 1, "@commission-empty()"),
        (commission(&[member("a", "member", "ssh-ed25519 AAAA")]), 7, "@not-public-key()"),
        (commission(&[member("a", "member", "AAAA")]), 7, "@not-public-key()"),
        (commission(&[member("a", "member", RSA)]), 7, "@key-type-unsupported(kind=ssh-rsa)"),
        (commission(&[member("a", "member", "-----BEGIN OPENSSH PRIVATE KEY-----")]), 7, "@private-key-exposed()"),
        (commission(&[member("a", "member", ED), member("b", "member", ED)]), 12, "@key-duplicate-owner(member=a)"),
        (
            commission(&[member("a", "member", ED), member("b", "member", &to_hardware_key(ED))]),
            12,
            "@key-duplicate-owner(member=a)",
        ),
        (commission(&[member("a", "member", WEAK)]), 7, "@weak-key()"),
        (commission(&[member("a", "member", ED), member("a", "member", P256)]), 9, "@member-listed-twice(member=a)"),
        (
            commission(&[member("a", "member", ED), member("b", "member", ""), member("c", "member", "")]),
            1,
            "@too-few-keys(keys=1, all=3)",
        ),
        (commission(&[member("a", "chairperson", ED), member("b", "chairperson", P256)]), 9, "@second-chairperson()"),
        (commission(&[member("A B", "member", ED)]), 4, "@member-id-invalid(id=A B)"),
        (commission(&[member(&long, "member", ED)]), 4, "@member-id-invalid()"),
        (commission(&[member("../a", "member", ED)]), 4, "@member-id-invalid()"),
        (commission(&[member("a", "boss", ED)]), 6, "@value-unknown(given=boss)"),
    ];
    for (text, line, message) in cases {
        let error = read(&text).unwrap_err();
        assert!(error.message().contains_like(message), "{text}\n{error:?}");
        assert_eq!(error.line(), Some(lines + line), "{text}\n{error:?}");
    }
}
