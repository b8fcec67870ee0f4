//! Tests that exports match the record, conform to their formats, and require a result that verifies.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use tempfile::TempDir;

use saylau_record::certification::Certification;
use saylau_record::record::read_record_at;
use saylau_report::{export, export_at, write};
use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::Id;
use saylau_testing::Like;

use crate::samples::{Sample, all, decided, id, majilis_2004, provisional};

/// The time of every export of a sample.
const GENERATED: &str = "2024-02-29T08:15:00Z";

/// An exported sample in a temporary folder.
struct Exported {
    folder: TempDir,
}

impl Exported {
    fn new(sample: &Sample) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let exported = Self { folder };
        let runoffs = sample.election.contests.iter().filter(|contest| contest.first_round().is_some());
        let day =
            Finding::new(Code::SecondRoundDay, Severity::Note).with("date", sample.election.date.tomorrow().unwrap());
        let findings: Vec<_> =
            runoffs.map(|runoff| day.clone().about(&runoff.id)).chain(sample.findings.clone()).collect();
        write(&exported.result(), &Certification { findings: &findings, ..sample.certification() }).unwrap();
        export_at(&exported.result(), &exported.out(), GENERATED.parse().unwrap()).unwrap();
        exported
    }

    fn result(&self) -> PathBuf {
        self.folder.path().join("result")
    }

    fn out(&self) -> PathBuf {
        self.folder.path().join("export")
    }

    fn bytes(&self, name: &str) -> Vec<u8> {
        fs::read(self.out().join(name)).unwrap()
    }

    fn json(&self, name: &str) -> Value {
        serde_json::from_slice(&self.bytes(name)).unwrap()
    }

    fn report(&self) -> Value {
        self.json("election-results.json")
    }

    /// Returns the rows of a table as maps from column name to cell.
    fn table(&self, name: &str) -> Vec<BTreeMap<String, String>> {
        csv::Reader::from_reader(self.bytes(name).as_slice()).deserialize().map(|row| row.unwrap()).collect()
    }
}

/// Returns a sample in which a small station is merged with a neighbour that reports different accounts.
fn merged() -> Sample {
    let sample = majilis_2004();
    let mut counts = sample.counts;
    let row = counts[0].stations.iter_mut().find(|row| row.station == id("AKM-1")).unwrap();
    let votes = row.count.votes.iter().enumerate().map(|(place, _)| u64::from(place < 2)).collect();
    row.count = Count::of_station(votes, [(Account::InBoxes, 2), (Account::Invalid, 0), (Account::OnList, 7)]);
    let min_ballots = vec![10; sample.election.contests.len()];
    Sample { min_ballots, merge_small: true, ..decided(sample.election, "2004", counts) }
}

fn samples() -> Vec<(&'static str, Sample)> {
    all().into_iter().chain([("merged", merged())]).collect()
}

fn array<'a>(value: &'a Value, member: &str) -> &'a [Value] {
    value[member].as_array().map_or(&[], Vec::as_slice)
}

/// The fields that NIST SP 1500-100, version 2.0, requires for each exported class.
const REQUIRED: [(&str, &str); 17] = [
    (
        "ElectionReport",
        "Format GeneratedDate Issuer IssuerAbbreviation SequenceEnd SequenceStart Status VendorApplicationId",
    ),
    ("Election", "ElectionScopeId EndDate Name StartDate Type"),
    ("ReportingUnit", "@id Type"),
    ("Party", "@id Name"),
    ("Candidate", "@id BallotName"),
    ("CandidateContest", "@id ElectionDistrictId Name VotesAllowed"),
    ("PartyContest", "@id ElectionDistrictId Name"),
    ("BallotMeasureContest", "@id ElectionDistrictId Name"),
    ("CandidateSelection", "@id"),
    ("PartySelection", "@id PartyIds"),
    ("BallotMeasureSelection", "@id Selection"),
    ("VoteCounts", "Count GpUnitId Type"),
    ("BallotCounts", "GpUnitId Type"),
    ("OtherCounts", "GpUnitId"),
    ("ExternalIdentifier", "Type Value"),
    ("InternationalizedText", "Text"),
    ("LanguageString", "Content Language"),
];

