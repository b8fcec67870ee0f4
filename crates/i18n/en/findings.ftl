# What each finding says; the attribute is its heading in a summary.

finding-valid-not-votes = There { $valid-plural ->
    [one] is
   *[other] are
} { $valid } valid { $valid-plural ->
    [one] ballot
   *[other] ballots
}, but the votes add up to { $votes }.
    .heading = Valid ballots are not the sum of the votes
    .expected = expected the sum of the votes
    .help = Compare the row with the signed protocol and correct the figure that was copied wrongly.
finding-votes-not-of-ballots = { $valid } valid { $valid-plural ->
    [one] ballot
   *[other] ballots
} cannot give { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}, as each has at least one and at most { $votes_each }.
    .heading = Votes do not fit the number of valid ballots
    .expected = expected between one vote per ballot and the number a voter has
    .help = Compare the row with the signed protocol; if a voter has a different number of votes, correct votes_each in the contest.
finding-more-votes-than-ballots = { $in_boxes } { $in_boxes-plural ->
    [one] ballot
   *[other] ballots
} in the box cannot give { $votes } { $votes-plural ->
    [one] vote
   *[other] votes
}.
    .heading = More votes than the ballots allow
    .expected = expected no more votes than the ballots allow
    .help = Compare the row with the signed protocol; if a voter has several votes, set votes_each in the contest, and if the columns belong to several contests, define each separately.
finding-boxes-not-accounted = The box held { $in_boxes } { $in_boxes-plural ->
    [one] ballot
   *[other] ballots
}, but { $not_counted-any ->
    [yes] { $votes } valid, { $invalid } spoilt and { $not_counted } not counted
   *[no] { $votes } valid and { $invalid } spoilt
} make { $accounted }.
    .heading = Ballots in the boxes are not accounted for
    .expected = expected the sum of { $not_counted-any ->
            [yes] valid, invalid and not counted
           *[no] valid and invalid
        } ballots
    .help = Compare the row with the signed protocol; if the protocol itself does not add up, the commission recounts or records that it accepts it.
finding-received-not-accounted = { $received } { $received-plural ->
    [one] ballot
   *[other] ballots
} received and { $unaccounted } unaccounted do not match { $issued } issued, { $unused } unused and { $lost } lost.
    .heading = Ballots received are not accounted for
    .expected = expected as many as were issued, cancelled and lost
    .help = Compare the lines on received, issued, unused and lost ballots with the protocol; ask the commission where ballots are missing.
finding-more-in-boxes-than-issued = The box held { $in_boxes } { $in_boxes-plural ->
    [one] ballot
   *[other] ballots
}, more than the { $issued } issued.
    .heading = More ballots in the boxes than issued
    .expected = expected no more than were issued
    .help = Ask the commission of the station for an explanation; the figures stand.
finding-more-issued-than-on-list = { $issued } { $issued-plural ->
    [one] ballot was
   *[other] ballots were
} issued, more than the { $on_list } { $on_list-plural ->
    [one] voter
   *[other] voters
} on the list.
    .heading = More ballots issued than voters on the list
    .expected = expected no more than voters on the list
    .help = Check whether voters were added to the list on the day, and whether the row uses the final list.
finding-more-in-boxes-than-on-list = The box held { $in_boxes } { $in_boxes-plural ->
    [one] ballot
   *[other] ballots
}, more than the { $on_list } { $on_list-plural ->
    [one] voter
   *[other] voters
} on the list.
    .heading = More ballots in the boxes than voters on the list
    .expected = expected no more than voters on the list
    .help = Check whether voters were added to the list on the day, and whether the row uses the final list.
finding-more-issued-than-received = { $issued } { $issued-plural ->
    [one] ballot was
   *[other] ballots were
} issued, more than the { $received } received.
    .heading = More ballots issued than received
    .expected = expected no more than were received
    .help = Check whether the station got more ballots during the day, and whether they were entered on receipt.
