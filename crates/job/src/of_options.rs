//! Mistakes that show in a drafted `election.toml`, said of the option or the file that the line was made of: nobody wrote that text.

use saylau_inspect::DraftKind;
use saylau_sheets::error::Error as InputError;
use saylau_tally::message::{Message, say};
use saylau_tally::text::{Language, shell_word};

use crate::election_folder::TOML;
use crate::planned::Given;

impl Given<'_> {
    /// The error with the option or the file in the place of its line of `election.toml`; the same error where none gave that line.
    pub(crate) fn blamed(&self, error: InputError) -> InputError {
        let line = error.text().filter(|_| error.file() == TOML).and_then(|line| line.split_once(" = "));
        let Some((key, written)) = line else { return error };
        let (choices, said) = (&self.settings.choices, |language| error.message_in(language).to_owned());
        let message = Message::in_each_language(said);
        let (file, message) =
            match (self.option_of(key, written, error.message()), self.hints.second_date.zip(choices.date)) {
                (Some(("--second-date", _)), Some((second, first))) if second < first => {
                    (String::new(), say!("--second-date {second} is before --date {first}"))
                }
                (Some((option, value)), _) => (String::new(), say!("`{option} {}`: {message}", shell_word(&value))),
                // Only the table of candidates says more of a name than the votes do.
                (None, _) => match &self.hints.candidates {
                    Some(table) if key == "id" => (table.display().to_string(), message),
                    _ => return error,
                },
            };
        let blamed = InputError::new(error.kind(), file, message);
        match error.help_text() {
            _ if written == "\"majilis-list\"" => {
                blamed.help(say!("set --kind kurultai-list, or add --law 1998 for the Majilis and its 7% threshold"))
            }
            Some(_) => blamed.help(Message::in_each_language(|language| as_options(&error, language))),
            None => blamed,
        }
    }

    /// The option that a key of the draft has its `written` value from, and the value as it was given. Of
    /// several values in one line, it is the one that the `error` quotes.
    fn option_of(&self, key: &str, written: &str, error: &str) -> Option<(&'static str, String)> {
        let Self { settings, hints, decisions, .. } = self;
        let choices = &settings.choices;
        if let Some((spelling, name)) = hints.same.iter().find(|(spelling, _)| key.trim_matches('"') == spelling) {
            return Some(("--same", format!("{spelling}={name}")));
        }
        let (option, value) = match key {
            "date" => ("--second-date", hints.second_date?.to_string()),
            "kind" if choices.kind != DraftKind::Custom => ("--kind", choices.kind.name().to_owned()),
            "bar" => return Some(("--threshold", choices.bar.clone()?)),
            "list_threshold" => {
                let is_meant =
                    |(_, share): &&(String, String)| error.contains(share.trim_matches(['>', '=', '%', ' ']));
                let (list, share) = hints.list_thresholds.iter().find(is_meant).or(hints.list_thresholds.last())?;
                return Some(("--list-threshold", format!("{list}={share}")));
            }
            "quorum" => return Some(("--quorum", settings.quorum.clone()?)),
            "present" => ("--present", hints.present?.to_string()),
            "id" => ("--id", choices.id.clone()?),
            "title" => ("--title", choices.title.clone()?),
            "reason" => ("--reason", decisions.reason.clone()?),
            "author" => ("--decided-by", decisions.author.clone()?),
            "name" => ("--commission-name", settings.commission_name.clone()?),
            _ => return None,
        };
        // The same key stands in other tables too, and `--kind majilis` writes two kinds that begin with its name.
        let written = written.trim_matches(['"', ' ']);
        (written == value.trim() || (key == "kind" && written.starts_with(&value))).then_some((option, value))
    }
}

/// The advice of an error, with `--kind x` for `` `kind = "x"` ``.
fn as_options(error: &InputError, language: Language) -> String {
    let help = error.help_in(language).unwrap_or_default();
    let parts = help.split_once("`kind = \"").and_then(|(before, rest)| Some((before, rest.split_once("\"`")?)));
    parts.map_or_else(|| help.to_owned(), |(before, (kind, after))| format!("{before}--kind {kind}{after}"))
}
