# What each step of a decision says. Keys and values are those of saylau_tally::law::messages.

step-base-valid = Percentages are of { $base } valid { $base-plural ->
        [one] ballot
       *[other] ballots
    }.
step-base-votes = Percentages are of all { $base } votes, because each voter has several.
step-base-ballots = Percentages are of the { $base } { $base-plural ->
        [one] ballot
       *[other] ballots
    } found in the boxes, invalid ones included.
step-base-ballots-summed = Percentages are of all ballots. The number in the boxes is not reported, so it is added up: { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } + { $not_counted-any ->
        [yes] { $invalid } invalid + { $not_counted } not counted
       *[no] { $invalid } invalid
    } = { $base }.
step-no-prevails = The seats won by “{ $options }” stay empty.
step-nobody-took-part = Nobody took part, so there are no percentages.
step-figure-missing = Something the law needs is not stated: { $figure }.

step-quorum-reached = { $took_part } of the { $entitled } entitled took part: the vote is valid.
step-quorum-missed = { $took_part } of the { $entitled } entitled took part: the vote is not valid.
step-attendance-reached = { $present } of the { $entitled } { $entitled-plural ->
        [one] elector
       *[other] electors
    } { $present-plural ->
        [one] is
       *[other] are
    } present: the sitting has a quorum.
step-attendance-missed = { $present } of the { $entitled } { $entitled-plural ->
        [one] elector
       *[other] electors
    } { $present-plural ->
        [one] is
       *[other] are
    } present: the sitting has no quorum.
step-sitting-quorum-reached = { $took_part } of the { $present } { $present-plural ->
        [one] elector
       *[other] electors
    } present took part: the election is valid.
step-sitting-quorum-missed = { $took_part } of the { $present } { $present-plural ->
        [one] elector
       *[other] electors
    } present took part: the election is not valid.
step-quorum-depends-on-invalid = Whether the quorum is reached depends on the reading of the law: { $with_invalid } took part with the invalid ballots, { $without_invalid } without them, of { $entitled } entitled.
step-sitting-depends-on-invalid = Whether the quorum of the sitting is reached depends on the reading of the law: { $with_invalid } took part with the invalid ballots, { $without_invalid } without them, of { $present } present.

step-majority-reached = { $option } wins the required majority, with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-majority-missed = { $option } leads with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }, short of the required majority.
step-runoff-pair = The two with the most votes go to the runoff: { $first } with { $first_votes } and { $second } with { $second_votes }.
step-runoff-of-tied = The tied candidates go to a runoff, which is held within a month: { $options }.
step-runoff-pair-tied = { $options } are tied, with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } each, for { $choose } { $choose-plural ->
        [one] place
       *[other] places
    } in the runoff. The law does not say who goes through.
step-no-pair = There is only one candidate, so there can be no runoff.
step-no-second-round = The rule has no runoff.

step-second-round-waits = The first round does not yet say who goes to the runoff.
step-dropped-out = { $option } dropped out before the runoff.
step-second-round-pair = In the runoff: { $first } and { $second }.
step-second-round-candidates = In the runoff: { $options }.
step-pair-incomplete = Fewer than two candidates are left for the runoff: { $options }.
step-second-round-elected = { $option } has { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }, more than { $other } with { $other_votes }.
step-runoff-share-reached = { $option } has the share that a runoff requires, with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-runoff-share-missed = { $option } leads with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }, short of the share that a runoff requires.
step-second-round-tied = { $options } are tied in the runoff, with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } each.
step-repeat-election = Repeat elections are held, with new nominations.
step-repeated-within-two-months = The election was not held validly; it is repeated within two months.
step-elected-without-vote = Only { $option } is left, and is elected without a vote.
step-replacement-not-at-hand = Whether another candidate takes the place in the runoff depends on a wording of the law that is not available. Next by votes: { $options }.
step-law-silent = The law does not say what follows from this.

step-most-votes = { $option } leads with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-no-rule = No rule was given, so nobody is elected by these votes.
step-part-of-an-election = The stations are those of a part of the election. Its figures are established here; what follows from all stations together is for the level above to say.
step-most-votes-elected = { $option } takes seat { $place } with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-equal-votes-for-seats = { $options } are tied, with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } each, for { $choose } { $choose-plural ->
        [one] seat
       *[other] seats
    }.

