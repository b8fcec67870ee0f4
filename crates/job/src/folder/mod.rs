//! Election folders on disk, and the results that were produced from them.

pub(crate) mod change;
pub(crate) mod drafted;
pub(crate) mod earlier_state;
pub(crate) mod held_stations;
pub(crate) mod history;
pub(crate) mod succession;
pub(crate) mod uncounted_files;
pub(crate) mod update;
