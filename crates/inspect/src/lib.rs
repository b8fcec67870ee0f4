//! Works out what undescribed election files contain, drafts an `election.toml` for them, and has the engine of
//! `saylau_ingest` count by that draft.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! [`tally`](fn@tally) returns the count, [`settled`] the draft, and [`inspect`](fn@inspect) the contents and role of
//! each column; all three use one plan, so they always agree. Each module is a stage and uses no later one:
//! `words`, `ask`, `request`, `open`, `state`, `propose`, `compile`, `count`, `check`, `explain`, `amend`. Begin
//! reading at `plan`, which calls them.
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

mod amend;
#[doc(hidden)]
pub mod ask;
mod check;
mod compile;
mod count;
mod explain;
mod open;
mod plan;
mod propose;
mod released;
mod request;
mod state;
mod texts;
mod words;

#[doc(hidden)]
pub use self::amend::lapsed::lapse_warning;
#[doc(hidden)]
pub use self::amend::list_settings::with_list_settings;
#[doc(hidden)]
pub use self::amend::plan::Plan;
pub use self::ask::error::DraftError;
pub use self::ask::error::TallyError;
pub use self::compile::Draft;
pub use self::compile::beginning::{Beginning, NewContest, NewMember, NewOption, NewStation, Signatories};
#[doc(hidden)]
pub use self::compile::members::Members;
#[doc(hidden)]
pub use self::explain::rows::{ShownRow, ShownRows};
#[doc(hidden)]
pub use self::explain::{Shown, ShownColumn};
pub use self::open::export::FileRead;
#[doc(hidden)]
pub use self::open::files::is_clutter;
#[doc(hidden)]
pub use self::open::first_rows::{FirstRows, first_rows};
#[doc(hidden)]
pub use self::open::results::{is_result, results_in};
pub use self::open::roles::{Layout, Roles, Why};
#[doc(hidden)]
pub use self::plan::{continued, plan};
pub use self::released::forms::{Form, Turned};
pub use self::released::inspect::inspect;
#[doc(hidden)]
pub use self::released::inspect::{View, view};
pub use self::released::inspected::{Contradiction, Inspected, OddRow, OddRows, Unnamed};
pub use self::released::sheets_with_votes;
pub use self::released::{Proven, Settled, Tally, draft, settled, tally};
pub use self::request::choices::{DraftChoices, DraftKind};
#[doc(hidden)]
pub use self::request::controls::Controls;
#[doc(hidden)]
pub use self::request::decisions::Decisions;
#[doc(hidden)]
pub use self::request::filters::RowFilter;
#[doc(hidden)]
pub use self::request::hints::{Hints, Voters};
#[doc(hidden)]
pub use self::request::levels::Levels;
pub use self::request::opening::{BYTES, InspectOptions};
pub use self::request::profiles::Profile;
#[doc(hidden)]
pub use self::request::{ByProfile, Purpose, Request};
pub use saylau_columns::cell::Written;
pub use saylau_columns::column::{Column, ColumnType};
pub use saylau_columns::relations::{Compared, Relation};
pub use saylau_cvr::System;
pub use saylau_cvr::describe::FileContest;
#[doc(hidden)]
pub use saylau_statement::compile::law_toml;
#[doc(hidden)]
pub use saylau_statement::role_names;
pub use saylau_statement::{Assumed, DraftRule, Open, Role};
