//! The options by which `init` and `certify` name the commission of an election that they draft.

use std::path::PathBuf;

use saylau_inspect::Members;

use crate::exit::Failure;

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
    pub(crate) fn is_said(&self) -> bool {
        self.members.is_some()
    }

    /// What it adds to `election.toml`.
    pub(crate) fn toml(&self) -> Result<String, Failure> {
        let members = self.members.as_deref().map(Members::read).transpose()?;
        Ok(members.map(|members| members.toml(self.commission_name.as_deref())).unwrap_or_default())
    }
}
