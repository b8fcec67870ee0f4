//! Tests quirks of files saved by spreadsheets and other programs.

use std::fs;
use std::io::{Cursor, Write};
use std::path::Path;
use std::process::Stdio;

use saylau_testing::Like;
use tempfile::TempDir;
use zip::write::SimpleFileOptions;

use crate::program::{Run, command, saylau_in};

const PLURALITY: &str = "--rule=plurality --seats=1 --date=2024-06-09";

struct Folder(TempDir);

impl Folder {
    fn with(name: &str, bytes: impl AsRef<[u8]>) -> Self {
        Self(tempfile::tempdir().unwrap()).and(name, bytes)
    }

    fn and(self, name: &str, bytes: impl AsRef<[u8]>) -> Self {
        fs::write(self.0.path().join(name), bytes).unwrap();
        self
    }

    fn pipe(&self, line: &str, input: &[u8]) -> Run {
        let mut command = command();
        command.current_dir(&self.0).args(line.split(' '));
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        child.stdin.take().unwrap().write_all(input).unwrap();
        Run::from(child.wait_with_output().unwrap())
    }

    #[track_caller]
    fn expect_exit(&self, line: &str, code: i32, text: &str) {
        let run = saylau_in(&self.0, line.split(' '));
        assert!(run.code == Some(code) && run.output().contains_like(text), "{:?}: {}", run.code, run.output());
    }

    fn edit(&self, file: impl AsRef<Path>, from: &str, to: &str) {
        let path = self.0.path().join(file);
        fs::write(&path, fs::read_to_string(&path).unwrap().replacen(from, to, 1)).unwrap();
    }
}

