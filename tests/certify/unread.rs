//! Tests that an election folder is counted according to its `election.toml`, and that unread files with votes are
//! detected.

use saylau::{Election, Input};

use super::Desk;

const PRESIDENT: &str = "--kind president --date 2005-12-04";

fn certified() -> Desk {
    let desk = Desk::new();
    desk.save("north.csv", "station,Ash,Elm\n1,310,200\n").save("south.csv", "station,Ash,Elm\n2,240,220\n");
    desk.said(&format!("certify north.csv south.csv {PRESIDENT} --out o"));
    desk
}

#[test]
fn unread_votes_stop_the_count() {
    for (name, table) in [
        ("late.csv", "station,Ash,Elm\n3,10,400\n"),
        ("more/late.tsv", "Candidate\tVotes\nELM\t400\n"),
        ("late.txt", "choice\r\nElm\r\nElm\r\nAsh\r\n"),
    ] {
        let desk = certified();
        desk.save(&format!("o-election/{name}"), table).save("members.csv", "name,role\nAnn,chair\n");
        for options in ["", "--provisional", "--commission members.csv"] {
            desk.stops(&format!("o-election {options}"), 2, &format!("does not count: {name}"));
        }
        assert_eq!(desk.run("tally o-election", &[]).code, Some(2));
        let error = Election::stored(Input::path(desk.path().join("o-election"))).certify().unwrap_err();
        assert!(error.to_string().contains(name), "{error}");
        // The earlier result was made without the file.
        desk.said("verify o --inputs o-election");
    }
}

#[test]
fn unread_votes_can_be_counted_or_ignored() {
    let desk = certified();
    let toml = desk.save("o-election/late.csv", "station,Ash,Elm\n3,10,400\n").read("o-election/election.toml");
    desk.save("o-election/election.toml", format!("ignore = [\"late.csv\"]\n{toml}"));
    assert!(desk.said("certify o-election --out ignored").contains("Ash is elected"));
    desk.save("o-election/election.toml", toml.replace("\"south.csv\"", "\"south.csv\", \"late.csv\""));
    assert!(desk.said("certify o-election --out counted").contains("Elm is elected"));
}

#[test]
fn other_files_do_not_stop_the_count() {
    let desk = certified();
    for (name, text) in [
        ("members.csv", "name,role\nAnn,chair\n"),
        ("candidates.csv", "name,party\nAsh,River\nElm,Hill\n"),
        ("voters.csv", "station,voters\n1,900\n"),
        ("template.csv", "station,Ash,Elm\n"),
        ("recount.csv", "date,author,reason,station,figure,old,new\n2005-12-06,Chair,Recount,1,Ash,310,311\n"),
        ("README.md", "| Ash | 550 |\n"),
    ] {
        desk.save(&format!("o-election/{name}"), text);
    }
    desk.said("certify o-election --out o-election/result");
    desk.said("export o-election/result --out o-election/export");
    desk.said("certify o-election --out again");
}

#[test]
fn unread_result_of_a_part_stops_the_count() {
    let desk = Desk::new();
    desk.sign_part("A", "station,Ash,Elm\n1,310,200\n", PRESIDENT);
    desk.said("certify A --lower-commissions lower --out o");
    desk.sign_part("B", "station,Ash,Elm\n2,10,400\n", PRESIDENT);
    std::fs::rename(desk.path().join("B"), desk.path().join("o-election/below/B")).unwrap();
    desk.stops("o-election", 2, "below/B/record.json");
}

#[test]
fn tally_follows_election_toml() {
    let desk = Desk::new();
    desk.save("b.csv", super::numbered("ballot,choice", &[("Ash", 3), ("Elm", 2), ("Birch", 2)]));
    desk.said("init b.csv --rule plurality --seats 1 --date 2024-06-09 --same Birch=Elm --out e");
    assert!(desk.said("tally e").contains("Elm is elected"));
    assert!(desk.said("tally e --format csv").contains(",Elm,4\n"));
    let run = desk.run("tally e --rule majority", &[]);
    assert!(run.code == Some(2) && run.stderr.contains("is an election folder"), "{}", run.stderr);
}
