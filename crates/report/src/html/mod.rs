//! `report.html`: the record for readers, in one file that needs nothing else.
//!
//! The page is a function of the record, of the rows of stations in `results.csv` and of who signed, so whoever has them can make it again
//! and compare. Each language is a part of its own; style sheets choose which one shows, so the choice works without a script, and so do
//! the map and all that is folded. Scripts open the list of stations; the page names their digests, so that nothing else can run.

mod packed;
mod pieces;
mod proof;
mod slips;
mod stations;
mod vote;

use std::borrow::Borrow;
use std::fmt::Write as _;
use std::sync::Arc;

use askama::Template;
use saylau_tally::text::{Id, Language, is_control};

use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, ContestKind};

use crate::view::below::{self, AcceptedRow};
use crate::view::chamber::Chamber;
use crate::view::closeness::{self, Certain, Near};
use crate::view::commission::{CommissionView, signs_by_hand};
use crate::view::contest::{self, ContestView, Decided};
use crate::view::corrections::CorrectionsView;
use crate::view::deputies::ListDeputies;
use crate::view::facts::{self, Fact};
use crate::view::headline::Headline;
use crate::view::inputs::InputsView;
use crate::view::law;
use crate::view::near_bar::Lens;
use crate::view::parts::PartsTable;
use crate::view::since::Since;
use crate::view::status::{self, banner, reasons};
use crate::view::{palette, rounds, titles};
use saylau_record::digest;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::state::{Progress, State};
use saylau_words::{Values, Words, numbers};

pub(crate) use proof::{heading as proof_heading, render as render_proof};
pub use slips::audit_slips;
pub(crate) use stations::{Stations, stations};
pub(crate) use vote::render as render_vote;

const STYLE: &str = include_str!("../../templates/report.css");
const SCRIPT: &str = include_str!("../../templates/report.js");
const PROOF_STYLE: &str = include_str!("../../templates/proof.css");
const STATIONS_SCRIPT: &str = include_str!("../../templates/stations.js");

/// How many changes that were near are on the page; the record has all.
const NEAREST: usize = 20;

#[derive(Template)]
#[template(path = "report.html")]
struct Page<'a> {
    title: &'a str,
    description: &'a str,
    policy: String,
    /// The style sheets; the last may be the one that prints on every sheet of a result that is not final what it is.
    styles: Vec<String>,
    /// Data of the page: the name of its element, its type, its text.
    data: Vec<(&'static str, &'static str, Arc<String>)>,
    scripts: &'a [&'static str],
    parts: Vec<String>,
}

/// The page in one language.
#[derive(Template)]
#[template(path = "part.html")]
struct Part<'a> {
    words: &'a Words,
    code: &'static str,
    title: String,
    date: String,
    headline: &'a Headline,
    /// What the result is called, and how it is marked: `ok` where it is certified, `now` where it is not final.
    state: String,
    state_class: &'static str,
    /// What readers look for first: how many stations, the turnout.
    facts: Vec<Fact>,
    /// How many assumptions and warnings there are, which lead to their section.
    doubts: Vec<Fact>,
    /// How many of the stations are in, in thousandths, and what is known of the voters of the others.
    progress: Option<(u64, String)>,
    chamber: Option<Chamber>,
    contests: Vec<ContestView>,
    /// Whether the first of them decides the whole election, as a second round does.
    has_lead: bool,
    /// What stands above its votes: its round, or its question.
    caption: Option<String>,
    /// The key of the heading above its constituencies, which for the Senate are regions.
    places: &'static str,
    /// The changes that were nearest.
    nearest: Vec<Near>,
    no_margins: Option<String>,
    /// What changed since an earlier result.
    since: Option<Since>,
    deputies: Vec<ListDeputies>,
    parts: Vec<PartsTable>,
    /// Said in place of the stations until a script opens them; nothing where one row is all there is.
    stations_note: Option<String>,
    /// What is open about the result.
    reasons: Vec<String>,
    /// Who signs, where the record names anybody.
    commission: Option<CommissionView>,
    /// The corrections, where there may be any.
    corrections: Option<CorrectionsView>,
    accepted_below: Vec<AcceptedRow>,
    inputs: InputsView,
    record_sha256: &'a str,
    /// By which law the result is decided; the second sentence says that another edition was in force on the day.
    law: Vec<String>,
    /// Whether an edition of the law decides any contest.
    by_edition: bool,
    /// Whether all stations are in, as far as anybody says.
    stations: Option<String>,
    /// Which program made it.
    made: String,
    /// Whether no other file of the result lies beside the page.
    alone: bool,
}

