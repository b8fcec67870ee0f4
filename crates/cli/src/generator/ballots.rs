//! Writes a ballot file in blocks of rows.
//!
//! A row's content depends only on its index, so blocks are rendered in parallel and written in order, and the output
//! does not depend on the number of threads. Only one `u16` per ballot is kept in memory.

use std::io::{self, Write};

use rayon::prelude::*;

use super::cell::CsvCell;
use super::faults::{ExtraRow, Fault};
use super::protocols::Protocol;
use super::random::{Random, Shuffle, mix};
use super::{BallotColumn, BallotSettings, Generator, Order, to_index};

/// The random streams for the choices, the row order and the quoting.
const MARKS_STREAM: u64 = 5;
const ORDER_STREAM: u64 = 6;
const QUOTES_STREAM: u64 = 7;

/// The number of rows that one thread renders at a time.
const BLOCK_ROWS: usize = 1 << 14;
/// The number of ballots per entry of the station index. Most stations have more, so a lookup takes one or two steps.
const INDEX_STEP: usize = 256;
/// The number of blocks that are rendered while the previous ones are written.
const BLOCKS_AHEAD: usize = 8;

/// The mark of a spoilt ballot.
pub(super) const INVALID: &str = "INVALID";
/// The mark of an overvoted ballot.
pub(super) const OVERVOTED: &str = "OVERVOTED";
/// The separator between the options of an overvoted ballot.
pub(super) const SEPARATOR: &str = "|";

/// The ballots of one file, which covers some stations of one contest.
pub(super) struct Ballots<'a> {
    settings: &'a BallotSettings,
    arrangement: Arrangement,
    quote_key: u64,
    contest: CsvCell,
    stations: Vec<CsvCell>,
    /// For each station, the start of its ballot paper in `choices`.
    papers: Vec<usize>,
    choices: Vec<CsvCell>,
    /// The index of each station's first ballot, followed by the total number of ballots.
    starts: Vec<u64>,
    /// The station of every [`INDEX_STEP`]th ballot, from which the others are found by linear search.
    station_index: Vec<usize>,
    /// Each ballot's choice, relative to the start of its station's ballot paper.
    marks: Vec<u16>,
    /// The number of ballots in earlier files.
    offset: u64,
    /// The width of a ballot number; always even.
    digits: usize,
}

/// Maps row indices to ballot indices.
enum Arrangement {
    Grouped,
    /// Grouped, except that one row per `interval` is shuffled with the other such rows.
    Strays {
        interval: u64,
        key: u64,
        blocks: u64,
        shuffle: Shuffle,
    },
    Shuffled(Shuffle),
}

impl Arrangement {
    fn new(order: Order, rows: u64, random: &mut Random) -> Self {
        match order {
            Order::Grouped => Self::Grouped,
            Order::Strays { percent } => {
                let interval = 100 / percent;
                let blocks = rows / interval;
                let key = random.next();
                if blocks == 0 {
                    Self::Grouped
                } else {
                    Self::Strays { interval, key, blocks, shuffle: Shuffle::new(blocks, random) }
                }
            }
            Order::Shuffled => Self::Shuffled(Shuffle::new(rows, random)),
        }
    }

    fn ballot(&self, row: u64) -> u64 {
        match self {
            Self::Grouped => row,
            Self::Shuffled(shuffle) => shuffle.get(row),
            Self::Strays { interval, key, blocks, shuffle } => {
                let block = row / interval;
                let stray = |block: u64| block * interval + mix(key ^ block) % interval;
                if block < *blocks && stray(block) == row { stray(shuffle.get(block)) } else { row }
            }
        }
    }
}

/// The cells of one row.
struct BallotRow<'a> {
    number: u64,
    station: &'a CsvCell,
    contest: &'a CsvCell,
    choice: &'a CsvCell,
}

/// Where the ballots of a contest begin.
#[derive(Clone, Copy)]
pub(super) struct Start {
    pub offset: u64,
    pub last_number: u64,
}

