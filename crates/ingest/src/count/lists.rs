//! Adds the candidates of party lists to an election.

use saylau_i18n::message::msg;
use saylau_manifest::ElectionFile;
use saylau_sources::error::Error;
use saylau_tally::election::Election;
use saylau_tally::law::deputies::PartyList;

/// Sets the length of each list and returns the lists. Seats beyond a list's length stay
/// vacant.
pub(crate) fn apply(file: &ElectionFile, election: &mut Election) -> Result<Vec<PartyList>, Error> {
    let mut lists = Vec::new();
    for spanned in &file.extra().lists {
        let PartyList { contest, constituency, option, names, .. } = spanned.get_ref();
        let contests = election.contests.iter_mut().filter(|entry| entry.id == *contest);
        let papers = contests.flat_map(|entry| &mut entry.constituencies).filter(|paper| paper.id == *constituency);
        let Some(list) = papers.flat_map(|paper| &mut paper.options).find(|entry| entry.id == *option) else {
            let message = msg!("list-not-on-ballot", option);
            return Err(file.invalid(spanned, message));
        };
        let length = names.len() as u64;
        if let Some(stated) = list.candidates.replace(length).filter(|stated| *stated != length) {
            let message = msg!("list-length-mismatch", option, stated, length);
            return Err(file.invalid(spanned, message).help(msg!("hint-correct-number")));
        }
        lists.push(spanned.get_ref().clone());
    }
    Ok(lists)
}
