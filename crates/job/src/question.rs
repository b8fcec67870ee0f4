//! What only a person can say, and the options that say it.

use saylau_inspect::DraftError;
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::text::Language;

/// Something that neither the files nor the law settle.
#[derive(Clone, Debug)]
pub struct Question {
    pub(crate) text: Message,
    pub(crate) answers: Vec<Answer>,
    /// How many of the answers settle it together.
    pub(crate) choose: usize,
    /// What the terminal says before a command that settles it, and the options of that command.
    pub(crate) advice: Option<(Message, String)>,
}

/// One way to settle a [`Question`].
#[derive(Clone, Debug)]
pub struct Answer {
    pub(crate) options: Vec<(String, String)>,
    pub(crate) meaning: Message,
}

impl Question {
    /// The question.
    pub fn text(&self, language: Language) -> &str {
        self.text.get(language)
    }

    /// The answers, for [`Election::answer`](crate::Election::answer). There are none where only a corrected file settles it.
    pub fn answers(&self) -> &[Answer] {
        &self.answers
    }

    /// How many of the answers it takes: more than one where several candidates are drawn by lot.
    pub fn choose(&self) -> usize {
        self.choose
    }

    /// The question with a `command` that settles it.
    #[doc(hidden)]
    pub fn advice(&self, command: &str) -> Option<Message> {
        let (text, options) = self.advice.as_ref()?;
        Some(Message::in_each_language(|language| format!("{}: saylau {command} {options}", text.get(language))))
    }

    /// The questions about files that an error asks.
    ///
    /// The error is a released type and has them as lines, the same in each language: an answer is an indented line with options, two spaces and
    /// their meaning, and the line above the first answer asks the question.
    pub(crate) fn of_files(error: &DraftError) -> Vec<Self> {
        let asked = |text, answers| Self { text, answers, choose: 1, advice: None };
        let message = error.to_message();
        let listed = match error {
            DraftError::Unclear { .. } => "",
            DraftError::WhichVotes { columns: options, .. } | DraftError::Profiles { profiles: options, .. } => options,
            _ => return Vec::new(),
        };
        let line = |at: usize| {
            Message::in_each_language(|language| message.get(language).lines().nth(at).unwrap_or_default().to_owned())
        };
        let lines: Vec<Message> = (0..message.get(Language::English).lines().count()).map(line).collect();
        let answers = listed.split(", ").filter_map(|options| Answer::of_line(&Message::same(format!("  {options}"))));
        let mut all = vec![asked(line(0), answers.collect())];
        for (above, line) in lines.iter().zip(&lines[1..]) {
            let Some(answer) = Answer::of_line(line) else { continue };
            if !above.get(Language::English).starts_with(' ') && *above != all[0].text {
                all.push(asked(above.clone(), Vec::new()));
            }
            if let Some(question) = all.last_mut() {
                question.answers.push(answer);
            }
        }
        all
    }
}

