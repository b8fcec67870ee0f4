//! The message keys of all steps and flags, with the names of their values.
//!
//! A step contains a key and figures, never a sentence. Documents look up the sentence in each language as
//! `step-<key>`, and these lists are the contract between the two. Every step from `law::decide` has a listed key and
//! exactly the listed values. Steps marked *with comparison* also contain a comparison.

/// Every step key with the names of its values, in the order in which they can occur.
pub const STEPS: &[(&str, &[&str])] = &[
    // Annulments, before all other steps. `stations` is a number.
    ("annulled", &["stations", "date"]),
    ("repeat-voting-counted", &["stations", "date"]),
    ("repeat-voting-awaited", &["stations"]),
    ("annulled-seat-open", &[]),
    // The quorum depends on whether annulled stations count: one step for each `reading` whose figures are known.
    ("quorum-by-reading", &["reading", "took_part", "entitled"]),
    // The base of the percentages. `base` is a number of ballots.
    ("base-valid", &["base"]),
    ("base-votes", &["base"]),
    ("base-ballots", &["base"]),
    ("base-ballots-summed", &["base", "votes", "invalid", "not_counted"]),
    // Votes for unnamed lists or candidates.
    ("others-counted", &["option", "votes"]),
    // The base is zero, so there are no shares.
    ("nobody-took-part", &[]),
    // After all other steps, if "No" or "None of the above" has won a seat.
    ("no-prevails", &["options"]),
    // `figure` is one of `WORDS`, and names the account that the protocols do not report.
    ("figure-missing", &["figure"]),
    // Quorums, with comparison: of all eligible voters, or of the electors present at a sitting. `took_part`,
    // `entitled` and `present` are numbers of people.
    ("quorum-reached", &["took_part", "entitled"]),
    ("quorum-missed", &["took_part", "entitled"]),
    ("attendance-reached", &["present", "entitled"]),
    ("attendance-missed", &["present", "entitled"]),
    ("sitting-quorum-reached", &["took_part", "present"]),
    ("sitting-quorum-missed", &["took_part", "present"]),
    // The quorum is reached only if invalid ballots count towards turnout.
    ("quorum-depends-on-invalid", &["with_invalid", "without_invalid", "entitled"]),
    ("sitting-depends-on-invalid", &["with_invalid", "without_invalid", "present"]),
    // First round, with comparison: the leading contender against the threshold.
    ("majority-reached", &["option", "votes"]),
    ("majority-missed", &["option", "votes"]),
    // The candidates in the second round, the one with more votes first.
    ("runoff-pair", &["first", "first_votes", "second", "second_votes"]),
    // `options` are tied at `votes`, and `choose` of them go to the second round.
    ("runoff-pair-tied", &["options", "votes", "choose"]),
    // All tied leaders go to a second round.
    ("runoff-of-tied", &["options"]),
    // There is only one contender, or the rule has no second round.
    ("no-pair", &[]),
    ("no-second-round", &[]),
    // Second round.
    ("second-round-waits", &[]),
    ("dropped-out", &["option"]),
    ("second-round-pair", &["first", "second"]),
    ("second-round-candidates", &["options"]),
    ("pair-incomplete", &["options"]),
    ("second-round-elected", &["option", "votes", "other", "other_votes"]),
    ("runoff-share-reached", &["option", "votes"]),
    ("runoff-share-missed", &["option", "votes"]),
    ("two-candidates-open", &[]),
    ("second-round-tied", &["options", "votes"]),
    ("repeat-election", &[]),
    // The Senate election was not valid.
    ("repeated-within-two-months", &[]),
    // A candidate who dropped out is not replaced, so the remaining candidate is elected.
    ("elected-without-vote", &["option"]),
    // The text that specifies whether one of `options` replaces that candidate is not available.
    ("replacement-not-at-hand", &["options"]),
    // No available text specifies what follows.
    ("law-silent", &[]),
    // There is no rule: one step for each leading option, then one stating that nobody is elected.
    ("most-votes", &["option", "votes"]),
    ("no-rule", &[]),
    // The stations cover only part of the election.
    ("part-of-an-election", &[]),
    // Plurality: one step for each elected candidate. `place` is 1-based.
    ("most-votes-elected", &["option", "votes", "place"]),
    ("equal-votes-for-seats", &["options", "votes", "choose"]),
    // Ranked ballots. `ballots` is the number of valid ballots. The figures of each round are stored separately.
    ("ranked-majority", &["ballots"]),
    ("ranked-quota", &["ballots", "seats", "quota"]),
    // `options` are tied in `round`. Earlier rounds narrow them down to `left`, or a lot must decide.
    ("ranked-earlier-rounds", &["round", "options", "left"]),
    ("ranked-tie", &["round", "options"]),
    ("ranked-elected", &["option", "round"]),
    // Party lists, with comparison: one step for each list and phase.
    ("list-admitted", &["list", "votes"]),
    ("list-below-bar", &["list", "votes"]),
    // The same for a list with an individual threshold.
    ("own-bar-met", &["list", "votes"]),
    ("own-bar-missed", &["list", "votes"]),
    // A national threshold: `base` and `votes` are summed over all constituencies. The last two have a comparison.
    ("nation-base", &["base"]),
    ("nation-bar-met", &["list", "votes"]),
    ("nation-bar-missed", &["list", "votes"]),
    // No threshold applies to the list (no comparison).
    ("list-admitted-without-bar", &["list", "votes"]),
    ("no-list-admitted", &[]),
    // Only one list met the threshold, and it takes all seats.
    ("one-list-takes-all", &["list", "seats"]),
    // Only one list met the threshold, and the runner-up is also admitted.
    ("next-list-admitted", &["list", "votes"]),
    ("next-list-in-quota", &["list"]),
    ("next-list-tied", &["options", "votes"]),
    ("no-next-list", &[]),
    // `quota` = `votes` / `seats`, where `votes` is the total of the lists that met the threshold.
    ("quota", &["votes", "seats", "quota"]),
    // `seats` is the integer part of votes / quota, and `remainder` is the fractional part.
    ("integer-seats", &["list", "votes", "seats", "remainder"]),
    ("remainder-seat", &["list", "remainder"]),
    // Equal remainders: the `chosen` among `options` were registered earlier.
    ("remainders-equal-registration", &["options", "chosen", "remainder"]),
    // Equal remainders that the order of registration does not resolve: `choose` of `options` get a seat.
    ("remainders-equal", &["options", "choose", "remainder"]),
    // `product` is the runner-up's votes / quota x `factor`. `seats` is its integer part, or the minimum.
    ("reduced-seats", &["list", "votes", "factor", "product", "seats"]),
    ("reduced-seats-least", &["list", "votes", "factor", "product", "seats"]),
    // The only list that met the threshold takes the remaining seats.
    ("rest-of-seats", &["list", "seats"]),
    // Highest averages: `last` is the average for the list's last seat (0/1 without a seat), and `next` is the average
    // for one more. `seats` excludes tied seats.
    ("average-seats", &["list", "votes", "seats", "last", "next"]),
    ("averages-equal", &["options", "choose", "average"]),
    ("list-too-short", &["list", "seats", "candidates", "vacant"]),
    ("seats-distributed", &["seats", "vacant"]),
    // Questions, with comparison.
    ("question-adopted", &["yes", "base"]),
    ("question-not-adopted", &["yes", "base"]),
    // Regions, with comparison: `region` is a text, and `regions` out of `of` had a majority.
    ("region-majority", &["region", "yes", "base"]),
    ("region-no-majority", &["region", "yes", "base"]),
    ("regions-reached", &["regions", "of"]),
    ("regions-missed", &["regions", "of"]),
    // Announced regional results, with comparison. `source` is a text.
    ("regions-announced", &["regions", "of", "source"]),
    ("regions-announced-missed", &["regions", "of", "source"]),
    // A missed regional majority blocks only a constitutional amendment, and the inputs do not specify whether the
    // question is one.
    ("regions-decide-amendment", &[]),
    // Maslikhats before 2004: the rule was either plurality, or majority with a second round.
    ("rule-not-at-hand", &[]),
    // A recorded decision is applied. `chosen` are options, and `reading` is one of `WORDS`. `date` is absent if the
    // decision has none.
    ("decided-by-lot", &["chosen", "date"]),
    ("decided-by-ruling", &["chosen", "date"]),
    ("reading-chosen", &["reading", "date"]),
];

