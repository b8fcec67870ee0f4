//! The closed list of checks.

macro_rules! checks {
    ($($name:ident $code:literal $when:literal)*) => {
        /// A reason to ask about the files.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum Check {
            $(#[doc = $when] $name,)*
        }

        impl Check {
            /// Every check, in the order of the reference.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// Returns the code that a question shows in brackets.
            pub fn code(self) -> &'static str {
                match self {
                    $(Self::$name => $code,)*
                }
            }

            /// Returns when the check asks.
            pub fn description(self) -> &'static str {
                match self {
                    $(Self::$name => $when,)*
                }
            }
        }
    };
}

checks! {
    Unreadable "unreadable" "The file is markup, has an unclosed quote or no rows, holds a second table, or is UTF-8 but for a stray byte."
    RowLength "row-length" "A row other than a total has more or fewer cells than the header."
    Hidden "hidden" "A workbook has a hidden sheet, or a row or column with figures that is hidden or has no height."
    CutShort "cut-short" "The last line has no line break, and its last cell looks truncated."
    NotANumber "not-a-number" "A figure or a candidate is struck out, a formula was never calculated, or the unit or decimal sign is in doubt."
    Note "note" "A line outside the table mentions a withdrawal, an annulment, a correction or a candidate."
    Reading "reading" "It is not clear which columns have the choice, the votes or the place."
    ColumnUnexplained "column-unexplained" "A column without a role has figures, looks like a flag, or divides the candidates into groups."
    RowStatus "row-status" "A cell says test, cancelled, pending or recount, or a column alone says which rows have a choice."
    OtherDay "other-day" "A row is dated after the day that follows the vote or, under `--kind`, before the vote."
    ChoiceUnknown "choice-unknown" "A name is not on the ballot paper, or a question has more answers than yes and no."
    OddName "odd-name" "Votes have no name, or a name that may not be a candidate's: a null, a protocol term, a name marked as withdrawn, one with garbled letters, or one written unlike the others."
    NamesAlike "names-alike" "Two names in a constituency may be spellings of the same name."
    NamesJoined "names-joined" "A cell such as `Dan, Eve` may hold one name or several."
    NameIsTotal "name-is-total" "The votes of a name may be the sum of the others."
    FigureMissing "figure-missing" "A cell of votes is empty, a candidate lacks a column or a row, or a station with 100 voters or more has only zeros."
    TotalDiffers "total-differs" "A stated total, percentage or number of rows does not fit the figures, or over 10% of the ballots are unexplained."
    StationIsTotal "station-is-total" "A station or a way of voting may be the sum of others, or the figures may be running totals."
    BallotRepeated "ballot-repeated" "A voter has several ballots."
    BallotOdd "ballot-odd" "A ballot number differs in format from over 80% of the numbers."
    Rule "rule" "One of several questions lacks its rule or its seats, or has several seats although nobody marked several names."
    VotesEach "votes-each" "A ballot has several choices and no law says that this spoils it, or totals for several seats do not show how many people voted."
    VotersDiffer "voters-differ" "A station's votes exceed its voters or its issued ballots by 5%, or the stations or voters disagree with `--voters`."
    PartsOverlap "parts-overlap" "Files, sheets or stations may hold the same votes, or different votes."
    SeveralVotes "several-votes" "The files may hold several votes, where one is to be decided."
    Rounds "rounds" "The rounds cannot be told apart or do not fit together, or the runoff has no date."
    ListsOrPeople "lists-or-people" "A table for the Majilis or a maslikhat does not show which vote it holds."
    Annulment "annulment" "An annulment does not say which vote it is about, or whether the place votes again."
    SmallStation "small-station" "A station was added or annulled since an earlier result, and the difference between the two would reveal a vote."
    WeightsReveal "weights-reveal" "The ballots have so few and such distinct weights that the totals of a result would show how everybody voted."
}
