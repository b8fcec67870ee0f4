//! Tests that every station has a valid proof and that altered proofs are rejected.

use serde_json::{Value, json};

use saylau_record::proof::{At, Proof, Refusal, Step, Subject, TreeLevel, Wanted, prove};
use saylau_report::{Documents, proof_page, render_disproved};
use saylau_tally::count::ContestCount;
use saylau_tally::text::Language;
use saylau_testing::Like;

use crate::samples::{Sample, all, constituencies, id, majilis_2004};

struct Fixture {
    documents: Documents,
}

impl Fixture {
    fn new(sample: &Sample) -> Self {
        Self { documents: Documents::of(&sample.certification()).unwrap() }
    }

    fn file(&self, name: &str) -> &[u8] {
        self.documents.file(name).unwrap()
    }

    fn prove(&self, wanted: &Wanted) -> Result<Proof, saylau_record::error::Error> {
        prove(self.documents.record(), self.file("record.json"), self.file("results.csv"), wanted)
    }

    fn check(&self, proof: &Proof) -> Result<(), Refusal> {
        proof.verify_with_record(self.documents.record(), self.file("record.json")).map(drop)
    }
}

fn wanted(contest: &str, station: &str) -> Wanted {
    Wanted { contest: Some(id(contest)), station: Some(id(station)), ..Wanted::default() }
}

#[test]
fn station_proofs_round_trip() {
    for (name, sample) in all() {
        let fixture = Fixture::new(&sample);
        for count in &sample.counts {
            // Each proof rebuilds the tree, so check only a few stations, including the first and the last.
            let step = (count.stations.len() / 6).max(1);
            for station in count.stations.iter().step_by(step).chain(count.stations.last()) {
                let wanted = Wanted {
                    constituency: Some(station.constituency.clone()),
                    ..wanted(count.contest.as_str(), station.station.as_str())
                };
                let proof = fixture.prove(&wanted).unwrap();
                assert_eq!(*proof.subject.count(), station.count, "{name}");
                let read = Proof::read(&proof.to_bytes().unwrap()).unwrap();
                assert_eq!(read, proof);
                fixture.check(&read).unwrap();
                let root = fixture.documents.record().roots.iter().find(|root| root.contest == count.contest).unwrap();
                let proved = read.verify_with_root(&root.sha256.to_uppercase()).unwrap();
                assert_eq!(proved.nation, root.count);
            }
        }
    }
}

#[test]
fn proves_region_and_constituency_sums() {
    let sample = majilis_2004();
    let fixture = Fixture::new(&sample);
    let sums = sample.counts[0].sums().unwrap();
    let region = Wanted { region: Some(id("AKM")), ..Wanted::default() };
    let proof = fixture.prove(&region).unwrap();
    assert_eq!(*proof.subject.count(), sums.regions[&id("nation")][&id("AKM")]);
    fixture.check(&proof).unwrap();
    let nation = Wanted { constituency: Some(id("nation")), ..Wanted::default() };
    let proof = fixture.prove(&nation).unwrap();
    assert_eq!(*proof.subject.count(), sums.constituencies[&id("nation")]);
    fixture.check(&proof).unwrap();
}

/// Returns the count of the contest whose constituencies have different ballot papers.
fn count_with_distinct_papers(sample: &Sample) -> &ContestCount {
    let several = |count: &&ContestCount| {
        let contest = sample.election.contest(&count.contest).unwrap();
        contest.constituencies.windows(2).any(|pair| pair[0].options != pair[1].options)
    };
    sample.counts.iter().find(several).unwrap()
}

/// Collects a JSON pointer to every leaf value.
fn collect_pointers(value: &Value, at: &str, all: &mut Vec<String>) {
    match value {
        Value::Object(members) => {
            for (name, member) in members {
                collect_pointers(member, &format!("{at}/{name}"), all);
            }
        }
        Value::Array(elements) => {
            for (index, element) in elements.iter().enumerate() {
                collect_pointers(element, &format!("{at}/{index}"), all);
            }
        }
        _ => all.push(at.to_owned()),
    }
}

