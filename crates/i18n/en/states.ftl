# What a result is called, and what is said of a count that is not complete.

state-counting = { $counted } of { $stations } { $stations-plural ->
    [one] station
   *[other] stations
}
state-counting-unknown = { $counted } { $counted-plural ->
    [one] station
   *[other] stations
} counted; others are missing
state-other-edition = Decided by the law of { $name }, not by the law of the day of voting
state-open = Not decided
state-certified = Certified: signed by { $signed } of { $members }
state-provisional = Provisional count
state-final = Final count
state-unofficial = Unofficial count
state-counted = Final count, not signed
state-counted-with-commission = Final count; the signatures beside it show who signed

expected-part = Only the stations of this part are counted: { $part }.
expected-all-in = { $stations-plural ->
    [one] The one station is
   *[other] All { $stations } stations are
} in.

decided-without = { $counted } of { $stations } stations { $counted-plural ->
    [one] is
   *[other] are
} counted. By decision of the commission the result is without { $list }.
decided-without-some = { $counted } of { $stations } stations { $counted-plural ->
    [one] is
   *[other] are
} counted; by decision of the commission the result is without the others.
decided-station = { $station } ({ $voters } { $voters-plural ->
    [one] voter
   *[other] voters
})
decided-could-turn = The voters of the missing stations could have changed an outcome.
decided-accepted = The commission accepted: { $list }.
outstanding-places = { $places } { $places-plural ->
        [one] has
       *[other] have
    } not reported.
outstanding-partly = Stations are missing in { $places }.
outstanding-stations = { $places-plural ->
        [one] Station { $places } has
       *[other] Stations { $places } have
    } not reported.
outstanding-rejected = { $places-plural ->
    [one] The protocol of station { $places } has an error and is
   *[other] The protocols of stations { $places } have errors and are
} not counted.
outstanding-more = { $more } more
completes-repeat = This is a repeat election for seats left open on { $date } (“{ $title }”, SHA-256 { $former }…).
completes-by-election = This is a by-election for seats that have become vacant since { $date } (“{ $title }”, SHA-256 { $former }…).
decided-replaces = This result replaces an earlier one, whose SHA-256 begins with { $former }.
decided-outcome-was = The outcome has changed. It was: { $outcome }.
decided-outcomes-changed = Outcomes that differ from the replaced result: { $changed }.
below-corrected = Lower commissions corrected figures: { $list }.
below-accepted = Lower commissions accepted findings: { $list }.
below-unlisted = { $more } more are listed in the result of that commission.

leads = { $leader } leads with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}, { $ahead } ahead of { $second }.
leads-alone = { $leader } has { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}.
leads-equal = { $options } are level so far, with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} each.
leads-nobody = No votes so far.
leads-not-reported = Not counted yet: no station has reported.
mark-leads = leads
word-outcome-counting = counting

section-close = How close
sentence = { $text }.
close-note = How few votes or ballots would have changed an outcome. A small number does not mean that there was a mistake.
close-ahead = { $first } is { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} ahead of { $second }
close-last-seat = { $first } took the last seat, { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} ahead of { $second }
close-over-bar = { $option } has { $votes-any ->
    [no] exactly as many votes as needed
   *[yes] { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } more than needed
}
close-below-bar = { $option } is { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} short
close-over-quorum = The quorum was reached { $voters-any ->
    [no] exactly
   *[yes] with { $voters } { $voters-plural ->
        [one] voter
       *[other] voters
    } to spare
}
close-below-quorum = The quorum was missed by { $voters } { $voters-plural ->
    [one] voter
   *[other] voters
}
close-would = { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} marked differently would have { $change }
close-after = With at least { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} marked differently, { $change }.
close-votes = { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}
close-ballots = { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
}
would-tie = caused a tie
would-open = left the outcome open
would-elect = elected { $options }
would-answer = made the answer “{ $options }”
would-elect-nobody = elected nobody
would-runoff = led to a runoff between { $options }
would-repeat = led to repeat elections
would-move-seat = moved a seat from { $from } to { $to }
would-seats = given the seats to { $list }
would-no-list = left no list over the threshold
would-not-valid = made the vote invalid
would-adopt = been enough to adopt the decision
would-reject = been enough to reject the decision
would-change = changed the outcome
close-line = { $lead }; { $then }.
change-below-bar = { $option } does not clear the threshold
change-over-bar = { $option } clears the threshold
change-too-few = { $option } has too few votes to win
change-enough = { $option } has enough votes to win
change-place = { $to } overtakes { $from }
change-seat = a seat goes from { $from } to { $to }
change-regions = enough regions vote otherwise
change-quorum = the quorum changes
change-nobody = nobody has a valid vote

section-certain = Certain yet?
certain-whole = Certain, whatever the missing stations hold: { $outcome }
certain-question-open = Open: the missing stations can still turn it.
certain-voters = The missing stations have { $voters } { $voters-plural ->
    [one] voter
   *[other] voters
}.
certain-elected = { $option } is elected, whatever the missing stations hold
certain-refusal = “{ $option }” keeps a seat empty, whatever the missing stations hold
certain-admitted = { $option } clears the threshold, whatever the missing stations hold
certain-goes-on = { $option } is elected or in the runoff, whatever the missing stations hold
certain-open = { $option } is still in the race
certain-short = { $option } is still in the race, { $short } { $short-plural ->
    [one] vote
   *[other] votes
} short of the threshold
certain-out-of-reach = { $option } can no longer win
certain-seats = { $from } to { $to } { $to-plural ->
    [one] seat
   *[other] seats
}
certain-seats-exactly = { $from } { $from-plural ->
    [one] seat
   *[other] seats
}
certain-one-station = One of these stations alone could still turn the outcome: { $stations }.
certain-stations = No single station can turn the outcome any more; together at least { $stations } would have to.
state-counted-by-hand = Final count; signatures go on the printed protocol
state-other-edition-than = Decided by the law of { $name }, not by that of the day of voting ({ $day })
state-what-if = What-if, not the result of the election
