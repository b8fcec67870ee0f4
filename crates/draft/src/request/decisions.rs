//! What a commission has decided.

use jiff::civil::Date;
use saylau_sheets::input::InputPath;

/// What a commission has decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decisions {
    /// The winners of drawn lots, in the order of the ties.
    pub lots: Vec<String>,
    /// The candidates, or interpretations of the law, chosen by rulings.
    pub rulings: Vec<String>,
    /// The codes of the blocking findings that the commission accepts.
    pub accepted: Vec<String>,
    /// The commission's reason for accepting the findings.
    pub reason: Option<String>,
    /// The date of all these decisions.
    pub day: Option<Date>,
    /// Who made all these decisions.
    pub author: Option<String>,
    /// The path of the table of corrected figures.
    pub corrections: Option<InputPath>,
}
