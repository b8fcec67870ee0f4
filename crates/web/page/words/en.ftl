# The page's own messages. IDs are in camel case because the scripts use them as property names.
# A message with attributes is a set of labels. `words.mjs` checks that all languages have the same IDs and variables.

name = English
languages = Language
title = From ballots to a certified result
about = Saylau counts the votes and applies the law in force on the day of voting. Your files stay on this device: the page works offline and sends nothing.
footer = Nothing is kept when you close this page, so download the result and the election’s folder.
units =
    .B = B
    .kB = kB
    .MB = MB
    .GB = GB

## Step 1: the files

filesTitle = Add the files
filesAbout = Ballots or totals. Then say what is elected, and when.
drop = Drop files or a folder here
dropAbout = CSV, a workbook or the export of a voting system. Drop a result to verify it.
dropMore = Drop more files here
pickFiles = Choose files
pickFolder = Choose a folder
examples = Or try a made-up election:
samplesTitle = What these tables look like
startOver = Start over
files = { $count } { $count ->
        [one] file
       *[other] files
    }
aResult = A result to verify
aPart = A result to add up
anElection = An election’s folder
useOf = What { $name } holds
remove = Remove { $name }
replaced = The earlier { $name } was replaced by what you have just added.
exampleReplaced = The made-up example was removed. Only your files are counted.
answersForgotten = The files have changed, so earlier answers about them were withdrawn.
nothingDropped = Nothing was added: there were no files.
notListed = Nothing was added: the browser could not read the folder. Try “Choose a folder”.
notUnpacked = { $name } was not added, because it could not be unpacked. Unpack it yourself and add the folder.
uses =
    .lower-commissions = Lower commissions
    .lists = Candidates of the lists
    .votes = Ballots or totals
    .second-round = Runoff
    .voters = Voters
    .candidates = Candidates
    .commission = Commission
    .key = A member’s public key
    .expect = Control figures
    .corrections = Corrections
    .repeat-voting = Repeat voting
required = required
choose = Choose…
lawOfTheDay = In force on that day
fields =
    .law = Edition of the law
    .threshold-in = Threshold is measured
    .quorum = Quorum, % (optional)
    .kind = Election
    .date = Day of voting
    .rule = Rule
    .seats = Seats
    .threshold = Threshold, % (optional)
    .method = Method
    .second-date = Day of the runoff
    .voters = Registered voters (optional)
    .present = Electors present (optional)
    .title = Title (optional)
    .part = District or region (if you count only a part)
    .commission-name = Name of the commission (optional)
    .repeat-date = Day of the repeat voting
kinds =
    .president = President
    .majilis = Majilis
    .majilis-list = Majilis: party lists only
    .kurultai-list = Kurultai
    .majilis-constituency = Majilis: constituencies only
    .senate = Senate
    .maslikhat = Maslikhat
    .akim = Akim
    .referendum = Referendum
    .recall = Recall of a deputy
    .custom = Another, by your own rule
rules =
    .party-list = Party lists
    .majority = More than half wins
    .plurality = Most votes win
    .question = Yes or no
    .instant-runoff = Instant runoff
    .stv = Single transferable vote
methods =
    .largest-remainders = Largest remainders
    .d-hondt = D’Hondt
    .sainte-lague = Sainte-Laguë
    .scotland = As in Scotland
    .portland = As in Portland

## The blank table

blankTitle = No file yet? Get a table to fill in
blankAbout = Copy the protocols into it in Excel or LibreOffice, with 0 for no votes, and drop it here. Grey cells stay empty.
blankCandidates = Candidates or lists, one a line
blankStations = Stations, such as 101-120, 125
blankAgainst = The ballot paper has “Against all”
blankSave = Download the table
listedTwice = “{ $name }” is listed twice.
headers =
    .station = Station
    .constituency = Constituency
    .region = Region
    .against = Against all
    .on_list = Registered
    .in_boxes = Ballots cast
    .invalid = Invalid
    .yes = Yes
    .no = No
unsaved = The election’s folder is not saved. Start over and lose your answers?

## Step 2: the reading

