//! Describes the outcome of a constituency, or its leader while the count goes on.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, key, tr};
use saylau_record::record::Record;
use saylau_tally::count::Count;
use saylau_tally::election::{Constituency, Contest, Role};
use saylau_tally::outcome::{Determination, Outcome, Step};
use saylau_tally::text::Id;

use crate::view::{rounds, status};

/// Describes the outcome of a constituency in one sentence, or its leader if the count is incomplete.
pub(crate) fn outcome(record: &Record, contest: &Contest, determination: &Determination, words: &Words) -> String {
    let contest_id = &contest.id;
    let id = &determination.constituency;
    let names = Names::new(&record.election, contest_id, id, words);
    match (record.progress_in(contest_id, id), record.count_of(contest_id, id)) {
        (None, None) if record.is_annulled(contest_id, id) => {
            tr!(words, "outcome-annulled", outcome = wording::outcome(determination, &names, words))
        }
        (None, _) => describe_first_round(record, contest, determination, &names, words)
            .unwrap_or_else(|| wording::outcome(determination, &names, words)),
        (Some(_), None) => tr!(words, "leads-not-reported"),
        (Some(progress), Some(count)) => {
            let lead =
                contest.constituency(id).map_or_default(|constituency| describe_lead(constituency, count, words));
            let ranked_note =
                contest.ranked_reading().map_or_default(|_| format!(" {}", tr!(words, "ranked-first-only")));
            if progress.stations.is_some() {
                format!("{}. {lead}{ranked_note}", status::progress(progress, words))
            } else {
                lead + &ranked_note
            }
        }
    }
}

/// Describes a first round whose runoff has been held.
fn describe_first_round(
    record: &Record,
    first: &Contest,
    determination: &Determination,
    names: &Names,
    words: &Words,
) -> Option<String> {
    let Outcome::Runoff { between } = &determination.outcome else { return None };
    rounds::counted_runoff(record, first, &determination.constituency)?;
    Some(words.say(key!("outcome-led-to-runoff"), &names.option_values(between)))
}

/// Returns the options other than "against all", by decreasing votes.
pub(crate) fn leaders<'a>(constituency: &'a Constituency, count: &Count) -> Vec<(&'a Id, u64)> {
    let options = constituency.options.iter().zip(&count.votes);
    let mut ranked: Vec<_> = options.filter(|(option, _)| option.role != Role::AgainstAll).collect();
    ranked.sort_by_key(|(_, votes)| std::cmp::Reverse(**votes));
    ranked.into_iter().map(|(option, votes)| (&option.id, *votes)).collect()
}

/// Returns the flag that "against all" has more votes than the leader, if it is set.
pub(crate) fn against_all_flag(determination: &Determination) -> Option<&Step> {
    determination.flags.iter().find(|flag| flag.key == "against-all-leads")
}

/// Describes the leader and the size of the lead.
pub(crate) fn describe_lead(constituency: &Constituency, count: &Count, words: &Words) -> String {
    let name = |id: &Id| constituency.option(id).map_or("", |option| option.name.get(words.language())).to_owned();
    let ranked = leaders(constituency, count);
    let Some(&(first, most)) = ranked.first().filter(|(_, votes)| *votes > 0) else {
        return tr!(words, "leads-nobody");
    };
    let values = Values::default().number("votes", most, words);
    let equal: Vec<String> = ranked.iter().filter(|(_, votes)| *votes == most).map(|(id, _)| name(id)).collect();
    match ranked.get(1) {
        None => words.say(key!("leads-alone"), &values.text("leader", name(first))),
        Some((_, votes)) if *votes == most => words.say(key!("leads-equal"), &values.names("options", equal, words)),
        Some((second, votes)) => {
            let values = values.text("leader", name(first)).text("second", name(second));
            words.say(key!("leads"), &values.number("ahead", most - votes, words))
        }
    }
}
