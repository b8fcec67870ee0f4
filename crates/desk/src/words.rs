//! Translates the desk's own types. The messages are in `crates/i18n/*/desk.ftl`.

use std::ops::Deref;

use saylau_i18n::{key, numbers, tr};
use saylau_report::finding_messages;
use saylau_tally::count::Account;
use saylau_tally::election::Election;
use saylau_tally::finding::Finding;
use saylau_tally::text::{Id, Language};

use crate::night::{Anomaly, ElectionNight, Error, Form, Role, SheetId, State, Station};

/// The messages of one language.
pub struct Words(saylau_i18n::Words);

/// The types of contest that the setup page offers, each with the key of its title.
pub const KINDS: [(&str, &str); 8] = [
    ("maslikhat", key!("desk-kind-maslikhat")),
    ("maslikhat-list", key!("desk-kind-maslikhat-list")),
    ("akim", key!("desk-kind-akim")),
    ("kurultai-list", key!("desk-kind-kurultai-list")),
    ("president", key!("desk-kind-president")),
    ("referendum", key!("desk-kind-referendum")),
    ("several", key!("desk-kind-several")),
    ("custom", key!("desk-kind-custom")),
];

impl Deref for Words {
    type Target = saylau_i18n::Words;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl Words {
    /// Returns the messages of `language`.
    pub fn new(language: Language) -> Self {
        Self(saylau_i18n::Words::new(language))
    }

    /// Returns the language code: `kk`, `ru` or `en`.
    pub fn code(&self) -> &'static str {
        self.language().code()
    }

    /// Formats a number with digit grouping.
    pub fn figure(&self, number: u64) -> String {
        numbers::whole(number, self.language())
    }

    /// Returns the title of a state.
    pub fn state(&self, state: State) -> String {
        match state {
            State::Awaited => tr!(self, "desk-state-awaited"),
            State::Arrived => tr!(self, "desk-state-arrived"),
            State::TypedOnce => tr!(self, "desk-state-typed-once"),
            State::Differs => tr!(self, "desk-state-differs"),
            State::Counted => tr!(self, "desk-state-counted"),
            State::SentBack => tr!(self, "desk-state-sent-back"),
        }
    }

    /// Returns the title of a role.
    pub fn role(&self, role: Role) -> String {
        match role {
            Role::Typist => tr!(self, "desk-role-typist"),
            Role::Secretary => tr!(self, "desk-role-secretary"),
            Role::Chair => tr!(self, "desk-role-chair"),
        }
    }

    /// Returns the name and title of each role.
    pub fn roles(&self) -> [(&'static str, String); 3] {
        Role::ALL.map(|role| (role.name(), self.role(role)))
    }

    /// Returns the title of an account line.
    pub fn account(&self, account: Account) -> String {
        self.message(&format!("account-{}", account.name()))
    }

    /// Returns the ID and title of each line of a form, in order.
    pub fn lines<'a>(&self, form: Form<'a>) -> Vec<(&'a str, String)> {
        let accounts = form.accounts.iter().map(|account| (account.name(), self.account(*account)));
        let options =
            form.options.iter().map(|option| (option.id.as_str(), option.name.get(self.language()).to_owned()));
        accounts.chain(options).collect()
    }

    /// Returns the title of a line of a sheet, or `line` itself if the sheet has no such line.
    pub fn line(&self, night: &ElectionNight, sheet: &SheetId, line: &str) -> String {
        let form = night.definition().and_then(|definition| definition.form(sheet));
        let found = form.and_then(|form| self.lines(form).into_iter().find(|(id, _)| *id == line));
        found.map_or_else(|| line.to_owned(), |(_, title)| title)
    }

    /// Explains why a sheet must be typed again. Returns `None` unless three entries differed.
    pub fn retype_notice(&self, night: &ElectionNight, sheet: &SheetId) -> Option<String> {
        let disputed = &night.sheets().get(sheet)?.papers.last()?.disputed;
        let lines: Vec<String> = disputed.iter().map(|line| self.line(night, sheet, line)).collect();
        (!lines.is_empty() && night.state(sheet).awaits_entry())
            .then(|| tr!(self, "desk-retype", lines = lines.join("; ")))
    }

