//! What a workbook does not show as it is read, and archives that different programs would unpack differently.

use std::io::{Cursor, Write};

use saylau_ingest::Options;
use saylau_inspect::{DraftChoices, InspectOptions, TallyError};
use saylau_tally::finding::Severity;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::planned::{Tally, tally};
use crate::tally::told;

fn zipped(members: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in members {
        zip.start_file(*name, SimpleFileOptions::default().compression_method(CompressionMethod::Stored)).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

fn count(bytes: &[u8], columns: &[&str]) -> Result<Tally, TallyError> {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("votes");
    std::fs::write(&path, bytes).unwrap();
    let choices =
        DraftChoices { columns: columns.iter().map(ToString::to_string).collect(), ..DraftChoices::default() };
    tally(&[path], &InspectOptions::default(), &choices, &Options::default())
}

fn warnings(tally: &Tally) -> String {
    let doubts = tally.loaded.findings.iter().filter(|finding| finding.severity != Severity::Note);
    format!("{:?}", doubts.collect::<Vec<_>>())
}

/// A workbook of three stations and a hidden sheet. `columns` stands above its rows, `row` in the tag of the last, and `cell` has Lake's votes there.
fn xlsx(columns: &str, row: &str, cell: &str) -> Vec<u8> {
    let text = |text: &str| format!("<c t=\"inlineStr\"><is><t>{text}</t></is></c>");
    let number = |number: u32| format!("<c><v>{number}</v></c>");
    let rows = format!(
        "<row>{}</row><row>{}{}{}</row><row>{}{}{}</row><row {row}>{}{}{cell}</row>",
        ["Polling station", "Hill", "Lake"].map(text).concat(),
        text("School"),
        number(120),
        number(80),
        text("Library"),
        number(140),
        number(70),
        text("Mill"),
        number(111),
    );
    let relation =
        |id: u8| format!("<Relationship Id=\"r{id}\" Target=\"worksheets/sheet{id}.xml\" Type=\"x/worksheet\"/>");
    zipped(&[
        ("[Content_Types].xml", "<Types/>"),
        (
            "_rels/.rels",
            "<Relationships><Relationship Id=\"r\" Type=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>",
        ),
        (
            "xl/workbook.xml",
            "<workbook xmlns:r=\"x/relationships\"><sheets><sheet name=\"Votes\" r:id=\"r1\"/><sheet name=\"Trial\" state=\"hidden\" r:id=\"r2\"/></sheets><calcPr fullCalcOnLoad=\"1\"/></workbook>",
        ),
        ("xl/_rels/workbook.xml.rels", &format!("<Relationships>{}{}</Relationships>", relation(1), relation(2))),
        (
            "xl/sharedStrings.xml",
            "<sst><si><r><t>95</t></r><r><rPr><vertAlign val=\"superscript\"/></rPr><t>1</t></r></si></sst>",
        ),
        ("xl/worksheets/sheet1.xml", &format!("<worksheet>{columns}<sheetData>{rows}</sheetData></worksheet>")),
        ("xl/worksheets/sheet2.xml", "<worksheet><sheetData/></worksheet>"),
    ])
}

/// The same as OpenDocument.
fn ods(columns: &str, row: &str, cell: &str) -> Vec<u8> {
    let text = |text: &str| {
        format!("<table:table-cell office:value-type=\"string\"><text:p>{text}</text:p></table:table-cell>")
    };
    let cells = |cells: &[&str]| cells.iter().map(|cell| text(cell)).collect::<String>();
    let rows = [["Polling station", "Hill", "Lake"], ["School", "120", "80"], ["Library", "140", "70"]];
    let rows = rows.map(|row| format!("<table:table-row>{}</table:table-row>", cells(&row))).concat();
    let content = format!(
        "<office:document-content><style:style style:name=\"up\"><style:text-properties style:text-position=\"super 58%\"/></style:style>\
         <style:style style:name=\"away\"><style:table-properties table:display=\"false\"/></style:style>\
         <table:table table:name=\"Votes\">{columns}{rows}<table:table-row {row}>{}{cell}</table:table-row></table:table>\
         <table:table table:name=\"Trial\" table:style-name=\"away\"/></office:document-content>",
        cells(&["Mill", "111"])
    );
    zipped(&[("mimetype", "application/vnd.oasis.opendocument.spreadsheet"), ("content.xml", &content)])
}

#[test]
fn hidden_rows_columns_and_sheets_are_named() {
    for book in [
        xlsx("<cols><col min=\"3\" max=\"9\" hidden=\"1\"/></cols>", "hidden=\"1\"", "<c><v>95</v></c>"),
        ods(
            "<table:table-column table:number-columns-repeated=\"2\"/><table:table-column table:visibility=\"collapse\"/>",
            "table:visibility=\"filter\"",
            "<table:table-cell office:value-type=\"float\" office:value=\"95\"/>",
        ),
    ] {
        let tally = count(&book, &[]).unwrap();
        assert_eq!(told(&tally), ["contest: Hill 371, Lake 245"]);
        let said = warnings(&tally);
        for remark in [
            "hidden rows are read like all others: 4.",
            "hidden columns are read like all others: C.",
            "are named: “Trial”.",
        ] {
            assert!(said.contains(remark), "{remark}: {said}");
        }
    }
}

#[test]
fn a_workbook_that_is_as_long_as_the_one_before_has_its_own_figures() {
    let books = [10, 90].map(|votes| xlsx("", "", &format!("<c><v>{votes}</v></c>")));
    assert_eq!(books[0].len(), books[1].len());
    let [first, second] = books.map(|book| told(&count(&book, &[]).unwrap()).concat());
    assert!(first.ends_with("Lake 160") && second.ends_with("Lake 240"), "{first} {second}");
}

#[test]
fn a_footnote_is_no_digit_of_its_figure() {
    let inline =
        "<c t=\"inlineStr\"><is><r><t>95</t></r><r><rPr><vertAlign val=\"superscript\"/></rPr><t>1</t></r></is></c>";
    let span = "<table:table-cell office:value-type=\"string\"><text:p>95<text:span text:style-name=\"up\">1</text:span></text:p></table:table-cell>";
    for book in [xlsx("", "", "<c t=\"s\"><v>0</v></c>"), xlsx("", "", inline), ods("", "", span)] {
        let tally = count(&book, &["option=2,3"]).unwrap();
        assert_eq!(told(&tally), ["contest: Hill 260, Lake 150"]);
        assert!(warnings(&tally).contains("95¹"), "{}", warnings(&tally));
    }
}

#[test]
fn votes_that_a_script_has_saved_as_zero_are_asked_about() {
    let question = count(&xlsx("", "", "<c><f>80+100</f><v>0</v></c>"), &[]).err().unwrap().to_string();
    assert!(question.contains("never calculated") && question.contains("C4"), "{question}");
}

#[test]
fn a_formula_without_a_value_is_asked_about() {
    for book in
        [xlsx("", "", "<c><f>80+100</f><v/></c>"), ods("", "", "<table:table-cell table:formula=\"of:=80+100\"/>")]
    {
        let question = count(&book, &[]).err().unwrap().to_string();
        assert!(question.contains("without a saved value") && question.contains("C4"), "{question}");
        assert!(warnings(&count(&book, &["option=2,3"]).unwrap()).contains("without a saved value"));
    }
    assert_eq!(
        told(&count(&xlsx("", "", "<c><f>80+100</f><v>180</v></c>"), &[]).unwrap()),
        ["contest: Hill 371, Lake 330"]
    );
}

#[test]
fn an_archive_with_two_members_of_one_name_is_refused() {
    let mut archive =
        zipped(&[("a.csv", "Candidate,Votes\nHill,9\nLake,5\n"), ("b.csv", "Candidate,Votes\nHill,5\nLake,9\n")]);
    for at in memchr::memmem::find_iter(&archive.clone(), b"b.csv") {
        archive[at] = b'a';
    }
    let error = count(&archive, &[]).err().unwrap().to_string();
    assert!(error.contains("two files called `a.csv`"), "{error}");
}