finding-more-in-mobile-boxes-than-issued-outside = The mobile boxes held { $in_mobile_boxes } { $in_mobile_boxes-plural ->
    [one] ballot
   *[other] ballots
}, more than the { $issued_outside } issued outside the premises. All ballots of such a box are invalid, and the commission has to draw up an act.
    .heading = More ballots in mobile boxes than issued outside
    .expected = expected no more than were issued outside
    .help = The commission draws up the act on the box and corrects the protocol, or records that it accepts the figures.
finding-more-blank-and-overvoted-than-invalid = The blank ballots ({ $blank }) and the overvoted ones ({ $overvoted }) are more than all invalid ones ({ $invalid }).
    .heading = More blank and overvoted ballots than invalid ones
    .expected = expected no fewer than the blank and overvoted ones
    .help = Compare the row with the protocol; blank and overvoted ballots belong to the invalid ones.

finding-station-unknown = The register has no station { $station }.
    .heading = Station not in the register
    .expected = expected a station of the register
    .help = Correct the station in the row, or add it to the register.
finding-station-repeated = Station { $station } is listed again; the first time is at { $first }.
    .heading = Station repeated
    .expected = expected a station that has no row yet
    .help = Keep one of the rows; if station numbers start again in every region, name the region too: station = ["region", "station"].
finding-constituency-unknown = There is no constituency { $constituency }.
    .heading = Constituency unknown
    .expected = expected a constituency of the election
    .help = Correct the constituency in the row, or list it in election.toml.
finding-region-unknown = There is no region { $region }.
    .heading = Region unknown
    .expected = expected a region of the election
    .help = Correct the region in the row, or list it in election.toml.
finding-region-differs = The row says region { $region }, the register says { $register }.
    .heading = Region differs from the register
    .expected = expected the region of the register
    .help = Find out which of the two is right, and correct the row or the register.
finding-constituency-differs = The row says constituency { $constituency }, the register says { $register }.
    .heading = Constituency differs from the register
    .expected = expected the constituency of the register
    .help = Find out which of the two is right, and correct the row or the register.
finding-option-unknown = { $option } is not on the ballot paper.
    .heading = Unknown candidate or list
    .expected = expected a name on the ballot paper
    .help = Correct the spelling, map it to a candidate or list in [source.choices], or add it to the contest.
finding-contest-unknown = There is no contest { $contest }.
    .heading = Contest unknown
    .expected = expected a contest of the election
    .help = Correct the contest in the row, or add it to election.toml.
finding-votes-not-a-number = { $cell } is not a whole number.
    .heading = Not a whole number
    .expected = expected a whole number
    .help = Write the figure of the signed protocol with digits only; if all figures are written this way, say how in election.toml.
finding-votes-written-otherwise = { $cell } is not written as a whole number. If it is one, say so in election.toml: { $setting }.
    .heading = Unexpected number format
    .expected = expected digits only
    .help = Compare the figure with the signed protocol; if all figures of the file are written this way, add the setting to its source.
finding-votes-too-large = { $cell } is too large: no figure and no sum may be larger than 18446744073709551615.
    .heading = Number too large
    .expected = expected a smaller number
    .help = Compare the cell with the signed protocol; two figures may have run into one.
finding-weight-too-precise = The weight { $cell } has more decimals than the limit of { $limit }. Round it.
    .heading = Weight with too many decimals
    .expected = expected fewer decimals
    .help = Round the weight in the file to six decimals or fewer. In an election folder, raise `decimals` in election.toml if it is lower.
finding-weight-too-large = The weight { $cell } is larger than the limit of { $limit }. Use fewer decimals or a larger unit.
    .heading = Weight too large
    .expected = expected a smaller weight
    .help = Check the weight. If it is right, round all weights to fewer decimals, or give them in a larger unit, such as thousands.
finding-row-length = The row has { $cells } { $cells-plural ->
    [one] cell
   *[other] cells
} instead of { $expected }.
    .heading = Wrong number of cells in the row
    .help = Look for a separator inside a cell that is not in quotes, or for a missing cell. If only empty cells at the end differ, save the file from a spreadsheet.
finding-row-not-utf8 = The row is not valid UTF-8.
    .heading = Row is not valid UTF-8
    .help = Save the file again as UTF-8, or specify its encoding: --encoding windows-1251, or encoding = "windows-1251" in election.toml.
