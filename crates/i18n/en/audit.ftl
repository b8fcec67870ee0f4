# What an audit by hand says: the plan, the stations that were drawn, what their paper shows.

audit-heading = { $contest }: audit by hand, risk limit { $limit }
audit-plan = If no error is found, the outcome is confirmed after draw { $draws }: about { $stations } of { $all-stations } stations, with { $ballots } of { $all-ballots } ballots.
audit-plan-too-many = More than { $draws } draws would be needed to confirm the outcome.
audit-dear = A full recount costs no more and leaves no risk: do that instead.
audit-dearest = Hardest to rule out: { $change }.
audit-in-constituency = { $change } (constituency { $constituency })
audit-bound = A station holds at most as many ballots as this line of its protocol says: { $line }. Check that number against another source.
audit-next = Publish every protocol first, then roll at least 24 digits with dice in public, and use them as the seed:
audit-together = { $row } is one row for several stations: { $stations }. Count them all and write down the sum.
audit-fetch = Stations to count by hand, in this order: { $stations }
audit-more = … and { $stations } more
audit-risk = The risk after draw { $draws } is { $risk }; the limit is { $limit }.
audit-exactly = Exactly: { $fraction }
audit-exactly-in-file = The exact fraction is in { $file }.
audit-agree = Every protocol that was checked ({ $stations } in all) agrees with what was found.
audit-differ = The count by hand differs from { $differing } of the protocols checked ({ $stations } in all). Reported → found:
audit-confirmed = Confirmed: the ballots of the stations drawn support the outcome.
audit-draw-on = Not confirmed yet. The next stations to count are in the sheet, with empty cells.
audit-count-all = Count every station again. That count is the result.
audit-because-changed = With what was found, the outcome is not the reported one (constituency { $constituency }).
audit-because-more-ballots = Station { $station } has more ballots than its upper bound.
audit-because-whole-bound = Station { $station } has the largest possible error, so no further station could confirm the outcome.
audit-because-too-many-draws = More than { $draws } draws would be needed.
audit-holds = The audit holds: it follows from the result, the seed and the counts.
audit-fails = The audit is NOT verified. { $failed } { $failed-plural ->
        [one] check
       *[other] checks
    } failed.
audit-sheet-title = Count by hand
audit-sheet-figure = Ballots
audit-sheet-counted = Counted
audit-sheet-signed = Date, names and signatures
audit-no-draw = The draw's audit.json is not next to this sheet, so a risk limit of 5% is assumed. If the stations were drawn for another limit, specify it with --risk.