fn zip(members: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in members {
        zip.start_file(*name, SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored)).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// Returns an OpenDocument table in which Ash has 276 votes and Elm 120 and `last`. The style `S` is struck out.
fn ods(last: &str) -> Vec<u8> {
    let cell = |text: &str| format!("<table:table-cell><text:p>{text}</text:p></table:table-cell>");
    let row = |cells: &str, last: &str| {
        format!("<table:table-row>{}{last}</table:table-row>", cells.split(',').map(cell).collect::<String>())
    };
    let style =
        r#"<style:style style:name="S"><style:text-properties style:text-line-through-style="solid"/></style:style>"#;
    let rows = [row("station,Ash,Elm", ""), row("1,176,120", ""), row("2,100", last)].concat();
    let content = format!(
        r#"<office:document-content>{style}<table:table table:name="Votes">{rows}</table:table></office:document-content>"#
    );
    zip(&[("mimetype", "application/vnd.oasis.opendocument.spreadsheet"), ("content.xml", &content)])
}

/// Like [`ods`], with the elements `after` the rows. The format 1 is struck out.
fn xlsx(last: &str, after: &str) -> Vec<u8> {
    let cell = |text: &str| format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#);
    let row = |cells: &str, last: &str| format!("<row>{}{last}</row>", cells.split(',').map(cell).collect::<String>());
    let rows = [row("station,Ash,Elm", ""), row("1,176,120", ""), row("2,100", last)].concat();
    let related = |kind: &str, target: &str| {
        let kind = format!("http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}");
        format!(r#"<Relationships><Relationship Id="r1" Type="{kind}" Target="{target}"/></Relationships>"#)
    };
    zip(&[
        ("[Content_Types].xml", "<Types/>"),
        ("_rels/.rels", &related("officeDocument", "xl/workbook.xml")),
        ("xl/workbook.xml", r#"<workbook><sheets><sheet name="Votes" r:id="r1"/></sheets></workbook>"#),
        ("xl/_rels/workbook.xml.rels", &related("worksheet", "worksheets/sheet1.xml")),
        (
            "xl/styles.xml",
            r#"<styleSheet><fonts><font/><font><strike/></font></fonts><cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs></styleSheet>"#,
        ),
        ("xl/worksheets/sheet1.xml", &format!("<worksheet><sheetData>{rows}</sheetData>{after}</worksheet>")),
    ])
}

fn hidden_votes() -> [Vec<u8>; 3] {
    [
        ods(
            "<table:table-cell><draw:frame><draw:text-box><text:p>2024</text:p></draw:text-box></draw:frame></table:table-cell>",
        ),
        ods("<table:covered-table-cell><text:p>2024</text:p></table:covered-table-cell>"),
        xlsx("<c><v>2024</v></c>", r#"<mergeCells><mergeCell ref="C2:C3"/></mergeCells>"#),
    ]
}

#[test]
fn text_boxes_and_values_under_merged_cells_are_ignored() {
    for book in hidden_votes() {
        Folder::with("book", book).expect_exit("tally book --missing=zero", 0, "@close-ahead(first=Ash, votes=156)");
    }
}

#[test]
fn earlier_revision_asks_about_hidden_votes_and_verifies() {
    for book in hidden_votes() {
        let folder = Folder::with("book", book);
        folder.expect_exit(&format!("init book --missing=zero --out=e {PLURALITY}"), 0, "");
        folder.edit("e/election.toml", "revision = 3", "revision = 2");
        folder.expect_exit("certify e --out=out", 2, "@ask-covered-cell(cell=C3)");
        folder.expect_exit("certify e --out=out --confirm=hidden=book", 0, "2,144");
        folder.expect_exit("verify out --inputs=e", 0, "");
    }
}

#[test]
fn struck_out_digits_are_a_question() {
    for book in [
        ods(r#"<table:table-cell><text:p><text:span text:style-name="S">52</text:span>57</text:p></table:table-cell>"#),
        ods(r#"<table:table-cell table:style-name="S"><text:p>52</text:p></table:table-cell>"#),
        xlsx(r#"<c t="inlineStr"><is><r><rPr><strike/></rPr><t>52</t></r><r><t>57</t></r></is></c>"#, ""),
        xlsx(r#"<c s="1"><v>52</v></c>"#, ""),
    ] {
        Folder::with("book", book).expect_exit("tally book", 2, "@ask-struck-cell(cell=C3)");
    }
    Folder::with("book", xlsx("<c><v>57</v></c>", "")).expect_exit(
        "tally book",
        0,
        "@close-ahead(first=Ash, votes=99)",
    );
}

#[test]
fn kazakh_letters_ask_for_the_encoding() {
    let table = |name: &[u8]| [b"candidate,votes\n", name, b",30\n\xc8\xe2\xe0\xed\xee\xe2,20\n"].concat();
    for (name, encoding) in [(b"\xcd\xa2\xf0\xeb\xe0\xed", "kz-1048"), (b"\xcd\xb1\xf0\xeb\xe0\xed", "pt154")] {
        let folder = Folder::with("a.csv", table(name));
        folder.expect_exit("tally a.csv", 2, &format!("--encoding {encoding} “Нұрлан”"));
        folder.expect_exit(&format!("tally a.csv --encoding={encoding}"), 0, "@close-ahead(first=Нұрлан, votes=10)");
    }
    Folder::with("a.csv", table(b"\xd1\xe5\xf0\xb3\xea")).expect_exit(
        "tally a.csv",
        0,
        "@close-ahead(first=Серік, votes=10)",
    );
}

#[test]
fn unknown_separator_and_unmarked_utf16_are_named() {
    Folder::with("a.csv", "sep=~\nballot~choice\n1~Ash\n").expect_exit(
        "tally a.csv",
        2,
        "@separator-unsupported(separator=~)",
    );
    let folder =
        Folder::with("a.csv", "choice\nAsh\nAsh\nElm\n".encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>());
    folder.expect_exit("tally a.csv", 2, "--encoding utf-16");
    folder.expect_exit("tally a.csv --encoding=utf-16", 0, "@close-ahead(first=Ash, votes=1, votes-plural=one)");
}

#[test]
fn array_of_records_is_a_table() {
    let array = "[\n  {\"candidate\": \"Ash\",\n   \"votes\": 30},\n  {\"votes\": 20, \"candidate\": \"Elm\"}\n]\n";
    let wide: Vec<u8> = format!("\u{feff}{array}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [array.into(), array.replace('\n', "").into(), wide] {
        let folder = Folder::with("a.json", bytes);
        folder.expect_exit(&format!("certify a.json --out=out {PLURALITY}"), 0, "@headline-elected(option=Ash)");
        folder.expect_exit("verify out --inputs=out-election", 0, "");
    }
    Folder::with("a.json", array.replace(']', "")).expect_exit("tally a.json", 2, "@invalid-json()");
}

#[test]
fn certify_stores_piped_input() {
    let folder = Folder(tempfile::tempdir().unwrap());
    let run = folder.pipe(&format!("certify - --out=out {PLURALITY}"), b"candidate,votes\nAsh,30\nElm,20\n");
    assert!(run.code == Some(0) && run.stdout.contains_like("@headline-elected(option=Ash)"), "{}", run.output());
    folder.expect_exit("verify out --inputs=out-election", 0, "");
}

#[test]
fn options_parse_numbers_and_dates_like_tables() {
    let folder = Folder::with("a.csv", "party;votes\nAsh;1 850,00\nElm;149\nOak;1\n");
    let line = "tally a.csv --rule=party-list --seats=100 --date=09.06.2024 --voters=2.500 --expect=ballots=2.000";
    folder.expect_exit(&format!("{line} --threshold=7,5"), 0, "Elm @then-out(votes=1, votes-plural=one)");
    folder.expect_exit(&format!("{line} --threshold=7,4"), 0, "@headline-seats(seats=93, all=100)");
}

#[test]
fn key_allows_any_comment_but_must_be_on_curve() {
    // The y-coordinates 3 and 2: only the first has a point on Ed25519.
    let key = |y: char| format!("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA{y}{} chair@", "A".repeat(41));
    let folder = Folder::with("a.csv", "candidate,votes\nAsh,30\nElm,20\n")
        .and("members.csv", "name,role,key\nA. Abenova,chairperson,chair.pub\n")
        .and("chair.pub", [key('M').as_bytes(), b"\xcf\xca"].concat());
    let line = format!("certify a.csv --commission=members.csv --out=out {PLURALITY}");
    folder.expect_exit(&line, 0, "@headline-elected(option=Ash)");
    folder.edit("out-election/election.toml", "AAAAIAM", "AAAAIAI");
    folder.expect_exit("certify out-election --out=again", 2, "@member-key-damaged()");
    folder.and("chair.pub", key('I')).expect_exit(&line, 2, "@not-public-key()");
}

#[test]
fn files_with_the_same_stations_may_be_two_rounds() {
    let folder = Folder::with("a.csv", "station,Ash,Elm,Fir\n1,40,35,25\n").and("b.csv", "station,Ash,Elm\n1,44,56\n");
    let line = "tally a.csv b.csv --kind=president --date=1999-01-10";
    folder.expect_exit(line, 2, "--second-round FILE --second-date DAY");
    folder.expect_exit(&format!("{line} --second-round=b.csv --second-date=1999-01-24"), 0, "Read a.csv, b.csv: ");
}

#[test]
fn renamed_column_is_against_all_beside_a_given_paper() {
    let folder = Folder::with("a.csv", "station,Ash,Elm,Nobody\n1,400,300,11\n");
    let line = "tally a.csv --kind=president --date=1999-01-10 --candidates=Ash,Elm --same=Nobody=against-all";
    folder.expect_exit(line, 0, "@needed-to-win(least=356)");
}

#[test]
fn line_break_in_cell_does_not_affect_row_selection() {
    let ballots = "choice,status\nAsh,cast\nAsh,cast\nElm,cast\nElm,\"was\nvoid\"\nElm,\"was\nvoid\"\n";
    let totals = "station,status,Ash,Elm\n1,cast,20,10\n2,\"was\nvoid\",5,40\n";
    for text in [ballots, totals] {
        Folder::with("a.csv", text).expect_exit(
            &format!("tally a.csv {PLURALITY} --only=status=cast"),
            0,
            "@headline-elected(option=Ash)",
        );
    }
    let contests = "contest,choice\n\"Mayor\n(north)\",Ash\nClerk,Oak\n";
    Folder::with("a.csv", contests).expect_exit(&format!("tally a.csv {PLURALITY}"), 0, "Ash");
}

#[test]
fn votes_with_units_are_a_question() {
    let folder = Folder::with("a.csv", "party,winner_votes\nAsh,48 票\nElm,40 票\nAsh,7 票\n");
    folder.expect_exit("tally a.csv", 2, "@ask-possible-votes()");
}