finding-cell-empty = The cell of column { $column } is empty.
    .heading = Cell empty
    .expected = expected a value
    .help = Fill the cell from the protocol; if an empty vote cell means zero in this file, set empty_votes = "zero" in its source.
finding-name-unusable = The cell of column { $column } contains a control character, such as a line break, and cannot be a name.
    .heading = Invalid name
    .expected = expected a name on one line
    .help = Write the name on one line, without invisible characters.
finding-figure-repeated = The figure of { $option } is given again; the first time is at { $first }.
    .heading = Figure repeated
    .help = If both are parts of the figure, name the column in which they differ: parts = "…". Otherwise keep the row of the signed protocol.
finding-ballot-repeated = Ballot { $ballot } is listed again; the first time is at { $first }.
    .heading = Ballot repeated
    .help = Find out whether a ballot was scanned or entered twice; the first row counts. If each file numbers its own ballots, leave the numbers out: --column none=N, or no ballot in [source.columns] of election.toml.
finding-voter-repeated = This voter has answered before, at { $counted }.
    .heading = A voter answered more than once
    .help = Specify which answer counts: keep = "first", "last" or "every" in the source.
finding-answer-not-counted = This answer is not counted: the same voter's answer at { $counted } is.
    .heading = Another answer of the voter counts
    .help = Nothing to do: keep in the source says which answer counts.
finding-choice-unknown = { $choice } is not on the ballot paper.
    .heading = Choice unknown
    .expected = expected a name on the ballot paper
    .help = Correct the spelling, or map it to a candidate: with --same, or in [source.choices] of election.toml.
finding-option-not-on-ballot = { $option } is not on the ballot paper of constituency { $constituency }.
    .heading = Name not on this ballot paper
    .expected = expected no votes
    .help = Check the constituency of the station: this name is not on its ballot paper.
finding-mark-unknown = { $cell } is not recognised as a mark or as an empty field.
    .heading = Mark unknown
    .expected = expected a mark or its absence
    .help = Look at the ballot, or name the mark in [source.marks].
finding-quote-unclosed = The quotation mark here is never closed.
    .heading = Quotation mark never closed
    .help = Close the quotation mark, or double the one that belongs to the text.

finding-station-missing = Station { $station } of the register has no figures.
    .heading = Station missing
    .help = Get the protocol of the station; without it the result is not complete.
finding-constituency-without-stations = Constituency { $constituency } has no station.
    .heading = Constituency without stations
    .help = Check whether a file is missing, or the constituency is spelt differently in the files.
finding-region-without-stations = Region { $region } has no station.
    .heading = Region without stations
    .help = Get the protocols of the region, or correct its name if the files spell it differently; without it the result does not cover the country.
finding-one-candidate = Only one candidate is on the ballot paper: { $option }. Since April 2004 the Law on Elections has had such an election put off by up to two months (15 days for an akim), with new nominations.
    .heading = One candidate on the ballot paper
    .help = Check [[contest.option]]. If the vote was held anyway, accept this and say by whose decision.
finding-regions-not-listed = The files name only { $found } of the { $regions } regions of that day. The question needs a majority in two thirds of all regions.
    .heading = Not all regions are known
    .help = List every region of the country in election.toml with [[region]]; those without protocols will then be reported.
within-constituency = Constituency { $name }. { $said }
within-region = Region { $name }. { $said }
within-place = Station { $name }. { $said }
finding-more-ballots-than-voters = There { $ballots-plural ->
    [one] is
   *[other] are
} { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} but only { $voters } { $voters-plural ->
    [one] voter
   *[other] voters
}.
    .heading = More ballots than voters
    .help = Correct the number of voters, or look for ballots that are counted twice or belong elsewhere. If both figures are right, record that the commission accepts them, and why.
finding-more-ballots-than-present = There { $ballots-plural ->
    [one] is
   *[other] are
} { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} but only { $present } { $present-plural ->
    [one] elector
   *[other] electors
} present.
    .heading = More ballots than electors present
    .help = Compare both figures with the minutes of the sitting, and correct the one that is wrong.
