//! Gives all motions of a roll call one `[[source]]`, so that its file is read once and not once for each.

use std::mem::take;

use saylau_manifest::manifest::{Answers, Keep, Position, SourceFormat, WithoutContest, unspanned};

use super::Role;
use super::contests::Part;

/// Merges the `sources` of all `parts` of a table, if its column of contests is all that tells them apart.
pub(super) fn merge(parts: &[&Part], sources: impl Iterator<Item = SourceFormat>) -> Option<SourceFormat> {
    let table = parts[0].table;
    let [column] = table.columns(Role::Contest)[..] else { return None };
    let is_plain = |part: &&Part| part.vote.is_only && part.station.is_empty() && part.selection.len() == 1;
    let rows: usize = parts.iter().map(|part| part.rows.len()).sum();
    if parts.len() < 2 || rows < table.counted.len() || !parts.iter().all(is_plain) {
        return None;
    }
    let mut merged: Option<(Answers, String)> = None;
    for (part, source) in parts.iter().zip(sources) {
        let (SourceFormat::Form(source), [cell]) = (source, &part.selection.get(&column)?[..]) else { return None };
        let mut own = source.into_inner();
        if cell.is_empty() || own.keep.as_ref().is_some_and(|keep| *keep.get_ref() == Keep::Together) {
            return None;
        }
        let (contest, choices) = (take(&mut own.contests).into_values().next()?, take(&mut own.choices));
        let words = word_lists(&mut own).map(take);
        let question = own.question[0].get_mut();
        (question.title, question.contest) = (String::new(), Some(Position(column)));
        own.only.clear();
        own.without_contest = Some(WithoutContest::OtherPaper);
        let rest = SourceFormat::Form(Box::new(unspanned(own.clone()))).to_inline_toml();
        let (all, shared) = merged.get_or_insert_with(|| (own, rest.clone()));
        let fits = |(written, name)| all.choices.get(written).is_none_or(|other| other == name);
        if *shared != rest || !choices.iter().all(fits) {
            return None;
        }
        all.contests.insert(unspanned(cell.clone()), contest);
        all.choices.extend(choices);
        for (all, mut words) in word_lists(all).into_iter().zip(words) {
            words.retain(|word| !all.contains(word));
            all.append(&mut words);
        }
    }
    merged.map(|(all, _)| SourceFormat::Form(Box::new(unspanned(all))))
}

/// Returns the lists of the cells that are no votes.
fn word_lists(source: &mut Answers) -> [&mut Vec<String>; 5] {
    let question = source.question[0].get_mut();
    [&mut question.blank, &mut question.abstained, &mut question.invalid, &mut question.overvoted, &mut question.absent]
}
