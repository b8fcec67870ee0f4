//! The candidates of the party lists in `election.toml`.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::law::deputies::PartyList;
use saylau_tally::text::is_control;
use toml::Spanned;

use crate::ElectionFile;
use crate::format::ElectionFormat;

pub(super) fn read(file: &ElectionFile, format: &ElectionFormat) -> Result<Vec<Spanned<PartyList>>, Error> {
    let mut seen = BTreeSet::new();
    for raw in &format.list {
        let PartyList { contest, constituency, option, names, chosen } = raw.get_ref();
        let is_invalid = |name: &String| name.trim().is_empty() || name.contains(';') || name.contains(is_control);
        let message = if !seen.insert((contest, constituency, option)) {
            msg!("list-given-twice", option)
        } else if names.is_empty() || names.iter().any(is_invalid) {
            msg!("candidate-name-invalid")
        } else if chosen.iter().any(|position| !(1..=names.len()).contains(position)) {
            msg!("chosen-out-of-range", last = names.len())
        } else {
            continue;
        };
        return Err(file.invalid(raw, message));
    }
    Ok(format.list.clone())
}
