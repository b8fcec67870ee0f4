//! Generates the files of a new election that has no results yet, ready for figures to be entered.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_ingest::import::{DraftChoices, words};
use saylau_manifest::manifest::{
    ColumnName, CommissionFormat, ConstituencyFormat, ContestFormat, CorrectionsFormat, ElectionFormat, ForContests,
    LawFormat, Name, OptionFormat, RegisterColumnsFormat, RegisterFormat, RuleFormat, SourceFormat, Wide, unspanned,
};
use saylau_tally::commission::Role;
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::text::{Id, Text, is_formula};
use saylau_tally::{Kind, Rule};

use crate::election_folder::TOML;
use crate::side_tables::members::{Member, Members};
use crate::{Election, Error};

/// The setup of an election before polling day: its ballot papers, stations and commission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionSetup {
    /// The election's title.
    pub title: String,
    /// The day of voting.
    pub date: Date,
    /// The contests on the ballot.
    pub contests: Vec<NewContest>,
    /// The stations.
    pub stations: Vec<NewStation>,
    /// The members who sign the result; empty to name no commission.
    pub commission: Vec<NewMember>,
}

/// A contest and its ballot papers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewContest {
    /// The kind of contest, such as presidential or referendum.
    pub kind: Kind,
    /// The contest's title.
    pub title: String,
    /// The options on the contest's ballot papers, in order.
    pub options: Vec<NewOption>,
    /// For a custom contest: how many are elected by plurality; with `None`, votes are counted and nobody is elected.
    /// For a maslikhat without constituencies: the number of seats for party lists.
    pub seats: Option<u64>,
}

/// One option on a ballot paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewOption {
    /// The constituency whose ballot paper has the option; empty in a contest without constituencies.
    pub constituency: String,
    /// The candidate, the party or the answer.
    pub name: String,
}

/// A polling station of a new election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewStation {
    /// The station's number.
    pub id: String,
    /// The station's name or location.
    pub name: String,
    /// The number of registered voters; empty if not known yet.
    pub voters: String,
    /// Its constituency, where a contest has several.
    pub constituency: String,
}

/// A member of the commission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewMember {
    /// The member's name.
    pub name: String,
    /// The member's public key in OpenSSH format; empty if the member signs only on paper.
    pub key: String,
}

/// The details of a commission that a protocol states besides its members' names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Signatories {
    /// The commission's name; if empty, the election's title is used.
    pub commission: String,
    /// The name of the member who is its secretary.
    pub secretary: String,
    /// The name of the member who is its deputy chair.
    pub deputy: String,
    /// The part of the election that it certifies; empty for the whole.
    pub part: String,
}

/// The header of the register column that puts every station into the single constituency of a maslikhat's list vote.
const LISTS_COLUMN: &str = "lists";

const REGISTER: &str = "stations.csv";
const CORRECTIONS: &str = "corrections.csv";

/// The accounts that a protocol has besides the votes (Law on Elections, Art. 43; Law on the Referendum, Art. 30).
const PROTOCOL_ACCOUNTS: [Account; 6] =
    [Account::OnList, Account::Received, Account::Issued, Account::Unused, Account::InBoxes, Account::Invalid];

impl ElectionSetup {
    /// Returns the names and contents of the files of the election folder: `election.toml`, the register, the
    /// corrections and a table of protocols for each contest, all without results. `saylau_ingest::count` checks that
    /// they are consistent.
    pub fn files(&self, signatories: &Signatories) -> Vec<(String, String)> {
        self.files_with(&self.manifest(signatories))
    }

    fn files_with(&self, manifest: &ElectionFormat) -> Vec<(String, String)> {
        let mut files: Vec<_> =
            self.contests_with_ids().map(|(contest, id)| (protocols_file(&id), contest.header())).collect();
        let columns = 4 + usize::from(self.has_lists());
        let nation = Id::nation().to_string();
        let register = self
            .stations
            .iter()
            .map(|station| [&station.id, &station.name, &station.voters, &station.constituency, &nation]);
        let header = &["station", "name", "voters", "constituency", LISTS_COLUMN][..columns];
        files.push((REGISTER.to_owned(), to_csv(header, register.map(|row| row.into_iter().take(columns)))));
        let corrections = ["date", "author", "reason", "contest", "station", "figure", "old", "new", "constituency"];
        files.push((CORRECTIONS.to_owned(), to_csv(&corrections, [[""; 0]; 0])));
        // `election.toml` comes last, so that every file that it names exists by the time it is written.
        files.push((TOML.to_owned(), manifest.to_toml()));
        files
    }

