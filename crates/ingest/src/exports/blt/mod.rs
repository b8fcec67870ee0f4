//! Reads BLT, the file format in which single transferable vote (STV) programs exchange ballots.
//!
//! A file starts with the numbers of candidates and seats; `-2` or `[withdrawn 2]` withdraws the second candidate.
//! `17 3 1 2 0` is 17 ballots that rank candidates 3, 1, 2; `-` is a skipped rank and `1=2` two marks at one rank. A
//! ballot may start with an id in parentheses. A lone `0` ends the ballots, and the names and a title follow.

mod names;
mod tokens;

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_sources::error::{Error, ErrorKind, Location};
use saylau_sources::records::Record;
use saylau_sources::sheet::{RowPlace, Shape, Sheet};

use self::tokens::{Token, Tokens};
use super::ballot::{Answer, Ballot, BallotSink, Choice, Contest, Marks, Vote, folded};
use super::header_only_file;
use super::lists::{DEFAULT_CONTEST, is_number};

/// The most ballots accepted in one file: more than any election has, and few enough that sums cannot overflow.
const MAX_BALLOTS: u64 = 1 << 44;

/// A syntax error: the offending token, the message and the help text.
type SyntaxError<'a> = (Token<'a>, Message, Message);

/// One unparsed ballot line: a ranking, with an optional id and ballot count.
struct BallotEntry<'a> {
    id: Option<&'a str>,
    /// The entry's first token.
    first: Token<'a>,
    /// The tokens from the start of the entry, after any id.
    rest: Tokens<'a>,
    /// The byte offset just after the closing `0`.
    end: usize,
}

impl<'a> BallotEntry<'a> {
    /// The entry's tokens, without the id and the closing `0`.
    fn words(&self) -> impl Iterator<Item = Token<'a>> + use<'a> {
        let end = self.end;
        self.rest.clone().take_while(move |word| word.start + 1 < end)
    }
}

/// The part of a BLT file before the candidate names: sizes, options and ballots.
struct Body<'a> {
    candidates: usize,
    seats: u64,
    /// The option tokens: withdrawals such as `-2`, and anything in square brackets.
    options: Vec<Token<'a>>,
    entries: Vec<BallotEntry<'a>>,
    /// The `0` that ends the ballots.
    end: Token<'a>,
}

fn is_option(word: &Token) -> bool {
    word.text.starts_with(['-', '['])
}

/// Parses the leading numbers of candidates and seats, and also returns the token of the seats.
fn parse_sizes<'a>(tokens: &mut Tokens<'a>) -> Option<(usize, u64, Token<'a>)> {
    let (candidates, seats) = (tokens.next()?.text.parse().ok()?, tokens.next()?);
    Some((candidates, seats.text.parse().ok()?, seats))
}

/// Whether `beginning` is the start of a BLT file: a line of two numbers followed by a ballot or an option, or numbers
/// up to `0 0` followed by a quoted name.
pub(crate) fn is_blt(beginning: &str) -> bool {
    let mut tokens = Tokens::new(beginning);
    let (Some(first), Some((.., seats))) = (tokens.peek(), parse_sizes(&mut tokens)) else { return false };
    let is_alone = first.line == seats.line && tokens.peek().is_some_and(|next| next.line > seats.line);
    let has_option = tokens.clone().take_while(is_option).any(|option| option.text.ends_with(']'));
    let words = tokens.skip_while(is_option);
    let line = words.clone().next().map(|word| word.line);
    let last = words.clone().take_while(|word| Some(word.line) == line).last();
    if has_option || (is_alone && last.is_some_and(|last| last.text == "0")) {
        return true;
    }
    let mut zeros = 0;
    for Token { text, .. } in words {
        if !(text.starts_with('(') || text == "-" || text.split('=').all(is_number)) {
            return zeros > usize::from(!is_alone) && text.starts_with('"');
        }
        zeros = if text == "0" { zeros + 1 } else { 0 };
    }
    false
}

