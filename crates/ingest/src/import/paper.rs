//! The user's ballot paper, and the meaning of each name in the files.

use rustc_hash::FxHashMap;
use saylau_tally::count::Account;

use super::{Candidate, Request, Role};
use crate::dictionary::cells::is_nothing;
use crate::dictionary::names::{kazakh_letters, key};
use crate::dictionary::words::{self, Match};

/// The meaning of a choice, or of the header of a column of votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Meaning {
    /// The candidate, list or answer with this name.
    Option(String),
    /// A line of the protocol. On a ballot, it is an invalid, blank or overvoted one.
    Account(Account),
    /// The voter took no part.
    Absent,
}

/// The user's statements about names: the ballot paper, `--same`, `--invalid` and `--others`.
pub(crate) struct Paper<'r> {
    request: &'r Request<'r>,
    /// The first line with each name or code, by its [`key`].
    lines: FxHashMap<String, &'r Candidate>,
    /// The lines whose name has the key of another.
    look_alikes: FxHashMap<&'r str, &'r Candidate>,
    /// The lines by code and constituency, if some code stands for several.
    local_codes: FxHashMap<[String; 2], &'r Candidate>,
}

impl<'r> Paper<'r> {
    pub(crate) fn new(request: &'r Request<'r>) -> Self {
        let codes = request.paper.iter().rev().filter_map(|line| Some((key(line.code.as_ref()?), line)));
        let lines: FxHashMap<_, _> =
            codes.clone().chain(request.paper.iter().rev().map(|line| (key(&line.name), line))).collect();
        let are_local = codes.clone().any(|(code, line)| lines[&code].name != line.name);
        let local = are_local
            .then_some(codes)
            .into_iter()
            .flatten()
            .filter_map(|(code, line)| Some(([code, key(line.constituency.as_ref()?)], line)));
        let look_alikes = request.paper.iter().rev().filter(|line| lines[&key(&line.name)].name != line.name);
        let look_alikes = look_alikes.map(|line| (line.name.as_str(), line)).collect();
        Self { request, local_codes: local.collect(), look_alikes, lines }
    }

    pub(crate) fn has_local_codes(&self) -> bool {
        !self.local_codes.is_empty()
    }

    /// Returns the line that has a code in one constituency.
    pub(crate) fn local_code(&self, code: &str, constituency: &str) -> Option<&'r Candidate> {
        self.local_codes.get(&[key(code), key(constituency)]).copied()
    }

    pub(crate) fn is_given(&self) -> bool {
        !self.lines.is_empty()
    }

    /// Returns the line that has this name or code, after `--same`.
    pub(crate) fn line(&self, name: &str) -> Option<&'r Candidate> {
        let name = self.is_given().then(|| self.respelt(name))?;
        // A code may have been saved as a decimal number.
        let by_code = || self.lines.get(&key(name.strip_suffix(".0")?));
        self.look_alikes.get(name).or_else(|| self.lines.get(&key(name))).or_else(by_code).copied()
    }

    /// Returns the name that `--same` gives to a spelling.
    pub(crate) fn renamed(&self, spelling: &str) -> Option<&'r str> {
        let same = &self.request.reading.same;
        let exact = same.iter().find(|(written, _)| written == spelling);
        let is_alike = |(written, name): &&(String, String)| {
            key(written) == key(spelling) && (written != name || kazakh_letters(written).eq(kazakh_letters(spelling)))
        };
        exact.or_else(|| same.iter().find(is_alike)).map(|(_, name)| name.as_str())
    }

    /// Returns a spelling after `--same`.
    pub(crate) fn respelt<'s>(&'s self, spelling: &'s str) -> &'s str {
        self.renamed(spelling).unwrap_or(spelling)
    }

    /// Returns the name of a place or contest after `--same`. A number stays, for it may be a candidate's code too.
    pub(crate) fn respelt_place<'s>(&'s self, cell: &'s str) -> &'s str {
        if cell.parse::<u64>().is_ok() { cell } else { self.respelt(cell) }
    }

    pub(crate) fn is_invalid(&self, label: &str) -> bool {
        self.request.reading.invalid.iter().any(|word| word.to_lowercase() == label.to_lowercase())
    }

    pub(crate) fn is_others(&self, name: &str) -> bool {
        self.request.others.iter().any(|others| key(others) == key(name))
    }

    /// Returns what `label` stands for on a ballot, or else in a table of totals.
    pub(crate) fn meaning(&self, label: &str, is_ballot: bool) -> Meaning {
        let renamed = self.renamed(label);
        let name = renamed.unwrap_or(label);
        if self.is_invalid(label) || self.is_invalid(name) {
            return Meaning::Account(Account::Invalid);
        }
        let no_vote = words::no_vote(name);
        if let Some(line) = self.line(label)
            && no_vote != Some(Account::Invalid)
        {
            return Meaning::Option(line.name.clone());
        }
        if self.is_others(name) || renamed.is_some_and(|name| key(name) == key(label)) {
            return Meaning::Option(name.to_owned());
        }
        let line = || match words::match_header(name)? {
            (Role::Account(account), Match::Documented) => Some(account),
            // A single word may be the name of a party.
            (Role::Account(account), Match::Whole) if name.contains(' ') => Some(account),
            _ => None,
        };
        match no_vote.or_else(|| if is_ballot { is_nothing(name).then_some(Account::Blank) } else { line() }) {
            Some(account) => Meaning::Account(account),
            None if is_ballot && words::is(name, "write-in") => {
                Meaning::Option(crate::exports::describe::WRITE_IN.to_owned())
            }
            None if is_ballot && words::is(name, "absent") => Meaning::Absent,
            None => Meaning::Option(name.to_owned()),
        }
    }
}
