# Words of report.html.

page-languages = Languages

kind-president = Election of the President
kind-majilis-list = Seats of the Majilis by party lists
kind-kurultai-list = Seats of the Kurultai by party lists
kind-majilis-constituency = Seats of the Majilis in single-mandate constituencies
kind-akim = Election of the akim
kind-recall = Recall of a deputy
kind-senate = Election of senators
kind-maslikhat = Election of deputies of maslikhats
kind-referendum = Republican referendum
kind-majilis = Election of the Majilis
kind-several = Elections
round-first = first round
list-and = { $first } and { $last }
constituency-number = Constituency { $number }
quorum-turnout = Turnout against the quorum
round-second = second round

section-elected = Elected
elected-from-list = { $name } (no. { $position } on the list)
elected-unnamed = { $seats } { $seats-plural ->
    [one] deputy
   *[other] deputies
}, not named
all-constituencies = All constituencies together
section-votes = Votes
section-how = How it was decided
section-flags = Please note
section-assumed = Assumed
section-waiting = Waiting for a runoff
findings-no-warnings = No warnings about the figures.
section-ballots = Ballots
section-regions = By region
section-constituencies = By constituency
section-findings = Warnings and notes
section-decisions = Recorded decisions
section-acceptances = Accepted by the commission
section-accepted-below = Accepted by lower commissions
section-law = The law
section-inputs = Inputs
section-verify = Check it yourself
section-parameters = Parameters
page-contents = On this page

reason-findings = { $findings } { $findings-plural ->
    [one] error
   *[other] errors
} must be corrected before the result can be certified.

base-of-votes = Percentages are of { $base } valid { $base-plural ->
    [one] vote
   *[other] votes
}.
base-of-ballots = Percentages are of { $base } { $base-plural ->
    [one] ballot
   *[other] ballots
}, spoilt ones included.
base-with-abstentions = Percentages are of { $base } { $base-plural ->
    [one] ballot
   *[other] ballots
}, including abstentions and any spoilt ballots.
needed-by-lists = The threshold is { $least } { $least-plural ->
    [one] vote
   *[other] votes
} ({ $bar })
needed-to-win = { $least } { $least-plural ->
    [one] vote was
   *[other] votes were
} needed to win ({ $bar })
needed-to-adopt = { $least } { $least-plural ->
    [one] vote was
   *[other] votes were
} needed to adopt it ({ $bar })

column-option = On the ballot paper
column-round = Round
column-votes = Votes
column-share = Share
column-seats = Seats
column-result = Result
column-list = List
column-region = Region
column-arithmetic = Exact comparison
column-cleared = cleared
column-not-cleared = not cleared
column-majority = a majority
column-no-majority = no majority
column-integer = Integer part
column-remainder = Remainder
column-extra = One more seat
column-last = Average of the last seat
column-next = Average of one more
column-account = Line of the protocols
column-number = Number
column-stations = Stations
column-turnout = Turnout
column-constituency = Constituency
column-leader = Most votes
column-outcome = Outcome
column-finding = What was found
column-accepted = Accepted
column-place = Place
column-station = Station
column-question = Vote
column-among = To choose from
column-chosen = Chosen
column-author = Decided by
column-date = Date
column-reason = Reason
column-about = About
column-parameter = Parameter
column-value = Value
column-since = Since
column-source = Source
column-file = File
column-read = Rows read
column-counted = Counted
column-set-aside = Not counted
column-bytes = Bytes
column-read-from = Read from

mark-elected = elected
mark-vacant = { $vacant } vacant
mark-short = { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} short
mark-short-nationally = { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} short nationally
mark-runoff = runoff
mark-open = to be decided
mark-yes = yes
mark-no = no

caption-bar = Threshold: { $bar }
caption-nation-bar = Threshold in the nation: { $bar }
close-national-threshold = No margins are given under a national threshold: a ballot in one constituency can move seats in the others.
caption-regions = Each region needs { $bar }
caption-quotas = Votes divided by the quota
caption-averages = Seats by highest averages

