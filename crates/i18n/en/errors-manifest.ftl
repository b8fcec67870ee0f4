annulled-twice = the vote in `{ $place }` is annulled twice
hint-keep-one-annulment = keep one of the two annulments
annulment-needs-place = an annulment names one `station`, `region` or `constituency`
senate-annulled-whole = a senator's election is annulled as a whole
hint-annul-constituency = annul the constituency
annulment-before-vote = the annulment is dated before the vote of { $voting_day }
repeat-before-annulment = the repeat voting is dated before the annulment of { $date }
hint-correct-date = correct the date
votes-again-missing = the law does not say whether this place votes again; add `votes_again = true` or `false`
must-vote-again = this place has to vote again (Law on Elections, Art. { $article })
repeat-election-required = a repeat election follows this annulment, not repeat voting (Law on Elections, Art. { $article }); certify it as a new election
repeat-date-unneeded = a place that does not vote again has no `repeat_date`
part-listed-twice = the part `{ $part }` is listed twice
part-signers-missing = nothing says who has to sign this result
hint-add-part-commission = add `commission` with its digest, or a table `[[lower_commission]]`
mapping-needs-lower-commission = `contests` and `names` need a table `[[lower_commission]]` instead of this digest
list-given-twice = the list `{ $option }` is given twice
chosen-out-of-range = `chosen` takes positions from 1 to { $last }
noun-text = a text
noun-author = author
noun-reason = reason
noun-source = source
noun-constituency = constituency
noun-region = region
noun-option = option
noun-party = party
reported-exceeds-stations = { $reported } { $reported-plural ->
    [one] station
   *[other] stations
} cannot have reported of { $stations }
reported-needs-stations = `reported` needs `stations`
hint-add-stations = say how many stations there are: stations = 12
commission-empty = the commission has no members
hint-add-member = add `[[commission.member]]`
must-sign-out-of-range = `must_sign` cannot be { $number } of { $all } { $all-plural ->
    [one] member
   *[other] members
}
hint-must-sign-range = write a number from { $majority } to { $all }: a decision takes a majority of all members (Law on Elections, Art. 20)
too-few-keys = { $must_sign } members must sign, and only { $keys } of { $all } { $keys-plural ->
    [one] has
   *[other] have
} a key
hint-add-keys = add the keys of the other members
member-id-invalid = `{ $id }` cannot be the identifier of a member
hint-member-id = write 1 to 32 of the characters a-z, 0-9, - and _, the first a letter or digit: it names the file of a signature
member-listed-twice = the member `{ $member }` is listed twice
no-contests = the election has no contest
hint-add-contest = add a table `[[contest]]`
contest-listed-twice = the contest `{ $contest }` is listed twice
custom-rule-missing = a custom contest needs its rule
hint-add-rule = add a table `[contest.rule]`
hint-remove-amends = remove `amends_constitution`, or set `kind = "referendum"`
regions-need-referendum = only a referendum needs a majority of regions
hint-remove-announced-regions = remove `announced_regions`, or set `kind = "referendum"`
kurultai-not-majilis = on the day of this election the Kurultai is elected, and no Majilis
majilis-not-kurultai = on the day of this election the Majilis is elected, and no Kurultai
hint-set-kind = set `kind = "{ $kind }"`, or correct the date
level-needs-maslikhat = only a maslikhat has a level
hint-remove-level = remove `level`, or set `kind = "maslikhat"`
rule-set-by-law = the law of this kind of contest is known; a rule has no meaning here
hint-remove-rule = remove `[contest.rule]`, or set `kind = "custom"`
votes-each-zero = a voter has at least one vote
votes-each-fixed = in this kind of contest a voter has one vote
hint-remove-votes-each = remove `votes_each`, or set `kind = "custom"` with a rule of its own
announced-regions-too-many = of { $of } { $of-plural ->
    [one] region
   *[other] regions
} not so many can have a majority
kind-is-nationwide = this kind of contest is held in the nation as one constituency
constituencies-listed-and-found = constituencies are either listed or as found in the files, not both
constituencies-missing = this kind of contest is held in constituencies, and none is listed
hint-add-constituencies = if all stations are of one constituency, write `constituency = [{ "{" } id = "1" { "}" }]` here; else `constituencies = "as-found"`, or a table `[[contest.constituency]]` for each
contest-has-no-options = the contest has no candidate or list on its ballot paper
hint-add-options = add tables `[[contest.option]]` in the order of the ballot paper
constituency-listed-twice = the constituency `{ $constituency }` is listed twice
constituency-has-no-options = nothing is on the ballot paper of the constituency `{ $constituency }`
hint-add-constituency-options = add `[[contest.constituency.option]]` to it, or `[[contest.option]]` to the contest
option-listed-twice = the option `{ $id }` is on the ballot paper twice
option-id-reserved = `{ $id }` is the name of a line of the protocol
hint-rename-option = give the option another identifier
answer-without-question = the option `{ $id }` is an answer, and the contest asks no question
answer-role-missing = the option `{ $id }` of a question needs the role `yes` or `no`
option-role-duplicate = the option `{ $id }` has the same role as another one on the ballot paper
registration-zero = the places of registration are counted from 1; `{ $id }` has 0
yes-option-missing = the question has no option with the role `yes`
no-option-missing = the question has no option with the role `no`
nobody-electable = nobody on the ballot paper can be elected
follows-needs-second-round = only a second round follows another contest
hint-set-round = set `round = 2`
lone-second-round = without its first round, a second round is held on the day of the election, between the two on its ballot paper
hint-add-follows = remove this line, or add `follows = "…"` with the identifier of the first round
round-out-of-range = a round is 1 or 2
not-first-round = `{ $contest }` is not a first round of this kind
decision-duplicate = another decision answers this question already
decision-for-missing-figure = no decision can stand for a missing figure
lot-for-legal-question = what the law says cannot be drawn by lot
method-of-other-rule = this method belongs to another rule
hint-expected-one-of = write one of: { $known }
key-unused-in-ranked = `{ $key }` has no meaning where ranked ballots are counted in rounds
hint-remove-or-change-rule = remove it, or name another rule
ranked-from-parts = a ranked count needs all ballots at once, and cannot be added up from parts
hint-ranked-single-manifest = name the files of all ballots in one election.toml, without `part` and `[[below]]`
ranked-against-all = a ranked count has no rule for votes against all
hint-remove-role = remove its `role`: the option is then counted like a candidate, and can win
hint-record-ruling = record the ruling of a commission or a court, with `by = "ruling"`
decision-incomplete = a decision names those it is about and those it chose
decision-chose-outsider = the decision chose `{ $name }`, who is not among those it is about
decision-constituency-missing = the decision does not say which constituency it was given for
named-twice = `{ $id }` is named twice
accepted-twice = `{ $code }` is accepted here for the second time
hint-keep-one-acceptance = keep one of the two acceptances
invalid-digest = this is no SHA-256 digest of { $of }
noun-record-json = a record.json
noun-commission = a commission
hint-digest-format = write the 64 digits that `saylau verify` shows, of a result or with --commission of its definition
merged-row-too-short = a row of several stations needs at least two
hint-list-merged-stations = list all stations of the row
merged-station-twice = the station `{ $station }` stands twice
hint-join-lists = join the two lists
noun-identifier = an identifier
identifier-whitespace = the identifier `{ $text }` begins or ends with white space
hint-remove-whitespace = remove the white space
invisible-character = { $what } cannot hold the character U+{ $code }, which cannot be seen
hint-retype-text = write the text again without it
noun-name = a name
placeholder-text = `{ $value }` is no { $what }
hint-replace-placeholder = write out the { $what }
hint-write-date = write a day, such as 2004-09-19
no-such-date = there is no such day
time-not-allowed = a day is enough here, without a time
region-listed-twice = the region `{ $id }` is listed twice
stations-set-by-register = the register says how many stations there are
hint-remove-stations = remove `stations`
region-stations-partial = { $count } of { $regions } regions { $count-plural ->
    [one] says how many stations it has
   *[other] say how many stations they have
}
hint-region-stations = say it of every region, or of all together before the first region
region-stations-overflow = the stations of the regions have no sum
hint-correct-numbers = correct the numbers
region-stations-mismatch = the regions have { $sum } { $sum-plural ->
    [one] station
   *[other] stations
} together, not { $stated }
item-not-found = there is no { $what } `{ $name }`
hint-known-values = { $meant }there are: { $names }
party-listed-twice = the party `{ $id }` is listed twice
invalid-colour = a colour is `#` and six hexadecimal digits
hint-colour-format = write it as in `#0d2f6e`
hint-add-party = add a table `[[party]]`
rule-key-missing = this rule needs `{ $key }`
seats-zero = there must be a seat to fill
key-unused-in-rule = `{ $key }` has no meaning in this rule
invalid-threshold = a threshold (`bar`) is either `more_than` or `not_less_than`
hint-share-format = write per cent as "7" or "7.5", or a fraction as "2/3"
invalid-share = `{ $text }` is not a share
contest-is-nationwide = this contest is held in the nation as one constituency
same-separator = the same sign cannot separate both thousands and decimals
invalid-number-mark = the mark is one of { $listed }
skip-rule-invalid = each rule needs exactly one of `equals`, `starts_with` and `empty = true`
hint-several-skip-rules = write several rules for several ways to tell such rows
skip-text-empty = an empty text would skip every row
hint-use-empty = use `empty = true` for an empty cell
table-keys-unused = `header_rows`, `skip_rows`, `numbers` and `cells` have no meaning in this layout
protocol-layouts = `wide`, `columns` or `long`
ballot-layouts = `choice`, `marks`, `form` or `cvr`
layout-of-other-kind = the layout of this kind of source is { $layouts }
key-unused-in-layout = `{ $key }` has no meaning in this layout
other-contests-needs-column = `other_contests` has a meaning where a column names the contest
hint-source-contests = all contests of the file are read; say in `[source.contests]` which is which: "name in the file" = "contest"
contest-in-file-unmapped = `contest_in_file` names a contest of the file, and `contest` does not say which it is
hint-contest-mapping = write it as a line of `[source.contests]`: "name in the file" = "contest"
contest-named-and-column = the contest is either named or taken from a column, not both
source-contest-missing = the source does not say which contest its rows belong to
hint-source-contest = add `contest = "…"`, or `contest` to `[source.columns]`
source-station-missing = the source does not say which column names the station
contest-without-constituencies = the contest `{ $id }` has no constituencies
station-constituencies-missing = nothing says the constituencies of the stations in `{ $id }`
hint-constituency-column = add `constituency` to `[source.columns]` or to `[register.columns]`
layout-column-missing = this layout needs the column `{ $key }`
column-zero = columns are counted from 1
line-column-missing = this layout needs `line`, the column that names the lines
station-range-reversed = the last station stands before the first one
line-column-among-stations = the column that names the lines is among the stations
header-rows-unused = `header_rows` has no meaning in this layout: each row is a line or is not used
alias-is-identifier = `{ $spelling }` is itself the identifier of another option
alias-ambiguous = `{ $text }` would have two meanings
source-counted-twice = `{ $id }` would be counted from protocols and from ballots
expected-localized-text = a text, or a table of texts such as { "{" } kk = "…", ru = "…", en = "…" { "}" }
name-empty = a name cannot be empty
name-translation-empty = a name needs at least one language, and no empty text
list-empty = the list cannot be empty
expected-value-or-list = one value, or a list of them
expected-value-or-table = one value, or a table of contests and values
version-not-listed = `{ $value }` is none of the listed versions
hint-choose-version = write `latest`, or one of the values of `order`
only-latest-version = of versions that are numbers or dates only the latest can be chosen, not `{ $value }`
hint-choose-latest = write `choose = "latest"`
version-invalid = `{ $value }` is no version of this order
version-column-or-value = the version is either in a column or the same for the whole source
hint-version-column = write either `column = "…"` or `value = "…"`
version-order-invalid = `{ $text }` cannot stand here, or stands here twice
hint-version-order = list the versions as they stand in the column, the earliest first; or write `order = "number"` or `"date"`
version-order-missing = one version has no order
hint-list-versions = list the versions, the earliest first; or write `order = "number"` or `"date"`
version-orders-differ = another source of this contest has versions of another order
hint-same-order = give all sources of a contest the same `order` and `choose`
choice-without-votes = `choice` names a choice in each row, and nothing says how many votes it has
votes-without-choice = `votes` are those of a choice in each row, and nothing names it
hint-add-choice-and-votes = add `choice` and `votes` to `[source.columns]`, or a table `[source.figures]`
hint-add-choice = add `choice` to `[source.columns]`, or name the columns of the choices in `[source.figures]`
hint-add-votes = add `votes` to `[source.columns]`
invalid-line-range = lines are written as 3, "3-5" or "7-"
expected-line-range = lines, such as 3, "3-5" or "7-"
hint-list-answers = list the answers as `[[contest.option]]`, with the roles `yes` and `no`
hint-list-options = list them as `[[contest.option]]`, or describe the file without a `layout`
yes-answer-unknown = no file says which answer of a question means yes
options-listed-and-found = options are either listed or as found in the files, not both
hint-remove-as-found = remove `options = "as-found"`, or the tables of the options
layout-needs-options = the options of `{ $id }` are as found, and this layout needs them listed
source-figures-missing = the source does not say where its figures stand
source-files-missing = the source does not say which files it is about
hint-add-files = add `files = "results.csv"`, relative to the folder
hint-add-key-line = write a line that begins with { $key } =
voters-per-constituency = this contest has constituencies, each with its own voters
hint-entitled-per-constituency = write `entitled` in each `[[contest.constituency]]`
date-needs-second-round = only a second round has a day of its own
second-round-too-early = the second round cannot be held before the first, { $first }
number-keys-unused = `numbers` and `cells` have no meaning in this layout
keep-needs-voter = `keep` needs the columns of the `voter`
question-columns-missing = the question has no `columns`
question-candidates-mismatch = marks, ranks and scores need one of the `candidates` for each column; names and preferences need none
separator-empty = `separator` and `order` cannot be empty
question-title-duplicate = another question has this `title`
present-senate-only = only the Senate is elected at a sitting of electors
hint-remove-present = remove `present`, or set `kind = "senate"`
present-exceeds-electors = { $present } { $present-plural ->
    [one] elector is
   *[other] electors are
} present, but there { $entitled-plural ->
    [one] is
   *[other] are
} only { $entitled }
no-such-edition = there is no such edition of the law
expect-table-empty = this table needs `ballots`, `invalid` or `stations`
revision-unsupported = this release knows the revisions 1 to { $latest }
majilis-two-contests = the Majilis is elected in two contests
