//! Values that can be written in more than one form.
//!
//! Each has a custom visitor, because an untagged enum loses the position of an error and only reports that no variant
//! matched.

use std::collections::BTreeMap;
use std::fmt;
use std::marker::PhantomData;
use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_tally::text::Text;
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer};
use serde::de::{Error, IntoDeserializer, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use toml::Spanned;
use toml::value::Datetime;

/// Wraps a value that was not read from a file, and so has no position.
pub fn unspanned<T>(value: T) -> Spanned<T> {
    Spanned::new(0..0, value)
}

/// Converts a date to a TOML date. A negative year becomes the year 0.
pub fn date(date: jiff::civil::Date) -> Spanned<Datetime> {
    let year = date.year().try_into().unwrap_or(0);
    unspanned(toml::value::Date { year, month: date.month().unsigned_abs(), day: date.day().unsigned_abs() }.into())
}

/// Accessors for an optional key.
pub(crate) trait OptionalKey<T> {
    /// Returns the position of the value in the file.
    fn span(&self) -> Option<Range<usize>>;

    /// Returns the value without its position.
    fn value(&self) -> Option<T>
    where
        T: Copy;
}

impl<T> OptionalKey<T> for Option<Spanned<T>> {
    fn span(&self) -> Option<Range<usize>> {
        self.as_ref().map(Spanned::span)
    }

    fn value(&self) -> Option<T>
    where
        T: Copy,
    {
        self.as_ref().map(|value| *value.get_ref())
    }
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// A name: one string for all languages, or a table with one per language.
#[derive(Clone, Debug, PartialEq)]
pub struct Name(pub Text);

impl Serialize for Name {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.0.en {
            Some(text) if self.0 == Text::same(text) => serializer.serialize_str(text),
            _ => self.0.serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Name {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct NameVisitor;
        impl<'de> Visitor<'de> for NameVisitor {
            type Value = Name;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str(&msg!("expected-localized-text").encode())
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Name, E> {
                if text.trim().is_empty() {
                    Err(E::custom(msg!("name-empty").encode()))
                } else {
                    Ok(Name(Text::same(text)))
                }
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Name, A::Error> {
                let text = Text::deserialize(MapAccessDeserializer::new(map))?;
                if text.is_empty()
                    || [&text.kk, &text.ru, &text.en].into_iter().flatten().any(|name| name.trim().is_empty())
                {
                    return Err(A::Error::custom(msg!("name-translation-empty").encode()));
                }
                Ok(Name(text))
            }
        }
        deserializer.deserialize_any(NameVisitor)
    }
}

/// A single value or a non-empty list, with the span of each value.
#[derive(Clone, Debug, PartialEq)]
pub struct OneOrMany<T>(pub Vec<Spanned<T>>);

impl<T> Default for OneOrMany<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> FromIterator<T> for OneOrMany<T> {
    fn from_iter<I: IntoIterator<Item = T>>(values: I) -> Self {
        Self(values.into_iter().map(unspanned).collect())
    }
}

impl<T: Serialize> Serialize for OneOrMany<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0.as_slice() {
            [one] => one.serialize(serializer),
            many => many.serialize(serializer),
        }
    }
}

/// Returns the values of an optional key.
pub(super) fn many<T>(values: Option<OneOrMany<T>>) -> Vec<Spanned<T>> {
    values.map_or_default(|values| values.0)
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for OneOrMany<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // A visitor cannot see the span of its own value, so deserialise through `Spanned`.
        let value = Spanned::<RawOneOrMany<T>>::deserialize(deserializer)?;
        let span = value.span();
        match value.into_inner() {
            RawOneOrMany::One(one) => Ok(Self(vec![Spanned::new(span, one)])),
            RawOneOrMany::Many(many) if many.is_empty() => Err(D::Error::custom(msg!("list-empty").encode())),
            RawOneOrMany::Many(many) => Ok(Self(many)),
        }
    }
}

enum RawOneOrMany<T> {
    One(T),
    Many(Vec<Spanned<T>>),
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for RawOneOrMany<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct ListVisitor<T>(PhantomData<T>);
        impl<'de, T: Deserialize<'de>> Visitor<'de> for ListVisitor<T> {
            type Value = RawOneOrMany<T>;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str(&msg!("expected-value-or-list").encode())
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
                T::deserialize(text.into_deserializer()).map(RawOneOrMany::One)
            }

            fn visit_i64<E: Error>(self, number: i64) -> Result<Self::Value, E> {
                T::deserialize(number.into_deserializer()).map(RawOneOrMany::One)
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
                T::deserialize(MapAccessDeserializer::new(map)).map(RawOneOrMany::One)
            }

            fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
                Vec::deserialize(SeqAccessDeserializer::new(list)).map(RawOneOrMany::Many)
            }
        }
        deserializer.deserialize_any(ListVisitor(PhantomData))
    }
}

/// One value for all contests, or a table with one per contest.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub enum ForContests<T> {
    /// The value for every contest that has constituencies.
    All(Spanned<T>),
    /// The values by contest.
    Each(BTreeMap<Spanned<String>, Spanned<T>>),
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for ForContests<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Spanned::<RawForContests<T>>::deserialize(deserializer)?;
        let span = value.span();
        Ok(match value.into_inner() {
            RawForContests::All(value) => Self::All(Spanned::new(span, value)),
            RawForContests::Each(each) => Self::Each(each),
        })
    }
}

enum RawForContests<T> {
    All(T),
    Each(BTreeMap<Spanned<String>, Spanned<T>>),
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for RawForContests<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct TableVisitor<T>(PhantomData<T>);
        impl<'de, T: Deserialize<'de>> Visitor<'de> for TableVisitor<T> {
            type Value = RawForContests<T>;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str(&msg!("expected-value-or-table").encode())
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
                T::deserialize(text.into_deserializer()).map(RawForContests::All)
            }

            fn visit_i64<E: Error>(self, number: i64) -> Result<Self::Value, E> {
                T::deserialize(number.into_deserializer()).map(RawForContests::All)
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
                BTreeMap::deserialize(MapAccessDeserializer::new(map)).map(RawForContests::Each)
            }
        }
        deserializer.deserialize_any(TableVisitor(PhantomData))
    }
}

/// Converts a TOML date to a date, if it is a valid one without a time.
pub fn day(date: &Spanned<Datetime>) -> Option<jiff::civil::Date> {
    date.get_ref().to_string().parse().ok()
}
