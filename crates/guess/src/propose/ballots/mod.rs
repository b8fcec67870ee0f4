//! Proposes the contests and ballot papers from all ballots.
//!
//! A sample cannot say who stands where, since the start of a national file covers one region. One pass builds a small
//! `table` of groups of equal rows, with the scanner (`groups`) or the reader of a form or an export (`surveyed`). Then
//! `roles` completes the places and choices, `contests` finds the constituencies and rounds, and `names` builds each
//! ballot paper.

mod areas;
pub mod contests;
pub mod electorate;
pub mod groups;
mod labels;
mod marks;
pub mod names;
pub mod numbering;
pub mod places;
pub mod roles;
mod status;
pub mod surveyed;
pub mod table;
mod uses;

use self::roles::Roles;
use self::surveyed::Survey;
use self::table::Table;
use super::sample::FileSet;

/// Ballot files with the same header: their description, their grouped rows, and the roles of their columns.
pub struct BallotSet {
    pub files: FileSet,
    pub table: Table,
    pub roles: Roles,
    /// Present if the reader of forms or exports made the groups, rather than the scanner.
    pub survey: Option<Survey>,
}
