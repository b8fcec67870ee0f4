# What each step of a decision says. Keys and values are those of saylau_tally::law::messages.

step-base-valid = Shares are taken of the valid ballots: { $base }.
step-base-ballots = Shares are taken of all ballots found in the boxes, the invalid ones included: { $base }.
step-base-ballots-summed = Shares are taken of all ballots. The number in the boxes is not reported, so it is added up: { $votes } votes + { $not_counted-any ->
        [yes] { $invalid } invalid + { $not_counted } not counted
       *[no] { $invalid } invalid
    } = { $base }.
step-nobody-took-part = Nobody took part: there is nothing to take a share of.
step-figure-missing = Something the law needs is not stated: { $figure }.

step-quorum-reached = { $took_part } of the { $entitled } entitled took part: the vote is valid.
step-quorum-missed = { $took_part } of the { $entitled } entitled took part: the vote is not valid.
step-attendance-reached = { $present } of the { $entitled } electors are present: the sitting has a quorum.
step-attendance-missed = { $present } of the { $entitled } electors are present: the sitting has no quorum.
step-sitting-quorum-reached = { $took_part } of the { $present } electors present took part: the election is valid.
step-sitting-quorum-missed = { $took_part } of the { $present } electors present took part: the election is not valid.
step-quorum-depends-on-invalid = Whether the quorum is reached depends on the reading of the law: { $with_invalid } took part with the invalid ballots, { $without_invalid } without them, of { $entitled } entitled.
step-sitting-depends-on-invalid = Whether the quorum of the sitting is reached depends on the reading of the law: { $with_invalid } took part with the invalid ballots, { $without_invalid } without them, of { $present } present.

step-majority-reached = { $option } has { $votes } votes and clears the threshold.
step-majority-missed = { $option } has the most votes, { $votes }, and does not clear the threshold.
step-runoff-pair = The two with the most votes go to the runoff: { $first } with { $first_votes } and { $second } with { $second_votes }.
step-runoff-pair-tied = Equal votes, { $votes } each: { $options }. Places in the runoff for them: { $choose }. The law does not say who takes them.
step-no-pair = There is only one candidate, so there can be no runoff.
step-no-second-round = The rule has no runoff.

step-second-round-waits = The first round does not yet say who goes to the runoff.
step-dropped-out = { $option } dropped out before the runoff.
step-second-round-pair = In the runoff: { $first } and { $second }.
step-pair-incomplete = Fewer than two candidates are left for the runoff: { $options }.
step-second-round-elected = { $option } has { $votes } votes, more than { $other } with { $other_votes }.
step-second-round-tied = Equal votes in the runoff, { $votes } each: { $options }.
step-repeat-election = Repeat elections are held, with new nominations.
step-repeated-within-two-months = The election was not held validly; it is repeated within two months.
step-elected-without-vote = Only { $option } is left, and is elected without a vote.
step-replacement-not-at-hand = Whether another candidate takes the place in the runoff depends on a wording of the law that is not available. Next by votes: { $options }.
step-law-silent = No available text of the law says what follows from this.

step-most-votes = { $option } has the most votes: { $votes }.
step-no-rule = The election’s file states no rule, so nobody is elected by these votes.
step-part-of-an-election = The stations are those of a part of the election. Its figures are established here; what follows from all stations together is for the level above to say.
step-most-votes-elected = Seat { $place }: { $option } with { $votes } votes.
step-equal-votes-for-seats = Equal votes, { $votes } each: { $options }. Seats left for them: { $choose }.

step-list-admitted = { $list }: { $votes } votes, clears the threshold.
step-list-below-bar = { $list }: { $votes } votes, below the threshold.
step-list-admitted-without-bar = { $list }: { $votes } votes; the rule has no threshold.
step-no-list-admitted = No list cleared the threshold.
step-one-list-takes-all = { $list } alone cleared the threshold and takes all seats: { $seats }.
step-next-list-admitted = Only one list cleared the threshold, so the next by votes is admitted beside it: { $list } with { $votes } votes.
step-next-list-tied = Only one list cleared the threshold, and those next to it have equal votes, { $votes } each: { $options }.
step-no-next-list = Only one list cleared the threshold, and there is no other list to admit beside it.

step-quota = Electoral quota: { $votes } votes of the admitted lists, seats to distribute { $seats }; { $quota }.
step-integer-seats = { $list }: { $votes } votes are { $seats } full quotas; remainder { $remainder }.
step-remainder-seat = { $list } takes one more seat for its remainder, { $remainder }.
step-remainders-equal-registration = Equal remainders, { $remainder }: { $options }. The seat goes to the list registered earlier: { $chosen }.
step-remainders-equal = Equal remainders, { $remainder }: { $options }. Seats left for them: { $choose }. The order of registration does not decide it.
step-reduced-seats = { $list }: { $votes } votes over the quota, times { $factor }: { $product }. Seats: { $seats }.
step-reduced-seats-least = { $list }: { $votes } votes over the quota, times { $factor }: { $product }. It gets the least number of seats: { $seats }.
step-rest-of-seats = { $list } takes the rest of the seats: { $seats }.
step-average-seats = { $list }: { $votes } votes, seats { $seats }. The average of its last seat: { $last }; one more would stand at { $next }.
step-averages-equal = Equal averages, { $average }: { $options }. Seats left for them: { $choose }.
step-list-too-short = { $list } won { $seats } seats and has { $candidates } candidates on its list; left vacant: { $vacant }.
step-seats-distributed = Seats distributed: { $seats }; vacant: { $vacant }.

