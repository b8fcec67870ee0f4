//! An election read and decided: what `certify` writes and `verify` compares with.

use std::borrow::Cow;
use std::path::Path;

use saylau_ingest::{Loaded, Options, load_folder};
use saylau_record::certification::Certification;
use saylau_record::previous::Previous;
use saylau_record::reading::PROGRAM;
use saylau_sheets::input::InputPath;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};
use saylau_tally::message::{Message, say};
use saylau_tally::text::Id;
use saylau_words::render_law_error;

use crate::Error;

/// An election's folder, read and decided.
pub struct Decided {
    /// What was read and counted.
    pub loaded: Loaded,
    edition: Cow<'static, Edition>,
    sums: Vec<ContestSums>,
    results: Vec<ContestResult>,
    /// What an earlier election gave, where the election's file names its result.
    previous: Option<Previous>,
}

impl AsRef<[ContestCount]> for Decided {
    fn as_ref(&self) -> &[ContestCount] {
        &self.loaded.counts
    }
}

impl Decided {
    /// Reads the folder and decides every contest by the edition named, else by the one in force on the day of the election.
    pub fn of_folder(folder: &InputPath, edition: Option<&'static Edition>, options: &Options) -> Result<Self, Error> {
        let loaded = load_folder(folder, options).map_err(|error| error.in_folder(folder))?;
        Self::of_loaded(folder, loaded, edition)
    }

    /// The same for an election that is read already; errors point into the folder.
    pub fn of_loaded(folder: &Path, loaded: Loaded, edition: Option<&'static Edition>) -> Result<Self, Error> {
        let edition = edition.or(loaded.named_edition()).or_else(|| in_force(&loaded.election));
        let edition = loaded.law(edition.ok_or_else(|| no_edition(&loaded.election))?);
        let sums = loaded.counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>()?;
        let previous = loaded.previous.as_ref().map(|(path, bytes)| {
            let wrong = |reason: Message| Error::from(say!("{}: {reason}", folder.join(path).display()));
            Previous::of(bytes, &loaded.election).map_err(wrong)
        });
        let previous = previous.transpose()?;
        let mut decided = Self { loaded, edition, sums, results: Vec::new(), previous };
        let Loaded { election, rankings, decisions, .. } = &decided.loaded;
        let kept = keep_paths(election, &mut decided.sums, rankings, decisions);
        match kept.and_then(|()| decide_election(election, &decided.sums, decisions, &decided.edition)) {
            Ok(results) => decided.results = results,
            // Without a folder there are only files and options, and the contests have no names that anybody knows.
            Err(law::Error::SecondRoundNotCalled { constituency, .. }) if folder.as_os_str().is_empty() => {
                let message = if constituency == Id::nation() {
                    say!("the first round leads to no runoff; leave out --second-round and --second-date")
                } else {
                    say!(
                        "the first round leads to no runoff in “{constituency}”; take its rows out of the second round"
                    )
                };
                return Err(Error::from(message).after(decided, folder));
            }
            Err(error) => {
                let place = if folder.as_os_str().is_empty() {
                    String::new()
                } else {
                    folder.join("election.toml").display().to_string()
                };
                let message = Message::in_each_language(|language| render_law_error(&error, &place, language));
                return Err(Error::from(message).needing_toml(error.is_in_definition()).after(decided, folder));
            }
        }
        Ok(decided)
    }

    /// The election.
    pub fn election(&self) -> &Election {
        &self.loaded.election
    }

    /// The edition it was decided by.
    pub fn edition(&self) -> &Edition {
        &self.edition
    }

    /// What the law makes of its contests.
    pub fn results(&self) -> &[ContestResult] {
        &self.results
    }

    /// The certification, or the provisional result.
    pub fn certification(&self, provisional: bool) -> Result<Certification<'_>, Error> {
        Ok(Certification {
            election: &self.loaded.election,
            edition: saylau_record::record::Edition::of(&self.edition)?,
            counts: &self.loaded.counts,
            paths: &self.sums,
            expected: &self.loaded.expected,
            results: &self.results,
            findings: &self.loaded.findings,
            acceptances: &self.loaded.acceptances,
            set_aside: &self.loaded.set_aside,
            sources: &self.loaded.sources,
            mappings: &self.loaded.mappings,
            decisions: &self.loaded.decisions,
            commission: self.loaded.commission.as_ref(),
            corrections: self.loaded.corrections.as_deref(),
            min_ballots: &self.loaded.min_ballots,
            replaces: self.loaded.replaces.as_deref(),
            previous: self.previous.as_ref(),
            together: &self.loaded.together,
            merge_small: false,
            provisional,
            program: PROGRAM.to_owned(),
        })
    }
}

/// The edition in force on the day of the election. Rules written out in the election's own file hold on any day, and an election
/// that has no other contests asks nothing of the edition, so that the first one serves it as well as any.
fn in_force(election: &Election) -> Option<&'static Edition> {
    let all_custom = election.contests.iter().all(|contest| matches!(contest.kind, ContestKind::Custom(_)));
    Edition::on(election.date).or_else(|| if all_custom { Edition::all().first() } else { None })
}

fn no_edition(election: &Election) -> Error {
    let first = Edition::all().first().map_or("", Edition::name);
    let date = election.date;
    say!("Saylau has no law that was in force on {date}; name one with --law, such as --law {first}").into()
}

/// The edition a person names, or an error that lists those there are.
pub fn edition_named(name: &str) -> Result<&'static Edition, Error> {
    Edition::named(name).ok_or_else(|| {
        let known: Vec<&str> = Edition::all().iter().map(Edition::name).collect();
        say!("Saylau has no law called `{name}`; name one of {}, or a date such as 2004-09-19", known.join(", ")).into()
    })
}