finding-station-over-voters = Station { $station } has more ballots ({ $ballots }) than voters on the list ({ $voters }).
    .heading = A station with more ballots than voters
    .help = Compare the figures with the signed protocol. A voter who registers on polling day is added to the list.
finding-last-line-unfinished = The file may be cut short: its last line has no line end, and the choice there is the beginning of another choice.
    .heading = The last ballot may be incomplete
    .help = Compare the file with its original. If it is whole, add a line end.
finding-more-votes-than-valid-ballots = The ballots less the invalid ones ({ $valid }) can hold at most { $most } votes, but the votes add up to { $votes }.
    .heading = More votes than the valid ballots can hold
    .help = Compare the figures with the signed protocol, and check how many votes a voter has.
finding-more-present-than-electors = { $present } { $present-plural ->
    [one] elector is
   *[other] electors are
} present, but there { $electors-plural ->
    [one] is
   *[other] are
} only { $electors }.
    .heading = More electors present than there are
    .help = Compare both figures with the minutes of the sitting, and correct the one that is wrong.
finding-too-many-regions = The files name { $found } regions, but on that day the Republic had only { $regions }. The question needs a majority in two thirds of the regions, so one too many can change the outcome. The files name { $names }.
    .heading = More regions than the Republic had
    .help = Look for a name that is not a region, such as the ballots cast abroad, or for two spellings of one region. Give these ballots the region that they are counted in, or list the regions in election.toml with [[region]].
finding-too-many-constituencies = The files name { $found } constituencies, but the law has only { $all }.
    .heading = More constituencies than the law has
    .help = Look for a name that is not a constituency, or for two spellings of one, and give these ballots the constituency that they are counted in.
finding-runoff-lacks-station = Station { $station } has figures in the first round and none in the runoff.
    .heading = Station missing from the runoff
    .help = Get its ballots or its protocol of the runoff, or correct its name where the two rounds spell it differently. If it took no part, record that the commission accepts this.
finding-runoff-lacks-region = It has figures in the first round and none in the runoff.
    .heading = Region missing from the runoff
    .help = Get its ballots or its protocols of the runoff, or correct its name where the two rounds spell it differently. If it took no part, record that the commission accepts this.
finding-stations-not-as-stated = { $counted } { $counted-plural ->
    [one] station is
   *[other] stations are
} counted, but election.toml says there { $stations-plural ->
    [one] is
   *[other] are
} { $stations }.
    .heading = Number of stations differs from that stated
    .help = Get the protocols that are missing, or correct `stations` in election.toml.
finding-protocol-without-figures = The protocol of station { $station } has no figures yet.
    .heading = Protocol without figures
    .expected = expected the figures of the count
    .help = Get the protocol of the station; where nobody voted, its protocol says 0.
finding-total-not-of-rows = The file states a total of { $stated } { $stated-plural ->
    [one] vote
   *[other] votes
} for { $option }; its rows add up to { $counted }.
    .heading = Total differs from the sum of its rows
    .help = Compare the rows and the total with the signed protocols, and correct the one that is wrong; or record that the commission accepts the total as it stands.
finding-station-sum-of-others = The figures of { $station } are the sum of { $stations } other stations.
    .heading = Station that is a sum of others
    .help = If the row is a total, leave it out with --skip COLUMN=VALUE, or name it in its source: with the key total, or with [[source.skip]] if the source has a layout. If it is a station and stops the certification, record that the commission accepts it.
finding-protocols-alike = Stations { $station } and { $other } have exactly the same figures.
    .heading = The same protocol under two stations
    .help = Compare both rows with the signed protocols: one of them may have been copied in the place of the other.
finding-option-without-votes = Nobody voted for { $option }.
    .heading = Candidate or list without votes
    .help = Check whether the name is spelt differently in the files. If it is not, nothing needs to be done.
finding-contest-without-rows = The files hold nothing about this vote.
    .heading = Contest without rows
    .help = Fill in the tables of the contest. If it has none, add a source for it, or remove the contest from election.toml.
