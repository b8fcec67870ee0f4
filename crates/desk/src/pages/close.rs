//! The end of the evening: what stands in the way, what is doubtful, the result, the signatures.

use askama::Template;
use saylau_tally::outcome::{DecisionKind, QuestionKind, RecordedDecision};
use saylau_tally::text::Id;

use super::correct::Proposal;
use super::count::Count;
use super::{Frame, Row, Typed, query, station, title};
use crate::evening::{Doubt, Evening, MISSING, SheetId, State};
use crate::words::Words;

/// So many missing protocols are shown without being asked for.
const SHOWN: usize = 20;

/// The end of the evening.
#[derive(Template)]
#[template(path = "close.html")]
pub struct Close<'a> {
    frame: Frame<'a>,
    request: String,
    second_request: String,
    third_request: String,
    /// The outcome that a decision would be about.
    count: Count,
    /// The digest of its figures: a form of this page decides about no others.
    shown: String,
    /// Protocols that have not come, which the commission can go on without.
    missing: Vec<Missing>,
    missing_in_words: String,
    /// Protocols that have come and are not counted until somebody types them.
    awaiting_entry: Vec<Row>,
    /// Corrections that the chair has neither confirmed nor rejected.
    waiting_corrections: Vec<Proposal>,
    /// Figures that contradict each other.
    obstacles: Vec<Obstacle>,
    /// What the commission decided already.
    accepted: Vec<String>,
    /// What stands in no way and may be wrong all the same.
    doubts: Vec<Remark>,
    closed: bool,
    certified: bool,
    /// Whether the last result may be printed and signed.
    signable: bool,
    /// The reason that was typed before, where something else was wrong.
    reason: String,
    /// What `saylau certify` said against a result.
    stops: Vec<Stop>,
    /// The contest and constituency of each stop that is a question.
    places: Vec<String>,
    /// The lots and rulings in words, each with its question while it can be corrected.
    decided: Vec<(String, Option<Asked>)>,
    result: Option<Written>,
}

/// A protocol that has not come.
struct Missing {
    /// Its name in the form.
    named: String,
    station: Id,
    contest: String,
    note: String,
    ticked: bool,
}

/// Something that stands in the way of a result.
struct Obstacle {
    station: Id,
    contest: String,
    contest_id: Id,
    query: String,
    code: String,
    message: String,
    request: String,
    open: bool,
}

/// Something doubtful that stands in no way.
pub struct Remark {
    /// The protocol, where it is about one: its station and what names it in an address.
    pub about: Option<(Id, String)>,
    /// What is doubtful.
    pub said: String,
}

impl Remark {
    /// About a sheet, or about all of them.
    pub fn of(sheet: Option<&SheetId>, said: String) -> Self {
        Self { about: sheet.map(|sheet| (sheet.station.clone(), query(sheet))), said }
    }
}

/// Why there is no result, as `saylau certify` says it.
pub struct Stop {
    /// What it is.
    pub message: String,
    /// What to do about it.
    pub help: String,
    /// What the law asks; nothing where it asks nothing that somebody could decide.
    pub question: Option<Asked>,
    /// The finding that the commission can accept: its code, contest and station.
    pub finding: Option<[String; 3]>,
}

/// A question to which a lot or a ruling is the answer.
pub struct Asked {
    /// The contest.
    pub contest: String,
    /// The constituency.
    pub constituency: String,
    /// What is asked, by its name in files.
    pub kind: String,
    /// Whether a lot may answer it.
    pub by_lot: bool,
    /// Those it is about.
    pub among: Vec<String>,
}

impl Asked {
    /// Its contest, and its constituency unless that is the nation.
    fn place(&self, evening: &Evening, words: &Words) -> Option<String> {
        let contest = evening.definition()?.election.contests.iter().find(|one| one.id.as_str() == self.contest)?;
        let paper = contest.constituencies.iter().find(|one| one.id.as_str() == self.constituency)?;
        let (title, name) = (contest.title.get(words.language()), paper.id.as_str());
        Some(if paper.id == Id::nation() { title.to_owned() } else { words.with("decide-where", &[title, name]) })
    }
}

