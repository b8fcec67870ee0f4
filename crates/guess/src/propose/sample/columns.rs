//! Classifies the columns of a ballot file: voter, time, place, weight or choice.
//!
//! The user's `--column` comes first. E-mail addresses and times are recognised by their cells, and everything else by
//! its header. The cells decide only under an unknown header.

use std::collections::BTreeMap;
use std::ops::Range;

use saylau_columns::words::{Word, norm};
use saylau_cvr::words::is_beside;
use saylau_draft::words::address::without_your;
use saylau_draft::words::choices::{is_full_name, is_head_count};
use saylau_draft::words::figures::follows;
use saylau_draft::words::near::in_brackets;
use saylau_draft::words::votes::{heads_motions, office};
use saylau_draft::words::{
    counts, has, has_any, has_digit, heads_weight, is, is_address, is_all, is_flag, is_unanswered, suggested_role,
};
use saylau_sheets::form::{self, Position};
use saylau_statement::{Role, documented};

use super::cells::{is_answer, may_be_title};
use super::header::{Header, Heading};

/// The most distinct values that a status column may have.
const MOST_STATUSES: usize = 6;

/// A `Member` column with fewer distinct names than this, per hundred voters, holds candidates rather than voters.
const MEMBERS_PERCENT: usize = 90;

/// With this many distinct values per hundred cells, a column holds identifiers rather than choices.
const DISTINCT_PERCENT: usize = 70;

/// A header with fewer words than this is a label; a longer one is probably the text of a question.
const LABEL_WORDS_LIMIT: usize = 5;

/// A header with fewer words than this is short enough for a keyword in it to be its meaning.
const KEYWORD_WORDS_LIMIT: usize = 3;

/// A person's name has fewer words than this.
const NAME_WORDS_LIMIT: usize = 5;

/// In up to this many rows, choices may all differ by chance and look like voters' names.
const FEW_ROWS: usize = 7;

/// Under an unknown header, this many distinct names per hundred rows suggest that they are the voters.
const VOTER_NAMES_PERCENT: usize = 75;

/// The classification of a sampled column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Voter(Voter),
    Is(Role),
    /// The header is a ballot term that is also a surname, such as `Ward`, so the cells must show which is meant.
    Word,
    /// Not yet classified: the column may hold answers.
    Open,
    /// Already part of a question.
    Counted,
}

/// How a column identifies voters, ordered from least to most certain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Voter {
    /// A response number, which differs between two responses of one voter.
    Response,
    /// An unknown header above texts that nearly all differ.
    Unknown,
    /// A header like `Name`, which any list of people has. Many have one like `Member` too.
    Name,
    Member,
    Headed,
    Address,
    Told,
}

/// One `--column` option, resolved to 0-based indices. The file name and folder name follow the last column.
#[derive(Clone)]
pub(super) struct ColumnOption {
    pub role: Role,
    pub columns: Vec<usize>,
}

/// The first rows of a file, with the values and classification of each column.
pub(super) struct Sample<'s> {
    pub header: &'s Header,
    pub rows: &'s [Vec<String>],
    pub columns: Vec<Column<'s>>,
    pub told: Vec<ColumnOption>,
    /// The columns that identify a ballot, if each rank has its own row.
    pub together: Vec<Position>,
    /// Whether a column has the number of marks in each row, as tellers keep it to find overvotes.
    pub counts_marks: bool,
    /// Whether columns of yes and no were found to be the candidates of one contest.
    pub has_rivals: bool,
    /// The columns of a tally beside the ballots.
    pub side: Range<usize>,
}

/// One column of a [`Sample`].
pub(super) struct Column<'s> {
    pub heading: &'s Heading,
    /// How often each non-empty value occurs.
    pub values: BTreeMap<&'s str, usize>,
    pub filled: usize,
    pub kind: Kind,
    pub is_told: bool,
}

