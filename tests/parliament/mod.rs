//! Votes in the chambers, who sits there, and when elections are due.

mod calendar;
mod chambers;
mod composition;
mod vote_record;