    fn manifest(&self, signatories: &Signatories) -> ElectionFormat {
        let (id, part) = (format!("{} {}", self.title, self.date), &signatories.part);
        ElectionFormat {
            revision: Some(unspanned(saylau_manifest::ElectionFlags::LATEST)),
            part: (!part.is_empty()).then(|| unspanned(Name(Text::same(part)))),
            corrections: Some(CorrectionsFormat {
                file: unspanned(CORRECTIONS.to_owned()),
                settle_totals: false,
                unreadable_cells: false,
            }),
            register: Some(self.register()),
            contest: self.contests_with_ids().map(|(contest, id)| unspanned(contest.format(id))).collect(),
            source: self.contests_with_ids().map(|(_, id)| protocols_source(id)).collect(),
            commission: self.commission_format(signatories).map(unspanned),
            ..ElectionFormat::new(id, self.date, Text::same(&self.title))
        }
    }

    fn register(&self) -> RegisterFormat {
        let column = |header: &str| unspanned(ColumnName::Header(header.to_owned()));
        let columns = self.contests_with_ids().filter_map(|(contest, id)| {
            let header_name = (!contest.constituencies().is_empty()).then_some("constituency");
            Some((unspanned(id), column(contest.list_seats().map(|_| LISTS_COLUMN).or(header_name)?)))
        });
        let constituency = if self.has_lists() {
            Some(ForContests::Each(columns.collect()))
        } else {
            columns.map(|(_, column)| ForContests::All(column)).next()
        };
        let station = [column("station").into_inner()].into_iter().collect();
        RegisterFormat::new(
            REGISTER.to_owned(),
            RegisterColumnsFormat { station, region: None, constituency, on_list: Some(column("voters")) },
        )
    }

    fn has_lists(&self) -> bool {
        self.contests.iter().any(|contest| contest.list_seats().is_some())
    }

    /// Returns each contest with an ID: the name of its kind, with a number appended if the kind occurred before.
    fn contests_with_ids(&self) -> impl Iterator<Item = (&NewContest, String)> {
        self.contests.iter().enumerate().map(|(index, contest)| {
            let name = contest.kind.name();
            match self.contests[..=index].iter().filter(|other| other.kind == contest.kind).count() {
                1 => (contest, name.to_owned()),
                number => (contest, format!("{name}-{number}")),
            }
        })
    }

    /// Returns the index of the member with this name. The chairperson is never matched.
    pub fn find_member(&self, name: &str) -> Option<usize> {
        let normalise = |name: &str| name.to_lowercase().replace(|c: char| !c.is_alphabetic(), "");
        (1..self.commission.len())
            .find(|index| !name.is_empty() && normalise(&self.commission[*index].name) == normalise(name))
    }

    fn commission_format(&self, signatories: &Signatories) -> Option<CommissionFormat> {
        if self.commission.is_empty() {
            return None;
        }
        // The first member listed is the chairperson.
        let (secretary, deputy) = (self.find_member(&signatories.secretary), self.find_member(&signatories.deputy));
        let roles = (0..).map(|index| match index {
            0 => Role::Chairperson,
            _ if Some(index) == secretary => Role::Secretary,
            _ if Some(index) == deputy => Role::Deputy,
            _ => Role::Member,
        });
        let member =
            |(NewMember { name, key }, role): (&NewMember, Role)| Member { name: name.clone(), role, key: key.clone() };
        let members = Members { title: None, all: self.commission.iter().zip(roles).map(member).collect() };
        let name = if signatories.commission.is_empty() { &self.title } else { &signatories.commission };
        Some(members.commission(Some(name)))
    }
}

impl NewContest {
    /// Returns the distinct constituencies, in the order in which the options name them.
    fn constituencies(&self) -> Vec<&str> {
        let mut known = BTreeSet::new();
        let named = self.options.iter().map(|option| option.constituency.as_str());
        named.filter(|name| !name.is_empty() && known.insert(*name)).collect()
    }

    /// Returns the seats of a maslikhat that go to party lists.
    fn list_seats(&self) -> Option<u64> {
        if self.kind == Kind::Maslikhat && self.constituencies().is_empty() { self.seats } else { None }
    }