impl<'a> Ballots<'a> {
    /// Creates the ballots that the protocols of `stations` count in a contest.
    ///
    /// Numbering starts after `offset`. `last_number` is the highest number in any file.
    pub(super) fn new(
        generator: &Generator,
        settings: &'a BallotSettings,
        contest: usize,
        stations: &[usize],
        Start { offset, last_number }: Start,
    ) -> Self {
        let files = &generator.files[contest];
        let random =
            |stream, station: usize| Random::new(generator.settings.seed, &[stream, contest as u64, station as u64]);
        let (mut choices, mut paper_starts) = (Vec::new(), Vec::new());
        for paper in &files.papers {
            paper_starts.push(choices.len());
            let overvote = paper[..paper.len().min(2)].join(SEPARATOR);
            choices.extend(
                paper.iter().chain(&["", INVALID, OVERVOTED, &overvote]).map(|mark| CsvCell::new(mark.as_bytes())),
            );
        }
        let (mut starts, mut marks, mut papers, mut ids) = (vec![0], Vec::new(), Vec::new(), Vec::new());
        for &station in stations {
            let Some(protocol) = &generator.protocols[contest][station] else { continue };
            push_marks(&mut marks, protocol, &mut random(MARKS_STREAM, station));
            starts.push(marks.len() as u64);
            papers.push(paper_starts[protocol.constituency]);
            ids.push(CsvCell::new(generator.geography.stations[station].id.as_str().as_bytes()));
        }
        let (rows, first) = (marks.len() as u64, stations.first().copied().unwrap_or(0));
        let station_index =
            (0..rows).step_by(INDEX_STEP).map(|ballot| starts.partition_point(|start| *start <= ballot) - 1);
        Self {
            settings,
            arrangement: Arrangement::new(settings.order, rows, &mut random(ORDER_STREAM, first)),
            quote_key: random(QUOTES_STREAM, first).next(),
            contest: CsvCell::new(files.contest.as_bytes()),
            stations: ids,
            papers,
            choices,
            station_index: station_index.collect(),
            starts,
            marks,
            offset,
            digits: last_number.to_string().len().next_multiple_of(2).max(10),
        }
    }

    /// Returns the station of an extra row, as written in the file.
    pub(super) fn extra_station(&self, extra: &ExtraRow) -> String {
        let row = if extra.fault == Fault::Duplicates { extra.original } else { extra.after };
        let station = &self.stations[self.station(self.arrangement.ballot(row))].plain;
        let suffix = if extra.fault == Fault::UnknownStations { "X" } else { "" };
        format!("{}{suffix}", String::from_utf8_lossy(station))
    }

    /// Describes an extra row. `extras` are all extra rows of the file.
    pub(super) fn describe_extra(&self, extra: &ExtraRow, extras: &[ExtraRow]) -> String {
        match extra.fault {
            Fault::Duplicates => {
                let ballot = self.offset + self.arrangement.ballot(extra.original) + 1;
                let number = format!("KZ-{ballot:0digits$}", digits = self.digits);
                let earlier = extras.partition_point(|other| other.after < extra.original);
                format!("repeats {number} of line {}", extra.original + 2 + earlier as u64)
            }
            Fault::UnknownStations => "a ballot of a station that is not in the register".to_owned(),
            Fault::UnknownContests => "a ballot of a contest that is not held".to_owned(),
            Fault::ShortRows => "the last cell is missing".to_owned(),
            Fault::BrokenText => "the choice is not UTF-8 text".to_owned(),
            _ => "a choice that is on no ballot paper".to_owned(),
        }
    }

    fn station(&self, ballot: u64) -> usize {
        let mut station = self.station_index[to_index(ballot) / INDEX_STEP];
        while self.starts[station + 1] <= ballot {
            station += 1;
        }
        station
    }

    /// Writes the header and all rows. `extras` must be sorted by position.
    pub(super) fn write(&self, extras: &[ExtraRow], sink: &mut (impl Write + Send)) -> io::Result<()> {
        let header: Vec<&str> = self.settings.columns.iter().map(|column| column.header()).collect();
        writeln!(sink, "{}", header.join(","))?;
        let blocks = self.marks.len().div_ceil(BLOCK_ROWS);
        let render = |from: usize| -> Vec<Vec<u8>> {
            (from..blocks.min(from + BLOCKS_AHEAD)).into_par_iter().map(|block| self.block(block, extras)).collect()
        };
        let mut next = 0;
        let mut ready = render(next);
        while !ready.is_empty() {
            next += BLOCKS_AHEAD;
            let write = || ready.iter().try_for_each(|block| sink.write_all(block));
            let (written, following) = rayon::join(write, || render(next.min(blocks)));
            written?;
            ready = following;
        }
        sink.flush()
    }

