//! The law that a request names or its day selects.

use saylau_tally::law::Edition;
use saylau_tally::message::{Message, say};

use super::choices::DraftKind;
use super::{Purpose, Request};
use crate::ask::DraftError;

/// The error for a day that cannot be placed before or after the vote.
pub(crate) fn lacks_day() -> DraftError {
    DraftError::File(say!("other days are given, so add the day of voting, such as --date 2024-06-09"))
}

impl Request<'_> {
    /// The law by which the files are read and decided: the one that is named, else that of polling day.
    pub fn law(&self) -> Option<&'static Edition> {
        self.edition.or_else(|| self.choices.date.and_then(Edition::on))
    }

    /// Calls the chamber what its law does, and gives an outcome that is not kept a day on which its law held.
    pub fn fit_to_law(&mut self) -> Result<(), DraftError> {
        let is_named = self.edition.is_some();
        self.choices.kind = match (self.choices.kind, self.law().map(Edition::has_senate)) {
            (DraftKind::Majilis, Some(false)) => DraftKind::KurultaiList,
            (DraftKind::MajilisList, Some(false)) if is_named => DraftKind::KurultaiList,
            (DraftKind::KurultaiList, Some(true)) if is_named => DraftKind::MajilisList,
            (kind, _) => kind,
        };
        if self.day.is_none() && self.purpose == Purpose::Outcome {
            if self.hints.second_date.or(self.decisions.day).is_some() {
                return Err(lacks_day());
            }
            self.choices.date = self.edition.or(Edition::all().first()).map(Edition::in_force_from);
        }
        Ok(())
    }

    /// The line for a day that selects another chamber or threshold than the wording of 1998 has.
    pub fn other_law_note(&self) -> Option<Message> {
        let law = self.law().filter(|_| self.edition.is_none())?;
        let (bar, of_1998) = (law.list_bar().value.ratio(), Edition::named("1998")?.list_bar().value.ratio());
        let percent = 100 * bar.numerator() / bar.denominator();
        match self.choices.kind {
            DraftKind::KurultaiList if !law.has_senate() => Some(say!(
                "On that day the Kurultai is elected, with a threshold of {percent}%. For the Majilis and 7%, add --law 1998."
            )),
            DraftKind::Majilis | DraftKind::MajilisList if law.has_senate() && bar != of_1998 => {
                Some(say!("On that day the threshold is {percent}%. For 7%, add --law 1998."))
            }
            _ => None,
        }
    }
}
