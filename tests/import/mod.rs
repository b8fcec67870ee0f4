//! Tests how real-world files are read, and which questions they raise.

mod accounts;
mod answers;
mod consistency;
mod controls;
mod corpus;
mod damage;
mod election;
mod electorate;
mod file_formats;
mod filters;
mod forms;
mod inspect;
mod joined_names;
mod law;
mod limits;
mod options;
mod privacy;
mod profiles;
mod ranked;
mod side_tables;
mod strict;
mod turnout;
mod weights;
