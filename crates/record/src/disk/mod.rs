//! Reads and writes result folders, so that nothing is lost or half-written.

pub mod left_behind;
pub mod overwrite;
pub mod put_files;
pub mod result_file;
pub mod staging;
pub(crate) mod windows;
pub mod write;
