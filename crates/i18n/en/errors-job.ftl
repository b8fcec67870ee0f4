no-repeat-voting-due = no station awaits repeat voting; record its annulment first, with --annul and --votes-again yes
repeat-extra-contest = the files also have a contest in which no station awaits repeat voting
ballots-and-totals = pass either the ballots or the totals, not both
repeat-extra-stations = the files have votes from { $others }, but only these stations await repeat voting: { $awaited }
repeat-date-differs = the repeat voting in `{ $place }` was held on { $earlier }
annulled-vote-corrected-late = the annulled vote at { $station } has a correction of { $day }, which would apply to the repeat voting; remove that row from the corrections in the election folder, because annulled figures are not counted
already-annulled = this vote was annulled on { $date }; to change that decision, edit its `[[annulment]]` in election.toml
choice-seat-stays-open = the seat stays open until a repeat election
choice-decide-without = the contest is decided without it
choice-provisional-until-repeat = the result is provisional until then
ask-votes-again = Is the vote repeated here? The law leaves that to the body that annulled it.
hint-known-contests = the contests are { $known }
place-not-found = { $meant }the election has no such place; spell it as in results.csv
place-ambiguous = several places have this name; write one of: { $names }
choice-all = all of them
ask-annulled-contest = This place voted in several contests or rounds. Which vote is annulled?
invalid-annul-option = --annul takes station=NAME, region=NAME or constituency=NAME, not “{ $text }”
verb-create = create
option-requires-other = { $option } can only be used with { $other }
options-contradict = `{ $first }` contradicts `{ $second }`; keep only the one that is right
profile-with-file-options = --profile already defines how the files are read; remove either --profile or the other file options
verb-copy = copy
draw-lot-runoff = Draw a lot for who goes to the runoff: { $names }.
need-registration-order = Provide a table of the party lists with the columns name and registered (1 for the list registered first)
if-accepted = If the commission accepts it
choice-does = it does
need-ruling = A ruling is needed to choose among: { $names }.
round-option-unneeded = --round 2 is only for a runoff counted without its first round; remove it
second-date-too-early = --second-date { $second } is before --date { $first }
election-has-no-votes = the election has no votes; add a file of ballots or totals
no-runoff-in-constituency = the first round does not lead to a runoff in “{ $constituency }”; remove that constituency's rows from the second round
no-runoff-due = the first round does not lead to a runoff; remove --second-round and --second-date
then-enter-ruling = Then enter the ruling
need-electors-present = Specify how many electors were present; for several regions, pass --voters a table with the columns region, electors and present
need-eligible-voters = Specify the number of eligible voters, as a total or as a table of voters by place; a table of stations is also used as the station register
need-amends-constitution = Specify whether the question amends the Constitution (yes or no)
duplicate-input-name = two inputs are called { $path }; give each a unique name
secrecy-late-protocol = its protocol arrived after the neighbouring stations were published, so its figures could be deduced however it is merged now: leave the protocol out until there are other new stations to merge it with
hint-merge-same-stations = merge the same stations as that result: write `together = { $list }` under [secrecy] in election.toml, and certify with --merge-small
ask-revealing-change = Subtracting an earlier result from this one would reveal how somebody voted, because these stations were added, annulled or removed since: { $stations }. How should they be counted?
choice-hold-stations = keep the figures as they were published, and say so in the result; the outcome is the same
choice-reveal-stations = change the figures; anybody who has the earlier result learns those votes
ask-weights-reveal = In { $votes }, only one way of voting gives the totals, so anybody who knows the weights can work out how each voter voted. May the totals be published?
choice-publish-weighted = yes: the vote is open, or only those who count know the weights
hint-announce-outcome-only = If the vote is secret, count it with saylau tally, and announce the outcome without its figures.
hint-wait-for-stations = The figures cannot stay as they were, for example because the outcome changes. Add these stations together with other new ones, if there are any.
then-enter-lot = Then enter who was drawn
output-folder-missing = specify the output folder with --out
results-reveal-votes = the result in { $out } and this one together would reveal how station `{ $stations }` voted, so nothing was written; { $remedy }; if that result was never published, move it elsewhere
uncounted-files = { $folder } contains votes that election.toml does not count: { $names }; name them after the folder to add them, or pass a runoff with --second-round; if a file must not count, move it out of the folder or write `ignore = ["{ $first }"]` at the top of election.toml
merge-needs-minimum = --merge-small needs a minimum number of ballots: add min_ballots = 10, or another number, under [secrecy] in election.toml
no-edition-in-force = no known edition of the law was in force on { $date }; choose one with --law, such as --law { $first }
unknown-law-edition = unknown edition of the law `{ $name }`; use one of { $editions }, or a date such as 2004-09-19
method-requires-stv = this method requires --rule stv
option-requires-ranked = --{ $option } needs --rule instant-runoff or --rule stv
stv-method-missing = add --method scotland or --method portland: they transfer surpluses differently and can elect different candidates
instant-runoff-one-seat = instant runoff fills one seat; for several, use --rule stv
draw-lot-elimination = Draw a lot for who is eliminated: { $names }.
draw-lot-surplus = Draw a lot for whose surplus is transferred first: { $names }.
draw-lot-winner = Draw a lot for who wins: { $names }.
outcome-needs-facts = the outcome cannot be decided without knowing { $open }; `saylau init` writes a file where you can fill this in
output-exists = { $path } already exists and will not be overwritten; choose another folder with --out
file-operation-failed = cannot { $what } { $path }: { $error }
cannot-read-input = cannot read { $name }: { $error }
rule-missing = a rule is needed to decide who is elected: add --rule plurality if the most votes win, or --rule majority if more than half are required; the other rules are party-list, question, instant-runoff and stv
voting-date-missing = add the day of voting, such as --date 2024-06-09
option-unused-by-rule = { $by } does not use { $option }; remove the option, or choose a rule that uses it
seats-missing = specify the number of seats, such as --seats 1
duplicate-ballot-numbers = { $repeated } of { $rows } ballots have a duplicate number and would not be counted; if each file numbers its own ballots, add --column "none={ $column }"; if files contain the same ballots, leave one out
runoff-date-missing = add the day of the second round, such as --second-date 1999-01-24
election-not-described = specify what is elected and when, as in --kind president --date 1999-01-10, or choose a --rule; to certify an election.toml, pass its folder
folder-reveals-voters = The election folder shows how each person voted, so do not publish it. The result does not name any voter.
quorum-needs-voters = the quorum depends on the number of eligible voters; add --voters with that number, or with a table of voters by region
hint-run-init = run `saylau init` on the same files to create an election.toml that you can edit and certify
output-needed-by-result = { $dir } is needed to verify the result in { $other } and will not be replaced; choose another folder with --out
input-inside-output = { $file } is inside { $dir }, which would be replaced; choose another folder with --out
folder-may-have-edits = { $folder } may contain manual edits and will not be replaced; continue from it with `{ $command }`, or choose another folder with --out
input-changed = { $file } changed while it was being counted; run the command again once nothing is writing to it
invalid-input-name = “{ $path }” is not a valid input name; use a relative path such as ballots.csv or north/ballots.csv
invalid-expect-option = --expect takes ballots=N, invalid=N, stations=N or a file, not “{ $text }”
hint-kurultai-or-law = set --kind kurultai-list, or add --law 1998 for the Majilis and its 7% threshold
quorum-set-by-law = the law sets its own quorum; remove --quorum, or use --rule instead of --kind
share-may-be-fraction = --{ $option } takes a percentage or a fraction: write 50 or 1/2 for half, or { $share }% if that is what you meant
history-damaged = { $path }:{ $line }: the folder's history file is damaged; restore it from a backup, or delete it and certify the folder again
folder-changed-since = This result was checked against an earlier state of the folder, so there may be a later result. Added or changed since: { $names }
if-accepted-without-rows = If the commission accepts it, with { $rows } { $rows-plural ->
    [one] row
   *[other] rows
} not counted
if-accepted-without-parts = If the commission accepts a result without the votes of { $parts }
if-accepted-without-both = If the commission accepts a result without the votes of { $parts }, and with { $rows } { $rows-plural ->
    [one] row
   *[other] rows
} not counted
need-runoff-date = Specify the date of the second round
invalid-list-threshold = --list-threshold takes a name and a share, such as "Unity=8", not “{ $text }”
candidates-without-ballots = there are candidates but no ballots for { $names }
hint-add-ballots = If they voted, add their ballots.
ask-constituencies-or-lists = This ballot paper has candidates in constituencies ({ $constituencies }), but the seats would go to party lists. Which is intended?
hint-use-constituency-kind = For constituencies, use --kind majilis-constituency under a law that has them, such as --law 1998.
hint-remove-constituencies = For party lists, remove the constituencies from the ballot paper.
hint-control-columns = name its columns ballots, invalid or stations, and region, constituency, station, round or contest
control-cell-invalid = invalid value “{ $cell }” under “{ $header }” on line { $line }
control-table-empty = the table has no control figures
control-key-missing = no column identifies what each row refers to
election-contest-unknown = the election has no contest “{ $name }”; it has { $known }
control-round-missing = a control figure refers to a round that is not in the files; add its files, or remove the figure
hint-correction-columns = the columns are date, author, reason, station, figure, old and new, and optionally contest and constituency
correction-column-unknown = unknown column “{ $header }” in the table of corrections
correction-column-missing = the table of corrections has no column “{ $header }”
correction-contest-ambiguous = it is not clear which contest this line corrects
hint-contest-column = write one of these in the column “contest”: { $contests }
lot-count-mismatch = { $count } of { $tied } must be chosen; name each of them
accept-matches-nothing = nothing of this kind was found in this election; remove this setting
lot-names-nobody = it does not name any of those tied: { $names }
decision-unused = it does not match any tie or open question; remove it
lot-obsolete = The lot ({ $among }), which fell to { $chosen }, no longer applies: the corrected figures do not have that tie.
ruling-obsolete = The ruling for { $chosen } no longer applies: the corrected figures do not raise its question.
runoff-obsolete = A runoff was held, but the corrected first round does not call one. Its votes are not counted.
recount-not-removable = this file is a recount. To reverse it, pass the earlier ballots with --replace
file-not-counted = the election counts no such file. It counts { $files }
removal-needs-folder = a file can only be removed from an election folder
removal-leaves-no-votes = no file of votes would be left
ballots-recounted = The ranked ballots of { $stations } were replaced by a recount
files-removed = The votes in { $files } were taken out of the count
act-with-reason = { $act }: { $reason }
dated-lot-obsolete = The lot of { $day } ({ $among }), which fell to { $chosen }, no longer applies: the corrected figures do not have that tie.
dated-ruling-obsolete = The ruling of { $day } for { $chosen } no longer applies: the corrected figures do not raise its question.
constituency-prefix = Constituency { $constituency }. { $ended }
acceptance-obsolete = The corrected figures no longer have a fault that the commission had accepted ({ $about }).
requires-party-list-rule = it needs --rule party-list
name-matches-no-option = no candidate or list has this name; { $meant }spell it as the files do
no-list-seats = this result gives no seats to party lists; remove this setting
hint-list-columns = write a row for each candidate under the headers party, position and name
not-party-list-table = not a table of party lists
two-name-columns = “{ $first }” and “{ $second }” both contain names; put the whole name into one column
list-position-expected = expected position { $due } of this list
hint-number-lists = number each list from 1, without gaps or repeats
party-ambiguous = “{ $party }” is on several ballot papers; add the column “constituency”
party-not-on-ballot = “{ $party }” is not on the ballot paper; write one of these: { $names }
candidate-name-invalid = each candidate needs a name, on one line and without a semicolon
candidate-listed-twice = “{ $name }” is on this list twice; for namesakes, add the year of birth
hint-mark-chosen = write yes for the candidates that the party chose, and leave the others empty
list-order-decides = under this law the order of the list decides; do not mark anyone as chosen
not-lower-result = not a result; specify the folders that the lower commissions signed, each with its record.json and results.csv
result-not-part = this is the result of a whole election; its commission has to certify it with --part NAME
hint-omit-unknown-result = If it is none of them, leave this result out.
ask-lower-commission = Which lower commission is “{ $part }”? There are { $known }.
part-replaced = the commission of { $part } has replaced this result; specify { $path } instead
part-has-no-keys = the commission of { $part } has no keys to verify its signatures with
hint-add-key-column = add the column “key”
part-given-twice = the commission of { $part } is given twice
hint-keep-one = keep one of them
hint-fill-in-part = write the name of the part in every row
choice-published-members = the members as published before the vote: part, name, role and key
ask-part-signers = `saylau certify` adds up signed results. Who has to sign them?
no-matching-results = none of the results belongs to this election; check --kind and --date, and check the results with `saylau verify`
parts-read = Read { $results } { $results-plural ->
    [one] result
   *[other] results
} of { $commissions } lower { $commissions-plural ->
    [one] commission
   *[other] commissions
}.
parts-differ-law = the parts were certified under different editions of the law; choose one with --law
parts-differ-quorum = the parts state different quorums; choose one with --rule and --quorum
part-name-unknown = none of these results has that name
no-runoff-parts = none of these results is from a runoff; remove this setting
no-lower-commissions = this election has no lower commissions; certify the results without its folder, with --lower-commissions FILE
option-unused-for-parts = signed results are counted as their commissions read them; remove this setting
ask-name-not-listed = Who is “{ $name }”? The name is in a result, but not in the table.
parts-differ-threshold = the parts state different thresholds for “{ $list }”; choose one with --list-threshold
ask-merge-questions = “{ $first }” and “{ $second }” would be added up. Are they the same question?
hint-omit-result = If not, leave this result out.
ask-new-name = Who is “{ $name }”? None of the earlier results has this name.
ask-parts-disagree = The parts disagree on the withdrawal, the registration or the list of “{ $name }”. Which is right?
choice-use-table = what this table says
ask-same-constituency = The same names appear in “{ $first }” and “{ $second }”. Are they one constituency?
hint-not-amending = If the question does not amend the Constitution, the regions do not matter: add --amends-constitution no.
amendment-needs-referendum = only a referendum can amend the Constitution
part-name-multiline = write the name on one line
ranked-part-option = a ranked count needs all ballots at once; certify them together, without this setting
parts-need-whole-weights = parts need whole-number weights; multiply the weights of all parts by the same factor
runoff-contest-unmatched = these candidates did not stand together anywhere in the first round; name the contest as the files of that round do
withdrawn-has-runoff-votes = { $name } withdrew before the runoff, but its files have votes for them; check the files, or remove the withdrawal from `dropped_out` in election.toml or from your settings
ask-who-withdrew = The first round sends { $expected } to the runoff, but its files have { $found }. Who withdrew?
choice-next-candidate = the candidate with the next most votes took the place
hint-wrong-runoff-files = If nobody did, these files are not from this runoff.
assumed-no-runoff-votes = { $names } stood in the runoff and got no votes; otherwise add { $options }
folder-with-options = { $folder } is an election folder, so its election.toml defines what is elected and how the files are read; remove those options and any other election folder, or pass the files in it instead
runoffs-added-separately = these files belong to runoffs that were added separately; add them one runoff at a time
runoff-date-differs = this runoff was held on { $held }; remove the option
new-protocols-missing = specify an election folder and the files with the new protocols
files-already-added = The election already has these files.
files-change-nothing = The files do not change any figure.
only-second-round = this election has only a second round; pass its files with --second-round
files-have-second-round = The files contain a second round. Pass them with --second-round.
ask-target-contest = Which contest do these votes belong to? The election has { $known }.
hint-name-contest = Name the contest in a column `contest`, as the election does.
choice-named-by-file = the file name gives it
constituency-renamed = The election calls the constituency “{ $constituency }” “{ $known }”.
constituency-not-in-election = “{ $id }” is not one of the election's constituencies, which are { $known }.
hint-add-constituency = Correct the file, or add the constituency to election.toml.
ask-new-constituency = “{ $id }” has the candidates of “{ $other }”. Is it another constituency?
ask-partial-figures = Only some of the files have figures for { $names }. Does that mean no votes in the others?
ask-unknown-name = What is “{ $written }”? The election has { $names }.
weights-differ = { $file }: these ballots are not weighted like the election's; certify all files together
ask-reused-numbers = Some of the new ballots have numbers that are already in use. Does each station number its own ballots?
hint-remove-same-ballots = If they are the same ballots, remove them from the file.
ask-already-counted = The votes of { $names } may already be counted under another name. Are they new?
hint-match-place-names = If not, name the stations and regions as the election's files do.
new-and-counted-stations = the files have both new and counted stations; pass the two in separate files
station-is-annulled = the vote at { $names } is annulled; pass the figures of repeat voting with --repeat-voting
station-voted-again = { $names } voted again; record a recount of that repeat voting with --corrections
ask-voters-include-new = The election states { $voters } { $voters-plural ->
    [one] voter
   *[other] voters
}. Does that include the new stations?
choice-new-voter-total = no; give the new total, or a table
stations-already-counted = { $count } { $count-plural ->
    [one] station is
   *[other] stations are
} already counted: { $names }.
choice-other-stations = they are different stations, identified by these columns
hint-replace-protocols = To record new protocols as corrections, add --replace --reason TEXT --decided-by NAME --decided-on DAY.
hint-omit-resent = If the votes were sent twice, leave them out.
row-not-countable = { $file }:{ $line }: this row cannot be counted ({ $code }); correct the file
input-not-result = { $name } is not a result; specify the folder that contains its record.json
input-not-verified = { $name } does not verify; run `saylau verify` for details
ask-late-repeat-election = The deadline for a repeat election was { $last }. Did a decision of the commission set { $day }?
hint-correct-date-option = If not, correct --date.
repeat-election-postponed = a decision of the commission set the repeat election for a day after { $last }
input-not-final = { $name } is provisional or only a part of an election; specify the final result
no-results-given = specify at least one result
completed-result-missing = { $name } completes a result of { $date } with the SHA-256 { $digest }; specify that result too
completion-invalid = { $name } completes { $earlier }: { $why }
seat-filled-twice = { $other } and { $name } fill the same seat; specify only the latest result of each election, and certify a repeat election with --completes
second-round-needs-majority = only a single seat elected by majority can have a second round: a President, a constituency, the Senate or --rule majority
runoff-constituency-unknown = “{ $constituency }” is not a constituency of the first round, which has { $known }; add a column with these names to the file
choice-spoilt-ballot = a spoilt ballot
ask-unknown-runoff-name = What is “{ $written }”? It did not stand in the first round, which has { $names }.
voters-column-ambiguous = it is not clear which column has the number of voters
hint-voters-header = name that column, and no other, `voters`
voters-cell-invalid = the number of voters in this row is not a whole number: { $row }
hint-digits-only = use digits only
voters-total-mismatch = the total on line { $line } is { $total }, but the voters of all rows add up to { $all }
voters-row-duplicate = the table has two rows for { $names }
hint-remove-one = remove one of them
ask-extra-voters-column = The column “{ $header }” is not used. Does it contain additional voters?
hint-merge-voters-column = If it does, add them to the column of voters and remove it.
present-option-senate-only = only the Senate is elected at a sitting; remove this setting
voters-need-table = each constituency has its own voters; give a table with a row for each, and its number of voters
voters-places-unmatched = no column in this table matches the stations, constituencies or regions of the ballots
hint-spell-places = spell them as the ballots do, or give one number with --voters
invalid-ballots-missing = the table has { $invalid } invalid { $invalid-plural ->
    [one] ballot
   *[other] ballots
}, but the vote files have none
hint-add-invalid-ballots = If they were cast, add them to the vote files.
place-ballots-exceed-voters = “{ $place }” has { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} but only { $voters } { $voters-plural ->
    [one] voter
   *[other] voters
}; correct the number that is wrong
ballots-exceed-voters = there { $ballots-plural ->
    [one] is
   *[other] are
} { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} but only { $voters } { $voters-plural ->
    [one] voter
   *[other] voters
}; correct the number that is wrong
voters-sum-differs = --voters gives { $voters }, but the voters in the files add up to { $listed }; check that no station is missing
assumed-weighted-voters = the number of voters is the sum of the weights of all eligible voters
decimal-weights-need-total = weights have decimals, so give --voters the sum of all weights as one number
register-given-twice = { $other } already lists the stations; give only one of the two
voters-row-missing = the table has no voters for { $names }
hint-add-row = add a row for it
voters-without-ballots = there are voters but no ballots for { $names }
hint-all-places = add the ballots of every place in the table
place-ballots-and-voters = { $place } has { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} and { $voters } { $voters-plural ->
    [one] voter
   *[other] voters
}
ask-turnout-too-high = More people voted than were eligible. Which figure is wrong? { $places }
withdrawn-name-unknown = the name must match exactly one candidate of the first round: { $candidates }
withdrawn-needs-both-rounds = this setting is for withdrawals between the rounds and requires both rounds; mark withdrawals before the vote in the table of --candidates
choice-this-withdrew = this one withdrew
ask-withdrawn-constituency = Several candidates are called “{ $name }”. In which constituency did one withdraw?
temporary-copy-failed = cannot copy it to a temporary file: { $error }
hint-temporary-space = free up space in the temporary folder, or set TMPDIR to another folder
table-column-unused = { $file }: the column “{ $header }” is not used.
choice-keep-as-is = it is correct
other-dates-need-date = other dates are given, so add the day of voting, such as --date 2024-06-09
date-elects-kurultai = On that day the Kurultai is elected, with a threshold of { $percent }%. For the Majilis and 7%, add --law 1998.
date-has-other-threshold = On that day the threshold is { $percent }%. For 7%, add --law 1998.
spreadsheet-error-cell = line { $line } contains the spreadsheet error “{ $cell }”
candidate-table-empty = the table has no candidates
hint-candidate-rows = write a row for each candidate
hint-unique-codes = give each candidate a unique code, here and in the files
code-ambiguous = the code “{ $code }” is used for two names
hint-candidate-columns = name the column of candidates `name`, and any others `code`, `constituency` or `party`
candidate-column-missing = no column has the names of the candidates
withdrawn-cell-invalid = “{ $cell }” does not say whether a candidate withdrew
hint-withdrawn-values = write yes, no or a date such as 2005-11-10 on line { $line }
date-ambiguous = the date “{ $cell }” is ambiguous
hint-registration-format = write dates as 2004-09-19, or number the lists in the order of their registration
too-few-member-keys = { $must_sign } members must sign, but only { $keys } of { $members } { $keys-plural ->
    [one] has
   *[other] have
} a key
hint-keys-or-paper = add the keys of other members, or leave all keys out and sign on paper
title-commission = Election commission
hint-member-rows = write a row for each member: the name, the role (chairperson, deputy, secretary or member), and the key if any
role-column-missing = no column has the roles of the members
member-column-missing = no column has the names of the members
member-name-missing = this member has no name
hint-member-name = add the name, or remove the row
hint-member-roles = write chairperson, deputy, secretary or member
member-role-unknown = “{ $written }” is not a role in a commission
second-chairperson = a commission can have only one chairperson
hint-key-cell = write the contents of the member's `….pub` file, or the name of that file; `ssh-keygen -t ed25519` creates one
key-duplicate-owner = this is also the key of `{ $member }`
key-shared-with = this is also the key of { $member }
hint-own-key = each member must have their own key
cannot-read-key = cannot read the key { $file }: { $error }
private-key-given = this is a private key, which must not be shared
ask-flagged-member = “{ $name }” has “{ $cell }” under “{ $header }”. Does this row count?
hint-remove-row = If not, remove the row from the table.
present-cell-invalid = “{ $cell }” does not say whether an elector was present
hint-yes-or-no = write yes or no on line { $line }
strict-needs-utf8 = --strict does not guess encodings; save { $path } as UTF-8
member-key-damaged = election.toml: the key of `{ $member }` is damaged; ask the member for the `….pub` file again
hint-public-key-line = write the contents of the `….pub` file, such as "ssh-ed25519 AAAA…"; `ssh-keygen -t ed25519` creates one
private-key-exposed = this is a private key, which must not be shared; it is no longer secret
hint-new-key = ask the member for a new key; `ssh-keygen -t ed25519` creates one
expected-same-election = one of this election
expected-same-kind = the same kind, rule and round
found-another = another
voters-not-integer = the number has more decimals than the weights of the ballots; without weights, it must be whole
voters-ambiguous = the sign may separate thousands or decimals; leave out a thousands separator, or add a zero to the decimals
weights-exceed-voters = the weights of the ballots add up to { $ballots }, which is more than { $voters }