accounts-turnout = Turnout
account-on_list = Voters on the lists
account-electors = Electors on the lists
account-present = Electors present
account-received = Ballots received by the commissions
account-issued = Ballots issued to voters
account-issued_outside = of them outside the premises
account-unused = Unused ballots, cancelled
account-lost = Ballots lost
account-unaccounted = Ballots not entered on receipt
account-in_boxes = Ballots found in the boxes
account-in_mobile_boxes = of them in mobile boxes
account-invalid = Invalid (spoilt) ballots
account-blank = of them without a mark
account-overvoted = of them with too many marks
account-abstained = Abstentions
account-invalid-or-abstained = Abstentions and invalid ballots
account-valid = Valid ballots
account-not_counted = Valid ballots that are not counted
account-partial = reported by { $reported } of { $stations } { $stations-plural ->
    [one] station
   *[other] stations
}
fact-stations = { $figure } { $figure-plural ->
    [one] station
   *[other] stations
}
fact-voters = { $figure } { $figure-plural ->
    [one] voter
   *[other] voters
}
fact-electors = { $figure } { $figure-plural ->
    [one] elector
   *[other] electors
}
fact-ballots = { $figure } { $figure-plural ->
    [one] ballot
   *[other] ballots
}
fact-spoilt = { $figure } spoilt
fact-abstained = { $figure } abstained
fact-spoilt-or-abstained = { $figure } abstained or spoilt
fact-turnout = { $figure } turnout
fact-assumptions = { $figure } { $figure-plural ->
    [one] assumption
   *[other] assumptions
}
fact-warnings = { $figure } { $figure-plural ->
    [one] warning
   *[other] warnings
}
outcome-in-constituencies = { $outcome } in { $places } { $places-plural ->
    [one] constituency
   *[other] constituencies
}
outcome-in-regions = { $outcome } in { $places } { $places-plural ->
    [one] region
   *[other] regions
}

regions-pooled = Regions too small to keep the ballot secret are pooled with others, and these regions are not listed.
regions-shortened = Only the { $columns } with the most votes are shown; results.csv has all of them.
section-map = The regions on a map
map-colour = The colour shows
map-tie = equal votes

section-stations = Polling stations

histogram-share = Stations by share of votes: { $option }
histogram-leader = Stations by the share of whoever has the most votes

section-mappings = Where each figure comes from
mappings-note = A wrong column is easily missed, because its figures may not contradict anything. Anyone who has the files can compare.
mappings-more = { $shown } of { $all } ways in which files were read. All of them are in record.json.
mapping-files = { $named } and { $more } more
mapping-contest = The vote “{ $contest }” is called “{ $called }” in the file.
mapping-where = Only rows with one of these texts in { $column }: { $texts }.
mapping-check = These rows were only compared with the count.
mapping-text = “{ $text }”
mapping-withheld = texts on ballots that are not published
mapping-column = column { $position }
mapping-row = row { $position }
mapping-name = name of the file
mapping-folder = folder of the file
mapping-sheet = name of the sheet
meaning-ballot = Number of the ballot
meaning-choice = Choice on the ballot
meaning-constituency = Constituency
meaning-contest = Vote
meaning-first_station = First station
meaning-last_station = Last station
meaning-line = Name of the line
meaning-option = Candidate, list or line of the protocol
meaning-region = Region
meaning-station = Station
meaning-version = Version of the protocol
meaning-votes = Number

findings-none = Nothing was found.
findings-listed = The most important ones
findings-unlisted = Showing { $listed } of { $found }. All of them are in findings.csv.
found-blocking = { $found } { $found-plural ->
    [one] error
   *[other] errors
}
found-warning = { $found } { $found-plural ->
    [one] warning
   *[other] warnings
}
found-note = { $found } { $found-plural ->
    [one] note
   *[other] notes
}
found-accepted = { $found } accepted
rows-set-aside = { $rows } { $rows-plural ->
    [one] row is not counted. It is in rejected.csv, with the reason
   *[other] rows are not counted. They are in rejected.csv, each with the reason
}.
decision-lot = lot
decision-ruling = ruling
edition-digest = SHA-256 of the parameters

verify-record = This is the SHA-256 checksum of record.json, which stands for the whole result. Compare it with the published or signed one:
verify-outputs = To check that no file of the result was changed, run in its folder:
verify-inputs = To check that the input files are unchanged, run in their folder:
verify-again = To check that the input files give this result, run:
verify-note = record.json has the sums, the law that was applied and every step, so any other program can check the result, too.
verify-second = checks this result in a browser, without a network: a second program, written independently of the first.
verify-made = Made by { $program }.

