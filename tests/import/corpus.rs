//! The inputs in `fixtures/layouts/` give the right votes or stop. They are never counted wrongly.

use std::fs;
use std::path::Path;
use std::thread;

use saylau::{Date, Election, Input, Kind, Language, Reading};
use saylau_testing::stride;
use serde::Deserialize;

use super::election::workbook;
use crate::program::fixtures;

/// At least this many cases are counted, so that stopping on every input does not pass.
const MIN_COUNTED: usize = 1_000;

/// The votes of each contest in each constituency, in descending order and without zeros.
type Votes = Vec<Vec<u64>>;

#[derive(Deserialize)]
struct Theme {
    case: Vec<Case>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    /// File names, and options of `saylau certify` as `--name=value` or `--name`.
    args: Vec<String>,
    /// `None` if any count would be wrong.
    votes: Option<Votes>,
    /// The text of each file by its name. A workbook is an array of sheets.
    files: toml::Table,
}

impl Case {
    fn input(&self, name: &str) -> Input {
        let Some(sheets) = self.files[name].as_array() else {
            return Input::bytes(name, self.files[name].as_str().unwrap());
        };
        let names: Vec<_> = sheets.iter().map(|sheet| sheet["sheet"].as_str().unwrap()).collect();
        let lines = |sheet: &toml::Value| sheet["text"].as_str().unwrap().lines().map(str::to_owned).collect();
        Input::bytes(name, workbook(&sheets.iter().map(lines).collect::<Vec<_>>(), &names))
    }

    fn election(&self) -> Election {
        let election = Election::new(Kind::Custom, Date::constant(2026, 1, 1));
        self.args.iter().fold(election, |election, argument| {
            let Some(option) = argument.strip_prefix("--") else { return election.ballots(self.input(argument)) };
            let (name, value) = option.split_once('=').unwrap_or((option, "yes"));
            let election = if self.files.contains_key(value) { election.attach(self.input(value)) } else { election };
            election.option(name, value)
        })
    }

    /// Returns the votes, or `None` if the count stops. Certifying is slow, so only unexpected votes are certified, to
    /// see whether a blocking finding stops them.
    fn count(&self) -> Option<Votes> {
        let election = self.election();
        let read = votes(&election.read().ok()?);
        if self.votes.as_ref() == Some(&read) {
            return Some(read);
        }
        election.certify().ok().map(|result| votes(result.reading()))
    }

    fn describe(&self, counted: &Votes) -> String {
        let expected = self.votes.as_ref().map_or("a stop".to_owned(), |votes| format!("{votes:?}"));
        format!("{}: counted {counted:?}, expected {expected}\n{}\n{}", self.name, self.args.join(" "), self.files)
    }
}

fn votes(reading: &Reading) -> Votes {
    let papers = reading.ballot_papers().iter().map(|paper| {
        let figures = paper.votes(Language::English).into_iter().map(|(_, votes)| votes);
        descending(figures.filter(|votes| *votes > 0).collect())
    });
    descending(papers.filter(|figures| !figures.is_empty()).collect())
}

fn descending<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    items.sort_unstable_by(|one, other| other.cmp(one));
    items
}

fn read_cases(path: &Path) -> Vec<Case> {
    let theme = toml::from_str::<Theme>(&fs::read_to_string(path).unwrap());
    theme.unwrap_or_else(|error| panic!("{}: {error}", path.display())).case
}

/// Returns the cases that do not stop, with their votes.
fn count_all(cases: &[Case]) -> Vec<(&Case, Votes)> {
    let threads = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        let spawn = |first| {
            let share = cases.iter().skip(first).step_by(threads);
            scope.spawn(|| share.filter_map(|case| Some((case, case.count()?))).collect::<Vec<_>>())
        };
        let workers: Vec<_> = (0..threads).map(spawn).collect();
        workers.into_iter().flat_map(|worker| worker.join().unwrap()).collect()
    })
}

#[test]
fn every_layout_gives_the_right_votes_or_stops() {
    let (themes, stride) = (fs::read_dir(fixtures().join("layouts")).unwrap(), stride(11));
    let cases: Vec<Case> =
        themes.flat_map(|theme| read_cases(&theme.unwrap().path()).into_iter().step_by(stride)).collect();
    let counted = count_all(&cases);
    println!("{} cases: {} counted, {} stopped", cases.len(), counted.len(), cases.len() - counted.len());

    let wrong = counted.iter().filter(|(case, votes)| case.votes.as_ref() != Some(votes));
    let wrong: Vec<_> = wrong.map(|(case, votes)| case.describe(votes)).collect();
    assert!(wrong.is_empty(), "{}\n{} cases are counted wrongly", wrong.join("\n"), wrong.len());
    assert!(counted.len() >= MIN_COUNTED / stride, "only {} cases are counted", counted.len());
}

#[test]
fn a_sheet_of_remarks_is_left_out_unless_it_names_a_candidate() {
    let count = |remark: &str| {
        let lines = |text: &str| text.lines().map(str::to_owned).collect::<Vec<_>>();
        let sheets = [lines("station,Ash,Elm\n101,30,20\n102,15,5"), lines(&format!("About this file\n{remark}"))];
        let election = Election::new(Kind::Custom, Date::constant(2026, 1, 1)).option("rule", "plurality");
        election.ballots(Input::bytes("all.ods", workbook(&sheets, &["Votes", "Read me"]))).read().ok()
    };
    assert_eq!(count("Prepared by the office").map(|reading| votes(&reading)), Some(vec![vec![45, 25]]));
    assert!(count("Add ten more to Elm").is_none());
}
