//! Tests that an election folder is counted according to its `election.toml`, and that unread files with votes are
//! detected.

use saylau::{Election, Input};
use saylau_testing::Like;

use super::Workdir;

const PRESIDENT: &str = "--kind president --date 2005-12-04";

fn certified() -> Workdir {
    let dir = Workdir::new();
    dir.save("north.csv", "station,Ash,Elm\n1,310,200\n").save("south.csv", "station,Ash,Elm\n2,240,220\n");
    dir.stdout(&format!("certify north.csv south.csv {PRESIDENT} --out o"));
    dir
}

#[test]
fn unread_votes_stop_the_count() {
    for (name, table) in [
        ("late.csv", "station,Ash,Elm\n3,10,400\n"),
        ("more/late.tsv", "Candidate\tVotes\nELM\t400\n"),
        ("late.txt", "choice\r\nElm\r\nElm\r\nAsh\r\n"),
    ] {
        let dir = certified();
        dir.save(&format!("o-election/{name}"), table).save("members.csv", "name,role\nAnn,chair\n");
        for options in ["", "--provisional", "--commission members.csv"] {
            dir.assert_stops(&format!("o-election {options}"), 2, &format!("@uncounted-files(names={name})"));
        }
        assert_eq!(dir.run("tally o-election", &[]).code, Some(2));
        let error = Election::stored(Input::path(dir.path().join("o-election"))).certify().unwrap_err();
        assert!(error.to_string().contains(name), "{error}");
        // The earlier result was made without the file.
        dir.stdout("verify o --inputs o-election");
    }
}

#[test]
fn unread_votes_can_be_counted_or_ignored() {
    let dir = certified();
    let toml = dir.save("o-election/late.csv", "station,Ash,Elm\n3,10,400\n").read("o-election/election.toml");
    dir.save("o-election/election.toml", format!("ignore = [\"late.csv\"]\n{toml}"));
    assert!(dir.stdout("certify o-election --out ignored").contains_like("@headline-president(option=Ash)"));
    dir.save("o-election/election.toml", toml.replace("\"south.csv\"", "\"south.csv\", \"late.csv\""));
    assert!(dir.stdout("certify o-election --out counted").contains_like("@headline-president(option=Elm)"));
}

#[test]
fn other_files_do_not_stop_the_count() {
    let dir = certified();
    for (name, text) in [
        ("members.csv", "name,role\nAnn,chair\n"),
        ("candidates.csv", "name,party\nAsh,River\nElm,Hill\n"),
        ("voters.csv", "station,voters\n1,900\n"),
        ("template.csv", "station,Ash,Elm\n"),
        ("recount.csv", "date,author,reason,station,figure,old,new\n2005-12-06,Chair,Recount,1,Ash,310,311\n"),
        ("README.md", "| Ash | 550 |\n"),
    ] {
        dir.save(&format!("o-election/{name}"), text);
    }
    dir.stdout("certify o-election --out o-election/result");
    dir.stdout("export o-election/result --out o-election/export");
    dir.stdout("certify o-election --out again");
}

#[test]
fn unread_result_of_a_part_stops_the_count() {
    let dir = Workdir::new();
    dir.sign_part("A", "station,Ash,Elm\n1,310,200\n", PRESIDENT);
    dir.stdout("certify A --lower-commissions lower --out o");
    dir.sign_part("B", "station,Ash,Elm\n2,10,400\n", PRESIDENT);
    std::fs::rename(dir.path().join("B"), dir.path().join("o-election/below/B")).unwrap();
    dir.assert_stops("o-election", 2, "below/B/record.json");
}

#[test]
fn tally_follows_election_toml() {
    let dir = Workdir::new();
    dir.save("b.csv", super::numbered("ballot,choice", &[("Ash", 3), ("Elm", 2), ("Birch", 2)]));
    dir.stdout("init b.csv --rule plurality --seats 1 --date 2024-06-09 --same Birch=Elm --out e");
    assert!(dir.stdout("tally e").contains_like("@headline-elected(option=Elm)"));
    assert!(dir.stdout("tally e --format csv").contains(",Elm,4\n"));
    let run = dir.run("tally e --rule majority", &[]);
    assert!(run.code == Some(2) && run.stderr.contains_like("@folder-with-options()"), "{}", run.stderr);
}
