//! Tests that the PDF protocol is deterministic and requires a result that verifies.
#![cfg(feature = "pdf")]
use std::fs;
use std::path::PathBuf;

use saylau_report::{protocol_pdf, write};
use saylau_tally::text::{Language, Text};
use tempfile::TempDir;

use crate::samples::{Sample, all, majilis_2004};

fn write_sample(sample: &Sample) -> (TempDir, PathBuf) {
    let scratch = tempfile::tempdir().unwrap();
    let out = scratch.path().join("out");
    write(&out, &sample.certification()).unwrap();
    (scratch, out)
}

#[test]
fn pdf_is_deterministic() {
    // Typesetting is slow in debug builds, so use only one language per sample.
    for ((name, sample), language) in all().into_iter().zip(Language::ALL.into_iter().cycle()) {
        let ((_first_dir, out), (_second_dir, again)) = (write_sample(&sample), write_sample(&sample));
        let pdf = protocol_pdf(&out, language).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert!(pdf.starts_with(b"%PDF-1.7"), "{name}");
        assert_eq!(pdf, protocol_pdf(&again, language).unwrap(), "{name}");
    }
}

#[test]
fn pdf_differs_by_language() {
    let (_scratch, out) = write_sample(&majilis_2004());
    let sheets = Language::ALL.map(|language| protocol_pdf(&out, language).unwrap());
    assert!(sheets[0] != sheets[1] && sheets[1] != sheets[2] && sheets[0] != sheets[2]);
}

#[test]
fn pdf_rejects_altered_result() {
    let (_scratch, out) = write_sample(&majilis_2004());
    let record = fs::read_to_string(out.join("record.json")).unwrap();
    fs::write(out.join("record.json"), record.replace("336177", "336178")).unwrap();
    let error = protocol_pdf(&out, Language::English).unwrap_err();
    assert_eq!(error.code(), "result-not-to-print");
    assert!(error.to_string().contains("does not verify"), "{error}");
    fs::write(out.join("record.json"), "").unwrap();
    assert_eq!(protocol_pdf(&out, Language::English).unwrap_err().code(), "result-not-to-print");
    fs::remove_dir_all(&out).unwrap();
    assert!(protocol_pdf(&out, Language::English).is_err());
}

#[test]
fn pdf_reports_missing_glyph() {
    let mut sample = majilis_2004();
    sample.election.title = Text { en: Some("Majilis 漢".to_owned()), ..sample.election.title };
    let (_scratch, out) = write_sample(&sample);
    let error = protocol_pdf(&out, Language::English).unwrap_err();
    assert_eq!(error.code(), "result-no-glyph");
    assert!(error.to_string().contains("`漢` (U+6F22) in `Majilis 漢`"), "{error}");
    assert!(protocol_pdf(&out, Language::Kazakh).is_ok(), "the Kazakh title has no such letter");
}
