//! Ties in Majilis constituencies since 2023 (Law on Elections, Art. 95(3)).

use super::{Desk, outcome};

const FIRST: &str = "a.csv --kind majilis-constituency --date 2023-03-19";
const VOTES: [(&str, u64); 4] = [("Ash", 40), ("Elm", 40), ("Fir", 40), ("Oak", 9)];

fn three_tied() -> Desk {
    let desk = Desk::new();
    desk.save("a.csv", "constituency,candidate,votes\n1,Ash,40\n1,Elm,40\n1,Fir,40\n1,Oak,9\n");
    desk
}

#[test]
fn all_tied_leaders_go_to_runoff() {
    let desk = three_tied();
    assert_eq!(desk.certify(FIRST, &[]), [outcome(&VOTES, "runoff", &["Ash", "Elm", "Fir"])].into());
    for (language, article) in [("en", "Art. 95(3)"), ("ru", "ст. 95, п. 3"), ("kk", "95-бап 3-тармақ")] {
        desk.said(&format!("protocol out --lang {language}"));
        let protocol = desk.read("out-protocol.html").replace('\u{a0}', " ");
        assert!(protocol.contains(article), "{protocol}");
    }

    desk.save("b.csv", "constituency,candidate,votes\n1,Ash,41\n1,Elm,41\n1,Fir,42\n");
    let outcomes = desk.certify("out-election --second-round b.csv --second-date 2023-04-19", &[]);
    assert!(outcomes.contains(&outcome(&[("Ash", 41), ("Elm", 41), ("Fir", 42)], "elected", &["Fir"])), "{outcomes:?}");
    desk.said("verify out --inputs out-election");
}

#[test]
fn last_remaining_leader_is_elected_without_vote() {
    let desk = three_tied();
    desk.certify(FIRST, &[]);
    let printed = desk.said("certify out-election --withdrawn Ash --withdrawn Fir --out out");
    assert!(printed.contains("Elm is elected") && !printed.contains("--second-round"), "{printed}");
    desk.said("verify out --inputs out-election");
    desk.said("export out --out export");
    assert!(desk.read("export/election-results.json").contains("\"winner\""));
}

#[test]
fn runoff_can_follow_where_another_constituency_needs_none() {
    let desk = Desk::new();
    desk.save("a.csv", "constituency,candidate,votes\n1,Ash,40\n1,Elm,40\n1,Oak,9\n2,Fir,30\n2,Yew,30\n2,Ivy,8\n");
    desk.certify(&format!("{FIRST} --withdrawn Ash"), &[]);
    desk.save("b.csv", "constituency,candidate,votes\n2,Fir,31\n2,Yew,35\n");
    let printed = desk.said("certify out-election --second-round b.csv --second-date 2023-04-09 --out out");
    for part in ["Elm is elected", "Yew is elected"] {
        assert!(printed.contains(part), "{printed}");
    }
}

#[test]
fn lot_cannot_replace_runoff() {
    let refusal = three_tied().refused(&format!("{FIRST} --lot Ash"), 2);
    assert!(refusal.contains("it answers no tie"), "{refusal}");
}

#[test]
fn runoff_after_one_month_warns() {
    for (day, warns) in [("2023-04-19", false), ("2023-04-20", true)] {
        let desk = three_tied();
        desk.save("b.csv", "constituency,candidate,votes\n1,Ash,41\n1,Elm,41\n1,Fir,42\n");
        let printed = desk.printed(&format!("certify {FIRST} --second-round b.csv --second-date {day} --out out"));
        assert_eq!(printed.contains("its term ended on 2023-04-19"), warns, "{printed}");
    }
}