/// Parses a BLT file and passes its ballots to `sink`. The names follow the ballots, but are resolved first.
pub(crate) fn read(path: &str, bytes: &[u8], sink: &mut dyn BallotSink) -> Result<(), Error> {
    let text = std::str::from_utf8(bytes).map_err(|_| {
        Error::new(ErrorKind::Syntax, path, msg!("blt-names-not-utf8")).help(msg!("hint-specify-encoding"))
    })?;
    let to_error = |(token, what, help): SyntaxError| {
        let spot = Location::in_text(text, token.start..token.start + token.text.len());
        Error::new(ErrorKind::Syntax, path, what).spot(spot).help(help)
    };
    let mut tokens = Tokens::new(text);
    let sizes =
        parse_sizes(&mut tokens).ok_or_else(|| Error::internal("a file is not the one it was recognised as"))?;
    let body = Body::parse(sizes, &mut tokens).map_err(to_error)?;
    let mut contest = body.parse_contest(tokens, sink).map_err(to_error)?;
    let numbers = body.apply_options(&mut contest, sink).map_err(to_error)?;
    let ids_have_counts = !sink.flags().validates_blt || body.ids_have_counts(&numbers).map_err(to_error)?;
    let has_ids = body.entries.iter().any(|entry| entry.id.is_some());
    let (contests, header) = ([contest], header_only_file(path, &["id"]));
    let sheet = Sheet::open(&header, Shape { delimiter: b',', header_rows: 1 })?;
    sink.begin(&sheet, if has_ids { &[0] } else { &[] })?;
    let mut left = MAX_BALLOTS;
    for (entry, number) in body.entries.iter().zip(1_u64..) {
        let (times, marks) =
            numbers.parse_entry(entry, entry.id.is_none() || ids_have_counts, left).map_err(to_error)?;
        left = left.saturating_sub(times);
        // If other ballots have ids, one without an id is identified by its sequence number.
        let id = has_ids.then(|| entry.id.map_or_else(|| format!("#{number}"), str::to_owned));
        let cells: Record = id.iter().collect();
        let place = RowPlace { line: entry.first.line, start: entry.first.start, end: entry.end };
        let (row, answers) = (sheet.row_of(&cells, place), [Answer { contest: 0, marks: Ok(marks) }]);
        sink.ballot(&contests, &Ballot { file: 0, row: &row, column: Some(1), times, answers: Ok(&answers) })?;
    }
    sink.end(&sheet, &contests)
}

impl<'a> Body<'a> {
    /// Consumes the options and ballot entries, up to the `0` that ends the ballots.
    fn parse(
        (candidates, seats, mut last): (usize, u64, Token<'a>),
        tokens: &mut Tokens<'a>,
    ) -> Result<Self, SyntaxError<'a>> {
        let (mut options, mut entries, mut broken) = (Vec::new(), Vec::new(), Vec::new());
        let end = loop {
            let before = tokens.clone();
            let Some(first) = tokens.next() else { break None };
            if is_option(&first) {
                options.push(first);
                continue;
            }
            // A `0` with another number after it on its line is a ballot count of zero, not the end.
            if first.text == "0" && !tokens.peek().is_some_and(|next| next.line == first.line && is_number(next.text)) {
                break Some(first);
            }
            let id = first.text.strip_prefix('(').map(|id| id.trim_end_matches(')').trim());
            let rest = if id.is_some() { tokens.clone() } else { before };
            let Some(zero) = tokens.find(|word| word.text == "0") else { break None };
            broken.extend((zero.line > first.line).then_some(first));
            entries.push(BallotEntry { id, first, rest, end: zero.start + 1 });
            last = first;
        };
        // If most entries take one line, an entry that spans lines has lost its 0 and swallowed the next.
        if let Some(first) = broken.first()
            && (2 * broken.len() <= entries.len() || (end.is_none() && entries.len() == 1))
        {
            return Err((*first, msg!("blt-line-unterminated"), msg!("hint-blt-ballot-line")));
        }
        let end = end.ok_or_else(|| (last, msg!("blt-end-missing"), msg!("hint-blt-truncated")))?;
        Ok(Self { candidates, seats, options, entries, end })
    }