finding-check-differs = { $line }: counted { $counted }, the comparison file says { $checked }.
    .heading = Count differs from the comparison file
    .help = Compare both files with the signed protocol and correct the one that is wrong.
finding-check-missing = The comparison file does not have station { $station }.
    .heading = Station missing from the comparison file
    .help = Get the row for comparison; nothing checks this station until then.
finding-stations-without-region = The election has regions, but { $stations } { $stations-plural ->
    [one] station names
   *[other] stations name
} none.
    .heading = Stations without a region
    .help = Name the column of the region in the source or in the register.
finding-votes-unchecked = The files give votes but no number of ballots to check them against.
    .heading = Votes that cannot be cross-checked
    .help = If the file has columns for in_boxes, invalid or valid, name them in [source.figures], or in [source.accounts] if the source has a layout.
finding-rests-on = { $columns ->
    [stated] {"The columns were stated. "}
    [guessed] {"The columns were guessed. "}
   *[described] {""}
}{ $ballot_paper ->
    [given] {"Names were checked against the ballot paper. "}
    [as-found] {"Names were not checked against a ballot paper. "}
   *[described] {""}
}{ $ballots ->
    [reconciled] Totals were checked against control figures.
    [partly-reconciled] Only some totals were checked against control figures.
   *[not-reconciled] Totals were not checked against control figures.
}
    .heading = What the result rests on
    .help = State the columns by documented headers or --column, the ballot paper by --candidates, and the number of ballots by --expect.
finding-control-figure-differs = { $figure ->
    [stations] Stations
    [invalid] Invalid ballots
   *[ballots] Ballots
}: { $expected } expected and { $counted } counted, a difference of { $difference }.
    .heading = Count differs from a control figure
    .help = Look for a row, sheet or file that is missing or given twice. If the control figure is wrong, give the right one with --expect; a table there gives each place, round or contest its own.
finding-ballot-paper-assumed = Not checked: whether the names in the files are those on the ballot paper.
    .heading = Ballot paper taken from the ballots
    .help = Compare the names with the printed ballot paper. Then give them with --candidates, or take "ballot-paper" out of assumed in election.toml.
finding-ballots-not-numbered = The ballots have no numbers, so repeated ones cannot be found.
    .heading = Ballots without numbers
    .help = If a column has the numbers, name it: --column ballot=1, with its position.
finding-constituencies-not-all = { $all-any ->
    [yes] The files cover only { $found } of { $all } { $places ->
        [regions] regions
       *[constituencies] constituencies
    }.
   *[no] The law of that day has no constituencies, but the files have { $found }.
}
    .heading = Number of constituencies differs from the law
    .help = The result holds for the constituencies in the files. If it is meant for the whole country, check that all files were given.
finding-second-round-day = The runoff was held on { $date }.
    .heading = Day of the runoff
    .help = Nothing has to be done.

finding-stations-not-stated = Not checked: whether any polling station is missing.
    .heading = Number of stations not stated
    .help = Write their number as stations = N at the top of election.toml, or list them with --voters.

finding-reading-assumed = { $text }
    .heading = Assumed about the files
    .help = Check it against the files. Then remove it from election.toml, if it is there as an [[assumption]] or a [[warning]].

finding-empty-taken-for-zero = An empty cell for { $option } counts as no votes at { $stations } { $stations-plural ->
    [one] station
   *[other] stations
}.
    .heading = Empty cell counted as no votes
    .help = Write the figure from the protocol into the cell, even if it is 0.

finding-law-not-available = Saylau does not have the full wording of the Law on Elections of that day.
    .heading = Law on Elections not available in full
    .help = Compare the steps with the wording that was in force on the day of voting.

finding-rule-not-available = Saylau lacks Art. { $article } of the Law on Elections of that day and infers the rule.
    .heading = Text of the rule not available
    .help = Before signing, compare the steps with the wording that was in force on the day of voting.
finding-columns-unused = The numbers under { $columns } are not counted, in { $files } { $files-plural ->
    [one] file
   *[other] files
}.
    .heading = Columns of numbers not used
    .help = Check whether one of them is a candidate, a list or a line of the protocol; saylau inspect shows their contents.
