//! Saylau in a browser: what the worker of `saylau.html` runs.
//!
//! The page sends a request as JSON, and a [`Session`] answers it by the library call. Files stay with the page and are read by ranges through a [`Host`],
//! which also takes the files that are made. Begin reading with `session`; the page is in `page/`, and the script `build` puts both into one file.

mod archive;
#[cfg(target_family = "wasm")]
mod browser;
mod host;
mod reply;
mod request;
mod session;

#[doc(hidden)]
pub use self::host::Host;
#[doc(hidden)]
pub use self::session::Session;
