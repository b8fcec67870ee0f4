//! `verify` succeeds only if everything that the user named was checked and agrees.

use serde_json::Value;

use super::Desk;
use super::commission::desk;

const ELECTION: &str = "votes.csv --kind president --date 2005-12-04";
const THREE: &str = "A,chair,aigul.pub\nB,member,bolat.pub\nD,member,dana.pub\n";

fn with_three_members() -> Desk {
    let desk = desk();
    desk.save("votes.csv", "station,invalid,Ash,Elm\n1,4,300,280\n2,7,250,260\n").save("real.csv", THREE);
    desk
}

/// Asserts that the exit code, the text and the JSON of `verify` all report a failure, and returns the text.
#[track_caller]
fn assert_fails(desk: &Desk, line: &str) -> String {
    let [text, json] = [&[][..], &["--json"]].map(|more| desk.run(&format!("verify {line}"), more));
    assert_eq!((text.code, json.code), (Some(1), Some(1)), "{line}\n{}{}", text.stdout, text.stderr);
    assert_eq!(serde_json::from_str::<Value>(&json.stdout).unwrap()["passed"], false, "{line}");
    assert!(text.stdout.lines().next().unwrap().contains("NOT"), "{line}\n{}", text.stdout);
    text.stdout
}

#[test]
fn result_must_be_signed_by_named_commission() {
    let desk = with_three_members();
    desk.save("other.csv", "A,chair,aigul.pub\n").save("fewer-keys.csv", THREE.replace("dana.pub", ""));
    for (out, options) in [
        ("signed", "--commission real.csv --key aigul --key bolat"),
        ("other", "--commission other.csv --key aigul"),
        ("fewer-keys", "--commission fewer-keys.csv --key aigul --key bolat"),
        ("unsigned", "--commission real.csv"),
        ("bare", ""),
    ] {
        desk.said(&format!("certify {ELECTION} {options} --out {out}"));
    }
    let shown = desk.said("verify --commission signed-election/election.toml");
    for commission in ["real.csv", "signed-election/election.toml", shown.split_whitespace().last().unwrap()] {
        desk.said(&format!("verify signed --commission {commission} --members 3"));
        assert_fails(&desk, &format!("signed --commission {commission} --members 4"));
        for result in ["other", "fewer-keys", "unsigned", "bare"] {
            assert_fails(&desk, &format!("{result} --commission {commission}"));
        }
    }
    assert!(assert_fails(&desk, "signed --commission fewer-keys.csv").contains("commission.members[2].key"));
}

#[test]
fn vote_fails_with_commission_or_unreadable_inputs() {
    let desk = with_three_members();
    desk.said("example vote --out motion");
    desk.said("vote motion --out out");
    desk.said("verify out --inputs motion");
    assert_fails(&desk, "out --commission real.csv");
    assert_fails(&desk, "out --inputs president");
}

#[test]
fn uncountable_inputs_fail_verification() {
    let desk = with_three_members();
    desk.said(&format!("certify {ELECTION} --out out"));
    assert!(assert_fails(&desk, "out --inputs missing").contains("files that cannot be counted"));
}

#[test]
fn proof_rejects_member_count_option() {
    let desk = with_three_members();
    desk.said(&format!("certify {ELECTION} --out out"));
    desk.said("prove out 1");
    desk.said("verify proof.json --record out");
    assert_eq!(desk.run("verify proof.json --record out --members 3", &[]).code, Some(2));
}

/// Returns whether the report, the protocol, the export, `diff` and `verify` each call the result in `out` certified.
fn is_called_certified(desk: &Desk) -> [bool; 5] {
    desk.said("protocol out --lang en --out protocol.html");
    desk.said("export out --out export");
    let export: Value = serde_json::from_str(&desk.read("export/election-results.json")).unwrap();
    [
        desk.read("out/report.html").contains("Certified: signed by"),
        desk.read("protocol.html").contains("Certified: signed by"),
        export["Status"] == "certified",
        desk.said("diff out out").contains("Certified: signed by"),
        desk.run("verify out --inputs election --commission real.csv --require-certified", &[]).code == Some(0),
    ]
}

#[test]
fn certified_requires_enough_signatures() {
    let desk = with_three_members();
    desk.said(&format!("init {ELECTION} --commission real.csv --out election"));
    let toml = desk.read("election/election.toml").replace("[commission]\n", "[commission]\nmust_sign = 3\n");
    desk.save("election/election.toml", toml);
    let printed = desk.said("certify election --key aigul --key bolat --out out");
    assert!(!printed.contains("certified: signed by"), "{printed}");
    assert_eq!(is_called_certified(&desk), [false; 5]);
    desk.said("sign out --key dana");
    assert_eq!(is_called_certified(&desk), [true; 5]);
}

#[test]
fn signed_provisional_result_is_not_certified() {
    let desk = with_three_members();
    desk.said(&format!("init {ELECTION} --commission real.csv --out election"));
    desk.said("certify election --provisional --out out");
    for member in ["aigul", "bolat", "dana"] {
        desk.said(&format!("sign out --key {member}"));
    }
    assert_eq!(is_called_certified(&desk), [false; 5]);
}