parameter-president-term-years = Term of the President, years
parameter-president-rule = Election of the President
parameter-list-seats = Seats distributed among party lists
parameter-list-bar-percent = Threshold for party lists, not less than, per cent
parameter-single-list = Where only one list clears the threshold
parameter-single-list-factor = Factor for the next list
parameter-single-list-least-seats = Least number of seats of the next list
parameter-constituency-seats = Seats of single-mandate constituencies
parameter-constituency-rule = Rule in single-mandate constituencies
parameter-constituency-tie = Majilis: a tie in a constituency
parameter-assembly-seats = Deputies elected by the Assembly of the People
parameter-senators-per-region = Senators elected in each region
parameter-appointed-senators = Senators appointed by the President
parameter-senate-quorum = Quorum of an election of a senator
parameter-own-quorum = Quorum: the share of voters who must cast a ballot
parameter-base = Percentages are of
parameter-against-all = Against all on the ballot paper
parameter-parliament-majority = Where the majority is laid down
parameter-second-round-tie = Equal votes in a runoff
parameter-maslikhat-seats = How the seats of a maslikhat are filled
parameter-maslikhat-list-bar-percent = Maslikhats: threshold for party lists, not less than, per cent
parameter-maslikhat-single-list-factor = Maslikhats: factor for the next list
parameter-maslikhat-single-list-least-seats = Maslikhats: least number of seats of the next list
parameter-maslikhat-equal-votes = Maslikhats: equal votes among more than two candidates
parameter-referendum-rule = Rule of the referendum
parameter-referendum-regions = Regions that must have a majority
parameter-law-on-elections = Text of the Law on Elections on rounds and sittings
parameter-runoff-drop-out = A drop-out from a runoff
parameter-sole-candidate = An election with one candidate
parameter-runoff-least-percent = Least share in a runoff for Parliament, %
parameter-maslikhat-runoff-least-percent = Least share in a runoff for a maslikhat, %
parameter-list-seating = Who takes a list's seats
parameter-recall = Recall of a deputy

# The first words of the page. A sentence that begins with “then-” follows a name.

headline-leading = { $option } is leading.
headline-equal = Equal votes so far.
headline-no-votes = No votes yet.
headline-counting = The count is under way.
headline-open = Not decided yet.
headline-seats = { $option } wins { $all-plural ->
    [one] the only seat
   *[other] { $seats } of the { $all } seats
}.
headline-no-first = { $option } win { $seats } { $seats-plural ->
    [one] seat
   *[other] seats
} each, of { $all }.
headline-majority = { $party } has a majority: { $seats } of the { $all } seats.
headline-most-seats = { $party } has the most seats: { $seats } of { $all }.
headline-filled = { $seats } of the { $all } seats { $seats-plural ->
    [one] is
   *[other] are
} filled.
headline-all-filled = { $all-plural ->
    [one] The seat is
   *[other] All { $all } seats are
} filled.
headline-deputies-elected = { $seats-any ->
    [no] No deputy is
   *[yes] { $seats } { $seats-plural ->
        [one] deputy is
       *[other] deputies are
    }
} elected.
headline-senator = { $option } is elected senator for { $region }.
headline-senators = { $decided-any ->
    [no] No senator is elected
   *[yes] Senators are elected in { $decided } of { $all } regions
}.
headline-deputies = { $decided-any ->
    [no] No deputy is elected
   *[yes] { $decided-plural ->
        [one] A deputy is
       *[other] Deputies are
    } elected in { $decided } of { $all } constituencies
}.
headline-constituencies = { $decided } of { $all } constituencies { $decided-plural ->
    [one] is
   *[other] are
} decided.
headline-all-constituencies = All { $all } constituencies are decided.
headline-contests = { $decided } of { $all } votes { $decided-plural ->
    [one] is
   *[other] are
} decided.
headline-questions = Adopted: { $adopted } of { $all } questions.
headline-seats-decided = { $seats } { $seats-plural ->
    [one] seat is
   *[other] seats are
} filled.
headline-office = { $title }: { $options } { $options-plural ->
    [one] is
   *[other] are
} elected.
headline-answer = The answer to “{ $title }” is “{ $option }”.
headline-question-adopted = “{ $title }” is adopted.
headline-question-not-adopted = “{ $title }” is not adopted.
headline-president = { $option } is elected President.
headline-president-by-lot = { $option } is elected President by lot.
headline-elected = { $option } is elected.
headline-elected-by-lot = { $option } is elected by lot.
headline-runoff = { $options } go to a runoff.
headline-adopted = The decision is adopted.
headline-recalled = The deputy is recalled.
headline-not-recalled = The deputy is not recalled.
headline-no-quorum = No quorum: the vote is not valid.
then-exactly = has exactly as many votes as needed.
then-in = gets in with { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} to spare.
then-out = misses the threshold by { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}.
then-over-half = has { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} more than needed.
then-short-of-half = is { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} short of a majority.
then-over-so-far = has { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} more than needed so far.
then-short-so-far = is { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
} short so far.
stand-counting = There is no winner yet.
stand-seats-open = { $seats } { $seats-plural ->
    [one] seat is
   *[other] seats are
} still open.
stand-runoffs = { $runoffs } { $runoffs-plural ->
    [one] seat goes
   *[other] seats go
} to a runoff.
stand-runoffs-in = { $places } { $places-plural ->
    [one] goes
   *[other] go
} to a runoff.
stand-no-quorum = { $list } { $list-plural ->
    [one] has
   *[other] have
} no quorum.
stand-lot = A lot settled the tie between { $options }.
stand-ruling = A ruling settled the tie between { $options }.
stand-others = Other seats: { $list }.
stand-vacant = Left vacant, as the list is too short: { $list }.
stand-below = { $lists } { $lists-plural ->
    [one] list
   *[other] lists
} missed the threshold.

