//! Macros that make a missing translation a compile error. Each crate lists its messages in three languages in its
//! module `texts`, with [`texts!`](macro@texts); an unused one is dead code. Begin with [`say!`](macro@say), which
//! builds a listed message as `format!` builds a string.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! `saylau_i18n::message` re-exports both macros and defines the message type.
//!
//! `{rows|row|rows}` picks the plural form for the number `rows`. Russian has three forms, as after 1, 2 and 5:
//! `{rows|строка|строки|строк}`.

#![forbid(unsafe_code)]

use std::collections::BTreeSet;
use std::ops::Range;

use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{ToTokens, format_ident, quote, quote_spanned};
use syn::parse::{Parse, ParseStream};
use syn::{Attribute, Data, DeriveInput, Error, Fields, LitStr, Member, Result, Token, parse_macro_input};

/// Lists texts: each in English as it is said, in Kazakh and in Russian.
#[proc_macro]
pub fn texts(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    parse_macro_input!(input as Texts).0.into()
}

/// A message of a text with its values, which may be messages themselves.
#[proc_macro]
pub fn say(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    parse_macro_input!(input as Said).message().unwrap_or_else(Error::into_compile_error).into()
}

/// Makes a message of an error, whose texts stand in `#[error("…")]` as `thiserror` reads them.
#[proc_macro_derive(ToMessage, attributes(error))]
pub fn to_message(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let error = parse_macro_input!(input as DeriveInput);
    let arms = match &error.data {
        Data::Enum(data) => {
            let arm = |variant: &syn::Variant| {
                let name = &variant.ident;
                arm(&quote!(Self::#name), &variant.attrs, &variant.fields)
            };
            data.variants.iter().map(arm).collect()
        }
        Data::Struct(data) => arm(&quote!(Self), &error.attrs, &data.fields),
        Data::Union(_) => Err(Error::new_spanned(&error, "an error is a struct or an enum")),
    };
    let (name, arms) = (&error.ident, arms.unwrap_or_else(Error::into_compile_error));
    quote! {
        impl ::saylau_i18n::message::ToMessage for #name {
            #[allow(unused_variables)]
            fn to_message(&self) -> ::saylau_i18n::message::Message {
                match self { #arms }
            }
        }
    }
    .into()
}

/// What is said of one sort of error.
fn arm(of: &TokenStream, attributes: &[Attribute], fields: &Fields) -> Result<TokenStream> {
    let attribute = attributes.iter().find(|attribute| attribute.path().is_ident("error"));
    let attribute = attribute.ok_or_else(|| Error::new_spanned(of, "nothing is said of it: add #[error(\"…\")]"))?;
    let member = |member| match member {
        Member::Named(name) => (quote!(#name), name),
        // As `thiserror` calls it.
        Member::Unnamed(index) => {
            let name = format_ident!("_{}", index.index);
            (quote!(#index: #name), name)
        }
    };
    let (bound, names): (Vec<TokenStream>, Vec<Ident>) = fields.members().map(member).unzip();
    let said = match attribute.parse_args::<Said>() {
        Ok(said) => said.message()?,
        Err(_) if attribute.parse_args::<Ident>().is_ok_and(|word| word == "transparent") => {
            quote!(#(::saylau_i18n::message::ToMessage::to_message(#names))*)
        }
        Err(error) => return Err(error),
    };
    Ok(quote!(#of { #(#bound),* } => #said,))
}

/// A place for a value in a text.
struct Place {
    at: Range<usize>,
    /// The name of the value, or its number where it has none.
    name: String,
    /// The plural forms that the value chooses from, with `|` between them; none where the value itself is printed.
    forms: Option<String>,
}

/// The places for values in a text. Other braces are a part of the text: `write { a = 1 }`.
fn places(text: &str) -> Vec<Place> {
    let (mut places, mut unnamed) = (Vec::new(), 0..);
    for (start, _) in text.match_indices('{') {
        let Some((inside, _)) = text[start + 1..].split_once('}') else { break };
        let (name, forms) = inside.split_once('|').map_or((inside, None), |(name, forms)| (name, Some(forms)));
        if name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_') {
            let number = if name.is_empty() { unnamed.next() } else { None };
            places.push(Place {
                at: start..start + inside.len() + 2,
                name: number.map_or_else(|| name.to_owned(), |number: usize| number.to_string()),
                forms: forms.map(str::to_owned),
            });
        }
    }
    places
}

/// The names of the values in a text, in their order.
fn names(text: &LitStr) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for Place { name, .. } in places(&text.value()) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

/// The names of the values that a text prints.
fn printed(text: &LitStr) -> BTreeSet<String> {
    places(&text.value()).into_iter().filter(|place| place.forms.is_none()).map(|place| place.name).collect()
}

/// A text as `Message::new` takes it: each value is the character of its number among `names`, and no text holds one of the first nine. A plural
/// has as many `forms` as the language of the text.
fn numbered(text: &LitStr, names: &[String], forms: usize) -> Result<String> {
    let mut said = text.value();
    for place in places(&said).into_iter().rev() {
        let number = names.iter().position(|name| *name == place.name).and_then(|number| u8::try_from(number).ok());
        let number = number.filter(|number| *number < b'\t').map(char::from);
        let number = number.ok_or_else(|| Error::new_spanned(text, format!("there is no value `{}`", place.name)))?;
        let written = match place.forms {
            None => number.to_string(),
            Some(given) if given.split('|').count() == forms => format!("\u{e}{number}{given}\u{f}"),
            Some(_) => return Err(Error::new_spanned(text, format!("a plural has {forms} forms in this language"))),
        };
        said.replace_range(place.at, &written);
    }
    Ok(said)
}

/// The constant that holds the translations of a text.
fn constant(text: &LitStr) -> Ident {
    let said = text.value();
    let words = said.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    Ident::new(&format!("SAY_{}", words.collect::<Vec<_>>().join("_").to_uppercase()), text.span())
}

/// Texts, each with its translations.
struct Texts(TokenStream);

impl Parse for Texts {
    fn parse(input: ParseStream) -> Result<Self> {
        let mut constants = TokenStream::new();
        while !input.is_empty() {
            let [english, kazakh, russian]: [LitStr; 3] = [input.parse()?, input.parse()?, input.parse()?];
            let (name, names, span) = (constant(&english), names(&english), english.span());
            for translation in [&kazakh, &russian] {
                if printed(translation) != printed(&english) {
                    return Err(Error::new_spanned(translation, format!("the values are: {}", names.join(", "))));
                }
            }
            if is_kazakh(&russian.value()) && !is_kazakh(&kazakh.value()) {
                return Err(Error::new_spanned(russian, "the Kazakh text comes before the Russian one"));
            }
            let (kazakh, russian) = (numbered(&kazakh, &names, 2)?, numbered(&russian, &names, 3)?);
            constants.extend(quote_spanned!(span=> pub(crate) const #name: [&str; 2] = [#kazakh, #russian];));
        }
        Ok(Self(constants))
    }
}

/// Returns `true` if `text` has a letter that Kazakh has and Russian does not.
fn is_kazakh(text: &str) -> bool {
    text.contains(['ә', 'ғ', 'қ', 'ң', 'ө', 'ұ', 'ү', 'һ', 'і'])
}

/// A text with its values, as `format!` takes them.
struct Said {
    text: LitStr,
    values: Vec<(String, TokenStream)>,
}

impl Parse for Said {
    fn parse(input: ParseStream) -> Result<Self> {
        let (text, mut values) = (input.parse()?, Vec::new());
        while input.parse::<Option<Token![,]>>()?.is_some() && !input.is_empty() {
            let mut name = values.len().to_string();
            if input.peek(syn::Ident) && input.peek2(Token![=]) && !input.peek2(Token![==]) {
                name = input.parse::<Ident>()?.to_string();
                input.parse::<Token![=]>()?;
            }
            let mut value = TokenStream::new();
            while !input.is_empty() && !input.peek(Token![,]) {
                value.extend([input.parse::<TokenTree>()?]);
            }
            values.push((name, value));
        }
        Ok(Self { text, values })
    }
}

impl Said {
    /// The message that is made of it.
    fn message(&self) -> Result<TokenStream> {
        let (text, names) = (&self.text, names(&self.text));
        if let Some((_, value)) = self.values.iter().find(|(name, _)| !names.contains(name)) {
            return Err(Error::new_spanned(value, "the text has no place for this value"));
        }
        let values = names.iter().map(|name| {
            let given = self.values.iter().find(|(other, _)| other == name).map(|(_, value)| value.clone());
            let member = if name.starts_with(|first: char| first.is_ascii_digit()) { "_" } else { "" };
            let value =
                given.unwrap_or_else(|| Ident::new(&format!("{member}{name}"), text.span()).into_token_stream());
            quote!(::saylau_i18n::message::ToMessage::to_message(&(#value)))
        });
        let values: Vec<TokenStream> = values.collect();
        let said = numbered(text, &names, 2)?;
        // Where there are only values, there is nothing to translate.
        let texts = if said.contains(char::is_alphabetic) {
            let constant = constant(text);
            quote!(const { &[crate::texts::#constant[0], crate::texts::#constant[1], #said] })
        } else {
            quote!(&[#said; 3])
        };
        Ok(if values.is_empty() {
            quote!(::saylau_i18n::message::Message::fixed(#texts))
        } else {
            quote!(::saylau_i18n::message::Message::new(#texts, &[#(#values),*]))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::Texts;

    #[test]
    fn translations_in_the_wrong_order_are_rejected() {
        assert!(syn::parse_str::<Texts>(r#""no file" "файл жоқ" "нет файла""#).is_ok());
        assert!(syn::parse_str::<Texts>(r#""no file" "нет файла" "файл жоқ""#).is_err());
    }
}
