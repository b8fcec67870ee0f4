//! The kind, date and rule of an election.

use jiff::civil::Date;
use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{MethodName, RuleFormat, unspanned};
use saylau_tally::law::Edition;
use saylau_tally::rules::ranked::{SkippedRanks, Slip, Ties};
use saylau_tally::{Base, Kind, Rule, Threshold};

/// The kind, date and rule of an election.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DraftChoices {
    /// The kind of election.
    pub kind: Kind,
    /// The rule of a custom election.
    pub rule: Option<Rule>,
    /// The seats to fill, if the rule has seats.
    pub seats: Option<u64>,
    /// The number of votes per voter, if the files do not state it.
    pub votes_each: Option<u64>,
    /// The share of the votes that a list, candidate or question needs.
    pub threshold: Option<Threshold>,
    /// The denominator of vote shares.
    pub base: Option<Base>,
    /// The method of apportioning seats among lists, or of transferring surpluses.
    pub method: Option<MethodName>,
    /// The settings of a ranked rule.
    pub ranked: RankedChoices,
    /// The day of voting.
    pub date: Option<Date>,
    /// The election's id; defaults to its kind and day.
    pub id: Option<String>,
    /// The election's title; defaults to that of its kind.
    pub title: Option<String>,
}

/// The settings of a ranked rule that the user states.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RankedChoices {
    /// The handling of several marks at one rank.
    pub overvote: Option<Slip>,
    /// How many ranks may be skipped.
    pub skipped_ranks: Option<SkippedRanks>,
    /// The handling of a candidate who is ranked twice.
    pub repeated: Option<Slip>,
    /// How ties are broken.
    pub ties: Option<Ties>,
    /// Whether candidates who cannot catch up are eliminated together.
    pub batch: bool,
    /// Whether the count continues until two candidates remain.
    pub until_two: bool,
}

impl RankedChoices {
    /// Returns the name of the first option that is set.
    pub fn first_option(self) -> Option<&'static str> {
        let options = [
            ("overvote", self.overvote.is_some()),
            ("skipped-ranks", self.skipped_ranks.is_some()),
            ("repeated", self.repeated.is_some()),
            ("ties", self.ties.is_some()),
            ("batch", self.batch),
            ("until-two", self.until_two),
        ];
        options.into_iter().find_map(|(name, is_set)| is_set.then_some(name))
    }
}

impl DraftChoices {
    /// The value of `votes_each` for approval voting, where a voter may mark any number of candidates.
    pub const ANY_NUMBER: u64 = 1_000_000;

    /// Parses the value of `--votes-each`.
    ///
    /// # Errors
    ///
    /// Returns an error unless `text` is a positive number or `any`.
    pub fn parse_votes_each(text: &str) -> Result<u64, Message> {
        let number = if text == "any" { Some(Self::ANY_NUMBER) } else { crate::dictionary::cells::figure(text) };
        number.filter(|number| *number > 0).ok_or_else(|| super::invalid_value("votes-each", text))
    }

    /// Returns the keys of `rule` other than its seats, with the default for each setting that is not stated.
    pub fn rule_format(&self, rule: Rule) -> RuleFormat {
        let mut format = RuleFormat::new(rule);
        format.method =
            self.method.or((rule == Rule::PartyList).then_some(MethodName::LargestRemainders)).map(unspanned);
        if rule.is_ranked() {
            let RankedChoices { overvote, skipped_ranks, repeated, ties, batch, until_two } = self.ranked;
            // The Scottish Local Government Elections Order 2007 accepts preferences in consecutive order only.
            let consecutive = (self.method == Some(MethodName::Scotland)).then_some(SkippedRanks::AtMost(0));
            (format.overvote, format.repeated) = (overvote.map(unspanned), repeated.map(unspanned));
            (format.skipped_ranks, format.ties) = (skipped_ranks.or(consecutive).map(unspanned), ties.map(unspanned));
            (format.batch, format.until_two) = (batch.then(|| unspanned(true)), until_two.then(|| unspanned(true)));
        } else if matches!(rule, Rule::PartyList | Rule::Majority | Rule::Question) {
            let threshold = self.threshold.or((rule != Rule::PartyList).then_some(Threshold::MAJORITY));
            format.bar = threshold.map(|threshold| unspanned(threshold.into()));
            format.base = Some(unspanned(self.base.unwrap_or(Base::Valid)));
            format.runoff = (rule == Rule::Majority).then(|| unspanned(true));
        }
        format
    }

    /// Returns the default title of the election.
    pub fn default_title(&self) -> Message {
        title_of(self.kind)
            .unwrap_or_else(|| if self.is_question() { msg!("title-vote") } else { msg!("title-election") })
    }

    /// Returns `true` if a kind or a rule was given, so that the count decides an outcome.
    pub fn decides(&self) -> bool {
        self.kind != Kind::Custom || self.rule.is_some()
    }

    /// Returns `true` if the vote is on a question with the answers yes and no.
    pub fn is_question(&self) -> bool {
        self.kind.is_question() || self.rule == Some(Rule::Question)
    }

    /// Returns `true` if all votes are for party lists.
    pub fn is_for_lists(&self) -> bool {
        matches!(self.kind, Kind::MajilisList | Kind::KurultaiList) || self.rule == Some(Rule::PartyList)
    }

    /// Returns `true` if each voter is stated to have more than one vote.
    pub(crate) fn has_several_votes(&self) -> bool {
        self.votes_each.is_some_and(|each| each > 1)
    }

    /// Returns `true` if ranked ballots are counted in rounds.
    pub fn is_ranked(&self) -> bool {
        self.rule.is_some_and(Rule::is_ranked)
    }

    /// Returns `true` if `law` fills the seats both from party lists and in constituencies.
    pub fn has_both_votes(&self, law: Option<&Edition>) -> bool {
        match self.kind {
            Kind::Majilis => law.is_none_or(|law| law.constituency_seats().value > 0),
            Kind::Maslikhat => law.is_some_and(|law| law.maslikhat_lists().is_some()),
            _ => false,
        }
    }
}

/// Returns the default title of an election of this kind; `None` for a custom one.
pub fn title_of(kind: Kind) -> Option<Message> {
    Some(match kind {
        Kind::President => msg!("title-president"),
        Kind::Majilis => msg!("title-majilis"),
        Kind::MajilisList => msg!("title-majilis-list"),
        Kind::MajilisConstituency => msg!("title-majilis-constituency"),
        Kind::KurultaiList => msg!("title-kurultai"),
        Kind::Senate => msg!("title-senate"),
        Kind::Akim => msg!("title-akim"),
        Kind::Maslikhat | Kind::MaslikhatList | Kind::MaslikhatConstituency | Kind::MaslikhatByElection => {
            msg!("title-maslikhat")
        }
        Kind::Referendum => msg!("title-referendum"),
        Kind::Recall => msg!("title-recall"),
        Kind::Custom => return None,
    })
}