step-question-adopted = { $yes } of { $base } voted for: the decision is adopted.
step-question-not-adopted = { $yes } of { $base } voted for: the decision is not adopted.
step-region-majority = { $region }: { $yes } of { $base } voted for, a majority.
step-region-no-majority = { $region }: { $yes } of { $base } voted for, no majority.
step-regions-reached = A majority in { $regions } of { $of } regions: enough.
step-regions-missed = A majority in { $regions } of { $of } regions: not enough.
step-regions-announced = Announced: a majority in { $regions } of { $of } regions, enough. Source: { $source }.
step-regions-announced-missed = Announced: a majority in { $regions } of { $of } regions, not enough. Source: { $source }.
step-regions-decide-amendment = The missing majority of regions stops an amendment of the Constitution and no other decision; the files do not say which this is.
step-rule-not-at-hand = The wording of the law on this day is not available: either the most votes won, or it took more than half, with a runoff otherwise. The figures do not show that anybody has more than half of all ballots, invalid ones included, so the outcome depends on it.

step-ranked-majority = Valid ballots: { $ballots }. More than half of a round’s active votes elect.
step-ranked-quota = The quota is { $quota }: the valid ballots ({ $ballots }) divided by one more than the seats ({ $seats }), rounded down, plus one.
step-ranked-earlier-rounds = Equal votes in round { $round }: { $options }. Earlier rounds narrow this to { $left }.
step-ranked-tie = A tie in round { $round }: { $options }.
step-ranked-elected = { $option } is elected in round { $round }.
step-decided-by-lot = Lot drawn on { $date }: { $chosen }.
step-decided-by-ruling = Ruling of { $date }: { $chosen }.
step-reading-chosen = Ruling of { $date } on the reading of the law: { $reading }.

step-two-candidates-conflict = Two candidates and nobody elected: the Constitution calls for a runoff, the Law on Elections for repeat elections. The Constitution has been followed.
step-one-candidate = Only one candidate was on the ballot paper: { $option }.
step-one-candidate-against-law-on-elections = Only one candidate was on the ballot paper: { $option }. The law does not foresee such an election: it is put off by up to two months, with new nominations.
step-alone-in-second-round = One candidate was left in the runoff. That more than half of those who took part must then vote for them is inferred: the law said so of the Senate until April 2004.
step-first-round-not-given = The first round was not given, so it is not checked who was entitled to stand in the runoff.
step-second-quorum-reading = The quorum of electors is taken to apply to the runoff too: the provision does not distinguish the rounds.
step-region-supposed = Party lists fill seats of the maslikhats of regions, cities of republican significance and the capital only, so this is taken for one of them; `level` in the contest says it.
step-filled-as-before = Filled as the seat was won, in a constituency; all seats of regular elections go to party lists in this wording.
step-lists-not-in-election = Half of the seats of such a maslikhat are filled by party lists, and the election has none.
step-regions-not-counted = The majority in the regions is as announced, and does not follow from the count. Source: { $source }.
step-withdrawn-on-ballot = { $option } dropped out and was still on the ballot paper, with { $votes } votes: they count as votes of those who took part, and elect nobody.
step-withdrawn-passed-over = { $option } withdrew, and is passed over on every ballot.
step-write-ins-led = Write-ins were among the leaders on first preferences, with { $votes }. They are counted together and cannot win: check whether one of them could have.
step-reduced-quota-reading = { $list }: seats { $seats }, by the quota of the list over the threshold alone. With the votes of both lists in the quota they would be { $otherwise }; the law does not say which.
step-against-all-leads = More votes were cast against all, { $votes }, than for the leading candidate, { $option }, with { $option_votes }.
step-base-depends = The accounts of the ballots do not add up, and the outcome depends on it. Of { $base } ballots: { $outcome } ({ $options }). Of { $other_base }: { $other_outcome } ({ $other_options }). The stated figure has been used.
step-sitting-not-checked = The number of electors present is not reported, so the quorum of the sitting has not been checked.
step-quorums-conflict = The two laws ask for different quorums, and the outcome depends on it: { $took_part } took part, of { $present } present and { $entitled } entitled.
step-entitled-differs = Two different numbers of those entitled are given: { $entitled } and { $on_list }. The first has been used.
step-against-all-unforeseen = The ballot paper has an “against all” line, which this edition of the law does not provide for.
step-reduced-seats-rounded = { $list }: { $product } is not a whole number, and the law does not say how to round it; its integer part has been taken, { $seats }.
step-seats-left-empty = Fewer candidates than seats: { $elected } elected for { $seats } seats.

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
