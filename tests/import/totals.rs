//! Tables of totals: known headers bind, one thing has one name, and nothing that a person gives is passed over.

mod added_files;
mod answers;
mod apart;
mod arithmetic;
mod blocks;
mod boxes;
mod coincidences;
mod columns;
mod constituencies;
mod continued;
mod controls;
mod copies;
mod cut;
mod damage;
mod declarations;
mod documents;
mod doubts;
mod dropped_names;
mod electors;
mod elsewhere;
mod false_alarms;
mod figures;
mod first_rows;
mod frames;
mod habits;
mod headings;
mod law;
mod layouts;
mod limits;
mod literal;
mod marks;
mod meetings;
mod meetings_in_parts;
mod motions;
mod motions_in_columns;
mod names;
mod nominees;
mod notes;
mod offices;
mod options;
mod other_figures;
mod overlooked;
mod paper;
mod parts;
#[cfg(unix)]
mod pasted;
mod proposed;
mod protocols;
mod rankings;
mod roles;
mod roll_calls;
mod rounds;
mod rulings;
mod sections;
mod several_workbooks;
mod sheets;
mod side_questions;
mod sides;
mod small;
mod spellings;
mod stacked;
mod stated;
mod strict;
mod surroundings;
mod tallies;
mod tellers;
mod titles;
mod twins;
mod typed;
mod typed_lines;
mod uncounted;
mod uneven;
mod unlike_files;
mod weights;
mod workbooks;
mod working_files;

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use tempfile::TempDir;

use crate::program::Run;

const PRESIDENT: [&str; 2] = ["--kind=president", "--date=1999-01-10"];
const LISTS: [&str; 2] = ["--kind=majilis-list", "--date=1999-10-10"];
const DEPUTIES: [&str; 2] = ["--kind=majilis-constituency", "--date=1999-10-10"];
const SENATE: [&str; 2] = ["--kind=senate", "--date=1999-09-17"];
const MAJORITY: [&str; 2] = ["--rule=majority", "--date=1999-01-10"];
const SHARES: [&str; 4] = ["--rule=party-list", "--seats=10", "--method=d-hondt", "--date=1999-01-10"];
const CLUB: [&str; 3] = ["--rule=plurality", "--seats=1", "--date=1999-01-10"];
const TWO_VOTES: [&str; 4] = ["--rule=plurality", "--seats=2", "--votes-each=2", "--date=2025-05-01"];

const ACCOUNTS: [&str; 6] = ["on_list", "in_boxes", "valid", "invalid", "blank", "overvoted"];

/// Files in a folder of their own, and the command that counts them.
struct Election {
    folder: TempDir,
    arguments: Vec<String>,
}

/// What `certify` made of them.
struct Certified {
    run: Run,
    /// Who has how many votes, by the alphabet.
    votes: String,
    findings: String,
    /// The text of `election.toml`.
    draft: String,
}

impl Election {
    fn of(kind: &[&str], table: &str) -> Self {
        Self::of_files(kind, &[("a.csv", table)])
    }

    fn of_files(kind: &[&str], files: &[(&str, &str)]) -> Self {
        let arguments = kind.iter().map(|word| (*word).to_owned()).collect();
        let empty = Self { folder: tempfile::tempdir().unwrap(), arguments };
        files.iter().fold(empty, |election, (name, text)| election.and(name, text))
    }

    /// The same with one more file, or an option that names one.
    fn and(mut self, argument: &str, text: &str) -> Self {
        fs::write(self.folder.path().join(argument.rsplit('=').next().unwrap()), text).unwrap();
        self.arguments.push(argument.to_owned());
        self
    }

    /// Runs any command in its folder.
    fn run(&self, command: &str) -> Run {
        let mut program = Command::new(env!("CARGO_BIN_EXE_saylau"));
        program.current_dir(&self.folder).env("LC_ALL", "C").args(command.split(' '));
        Run::from(program.output().unwrap())
    }

    /// A command succeeds, and prints this text.
    #[track_caller]
    fn says(&self, command: &str, text: &str) -> String {
        let run = self.run(command);
        assert!(run.code == Some(0) && run.said().contains(text), "{command}\n{}", run.said());
        run.said()
    }

