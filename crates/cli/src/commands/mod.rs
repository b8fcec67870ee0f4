//! The subcommands, one module each.

pub(crate) mod absences;
pub(crate) mod audit;
pub(crate) mod bench;
pub(crate) mod calendar;
pub(crate) mod certify;
pub(crate) mod compare;
pub(crate) mod completions;
pub(crate) mod composition;
pub(crate) mod diff;
pub(crate) mod eligibility;
pub(crate) mod example;
pub(crate) mod export;
pub(crate) mod generate;
pub(crate) mod init;
pub(crate) mod inspect;
pub(crate) mod law;
pub(crate) mod outcome;
pub(crate) mod page;
pub(crate) mod procedure;
pub(crate) mod protocol;
pub(crate) mod prove;
pub(crate) mod sign;
pub(crate) mod succession;
pub(crate) mod tally;
pub(crate) mod verify;
pub(crate) mod vote;
