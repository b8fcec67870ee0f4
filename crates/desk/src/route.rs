//! The routes and their permissions. A new page or form does not compile until [`Page::min_role`] or
//! [`Form::permission`] covers it.

use crate::night::Role;

/// The target of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Route<'a> {
    /// A route that needs no session.
    Public(Public),
    /// A route of the hall screen, which must be opened by somebody who may see [`Page::Count`].
    Hall(Hall),
    /// A page.
    Page(Page<'a>),
    /// A submitted form.
    Form(Form),
}

/// The routes that reveal nothing about the election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Public {
    Style,
    Script,
    Icon,
    /// The token that tells whether a page is up to date.
    Version,
    SignIn,
    SignOut,
}

/// The routes of the hall screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hall {
    Page,
    Version,
}

/// The pages.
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
    Setup,
    People,
    /// The codes that were just issued.
    Slips,
    Stations,
    Close,
    Protocol,
    Pdf,
    Changes,
    /// A file of the last result, by its name.
    Result(&'a str),
    Unknown,
}

/// The forms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    Setup,
    AddPerson,
    Slips,
    Receive,
    Type,
    /// Saves an unfinished entry.
    SaveDraft,
    SendBack,
    Accept,
    AcceptFinding,
    AcceptMissing,
    /// Answers a question about the names or the figures.
    Dismiss,
    AddStations,
    RemoveStation,
    Decide,
    Close,
    Reopen,
    Certify,
    Sign,
    StartRunoff,
    Correct,
    Withdraw,
    Confirm,
    Reject,
}

/// The permission needed to submit a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Permission {
    /// A session with at least this role.
    Role(Role),
    /// As `Role`, but the code must be entered again, so that an unattended screen cannot act for the commission.
    WithCode(Role),
}

impl<'a> Route<'a> {
    /// Parses a route. A GET request for a form's path shows the page that has the form.
    pub(crate) fn parse(post: bool, path: &'a str) -> Self {
        match (post, path, Form::from_path(path)) {
            (_, "/desk.css", _) => Self::Public(Public::Style),
            (_, "/desk.js", _) => Self::Public(Public::Script),
            (_, "/favicon.ico", _) => Self::Public(Public::Icon),
            (false, "/now", _) => Self::Public(Public::Version),
            (true, "/enter", _) => Self::Public(Public::SignIn),
            (true, "/leave", _) => Self::Public(Public::SignOut),
            (false, "/hall", _) => Self::Hall(Hall::Page),
            (false, "/hall/now", _) => Self::Hall(Hall::Version),
            (true, _, Some(form)) => Self::Form(form),
            (true, _, None) => Self::Page(Page::Unknown),
            (false, _, Some(form)) => Self::Page(form.page()),
            (false, _, None) => Self::Page(Page::from_path(path)),
        }
    }

    /// Returns `true` if background updates continue after the screen locks.
    pub(crate) fn updates_while_locked(self) -> bool {
        matches!(self, Self::Public(Public::Version) | Self::Page(Page::Board | Page::Count))
    }
}

impl<'a> Page<'a> {
    /// Parses a path that does not belong to a form.
    fn from_path(path: &'a str) -> Self {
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

    /// Returns the lowest role that may view the page. Typists see only public figures.
    pub(crate) fn min_role(self) -> Role {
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
            Self::Setup | Self::People | Self::Slips | Self::Stations | Self::Close => Role::Chair,
        }
    }
}

impl Form {
    fn from_path(path: &str) -> Option<Self> {
        Some(match path {
            "/begin" => Self::Setup,
            "/people" => Self::AddPerson,
            "/slips" => Self::Slips,
            "/receive" => Self::Receive,
            "/type" => Self::Type,
            "/say" => Self::SaveDraft,
            "/send-back" => Self::SendBack,
            "/accept" => Self::Accept,
            "/accept-found" => Self::AcceptFinding,
            "/without" => Self::AcceptMissing,
            "/answer" => Self::Dismiss,
            "/stations" => Self::AddStations,
            "/strike" => Self::RemoveStation,
            "/decide" => Self::Decide,
            "/close" => Self::Close,
            "/reopen" => Self::Reopen,
            "/certify" => Self::Certify,
            "/sign" => Self::Sign,
            "/runoff" => Self::StartRunoff,
            "/correct" => Self::Correct,
            "/withdraw" => Self::Withdraw,
            "/confirm" => Self::Confirm,
            "/reject" => Self::Reject,
            _ => return None,
        })
    }

    /// Returns the permission needed to submit the form.
    pub(crate) fn permission(self) -> Permission {
        match self {
            Self::Receive | Self::Type | Self::SaveDraft => Permission::Role(Role::Typist),
            Self::SendBack | Self::Correct | Self::Withdraw => Permission::Role(Role::Secretary),
            Self::Confirm | Self::Reject => Permission::WithCode(Role::Secretary),
            Self::Setup | Self::AddPerson | Self::AddStations | Self::RemoveStation | Self::Certify | Self::Sign => {
                Permission::Role(Role::Chair)
            }
            Self::Slips
            | Self::Accept
            | Self::AcceptFinding
            | Self::AcceptMissing
            | Self::Dismiss
            | Self::Close
            | Self::Reopen
            | Self::StartRunoff
            | Self::Decide => Permission::WithCode(Role::Chair),
        }
    }

    /// Returns the page that has the form.
    pub(crate) fn page(self) -> Page<'static> {
        match self {
            Self::Setup => Page::Setup,
            Self::AddPerson => Page::People,
            Self::Slips => Page::Slips,
            Self::Receive => Page::Receive,
            Self::Type | Self::SaveDraft => Page::Type,
            Self::SendBack => Page::Sheet,
            Self::AddStations | Self::RemoveStation => Page::Stations,
            Self::Correct | Self::Withdraw | Self::Confirm | Self::Reject => Page::Correct,
            Self::Accept
            | Self::AcceptFinding
            | Self::AcceptMissing
            | Self::Dismiss
            | Self::Decide
            | Self::Close
            | Self::Reopen
            | Self::Certify
            | Self::StartRunoff
            | Self::Sign => Page::Close,
        }
    }
}
