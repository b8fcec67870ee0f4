//! Tests the protocols of synthetic elections, the official 2004 figures and the results of earlier releases.

use std::fs;
use std::path::Path;

use samples::Sample;
use saylau_i18n::number_words::in_words;
use saylau_record::record::read_record_at;
use saylau_record::signing::signatures::Standing;
use saylau_testing::{Like, assert_like};

use super::blocks::Column;
use super::*;
use crate::documents::Documents;

#[path = "../../tests/samples.rs"]
mod samples;

fn record(sample: &Sample) -> Record {
    Documents::of(&sample.certification()).unwrap().record().clone()
}

/// Returns the records of the samples and of earlier releases, which include corrections, lots, ranked counts and
/// Senate elections.
pub(crate) fn records() -> Vec<(String, Record)> {
    let mut all: Vec<_> = samples::all().iter().map(|(name, sample)| ((*name).to_owned(), record(sample))).collect();
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/released")];
    while let Some(folder) = folders.pop() {
        if folder.join("record.json").exists() && !crate::is_vote(&folder) {
            all.push((folder.display().to_string(), read_record_at(&folder).unwrap()));
        }
        folders.extend(fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_dir()));
    }
    all.sort_by(|(a, _), (b, _)| a.cmp(b));
    all
}

pub(crate) fn unsigned_protocol(record: &Record, language: Language) -> Protocol {
    let signatures = Signatures { commission: record.commission.clone(), ..Signatures::default() };
    Protocol::new(record, &record.sha256().unwrap(), &signatures, language)
}

/// Returns the page's main content, without the style sheet and footer.
pub(crate) fn html(protocol: &Protocol) -> String {
    let page = String::from_utf8(page::render_html(protocol).unwrap()).unwrap();
    page.split_once("<main>").unwrap().1.split_once("</main>").unwrap().0.to_owned()
}

/// Returns the rows of all tables, each with its column styles.
fn rows(sections: &[Section]) -> Vec<(&[Column], &[String])> {
    let mut all = Vec::new();
    for block in sections.iter().flat_map(|section| &section.blocks) {
        if let Block::Table { columns, head, rows, .. } = block {
            assert!(head.is_empty() || head.len() == columns.len(), "{head:?}");
            assert!(rows.iter().all(|row| row.len() == columns.len()), "{rows:?}");
            all.extend(rows.iter().map(|row| (&columns[..], &row[..])));
        }
    }
    all
}

fn row<'s>(sections: &'s [Section], name: &str) -> &'s [String] {
    &rows(sections).iter().find(|(_, row)| row[0] == name).expect(name).1[1..]
}

fn number(cell: &str) -> u64 {
    cell.chars().take_while(|c| *c != '(').filter(char::is_ascii_digit).collect::<String>().parse().unwrap()
}

#[test]
fn figures_of_2004_are_spelled_out() {
    let document = unsigned_protocol(&record(&samples::majilis_2004()), Language::English);
    let votes = "two million, eight hundred and eighty-three thousand, seven hundred and six";
    assert_eq!(row(&document.signed, "Otan"), ["2,883,706", votes, "60.61%", "7 (seven)"]);
    assert_eq!(row(&document.signed, "Invalid (spoilt) ballots")[0], "135,431");
    assert_eq!(row(&document.signed, "Valid ballots")[0], "4,757,773");
    let page = html(&document);
    assert!(page.contains("336,177 × 100 = 33,617,700") && page.contains_like("@act-elections(), Art. 97-1"));
}