    /// Certifies it with `more` options. A kind or a date among them replaces the election's own.
    fn certify(&self, more: &[&str]) -> Certified {
        let is_replaced = |argument: &str| {
            ["--kind", "--date"]
                .iter()
                .any(|name| argument.starts_with(name) && more.iter().any(|new| new.starts_with(name)))
        };
        let arguments = self.arguments.iter().filter(|argument| !is_replaced(argument));
        let scratch = tempfile::tempdir().unwrap();
        let out = scratch.path().join("result");
        let mut program = Command::new(env!("CARGO_BIN_EXE_saylau"));
        program.current_dir(&self.folder).env("LC_ALL", "C").arg("certify").args(arguments).args(more);
        let run = Run::from(program.arg("--out").arg(&out).output().unwrap());
        let mut sums: BTreeMap<String, u64> = BTreeMap::new();
        if let Ok(mut results) = csv::Reader::from_path(out.join("results.csv")) {
            let headers = results.headers().unwrap().clone();
            let first = 1 + headers.iter().position(|header| header == "stations").unwrap();
            for row in results.records().flatten().filter(|row| &row[1] == "station") {
                for (name, cell) in headers.iter().zip(&row).skip(first).filter(|(name, _)| !ACCOUNTS.contains(name)) {
                    *sums.entry(name.to_owned()).or_default() += cell.parse().unwrap_or(0);
                }
            }
        }
        let votes: Vec<String> = sums.iter().map(|(name, votes)| format!("{name} {votes}")).collect();
        Certified {
            run,
            votes: votes.join(", "),
            draft: fs::read_to_string(scratch.path().join("result-election/election.toml")).unwrap_or_default(),
            findings: fs::read_to_string(out.join("findings.csv")).unwrap_or_default(),
        }
    }

    /// The votes of an election that is certified without a warning.
    #[track_caller]
    fn votes(&self, more: &[&str]) -> String {
        let Certified { run, votes, findings, .. } = self.certify(more);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert!(!findings.contains("warning"), "{findings}");
        votes
    }

    /// It is certified, and a finding has this text.
    #[track_caller]
    fn finds(&self, more: &[&str], text: &str) {
        let Certified { run, findings, .. } = self.certify(more);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        assert!(findings.contains(text), "{findings}");
    }

    /// It stops with this text.
    #[track_caller]
    fn asks(&self, more: &[&str], text: &str) -> String {
        let run = self.certify(more).run;
        assert!(run.code == Some(2) && run.stderr.contains(text), "{}{}", run.stdout, run.stderr);
        run.stderr
    }

    /// A question or a finding with this text stops it, and no result is written.
    #[track_caller]
    fn stops(&self, more: &[&str], text: &str) {
        let Certified { run, votes, .. } = self.certify(more);
        assert!(matches!(run.code, Some(2 | 3)) && votes.is_empty() && run.stderr.contains(text), "{}", run.said());
    }

    /// The votes once its question is answered by these options, which it offers.
    #[track_caller]
    fn answered(&self, question: &str, answer: &[&str]) -> String {
        let asked = self.asks(&[], question).replace(['\'', '"'], "");
        assert!(asked.contains(&answer.join(" ")), "{asked}");
        let Certified { run, votes, .. } = self.certify(answer);
        assert_eq!(run.code, Some(0), "{}", run.stderr);
        votes
    }
}

#[test]
fn lines_of_a_protocol_are_no_candidates() {
    for heading in [
        "Declared invalid",
        "Ballots ruled invalid",
        "Признано недействительными",
        "\"Бюллетеней, признанных недействительными\"",
        "Жарамсыз деп танылған",
        "of which early",
        "early",
        "Voted by post",
        "в т.ч. досрочно",
        "Проголосовало на дому",
        "оның ішінде мерзімінен бұрын",
    ] {
        let table = format!("station,Bekov,Kim,{heading}\n1,151,120,15\n2,140,131,9\n");
        assert_eq!(Election::of(&MAJORITY, &table).votes(&[]), "Bekov 291, Kim 251", "{heading}");
    }
    let table = "station,Bekov,Kim,of which abroad\n1,151,120,45\n2,140,131,39\n";
    assert_eq!(
        Election::of(&MAJORITY, table).answered("“of which abroad”", &["--column", "none=4"]),
        "Bekov 291, Kim 251"
    );
}