finding-columns-may-be-votes = Nothing under { $columns } is counted. If these are choices, add --column option={ $choices }; if they are not votes, add --column "none={ $positions }", or not_votes = [{ $positions }] to the source in election.toml.
    .heading = Columns that may contain uncounted votes
    .help = If they are choices, run saylau init again with --column, or name them in [source.figures] (with a layout: [source.options]).
finding-rows-skipped = { $rows } { $rows-plural ->
    [one] row is
   *[other] rows are
} skipped, as election.toml says ({ $rows-plural ->
    [one] line
   *[other] lines
} { $lines }).
    .heading = Rows skipped
    .help = Check that none of these lines is the row of a station.
finding-date-lawful = { $matter } (Constitution, Art. { $article }): { $date } is a lawful day; the last one is { $last }.
    .heading = Day of the election is lawful
    .help = Nothing has to be done.
finding-date-not-lawful = { $matter } (Constitution, Art. { $article }): { $date } is not a lawful day; the last one is { $last }.
    .heading = Day of the election is not lawful
    .help = Check the dates in [calendar]; the count does not decide the consequences of a wrong date.
finding-date-not-established = { $matter } (Constitution, Art. { $article }): whether { $date } is lawful cannot be established, { $why }{ $missing }.
    .heading = Whether the day of the election is lawful cannot be established
    .help = Give the dates it depends on in [calendar.given].

finding-version-not-counted = Version { $version } of station { $station } is not counted: version { $counted } at { $place } is; the two differ by { $difference } { $difference-plural ->
    [one] vote
   *[other] votes
}.
    .heading = Another version of the protocol is counted
    .help = Check that the right version counts; the order of versions is set in [source.versions].
finding-version-missing = Station { $station } has version { $version }, and not the version that is to be counted.
    .heading = Version to be counted is missing
    .help = Get the version that is to be counted, or choose another rule in [source.versions].
finding-version-unknown = { $version } is not one of the listed versions.
    .heading = Version unknown
    .expected = expected one of the listed versions
    .help = Correct the version in the row, or add it to the order in [source.versions].
finding-station-in-two-regions = Station { $station } is in region { $region } here; at { $first } it is in region { $other }.
    .heading = Station in two regions
    .expected = expected one region for the station
    .help = Find out in which region the station lies, and correct the other row; if station numbers start again in every region, name the region too: station = ["region", "station"].
finding-rows-of-no-source = { $rows } { $rows-plural ->
    [one] row of the file belongs
   *[other] rows of the file belong
} to no source in election.toml.
    .heading = Rows not matched by any source
    .help = Check whether these rows belong to a contest of the election; if they do, add a source for them.
finding-contests-passed-over = The file has { $number } other { $number-plural ->
    [one] election, which is
   *[other] elections, which are
} skipped: { $contests }.
    .heading = Contests skipped
    .help = If one of them belongs to the election, add it to election.toml, or name it in [source.contests].
finding-first-preferences = The ballots are ranked, and only first preferences are counted.
    .heading = Only first preferences counted
    .help = If first preferences decide, set ranks = "first" in the contest; to count the later ones too, use the rule instant-runoff or stv.
finding-names-alike = Two names can hardly be told apart: { $names }. If they are the same name, correct the file or the settings.
    .heading = Names that look alike
    .help = Look at both names letter by letter: a Latin letter may stand for a Cyrillic one.
finding-contest-not-in-record = The export does not say whether ballot { $ballot } was blank here or did not have this vote.
    .heading = Contest not in the record of a ballot
    .help = Specify in the source what such a record means, or export the records again.
finding-not-adjudicated = Ballot { $ballot } has marks that await adjudication.
    .heading = Marks not yet adjudicated
    .help = Have the ballot adjudicated, and export the records again.
finding-check-contradicts-itself = The comparison protocol contradicts itself ({ $relation }): { $figures }.
    .heading = Comparison file contradicts itself
    .help = Ask the author of the comparison file; if the counted protocol is right, the file is wrong.

