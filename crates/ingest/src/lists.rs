//! Enters the candidates of the party lists.

use saylau_definition::{ElectionFile, PartyList};
use saylau_record::deputies;
use saylau_sheets::error::Error;
use saylau_tally::election::Election;
use saylau_tally::finding::Finding;
use saylau_tally::message::say;

/// Gives each list its length, beyond which seats stay vacant, and returns a note with its names.
pub(crate) fn enter(file: &ElectionFile, election: &mut Election) -> Result<Vec<Finding>, Error> {
    let mut notes = Vec::new();
    for written in &file.premises().lists {
        let PartyList { contest, constituency, option, names, chosen } = written.get_ref();
        let contests = election.contests.iter_mut().filter(|one| one.id == *contest);
        let papers = contests.flat_map(|one| &mut one.constituencies).filter(|paper| paper.id == *constituency);
        let Some(list) = papers.flat_map(|paper| &mut paper.options).find(|one| one.id == *option) else {
            let why =
                say!("the list `{option}` is not on this ballot paper; check `contest`, `constituency` and `option`");
            return Err(file.complain(written.span(), why));
        };
        let length = names.len() as u64;
        if let Some(stated) = list.candidates.replace(length).filter(|stated| *stated != length) {
            let why = say!("the length of the list `{option}` is stated as {stated}, and its names make {length}");
            return Err(file.complain(written.span(), why).help(say!("correct the number that is wrong")));
        }
        notes.push(deputies::candidates((contest, constituency, option), names, chosen));
    }
    Ok(notes)
}