impl Answer {
    /// Its options, each with its name and value as [`Election::option`](crate::Election::option) takes them.
    pub fn options(&self) -> impl Iterator<Item = (&str, &str)> {
        self.options.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// What a person says by it.
    pub fn meaning(&self, language: Language) -> &str {
        self.meaning.get(language)
    }

    /// Whether it can be given as it is. Otherwise a value is only a placeholder, such as `N` or `FILE`: set the options with what a person fills in.
    pub fn is_complete(&self) -> bool {
        self.lacks_value().is_none()
    }

    pub(crate) fn lacks_value(&self) -> Option<Message> {
        let is_placeholder = |(name, value): &(&str, &str)| {
            let last = value.rsplit(['=', ',', '-']).next().unwrap_or_default();
            match *name {
                "invalid" | "only" | "skip" | "lot" | "ruling" => false,
                "same" => last == "NAME",
                _ => ["N", "NAME", "FILE", "DAY", "TEXT", "…"].contains(&last),
            }
        };
        let (name, value) = self.options().find(is_placeholder)?;
        Some(say!("the answer --{name} {value} has a placeholder; set this option with its value"))
    }

    fn of_line(line: &Message) -> Option<Self> {
        let (words, _) = shell_words(line.get(Language::English).strip_prefix("  ")?);
        let option = |pair: &[String]| Some((pair[0].strip_prefix("--")?.to_owned(), pair.get(1)?.clone()));
        let options = words.chunks(2).map(option).collect::<Option<Vec<_>>>().filter(|options| !options.is_empty())?;
        let meaning = Message::in_each_language(|language| shell_words(line.get(language).trim_start()).1.to_owned());
        Some(Self { options, meaning })
    }
}

/// The words of a line up to two spaces outside quotes, and the rest of it.
fn shell_words(line: &str) -> (Vec<String>, &str) {
    if cfg!(windows) { words_of_windows(line) } else { words_of_sh(line) }
}

fn words_of_sh(line: &str) -> (Vec<String>, &str) {
    let (mut words, mut is_quoted, mut letters) = (vec![String::new()], false, line.char_indices());
    while let Some((at, letter)) = letters.next() {
        let last = words.len() - 1;
        match letter {
            '\'' => is_quoted = !is_quoted,
            _ if is_quoted => words[last].push(letter),
            ' ' if line[at..].starts_with("  ") => return (words, line[at..].trim_start()),
            ' ' => words.push(String::new()),
            '\\' => words[last].extend(letters.next().map(|(_, escaped)| escaped)),
            _ => words[last].push(letter),
        }
    }
    (words, "")
}

fn words_of_windows(line: &str) -> (Vec<String>, &str) {
    let (mut words, mut open, mut letters) = (vec![String::new()], None, line.char_indices().peekable());
    while let Some((at, letter)) = letters.next() {
        let last = words.len() - 1;
        let word = &mut words[last];
        match (open, letter) {
            (None, '"') => open = Some(letter),
            (None, '\'') if word.is_empty() => open = Some(letter),
            (None, ' ') if line[at..].starts_with("  ") => return (words, line[at..].trim_start()),
            (None, ' ') => words.push(String::new()),
            // Backslashes before a double quote were doubled.
            (Some('"'), '\\') if line[at..].trim_start_matches('\\').starts_with('"') => {
                word.push(letter);
                letters.next();
            }
            // Within quotes, a doubled quote stands for itself.
            (Some('"'), '"') | (Some('\''), '\'' | '‘' | '’' | '‚' | '‛') => {
                match letters.next_if(|(_, next)| *next == letter) {
                    Some(_) => word.push(letter),
                    None => open = None,
                }
            }
            _ => word.push(letter),
        }
    }
    (words, "")
}

#[cfg(test)]
mod tests {
    use saylau_tally::text::shell_word;

    use super::*;

    #[test]
    fn an_answer_has_its_value_as_it_was_before_it_was_quoted() {
        for value in ["status=cancelled", "O'Neil=Ann  O'Neil", "a\\b", "--skip"] {
            let answer =
                Answer::of_line(&Message::same(format!("  --same {}    it's one name", shell_word(value)))).unwrap();
            assert_eq!(answer.options().collect::<Vec<_>>(), [("same", value)]);
            assert_eq!(answer.meaning(Language::Kazakh), "it's one name");
        }
    }

    #[test]
    fn a_value_that_was_quoted_for_windows_is_read_back() {
        for (written, value) in [
            (r#""O'Neil=Ann  O'Neil""#, "O'Neil=Ann  O'Neil"),
            (r#""the ""Ak Zhol""""#, r#"the "Ak Zhol""#),
            (r#""a\b c\\""#, r"a\b c\"),
            (r#"a" $"b"#, "a $b"),
            ("'“O’’Neil”'", "“O’Neil”"),
        ] {
            let line = format!("--same {written}    it's one name");
            assert_eq!(words_of_windows(&line), (vec!["--same".to_owned(), value.to_owned()], "it's one name"));
        }
    }

    #[test]
    fn advice_in_words_is_no_answer() {
        for line in
            ["  Otherwise leave it out.", "   1  ballot   ballot number", "  --kind senate or maslikhat    one", ""]
        {
            assert!(Answer::of_line(&Message::same(line)).is_none(), "{line}");
        }
    }
}