    fn block(&self, block: usize, extras: &[ExtraRow]) -> Vec<u8> {
        let rows = (block * BLOCK_ROWS) as u64..((block + 1) * BLOCK_ROWS).min(self.marks.len()) as u64;
        let mut extras = extras[extras.partition_point(|extra| extra.after < rows.start)..].iter().peekable();
        let BallotSettings { columns, quoted_percent, .. } = self.settings;
        let mut out = Vec::with_capacity(BLOCK_ROWS * 48);
        let mut station_ballots = 0..0;
        let mut station = 0;
        for row in rows {
            let ballot = self.arrangement.ballot(row);
            if !station_ballots.contains(&ballot) {
                station = self.station(ballot);
                station_ballots = self.starts[station]..self.starts[station + 1];
            }
            let quoted = *quoted_percent > 0 && mix(self.quote_key ^ row) % 100 < *quoted_percent;
            self.append(&mut out, &self.row(ballot, station), columns, quoted);
            while let Some(extra) = extras.next_if(|extra| extra.after == row) {
                self.append_extra(&mut out, extra);
            }
        }
        out
    }

    fn row(&self, ballot: u64, station: usize) -> BallotRow<'_> {
        let mark = usize::from(self.marks[to_index(ballot)]);
        BallotRow {
            number: self.offset + ballot + 1,
            station: &self.stations[station],
            contest: &self.contest,
            choice: &self.choices[self.papers[station] + mark],
        }
    }

    fn append(&self, out: &mut Vec<u8>, row: &BallotRow, columns: &[BallotColumn], quoted: bool) {
        for (position, column) in columns.iter().enumerate() {
            if position > 0 {
                out.push(b',');
            }
            match column {
                BallotColumn::Ballot => append_number(out, row.number, self.digits, quoted),
                BallotColumn::Station => out.extend_from_slice(row.station.bytes(quoted)),
                BallotColumn::Contest => out.extend_from_slice(row.contest.bytes(quoted)),
                BallotColumn::Choice => out.extend_from_slice(row.choice.bytes(quoted)),
            }
        }
        out.push(b'\n');
    }

    fn append_extra(&self, out: &mut Vec<u8>, extra: &ExtraRow) {
        let ballot = self.arrangement.ballot(extra.after);
        let mut row = BallotRow { number: extra.number, ..self.row(ballot, self.station(ballot)) };
        let with_suffix = |cell: &CsvCell, suffix: &[u8]| CsvCell::new(&[&cell.plain, suffix].concat());
        let altered;
        let mut columns = &self.settings.columns[..];
        match extra.fault {
            Fault::Duplicates => {
                let original = self.arrangement.ballot(extra.original);
                let station = self.station(original);
                row = BallotRow { choice: &self.choices[self.papers[station]], ..self.row(original, station) };
            }
            Fault::UnknownStations => {
                altered = with_suffix(row.station, b"X");
                row.station = &altered;
            }
            Fault::UnknownContests => {
                altered = with_suffix(row.contest, b"X");
                row.contest = &altered;
            }
            Fault::BrokenText => {
                altered = CsvCell::new(b"\xff\xfe");
                row.choice = &altered;
            }
            Fault::ShortRows => columns = &columns[..columns.len() - 1],
            _ => {
                altered = with_suffix(row.choice, b"X");
                row.choice = &altered;
            }
        }
        self.append(out, &row, columns, false);
    }
}

/// Appends the choices of a station's ballots, in random order.
fn push_marks(marks: &mut Vec<u16>, protocol: &Protocol, random: &mut Random) {
    let first = marks.len();
    let keyword_overvotes = if protocol.votes.len() > 1 { protocol.overvoted / 2 } else { protocol.overvoted };
    let kinds = [protocol.blank, protocol.spoilt, keyword_overvotes, protocol.overvoted - keyword_overvotes];
    for (mark, ballots) in (0..).zip(protocol.votes.iter().chain(&kinds)) {
        marks.extend(std::iter::repeat_n(mark, to_index(*ballots)));
    }
    let station_marks = &mut marks[first..];
    for last in (1..station_marks.len()).rev() {
        station_marks.swap(last, to_index(random.below(last as u64 + 1)));
    }
}

/// The two-digit numbers, in order. Formatting the ballot number takes most of the time of a row.
const DIGIT_PAIRS: &[u8; 200] = b"\
    0001020304050607080910111213141516171819202122232425262728293031323334353637383940414243444546474849\
    5051525354555657585960616263646566676869707172737475767778798081828384858687888990919293949596979899";

/// Appends `KZ-` and `number`, padded to an even number of `digits`.
fn append_number(out: &mut Vec<u8>, mut number: u64, digits: usize, quoted: bool) {
    out.extend_from_slice(if quoted { b"\"KZ-" } else { b"KZ-" });
    let start = out.len();
    out.resize(start + digits, b'0');
    for pair in out[start..].rchunks_exact_mut(2) {
        pair.copy_from_slice(&DIGIT_PAIRS[to_index(number % 100) * 2..][..2]);
        number /= 100;
    }
    if quoted {
        out.push(b'"');
    }
}
