//! Keeps the two Senate seats of a region apart: each term is a contest of its own.

use saylau_statement::Role;
use saylau_tally::count::{Account, StationCount};
use saylau_tally::election::ContestKind;
use saylau_tally::mapping::Meaning;
use saylau_tally::message::say;

use super::Election;
use super::text::{ElectionText, name};
use crate::ask::{Answer, Argument, Check, TallyError};
use crate::request::DraftKind;
use crate::words::has_any;

/// How the identifier of a term's contest begins.
pub(super) const TERM: &str = "term-";

impl Election<'_> {
    /// Names the only contest after its term.
    pub fn for_term(mut self, years: u64) -> Result<Self, TallyError> {
        let title = if years == 6 { say!("Six-year term") } else { say!("Three-year term") };
        if let [only] = &self.contests()?[..] {
            let text = self.text_mut()?;
            text.contest(&only.id).insert("title", name(|language| title.get(language).to_owned()));
            text.rename_contest(&only.id, &format!("{TERM}{years}"));
        }
        Ok(self)
    }

    pub fn with_term(mut self, mut other: Self) -> Result<Self, TallyError> {
        let text = ElectionText::parse(&other.text_mut()?.to_string())?;
        self.join(other.plan, &other.loaded, text, "short-term")?;
        Ok(self)
    }

    pub fn has_terms(&self) -> bool {
        self.loaded.election.contests.iter().any(|contest| contest.id.as_str().starts_with(TERM))
    }

    /// Asks if a region has two counts by seats or by equally many electors, unless the user calls them stations.
    pub(super) fn check_one_vote_a_sitting(&mut self) -> Result<(), TallyError> {
        let request = self.request;
        if request.choices.kind != DraftKind::Senate || request.choices.tells(&[Role::Station]) {
            return Ok(());
        }
        let loaded = self.loaded()?;
        let counts =
            loaded.election.contests.iter().zip(&loaded.counts).filter(|(one, _)| one.kind == ContestKind::Senate);
        let mut regions =
            counts.flat_map(|(_, count)| count.stations.chunk_by(|a, b| a.constituency == b.constituency));
        let column =
            loaded.mappings.iter().find_map(|one| one.columns.get(&Meaning::Station)?.last()?.header.as_deref());
        let names_seats = column.is_some_and(|header| has_any(header, &["term", "senate-seat"]));
        let are_two_votes = |region: &&[StationCount]| {
            region.len() == 2 && (names_seats || have_the_same_electors(&region[0], &region[1]))
        };
        let Some([one, other]) = regions.find(are_two_votes) else { return Ok(()) };
        let question = say!(
            "“{}” and “{}” seem to be two votes of one sitting. These are never added up. What are they?",
            one.station.as_str(),
            other.station.as_str()
        );

        let apart = match column {
            Some(header) => {
                Answer::new([Argument::column("station", header)], say!("different electors who fill one seat"))
            }
            None => Answer::advice(say!("If not, give each file a column that names its station.")),
        };
        let seats =
            Answer::advice(say!("If they fill two seats, put them into one table whose column “term” says 6 or 3."));
        self.ledger.ask(Check::VotesAddedUp, &request.paths[0].display().to_string(), question, [seats, apart]);
        Ok(())
    }
}

fn have_the_same_electors(one: &StationCount, other: &StationCount) -> bool {
    one.count.account(Account::OnList).is_some_and(|all| other.count.account(Account::OnList) == Some(all))
}
