//! A single vote of a body: its roll, the motions and their conditions, and the decision.

pub mod absences;
pub mod chamber;
pub mod condition;
mod consequence;
pub mod motion;
pub mod roll;
