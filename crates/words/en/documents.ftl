# Words of the report and of the summary on the terminal.

act-constitution = Constitution
act-constitution-2026 = Constitution of 2026
act-elections = Law on Elections
act-referendum = Law on the Referendum
act-parliament = Law on the Parliament
act-constitutional-council = Law on the Constitutional Council
act-custom = the rule stated

outcome-elected = { $options-plural ->
    [one] { $options } is elected.
   *[other] Elected: { $options }.
}
outcome-runoff = Nobody is elected yet. Runoff: { $options }.
outcome-led-to-runoff = The first round led to a runoff: { $options }.
outcome-led-to-runoff-on = The first round, on { $first }, led to a runoff on { $second }: { $options }.
outcome-repeat-election = Nobody is elected: repeat elections are held.
outcome-leads = { $options-plural ->
    [one] Most votes: { $options }. No rule is stated, so nobody is elected.
   *[other] Equal, with the most votes: { $options }. No rule is stated, so nobody is elected.
}
outcome-figures = These figures cover only a part of the election and decide nothing by themselves.
outcome-not-elected = Nobody is elected.
outcome-seats = Seats: { $list }.
outcome-seats-vacant = Seats: { $list }; vacant seats: { $vacant }.
outcome-not-distributed = No list cleared the threshold: the seats are not distributed.
outcome-not-valid = The vote is not valid.
outcome-not-valid-for = No quorum: { $reason }.
outcome-adopted = The decision is adopted.
outcome-not-adopted = The decision is not adopted.
outcome-not-adopted-for = The decision is not adopted: { $reason }.
reason-regions = a majority in { $part } of { $whole } regions, { $least } needed
reason-votes = { $part } of { $whole } voted for, { $least } needed
reason-took-part = { $part } of { $whole } voters took part, { $least } needed
reason-electors = { $part } of { $whole } electors voted, { $least } needed
reason-of-present = { $part } of the { $whole } present voted, { $least } needed
reason-present = { $part } of { $whole } electors were present, { $least } needed
outcome-unresolved = Not decided: { $question }.

question-runoff-pair = who goes to the runoff ({ $choose } of { $among })
question-winner = who is elected ({ $choose } of { $among })
question-seat = which list takes the seat ({ $choose } of { $among })
question-admission = which list is admitted ({ $choose } of { $among })
question-reading = two readings of the law lead to different outcomes ({ $among })
question-missing-figure = something the law needs is not stated: { $among }

registration-missing = Equal remainders, { $remainder }: { $options }. Seats left for them: { $choose }. The list registered earlier takes a seat, and the order of registration is missing for: { $missing }.

bar-more-than = more than { $bar }
bar-not-less-than = not less than { $bar }
comparison-met = threshold: { $bar }, cleared
comparison-missed = threshold: { $bar }, not cleared

severity-blocking = blocking
severity-warning = warning
severity-note = note

text-edition = Law applied: the “{ $name }” edition, in force from { $date }.
text-option = { $name }: { $votes } ({ $share })
text-seats = { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
}
text-findings = Findings: blocking { $blocking } (accepted { $accepted }), warnings { $warnings }, notes { $notes }. Rows not counted: { $rows }.
rule-count = votes are only counted
rule-plurality = { $seats-plural ->
    [one] the most votes win the seat
   *[other] the most votes win the { $seats } seats
}
rule-majority = { $bar } of { $base } wins
rule-majority-runoff = { $bar } of { $base } wins; otherwise there is a runoff
rule-party-list = party lists share { $seats } seats by { $method }
rule-party-list-bar = party lists with { $bar } of { $base } share { $seats } seats by { $method }
rule-question = { $bar } of { $base } adopts
rule-question-quorum = { $bar } of { $base } adopts, if { $quorum } of those entitled take part
rule-base-valid = the valid ballots
rule-base-ballots = all ballots
rule-by-largest-remainders = largest remainders
rule-by-d-hondt = D’Hondt
rule-by-sainte-lague = Sainte-Laguë
text-findings-none = No problems found{ $notes-any ->
    [yes] ; notes: { $notes }
   *[no] {""}
}.
text-rule = Rule, as stated for this count: { $rule }.
text-rules = Each contest is decided by the rule stated for it.
text-record = SHA-256 of record.json
text-steps = To see every step, add --steps or open the report.
text-protocol = To print and sign: { $command }

text-other-edition = Decided by another edition of the law than the one in force on the day of voting, “{ $name }”.

refusal = This result cannot be certified.
refusal-correct = Correct the files: accepting that figures are missing does not make the count complete.
refusal-missing = Stations without figures: { $stations }. The count is complete with their protocols, whatever was accepted.
refusal-accept = Correct the files, or record that the commission accepts a finding, in election.toml:
refusal-accept-all = without this line, for all stations
refusal-most = { $code } is found in most stations, so election.toml may name the wrong columns. saylau inspect shows which columns add up.
refusal-findings-first = Settle the findings above first: with other figures the question may change or go away.
refusal-decide = Record the answer in election.toml:
refusal-chosen = { $choose } of them
refusal-registered = No lot decides this: the law asks for the order of registration. State registered = 1, 2, … for the lists in election.toml.
refusal-figure = No decision can stand in for a missing figure: complete the files.
refusal-figure-regions = Give the figures of the regions. Where only their number was announced, record it in the contest, with who announced it:
refusal-figure-by = Say in the contest how its seats are filled:
refusal-more = and { $code }: { $findings } more
refusal-all = All of them are in findings.csv, which --provisional writes, and in the lines of --message-format json.
refusal-provisional = With --provisional the result is written anyway, marked as not certified.
warnings-left = Warnings: { $warnings }
warnings-all = All of them are in findings.csv of the result.

export-election = Election
export-country = Kazakhstan
export-defused = A text that starts with =, +, -, @, a tab, a carriage return or an apostrophe has one apostrophe put in front: spreadsheets run such cells as formulas.
digest-withheld = SHA-256 withheld: small stations are merged, and it would let anybody guess their figures