step-list-admitted = { $list } clears the threshold with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-list-below-bar = { $list } is below the threshold with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-own-bar-met = { $list } clears its own threshold with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-own-bar-missed = { $list } is below its own threshold with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-nation-base = Thresholds are measured in all constituencies together, as shares of { $base }.
step-nation-bar-met = { $list } clears its threshold with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } in the nation.
step-nation-bar-missed = { $list } is below its threshold with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } in the nation.
step-others-counted = { $option }: { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }, counted as valid and electing nobody.
step-others-lead = { $option } has { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }, as many as a leading candidate or more. If they are for one person, count them under that name.
step-list-admitted-without-bar = { $list } has { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }; no threshold applies to it.
step-no-list-admitted = No list cleared the threshold.
step-one-list-takes-all = { $list } alone cleared the threshold and takes { $seats-plural ->
        [one] the only seat
       *[other] all { $seats } seats
    }.
step-next-list-admitted = Only one list cleared the threshold, so the next by votes is admitted beside it: { $list } with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }.
step-next-list-in-quota = The votes of { $list } count towards the quota too.
step-next-list-tied = Only one list cleared the threshold, and { $options } are tied behind it, with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } each.
step-no-next-list = Only one list cleared the threshold, and there is no other list to admit beside it.

step-quota = The electoral quota is { $quota }: the { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } of the admitted lists divided by { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    }.
step-integer-seats = { $list }: { $votes } { $votes-plural ->
        [one] vote makes
       *[other] votes make
    } { $seats } full { $seats-plural ->
        [one] quota
       *[other] quotas
    }; remainder { $remainder }.
step-remainder-seat = { $list } takes one more seat for its remainder, { $remainder }.
step-remainders-equal-registration = { $options } have equal remainders, { $remainder }. { $chosen } { $chosen-plural ->
        [one] was
       *[other] were
    } registered earlier and { $chosen-plural ->
        [one] takes the seat
       *[other] take a seat each
    }.
step-remainders-equal = { $options } have equal remainders, { $remainder }, and { $choose } { $choose-plural ->
        [one] seat is
       *[other] seats are
    } left for them. The order of registration does not decide it.
step-reduced-seats = { $list } gets { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    }: { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } over the quota, times { $factor }, is { $product }.
step-reduced-seats-least = { $list } gets the minimum of { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    }: { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } over the quota, times { $factor }, is { $product }.
step-rest-of-seats = { $list } takes the remaining { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    }.
step-average-seats = { $list } wins { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    } with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }. The average of its last seat is { $last }; one more would stand at { $next }.
step-averages-equal = { $options } have equal averages, { $average }, and { $choose } { $choose-plural ->
        [one] seat is
       *[other] seats are
    } left for them.
step-list-too-short = { $list } won { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    } and has { $candidates } { $candidates-plural ->
        [one] candidate
       *[other] candidates
    } on its list, so { $vacant } { $vacant-plural ->
        [one] seat stays
       *[other] seats stay
    } vacant.
step-seats-distributed = { $seats } { $seats-plural ->
        [one] seat is
       *[other] seats are
    } distributed; { $vacant-any ->
        [yes] { $vacant } { $vacant-plural ->
            [one] stays
           *[other] stay
        } vacant
       *[no] none is vacant
    }.

step-question-adopted = { $yes } of { $base } voted for: the decision is adopted.
step-question-not-adopted = { $yes } of { $base } voted for: the decision is not adopted.
step-region-majority = { $region }: { $yes } of { $base } voted for, a majority.
step-region-no-majority = { $region }: { $yes } of { $base } voted for, no majority.
step-regions-reached = A majority in { $regions } of { $of } { $of-plural ->
        [one] region
       *[other] regions
    }: enough.
step-regions-missed = A majority in { $regions } of { $of } { $of-plural ->
        [one] region
       *[other] regions
    }: not enough.
step-regions-announced = Announced: a majority in { $regions } of { $of } { $of-plural ->
        [one] region
       *[other] regions
    }, enough. Source: { $source }.
step-regions-announced-missed = Announced: a majority in { $regions } of { $of } { $of-plural ->
        [one] region
       *[other] regions
    }, not enough. Source: { $source }.
step-regions-decide-amendment = The missing majority of regions stops an amendment of the Constitution and no other decision; the files do not say which this is.
step-rule-not-at-hand = The wording of the law on this day is not available: either the most votes won, or it took more than half, with a runoff otherwise. The figures do not show that anybody has more than half of all ballots, invalid ones included, so the outcome depends on it.

step-ranked-majority = There { $ballots-plural ->
        [one] is
       *[other] are
    } { $ballots } valid { $ballots-plural ->
        [one] ballot
       *[other] ballots
    }. More than half of a round’s active votes elect.
