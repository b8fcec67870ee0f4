//! The options by which files become an election. `tally`, `init` and `certify` take the same.

use std::path::{Path, PathBuf};

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use jiff::civil::Date;
use saylau_ballots::Scanner;
use saylau_ingest::Options;
use saylau_ingest::grouped::Digests;
use saylau_inspect::{
    Draft, DraftChoices, DraftError, DraftKind, DraftRule, Open, Plan, Purpose, Request, RowFilter, TallyError,
    continued, plan,
};
use saylau_report::finding_messages;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::Edition;
use saylau_tally::message::{ToMessage, say};
use saylau_tally::text::{Language, visible};
use saylau_words::Phrases;

use crate::arguments::{day, number};
use crate::ballots::{Ballots, papers};
use crate::decisions::Decisions;
use crate::exit::Failure;
use crate::inspect::{Opening, Told};
use crate::limits::max_bytes;
use crate::profile;
use crate::progress::Progress;
use crate::ranked::Ranked;

/// What a person says of an election and its files.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Drafting {
    #[command(flatten)]
    pub(crate) by: By,
    /// The day of voting, such as 2004-09-19
    #[arg(long, value_parser = day)]
    pub(crate) date: Option<Date>,
    /// The election's identifier; by default its kind and day, or the name of the first file
    #[arg(long)]
    pub(crate) id: Option<String>,
    /// The election's title; by default that of its kind
    #[arg(long)]
    pub(crate) title: Option<String>,
    #[command(flatten)]
    pub(crate) told: Told,
    /// Count only the rows with this value in a column, such as status=cast; repeat it for several values
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = |given: &str| filter(given, RowFilter::only))]
    only: Vec<RowFilter>,
    /// Leave out the rows with this value in a column, such as mode=test; the result says how many they are
    #[arg(long, value_name = "COLUMN=VALUE", value_parser = |given: &str| filter(given, RowFilter::skip))]
    skip: Vec<RowFilter>,
    /// Guess nothing: every column has a documented header or a --column, --candidates gives the ballot paper, and any loose end stops the command
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    pub(crate) opening: Opening,
    /// How the files are described: a publisher's name, a file of `[[source]]` tables as in election.toml, or `none`
    #[arg(long, value_name = "NAME", conflicts_with_all = ["contest", "columns", "encoding", "member", "sheet", "reading", "only", "skip", "strict", "Ballots"])]
    pub(crate) profile: Option<String>,
    /// Answer a question with the number of one of the readings listed
    #[arg(long, value_name = "N")]
    pub(crate) reading: Option<usize>,
    #[command(flatten)]
    pub(crate) ballots: Ballots,
    #[command(flatten)]
    pub(crate) ranked: Ranked,
    #[command(flatten)]
    pub(crate) decisions: Decisions,
}

fn filter(given: &str, make: fn(&str, &str) -> RowFilter) -> Result<RowFilter, &'static str> {
    let both = given.split_once('=').filter(|(column, _)| !column.trim().is_empty());
    both.map(|(column, value)| make(column, value))
        .ok_or("write the column and the value with = between them, such as status=cancelled")
}

/// What a command wants of files.
#[derive(Clone, Copy)]
pub(crate) struct Wish<'a> {
    pub purpose: Purpose,
    pub digests: Digests,
    pub scanner: Scanner,
    /// The lines of the commission, for the end of `election.toml`.
    pub commission: &'a str,
    /// The edition of the law that decides, if not that of the day.
    pub edition: Option<&'static Edition>,
}

/// By which law or rule somebody is elected.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct By {
    /// What is elected, by the law of Kazakhstan; `custom` uses the rule that you name
    #[arg(long, value_parser = one_of(DraftKind::ALL, DraftKind::name, |_| None), default_value = "custom")]
    pub(crate) kind: DraftKind,
    /// The rule that says who is elected
    #[arg(long, value_parser = crate::rules::named())]
    pub(crate) rule: Option<DraftRule>,
    /// How many seats each contest has, unless its title says so
    #[arg(long, value_name = "N", value_parser = number)]
    pub(crate) seats: Option<u64>,
    /// The share needed: `7` for at least 7 per cent, `>50` for more than half, `>2/3`. `--bar` means the same
    #[arg(long = "threshold", alias = "bar", value_name = "SHARE")]
    pub(crate) bar: Option<String>,
    /// Whether the threshold is a share of all ballots or of the valid ones
    #[arg(long, value_parser = ["ballots", "valid"])]
    pub(crate) base: Option<String>,
    /// How seats are distributed among lists; for stv, scotland or portland
    #[arg(long, value_parser = ["largest-remainders", "d-hondt", "sainte-lague", "scotland", "portland"])]
    pub(crate) method: Option<String>,
}

