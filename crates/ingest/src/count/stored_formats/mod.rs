//! Readers of formats that the importer does not write. Stored elections use them, and their results must verify, so
//! their behaviour must not change.

pub(crate) mod layouts;
pub(crate) mod plain;
pub(crate) mod terms;
pub(crate) mod transposed;
