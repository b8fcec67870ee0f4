//! Detects repeatable options that say different things about the same list, figure, spelling, column or row.

use std::ops::RangeInclusive;

use saylau_i18n::message::{Message, msg};
use saylau_i18n::shell::shell_word;
use saylau_ingest::import::{Argument, Role};
use saylau_manifest::threshold;
use saylau_sources::alike::fold;
use saylau_tally::Threshold;

use super::by_name::split_list_threshold;
use super::request::Controls;

/// The claims made so far by an election's repeatable options, each with the option as it was typed.
#[derive(Clone, Default)]
pub(crate) struct Claims(Vec<(Claim, String)>);

/// What an option states about one subject.
#[derive(Clone)]
enum Claim {
    /// The threshold of a list.
    List(String, Threshold),
    /// The value of a control figure.
    Figure(&'static str, u64),
    /// The name that a spelling stands for, or `None` if it marks a spoilt ballot.
    Spelling(String, Option<String>),
    /// The role of some columns.
    Columns(Vec<ColumnRef>, Role),
    /// Whether the rows with a value in a column are counted.
    Rows((String, String), bool),
}

/// One comma-separated item of `--column`.
#[derive(Clone, PartialEq)]
enum ColumnRef {
    Positions(RangeInclusive<usize>),
    Header(String),
}

impl Claims {
    /// Records an option.
    ///
    /// # Errors
    ///
    /// Returns an error if it contradicts an earlier option.
    pub(crate) fn add(&mut self, option: &str, value: &str) -> Result<(), Message> {
        Claim::parse(option, value).into_iter().flatten().try_for_each(|claim| self.push(claim, option, value))
    }

    /// Records the threshold of a list, as [`add`](Self::add) does.
    pub(crate) fn add_threshold(&mut self, list: &str, threshold: Threshold) -> Result<(), Message> {
        self.push(
            Claim::List(fold(list), threshold),
            "list-threshold",
            &format!("{list}={}", threshold::format(threshold)),
        )
    }

    /// Records a control figure, as [`add`](Self::add) does.
    pub(crate) fn add_figure(&mut self, figure: &'static str, number: u64) -> Result<(), Message> {
        self.push(Claim::Figure(figure, number), "expect", &format!("{figure}={number}"))
    }

    fn push(&mut self, claim: Claim, option: &str, value: &str) -> Result<(), Message> {
        let second = format!("--{option} {}", shell_word(value));
        if let Some((_, first)) = self.0.iter().find(|(earlier, _)| claim.contradicts(earlier)) {
            return Err(contradiction(first, &second));
        }
        self.0.push((claim, second));
        Ok(())
    }

    /// Removes the claims that this option contradicts, so that it can replace them.
    pub(crate) fn remove_conflicts(&mut self, option: &str, value: &str) {
        for claim in Claim::parse(option, value).unwrap_or_default() {
            self.0.retain(|(earlier, _)| !claim.contradicts(earlier));
        }
    }
}

/// Returns `true` if a repeatable option, given as `(name, value)`, contradicts an `earlier` one.
pub fn contradicts(option: (&str, &str), earlier: (&str, &str)) -> bool {
    let [claims, earlier] = [option, earlier].map(|(name, value)| Claim::parse(name, value).unwrap_or_default());
    claims.iter().any(|claim| earlier.iter().any(|earlier| claim.contradicts(earlier)))
}

/// Returns the error for two options, given as they were typed, that contradict each other.
pub fn contradiction(first: &str, second: &str) -> Message {
    msg!("options-contradict", first, second)
}

impl Claim {
    /// Returns `None` if the option is not repeatable, or if its value is invalid, which is reported elsewhere.
    fn parse(option: &str, value: &str) -> Option<Vec<Self>> {
        let claim = match option {
            "list-threshold" => {
                let (list, share) = split_list_threshold(value)?;
                Self::List(fold(list), threshold::parse(share).ok()?)
            }
            "expect" => return value.split(',').map(Self::parse_figure).collect(),
            "same" => Argument::parse_same(value).map(|(spelling, name)| Self::Spelling(spelling, Some(name)))?,
            "invalid" => Self::Spelling(value.trim().to_owned(), None),
            "column" => {
                let (role, columns) = value.split_once('=')?;
                Self::Columns(columns.split(',').map(ColumnRef::parse).collect(), Role::from_name(role.trim())?)
            }
            "only" | "skip" => {
                let (column, cell) = value.split_once('=')?;
                Self::Rows((column.trim().to_owned(), cell.trim().to_owned()), option == "only")
            }
            _ => return None,
        };
        Some(vec![claim])
    }

    fn parse_figure(text: &str) -> Option<Self> {
        let mut controls = Controls::default();
        controls.add_figures(text)?;
        controls.overall.pop_first().map(|(figure, number)| Self::Figure(figure, number))
    }

    fn contradicts(&self, earlier: &Self) -> bool {
        match (self, earlier) {
            (Self::List(a, x), Self::List(b, y)) => a == b && x != y,
            (Self::Figure(a, x), Self::Figure(b, y)) => a == b && x != y,
            // A spelling also matches in another case, unless it only confirms a name, as `Ash=Ash` does.
            (Self::Spelling(a, x), Self::Spelling(b, y)) => {
                let both_rename = x.as_ref() != Some(a) && y.as_ref() != Some(b);
                x != y && (a == b || (both_rename && a.to_lowercase() == b.to_lowercase()))
            }
            (Self::Rows(a, x), Self::Rows(b, y)) => a == b && x != y,
            // An option may override some columns of an earlier one, as in `option=2-9` and `invalid=5`, but not all of
            // them.
            (Self::Columns(a, x), Self::Columns(b, y)) => {
                !can_share_column(*x, *y) && b.iter().all(|earlier| a.iter().any(|columns| columns.contains(earlier)))
            }
            _ => false,
        }
    }
}

impl ColumnRef {
    fn parse(text: &str) -> Self {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        match (first.trim().parse(), last.trim().parse()) {
            (Ok(first), Ok(last)) => Self::Positions(first..=last),
            _ => Self::Header(text.trim().to_owned()),
        }
    }

    fn contains(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Positions(outer), Self::Positions(inner)) => {
                outer.contains(inner.start()) && outer.contains(inner.end())
            }
            _ => self == other,
        }
    }
}

/// Returns `true` if one column can have both roles. A station may also be a place of another kind.
fn can_share_column(a: Role, b: Role) -> bool {
    let is_place = |role| matches!(role, Role::Region | Role::Place | Role::Constituency | Role::Contest);
    a == b || (a == Role::Station && is_place(b)) || (b == Role::Station && is_place(a))
}
