//! The `[[party]]` tables, which link a list to the same party's candidates in other contests.

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::election::Party;
use saylau_tally::text::Id;

use super::ElectionFile;
use super::format::{ElectionFormat, OptionFormat};

/// Validates the parties.
pub(super) fn read(file: &ElectionFile, format: &ElectionFormat) -> Result<Vec<Party>, Error> {
    let mut parties: Vec<Party> = Vec::new();
    for party in &format.party {
        let id = file.id(&party.id)?;
        if parties.iter().any(|other| other.id == id) {
            return Err(file.invalid(&party.id, msg!("party-listed-twice", id)));
        }
        if let Some(color) = party.color.as_ref().filter(|color| !is_color(color.get_ref())) {
            let error = file.invalid(color, msg!("invalid-colour"));
            return Err(error.help(msg!("hint-colour-format")));
        }
        let color = party.color.as_ref().map(|color| color.get_ref().to_ascii_lowercase());
        parties.push(Party { name: file.name_or(party.name.as_ref(), &id)?, id, color });
    }
    Ok(parties)
}

fn is_color(text: &str) -> bool {
    text.strip_prefix('#')
        .is_some_and(|digits| digits.len() == 6 && digits.bytes().all(|digit| digit.is_ascii_hexdigit()))
}

/// Returns the party that an option names or, as is usual for lists, the party with the same identifier.
pub(super) fn option_party(
    file: &ElectionFile,
    option: &OptionFormat,
    id: &Id,
    parties: &[Party],
) -> Result<Option<Id>, Error> {
    let Some(named) = &option.party else {
        return Ok(parties.iter().map(|party| &party.id).find(|party| *party == id).cloned());
    };
    let party = file.id(named)?;
    if parties.iter().all(|known| known.id != party) {
        let error = file.unknown(&msg!("noun-party"), named, parties.iter().map(|party| &party.id));
        return Err(if parties.is_empty() { error.help(msg!("hint-add-party")) } else { error });
    }
    Ok(Some(party))
}
