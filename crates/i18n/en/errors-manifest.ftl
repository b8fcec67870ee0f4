annulled-twice = the vote in `{ $place }` is annulled twice
hint-keep-one-annulment = keep one of the two annulments
annulment-needs-place = an annulment must name exactly one `station`, `region` or `constituency`
senate-annulled-whole = a senator's election can only be annulled as a whole
hint-annul-constituency = annul the constituency
annulment-before-vote = the annulment is dated before the vote on { $voting_day }
repeat-before-annulment = the repeat voting is dated before the annulment on { $date }
hint-correct-date = correct the date
votes-again-missing = the law does not say whether this place votes again; add `votes_again = true` or `false`
must-vote-again = this place has to vote again (Law on Elections, Art. { $article })
repeat-election-required = a repeat election follows this annulment, not repeat voting (Law on Elections, Art. { $article }); certify it as a new election
repeat-date-unneeded = a place that does not vote again cannot have a `repeat_date`
part-listed-twice = the part `{ $part }` is listed twice
part-signers-missing = the required signers of this result are not specified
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
} cannot have reported out of { $stations }
reported-needs-stations = `reported` needs `stations`
hint-add-stations = specify the number of stations: stations = 12
commission-empty = the commission has no members
hint-add-member = add `[[commission.member]]`
must-sign-out-of-range = `must_sign` cannot be { $number } with { $all } { $all-plural ->
    [one] member
   *[other] members
}
hint-must-sign-range = write a number from { $majority } to { $all }: a decision requires a majority of all members (Law on Elections, Art. 20)
too-few-keys = { $must_sign } members must sign, but only { $keys } of { $all } { $keys-plural ->
    [one] has
   *[other] have
} a key
hint-add-keys = add the keys of the other members
member-id-invalid = `{ $id }` is not a valid member identifier
hint-member-id = use 1 to 32 of the characters a-z, 0-9, - and _, starting with a letter or digit; it becomes the name of the signature file
member-listed-twice = the member `{ $member }` is listed twice
no-contests = the election has no contest
hint-add-contest = add a table `[[contest]]`
contest-listed-twice = the contest `{ $contest }` is listed twice
custom-rule-missing = a custom contest needs a rule
hint-add-rule = add a table `[contest.rule]`
hint-remove-amends = remove `amends_constitution`, or set `kind = "referendum"`
regions-need-referendum = only a referendum needs a majority of regions
hint-remove-announced-regions = remove `announced_regions`, or set `kind = "referendum"`
kurultai-not-majilis = on the date of this election the Kurultai is elected, not the Majilis
majilis-not-kurultai = on the date of this election the Majilis is elected, not the Kurultai
hint-set-kind = set `kind = "{ $kind }"`, or correct the date
level-needs-maslikhat = only a maslikhat has a level
hint-remove-level = remove `level`, or set `kind = "maslikhat"`
rule-set-by-law = the law defines the rule for this kind of contest, so it cannot have its own
hint-remove-rule = remove `[contest.rule]`, or set `kind = "custom"`
votes-each-zero = a voter must have at least one vote
votes-each-fixed = in this kind of contest a voter has one vote
hint-remove-votes-each = remove `votes_each`, or set `kind = "custom"` and add a rule
announced-regions-too-many = the number of regions with a majority exceeds the total of { $of } { $of-plural ->
    [one] region
   *[other] regions
}
kind-is-nationwide = this kind of contest treats the whole nation as one constituency
constituencies-listed-and-found = constituencies can be listed or taken from the files, but not both
constituencies-missing = this kind of contest is held in constituencies, but none is listed
hint-add-constituencies = if all stations are in one constituency, write `constituency = [{ "{" } id = "1" { "}" }]` here; otherwise `constituencies = "as-found"`, or a table `[[contest.constituency]]` for each
contest-has-no-options = the contest has no candidate or list on its ballot paper
hint-add-options = add tables `[[contest.option]]` in the order of the ballot paper
constituency-listed-twice = the constituency `{ $constituency }` is listed twice
constituency-has-no-options = the ballot paper of the constituency `{ $constituency }` is empty
hint-add-constituency-options = add `[[contest.constituency.option]]` to it, or `[[contest.option]]` to the contest
option-listed-twice = the option `{ $id }` is on the ballot paper twice
option-id-reserved = `{ $id }` is reserved for a line of the protocol
hint-rename-option = give the option another identifier
answer-without-question = the option `{ $id }` is an answer, but the contest is not a question
answer-role-missing = the option `{ $id }` of a question needs the role `yes` or `no`
option-role-duplicate = the option `{ $id }` has the same role as another one on the ballot paper
registration-zero = registration order starts at 1, but `{ $id }` has 0
yes-option-missing = the question has no option with the role `yes`
no-option-missing = the question has no option with the role `no`
nobody-electable = nobody on the ballot paper can be elected
follows-needs-second-round = only a second round can follow another contest
hint-set-round = set `round = 2`
lone-second-round = a second round without its first round uses the date of the election and the two candidates on its ballot paper
hint-add-follows = remove this line, or add `follows = "…"` with the identifier of the first round
round-out-of-range = the round must be 1 or 2
not-first-round = `{ $contest }` is not a first round of this kind
decision-duplicate = another decision already answers this question
decision-for-missing-figure = a decision cannot replace a missing figure
lot-for-legal-question = a question of law cannot be decided by lot
method-of-other-rule = this method belongs to another rule
hint-expected-one-of = write one of: { $known }
key-unused-in-ranked = `{ $key }` does not apply to a ranked count
hint-remove-or-change-rule = remove it, or choose another rule
ranked-from-parts = a ranked count needs all ballots at once, and cannot be added up from parts
hint-ranked-single-manifest = list all ballot files in one election.toml, without `part` and `[[below]]`
ranked-against-all = a ranked count has no rule for votes against all
hint-remove-role = remove its `role`: the option is then counted like a candidate, and can win
hint-record-ruling = record the ruling of a commission or a court, with `by = "ruling"`
decision-incomplete = a decision must list both those it concerns and those it chose
decision-chose-outsider = the decision chose `{ $name }`, who is not among those it concerns
decision-constituency-missing = the decision does not specify its constituency
named-twice = `{ $id }` is named twice
accepted-twice = `{ $code }` is accepted twice
hint-keep-one-acceptance = keep one of the two acceptances
invalid-digest = not a valid SHA-256 digest of { $of }
noun-record-json = a record.json
noun-commission = a commission
hint-digest-format = write the 64 hex digits that `saylau verify` shows for a result, or with --commission for a commission
merged-row-too-short = a merged row needs at least two stations
hint-list-merged-stations = list all stations of the row
merged-station-twice = the station `{ $station }` is listed twice
hint-join-lists = merge the two lists
noun-identifier = an identifier
identifier-whitespace = the identifier `{ $text }` begins or ends with whitespace
hint-remove-whitespace = remove the whitespace
invisible-character = { $what } cannot contain the invisible character U+{ $code }
hint-retype-text = retype the text without it
noun-name = a name
placeholder-text = `{ $value }` is not a valid { $what }
hint-replace-placeholder = enter the actual { $what }
hint-write-date = write a date, such as 2004-09-19
no-such-date = there is no such date
time-not-allowed = expected a date without a time
region-listed-twice = the region `{ $id }` is listed twice
stations-set-by-register = the register already determines the number of stations
hint-remove-stations = remove `stations`
region-stations-partial = only { $count } of { $regions } regions { $count-plural ->
    [one] states its number of stations
   *[other] state their number of stations
}
hint-region-stations = state it for every region, or give the total before the first region
region-stations-overflow = the total number of stations in the regions is too large
hint-correct-numbers = correct the numbers
region-stations-mismatch = the regions have { $sum } { $sum-plural ->
    [one] station
   *[other] stations
} in total, not { $stated }
item-not-found = there is no { $what } `{ $name }`
hint-known-values = { $meant }expected one of: { $names }
party-listed-twice = the party `{ $id }` is listed twice
invalid-colour = a colour must be `#` followed by six hexadecimal digits
hint-colour-format = for example, `#0d2f6e`
hint-add-party = add a table `[[party]]`
rule-key-missing = this rule needs `{ $key }`
seats-zero = there must be at least one seat
key-unused-in-rule = `{ $key }` does not apply to this rule
invalid-threshold = a threshold (`bar`) needs exactly one of `more_than` and `not_less_than`
hint-share-format = write a percentage as "7" or "7.5", or a fraction as "2/3"
invalid-share = `{ $text }` is not a share
contest-is-nationwide = this contest treats the whole nation as one constituency
same-separator = the thousands separator and the decimal separator must differ
invalid-number-mark = the separator must be one of { $listed }
skip-rule-invalid = each rule needs exactly one of `equals`, `starts_with` and `empty = true`
hint-several-skip-rules = use a separate rule for each condition
skip-text-empty = an empty text would skip every row
hint-use-empty = use `empty = true` for an empty cell
table-keys-unused = `header_rows`, `skip_rows`, `numbers` and `cells` do not apply to this layout
protocol-layouts = `wide`, `columns` or `long`
ballot-layouts = `choice`, `marks`, `form` or `cvr`
layout-of-other-kind = the layout of this kind of source must be { $layouts }
key-unused-in-layout = `{ $key }` does not apply to this layout
other-contests-needs-column = `other_contests` applies only if a column names the contest
hint-source-contests = all contests in the file are read; map them in `[source.contests]`: "name in the file" = "contest"
contest-in-file-unmapped = `contest_in_file` requires `contest`
hint-contest-mapping = write it as a line of `[source.contests]`: "name in the file" = "contest"
contest-named-and-column = the contest can be named or taken from a column, but not both
source-contest-missing = the source does not say which contest its rows belong to
hint-source-contest = add `contest = "…"`, or `contest` to `[source.columns]`
source-station-missing = the source does not say which column names the station
contest-without-constituencies = the contest `{ $id }` has no constituencies
station-constituencies-missing = the constituencies of the stations in `{ $id }` are not specified
hint-constituency-column = add `constituency` to `[source.columns]` or to `[register.columns]`
layout-column-missing = this layout needs the column `{ $key }`
column-zero = columns are numbered from 1
line-column-missing = this layout needs `line`, the column that names the lines
station-range-reversed = the last station comes before the first one
line-column-among-stations = the column that names the lines is among the stations
header-rows-unused = `header_rows` does not apply to this layout: each row is either a line or ignored
alias-is-identifier = `{ $spelling }` is already the identifier of another option
alias-ambiguous = `{ $text }` would have two meanings
source-counted-twice = `{ $id }` would be counted from protocols and from ballots
expected-localized-text = a string, or a table of strings such as { "{" } kk = "…", ru = "…", en = "…" { "}" }
name-empty = a name cannot be empty
name-translation-empty = a name needs at least one language, and none may be empty
list-empty = the list cannot be empty
expected-value-or-list = one value, or a list of them
expected-value-or-table = one value, or a table of contests and values
version-not-listed = `{ $value }` is not one of the listed versions
hint-choose-version = write `latest`, or one of the values of `order`
only-latest-version = with numbered or dated versions only the latest can be chosen, not `{ $value }`
hint-choose-latest = write `choose = "latest"`
version-invalid = `{ $value }` is not a valid version for this `order`
version-column-or-value = the version must come either from a column or from one value for the whole source
hint-version-column = write either `column = "…"` or `value = "…"`
version-order-invalid = `{ $text }` is not allowed here, or is listed twice
hint-version-order = list the versions as they appear in the column, earliest first; or write `order = "number"` or `"date"`
version-order-missing = a single version does not define an order
hint-list-versions = list the versions, earliest first; or write `order = "number"` or `"date"`
version-orders-differ = another source of this contest orders its versions differently
hint-same-order = give all sources of a contest the same `order` and `choose`
choice-without-votes = `choice` is set, but there is no column for its votes
votes-without-choice = `votes` is set, but there is no column for the choice
hint-add-choice-and-votes = add `choice` and `votes` to `[source.columns]`, or a table `[source.figures]`
hint-add-choice = add `choice` to `[source.columns]`, or name the columns of the choices in `[source.figures]`
hint-add-votes = add `votes` to `[source.columns]`
invalid-line-range = lines are written as 3, "3-5" or "7-"
expected-line-range = lines, such as 3, "3-5" or "7-"
hint-list-answers = list the answers as `[[contest.option]]`, with the roles `yes` and `no`
hint-list-options = list them as `[[contest.option]]`, or describe the file without a `layout`
yes-answer-unknown = the files do not specify which answer means yes
options-listed-and-found = options can be listed or taken from the files, but not both
hint-remove-as-found = remove `options = "as-found"`, or the tables of the options
layout-needs-options = the options of `{ $id }` are taken from the files, but this layout needs them listed
source-figures-missing = the source does not say where its figures are
source-files-missing = the source does not list any files
hint-add-files = add `files = "results.csv"`, relative to the folder
hint-add-key-line = add a line that begins with { $key } =
voters-per-constituency = this contest has constituencies, each with its own voters
hint-entitled-per-constituency = write `entitled` in each `[[contest.constituency]]`
date-needs-second-round = only a second round can have its own date
second-round-too-early = the second round cannot be held before the first, { $first }
number-keys-unused = `numbers` and `cells` do not apply to this layout
keep-needs-voter = `keep` requires the `voter` columns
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
no-such-edition = unknown edition of the law
expect-table-empty = this table needs `ballots`, `invalid` or `stations`
revision-unsupported = this version supports revisions 1 to { $latest }
majilis-two-contests = the Majilis is elected in two contests
