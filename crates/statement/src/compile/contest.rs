//! A `[[contest]]` with its ballot papers.

use saylau_tally::message::{Message, say};

use super::{Open, Rule, Toml, in_three_languages, list, text};

/// One round of one contest.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a line of its own")]
pub struct Contest {
    pub id: String,
    pub kind: &'static str,
    pub title: Option<Message>,
    /// For a runoff, the id of its first round and its own day.
    pub follows: Option<(String, Option<String>)>,
    /// What nobody has confirmed, besides that the files have all stations.
    pub unconfirmed: Vec<&'static str>,
    /// Whether a station that states no invalid ballots has none.
    pub unstated_invalid_is_zero: bool,
    /// Whether the ballots are ranked and the rule is not.
    pub has_unused_ranks: bool,
    pub votes_each: Option<VotesEach>,
    pub rule: Option<Rule>,
    pub is_question: bool,
    /// Whether the files name the options when they are counted.
    pub has_options_as_found: bool,
    pub options: Vec<BallotOption>,
    pub constituencies: Constituencies,
    pub assumed: Vec<Message>,
}

/// How many votes a voter has.
#[derive(Clone, Copy)]
pub enum VotesEach {
    Stated(u64),
    /// The most marks on any ballot.
    Found(u64),
    /// One, although the figures suggest so many.
    Doubted(u128),
}

/// Where a contest is decided.
#[derive(Default)]
pub enum Constituencies {
    #[default]
    Nation,
    /// In one constituency, as no column names any.
    Unnamed,
    /// In those that the files name.
    AsFound,
    Listed(Vec<Constituency>),
}

/// A constituency with its own ballot paper.
#[derive(Default)]
pub struct Constituency {
    pub id: String,
    pub seats: Option<u64>,
    /// Whether a quorum needs the number of electors, and nobody gave it.
    pub lacks_electors: bool,
    pub options: Vec<BallotOption>,
}

/// A line of a ballot paper: a candidate, a party list or an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BallotOption {
    pub id: String,
    pub name: String,
    pub role: Option<&'static str>,
    pub party: Option<String>,
}

impl BallotOption {
    /// Whether it is "against all" or the write-in line.
    pub fn is_nobody(&self) -> bool {
        matches!(self.role, Some("against-all" | "write-in"))
    }
}

impl Toml {
    pub(super) fn contest(&mut self, contest: &Contest, is_sum: bool) {
        self.line("\n[[contest]]");
        self.key("id", &text(&contest.id));
        self.key("kind", &text(contest.kind));
        if let Some(title) = &contest.title {
            self.key("title", &in_three_languages(|language| title.get(language).to_owned()));
        }
        if let Some((first, date)) = &contest.follows {
            self.line("round = 2");
            self.key("follows", &text(first));
            date.iter().filter(|_| !is_sum).for_each(|date| self.key("date", date));
        }
        let unconfirmed: Vec<String> =
            contest.unconfirmed.iter().chain(&["stations"]).map(ToString::to_string).collect();
        self.key("assumed", &(list(&unconfirmed) + "  # CHECK: the result says so; take out what you have confirmed"));
        if contest.unstated_invalid_is_zero {
            self.line("unstated_invalid = \"zero\"  # where a station states no invalid ballots; the result says so");
        }
        if contest.has_unused_ranks {
            self.check(
                "# ranks = \"first\"",
                say!("only first preferences are counted; --rule instant-runoff or stv counts the later ones"),
            );
        }
        match contest.votes_each {
            Some(VotesEach::Stated(each)) => self.key("votes_each", &each.to_string()),
            Some(VotesEach::Found(each)) => self.check(
                &format!("votes_each = {each}"),
                say!("no ballot has more than {each} {each|mark|marks}; if more are allowed, say --votes-each"),
            ),
            Some(VotesEach::Doubted(each)) => self.check(
                &format!("# votes_each = {each}"),
                say!("there are more votes than ballots; if a voter has several, write how many, or say --votes-each"),
            ),
            None => {}
        }
        if contest.has_options_as_found {
            self.line("options = \"as-found\"  # whoever the files name");
        }
        match contest.constituencies {
            Constituencies::AsFound => self.line("constituencies = \"as-found\"  # in the files"),
            Constituencies::Unnamed => self.check(
                "constituency = [{ id = \"1\" }]",
                say!("all ballots are of one constituency, as no column names any"),
            ),
            Constituencies::Nation | Constituencies::Listed(_) => {}
        }
        contest.rule.iter().for_each(|rule| self.rule(rule));
        contest.assumed.iter().for_each(|why| self.check("", why.clone()));
        self.papers(contest);
    }

    fn papers(&mut self, contest: &Contest) {
        if let Constituencies::Listed(all) = &contest.constituencies {
            for constituency in all {
                self.line("\n[[contest.constituency]]");
                self.key("id", &text(&constituency.id));
                constituency.seats.iter().for_each(|seats| self.key("seats", &seats.to_string()));
                if constituency.lacks_electors {
                    self.line("# entitled = 0  # OPEN: how many electors there are, unless --voters says it");
                }
                self.options("contest.constituency.option", &constituency.options, contest.is_question);
            }
        } else if contest.options.is_empty() && !contest.has_options_as_found {
            self.open(
                Open::Options,
                "# OPEN: the options on the ballot paper, each as\n# [[contest.option]]\n# id = \"a\"",
            );
        } else {
            self.options("contest.option", &contest.options, contest.is_question);
        }
    }

    fn options(&mut self, table: &str, options: &[BallotOption], is_question: bool) {
        for option in options {
            self.line(&format!("\n[[{table}]]"));
            self.named(&option.id, &option.name);
            match option.role {
                Some(role) => self.key("role", &text(role)),
                None if is_question => self.open(Open::Answers, "# role = \"yes\"  # OPEN: yes or no"),
                None => {}
            }
            option.party.iter().for_each(|party| self.key("party", &text(party)));
        }
    }

    pub(super) fn named(&mut self, id: &str, name: &str) {
        self.key("id", &text(id));
        if name != id {
            self.key("name", &text(name));
        }
    }
}
