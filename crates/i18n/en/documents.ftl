# Words of the report and of the summary on the terminal.

act-constitution = Constitution
act-constitution-2026 = Constitution of 2026
act-elections = Law on Elections
act-referendum = Law on the Referendum
act-parliament = Law on the Parliament
act-constitutional-council = Law on the Constitutional Council
act-custom = the rule stated

outcome-elected = { $options } { $options-plural ->
    [one] is
   *[other] are
} elected.
outcome-elected-by-lot = { $options } { $options-plural ->
    [one] is
   *[other] are
} elected by lot.
outcome-answer = The answer is “{ $options }”.
outcome-tied = { $options } are tied, with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} each.
outcome-tied-for-seats = { $options } are tied for the last { $choose-plural ->
    [one] seat
   *[other] { $choose } seats
}, with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} each.
outcome-tied-for-runoff = { $options } are tied for a place in the runoff, with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} each.
outcome-runoff = Nobody is elected yet: { $options } go to a runoff.
outcome-led-to-runoff = { $options } went to the runoff.
outcome-repeat-election = Nobody is elected: repeat elections are held.
outcome-leads = { $options } { $options-plural ->
    [one] has
   *[other] are tied with
} the most votes. No rule is stated, so nobody is elected.
outcome-figures = These figures cover only a part of the election and decide nothing by themselves.
outcome-refused = “{ $options }” wins, so nobody is elected.
refusal-wins = “{ $option }” wins a seat, which stays empty.
outcome-not-elected = Nobody is elected.
outcome-seats = The seats go to { $list }.
outcome-seats-vacant = The seats go to { $list }; { $vacant } { $vacant-plural ->
    [one] stays
   *[other] stay
} vacant.
outcome-not-distributed = No list cleared the threshold: the seats are not distributed.
outcome-not-valid = The vote is not valid.
outcome-not-valid-for = No quorum: { $reason }.
outcome-adopted = The decision is adopted.
outcome-not-adopted = The decision is not adopted.
outcome-not-adopted-for = The decision is not adopted: { $reason }.
reason-regions = a majority in { $part } of { $whole } regions, { $least } needed
reason-votes = { $part } of { $whole } voted for, { $least } needed
reason-took-part = { $part } of { $whole } { $whole-plural ->
    [one] voter
   *[other] voters
} took part, { $least } needed
reason-electors = { $part } of { $whole } electors voted, { $least } needed
reason-of-present = { $part } of the { $whole } present voted, { $least } needed
reason-present = { $part } of { $whole } electors were present, { $least } needed
outcome-unresolved = Not decided: { $question }.

question-runoff-pair = who goes to the runoff ({ $choose } of { $among })
question-winner = who is elected ({ $choose } of { $among })
question-seat = which list takes the seat ({ $choose } of { $among })
question-admission = which list is admitted ({ $choose } of { $among })
question-reading = two readings of the law lead to different outcomes ({ $among })
question-missing-figure = the law needs { $among }, which nobody has stated

registration-missing = { $options } have equal remainders ({ $remainder }), and { $choose } { $choose-plural ->
    [one] seat is
   *[other] seats are
} left for them. The list registered earlier takes a seat, but the order of registration is not stated for { $missing }.

bar-more-than = more than { $bar }
bar-not-less-than = not less than { $bar }
comparison-met = { $bar }: reached
comparison-missed = { $bar }: not reached

severity-blocking = blocking
severity-error = error
severity-warning = warning
severity-note = note