    /// Builds the contest from the candidate names and the title in `tokens`, which follow the ballots.
    fn parse_contest(&self, mut tokens: Tokens<'a>, sink: &mut dyn BallotSink) -> Result<Contest, SyntaxError<'a>> {
        let candidates = self.candidates;
        let lines: Vec<Token> = std::iter::from_fn(|| tokens.next_line()).collect();
        let is_ballot = |line: &&Token| {
            let words: Vec<&str> = Tokens::new(line.text).map(|word| word.text).collect();
            matches!(words[..], [first, .., "0"] if is_number(first) || first.starts_with('('))
        };
        if let Some(line) = lines.iter().find(is_ballot)
            && sink.flags().validates_blt
        {
            return Err((*line, msg!("blt-ballots-after-end"), msg!("hint-blt-early-end")));
        }
        let help = || msg!("hint-blt-names");
        let lines: Vec<&str> = lines.iter().map(|line| line.text).collect();
        let lines =
            if sink.flags().reads_single_quotes { names::in_single_quotes(&lines).unwrap_or(lines) } else { lines };
        let Some(names) = names::parse(&lines, candidates, sink.flags().validates_blt) else {
            return Err((self.end, msg!("blt-name-ambiguous"), help()));
        };
        let own: BTreeSet<&String> = names.iter().take(candidates).filter(|name| !name.is_empty()).collect();
        if own.len() < candidates || candidates == 0 {
            return Err((self.end, msg!("blt-name-count", candidates), help()));
        }
        match &names[candidates - 1..] {
            [last] => sink.doubt(msg!("blt-title-missing", last)),
            [_, title, next, ..] if !next.is_empty() => {
                sink.doubt(msg!("blt-trailing-text", title, next));
            }
            _ => {}
        }
        let title = names.get(candidates).filter(|title| !title.is_empty()).map_or(DEFAULT_CONTEST, String::as_str);
        let choices = names[..candidates].iter().map(|name| Choice::named(name)).collect();
        let seats = Some(self.seats).filter(|seats| *seats > 0);
        Ok(Contest { ranked: true, choices, seats, ..Contest::named(title) })
    }

    /// Applies the file's options (withdrawn and undeclared candidates) to `contest`, and returns the lookup for
    /// candidate numbers and nicknames.
    fn apply_options(
        &self,
        contest: &mut Contest,
        sink: &mut dyn BallotSink,
    ) -> Result<CandidateLookup<'a>, SyntaxError<'a>> {
        let mut numbers = CandidateLookup { candidates: self.candidates, nicknames: Vec::new() };
        for &option in &self.options {
            if let Some(number) = option.text.strip_prefix('-') {
                contest.withdrawn.push(numbers.candidate_index(number, option)?);
                continue;
            }
            let mut words = option.text.trim_matches(['[', ']']).split_whitespace();
            match words.next().unwrap_or_default() {
                "nick" => numbers.nicknames = words.collect(),
                "withdrawn" => {
                    for word in words {
                        contest.withdrawn.push(numbers.candidate_index(word, option)?);
                    }
                }
                "undeclared" => {
                    for word in words {
                        contest.choices[numbers.candidate_index(word, option)?].write_in = true;
                    }
                }
                "tie" | "droop" => {
                    sink.doubt(msg!("blt-option-ignored", option = folded(option.text)));
                }
                _ => {
                    return Err((option, msg!("blt-option-unknown"), msg!("hint-blt-options")));
                }
            }
        }
        Ok(numbers)
    }

    /// Guesses whether the number after a ballot id is a ballot count (OpenSTV, which writes 1) or the first preference
    /// (Droop, whose rankings repeat no candidate). Fails if the file is ambiguous.
    fn ids_have_counts(&self, numbers: &CandidateLookup) -> Result<bool, SyntaxError<'a>> {
        let (mut first, mut all, mut ones, mut no_rankings) = (None, 0, 0, 0);
        for entry in self.entries.iter().filter(|entry| entry.id.is_some()) {
            first.get_or_insert(entry.first);
            all += 1;
            let mut words = entry.words();
            let Some(word) = words.next() else { continue };
            let is_name =
                word.text == "-" || word.text.split('=').all(|name| numbers.candidate_index(name, word).is_ok());
            let is_again = word.text != "-" && words.any(|other| other.text.split('=').any(|name| name == word.text));
            ones += usize::from(word.text == "1");
            no_rankings += usize::from(!is_name || is_again);
        }
        match first {
            Some(_) if 2 * no_rankings > all || (ones == all && no_rankings > 0) => Ok(true),
            Some(first) if ones == all || no_rankings > 0 => {
                Err((first, msg!("blt-id-ambiguous"), msg!("hint-blt-remove-ids")))
            }
            _ => Ok(false),
        }
    }
}

/// Resolves the numbers and nicknames by which ballots refer to candidates.
struct CandidateLookup<'a> {
    candidates: usize,
    nicknames: Vec<&'a str>,
}

impl CandidateLookup<'_> {
    /// Parses an entry into its ballot count and marks. The count is 1 unless `has_times`, and may not exceed `most`.
    fn parse_entry<'a>(
        &self,
        entry: &BallotEntry<'a>,
        has_times: bool,
        most: u64,
    ) -> Result<(u64, Marks), SyntaxError<'a>> {
        let (mut words, mut times) = (entry.words(), 1);
        if has_times {
            let word = words.next().unwrap_or(entry.first);
            let whole = word.text.split_once('.').filter(|(_, rest)| rest.bytes().all(|digit| digit == b'0'));
            let number = whole.map_or(word.text, |(whole, _)| whole).parse().ok().filter(|times| *times <= most);
            times = number
                .ok_or_else(|| (word, msg!("blt-invalid-weight", times = word.text), msg!("hint-blt-whole-weight")))?;
        }
        let mut marks = Marks::default();
        for (rank, word) in (1..).zip(words).filter(|(_, word)| word.text != "-") {
            for number in word.text.split('=') {
                marks.votes.push(Vote { choice: self.candidate_index(number, word)?, rank, number: 1 });
            }
        }
        Ok((times, marks))
    }

    /// The zero-based index of the candidate with this number or nickname. An error points at `token`.
    fn candidate_index<'a>(&self, number: &str, token: Token<'a>) -> Result<usize, SyntaxError<'a>> {
        let candidates = self.candidates;
        let place = self.nicknames.iter().position(|nickname| *nickname == number);
        let place = place.or_else(|| number.parse::<usize>().ok()?.checked_sub(1));
        place
            .filter(|place| *place < candidates)
            .ok_or_else(|| (token, msg!("blt-candidate-unknown", number), msg!("hint-blt-candidate-range", candidates)))
    }
}