step-ranked-quota = The quota is { $quota }: the valid ballots ({ $ballots }) divided by one more than the seats ({ $seats }), rounded down, plus one.
step-ranked-earlier-rounds = { $options } have equal votes in round { $round }. Earlier rounds narrow this to { $left }.
step-ranked-tie = { $options } are tied in round { $round }.
step-ranked-elected = { $option } is elected in round { $round }.
step-decided-by-lot = { $date-any ->
    [yes] Lot drawn on { $date }: { $chosen }.
   *[no] Lot drawn: { $chosen }.
}
step-decided-by-ruling = { $date-any ->
    [yes] Ruling of { $date }: { $chosen }.
   *[no] Ruling: { $chosen }.
}
step-reading-chosen = { $date-any ->
    [yes] Ruling of { $date } on the reading of the law: { $reading }.
   *[no] Ruling on the reading of the law: { $reading }.
}

step-two-candidates-conflict = Two candidates and nobody elected: the Constitution calls for a runoff, the Law on Elections for repeat elections. The Constitution has been followed.
step-two-candidates-open = Neither of two candidates is elected. The law orders a runoff only if there were more, and does not order a repeat election.
step-one-candidate = { $option } was the only candidate on the ballot paper.
step-one-candidate-against-law-on-elections = { $option } was the only candidate on the ballot paper. The law does not foresee such an election: it is put off by up to two months, with new nominations.
step-akim-election-postponed = The election of an akim with fewer than two candidates is postponed by up to 15 days.
step-first-round-not-given = The first round was not given, so it is not checked who was entitled to stand in the runoff.
step-second-quorum-reading = The quorum of electors is applied to the runoff too, because the provision does not distinguish the rounds.
step-region-supposed = Only the maslikhats of regions, cities of republican significance and the capital have party lists, so this is assumed to be one of them. To state it, set `level` in election.toml.
step-filled-as-before = Filled as the seat was won, in a constituency; all seats of regular elections go to party lists in this wording.
step-lists-not-in-election = Half of the seats of such a maslikhat are filled by party lists, and the election has none.
step-regions-not-counted = The majority in the regions is as announced, and does not follow from the count. Source: { $source }.
step-withdrawn-on-ballot = { $option } dropped out but was still on the ballot paper, and got { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }. Such votes count as votes of those who took part, and elect nobody.
step-withdrawn-passed-over = { $option } withdrew, and is passed over on every ballot.
step-write-ins-led = Write-ins were among the leaders on first preferences, with { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    }. They are counted together and cannot win: check whether one of them could have.
step-against-all-leads = More votes were cast against all, { $votes }, than for the leading candidate, { $option }, with { $option_votes }.
step-base-depends = The numbers of ballots do not add up, and the outcome depends on it. With { $base } { $base-plural ->
        [one] ballot
       *[other] ballots
    }: { $outcome } ({ $options }). With { $other_base }: { $other_outcome } ({ $other_options }). The stated figure has been used.
step-sitting-not-checked = The number of electors present is not reported, so the quorum of the sitting has not been checked.
step-quorums-conflict = The two laws ask for different quorums, and the outcome depends on it: { $took_part } took part, of { $present } present and { $entitled } entitled.
step-entitled-differs = The number of those entitled is given both as { $entitled } and as { $on_list }. The first has been used.
step-against-all-unforeseen = The ballot paper has an “against all” line, which this version of the law does not provide for.
step-seats-left-empty = There are fewer candidates than seats, so only { $elected } of { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    } { $elected-plural ->
        [one] is
       *[other] are
    } filled.

word-account-in_boxes = ballots found in the boxes
word-account-invalid = invalid ballots
word-account-on_list = voters on the list
word-account-present = electors present
word-account-valid = valid ballots
word-account-regions = the figures of every region
word-account-preferences = the preferences after the first, which take both ranked ballots and a rule that counts them
word-account-written_in = the votes of each name written in
word-account-by = whether this is a by-election; all seats of regular elections are filled by party lists in this wording
word-reading-with-invalid = invalid ballots count as taking part
word-reading-without-invalid = invalid ballots do not count as taking part
word-reading-constitutional-amendment = an amendment of the Constitution
word-reading-other-question = another question
word-reading-most-votes = the most votes win
word-reading-more-than-half = more than half of the votes win; otherwise there is a runoff
word-reading-next-by-votes = the next by votes takes the place
word-reading-nobody-replaces = nobody takes the place
word-reading-runoff = a runoff follows
word-reading-repeat-election = a repeat election follows
word-outcome-elected = elected
word-outcome-runoff = runoff
word-outcome-repeat-election = repeat elections
word-outcome-leads = most votes
word-outcome-figures = figures only
word-outcome-not-elected = nobody elected
word-outcome-seats = seats distributed
word-outcome-not-distributed = seats not distributed
word-outcome-not-valid = not valid
word-outcome-adopted = adopted
word-outcome-not-adopted = not adopted
word-outcome-unresolved = not decided
