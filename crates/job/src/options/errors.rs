//! Maps errors in a generated `election.toml` back to the option or file that caused them, since the user never saw the
//! generated text.

use saylau_i18n::message::{Message, msg};
use saylau_i18n::shell::shell_word;
use saylau_sources::error::Error as InputError;
use saylau_tally::Kind;
use saylau_tally::text::Language;

use crate::election_folder::TOML;
use crate::error::bare_message;
use crate::resolve::ResolvedElection;

impl ResolvedElection<'_> {
    /// Rewrites `error` to refer to the option or file that produced the offending line of `election.toml`. Returns
    /// `error` unchanged if the source is unknown.
    pub(crate) fn attribute_error(&self, error: InputError) -> InputError {
        let line = if error.file() == TOML { error.text().and_then(|line| line.split_once(" = ")) } else { None };
        let Some((key, toml_value)) = line else { return error };
        let (choices, message) = (&self.settings.choices, bare_message(&error));
        let (file, message) = match (self.source_option(key, toml_value), self.details.second_date.zip(choices.date)) {
            (Some(("--second-date", _)), Some((second, first))) if second < first => {
                (String::new(), msg!("second-date-too-early", second, first))
            }
            (Some((option, value)), _) => {
                (String::new(), msg!("option-with-detail", option, value = shell_word(&value), detail = message))
            }
            // Only the candidates table can supply an ID; the vote files contain just names.
            (None, _) => match &self.details.candidates {
                Some(table) if key == "id" => (table.display().to_string(), message),
                _ => return error,
            },
        };
        let mapped = InputError::new(error.kind(), file, message);
        match error.help_text() {
            _ if toml_value == "\"majilis-list\"" => mapped.help(msg!("hint-kurultai-or-law")),
            Some(_) => mapped.help(Message::in_each_language(|language| help_with_options(&error, language))),
            None => mapped,
        }
    }

    /// Returns the option that produced the line `key = toml_value`, and its value as the user passed it.
    fn source_option(&self, key: &str, toml_value: &str) -> Option<(&'static str, String)> {
        let Self { settings, details, decisions, .. } = self;
        let choices = &settings.choices;
        if let Some((spelling, name)) =
            settings.reading.same.iter().find(|(spelling, _)| key.trim_matches('"') == spelling)
        {
            return Some(("--same", format!("{spelling}={name}")));
        }
        let (option, value) = match key {
            "date" => ("--second-date", details.second_date?.to_string()),
            "kind" if choices.kind != Kind::Custom => ("--kind", choices.kind.name().to_owned()),
            "present" => ("--present", details.present?.to_string()),
            "id" => ("--id", choices.id.clone()?),
            "title" => ("--title", choices.title.clone()?),
            "reason" => ("--reason", decisions.reason.clone()?),
            "author" => ("--decided-by", decisions.author.clone()?),
            "name" => ("--commission-name", settings.commission_name.clone()?),
            _ => return None,
        };
        // Compare the values too, because other tables use the same keys. `--kind majilis` generates two kinds that
        // both start with `majilis`.
        let toml_value = toml_value.trim_matches(['"', ' ']);
        (toml_value == value.trim() || (key == "kind" && toml_value.starts_with(&value))).then_some((option, value))
    }
}

/// Returns the help text of `error`, with `kind = "x"` rewritten as `--kind x`.
fn help_with_options(error: &InputError, language: Language) -> String {
    let help = error.help_in(language).unwrap_or_default();
    let parts = help.split_once("`kind = \"").and_then(|(before, rest)| Some((before, rest.split_once("\"`")?)));
    parts.map_or_else(|| help.to_owned(), |(before, (kind, after))| format!("{before}--kind {kind}{after}"))
}
