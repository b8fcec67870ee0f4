//! Every address of the desk, and who may use it. A new page or form compiles only once [`Page::least`] or [`Form::sender`] says it.

use crate::evening::Role;

/// What a request asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Route<'a> {
    /// Anybody gets it.
    Open(Open),
    /// The screen in the hall gets it, which was opened by somebody who may see [`Page::Count`].
    Hall(Hall),
    /// Somebody looks at a page.
    Page(Page<'a>),
    /// Somebody sends a form.
    Form(Form),
}

/// What tells nothing of the evening.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Open {
    Style,
    Script,
    Icon,
    /// Whether a page is still up to date.
    Now,
    Enter,
    Leave,
}

/// What the screen in the hall asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hall {
    Page,
    Now,
}

/// What can be looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Page<'a> {
    Board,
    Receive,
    Type,
    Count,
    Sheet,
    Blank,
    Correct,
    Log,
    Begin,
    People,
    Stations,
    Close,
    Protocol,
    Pdf,
    Changes,
    /// A file of the last result, by its name.
    Result(&'a str),
    Unknown,
}

/// What can be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    Begin,
    Invite,
    Slips,
    Receive,
    Type,
    /// Keeps what is typed so far.
    Say,
    SendBack,
    Accept,
    AcceptFound,
    Without,
    Enlist,
    Strike,
    Decide,
    Close,
    Reopen,
    Certify,
    Sign,
    Correct,
    Confirm,
    Reject,
}

/// Who may send a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sender {
    /// Whoever is signed in with this role or a higher one.
    From(Role),
    /// The chair, who types the code again: an unlocked screen decides nothing for the commission.
    ChairWithCode,
}

impl<'a> Route<'a> {
    /// The route of a request. Looking at the address of a form shows the page that it stands on.
    pub(crate) fn of(post: bool, path: &'a str) -> Self {
        match (post, path, Form::at(path)) {
            (_, "/desk.css", _) => Self::Open(Open::Style),
            (_, "/desk.js", _) => Self::Open(Open::Script),
            (_, "/favicon.ico", _) => Self::Open(Open::Icon),
            (false, "/now", _) => Self::Open(Open::Now),
            (true, "/enter", _) => Self::Open(Open::Enter),
            (true, "/leave", _) => Self::Open(Open::Leave),
            (false, "/hall", _) => Self::Hall(Hall::Page),
            (false, "/hall/now", _) => Self::Hall(Hall::Now),
            (true, _, Some(form)) => Self::Form(form),
            (true, _, None) => Self::Page(Page::Unknown),
            (false, _, Some(form)) => Self::Page(form.page()),
            (false, _, None) => Self::Page(Page::at(path)),
        }
    }

    /// Whether it goes on being shown though nobody touches the screen.
    pub(crate) fn outlasts_the_lock(self) -> bool {
        matches!(self, Self::Open(Open::Now) | Self::Page(Page::Board | Page::Count))
    }
}

impl<'a> Page<'a> {
    /// The page at an address that no form is sent to.
    fn at(path: &'a str) -> Self {
        match path {
            "/" => Self::Board,
            "/count" => Self::Count,
            "/sheet" => Self::Sheet,
            "/blank" => Self::Blank,
            "/log" => Self::Log,
            "/protocol" => Self::Protocol,
            "/protocol.pdf" => Self::Pdf,
            "/changes" => Self::Changes,
            _ => path.strip_prefix("/result/").map_or(Self::Unknown, Self::Result),
        }
    }

    /// The least role that may look at it. Typists see no figure that is not public.
    pub(crate) fn least(self) -> Role {
        match self {
            Self::Board
            | Self::Receive
            | Self::Type
            | Self::Unknown
            | Self::Protocol
            | Self::Pdf
            | Self::Changes
            | Self::Result(_) => Role::Typist,
            Self::Count | Self::Sheet | Self::Blank | Self::Correct | Self::Log => Role::Secretary,
            Self::Begin | Self::People | Self::Stations | Self::Close => Role::Chair,
        }
    }
}

impl Form {
    fn at(path: &str) -> Option<Self> {
        Some(match path {
            "/begin" => Self::Begin,
            "/people" => Self::Invite,
            "/slips" => Self::Slips,
            "/receive" => Self::Receive,
            "/type" => Self::Type,
            "/say" => Self::Say,
            "/send-back" => Self::SendBack,
            "/accept" => Self::Accept,
            "/accept-found" => Self::AcceptFound,
            "/without" => Self::Without,
            "/stations" => Self::Enlist,
            "/strike" => Self::Strike,
            "/decide" => Self::Decide,
            "/close" => Self::Close,
            "/reopen" => Self::Reopen,
            "/certify" => Self::Certify,
            "/sign" => Self::Sign,
            "/correct" => Self::Correct,
            "/confirm" => Self::Confirm,
            "/reject" => Self::Reject,
            _ => return None,
        })
    }

    /// Who may send it.
    pub(crate) fn sender(self) -> Sender {
        match self {
            Self::Receive | Self::Type | Self::Say => Sender::From(Role::Typist),
            Self::SendBack | Self::Correct => Sender::From(Role::Secretary),
            Self::Begin
            | Self::Invite
            | Self::Slips
            | Self::Enlist
            | Self::Strike
            | Self::Decide
            | Self::Certify
            | Self::Sign => Sender::From(Role::Chair),
            Self::Accept
            | Self::AcceptFound
            | Self::Without
            | Self::Close
            | Self::Reopen
            | Self::Confirm
            | Self::Reject => Sender::ChairWithCode,
        }
    }

    /// The page that it stands on.
    pub(crate) fn page(self) -> Page<'static> {
        match self {
            Self::Begin => Page::Begin,
            Self::Invite | Self::Slips => Page::People,
            Self::Receive => Page::Receive,
            Self::Type | Self::Say => Page::Type,
            Self::SendBack => Page::Sheet,
            Self::Enlist | Self::Strike => Page::Stations,
            Self::Correct | Self::Confirm | Self::Reject => Page::Correct,
            Self::Accept
            | Self::AcceptFound
            | Self::Without
            | Self::Decide
            | Self::Close
            | Self::Reopen
            | Self::Certify
            | Self::Sign => Page::Close,
        }
    }
}

impl Sender {
    /// The least role that may.
    pub(crate) fn least(self) -> Role {
        match self {
            Self::From(role) => role,
            Self::ChairWithCode => Role::Chair,
        }
    }
}
