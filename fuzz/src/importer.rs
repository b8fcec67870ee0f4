//! Files that nobody has described.

use jiff::civil::date;
use saylau_ingest::import::{
    Candidate, DraftChoices, DraftKind, DraftRule, ImportError, ReadOptions, Request, import, inspect,
};
use saylau_ingest::{ErrorKind, Options};
use saylau_sheets::input::InputPath;

use super::scratch::Scratch;
use super::{Target, seed, split};

pub(crate) const IMPORTER: Target = Target {
    name: "importer",
    run,
    seeds,
    words: &[
        "station",
        "УИК",
        "voters",
        "Всего",
        "итого",
        "1 234",
        "=\"1\"",
        "\t",
        ";",
        "\u{feff}",
        "\r\n",
        "-1",
        "100.0",
        "9007199254740993",
        "\"",
        "Жалпы",
        "№",
        "50%",
    ],
    tries: 300,
};

fn seeds() -> Vec<Vec<u8>> {
    let files: [&[u8]; 9] = [
        include_bytes!("../../fixtures/inputs/notes-and-totals/protocols.csv"),
        include_bytes!("../../fixtures/inputs/windows-1251/protocols.csv"),
        include_bytes!("../../fixtures/inputs/utf-16-without-a-mark/protocols.csv"),
        include_bytes!("../../fixtures/inputs/two-header-rows/protocols.csv"),
        include_bytes!("../../fixtures/inputs/votes-written-otherwise/protocols.csv"),
        include_bytes!("../../fixtures/inputs/ballots-one-choice-a-row/ballots.csv"),
        include_bytes!("../../fixtures/inputs/a-row-a-station-and-option/protocols.csv"),
        include_bytes!("../../fixtures/inputs/a-column-a-station/protocols.csv"),
        b"station,voters,issued,in_boxes,invalid,a,b\n1,100,50,50,5,30,15\n2,90,35,35,0,20,15\nTotal,190,85,85,5,50,30\n",
    ];
    files.iter().enumerate().map(|(kind, file)| seed(kind, file)).collect()
}

/// Returns one of several sets of options, with a ballot paper.
fn options(kind: usize) -> (DraftChoices, ReadOptions, Vec<Candidate>) {
    let (mut choices, mut reading, mut paper) = <(DraftChoices, ReadOptions, Vec<Candidate>)>::default();
    choices.date = Some(date(2004, 9, 19));
    match kind % 8 {
        0 => choices.date = None,
        1 => choices.kind = DraftKind::President,
        2 => choices.kind = DraftKind::Majilis,
        3 => choices.kind = DraftKind::Referendum,
        4 => choices.rule = Some(DraftRule::InstantRunoff),
        5 => (choices.kind, reading.is_missing_zero, reading.header) = (DraftKind::Senate, true, Some(1..=2)),
        6 => reading.columns = vec!["station=1".to_owned(), "option=2-3".to_owned()],
        _ => {
            reading.is_strict = true;
            paper = ["a", "b"].map(|name| Candidate { name: name.to_owned(), ..Candidate::default() }).into();
        }
    }
    (choices, reading, paper)
}

/// Importing ends in a count, a question or an error that is not internal, and in the same one on any number of threads.
fn run(bytes: &[u8]) {
    thread_local! {
        static FOLDER: Scratch = Scratch::of(&[]);
    }
    let (kind, file) = split(bytes);
    let (choices, reading, paper) = options(kind);
    let files = [FOLDER.with(|folder| InputPath::on_disk(&folder.put("file.csv", file)))];
    let request = |threads| Request {
        paper: &paper,
        options: Options { threads: Some(threads), max_bytes: Some(1 << 20), ..Options::default() },
        ..Request::new(&files, choices.clone(), &reading)
    };
    let describe = |error: ImportError| {
        assert!(!matches!(&error, ImportError::File(error) if error.kind() == ErrorKind::Internal), "{error}");
        error.to_string()
    };
    if let Ok((reading, _)) = inspect(&request(1)).map_err(describe) {
        assert!(reading.tables.is_empty() || !reading.lines().is_empty());
    }
    let [one, two] = [1, 2].map(|threads| {
        let imported = import(&request(threads)).map_err(describe)?;
        let loaded = imported.count.map_err(|error| describe(error.into()))?;
        for source in &loaded.sources {
            assert_eq!(source.rows_read, source.rows_counted + source.rows_set_aside);
        }
        Ok::<_, String>((imported.toml, loaded.counts))
    });
    assert_eq!(one, two);
}
