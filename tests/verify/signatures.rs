//! Tests signing a result with this program and with OpenSSH, and reporting signatures that do not count.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::program::{Run, command, fixtures, saylau};
use saylau_testing::Like;
use serde_json::json;
use tempfile::TempDir;

fn election() -> PathBuf {
    fixtures().join("oddities/a-commission-of-seven")
}

fn key(member: &str) -> PathBuf {
    election().join("keys").join(member)
}

/// Certifies the election in a temporary folder.
fn certified() -> (TempDir, PathBuf) {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let run = saylau([Path::new("certify"), &election(), Path::new("--out"), &out]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    (scratch, out)
}

fn sign(out: &Path, with: &str, file: &Path) -> Run {
    saylau([Path::new("sign"), out, Path::new(with), file])
}

fn signed_by(out: &Path, members: &[&str]) {
    for member in members {
        let run = sign(out, "--key", &key(member));
        assert_eq!(run.code, Some(0), "{member}: {}", run.stderr);
    }
}

fn verify(out: &Path) -> Run {
    saylau([Path::new("verify"), out])
}

/// Verifies with the definition that the commission published, as an outsider would.
fn required(out: &Path) -> Run {
    verify_with_commission(out, &election().join("election.toml"), &["--require-signatures"])
}

fn verify_with_commission(out: &Path, commission: &Path, more: &[&str]) -> Run {
    let words = [Path::new("verify"), out, Path::new("--commission"), commission];
    saylau(words.into_iter().chain(more.iter().map(Path::new)))
}

/// Returns the contents of the result's own files.
fn own_files(out: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let paths = fs::read_dir(out).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_file());
    let mut files: Vec<_> = paths.map(|path| (path.clone(), fs::read(path).unwrap())).collect();
    files.sort();
    files
}

/// Runs the real `ssh-keygen` on a file, or returns `None` if it is not installed. Keys are copied first, because it
/// rejects keys with loose permissions.
fn ssh_keygen(scratch: &Path, member: Option<&str>, arguments: &[&str], input: &Path) -> Option<Run> {
    let mut command = Command::new("ssh-keygen");
    command.args(arguments).stdin(Stdio::from(fs::File::open(input).unwrap()));
    if let Some(member) = member {
        let copy = scratch.join(member);
        fs::copy(key(member), &copy).unwrap();
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt as _;
            fs::set_permissions(&copy, fs::Permissions::from_mode(0o600)).unwrap();
        }
        command.arg("-f").arg(copy);
    }
    match command.output() {
        Ok(output) => Some(Run::from(output)),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
            eprintln!("NOT TESTED against OpenSSH: there is no ssh-keygen on this machine");
            None
        }
        Err(error) => panic!("ssh-keygen: {error}"),
    }
}

#[test]
fn json_lists_actual_and_required_signers() {
    let (_scratch, out) = certified();
    signed_by(&out, &["aigul"]);
    let run = saylau([Path::new("sign"), &out, Path::new("--key"), &key("bolat"), Path::new("--json")]);
    let signed: serde_json::Value = serde_json::from_str(&run.stdout).unwrap();
    assert_eq!((&signed["by"], &signed["signed"]), (&json!(["bolat"]), &json!(["aigul", "bolat"])));
    assert_eq!((signed["not_signed"].as_array().map(Vec::len), &signed["must_sign"]), (Some(5), &json!(4)));
}

