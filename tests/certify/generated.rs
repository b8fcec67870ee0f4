//! Tests seeded random elections of 1999 in various layouts. The winners are computed here from Articles 41(5) and
//! 51(5).

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::{Outcome, Workdir};

/// The vocabulary of a file: headers (number, region, constituency, station, scanner, candidate, list), the word for a
/// spoilt ballot, candidates, and lists.
type Vocabulary = ([&'static str; 7], &'static str, [&'static str; 16], [&'static str; 5]);

#[rustfmt::skip]
const WORDS: [Vocabulary; 3] = [
    (["Ballot no.", "Region", "Constituency", "Polling station", "Scanner", "Candidate", "Party list"], "spoilt",
     ["Abenov", "Bekova", "Dauletov", "Esenova", "Frolov", "Galieva", "Iskakov", "Kim", "Lebedeva", "Mukanov", "Nurlanova", "Ospanov", "Petrenko", "Rakhimova", "Sultanov", "Tulegen"],
     ["Harvest", "Concord", "New Road", "Workers", "Green Steppe"]),
    (["№ бюллетеня", "Область", "Округ", "Участок", "Сканер", "Кандидат", "Партия"], "испорчен",
     ["Абенов", "Бекова", "Даулетов", "Есенова", "Фролов", "Галиева", "Искаков", "Ким", "Лебедева", "Муканов", "Нурланова", "Оспанов", "Петренко", "Рахимова", "Султанов", "Тулеген"],
     ["Урожай", "Согласие", "Новый путь", "Труд", "Зелёная степь"]),
    (["Бюллетень нөмірі", "Облыс", "Сайлау округі", "Учаске", "Құрылғы", "Үміткер", "Партиялық тізім"], "жарамсыз",
     ["Әбенов", "Бекова", "Дәулетов", "Есенова", "Жұмабай", "Ғалиева", "Ысқақов", "Ким", "Қасымова", "Мұқанов", "Нұрланова", "Оспанов", "Өмірбек", "Рахымова", "Сұлтанов", "Төлеген"],
     ["Өнім", "Келісім", "Жаңа жол", "Еңбек", "Жасыл дала"]),
];

/// Ballots in each of the four constituencies, and the spoilt ones among them.
const BALLOTS: u64 = 200;
const SPOILT: u64 = 6;

struct Rng(u64);

impl Rng {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % limit
    }

    fn shuffle<T>(&mut self, all: &mut [T]) {
        (1..all.len()).for_each(|at| all.swap(at, self.below(at + 1)));
    }
}

type Votes = BTreeMap<String, u64>;

/// Generates votes for three candidates. The first has exactly half of all ballots, one more, or clearly fewer or more.
fn race(names: &[&str], times: u64, rng: &mut Rng) -> Votes {
    let half = times * BALLOTS / 2;
    let first = [half, half + 1, half * 4 / 5, half * 6 / 5][rng.below(4)];
    let rest = times * (BALLOTS - SPOILT) - first;
    names.iter().map(|name| (*name).to_owned()).zip([first, rest * 3 / 5, rest - rest * 3 / 5]).collect()
}

fn majority(votes: Votes, ballots: u64) -> Outcome {
    let mut names: Vec<String> = votes.keys().cloned().collect();
    names.sort_by_key(|name| Reverse(votes[name]));
    let (kind, places) = if 2 * votes[&names[0]] > ballots { ("elected", 1) } else { ("runoff", 2) };
    (votes, kind.to_owned(), names.into_iter().take(places).map(|name| (name, 1)).collect())
}

/// Allocates ten seats by largest remainder among lists with 7 % of all ballots. The fourth list has exactly 7 %, or
/// one vote fewer.
fn lists(names: &[&str], rng: &mut Rng) -> Outcome {
    let fourth = 56 - rng.below(2) as u64;
    let votes = [371, 203, 121, fourth, 81 - fourth];
    let votes: Votes = names.iter().map(|name| (*name).to_owned()).zip(votes).collect();
    let mut admitted: Vec<_> = votes.iter().filter(|(_, votes)| 100 * **votes >= 7 * 4 * BALLOTS).collect();
    let all: u64 = admitted.iter().map(|(_, votes)| **votes).sum();
    let left = 10 - admitted.iter().map(|(_, votes)| 10 * **votes / all).sum::<u64>();
    admitted.sort_by_key(|(_, votes)| Reverse(10 * **votes % all));
    let seats = admitted
        .iter()
        .zip(0..)
        .map(|((name, votes), at)| ((*name).clone(), 10 * **votes / all + u64::from(at < left)));
    let seats = seats.filter(|(_, seats)| *seats > 0).collect();
    (votes, "seats".to_owned(), seats)
}