readingTitle = Check the reading
readingAbout = An unfamiliar file can be misread. Check each column’s role and the names on the ballot paper. Every change counts the votes again.
readingWaits = You will see here how your ballots or totals were read.
contested = Only one file can be “{ $use }”. Remove the others, or say what else they hold.
roleOf = Role of the column { $column }
automatic = Automatic
selectsRows = Selects rows
roles =
    .seats = Seats
    .station = Station
    .region = Region
    .place = Other place
    .constituency = Constituency
    .contest = Contest
    .round = Round
    .version = Protocol version
    .ballot = Ballot number
    .voter = Voter
    .status = Status
    .time = Time
    .choice = Choice
    .party = Party
    .votes = Number of votes
    .weight = Weight
    .option = Candidate’s votes
    .rank = Rank
    .preference = Candidate at a rank
    .score = Score
    .none = Not used
    .on_list = Registered voters
    .present = Electors present
    .received = Ballots received
    .issued = Ballots issued
    .issued_outside = Issued off the premises
    .unused = Unused ballots
    .lost = Lost ballots
    .unaccounted = Unrecorded ballots
    .in_boxes = Ballots in the boxes
    .in_mobile_boxes = In mobile boxes
    .invalid = Spoilt ballots
    .blank = Blank ballots
    .overvoted = Too many marks
    .valid = Valid ballots
    .not_counted = Valid, not counted
allColumns = Show all { $count } { $count ->
        [one] column
       *[other] columns
    }
otherRoles = Other roles
guessed = guessed
guessedAbout = Roles with a question mark are guesses.
cellsAbout = Click a figure to correct it, or a name to leave out its rows.
rowsAbout = Click a status or a name to leave out its rows.
isTurned = The file’s columns are shown as rows.
isCut = These are the first rows.
rows =
    .total = total
    .note = note
    .unread = unreadable
    .left-out = left out
showCell = Show in the table
skipsRow = Leave out this row
correctFigure = Correct a figure
correctionAbout = Enter the figures of the signed protocol. Your file stays as it is, and the result lists each correction with its reason.
unreadableAbout = “{ $cell }” is not a whole number. Enter the figure of the signed protocol. Your file stays as it is, and the result lists the correction with its reason.
correctedLine = Line of the protocol
correctValue = Correct figure
correctionMisfits = This correction no longer matches the files: { $correction }.
dropCorrection = Drop the correction
correctedBy = Corrected by
recordCorrection = Record the correction
nothingChanged = Change a figure first.
hasCorrections = You have added a table of corrections. Write this one into it too, and add it again.
noSuchStation = No station of this name is counted.
countFirst = Choose the election and its day first.
uncorrectable =
    .total = A total is checked and never counted. If a station’s figure is wrong, click that one.
    .note = This line is taken for a title or a remark.
    .unread = This row could not be counted. Put it right in the file, and add the file again.
    .left-out = This row is not counted. If you left it out, undo that under “Your answers”.
open = Open
close = Close

## The ballot paper

paperTitle = The ballot paper and its votes
constituency = Constituency { $number }
allPapers = Show all { $count } { $count ->
        [one] constituency
       *[other] constituencies
    }
paperAbout = Compare the names with the printed ballot paper. If one is not on it, say what it is.
fateOf = What “{ $name }” is
fates =
    .candidate = Candidate
    .spoilt = Spoilt ballots
    .against-all = Against all
    .others = Other lists or candidates
    .out = Leave out
abstained = Abstained
aList = Party list
sameAs = The same as { $name }
takenOff = Also in the files
confirmPaper = Confirm the ballot paper
paperConfirmed = The ballot paper is confirmed
checkPaper = Check the ballot paper
controlsTitle = Control figures
controlsAbout = Take them from the paper protocol, to see whether anything is missing.
ofFirstRound = Give those of the first round.
ofRunoff = Give those of the runoff.
controls =
    .ballots = Ballots cast
    .invalid = Spoilt ballots
    .stations = Stations
enterControls = Enter the control figures
compare = Compare

## Findings, questions and answers

looseEndsTitle = Loose ends
place = { $file }, line { $line }
moreFindings = And { $count } more { $count ->
        [one] finding
       *[other] findings
    }. The result lists all of them in findings.csv.
further = More about this
provisional = Show the count so far, uncertified
chooseSeveral = Confirm { $count } { $count ->
        [one] name
       *[other] names
    }
blanks =
    .N = Number
    .NAME = Name
    .FILE = File name
    .DAY = Day
    .TEXT = Reason