impl Part<'_> {
    /// Whether the election has one contest: then its parts are sections of their own.
    fn single(&self) -> bool {
        self.contests.len() == 1
    }

    fn has_ranked(&self) -> bool {
        self.contests.iter().any(|contest| contest.is_ranked)
    }

    /// The one ballot paper that decides the election.
    fn lead(&self) -> Option<&Decided> {
        self.contests.first().filter(|_| self.has_lead).and_then(ContestView::only)
    }

    fn certain(&self) -> Option<&Certain> {
        self.lead()?.certain.as_ref()
    }

    fn lens(&self) -> Option<&(String, usize, Lens)> {
        self.lead()?.lens.as_ref()
    }

    /// What the reader must know of each outcome: its place where there are several, the sentence, the article.
    fn flags(&self) -> Vec<(&str, &str, &str)> {
        let several = self.lead().is_none() || !self.single();
        let decided = self.contests.iter().flat_map(|contest| &contest.constituencies);
        let flags = decided.flat_map(|decided| decided.flags.iter().map(move |flag| (decided, flag)));
        flags
            .map(|(decided, (text, citation))| {
                (if several { decided.place.as_str() } else { "" }, text.as_str(), citation.as_str())
            })
            .collect()
    }

    /// The sections of the page: the end of their anchor, and the key of their name.
    fn contents(&self) -> Vec<(&'static str, &'static str)> {
        let one = self.contests.first().filter(|_| self.single());
        let decided = one.and_then(ContestView::only);
        let sections = [
            ("certain", "section-certain", self.certain().is_some()),
            ("1", self.places, one.is_some() && decided.is_none()),
            ("deputies", "seated-title", !self.deputies.is_empty()),
            ("parts", "parts-title", !self.parts.is_empty()),
            ("close", "section-close", !self.nearest.is_empty() || self.lens().is_some()),
            ("since", "section-since", self.since.is_some()),
            ("map", "section-regions", one.is_some_and(|one| one.map.is_some() || one.regions.is_some())),
            ("stations", "section-stations", self.stations_note.is_some()),
            ("law", "section-how", decided.is_some_and(|decided| !decided.steps.is_empty())),
            ("ballots", "section-ballots", one.is_some_and(|one| !one.accounts.is_empty())),
            ("findings", "section-doubts", true),
            ("verify", "section-verify", !self.alone),
        ];
        sections.into_iter().filter(|(.., shown)| *shown).map(|(anchor, key, _)| (anchor, key)).collect()
    }
}

/// The page of a record that these members of its commission have signed: the same record and signers give the same bytes. `counts` are the rows of
/// stations as `results.csv` has them.
pub(crate) fn render(record: &Record, counts: &[impl Borrow<ContestCount>], signed: &[Id]) -> Result<Vec<u8>, Error> {
    render_with(record, stations(record, counts)?, signed)
}

/// The same with its rows of stations, which are made of the record without its digests.
pub(crate) fn render_with(record: &Record, stations: Stations, signed: &[Id]) -> Result<Vec<u8>, Error> {
    whole(record, stations, signed, false)
}

/// The same page without what needs the other files of the result.
pub(crate) fn render_alone(record: &Record, stations: Stations) -> Result<Vec<u8>, Error> {
    whole(record, stations, &[], true)
}