/// Returns a slightly different value of the same type.
fn mutate(value: &Value) -> Value {
    match value {
        Value::Number(number) => json!(number.as_u64().unwrap() ^ 1),
        Value::Bool(flag) => json!(!flag),
        // Change the last character of a hash or name.
        Value::String(text) => {
            let last = if text.ends_with('0') { '1' } else { '0' };
            json!(format!("{}{last}", &text[..text.len() - text.chars().last().unwrap().len_utf8()]))
        }
        other => panic!("{other}"),
    }
}

#[test]
fn rejects_any_changed_value() {
    for (sample, station) in [(majilis_2004(), "AKM-2"), (constituencies(), "")] {
        let fixture = Fixture::new(&sample);
        let count = if station.is_empty() { count_with_distinct_papers(&sample) } else { &sample.counts[0] };
        let station = if station.is_empty() { count.stations[1].station.as_str() } else { station };
        let wanted = Wanted {
            constituency: count
                .stations
                .iter()
                .find(|row| row.station.as_str() == station)
                .map(|row| row.constituency.clone()),
            ..wanted(count.contest.as_str(), station)
        };
        let proof = fixture.prove(&wanted).unwrap();
        let whole: Value = serde_json::from_slice(&proof.to_bytes().unwrap()).unwrap();
        let mut all = Vec::new();
        collect_pointers(&whole, "", &mut all);
        assert!(all.len() > 20);
        for pointer in &all {
            let mut forged = whole.clone();
            let value = forged.pointer_mut(pointer).unwrap();
            *value = mutate(value);
            let checked = Proof::read(&serde_json::to_vec(&forged).unwrap()).and_then(|proof| fixture.check(&proof));
            let refusal = checked.expect_err(pointer);
            for language in Language::ALL {
                let text = render_disproved(&refusal, language);
                assert!(!text.contains("\n  proof-") && !text.contains("{$"), "{text}");
            }
        }
    }
}

/// The URL-safe Base64 alphabet in which neighbours are encoded.
const LETTERS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

#[test]
fn rejects_any_bit_flip_in_neighbour() {
    let fixture = Fixture::new(&majilis_2004());
    let proof = fixture.prove(&wanted("lists", "AKM-2")).unwrap();
    let whole: Value = serde_json::from_slice(&proof.to_bytes().unwrap()).unwrap();
    let text = whole["path"][0][0].as_str().unwrap();
    assert!(text.len() > 60);
    for place in 0..text.len() {
        let letter = LETTERS.find(&text[place..=place]).unwrap();
        for bit in 0..6 {
            let other = letter ^ (1 << bit);
            let mut forged = whole.clone();
            forged["path"][0][0] =
                json!(format!("{}{}{}", &text[..place], &LETTERS[other..=other], &text[place + 1..]));
            let read = Proof::read(&serde_json::to_vec(&forged).unwrap());
            assert!(read.and_then(|proof| fixture.check(&proof)).is_err(), "letter {place}, bit {bit}");
        }
    }
}