/// The class that each reference field points to.
const REFERENCES: [(&str, &str); 6] = [
    ("GpUnitId", "ReportingUnit"),
    ("ComposingGpUnitIds", "ReportingUnit"),
    ("ElectionDistrictId", "ReportingUnit"),
    ("ElectionScopeId", "ReportingUnit"),
    ("CandidateIds", "Candidate"),
    ("PartyIds", "Party"),
];

fn collect_objects<'a>(value: &'a Value, all: &mut Vec<&'a serde_json::Map<String, Value>>) {
    match value {
        Value::Object(object) => {
            all.push(object);
            object.values().for_each(|member| collect_objects(member, all));
        }
        Value::Array(elements) => elements.iter().for_each(|element| collect_objects(element, all)),
        _ => {}
    }
}

#[test]
fn objects_have_required_fields_and_valid_references() {
    for (name, sample) in samples() {
        let report = Exported::new(&sample).report();
        let mut all = Vec::new();
        collect_objects(&report, &mut all);
        let class = |object: &serde_json::Map<String, Value>| {
            object["@type"].as_str().unwrap().strip_prefix("ElectionResults.").unwrap().to_owned()
        };
        let mut classes = BTreeMap::new();
        for object in &all {
            let class = class(object);
            let (_, required) = REQUIRED.iter().find(|(known, _)| *known == class).unwrap();
            for member in required.split(' ') {
                assert!(object.contains_key(member), "{name}: {class} without {member}");
            }
            if let Some(id) = object.get("@id") {
                assert!(classes.insert(id.as_str().unwrap(), class).is_none(), "{name}: {id} twice");
            }
        }
        for object in &all {
            for (member, value) in *object {
                let Some((_, target)) = REFERENCES.iter().find(|(known, _)| known == member) else {
                    assert!(!member.ends_with("Id") && !member.ends_with("Ids") || member == "VendorApplicationId");
                    continue;
                };
                let ids = value.as_array().map_or_else(|| vec![value], |ids| ids.iter().collect());
                for id in ids {
                    let found = classes.get(id.as_str().unwrap()).map(String::as_str);
                    assert_eq!(found, Some(*target), "{name}: {member} {id}");
                }
            }
        }
    }
}

/// Returns the record identifier of an exported object.
fn record_id(value: &Value) -> &str {
    value["ExternalIdentifier"][0]["Value"].as_str().unwrap()
}

#[test]
fn unit_votes_match_record_and_subunits() {
    for (name, sample) in samples() {
        let exported = Exported::new(&sample);
        let (report, record) = (exported.report(), read_record_at(&exported.result()).unwrap());
        let units: BTreeMap<&str, &Value> =
            array(&report, "GpUnit").iter().map(|unit| (unit["@id"].as_str().unwrap(), unit)).collect();
        let papers = record.election.contests.iter().zip(&record.sums);
        let papers = papers.flat_map(|(contest, sums)| contest.constituencies.iter().map(move |part| (part, sums)));
        let contests = array(&report["Election"][0], "Contest");
        assert_eq!(contests.len(), papers.clone().count());
        for (contest, (constituency, sums)) in contests.iter().zip(papers) {
            let selections = array(contest, "ContestSelection");
            assert_eq!(selections.len(), constituency.options.len());
            for (place, selection) in selections.iter().enumerate() {
                let counts = array(selection, "VoteCounts").iter().filter(|count| count["Type"] == "total");
                let votes: BTreeMap<&str, u64> = counts
                    .map(|count| (count["GpUnitId"].as_str().unwrap(), count["Count"].as_u64().unwrap()))
                    .collect();
                let district = contest["ElectionDistrictId"].as_str().unwrap();
                let sum = sums.constituencies.get(&constituency.id).map(|count| count.votes[place]);
                assert_eq!(votes.get(district).copied(), sum, "{name}");
                for (region, count) in sums.regions.get(&constituency.id).into_iter().flatten() {
                    let is_region =
                        |unit: &&str| units[unit]["OtherType"] == "region" && record_id(units[unit]) == region.as_str();
                    assert_eq!(votes[votes.keys().find(|unit| is_region(unit)).unwrap()], count.votes[place], "{name}");
                }
                for (unit, number) in &votes {
                    let parts = array(units[unit], "ComposingGpUnitIds");
                    if units[unit]["Type"] == "precinct" || units[unit]["Type"] == "combined-precinct" {
                        continue;
                    }
                    let parts_sum = parts.iter().filter_map(|part| votes.get(part.as_str().unwrap())).sum::<u64>();
                    assert_eq!(parts_sum, *number, "{name}: {unit} is not the sum of its parts");
                }
            }
        }
    }
}

