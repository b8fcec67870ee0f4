//! The message keys of the steps and flags that decide elections, with the values each message speaks of.
//!
//! A step carries a key and figures, never a sentence: documents hold the sentence in each language under `step-<key>`. This
//! list is the agreement between the two sides. A step made by `law::decide` has a key of this list and exactly
//! the values named beside it; where the key is marked *compares*, the step also holds its comparison.

/// Every key with the names of its values, in the order a decision meets them.
pub const STEPS: &[(&str, &[&str])] = &[
    // What the share is taken of. `base` is a number of ballots.
    ("base-valid", &["base"]),
    ("base-ballots", &["base"]),
    ("base-ballots-summed", &["base", "votes", "invalid", "not_counted"]),
    // Votes for lists or candidates that are not named.
    ("others-counted", &["option", "votes"]),
    // The base is zero: there is nothing to take a share of.
    ("nobody-took-part", &[]),
    // `figure` is a word of `WORDS`: the account that the protocols do not report.
    ("figure-missing", &["figure"]),
    // Quorums, compares: all entitled, and for a sitting of electors those present. `took_part`, `entitled` and `present` are
    // numbers of people.
    ("quorum-reached", &["took_part", "entitled"]),
    ("quorum-missed", &["took_part", "entitled"]),
    ("attendance-reached", &["present", "entitled"]),
    ("attendance-missed", &["present", "entitled"]),
    ("sitting-quorum-reached", &["took_part", "present"]),
    ("sitting-quorum-missed", &["took_part", "present"]),
    // The quorum is reached only if invalid ballots took part.
    ("quorum-depends-on-invalid", &["with_invalid", "without_invalid", "entitled"]),
    ("sitting-depends-on-invalid", &["with_invalid", "without_invalid", "present"]),
    // First round, compares: the contender with the most votes against the bar.
    ("majority-reached", &["option", "votes"]),
    ("majority-missed", &["option", "votes"]),
    // Who goes to the second round, the one with more votes first.
    ("runoff-pair", &["first", "first_votes", "second", "second_votes"]),
    // `options` have equal `votes`; `choose` of them would go to the second round.
    ("runoff-pair-tied", &["options", "votes", "choose"]),
    // Only one contender, so there is no pair; or the rule has no second round.
    ("no-pair", &[]),
    ("no-second-round", &[]),
    // Second round.
    ("second-round-waits", &[]),
    ("dropped-out", &["option"]),
    ("second-round-pair", &["first", "second"]),
    ("pair-incomplete", &["options"]),
    ("second-round-elected", &["option", "votes", "other", "other_votes"]),
    ("second-round-tied", &["options", "votes"]),
    ("repeat-election", &[]),
    // The Senate: the election was not valid.
    ("repeated-within-two-months", &[]),
    // Nobody takes the place of one who dropped out: who is left is elected.
    ("elected-without-vote", &["option"]),
    // Whether one of `options` takes that place stands in a text that is not at hand.
    ("replacement-not-at-hand", &["options"]),
    // No text at hand says what follows.
    ("law-silent", &[]),
    // No rule is stated: one step for each who has the most votes, then that nobody is elected by them.
    ("most-votes", &["option", "votes"]),
    ("no-rule", &[]),
    // The stations are those of a part of the election.
    ("part-of-an-election", &[]),
    // Plurality: one step for each elected; `place` counts from 1.
    ("most-votes-elected", &["option", "votes", "place"]),
    ("equal-votes-for-seats", &["options", "votes", "choose"]),
    // Ranked ballots; `ballots` are the valid ones, and the figures of each round stand beside the steps.
    ("ranked-majority", &["ballots"]),
    ("ranked-quota", &["ballots", "seats", "quota"]),
    // `options` have equal votes in a `round`: earlier rounds leave only `left` of them, or a lot has to decide.
    ("ranked-earlier-rounds", &["round", "options", "left"]),
    ("ranked-tie", &["round", "options"]),
    ("ranked-elected", &["option", "round"]),
    // Party lists, compares: one step for each list and phase.
    ("list-admitted", &["list", "votes"]),
    ("list-below-bar", &["list", "votes"]),
    // The same for a list with a threshold of its own.
    ("own-bar-met", &["list", "votes"]),
    ("own-bar-missed", &["list", "votes"]),
    // A national threshold: `base` and `votes` are those of all constituencies. The last two compare.
    ("nation-base", &["base"]),
    ("nation-bar-met", &["list", "votes"]),
    ("nation-bar-missed", &["list", "votes"]),
    // No threshold applies to the list (no comparison).
    ("list-admitted-without-bar", &["list", "votes"]),
    ("no-list-admitted", &[]),
    // Only one list cleared the bar and takes all seats.
    ("one-list-takes-all", &["list", "seats"]),
    // Only one list cleared the bar, and the next by votes is admitted beside it.
    ("next-list-admitted", &["list", "votes"]),
    ("next-list-tied", &["options", "votes"]),
    ("no-next-list", &[]),
    // `quota` = `votes` / `seats`, `votes` being those of the lists over the bar.
    ("quota", &["votes", "seats", "quota"]),
    // `seats` is the integer part of votes / quota, `remainder` the fraction left.
    ("integer-seats", &["list", "votes", "seats", "remainder"]),
    ("remainder-seat", &["list", "remainder"]),
    // Equal remainders: `chosen` of `options` were registered earlier.
    ("remainders-equal-registration", &["options", "chosen", "remainder"]),
    // Equal remainders, and the order of registration does not tell: `choose` of `options`.
    ("remainders-equal", &["options", "choose", "remainder"]),
    // The next list's votes / quota x `factor`; `product` is that number, `seats` its integer part or the least number.
    ("reduced-seats", &["list", "votes", "factor", "product", "seats"]),
    ("reduced-seats-least", &["list", "votes", "factor", "product", "seats"]),
    // The only list over the bar takes what the next list leaves.
    ("rest-of-seats", &["list", "seats"]),
    // Highest averages: `last` is the average of the list's last seat (0/1 without a seat), `next` the one that would bring
    // another; `seats` before any tie.
    ("average-seats", &["list", "votes", "seats", "last", "next"]),
    ("averages-equal", &["options", "choose", "average"]),
    ("list-too-short", &["list", "seats", "candidates", "vacant"]),
    ("seats-distributed", &["seats", "vacant"]),
    // Questions, compares.
    ("question-adopted", &["yes", "base"]),
    ("question-not-adopted", &["yes", "base"]),
    // Regions, compares: `region` is a text, `regions` of `of` had a majority.
    ("region-majority", &["region", "yes", "base"]),
    ("region-no-majority", &["region", "yes", "base"]),
    ("regions-reached", &["regions", "of"]),
    ("regions-missed", &["regions", "of"]),
    // As announced, compares; `source` is a text.
    ("regions-announced", &["regions", "of", "source"]),
    ("regions-announced-missed", &["regions", "of", "source"]),
    // A missed majority of regions stops an amendment of the Constitution and nothing else; the inputs do not say which it is.
    ("regions-decide-amendment", &[]),
    // Maslikhats before 2004: the most votes, or more than half of them and else a second round.
    ("rule-not-at-hand", &[]),
    // A recorded decision is replayed: `chosen` are options, `reading` is a word of `WORDS`.
    ("decided-by-lot", &["chosen", "date"]),
    ("decided-by-ruling", &["chosen", "date"]),
    ("reading-chosen", &["reading", "date"]),
];

