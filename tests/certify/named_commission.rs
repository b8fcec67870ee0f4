//! `verify` succeeds only if everything that the user named was checked and agrees.

use saylau_testing::Like;
use serde_json::Value;

use super::Workdir;
use super::commission::setup;

const ELECTION: &str = "votes.csv --kind president --date 2005-12-04";
const THREE: &str = "A,chair,aigul.pub\nB,member,bolat.pub\nD,member,dana.pub\n";

fn with_three_members() -> Workdir {
    let dir = setup();
    dir.save("votes.csv", "station,invalid,Ash,Elm\n1,4,300,280\n2,7,250,260\n").save("real.csv", THREE);
    dir
}

/// Asserts that the exit code, the text and the JSON of `verify` all report a failure, and returns the text.
#[track_caller]
fn assert_fails(dir: &Workdir, line: &str) -> String {
    let [text, json] = [&[][..], &["--json"]].map(|more| dir.run(&format!("verify {line}"), more));
    assert_eq!((text.code, json.code), (Some(1), Some(1)), "{line}\n{}{}", text.stdout, text.stderr);
    assert_eq!(serde_json::from_str::<Value>(&json.stdout).unwrap()["passed"], false, "{line}");
    assert!(text.stdout.lines().next().unwrap().contains("NOT"), "{line}\n{}", text.stdout);
    text.stdout
}

#[test]
fn result_must_be_signed_by_named_commission() {
    let dir = with_three_members();
    dir.save("other.csv", "A,chair,aigul.pub\n").save("fewer-keys.csv", THREE.replace("dana.pub", ""));
    for (out, options) in [
        ("signed", "--commission real.csv --key aigul --key bolat"),
        ("other", "--commission other.csv --key aigul"),
        ("fewer-keys", "--commission fewer-keys.csv --key aigul --key bolat"),
        ("unsigned", "--commission real.csv"),
        ("bare", ""),
    ] {
        dir.stdout(&format!("certify {ELECTION} {options} --out {out}"));
    }
    let shown = dir.stdout("verify --commission signed-election/election.toml");
    for commission in ["real.csv", "signed-election/election.toml", shown.split_whitespace().last().unwrap()] {
        dir.stdout(&format!("verify signed --commission {commission} --members 3"));
        assert_fails(&dir, &format!("signed --commission {commission} --members 4"));
        for result in ["other", "fewer-keys", "unsigned", "bare"] {
            assert_fails(&dir, &format!("{result} --commission {commission}"));
        }
    }
    assert!(assert_fails(&dir, "signed --commission fewer-keys.csv").contains("commission.members[2].key"));
}

#[test]
fn vote_fails_with_commission_or_unreadable_inputs() {
    let dir = with_three_members();
    dir.stdout("example vote --out motion");
    dir.stdout("vote motion --out out");
    dir.stdout("verify out --inputs motion");
    assert_fails(&dir, "out --commission real.csv");
    assert_fails(&dir, "out --inputs president");
}

#[test]
fn uncountable_inputs_fail_verification() {
    let dir = with_three_members();
    dir.stdout(&format!("certify {ELECTION} --out out"));
    assert!(assert_fails(&dir, "out --inputs missing").contains_like("@found-uncountable-files()"));
}

#[test]
fn proof_rejects_member_count_option() {
    let dir = with_three_members();
    dir.stdout(&format!("certify {ELECTION} --out out"));
    dir.stdout("prove out 1");
    dir.stdout("verify proof.json --record out");
    assert_eq!(dir.run("verify proof.json --record out --members 3", &[]).code, Some(2));
}

/// Returns whether the report, the protocol, the export, `diff` and `verify` each call the result in `out` certified.
fn is_called_certified(dir: &Workdir) -> [bool; 5] {
    dir.stdout("protocol out --lang en --out protocol.html");
    dir.stdout("export out --out export");
    let export: Value = serde_json::from_str(&dir.read("export/election-results.json")).unwrap();
    [
        dir.read("out/report.html").contains_like("@state-certified()"),
        dir.read("protocol.html").contains_like("@state-certified()"),
        export["Status"] == "certified",
        dir.stdout("diff out out").contains_like("@state-certified()"),
        dir.run("verify out --inputs election --commission real.csv --require-certified", &[]).code == Some(0),
    ]
}

#[test]
fn certified_requires_enough_signatures() {
    let dir = with_three_members();
    dir.stdout(&format!("init {ELECTION} --commission real.csv --out election"));
    let toml = dir.read("election/election.toml").replace("[commission]\n", "[commission]\nmust_sign = 3\n");
    dir.save("election/election.toml", toml);
    let printed = dir.stdout("certify election --key aigul --key bolat --out out");
    assert!(!printed.contains("certified: signed by"), "{printed}");
    assert_eq!(is_called_certified(&dir), [false; 5]);
    dir.stdout("sign out --key dana");
    assert_eq!(is_called_certified(&dir), [true; 5]);
}

#[test]
fn signed_provisional_result_is_not_certified() {
    let dir = with_three_members();
    dir.stdout(&format!("init {ELECTION} --commission real.csv --out election"));
    dir.stdout("certify election --provisional --out out");
    for member in ["aigul", "bolat", "dana"] {
        dir.stdout(&format!("sign out --key {member}"));
    }
    assert_eq!(is_called_certified(&dir), [false; 5]);
}
