//! Renders a proof as a page whose figures can be compared with the paper protocol.

use askama::Template;
use saylau_i18n::wording::without_noun;
use saylau_i18n::{Words, key, tr};
use saylau_record::error::Error;
use saylau_record::proof::{Proof, Subject};
use saylau_record::record::Record;
use saylau_tally::count::Account;
use saylau_tally::text::Language;

use crate::format::render_error;
use crate::html::{self, EmbeddedData};
use crate::view::status::{banner, titled};
use crate::view::{contest, titles};

/// The page in one language.
#[derive(Template)]
#[template(path = "proof_part.html")]
struct Part<'a> {
    words: &'a Words,
    code: &'static str,
    title: &'a str,
    date: String,
    heading: String,
    places: Vec<String>,
    /// The banner for a result that is not final or uses a different edition of the law.
    banner: Option<String>,
    /// The note for a row that combines several stations.
    merged: Option<String>,
    accounts: Vec<(String, String)>,
    votes: Vec<(String, String)>,
    root: &'a str,
    record_sha256: &'a str,
}

/// Renders the page of a proof that was generated from `record`.
pub(crate) fn render(proof: &Proof, record: &Record) -> Result<Vec<u8>, Error> {
    let parts = Language::ALL
        .into_iter()
        .map(|language| render_part(proof, record, language))
        .collect::<Result<Vec<_>, _>>()?;
    let bytes = proof.to_bytes()?;
    let text = String::from_utf8_lossy(&bytes).into_owned();
    let words = &Words::new(Language::English);
    let title = &titled(record, titles::election(&record.election, words), words);
    let heading = heading(&proof.subject, words);
    let head = html::PageHead { title, description: &heading, custom_style: None };
    html::render_page(&head, |words| banner(record, words), parts, EmbeddedData::Proof(text))
}

fn render_part(proof: &Proof, record: &Record, language: Language) -> Result<String, Error> {
    let words = crate::view::lookup::words(record, language);
    let subject = &proof.subject;
    let contest = record.election.contest(subject.contest());
    let constituency = contest.and_then(|contest| contest.constituency(subject.constituency()));
    let count = subject.count();
    let accounts = Account::ALL.into_iter().filter_map(|account| Some((account, count.accounts.get(&account)?)));
    let accounts = accounts.map(|(account, figure)| {
        let name = words.account(account);
        let sum = if figure.stations == count.stations {
            words.votes(figure.sum)
        } else {
            tr!(words, "proof-partly", sum = words.votes(figure.sum), stations = words.whole(figure.stations))
        };
        (name, sum)
    });
    let options = constituency.map_or(&[][..], |constituency| &constituency.options);
    let votes = options.iter().zip(&count.votes);
    let part = Part {
        code: language.code(),
        title: &titles::election(&record.election, &words),
        date: words.date(record.election.date),
        heading: heading(subject, &words),
        places: contest
            .map(|contest| titles::place(&record.election, contest, subject.constituency(), &words))
            .into_iter()
            .chain(subject.region().map(|region| contest::region_name(&record.election, region, &words)))
            .collect(),
        banner: html::banner(record, &words),
        merged: (matches!(subject, Subject::Station { .. }) && count.stations > 1).then(|| tr!(words, "proof-merged")),
        accounts: accounts.collect(),
        votes: votes.map(|(option, votes)| (option.name.get(language).to_owned(), words.votes(*votes))).collect(),
        root: &proof.root,
        record_sha256: &proof.record_sha256,
        words: &words,
    };
    part.render().map_err(render_error("proof.html"))
}

/// Returns a heading that describes the subject of a proof.
pub(crate) fn heading(subject: &Subject, words: &Words) -> String {
    match subject {
        Subject::Station { stations, .. } => {
            let names = stations.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
            let key = if stations.len() == 1 { key!("proof-station") } else { key!("proof-stations") };
            words.say_text(key, "stations", &names)
        }
        Subject::Region { region: Some(region), .. } => tr!(words, "proof-region", region = region.to_string()),
        Subject::Region { region: None, .. } => tr!(words, "proof-no-region"),
        Subject::Constituency { constituency, .. } => {
            tr!(words, "proof-constituency", constituency = without_noun(constituency.as_str()))
        }
    }
}
