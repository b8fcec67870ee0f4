//! Tests that results are written atomically, verify, and fail verification after any change.

use std::fs;
use std::path::Path;

use saylau_record::record::read_record_at;
use saylau_report::{
    Check, CheckKind, Documents, Status, Verification, render_refusal, render_text, render_verification, verify, write,
};
use saylau_tally::count::{Account, Count};
use saylau_tally::election::ContestKind;
use saylau_tally::finding::Severity;
use saylau_tally::rules::CustomRule;
use saylau_tally::text::{Language, Text};
use saylau_testing::{Like, assert_like, stride};

use crate::samples::{all, constituencies, decided, id, majilis_2004, provisional, unresolved};
use crate::station_decoder;

fn status(verification: &Verification, kind: CheckKind) -> Status {
    let check: &Check = verification.checks.iter().find(|check| check.kind == kind).unwrap();
    check.status
}

#[test]
fn written_result_passes_every_check() {
    for sample in [majilis_2004(), provisional()] {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().join("result");
        let written = write(&out, &sample.certification()).unwrap();
        let verification = verify(&out, Some(&sample.certification())).unwrap();
        for check in &verification.checks {
            assert_eq!(check.status, Status::Passed, "{check:?}");
        }
        assert_eq!(verification.record_sha256, Some(written.record_sha256));
        let names: Vec<_> = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        assert_eq!(names, ["result"], "no temporary files remain");
    }
}

#[test]
fn missing_inputs_are_reported_as_unchecked() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    write(&out, &majilis_2004().certification()).unwrap();
    let verification = verify(&out, None).unwrap();
    assert_eq!(status(&verification, CheckKind::Inputs), Status::NotChecked);
    assert!(verification.passed());
    let others = verification.checks.iter().filter(|check| check.kind != CheckKind::Inputs);
    assert!(others.into_iter().all(|check| check.status == Status::Passed));
}

#[test]
fn rendering_is_deterministic() {
    let (first, second) = (provisional(), provisional());
    assert_eq!(
        Documents::of(&first.certification()).unwrap().files(),
        Documents::of(&second.certification()).unwrap().files()
    );
}

#[test]
fn detects_changed_byte_in_any_file() {
    let sample = provisional();
    let documents = Documents::of(&sample.certification()).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    documents.write(&out).unwrap();
    for (name, bytes) in documents.files() {
        let path = out.join(name);
        // Try up to about ten positions across the file, including the first and the last byte.
        let step = (bytes.len() / 10).max(1) * stride(4);
        for place in (0..bytes.len()).step_by(step).chain([bytes.len() - 1]) {
            let mut changed = bytes.clone();
            changed[place] ^= 1;
            fs::write(&path, &changed).unwrap();
            let verification = verify(&out, None).unwrap();
            assert!(!verification.passed(), "{name}, byte {place}");
            assert!(verification.first_failure().unwrap().difference.is_some());
        }
        fs::write(&path, bytes).unwrap();
    }
    assert!(verify(&out, None).unwrap().passed());
}

#[test]
fn detects_truncated_missing_and_extra_files() {
    let sample = majilis_2004();
    let documents = Documents::of(&sample.certification()).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    documents.write(&out).unwrap();
    for (name, bytes) in documents.files() {
        let path = out.join(name);
        for length in [0, bytes.len() / 2, bytes.len() - 1] {
            fs::write(&path, &bytes[..length]).unwrap();
            assert!(!verify(&out, None).unwrap().passed(), "{name} cut to {length} bytes");
        }
        fs::remove_file(&path).unwrap();
        let verification = verify(&out, None).unwrap();
        assert_eq!(status(&verification, CheckKind::Files), Status::Failed, "{name} is missing");
        fs::write(&path, bytes).unwrap();
    }
    fs::write(out.join("note.txt"), "a word").unwrap();
    let verification = verify(&out, None).unwrap();
    assert_eq!(verification.first_failure().unwrap().difference.as_ref().unwrap().file, "note.txt");
}

/// Applies `change` to one file of the result, as a forger would.
fn forge(out: &Path, name: &str, change: impl Fn(&str) -> String) {
    let path = out.join(name);
    let before = fs::read_to_string(&path).unwrap();
    let after = change(&before);
    assert_ne!(before, after, "the forgery must change the file");
    fs::write(&path, after).unwrap();
}

