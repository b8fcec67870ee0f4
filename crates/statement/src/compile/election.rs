//! The completed statement of an election, whatever the shape of its files.

use std::collections::BTreeMap;

use saylau_tally::message::{Message, say};

use super::{Assumed, Caveats, Contest, Source, Toml, in_three_languages, text, visible};

/// Everything that a drafted `election.toml` says.
#[derive(Default)]
pub struct Election {
    pub id: String,
    /// The day of voting, as TOML writes it; `None` while it is open.
    pub date: Option<String>,
    pub title: Message,
    /// Whether the title is the first line of a file.
    pub is_title_proposed: bool,
    /// Whether the files say who cast each ballot.
    pub names_voters: bool,
    pub stations: Option<StationCount>,
    /// The words of a file that only a share of the stations has reported.
    pub in_part: Option<String>,
    /// Whether the votes are only added up, so that neither missing stations nor the day of a runoff matter.
    pub is_sum: bool,
    /// The id of each party, by name.
    pub parties: BTreeMap<String, String>,
    pub contests: Vec<Contest>,
    pub sources: Vec<Source>,
    /// The name and digest of each file whose figures are counted from a copy.
    pub originals: Vec<(String, String)>,
    pub caveats: Caveats,
}

/// The number of polling stations, in total and reported, as a file states it.
#[derive(Clone)]
pub struct StationCount {
    /// The total number of stations.
    pub stations: u64,
    /// The number of stations included in the figures, if the rows do not show it.
    pub reported: Option<u64>,
    /// Whether some stations have not reported.
    pub in_part: bool,
    /// The file's own wording.
    pub said: String,
}

/// A setting that the files cannot supply, and that the draft leaves for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Open {
    /// The day of voting.
    Date,
    /// The options on the ballot paper.
    Options,
    /// The column that names the polling station.
    Station,
    /// Whether all stations are of one constituency. No draft leaves this open: it assumes one.
    Constituency,
    /// The rule of a contest that no law known here decides.
    Rule,
    /// How many seats the rule fills.
    Seats,
    /// Which of the options are the answers yes and no.
    Answers,
    /// How many stations there are, where a file says only what share of them is counted.
    Stations,
}

impl Open {
    /// The setting's name in files and messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Date => "date",
            Self::Options => "options",
            Self::Station => "station",
            Self::Constituency => "constituency",
            Self::Rule => "rule",
            Self::Seats => "seats",
            Self::Answers => "answers",
            Self::Stations => "stations",
        }
    }
}

impl Election {
    /// Writes the `election.toml`.
    pub fn compile(&self) -> Toml {
        let mut toml = Toml::default();
        toml.head(self);
        toml.progress(self);
        for (name, id) in &self.parties {
            toml.line("\n[[party]]");
            toml.named(id, name);
        }
        self.contests.iter().for_each(|contest| toml.contest(contest, self.is_sum));
        self.sources.iter().for_each(|source| toml.source(source));
        for (name, digest) in &self.originals {
            toml.line("\n[[original]]  # Its figures are counted from the copy.");
            toml.key("file", &text(name));
            toml.key("sha256", &text(digest));
        }
        if !toml.assumed.is_empty() {
            toml.line("\n# The result repeats these assumptions. Take out each one that you have checked.");
        }
        toml.text.extend(toml.assumed.iter().map(Assumed::toml).chain([self.caveats.toml()]));
        toml
    }
}

impl Toml {
    fn head(&mut self, election: &Election) {
        if election.names_voters {
            self.line("names_voters = true  # NOT FOR PUBLISHING: the files beside this one say who voted how.");
        }
        self.line("# Drafted by `saylau init` from the files beside it. Lines marked CHECK are assumptions: look at each of them.");
        self.key("id", &text(&visible(&election.id)));
        match &election.date {
            Some(date) => self.key("date", date),
            None => self.open(Open::Date, "# date = YYYY-MM-DD  # OPEN: the day of voting"),
        }
        // The title is visible in the result, so it need not be listed as an assumption.
        let comment =
            if election.is_title_proposed { "  # CHECK: the title is the first line of the file" } else { "" };
        self.key("title", &(in_three_languages(|language| visible(election.title.get(language))) + comment));
        self.key("revision", "2");
        for Assumed { why, about } in election.caveats.assumed.iter().cloned() {
            self.check_about("", why, about);
        }
    }

    /// Writes how many stations there are, and how many have reported.
    fn progress(&mut self, election: &Election) {
        if let Some(count) = &election.stations {
            let (stations, said) = (format!("stations = {}", count.stations), visible(&count.said));
            if count.in_part {
                self.check(&stations, say!("not all have reported ({said}); nobody is elected until all are counted"));
            } else {
                self.line(&format!("{stations}  # {said}"));
            }
            count.reported.iter().for_each(|reported| self.key("reported", &reported.to_string()));
        } else if let Some(said) = &election.in_part {
            self.check("", say!("the count is not complete: “{said}”"));
            if !election.is_sum {
                self.open(
                    Open::Stations,
                    &format!("stations = \"?\"  # OPEN: how many there are; the file says “{said}”"),
                );
            }
        }
    }
}
