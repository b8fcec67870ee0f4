//! Options that control whether small stations are merged.

use saylau_job::Election;

/// Options that override the default for small stations.
#[derive(clap::Args)]
pub(crate) struct SecrecyArgs {
    /// Merge stations so small that their figures would reveal how someone voted. This is the default with --rule, except
    /// in a part; [secrecy] in election.toml sets the limit
    #[arg(long, conflicts_with = "no_merge_small")]
    merge_small: bool,
    /// Publish every station in its own row, even if that reveals how someone voted
    #[arg(long)]
    no_merge_small: bool,
}

impl SecrecyArgs {
    /// Returns whether to merge small stations, or `None` for the default.
    pub(crate) fn merges_small(&self) -> Option<bool> {
        (self.merge_small || self.no_merge_small).then_some(self.merge_small)
    }

    /// Returns the flag that was given, if any.
    pub(crate) fn flag(&self) -> Option<&'static str> {
        self.merges_small().map(|merges| if merges { "--merge-small" } else { "--no-merge-small" })
    }

    pub(crate) fn add_to(&self, election: Election) -> Election {
        election.option("merge-small", self.merge_small).option("no-merge-small", self.no_merge_small)
    }
}