seats-of-constituencies = { $seats } from { $seats-plural ->
    [one] a constituency
   *[other] constituencies
}
seats-of-lists = { $seats } from the list
seats-no-party = Party not stated
seats-open = Not filled yet
seats-vacant = Vacant
chamber-of = of { $all }
chamber-majority = { $seats } for a majority
chamber-key = Filled: from a constituency. Hollow: from a list.
lens-note = Magnified scale. The line marks the share that is needed.
close-more = What else was close
certain-note = “Certain” holds whatever the missing stations report. The shaded part is where a share can still end up, the mark is where it is now.
section-since = What changed
since-note = Shares of the votes, then and now; the thin mark is the earlier one. A dash: nobody of the same name was on the ballot paper.
section-doubts = Notes and warnings
doubts-none-open = Nothing is left open.
map-note = Each square is a region.
map-reported = Stations in
regions-all = All figures by region
races-search = Name, party, region or number
ballots-note = A full bar stands for all voters on the lists.
law-note = Open a step for its exact arithmetic.
verify-trust = You do not have to take our word for it.
verify-fingerprint = The result’s fingerprint

stations-note = Every protocol, as it stands.
stations-need-script = Turn on scripts in your browser to see the list of stations ({ $stations }).
stations-without-script = The browser opens the list of { $stations } stations. Without scripts they are in results.csv.
stations-not-open = This browser cannot open the list of stations. All of them are in results.csv.
stations-contest = Vote
stations-search = Station
stations-order = Order
stations-by-number = by number
stations-by-share = by share
stations-by-turnout = by turnout
stations-everywhere = all
stations-found = Showing { $shown } of { $found }.
stations-more = Show more
stations-missing = no protocol
stations-without-protocol = There is no protocol of this station.
stations-merged = This row stands for several small stations:
stations-voters = { $voters } on the list
stations-prove = Proof that these figures are in the total:
stand-as-they-are = By the figures as they are: { $said }
bar-of-ballots = { $bar } of all ballots
bar-of-votes = { $bar } of the valid votes
bar-of-counted-votes = { $bar } of the { $base } { $base-plural ->
    [one] valid vote
   *[other] valid votes
}
needed-so-far = On the count so far, it takes { $least } { $least-plural ->
    [one] vote
   *[other] votes
} ({ $bar })
base-of-voters = Percentages are of the { $base } who cast a valid ballot.
section-minutes = For the minutes
minutes-held = The vote was held on { $date }.
minutes-ballots = Ballots cast: { $ballots }.
minutes-item = On “{ $title }”: { $votes }.
headline-other = { $title }: { $outcome }
certain-seats-at-most = at most { $to } { $to-plural ->
    [one] seat
   *[other] seats
}
certain-seats-at-least = at least { $from } { $from-plural ->
    [one] seat
   *[other] seats
}
state-provisional-of = Provisional count, { $counted } of { $stations } { $stations-plural ->
    [one] station
   *[other] stations
}
then-in-without-seat = passes the threshold and wins no seat.
regions-reported = { $counted } of { $all }
found-outstanding = { $found } outstanding
severity-outstanding = outstanding
