//! Changes to the typed `election.toml` that several amendments make.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::{Error, import};
use saylau_manifest::Purpose;
use saylau_manifest::manifest::{
    AssumptionFormat, ContestFormat, ElectionFormat, EmptyVotes, Name, SourceFormat, Spanned, unspanned,
};
use saylau_tally::election::Party;
use saylau_tally::text::{Id, Text};

/// Returns an identifier as a key's value.
pub(super) fn key(id: &Id) -> Spanned<String> {
    unspanned(id.to_string())
}

/// Returns `true` if a key's value is this identifier.
pub(super) fn is(value: &Spanned<String>, id: &Id) -> bool {
    value.get_ref() == id.as_str()
}

/// Returns a text that is the same in all languages as a key's value.
pub(super) fn plain(text: &str) -> Spanned<Name> {
    unspanned(Name(Text::same(text)))
}

/// Appends the `items` that `all` lacks.
pub(super) fn extend_unique<T: PartialEq>(all: &mut Vec<T>, items: impl IntoIterator<Item = T>) {
    for item in items {
        if !all.contains(&item) {
            all.push(item);
        }
    }
}

pub(super) trait ElectionEdits {
    /// Returns the contest with this ID.
    fn contest_mut(&mut self, id: &Id) -> Result<&mut ContestFormat, Error>;

    /// Returns the sources that may have rows of a contest.
    fn sources(&mut self, contest: &Id) -> Vec<&mut SourceFormat>;

    /// Returns the sources that a contest is counted from.
    fn counted_sources(&mut self, contest: &Id) -> Vec<&mut SourceFormat>;

    /// Makes a missing figure in the contest's totals count as no votes, also where it `was_asked` about.
    fn count_missing_as_zero(&mut self, contest: &Id, was_asked: bool);

    /// Changes the ID of a contest, and the references to it in its sources.
    fn rename_contest(&mut self, old: &Id, new: &str);

    /// Removes a contest with its sources and acts. Its files stay in the folder.
    fn remove_contest(&mut self, id: &Id);

    /// Adds the `parties` that are not listed.
    fn add_parties(&mut self, parties: &[Party]);

    /// Adds a sentence that the result shows below its outcome.
    fn add_notice(&mut self, text: &Message);

    /// Removes the assumption that one of the two votes for the Majilis is missing.
    fn forget_single_vote(&mut self);
}

impl ElectionEdits for ElectionFormat {
    fn contest_mut(&mut self, id: &Id) -> Result<&mut ContestFormat, Error> {
        let found = self.contest.iter_mut().map(Spanned::get_mut).find(|contest| is(&contest.id, id));
        found.ok_or_else(|| Error::internal("a counted contest is not in election.toml"))
    }

    fn sources(&mut self, contest: &Id) -> Vec<&mut SourceFormat> {
        self.source.iter_mut().filter_map(|source| source.may_supply(contest.as_str()).then_some(source)).collect()
    }

    fn counted_sources(&mut self, contest: &Id) -> Vec<&mut SourceFormat> {
        let sources = self.sources(contest).into_iter();
        sources.filter_map(|source| (*source.keys().purpose == Purpose::Count).then_some(source)).collect()
    }

    fn count_missing_as_zero(&mut self, contest: &Id, was_asked: bool) {
        for source in self.sources(contest) {
            if let SourceFormat::Totals(source) = source
                && (was_asked || source.get_ref().empty_votes != Some(EmptyVotes::Ask))
            {
                source.get_mut().empty_votes = Some(EmptyVotes::Zero);
            }
        }
    }

    fn rename_contest(&mut self, old: &Id, new: &str) {
        let (is_only, mut copies) = (self.contest.len() == 1, Vec::new());
        let named = self.contest.iter_mut().map(|contest| &mut contest.get_mut().id);
        named.filter(|id| is(id, old)).for_each(|id| new.clone_into(id.get_mut()));
        for source in self.sources(old) {
            if let Some(named) = source.contests() {
                named.values_mut().filter(|id| is(id, old)).for_each(|id| new.clone_into(id.get_mut()));
            } else if is_only || source.keys().contest.is_some() {
                let keys = source.keys();
                (*keys.contest, *keys.contest_columns) = (Some(unspanned(new.to_owned())), None);
            } else {
                copies.extend(source.restricted(old.as_str(), new));
            }
        }
        self.source.extend(copies);
    }

    fn remove_contest(&mut self, id: &Id) {
        self.contest.retain(|contest| !is(&contest.get_ref().id, id));
        self.decision.retain(|own| !is(&own.contest, id));
        self.acceptance.retain(|own| !own.contest.as_ref().is_some_and(|contest| is(contest, id)));
        self.annulment.retain(|own| !is(&own.get_ref().contest, id));
        self.expect.retain(|own| !own.get_ref().contest.0.iter().any(|contest| is(contest, id)));
        let is_own = |source: &mut SourceFormat| {
            (source.keys().contest.is_some() || source.contests().is_some()) && source.may_supply(id.as_str())
        };
        for mut source in self.source.extract_if(.., is_own) {
            extend_unique(&mut self.ignore, source.keys().files.drain(..).map(Spanned::into_inner));
        }
    }

    fn add_parties(&mut self, parties: &[Party]) {
        for party in parties {
            if !self.party.iter().any(|known| is(&known.id, &party.id)) {
                self.party.push(party.into());
            }
        }
    }

    fn add_notice(&mut self, text: &Message) {
        self.notice.push(AssumptionFormat { text: import::name(text) });
    }

    fn forget_single_vote(&mut self) {
        let known =
            [msg!("only-list-vote"), msg!("only-constituency-vote")].map(|text| import::sentence(&text).into_inner().0);
        self.assumption.retain(|assumption| !known.contains(&assumption.text.get_ref().0));
    }
}