/// Every flag's key with the names of its values; documents look them up as `step-<key>` too.
pub const FLAGS: &[(&str, &[&str])] = &[
    // Two contenders, nobody elected: the Constitution calls a second round, the Law on Elections a repeat election.
    ("two-candidates-conflict", &[]),
    ("one-candidate", &["option"]),
    // The same where the law has such an election put off.
    ("one-candidate-against-law-on-elections", &["option"]),
    // Nobody took the other place: that more than half elects then is inferred.
    ("alone-in-second-round", &[]),
    // A second round without its first: nothing shows that these two were the ones to meet.
    ("first-round-not-given", &[]),
    // The quorum of electors is read to hold for the second round too.
    ("second-quorum-reading", &[]),
    // Maslikhats: seats by lists are taken for those of a region; constituencies are filled as when they were won; no lists beside them.
    ("region-supposed", &[]),
    ("filled-as-before", &[]),
    ("lists-not-in-election", &[]),
    // The majority in the regions is as announced, and not from the count.
    ("regions-not-counted", &["source"]),
    // Votes for a candidate who dropped out.
    ("withdrawn-on-ballot", &["option", "votes"]),
    // In a ranked count: such a candidate is passed over; the names written in had as many first preferences as a leader.
    ("withdrawn-passed-over", &["option"]),
    ("write-ins-led", &["votes"]),
    // Candidates who are not named have as many votes together as one who is elected or goes on.
    ("others-lead", &["option", "votes"]),
    // With the votes of both lists in the quota the next one would have `otherwise` seats.
    ("reduced-quota-reading", &["list", "seats", "otherwise"]),
    // More votes against all than for the contender who leads.
    ("against-all-leads", &["votes", "option", "option_votes"]),
    // The accounts do not add up, and with `other_base` instead of `base` the outcome would be another. `outcome` and
    // `other_outcome` are words of `WORDS`; `options` and `other_options` are those elected, paired, asked about or with seats.
    ("base-depends", &["base", "other_base", "outcome", "other_outcome", "options", "other_options"]),
    // The number of electors present is not reported.
    ("sitting-not-checked", &[]),
    // The election is valid by the one law's quorum and not by the other's.
    ("quorums-conflict", &["took_part", "present", "entitled"]),
    // The number of those entitled stands twice, and differs; `entitled` is used.
    ("entitled-differs", &["entitled", "on_list"]),
    // Against all is on the ballot, where the edition has none.
    ("against-all-unforeseen", &[]),
    // The next list's `product` is not a whole number; its integer part is taken, and the law's text on rounding is not at hand.
    ("reduced-seats-rounded", &["list", "product", "seats"]),
    // Fewer contenders than seats.
    ("seats-left-empty", &["seats", "elected"]),
];

/// The words a step's [`Value::Word`](crate::outcome::Value::Word) may hold; documents look them up as `word-<word>`.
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
    "reading-constitutional-amendment",
    "reading-other-question",
    "reading-most-votes",
    "reading-more-than-half",
    "reading-next-by-votes",
    "reading-nobody-replaces",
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
    fn every_key_and_word_is_listed_once() {
        let mut keys: Vec<&str> = STEPS.iter().chain(FLAGS).map(|(key, _)| *key).chain(WORDS.iter().copied()).collect();
        let length = keys.len();
        keys.sort_unstable();
        keys.dedup();
        assert_eq!(keys.len(), length);
    }
}
