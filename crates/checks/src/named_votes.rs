//! Asks about sheets, files or rows that are added up, although their names or figures are those of different votes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use saylau_columns::words::year_of;
use saylau_draft::ask::common::{
    add_constituencies, count_apart, count_only, each_file_elects, each_sheet_alone, is_the_runoff, leave_out,
};
use saylau_draft::ask::doubt::both_counted;
use saylau_draft::ask::{Answer, Argument, Check, Doubt, Ledger, Sign};
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{DraftChoices, DraftKind, Request, RowFilter, is_one_contest};
use saylau_draft::words::choices::has_yes;
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::{names_place, number_of, office, sounds_like_motion, without_stage};
use saylau_draft::words::{
    count_distinct, has, has_any, has_digit, header_role, is_all, is_named, quoted_names, repeated, words_of_name,
};
use saylau_guess::propose::vote_names::{By, Named};
use saylau_statement::compile::visible;
use saylau_statement::{Role, Vote};
use saylau_tally::message::{Message, say};

/// An office with fewer ballots may be that of some voters.
const BALLOTS_PER_OFFICE: u64 = 8;

/// The sign of a society's vote whose `names` are answers: all motions have the same.
pub(super) fn sign_of_answers<'n>(names: impl Iterator<Item = &'n str>, choices: &DraftChoices) -> Option<Sign> {
    (choices.kind == DraftKind::Custom && has_yes(names)).then_some(Sign::Faint)
}

/// Parts that may be different votes.
struct Apart<'n> {
    by: By,
    sign: Sign,
    votes: Vec<Named<'n>>,
}

impl<'n> Apart<'n> {
    /// Finds them by the labels of the `parts`, in a way that `matters`. Failing that, each part is one if there is
    /// another `sign`, unless two have one title, or one is numbered or named as a place.
    fn find(
        parts: &[Vec<&'n str>],
        matters: impl Fn(&By) -> bool,
        expects_runoff: bool,
        sign: Option<Sign>,
        choices: &DraftChoices,
    ) -> Option<Self> {
        let named = |by: By| Some(Self { by, sign: Sign::Names, votes: by.votes(parts, expects_runoff, choices)? });
        let vote = |(at, labels): (usize, &Vec<&'n str>)| {
            let label = *labels.first().filter(|label| !names_place(label) && !has_digit(label))?;
            Some(Named { label, parts: vec![at] })
        };
        By::ALL.into_iter().filter(matters).find_map(named).or_else(|| {
            let sign = sign.filter(|_| choices.decides())?;
            let votes: Vec<Named> = parts.iter().enumerate().map(vote).collect::<Option<_>>()?;
            let are_motions = choices.answers() && votes.iter().any(|vote| sounds_like_motion(vote.label));
            let sign = if are_motions && matches!(sign, Sign::Faint) { Sign::Names } else { sign };
            repeated(votes.iter().map(|vote| vote.label)).is_empty().then_some(Self { by: By::Question, sign, votes })
        })
    }

    /// Asks whether they are parts of one vote, or warns. Returns whether it asked.
    fn report(&self, file: &str, together: Answer, apart: Vec<Answer>, ledger: &mut Ledger) -> bool {
        let names = quoted_names(self.votes.iter().map(|vote| vote.label));
        ledger.report(file, Doubt::added_up(&names, self.sign, Some(together), apart))
    }
}

/// A sheet or a file whose votes are counted.
pub(super) struct Part<'n> {
    pub path: &'n Path,
    pub sheet: Option<&'n str>,
    pub titles: &'n [String],
}

impl<'n> Part<'n> {
    fn file(&self) -> &'n str {
        self.path.file_stem().and_then(|name| name.to_str()).unwrap_or_default()
    }

    fn folders(&self) -> impl Iterator<Item = &'n str> {
        self.path.ancestors().skip(1).filter_map(|folder| folder.file_name()?.to_str())
    }

    /// What names its vote, from the nearest to the farthest.
    fn labels(&self) -> Vec<&'n str> {
        let titles = self.titles.iter().map(String::as_str);
        self.sheet.into_iter().chain(titles).chain([self.file()]).chain(self.folders()).collect()
    }
}

/// The sheets and files that are counted as one round.
pub(super) struct Added<'n> {
    pub parts: Vec<Part<'n>>,
    /// Whether they have one ballot paper.
    pub is_one: bool,
    /// Whether a column names their stations.
    pub has_stations: bool,
    pub are_totals: bool,
    pub sign: Option<Sign>,
}