#[test]
fn changed_station_fails_sums_check() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    write(&out, &majilis_2004().certification()).unwrap();
    forge(&out, "results.csv", |text| {
        text.replacen("lists,station,AKM,nation,AKM-1,1,", "lists,station,AKM,nation,AKM-1,1,9", 1)
    });
    let verification = verify(&out, None).unwrap();
    let sums = verification.checks.iter().find(|check| check.kind == CheckKind::Sums).unwrap();
    let difference = sums.difference.as_ref().unwrap();
    assert_eq!(sums.status, Status::Failed);
    assert_eq!(
        (difference.file.as_str(), difference.at.to_string().as_str()),
        ("record.json", "sums[0].constituencies.nation.accounts.in_boxes.sum")
    );
    assert_eq!(difference.found.to_string(), "4893204");
}

#[test]
fn detects_vote_moved_between_stations() {
    for mut forged in [majilis_2004(), provisional()] {
        let stations = &mut forged.counts[0].stations;
        stations[0].count.votes[0] -= 1;
        stations[1].count.votes[0] += 1;
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().join("result");
        // The forger regenerates every file and digest, but keeps the original findings.
        write(&out, &forged.certification()).unwrap();
        let verification = verify(&out, None).unwrap();
        let failed: Vec<_> = verification.checks.iter().filter(|check| check.status == Status::Failed).collect();
        assert_eq!(failed.len(), 1, "{failed:?}");
        assert_eq!(failed[0].kind, CheckKind::Relations);
        let difference = failed[0].difference.as_ref().unwrap();
        assert_eq!(
            (difference.file.as_str(), difference.at.to_string().as_str()),
            ("findings.csv", "contest `lists`, station `AKM-1`")
        );
        assert!(
            difference.expected.to_string().starts_with("boxes-not-accounted, blocking: difference="),
            "{difference:?}"
        );
    }
}

#[test]
fn detects_removed_downgraded_or_moved_finding() {
    for change in [
        |sample: &mut crate::samples::Sample| drop(sample.findings.remove(0)),
        |sample: &mut crate::samples::Sample| {
            sample.findings[1].severity = Severity::Note;
        },
        |sample: &mut crate::samples::Sample| {
            sample.findings[0].station = Some(id("ZHA-1"));
        },
    ] {
        let mut forged = provisional();
        change(&mut forged);
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().join("result");
        write(&out, &forged.certification()).unwrap();
        assert_eq!(status(&verify(&out, None).unwrap(), CheckKind::Relations), Status::Failed);
    }
}

#[test]
fn verdict_suggests_inputs_option() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    write(&out, &majilis_2004().certification()).unwrap();
    let text = render_verification(&verify(&out, None).unwrap(), Language::English);
    let first = text.lines().next().unwrap();
    assert!(first.contains_like("@verdict-passed-in-part()"), "{first}");
}

#[test]
fn changed_inputs_report_first_difference() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    let sample = majilis_2004();
    write(&out, &sample.certification()).unwrap();
    let mut other = sample.clone();
    other.counts[0].stations[0].count.votes[0] += 1;
    let verification = verify(&out, Some(&other.certification())).unwrap();
    let difference = verification.first_failure().unwrap().difference.clone().unwrap();
    assert_eq!(difference.at.to_string(), "sums[0].constituencies.nation.votes[0]");
    assert_eq!(
        (difference.expected.to_string().as_str(), difference.found.to_string().as_str()),
        ("2883707", "2883706")
    );
}

#[test]
fn overwrites_only_an_earlier_result() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    let sample = majilis_2004();
    write(&out, &sample.certification()).unwrap();
    write(&out, &provisional().certification()).unwrap();
    assert!(verify(&out, Some(&provisional().certification())).unwrap().passed());

    fs::write(out.join("thesis.txt"), "years of work").unwrap();
    let error = write(&out, &sample.certification()).unwrap_err().to_string();
    assert!(error.contains("thesis.txt"), "{error}");
    assert_eq!(fs::read_to_string(out.join("thesis.txt")).unwrap(), "years of work");

    let file = folder.path().join("file");
    fs::write(&file, "text").unwrap();
    assert!(write(&file, &sample.certification()).is_err());
    assert_eq!(fs::read_to_string(&file).unwrap(), "text");
}