impl<'s> Sample<'s> {
    /// Classifies the columns of `rows`, then applies the user's `--column` options (`told`).
    pub(super) fn new(header: &'s Header, rows: &'s [Vec<String>], told: &[ColumnOption]) -> Self {
        let column = |(at, heading): (usize, &'s Heading)| {
            let mut values = BTreeMap::new();
            rows.iter()
                .map(|row| row[at].as_str())
                .filter(|cell| !cell.is_empty())
                .for_each(|cell| *values.entry(cell).or_default() += 1);
            let column = Column { heading, filled: values.values().sum(), values, kind: Kind::Open, is_told: false };
            Column { kind: column.classify(rows.len()), ..column }
        };
        let columns = header.headings.iter().enumerate().map(column).collect();
        let mut sample = Self {
            header,
            rows,
            columns,
            told: Vec::new(),
            together: Vec::new(),
            counts_marks: false,
            has_rivals: false,
            side: 0..0,
        };
        sample.side = sample.side_table();
        for at in sample.side.clone() {
            sample.columns[at].kind = Kind::Is(Role::Beside);
        }
        sample.doubt_voters();

        // In a roll call without a header, too, nobody may vote twice.
        if header.rows == 0
            && let Some(at) = sample.first(Kind::Voter(Voter::Unknown))
            && rows.iter().all(|row| is_full_name(&row[at]))
            && sample.columns.iter().any(Column::has_answers)
        {
            sample.columns[at].kind = Kind::Voter(Voter::Name);
        }
        for ColumnOption { role, columns } in told {
            let kind = match role {
                Role::Voter => Kind::Voter(Voter::Told),
                Role::Votes => Kind::Is(Role::Weight),
                Role::Choice | Role::Option | Role::Rank | Role::Preference | Role::Score => Kind::Open,
                role => Kind::Is(*role),
            };
            let columns: Vec<usize> = columns.iter().copied().filter(|at| *at < header.headings.len()).collect();
            for other in
                sample.columns.iter_mut().filter(|other| other.kind == kind && kind != Kind::Open && !other.is_told)
            {
                other.kind = Kind::Is(Role::Beside);
            }
            for at in &columns {
                (sample.columns[*at].kind, sample.columns[*at].is_told) = (kind, true);
            }
            sample.told.iter_mut().for_each(|earlier| earlier.columns.retain(|at| !columns.contains(at)));
            sample.told.push(ColumnOption { role: *role, columns });
        }
        sample.told.retain(|told| !told.columns.is_empty());
        sample
    }

    /// Reclassifies a header like `Board member` or `Delegate` as an office if it has fewer names than there are
    /// voters.
    fn doubt_voters(&mut self) {
        let is_surer = |column: &&Column| matches!(column.kind, Kind::Voter(voter) if voter > Voter::Member);
        let Some(voters) = self.columns.iter().filter(is_surer).map(|column| column.values.len()).max() else { return };
        for column in self.columns.iter_mut().filter(|column| column.kind == Kind::Voter(Voter::Member)) {
            if 100 * column.values.len() < MEMBERS_PERCENT * voters && !Word::Called.is_in(&column.heading.text) {
                column.kind = Kind::Open;
            }
        }
    }

    /// The column that gives each row's motion, before answers that have no title of their own.
    pub(super) fn motions(&self) -> Option<usize> {
        let is_untitled = |column: &Column| {
            let header = &column.heading.text;
            column.has_answers()
                && !column.values.keys().all(|cell| may_be_title(cell))
                && !(header.contains('?') || has_digit(header))
                && norm(header).split(' ').count() < KEYWORD_WORDS_LIMIT
        };
        let has_titles = |column: &Column| {
            heads_motions(&column.heading.text)
                && column.filled == self.rows.len()
                && 2 * column.values.len() <= column.filled
                && column.values.keys().all(|cell| may_be_title(cell))
        };
        self.columns[..self.columns.iter().rposition(is_untitled)?].iter().position(has_titles)
    }

    /// Takes the column of the [motions](Self::motions) for their titles, and never for a vote.
    pub(super) fn find_titles(&mut self) {
        if let Some(column) = self.motions().map(|at| &mut self.columns[at]).filter(|column| !column.is_told) {
            column.kind = Kind::Is(if column.values.len() > 1 { Role::Contest } else { Role::Beside });
        }
    }

    /// Whether a large sample has all rows. Empty ones leave that of a longer file somewhat short of its limit.
    pub(super) fn is_whole(&self) -> bool {
        2 * self.rows.len() <= super::LARGE_SAMPLE_ROWS
    }

