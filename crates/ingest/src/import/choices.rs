//! The kind, date and rule of an election.

use jiff::civil::Date;
use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{MethodName, RuleFormat, unspanned};
use saylau_tally::law::Edition;
use saylau_tally::rules::ranked::{SkippedRanks, Slip, Ties};
use saylau_tally::{Base, Kind, Rule, Threshold};

use super::options::{invalid_value, parse_threshold, require_percent, split_name};
use crate::dictionary::cells::figure;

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
    /// The options that are given for one question each, with the name that they give it.
    pub questions: Vec<(String, DraftChoices)>,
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

    /// The options that can be given for one question, as `NAME=VALUE`.
    pub const PER_QUESTION: [&str; 5] = ["rule", "seats", "threshold", "base", "votes-each"];

    /// Sets one of the [`PER_QUESTION`](Self::PER_QUESTION) options, for the question that `text` names or else for
    /// all others.
    ///
    /// # Errors
    ///
    /// Returns an error if `option` is none of them, or does not accept `text`.
    pub fn set(&mut self, option: &str, text: &str) -> Result<(), Message> {
        let ((name, value), invalid) = (split_name(text), || invalid_value(option, text));
        let positive = || figure(value).filter(|number| *number > 0).ok_or_else(invalid);
        let own = match name {
            Some(name) => self.question_mut(name),
            None => self,
        };
        match option {
            "rule" => own.rule = Some(*Rule::DECIDING.iter().find(|rule| rule.name() == value).ok_or_else(invalid)?),
            "seats" => own.seats = Some(positive()?),
            "threshold" => {
                let threshold = parse_threshold(option, text, value)?;
                own.threshold =
                    Some(if name.is_some() { require_percent(option, value, threshold)? } else { threshold });
            }
            "base" => own.base = Some(toml::Value::from(value).try_into().map_err(|_| invalid())?),
            "votes-each" => own.votes_each = Some(if value == "any" { Self::ANY_NUMBER } else { positive()? }),
            _ => return Err(msg!("unknown-option", option)),
        }
        Ok(())
    }

    /// Returns the options of the question with this name, adding it if it is new.
    pub fn question_mut(&mut self, name: &str) -> &mut Self {
        let index = self.questions.iter().position(|(other, _)| other == name).unwrap_or_else(|| {
            self.questions.push((name.to_owned(), Self::default()));
            self.questions.len() - 1
        });
        &mut self.questions[index].1
    }

    /// Returns `true` if some question is given a rule by its name.
    pub fn has_named_rules(&self) -> bool {
        self.questions.iter().any(|(_, own)| own.rule.is_some())
    }

    /// Returns the options that are set and that only some rules use, by their names.
    pub(super) fn rule_options(&self) -> impl Iterator<Item = &'static str> + use<> {
        let options = [
            ("seats", self.seats.is_some_and(|seats| seats != 1)),
            ("threshold", self.threshold.is_some()),
            ("base", self.base.is_some()),
            ("votes-each", self.votes_each.is_some()),
            ("method", self.method.is_some()),
        ];
        options.into_iter().filter_map(|(name, is_set)| is_set.then_some(name))
    }

    /// Returns the first option that is set and that `rule` does not use.
    pub fn unused_by(&self, rule: Rule) -> Option<&'static str> {
        self.rule_options().find(|option| !uses(rule, option))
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
        self.kind != Kind::Custom || self.rule.is_some() || self.has_named_rules()
    }

    /// Returns `true` if an option is set that means something only with a kind or a rule.
    pub fn needs_rule(&self) -> bool {
        let is_set = |own: &Self| own.seats.is_some() || own.threshold.is_some() || own.base.is_some();
        let mut all = self.questions.iter().map(|(_, own)| own).chain([self]);
        all.any(is_set) || self.method.is_some() || self.date.is_some() || self.title.is_some()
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

/// Returns `true` if `rule` uses the option with this name.
pub(super) fn uses(rule: Rule, option: &str) -> bool {
    match option {
        "seats" => matches!(rule, Rule::PartyList | Rule::Plurality | Rule::Stv),
        "method" => matches!(rule, Rule::PartyList | Rule::Stv),
        "votes-each" => !rule.is_ranked(),
        _ => matches!(rule, Rule::PartyList | Rule::Majority | Rule::Question),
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
