//! The sentences at the top of a result that name its annulments, withdrawals and corrections.

use saylau_i18n::{Words, key};
use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest, Role, Round};
use saylau_tally::text::{Id, visible};

use crate::view::annulments::{self, first_names};
use crate::view::{rounds, titles};

pub(crate) fn lines(record: &Record, words: &Words) -> Vec<String> {
    let (mut before_vote, mut before_runoff) = (Vec::new(), Vec::new());
    for contest in &record.election.contests {
        let first = rounds::first_round(&record.election, contest);
        if contest.first_round().is_none() {
            for paper in &contest.constituencies {
                let withdrawn = paper.options.iter().filter(|option| option.role == Role::Withdrawn);
                before_vote.extend(withdrawn.filter_map(|option| candidate(contest, paper, &option.id, words)));
            }
        }
        if let Round::Second { dropped_out, .. } = &contest.round {
            let named = dropped_out
                .iter()
                .map(|out| candidate(first, first.constituency(&out.constituency)?, &out.option, words));
            before_runoff.extend(named.flatten());
        }
    }
    let corrected = record.corrections.iter().flat_map(|corrections| {
        let made = corrections.made.iter().map(|made| made.correction.station.to_string());
        made.chain(corrections.withheld.iter().map(|withheld| withheld.row.to_string()))
    });
    let lists = [
        (key!("notice-withdrawn"), first_names(before_vote)),
        (key!("notice-dropped-out"), first_names(before_runoff)),
        (key!("notice-corrected"), first_names(corrected)),
    ];
    let lists = lists.into_iter().filter(|(_, list)| !list.is_empty());
    let lines = lists.map(|(key, list)| words.say_text(key, "list", &visible(&list)));
    annulments::lines(record, words).into_iter().chain(lines).collect()
}

/// Returns the name of a candidate, with the constituency if the contest has several.
fn candidate(contest: &Contest, paper: &Constituency, option: &Id, words: &Words) -> Option<String> {
    let name = paper.option(option)?.name.get(words.language());
    Some(if contest.constituencies.len() > 1 {
        format!("{name} ({})", titles::constituency(paper, words))
    } else {
        name.to_owned()
    })
}
