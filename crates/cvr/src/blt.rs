//! BLT, in which programs for the single transferable vote exchange ballots.
//!
//! The first line has the numbers of candidates and seats; `-2` says that the second candidate withdrew. A line such as `17 3 1 2 0` stands for
//! 17 ballots, with `-` for an empty rank and `1=2` for two marks at one. A line `0` ends the ballots. The names follow, and a title.

use std::collections::BTreeSet;

use saylau_sheets::error::{Error, ErrorKind, Spot};
use saylau_sheets::records::Record;
use saylau_sheets::sheet::{RowPlace, Shape, Sheet};
use saylau_tally::message::{Message, say};

use super::ballot::{Answer, Ballot, Choice, Contest, Marks, Take, Vote, folded};
use super::header;
use super::lists::ONLY;

/// No election has more ballots, and no sum of so many overflows.
const MOST_BALLOTS: u64 = 1 << 44;

/// A line that says something.
#[derive(Clone, Copy)]
struct Line<'a> {
    text: &'a str,
    place: RowPlace,
}

impl<'a> Line<'a> {
    /// Its words, up to a comment.
    fn words(self) -> impl DoubleEndedIterator<Item = &'a str> {
        self.text.split('#').next().unwrap_or_default().split_whitespace()
    }

    fn ends_the_ballots(self) -> bool {
        self.words().eq(["0"])
    }

    /// The numbers of candidates and of seats.
    fn sizes(self) -> Option<(usize, u64)> {
        let mut words = self.words();
        let sizes = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
        words.next().is_none().then_some(sizes)
    }
}

/// Spreadsheets leave commas at the ends of lines.
fn lines(text: &str) -> impl Iterator<Item = Line<'_>> {
    let mut start = 0;
    let lines = text.split_inclusive('\n').zip(1..).map(move |(whole, line)| {
        let place = RowPlace { line, start, end: start + whole.trim_end().len() };
        start += whole.len();
        Line { text: whole.trim_start_matches('\u{feff}').trim().trim_end_matches(','), place }
    });
    lines.filter(|line| !line.text.is_empty() && !line.text.starts_with('#'))
}

/// Whether a text begins as such a file does.
pub(crate) fn is_one(beginning: &str) -> bool {
    let mut lines = lines(beginning);
    lines.next().and_then(Line::sizes).is_some()
        && lines.find(|line| !line.text.starts_with('-')).is_some_and(|line| line.words().next_back() == Some("0"))
}

/// Reads every line of ballots. The names stand behind them, and are read first.
pub(crate) fn read(path: &str, bytes: &[u8], take: &mut dyn Take) -> Result<(), Error> {
    let text = std::str::from_utf8(bytes).map_err(|_| {
        Error::new(ErrorKind::Syntax, path, say!("the names are not in UTF-8"))
            .help(say!("name the encoding of the file, such as --encoding windows-1252"))
    })?;
    let wrong = |line: Line, (what, help): (Message, Message)| {
        let spot = Spot::in_text(text, line.place.start..line.place.end);
        Error::new(ErrorKind::Syntax, path, what).spot(spot).help(help)
    };
    let all: Vec<Line> = lines(text).collect();
    let unknown = || Error::internal("a file is not the one it was recognised as");
    let (first, rest) = all.split_first().ok_or_else(unknown)?;
    let (candidates, seats) = first.sizes().ok_or_else(unknown)?;
    let Some(end) = rest.iter().position(|line| line.ends_the_ballots()) else {
        let help = say!("the file may be cut off: a line with 0 alone, and then the names, must follow the ballots");
        return Err(wrong(*rest.last().unwrap_or(first), (say!("the ballots have no end"), help)));
    };
    let mut contest = contest(&rest[end + 1..], candidates).map_err(|why| wrong(rest[end], why))?;
    contest.seats = Some(seats).filter(|seats| *seats > 0);
    let (withdrawn, ballots): (Vec<Line>, Vec<Line>) = rest[..end].iter().partition(|line| line.text.starts_with('-'));
    for line in withdrawn {
        for word in line.words() {
            contest
                .withdrawn
                .push(candidate(word.strip_prefix('-').unwrap_or(word), candidates).map_err(|why| wrong(line, why))?);
        }
    }
    let (contests, header, cells) = ([contest], header(path, &["ballots"]), Record::default());
    let sheet = Sheet::open(&header, Shape { delimiter: b',', header_rows: 1 })?;
    take.begin(&sheet, &[])?;
    let mut left = MOST_BALLOTS;
    for line in ballots {
        let (times, marks) = ballots_of(line, candidates, left).map_err(|why| wrong(line, why))?;
        left -= times;
        let (row, answers) = (sheet.row_of(&cells, line.place), [Answer { contest: 0, marks: Ok(marks) }]);
        take.ballot(&contests, &Ballot { file: 0, row: &row, column: Some(1), times, answers: Ok(&answers) })?;
    }
    take.end(&sheet, &contests)
}

