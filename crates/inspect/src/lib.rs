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

#[doc(hidden)]
pub use saylau_draft::ask;
mod explain;
mod plan;
mod released;
mod texts;

#[doc(hidden)]
pub use self::plan::continued;
#[doc(hidden)]
pub use self::plan::plan;
pub use self::released::Proven;
pub use self::released::Settled;
pub use self::released::Tally;
pub use self::released::draft;
pub use self::released::forms::Form;
pub use self::released::forms::Turned;
#[doc(hidden)]
pub use self::released::inspect::View;
pub use self::released::inspect::inspect;
#[doc(hidden)]
pub use self::released::inspect::view;
pub use self::released::inspected::Contradiction;
pub use self::released::inspected::Inspected;
pub use self::released::inspected::OddRow;
pub use self::released::inspected::OddRows;
pub use self::released::inspected::Unnamed;
pub use self::released::settled;
pub use self::released::sheets_with_votes;
pub use self::released::tally;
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
pub use saylau_draft::ask::error::DraftError;
pub use saylau_draft::ask::error::TallyError;
pub use saylau_draft::election::Draft;
pub use saylau_draft::election::beginning::Beginning;
pub use saylau_draft::election::beginning::NewContest;
pub use saylau_draft::election::beginning::NewMember;
pub use saylau_draft::election::beginning::NewOption;
pub use saylau_draft::election::beginning::NewStation;
pub use saylau_draft::election::beginning::Signatories;
#[doc(hidden)]
pub use saylau_draft::election::members::Members;
#[doc(hidden)]
pub use saylau_draft::request::ByProfile;
#[doc(hidden)]
pub use saylau_draft::request::Purpose;
#[doc(hidden)]
pub use saylau_draft::request::Request;
pub use saylau_draft::request::choices::DraftChoices;
pub use saylau_draft::request::choices::DraftKind;
#[doc(hidden)]
pub use saylau_draft::request::controls::Controls;
#[doc(hidden)]
pub use saylau_draft::request::decisions::Decisions;
#[doc(hidden)]
pub use saylau_draft::request::filters::RowFilter;
#[doc(hidden)]
pub use saylau_draft::request::hints::Hints;
#[doc(hidden)]
pub use saylau_draft::request::hints::Voters;
#[doc(hidden)]
pub use saylau_draft::request::levels::Levels;
pub use saylau_draft::request::opening::BYTES;
pub use saylau_draft::request::opening::InspectOptions;
pub use saylau_draft::request::profiles::Profile;
#[doc(hidden)]
pub use saylau_draft::shown::Shown;
#[doc(hidden)]
pub use saylau_draft::shown::ShownColumn;
#[doc(hidden)]
pub use saylau_draft::shown::ShownRow;
#[doc(hidden)]
pub use saylau_draft::shown::ShownRows;
pub use saylau_draft::source::export::FileRead;
#[doc(hidden)]
pub use saylau_draft::source::files::is_clutter;
#[doc(hidden)]
pub use saylau_draft::source::first_rows::FirstRows;
#[doc(hidden)]
pub use saylau_draft::source::first_rows::first_rows;
#[doc(hidden)]
pub use saylau_draft::source::results::is_result;
#[doc(hidden)]
pub use saylau_draft::source::results::results_in;
pub use saylau_draft::source::roles::Layout;
pub use saylau_draft::source::roles::Roles;
pub use saylau_draft::source::roles::Why;
#[doc(hidden)]
pub use saylau_statement::compile::law_toml;
#[doc(hidden)]
pub use saylau_statement::role_names;
pub use saylau_statement::{Assumed, DraftRule, Open, Role};