#[test]
fn a_party_may_have_a_word_of_protocols_in_its_name() {
    let table = "station,Голос граждан,Свободные избиратели,Agrarian Party,valid\nNorth,510,300,220,1030\nSouth,400,350,290,1040\n";
    let votes = Election::of(&SHARES, table).votes(&[]);
    assert_eq!(votes, "Agrarian Party 510, Голос граждан 910, Свободные избиратели 650");
}

#[test]
fn a_person_may_have_more_than_half_in_every_station() {
    let rows = (0..14).map(|at| {
        format!("{},{},{},{},{}\n", 101 + at, 9 + at * at * 3 % 11, 58 + at * 5 % 13, 19 + at * 3 % 7, 1 + at % 3)
    });
    let rows = rows.collect::<Vec<_>>().concat();
    let people = Election::of(&PRESIDENT, &format!("station,Ann Ash,Eva Elm,Fay Fir,invalid\n{rows}"));
    assert_eq!(people.votes(&[]), "Ann Ash 174, Eva Elm 890, Fay Fir 308");
    Election::of(&PRESIDENT, &format!("station,Ann Ash,Xq,Fay Fir,invalid\n{rows}")).asks(&[], "may count voters");
}

#[test]
fn blank_ballots_are_found_under_every_documented_header_of_the_choice() {
    let table = "region,Жауап,votes\nNorth,Ash,247\nNorth,Elm,80\nNorth,,6\nSouth,Ash,259\nSouth,Elm,70\nSouth,,5\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ash 506, Elm 150");
}

#[test]
fn a_column_keeps_its_role_when_all_its_values_are_equal() {
    let table = "station,ballots_cast,invalid,candidate,votes\n1,450,9,Ash,331\n1,450,9,Elm,210\n2,450,11,Ash,208\n2,450,11,Elm,231\n";
    assert_eq!(Election::of(&PRESIDENT, table).certify(&[]).run.code, Some(3));
    let table = "oblast,electors,Ash,Elm,invalid\nKostanay,180,97,52,3\n";
    assert_eq!(Election::of(&SENATE, table).votes(&[]), "Ash 97, Elm 52");
    let table = "region,Ash,Elm,Fir,Oak,electors,invalid\nNorth,97,52,,,180,3\nSouth,,,80,60,170,1\n";
    assert_eq!(Election::of(&SENATE, table).certify(&[]).votes, "Ash 97, Elm 52, Fir 80, Oak 60");
    let table = "station,round,Ash,Elm,invalid\nNorth,1,97,52,3\nSouth,1,80,61,2\n";
    assert_eq!(Election::of(&PRESIDENT, table).votes(&[]), "Ash 177, Elm 113");
}

#[test]
fn grouped_ballots_are_counted_by_their_counts() {
    for header in ["precinct,vote,count", "region,choice,n", "station,candidate,0", "участок,кандидат,количество"]
    {
        let table = format!("{header}\nNorth,Ash,50\nNorth,Elm,130.0\nSouth,Ash,40\nSouth,Elm,90\n");
        assert_eq!(Election::of(&MAJORITY, &table).votes(&[]), "Ash 90, Elm 220", "{header}");
    }
    let table = "a,b,c\nNorth,Ash,50\nNorth,Elm,130\nSouth,Ash,40\nSouth,Elm,90\n";
    assert_eq!(Election::of(&MAJORITY, table).votes(&["--column=choice=b", "--column=count=c"]), "Ash 90, Elm 220");
}

#[test]
fn flat_json_lines_are_a_table() {
    let row =
        |(station, name, votes)| format!("{{\"station\": {station}, \"candidate\": \"{name}\", \"votes\": {votes}}}\n");
    let lines = [(1, "Ash", 50), (1, "Elm", 130), (2, "Ash", 40), (2, "Elm", 90)].map(row).concat();
    assert_eq!(Election::of(&MAJORITY, &lines).votes(&[]), "Ash 90, Elm 220");
    let cut = Election::of(&MAJORITY, &format!("{lines}{{\"station\": 3, \"cand")).certify(&[]).run;
    assert_ne!(cut.code, Some(0), "{}", cut.stdout);
}

