//! Renders the composition of a Chamber for a terminal.

use std::collections::BTreeMap;

use saylau_i18n::{Values, Words, key, tr};
use saylau_tally::text::{Id, Language, Text};

use crate::answers::{put, put_flags, put_steps};
use crate::composition::Composition;

/// A Chamber of Parliament.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chamber {
    /// The Majilis.
    Majilis,
    /// The Senate.
    Senate,
}

/// Renders the seats of each part and party, and the open seats. `names` gives the names of parties. Lines end with
/// `\n`.
pub fn render_composition(
    chamber: Chamber,
    composition: &Composition,
    names: &BTreeMap<Id, Text>,
    language: Language,
) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    put(&mut text, &composition_headline(chamber, composition, &words));
    put_steps(&mut text, &composition.steps, &words);
    if !composition.parties.is_empty() {
        put(&mut text, &format!("\n{}", tr!(words, "composition-parties")));
        for (name, seats) in seats_by_party(composition, names, language) {
            let name = name.unwrap_or_else(|| tr!(words, "composition-no-party"));
            put(&mut text, &format!("  {seats:>3}  {name}"));
        }
    }
    if !composition.flags.is_empty() {
        text.push('\n');
    }
    put_flags(&mut text, &composition.flags, &words);
    text
}

/// Says how many of the Chamber's seats are filled.
pub fn composition_headline(chamber: Chamber, composition: &Composition, words: &Words) -> String {
    let key = match chamber {
        Chamber::Majilis => key!("composition-majilis"),
        Chamber::Senate => key!("composition-senate"),
    };
    words.say(
        key,
        &Values::default().number("filled", composition.filled(), words).number("total", composition.total, words),
    )
}

/// Returns the name and the seats of each party, largest first. The deputies without a party come last and have no name.
pub fn seats_by_party(
    composition: &Composition,
    names: &BTreeMap<Id, Text>,
    language: Language,
) -> Vec<(Option<String>, u64)> {
    let name = |party: &Id| names.get(party).map_or(party.as_str(), |name| name.get(language)).to_owned();
    let mut parties: Vec<_> =
        composition.parties.iter().map(|(party, seats)| (party.as_ref().map(name), *seats)).collect();
    parties.sort_by_key(|(party, seats)| (party.is_none(), u64::MAX - seats));
    parties
}

#[cfg(test)]
mod tests {
    use crate::composition::{Affiliations, majilis};
    use saylau_tally::law::Edition;
    use saylau_tally::outcome::{Determination, ListSeats, Outcome};
    use saylau_testing::assert_like;

    use super::*;

    #[test]
    fn chamber_shows_parts_parties_and_open_seats() {
        let id = |text: &str| Id::new(text).unwrap();
        let seats = vec![
            ListSeats { option: id("asar"), seats: 3, vacant: 0 },
            ListSeats { option: id("otan"), seats: 7, vacant: 0 },
        ];
        let outcome = Outcome::Seats { seats, vacant: 0 };
        let lists = Determination {
            constituency: Id::nation(),
            outcome,
            steps: Vec::new(),
            flags: Vec::new(),
            rounds: Vec::new(),
        };
        let edition = Edition::named("2004").unwrap();
        let composition = majilis(edition, &[], Some(&lists), &Affiliations::new()).unwrap();
        let names = BTreeMap::from([(id("otan"), Text::same("Otan"))]);
        let text = render_composition(Chamber::Majilis, &composition, &names, Language::English);
        assert_like(
            &text,
            "@composition-majilis(filled=10, total=77)\n  - Constitution, Art. 50(3): @step-part-of-chamber(part=@word-part-constituencies(), seats=67, filled=0, vacant=0, open=67)\n  - Constitution, Art. 50(3): @step-part-of-chamber(part=@title-party-lists(), seats=10, filled=10, vacant=0, open=0)\n\n@composition-parties()\n    7  Otan\n    3  asar\n\n  ! Note: Constitution, Art. 50(3): @step-constituencies-missing(given=0, seats=67)\n",
        );
    }
}
