//! Ties in Majilis constituencies since 2023 (Law on Elections, Art. 95(3)).

use saylau_testing::Like;

use super::{Workdir, outcome};

const FIRST: &str = "a.csv --kind majilis-constituency --date 2023-03-19";
const VOTES: [(&str, u64); 4] = [("Ash", 40), ("Elm", 40), ("Fir", 40), ("Oak", 9)];

fn three_tied() -> Workdir {
    let dir = Workdir::new();
    dir.save("a.csv", "constituency,candidate,votes\n1,Ash,40\n1,Elm,40\n1,Fir,40\n1,Oak,9\n");
    dir
}

#[test]
fn all_tied_leaders_go_to_runoff() {
    let dir = three_tied();
    assert_eq!(dir.certify(FIRST, &[]), [outcome(&VOTES, "runoff", &["Ash", "Elm", "Fir"])].into());
    for (language, article) in [("en", "Art. 95(3)"), ("ru", "ст. 95, п. 3"), ("kk", "95-бап 3-тармақ")] {
        dir.stdout(&format!("protocol out --lang {language}"));
        let protocol = dir.read("out-protocol.html").replace('\u{a0}', " ");
        assert!(protocol.contains(article), "{protocol}");
    }

    dir.save("b.csv", "constituency,candidate,votes\n1,Ash,41\n1,Elm,41\n1,Fir,42\n");
    let outcomes = dir.certify("out-election --second-round b.csv --second-date 2023-04-19", &[]);
    assert!(outcomes.contains(&outcome(&[("Ash", 41), ("Elm", 41), ("Fir", 42)], "elected", &["Fir"])), "{outcomes:?}");
    dir.stdout("verify out --inputs out-election");
}

#[test]
fn last_remaining_leader_is_elected_without_vote() {
    let dir = three_tied();
    dir.certify(FIRST, &[]);
    let printed = dir.stdout("certify out-election --withdrawn Ash --withdrawn Fir --out out");
    assert!(printed.contains_like("@headline-elected(option=Elm)") && !printed.contains("--second-round"), "{printed}");
    dir.stdout("verify out --inputs out-election");
    dir.stdout("export out --out export");
    assert!(dir.read("export/election-results.json").contains("\"winner\""));
}

#[test]
fn runoff_can_follow_where_another_constituency_needs_none() {
    let dir = Workdir::new();
    dir.save("a.csv", "constituency,candidate,votes\n1,Ash,40\n1,Elm,40\n1,Oak,9\n2,Fir,30\n2,Yew,30\n2,Ivy,8\n");
    dir.certify(&format!("{FIRST} --withdrawn Ash"), &[]);
    dir.save("b.csv", "constituency,candidate,votes\n2,Fir,31\n2,Yew,35\n");
    let printed = dir.stdout("certify out-election --second-round b.csv --second-date 2023-04-09 --out out");
    for part in ["@headline-elected(option=Elm)", "@text-elected(option=Yew)"] {
        assert!(printed.contains_like(part), "{printed}");
    }
}

#[test]
fn lot_cannot_replace_runoff() {
    let refusal = three_tied().certify_error(&format!("{FIRST} --lot Ash"), 2);
    assert!(refusal.contains_like("@decision-unused()"), "{refusal}");
}

#[test]
fn runoff_after_one_month_warns() {
    for (day, warns) in [("2023-04-19", false), ("2023-04-20", true)] {
        let dir = three_tied();
        dir.save("b.csv", "constituency,candidate,votes\n1,Ash,41\n1,Elm,41\n1,Fir,42\n");
        let printed = dir.output(&format!("certify {FIRST} --second-round b.csv --second-date {day} --out out"));
        assert_eq!(printed.contains_like("@runoff-late(last=2023-04-19)"), warns, "{printed}");
    }
}
