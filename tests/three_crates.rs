//! `saylau-ingest`, `saylau-tally` and `saylau-report` give what the command gives.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use saylau::{Election, Input, Kind};
use saylau_ingest::{ContestKind, CsvFile, Import};
use saylau_record::record::Record;
use saylau_report::{CertifyError, Language, certify};
use saylau_tally::{Base, Method, Threshold, Verdict, Votes};
use saylau_testing::{Like, assert_like};

use crate::program::saylau;

const NAMES: [&str; 4] = ["Akhmetov", "Berikova", "Omarov", "Valiev"];
const DAY: &str = "1999-10-10";

/// A linear congruential generator.
struct Random(u64);

impl Random {
    fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % limit
    }
}

/// Writes these votes of one region as ballots, long totals or wide totals. `invalid` is among the names.
fn write(path: &Path, votes: &[(&str, u64)], layout: u64) {
    let mut text =
        String::from(["ballot,region,choice\n", "region,choice,votes\n", "region"][usize::try_from(layout).unwrap()]);
    let ballots = votes.iter().flat_map(|(name, votes)| (0..*votes).map(move |_| name));
    match layout {
        0 => ballots.zip(1..).try_for_each(|(name, number)| writeln!(text, "{number},Akmola,{name}")),
        1 => votes.iter().try_for_each(|(name, votes)| writeln!(text, "Akmola,{name},{votes}")),
        _ => {
            let (names, figures): (Vec<_>, Vec<_>) =
                votes.iter().map(|(name, votes)| (*name, votes.to_string())).unzip();
            writeln!(text, ",{}\nAkmola,{}", names.join(","), figures.join(","))
        }
    }
    .unwrap();
    fs::write(path, text).unwrap();
}

/// Returns the votes and the verdict of the last round, as recorded by `saylau certify`.
fn by_command(arguments: &[&str], out: &Path) -> (Vec<(String, u64)>, Verdict) {
    let common = ["--date", DAY, "--provisional", "--json", "--out", out.to_str().unwrap()];
    let run = saylau([&["certify"], arguments, &common].concat());
    let record: Record = serde_json::from_str(&run.stdout).expect(&run.stderr);
    let contest = record.election.contests.last().unwrap();
    let paper = &contest.constituencies[0];
    let name = |id: &_| paper.option(id).unwrap().name.get(Language::English).to_owned();
    let votes = record.count_of(&contest.id, &paper.id).unwrap().votes.clone();
    let outcome = &record.results.last().unwrap().determinations[0].outcome;
    (paper.options.iter().map(|option| name(&option.id)).zip(votes).collect(), Verdict::new(outcome, name))
}

#[test]
fn all_four_rules_agree_with_the_command() {
    let (mut random, mut kinds) = (Random(2004), std::collections::HashSet::new());
    for round in 0..48 {
        let folder = tempfile::tempdir().unwrap();
        let [first, second, out] = ["first.csv", "second.csv", "out"].map(|name| folder.path().join(name));
        let (first_path, second_path) = (first.to_str().unwrap(), second.to_str().unwrap());
        // Use few distinct figures, to produce ties and exact shares.
        let is_runoff = round % 4 == 1;
        let mut draw = |name| (name, [1, 5, 10, 10, 40][usize::try_from(random.below(5)).unwrap()]);
        let votes: Vec<(&str, u64)> = NAMES[..if is_runoff { 2 } else { 4 }].iter().copied().map(&mut draw).collect();
        let (invalid, layout) = (random.below(4), random.below(3));
        let all = [&votes[..], &[("invalid", invalid)]].concat();
        let electors = all.iter().map(|(_, votes)| votes).sum::<u64>() * 2 - random.below(3).min(1);
        let sums = Votes::new(votes.clone()).invalid(invalid);
        write(if is_runoff { &second } else { &first }, &all, layout);

        let import = |kind| Import::new(kind, DAY.parse().unwrap()).file(&first).candidates(NAMES);
        let entitled = electors.to_string();
        let (import, options, expected) = match round % 4 {
            0 => (import(ContestKind::President), vec!["--kind=president"], sums.majority(Base::Ballots)),
            1 => {
                write(&first, &NAMES.into_iter().zip([9, 8, 3, 2]).chain([("invalid", 1)]).collect::<Vec<_>>(), layout);
                let options = vec!["--kind=president", "--second-round", second_path, "--second-date=1999-10-24"];
                // The law repeats the election after a tie.
                let verdict = sums.runoff().map(|verdict| {
                    if matches!(verdict, Verdict::Tie { .. }) { Verdict::NobodyElected } else { verdict }
                });
                (import(ContestKind::President).runoff("1999-10-24".parse().unwrap(), &second), options, verdict)
            }
            2 => {
                let seats =
                    sums.party_list(10, Threshold::percent(7).unwrap(), Base::Ballots, Method::LargestRemainders);
                (import(ContestKind::MajilisList), vec!["--kind=majilis-list"], seats)
            }
            _ => {
                let import = import(ContestKind::Senate).voters_in("Akmola", electors);
                (import, vec!["--kind=senate", "--voters", &entitled], sums.senate(electors))
            }
        };
        let outcome = import.read().unwrap().outcomes().unwrap().pop().unwrap();
        let candidates = NAMES.join(",");
        let command = by_command(&[&[first_path, "--candidates", &candidates], &options[..]].concat(), &out);
        assert_eq!((&outcome.votes, &outcome.verdict), (&command.0, &command.1), "round {round}");
        assert_eq!(outcome.verdict, expected.unwrap(), "round {round}");
        assert!(outcome.votes.iter().map(|(name, votes)| (name.as_str(), *votes)).eq(votes), "round {round}");
        kinds.insert(std::mem::discriminant(&outcome.verdict));
    }
    assert_eq!(kinds.len(), 6, "a winner, nobody, a runoff, seats, a tie and no quorum");
}

