//! The WebAssembly module behind `saylau.html`, which certifies an election in a browser. It answers the page's JSON
//! requests by calling the library, and reads and writes the page's files through a [`Host`]. Start with [`Session`].
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! The page is in `page/`. The script `build` bundles the page and the module into one file.

mod archive;
#[cfg(target_family = "wasm")]
mod browser;
mod figures;
mod host;
mod reply;
mod request;
mod session;

pub use self::host::Host;
pub use self::session::Session;