#[test]
fn does_not_overwrite_foreign_record() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("record.json"), "{\"format\":\"diary\"}").unwrap();
    let error = write(folder.path(), &majilis_2004().certification()).unwrap_err().to_string();
    assert!(error.contains_like("@reason-foreign-format()"), "{error}");
}

#[test]
fn summary_shows_seats_and_arithmetic() {
    let sample = majilis_2004();
    let documents = Documents::of(&sample.certification()).unwrap();
    let record = documents.record();
    let text = render_text(record, Language::English, true);
    assert!(text.contains_like("@headline-seats(option=Otan, seats=7, all=10)"), "{text}");
    assert!(text.contains_like("@stand-others(list=Ak Zhol\u{a0}— 1, Asar\u{a0}— 1, AIST bloc\u{a0}— 1)"), "{text}");
    assert!(text.contains("336,177 × 100 = 33,617,700 > 7 × 4,757,773 = 33,304,411"), "{text}");
    assert!(text.contains_like("@act-elections(), Art. 97-1"), "{text}");
    assert!(render_text(record, Language::Russian, true).contains_like("@ru:act-elections(), ст. 43, п. 5"));
    assert!(render_text(record, Language::Kazakh, true).contains_like("@kk:act-elections(), 43-бап 5-тармақ"));
}

#[test]
fn missing_folder_error_names_path() {
    let error = verify(Path::new("no/such/result"), None).unwrap_err().to_string();
    assert!(error.starts_like("@cannot-read-result()") && error.contains("no/such/result"), "{error}");
}

#[test]
fn every_sample_verifies_with_its_inputs() {
    let folder = tempfile::tempdir().unwrap();
    for (name, sample) in all() {
        let out = folder.path().join(name);
        write(&out, &sample.certification()).unwrap();
        let verification = verify(&out, Some(&sample.certification())).unwrap();
        assert!(verification.passed(), "{name}: {:?}", verification.first_failure());
        let text = render_verification(&verification, Language::English);
        assert!(text.contains_like("@verdict-passed()"), "{text}");
    }
}

#[test]
fn detects_forged_outcome() {
    let mut sample = majilis_2004();
    let other = decided(sample.election.clone(), "1998", sample.counts.clone());
    // Use the outcome of another edition: 7, 2, 1 and 0 seats instead of 7, 1, 1 and 1.
    sample.results = other.results;
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    write(&out, &sample.certification()).unwrap();
    let verification = verify(&out, None).unwrap();
    assert_eq!(status(&verification, CheckKind::Outcomes), Status::Failed);
    let failure = verification.first_failure().unwrap().difference.as_ref().unwrap();
    assert!(failure.at.to_string().starts_with("results[0].determinations[0]"), "{failure:?}");
}

#[test]
fn uncertifiable_result_fails_certified_check() {
    for mut sample in [provisional(), unresolved()] {
        sample.provisional = false;
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().join("result");
        write(&out, &sample.certification()).unwrap();
        assert_eq!(status(&verify(&out, None).unwrap(), CheckKind::Certified), Status::Failed);
    }
}

#[test]
fn refusal_lists_findings_and_acceptance_snippet() {
    let sample = provisional();
    let text = render_refusal(&sample.certification(), Language::English);
    assert!(
        text.contains("error[boxes-not-accounted]: protocols.csv:5: ") && text.contains("(station ALA-1)"),
        "{text}"
    );
    assert!(text.contains("error[station-unknown]: protocols.csv:50:1: "), "{text}");
    assert!(!text.contains("AKM-1"), "an accepted finding must not be listed: {text}");
    assert!(
        text.contains(
            "[[acceptance]]\n    code = \"boxes-not-accounted\"\n    contest = \"lists\"\n    station = \"ALA-1\""
        ),
        "{text}"
    );
    assert_eq!(render_refusal(&majilis_2004().certification(), Language::English), "");
}

#[test]
fn refusal_counts_omitted_findings() {
    let mut sample = provisional();
    let blocking = sample.findings.iter().find(|finding| finding.severity == Severity::Blocking).unwrap().clone();
    sample.acceptances.clear();
    sample.findings = (0..150).map(|number| blocking.clone().station(&id(&format!("S-{number:03}")))).collect();
    let text = render_refusal(&sample.certification(), Language::English);
    assert_eq!(text.matches("(station S-").count(), 20, "{text}");
    assert!(text.contains_like("@refusal-more(findings=130, code=boxes-not-accounted)"), "{text}");
}