    /// The indices of the columns of this `kind`.
    pub(super) fn all(&self, kind: Kind) -> impl Iterator<Item = usize> {
        (0..self.columns.len()).filter(move |at| self.columns[*at].kind == kind)
    }

    pub(super) fn first(&self, kind: Kind) -> Option<usize> {
        self.all(kind).next()
    }

    /// Whether each row is a candidate with figures. Beside the choice itself, they need not be among the `open` ones.
    pub(super) fn has_figures_of_candidates(&self, open: &[usize]) -> bool {
        let has_figures = |column: &Column| {
            matches!(column.kind, Kind::Word | Kind::Is(Role::Beside)) && !column.is_told && column.has_figures()
        };
        let is_choice = |column: &Column| column.kind == Kind::Counted && !column.is_told && !column.mostly(is_answer);
        let mut lists = self.columns.iter().filter(|column| column.lists_candidates());
        lists.any(|column| !open.is_empty() || (is_choice(column) && self.columns.iter().any(has_figures)))
    }

    /// Whether a column that is headed as the vote has yes and no. The people beside it are then voters, not candidates.
    pub(super) fn has_answers(&self) -> bool {
        self.columns.iter().any(|column| is(&column.heading.text, "chosen") && column.mostly(is_answer))
    }

    /// Whether most numbers in a column are one more than the one above.
    pub(super) fn counts_up(&self, at: usize) -> bool {
        let numbers: Vec<&str> = self.rows.iter().map(|row| row[at].as_str()).filter(|cell| has_digit(cell)).collect();
        2 * numbers.windows(2).filter(|pair| follows(pair[0], pair[1])).count() > self.rows.len()
    }

    /// The most certain way in which most rows identify their voter, and the columns that do so together.
    pub(super) fn voter(&self) -> Option<(Voter, Vec<Position>)> {
        let is_name = |cell: &str| form::is_one_word(cell) || !form::voter([cell].into_iter()).is_empty();
        let names = |column: &Column| 2 * column.count_cells(is_name) > self.rows.len();
        let ways = self.columns.iter().enumerate().filter_map(|(at, column)| match column.kind {
            Kind::Voter(voter) if column.is_told || names(column) => Some((voter, column.values.len(), at)),
            _ => None,
        });
        let (voter, _, best) = ways.clone().max()?;
        let is_part = |(other, _, at): &(Voter, usize, usize)| {
            *at == best || (*other == voter && matches!(voter, Voter::Name | Voter::Told))
        };
        Some((voter, ways.filter(is_part).map(|(.., at)| Position(at)).collect()))
    }

    /// Counts the distinct voters that `columns` identify, and the rows that identify one.
    pub(super) fn voters(&self, columns: &[Position]) -> (usize, usize) {
        let mut all: Vec<String> =
            self.rows.iter().map(|row| form::voter(columns.iter().map(|at| row[at.0].as_str()))).collect();
        all.retain(|voter| !voter.is_empty());
        let rows = all.len();
        all.sort_unstable();
        all.dedup();
        (all.len(), rows)
    }
}

