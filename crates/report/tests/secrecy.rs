//! Tests that rows which reveal how someone voted are detected, and merged on request without changing any sum.

use saylau_record::proof::{Proof, Wanted, prove};
use saylau_report::{CheckKind, Documents, Status, verify, write};
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::finding::{Code, Finding, Place, SetAside, Severity, Source};

use crate::samples::{Sample, decided, id, majilis_2004};

/// Returns a sample with two small stations at the start of a region, one at the end of another, and one unanimous
/// station.
fn with_small_stations(bound: u64) -> Sample {
    let sample = majilis_2004();
    let mut counts = sample.counts;
    let options = counts[0].stations[0].count.votes.len();
    for (station, votes, reported) in
        [("AKM-1", [2, 1], true), ("AKM-2", [3, 0], false), ("ZAP-3", [1, 1], true), ("KAR-2", [400, 0], true)]
    {
        let row = counts[0].stations.iter_mut().find(|row| row.station == id(station)).unwrap();
        let mut all = vec![0; options];
        all[..2].copy_from_slice(&votes);
        let sum = votes.iter().sum();
        let accounts = [(Account::InBoxes, sum), (Account::Invalid, 0), (Account::Issued, sum), (Account::OnList, sum)];
        row.count = Count::of_station(all, accounts);
        if !reported {
            row.count.accounts.remove(&Account::Issued);
        }
    }
    let mut sample = decided(sample.election, "2004", counts);
    sample.min_ballots = vec![bound];
    sample
}

fn findings(documents: &Documents) -> Vec<(String, String)> {
    let mut reader = csv::Reader::from_reader(documents.file("findings.csv").unwrap());
    let rows = reader.records().map(|row| row.unwrap());
    rows.map(|row| (row[0].to_owned(), row[7].to_owned()))
        .filter(|(code, _)| ["few-ballots", "one-choice"].contains(&code.as_str()))
        .collect()
}

#[test]
fn revealing_rows_warn_only_if_enabled() {
    let documents = Documents::of(&with_small_stations(10).certification()).unwrap();
    let pair = |code: &str, station: &str| (code.to_owned(), station.to_owned());
    assert_eq!(
        findings(&documents),
        [
            pair("few-ballots", "AKM-1"),
            pair("few-ballots", "AKM-2"),
            pair("few-ballots", "ZAP-3"),
            pair("one-choice", "AKM-2"),
            pair("one-choice", "KAR-2")
        ]
    );
    assert_eq!(findings(&Documents::of(&with_small_stations(0).certification()).unwrap()), []);
}

#[test]
fn merging_small_stations_preserves_sums() {
    let unmerged = with_small_stations(10);
    let mut merging = unmerged.clone();
    merging.merge_small = true;
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    write(&out, &merging.certification()).unwrap();
    let (unmerged, documents) =
        (Documents::of(&unmerged.certification()).unwrap(), Documents::of(&merging.certification()).unwrap());
    assert_eq!(findings(&documents), []);
    assert_eq!(documents.record().sums, unmerged.record().sums);
    assert_eq!(documents.record().results, unmerged.record().results);
    let merged = &documents.record().secrecy.merged;
    let rows: Vec<&str> = merged.iter().map(|row| row.row.as_str()).collect();
    // A small row at the end of a region is merged into the previous row.
    assert_eq!(rows, ["AKM-1+AKM-2+AKM-3", "KAR-2+KAR-3", "ZAP-2+ZAP-3"]);
    assert_eq!(merged[0].stations, [id("AKM-1"), id("AKM-2"), id("AKM-3")]);
    // Only some of the three stations reported these accounts, so their sums are kept in the record instead of the row.
    assert_eq!(merged[0].accounts.keys().collect::<Vec<_>>(), [&Account::OnList, &Account::Issued]);
    assert_eq!(merged[0].accounts[&Account::Issued], Figure { sum: 3, stations: 1 });
    let results = String::from_utf8(documents.file("results.csv").unwrap().to_vec()).unwrap();
    assert!(results.contains("lists,station,AKM,nation,AKM-1+AKM-2+AKM-3,3,"), "{results}");
    assert!(!results.contains(",AKM-1,"), "the station has no separate row");

    for inputs in [None, Some(with_small_stations(10))] {
        let certification = inputs.as_ref().map(Sample::certification);
        let verification = verify(&out, certification.as_ref()).unwrap();
        assert!(verification.passed(), "{:?}", verification.first_failure());
    }
    for station in ["AKM-2", "AKM-1+AKM-2+AKM-3", "KAR-1"] {
        let wanted = Wanted { station: Some(id(station)), ..Wanted::default() };
        let (record, results) = (documents.file("record.json").unwrap(), documents.file("results.csv").unwrap());
        let proof = prove(documents.record(), record, results, &wanted);
        // A merged row is requested by the name of one of its stations.
        assert_eq!(proof.is_ok(), !station.contains('+'));
        if let Ok(proof) = proof {
            let proof = Proof::read(&proof.to_bytes().unwrap()).unwrap();
            proof.verify_with_record(documents.record(), record).unwrap();
        }
    }
}