/// Every flag key with the names of its values. Documents also look these up as `step-<key>`.
pub const FLAGS: &[(&str, &[&str])] = &[
    // Neither of two contenders is elected. The Constitution requires a second round, and the Law on Elections a repeat
    // election.
    ("two-candidates-conflict", &[]),
    ("one-candidate", &["option"]),
    // There is one candidate, and the law requires such an election to be postponed.
    ("one-candidate-against-law-on-elections", &["option"]),
    ("akim-election-postponed", &[]),
    // A second round has no first round, so its candidates cannot be verified.
    ("first-round-not-given", &[]),
    // The quorum of electors is interpreted as applying to the second round too.
    ("second-quorum-reading", &[]),
    // Maslikhats: list seats are assumed to belong to a region; a constituency seat is filled as it was originally won;
    // the election has constituencies but no lists.
    ("region-supposed", &[]),
    ("filled-as-before", &[]),
    ("lists-not-in-election", &[]),
    // The regional majority was announced, not counted.
    ("regions-not-counted", &["source"]),
    // Votes for a candidate who dropped out.
    ("withdrawn-on-ballot", &["option", "votes"]),
    // In a ranked count: a withdrawn candidate is skipped; write-ins had as many first preferences as a leader.
    ("withdrawn-passed-over", &["option"]),
    ("write-ins-led", &["votes"]),
    // Unnamed candidates together have as many votes as a candidate who is elected or advances.
    ("others-lead", &["option", "votes"]),
    // There are more votes against all than for the leading contender.
    ("against-all-leads", &["votes", "option", "option_votes"]),
    // The accounts do not add up, and using `other_base` instead of `base` would change the outcome. `outcome` and
    // `other_outcome` are from `WORDS`. `options` and `other_options` are the options that are elected, in the runoff,
    // tied or seated.
    ("base-depends", &["base", "other_base", "outcome", "other_outcome", "options", "other_options"]),
    // The vote is annulled in `annulled` of `all` stations or regions, which is at least a quarter.
    ("quarter-of-stations-annulled", &["annulled", "all"]),
    ("quarter-of-regions-annulled", &["annulled", "all"]),
    // The number of electors present is not reported.
    ("sitting-not-checked", &[]),
    // The election meets the quorum of one law but not of the other.
    ("quorums-conflict", &["took_part", "present", "entitled"]),
    // Two different numbers of eligible voters are given, and `entitled` is used.
    ("entitled-differs", &["entitled", "on_list"]),
    // The ballot paper has "against all", but the edition does not provide for it.
    ("against-all-unforeseen", &[]),
    // There are fewer contenders than seats.
    ("seats-left-empty", &["seats", "elected"]),
];

