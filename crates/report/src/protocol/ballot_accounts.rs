//! The voter and ballot figures that a commission certifies. Assumed figures are excluded.

use saylau_i18n::tr;
use saylau_tally::count::{Account, Count, Figure};

use super::blocks::{Block, Column, spell_number, spell_votes};
use super::contest::ContestPart;
use crate::view::abstentions::Abstentions;
use crate::view::quorum::Quorum;
use crate::view::{accounts, assumptions};

impl ContestPart<'_> {
    /// Returns the table of a count's accounts, in digits and in words.
    pub(super) fn accounts_table(&self, count: &Count, quorum: Option<&Quorum>) -> Option<Block> {
        let Self { record, contest, words, .. } = self;
        let rows = self.accounts(count).into_iter().map(|(name, (digits, in_words))| [name, digits, in_words]);
        let is_known = count.account(Account::Issued).is_some() || !assumptions::lacks_invalid(record, contest);
        // Prefer the quorum's share, which is never rounded onto its threshold.
        let turnout = quorum.filter(|quorum| quorum.is_turnout).map(|quorum| quorum.share.clone());
        let turnout = if is_known { turnout.or_else(|| accounts::turnout(contest, count, words)) } else { None };
        let turnout = turnout.map(|share| [tr!(words, "accounts-turnout"), share, String::new()]);
        Block::table([(Column::Text, ""), (Column::Figure, ""), (Column::Note, "")], rows.chain(turnout), words)
    }

    /// Returns the label of each account and its value in digits and in words, in protocol order.
    pub(super) fn accounts(&self, count: &Count) -> Vec<(String, (String, String))> {
        let Self { record, contest, words, .. } = self;
        if count.stations == 0 {
            return Vec::new();
        }
        let lacks_invalid = assumptions::lacks_invalid(record, contest);
        let is_summed = count.account(Account::InBoxes).is_none() && !lacks_invalid;
        let cast = if is_summed { accounts::ballots_cast(contest, count) } else { None };
        let mut whole = count.clone();
        if let Some(sum) = accounts::valid_ballots(contest, count) {
            whole.accounts.insert(Account::Valid, Figure { sum, stations: count.stations });
        }
        let stations = if self.has_stations { accounts::station_count(count) } else { None };
        let mut lines: Vec<_> =
            stations.map(|number| (tr!(words, "protocol-stations"), spell_number(number, words))).into_iter().collect();
        for row in accounts::rows(contest, &whole, Abstentions::new(&record.mappings, &contest.id), words) {
            if row.account == Account::Invalid {
                lines.extend(cast.map(|number| (tr!(words, "protocol-cast"), spell_votes(number, words))));
            }
            let is_filled_in = lacks_invalid && matches!(row.account, Account::Invalid | Account::InBoxes);
            match row.partial.or_else(|| is_filled_in.then(|| tr!(words, "protocol-as-far-as-stated"))) {
                _ if is_filled_in && row.number == 0 => {}
                Some(remark) => lines.push((format!("{} ({remark})", row.name), spell_votes(row.number, words))),
                None => lines.push((row.name, spell_votes(row.number, words))),
            }
        }
        lines
    }
}