finding-few-ballots = The row has { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
}, fewer than { $bound }: it may reveal how somebody voted.
    .heading = Fewer ballots than the secrecy minimum
    .help = If the row has a neighbour, certify with --merge-small to publish them together. Do not merge in a part; keep its result private instead.
finding-bound-too-high = min_ballots is { $bound } and counts as { $highest }: a higher minimum would hide stations that reveal no votes.
    .heading = Secrecy minimum is too high
    .help = Set min_ballots to 100 or less, such as 10.
finding-rare-paths = { $paths } { $paths-plural ->
    [one] path was
   *[other] paths were
} taken by fewer than { $bound } ballots. record.json shows for whom such a ballot counted, in order.
    .heading = Rare paths of ranked ballots
    .help = Somebody who dictated a rare ranking may recognise it. Weigh that before you publish record.json; the page shows no paths.
finding-one-choice = { $votes-plural ->
    [one] The only vote is
   *[other] All { $votes } votes are
} for { $option } and no ballot is invalid: the row reveals how everybody voted.
    .heading = All ballots for one choice
    .help = If the row has a neighbour, certify with --merge-small to publish them together. Do not merge in a part; keep its result private instead.
figures-withheld = The station is published in the row { $row } together with others; its figures are withheld.
finding-ranks-skipped = { $ballots } { $ballots-plural ->
    [one] ballot leaves
   *[other] ballots leave
} the first rank in { $name } empty. The second rank then holds the first preference; if that is empty too, the ballot is blank.
    .heading = Ranks skipped
    .help = If the rules of the election differ, count these ballots by those rules.
finding-marks-undecided = { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} of { $name } { $ballots-plural ->
    [one] has
   *[other] have
} marks that were not adjudicated. They are counted as scanned, because the file contains no adjudications.
    .heading = Marks counted as they were scanned
    .help = Ask whoever exported the records whether adjudication is pending; if so, get a new export afterwards.
finding-votes-each-assumed = A voter has one vote in { $name }, so { $ballots } { $ballots-plural ->
    [one] ballot with more marks is
   *[other] ballots with more marks are
} spoilt.
    .heading = Number of votes for each voter assumed
    .help = Specify how many votes a voter has: --votes-each N, or votes_each in election.toml; 1 if ballots with more marks are invalid.
finding-ballots-merged = The row stands for { $ballots } { $ballots-plural ->
    [one] ballot
   *[other] ballots
} for which only the sum is given. They are missing from the count of { $name }, with their votes ({ $votes }).
    .heading = Only the sum of several ballots given
    .help = Ask whoever published the file for the result of these ballots, and add it as a separate station.
finding-total-or-ballot = The row is labelled as a total, but its figures are not the sums of the ballots above it.
    .heading = A total that does not match the ballots
    .help = If it is a ballot, write the voter's full name or number. If it is a total, look for missing ballots, or leave it out with --skip.
finding-station-held = Station { $name } reported after an earlier result. Its ballots are not in the figures, because the difference would reveal a vote. The outcome is the same with them.
    .heading = A late station is not in the figures
    .help = Nothing. It is counted as soon as other new stations hide its votes.
finding-annulment-held = Station { $name } is annulled ({ $author }, { $day }: { $reason }). Its ballots stay in the figures, because the difference from an earlier result would reveal a vote. The outcome is the same without them.
    .heading = An annulled station stays in the figures
    .help = Nothing. The annulment is recorded.
finding-snapshot-missing = Ballot { $ballot } has no snapshot { $snapshot }, or more than one, and so none that is current.
    .heading = Current snapshot missing
    .help = Export the records again, so that every ballot has exactly one current snapshot.
finding-lines-unused = The numbers in the rows { $columns } are not counted, in { $files } { $files-plural ->
    [one] file
   *[other] files
}.
    .heading = Rows of numbers not used
    .help = Check whether one of them is a candidate, a list or a line of the protocol, and name it in the source.
finding-below-altered = The result { $result } is not what its commission signed: { $difference }.
    .heading = Altered result of a lower commission
    .help = Get the whole folder from the commission again; its rows are not counted.
