//! JSON helpers: streaming over arrays too large for memory, and values that may be either strings or numbers.

use std::fmt;
use std::io::Read;
use std::marker::PhantomData;
use std::ops::Deref;

use saylau_i18n::message::Message;
use serde::de::{self, DeserializeOwned, DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};

use super::elements;
use super::export::{Failure, Parts};
use super::position::Position;
use saylau_sources::error::Error;

/// Deserializes each element of the array under the top-level key `member` of a part, and passes it to `visit` with its
/// position. After a syntax error, reparses the part to locate the error.
pub(crate) fn for_each_element<T: DeserializeOwned>(
    parts: &mut Parts,
    part: usize,
    member: &'static str,
    visit: &mut dyn FnMut(T, Position) -> Result<(), Error>,
) -> Result<(), Error> {
    let mut is_malformed = false;
    let read = parts.parse(part, |reader| {
        let read = elements::for_each_element(reader, member, visit);
        is_malformed = matches!(read, Err(Failure::Malformed(_)));
        read
    });
    if is_malformed {
        // The byte-by-byte parser is slow, but reports exactly what is wrong and where.
        parts.parse(part, |reader| find_error::<T>(reader, member))?;
    }
    read
}

/// Parses the whole document byte by byte, only to find its first error.
fn find_error<T: DeserializeOwned>(reader: impl Read, member: &'static str) -> Result<(), Failure> {
    let mut json = serde_json::Deserializer::from_reader(reader);
    let whole = ArrayChecker { member, element: PhantomData::<T> };
    json.deserialize_map(whole).and_then(|()| json.end()).map_err(failure)
}

/// Converts a JSON error to a [`Failure`], dropping its line and column because the reader tracks the position.
pub(crate) fn failure(error: serde_json::Error) -> Failure {
    if error.is_io() {
        return Failure::Unreadable(error.into());
    }
    let message = error.to_string();
    let message = message.rsplit_once(" at line ").map_or(message.as_str(), |(message, _)| message);
    Failure::Malformed(Message::same(message))
}

/// A JSON string, number or boolean, kept as text because exporters disagree on which fields are numbers.
#[derive(PartialEq)]
pub(crate) struct Scalar(pub String);

impl Deref for Scalar {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl<'de> Deserialize<'de> for Scalar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct ScalarVisitor;
        impl Visitor<'_> for ScalarVisitor {
            type Value = Scalar;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str("a text or a number")
            }

            fn visit_bool<E: de::Error>(self, is: bool) -> Result<Scalar, E> {
                Ok(Scalar(is.to_string()))
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<Scalar, E> {
                Ok(Scalar(text.trim().to_owned()))
            }

            fn visit_u64<E: de::Error>(self, number: u64) -> Result<Scalar, E> {
                Ok(Scalar(number.to_string()))
            }

            fn visit_i64<E: de::Error>(self, number: i64) -> Result<Scalar, E> {
                Ok(Scalar(number.to_string()))
            }

            fn visit_f64<E: de::Error>(self, number: f64) -> Result<Scalar, E> {
                Ok(Scalar(number.to_string()))
            }
        }
        deserializer.deserialize_any(ScalarVisitor)
    }
}

/// A visitor that checks that the top-level key `member` holds an array of `T`, and ignores all other keys.
struct ArrayChecker<T> {
    member: &'static str,
    element: PhantomData<T>,
}

impl<'de, T: DeserializeOwned> Visitor<'de> for ArrayChecker<T> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("an object of cast vote records")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        while let Some(key) = map.next_key::<String>()? {
            if key == self.member {
                map.next_value_seed(ForEach(&mut |_: T| {}))?;
            } else {
                map.next_value::<IgnoredAny>()?;
            }
        }
        Ok(())
    }
}

/// A deserializer seed that calls a function on each element of an array, with only one in memory at a time.
pub(crate) struct ForEach<'a, T>(pub &'a mut dyn FnMut(T));

impl<'de, T: DeserializeOwned> DeserializeSeed<'de> for ForEach<'_, T> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_seq(self)
    }
}

impl<'de, T: DeserializeOwned> Visitor<'de> for ForEach<'_, T> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("a list of cast vote records")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        while let Some(element) = list.next_element()? {
            self.0(element);
        }
        Ok(())
    }
}