#[test]
fn small_region_still_warns_after_merging() {
    let mut sample = with_small_stations(10);
    sample.counts[0].stations.retain(|row| !["AKM-3", "ZAP-1", "ZAP-2"].contains(&row.station.as_str()));
    let mut sample = decided(sample.election, "2004", sample.counts);
    (sample.min_ballots, sample.merge_small) = (vec![10], true);
    let documents = Documents::of(&sample.certification()).unwrap();
    let pair = |code: &str, station: &str| (code.to_owned(), station.to_owned());
    assert_eq!(findings(&documents), [pair("few-ballots", "AKM-1+AKM-2"), pair("few-ballots", "ZAP-3")]);
}

#[test]
fn merged_station_finding_omits_figures() {
    let mut sample = with_small_stations(10);
    sample.merge_small = true;
    let contest = sample.election.contests[0].id.clone();
    let differs = Finding::new(Code::CheckDiffers, Severity::Warning).about(&contest).with("counted", 3_u64);
    sample.findings = vec![differs.clone().station(&id("AKM-2")), differs.station(&id("KAR-1"))];
    let documents = Documents::of(&sample.certification()).unwrap();
    let text = String::from_utf8(documents.file("findings.csv").unwrap().to_vec()).unwrap();
    let line = |station: &str| text.lines().find(|line| line.contains(&format!(",{station},"))).unwrap().to_owned();
    assert!(line("AKM-2").ends_with("merged_row=AKM-1+AKM-2+AKM-3"), "{text}");
    assert!(!line("AKM-2").contains("counted"), "{text}");
    assert!(line("KAR-1").ends_with("counted=3"), "{text}");
}

#[test]
fn merging_omits_rejected_row_text() {
    let mut sample = with_small_stations(10);
    let place = Place { file: "protocols.csv".to_owned(), line: 3, column: None };
    sample.set_aside = vec![SetAside { place, code: "version-not-counted".to_owned(), row: "AKM-1,2,1".to_owned() }];
    sample.sources = vec![Source { mappings: vec![0], ..crate::samples::source("protocols.csv", 49, 1) }];
    for (merge_small, expected) in [(false, "\"AKM-1,2,1\""), (true, "")] {
        sample.merge_small = merge_small;
        let documents = Documents::of(&sample.certification()).unwrap();
        let text = String::from_utf8(documents.file("rejected.csv").unwrap().to_vec()).unwrap();
        assert_eq!(text, format!("file,line,code,row\nprotocols.csv,3,version-not-counted,{expected}\n"));
    }
}

#[test]
fn detects_altered_merge_metadata() {
    let mut sample = with_small_stations(10);
    sample.merge_small = true;
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    for change in [
        |record: &mut saylau_record::record::Record| drop(record.secrecy.merged.pop()),
        |record: &mut saylau_record::record::Record| drop(record.secrecy.merged[0].stations.pop()),
        |record: &mut saylau_record::record::Record| record.secrecy.merged[0].region = None,
        |record: &mut saylau_record::record::Record| {
            record.secrecy.merged[0].accounts.insert(Account::InBoxes, Figure { sum: 1, stations: 1 });
        },
    ] {
        write(&out, &sample.certification()).unwrap();
        let mut record = saylau_record::record::read_record_at(&out).unwrap();
        change(&mut record);
        std::fs::write(out.join("record.json"), record.to_bytes().unwrap()).unwrap();
        let verification = verify(&out, None).unwrap();
        let sums = verification.checks.iter().find(|check| check.kind == CheckKind::Sums).unwrap();
        assert_eq!(sums.status, Status::Failed);
    }
    // Renaming a station changes no sum, but does change the root.
    write(&out, &sample.certification()).unwrap();
    let mut record = saylau_record::record::read_record_at(&out).unwrap();
    record.secrecy.merged[0].stations[0] = id("AKM-9");
    std::fs::write(out.join("record.json"), record.to_bytes().unwrap()).unwrap();
    let verification = verify(&out, None).unwrap();
    let roots = verification.checks.iter().find(|check| check.kind == CheckKind::Roots).unwrap();
    assert_eq!(roots.status, Status::Failed);
}
