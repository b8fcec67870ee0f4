//! The page of a Chamber whose seats come from several results.

use std::collections::BTreeMap;

use askama::Template;
use saylau_i18n::message::Message;
use saylau_i18n::{Words, key, wording};
use saylau_parliament::answers::{self, composition_headline, seats_by_party};
use saylau_parliament::composition::Composition;
use saylau_record::error::Error;
use saylau_tally::outcome::Step;
use saylau_tally::text::{Id, Language, Text};

use super::{EmbeddedData, PageHead, pieces, render_page};
use crate::format::render_error;
use crate::view::chamber::Chamber;
use crate::view::steps::Sentence;

/// The page in one language.
#[derive(Template)]
#[template(path = "composition_part.html")]
struct CompositionPart<'a> {
    words: &'a Words,
    code: &'static str,
    title: String,
    headline: String,
    label: Option<&'a str>,
    chamber: Chamber,
    /// The seats of each part of the Chamber, then the caveats.
    steps: Vec<Sentence>,
    deputies: Vec<[String; 4]>,
}

/// Renders the seats and deputies of a Chamber as a self-contained page in three languages. `names` gives the names of
/// parties, `label` the status if it is not that of a result by the law of the day, and `deputies` the constituency,
/// name, party and day of election of each deputy.
///
/// # Errors
///
/// Returns [`Error::Document`] if the template fails.
pub fn composition_page(
    chamber: answers::Chamber,
    composition: &Composition,
    names: &BTreeMap<Id, Text>,
    label: Option<&Message>,
    deputies: impl Fn(Language) -> Vec<[String; 4]>,
) -> Result<Vec<u8>, Error> {
    let title = |words: &Words| {
        let label = label.map_or_default(|label| format!("{}. ", label.get(words.language())));
        label + composition_headline(chamber, composition, words).as_str()
    };
    let part = |language: Language| {
        let words = &Words::new(language);
        let sentence = |step: &Step| Sentence::new(step, wording::sentence(step, words), words);
        let part = CompositionPart {
            words,
            code: language.code(),
            title: title(words),
            label: label.map(|label| label.get(language)),
            headline: composition_headline(chamber, composition, words),
            chamber: Chamber::from_parties(seats_by_party(composition, names, language), composition.total, words),
            steps: composition.steps.iter().chain(&composition.flags).map(sentence).collect(),
            deputies: deputies(language),
        };
        part.render().map_err(render_error("report.html"))
    };
    let parts = Language::ALL.into_iter().map(part).collect::<Result<_, _>>()?;
    let title = &title(&Words::new(Language::English));
    let banner = |words: &Words| label.map(|label| label.get(words.language()).to_owned());
    render_page(&PageHead { title, description: title, custom_style: None }, banner, parts, EmbeddedData::None)
}