/// What is wrong, and what to do.
type Why = (Message, Message);

/// The contest of the lines behind the ballots.
fn contest(lines: &[Line], candidates: usize) -> Result<Contest, Why> {
    let mut names: Vec<String> = lines.iter().map(|line| name(line.text)).collect();
    if names.len() < candidates {
        // Several stand in one line then.
        names = lines.iter().flat_map(|line| line.text.split('"').skip(1).step_by(2)).map(folded).collect();
    }
    let own: BTreeSet<&String> = names.iter().take(candidates).filter(|name| !name.is_empty()).collect();
    if own.len() < candidates || candidates == 0 {
        let what = say!("the file has {candidates} {candidates|candidate|candidates}, and not as many different names");
        return Err((
            what,
            say!("after this line, write each name in a line of its own, in the order of their numbers"),
        ));
    }
    let title = names.get(candidates).filter(|title| !title.is_empty()).map_or(ONLY, String::as_str);
    let choices = names[..candidates].iter().map(|name| Choice::named(name)).collect();
    Ok(Contest { name: title.to_owned(), id: title.to_owned(), ranked: true, choices, ..Contest::default() })
}

/// A whole line, or the first text in quotes on it, for a party may follow. A file that went through a spreadsheet has quotes in quotes.
fn name(line: &str) -> String {
    let mut name = line.to_owned();
    while let Some(inside) = quoted(&name) {
        name = inside;
    }
    folded(&name)
}

/// The text in the quotes with which a line begins. Two quotes in it are one.
fn quoted(line: &str) -> Option<String> {
    let (mut letters, mut inside) = (line.strip_prefix('"')?.chars().peekable(), String::new());
    loop {
        match letters.next()? {
            '"' if letters.next_if_eq(&'"').is_none() => return Some(inside),
            letter => inside.push(letter),
        }
    }
}

/// How many ballots a line stands for, `most` at most, and their marks.
fn ballots_of(line: Line, candidates: usize, most: u64) -> Result<(u64, Marks), Why> {
    let mut words = line.words();
    // Some programs name each ballot first, in brackets.
    let times = words.find(|word| !word.starts_with('(')).unwrap_or_default();
    let whole = times
        .split_once('.')
        .filter(|(_, rest)| rest.bytes().all(|digit| digit == b'0'))
        .map_or(times, |(whole, _)| whole);
    let Some(times) = whole.parse().ok().filter(|times| *times <= most) else {
        return Err((
            say!("`{times}` is no number of ballots"),
            say!("begin the line with a whole number: fractions of ballots are not counted"),
        ));
    };
    if words.next_back() != Some("0") {
        return Err((
            say!("this line of ballots does not end with 0"),
            say!("write the ballots of one ranking in one line, as in `17 3 1 2 0`"),
        ));
    }
    let mut marks = Marks::default();
    for (rank, word) in (1..).zip(words).filter(|(_, word)| *word != "-") {
        for number in word.split('=') {
            marks.votes.push(Vote { choice: candidate(number, candidates)?, rank, number: 1 });
        }
    }
    Ok((times, marks))
}

/// The place of the candidate with this number.
fn candidate(number: &str, candidates: usize) -> Result<usize, Why> {
    let place =
        number.parse::<usize>().ok().and_then(|number| number.checked_sub(1)).filter(|place| *place < candidates);
    place.ok_or_else(|| {
        (say!("there is no candidate `{number}`"), say!("by the first line, their numbers go from 1 to {candidates}"))
    })
}