#[test]
fn four_of_seven_suffice_and_three_do_not() {
    let (_scratch, out) = certified();
    let before = own_files(&out);
    let unsigned = required(&out);
    assert_eq!(unsigned.code, Some(1));
    assert!(
        unsigned.stdout.contains_like("@check-difference(expected=@expected-signature-count(must_sign=4), found=0)"),
        "{}",
        unsigned.stdout
    );
    assert_eq!(verify(&out).code, Some(0), "a result that is not signed yet is no false one");
    signed_by(&out, &["aigul", "bolat", "elena"]);
    assert_eq!(required(&out).code, Some(1));
    let three = verify(&out);
    assert_eq!(three.code, Some(0));
    assert!(three.stdout.contains_like("@signatures-claimed(signed=3, members=7, must=4)"), "{}", three.stdout);
    signed_by(&out, &["galina"]);
    let four = required(&out);
    assert_eq!(four.code, Some(0), "{}", four.stdout);
    for line in [
        "✓ Aigul Sarsenova, chairperson: signed",
        "✓ Bolat Nurlanov, @role-deputy(): signed",
        "✓ Galina Orlova, secretary: signed",
        "– Daniyar Kassymov, member: @desk-not-signed()",
        "✓ Yelena Kim, member: signed",
        "· Ivan Petrenko, member: @commission-no-key()",
        "@signatures-enough(signed=4, members=7, must=4)",
    ] {
        assert!(four.stdout.contains_like(line), "{line}: {}", four.stdout);
    }
    let changed = own_files(&out).into_iter().zip(before).filter(|(now, before)| now != before);
    let changed: Vec<_> = changed.map(|((path, _), _)| path.file_name().unwrap().to_owned()).collect();
    assert_eq!(changed, ["outputs.sha256", "report.html"], "the page says who signed, and nothing else is touched");
    let page = fs::read_to_string(out.join("report.html")).unwrap();
    assert!(page.contains_like("@commission-must-sign(signed=4)"));
    let inputs = election().to_str().unwrap().to_owned();
    let all =
        verify_with_commission(&out, &election().join("election.toml"), &["--require-certified", "--inputs", &inputs]);
    assert_eq!(all.code, Some(0), "{}", all.stdout);
}

#[test]
fn keys_from_result_alone_are_not_trusted() {
    let (scratch, out) = certified();
    signed_by(&out, &["aigul", "bolat", "elena", "galina"]);
    let alone = saylau([Path::new("verify"), &out, Path::new("--require-signatures")]);
    assert_eq!(alone.code, Some(1));
    assert!(alone.stdout.contains_like("@expected-independent-keys()"), "{}", alone.stdout);
    // A forger keeps the names but substitutes other keys.
    let real = fs::read_to_string(election().join("election.toml")).unwrap();
    let published = scratch.path().join("published.toml");
    let keys: Vec<&str> = real.lines().filter(|line| line.starts_with("key = ")).collect();
    fs::write(&published, real.replace(keys[0], "key = \"\"").replace(keys[1], keys[0]).replace("key = \"\"", keys[1]))
        .unwrap();
    let forged = verify_with_commission(&out, &published, &[]);
    assert_eq!(forged.code, Some(1), "the result names another commission than the one that is known");
    assert!(forged.stdout.contains("commission.members[0].key"), "{}", forged.stdout);
    // Files inside the result are controlled by its author.
    let own = verify_with_commission(&out, &out.join("signatures/allowed_signers"), &["--members", "7"]);
    assert_eq!(own.code, Some(2));
    assert!(own.stderr.contains_like("@keys-inside-result()"), "{}", own.stderr);
}

#[test]
fn requirements_without_result_are_errors() {
    let definition = election().join("election.toml");
    let asked =
        [&["--require-signatures"][..], &["--require-certified"], &["--inputs", "fixtures"], &["--former", "fixtures"]];
    for asked in asked {
        let words = [Path::new("verify"), Path::new("--commission"), &definition];
        let run = saylau(words.into_iter().chain(asked.iter().map(Path::new)));
        assert_eq!(run.code, Some(2), "{asked:?}: {}", run.stdout);
        assert!(run.stderr.contains("RESULT"), "{asked:?}: {}", run.stderr);
    }
}

#[test]
fn signed_result_of_other_election_is_rejected() {
    let (scratch, out) = certified();
    signed_by(&out, &["aigul", "bolat", "elena", "galina"]);
    let run = required(&out);
    assert!(run.code == Some(0) && run.stdout.contains("Majilis, 19 September 2004"), "{}", run.stdout);
    let real = fs::read_to_string(election().join("election.toml")).unwrap();
    let other = scratch.path().join("other.toml");
    for (line, changed) in [("id = \"a-", "id = \"another-"), ("date = 2004-09-19", "date = 2004-09-20")] {
        fs::write(&other, real.replacen(line, changed, 1)).unwrap();
        assert_ne!(fs::read_to_string(&other).unwrap(), real);
        let run = verify_with_commission(&out, &other, &["--require-signatures"]);
        assert_eq!(run.code, Some(1), "{changed}: {}", run.stdout);
        let at = format!("record.json, election.{}: expected ", line.split(' ').next().unwrap());
        assert!(run.stdout.contains(&at), "{at}: {}", run.stdout);
    }
}

