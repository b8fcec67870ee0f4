# What differs between two results of one election.

comparison-first = First
comparison-second = Second
comparison-edition = version “{ $name }” of the law
comparison-equal = No differences.
comparison-members = Parts of record.json that differ: { $members }
comparison-outcome = Outcome, { $place }
comparison-sum = Sum, { $place }
comparison-station = Station { $station }, { $place }
comparison-station-first = Station { $station }, { $place }: in the first result only
comparison-station-second = Station { $station }, { $place }: in the second result only
comparison-none = none
comparison-stations = { $place }: { $stations } { $stations-plural ->
        [one] station differs
       *[other] stations differ
    }
comparison-gone = { $findings } { $findings-plural ->
        [one] remark is
       *[other] remarks are
    } gone
comparison-new = { $findings } new { $findings-plural ->
        [one] remark
       *[other] remarks
    }
comparison-more = and { $more } more; --json has all
comparison-follows = The second replaces the first.
comparison-precedes = The first replaces the second.
comparison-fork = FORK: both say that they replace the same result, { $sha256 }. The commission has to say which one stands.
observed-agree = Stations that agree: { $agreeing } of { $stations }. Figures that differ: { $differences } of { $figures }.
observed-of = Compared with: { $contests }.
observed-differences = In the result → in your files:
observed-other-outcome = Your figures would change the outcome:
observed-same-outcome = Your figures would change no outcome, if all others are right.
observed-outcome-unknown = These figures do not show whether the outcome would change.
observed-unknown-stations = Not compared ({ $all }): { $list }. The result has no such station with these candidates.
observed-ambiguous-stations = Not compared ({ $all }): { $list }. Each fits several rows of the result. Add a column with the region, or name the contest with --against: { $contests }.
observed-unknown-accounts = Not compared: { $list }. The result does not state these figures. To compare the rest, remove them from your files.
observed-merged-stations = Not compared ({ $all }): { $list }. The result has only the sum of each with other stations. Give one row for every station of that sum.
observed-unknown-names = Not compared: the votes of { $list }. Write these names as the result does.
