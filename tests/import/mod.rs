//! Files as people have them: how they are read, and what is asked about them.

mod describing;
mod electorate;
mod forms;
mod inspect;
mod limits;
#[cfg(unix)]
mod loose_ends;
mod one_way;
mod publishers;
mod totals;