#[test]
fn file_names_and_key_lists_cannot_spoof_output() {
    let (scratch, out) = certified();
    signed_by(&out, &["aigul"]);
    let signatures = out.join("signatures");
    let output = "Signed by 7 of 7 members of the commission that you named; 4 must sign. Sufficient";
    fs::copy(signatures.join("aigul.sig"), signatures.join(format!("x{}{output}.sig", " ".repeat(64)))).unwrap();
    let run = required(&out);
    assert!(run.code == Some(1) && !run.stdout.contains("Signed by 7"), "{}", run.stdout);
    let list = scratch.path().join("list");
    let keys = fs::read_to_string(signatures.join("allowed_signers")).unwrap();
    fs::write(&list, keys.replacen("namespaces=", "valid-after=\"\u{1b}[2J\",namespaces=", 1)).unwrap();
    let run = verify_with_commission(&out, &list, &["--members", "7"]);
    assert!(
        run.code == Some(2) && run.stderr.contains_like("@invalid-timestamp(value=<U+001B>[2J)"),
        "{:?}",
        run.stderr
    );
}

#[test]
fn commission_can_be_given_by_digest_or_key_list() {
    let (scratch, out) = certified();
    signed_by(&out, &["aigul", "bolat", "elena", "galina"]);
    let shown = saylau([Path::new("verify"), Path::new("--commission"), &election().join("election.toml")]);
    assert_eq!(shown.code, Some(0), "{}", shown.stderr);
    assert!(shown.stdout.contains("Aigul Sarsenova, chairperson: SHA256:"), "{}", shown.stdout);
    let digest = shown.stdout.split_whitespace().last().unwrap();
    assert_eq!(verify_with_commission(&out, Path::new(digest), &["--require-signatures"]).code, Some(0));
    let other = verify_with_commission(&out, Path::new(&"0".repeat(64)), &[]);
    assert!(other.code == Some(1) && other.stdout.contains(digest), "{}", other.stdout);
    let list = scratch.path().join("allowed_signers");
    fs::copy(out.join("signatures/allowed_signers"), &list).unwrap();
    assert_eq!(verify_with_commission(&out, &list, &["--require-signatures", "--members", "7"]).code, Some(0));
    // Of nine members five are a majority.
    assert_eq!(verify_with_commission(&out, &list, &["--require-signatures", "--members", "9"]).code, Some(1));
    let unsaid = verify_with_commission(&out, &list, &[]);
    assert!(unsaid.code == Some(2) && unsaid.stderr.contains_like("@key-list-needs-members()"), "{}", unsaid.stderr);
}

#[test]
fn sign_requires_matching_digest() {
    let (_scratch, out) = certified();
    let digest = digest_of(&out);
    let sign = |digest: &str| {
        saylau([Path::new("sign"), &out, Path::new("--key"), &key("aigul"), Path::new("--digest"), Path::new(digest)])
    };
    let refused = sign(&"0".repeat(64));
    assert_eq!(refused.code, Some(2));
    assert!(refused.stderr.contains(&digest) && !out.join("signatures").exists(), "{}", refused.stderr);
    // The digest as read aloud: upper case, in groups of four.
    let groups: Vec<String> =
        digest.as_bytes().chunks(4).map(|four| String::from_utf8_lossy(four).to_uppercase()).collect();
    let signed = sign(&groups.join(" "));
    assert_eq!(signed.code, Some(0), "{}", signed.stderr);
    assert!(
        signed.stdout.contains_like("@headline-seats(option=Party A, seats=6, all=10)")
            && signed.stdout.contains(&digest),
        "{}",
        signed.stdout
    );
}

fn digest_of(out: &Path) -> String {
    let list = fs::read_to_string(out.join("outputs.sha256")).unwrap();
    let line = list.lines().find(|line| line.ends_with("  record.json")).unwrap();
    line.split_whitespace().next().unwrap().to_owned()
}

#[test]
fn signing_with_several_keys_is_atomic() {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    let certify = |members: &[&str]| {
        let keys = members.iter().flat_map(|member| [PathBuf::from("--key"), key(member)]);
        saylau([PathBuf::from("certify"), election(), PathBuf::from("--out"), out.clone()].into_iter().chain(keys))
    };
    let refused = certify(&["aigul", "stranger"]);
    assert_eq!(refused.code, Some(2));
    assert!(!out.exists(), "nothing is written: {}", refused.stderr);
    let signed = certify(&["aigul", "bolat", "elena", "galina"]);
    assert_eq!(signed.code, Some(0), "{}", signed.stderr);
    assert_eq!(required(&out).code, Some(0));
}

