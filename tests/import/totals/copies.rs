//! A copy is as private and as well checked as its original.

use std::fs;
use std::io::{Cursor, Write};

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::{CLUB, Election};

const BOXES: &str = "Ballot,Choice,,Ballot,Choice\n1,NAME,,6,Bo Elm\n2,NAME,,7,NAME\n3,Bo Elm,,8,NAME\n4,NAME,,9,Bo Elm\n5,NAME,,10,NAME\n";

/// A workbook with these comma-separated rows, of which the last is hidden. Its sheet is stored as `part`.
fn with_hidden_row(text: &str, part: &str) -> Election {
    let cell = |cell: &str| match cell.parse::<u64>() {
        Ok(number) => format!("<c><v>{number}</v></c>"),
        Err(_) => format!("<c t=\"inlineStr\"><is><t>{cell}</t></is></c>"),
    };
    let row = |(line, number): (&str, usize)| {
        let cells: String = line.split(',').map(cell).collect();
        format!("<row hidden=\"{}\">{cells}</row>", u8::from(number == text.lines().count()))
    };
    let rows: String = text.lines().zip(1..).map(row).collect();
    let relation = |kind: &str, target: &str| {
        let kind = format!("http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}");
        format!("<Relationships><Relationship Id=\"r\" Type=\"{kind}\" Target=\"{target}\"/></Relationships>")
    };
    let book = "<workbook xmlns:r=\"x/relationships\"><sheets><sheet name=\"Votes\" r:id=\"r\"/></sheets></workbook>";
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, xml) in [
        ("[Content_Types].xml", "<Types/>"),
        ("_rels/.rels", &relation("officeDocument", "xl/workbook.xml")),
        ("xl/workbook.xml", book),
        ("xl/_rels/workbook.xml.rels", &relation("worksheet", "worksheets/sheet1.xml")),
        (&format!("xl/worksheets/{part}"), &format!("<worksheet><sheetData>{rows}</sheetData></worksheet>")),
    ] {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(xml.as_bytes()).unwrap();
    }
    let election = Election::of_files(&CLUB, &[("a.xlsx", "")]);
    fs::write(election.folder.path().join("a.xlsx"), zip.finish().unwrap().into_inner()).unwrap();
    election
}

#[track_caller]
fn assert_warns_of_hidden_row(election: &Election) {
    let findings = election.certify(&[]).findings;
    assert!(findings.lines().any(|line| line.contains(",warning,") && line.contains("hidden rows")), "{findings}");
}

#[test]
fn a_hidden_row_of_a_copied_table_has_a_warning() {
    let protocol = "Voters on the list,,700\nInvalid ballots: 9\n,\nNo,Candidate,Votes\n1,Ann Ash,180\n2,Bo Elm,150\n3,Cy Oak,260\n";
    for text in [protocol, &BOXES.replace("NAME", "Ann Ash")] {
        let election = with_hidden_row(text, "sheet1.xml");
        assert!(election.certify(&[]).draft.contains("[[original]]"));
        assert_warns_of_hidden_row(&election);
    }
}

#[test]
fn the_name_of_a_part_of_a_workbook_may_differ_in_case() {
    assert_warns_of_hidden_row(&with_hidden_row("station,Fir,Yew\n1,60,41\n2,52,37\n3,48,55\n", "SHEET1.xml"));
}

#[test]
fn no_cell_of_a_copy_is_a_formula() {
    let tables = "=2*3,,,Post,\nCandidate,Votes,,Candidate,Votes\nAnn Ash,30,,Ann Ash,14\nCy Oak,12,,Cy Oak,45\n";
    for (text, more, copy, winner) in
        [(tables, " --sheet==2*3", "figures.csv", "Ann Ash"), (&BOXES.replace("NAME", "=2*3"), "", "1.csv", "=2*3")]
    {
        let election = Election::of(&[], text);
        election.says(&format!("certify a.csv {} --out=o{more}", CLUB.join(" ")), &format!("{winner} is elected"));
        let copy = fs::read_to_string(election.folder.path().join("o-election").join(copy)).unwrap();
        assert!(copy.contains("=2*3") && !copy.split([',', '\n']).any(|cell| cell.starts_with('=')), "{copy}");
    }
}

#[cfg(unix)]
#[test]
fn a_copy_has_the_permissions_of_its_original() {
    use std::os::unix::fs::PermissionsExt;

    let roll = "Ann Ash – against\nBo Elm – for\nCy Oak – for\nDi Fir – for\nEd Yew – abstained\n";
    let boxes = BOXES.replace("NAME", "Ann Ash");
    for (name, text, rule, copy) in
        [("roll.txt", roll, "question", "roll.csv"), ("boxes.csv", &boxes, "plurality --seats=1", "1.csv")]
    {
        let election = Election::of_files(&[], &[(name, text)]);
        let path = |name: &str| election.folder.path().join(name);
        fs::set_permissions(path(name), fs::Permissions::from_mode(0o600)).unwrap();
        election.says(&format!("certify {name} --rule={rule} --date=2024-06-09 --out=o"), "");
        assert_eq!(path("o-election").join(copy).metadata().unwrap().permissions().mode() & 0o777, 0o600);
        let toml = fs::read_to_string(path("o-election/election.toml")).unwrap();
        assert_eq!(toml.contains("NOT FOR PUBLISHING"), text == roll);
    }
}
