//! Macros that check a key and its variables against the Fluent files at compile time.

/// Creates a [`Message`](crate::message::Message) in all languages.
///
/// A variable is given as `name = value`, or as `name` alone for a local variable. Values implement
/// [`ToMessage`](crate::message::ToMessage).
///
/// ```
/// let first = "Ash";
/// assert_eq!(saylau_i18n::msg!("list-and", first, last = "Elm").to_string(), "Ash and Elm");
/// ```
///
/// An unknown key, or a missing or unused variable, is a compile error:
///
/// ```compile_fail,E0080
/// saylau_i18n::msg!("list-and", first = "Ash");
/// ```
#[macro_export]
macro_rules! msg {
    ($key:literal $(,)?) => {
        $crate::message::Message::fixed($crate::checked_key!($key))
    };
    ($key:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::message::Message::new(
            $crate::checked_key!($key, $($name),+),
            &[$((stringify!($name), &$crate::variable!($name $(= $value)?))),+],
        )
    };
}

/// Formats a message in the language of some [`Words`](crate::Words), and returns a `String`.
///
/// Variables are given and checked as in [`msg!`]. Values implement [`Variable`](crate::Variable), so numbers and
/// dates are formatted for the language.
#[macro_export]
macro_rules! tr {
    ($words:expr, $key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $words.format(
            $crate::checked_key!($key $(, $name)*),
            &[$((stringify!($name), &$crate::variable!($name $(= $value)?))),*],
        )
    };
}

/// Returns a key as a `&str`, and fails to compile if there is no such message.
///
/// Use it where the key is chosen at run time, or where the [`Values`](crate::Values) are built elsewhere.
#[macro_export]
macro_rules! key {
    ($key:literal) => {{
        const _: () = assert!($crate::Key::find($key).is_some(), concat!("no message `", $key, "`"));
        $key
    }};
}

#[doc(hidden)]
#[macro_export]
macro_rules! checked_key {
    ($key:literal $(, $name:ident)*) => {{
        const KEY: $crate::Key = $crate::Key::with_variables($key, &[$(stringify!($name)),*])
            .expect(concat!("no message `", $key, "` with exactly these variables"));
        KEY
    }};
}

#[doc(hidden)]
#[macro_export]
macro_rules! variable {
    ($name:ident) => {
        &$name
    };
    ($name:ident = $value:expr) => {
        &$value
    };
}