impl<'n> Added<'n> {
    /// Returns whether there is a question.
    pub(super) fn check(&self, file: &str, request: &Request, ledger: &mut Ledger) -> bool {
        let choices = &request.choices;
        if choices.decides() && self.is_one {
            self.check_versions(ledger);
        }
        let is_told = choices.names_files();
        if is_told || self.parts.len() < 2 {
            return false;
        }
        if self.is_one && choices.decides() && self.ask_about_recount(file, ledger) {
            return true;
        }
        let may_have_runoff = choices.may_have_runoff() && choices.vote() != Vote::Lists && !request.hints.is_runoff;
        let labels: Vec<_> = self.parts.iter().map(Part::labels).collect();
        let matters = |by: &By| (self.is_one && choices.decides()) || (*by == By::Round && may_have_runoff);
        let found = Apart::find(&labels, matters, choices.may_have_runoff(), self.sign, choices);
        let Some(found @ Apart { by, votes, .. }) = &found else {
            // The electors of a senator vote together, at one sitting.
            if self.is_one
                && ((choices.kind == DraftKind::Senate && !self.has_stations) || self.are_other_elections(request))
            {
                ledger.added_up(&quoted_names(self.parts.iter().map(|part| part.sheet.unwrap_or(part.file()))), &[]);
            }
            return false;
        };
        let parts = || votes.iter().map(|vote| &self.parts[vote.parts[0]]);
        let are_sheets = count_distinct(parts().map(|part| part.path)) < votes.len();
        let are_named_apart =
            || votes.len() == self.parts.len() && repeated(self.parts.iter().map(Part::file)).is_empty();
        let together = |meaning| self.together(are_sheets, meaning);
        let apart = match (by, &votes[..]) {
            _ if are_sheets && votes.len() == self.parts.len() => {
                let alone = (*by != By::Round
                    && !is_one_contest(choices)
                    && (self.are_totals || !choices.kind.in_constituencies()))
                .then(each_sheet_alone);
                let advice = (*by == By::Constituency).then(add_constituencies);
                alone
                    .or(advice)
                    .into_iter()
                    .chain(parts().filter_map(|part| Some(count_only("sheet", part.sheet?))))
                    .collect()
            }
            _ if are_sheets => vec![count_apart()],
            (By::Round, [_, Named { label, parts }]) if may_have_runoff => {
                let part = &self.parts[parts[0]];
                let runoff = is_the_runoff(part.folders().find(|folder| folder == label).unwrap_or(part.file()));
                let question = say!("Is “{}” the second round?", visible(label));
                ledger.ask(Check::PossibleRunoff, file, question, [runoff, together(say!("no, add them up"))]);
                return true;
            }
            (By::Constituency, _) => {
                are_named_apart().then(each_file_elects).into_iter().chain([add_constituencies()]).collect()
            }
            (By::Office, _) if choices.kind != DraftKind::Custom => vec![count_apart()],
            (By::Question | By::Office, _) if are_named_apart() && !(self.are_totals && is_one_contest(choices)) => {
                vec![each_sheet_alone()]
            }
            _ => vec![count_apart()],
        };
        found.report(file, together(say!("yes, add them up")), apart, ledger)
    }

    /// Warns of a part that has the numbered name of another with something added, as `Station 1 old` has. A box or a
    /// way of voting is a further part.
    fn check_versions(&self, ledger: &mut Ledger) {
        let name = |part: &Part<'n>| (part.path.parent(), part.sheet.unwrap_or(part.file()));
        let all: BTreeSet<_> = self.parts.iter().map(name).collect();
        for (folder, name) in &all {
            let cuts = name.match_indices([' ', '_', '(']).map(|(at, _)| name.split_at(at));
            let is_version = |(first, rest): &(&str, &str)| {
                first.ends_with(char::is_numeric)
                    && names_place(first)
                    && all.contains(&(*folder, *first))
                    && !(names_place(rest.trim_matches([' ', '_', '(', ')', '-'])) || has(rest, "batch"))
                    && without_stage(rest).1.is_none()
                    && round_named(rest).is_none()
            };
            cuts.filter(is_version)
                .for_each(|(first, _)| ledger.remark(Check::CountedTwice, both_counted([first, name])));
        }
    }

    /// Whether the parts are named after the year of the election and an earlier one, after two terms of a body, or after
    /// two levels of maslikhat.
    fn are_other_elections(&self, request: &Request) -> bool {
        let names = || self.parts.iter().map(|part| words_of_name(part.sheet.unwrap_or(part.file())));
        let years: Option<BTreeSet<String>> =
            names().map(|name| year_of(&name).filter(|_| !names_place(&name))).collect();
        let terms: BTreeSet<u64> = names().filter_map(|name| number_of(&name, "convocation")).collect();
        let has_level = |level: &&str| names().any(|name| is_all(&name, level));
        years
            .zip(request.day)
            .is_some_and(|(years, day)| years.len() > 1 && years.last() == Some(&day.year().to_string()))
            || terms.len() > 1
            || ((request.choices.kind == DraftKind::Maslikhat || request.choices.vote() == Vote::Lists)
                && ["regional", "municipal"].iter().all(has_level))
    }

    fn together(&self, are_sheets: bool, meaning: Message) -> Answer {
        let place = if self.has_stations && !are_sheets { "place" } else { "station" };
        Answer::new([Argument::column(place, "file")], meaning)
    }