fn president(file: impl Into<CsvFile>) -> Import {
    Import::new(ContestKind::President, DAY.parse().unwrap()).file(file)
}

#[test]
fn command_verifies_library_output() {
    let folder = tempfile::tempdir().unwrap();
    let on_disk = crate::program::fixtures().join("examples/president/ballots.csv");
    let in_memory = CsvFile::bytes("../votes.csv", "station,candidate,votes\n1,Ash,210\n1,Elm,130\n");
    let imports = [president(&on_disk), president(&on_disk).candidates(NAMES), president(in_memory)];
    for (at, import) in imports.iter().enumerate() {
        let (count, out) = (import.read().unwrap(), folder.path().join(format!("new/{at}")));
        let report = certify(&count).unwrap();
        let inputs = report.write(&out).unwrap();
        assert_eq!(report.write(&out).unwrap(), inputs);
        let run = saylau([Path::new("verify"), &out, Path::new("--inputs"), &inputs]);
        assert_eq!(run.code, Some(0), "{}{}", run.stdout, run.stderr);
    }
}

#[test]
fn doubtful_input_and_overwriting_are_rejected() {
    let refusal = |import: Import| certify(&import.read().unwrap()).map(drop).unwrap_err();
    let bad = refusal(president(CsvFile::bytes("a.csv", "candidate,votes\nAsh,5\nElm,4O\n")));
    assert_like(bad.to_string(), "not certified: a.csv:3:5: @finding-votes-not-a-number(cell=4O)");
    let tie = refusal(president(CsvFile::bytes("a.csv", "candidate,votes\nAsh,4\nElm,3\nOak,3\n")));
    assert!(matches!(tie, CertifyError::Refused(reasons) if reasons.len() == 1));
    let ballots = president(CsvFile::bytes("a.csv", "choice\nAsh\nAsh\nElm\n"));
    assert!(matches!(refusal(ballots.clone().without_digests()), CertifyError::NoDigests));

    let folder = tempfile::tempdir().unwrap();
    let (file, out) = (folder.path().join("a.csv"), folder.path().join("out"));
    fs::write(&file, "choice\nElm\nAsh\nElm\n").unwrap();
    let count = president(&file).read().unwrap();
    fs::write(&file, "choice\nAsh\nAsh\nElm\n").unwrap();
    assert!(matches!(certify(&count).unwrap().write(&out), Err(CertifyError::InputChanged(_))));
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    certify(&ballots.read().unwrap()).unwrap().write(&out).unwrap();
    assert!(matches!(certify(&count).unwrap().write(&out), Err(CertifyError::InputsExist(_))));
}

/// The votes of each name, or the codes of the questions.
type Reading = Result<Vec<(String, u64)>, Vec<String>>;

fn votes_in(record: &str) -> Vec<(String, u64)> {
    let record: Record = serde_json::from_str(record).unwrap();
    let contest = &record.election.contests[0];
    let paper = &contest.constituencies[0];
    let names = paper.options.iter().map(|option| option.id.as_str().to_owned());
    names.zip(record.count_of(&contest.id, &paper.id).unwrap().votes.iter().copied()).collect()
}

fn read_by_import(file: &Path) -> Reading {
    match president(file).read_or_ask() {
        Ok(count) => Ok(count.outcomes().unwrap().remove(0).votes),
        Err(error) => Err(error.questions().iter().map(|question| question.check.code().to_owned()).collect()),
    }
}

fn read_by_election(file: &Path) -> Reading {
    let election = Election::new(Kind::President, DAY.parse().unwrap()).ballots(Input::path(file));
    match election.certify() {
        Ok(result) => {
            let out = file.with_file_name("by-election");
            result.write_to(&out).unwrap();
            Ok(votes_in(&fs::read_to_string(out.join("record.json")).unwrap()))
        }
        Err(error) => Err(error.questions().iter().map(|question| question.check().unwrap().to_owned()).collect()),
    }
}