/// Returns the choice on each ballot, shuffled.
fn cast(votes: &Votes, ballots: u64, spoilt: &str, rng: &mut Rng) -> Vec<String> {
    let mut all: Vec<String> = votes.iter().flat_map(|(name, votes)| (0..*votes).map(|_| name.clone())).collect();
    all.resize(usize::try_from(ballots).unwrap(), spoilt.to_owned());
    rng.shuffle(&mut all);
    all
}

/// Writes one or two choice columns with their locations, and returns the file names.
fn save(dir: &Workdir, name: &str, headers: [&str; 7], choices: [Option<&Vec<String>>; 2], rng: &mut Rng) -> String {
    let mut columns: Vec<usize> = (0..7).filter(|at| *at < 5 || choices[at - 5].is_some()).collect();
    rng.shuffle(&mut columns);
    let (separator, end) = ([",", ";", "\t"][rng.below(3)], ["\n", "\r\n"][rng.below(2)]);
    let line = |cells: [&str; 7]| columns.iter().map(|at| cells[*at]).collect::<Vec<_>>().join(separator) + end;
    let (head, files, encoding) =
        (["", "1999\n\n"][rng.below(2)].to_owned() + &line(headers), 1 + rng.below(2), rng.below(3));
    let (mut texts, is_anew) = (vec![head; files], rng.below(3) == 0);
    for at in 0..800 {
        let places = [if is_anew { at % 50 + 1 } else { 7001 + at }, at / 200 + 1, 101 + at / 50]
            .map(|number| number.to_string());
        let (region, scanner) = (["Akmola", "Turgai"][at / 400], format!("S{}", 1 + rng.below(3)));
        let [candidate, list] = choices.map(|cells| cells.map_or("", |cells| &cells[at]));
        texts[at / 400 % files] += &line([&places[0], region, &places[1], &places[2], &scanner, candidate, list]);
    }
    for (at, text) in texts.iter().enumerate() {
        let marked = format!("\u{feff}{text}");
        let saved = [
            text.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        ];
        dir.save(&format!("{name}/part-{at}.csv"), &saved[encoding]);
    }
    name.to_owned()
}

/// Generates an election, and returns its command line and expected outcomes.
fn generate(dir: &Workdir, kind: &str, rng: &mut Rng) -> (String, BTreeSet<Outcome>) {
    let (headers, spoilt, mut names, parties) = WORDS[rng.below(WORDS.len())];
    rng.shuffle(&mut names);
    let (mut outcomes, mut more) = (BTreeSet::new(), String::new());
    let seats = if kind == "president" { 1 } else { 4 };
    let ballots = 4 * BALLOTS / seats;
    let mut candidates = Vec::new();
    for names in names.chunks(3).take(usize::try_from(seats).unwrap()).filter(|_| kind != "majilis-list") {
        let outcome = majority(race(names, 4 / seats, rng), ballots);
        candidates.extend(cast(&outcome.0, ballots, spoilt, rng));
        if kind == "president" && outcome.1 == "runoff" {
            // A plurality wins the second round, even without half of the ballots.
            let votes: Votes = outcome.2.keys().cloned().zip([390, 389]).collect();
            let second = save(dir, "second", headers, [Some(&cast(&votes, ballots, spoilt, rng)), None], rng);
            more = format!("--second-round {second} --second-date 1999-10-24");
            let winner = votes.keys().take(1).map(|name| (name.clone(), 1)).collect();
            outcomes.insert((votes, "elected".to_owned(), winner));
        }
        outcomes.insert(outcome);
    }
    let by_lists = matches!(kind, "majilis" | "majilis-list").then(|| lists(&parties, rng));
    let list = by_lists.as_ref().map(|(votes, ..)| cast(votes, 4 * BALLOTS, spoilt, rng));
    outcomes.extend(by_lists);
    let first = save(dir, "first", headers, [Some(&candidates).filter(|cells| !cells.is_empty()), list.as_ref()], rng);
    (format!("{first} --kind {kind} --date 1999-10-10 {more}"), outcomes)
}

fn assert_outcomes(kind: &str) {
    for seed in 0..6 {
        let dir = Workdir::new();
        let (line, expected) = generate(&dir, kind, &mut Rng(seed * 1000 + kind.len() as u64));
        assert_eq!(dir.certify(&line, &[]), expected, "seed {seed}");
    }
}

#[test]
fn president_in_one_or_two_rounds() {
    assert_outcomes("president");
}

#[test]
fn party_lists_at_threshold() {
    assert_outcomes("majilis-list");
}

#[test]
fn constituencies_with_separate_ballot_papers() {
    assert_outcomes("majilis-constituency");
}

#[test]
fn majilis_with_both_votes_in_one_row() {
    assert_outcomes("majilis");
}
