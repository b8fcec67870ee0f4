//! Works out what undescribed election files contain, drafts an `election.toml` for them, and has the engine of
//! `saylau_ingest` count by that draft.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! [`plan`](fn@plan) returns the draft and its count, and [`view`](fn@view) adds the contents and role of each column.
//! Begin reading at `plan/routes.rs`, which lists the ways in which files are read. The routes call `saylau_draft`,
//! `saylau_guess` and `saylau_checks`.

mod explain;
mod plan;
mod texts;
mod view;

pub use self::plan::{continued, plan};
pub use self::view::forms::{Form, Turned};
pub use self::view::inspected::{Contradiction, Inspected, OddRow, OddRows, Unnamed};
pub use self::view::{View, view};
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
