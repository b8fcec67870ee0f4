# What `saylau inspect` and `saylau init` say of files nobody has described.

inspect-file = { $file }: { $bytes } { $bytes-plural ->
    [one] byte
   *[other] bytes
} of text, { $rows } { $rows-plural ->
    [one] row
   *[other] rows
}
inspect-file-part = { $file }: the first { $bytes } bytes of text, { $rows } { $rows-plural ->
    [one] row
   *[other] rows
}; the rest was not looked at
inspect-files-more = and { $files } more { $files-plural ->
    [one] file
   *[other] files
} with the same columns, { $rows } { $rows-plural ->
    [one] row
   *[other] rows
}
inspect-unread = { $files } more { $files-plural ->
    [one] file with the same columns was
   *[other] files with the same columns were
} not looked at, because the first were enough
inspect-table = { $rows } { $rows-plural ->
    [one] row
   *[other] rows
} and { $columns } { $columns-plural ->
    [one] column
   *[other] columns
}, separated by { $delimiter }; { $header } { $header-plural ->
    [one] row
   *[other] rows
} before the data
inspect-separator-comma = commas
inspect-separator-semicolon = semicolons
inspect-separator-tab = tabs
inspect-separator-bar = |
inspect-layout-wide = A row seems to be the protocol of a station.
inspect-layout-long = A row seems to be one figure of a protocol.
inspect-layout-choice = A row seems to be a ballot that names its choice.
inspect-layout-marks = A row seems to be a ballot with a column for each candidate.
inspect-layout-columns = A column seems to be the protocol of a station. Below, the lines of the file are the columns, and a line is the position of a column.
inspect-layout-cvr = A row seems to be a ballot with all of its contests, as { $system } exports them.
inspect-contest = Contest of the ballots: { $contest }; choices: { $choices }.
inspect-contest-ranked = Its ballots are ranked.
inspect-contest-votes = A voter has { $votes } votes in it.
inspect-layout-register = A row seems to be a station of the register.
inspect-layout-unknown = It is not clear what a row stands for.
inspect-station = A station is named by the columns: { $columns }.
inspect-notes-above = A note above the header, line { $line }: { $text }
inspect-notes-below = A note below the data, line { $line }: { $text }
inspect-totals = { $rows } { $rows-plural ->
    [one] row has
   *[other] rows have
} totals and no data, the first in line { $line }: { $text }
inspect-headers-again = { $rows } { $rows-plural ->
    [one] row repeats
   *[other] rows repeat
} the header, the first in line { $line }: { $text }
inspect-sections = { $rows } { $rows-plural ->
    [one] row names
   *[other] rows name
} the place of the rows below, the first in line { $line }: { $text }
inspect-last-sum = The last row is the sum of the rows above, although nothing says so.
inspect-ragged = { $rows } { $rows-plural ->
    [one] row has
   *[other] rows have
} a different number of cells, the first in line { $line }: { $text }
inspect-broken = { $rows } { $rows-plural ->
    [one] row is
   *[other] rows are
} not UTF-8 text, the first in line { $line }: { $text }
inspect-strange = not a whole number, line { $line }: { $cell }
inspect-columns = Columns
inspect-relations = Sums that are right ({ $rows } { $rows-plural ->
    [one] row
   *[other] rows
} compared)
inspect-relations-none = No column is the sum of others.
inspect-holds-everywhere = { $rows-plural ->
    [one] in the only row
   *[other] in all { $rows } rows
}
inspect-holds-but = in all but { $exceptions } of { $rows } rows, the first at { $place }
inspect-contradictions = Checks, if the columns mean what they seem to
inspect-contradiction = { $heading } in { $rows } { $rows-plural ->
    [one] row
   *[other] rows
}, the first at { $place }
inspect-no-contradictions = no row contradicts itself
inspect-route = Route: { $route }
inspect-toml = An election.toml to start from; saylau init writes it into a folder
inspect-blank = { $cells } blank
inspect-different = { $values } different
inspect-different-more = more than { $values } different
inspect-type-empty = empty
inspect-type-numbers = numbers
inspect-type-marks = marks
inspect-type-other-numbers = numbers with fractions or below zero
inspect-type-dates = dates
inspect-type-text = text
inspect-role-station = station
inspect-role-region = region
inspect-role-place = place
inspect-role-constituency = constituency
inspect-role-version = version of the protocol
inspect-role-ballot = number of the ballot
inspect-role-contest = contest
inspect-role-choice = choice
inspect-role-party = party
inspect-role-votes = votes
inspect-role-part = part of { $account }
inspect-role-option = candidate or list
inspect-role-later-preference = later preference
inspect-role-weight = how many ballots
inspect-role-row-number = number of the row
inspect-role-beside = not counted
inspect-role-empty = –
inspect-role-unknown = ?
init-written = { $file } written.
init-fill-in = Fill in the tables first: { $files }
init-profile = Read with the profile { $profile }, which has the same columns. To read the file without it, add --profile none.
init-open = Still open; fill it in before anything can be decided:
init-check = Assumed; please check:
init-open-date = the day of voting (date)
init-open-options = the candidates or lists on the ballot paper ([[contest.option]])
init-open-station = the column that names the station
init-open-rule = the rule that decides: --rule, or [contest.rule]
init-open-seats = how many seats there are: --seats, or seats in [contest.rule]
init-open-stations = how many stations there are and how many have reported (stations, reported): the file says that the count is not complete
init-open-answers = which choices are the answers yes and no (role)
init-copy = The figures were copied into { $file }, and the copy is counted: compare it with the original. To count the original itself, describe it (docs/guides/describing.md).
init-then = Then: { $command }
tally-read = { $file }: { $rows } { $rows-plural ->
    [one] row
   *[other] rows
} counted{ $aside-any ->
    [no] {""}
   *[yes] , { $aside } not counted
}
tally-aside = { $message } Its row is not counted: correct it and run the command again.
tally-more = and { $more } more; saylau inspect shows the files
tally-blank = Blank ballots
tally-overvoted = Ballots with too many marks
tally-equal = { $first } and { $second } have the same number of votes
tally-stations = { $stations } stations