#[test]
fn signatures_interoperate_with_openssh() {
    let (scratch, out) = certified();
    let record = out.join("record.json");
    signed_by(&out, &["aigul", "elena"]);
    for member in ["aigul", "elena"] {
        let signers = out.join("signatures/allowed_signers");
        let signature = out.join(format!("signatures/{member}.sig"));
        let (signers, signature) = (signers.to_str().unwrap(), signature.to_str().unwrap());
        let arguments = ["-Y", "verify", "-n", "saylau", "-I", member, "-f", signers, "-s", signature];
        let Some(run) = ssh_keygen(scratch.path(), None, &arguments, &record) else { return };
        assert_eq!(run.code, Some(0), "{}{}", run.stdout, run.stderr);
        let of_another = ["-Y", "verify", "-n", "saylau", "-I", "bolat", "-f", signers, "-s", signature];
        assert_ne!(ssh_keygen(scratch.path(), None, &of_another, &record).unwrap().code, Some(0));
    }
    for member in ["bolat", "galina"] {
        let made = ssh_keygen(scratch.path(), Some(member), &["-Y", "sign", "-n", "saylau"], &record).unwrap();
        let file = scratch.path().join(format!("{member}.sig"));
        fs::write(&file, &made.stdout).unwrap();
        let run = sign(&out, "--add", &file);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert_eq!(fs::read_to_string(out.join(format!("signatures/{member}.sig"))).unwrap(), made.stdout);
    }
    assert_eq!(required(&out).code, Some(0));
    // Ed25519 is deterministic, so both programs give the same bytes.
    let made = ssh_keygen(scratch.path(), Some("aigul"), &["-Y", "sign", "-n", "saylau"], &record).unwrap();
    assert_eq!(fs::read_to_string(out.join("signatures/aigul.sig")).unwrap(), made.stdout);
}

#[test]
fn openssh_signature_inside_result_is_moved() {
    let (_scratch, out) = certified();
    let (_other, elsewhere) = certified();
    signed_by(&elsewhere, &["aigul"]);
    let stray = out.join("record.json.sig");
    fs::copy(elsewhere.join("signatures/aigul.sig"), &stray).unwrap();
    assert_eq!(verify(&out).code, Some(1), "it is no file of a result");
    let run = sign(&out, "--add", &stray);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    assert!(!stray.exists());
    assert_eq!(verify(&out).code, Some(0));
}

#[test]
fn duplicate_and_foreign_signatures_are_reported() {
    let (scratch, out) = certified();
    signed_by(&out, &["aigul", "bolat", "galina"]);
    let signatures = out.join("signatures");
    // A member's second file, and a file from a member of another commission.
    fs::copy(signatures.join("aigul.sig"), signatures.join("zz.sig")).unwrap();
    let run = required(&out);
    assert_eq!(run.code, Some(1), "three members and a repetition are not four");
    assert!(run.stdout.contains_like("zz.sig: @signatures-repeated(name=Aigul Sarsenova)"), "{}", run.stdout);
    assert_eq!(verify(&out).code, Some(0), "a repetition says nothing false");
    if let Some(made) =
        ssh_keygen(scratch.path(), Some("stranger"), &["-Y", "sign", "-n", "saylau"], &out.join("record.json"))
    {
        fs::write(signatures.join("observer.sig"), made.stdout).unwrap();
        let run = required(&out);
        assert_eq!(run.code, Some(1));
        assert!(run.stdout.contains_like("observer.sig: @signatures-foreign(key=SHA256:[..])"), "{}", run.stdout);
        assert_eq!(verify(&out).code, Some(0), "a stranger's signature is no false one");
    }
}

