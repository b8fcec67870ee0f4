//! Begins an election of which there is no figure yet: the files that figures are then written into.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use jiff::civil::Date;
use saylau_tally::commission::Role;
use saylau_tally::count::Account;
use saylau_tally::text::Id;

use crate::DraftKind;
use crate::draft::text;
use crate::members::{Member, Members};
use saylau_columns::headers::{self, Says};

/// An election before its day: what stands on the ballot papers, and which stations there are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beginning {
    /// The election's title.
    pub title: String,
    /// The day of voting.
    pub date: Date,
    /// What is decided.
    pub contests: Vec<NewContest>,
    /// The stations.
    pub stations: Vec<NewStation>,
    /// Who signs the result; nobody where the commission is not to be named.
    pub commission: Vec<NewMember>,
}

/// A contest and its ballot papers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewContest {
    /// What is decided.
    pub kind: DraftKind,
    /// What it is called.
    pub title: String,
    /// All lines of its ballot papers, in their order.
    pub options: Vec<NewOption>,
    /// Of a custom contest: so many with the most votes are elected; where nobody says it, votes are counted and nobody is elected. Of a
    /// maslikhat whose paper names no constituency: so many seats go to party lists.
    pub seats: Option<u64>,
}

/// A line of a ballot paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewOption {
    /// The constituency whose paper it is; empty in a contest without constituencies.
    pub constituency: String,
    /// The candidate, the party or the answer.
    pub name: String,
}

/// A station.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewStation {
    /// Its number.
    pub id: String,
    /// Where it is.
    pub name: String,
    /// The voters on its list; empty where that is not known yet.
    pub voters: String,
    /// Its constituency, where a contest has several.
    pub constituency: String,
}

/// A member of the commission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewMember {
    /// The member's name.
    pub name: String,
    /// The line of the member's public key; empty for one who signs on paper alone.
    pub key: String,
}

/// What a protocol says of a commission beside the names of its members.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
pub struct Signatories {
    /// Its name; empty where the election's title stands for it.
    pub commission: String,
    /// The name of the member who is its secretary.
    pub secretary: String,
}

/// The column of the register that puts every station into the one constituency of a maslikhat's lists.
const LISTS: &str = "lists";

/// The lines that a protocol has beside the votes (Law on Elections, Art. 43; Law on the Referendum, Art. 30).
const LINES: [Account; 6] =
    [Account::OnList, Account::Received, Account::Issued, Account::Unused, Account::InBoxes, Account::Invalid];

impl Beginning {
    /// The files of the election's folder by their names: `election.toml`, the register, the corrections, and for each contest the
    /// protocols, all without a row of figures. `saylau_ingest::load` says whether they fit together.
    pub fn files(&self) -> Vec<(String, String)> {
        self.files_signed_by(&Signatories::default())
    }

    /// The files of an election whose commission has a name and a secretary.
    #[doc(hidden)]
    pub fn files_signed_by(&self, signatories: &Signatories) -> Vec<(String, String)> {
        let mut toml = self.head();
        let mut files = Vec::new();
        for (contest, id) in self.contests.iter().zip(self.contest_ids()) {
            let file = format!("protocols-{id}.csv");
            contest.describe(&id, &file, &mut toml);
            files.push((file, contest.header()));
        }
        self.signers(signatories, &mut toml);
        let columns = 4 + usize::from(self.has_lists());
        let whole = Id::nation().to_string();
        let register = self.stations.iter().map(|one| [&one.id, &one.name, &one.voters, &one.constituency, &whole]);
        let header = &["station", "name", "voters", "constituency", LISTS][..columns];
        files.push(("stations.csv".to_owned(), table(header, register.map(|row| row.into_iter().take(columns)))));
        let corrections = ["date", "author", "reason", "contest", "station", "figure", "old", "new", "constituency"];
        files.push(("corrections.csv".to_owned(), table(&corrections, [[""; 0]; 0])));
        // Whoever finds it finds everything it names.
        files.push(("election.toml".to_owned(), toml));
        files
    }

    fn head(&self) -> String {
        let columns = self.contests.iter().zip(self.contest_ids()).filter_map(|(contest, id)| {
            let own = (!contest.constituencies().is_empty()).then_some("constituency");
            Some(format!("{id} = \"{}\"", contest.list_seats().map(|_| LISTS).or(own)?))
        });
        let constituency = match columns.collect::<Vec<_>>() {
            columns if self.has_lists() => format!("constituency = {{ {} }}\n", columns.join(", ")),
            columns if columns.is_empty() => String::new(),
            _ => "constituency = \"constituency\"\n".to_owned(),
        };
        format!(
            "id = {}\ndate = {}\ntitle = {}\n\n[corrections]\nfile = \"corrections.csv\"\n\n[register]\nfile = \"stations.csv\"\n\
             [register.columns]\nstation = \"station\"\n{constituency}on_list = \"voters\"\n",
            text(&format!("{} {}", self.title, self.date)),
            self.date,
            text(&self.title),
        )
    }

