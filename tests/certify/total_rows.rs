//! No ballot is dropped because it looks like a row of totals, a header or a signature.

use std::fmt::Write;

use saylau_testing::Like;

use super::{Workdir, outcome};

const CLUB: &str = "votes.csv --rule plurality --seats 1 --date 2024-06-09";
const CODED: &str = "--same 1=Ash --same 2=Elm";
const VOTERS: [&str; 10] = [
    "sumaya@example.org",
    "total@example.org",
    "Sumner",
    "Sum",
    "Sum Lee",
    "Total Energies",
    "Grandison",
    "Итогова",
    "Всеголов",
    "Барлығыбай",
];

#[test]
fn voter_who_is_spelt_like_a_total_is_counted() {
    for voter in VOTERS {
        for (header, [ash, elm], options, weight) in [
            ("voter,choice", ["1", "2"], CODED, 1),
            ("voter,choice", ["Ash", "Elm"], "--strict --candidates Ash,Elm", 1),
            ("voter,choice", ["1", "2"], "--same 1=Ash --same 2=Elm --keep last", 1),
            ("voter,choice,weight", ["1,10", "2,10"], CODED, 10),
            ("voter,Ash,Elm", ["1,0", "0,1"], "", 1),
        ] {
            let here = Workdir::new();
            here.save("votes.csv", format!("{header}\nAnn,{ash}\nBo,{elm}\n{voter},{elm}\n"));
            let expected = outcome(&[("Ash", weight), ("Elm", 2 * weight)], "elected", &["Elm"]);
            assert_eq!(here.certify(&format!("{CLUB} {options}"), &[]), [expected].into(), "{voter}, {header}");
            here.stdout("verify out --inputs out-election");
        }
    }
}

#[test]
fn such_voter_is_counted_in_ranks_late_files_and_large_files() {
    let here = Workdir::new();
    here.save("votes.csv", "voter,rank 1,rank 2\nAnn,1,2\nBo,2,1\nSumaya,2,1\n");
    let ranked = here.certify(&format!("votes.csv --rule instant-runoff --date 2024-06-09 {CODED}"), &[]);
    assert_eq!(ranked, [outcome(&[("Ash", 1), ("Elm", 2)], "elected", &["Elm"])].into());
    here.remove_result();

    let mut text = "voter,choice,station\n".to_owned();
    (0..30_001).for_each(|number| writeln!(text, "sum{number}@example.org,{},1", 1 + number % 2).unwrap());
    here.save("votes.csv", text).certify(&format!("{CLUB} {CODED}"), &[]);
    here.save("late.csv", "voter,choice,station\nSumaya,2,2\nSumner,2,2\nSummer,1,2\nSumi,2,2\n");
    let late = here.certify(&format!("out-election late.csv {CODED}"), &[]);
    assert_eq!(late, [outcome(&[("Ash", 15_002), ("Elm", 15_003)], "elected", &["Elm"])].into());
}

#[test]
fn total_is_checked_against_the_ballots() {
    let ballots = "voter,choice,weight\nAnn,Ash,10\nBo,Elm,20\nCy,Ash,5\n";
    let open = ["--confirm", "weights-reveal"];
    let here = Workdir::new();
    let right = [outcome(&[("Ash", 15), ("Elm", 20)], "elected", &["Elm"])].into();
    here.save("votes.csv", format!("{ballots}Total,,35\n"));
    assert_eq!(here.certify(CLUB, &open), right);
    here.remove_result();

    here.save("votes.csv", format!("{ballots}Total,,45\n"));
    assert!(here.certify_error(CLUB, 3).contains_like("@finding-total-or-ballot()"));
    here.stdout(&format!("certify {CLUB} --provisional --confirm weights-reveal --out so-far"));
    assert!(here.read("so-far/rejected.csv").contains("votes.csv,5,total-or-ballot"));
    let here = Workdir::new();
    here.save("votes.csv", format!("{ballots}Total,,45\n"));
    assert_eq!(here.certify(&format!("{CLUB} --skip voter=Total"), &open), right);
}

#[test]
fn total_of_an_export_is_checked_too() {
    let export = "Cast Vote Record,Precinct,Ballot Style,Mayor\n1,A,s,Ash\n2,A,s,Elm\n3,A,s,Ash\n";
    let here = Workdir::new();
    here.save("votes.csv", format!("{export}Total: 3,,,\n"));
    assert_eq!(here.certify(CLUB, &[]), [outcome(&[("Ash", 2), ("Elm", 1)], "elected", &["Ash"])].into());
    here.remove_result();
    here.save("votes.csv", format!("{export}Total: 30,,,\n"));
    assert!(here.certify_error(CLUB, 3).contains_like("@finding-total-or-ballot()"));
}

#[test]
fn ballots_are_not_taken_for_headers_or_signatures() {
    let here = Workdir::new();
    // The first ballot is taken for the header, as the user says.
    here.save("votes.csv", "1,Ash\n2,Elm\n3,Ash\n4,Ash\n");
    let counted = here.certify(&format!("{CLUB} --header 1 --column ballot=1 --column choice=2"), &[]);
    assert_eq!(counted, [outcome(&[("Ash", 2), ("Elm", 1)], "elected", &["Ash"])].into());
    here.remove_result();

    here.save("votes.csv", "station,choice\nChairman Hall,Elm\nChairman Hall,\nChairman Hall,Elm\nSchool,Ash\n");
    assert_eq!(here.certify(CLUB, &[]), [outcome(&[("Ash", 1), ("Elm", 2)], "elected", &["Elm"])].into());
}
