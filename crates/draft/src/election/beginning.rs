//! Generates the files of a new election that has no results yet, ready for figures to be entered.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use jiff::civil::Date;
use saylau_columns::cell::has_only_digits;
use saylau_statement::compile::text;
use saylau_tally::commission::Role;
use saylau_tally::count::Account;
use saylau_tally::text::Id;

use super::members::{Member, Members};
use crate::request::DraftKind;
use crate::words::choices;

/// The setup of an election before polling day: its ballot papers, stations and commission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beginning {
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
    pub kind: DraftKind,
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
    /// The member's public key in OpenSSH format; empty for one who signs only on paper.
    pub key: String,
}

/// The details of a commission that a protocol states besides its members' names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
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

/// The accounts that a protocol has besides the votes (Law on Elections, Art. 43; Law on the Referendum, Art. 30).
const PROTOCOL_ACCOUNTS: [Account; 6] =
    [Account::OnList, Account::Received, Account::Issued, Account::Unused, Account::InBoxes, Account::Invalid];

impl Beginning {
    /// The names and contents of the files of the election's folder: `election.toml`, the register, the corrections,
    /// and a protocols table for each contest, all without results. `saylau_ingest::load` checks that they fit
    /// together.
    pub fn files(&self) -> Vec<(String, String)> {
        self.files_signed_by(&Signatories::default())
    }

    /// Like [`Self::files`], but also names the commission and its secretary.
    #[doc(hidden)]
    pub fn files_signed_by(&self, signatories: &Signatories) -> Vec<(String, String)> {
        let part = (!signatories.part.is_empty()).then(|| format!("part = {}\n", text(&signatories.part)));
        let mut toml = part.unwrap_or_default() + &self.toml_head();
        let mut files = Vec::new();
        for (contest, id) in self.contests.iter().zip(self.contest_ids()) {
            let file = format!("protocols-{id}.csv");
            contest.write_toml(&id, &file, &mut toml);
            files.push((file, contest.header()));
        }
        self.write_commission(signatories, &mut toml);
        let columns = 4 + usize::from(self.has_lists());
        let whole = Id::nation().to_string();
        let register = self.stations.iter().map(|one| [&one.id, &one.name, &one.voters, &one.constituency, &whole]);
        let header = &["station", "name", "voters", "constituency", LISTS_COLUMN][..columns];
        files.push(("stations.csv".to_owned(), to_csv(header, register.map(|row| row.into_iter().take(columns)))));
        let corrections = ["date", "author", "reason", "contest", "station", "figure", "old", "new", "constituency"];
        files.push(("corrections.csv".to_owned(), to_csv(&corrections, [[""; 0]; 0])));
        // Comes last, so that every file that it names exists by the time it is written.
        files.push(("election.toml".to_owned(), toml));
        files
    }

    fn toml_head(&self) -> String {
        let columns = self.contests.iter().zip(self.contest_ids()).filter_map(|(contest, id)| {
            let own = (!contest.constituencies().is_empty()).then_some("constituency");
            Some(format!("{id} = \"{}\"", contest.list_seats().map(|_| LISTS_COLUMN).or(own)?))
        });
        let constituency = match columns.collect::<Vec<_>>() {
            columns if self.has_lists() => format!("constituency = {{ {} }}\n", columns.join(", ")),
            columns if columns.is_empty() => String::new(),
            _ => "constituency = \"constituency\"\n".to_owned(),
        };
        format!(
            "id = {}\ndate = {}\ntitle = {}\nrevision = 2\n\n[corrections]\nfile = \"corrections.csv\"\n\n[register]\nfile = \"stations.csv\"\n\
             [register.columns]\nstation = \"station\"\n{constituency}on_list = \"voters\"\n",
            text(&format!("{} {}", self.title, self.date)),
            self.date,
            text(&self.title),
        )
    }

    fn has_lists(&self) -> bool {
        self.contests.iter().any(|contest| contest.list_seats().is_some())
    }

    /// An id for each contest: the name of its kind, numbered from the second contest of that kind on.
    fn contest_ids(&self) -> Vec<String> {
        let before = |at: usize, kind| self.contests[..at].iter().filter(|other| other.kind == kind).count();
        let name = |(at, contest): (usize, &NewContest)| match before(at, contest.kind) {
            0 => contest.kind.name().to_owned(),
            others => format!("{}-{}", contest.kind.name(), others + 1),
        };
        self.contests.iter().enumerate().map(name).collect()
    }

    /// The position of the member of this name, who is not the chairperson.
    #[doc(hidden)]
    pub fn member_called(&self, name: &str) -> Option<usize> {
        let letters = |name: &str| name.to_lowercase().replace(|letter: char| !letter.is_alphabetic(), "");
        (1..self.commission.len()).find(|at| !name.is_empty() && letters(&self.commission[*at].name) == letters(name))
    }

