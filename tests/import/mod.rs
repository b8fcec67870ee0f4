//! Files as people have them: how they are read, and what is asked about them.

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
