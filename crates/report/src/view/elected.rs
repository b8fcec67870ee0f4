//! The list of everybody who is elected, with party and place.

use saylau_i18n::wording::Names;
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_tally::text::visible;

use crate::outcome_csv::{self, ELECTED};
use crate::view::palette::Palette;
use crate::view::titles;

/// An elected person, or the deputies of a list who are not named.
pub(crate) struct Elected {
    pub(crate) name: String,
    /// The party or list, which may be empty.
    pub(crate) party: String,
    pub(crate) colour: usize,
    pub(crate) place: String,
}

impl Elected {
    /// Returns everybody who is elected. The list is empty unless it has several entries and names somebody, since the
    /// headline and the table of seats already cover those cases.
    pub(crate) fn all(record: &Record, palette: &Palette, words: &Words) -> Vec<Self> {
        let (election, language) = (&record.election, words.language());
        let (mut all, mut has_names) = (Vec::new(), false);
        for (contest, paper, rows) in outcome_csv::rows_by_paper(record) {
            if Names::new(election, &contest.id, &paper.id, words).are_answers() {
                continue;
            }
            for row in rows.iter().filter(|row| row.status == ELECTED) {
                let party = outcome_csv::party(election, contest, paper, row.option);
                let own_name = row.option.name.get(language);
                let entry = |name: String, fallback_party: &str| Self {
                    name,
                    party: party.map_or(fallback_party, |party| party.name.get(language)).to_owned(),
                    colour: palette.party(party.map_or(row.option.list_key(), |party| party.id.as_str())),
                    place: titles::place(election, contest, &paper.id, words),
                };
                if !row.is_list {
                    has_names = true;
                    all.push(entry(own_name.to_owned(), ""));
                    continue;
                }
                let named =
                    record.deputies_of(&contest.id, &paper.id, &row.option.id).map_or(&[][..], |list| &list.named);
                has_names |= !named.is_empty();
                all.extend(named.iter().map(|deputy| {
                    entry(
                        tr!(
                            words,
                            "elected-from-list",
                            name = visible(&deputy.name).into_owned(),
                            position = deputy.position
                        ),
                        own_name,
                    )
                }));
                let seats = row.seats.unwrap_or(0).saturating_sub(named.len() as u64);
                all.extend((seats > 0).then(|| entry(tr!(words, "elected-unnamed", seats), own_name)));
            }
        }
        if has_names && all.len() > 1 { all } else { Vec::new() }
    }
}