fn decided(decision: &RecordedDecision, evening: &Evening, words: &Words) -> (String, Option<Asked>) {
    let names = |ids: &[Id]| ids.iter().map(ToString::to_string).collect::<Vec<_>>();
    let asked = Asked {
        contest: decision.contest.to_string(),
        constituency: decision.constituency.to_string(),
        kind: decision.question.name().to_owned(),
        by_lot: decision.question != QuestionKind::Reading,
        among: names(&decision.among),
    };
    let by = words.say(if decision.by == DecisionKind::Lot { "decide-lot" } else { "decide-ruling" });
    let (place, chosen) = (asked.place(evening, words).unwrap_or_default(), names(&decision.chosen).join(", "));
    let date = decision.date.map_or_default(|date| format!(", {date}"));
    (format!("{place}. {by}{date}: {chosen}"), (evening.is_closed() && !evening.is_settled(decision)).then_some(asked))
}

/// A result that was written.
pub struct Written {
    /// Its number, 1 for the first.
    pub number: usize,
    /// The SHA-256 digest of its record.
    pub digest: String,
    /// The members of the commission, and who has signed.
    pub members: Vec<(String, bool)>,
    /// The command by which a member signs.
    pub command: String,
    /// Whether this program can print the protocol with all its steps.
    pub pdf: bool,
}

impl Written {
    /// Until somebody signs with a key, the commission may be one that signs by hand.
    fn has_signatures(&self) -> bool {
        self.members.iter().any(|(_, has_signed)| *has_signed)
    }
}

/// A sheet by one name, as a form has it.
pub fn named(sheet: &SheetId) -> String {
    format!("{} {}", sheet.contest, sheet.station)
}

/// The protocols that have not come and that the commission still waits for, in the order of the register.
pub fn without(evening: &Evening) -> Vec<SheetId> {
    uncounted(evening).filter(|sheet| !evening.state(sheet).awaits_entry()).collect()
}

/// Returns the protocols that are not counted and that the commission has not decided to go without.
fn uncounted(evening: &Evening) -> impl Iterator<Item = SheetId> {
    let waits = evening.obstacles().into_iter().filter(|finding| finding.code == MISSING && !evening.accepts(finding));
    waits.filter_map(|finding| Some(SheetId { station: finding.station?, contest: finding.contest? }))
}

/// Returns the protocols that have not come. Those in the refused form `typed` stay ticked.
fn missing(evening: &Evening, typed: &Typed, words: &Words) -> Vec<Missing> {
    let sheets = without(evening);
    let row = |sheet: &SheetId| {
        let station = station(evening, &sheet.station);
        let voters = station.and_then(|station| station.on_list).map(|voters| words.number("voters", voters));
        let place = station.map(|station| station.name.clone()).filter(|place| !place.is_empty());
        let is_sent_back = evening.state(sheet) == State::SentBack;
        let state = is_sent_back.then(|| words.state(State::SentBack).to_owned());
        let named = named(sheet);
        let was_ticked = typed.0.iter().any(|(name, value)| name == "sheet" && *value == named);
        Missing {
            contest: super::only_where_several(evening, &sheet.contest, words),
            note: place.into_iter().chain(voters).chain(state).collect::<Vec<_>>().join(" · "),
            ticked: was_ticked || (sheets.len() == 1 && !is_sent_back),
            station: sheet.station.clone(),
            named,
        }
    };
    sheets.iter().map(row).collect()
}

