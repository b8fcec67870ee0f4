//! The deputies who take the seats of each party list.

use saylau_i18n::Words;
use saylau_record::record::Record;
use saylau_tally::text::visible;

use crate::findings_csv;
use crate::view::titles;

/// The deputies of a list that won seats.
pub(crate) struct ListDeputies {
    /// A sentence that names the list, its seats and how they are assigned.
    pub(crate) said: String,
    /// The position and the name of each deputy.
    pub(crate) named: Vec<[String; 2]>,
}

impl ListDeputies {
    pub(crate) fn all(record: &Record, words: &Words) -> Vec<Self> {
        let (election, mut all) = (&record.election, Vec::new());
        let has_several_papers = titles::papers(election).filter(|(contest, _)| contest.may_have_lists()).count() > 1;
        for (contest, paper) in titles::papers(election).filter(|(contest, _)| contest.may_have_lists()) {
            for deputies in paper.options.iter().filter_map(|list| record.deputies_of(&contest.id, &paper.id, &list.id))
            {
                let place = has_several_papers.then(|| titles::place(election, contest, &paper.id, words) + ". ");
                let named = deputies
                    .named
                    .iter()
                    .map(|deputy| [deputy.position.to_string(), visible(&deputy.name).into_owned()]);
                all.push(Self {
                    said: place.unwrap_or_default()
                        + &findings_csv::message(&deputies.finding(), Some(election), words),
                    named: named.collect(),
                });
            }
        }
        all
    }
}
