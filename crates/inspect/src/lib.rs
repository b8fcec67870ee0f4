//! Works out what undescribed election files contain, drafts an `election.toml` for them, and has the engine of
//! `saylau_ingest` count by that draft.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! [`tally`](fn@tally) returns the count, [`settled`] the draft, and [`inspect`](fn@inspect) the contents and role of
//! each column; all three use one plan, so they always agree. Begin reading at `plan/routes.rs`, which lists the ways in
//! which files are read. The routes call `saylau_draft`, `saylau_guess` and `saylau_checks`.
//!
//! ```
//! use saylau_inspect::{DraftChoices, InspectOptions, tally};
//! use saylau_ingest::Options;
//!
//! let files = ["../../fixtures/history/majilis-2004-lists/protocols.csv".into()];
//! let counted = tally(&files, &InspectOptions::default(), &DraftChoices::default(), &Options::default())?;
//! assert_eq!(counted.loaded.counts.len(), 1);
//! # Ok::<(), saylau_inspect::TallyError>(())
//! ```

mod explain;
mod plan;
mod released;
mod texts;

#[doc(hidden)]
pub use self::plan::{continued, plan};
pub use self::released::forms::{Form, Turned};
pub use self::released::inspect::inspect;
#[doc(hidden)]
pub use self::released::inspect::{View, view};
pub use self::released::inspected::{Contradiction, Inspected, OddRow, OddRows, Unnamed};
pub use self::released::{Proven, Settled, Tally, draft, settled, sheets_with_votes, tally};
pub use saylau_columns::cell::Written;
pub use saylau_columns::column::{Column, ColumnType};
pub use saylau_columns::relations::{Compared, Relation};
pub use saylau_cvr::System;
pub use saylau_cvr::describe::FileContest;
#[doc(hidden)]
pub use saylau_draft::amend::lapsed::lapse_warning;
#[doc(hidden)]
pub use saylau_draft::amend::list_settings::with_list_settings;
#[doc(hidden)]
pub use saylau_draft::amend::plan::Plan;
#[doc(hidden)]
pub use saylau_draft::ask;
pub use saylau_draft::ask::error::{DraftError, TallyError};
pub use saylau_draft::election::Draft;
pub use saylau_draft::election::beginning::{Beginning, NewContest, NewMember, NewOption, NewStation, Signatories};
#[doc(hidden)]
pub use saylau_draft::election::members::Members;
pub use saylau_draft::request::choices::{DraftChoices, DraftKind};
#[doc(hidden)]
pub use saylau_draft::request::controls::Controls;
#[doc(hidden)]
pub use saylau_draft::request::decisions::Decisions;
#[doc(hidden)]
pub use saylau_draft::request::filters::RowFilter;
#[doc(hidden)]
pub use saylau_draft::request::hints::{Hints, Voters};
#[doc(hidden)]
pub use saylau_draft::request::levels::Levels;
pub use saylau_draft::request::opening::{BYTES, InspectOptions};
pub use saylau_draft::request::profiles::Profile;
#[doc(hidden)]
pub use saylau_draft::request::{ByProfile, Purpose, Request};
#[doc(hidden)]
pub use saylau_draft::shown::{Shown, ShownColumn, ShownRow, ShownRows};
pub use saylau_draft::source::export::FileRead;
#[doc(hidden)]
pub use saylau_draft::source::files::is_clutter;
#[doc(hidden)]
pub use saylau_draft::source::first_rows::{FirstRows, first_rows};
#[doc(hidden)]
pub use saylau_draft::source::results::{is_result, results_in};
pub use saylau_draft::source::roles::{Layout, Roles, Why};
#[doc(hidden)]
pub use saylau_statement::compile::law_toml;
#[doc(hidden)]
pub use saylau_statement::role_names;
pub use saylau_statement::{Assumed, DraftRule, Open, Role};
