//! Replaces the message references of a pattern by the wording in the Fluent files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement, Variant, VariantKey};
use fluent_syntax::unicode::unescape_unicode_to_string;

/// The wildcard.
pub(crate) const ANY: &str = "[..]";

/// The messages of one language, by `key` or `key.attribute`.
type Catalogue = BTreeMap<String, Pattern<String>>;

static KAZAKH: LazyLock<Catalogue> = LazyLock::new(|| read_catalogue("kk"));
static RUSSIAN: LazyLock<Catalogue> = LazyLock::new(|| read_catalogue("ru"));
static ENGLISH: LazyLock<Catalogue> = LazyLock::new(|| read_catalogue("en"));

fn read_catalogue(language: &str) -> Catalogue {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../crates/i18n").join(language);
    let mut catalogue = Catalogue::new();
    for file in fs::read_dir(folder).expect("failed to list the Fluent files").flatten() {
        let source = fs::read_to_string(file.path()).expect("failed to read a Fluent file");
        for entry in fluent_syntax::parser::parse(source).expect("invalid Fluent file").body {
            let Entry::Message(message) = entry else { continue };
            for attribute in message.attributes {
                catalogue.insert(format!("{}.{}", message.id.name, attribute.id.name), attribute.value);
            }
            catalogue.extend(message.value.map(|value| (message.id.name, value)));
        }
    }
    catalogue
}

/// Returns the texts with wildcards that `pattern` stands for, one for each choice of variants in its messages.
pub(crate) fn expand(pattern: &str) -> Vec<String> {
    let reference = pattern.match_indices('@').find_map(|(at, _)| Some((at, Reference::parse(&pattern[at + 1..])?)));
    let Some((at, (reference, rest))) = reference else { return vec![pattern.to_owned()] };
    product(&product(&[pattern[..at].to_owned()], &reference.expand()), &expand(rest))
}

/// Returns every head followed by every tail.
fn product(heads: &[String], tails: &[String]) -> Vec<String> {
    heads.iter().flat_map(|head| tails.iter().map(move |tail| format!("{head}{tail}"))).collect()
}

/// A message and some of its values.
struct Reference<'a> {
    key: &'a str,
    values: BTreeMap<&'a str, &'a str>,
}

impl<'a> Reference<'a> {
    /// Parses `key(name=value, …)`, and returns the text after it too.
    fn parse(text: &'a str) -> Option<(Self, &'a str)> {
        let (key, text) = text.split_once('(').filter(|(key, _)| is_name(key))?;
        let (mut values, mut depth, mut start) = (BTreeMap::new(), 0, 0);
        for (at, character) in text.char_indices() {
            match character {
                '(' => depth += 1,
                ')' if depth > 0 => depth -= 1,
                ')' => {
                    values.extend(assignment(&text[start..at]));
                    return Some((Self { key, values }, &text[at + 1..]));
                }
                ',' if depth == 0 && assignment(&text[at + 1..]).is_some() => {
                    values.extend(assignment(&text[start..at]));
                    start = at + 1;
                }
                _ => {}
            }
        }
        panic!("`@{key}(` is not closed")
    }

    fn expand(&self) -> Vec<String> {
        let (catalogue, key) = match self.key.split_once(':') {
            Some(("kk", key)) => (&KAZAKH, key),
            Some(("ru", key)) => (&RUSSIAN, key),
            _ => (&ENGLISH, self.key),
        };
        let message = catalogue.get(key).unwrap_or_else(|| panic!("there is no message `{key}`"));
        let mut unused = self.values.keys().copied().collect();
        let texts = self.format(message, &mut unused);
        assert!(unused.is_empty(), "`{key}` has no variable `{}`", Vec::from_iter(unused).join("`, `"));
        texts
    }

    /// Formats each variant of `message` that the values allow, and removes its variables from `unused`.
    fn format(&self, message: &Pattern<String>, unused: &mut BTreeSet<&str>) -> Vec<String> {
        message.elements.iter().fold(vec![String::new()], |heads, element| {
            let tails = match element {
                PatternElement::TextElement { value } => vec![value.clone()],
                PatternElement::Placeable { expression: Expression::Inline(inline) } => {
                    expand(self.value(inline, unused).as_deref().unwrap_or(ANY))
                }
                PatternElement::Placeable { expression: Expression::Select { selector, variants } } => {
                    let value = self.value(selector, unused).filter(|value| !value.contains(ANY));
                    let variants = value.map_or(&variants[..], |value| select(variants, &value));
                    variants.iter().flat_map(|variant| self.format(&variant.value, unused)).collect()
                }
            };
            product(&heads, &tails)
        })
    }

    fn value(&self, expression: &InlineExpression<String>, unused: &mut BTreeSet<&str>) -> Option<String> {
        match expression {
            InlineExpression::StringLiteral { value } => Some(unescape_unicode_to_string(value).into_owned()),
            InlineExpression::VariableReference { id } => {
                unused.remove(id.name.as_str());
                self.values.get(id.name.as_str()).map(ToString::to_string)
            }
            _ => None,
        }
    }
}

/// Returns the one variant that `value` selects.
fn select<'a>(variants: &'a [Variant<String>], value: &str) -> &'a [Variant<String>] {
    let is_named = |variant: &Variant<String>| matches!(&variant.key, VariantKey::Identifier { name } if name == value);
    let at = variants.iter().position(is_named).or_else(|| variants.iter().position(|variant| variant.default));
    at.map_or(variants, |at| &variants[at..=at])
}

/// Parses `name=value`.
fn assignment(text: &str) -> Option<(&str, &str)> {
    text.trim_start().split_once('=').filter(|(name, _)| is_name(name))
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.:".contains(c))
}
