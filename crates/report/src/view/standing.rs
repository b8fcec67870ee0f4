//! The outcome of a constituency as far as its count allows to speak of one: who leads while stations are missing.

use saylau_tally::count::Count;
use saylau_tally::election::{Constituency, Contest, Role};
use saylau_tally::outcome::{Determination, Outcome, Step};
use saylau_tally::text::Id;

use crate::view::{rounds, status};
use saylau_record::record::Record;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words};

/// The outcome of a constituency in one sentence, or who leads.
pub(crate) fn outcome(record: &Record, of: &Contest, determination: &Determination, words: &Words) -> String {
    let contest = &of.id;
    let id = &determination.constituency;
    let names = Names::of(&record.election, contest, id, words);
    match (record.progress_in(contest, id), record.count_of(contest, id)) {
        (None, count) => {
            let outcome = led_to_second(record, of, determination, &names, words)
                .unwrap_or_else(|| wording::outcome(determination, &names, words));
            // Beside others that are still counted it must be seen that this one is not.
            match count.filter(|_| record.progress(contest).is_some()) {
                Some(count) => {
                    let all =
                        saylau_record::state::Progress { counted: count.stations, stations: Some(count.stations) };
                    format!("{}. {outcome}", status::progress(all, words))
                }
                None => outcome,
            }
        }
        (Some(_), None) => words.plain("leads-not-reported"),
        (Some(progress), Some(count)) => {
            let lead = of.constituency(id).map(|constituency| lead(constituency, count, words)).unwrap_or_default();
            let by = of.ranked_reading().map(|_| format!(" {}", words.plain("ranked-first-only"))).unwrap_or_default();
            format!("{}. {lead}{by}", status::progress(progress, words))
        }
    }
}

/// What is said of a first round whose second has been held.
fn led_to_second(
    record: &Record,
    first: &Contest,
    determination: &Determination,
    names: &Names,
    words: &Words,
) -> Option<String> {
    let Outcome::Runoff { between } = &determination.outcome else { return None };
    rounds::held_after(record, first, &determination.constituency)?;
    Some(words.say("outcome-led-to-runoff", &names.several(between)))
}

/// Those who can win with the most votes so far.
pub(crate) fn leaders<'a>(constituency: &'a Constituency, count: &Count) -> Vec<(&'a Id, u64)> {
    let options = constituency.options.iter().zip(&count.votes);
    let mut ranked: Vec<_> = options.filter(|(option, _)| option.role != Role::AgainstAll).collect();
    ranked.sort_by_key(|(_, votes)| std::cmp::Reverse(**votes));
    ranked.into_iter().map(|(option, votes)| (&option.id, *votes)).collect()
}

/// The remark that more voted against all than for the leader, where it is so.
pub(crate) fn against_all(determination: &Determination) -> Option<&Step> {
    determination.flags.iter().find(|flag| flag.key == "against-all-leads")
}

/// Who leads, and by how much.
pub(crate) fn lead(constituency: &Constituency, count: &Count, words: &Words) -> String {
    let name = |id: &Id| constituency.option(id).map_or("", |option| option.name.get(words.language())).to_owned();
    let ranked = leaders(constituency, count);
    let Some(&(first, most)) = ranked.first().filter(|(_, votes)| *votes > 0) else {
        return words.plain("leads-nobody");
    };
    let values = Values::default().number("votes", most, words);
    let equal: Vec<String> = ranked.iter().filter(|(_, votes)| *votes == most).map(|(id, _)| name(id)).collect();
    match ranked.get(1) {
        None => words.say("leads-alone", &values.text("leader", name(first))),
        Some((_, votes)) if *votes == most => words.say("leads-equal", &values.names("options", equal, words)),
        Some((second, votes)) => {
            let values = values.text("leader", name(first)).text("second", name(second));
            words.say("leads", &values.number("ahead", most - votes, words))
        }
    }
}