#[test]
fn a_mistake_in_json_lines_is_reported_in_its_own_line() {
    let ballot = |(number, name)| format!("{{\"ballot\": {number}, \"choice\": \"{name}\"}}\n");
    let ballots = [(1, "Ash"), (2, "Ash"), (1, "Elm"), (4, "Elm"), (5, "Ash")].map(ballot).concat();
    let said = Election::of(&MAJORITY, &ballots).certify(&[]).run;
    let said = said.stdout + &said.stderr;
    assert!(said.contains("a.csv:3") && said.contains("the first time is at a.csv:1."), "{said}");

    let row = |(station, ash)| format!("{{\"station\": {station}, \"Ash\": {ash}, \"Elm\": 3}}\n");
    let totals = [(1, "5"), (2, "7"), (3, "\"x7\""), (4, "6"), (5, "9")].map(row).concat();
    let said = Election::of(&MAJORITY, &totals).certify(&[]).run;
    let said = said.stdout + &said.stderr;
    assert!(said.contains("a.csv:3") && !said.contains("a.csv:4") && !said.contains("figures.csv"), "{said}");
}

#[test]
fn a_mistake_in_an_option_names_the_option() {
    let table = "station,Ash,Elm,Fir\n1,10,9,8\n2,7,6,5\n";
    let ballots = "ballot,choice\n1,Ash\n2,Ash\n3,Elm\n";
    let runoff =
        |first| Election::of(&PRESIDENT, first).and("--second-round=b.csv", "station,Ash,Elm\n1,14,9\n2,9,8\n");
    let listed = Election::of(&LISTS, ballots).and("--candidates=c.csv", "name,registered\nAsh,0\nElm,1\n");
    for (election, options, text) in [
        (runoff(table), &["--second-date=1998-12-01"][..], "--second-date 1998-12-01 is before --date 1999-01-10"),
        (runoff("station,Ash,Elm\n1,10,2\n2,7,1\n"), &["--second-date=1999-01-24"], "remove --second-round"),
        (Election::of(&SHARES, table), &["--threshold=120"], "`--threshold 120`: a share cannot be more"),
        (Election::of(&MAJORITY, ballots), &["--threshold=half"], "`--threshold half`: "),
        (Election::of(&[LISTS[0], "--date=2027-01-10"], ballots), &[], "set --kind kurultai-list, or"),
        (Election::of(&SENATE, ballots), &["--voters=10", "--present=12"], "`--present 12`: 12 electors are present"),
        (Election::of(&PRESIDENT, ballots), &["--title= "], "`--title "),
        (Election::of(&PRESIDENT, ballots), &["--id="], "`--id "),
        (Election::of(&PRESIDENT, ballots), &["--same=Ash=Elm", "--same=Elm=Ash"], "`--same "),
        (listed, &[], "c.csv: the places of registration"),
    ] {
        let said = election.asks(options, text);
        assert!(!said.contains("election.toml"), "{said}");
    }
}

#[test]
fn no_more_people_vote_than_may() {
    let table =
        "station,registered,Ash,Elm,invalid\n11,840,301,352,6\n12,910,322,371,4\n13,415,512,88,3\n14,770,280,333,7\n";
    Election::of(&PRESIDENT, table).asks(&[], "“13” has 603 ballots and 415 voters");
    Election::of(&MAJORITY, table).finds(&[], ",13,Station 13 has more ballots (603) than voters on the list (415)");
    let table =
        "region,electors,candidate,votes\nNorth,24,Ash,61\nNorth,24,Elm,32\nSouth,190,Fir,99\nSouth,190,Oak,50\n";
    Election::of(&SENATE, table).asks(&[], "93 ballots and 24 voters");
    let table =
        "station,candidate,votes\n1,registered,720\n1,Ash,2410\n1,Elm,260\n2,registered,680\n2,Ash,255\n2,Elm,281\n";
    Election::of(&PRESIDENT, table).asks(&[], "the number of voters");
    let table = "station,registered,Ash,Elm,invalid\n21,720,2410,260,8\n22,680,255,281,5\n23,750,270,302,9\n";
    Election::of(&PRESIDENT, table).asks(&["--reading=1"], "2678 ballots and 720 voters");
}