#[test]
fn rejection_reasons_are_distinct() {
    let fixture = Fixture::new(&majilis_2004());
    let proof = fixture.prove(&wanted("lists", "AKM-2")).unwrap();
    let with = |change: &dyn Fn(&mut Value)| {
        let mut value: Value = serde_json::from_slice(&proof.to_bytes().unwrap()).unwrap();
        change(&mut value);
        Proof::read(&serde_json::to_vec(&value).unwrap()).and_then(|proof| fixture.check(&proof))
    };
    assert_eq!(with(&|_| {}), Ok(()));
    assert!(matches!(Proof::read(b""), Err(Refusal::NotAProof(_))));
    assert!(matches!(with(&|proof| proof["format"] = json!("saylau-proof-1")), Err(Refusal::NotAProof(_))));
    assert!(matches!(with(&|proof| proof["subject"]["count"]["note"] = json!(1)), Err(Refusal::NotAProof(_))));
    assert!(matches!(with(&|proof| proof["subject"]["count"]["votes"][0] = json!(-1)), Err(Refusal::NotAProof(_))));
    let large = |proof: &mut Value| proof["subject"]["count"]["votes"][0] = json!(9_007_199_254_740_992_u64);
    assert_eq!(with(&large), Err(Refusal::Number(At::Subject)));
    // A neighbour whose votes make the sum too large for a record.
    let with_votes = |votes: u64| {
        let mut forged = proof.clone();
        let (Step::Left(neighbour) | Step::Right(neighbour)) = &mut forged.path[0] else { panic!("a neighbour") };
        neighbour.count.votes[0] = votes;
        Proof::read(&forged.to_bytes().unwrap()).and_then(|proof| fixture.check(&proof))
    };
    assert_eq!(with_votes(9_007_199_254_740_991), Err(Refusal::Number(At::Step(1))));
    assert_eq!(with_votes(9_007_199_254_740_992), Err(Refusal::Number(At::Step(1))));
    assert_eq!(with_votes(1 << 63), Err(Refusal::Neighbour(At::Step(1))));
    let fewer = |proof: &mut Value| drop(proof["subject"]["count"]["votes"].as_array_mut().unwrap().pop());
    assert_eq!(with(&fewer), Err(Refusal::Neighbour(At::Step(1))));
    let emptied = |proof: &mut Value| proof["path"][0][0] = json!("");
    assert_eq!(with(&emptied), Err(Refusal::Neighbour(At::Step(1))));
    // Proofs have a single canonical encoding, so equivalent encodings are rejected.
    let count = proof.subject.count();
    let (account, figure) = count.accounts.iter().next().unwrap();
    assert_eq!(figure.stations, count.stations);
    let non_canonical =
        |proof: &mut Value| proof["subject"]["count"]["accounts"][account.name()] = json!([figure.sum, count.stations]);
    assert!(matches!(with(&non_canonical), Err(Refusal::NotAProof(_))));
    let nobody = |proof: &mut Value| proof["subject"]["count"]["accounts"][account.name()] = json!([0, 0]);
    assert!(matches!(with(&nobody), Err(Refusal::NotAProof(_))));
    let more = |proof: &mut Value| proof["more_accounts"] = json!([]);
    assert!(matches!(with(&more), Err(Refusal::NotAProof(_))));
    let twice = |proof: &mut Value| {
        proof["subject"]["stations"] = json!(["AKM-2", "AKM-2"]);
        proof["subject"]["count"]["stations"] = json!(2);
    };
    assert_eq!(with(&twice), Err(Refusal::Stations { counted: 2, named: 2 }));
    let cut = |proof: &mut Value| drop(proof["path"].as_array_mut().unwrap().pop());
    assert_eq!(with(&cut), Err(Refusal::Levels { expected: 3, found: 2 }));
    let longer = |proof: &mut Value| proof["path"].as_array_mut().unwrap().push(json!([]));
    assert_eq!(with(&longer), Err(Refusal::Levels { expected: 3, found: 4 }));
    let mut restarted = proof.clone();
    restarted.path.insert(0, Step::Part(TreeLevel::Nation));
    assert_eq!(fixture.check(&restarted), Err(Refusal::Order(At::Step(1))));
    let mut unfinished = proof.clone();
    unfinished.path.pop();
    assert_eq!(fixture.check(&unfinished), Err(Refusal::Order(At::End)));
    let alone = |proof: &mut Value| proof["path"][0] = json!([]);
    assert!(matches!(with(&alone), Err(Refusal::Altered { .. })));
    let moved = |proof: &mut Value| proof["subject"]["count"]["votes"][0] = json!(0);
    assert!(matches!(with(&moved), Err(Refusal::Altered { .. })));
    let other = |proof: &mut Value| proof["record_sha256"] = json!("0".repeat(64));
    assert!(matches!(with(&other), Err(Refusal::OtherRecord { .. })));
    assert!(matches!(proof.verify_with_root(&"0".repeat(64)), Err(Refusal::OtherRoot { .. })));
}