#[test]
fn invalid_signature_fails_verification() {
    let (scratch, out) = certified();
    signed_by(&out, &["aigul", "bolat", "galina", "daniyar"]);
    let signatures = out.join("signatures");
    let true_one = fs::read_to_string(signatures.join("aigul.sig")).unwrap();
    // The signature of another record by a member: the same election with another edition of the law.
    let other = scratch.path().join("other");
    let other_run = saylau([
        Path::new("certify"),
        &election(),
        Path::new("--out"),
        &other,
        Path::new("--law"),
        Path::new("1998"),
        Path::new("--provisional"),
    ]);
    assert_eq!(other_run.code, Some(0), "{}", other_run.stderr);
    let run = sign(&other, "--key", &key("zhanar"));
    let warning = "@standing-what-if(name=1998)";
    assert!(run.code == Some(0) && run.stdout.contains_like(warning), "{}{}", run.stdout, run.stderr);
    let of_other = fs::read_to_string(other.join("signatures/zhanar.sig")).unwrap();
    let long = "A".repeat((1 << 20) + 1);
    let cases = [
        ("zhanar.sig", of_other.as_str(), "@found-wrong-signature()"),
        ("zhanar.sig", "", "@found-no-signature-header()"),
        ("zhanar.sig", &true_one[..200], "@found-truncated-signature()"),
        ("zhanar.sig", &true_one.replacen('A', "B", 1), "signature"),
        ("zhanar.sig", &long, "@found-non-signature()"),
        ("note", "a word", "@found-non-signature()"),
        ("note.txt", "a word", "@expected-companion-file(missing=note.txt.sig)"),
        ("note.txt.sig", &true_one, "@expected-companion-file(missing=note.txt)"),
        ("allowed_signers", "zhanar ssh-ed25519 AAAA\n", "@expected-record-signers()"),
        (".hidden.sig", &true_one, "@found-non-signature()"),
    ];
    for (name, content, reason) in cases {
        let path = signatures.join(name);
        let before = fs::read(&path).ok();
        fs::write(&path, content).unwrap();
        let run = verify(&out);
        assert_eq!(run.code, Some(1), "{name}: {}", run.stdout);
        assert!(
            run.stdout.contains(&format!("signatures/{name}: ")) && run.stdout.contains_like(reason),
            "{}",
            run.stdout
        );
        match before {
            Some(bytes) => fs::write(&path, bytes).unwrap(),
            None => fs::remove_file(&path).unwrap(),
        }
    }
    fs::create_dir(signatures.join("folder")).unwrap();
    assert_eq!(verify(&out).code, Some(1));
    fs::remove_dir(signatures.join("folder")).unwrap();
    assert_eq!(required(&out).code, Some(0));
}

#[test]
fn altered_record_invalidates_signatures() {
    let (_scratch, out) = certified();
    signed_by(&out, &["aigul"]);
    let record = fs::read_to_string(out.join("record.json")).unwrap();
    let changed = record.replacen("Party A", "Party Z", 1);
    assert_ne!(record, changed);
    fs::write(out.join("record.json"), changed).unwrap();
    let run = verify(&out);
    assert_eq!(run.code, Some(1));
    assert!(run.stdout.contains_like("signatures/aigul.sig: @signatures-wrong()"), "{}", run.stdout);
}

