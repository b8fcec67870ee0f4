//! What stands beside the choice of a ballot changes no count, and several choices on one are not lost.

use crate::tally::{count, told};

/// Who is chosen on each of ten ballots: 5, 3 and 2 votes.
const CHOSEN: [usize; 10] = [0, 1, 2, 0, 0, 1, 0, 2, 1, 0];
const NAMES: [&str; 3] = ["Ash", "Beech", "Cole"];
const ALL: &str = "Ash 20, Beech 12, Cole 8";

/// The contests of forty ballots, each written by its number and its choice.
fn counted(header: &str, row: impl Fn(usize, usize) -> String) -> Result<Vec<String>, String> {
    let rows: Vec<String> = (1..=40).map(|at| row(at, CHOSEN[at % 10])).collect();
    let tally =
        count(&[("ballots.csv", &format!("{header}\n{}\n", rows.join("\n")))]).map_err(|why| why.to_string())?;
    Ok(told(&tally).iter().map(|contest| contest.rsplit(": ").next().unwrap().to_owned()).collect())
}

fn marks(chosen: usize, [mark, none]: [&str; 2]) -> String {
    [0, 1, 2].map(|option| if option == chosen { mark } else { none }).join(",")
}

#[test]
fn a_postal_ballot_is_one_vote_like_any_other() {
    let postal = |at: usize| usize::from(at.is_multiple_of(3));
    let named = counted("Ballot,Postal,Candidate", |at, chosen| format!("{at},{},{}", postal(at), NAMES[chosen]));
    assert_eq!(named.unwrap(), [ALL]);
    let row = |at, chosen| format!("Hall,{at},{},{}", marks(chosen, ["1", "0"]), postal(at));
    assert_eq!(counted("Station,Ballot,Ash,Beech,Cole,Postal", row).unwrap(), [ALL]);
}

#[test]
fn what_every_ballot_has_is_no_candidate() {
    for (header, cell) in [("Valid", "yes"), ("Batch", "1"), ("Sheet", "1")] {
        let row = |at, chosen| format!("{at},{},{cell}", marks(chosen, ["1", "0"]));
        assert_eq!(counted(&format!("Ballot,Ash,Beech,Cole,{header}"), row).unwrap(), [ALL], "{header}");
    }
}

#[test]
fn a_surname_may_be_a_word_about_ballots() {
    for (name, mark) in [("Box", ["+", ""]), ("Hand", ["1", "0"]), ("Page", ["✓", ""]), ("Ward", ["1", "0"])] {
        let row = |at, chosen| format!("{at},Hall,{}", marks(chosen, mark));
        let counted = counted(&format!("Ballot,Station,{name},Beech,Cole"), row).unwrap().concat();
        assert!(counted.contains(&format!("{name} 20")) && counted.contains("Beech 12"), "{counted}");
    }
}

#[test]
fn ranks_are_not_added_up_beside_another_column() {
    let row = |at: usize, chosen: usize| format!("Hall,{at},{},{}", ["1,2,3", "3,1,2", "2,3,1"][chosen], at % 2);
    assert_eq!(counted("Station,Ballot,Ash,Beech,Cole,Postal", row).unwrap(), [ALL]);
}

#[test]
fn many_ballots_with_several_marks_are_asked_about() {
    let asked = counted("Ballot,Ash,Beech,Cole", |at, chosen| format!("{at},{}", ["x,x,", ",x,", "x,,x"][chosen]));
    assert!(asked.unwrap_err().contains("28 of 40 ballots have more than one mark"));
}

#[test]
fn each_of_several_names_in_a_cell_has_a_vote() {
    for header in ["Station,Choice", "Bureau,Choix", "Участок,Выбор"] {
        let row = |at, chosen: usize| format!("Hall {},{}", at / 20, ["Ash; Beech", "Beech", "Ash; Cole"][chosen]);
        let counted = counted(header, row).unwrap().concat();
        assert!(["Ash 28", "Beech 32", "Cole 8"].iter().all(|votes| counted.contains(votes)), "{counted}");
    }
}

#[test]
fn stations_and_notes_are_no_contests() {
    let row = |at, chosen: usize| format!("Мектеп {},{}", at / 20, ["Иә", "Жоқ", "Иә"][chosen]);
    assert_eq!(counted("Учаске,Бюджетті қолдайсыз ба?", row).unwrap(), ["Жоқ 12, Иә 28"]);
    let row = |at: usize, chosen: usize| {
        format!("{at},Hall,{},{},{}", NAMES[chosen], NAMES[(chosen + 1) % 3], ["torn", ""][at % 2])
    };
    assert_eq!(counted("Ballot,Station,Rank 1,Rank 2,Notes", row).unwrap(), [ALL]);
}

#[test]
fn the_column_of_the_offices_is_no_contest() {
    let row = |at: usize, chosen: usize| match at % 2 {
        0 => format!("Vorsitz,{}", NAMES[chosen]),
        _ => format!("Kasse,{}", ["Dale", "Elm", "Elm"][chosen]),
    };
    assert!(counted("Amt,Stimme", row).unwrap_err().contains("--reading 1"));
}

#[test]
fn a_referendum_may_have_a_column_for_each_answer() {
    let row = |at, chosen: usize| format!("Hall,{at},{}", ["x,", ",x", "x,"][chosen]);
    assert_eq!(counted("Station,Ballot,Yes,No", row).unwrap(), ["Yes 28, No 12"]);
}

#[test]
fn a_ballot_that_comes_again_counts_once_beside_one_with_two_names() {
    let row = |at: usize, chosen: usize| match at {
        9 => format!("9,Hall,Ash|Cole\n9,Hall,Ash\n41,Hall,{}", NAMES[chosen]),
        _ => format!("{at},Hall,{}", NAMES[chosen]),
    };
    assert_eq!(counted("Ballot,Station,Choice", row).unwrap(), [ALL]);
}

#[test]
fn a_number_that_comes_again_is_told_where_every_name_counts() {
    let rows = (1..=40).map(|at: usize| format!("{},{}", at.min(39), ["Ash|Beech", "Beech", "Ash"][at % 3]));
    let tally =
        count(&[("ballots.csv", &format!("Ballot,Choice\n{}\n", rows.collect::<Vec<_>>().join("\n")))]).unwrap();
    assert!(tally.draft.toml.contains("1 ballot has the number of an earlier one"), "{}", tally.draft.toml);
}