    /// Asks about two parts whose names differ only in the stage of the count. Ballots may come in a final batch, so
    /// there both have to name one. Returns whether it asked.
    fn ask_about_recount(&self, file: &str, ledger: &mut Ledger) -> bool {
        let are_sheets = self.parts.iter().all(|part| part.path == self.parts[0].path);
        let mut counts: BTreeMap<_, BTreeMap<_, &str>> = BTreeMap::new();
        for part in &self.parts {
            let name = part.sheet.filter(|_| are_sheets).unwrap_or(part.file());
            let (subject, is_final) = without_stage(name);
            // Provisional ballots are further ones.
            let are_further = is_final == Some(false) && has(&subject, "papers");
            if (self.are_totals || is_final.is_some()) && !are_further {
                counts.entry((part.path.parent(), subject)).or_default().insert(is_final, name);
            }
        }
        let pair = |mut stages: BTreeMap<_, _>| Some((stages.pop_first()?.1, stages.pop_last()?.1));
        let Some((first, last)) = counts.into_values().find_map(pair) else { return false };
        let skips = [first, last].map(|name| leave_out(if are_sheets { "sheet" } else { "file" }, name));
        let question = say!("Are “{}” and “{}” two counts of the same ballots?", visible(first), visible(last));
        ledger.ask(
            Check::CountedTwice,
            file,
            question,
            skips.into_iter().chain([self.together(are_sheets, say!("no, add them up"))]),
        );
        true
    }
}

/// A column that votes are added up over.
pub(super) struct AddedColumn<'c> {
    pub headers: &'c [String],
    pub at: usize,
    /// How `--column` names it, and the role with which it stays as it is.
    pub called: String,
    pub role: Role,
    /// Its values, each with the number of its rows.
    pub values: Vec<(&'c str, u64)>,
    pub rows: AddedRows,
    pub sign: Option<Sign>,
}

/// What a column tells apart. Under the law, it can name the contests only among totals.
#[derive(PartialEq)]
pub(super) enum AddedRows {
    Ballots,
    Totals,
    /// Tables that stand one below another. If they are few, each has all the lines above it here.
    Tables(Vec<Vec<String>>),
}

impl AddedColumn<'_> {
    /// Unless the ballot paper `is_one` and decides something, only rounds are looked for. Returns whether
    /// there is a question.
    pub(super) fn check(&self, file: &str, is_one: bool, choices: &DraftChoices, ledger: &mut Ledger) -> bool {
        let header = &self.headers[self.at];
        let values = || self.values.iter().filter(|(value, _)| !value.is_empty());
        let empty = self.values.iter().find(|(value, _)| value.is_empty()).map_or(0, |(_, rows)| *rows);
        // Stations and tellers may be called anything, and a remark stands in few rows.
        let is_other = header_role(header) == Some(Role::Station) || has_any(header, &["teller", "aside"]);
        if is_other || empty > values().map(|(_, rows)| rows).sum() {
            return false;
        }
        let tables = if let AddedRows::Tables(above) = &self.rows { Some(above) } else { None };
        let above = |at: usize| tables.and_then(|above| above.get(at)).into_iter().flatten().rev().map(String::as_str);
        let labels: Vec<Vec<_>> =
            (values().enumerate()).map(|(at, (value, _))| [*value].into_iter().chain(above(at)).collect()).collect();
        let fewest = if self.rows == AddedRows::Ballots { BALLOTS_PER_OFFICE } else { 2 };
        let is_elected = |(value, rows): &(&str, u64)| *rows >= fewest || is_named(value, "election");
        let matters = |by: &By| match by {
            // One of several stations may have had to vote again.
            By::Round => {
                tables.is_some() || labels.len() == 2 || values().all(|(value, _)| round_named(value).is_some())
            }
            _ if !(is_one && choices.decides()) => false,
            By::Office => values().all(|value| is_elected(value) && office(value.0).is_some()),
            By::Constituency | By::Question => true,
        };
        // A sheet that puts a runoff below another table has both rounds, whatever the rule.
        let expects_runoff = tables.is_some() || choices.may_have_runoff();
        let found = Apart::find(&labels, matters, expects_runoff, self.sign, choices);
        let Some(found @ Apart { by, votes, .. }) = &found else { return false };
        let answer = |role, meaning| Answer::new([Argument::column(role, &self.called)], meaning);
        let only = |vote: &Named| {
            let filters =
                vote.parts.iter().map(|at| filter_option(self.headers, self.at, labels[*at][0], RowFilter::only));
            Answer::new(filters, say!("count this one"))
        };
        let apart = match by {
            By::Constituency => vec![answer("constituency", say!("no, each stands alone"))],
            By::Office | By::Question
                if (self.rows != AddedRows::Ballots || choices.kind == DraftKind::Custom)
                    && !is_one_contest(choices)
                    && !choices.kind.in_constituencies() =>
            {
                [answer("contest", say!("no, each stands alone"))].into_iter().chain(votes.iter().map(only)).collect()
            }
            _ => votes.iter().map(only).collect(),
        };
        found.report(file, answer(self.role.option(), say!("yes, add them up")), apart, ledger)
    }
}
