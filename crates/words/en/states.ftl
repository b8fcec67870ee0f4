# What a result is called, and what is said of a count that is not complete.

state-counting = { $counted } of { $stations } stations
state-counting-unknown = Stations counted: { $counted }; others are missing
state-other-edition = By the edition “{ $name }”, not the law of the day
state-open = Not decided
state-certified = Certified: signed by { $signed } of { $members }
state-unofficial = Unofficial count
state-counted = Final count, not signed
state-counted-with-commission = Final count; the signatures beside it show who signed

expected-not-stated = The files do not say how many polling stations there are, so they are taken to be complete.
expected-part = Only the stations of this part are counted: { $part }.
expected-all-in = All stations are in: { $stations }.

decided-without = { $counted } of { $stations } stations are counted. By decision of the commission the result is without { $list }.
decided-without-some = { $counted } of { $stations } stations are counted; by decision of the commission the result is without the others.
decided-station = { $station } ({ $voters } voters)
decided-could-turn = The voters of the missing stations could have changed an outcome.
decided-accepted = The commission accepted: { $list }.
decided-replaces = This result replaces an earlier one, whose record begins with { $former }.

leads = { $leader } leads with { $votes } votes, { $ahead } ahead of { $second }.
leads-alone = { $leader } has { $votes } votes.
leads-equal = Equal votes so far, { $votes } each: { $options }.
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
would-elect-nobody = elected nobody
would-runoff = led to a runoff: { $options }
would-repeat = led to repeat elections
would-move-seat = moved a seat from { $from } to { $to }
would-seats = changed the seats: { $list }
would-no-list = left no list over the threshold
would-not-valid = made the vote invalid
would-adopt = been enough to adopt the decision
would-reject = been enough to reject the decision
would-change = changed the outcome
close-line = { $lead }; { $then }.
change-below-bar = { $option } does not clear the threshold
change-over-bar = { $option } clears the threshold
change-place = { $to } overtakes { $from }
change-seat = a seat goes from { $from } to { $to }
change-regions = enough regions vote otherwise
change-quorum = the quorum changes
change-nobody = nobody has a valid vote

section-certain = Certain yet?
certain-whole = Certain, whatever the missing stations hold: { $outcome }
certain-question-open = Open: the missing stations can still turn it.
certain-voters = Voters of the missing stations: { $voters }.
certain-elected = { $option }: elected, whatever the missing stations hold
certain-admitted = { $option }: clears the threshold, whatever the missing stations hold
certain-goes-on = { $option }: elected or in the runoff, whatever the missing stations hold
certain-open = { $option }: open
certain-short = { $option }: open, { $short } votes short of the threshold
certain-out-of-reach = { $option }: out of reach
certain-seats = seats from { $from } to { $to }
certain-seats-exactly = seats: { $from }
certain-one-station = One of these stations alone could still turn the outcome: { $stations }.
certain-stations = No single station can turn the outcome any more; together at least { $stations } would have to.