    /// Lists stations with a number sign each, so that a station's number cannot be mistaken for a count.
    pub fn stations<'a>(&self, ids: impl IntoIterator<Item = &'a Id>) -> String {
        ids.into_iter().map(|id| tr!(self, "desk-station-number", station = id.as_str())).collect::<Vec<_>>().join(", ")
    }

    /// Formats a station's number of registered voters, if it is known.
    pub fn voters(&self, station: &Station) -> Option<String> {
        station.on_list.map(|voters| tr!(self, "desk-voters", voters))
    }

    /// Describes the state of a sheet.
    pub fn status(&self, night: &ElectionNight, sheet: &SheetId) -> String {
        self.retype_notice(night, sheet).unwrap_or_else(|| self.state(night.state(sheet)))
    }

    /// Translates a finding, using the same words as the documents.
    pub fn finding(&self, finding: &Finding, election: &Election) -> String {
        let messages = finding_messages(std::slice::from_ref(finding), &[], Some(election), self.language());
        messages.into_iter().map(|message| message.message).collect::<Vec<_>>().join(" ")
    }

    /// Describes each anomaly in one sentence.
    pub fn anomalies(&self, anomalies: &[Anomaly], night: &ElectionNight) -> Vec<String> {
        let Some(definition) = night.definition() else { return Vec::new() };
        let text = anomalies.iter().map(|anomaly| match anomaly {
            Anomaly::Contradiction(finding) => self.finding(finding, &definition.election),
            Anomaly::NoFigure(account) => tr!(self, "desk-error-missing-figure", line = self.account(*account)),
            Anomaly::VotersDiffer { listed, registered } => tr!(self, "desk-anomaly-voters-differ", listed, registered),
            Anomaly::MoreBallots { ballots, registered } => tr!(self, "desk-anomaly-more-ballots", ballots, registered),
            Anomaly::ManyInvalid { invalid, ballots } => tr!(self, "desk-anomaly-many-invalid", invalid, ballots),
            Anomaly::NoBallots => tr!(self, "desk-anomaly-no-ballots"),
            Anomaly::Duplicate(station) => tr!(self, "desk-anomaly-duplicate", station = station.as_str()),
        });
        text.collect()
    }

    /// Translates an error.
    pub fn error(&self, error: &Error) -> String {
        match error {
            Error::NotSetUp => tr!(self, "desk-error-not-set-up"),
            Error::AlreadySetUp => tr!(self, "desk-error-already-set-up"),
            Error::InvalidPeople => tr!(self, "desk-error-invalid-people"),
            Error::UnknownPerson => tr!(self, "desk-error-unknown-person"),
            Error::Forbidden => tr!(self, "desk-error-forbidden"),
            Error::WrongCode => tr!(self, "desk-error-wrong-code"),
            Error::RateLimited => tr!(self, "desk-sign-in-rate-limited"),
            Error::InvalidStation => tr!(self, "desk-error-invalid-station"),
            Error::Closed => tr!(self, "desk-error-closed"),
            Error::NotClosed => tr!(self, "desk-error-not-closed"),
            Error::UnknownSheet => tr!(self, "desk-error-unknown-sheet"),
            Error::NotReceived => tr!(self, "desk-error-not-received"),
            Error::NothingTicked => tr!(self, "desk-error-nothing-ticked"),
            Error::AlreadyReceived => tr!(self, "desk-error-already-received"),
            Error::StalePaper => tr!(self, "desk-error-stale-paper"),
            Error::AlreadyCounted => tr!(self, "desk-error-counted"),
            Error::AlreadyEntered => tr!(self, "desk-error-already-entered"),
            Error::MissingFigure(line) => tr!(self, "desk-error-missing-figure", line),
            Error::InvalidFigure(line) => tr!(self, "desk-error-invalid-figure", line),
            Error::MissingReason => tr!(self, "desk-error-missing-reason"),
            Error::NothingToAccept => tr!(self, "desk-error-nothing-to-accept"),
            Error::Unresolved => tr!(self, "desk-error-unresolved"),
            Error::Unanswered => tr!(self, "desk-error-unanswered"),
            Error::NoRunoff => tr!(self, "desk-error-no-runoff"),
            Error::RunoffTooEarly => tr!(self, "desk-error-runoff-date"),
            Error::RoundOver => tr!(self, "desk-error-round-over"),
            Error::AwaitsEntry => tr!(self, "desk-error-awaits-entry"),
            Error::CorrectionPending => tr!(self, "desk-error-correction-pending"),
            Error::NotCertified => tr!(self, "desk-error-not-certified"),
            Error::NobodyChosen => tr!(self, "desk-error-nobody-chosen"),
            Error::ChoiceCount(count) => tr!(self, "desk-error-choice-count", count),
            Error::IncompleteRuling => tr!(self, "desk-error-incomplete-ruling"),
            Error::InvalidDate => tr!(self, "desk-error-invalid-date"),
            Error::NoEarlierResult => tr!(self, "desk-error-no-earlier-result"),
            Error::AlreadyCertified => tr!(self, "desk-error-certified"),
            Error::AlreadyDecided => tr!(self, "desk-error-decided"),
            Error::StaleCorrection => tr!(self, "desk-error-stale-correction"),
            Error::FiguresChanged => tr!(self, "desk-error-figures-changed"),
            Error::InvalidKey => tr!(self, "desk-error-invalid-key"),
            Error::LockedKey => tr!(self, "desk-error-locked-key"),
            Error::OwnCorrection => tr!(self, "desk-error-own-correction"),
        }
    }
}