impl By {
    /// Whether a kind or a rule is named.
    pub(crate) fn elects(&self) -> bool {
        self.kind != DraftKind::Custom || self.rule.is_some()
    }
}

/// Takes one of the names of things that have names.
pub(crate) fn one_of<T: Copy + Send + Sync + 'static>(
    all: &'static [T],
    name: fn(T) -> &'static str,
    meaning: fn(T) -> Option<&'static str>,
) -> impl TypedValueParser<Value = T> {
    let value = |one: &T| {
        let value = PossibleValue::new(name(*one));
        match meaning(*one) {
            Some(meaning) => value.help(meaning),
            None => value,
        }
    };
    let find = move |given: String| all.iter().copied().find(|one| name(*one) == given).ok_or("not one of the names");
    PossibleValuesParser::new(all.iter().map(value)).try_map(find)
}

/// What a rule does, for whoever does not know its name.
pub(crate) fn meaning(rule: DraftRule) -> Option<&'static str> {
    Some(match rule {
        DraftRule::PartyList => "Party lists share the seats",
        DraftRule::Majority => "More than half of the votes win; otherwise there is a runoff",
        DraftRule::Plurality => "The most votes win",
        DraftRule::Question => "Yes or no",
        DraftRule::InstantRunoff => "Ranked ballots fill one seat",
        DraftRule::Stv => "Ranked ballots fill several seats",
        _ => return None,
    })
}

impl Drafting {
    pub(crate) fn choices(&self) -> DraftChoices {
        DraftChoices {
            kind: self.by.kind,
            rule: self.by.rule,
            seats: self.by.seats,
            bar: self.by.bar.clone(),
            base: self.by.base.clone(),
            method: self.by.method.clone(),
            ranked: self.ranked.keys(),
            date: self.date,
            id: self.id.clone(),
            title: self.title.clone(),
            contest: self.told.contest.clone(),
            columns: self.told.columns.clone(),
            votes_each: self.told.votes_each,
            encoding: self.opening.encoding.clone(),
            member: self.opening.member.clone(),
            sheet: self.opening.sheet.clone(),
            reading: self.reading,
        }
    }

    /// Whether anything is said of the election or its files.
    pub(crate) fn is_said(&self) -> bool {
        self.choices() != DraftChoices::default()
            || self.tells_columns()
            || self.profile.is_some()
            || self.decisions.is_said()
    }

    /// Whether all that is said can be added to an election that has its folder. How files are read can only be said of those of a runoff.
    pub(crate) fn adds_to_a_folder(&self) -> bool {
        let (choices, hints) = (self.choices(), self.ballots.hints());
        let (columns, encoding, member, sheet) =
            (choices.columns.clone(), choices.encoding.clone(), choices.member.clone(), choices.sheet.clone());
        let (contest, reading) = (choices.contest.clone(), choices.reading);
        let of_files = DraftChoices { columns, encoding, member, sheet, contest, reading, ..DraftChoices::default() };
        let reads = of_files != DraftChoices::default()
            || !(self.only.is_empty() && self.skip.is_empty() && hints.invalid.is_empty() && hints.same.is_empty())
            || hints.keep.is_some()
            || hints.second_date.is_some()
            || self.strict
            || self.profile.is_some();
        choices == of_files && !hints.is_runoff && !(reads && hints.second_round.is_empty())
    }

    /// What a person has to say before anybody can be elected.
    pub(crate) fn lacks(&self) -> Result<(), Failure> {
        if !self.by.elects() {
            return Err(say!("to say who is elected, add the rule: --rule plurality if the most votes win, --rule majority if it takes more than half; \
                        others are party-list, question, instant-runoff and stv").into());
        }
        if self.date.is_none() {
            return Err(say!("add the day of voting, such as --date 2024-06-09").into());
        }
        Ok(())
    }

    /// Whether a person says what the columns are, so that no profile is looked for.
    pub(crate) fn tells_columns(&self) -> bool {
        self.told.contest.is_some()
            || !self.told.columns.is_empty()
            || self.reading.is_some()
            || !(self.only.is_empty() && self.skip.is_empty())
            || self.strict
            || self.opening.is_said()
            || self.ballots.is_said()
    }

    /// Reads some files, drafts their election and counts it.
    pub(crate) fn plan(&self, files: &[PathBuf], wish: Wish) -> Result<Plan, Failure> {
        self.planned(files, wish, plan)
    }

    /// Adds what is said to the election in a folder, and counts it.
    pub(crate) fn continued(&self, folder: &Path, wish: Wish) -> Result<Plan, Failure> {
        self.planned(&[folder.to_owned()], wish, |request| continued(folder, request))
    }