#[test]
fn refusal_shows_decision_snippet() {
    let text = render_refusal(&unresolved().certification(), Language::English);
    assert!(
        text.contains("question = \"runoff-pair\"\n    among = [\"b\", \"c\"]\n    chosen = [\"…\"]  # "),
        "{text}"
    );
}

#[test]
fn refusal_snippets_are_valid_toml() {
    let mut sample = unresolved();
    // An identifier that needs both kinds of TOML escape.
    let odd = id("b\\ \"quoted\"");
    sample.election.contests[0].constituencies[0].options[1].id = odd.clone();
    let sample = decided(sample.election, "2004", sample.counts);
    for language in Language::ALL {
        for (certification, key) in
            [(sample.certification(), "decision"), (provisional().certification(), "acceptance")]
        {
            let text = render_refusal(&certification, language);
            let block: Vec<_> = text.lines().filter_map(|line| line.strip_prefix("    ")).collect();
            let filled = block.join("\n").replace("= …", "= 2005-12-05").replace('…', "c");
            let table: toml::Table = filled.parse().unwrap();
            let entry = &table[key].as_array().unwrap()[0];
            assert!(entry["date"].is_datetime(), "{filled}");
            if key == "decision" {
                assert_eq!(entry["among"][0].as_str(), Some(odd.as_str()));
                assert_eq!(entry["chosen"].as_array().unwrap().len(), 1);
            }
        }
    }
}

#[test]
fn open_findings_suppress_decision_snippet() {
    let mut sample = unresolved();
    let finding = provisional().findings.into_iter().find(|finding| finding.severity == Severity::Blocking).unwrap();
    let contest = sample.election.contests[0].id.clone();
    for (about, offered) in [(Some(contest), false), (None, false), (Some(id("another")), true)] {
        sample.findings = vec![saylau_tally::finding::Finding { contest: about, ..finding.clone() }];
        let text = render_refusal(&sample.certification(), Language::English);
        assert_eq!(text.contains("[[decision]]"), offered, "{text}");
        assert_ne!(text.contains_like("@refusal-findings-first()"), offered, "{text}");
    }
}

#[test]
fn equal_remainders_ask_for_registration_order() {
    for (orders, missing) in [
        ([None, None], Some("Otan, Ak Zhol")),
        ([Some(1), None], Some("Ak Zhol")),
        // If two lists have the same registration number, only a decision can break the tie.
        ([Some(1), Some(1)], None),
    ] {
        let text = render_refusal(&equal_remainders(orders).certification(), Language::English);
        assert_eq!(text.contains("[[decision]]"), missing.is_none(), "{text}");
        assert_eq!(text.contains_like("@refusal-registered()"), missing.is_some(), "{text}");
        match missing {
            Some(missing) => {
                assert!(text.contains_like(format!("@registration-missing(missing={missing})")), "{text}");
            }
            None => assert!(text.contains_like("@step-remainders-equal()"), "{text}"),
        }
    }
    let solved = equal_remainders([Some(2), Some(1)]).certification().can_be_certified();
    assert!(solved, "the order of registration answers the question");
}

/// Returns the 2004 election with two lists tied for the last of the ten seats.
fn equal_remainders(orders: [Option<u64>; 2]) -> crate::samples::Sample {
    let sample = majilis_2004();
    let mut election = sample.election;
    let options = &mut election.contests[0].constituencies[0].options;
    options.truncate(3);
    for (option, order) in options.iter_mut().zip(orders) {
        option.registered = order;
    }
    let mut counts = sample.counts;
    counts[0].stations.truncate(1);
    // The quota is 100. The first two lists get 4 seats with remainder 50, and the third gets 1 with no remainder,
    // leaving one seat.
    counts[0].stations[0].count =
        Count::of_station(vec![450, 450, 100], [(Account::InBoxes, 1000), (Account::Invalid, 0)]);
    decided(election, "2004", counts)
}

#[test]
fn other_edition_is_stated() {
    let sample = majilis_2004();
    let what_if = decided(sample.election, "1998", sample.counts);
    let documents = Documents::of(&what_if.certification()).unwrap();
    let text = render_text(documents.record(), Language::English, true);
    assert!(text.contains_like("@state-other-edition-than(day=2004)"), "{text}");
    let page = String::from_utf8(documents.file("report.html").unwrap().to_vec()).unwrap();
    assert!(page.contains_like("@text-other-edition(name=2004)"));
}

