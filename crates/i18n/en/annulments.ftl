# Annulments and repeat voting, and the notices at the top of a result.

annulment-decision = { $area ->
    [station] { $count ->
        [one] The vote at station { $places } is annulled
       *[other] The vote at stations { $places } is annulled
    }
    [region] The vote in { $places } is annulled
    [constituency] { $count ->
        [one] The vote in constituency { $places } is annulled
       *[other] The vote in constituencies { $places } is annulled
    }
   *[whole] The whole vote is annulled
} ({ $author }, { $date }): { $reason }.
annulment-awaited = Repeat voting is awaited.
annulment-repeated = The repeat voting of { $date } is counted instead.
annulment-seat-open = Nobody is elected there until a repeat election.
annulment-not-counted = The annulled figures are not counted.
annulment-covered = A later annulment also covers this place.
annulment-turnout = Turnout is { $without } without the annulled places, and { $with } with them.
annulment-repeat-elections = Constituencies with a repeat election to come: { $number }.
annulment-repeat-votings = Regions or constituencies with repeat voting to come: { $number }.

section-annulled = Annulled figures, not counted
column-annulment = Number of the annulment
annulled-stations = { $count ->
    [one] Station { $list }
   *[other] Stations { $list }
}
annulled-no-protocol = Without a protocol: { $list }.
annulled-withheld = The figures are withheld, because they could reveal a vote.
annulled-corrected = Corrected before the annulment at station { $station }: { $figure }, { $old } → { $new } ({ $author }, { $date }: { $reason }).

notice-withdrawn = Withdrew, but stayed on the ballot paper: { $list }.
notice-dropped-out = Withdrew before the runoff: { $list }.
notice-corrected = Stations with corrected figures: { $list }.

finding-repeat-voting-pending = The vote at station { $station } is annulled, and its repeat voting has no figures yet.
    .heading = Repeat voting is awaited
    .help = Add the figures with --repeat-voting FILE --repeat-date DAY. Until then, certify with --provisional.

step-annulled = The vote at { $stations } { $stations-plural ->
    [one] station
   *[other] stations
} is annulled by a decision of { $date }. The annulled figures are not counted.
step-repeat-voting-counted = The repeat voting of { $date } at { $stations } { $stations-plural ->
    [one] station
   *[other] stations
} is counted instead.
step-repeat-voting-awaited = Repeat voting at { $stations } { $stations-plural ->
    [one] station
   *[other] stations
} is awaited.
step-annulled-seat-open = No vote is left to count, so nobody is elected until a repeat election.
step-quorum-by-reading = If { $reading }, then { $took_part } of { $entitled } took part.
step-quarter-of-stations-annulled = The vote is annulled at { $annulled } of { $all } stations, which is at least a quarter. The Central Election Commission may refuse to recognise the election.
step-quarter-of-regions-annulled = The vote is annulled in { $annulled } of { $all } regions, which is at least a quarter. The Central Election Commission may refuse to recognise the election.
word-reading-without-annulled = annulled stations count neither in the electorate nor in the turnout
word-reading-with-annulled-voters = annulled stations count in the electorate only
word-reading-with-annulled-ballots = annulled stations count in the electorate and in the turnout
annulment-places = { $area ->
    [station] { $count ->
        [one] Station { $places }
       *[other] Stations { $places }
    }
    [region] { $places }
    [constituency] { $count ->
        [one] Constituency { $places }
       *[other] Constituencies { $places }
    }
   *[whole] The whole vote
}
mark-annulled = annulled
annulled-not-counted = { $votes } not counted
observed-annulled-stations = Not compared ({ $all }): { $list }. { $act }
observed-repeated-stations = Compared with the repeat voting ({ $all }): { $list }. { $act }
outcome-annulled = The vote is annulled. { $outcome }