    fn planned(
        &self,
        files: &[PathBuf],
        Wish { purpose, digests, scanner, commission, edition }: Wish,
        plan: impl FnOnce(&Request) -> Result<Plan, TallyError>,
    ) -> Result<Plan, Failure> {
        self.ranked.fit(&self.by, self.told.votes_each)?;
        let progress = Progress::of_files(&self.ballots.with_second_round(files));
        let advance = |bytes| progress.advance(bytes);
        let options = Options { progress: Some(&advance), scanner, max_bytes: max_bytes(), ..Options::default() };
        self.by.uses_every_option(self.date)?;
        let is_told = self.tells_columns() || (self.told.votes_each.is_some() && purpose == Purpose::Sums);
        let (hints, profile) = (&self.ballots.hints(), &profile::chosen(self.profile.as_deref(), is_told)?);
        let request = Request::new(files, &self.opening.look(), &self.choices(), &options);
        let (filters, decisions, is_strict) =
            (&[&self.only[..], &self.skip].concat(), &self.decisions.said(), self.strict);
        plan(&Request {
            hints,
            decisions,
            edition,
            filters,
            is_strict,
            profile,
            purpose,
            digests,
            commission,
            ..request
        })
        .map_err(|error| uncounted(files, error))
    }
}

/// Why files were not counted.
pub(crate) fn uncounted(files: &[PathBuf], error: TallyError) -> Failure {
    match error {
        TallyError::File(error) => Failure::from(*error),
        TallyError::Draft(error @ DraftError::NothingToCount) if files.len() == 1 => {
            say!("{}: {}", files[0].display(), error.to_message()).into()
        }
        TallyError::Draft(error) => error.into(),
    }
}

/// How files are read, a line each.
pub(crate) fn reading(plan: &Plan, language: Language) -> Vec<String> {
    plan.reading.iter().map(|line| visible(line.get(language)).into_owned()).collect()
}

/// The same, and the ballot papers that were found on ballots.
pub(crate) fn shown(plan: &Plan, language: Language) -> Vec<String> {
    let papers =
        plan.is_closed.zip(plan.count.as_ref().ok()).map(|(is_closed, loaded)| papers(is_closed, loaded, language));
    [reading(plan, language), papers.unwrap_or_default()].concat()
}

/// What is said of an election that is written: that it counts a copy, by which profile, and that its files are private.
pub(crate) fn notes(plan: &Plan, language: Language) -> Vec<String> {
    let phrases = Phrases::of(language);
    let copy = plan.draft.copy.iter().map(|(file, _)| phrases.say("init-copy", &[("file", file)]));
    let profile = plan.profile.iter().map(|name| phrases.say("init-profile", &[("profile", name)]));
    let private =
        say!("The election's folder says who voted how. It is not for publishing; the result names no voter.");
    copy.chain(profile).chain(plan.names_voters.then(|| private.get(language).to_owned())).collect()
}

/// The warnings about the reading, for a command that shows no findings.
pub(crate) fn warnings(plan: &Plan, language: Language) -> Vec<String> {
    let is_told = |finding: &&Finding| {
        finding.code == Code::ColumnsMayBeVotes
            || (finding.code == Code::ReadingAssumed && finding.severity == Severity::Warning)
    };
    let told: Vec<_> = plan.count.iter().flat_map(|loaded| &loaded.findings).filter(is_told).cloned().collect();
    finding_messages(&told, &[], None, language).into_iter().map(|one| one.message).collect()
}

/// Refuses a draft in which a person has to fill something in.
pub(crate) fn is_complete(draft: &Draft, language: Language) -> Result<(), Failure> {
    if draft.open == [Open::Seats] {
        return Err(say!("say how many seats there are, such as --seats 1").into());
    }
    if !draft.open.is_empty() {
        let phrases = Phrases::of(language);
        let open = draft.open.iter().map(|open| phrases.plain(&format!("init-open-{}", open.name())));
        let open = open.collect::<Vec<_>>().join("; ");
        return Err(say!(
            "the outcome cannot be decided without knowing: {open}; `saylau init` writes a file where you can fill this in"
        )
        .into());
    }
    Ok(())
}

/// What a draft only assumes, below a line that asks to check it; nothing where it assumes nothing.
pub(crate) fn to_check(draft: &Draft, language: Language) -> Vec<String> {
    let assumed = assumptions(draft, language).into_iter().map(|line| format!("  {line}"));
    (!draft.assumed.is_empty()).then(|| Phrases::of(language).plain("init-check")).into_iter().chain(assumed).collect()
}

/// What a draft only assumes, a line each.
pub(crate) fn assumptions(draft: &Draft, language: Language) -> Vec<String> {
    draft.assumed.iter().map(|assumed| assumed.line(language)).collect()
}