text-edition = As in force from { $date }
text-seats = { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
}
text-findings = Found { $found }.
text-notes = Note: { $notes }.
text-more-doubts = --steps shows { $more } more.
text-rows-not-counted = { $rows } { $rows-plural ->
    [one] row is
   *[other] rows are
} not counted.
text-assumed = Assumed
text-abstained = Abstained
text-spoilt-or-abstained = Abstained or spoilt
text-turnout = Turnout
text-spoilt = Spoilt
text-ballots = Ballots
text-votes = Votes
text-voters = Voters
text-electors = Electors
text-others = { $options } more
text-first-round-needed = A first-round win needed { $least } { $least-plural ->
    [one] vote
   *[other] votes
} ({ $bar }).
text-runoff-base = Runoff percentages are of { $base } valid { $base-plural ->
    [one] vote
   *[other] votes
}.
text-elected = { $option } is elected with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}
text-runoff = Runoff: { $options }
text-no-quorum = No quorum
text-needed = { $said } ({ $least } needed)
rule-count = votes are only counted
rule-plurality = { $seats-plural ->
    [one] the most votes win the seat
   *[other] the most votes win the { $seats } seats
}
rule-majority = { $bar } of { $base } wins
rule-majority-runoff = { $bar } of { $base } wins; otherwise there is a runoff
rule-party-list = party lists share { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} by { $method }
rule-party-list-bar = party lists with { $bar } of { $base } share { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} by { $method }
rule-question = { $bar } of { $base } adopts
rule-question-quorum = { $bar } of { $base } adopts, if { $quorum } of those entitled take part
rule-in-constituencies = Each constituency allocates its own seats
rule-threshold-in-nation = Thresholds are measured in the nation
rule-list-threshold = { $list } needs { $bar }
rule-list-exempt = { $list } has no threshold
rule-base-valid = the valid ballots
rule-base-ballots = all ballots
rule-by-largest-remainders = largest remainders
rule-by-d-hondt = D’Hondt
rule-by-sainte-lague = Sainte-Laguë
text-rules = Each vote is decided by the rule stated for it.

text-other-edition = On the day of voting, the law of { $name } was in force.

refusal = Not certified.
refusal-again = Correct the files and run this again.
refusal-correct = Correct the files. While figures are missing, the count is not complete.
refusal-missing = { $stations } { $stations-plural ->
    [one] station has
   *[other] stations have
} no figures. The count needs { $stations-plural ->
    [one] its protocol
   *[other] their protocols
}, whatever was accepted.
refusal-accept = Correct the files, or write in election.toml that the commission accepts this:
refusal-accept-all = without this line, for all stations
refusal-most = { $code } is found in most stations, so the columns may be misread. saylau inspect shows which of them add up.
refusal-findings-first = Correct the errors above first: with other figures the question may change or go away.
refusal-decide = Record the answer in election.toml:
refusal-chosen = { $choose } of them
refusal-registered = No lot decides this: the law asks for the order of registration. State registered = 1, 2, … for the lists in election.toml.
refusal-figure = No decision can stand in for a missing figure: complete the files.
refusal-figure-regions = Give the figures of the regions. If only their number was announced, add it to [[contest]] in election.toml, with who announced it:
refusal-figure-by = Say in [[contest]] of election.toml how its seats are filled:
refusal-more = and { $findings } more of { $code }
refusal-all = All of them are in findings.csv, which --provisional writes, and in the lines of --message-format json.
refusal-provisional = To see the count anyway, add --provisional.
at-station = station { $station }
warnings-all = All of them are in findings.csv of the result.

export-election = Election
export-country = Kazakhstan
export-weighted = The ballots of “{ $contest }” are weighted. Its votes are sums of weights, and its numbers of ballots and voters are omitted.
export-weighted-tables = The ballots of “{ $contest }” are weighted. In the tables, its votes, ballots and voters are sums of weights, and a weight of 1 counts as { $one }.
export-defused = A text that starts with =, +, -, @, a tab, a carriage return or an apostrophe has one apostrophe put in front: spreadsheets run such cells as formulas.
digest-withheld = SHA-256 withheld: it would let anybody guess individual votes
row-law = Law
row-rule = Rule
row-checks = Checks
act-amended-1998 = Constitution as amended in 1998
act-as-of = { $act } as of { $date }
checks-passed = No problems found.
checks-add-both = To check names and totals too, add --candidates and --expect.
checks-add-candidates = To check the names too, add --candidates.
checks-add-expect = To check the totals too, add --expect.
report-unsigned = not signed yet
read-ballots = { $number } { $number-plural ->
    [one] ballot
   *[other] ballots
}
read-votes = { $number } { $number-plural ->
    [one] vote
   *[other] votes
}
read-contests = { $number } { $number-plural ->
    [one] contest
   *[other] contests
}
read-stations = { $counted } from { $places } polling stations
read-places = { $counted } from { $places } places
read-runoff = { $counted }, and { $runoff } in the runoff
text-each-needed = A win needs { $bar }.
