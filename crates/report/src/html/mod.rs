//! `report.html`: a self-contained, human-readable view of the record.
//!
//! The page is a pure function of the record, the station rows in `results.csv` and the list of signers, so anyone can
//! render it again and compare. Each language is a separate part of the page. Switching languages, the map and
//! collapsible sections work with CSS alone; only the station list needs a script. The content security policy lists
//! the digests of the scripts, so nothing else can run.

mod composition;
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
use saylau_i18n::{Words, key, numbers, tr};
use saylau_record::digest;
use saylau_record::error::Error;
use saylau_record::progress::Progress;
use saylau_record::record::Record;
use saylau_record::state::State;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::{Id, Language, is_control};

use crate::format::render_error;
use crate::view::annulments::{self, AnnulledFigures};
use crate::view::chamber::Chamber;
use crate::view::closeness::{self, Certain, MarginView};
use crate::view::commission::{CommissionView, signs_by_hand};
use crate::view::contest::{self, ConstituencyView, ContestView};
use crate::view::corrections::CorrectionsView;
use crate::view::deputies::ListDeputies;
use crate::view::elected::Elected;
use crate::view::facts::{self, Fact};
use crate::view::headline::Headline;
use crate::view::inputs::InputsView;
use crate::view::lower_commissions::{self, AcceptedRow};
use crate::view::minutes::minutes;
use crate::view::near_misses::near_misses;
use crate::view::near_threshold::Lens;
use crate::view::palette::Palette;
use crate::view::parts::PartsTable;
use crate::view::previous::PreviousView;
use crate::view::status::{self, banner, reasons};
use crate::view::unusual::UnusualView;
use crate::view::{law, lookup, rounds, titles};

pub use composition::composition_page;
pub(crate) use proof::{heading as proof_heading, render as render_proof};
pub use slips::audit_slips;
pub(crate) use stations::{Stations, stations};
pub(crate) use vote::render as render_vote;

const STYLE: &str = include_str!("../../templates/report.css");
const SCRIPT: &str = include_str!("../../templates/report.js");
const PROOF_STYLE: &str = include_str!("../../templates/proof.css");
const STATIONS_SCRIPT: &str = include_str!("../../templates/stations.js");

/// The number of closest margins shown on the page. The record has all of them.
const MAX_MARGINS: usize = 20;

#[derive(Template)]
#[template(path = "report.html")]
struct Page<'a> {
    title: &'a str,
    description: &'a str,
    policy: String,
    /// The style sheets. If the result is not final, the last one prints its status on every sheet.
    styles: Vec<String>,
    /// Embedded data, as element ID, MIME type and content.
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
    page_title: String,
    title: String,
    date: String,
    headline: &'a Headline,
    /// The status label. `state_class` is `ok` if the result is certified and `now` if it is not final.
    state: String,
    state_class: &'static str,
    /// Key figures, such as the number of stations and the turnout.
    facts: Vec<Fact>,
    /// The numbers of assumptions and warnings, shown as links to their section.
    doubts: Vec<Fact>,
    /// The share of stations that have reported, in thousandths, and a note on the voters of the remaining stations.
    progress: Option<(u64, String)>,
    chamber: Option<Chamber>,
    contests: Vec<ContestView>,
    /// Whether the first contest decides the whole election, as a runoff does.
    has_lead: bool,
    /// The caption above the votes of the lead contest: its round or its question.
    caption: Option<String>,
    /// The message key of the heading above the constituencies (regions, for the Senate).
    places: &'static str,
    elected: Vec<Elected>,
    /// The paragraph for the minutes of a meeting, or nothing.
    minutes: Vec<String>,
    /// The near misses of a threshold or quorum, followed by the closest margins.
    nearest: Vec<MarginView>,
    /// The other margins, which are folded.
    more: Vec<MarginView>,
    no_margins: Option<String>,
    unusual: Vec<UnusualView>,
    /// The comparison with an earlier election.
    since: Option<PreviousView>,
    deputies: Vec<ListDeputies>,
    parts: Vec<PartsTable>,
    /// The placeholder shown until the script loads the stations, or `None` if there is only one row.
    stations_note: Option<String>,
    /// The reasons why the result is not final.
    reasons: Vec<String>,
    /// The commission, if the record names one.
    commission: Option<CommissionView>,
    /// The corrections, if any.
    corrections: Option<CorrectionsView>,
    /// What follows from the annulments.
    annulment_details: Vec<String>,
    annulled: Vec<AnnulledFigures>,
    accepted_by_lower: Vec<AcceptedRow>,
    inputs: InputsView,
    record_sha256: &'a str,
    /// The applicable law. A second sentence notes if a different edition was in force on election day.
    law: Vec<String>,
    /// Whether any contest is decided by law rather than by a custom rule.
    by_edition: bool,
    /// The statement that all stations have reported, if that is known.
    stations: Option<String>,
    /// The sentence that names the program version.
    made: String,
    /// Whether the page is distributed without the other files of the result.
    alone: bool,
}