/// The possible values of a step's [`Value::Word`](crate::outcome::Value::Word). Documents look them up as
/// `word-<word>`.
pub const WORDS: &[&str] = &[
    "account-in_boxes",
    "account-invalid",
    "account-on_list",
    "account-valid",
    "account-regions",
    "account-preferences",
    "account-written_in",
    "account-by",
    "account-present",
    "reading-with-invalid",
    "reading-without-invalid",
    "reading-without-annulled",
    "reading-with-annulled-voters",
    "reading-with-annulled-ballots",
    "reading-constitutional-amendment",
    "reading-other-question",
    "reading-most-votes",
    "reading-more-than-half",
    "reading-next-by-votes",
    "reading-nobody-replaces",
    "reading-runoff",
    "reading-repeat-election",
    "outcome-elected",
    "outcome-runoff",
    "outcome-repeat-election",
    "outcome-leads",
    "outcome-figures",
    "outcome-not-elected",
    "outcome-seats",
    "outcome-not-distributed",
    "outcome-not-valid",
    "outcome-adopted",
    "outcome-not-adopted",
    "outcome-unresolved",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_and_words_are_unique() {
        let mut keys: Vec<&str> = STEPS.iter().chain(FLAGS).map(|(key, _)| *key).chain(WORDS.iter().copied()).collect();
        let length = keys.len();
        keys.sort_unstable();
        keys.dedup();
        assert_eq!(keys.len(), length);
    }
}