finding-below-later = The result { $result } was written by { $program }, a later version than this one, which cannot read it.
    .heading = Result of a lower commission by a later version
    .help = Count with the later version, or ask the commission to certify with this one.
finding-below-other-election = The result { $result } uses a different election definition: { $difference }.
    .heading = Result of another election
    .help = All levels count by the same definition: ask the commission to certify by the published one.
finding-below-other-commission = The result { $result } names another commission, or other keys, than those known here: { $difference }.
    .heading = Result of another commission
    .help = Compare the digest with the one that the commission published before the vote; never take it from the result itself.
finding-below-unsigned = No member of the commission signed the result { $result }; { $must_sign } must sign.{ $foreign-any ->
    [yes] {" "}It has { $foreign } { $foreign-plural ->
    [one] signature
   *[other] signatures
} made with other keys.
   *[no] {""}
}
    .heading = Result of a lower commission not signed
    .help = Ask the commission for the folder with its signatures.
finding-below-too-few-signatures = { $signed } of the commission signed the result { $result }; { $must_sign } must sign.{ $foreign-any ->
    [yes] {" "}It has { $foreign } { $foreign-plural ->
    [one] signature
   *[other] signatures
} made with other keys.
   *[no] {""}
}
    .heading = Too few signatures under the result of a lower commission
    .help = Ask the commission for the signatures that are missing.
finding-below-not-final = The result { $result } is not final: stations are missing in it, or a question is open.
    .heading = Result of a lower commission not final
    .help = Wait for the final result of the commission.
finding-below-merged = The result { $result } has stations merged into one row.
    .heading = Merged stations in the result of a lower commission
    .help = Ask for the result with a row for every station, made without --merge-small; they are merged where the whole result is published.
finding-below-repeated = The result { $result } is the same as { $other }.
    .heading = Result of a lower commission repeated
    .help = Remove one of the two; the first one counts.
finding-below-replaced = The result { $result } is replaced by { $other }.
    .heading = Result of a lower commission replaced
    .help = Remove the one that is replaced; the other one counts.
finding-part-missing = { $vote ->
        [any] No result of { $part } is counted.
       *[other] No result of { $part } is counted for “{ $vote }”.
    }
    .heading = Part missing
    .help = Add the result that its commission signed.
finding-part-repeated = { $part } has two results, { $result } and { $other }, and neither replaces the other.
    .heading = Two results of one part
    .help = Ask its commission which one is valid, and certify from the results again without the other.
finding-part-lacks-option = The result of { $part } has no line for { $options }.
    .heading = Ballot papers of the parts differ
    .help = If a name is spelt in two ways, add --same SPELLING=NAME. If it had no votes there, the commission may accept this.
finding-part-has-findings = The result of { $part } was signed with warnings or accepted errors ({ $codes }).
    .heading = Warnings in the result of a part
    .help = Read them in the report of that part.
finding-station-in-two-parts = Station { $station } is in the results of both { $other } and { $part }. That of { $part } is not counted.
    .heading = Station in two parts
    .help = Have the wrong result corrected. If each part numbers its own stations, add --column station=part,station.
finding-list-deputies = { $list }, { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    }. { $basis ->
        [list-order] The order of the list decides.
        [party-choice] The party chose its deputies.{ $open-any ->
        [yes] {" "}{ $open } { $open-plural ->
        [one] name is
       *[other] names are
    } still open.
       *[no] {""}
    }
        [not-chosen] The names are still open: the party has yet to choose.
        [too-many] The names are still open: more candidates are chosen than there are seats.
        [not-given] The names are still open: the list was not given.
       *[not-established] Nobody is named: it is not established whether list order or the party decided under the law of that day.
    }{ $vacant-any ->
        [yes] {" "}The list is too short, so { $vacant } { $vacant-plural ->
        [one] seat stays
       *[other] seats stay
    } vacant.
       *[no] {""}
    }
    .heading = Deputies of a list
    .help = Give every list with --lists. Where the party chooses, write yes in the column “chosen”, once for each seat.
