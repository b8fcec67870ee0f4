//! Where a commission stands in the chain from the districts to the names of the deputies.

use saylau_sheets::input::InputPath;

/// The options that place a result in the chain of commissions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Levels {
    /// The part of the election that is certified, if it is not the whole.
    pub part: Option<String>,
    /// The tables of the lower commissions' members, or folders of them.
    pub lower_commissions: Vec<InputPath>,
    /// The table of the party lists' candidates.
    pub lists: Option<InputPath>,
}
