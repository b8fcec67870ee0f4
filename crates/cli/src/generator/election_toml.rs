//! Builds the `election.toml` of a generated folder.
//!
//! The title and identifier mark the election as test data, so that its documents cannot be mistaken for a real result.

use std::collections::BTreeMap;

use saylau_manifest::manifest::{
    Choice, ColumnName, ContestFormat, DroppedOutFormat, ElectionFormat, ForContests, LawFormat, Name, OneOrMany,
    Purpose, RegionFormat, RegisterColumnsFormat, RegisterFormat, SourceFormat, Spanned, Wide, unspanned,
};
use saylau_tally::election::{Contest, ContestKind, DroppedOut, Region, Round};
use saylau_tally::text::{Id, Text};

use super::files::ContestFiles;
use super::tables::REGISTER;
use super::{BallotColumn, Generator};

const HEADER: &str =
    "# A rehearsal written by `saylau generate`. Its regions, stations, protocols and ballots are synthetic.";

impl Generator<'_> {
    /// Returns the text of `election.toml`.
    pub(super) fn election_toml(&self) -> String {
        let election = self.base.election;
        let region =
            |Region { id, name }: &Region| RegionFormat { id: string(id), name: Some(text(name)), stations: None };
        let format = ElectionFormat {
            region: self.geography.regions.iter().map(region).collect(),
            party: election.parties.iter().map(Into::into).collect(),
            contest: election
                .contests
                .iter()
                .map(|contest| unspanned(contest_format(contest, election.date)))
                .collect(),
            register: Some(self.register_format()),
            source: self
                .files
                .iter()
                .flat_map(|files| self.ballot_source(files).into_iter().chain([protocol_source(files)]))
                .collect(),
            decision: self.base.decisions.iter().map(Into::into).collect(),
            revision: Some(unspanned(saylau_manifest::ElectionFlags::LATEST)),
            law: LawFormat::new(election.named_edition(), election.quorum()),
            ..ElectionFormat::new(format!("{}-rehearsal", election.id), election.date, mark_as_test(&election.title))
        };
        format!("{HEADER}\n{}", format.to_toml())
    }

    fn register_format(&self) -> RegisterFormat {
        let constituency =
            |files: &ContestFiles| Some((string(files.contest), column(files.constituency_column.as_ref()?)));
        let constituencies: BTreeMap<_, _> = self.files.iter().filter_map(constituency).collect();
        RegisterFormat::new(
            REGISTER.to_owned(),
            RegisterColumnsFormat {
                station: columns("station"),
                region: Some(column("region")),
                constituency: (!constituencies.is_empty()).then_some(ForContests::Each(constituencies)),
                on_list: Some(column("on_list")),
            },
        )
    }

    fn ballot_source(&self, files: &ContestFiles) -> Option<SourceFormat> {
        if files.ballots.is_empty() {
            return None;
        }
        let settings = self.settings.ballots.as_ref()?;
        let mut source = Choice::new(files.ballots.iter().map(|file| file.name.clone()).collect());
        source.contest = (!settings.columns.contains(&BallotColumn::Contest)).then(|| string(files.contest));
        let roles = source.columns.get_mut();
        for role in &settings.columns {
            let header = role.header();
            match role {
                BallotColumn::Ballot => roles.ballot = Some(column(header)),
                BallotColumn::Station => roles.station = Some(columns(header)),
                BallotColumn::Contest => roles.contest = Some(columns(header)),
                BallotColumn::Choice => roles.choice = Some(column(header)),
            }
        }
        Some(SourceFormat::Choice(Box::new(unspanned(source))))
    }
}

fn protocol_source(files: &ContestFiles) -> SourceFormat {
    let mut source = Wide {
        contest: Some(string(files.contest)),
        purpose: if files.ballots.is_empty() { Purpose::Count } else { Purpose::Check },
        accounts: Some(files.accounts.iter().map(|account| (*account, columns(account.name()))).collect()),
        options: Some(files.options.iter().map(|option| (string(option), column(option))).collect()),
        ..Wide::new(vec![files.protocols.clone()])
    };
    let roles = source.columns.get_mut();
    (roles.station, roles.region) = (Some(columns("station")), Some(column("region")));
    SourceFormat::Wide(Box::new(unspanned(source)))
}

fn mark_as_test(title: &Text) -> Text {
    Text {
        kk: title.kk.as_ref().map(|title| format!("{title} (сынақ деректері)")),
        ru: title.ru.as_ref().map(|title| format!("{title} (тестовые данные)")),
        en: title.en.as_ref().map(|title| format!("{title} (test data)")),
    }
}

fn contest_format(contest: &Contest, day: jiff::civil::Date) -> ContestFormat {
    let mut format = ContestFormat { votes_each: None, round: None, ..ContestFormat::from_contest(contest, day) };
    format.add_list_settings(&contest.lists);
    format.write_options(contest);
    if let Round::Second { dropped_out, .. } = &contest.round {
        let dropout = |out: &DroppedOut| DroppedOutFormat {
            constituency: string(&out.constituency),
            option: string(&out.option),
        };
        format.round = Some(unspanned(2));
        format.dropped_out = dropped_out.iter().map(dropout).collect();
    }
    format
}

/// Returns `true` if the whole nation is the contest's only constituency, which `election.toml` does not list.
pub(super) fn is_nationwide(contest: &Contest) -> bool {
    matches!(contest.constituencies.as_slice(), [only] if only.id == Id::nation())
        && !matches!(
            contest.kind,
            ContestKind::MajilisConstituency | ContestKind::Senate | ContestKind::Maslikhat { .. }
        )
}

fn string(value: &(impl ToString + ?Sized)) -> Spanned<String> {
    unspanned(value.to_string())
}

fn text(text: &Text) -> Spanned<Name> {
    unspanned(Name(text.clone()))
}

fn column(header: &str) -> Spanned<ColumnName> {
    unspanned(ColumnName::Header(header.to_owned()))
}

fn columns(header: &str) -> OneOrMany<ColumnName> {
    OneOrMany(vec![column(header)])
}