#[test]
fn a_heading_that_is_nobody_is_never_elected() {
    for rest in ["Other parties", "Прочие партии", "Басқа партиялар"] {
        let election =
            Election::of(&LISTS, &format!("party,votes\nAltyn,4700\nBereke,3900\n{rest},1300\ninvalid,100\n"));
        assert_eq!(election.answered("several", &["--invalid", rest]), "Altyn 4700, Bereke 3900");
    }
    let table = "station,candidate,for,against,invalid\n31,Ash,212,305,7\n32,Ash,188,274,9\n";
    Election::of(&CLUB, table).asks(&[], "it is an answer");
}

#[test]
fn one_candidate_has_one_name() {
    let table = |second: &str| {
        format!("участок,кандидат,голоса\n1,Ермеков Иван,340\n1,Ким Ольга,270\n2,{second},215\n2,Ким Ольга,230\n")
    };
    let added = "Ермеков Иван 555, Ким Ольга 500";
    assert_eq!(Election::of(&MAJORITY, &table("Epмeков Иван")).votes(&[]), added);
    for second in ["Ермеков И.", "Ермеков Иван (2)", "Ермиков Иван"] {
        let election = Election::of(&MAJORITY, &table(second));
        election.asks(&[], "the same");
        assert_eq!(election.votes(&["--same", &format!("{second}=Ермеков Иван")]), added);
    }
    let wide = Election::of(&PRESIDENT, "station,Ермеков,Ким,invalid\n1,340,270,4\n2,100,90,1\n")
        .and("b.csv", "station,Epмeков,Ким,invalid\n3,215,230,3\n4,50,61,2\n");
    assert_eq!(wide.votes(&[]), "Ермеков 705, Ким 651");
    let turned =
        "station,candidate,votes\n1,Ann Ash,320\n1,Bo Elm,190\n2,Ash Ann,215\n2,Elm Bo,275\n1,invalid,3\n2,invalid,5\n";
    for kind in [&PRESIDENT[..], &CLUB] {
        let election = Election::of(kind, turned);
        election.asks(&[], "the same");
        assert_eq!(election.votes(&["--same=Ash Ann=Ann Ash", "--same=Elm Bo=Bo Elm"]), "Ann Ash 535, Bo Elm 465");
    }
}

#[test]
fn a_subtotal_without_the_word_is_not_added() {
    let table =
        "station,Ash,Elm\nS1,620,410\nS2,580,395\nS3,655,430\nThe town,1855,1235\nS4,300,720\nS5,280,690\nS6,350,505\n";
    assert_eq!(Election::of(&CLUB, table).answered("is a sum", &["--reading", "1"]), "Ash 2785, Elm 3150");
}

#[test]
fn one_constituency_has_one_name() {
    let table = "constituency,station,candidate,votes\n7,1,Ash,340\n7,1,Elm,270\n07,2,Ash,100\n07,2,Elm,230\n8,3,Fir,90\n8,3,Oak,70\n7,1,invalid,1\n07,2,invalid,2\n8,3,invalid,4\n";
    assert_eq!(Election::of(&DEPUTIES, table).votes(&[]), "Ash 440, Elm 500, Fir 90, Oak 70");
    let alone = "constituency,station,candidate,votes\n07,1,Ash,340\n07,1,Elm,270\n7,2,Ash,100\n7,2,Elm,230\n";
    assert_eq!(Election::of(&DEPUTIES, alone).votes(&[]), "Ash 440, Elm 500");
}

#[test]
fn a_remark_that_cancels_a_row_is_a_question() {
    let table = "station,Ash,Elm,note\n1,100,90,\n2,120,100,\n3,10,200,cancelled\n";
    let votes = Election::of(&MAJORITY, table).answered("Do such rows count?", &["--skip", "note=cancelled"]);
    assert_eq!(votes, "Ash 220, Elm 190");
}

#[test]
fn two_numbers_are_never_added_up() {
    let table = "station,candidate_id,candidate,votes\n1,41,Ash,143\n1,42,Ash,96\n1,43,Elm,187\n2,41,Ash,131\n2,42,Ash,108\n2,43,Elm,201\n";
    let answer = ["--column", "choice=candidate,candidate_id", "--column", "votes=votes"];
    assert_eq!(Election::of(&MAJORITY, table).answered("two numbers", &answer), "41/Ash 274, 42/Ash 204, 43/Elm 388");
}

