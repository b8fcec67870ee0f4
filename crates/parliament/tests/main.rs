//! Tests votes, procedures, dates, eligibility and compositions against their articles.

// A failed unwrap is a failed test.
#![allow(clippy::unwrap_used)]

mod calendar_elections;
mod calendar_findings;
mod calendar_terms;
mod chamber_absences;
mod chamber_motions;
mod chamber_procedures;
mod chamber_reasons;
mod chamber_rolls;
mod checked_answers;
mod composition_chambers;
mod eligibility_requirements;
mod law_index;
mod messages_are_apart;
mod names;
mod small_parts;
