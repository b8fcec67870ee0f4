# The wording of a what-if. There, `supposed-KEY` replaces `KEY`, and has the same variables.

supposed-outcome-elected = { $options } would win.
supposed-outcome-elected-by-lot = { $options } would win by lot.
supposed-outcome-runoff = { $options } would go to a runoff.
supposed-outcome-repeat-election = Nobody would win: repeat elections would be held.
supposed-outcome-not-elected = Nobody would win.
supposed-outcome-seats = The seats would go to { $list }.
supposed-outcome-seats-vacant = The seats would go to { $list }; { $vacant } would stay vacant.
supposed-question-winner = who would win ({ $choose } of { $among })
supposed-text-elected = { $option } would win with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}
supposed-section-elected = Who would win
supposed-mark-elected = would win
supposed-word-outcome-elected = would win
supposed-word-outcome-not-elected = nobody would win
supposed-seated-title = Who would take the seats of the lists
supposed-headline-seats = { $option } would win { $all-plural ->
    [one] the only seat
   *[other] { $seats } of the { $all } seats
}.
supposed-headline-no-first = { $option } would win { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} each, of { $all }.
supposed-headline-majority = { $party } would win a majority: { $seats } of the { $all } seats.
supposed-headline-most-seats = { $party } would win the most seats: { $seats } of { $all }.
supposed-headline-filled = { $seats } of the { $all } seats would be filled.
supposed-headline-all-filled = { $all-plural ->
    [one] The seat
   *[other] All { $all } seats
} would be filled.
supposed-headline-deputies-elected = { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} would be filled.
supposed-headline-seats-decided = { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} would be filled.
supposed-headline-deputies = Seats would be filled in { $decided } of { $all } constituencies.
supposed-then-in = would get in with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} to spare.
supposed-then-in-without-seat = would pass the threshold and win no seat.
supposed-stand-others = Other seats would go to: { $list }.
supposed-ranked-in-round = { $option } would win in round { $round }.
supposed-ranked-elected = { $list } would win.
supposed-ranked-elected-without-quota = { $list } would win without reaching the quota.
supposed-ranked-mark-elected = would win in round { $round } with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}
supposed-would-elect = made { $options } win
supposed-would-elect-nobody = left no winner
supposed-certain-elected = { $option } would win, whatever the missing stations hold
supposed-certain-goes-on = { $option } would win or go to the runoff, whatever the missing stations hold
supposed-step-majority-reached = { $option } would win the required majority, with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}.
supposed-step-elected-without-vote = Only { $option } is left, and would win without a vote.
supposed-step-most-votes-elected = { $option } would win seat { $place } with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}.
supposed-step-ranked-elected = { $option } would win in round { $round }.
supposed-step-one-list-takes-all = { $list } alone clears the threshold and would win { $seats-plural ->
    [one] the only seat
   *[other] all { $seats } seats
}.
supposed-step-remainder-seat = { $list } would win one more seat for its remainder, { $remainder }.
supposed-step-reduced-seats = { $list } would win { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
}: { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} over the quota, times { $factor }, is { $product }.
supposed-step-reduced-seats-least = { $list } would win the minimum of { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
}: { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} over the quota, times { $factor }, is { $product }.
supposed-step-rest-of-seats = { $list } would win the remaining { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
}.
supposed-step-average-seats = { $list } would win { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}. The average of its last seat is { $last }; one more would stand at { $next }.
supposed-step-list-too-short = { $list } would win { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} and has { $candidates } { $candidates-plural ->
    [one] candidate
   *[other] candidates
} on its list, so { $vacant } would stay vacant.
supposed-headline-office = { $title }: { $options } would win.
supposed-protocol-heading = What-if calculation
supposed-protocol-decision = What the outcome would be
