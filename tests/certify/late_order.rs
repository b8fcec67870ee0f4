//! Adding files one by one, in any order, gives the sums and outcomes of giving them at once.

use std::collections::{BTreeMap, BTreeSet};

use saylau::{Date, Election, ElectionResult, Input, Kind, Rule};
use saylau_testing::stride;
use serde_json::Value;

/// A linear congruential generator, so that every run tests the same elections.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % bound
    }

    fn shuffle<T>(&mut self, items: &mut [T]) {
        for index in 1..items.len() {
            items.swap(index, self.below(index + 1));
        }
    }
}

/// The votes by name, and the outcome, of each constituency.
type Results = BTreeSet<(String, BTreeMap<String, u64>, String)>;

fn results(result: &ElectionResult) -> Results {
    let record: Value = serde_json::from_slice(result.files().get("record.json").unwrap()).unwrap();
    let all = |list: &Value| list.as_array().cloned().unwrap_or_default();
    let mut found = Results::new();
    for (index, contest) in all(&record["election"]["contests"]).iter().enumerate() {
        for (paper, decided) in
            all(&contest["constituencies"]).iter().zip(all(&record["results"][index]["determinations"]))
        {
            let id = paper["id"].as_str().unwrap();
            let votes = all(&record["sums"][index]["constituencies"][id]["votes"]);
            let names = all(&paper["options"]).into_iter().map(|option| option["id"].as_str().unwrap().to_owned());
            // Lists and tied candidates are in ballot order, which follows the first file.
            let mut outcome = decided["outcome"].clone();
            for list in ["/seats", "/question/among"] {
                outcome
                    .pointer_mut(list)
                    .and_then(Value::as_array_mut)
                    .into_iter()
                    .for_each(|list| list.sort_by_key(Value::to_string));
            }
            let votes = names.zip(votes.iter().map(|votes| votes.as_u64().unwrap()));
            found.insert((id.to_owned(), votes.collect(), outcome.to_string()));
        }
    }
    found
}

/// Returns a file with three stations from number `first` on, and adds its votes to `sums`.
fn file(
    random: &mut Random,
    (constituency, first): (Option<usize>, usize),
    (header, names): (&str, &[&str]),
    are_ballots: bool,
    sums: &mut BTreeMap<String, u64>,
) -> String {
    let mut names = names.to_vec();
    random.shuffle(&mut names);
    let (place_header, place) = constituency.map_or_default(|number| ("constituency,", format!("{number},")));
    let mut text = format!("{place_header}station,{header},{}\n", if are_ballots { "ballot" } else { "votes" });
    for station in first..first + 3 {
        for (index, name) in names.iter().enumerate() {
            let votes = 20 + random.below(if are_ballots { 20 } else { 600 });
            *sums.entry((*name).to_owned()).or_default() += votes as u64;
            let numbers = if are_ballots {
                (0..votes).map(|ballot| station * 1000 + index * 100 + ballot).collect()
            } else {
                vec![votes]
            };
            text.extend(numbers.into_iter().map(|number| format!("{place}{station},{name},{number}\n")));
        }
    }
    text
}

#[test]
fn file_order_does_not_affect_result() {
    let people = [["Ash", "Elm", "Oak"], ["Fir", "Yew", "Pine"], ["Birch", "Larch", "Maple"]];
    let parties = ["River", "Hill", "Steppe", "Lake"];
    for seed in (0..12).step_by(stride(5)) {
        let (mut random, mut sums, mut files) = (Random(seed), BTreeMap::new(), Vec::new());
        let (date, are_ballots) = (Date::new(2004, 9, 19).unwrap(), seed % 2 == 1);
        let election = match seed % 3 {
            0 => Election::new(Kind::President, date),
            1 => Election::new(Kind::Majilis, date),
            _ => Election::new(Kind::Custom, date).rule(Rule::PartyList).seats(7),
        };
        for region in 0..4 {
            let first = 100 + 10 * region;
            let mut add = |place, paper| files.push(file(&mut random, (place, first), paper, are_ballots, &mut sums));
            match seed % 3 {
                0 => add(None, ("candidate", &people[0][..])),
                1 => {
                    add(Some(region % 3 + 1), ("candidate", &people[region % 3][..]));
                    add(None, ("party", &parties[..]));
                }
                _ => add(None, ("party", &parties[..])),
            }
        }
        let mut inputs: Vec<Input> =
            files.into_iter().enumerate().map(|(index, text)| Input::bytes(&format!("{index}.csv"), text)).collect();
        let certify = |election: Election| {
            election.option("provisional", true).certify().unwrap_or_else(|error| panic!("seed {seed}: {error}"))
        };
        let at_once = results(&certify(inputs.iter().cloned().fold(election.clone(), Election::ballots)));
        assert_eq!(at_once.iter().flat_map(|(_, votes, _)| votes.clone()).collect::<BTreeMap<_, _>>(), sums);

        random.shuffle(&mut inputs);
        let mut result = certify(election.ballots(inputs.remove(0)));
        while !inputs.is_empty() {
            let stored = Election::stored(Input::folder("election", result.election_files().unwrap()));
            let batch = inputs.drain(..=random.below(inputs.len().min(2)));
            result = certify(batch.fold(stored, Election::ballots));
        }
        assert_eq!(results(&result), at_once, "seed {seed}");
        let folder = Input::folder("election", result.election_files().unwrap());
        assert!(saylau::verify_with_inputs(&result.files(), &folder).unwrap().passed(), "seed {seed}");
    }
}