impl Column<'_> {
    /// Counts the non-empty cells for which `fits` holds.
    pub(super) fn count_cells(&self, fits: impl Fn(&str) -> bool) -> usize {
        self.values.iter().filter(|(cell, _)| fits(cell)).map(|(_, times)| times).sum()
    }

    /// Whether `fits` holds for all non-empty cells, apart from the odd slip.
    pub(super) fn mostly(&self, fits: impl Fn(&str) -> bool) -> bool {
        // Of a column of numbers or addresses, the first few cells show that they do not.
        let mut odd = 0;
        self.filled > 0
            && self.values.iter().filter(|(cell, _)| !fits(cell)).all(|(_, times)| {
                odd += times;
                saylau_cvr::boxes::is_slip(odd, self.filled)
            })
    }

    /// Whether most answered cells are numbers.
    pub(super) fn has_figures(&self) -> bool {
        let figures = self.count_cells(|cell| is_figure(cell) && !is_unanswered(cell));
        figures > 0 && (2 * figures > self.filled || 2 * figures > self.filled - self.count_cells(is_unanswered))
    }

    /// Above marks, the same header is a surname.
    pub(super) fn names_tellers(&self) -> bool {
        is_all(&self.heading.text, "teller") && !self.may_be_candidate_column()
    }

    /// Whether the column is headed or counted as the candidates, and has each of them once, as their totals do.
    pub(super) fn lists_candidates(&self) -> bool {
        self.filled > 1
            && self.values.len() == self.filled
            && (has(&self.heading.text, "candidates")
                || (self.kind == Kind::Counted && (self.is_told || self.filled > 2)))
    }

    /// Whether it says which of several offices a ballot is for.
    pub(super) fn lists_offices(&self) -> bool {
        is_all(&self.heading.text, "post") && self.values.len() > 1 && self.mostly(|cell| Word::Office.is(cell))
    }

    /// Whether it has each voter's own office: the chair and the secretary stand once, among many members.
    pub(super) fn has_officers(&self) -> bool {
        let once = || self.values.iter().filter(|(_, times)| **times == 1);
        has(&self.heading.text, "post")
            && 2 * once().count() >= self.values.len()
            && once().any(|(cell, _)| Word::Office.is(cell))
            && self.values.iter().any(|(cell, times)| *times > 1 && !Word::Office.is(cell) && !is_full_name(cell))
    }

    pub(super) fn has_recurring_names(&self) -> bool {
        self.kind == Kind::Open && 2 * self.count_cells(|cell| is_full_name(cell) && !has_digit(cell)) > self.filled
    }

    /// Whether the column flags which rows count, by its header (`is_test`) or its cells (`LIVE`, `TEST`).
    pub(super) fn says_which_rows_count(&self) -> bool {
        let is_void = |cell: &&str| is_all(cell, "void");
        is_flag(&self.heading.text)
            || self.says_which_are_invalid()
            || self.values.len() <= MOST_STATUSES
                && self.values.keys().any(is_void)
                && self.values.keys().all(|cell| is_void(cell) || is_all(cell, "counts"))
    }

    /// Whether the cells are rulings on validity, like `Accepted` and `Rejected: no stamp`. `Approved` is not one,
    /// since it may answer a question.
    pub(super) fn says_which_are_invalid(&self) -> bool {
        let counts = |cell: &&str| is_all(cell, "counts") && !is_all(cell, "ticked");
        let is_spoilt = |cell: &&str| has(cell, "spoilt");
        self.values.len() <= MOST_STATUSES
            && self.values.keys().any(counts)
            && self.values.keys().any(is_spoilt)
            && self.values.keys().all(|cell| counts(cell) || is_spoilt(cell) || has(cell, "void"))
    }

    /// Classifies the column by its header and cells, given the number of sampled `rows`.
    fn classify(&self, rows: usize) -> Kind {
        let Heading { own, text, of } = self.heading;
        if text.is_empty() && self.filled == 0 {
            return Kind::Open;
        }
        let says = |meaning: &str| is_all(own, meaning) || is_all(text, meaning);
        let is_short = !text.contains('?') && of.is_none() && norm(text).split(' ').count() < LABEL_WORDS_LIMIT;
        let hint = suggested_role(text).filter(|_| is_short);
        let differs = self.values.len() > 1 && 100 * self.values.len() >= DISTINCT_PERCENT * self.filled;
        let names = |meaning: &str| {
            has(text, meaning) && (is_all(text, meaning) || differs || (is_short && has(text, "response")))
        };
        // Numbers of members repeat, unlike their ids.
        let counts_people = || {
            self.has_figures()
                && (counts(text) || is_head_count(text) || (is_all(text, "members") && self.values.len() < self.filled))
        };
        // `Shares (one vote for each)`.
        let glosses_weight = || of.is_none() && in_brackets(text).is_some_and(|(bare, _)| is_all(bare, "weight"));
        // Where the address is optional, most voters may write something else.
        let addresses = self.count_cells(is_address);
        if 2 * addresses > self.filled || (addresses > 0 && has(text, "voter")) {
            Kind::Voter(Voter::Address)
        } else if self.mostly(is_time) && !is_flag(text) {
            Kind::Is(Role::Time)
        } else if says("response") && !is_all(text, "chosen") && differs || ["#", "№"].contains(&text.as_str()) {
            Kind::Voter(Voter::Response)
        } else if ((is_short && (heads_weight(text) || has(text, "portion"))) || glosses_weight()) && self.has_figures()
        {
            Kind::Is(Role::Weight)
        } else if says("beside") || is_all(own, "of-voter") || is_all(without_your(text), "of-voter") || self.names_tellers()
            || self.says_which_rows_count()
            || (is_short && self.has_officers())
            // An anonymous form says so where it would name its voters.
            || (is_short && self.values.len() == 1 && self.mostly(|cell| form::voter([cell].into_iter()).is_empty()))
            || has_any(text, &["shown-order", "free-text"])
            || (has(text, "part-beside") && (is_short || !has(text, "elects")))
            || Word::Notes.heads(text)
            || (self.filled == 0 && of.as_ref().is_some_and(|(title, _)| is_all(title, "points")))
        {
            Kind::Is(Role::Beside)
        } else if of.is_some()
            || (hint == Some(Role::Contest) && office(text).is_some())
            || hint == Some(Role::Choice) && !differs
        {
            Kind::Open
        } else if names("voter") && !counts_people() {
            Kind::Voter(Voter::Headed)
        } else if names("attendee") && hint != Some(Role::Choice) && !counts_people() {
            Kind::Voter(Voter::Member)
        } else if names("person") && hint.is_none_or(|hint| hint == Role::Beside)
            || (is_short && differs && Word::Person.heads(text))
        {
            Kind::Voter(Voter::Name)
        } else if (says("motion") || hint == Some(Role::Contest))
            && self.values.len() > 1
            && !differs
            && !self.mostly(is_answer)
        {
            Kind::Is(Role::Contest)
        } else {
            match hint {
                // An office with a single ballot is that of the voter.
                Some(Role::Contest) if rows > FEW_ROWS && self.values.len() == rows && is_all(text, "role") => {
                    Kind::Voter(Voter::Member)
                }
                Some(Role::Ballot) if is_all(text, "alike") => Kind::Open,
                Some(Role::Ballot)
                    if differs || self.has_figures() || (documented(text) == hint && self.mostly(has_digit)) =>
                {
                    Kind::Is(Role::Ballot)
                }
                Some(Role::RowNumber) if differs => Kind::Voter(Voter::Response),
                Some(Role::Station) => Kind::Is(Role::Station),
                Some(Role::Region) => Kind::Is(Role::Region),
                Some(Role::Constituency) => Kind::Is(Role::Constituency),
                Some(Role::Choice | Role::Rank) => Kind::Open,
                _ if is_beside(text)
                    || hint.is_some_and(|hint| {
                        hint != Role::RowNumber && norm(text).split(' ').count() < KEYWORD_WORDS_LIMIT
                    }) =>
                {
                    Kind::Word
                }
                _ if rows > FEW_ROWS
                    && self.filled == rows
                    && 100 * self.values.len() >= VOTER_NAMES_PERCENT * rows
                    && self.mostly(is_a_name) =>
                {
                    Kind::Voter(Voter::Unknown)
                }
                _ => Kind::Open,
            }
        }
    }
}

/// Whether a cell is a number, perhaps with decimals.
pub(super) fn is_figure(cell: &str) -> bool {
    cell.contains(|c: char| c.is_ascii_digit())
        && cell.chars().all(|c| c.is_ascii_digit() || " \u{a0}.,%/-".contains(c))
}

/// Whether a cell could be one person's name or id, rather than a number or a list of names.
fn is_a_name(cell: &str) -> bool {
    !is_figure(cell) && cell.split(' ').count() < NAME_WORDS_LIMIT && !cell.contains([',', ';', '>', '|'])
}

/// Whether a cell looks like a date or a time of day.
fn is_time(cell: &str) -> bool {
    let has_clock =
        cell.as_bytes().windows(4).any(|w| w[1] == b':' && [w[0], w[2], w[3]].iter().all(u8::is_ascii_digit));
    let parts: Vec<&str> = cell.split(['-', '.', '/']).collect();
    let is_day = parts.len() == 3
        && parts.iter().all(|part| part.parse::<u16>().is_ok())
        && parts.iter().filter(|part| part.len() < 3).count() == 2
        && parts.iter().any(|part| part.len() == 4);
    is_day || (has_clock && 2 * cell.matches(char::is_alphabetic).count() < cell.len())
}
