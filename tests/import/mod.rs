//! Tests how real-world files are read, and which questions they raise.

mod accounts;
mod controls;
mod corpus;
mod damage;
mod describing;
mod election;
mod electorate;
mod forms;
mod inspect;
mod law;
mod limits;
mod one_way;
mod options;
mod privacy;
mod ranked;
mod saved;
mod side_tables;
mod strict;
mod weights;
