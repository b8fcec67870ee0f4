//! Titles, footnotes and remarks that overrule the votes, in every shape of file.

use super::names::ballots;
use super::{Election, MAJORITY, PRESIDENT};

const LONG: &str = "Candidate,Votes\nAsh,67\nElm,42\nOak,21\n";
const WIDE: &str = "station,Ash,Elm,Oak\n101,50,81,7\n102,194,28,9\n103,20,73,4\n";

/// The note above and below totals and ballots.
fn around(note: &str) -> impl Iterator<Item = Election> {
    let tables = [LONG.to_owned(), WIDE.to_owned(), ballots("Choice", &[("Ash", 15), ("Elm", 10)])];
    let sheets = tables.map(|table| [format!("{note}\n{table}"), format!("{table}\n{note}\n")]);
    sheets.into_iter().flatten().map(|sheet| Election::of(&MAJORITY, &sheet))
}

/// The note in a column of its own, in the row with this `label`.
fn beside(table: &str, label: &str, note: &str) -> Election {
    let (header, rows) = table.split_once('\n').unwrap();
    let rows = rows.lines().map(|row| [row, ",", if row.starts_with(label) { note } else { "" }, "\n"].concat());
    Election::of(&MAJORITY, &format!("{header},Notes\n{}", rows.collect::<String>()))
}

#[test]
fn a_withdrawal_gets_a_warning_wherever_it_stands() {
    let columns = ["died", "снял кандидатуру", "кандидатурасын алып тастады"].map(|note| beside(LONG, "Ash", note));
    let names = [LONG.replace("Ash", "Ash (withdrew)"), WIDE.replace("Ash", "Ash*") + "\n* Withdrew on 28 April\n"];
    let names = names.map(|table| Election::of(&MAJORITY, &table));
    for election in around("Ash withdrew before the count").chain(columns).chain(names) {
        election.finds(&[], "no longer stands");
    }
}

#[test]
fn a_footnote_may_annul_correct_or_add_votes() {
    for note in ["Итоги на участке 102 аннулированы", "Correction: Elm has 92 votes", "Postal votes are not included"]
    {
        for election in around(note) {
            election.finds(&[], "is not applied");
        }
    }
    beside(WIDE, "101", "recount: 54").finds(&[], "is not applied");
}

#[test]
fn an_unknown_note_gets_a_warning_if_its_votes_decide() {
    let election = beside(WIDE, "102", "box tampered with");
    election.finds(&[], "--column none=5");
    assert_eq!(election.votes(&["--column", "none=5"]), "Ash 264, Elm 182, Oak 20");
    assert_eq!(beside(WIDE, "101", "opened late").votes(&[]), "Ash 264, Elm 182, Oak 20");
    for note in ["Ash is no member of the club", "The box of station 102 was forced open"] {
        Election::of(&MAJORITY, &format!("{WIDE}\n{note}\n")).finds(&[], "is not applied");
    }
}

#[test]
fn routine_notes_get_no_warning() {
    for note in [
        "Ash is declared duly elected",
        "Abstentions are not counted",
        "Fir withdrew in favour of Ash",
        "No votes were annulled",
        "Жалоб и заявлений не поступило",
    ] {
        assert_eq!(Election::of(&MAJORITY, &format!("{WIDE}\n{note}\n")).votes(&[]), "Ash 264, Elm 182, Oak 20");
    }
    assert_eq!(beside(LONG, "Ash", "elected").votes(&[]), "Ash 67, Elm 42, Oak 21");
}

#[test]
fn a_note_about_ballots_gets_a_warning_even_if_it_decides_nothing() {
    let below = ballots("Choice", &[("Ash", 15), ("Elm", 10)]) + "Ballots 3 and 7 were rejected,\n";
    Election::of(&MAJORITY, &below).finds(&[], "look like headings, remarks");
    let noted = ballots("Choice,Notes", &[("Ash,", 20), ("Elm,", 9), ("Elm,без печати", 2)]);
    Election::of(&MAJORITY, &noted).finds(&[], "is not applied");
}

