//! The registry of checks. Every question and every warning about the reading of files has one of these codes.
//!
//! `docs/reference/reading-checks.md` is generated from this list, and `fixtures/checks/` has an example for each code.
//! Released codes are stable: scripts match on them.

macro_rules! checks {
    ($($(#[doc = $description:literal])+ $name:ident $code:literal $remedy:literal)*) => {
        /// The check that raised a question or a warning.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum Check {
            $($(#[doc = $description])+ $name,)*
        }

        impl Check {
            /// All checks, in the order of the manual.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// Returns the code that messages show, such as `near-names`.
            pub fn code(self) -> &'static str {
                match self { $(Self::$name => $code,)* }
            }

            /// Returns what the check has found, in English.
            pub fn description(self) -> &'static str {
                match self { $(Self::$name => concat!($($description),+).trim(),)* }
            }

            /// Returns what to do about it, in English.
            pub fn remedy(self) -> &'static str {
                match self { $(Self::$name => $remedy,)* }
            }
        }
    };
}

checks! {
    /// A table does not say who has which votes, or its rows do not form one table.
    NoReading "no-reading"
        "Name the columns with `--column`. `saylau inspect` lists them."
    /// A table can be read in several ways that give different results.
    SeveralReadings "several-readings"
        "Select one with `--reading`, `--column` or `--profile`."
    /// A table has one likely reading, but its headers or figures do not confirm it.
    UnconfirmedReading "unconfirmed-reading"
        "Compare the offered reading with the file. Confirm it with `--reading`, or name the columns with `--column`."
    /// The counted figures look like percentages, ranks, thousands or other numbers that are not votes.
    NotVotes "not-votes"
        "Use a file with whole numbers of votes, or name the column that has them with `--column`."
    /// More than one column could hold the votes.
    VotesColumn "votes-column"
        "Name the right one with `--column choice=N`, `--column votes=N` or `--column option=N-N`."
    /// Votes may be counted under the wrong name, because several columns or header rows have names.
    WhoseVotes "whose-votes"
        "Give the table one header row and one row or column for each candidate, or confirm the columns."
    /// The rows may be single ballots or totals.
    BallotsOrTotals "ballots-or-totals"
        "For totals, add `--column choice=N --column votes=N`. For ballots, add `--column choice=N` alone."
    /// Rows and columns may be swapped: places or voters are counted as the candidates.
    Transposed "transposed"
        "Name the columns of the candidates and their votes with `--column`, or transpose the table."
    /// The first row is read as a header and may be data, or the reverse.
    HeaderOrData "header-or-data"
        "Add a header row to the file."
    /// A sheet looks like a roll call with a column for each member.
    RollCall "roll-call"
        "Name the members' columns with `--column voter=N-N`."
    /// An export or a BLT file has content that is not used, or votes that its publisher has removed.
    ExportData "export-data"
        "Check that the content does not affect the count. The options of a BLT file go on the command line."
    /// A file is too long for a check or a layout that needs all of it in memory.
    TooLong "too-long"
        "Split the file, or write one table under one header. Compare the sums with `--expect`."

    /// Two names may be spellings of one candidate.
    NearNames "near-names"
        "Join them with `--same A=B`, or keep them apart with `--same A=A`."
    /// A value is counted as a candidate and may be a spoilt ballot, a heading or a line of the protocol.
    OddName "odd-name"
        "Say what it is with `--invalid`, `--skip` or `--same`, or give the ballot paper with `--candidates`."
    /// A name has votes and is not on the ballot paper.
    UnlistedName "unlisted-name"
        "Map it with `--same`, declare it spoilt with `--invalid`, or add it to `--candidates`."
    /// One cell is counted as one candidate and may list several.
    SeveralNames "several-names"
        "Separate the names with a vertical bar, or confirm the cell with `--same A=A`."
    /// One name has two codes, given names or parties, and may be two candidates.
    Namesakes "namesakes"
        "Count by the column that tells them apart, or write their full names."
    /// A row or column is not counted because its label has another meaning, and may be a candidate.
    NameNotCounted "name-not-counted"
        "Give the ballot paper with `--candidates`."
    /// A candidate on the ballot paper has no figures, or a constituency has no votes.
    MissingCandidate "missing-candidate"
        "Add the missing rows or files, or correct `--candidates`."
    /// A counted name has the figures of a total, or of the voters.
    CandidateMayBeTotal "candidate-may-be-total"
        "If it is not a candidate, leave it out with `--skip` or `--column none=N`. Otherwise give `--candidates`."
    /// A counted name is unlike the candidates, and may be a line of the protocol.
    ProtocolLine "protocol-line"
        "If it is not a candidate, leave it out with `--skip` or `--column none=N`. Otherwise give `--candidates`."
    /// A column of codes or station numbers may be counted as a candidate.
    CodesAsVotes "codes-as-votes"
        "Give it its role with `--column station=N` or `--column none=N`."
    /// The table given with `--candidates` has a column whose meaning is unclear.
    CandidatesTable "candidates-table"
        "Remove the column, or the rows that it excludes."
    /// It is unclear which answers are for and against, or what they are about.
    YesAndNo "yes-and-no"
        "Map the answers with `--same`, or name the columns with `--column option=N-N`."
    /// Votes count in favour, although their heading says that they are against.
    VotesAgainst "votes-against"
        "Write the votes in favour in their place."

    /// Files, sheets or rows are added up, and may be different votes.
    VotesAddedUp "votes-added-up"
        "Separate them with `--column contest=N` or `contest=file`, or confirm them with `--column station=file`."
    /// Files, sheets or rows each get a result, and may be parts of one vote.
    VoteSplit "vote-split"
        "Add them up with `--column station=N` or `station=file`, or confirm them with `--column contest=file`."
    /// There are several tables, and nothing says whether they are parts of one vote.
    SeveralTables "several-tables"
        "Add `--column station=file` for parts of one vote, or `--column contest=file` for different votes."
    /// Places that are added up have no candidate in common.
    DifferentBallotPapers "different-ballot-papers"
        "Name the constituencies with `--column constituency=N`, or give the one ballot paper with `--candidates`."
    /// Two contests or constituencies have similar titles, or some places lack a contest.
    NearTitles "near-titles"
        "Join the titles with `--same A=B`, or keep them apart with `--same B=B`."
    /// A further table stands beside or below the counted one.
    FurtherTable "further-table"
        "Save each table as a file."
    /// The files hold other votes than this kind of election has.
    WhichVote "which-vote"
        "Select a vote with `--contest`, `--sheet` or `--only`, or correct `--kind`."
    /// Files cannot be added up or compared, because their layouts or rules differ.
    UnlikeFiles "unlike-files"
        "Give them the same columns and spellings, or count each by itself."
    /// A part of the input may be the runoff of the rest.
    PossibleRunoff "possible-runoff"
        "Name it with `--second-round`, and give its day with `--second-date`."
    /// A column names rounds that cannot be counted together.
    SeveralRounds "several-rounds"
        "Select a round with `--only`, or give both with `--second-round`."
    /// The candidates or constituencies of a runoff are not those of its first round.
    RunoffMismatch "runoff-mismatch"
        "Map the names with `--same`, name who left with `--withdrawn`, or check that these are the right files."
    /// Rows have no contest, constituency or choice of their own, and may continue the row above.
    MissingLabel "missing-label"
        "Write the value in every row."
    /// A column or list is counted as a vote, and may only describe the voters.
    NotAVote "not-a-vote"
        "Leave it out with `--column none=N` or `--skip`, or confirm it with `--column choice=N`."

    /// A file, station or row may repeat votes that are already counted.
    CountedTwice "counted-twice"
        "Leave one out with `--skip`, or confirm both with the offered option."
    /// A voter or a ballot number appears more than once.
    RepeatedVoter "repeated-voter"
        "Select a ballot with `--keep`, or remove the one that does not count."
    /// A counted row, column or file may be the total of others.
    CountedTotal "counted-total"
        "Leave it out with `--skip`, or confirm it with `--same A=A`."
    /// The figures only grow from row to row, and may be running totals.
    RunningTotals "running-totals"
        "Keep the last figures with `--only`, or confirm the sum with `--expect`."
    /// A row or table is not counted because it is taken for a copy or a total, and may be a place.
    TakenForRepeat "taken-for-repeat"
        "Name the stations with `--column station=N`, or confirm the place with `--same A=A`."
    /// A counted place may be an example, an annulled station or a row about the candidates.
    DoubtfulStation "doubtful-station"
        "Leave it out with `--skip`, or confirm it with `--same A=A`."

    /// A total in the file differs from the figures that it sums.
    TotalDiffers "total-differs"
        "Compare both with the signed protocol, and correct the file."
    /// A column headed as voters or ballots contradicts the votes almost everywhere, and is not used to check them.
    UncheckedFigures "unchecked-figures"
        "If a voter has several votes, add `--votes-each`. If the header means something else, add `--column none=N`."
    /// The table's percentages are of more ballots than it has.
    MissingVotes "missing-votes"
        "Add the missing candidates or invalid ballots."
    /// A candidate or a place has no figure, which counts as no votes.
    MissingFigure "missing-figure"
        "Add the figure, or write 0."
    /// A cell among the votes is not a whole number, or a separator is lost or stray.
    MistypedFigure "mistyped-figure"
        "Correct the cell or the row."
    /// A figure differs from the same figure in words.
    FigureInWords "figure-in-words"
        "Compare both with the signed protocol, and correct the file."
    /// A figure above or below the table is not counted, and could change the outcome.
    FigureOutsideTable "figure-outside-table"
        "If these are votes, move them into the table."
    /// A column is not counted, and may hold further votes.
    UncountedColumn "uncounted-column"
        "Count it with the offered `--column`, or confirm that it is unused with `--column none=N`."
    /// A file or sheet is not counted, and may hold further votes.
    UncountedTable "uncounted-table"
        "Move its votes into the counted table, or leave it out with `--skip`."
    /// A file or sheet has a header and no votes.
    EmptyFile "empty-file"
        "Get the complete file, or count without it."
    /// A file ends in the middle of a row.
    CutOffFile "cut-off-file"
        "Get the complete file."
    /// A quotation mark joins several rows into one cell.
    StrayQuote "stray-quote"
        "Remove or close it."
    /// A workbook has hidden cells, comments, or formulas without a calculated value.
    WorkbookContent "workbook-content"
        "Check those cells in a spreadsheet program, and save the workbook again."

    /// Empty rows, empty answers or absent voters may or may not be blank ballots.
    BlankBallots "blank-ballots"
        "Write `blank` for each blank ballot. Delete other rows, or leave them out with `--skip`."
    /// Invalid ballots or votes against all stand outside the counted rows.
    InvalidNotCounted "invalid-not-counted"
        "Give them a row or a column in the table."
    /// Two lines of invalid or blank ballots may include each other.
    InvalidOverlap "invalid-overlap"
        "Name the lines that are added up with `--column invalid=N,N`, or leave one out."
    /// Rows among the ballots may be headings, remarks, signatures or tests.
    StrayRows "stray-rows"
        "Leave them out with `--skip`, or confirm the number of ballots with `--expect`."

    /// Marks may be counted as names, or an option does not apply to marks.
    Marks "marks"
        "Give each candidate one column, mark each vote with `x`, and leave the other cells empty."
    /// Ballots have more marks than a voter is known to have votes.
    VotesEach "votes-each"
        "State the limit with `--votes-each`."
    /// The ranks may be reversed, or do not say whose ballot they are.
    Ranks "ranks"
        "Use the offered `--same`, `--overvote`, `--skipped-ranks` or `--column voter=N`."
    /// Numbers beside the ballots may be weights that are not applied, or are applied wrongly.
    Weights "weights"
        "Name the weights with `--column weight=N`, or mark the column unused with `--column none=N`."
    /// A weight cannot be parsed, or can be parsed in two ways.
    WeightFormat "weight-format"
        "Write all weights in one format, without thousands separators."
    /// A column or a file name says that some counted rows are invalid or cancelled.
    RowStatus "row-status"
        "Apply it with `--column status=N` or `--skip`, or mark it unused with `--column none=N`."
    /// An unused column of unknown meaning divides the rows, and the outcome depends on one part.
    DecidingColumn "deciding-column"
        "Leave that part out with `--skip` if it must not count. Otherwise add `--column none=N`."
    /// Rows are dated far from the day of voting.
    OtherDay "other-day"
        "Correct `--date`, or leave the rows out with `--skip`."
    /// A note may report a withdrawal, a correction or a ruling. Notes never change the count.
    NoteNotApplied "note-not-applied"
        "Apply it to the figures or with `--withdrawn`, then remove the note."
    /// The file says that a motion was carried or lost, and its votes say otherwise.
    OutcomeDiffers "outcome-differs"
        "Check the figures, and set the required majority with `--threshold`."

    /// The number of eligible voters, on which a quorum rests, may be wrong or incomplete.
    EligibleVoters "eligible-voters"
        "State it with `--voters`."
    /// There are more ballots or votes than voters.
    TooManyBallots "too-many-ballots"
        "Correct the file or `--voters`."
    /// Some who voted are not on the roll given with `--voters`.
    NotOnRoll "not-on-roll"
        "Add them to the roll, or leave their ballots out with `--skip`."
    /// The column of voters is missing or would be published, or `--keep` cannot order the rows.
    VoterColumn "voter-column"
        "Name it with `--column voter=N`, and sort the rows by time."

    /// `--same`, `--invalid` or `--only` may not have the intended effect.
    OptionEffect "option-effect"
        "Spell the value as the file does. Each option applies to the values in the file, not to the result of another."
    /// An option or a file cannot be used for this election.
    UnusableInput "unusable-input"
        "Correct or remove it as the message says."
    /// `--strict` is given, and something was guessed or left unused.
    Strict "strict"
        "Add the listed options."
    /// The results of lower commissions are missing, replaced, or disagree about the election.
    LowerResults "lower-results"
        "Check them with `saylau verify`, and follow the message."
    /// A correction has removed a fault that the commission had accepted.
    LapsedAcceptance "lapsed-acceptance"
        "Nothing needs correcting. Remove the `[[warning]]` from `election.toml` once the commission has noted it."
}

impl Check {
    /// Whether it is about single names or rows, and not about the layout of the files.
    pub fn is_about_rows(self) -> bool {
        use Check::{
            CountedTotal, CountedTwice, DoubtfulStation, NearNames, NearTitles, OddName, ProtocolLine, RepeatedVoter,
            SeveralNames, UnlistedName,
        };
        matches!(
            self,
            CountedTotal
                | CountedTwice
                | DoubtfulStation
                | NearNames
                | NearTitles
                | OddName
                | ProtocolLine
                | RepeatedVoter
                | SeveralNames
                | UnlistedName
        )
    }
}