#[test]
fn tables_match_record_and_keys_are_valid() {
    for (name, sample) in samples() {
        let exported = Exported::new(&sample);
        let record = read_record_at(&exported.result()).unwrap();
        let mut votes: BTreeMap<[String; 3], u64> = BTreeMap::new();
        for row in exported.table("votes.csv") {
            let key = ["contest", "constituency", "option"].map(|column| row[column].clone());
            *votes.entry(key).or_default() += row["votes"].parse::<u64>().unwrap();
        }
        let mut expected = BTreeMap::new();
        let ballots = exported.table("ballots.csv");
        for (contest, sums) in record.election.contests.iter().zip(&record.sums) {
            for (constituency, count) in &sums.constituencies {
                let options = &contest.constituency(constituency).unwrap().options;
                for (option, votes) in options.iter().zip(&count.votes) {
                    expected.insert([&contest.id, constituency, &option.id].map(Id::to_string), *votes);
                }
                let is_in_constituency = |row: &&BTreeMap<String, String>| {
                    row["contest"] == contest.id.as_str() && row["constituency"] == constituency.as_str()
                };
                let sum = |column: &str| {
                    let cells = ballots.iter().filter(is_in_constituency).map(|row| row[column].parse::<u64>());
                    cells.sum::<Result<u64, _>>().ok()
                };
                assert_eq!(sum("stations"), Some(count.stations), "{name}");
                for account in Account::ALL {
                    assert_eq!(sum(account.name()), count.account(account), "{name}: {}", account.name());
                }
            }
        }
        assert_eq!(votes, expected, "{name}");
        assert_package_is_valid(&exported, name);
    }
}

/// Checks the digests, columns and keys that `datapackage.json` declares.
fn assert_package_is_valid(exported: &Exported, name: &str) {
    let package = exported.json("datapackage.json");
    let mut keys: BTreeMap<&str, BTreeSet<Vec<String>>> = BTreeMap::new();
    let cells = |row: &BTreeMap<String, String>, columns: &Value| -> Vec<String> {
        columns.as_array().unwrap().iter().map(|column| row[column.as_str().unwrap()].clone()).collect()
    };
    for resource in array(&package, "resources") {
        let bytes = exported.bytes(resource["path"].as_str().unwrap());
        assert_eq!(resource["hash"], format!("sha256:{}", saylau_record::digest::sha256(&bytes)));
        assert_eq!(resource["bytes"], bytes.len());
        let Some(schema) = resource.get("schema") else { continue };
        let header: Vec<_> = array(schema, "fields").iter().map(|field| field["name"].as_str().unwrap()).collect();
        assert!(bytes.starts_with(format!("{}\n", header.join(",")).as_bytes()), "{name}: {header:?}");
        let rows = exported.table(resource["path"].as_str().unwrap());
        if schema.get("primaryKey").is_none() {
            assert_eq!(resource["path"], "outcome.csv");
            continue;
        }
        let primary_keys: BTreeSet<_> = rows.iter().map(|row| cells(row, &schema["primaryKey"])).collect();
        assert_eq!(primary_keys.len(), rows.len(), "{name}: duplicate key in {}", resource["name"]);
        keys.insert(resource["name"].as_str().unwrap(), primary_keys);
    }
    for key in array(&package["resources"][0]["schema"], "foreignKeys") {
        let target_keys = &keys[key["reference"]["resource"].as_str().unwrap()];
        let rows = exported.table("votes.csv");
        assert!(rows.iter().all(|row| target_keys.contains(&cells(row, &key["fields"]))), "{name}: {key}");
    }
}