impl Part<'_> {
    /// Returns `true` if the election has a single contest, whose parts then become top-level sections.
    fn single(&self) -> bool {
        self.contests.len() == 1
    }

    fn has_ranked(&self) -> bool {
        self.contests.iter().any(|contest| contest.is_ranked)
    }

    /// Returns the single ballot paper that decides the election, if there is one.
    fn lead(&self) -> Option<&ConstituencyView> {
        if self.has_lead { self.contests.first().and_then(ContestView::only) } else { None }
    }

    fn certain(&self) -> Option<&Certain> {
        self.lead()?.certain.as_ref()
    }

    fn lens(&self) -> Option<&(String, usize, Lens)> {
        self.lead()?.lens.as_ref()
    }

    /// Returns the legal caveats of all outcomes as place, text and citation. The place is empty if there is only one
    /// outcome.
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

    /// Returns the anchor suffix and the message key of each section of the page.
    fn contents(&self) -> Vec<(&'static str, &'static str)> {
        let only_contest = if self.single() { self.contests.first() } else { None };
        let decided = only_contest.and_then(ContestView::only);
        let sections = [
            ("certain", key!("section-certain"), self.certain().is_some()),
            ("elected", key!("section-elected"), !self.elected.is_empty()),
            ("1", self.places, only_contest.is_some() && decided.is_none()),
            ("minutes", key!("section-minutes"), !self.minutes.is_empty()),
            ("deputies", key!("seated-title"), !self.deputies.is_empty()),
            ("parts", key!("parts-title"), !self.parts.is_empty()),
            ("close", key!("section-close"), !self.nearest.is_empty() || self.lens().is_some()),
            ("since", key!("section-since"), self.since.is_some()),
            (
                "map",
                key!("section-regions"),
                only_contest.is_some_and(|only_contest| only_contest.map.is_some() || only_contest.regions.is_some()),
            ),
            ("unusual", key!("section-unusual"), !self.unusual.is_empty()),
            ("stations", key!("section-stations"), self.stations_note.is_some()),
            ("law", key!("section-how"), decided.is_some_and(|decided| !decided.steps.is_empty())),
            (
                "ballots",
                key!("section-ballots"),
                only_contest.is_some_and(|only_contest| !only_contest.accounts.is_empty()),
            ),
            ("findings", key!("section-doubts"), true),
            ("verify", key!("section-verify"), !self.alone),
        ];
        sections.into_iter().filter(|(.., shown)| *shown).map(|(anchor, key, _)| (anchor, key)).collect()
    }
}

/// Renders the page of a record that the members in `signed` have signed. `counts` are the station rows of
/// `results.csv`. The output is deterministic.
pub(crate) fn render(record: &Record, counts: &[impl Borrow<ContestCount>], signed: &[Id]) -> Result<Vec<u8>, Error> {
    render_report(record, stations(record, counts)?, signed, false)
}

/// Like [`render`], but takes stations that are already packed. Packing does not depend on the record's digests. If
/// `alone` is set, everything that needs the other files of the result is omitted.
pub(crate) fn render_report(record: &Record, stations: Stations, signed: &[Id], alone: bool) -> Result<Vec<u8>, Error> {
    let sha256 = record.sha256()?;
    let (mut parts, mut shared) = (Vec::new(), (String::new(), String::new()));
    for language in Language::ALL {
        let words = lookup::words(record, language);
        let chamber = Chamber::new(record, &words);
        let headline = Headline::new(record, chamber.as_ref(), &words);
        if language == Language::English {
            let title = titles::election(&record.election, &words);
            shared = (page_title(record, &headline, &words), join_sentences(title, &headline.stand));
        }
        parts.push(render_part(
            record,
            (signed, alone),
            Summary { headline: &headline, chamber, stations: &stations },
            &words,
            &sha256,
        )?);
    }
    let head = PageHead { title: &shared.0, description: &shared.1, custom_style: Palette::new(record).css() };
    render_page(&head, |words| banner(record, words), parts, EmbeddedData::Stations(stations))
}