fn whole(record: &Record, stations: Stations, signed: &[Id], alone: bool) -> Result<Vec<u8>, Error> {
    let sha256 = record.sha256()?;
    let (mut parts, mut shared) = (Vec::new(), (String::new(), String::new()));
    for language in Language::ALL {
        let words = Words::of(language);
        let chamber = Chamber::of(record, &words);
        let headline = Headline::of(record, chamber.as_ref(), &words);
        if language == Language::English {
            let title = titles::election(&record.election, &words);
            shared = (
                format!("{} {title}", headline.first),
                [title.as_str()]
                    .into_iter()
                    .chain(headline.stand.iter().map(String::as_str))
                    .collect::<Vec<_>>()
                    .join(". "),
            );
        }
        parts.push(part(record, (signed, alone), (&headline, chamber), stations.number, &words, &sha256)?);
    }
    let frame = Frame { title: &shared.0, description: &shared.1, own_style: palette::own_colours(&record.election) };
    page(&frame, |words| banner(record, words), parts, Extra::Stations(stations))
}

/// What the head of a page says to whoever shares its address, and the colours of parties.
struct Frame<'a> {
    title: &'a str,
    description: &'a str,
    own_style: Option<String>,
}

/// What a page has beside its text.
enum Extra {
    /// The stations.
    Stations(Stations),
    /// A proof, as JSON. Its page has few figures and no script.
    Proof(String),
    Nothing,
}

/// The frame around the parts of the languages; `banner` is printed on every sheet.
fn page(
    frame: &Frame,
    banner: impl Fn(&Words) -> Option<String>,
    parts: Vec<String>,
    extra: Extra,
) -> Result<Vec<u8>, Error> {
    const JSON: &str = "application/json";
    let (style, scripts, data) = match extra {
        Extra::Stations(stations) if stations.number > 1 => {
            let names = ("names", JSON, within_script(&stations.names).into());
            (STYLE, &[SCRIPT, STATIONS_SCRIPT][..], vec![names, ("stations", "text/plain", stations.figures)])
        }
        Extra::Proof(proof) => (PROOF_STYLE, &[][..], vec![("proof", JSON, within_script(&proof).into())]),
        Extra::Stations(_) | Extra::Nothing => (STYLE, &[SCRIPT][..], Vec::new()),
    };
    let styles: Vec<String> =
        [Some(style.to_owned()), frame.own_style.clone(), stamp(banner)].into_iter().flatten().collect();
    let digests = |texts: &mut dyn Iterator<Item = &str>| {
        let digests = texts.map(|text| format!("'sha256-{}'", digest::sha256_base64(text.as_bytes())));
        let digests = digests.collect::<Vec<_>>().join(" ");
        if digests.is_empty() { "'none'".to_owned() } else { digests }
    };
    let of_styles = digests(&mut styles.iter().map(String::as_str));
    let of_scripts = digests(&mut scripts.iter().copied());
    let policy = format!(
        "default-src 'none'; style-src {of_styles}; script-src {of_scripts}; base-uri 'none'; form-action 'none'"
    );
    let parts = parts.into_iter().map(|part| with_visible_controls(&part)).collect();
    let page = Page { title: frame.title, description: frame.description, policy, styles, data, scripts, parts };
    Ok(page.render().map_err(|error| cannot_make(&error))?.into_bytes())
}

/// The name of a file may hold any character, even one that turns the text round, and many sentences quote such names.
fn with_visible_controls(html: &str) -> String {
    let mut shown = String::with_capacity(html.len());
    for sign in html.chars() {
        if is_control(sign) && !sign.is_ascii_whitespace() {
            let _ = write!(shown, "&lt;U+{:04X}&gt;", u32::from(sign));
        } else {
            shown.push(sign);
        }
    }
    shown
}

/// JSON as it may stand in an element of a script: only these two could end it or change what the browser reads.
fn within_script(json: &str) -> String {
    json.replace('<', "\\u003c").replace('>', "\\u003e")
}

/// The words of the banners, in all languages because a style sheet does not know which one is printed.
fn stamp(banner: impl Fn(&Words) -> Option<String>) -> Option<String> {
    let of_languages = Language::ALL.map(|language| banner(&Words::of(language)));
    let words = of_languages.into_iter().collect::<Option<Vec<_>>>()?.join(" · ");
    let quoted = words.replace('\\', "\\\\").replace('"', "\\\"");
    Some(format!("@page {{ @top-right {{ content: \"{quoted}\"; font: bold 8pt sans-serif; color: #a32020; }} }}"))
}