#[test]
fn other_edition_never_appears_final() {
    let sample = majilis_2004();
    let mut what_if = decided(sample.election, "1998", sample.counts);
    for provisional in [false, true] {
        what_if.provisional = provisional;
        let documents = Documents::of(&what_if.certification()).unwrap();
        let second_line = |language| render_text(documents.record(), language, true).lines().nth(1).unwrap().to_owned();
        assert_like(second_line(Language::English), "@state-other-edition-than(name=1998, day=2004)");
        assert_like(second_line(Language::Russian), "@ru:state-other-edition-than(name=1998, day=2004)");
        assert_like(second_line(Language::Kazakh), "@kk:state-other-edition-than(day=2004, name=1998)");
        let page = std::str::from_utf8(documents.file("report.html").unwrap()).unwrap();
        assert!(!page.contains("state final") && !page.contains("state ok"));
        assert_eq!(page.matches("<li class=\"state now\">Decided by the law of 1998").count(), 1);
        assert!(
            page.contains_like("content: \"@kk:state-other-edition(name=1998)"),
            "every printed sheet has the banner"
        );
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path().join("result");
        documents.write(&out).unwrap();
        let text = render_verification(&verify(&out, None).unwrap(), Language::English);
        let first = text.lines().next().unwrap();
        assert!(first.contains_like("@standing-what-if(name=1998)"), "{first}");
        assert_eq!(first.contains("provisional"), provisional, "{first}");
    }
}

#[test]
fn verdict_mentions_provisional_status() {
    let folder = tempfile::tempdir().unwrap();
    for (sample, is_provisional) in [(majilis_2004(), false), (provisional(), true)] {
        let out = folder.path().join("result");
        write(&out, &sample.certification()).unwrap();
        let verification = verify(&out, Some(&sample.certification())).unwrap();
        let text = render_verification(&verification, Language::English);
        assert_eq!(text.lines().next().unwrap().contains_like("@standing-provisional()"), is_provisional, "{text}");
    }
}

#[test]
fn custom_rule_cites_no_law() {
    let mut sample = majilis_2004();
    sample.election.contests[0].kind = ContestKind::Custom(CustomRule::Plurality { seats: 1 });
    let sample = decided(sample.election, "2004", sample.counts);
    let documents = Documents::of(&sample.certification()).unwrap();
    let text = render_text(documents.record(), Language::English, true);
    assert!(text.contains_like("The @word-outcome-leads() win the seat.") && !text.contains("Constitution"), "{text}");
}

#[test]
fn markup_and_formulas_are_escaped() {
    let mut sample = majilis_2004();
    let evil = "<script>alert('1')</script>";
    sample.election.contests[0].constituencies[0].options[0].name = Text::same(evil);
    sample.election.title = Text::same(evil);
    sample.election.contests[0].constituencies[0].options[1].id = id("=1+1");
    for (number, station) in sample.counts[0].stations.iter_mut().enumerate() {
        station.station = id(&format!("@SUM({number:02}), \"x\""));
    }
    let sample = decided(sample.election, "2004", sample.counts);
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    write(&out, &sample.certification()).unwrap();
    assert!(verify(&out, Some(&sample.certification())).unwrap().passed());
    assert!(!fs::read_to_string(out.join("report.html")).unwrap().contains("<script>alert"));
    let results = fs::read_to_string(out.join("results.csv")).unwrap();
    assert!(results.lines().next().unwrap().contains(",'=1+1,"), "{results}");
    assert!(results.contains(",\"'@SUM(00), \"\"x\"\"\","), "{results}");
}

#[test]
fn page_stations_match_results_csv() {
    for sample in [majilis_2004(), constituencies()] {
        let documents = Documents::of(&sample.certification()).unwrap();
        let page = std::str::from_utf8(documents.file("report.html").unwrap()).unwrap();
        let mut on_the_page = station_decoder::rows(page);
        on_the_page.sort();
        let mut results = csv::Reader::from_reader(documents.file("results.csv").unwrap());
        let headers = results.headers().unwrap().clone();
        let rows = results.records().map(Result::unwrap).filter(|row| &row[1] == "station");
        let mut in_the_file: Vec<Vec<String>> = rows
            .map(|row| {
                let place = [0, 2, 3, 4].map(|column| row[column].to_owned());
                let cells = row.iter().zip(&headers).skip(6);
                let figures = cells.filter(|(cell, header)| !cell.is_empty() && !header.starts_with("option_"));
                place.into_iter().chain(figures.map(|(cell, _)| cell.to_owned())).collect()
            })
            .collect();
        in_the_file.sort();
        assert_ne!(in_the_file, [] as [std::vec::Vec<std::string::String>; 0]);
        assert_eq!(on_the_page, in_the_file);
    }
}