/// Returns the title of a report: its status unless it is final, its headline, and the election.
fn page_title(record: &Record, headline: &Headline, words: &Words) -> String {
    status::titled(record, format!("{} {}", headline.first, titles::election(&record.election, words)), words)
}

/// Appends `sentences` to `text`, separating them with a full stop only where one is missing.
fn join_sentences(mut text: String, sentences: &[String]) -> String {
    for sentence in sentences {
        text += if text.ends_with(['.', '?', '!']) { " " } else { ". " };
        text += sentence;
    }
    text
}

/// The title and description for link previews, and the style sheet with party colours.
struct PageHead<'a> {
    title: &'a str,
    description: &'a str,
    custom_style: Option<String>,
}

/// Data embedded in a page.
enum EmbeddedData {
    /// The packed station rows.
    Stations(Stations),
    /// A proof, as JSON. A proof page has few figures and no script.
    Proof(String),
    None,
}

/// Assembles a page from its per-language parts. `banner` is printed on every sheet.
fn render_page(
    head: &PageHead,
    banner: impl Fn(&Words) -> Option<String>,
    parts: Vec<String>,
    extra: EmbeddedData,
) -> Result<Vec<u8>, Error> {
    const JSON: &str = "application/json";
    let (style, scripts, data) = match extra {
        EmbeddedData::Stations(stations) if stations.number > 1 => {
            let names = ("names", JSON, escape_script_json(&stations.names).into());
            (STYLE, &[SCRIPT, STATIONS_SCRIPT][..], vec![names, ("stations", "text/plain", stations.figures)])
        }
        EmbeddedData::Proof(proof) => (PROOF_STYLE, &[][..], vec![("proof", JSON, escape_script_json(&proof).into())]),
        EmbeddedData::Stations(_) | EmbeddedData::None => (STYLE, &[SCRIPT][..], Vec::new()),
    };
    let styles: Vec<String> =
        [Some(style.to_owned()), head.custom_style.clone(), banner_style(banner)].into_iter().flatten().collect();
    let digests = |texts: &mut dyn Iterator<Item = &str>| {
        let digests = texts.map(|text| format!("'sha256-{}'", digest::sha256_base64(text.as_bytes())));
        let digests = digests.collect::<Vec<_>>().join(" ");
        if digests.is_empty() { "'none'".to_owned() } else { digests }
    };
    let style_digests = digests(&mut styles.iter().map(String::as_str));
    let script_digests = digests(&mut scripts.iter().copied());
    let policy = format!(
        "default-src 'none'; style-src {style_digests}; script-src {script_digests}; base-uri 'none'; form-action 'none'"
    );
    let parts = parts.into_iter().map(|part| escape_controls(&part)).collect();
    let page = Page { title: head.title, description: head.description, policy, styles, data, scripts, parts };
    Ok(page.render().map_err(render_error("report.html"))?.into_bytes())
}

