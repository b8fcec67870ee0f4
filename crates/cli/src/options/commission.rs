//! Options for `init` and `certify` that define a commission and its place in the hierarchy of commissions.

use std::path::PathBuf;

use saylau_job::Election;

use super::WithOptions;

#[derive(clap::Args)]
pub(crate) struct CommissionArgs {
    /// A table of the commission's members: name, role and, optionally, a public key or its file
    #[arg(long = "commission", value_name = "FILE")]
    members: Option<PathBuf>,
    /// The commission's name; defaults to the title above that table, or "Election commission"
    #[arg(long = "commission-name", value_name = "NAME", requires = "members", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    name: Option<String>,
    /// Certify only this part of the election, such as a district: the result has its figures and elects nobody
    #[arg(long, value_name = "NAME")]
    pub(crate) part: Option<String>,
    /// The published members of the lower commissions whose signed results are summed: a table of part, name, role and
    /// key, or a folder with one table per part
    #[arg(long, value_name = "FILE")]
    lower_commissions: Vec<PathBuf>,
    /// The candidates of party lists, to name the deputies: a table of party, position, name and, if the party chooses,
    /// chosen
    #[arg(long, value_name = "FILE")]
    lists: Option<PathBuf>,
}

impl CommissionArgs {
    pub(crate) fn add_to(&self, election: Election) -> Election {
        election
            .with_files(Election::commission, &self.members)
            .with("commission-name", &self.name)
            .with("part", &self.part)
            .with_files(Election::lower_commissions, &self.lower_commissions)
            .with_files(Election::lists, &self.lists)
    }
}
