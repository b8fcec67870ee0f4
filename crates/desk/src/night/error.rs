//! The reasons for rejecting an action.

/// The reason why an action is not allowed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Error {
    /// The election is not set up.
    NotSetUp,
    /// The setup can no longer be changed.
    AlreadySetUp,
    /// There are fewer than three people, no chair, an empty name or a duplicate ID.
    InvalidPeople,
    /// There is no person with this ID.
    UnknownPerson,
    /// The person's role does not allow it.
    Forbidden,
    /// The code that confirms the action is wrong.
    WrongCode,
    /// The person entered too many wrong codes in the last minute.
    RateLimited,
    /// A station already exists, or its constituency is not on any ballot paper.
    InvalidStation,
    /// Data entry is closed.
    Closed,
    /// Data entry is still open.
    NotClosed,
    /// There is no such sheet.
    UnknownSheet,
    /// No protocol was selected.
    NothingTicked,
    /// There is no paper to type or send back.
    NotReceived,
    /// A paper of the sheet has already arrived.
    AlreadyReceived,
    /// A newer paper has arrived.
    StalePaper,
    /// Two entries match on every line.
    AlreadyCounted,
    /// The person has already typed this paper.
    AlreadyEntered,
    /// This line of votes has no figure.
    MissingFigure(String),
    /// This line does not exist, or its figure is not a number of at most nine digits.
    InvalidFigure(String),
    /// The reason is empty.
    MissingReason,
    /// There is no such finding to accept.
    NothingToAccept,
    /// There are blocking findings that have not been accepted.
    Unresolved,
    /// A question about the names or the figures has not been answered.
    Unanswered,
    /// The commission cannot decide without a protocol that has arrived.
    AwaitsEntry,
    /// A correction is pending.
    CorrectionPending,
    /// The current figures are not certified.
    NotCertified,
    /// The choice is empty or not among the options.
    NobodyChosen,
    /// The question asks for this number of choices.
    ChoiceCount(u64),
    /// A ruling lacks its body, number or date.
    IncompleteRuling,
    /// A date is not in the calendar.
    InvalidDate,
    /// There are fewer than two results.
    NoEarlierResult,
    /// The current figures are already certified.
    AlreadyCertified,
    /// The correction is not pending, starts from an outdated figure or changes nothing.
    StaleCorrection,
    /// A person cannot review their own correction.
    OwnCorrection,
    /// The figures have changed since the page was loaded.
    FiguresChanged,
    /// The file is neither a member's key nor a member's signature.
    InvalidKey,
    /// The key needs a passphrase or a token, which only OpenSSH can handle.
    LockedKey,
    /// A result already includes an answer to this question.
    AlreadyDecided,
    /// The last result calls for no runoff that has yet to start.
    NoRunoff,
    /// The runoff is not dated after the first round.
    RunoffTooEarly,
    /// The action would change a round whose runoff has started.
    RoundOver,
}