    fn write_commission(&self, signatories: &Signatories, toml: &mut String) {
        if self.commission.is_empty() {
            return;
        }
        // The first member listed is the chairperson.
        let (secretary, deputy) = (self.member_called(&signatories.secretary), self.member_called(&signatories.deputy));
        let roles = (0..).map(|at| match at {
            0 => Role::Chairperson,
            _ if Some(at) == secretary => Role::Secretary,
            _ if Some(at) == deputy => Role::Deputy,
            _ => Role::Member,
        });
        let member =
            |(NewMember { name, key }, role): (&NewMember, Role)| Member { name: name.clone(), role, key: key.clone() };
        let members = Members { title: None, all: self.commission.iter().zip(roles).map(member).collect() };
        let name = if signatories.commission.is_empty() { &self.title } else { &signatories.commission };
        toml.push_str(&members.toml(Some(name)));
    }
}

impl NewContest {
    /// The distinct constituencies, in the order in which the options name them.
    fn constituencies(&self) -> Vec<&str> {
        let mut known = BTreeSet::new();
        let named = self.options.iter().map(|option| option.constituency.as_str());
        named.filter(|name| !name.is_empty() && known.insert(*name)).collect()
    }

    /// The seats of a maslikhat that go to party lists.
    fn list_seats(&self) -> Option<u64> {
        self.seats.filter(|_| self.kind == DraftKind::Maslikhat && self.constituencies().is_empty())
    }

    fn write_toml(&self, id: &str, file: &str, toml: &mut String) {
        let (title, kind) = (text(&self.title), text(self.list_seats().map_or(self.kind.name(), |_| "maslikhat-list")));
        let _ = write!(toml, "\n[[contest]]\nid = \"{id}\"\ntitle = {title}\nkind = {kind}\n");
        if self.kind == DraftKind::Custom {
            let _ = match self.seats {
                Some(seats) => writeln!(toml, "rule = {{ rule = \"plurality\", seats = {seats} }}"),
                None => writeln!(toml, "rule = {{ rule = \"count\" }}"),
            };
        }
        self.write_paper("contest.option", "", toml);
        if let Some(seats) = self.list_seats() {
            let whole = Id::nation();
            let _ = write!(toml, "\n[[contest.constituency]]\nid = \"{whole}\"\nname = {title}\nseats = {seats}\n");
        }
        for constituency in self.constituencies() {
            let _ = write!(toml, "\n[[contest.constituency]]\nid = {}\n", text(constituency));
            // A bare number would mean nothing to a reader of the result.
            if has_only_digits(constituency) {
                let _ = writeln!(
                    toml,
                    "name = {{ kk = \"№ {constituency} округ\", ru = \"Округ № {constituency}\", en = \"Constituency {constituency}\" }}"
                );
            }
            self.write_paper("contest.constituency.option", constituency, toml);
        }
        let _ = write!(
            toml,
            "\n[[source]]\nkind = \"protocols\"\nlayout = \"wide\"\ncontest = \"{id}\"\nfiles = \"{file}\"\n\
             [source.columns]\nstation = \"station\"\n"
        );
    }

    /// Appends to `toml` one `[[table]]` entry for each option on the ballot paper of `constituency`.
    fn write_paper(&self, table: &str, constituency: &str, toml: &mut String) {
        for option in self.options.iter().filter(|option| option.constituency == constituency) {
            let _ = write!(toml, "[[{table}]]\nid = {}\n", text(&option.name));
            let fits = |role: &&str| {
                *role == "against-all" || (self.kind == DraftKind::Referendum && ["yes", "no"].contains(role))
            };
            let Some(role) = choices::role(&option.name).filter(fits) else { continue };
            let _ = writeln!(toml, "role = \"{role}\"");
        }
    }

    /// The CSV header of the contest's protocols table: the station, the accounts, then the options in ballot order.
    fn header(&self) -> String {
        let mut known = BTreeSet::new();
        let accounts: [&str; 6] = PROTOCOL_ACCOUNTS.map(Account::name);
        let mut columns = [&["station"], accounts.as_slice()].concat();
        columns.extend(self.options.iter().map(|option| option.name.as_str()).filter(|name| known.insert(*name)));
        to_csv(&columns, [[""; 0]; 0])
    }
}

/// Formats a header and rows as CSV text.
pub fn to_csv<R: IntoIterator<Item = C>, C: AsRef<[u8]>>(header: &[&str], rows: impl IntoIterator<Item = R>) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    // Writing to memory cannot fail, and all rows have the length of their header.
    let _ = writer.write_record(header);
    for row in rows {
        let _ = writer.write_record(row);
    }
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}