#[test]
fn detects_station_changed_only_on_page() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    let sample = majilis_2004();
    write(&out, &sample.certification()).unwrap();
    let path = out.join("report.html");
    let page = fs::read_to_string(&path).unwrap();
    let (before, data) = page.split_once("id=\"stations\">").unwrap();
    let letter = if data.starts_with('A') { "B" } else { "A" };
    fs::write(&path, format!("{before}id=\"stations\">{letter}{}", &data[1..])).unwrap();
    let verification = verify(&out, None).unwrap();
    assert_eq!(status(&verification, CheckKind::Page), Status::Failed);
    assert_eq!(status(&verification, CheckKind::Sums), Status::Passed);
}

#[test]
fn page_is_self_contained_and_small() {
    let documents = Documents::of(&constituencies().certification()).unwrap();
    let page = std::str::from_utf8(documents.file("report.html").unwrap()).unwrap();
    for reference in ["http:", "https:", "src=", "@import", "url("] {
        assert!(!page.contains(reference), "{reference}");
    }
    assert!(page.contains("default-src &#39;none&#39;"));
    assert!(page.len() < 2_000_000, "{} bytes", page.len());
}

#[test]
fn rejects_oversized_number_before_writing() {
    let mut sample = majilis_2004();
    sample.counts[0].stations[0].count.votes[0] = 1 << 53;
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    let error = write(&out, &sample.certification()).unwrap_err().to_string();
    assert!(
        error
            .starts_like("@noun-figure-sum(figure=@noun-votes-for(option=otan), contest=lists, id=nation) is 90071992"),
        "{error}"
    );
    assert!(error.contains_like("@number-too-large()"), "{error}");
    assert!(!out.exists());
    let mut sample = majilis_2004();
    sample.counts[0].stations[3].count = Count::of_station(vec![0; 10], [(Account::Invalid, u64::MAX / 2)]);
    let error = write(&out, &sample.certification()).unwrap_err().to_string();
    assert!(error.starts_like("@noun-figure-sum(figure=`invalid`, contest=lists)"), "{error}");
}

#[test]
fn damaged_record_fails_to_parse() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    write(&out, &majilis_2004().certification()).unwrap();
    assert_eq!(read_record_at(&out).unwrap().edition.name, "2004");
    fs::write(out.join("record.json"), "{\"format\":").unwrap();
    let error = read_record_at(&out).unwrap_err().to_string();
    assert!(error.contains("record.json") && error.contains("line 1"), "{error}");
}

#[test]
fn inconsistent_record_fails_without_panic() {
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("result");
    let documents = Documents::of(&majilis_2004().certification()).unwrap();
    documents.write(&out).unwrap();
    let record: serde_json::Value = serde_json::from_slice(documents.file("record.json").unwrap()).unwrap();
    let nation = "/sums/0/constituencies/nation";
    let changes = [
        (format!("{nation}/votes"), serde_json::json!([1, 2])),
        ("/sums/0/regions/nation/AKM/votes".to_owned(), serde_json::json!([])),
        ("/sums/0/contest".to_owned(), serde_json::json!("no-such-contest")),
        ("/sums/0/regions".to_owned(), serde_json::json!({"17": {}})),
        ("/sums".to_owned(), serde_json::json!([])),
        ("/results".to_owned(), serde_json::json!([])),
        ("/election/contests".to_owned(), serde_json::json!([])),
        ("/election/contests/0/constituencies/0/options".to_owned(), serde_json::json!([])),
        ("/edition/name".to_owned(), serde_json::json!("1812")),
    ];
    for (place, value) in changes {
        let mut other = record.clone();
        *other.pointer_mut(&place).unwrap() = value;
        fs::write(out.join("record.json"), other.to_string()).unwrap();
        let verification = verify(&out, Some(&majilis_2004().certification())).unwrap();
        assert!(!verification.passed(), "{place}");
    }
}