#[test]
fn dissent_is_signed_but_not_counted_as_signature() {
    let (scratch, out) = certified();
    let opinion = scratch.path().join("opinion.txt");
    fs::write(&opinion, "Станция 1 туралы шағым қаралған жоқ.\n").unwrap();
    let run = saylau([Path::new("sign"), &out, Path::new("--key"), &key("galina"), Path::new("--dissent"), &opinion]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    let run = verify(&out);
    assert_eq!(run.code, Some(0), "{}", run.stdout);
    assert!(
        run.stdout.contains_like("signatures/galina.txt: @signatures-dissent(name=Galina Orlova)"),
        "{}",
        run.stdout
    );
    assert!(run.stdout.contains_like("@signatures-claimed(signed=0, members=7)"), "{}", run.stdout);
    // Appending a byte invalidates the opinion's signature. Signing again restores it.
    let placed = out.join("signatures/galina.txt");
    let text = fs::read_to_string(&placed).unwrap();
    assert!(text.contains("Станция 1 туралы"));
    fs::write(&placed, format!("{text}!")).unwrap();
    assert_eq!(verify(&out).code, Some(1));
    let refused = sign(&out, "--key", &key("aigul"));
    assert_eq!(refused.code, Some(2), "nobody signs beside a false statement");
    assert!(refused.stderr.contains("galina.txt"), "{}", refused.stderr);
    let again = [Path::new("sign"), &out, Path::new("--key"), &key("galina"), Path::new("--dissent"), &opinion];
    assert_eq!(saylau(again).code, Some(0));
    assert_eq!(verify(&out).code, Some(0));
    // The opinion of another record.
    fs::write(&placed, text.replace(char::is_numeric, "0")).unwrap();
    let run = verify(&out);
    assert!(run.stdout.contains_like("@check-difference(expected=@expected-opinion-digest())"), "{}", run.stdout);
}

#[test]
fn unusable_key_is_rejected_with_hint() {
    let (scratch, out) = certified();
    let stranger = sign(&out, "--key", &key("stranger"));
    assert_eq!(stranger.code, Some(2));
    assert!(stranger.stderr.contains_like("@key-not-of-member()"), "{}", stranger.stderr);
    let broken = scratch.path().join("broken");
    fs::write(&broken, "-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----\n").unwrap();
    for file in [broken, election().join("election.toml"), scratch.path().join("nothing")] {
        let run = sign(&out, "--key", &file);
        assert_eq!(run.code, Some(2), "{}", file.display());
        assert!(run.stderr.starts_with("error: "), "{}", run.stderr);
    }
    let mut without_openssh = command();
    without_openssh.env("PATH", scratch.path()).arg("sign").arg(&out).arg("--key").arg(key("locked"));
    let locked = Run::from(without_openssh.output().unwrap());
    assert_eq!(locked.code, Some(2));
    assert!(locked.stderr.contains_like("@ssh-keygen-required()"), "{}", locked.stderr);
    assert!(locked.stderr.contains_like("@ssh-keygen-required()"), "{}", locked.stderr);
    assert!(!out.join("signatures").exists(), "nothing was written");
}

#[test]
fn sign_requires_valid_result_with_commission() {
    let (scratch, out) = certified();
    let results = out.join("results.csv");
    let rows = fs::read_to_string(&results).unwrap();
    fs::write(&results, rows.replacen("360", "361", 1)).unwrap();
    let run = sign(&out, "--key", &key("aigul"));
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.contains_like("@reason-not-verified()"), "{}", run.stderr);
    let plain = scratch.path().join("plain");
    let election = fixtures().join("history/majilis-2004-lists");
    assert_eq!(saylau([Path::new("certify"), &election, Path::new("--out"), &plain]).code, Some(0));
    let run = sign(&plain, "--key", &key("aigul"));
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.contains_like("@result-without-commission()"), "{}", run.stderr);
    let run = required(&plain);
    assert_eq!(run.code, Some(1), "nobody can have signed it");
    assert!(
        run.stdout.contains_like(
            "@check-difference(place=[..]commission, expected=@expected-given-commission(), found=nothing)"
        ),
        "{}",
        run.stdout
    );
}

#[test]
fn signed_result_is_not_replaced() {
    let (_scratch, out) = certified();
    signed_by(&out, &["aigul"]);
    let run = saylau([Path::new("certify"), &election(), Path::new("--out"), &out]);
    assert_eq!(run.code, Some(2));
    assert!(run.stderr.contains_like("@result-is-signed()"), "{}", run.stderr);
    assert_eq!(verify(&out).code, Some(0));
}

#[test]
fn mailed_signature_is_normalised() {
    let (scratch, out) = certified();
    signed_by(&out, &["aigul"]);
    let (kept, mailed) = (out.join("signatures/aigul.sig"), scratch.path().join("mailed.sig"));
    let signature = fs::read_to_string(&kept).unwrap();
    for line_end in ["\r\n", " "] {
        fs::write(&mailed, signature.replace('\n', line_end)).unwrap();
        assert_eq!(sign(&out, "--add", &mailed).code, Some(0));
        assert_eq!(fs::read_to_string(&kept).unwrap(), signature);
    }
}

#[test]
fn openssl_key_can_sign() {
    for format in ["PEM", "PKCS8"] {
        let scratch = tempfile::tempdir().unwrap();
        let [key, members, ballots, out] = ["a", "m.csv", "b.csv", "out"].map(|name| scratch.path().join(name));
        fs::write(&members, "name,role,key\nA. Abenova,chairperson,a.pub\n").unwrap();
        fs::write(&ballots, "ballot,station,choice\n1,A,Ash\n2,A,Elm\n3,A,Ash\n").unwrap();
        let make = ["-q", "-t", "ecdsa", "-m", format, "-N", "", "-f", key.to_str().unwrap()];
        if ssh_keygen(scratch.path(), None, &make, &members).is_none() {
            return;
        }
        let output = ["certify", "--kind=president", "--date=2005-12-04", "--commission"].map(Path::new);
        let run =
            saylau([&output[..], &[&members, &ballots, Path::new("--out"), &out, Path::new("--key"), &key]].concat());
        assert!(run.stdout.contains("signed by 1 of 1"), "{format}: {}{}", run.stdout, run.stderr);
    }
}