#[test]
fn unsigned_final_count_is_unofficial_complete() {
    let report = Exported::new(&majilis_2004()).report();
    assert_eq!(report["Status"], "unofficial-complete");
    assert_eq!(report["GeneratedDate"], GENERATED);
    assert_eq!(report["IsTest"], false);
    let election = &report["Election"][0];
    let contest = &election["Contest"][0];
    assert_eq!(contest["@type"], "ElectionResults.PartyContest");
    let seats = array(contest, "ContestSelection").iter().map(|selection| {
        let counts = array(selection, "VoteCounts");
        assert_eq!(counts[0]["GpUnitId"], contest["ElectionDistrictId"]);
        counts.iter().find(|count| count["Type"] == "seats").unwrap()["Count"].as_u64().unwrap()
    });
    // Otan, Ak Zhol, Asar and AIST, as announced by the Central Election Commission.
    assert_eq!(seats.collect::<Vec<_>>(), [7, 1, 1, 1, 0, 0, 0, 0, 0, 0]);
    assert_eq!(contest["ContestSelection"][0]["VoteCounts"][0]["Count"], 2_883_706);
    let ballots = &election["BallotCounts"][0];
    assert_eq!([&ballots["BallotsCast"], &ballots["BallotsRejected"]], [4_893_204, 135_431]);
    assert_eq!(ballots["Type"], "total");
    let languages = array(&election["Name"], "Text").iter().map(|text| text["Language"].as_str().unwrap());
    assert_eq!(languages.collect::<Vec<_>>(), ["kk", "ru", "en"]);
}

#[test]
fn non_final_result_has_no_outcome() {
    let what_if = decided(majilis_2004().election, "1998", majilis_2004().counts);
    for (sample, status, words) in [
        (provisional(), "unofficial-partial", "@state-open()"),
        (what_if, "unofficial-complete", "@state-other-edition()"),
    ] {
        let exported = Exported::new(&sample);
        let (report, package) = (exported.report(), exported.json("datapackage.json"));
        assert_eq!([&report["Status"], &package["status"]], [status, status]);
        assert!(report["Notes"].as_str().unwrap().ends_like(words), "{}", report["Notes"]);
        assert_eq!(report["Notes"], package["description"]);
        assert!(!report.to_string().contains("\"seats\""));
    }
}

#[test]
fn runoff_sets_candidate_statuses() {
    let report = Exported::new(&crate::samples::president_runoff()).report();
    let candidates = array(&report["Election"][0], "Candidate");
    let statuses: Vec<_> =
        candidates.iter().map(|candidate| candidate["PostElectionStatus"].as_str().unwrap()).collect();
    let count = |status| statuses.iter().filter(|found| **found == status).count();
    assert_eq!([count("advanced-to-runoff"), count("winner")], [2, 1], "{statuses:?}");
}

#[test]
fn merged_stations_form_combined_precinct() {
    let exported = Exported::new(&merged());
    let report = exported.report();
    let units = array(&report, "GpUnit");
    let row = units.iter().find(|unit| unit["Type"] == "combined-precinct").unwrap();
    assert_eq!(record_id(row), "AKM-1+AKM-2");
    let parts: Vec<_> = array(row, "ComposingGpUnitIds").iter().collect();
    let named = units.iter().filter(|unit| parts.contains(&&unit["@id"])).map(record_id);
    assert_eq!(named.collect::<Vec<_>>(), ["AKM-1", "AKM-2"]);
    let rows = exported.table("ballots.csv");
    let row = rows.iter().find(|row| row["station"] == "AKM-1+AKM-2").unwrap();
    // Only one of the two stations reported its voters, so the merged row has no total.
    assert_eq!([row["stations"].as_str(), row["on_list"].as_str()], ["2", ""]);
    assert!(!rows.iter().any(|row| row["station"] == "AKM-1"));
}

#[test]
fn unit_voters_come_from_widest_contest() {
    let mut sample = crate::samples::president_runoff();
    let (list, other) = (id("AKM-1"), id("AKM-2"));
    for (contest, count) in sample.counts.iter_mut().enumerate() {
        for row in &mut count.stations {
            let grown = if row.station == other { contest } else { 0 };
            let voters = 10_000_000 + u64::try_from(grown).unwrap();
            row.count.accounts.insert(Account::OnList, saylau_tally::count::Figure { sum: voters, stations: 1 });
        }
    }
    // The runoff was held in one region fewer.
    sample.counts[1].stations.retain(|row| row.region != Some(id("ALA")));
    let edition = sample.edition.name();
    let report = Exported::new(&decided(sample.election, edition, sample.counts)).report();
    let voters = |wanted: &str| {
        let units = array(&report, "GpUnit");
        units.iter().find(|unit| record_id(unit) == wanted).unwrap().get("VotersRegistered").and_then(Value::as_u64)
    };
    assert_eq!(voters(list.as_str()), Some(10_000_000));
    assert_eq!(voters(other.as_str()), None, "the two rounds have different lists there");
    assert_eq!(voters("nation"), Some(480_000_000));
}