#[test]
fn detects_record_that_contradicts_its_root() {
    let fixture = Fixture::new(&majilis_2004());
    let proof = fixture.prove(&wanted("lists", "AKM-2")).unwrap();
    let mut record = fixture.documents.record().clone();
    record.sums[0].constituencies.get_mut(&id("nation")).unwrap().votes[0] += 1;
    let refused = proof.verify_with_record(&record, fixture.file("record.json"));
    assert!(matches!(refused, Err(Refusal::OtherSum(At::Step(_)))), "{refused:?}");
}

#[test]
fn reports_missing_or_ambiguous_subject() {
    let fixture = Fixture::new(&majilis_2004());
    let error = fixture.prove(&wanted("lists", "AKM-9")).unwrap_err().to_string();
    assert!(error.contains_like("@result-row-not-found(wanted=contest `lists`, station `AKM-9`)"), "{error}");
    let sample = constituencies();
    let all = Wanted { contest: Some(count_with_distinct_papers(&sample).contest.clone()), ..Wanted::default() };
    let error = Fixture::new(&sample).prove(&all).unwrap_err().to_string();
    assert!(error.contains_like("@result-row-ambiguous()"), "{error}");
}

#[test]
fn page_shows_figures_in_three_languages() {
    let fixture = Fixture::new(&majilis_2004());
    let proof = fixture.prove(&wanted("lists", "AKM-2")).unwrap();
    let Subject::Station { count, .. } = &proof.subject else { panic!("a station") };
    let page = String::from_utf8(proof_page(&proof, fixture.documents.record()).unwrap()).unwrap();
    let figure = saylau_i18n::numbers::whole(count.votes[0], Language::English);
    for text in ["lang=\"kk\"", "lang=\"ru\"", "lang=\"en\"", "@proof-station(stations=AKM-2)", &proof.root, &figure] {
        assert!(page.contains_like(text), "{text}");
    }
    assert!(!page.contains("proof-kicker"), "a message is missing");
    // The constituency is omitted if the contest has only one.
    let places = page.split("<p class=\"places\">").nth(1).and_then(|rest| rest.split("</p>").next()).unwrap();
    assert_eq!(places.matches(" · ").count(), 1, "{places}");
    // The page embeds the proof and can be checked like a proof file.
    assert_eq!(Proof::read(page.as_bytes()), Ok(proof.clone()));
    let forged = page.replacen("\"votes\":[", "\"votes\":[1", 1);
    assert!(Proof::read(forged.as_bytes()).is_ok_and(|proof| fixture.check(&proof).is_err()));
    let cut = page.split("</script>").next().unwrap();
    assert!(matches!(Proof::read(cut.as_bytes()), Err(Refusal::NotAProof(_))));
}

/// A small deterministic pseudo-random number generator.
struct Rng(u64);

impl Rng {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

#[test]
fn random_proofs_verify_unless_altered() {
    let mut rng = Rng(2004);
    for _ in 0..12 {
        let mut sample = if rng.below(2) == 0 { majilis_2004() } else { constituencies() };
        let kept = 1 + rng.below(24);
        for count in &mut sample.counts {
            let all = count.stations.len() as u64;
            count.stations.retain(|_| rng.below(all) < kept);
            for row in &mut count.stations {
                if rng.below(4) == 0 {
                    row.region = None;
                }
                for votes in &mut row.count.votes {
                    *votes = rng.below(3000);
                }
            }
        }
        let fixture = Fixture::new(&sample);
        for count in &sample.counts {
            for row in &count.stations {
                let wanted = Wanted {
                    constituency: Some(row.constituency.clone()),
                    ..wanted(count.contest.as_str(), row.station.as_str())
                };
                let proof = fixture.prove(&wanted).unwrap();
                fixture.check(&proof).unwrap();
                let mut forged = proof.clone();
                let Subject::Station { count, .. } = &mut forged.subject else { panic!("a station") };
                count.votes[0] += 1;
                assert!(matches!(fixture.check(&forged), Err(Refusal::Altered { .. })));
            }
        }
    }
}
