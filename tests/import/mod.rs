//! Tests how real-world files are read, and which questions they raise.

mod accounts;
mod consistency;
mod controls;
mod corpus;
mod damage;
mod election;
mod electorate;
mod file_formats;
mod forms;
mod inspect;
mod law;
mod limits;
mod options;
mod privacy;
mod profiles;
mod ranked;
mod side_tables;
mod strict;
mod weights;