#[test]
fn a_note_is_matched_with_declined_and_short_names() {
    let table = "Кандидат,Голосов\nВишневский П.,67\nЛи В.А.,42\nИванов А.,21\n";
    for note in ["Кандидатура Вишневского снята", "Ли В.А. снял кандидатуру"]
    {
        Election::of(&MAJORITY, &format!("{table}\n{note}\n")).finds(&[], "no longer stands");
    }
}

#[test]
fn a_note_among_the_names_is_no_line_of_invalid_ballots() {
    Election::of(&MAJORITY, &format!("{LONG}Ballots 3 and 7 were rejected,\n")).finds(&[], "are not counted");
}

#[test]
fn the_warning_ends_when_all_who_withdrew_are_marked() {
    let marked = |ash: &str| {
        Election::of(&MAJORITY, &format!("{LONG}\nOak and Ash withdrew\n"))
            .and("--candidates=paper.csv", &format!("name,withdrawn\nAsh,{ash}\nElm,no\nOak,yes\n"))
    };
    marked("no").finds(&[], "no longer stands");
    let settled = marked("yes").certify(&[]);
    assert_eq!(settled.run.code, Some(0), "{}", settled.run.stderr);
    assert!(!settled.findings.contains("no longer stands"), "{}", settled.findings);
}

#[test]
fn a_warning_names_no_local_folder() {
    let folder = tempfile::tempdir().unwrap();
    let tables = [
        ("north", format!("{WIDE}\nStation 102 was annulled\n")),
        ("south", "station,Ash,Elm,Oak\n201,5,6,7\n".to_owned()),
    ];
    let [north, south] = tables.map(|(name, table)| {
        let path = folder.path().join("private").join(name).join("votes.csv");
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(&path, table).unwrap();
        path.display().to_string()
    });
    let findings = Election::of_files(&MAJORITY, &[]).certify(&[&north, &south]).findings;
    assert!(findings.contains("votes.csv:6") && !findings.contains("private"), "{findings}");
}

#[test]
fn many_notes_get_a_few_warnings() {
    let rows: Vec<_> =
        (1..=30).map(|at| format!("{at},{},{},recount {at}\n", 70 + at * 7 % 31, 40 + at * 5 % 23)).collect();
    let findings = Election::of(&MAJORITY, &format!("station,Ash,Elm,Notes\n{}", rows.concat())).certify(&[]).findings;
    assert_eq!(findings.lines().filter(|line| line.contains("is not applied")).count(), 5, "{findings}");
}

#[test]
fn an_unknown_note_on_deciding_votes_gets_a_warning() {
    let places = "station,Ash,Elm\nNorth,50,81\nHarbour,194,28\nHill,20,73\n";
    let swapped = format!("{WIDE}\nThe figures of Ash and Elm were swapped by mistake\n");
    let sheets = [swapped, format!("{places}\nThe box in Harbour was found open\n")];
    for election in around("Ash has not paid her dues").chain(sheets.map(|sheet| Election::of(&MAJORITY, &sheet))) {
        election.finds(&[], "may change which votes count");
    }
}

#[test]
fn the_result_quotes_no_sentence_from_among_the_ballots() {
    let sheet = ballots("Choice", &[("Ash", 15), ("Elm", 10)]) + "\nMrs Doe asked for help with her ballot\n";
    let result = Election::of(&MAJORITY, &sheet).certify(&[]);
    assert_eq!(result.votes, "Ash 15, Elm 10");
    assert!(!result.findings.contains("Doe") && result.run.stderr.contains("Doe"), "{}", result.findings);
}

#[test]
fn a_footnote_among_the_names_can_be_left_out() {
    let election = Election::of(&PRESIDENT, &format!("{LONG}Checked against the paper protocol,\n"));
    let skip = "Candidate=Checked against the paper protocol";
    election.stops(&[], skip);
    assert_eq!(election.certify(&["--skip", skip]).votes, "Ash 67, Elm 42, Oak 21");
}

#[test]
fn ballots_that_are_not_counted_may_be_invalid() {
    for label in ["Не учтено", "Not counted"] {
        let election = Election::of(&MAJORITY, &format!("{LONG}{label},4\n"));
        election.finds(&[], "is not taken for invalid ballots");
        assert_eq!(election.votes(&["--invalid", label, "--expect", "invalid=4"]), "Ash 67, Elm 42, Oak 21");
    }
}
