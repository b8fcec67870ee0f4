//! The options by which `init` and `certify` name the commission of an election that they draft.

use std::path::PathBuf;

use saylau_job::Election;

use crate::drafting::WithOptions;

#[derive(Clone, Debug, Default, clap::Args)]
#[command(next_help_heading = "The commission")]
pub(crate) struct Commission {
    /// A table of its members: name, role, and the public key or its file where a member has one
    #[arg(long = "commission", value_name = "FILE")]
    members: Option<PathBuf>,
    /// Its name; by default the title above that table, or "Election commission"
    #[arg(long, value_name = "NAME", requires = "members", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    commission_name: Option<String>,
}

impl Commission {
    pub(crate) fn add_to(&self, election: Election) -> Election {
        election.with_files(Election::commission, &self.members).with("commission-name", &self.commission_name)
    }
}
