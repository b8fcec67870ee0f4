//! Checks the Fluent files and indexes their messages, so that keys and variables can be checked at compile time.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The folders of the languages, in the order of `Language::ALL`.
const LANGUAGES: [&str; 3] = ["kk", "ru", "en"];

struct Message {
    /// The definition, which begins with the key.
    source: String,
    /// The variables of the value, under the empty name, and of each attribute.
    variables: BTreeMap<String, BTreeSet<String>>,
}

fn main() -> Result<()> {
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let catalogues = LANGUAGES.iter().map(|language| read(language)).collect::<Result<Vec<_>>>()?;
    let english = &catalogues[2];
    for (key, message) in english {
        let replaced =
            key.strip_prefix("supposed-").map(|key| english.get(key).map(|replaced| &replaced.variables[""]));
        if replaced.is_some_and(|variables| variables != Some(&message.variables[""])) {
            return Err(format!("`{key}` replaces no message with the same variables").into());
        }
    }
    let mut offsets = Vec::new();
    for (language, catalogue) in LANGUAGES.iter().zip(&catalogues) {
        println!("cargo::rerun-if-changed={language}");
        for key in english.keys().chain(catalogue.keys()) {
            if english.get(key).map(|message| &message.variables) != catalogue.get(key).map(|other| &other.variables) {
                return Err(format!("`{key}` is missing or has other variables in `{language}` or `en`").into());
            }
        }
        let (mut text, mut starts) = (String::new(), vec![0]);
        for message in catalogue.values() {
            text += &message.source;
            starts.push(text.len());
        }
        fs::write(out.join(format!("{language}.ftl")), text)?;
        offsets.push(starts);
    }

    let keys: Vec<_> = english.keys().collect();
    let variables = english.values().map(|message| format!("&{:?}", Vec::from_iter(&message.variables[""])));
    let mut index = format!("pub(super) const COUNT: usize = {};\n", keys.len());
    writeln!(index, "pub(super) static KEYS: [&str; COUNT] = {keys:?};")?;
    writeln!(index, "pub(super) static VARIABLES: [&[&str]; COUNT] = [{}];", Vec::from_iter(variables).join(", "))?;
    writeln!(index, "pub(super) static OFFSETS: [[u32; COUNT + 1]; 3] = {offsets:?};")?;
    Ok(fs::write(out.join("index.rs"), index)?)
}

/// Reads the messages of one language.
fn read(language: &str) -> Result<BTreeMap<String, Message>> {
    let mut messages = BTreeMap::new();
    for entry in fs::read_dir(language)? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "ftl") {
            read_file(&path, &mut messages).map_err(|error| format!("{}: {error}", path.display()))?;
        }
    }
    Ok(messages)
}

fn read_file(path: &Path, messages: &mut BTreeMap<String, Message>) -> Result<()> {
    let mut sources: Vec<String> = Vec::new();
    for line in fs::read_to_string(path)?.lines().filter(|line| !line.starts_with('#')) {
        match sources.last_mut() {
            // Only a key can start a line with a letter.
            Some(source) if !line.starts_with(char::is_alphabetic) => writeln!(source, "{line}")?,
            _ if line.is_empty() => {}
            _ => sources.push(format!("{line}\n")),
        }
    }
    for source in sources {
        let resource = fluent_syntax::parser::parse(source.as_str()).ok();
        let Some([Entry::Message(message)]) = resource.as_ref().map(|resource| resource.body.as_slice()) else {
            return Err(format!("invalid message: {source}").into());
        };
        let mut variables = BTreeMap::from([(String::new(), BTreeSet::new())]);
        let attributes = message.attributes.iter().map(|attribute| (attribute.id.name, &attribute.value));
        for (name, pattern) in message.value.iter().map(|value| ("", value)).chain(attributes) {
            add_variables(pattern, variables.entry(name.to_owned()).or_default())?;
        }
        let key = message.id.name.to_owned();
        if messages.insert(key.clone(), Message { source, variables }).is_some() {
            return Err(format!("`{key}` is defined twice").into());
        }
    }
    Ok(())
}

/// Adds the variables of `pattern` to `names`. `n-plural` and `n-any` count as `n`.
fn add_variables(pattern: &Pattern<&str>, names: &mut BTreeSet<String>) -> Result<()> {
    for element in &pattern.elements {
        let inline = match element {
            PatternElement::TextElement { .. } => continue,
            PatternElement::Placeable { expression: Expression::Inline(inline) } => inline,
            PatternElement::Placeable { expression: Expression::Select { selector, variants } } => {
                variants.iter().try_for_each(|variant| add_variables(&variant.value, names))?;
                selector
            }
        };
        match inline {
            InlineExpression::VariableReference { id } => {
                names.insert(id.name.trim_end_matches("-plural").trim_end_matches("-any").to_owned());
            }
            InlineExpression::StringLiteral { .. } => {}
            // Each message is parsed alone at run time, so it cannot refer to another.
            other => return Err(format!("only variables and strings are supported, found {other:?}").into()),
        }
    }
    Ok(())
}