    fn format(&self, id: String) -> ContestFormat {
        let title = Some(unspanned(Name(Text::same(&self.title))));
        let kind = self.kind.of_contest(self.list_seats().is_some());
        let rule = RuleFormat::new(self.seats.map_or(Rule::Count, |_| Rule::Plurality));
        let lists = self.list_seats().map(|seats| ConstituencyFormat {
            name: title.clone(),
            seats: Some(seats),
            ..ConstituencyFormat::new(Id::nation().to_string())
        });
        let constituency = |id: &str| {
            // A bare number would mean nothing to a reader of the result.
            let name = id.bytes().all(|byte| byte.is_ascii_digit()).then(|| Text {
                kk: Some(format!("№ {id} округ")),
                ru: Some(format!("Округ № {id}")),
                en: Some(format!("Constituency {id}")),
            });
            let name = name.map(|name| unspanned(Name(name)));
            ConstituencyFormat { name, option: self.paper(id), ..ConstituencyFormat::new(id.to_owned()) }
        };
        ContestFormat {
            title,
            rule: (kind == Kind::Custom).then(|| unspanned(RuleFormat { seats: self.seats.map(unspanned), ..rule })),
            option: self.paper(""),
            constituency: lists.into_iter().chain(self.constituencies().into_iter().map(constituency)).collect(),
            ..ContestFormat::new(id, kind)
        }
    }

    /// Returns the options on the ballot paper of `constituency`.
    fn paper(&self, constituency: &str) -> Vec<OptionFormat> {
        let option = |NewOption { name, .. }: &NewOption| {
            let role = match words::option_role(name) {
                role @ OptionRole::AgainstAll => role,
                role @ (OptionRole::Yes | OptionRole::No) if self.kind.is_question() => role,
                _ => OptionRole::Contender,
            };
            OptionFormat { role, ..OptionFormat::new(name.clone()) }
        };
        self.options.iter().filter(|option| option.constituency == constituency).map(option).collect()
    }

    /// Returns the CSV header of the contest's protocols table: the station, the accounts, then the options in ballot
    /// order.
    fn header(&self) -> String {
        let mut known = BTreeSet::new();
        let mut columns = vec!["station"];
        columns.extend(PROTOCOL_ACCOUNTS.map(Account::name));
        columns.extend(self.options.iter().map(|option| option.name.as_str()).filter(|name| known.insert(*name)));
        to_csv(&columns, [[""; 0]; 0])
    }
}

impl Election {
    /// Returns the files of `setup`, using the rule, the law, the part and the commission of this election.
    ///
    /// # Errors
    ///
    /// Returns an error if an option is invalid, or if the commission table is unreadable or invalid.
    pub fn empty_files(&self, setup: &ElectionSetup) -> Result<Vec<(String, String)>, Error> {
        let (resolved, settings) = (self.resolve()?, &self.settings);
        let part = settings.hierarchy.part.clone().unwrap_or_default();
        let mut manifest = setup.manifest(&Signatories { part, ..Signatories::default() });
        manifest.law = LawFormat::new(settings.edition, settings.quorum);
        manifest.commission = resolved.commission()?.map(unspanned);
        for rule in manifest.contest.iter_mut().filter_map(|contest| contest.get_mut().rule.as_mut()) {
            *rule = unspanned(rule_format(&settings.choices));
        }
        Ok(setup.files_with(&manifest))
    }
}

/// Returns the rule of a custom contest without ranks. Omitted options get the same defaults as in a draft from files.
fn rule_format(choices: &DraftChoices) -> RuleFormat {
    let rule = choices.rule.filter(|rule| !rule.is_ranked()).unwrap_or(Rule::Count);
    let seats = matches!(rule, Rule::Plurality | Rule::PartyList).then(|| unspanned(choices.seats.unwrap_or(1)));
    RuleFormat { seats, ..choices.rule_format(rule) }
}

fn protocols_file(contest: &str) -> String {
    format!("protocols-{contest}.csv")
}

fn protocols_source(contest: String) -> SourceFormat {
    let mut source = Wide::new(vec![protocols_file(&contest)]);
    source.contest = Some(unspanned(contest));
    source.columns.get_mut().station = Some([ColumnName::Header("station".to_owned())].into_iter().collect());
    SourceFormat::Wide(Box::new(unspanned(source)))
}

/// Formats a header and rows as the CSV text of a file that an election reads.
///
/// A space goes before each cell that a spreadsheet would evaluate. The election ignores it.
pub fn to_csv<R: IntoIterator<Item = C>, C: AsRef<str>>(header: &[&str], rows: impl IntoIterator<Item = R>) -> String {
    let as_text = |cell: &str| if is_formula(cell) { format!(" {cell}") } else { cell.to_owned() };
    let mut writer = csv::Writer::from_writer(Vec::new());
    // Writing to memory cannot fail, and all rows have the length of their header.
    let _ = writer.write_record(header.iter().map(|cell| as_text(cell)));
    for row in rows {
        let _ = writer.write_record(row.into_iter().map(|cell| as_text(cell.as_ref())));
    }
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}