#[test]
fn a_station_counts_once() {
    let first = "station,Ash,Elm\n007,410,220\n008,190,330\n";
    let election = Election::of(&MAJORITY, first).and("b.csv", "station,Ash,Elm\n7,410,220\n9,205,310\n");
    assert_eq!(election.answered("once more", &["--skip", "station=7"]), "Ash 805, Elm 860");
    assert_eq!(election.answered("once more", &["--same", "7=7"]), "Ash 1215, Elm 1080");
    let election = Election::of(&MAJORITY, "candidate,votes\nAsh,410\nElm,220\n")
        .and("b.csv", "candidate,votes\nAsh,100\nElm,350\n");
    election.and("c.csv", "candidate;votes\r\nElm;220\r\nAsh;410\r\n").asks(&[], "once more");
}

#[test]
fn rows_that_a_join_has_doubled_can_be_left_out() {
    let table = "precinct,observer,candidate,votes\n31,Amir,Ash,410\n31,Amir,Elm,520\n32,Benz,Ash,505\n32,Tol,Ash,505\n\
        32,Benz,Elm,340\n32,Tol,Elm,340\n33,Gal,Ash,380\n33,Gal,Elm,495\n";
    assert_eq!(Election::of(&CLUB, table).certify(&["--skip=observer=Tol"]).votes, "Ash 1295, Elm 1355");
    assert_ne!(Election::of(&CLUB, table).certify(&[]).votes, "Ash 1800, Elm 1695");
}

#[test]
fn a_lost_row_a_cut_line_and_a_file_without_rows_are_noticed() {
    let table = "station,candidate,votes\n1,Ash,310\n1,Elm,335\n2,Ash,288\n3,Ash,301\n3,Elm,327\n";
    assert_eq!(
        Election::of(&MAJORITY, table).answered("“Elm” has no row", &["--column", "votes=votes"]),
        "Ash 899, Elm 662"
    );
    let table = "station,Ash,Elm\n1,310,335\n2,288,301\n3,301,32";
    Election::of(&MAJORITY, table).finds(&[], "may be cut short");
    let whole = Election::of(&MAJORITY, &format!("{table}7"));
    assert_eq!(whole.votes(&[]), "Ash 899, Elm 963");
    whole.and("b.csv", "station,Ash,Elm\n").asks(&[], "a header and no rows");
}

#[test]
fn one_presidency_has_one_first_round() {
    let table = "round,candidate,votes\n1,Ash,310\n1,Elm,335\n1,Fir,100\n1,invalid,7\n2,Ash,401\n2,Elm,327\n";
    let election = Election::of(&PRESIDENT, table);
    election.asks(&["--reading=1"], "2 separate votes");
    assert_eq!(election.votes(&["--only=round=1"]), "Ash 310, Elm 335, Fir 100");
}

#[test]
fn rows_that_are_left_out_are_counted_and_listed() {
    let election = Election::of(&MAJORITY, "station,status,Ash,Elm\n1,final,310,335\n2,test,900,1\n3,final,301,327\n");
    assert_eq!(election.answered("Do such rows count?", &["--skip", "status=test"]), "Ash 611, Elm 662");
    assert_eq!(election.answered("Do such rows count?", &["--column", "none=2"]), "Ash 1511, Elm 663");
    let flagged = Election::of(&MAJORITY, "station,is_test,Ash,Elm\n1,0,310,335\n2,1,900,1\n3,0,301,327\n");
    assert_eq!(flagged.answered("Do such rows count?", &["--skip", "is_test=1"]), "Ash 611, Elm 662");
    election.finds(&["--only=status=FINAL"], "rows-skipped");
    election.asks(&["--skip=status=tset"], "no row has this value");
    election.asks(&["--skip=state=test"], "no such column");
}

#[test]
fn a_table_of_another_day_is_asked_about() {
    let election =
        Election::of(&PRESIDENT, "date,station,Ash,Elm,invalid\n2002-06-02,1,344,219,5\n2002-06-02,2,297,236,8\n");
    assert_eq!(election.answered("2002-06-02", &["--column", "time=1"]), "Ash 641, Elm 455");
}

