# Ranked ballots: their rules, their questions and their rounds.

rule-instant-runoff = instant runoff
rule-stv-scotland = single transferable vote for { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
}, by the Scottish method
rule-stv-portland = single transferable vote for { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
}, by the Portland method
rule-ranked-batch = those who cannot catch up are eliminated together
rule-ranked-until-two = the count goes on until two are left
rule-ranked-lot = a lot decides ties
rule-ranked-earlier-rounds = earlier rounds decide ties, otherwise a lot
rule-ranked-overvote-ends = an overvote ends a ballot
rule-ranked-overvote-ignored = an overvote is passed over
rule-ranked-skipped = { $ranks-any ->
    [no] an empty rank ends a ballot
   *[yes] { $ranks } empty { $ranks-plural ->
        [one] rank is
       *[other] ranks in a row are
    } passed over
}
rule-ranked-skipped-any = empty ranks are passed over
rule-ranked-repeated-ends = a repeated name ends a ballot

question-elimination = who is eliminated ({ $choose } of { $among })
question-surplus = whose surplus is transferred first ({ $choose } of { $among })
refusal-figure-preferences = To count all preferences, use the rule instant-runoff or stv with files of ranked ballots. If first preferences decide under another rule, write ranks = "first" in the contest.

ranked-first = first preferences
ranked-first-preferences = First preferences
ranked-first-only = These are first preferences; the rounds decide who is elected.
ranked-rounds = Rounds
ranked-round = Round { $round }
ranked-in-round = { $option } is elected in round { $round }.
ranked-led = { $options } { $options-plural ->
    [one] has
   *[other] have
} the most first preferences ({ $votes }).
ranked-elected = { $list } { $list-plural ->
    [one] is
   *[other] are
} elected.
ranked-elected-without-quota = { $list } { $list-plural ->
    [one] is
   *[other] are
} elected without reaching the quota.
ranked-eliminated = { $list } { $list-plural ->
    [one] is
   *[other] are
} eliminated.
ranked-surplus = The surplus of { $option } is { $votes }.
ranked-transfers = Transferred: { $list }.
ranked-nobody = inactive
ranked-mark-refusal = keeps a seat empty from round { $round }
ranked-mark-elected = elected in round { $round } with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}
ranked-mark-eliminated = eliminated in round { $round } with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}
ranked-mark-last = { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} in the last round
ranked-legend = Figures and solid bars are first preferences; the lighter part is what transfers added. The line is the quota of the last round ({ $quota }).
ranked-no-margin = No margin is given: the gap in the last round does not say how many ballots would change the outcome.
ranked-active = Active votes
ranked-quota = Quota
ranked-inactive-exhausted = Inactive: no further preference
ranked-inactive-overvote = Inactive: overvote
ranked-inactive-repeated = Inactive: repeated name
ranked-inactive-skipped = Inactive: skipped ranks
ranked-inactive-rounding = Lost to rounding