impl<'a> Close<'a> {
    /// The page with what `saylau certify` would write as doubtful. `typed` is a form that was refused; `requests` gives a new number for each form.
    pub fn of(
        frame: Frame<'a>,
        evening: &Evening,
        warnings: Vec<Remark>,
        (stops, result): (Vec<Stop>, Option<Written>),
        typed: &Typed,
        requests: impl Fn() -> String,
    ) -> Self {
        let words = frame.words;
        let missing = missing(evening, typed, words);
        let awaiting_entry = uncounted(evening).filter_map(|sheet| {
            let state = evening.state(&sheet);
            state.awaits_entry().then(|| Row::of(&sheet, evening, words, words.state(state)))
        });
        let waiting_corrections = evening.corrections().iter().filter(|found| found.is_waiting());
        let findings = evening.obstacles();
        let message = |finding| match evening.definition() {
            Some(definition) => words.findings(std::slice::from_ref(finding), &definition.election).join(" "),
            None => String::new(),
        };
        let obstacles = findings.iter().filter(|finding| finding.code != MISSING && !evening.accepts(finding));
        let obstacles = obstacles.filter_map(|finding| {
            let sheet = SheetId { station: finding.station.clone()?, contest: finding.contest.clone()? };
            Some(Obstacle {
                contest: title(evening, &sheet.contest, words),
                query: query(&sheet),
                code: finding.code.clone(),
                message: message(finding),
                request: requests(),
                open: typed.get("code") == finding.code && typed.get("station") == sheet.station.as_str(),
                station: sheet.station,
                contest_id: sheet.contest,
            })
        });
        let accepted = evening.acceptances().into_iter().map(|accepted| {
            let language = words.language();
            let finding = findings.iter().find(|finding| finding.code != MISSING && accepted.covers(finding));
            let what = finding.map_or_default(|finding| format!("{} ", message(finding)));
            let about = match (&accepted.station, &accepted.contest) {
                (Some(station), _) => station.to_string(),
                (None, contest) => contest.as_ref().map_or_default(|contest| title(evening, contest, words)),
            };
            let author = accepted.author.as_ref().map_or("", |author| author.get(language));
            format!("{about}: {what}{} ({author})", accepted.reason.get(language))
        });
        // Contradictions that block nothing are among the warnings.
        let odd = evening.doubtful().into_iter().flat_map(|(sheet, mut doubts)| {
            doubts.retain(|doubt| !matches!(doubt, Doubt::Contradiction(_)));
            words.doubts(&doubts, evening).into_iter().map(move |said| Remark::of(Some(&sheet), said))
        });
        Self {
            request: requests(),
            second_request: requests(),
            third_request: requests(),
            count: Count::default(),
            shown: String::new(),
            missing_in_words: words.about("close-missing", &missing.len().to_string()),
            missing,
            awaiting_entry: awaiting_entry.collect(),
            waiting_corrections: waiting_corrections.map(|found| Proposal::new(found, evening, words)).collect(),
            obstacles: obstacles.collect(),
            accepted: accepted.collect(),
            doubts: odd.chain(warnings).collect(),
            closed: evening.is_closed(),
            certified: evening.is_certified(),
            signable: evening.check_signable().is_ok(),
            reason: typed.get("reason").to_owned(),
            places: stops
                .iter()
                .map(|stop| stop.question.as_ref().and_then(|asked| asked.place(evening, words)).unwrap_or_default())
                .collect(),
            decided: evening.decisions().iter().map(|decision| decided(decision, evening, words)).collect(),
            stops,
            result,
            frame,
        }
    }

    /// The page with the outcome above all its forms.
    #[cfg(feature = "desk")]
    pub(crate) fn showing(self, count: Count, shown: String) -> Self {
        Self { count, shown, ..self }
    }

    /// Marks the lots and rulings that are `void`, in the order of the evening's decisions. They cannot be corrected.
    #[cfg(feature = "desk")]
    pub(crate) fn marking_void(mut self, void: &[bool]) -> Self {
        for ((said, question), _) in self.decided.iter_mut().zip(void).filter(|(_, is_void)| **is_void) {
            (*said, *question) = (self.frame.words.with("decided-void", &[said]), None);
        }
        self
    }

    /// Whether anything stands in the way of a result.
    fn in_the_way(&self) -> bool {
        !(self.missing.is_empty() && self.awaiting_entry.is_empty() && self.obstacles.is_empty())
    }

    /// Whether the list of missing protocols is open: a short one, and one in which somebody ticked something.
    fn shown(&self) -> bool {
        self.missing.len() <= SHOWN || self.missing.iter().any(|one| one.ticked)
    }
}