fn read_by_command(file: &Path) -> Reading {
    let out = file.with_file_name("by-command");
    let options = ["--kind=president", "--date", DAY, "--json", "--message-format=json", "--out"];
    let run = saylau([&["certify", file.to_str().unwrap()], &options[..], &[out.to_str().unwrap()]].concat());
    let lines = run.stderr.lines().map(|line| serde_json::from_str::<serde_json::Value>(line).unwrap());
    let questions = lines.flat_map(|line| line["questions"].as_array().cloned().unwrap_or_default());
    match run.code {
        Some(0) => Ok(votes_in(&run.stdout)),
        _ => Err(questions.map(|question| question["check"].as_str().unwrap().to_owned()).collect()),
    }
}

#[test]
fn import_election_and_command_read_files_alike() {
    let counted = |ash, elm| Ok(vec![("Ash".to_owned(), ash), ("Elm".to_owned(), elm)]);
    let asked = |codes: &str| Err(codes.split(' ').map(str::to_owned).collect());
    let cases: [(&[u8], Reading); 14] = [
        (b"ballot,choice\n1,Ash\n2,Elm\n3,Ash\n4,Ash\n5,invalid\n", counted(3, 1)),
        (b"station;candidate;votes\n1;Ash;1 204\n1;Elm;311\n", counted(1204, 311)),
        (b"Results\n\nstation\tAsh\tElm\n1\t41\t22\n2\t37\t19\nTotal\t78\t41\n", counted(78, 41)),
        (b"\xf3\xf7\xe0\xf1\xf2\xee\xea,Ash,Elm\n1,41,22\n2,37,19\n", counted(78, 41)),
        (b"candidate,Station 1,Station 2\nAsh,41,37\nElm,22,19\n", counted(78, 41)),
        (b"Ash: 41\nElm: 22\n", counted(41, 22)),
        (b"voter,choice,weight\nann,Ash,3\nbo,Elm,9\ncy,Ash,4\n", counted(7, 9)),
        (b"ballot,choice,status\n1,Ash,cast\n2,Elm,cancelled\n3,Ash,cast\n", asked("row-status")),
        (b"ballot,choice,flag\n1,Ash,\n2,Elm,x\n3,Ash,\n4,Elm,\n", asked("column-unexplained")),
        (b"voter,choice\nann,Ash\nbo,Elm\nann,Ash\n", asked("ballot-repeated")),
        (b"station,Ash,Elm\n1,310,335\n2,,341\n", asked("figure-missing")),
        (b"station,voters,Ash,Elm\n1,900,310,335\n2,90,296,341\n", asked("voters-differ")),
        (b"contest,candidate,votes\nA,Ash,31\nA,Elm,23\nB,Oak,29\nB,Fir,24\n", asked("several-votes")),
        (b"choice\nAshford\nAshfort\nAshford\n\\N\n", asked("odd-name names-alike")),
    ];
    for (content, expected) in cases {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("votes.csv");
        fs::write(&file, content).unwrap();
        let readings = [read_by_import, read_by_election, read_by_command].map(|read| read(&file));
        assert_eq!(readings.each_ref(), [&expected; 3], "{}", String::from_utf8_lossy(content));
    }
}

#[test]
fn import_records_a_lot() {
    let file = CsvFile::bytes("votes.csv", "candidate,votes\nAsh,40\nElm,30\nFir,30\n");
    let import = Import::new(ContestKind::President, DAY.parse().unwrap()).file(file);
    let verdict = |import: &Import| {
        serde_json::to_value(&import.read().unwrap().outcomes().unwrap()[0]).unwrap()["verdict"].take()
    };
    assert_eq!(verdict(&import), serde_json::json!({"tie": {"among": ["Elm", "Fir"], "places": 1}}));
    assert_like(import.clone().lot("Ash").read().unwrap_err().message(), "@lot-matches-no-tie(name=Ash)");

    let drawn = import.lot("fir");
    assert_eq!(verdict(&drawn), serde_json::json!({"runoff": ["Ash", "Fir"]}));
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    let inputs = certify(&drawn.read().unwrap()).unwrap().write(&out).unwrap();
    let run = saylau(["verify", out.to_str().unwrap(), "--inputs", inputs.to_str().unwrap()]);
    assert_eq!(run.code, Some(0), "{}", run.output());
}

#[test]
fn ingest_alone_rejects_signed_results() {
    let folder = crate::program::fixtures().join("oddities/a-nation-of-two-districts");
    let error = saylau_ingest::load(&folder, &saylau_ingest::Options::default()).unwrap_err();
    assert!(error.message().contains_like("@signed-needs-full-crate()"), "{}", error.message());
}