/// Replaces control characters with their code points. Many sentences quote file names, which may contain anything,
/// including bidirectional overrides.
fn escape_controls(html: &str) -> String {
    let mut escaped = String::with_capacity(html.len());
    for c in html.chars() {
        if is_control(c) && !c.is_ascii_whitespace() {
            let _ = write!(escaped, "&lt;U+{:04X}&gt;", u32::from(c));
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Escapes JSON for a `<script>` element. Only `<` and `>` can end the element or change how it is parsed.
fn escape_script_json(json: &str) -> String {
    json.replace('<', "\\u003c").replace('>', "\\u003e")
}

/// Returns the CSS that prints the banner on every sheet. It includes all languages, because the style sheet cannot
/// tell which one is printed.
fn banner_style(banner: impl Fn(&Words) -> Option<String>) -> Option<String> {
    let translations = Language::ALL.map(|language| banner(&Words::new(language)));
    let words = translations.into_iter().collect::<Option<Vec<_>>>()?.join(" · ");
    let quoted = words.replace('\\', "\\\\").replace('"', "\\\"");
    Some(format!("@page {{ @top-right {{ content: \"{quoted}\"; font: bold 8pt sans-serif; color: #a32020; }} }}"))
}

/// What the top of a report shows.
struct Summary<'a> {
    headline: &'a Headline,
    chamber: Option<Chamber>,
    stations: &'a Stations,
}

fn render_part(
    record: &Record,
    (signed, alone): (&[Id], bool),
    Summary { headline, chamber, stations }: Summary,
    words: &Words,
    record_sha256: &str,
) -> Result<String, Error> {
    let language = words.language();
    let in_order = rounds::display_order(record);
    let palette = Palette::new(record);
    let contests: Vec<_> =
        in_order.iter().filter_map(|entry| ContestView::new(record, *entry, &palette, words)).collect();
    let lead = in_order.first().map(|(_, contest, _)| *contest);
    // The page is rendered before anyone signs, and again after each signature.
    let state = State::with_signers(record, signed.len());
    let waiting = if record.certainty.len() == 1 { record.certainty.first() } else { None };
    let progress = match state {
        State::Counting(Progress { counted, stations: Some(all) }) if counted < all => {
            let voters = waiting.map(|entry| tr!(words, "certain-voters", voters = entry.voters));
            Some((numbers::permille(counted, all), voters.unwrap_or_default()))
        }
        _ => None,
    };
    let (state, state_class) = match state {
        State::Certified { .. } => (status::label(record, &state, words), "ok"),
        state if !state.is_final() => (status::label(record, &state, words), "now"),
        _ if record.commission.as_ref().is_some_and(signs_by_hand) => (tr!(words, "state-counted-by-hand"), "final"),
        _ if record.commission.is_some() => (tr!(words, "state-counted-with-commission"), "final"),
        state => (status::label(record, &state, words), "final"),
    };
    let first = contests.first();
    let facts = lead.zip(first).map(|(lead, view)| facts::contest_facts(record, lead, view.turnout.clone(), words));
    let note = if alone { key!("stations-need-script") } else { key!("stations-without-script") };
    let note = || words.say_number(note, "stations", stations.number);
    let (title, inputs) = (titles::election(&record.election, words), InputsView::new(record, words));
    let margins = closeness::closest_margins(record, MAX_MARGINS, words);
    let mut nearest = near_misses(record, &margins, MAX_MARGINS, words);
    // Fill the last row of three cards with margins.
    let cards = (nearest.len() + 1).next_multiple_of(3);
    nearest.extend(margins);
    let more = nearest.split_off(cards.min(nearest.len()));
    let part = Part {
        code: language.code(),
        caption: lead.zip(first).and_then(|(lead, view)| caption(lead, view, contests.len(), &title)),
        page_title: page_title(record, headline, words),
        title,
        date: rounds::format_dates(record, words),
        doubts: facts::caveat_counts(record, inputs.assumed.len(), words),
        has_lead: lookup::first_round_count(&record.election) == 1,
        places: if lead.is_some_and(|lead| lead.kind == ContestKind::Senate) {
            key!("section-regions")
        } else {
            key!("section-constituencies")
        },
        headline,
        state,
        state_class,
        facts: facts.unwrap_or_default(),
        progress,
        chamber,
        elected: Elected::all(record, &palette, words),
        minutes: minutes(record, language).unwrap_or_default(),
        nearest,
        more,
        no_margins: closeness::unavailable_note(record, words),
        since: PreviousView::new(record, &palette, words),
        deputies: ListDeputies::all(record, words),
        parts: PartsTable::all(record, words),
        stations_note: (stations.number > 1).then(note),
        unusual: UnusualView::all(record, &stations.screenings, words),
        reasons: reasons(record, words),
        commission: record.commission.as_ref().map(|commission| CommissionView::new(commission, signed, words)),
        corrections: CorrectionsView::new(record, words),
        annulment_details: annulments::details(record, words),
        annulled: AnnulledFigures::all(record, words),
        accepted_by_lower: lower_commissions::accepted_rows(record, words),
        inputs,
        record_sha256,
        law: law::sentences(record, words),
        by_edition: !record.is_all_custom(),
        stations: status::coverage_note(record, words),
        made: tr!(words, "verify-made", program = record.program),
        alone,
        contests,
        words,
    };
    part.render().map_err(render_error("report.html"))
}

/// Returns the caption of the lead contest: the round and its date if there are two rounds, or the referendum question
/// if it differs from the election title.
fn caption(lead: &Contest, view: &ContestView, contests: usize, election: &str) -> Option<String> {
    let is_informative = contests > 1 || (contest::is_question(lead) && view.title != election);
    is_informative.then(|| view.day.as_ref().map_or_else(|| view.title.clone(), |day| format!("{}, {day}", view.title)))
}
