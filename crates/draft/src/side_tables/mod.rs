//! Reads the tables that options name, such as those of candidates and of voters.

pub mod lists;
pub mod roll;