givesRole = Column { $column }: { $role }
countsColumns = Count “{ $headers }”
leavesColumns = Do not count “{ $headers }”
ignoresColumn = Ignore column { $column }
skips = Leave out rows with “{ $value }” under “{ $column }”
keeps = Count only rows with “{ $value }” under “{ $column }”
accepts = The commission accepts all findings of this kind
quoted = “{ $name }”
acceptTitle = If it has to stand as it is
ownNumbers = Each part numbers its own stations
whoSigns = To check who signed these results, add the table of the lower commissions.
recordsProtocols = Record the new protocols as corrections
isRunoff = Yes, the runoff
askRunoff = { $name } is not part of this election yet. Is this the runoff?
isSameRound = No, more votes of the same round
leaveFileOut = Leave the file out
askSeats = Does the column “{ $seats }” give the seats of each “{ $place }”? One number for all would share out the seats differently.
hasOwnSeats = Yes, each shares out its own seats
help =
    .choice-unknown = Say whose name it is under “Correct something else”.
    .ballot-repeated = Find out whether a ballot was entered twice; the first row counts. If each file numbers its own ballots, choose “Not used” above the numbers.
    .figure-repeated = Find out which row agrees with the signed protocol. To leave out the other, click a cell that only it has.
    .row-not-utf8 = Name the text encoding under “Correct something else”.
    .control-figure-differs = Look for a row, sheet or file that is missing or given twice, and check the control figure.
    .station-sum-of-others = If the row is a total, click its name in the table and leave it out.
    .votes-not-a-number = Enter the figure of the signed protocol as a correction.
choicesTitle = Your answers
undo = Undo
inWords = The reading in words
moreTitle = Correct something else
option = What to correct
value = Value
apply = Apply
options =
    .header = Lines of the header
    .missing = Missing figures
    .confirm = Confirmed
    .others = Votes for other lists or candidates
    .list-threshold = Threshold of one list
    .amends-constitution = The question amends the Constitution
    .merge-small = Merge small stations
    .no-merge-small = Publish small stations separately
    .column = Role of a column
    .keep = Which of a voter’s ballots counts
    .base = Shares are of
    .round = Round
    .reason = Reason
    .skip = Leave out rows
    .only = Count only these rows
    .invalid = Word for a spoilt ballot
    .same = Two spellings of a name
    .withdrawn = Withdrew before the runoff
    .sheet = Sheet of the workbook
    .contest = Only this contest
    .votes-each = Votes per voter
    .encoding = Text encoding
    .decided-on = Day of the decision
    .decided-by = Who decided
    .voters = Registered voters
    .present = Electors present
    .candidates = Candidates
    .profile = Publisher’s format
    .member = Files in the archive
    .max-bytes = Largest size in bytes
column = Column
asWritten = As it is written
list = List
listThreshold = Threshold, % (0 for none)
missingValues =
    .zero = No votes
thresholdInValues =
    .constituency = In each constituency
    .nation = In the whole country
keepValues =
    .first = The first
    .last = The last
    .every = All of them
baseValues =
    .ballots = All ballots
    .valid = Valid ballots
amendsConstitutionValues =
    .yes = Yes
    .no = No
loneRunoff = A runoff without its first round
anyOption = Another option, for experts

## Step 3: the result

resultTitle = Get the result
resultAbout = Publish the result, and print the protocol for the commission to sign.
isReady = The result is ready.
showResult = Show
warningCount = { $count } { $count ->
        [one] warning
       *[other] warnings
    }
resultWaits = The report, the protocol and the files to publish will appear here.
fillIn = Still to fill in:
settleFirst = There is no result yet. Step 2 says why.
isProvisional = This is the count so far. It is not a certified result.
unused = Added, but not used: { $names }.
saveResult = Download the result
saveElection = Download the election’s folder
printProtocol = Print the protocol
savingAbout = The election’s folder holds your files and answers. Keep it: you need it to rebuild the result, or to add a runoff later.
electionUnsaved = The election’s folder is not saved yet. Without it you cannot rebuild the result or add a runoff.
signPart = The commission above counts only a signed result. Add your commission with its public keys before you download it. The page cannot sign: the members do that with saylau sign.
namesVoters = The election’s folder says who voted how, so do not publish it. The result names no voter.
saveFile = Download { $name } for this command
commandTitle = The command that gives the same result
report = Report
protocol = Protocol

## Verification

verificationTitle = Verify the result
verificationAbout = The sums are added up again, and the law is applied again.
verified = The result is verified.
incomplete = Not everything that you added was checked.
consistent = The result is internally consistent.
failed = The result does not verify.
addElection = To check it against the ballots, add the election’s folder too.
compareDigest = These checks do not say who made the result. Compare its SHA-256 with the one that the commission published.
anotherKind = This is the result of an audit or of a vote in Parliament. The page verifies only elections; use the command saylau verify.

## Progress and failures

work =
    .starting = Starting…
    .counting = Counting…
    .verifying = Verifying…
    .packing = Preparing the file…
    .listing = Opening…
    .unpacking = Unpacking…
cancel = Cancel
tryAgain = Try again
stops =
    .cancelled = Cancelled.
    .crashed = Saylau stopped unexpectedly. The browser may have run out of memory, or this is a bug. If it happens again, use the saylau command and report this message:
    .unreadable = This file has changed or moved since you added it. Add it again:
    .unsupported = This browser cannot run Saylau. Open the page in a recent Chrome, Edge or Firefox.