#[test]
fn rehearsal_is_marked_as_test() {
    let mut sample = majilis_2004();
    sample.election.id = id("majilis-2004-rehearsal");
    let exported = Exported::new(&decided(sample.election, "2004", sample.counts));
    assert_eq!(exported.report()["IsTest"], true);
}

#[test]
fn formulas_are_escaped_only_in_csv() {
    let mut sample = majilis_2004();
    sample.election.id = id("=НАЦИЯ()");
    sample.election.contests[0].constituencies[0].options[0].id = id("=1+1");
    sample.election.contests[0].constituencies[0].options[0].name = saylau_tally::text::Text::same("@SUM(A1), \"x\"");
    let exported = Exported::new(&decided(sample.election, "2004", sample.counts));
    for file in ["votes.csv", "ballots.csv", "options.csv"] {
        for row in exported.table(file) {
            assert!(row.values().all(|cell| !cell.starts_with(['=', '+', '-', '@'])), "{file}: {row:?}");
        }
    }
    assert_eq!(exported.table("options.csv")[0]["en"], "'@SUM(A1), \"x\"");
    assert_eq!(record_id(&exported.report()["Party"][0]), "=1+1");
    assert!(exported.json("datapackage.json").get("name").is_none(), "the identifier is not a valid package name");
}

fn read_folder(path: &Path) -> BTreeMap<String, Vec<u8>> {
    let files = fs::read_dir(path).unwrap().map(|entry| entry.unwrap());
    files.map(|file| (file.file_name().into_string().unwrap(), fs::read(file.path()).unwrap())).collect()
}

#[test]
fn overwrites_only_an_earlier_export() {
    let exported = Exported::new(&provisional());
    let (result, out) = (exported.result(), exported.out());
    let first = read_folder(&out);
    assert_eq!(first.len(), 6);
    export_at(&result, &out, GENERATED.parse().unwrap()).unwrap();
    assert_eq!(read_folder(&out), first);
    fs::write(out.join("letter.txt"), "dear newsroom").unwrap();
    let error = export(&result, &out).unwrap_err();
    assert_eq!(error.code(), "result-not-a-result");
    assert!(
        error
            .to_string()
            .contains_like("@folder-not-replaceable(name=export, reason=@reason-extra-file(name=letter.txt))"),
        "{error}"
    );
    assert_eq!(read_folder(&out).len(), 7);
    // A result and an export never overwrite each other.
    fs::remove_file(out.join("letter.txt")).unwrap();
    assert!(write(&out, &majilis_2004().certification()).is_err());
    let before = read_folder(&result);
    for inside in [result.clone(), result.join("export"), result.join("no/folder/yet")] {
        let error = export(&result, &inside).unwrap_err();
        assert_eq!(error.code(), "result-not-to-export", "{error}");
    }
    assert_eq!(read_folder(&result), before);
    assert_eq!(fs::read_dir(exported.folder.path()).unwrap().count(), 2, "no temporary files remain");
}

#[test]
fn rejects_altered_truncated_or_missing_result() {
    let exported = Exported::new(&majilis_2004());
    let (result, out) = (exported.result(), exported.folder.path().join("other"));
    let assert_rejected = |file: &str, bytes: &[u8]| {
        let whole = fs::read(result.join(file)).unwrap();
        fs::write(result.join(file), bytes).unwrap();
        let error = export(&result, &out).unwrap_err();
        assert_eq!(error.code(), "result-not-to-export", "{error}");
        assert!(
            error.to_string().contains(file) && error.to_string().contains_like("@reason-not-verified()"),
            "{error}"
        );
        assert!(!out.exists());
        fs::write(result.join(file), whole).unwrap();
    };
    let results = String::from_utf8(fs::read(result.join("results.csv")).unwrap()).unwrap();
    assert_rejected("results.csv", results.replacen("2883706", "2883707", 1).as_bytes());
    assert_rejected("record.json", b"{\"format\":");
    assert_rejected("findings.csv", b"");
    fs::remove_file(result.join("results.csv")).unwrap();
    assert_eq!(export(&result, &out).unwrap_err().code(), "result-not-to-export");
    assert_eq!(export(&exported.folder.path().join("nowhere"), &out).unwrap_err().code(), "result-read");
}