    fn has_lists(&self) -> bool {
        self.contests.iter().any(|contest| contest.list_seats().is_some())
    }

    /// Each contest is named by its kind, and by a number where there are several of one.
    fn contest_ids(&self) -> Vec<String> {
        let before = |at: usize, kind| self.contests[..at].iter().filter(|other| other.kind == kind).count();
        let name = |(at, contest): (usize, &NewContest)| match before(at, contest.kind) {
            0 => contest.kind.name().to_owned(),
            others => format!("{}-{}", contest.kind.name(), others + 1),
        };
        self.contests.iter().enumerate().map(name).collect()
    }

    fn signers(&self, signatories: &Signatories, toml: &mut String) {
        if self.commission.is_empty() {
            return;
        }
        // The first line of a commission's list is its chair.
        let letters = |name: &str| name.to_lowercase().replace(|letter: char| !letter.is_alphabetic(), "");
        let is_secretary = |at: &usize| letters(&self.commission[*at].name) == letters(&signatories.secretary);
        let secretary = (1..self.commission.len()).find(is_secretary).filter(|_| !signatories.secretary.is_empty());
        let roles = (0..).map(|at| match at {
            0 => Role::Chairperson,
            _ if Some(at) == secretary => Role::Secretary,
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
    /// The constituencies in the order in which the papers name them.
    fn constituencies(&self) -> Vec<&str> {
        let mut known = BTreeSet::new();
        let named = self.options.iter().map(|option| option.constituency.as_str());
        named.filter(|name| !name.is_empty() && known.insert(*name)).collect()
    }

    /// The seats of a maslikhat that go to party lists.
    fn list_seats(&self) -> Option<u64> {
        self.seats.filter(|_| self.kind == DraftKind::Maslikhat && self.constituencies().is_empty())
    }

    fn describe(&self, id: &str, file: &str, toml: &mut String) {
        let (title, kind) = (text(&self.title), text(self.list_seats().map_or(self.kind.name(), |_| "maslikhat-list")));
        let _ = write!(toml, "\n[[contest]]\nid = \"{id}\"\ntitle = {title}\nkind = {kind}\n");
        if self.kind == DraftKind::Custom {
            let _ = match self.seats {
                Some(seats) => writeln!(toml, "rule = {{ rule = \"plurality\", seats = {seats} }}"),
                None => writeln!(toml, "rule = {{ rule = \"count\" }}"),
            };
        }
        self.paper("contest.option", "", toml);
        if let Some(seats) = self.list_seats() {
            let whole = Id::nation();
            let _ = write!(toml, "\n[[contest.constituency]]\nid = \"{whole}\"\nname = {title}\nseats = {seats}\n");
        }
        for constituency in self.constituencies() {
            let _ = write!(toml, "\n[[contest.constituency]]\nid = {}\n", text(constituency));
            // A bare number says nothing to whoever reads the result.
            if constituency.bytes().all(|byte| byte.is_ascii_digit()) {
                let _ = writeln!(
                    toml,
                    "name = {{ kk = \"№ {constituency} округ\", ru = \"Округ № {constituency}\", en = \"Constituency {constituency}\" }}"
                );
            }
            self.paper("contest.constituency.option", constituency, toml);
        }
        let _ = write!(
            toml,
            "\n[[source]]\nkind = \"protocols\"\nlayout = \"wide\"\ncontest = \"{id}\"\nfiles = \"{file}\"\n\
             [source.columns]\nstation = \"station\"\n"
        );
    }

    /// The lines of one ballot paper.
    fn paper(&self, table: &str, constituency: &str, toml: &mut String) {
        for option in self.options.iter().filter(|option| option.constituency == constituency) {
            let _ = write!(toml, "[[{table}]]\nid = {}\n", text(&option.name));
            let role = match (self.kind, headers::read(&option.name)) {
                (DraftKind::Referendum, Some(Says::Yes)) => "yes",
                (DraftKind::Referendum, Some(Says::No)) => "no",
                (_, Some(Says::AgainstAll)) => "against-all",
                _ => continue,
            };
            let _ = writeln!(toml, "role = \"{role}\"");
        }
    }

    /// The columns of its protocols: what a form asks for, in the order of the paper.
    fn header(&self) -> String {
        let mut known = BTreeSet::new();
        let accounts: [&str; 6] = LINES.map(Account::name);
        let mut columns = [&["station"], accounts.as_slice()].concat();
        columns.extend(self.options.iter().map(|option| option.name.as_str()).filter(|name| known.insert(*name)));
        table(&columns, [[""; 0]; 0])
    }
}

/// A table as CSV.
pub(crate) fn table<R: IntoIterator<Item = C>, C: AsRef<[u8]>>(
    header: &[&str],
    rows: impl IntoIterator<Item = R>,
) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    // Writing to memory cannot fail, and all rows have the length of their header.
    let _ = writer.write_record(header);
    for row in rows {
        let _ = writer.write_record(row);
    }
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}
