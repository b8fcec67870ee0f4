# What `saylau init` and `saylau tally` say about files.

init-written = { $file } written.
init-fill-in = Fill in the tables first: { $files }
init-open = Missing; fill this in before the outcome can be decided:
init-check = Assumed; please check:
init-open-date = the day of voting (date)
init-open-rule = the rule that decides: --rule, or [contest.rule]
init-open-seats = how many seats there are: --seats, or seats in [contest.rule]
init-then = Then: { $command }
tally-read = { $file }: { $rows } { $rows-plural ->
    [one] row
   *[other] rows
} counted{ $aside-any ->
    [no] {""}
   *[yes] , { $aside } not counted
}
tally-aside = { $message } Its row is not counted: correct it and run the command again.
tally-more = and { $more } more
tally-blank = Blank ballots
tally-overvoted = Ballots with too many marks
tally-equal = { $first } and { $second } have the same number of votes
tally-stations = { $stations } stations
