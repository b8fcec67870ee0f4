//! Tests chamber votes, chamber composition and the election calendar.

mod calendar;
mod chambers;
mod composition;
mod vote_record;
