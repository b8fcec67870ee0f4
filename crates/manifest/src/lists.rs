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
    for written in &format.list {
        let PartyList { contest, constituency, option, names, chosen } = written.get_ref();
        let is_unfit = |name: &String| name.trim().is_empty() || name.contains(';') || name.contains(is_control);
        let why = if !seen.insert((contest, constituency, option)) {
            msg!("list-given-twice", option)
        } else if names.is_empty() || names.iter().any(is_unfit) {
            msg!("candidate-name-invalid")
        } else if chosen.iter().any(|position| !(1..=names.len()).contains(position)) {
            msg!("chosen-out-of-range", last = names.len())
        } else {
            continue;
        };
        return Err(file.complain(written.span(), why));
    }
    Ok(format.list.clone())
}