fn part(
    record: &Record,
    (signed, alone): (&[Id], bool),
    (headline, chamber): (&Headline, Option<Chamber>),
    stations: u64,
    words: &Words,
    record_sha256: &str,
) -> Result<String, Error> {
    let language = words.language();
    let in_order = rounds::in_order(record);
    let contests: Vec<_> = in_order.iter().filter_map(|one| ContestView::of(record, *one, words)).collect();
    let lead = in_order.first().map(|(_, contest, _)| *contest);
    let state = State::of(record, None);
    let number = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
    let members = record.commission.as_ref().map_or(0, |commission| number(commission.members.len()));
    let waiting = record.certainty.first().filter(|_| record.certainty.len() == 1);
    let progress = match state {
        State::Counting(Progress { counted, stations: Some(all) }) => {
            let voters =
                waiting.map(|one| words.say("certain-voters", &Values::default().number("voters", one.voters, words)));
            Some((numbers::permille(counted, all), voters.unwrap_or_default()))
        }
        _ => None,
    };
    let (state, state_class) = match state {
        // The page is made before anybody signs, and again for those who did.
        State::Counted | State::OwnRule if number(signed.len()) > members / 2 => {
            (status::label(record, &State::Certified { signed: number(signed.len()), members }, words), "ok")
        }
        State::Counted | State::OwnRule if record.commission.as_ref().is_some_and(signs_by_hand) => {
            (words.plain("state-counted-by-hand"), "final")
        }
        State::Counted | State::OwnRule if members > 0 => (words.plain("state-counted-with-commission"), "final"),
        state => (status::label(record, &state, words), if state.is_final() { "final" } else { "now" }),
    };
    let first = contests.first();
    let facts = lead.zip(first).map(|(lead, view)| facts::of_contest(record, lead, view.turnout.clone(), words));
    let note = if alone { "stations-need-script" } else { "stations-without-script" };
    let note = || words.say(note, &Values::default().number("stations", stations, words));
    let (title, inputs) = (titles::election(&record.election, words), InputsView::of(record, words));
    let part = Part {
        code: language.code(),
        caption: lead.zip(first).and_then(|(lead, view)| caption(lead, view, contests.len(), &title)),
        title,
        date: rounds::days(record, words),
        doubts: facts::doubts(record, inputs.assumed.len(), words),
        has_lead: record.election.contests.iter().filter(|contest| contest.first_round().is_none()).count() == 1,
        places: if lead.is_some_and(|lead| lead.kind == ContestKind::Senate) {
            "section-regions"
        } else {
            "section-constituencies"
        },
        headline,
        state,
        state_class,
        facts: facts.unwrap_or_default(),
        progress,
        chamber,
        nearest: closeness::nearest(record, NEAREST, words),
        no_margins: closeness::withheld(record, words),
        since: Since::of(record, words),
        deputies: ListDeputies::all(record, words),
        parts: PartsTable::all(record, words),
        stations_note: (stations > 1).then(note),
        reasons: reasons(record, words),
        commission: record.commission.as_ref().map(|commission| CommissionView::of(commission, signed, words)),
        corrections: CorrectionsView::of(record, words),
        accepted_below: below::accepted(record, words),
        inputs,
        record_sha256,
        law: law::sentences(record, words),
        by_edition: !record.is_all_custom(),
        stations: status::stations(record, words),
        made: words.say("verify-made", &Values::default().text("program", &record.program)),
        alone,
        contests,
        words,
    };
    part.render().map_err(|error| cannot_make(&error))
}

/// The round with its day where there are two, and the question of a referendum unless the election is called by it.
fn caption(lead: &Contest, view: &ContestView, contests: usize, election: &str) -> Option<String> {
    let says_more = contests > 1 || (contest::is_question(lead) && view.title != election);
    says_more.then(|| view.day.as_ref().map_or_else(|| view.title.clone(), |day| format!("{}, {day}", view.title)))
}

fn cannot_make(error: &askama::Error) -> Error {
    Error::Document { file: "report.html", reason: error.to_string() }
}