#[test]
fn protocols_spell_numbers_and_omit_program_terms() {
    for (name, record) in records() {
        for language in Language::ALL {
            let document = unsigned_protocol(&record, language);
            let mut figures = [rows(&document.signed), rows(&document.annexes)].concat();
            figures.retain(|(columns, row)| {
                columns[1..].starts_with(&[Column::Figure, Column::Note]) && !row[2].is_empty()
            });
            assert!(!figures.is_empty(), "{name}");
            for (_, row) in figures {
                let (units, one) =
                    (number(&row[1]), 10_u64.pow(saylau_tally::mapping::weight_decimals(&record.mappings).into()));
                let fraction =
                    if units.is_multiple_of(one) { String::new() } else { format!(" {}/{one}", units % one) };
                assert_eq!(in_words(units / one, language) + &fraction, row[2], "{name}");
            }
            // The record quotes the filters that left rows out, and the protocol repeats its sentence.
            let page = html(&document).replace(" --skip ", " ").replace(" --only ", " ");
            for forbidden in [" --", "Saylau", "election.toml", "protocol-", "column-", "section-"] {
                assert!(!page.contains(forbidden), "{name}: {forbidden}\n{page}");
            }
        }
    }
}

#[test]
fn provisional_result_has_watermark_and_reason() {
    let open = unsigned_protocol(&record(&samples::provisional()), Language::Russian);
    assert_like(open.watermark.as_deref().unwrap(), "@ru:state-open()");
    assert!(html(&open).contains_like("<h2>@ru:state-open()</h2>\n<p>"));
    let counted = unsigned_protocol(&record(&samples::majilis_2004()), Language::Russian);
    assert!(counted.watermark.is_none() && !html(&counted).contains("не подписан"));
}

#[test]
fn annex_regions_sum_to_national_total() {
    let document = unsigned_protocol(&record(&samples::majilis_2004()), Language::English);
    let otan_rows = rows(&document.annexes).into_iter().filter(|(_, row)| row[0] == "Otan" && row[1].ends_with("%)"));
    assert_eq!(otan_rows.flat_map(|(_, row)| &row[1..]).map(|cell| number(cell)).sum::<u64>(), 2_883_706);
}

#[test]
fn amendment_shows_question_and_regional_majorities() {
    let document = unsigned_protocol(&record(&samples::referendum_2022()), Language::English);
    assert!(html(&document).contains("Question: Do you accept the amendments to the Constitution?"));
    let regions = samples::regions();
    let yes = regions.iter().map(|region| number(&row(&document.signed, region.name.get(Language::English))[1]));
    assert_eq!(yes.sum::<u64>(), 6_163_516);
}

#[test]
fn replaced_result_is_named_by_full_digest() {
    let former = "0123456789abcdef".repeat(4);
    let record = Record { replaces: Some(former.clone()), ..record(&samples::majilis_2004()) };
    assert!(html(&unsigned_protocol(&record, Language::Kazakh)).contains(&former));
}

#[test]
fn member_lines_show_digital_signature_status() {
    let commission = samples::commission();
    let record = record(&Sample { commission: Some(commission.clone()), ..samples::majilis_2004() });
    let first = commission.members[0].id.clone();
    let files = vec![
        ("a.sig".to_owned(), Standing::Counts(first.clone())),
        ("b.txt".to_owned(), Standing::Dissent(first)),
        ("c.sig".to_owned(), Standing::Foreign("SHA256:x".to_owned())),
    ];
    let signatures = Signatures { commission: Some(commission), files, ..Signatures::default() };
    let document = Protocol::new(&record, "", &signatures, Language::English);
    assert_eq!(row(&document.signed, "chair"), ["chairperson", "", "valid"]);
    assert_eq!(row(&document.signed, "secretary"), ["secretary", "", ""]);
    for expected in ["@protocol-digital-short(signed=1, needed=2, signed-plural=one)", "@protocol-dissent(file=b.txt)"]
    {
        assert!(html(&document).contains_like(expected), "{expected}");
    }
    assert_eq!(row(&unsigned_protocol(&record, Language::English).signed, "chair"), ["chairperson", ""]);
}

#[test]
fn missing_commission_gets_seven_blank_lines() {
    let document =
        unsigned_protocol(&record(&Sample { commission: None, ..samples::majilis_2004() }), Language::Kazakh);
    let lines = rows(&document.signed).into_iter().filter(|(columns, _)| columns.contains(&Column::Signature));
    assert_eq!(lines.map(|(_, row)| &row[0]).collect::<Vec<_>>(), [""; 7]);
}
