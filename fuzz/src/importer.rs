//! Fuzzes the importer with undescribed files.

use jiff::civil::date;
use saylau_ingest::Check;
use saylau_ingest::import::{Candidate, DraftChoices, ImportError, ReadOptions, Request, import, inspect};
use saylau_ingest::{Digests, ErrorKind, Files, Options};
use saylau_sources::input::InputPath;
use saylau_tally::{Kind, Rule};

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

macro_rules! examples {
    ($($file:literal)*) => { &[$(include_bytes!(concat!("../../fixtures/checks/", $file))),*] };
}

/// The example of each check.
const EXAMPLES: &[&[u8]] = examples! {
    "ballot-odd/input.csv" "ballot-repeated/input.csv" "choice-unknown/input.csv" "column-unexplained/input.csv"
    "cut-short/input.csv" "figure-missing/input.csv" "hidden/input.ods" "lists-or-people/input.csv"
    "name-is-total/input.csv" "names-alike/input.csv" "not-a-number/input.ods" "note/input.csv"
    "odd-name/input.csv" "other-day/input.csv" "parts-overlap/input.csv" "reading/input.csv"
    "rounds/input.csv" "row-length/input.csv" "row-status/input.csv" "several-votes/input.csv"
    "station-is-total/input.csv" "total-differs/input.csv" "unreadable/input.csv" "voters-differ/input.csv"
    "votes-each/input.csv" "annulment/input.csv" "small-station/night.csv" "rule/input.csv"
    "names-joined/input.csv" "weights-reveal/flats.csv"
};

/// The number of sets of options.
const KINDS: usize = 12;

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
    assert_eq!(EXAMPLES.len(), Check::ALL.len());
    let examples = EXAMPLES.iter().enumerate().flat_map(|(kind, file)| [seed(KINDS + 1, file), seed(kind, file)]);
    files.iter().enumerate().map(|(kind, file)| seed(kind, file)).chain(examples).collect()
}

/// Returns one of several sets of options, with a ballot paper.
fn options(kind: usize) -> (DraftChoices, ReadOptions, Vec<Candidate>) {
    let (mut choices, mut reading, mut paper) = <(DraftChoices, ReadOptions, Vec<Candidate>)>::default();
    let lines = |names: [&str; 2]| names.map(|name| Candidate { name: name.into(), ..Candidate::default() }).into();
    choices.date = Some(date(1999, 1, 10));
    match kind % KINDS {
        0 => choices.date = None,
        1 => choices.kind = Kind::President,
        2 => choices.kind = Kind::Majilis,
        3 => choices.kind = Kind::Referendum,
        4 => choices.rule = Some(Rule::InstantRunoff),
        5 => (choices.kind, reading.is_missing_zero, reading.header) = (Kind::Senate, true, Some(1..=2)),
        6 => reading.columns = vec!["station=1".to_owned(), "option=2-3".to_owned()],
        7 => (choices.rule, choices.seats) = (Some(Rule::Plurality), Some(2)),
        8 => (choices.rule, reading.header) = (Some(Rule::PartyList), Some(0..=0)),
        9 => {
            choices.kind = Kind::MajilisConstituency;
            for (option, value) in [("same", "Elm=Ash"), ("invalid", "x"), ("keep", "last"), ("column", "version=2")] {
                reading.set(option, value).unwrap();
            }
        }
        10 => (choices.kind, paper) = (Kind::President, lines(["Ash", "Elm"])),
        _ => {
            reading.is_strict = true;
            paper = lines(["a", "b"]);
        }
    }
    (choices, reading, paper)
}

/// Checks that importing gives a count, a question or a non-internal error, regardless of the number of threads.
fn run(bytes: &[u8]) {
    thread_local! {
        static FOLDER: Scratch = Scratch::new(&[]);
    }
    let (kind, file) = split(bytes);
    let (choices, mut reading, paper) = options(kind);
    let limits = |threads| Options { threads: Some(threads), max_bytes: Some(1 << 20), ..Options::default() };
    let files = [FOLDER.with(|folder| InputPath::on_disk(&folder.write("file.csv", file)))];
    if kind / KINDS % 2 == 1 {
        let passes = Files::new(Digests::Compute);
        // Answer the questions to reach the code behind them. Only reading options are applied.
        let error = import(&Request {
            paper: &paper,
            options: limits(1),
            ..Request::new(&files, choices.clone(), &reading, &passes)
        })
        .err();
        for question in error.iter().flat_map(ImportError::questions) {
            let answers: Vec<_> = question.answers.iter().filter(|answer| answer.is_complete()).collect();
            let answer = answers.get(kind / KINDS / 2 % answers.len().max(1));
            for argument in answer.into_iter().flat_map(|answer| &answer.arguments) {
                let _ = reading.set(argument.name, &argument.value);
            }
        }
    }
    // Each run has its own passes, so that neither reuses the rows of the other.
    let passes = [1, 2].map(|_| Files::new(Digests::Compute));
    let request = |threads: usize| Request {
        paper: &paper,
        options: limits(threads),
        ..Request::new(&files, choices.clone(), &reading, &passes[threads - 1])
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
        Ok::<_, String>((imported.draft.to_toml(), loaded.counts))
    });
    assert_eq!(one, two);
}
