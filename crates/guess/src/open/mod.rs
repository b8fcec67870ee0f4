//! Finds the tables, blocks, rounds and stray rows of a sheet by its layout.

pub mod blocks;
pub mod cut;
pub mod grids;
pub mod long;
pub mod members;
pub mod register;
pub mod rounds;
pub mod stations;
pub mod strays;
pub mod typed;