#[test]
fn options_about_names_work_on_rows_and_on_columns() {
    let long = "station,candidate,votes\n1,Ash,310\n1,Elm,335\n1,Torn,4\n1,invalid,3\n2,Ash,301\n2,Elm,327\n2,Torn,6\n2,invalid,1\n";
    for table in [long, "station,Ash,Elm,Torn,invalid\n1,310,335,4,3\n2,301,327,6,1\n"] {
        let election = Election::of(&PRESIDENT, table);
        assert_eq!(election.votes(&["--invalid=Torn", "--same=Ash=Ann Ash"]), "Ann Ash 611, Elm 662");
        election.asks(&["--invalid=Tron"], "no row and no column");
        election.asks(&["--same=Oak=Ash"], "no row and no column");
        let closed = election.and("--candidates=list.csv", "candidate\nAsh\nElm\n");
        assert_eq!(closed.answered("not in the list of candidates", &["--invalid", "Torn"]), "Ash 611, Elm 662");
    }
    Election::of(&PRESIDENT, long).asks(&["--invalid=Torn", "--keep=last"], "--keep needs a column");
}

#[test]
fn codes_get_the_names_of_the_list() {
    let table = "station,party_id,votes\n1,1,310\n1,2,335\n2,1,301\n2,2,327\n";
    let election = Election::of(&SHARES, table).and("--candidates=list.csv", "party_id,party\n1,Altyn\n2,Bereke\n");
    assert_eq!(election.votes(&[]), "Altyn 611, Bereke 662");
    let table = "station,candidate_id,votes\n1,41,310\n1,42,335\n2,41,301\n2,42,327\n";
    let election = Election::of(&MAJORITY, table).and("--candidates=list.csv", "id,name\n41,Ash\n42,Ash\n43,Elm\n");
    assert_eq!(election.certify(&[]).votes, "Ash (41) 611, Ash (42) 662, Elm 0");
    election.finds(&[], "An empty cell for Elm counts as no votes");
}

#[test]
fn strict_takes_documented_headers_alone() {
    let of = |header: &str| {
        let table = format!("{header}\n1,900,310,335,7\n2,950,301,327,5\n");
        Election::of(&PRESIDENT, &table).and("--candidates=list.csv", "candidate\nAsh\nElm\n")
    };
    assert_eq!(of("station,registered,Ash,Elm,invalid").votes(&["--strict"]), "Ash 611, Elm 662");
    let guessed = of("station,registered,Ash,Elm,spoilt");
    guessed.asks(&["--strict"], "--column invalid=5");
    assert_eq!(guessed.votes(&["--strict", "--column=invalid=5"]), "Ash 611, Elm 662");
}

#[test]
fn a_share_of_the_poll_is_no_polling_station() {
    let table = "Party list,Votes received,% of poll\nAltyn,600,60.0%\nBereke,390,39.0%\nInvalid ballots,10,1.0%\n";
    assert_eq!(Election::of(&LISTS, table).certify(&[]).votes, "Altyn 600, Bereke 390");
}

#[test]
fn a_remark_does_not_make_two_stations_of_one() {
    let table = "station,Ash,Beech,invalid,note\n1,30,20,1,\n2,40,10,2,\n3,20,25,1,\n2,10,40,2,recount\n";
    let run = Election::of(&PRESIDENT, table).certify(&[]).run;
    assert!(run.code != Some(0) && !run.stdout.contains("is elected"), "{}", run.stdout);
}

#[test]
fn ballots_that_contradict_the_votes_everywhere_are_a_warning() {
    let table =
        "station,Ash,Beech,invalid,ballots cast\n1,30,20,1,90\n2,40,10,2,77\n3,20,25,1,61\n4,33,21,0,85\n5,9,8,1,47\n";
    let Certified { run, findings, .. } = Election::of(&PRESIDENT, table).certify(&[]);
    assert!(run.code != Some(0) || findings.contains("warning"), "{}", run.stdout);
}

