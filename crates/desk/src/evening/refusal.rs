//! Why something cannot be done.

/// Why something cannot be done, said so that the person knows what to do instead.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Refusal {
    /// Nothing is known of an election yet.
    #[error("the evening has not begun: the chair begins it")]
    NotBegun,
    /// There is an election already.
    #[error("the evening has begun already")]
    Begun,
    /// Fewer people than readings, no chair, or two people of one name in the log.
    #[error("name three people at least, and one of them the chair: a sheet that two read differently needs a third")]
    People,
    /// Nobody of this name is at the desk.
    #[error("nobody of this name is at the desk")]
    Stranger,
    /// Only somebody with another role can do it.
    #[error("this is for the secretary or the chair")]
    NotYours,
    /// What decides for the commission is asked for with the code.
    #[error("type the code on your slip: this decides for the commission")]
    Code,
    /// Several wrong codes were typed by this person a moment ago.
    #[error("several wrong codes: wait a minute")]
    Wait,
    /// A station is on the register already, or its constituency on no ballot paper.
    #[error("a station is on the register already, or its constituency is on no ballot paper")]
    NotNew,
    /// The evening is closed.
    #[error("the evening is closed; the chair can open it again")]
    Closed,
    /// The evening is open.
    #[error("the evening is still open; the chair closes it first")]
    Open,
    /// There is no such sheet.
    #[error("there is no such station, or no such vote at it: look at the number on the paper")]
    NoSheet,
    /// Nobody said whose protocol a paper is.
    #[error("tick the protocols that have come")]
    NothingTicked,
    /// No paper is there to be typed or sent back.
    #[error("no paper of this sheet is here: receive it first")]
    NoPaper,
    /// A paper of the sheet is here.
    #[error("a paper of this sheet is here already: say why there is another, or leave it")]
    HasPaper,
    /// Another paper has come.
    #[error("another paper of this sheet has come meanwhile: type that one")]
    AnotherPaper,
    /// Each line was typed alike by two people.
    #[error("this sheet is counted; nothing is left to type")]
    Counted,
    /// The same person typed it before.
    #[error("you have typed this sheet: somebody else types it again")]
    ReadAlready,
    /// A vote has no figure.
    #[error("`{0}` has no figure: write 0 where the paper has 0 or a dash")]
    Missing(String),
    /// A figure of more than nine digits, or a line that the sheet does not have.
    #[error("`{0}` cannot be on this sheet")]
    Impossible(String),
    /// Something has to be said.
    #[error("write the reason")]
    Reason,
    /// There is nothing of this kind to accept.
    #[error("there is nothing of this kind to accept any more")]
    NothingToAccept,
    /// Something stands in the way of closing.
    #[error("protocols are missing, await an entry or do not add up: resolve each one listed under Close")]
    InTheWay,
    /// The commission cannot decide without a protocol whose paper is here.
    #[error("this protocol has come and awaits an entry: have it typed, or send it back")]
    AwaitsEntry,
    /// A correction is neither confirmed nor rejected.
    #[error("a correction awaits the chair: confirm or reject it under Correct")]
    CorrectionWaits,
    /// There is no result of the current figures.
    #[error("the current figures are not certified: the chair certifies them under Close")]
    NotCertified,
    /// A lot names somebody.
    #[error("choose who was drawn")]
    NobodyChosen,
    /// The result is written.
    #[error("the result of these figures is written already")]
    Certified,
    /// The figure is not what the correction takes it for, or stays what it is.
    #[error("the figure is another one meanwhile, or stays what it is: look at it again")]
    NotCorrected,
    /// A correction needs two people.
    #[error("somebody else confirms a correction than the person who found it")]
    OwnCorrection,
    /// The figures are other ones than those that were looked at.
    #[error("the figures have changed since the page was opened: look at the outcome again")]
    Changed,
    /// A file is no key and no signature of a member.
    #[error("this file is neither the private key of a member nor a member's signature of this result")]
    Key,
    /// Only OpenSSH can sign with a key.
    #[error("this key needs a passphrase or a token: sign with `saylau sign`")]
    LockedKey,
    /// A result has another answer to this question.
    #[error("this decision is part of a result, and stands while its tie stands")]
    Decided,
}
