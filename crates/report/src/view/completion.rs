//! Names the result whose seats a repeat election or a by-election fills.

use saylau_i18n::{Values, Words, citation, key};
use saylau_record::record::Record;
use saylau_tally::text::visible;

/// Returns a sentence with the completed election and the article, or `None` if the result completes no other.
pub(crate) fn line(record: &Record, words: &Words) -> Option<String> {
    let completed = record.completes.as_ref()?;
    let values = Values::default()
        .text("title", visible(completed.title.get(words.language())))
        .text("date", words.date(completed.date))
        .text("former", completed.sha256.get(..8).unwrap_or_default());
    let sentence = words
        .say(if completed.by_election { key!("completes-by-election") } else { key!("completes-repeat") }, &values);
    let article =
        completed.citation(&record.election).map(|article| format!(" [{}]", citation::format(&article, words)));
    Some(sentence + &article.unwrap_or_default())
}