#[test]
fn tables_with_different_columns_give_one_president() {
    let beside = |table: &str| Election::of(&PRESIDENT, "station,Ash,Elm\n1,100,90\n2,50,42\n").and("b.csv", table);
    let long = |one: u8, other: u8| {
        format!("station,candidate,votes\n{one},Elm,95\n{one},Ash,10\n{other},Elm,47\n{other},Ash,51\n")
    };
    let Certified { run, votes, .. } = beside(&long(3, 4)).certify(&[]);
    assert!(run.stdout.contains("Elm is elected President") && !run.stdout.contains("Ash is"), "{}", run.stdout);
    assert_eq!(votes, "Ash 211, Elm 274");
    let run =
        beside("station,Ash A.,Elm E.\n3,10,95\n4,51,47\n").certify(&["--same=Ash A.=Ash", "--same=Elm E.=Elm"]).run;
    assert!(run.stdout.contains("Elm is elected President"), "{}", run.stdout);
    beside(&long(1, 2)).stops(&[], "b.csv:2");
}

#[test]
fn two_columns_that_are_said_to_be_one_candidate_are_added_up() {
    let election = Election::of(&CLUB, "station,Ash,A. Ash,Elm\nNorth,100,50,120\nSouth,80,41,101\n");
    assert_eq!(election.votes(&["--same=A. Ash=Ash"]), "Ash 271, Elm 221");
}

#[test]
fn districts_that_are_added_up_need_no_copy_however_they_are_spelt() {
    let table = "constituency,station,candidate,votes\nNorth,1,Ash,100\nNorth,1,Elm,90\nNORTH,2,Ash,50\nNORTH,2,Elm,42\n\
                 South,3,Ash,10\nSouth,3,Elm,95\nSouth,4,Ash,51\nSouth,4,Elm,47\n";
    let Certified { run, votes, .. } = Election::of(&CLUB, table).certify(&[]);
    assert!(!run.said().contains("figures.csv"), "{}", run.said());
    assert_eq!(votes, "Ash 211, Elm 274");
}

#[test]
fn tables_of_one_vote_that_cannot_be_added_up_have_a_warning() {
    let later = "station,candidate,votes\n2,Elm,95\n2,Ash,10\n3,Elm,47\n3,Ash,51\n";
    let beside = |other| Election::of(&CLUB, "station,Ash,Elm\n1,100,90\n2,50,42\n").and("b.csv", other);
    beside(later).stops(&[], "b.csv:2");
    let findings = beside("station,Ash,Elm,Fir\n3,10,95,1\n4,51,47,2\n").certify(&[]).findings;
    assert!(findings.lines().any(|line| line.contains("warning") && line.contains("each have a result")), "{findings}");
}

#[test]
fn row_numbers_that_the_total_adds_up_are_no_votes() {
    let table =
        "№ п/п;Участок;Ash;Elm\n1;301;417;245\n2;302;400;273\n3;303;397;269\n4;304;429;274\n10;Итого;1643;1061\n";
    assert_eq!(Election::of(&PRESIDENT, table).certify(&[]).votes, "Ash 1643, Elm 1061");
}

#[test]
fn a_register_is_known_by_the_usual_words_for_its_voters() {
    for header in ["Учаске,Тіркелген сайлаушылар", "Polling station,Voters on the register"] {
        let election = Election::of(&PRESIDENT, "station,Ash,Elm\n1,100,90\n2,50,42\n");
        let run = election.and("b.csv", &format!("{header}\n1,300\n2,264\n")).certify(&[]).run;
        assert!(run.stdout.lines().any(|line| line.contains("Turnout") && line.contains("50.00%")), "{}", run.said());
    }
}

#[test]
fn a_station_in_two_tables_with_different_columns_has_a_warning() {
    let beside = |station: u8| {
        let rows = format!("North,{station},Ash,10\nNorth,{station},Elm,95\nNorth,3,Ash,51\nNorth,3,Elm,47\n");
        Election::of(&DEPUTIES, "constituency,station,Ash,Elm\nNorth,1,100,90\nNorth,2,50,42\n")
            .and("b.csv", &format!("constituency,station,candidate,votes\n{rows}"))
    };
    beside(2).finds(&[], "may be “2” (a.csv:3) once more");
    assert_eq!(beside(4).votes(&[]), "Ash 211, Elm 274");
}
