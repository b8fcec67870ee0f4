//! The CSV tables of a result.

pub mod cell;
pub mod option_columns;
pub mod rejected_csv;
pub mod results_csv;
