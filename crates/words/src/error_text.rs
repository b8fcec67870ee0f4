//! Translates the errors of version 0.1 from their English text, for programs that were written against it.
//!
//! Errors now carry their own translations. `errors-0.1.txt` has the texts of that version, and gets no new ones.

use saylau_tally::text::Language;

/// Each text with its translations: three lines, between empty ones.
const TEXTS: &str = include_str!("../errors-0.1.txt");

/// The texts of errors: in English, Kazakh and Russian.
fn rows() -> impl Iterator<Item = [&'static str; 3]> {
    let paragraphs = TEXTS.split("\n\n").filter(|paragraph| !paragraph.starts_with("# "));
    paragraphs.filter_map(|paragraph| paragraph.lines().collect::<Vec<_>>().try_into().ok())
}

/// A text with places for values, such as ``there is no column `{header}` ``.
#[derive(Debug)]
struct Pattern<'t> {
    /// The text before, between and behind the values.
    parts: Vec<&'t str>,
    /// The names of the values; a number for one without a name.
    names: Vec<String>,
}

impl<'t> Pattern<'t> {
    fn of(text: &'t str) -> Self {
        let (mut parts, mut names, mut from, mut unnamed) = (Vec::new(), Vec::new(), 0, 0);
        for (at, _) in text.match_indices('{') {
            let Some((inside, _)) = text[at + 1..].split_once('}') else { continue };
            // Braces with a space are a part of the text: `write { a = 1 }`.
            if inside.contains([' ', '{']) {
                continue;
            }
            let name = inside.split(':').next().unwrap_or_default();
            names.push(match name {
                "" | "*" => {
                    unnamed += 1;
                    format!("{name}{}", unnamed - 1)
                }
                name => name.to_owned(),
            });
            parts.push(&text[from..at]);
            from = at + inside.len() + 2;
        }
        parts.push(&text[from..]);
        Self { parts, names }
    }

    /// The values in a text that is made by this pattern.
    fn values<'s>(&self, said: &'s str) -> Option<Vec<&'s str>> {
        let (first, parts) = self.parts.split_first()?;
        let mut rest = said.strip_prefix(first)?;
        let Some((last, parts)) = parts.split_last() else { return rest.is_empty().then(Vec::new) };
        let mut values = Vec::new();
        for part in parts {
            let (value, behind) = rest.split_once(part)?;
            values.push(value);
            rest = behind;
        }
        values.push(rest.strip_suffix(last)?);
        Some(values)
    }
}

/// The text of an error in a language; one that has no translation, such as the words of the operating system, as it is.
#[deprecated(since = "0.3.0", note = "errors are messages in three languages: use `ToMessage::to_message`")]
pub fn error_text(text: &str, language: Language) -> String {
    translated(text, language)
}

fn translated(text: &str, language: Language) -> String {
    let column = match language {
        Language::English => return text.to_owned(),
        Language::Kazakh => 1,
        Language::Russian => 2,
    };
    // Of several that fit, the one that leaves the least to values is meant. One that begins with a value may be of a part alone.
    let fitting = rows().filter_map(|row| {
        let pattern = Pattern::of(row[0]);
        let values = pattern.values(text)?;
        let left: usize = values.iter().map(|value| value.len()).sum();
        Some(((pattern.parts[0].is_empty() && !values[0].is_empty(), left), pattern.names, values, row[column]))
    });
    let Some((_, names, values, translation)) = fitting.min_by_key(|(rank, ..)| *rank) else { return text.to_owned() };
    let translation = Pattern::of(translation);
    let mut said = translation.parts[0].to_owned();
    for (name, part) in translation.names.iter().zip(&translation.parts[1..]) {
        let value = |name: &str| names.iter().position(|other| other == name).map_or("", |at| values[at]);
        match name.strip_prefix('*') {
            Some(name) => {
                let (words, space) = value(name).split_at(value(name).trim_end().len());
                said += &translated(words, language);
                said += space;
            }
            None => said += value(name),
        }
        said += part;
    }
    said
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[expect(deprecated, reason = "it is what earlier programs call")]
    fn values_are_put_into_the_translation_and_unknown_texts_stay() {
        assert_eq!(error_text("there is no column `contest`", Language::Russian), "нет столбца `contest`");
        assert_eq!(error_text("No such file (os error 2)", Language::Kazakh), "No such file (os error 2)");
    }
}
