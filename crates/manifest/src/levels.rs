//! The `[[lower_commission]]` tables, and the `[[below]]` results that are verified against them.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};
use toml::Spanned;

use crate::ElectionFile;
use crate::commission::strip_key_comment;
use crate::format::{ElectionFormat, LowerResultFormat};
use crate::revision::{self, PartFlags};

/// A `[[lower_commission]]` table, as published before the vote.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LowerCommission {
    /// The part that it certifies.
    pub part: Id,
    /// The number of members, including those without a key.
    pub members: usize,
    /// Their public keys.
    pub keys: Vec<String>,
    /// Whether its station numbers are local, so that each must be prefixed with the name of the part.
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub own_numbers: bool,
}

/// A `[[below]]` table that refers to a lower commission.
#[derive(Clone, Debug)]
pub struct PartSettings {
    /// The folder of the result.
    pub result: Spanned<String>,
    /// The behaviour that its `revision` selects.
    pub flags: PartFlags,
    /// Maps its contest identifiers to those of this election, if they differ.
    pub contests: BTreeMap<String, String>,
    /// Maps its spellings of the part, options, constituencies and regions to those of this election.
    pub names: BTreeMap<String, String>,
}

impl PartSettings {
    /// Returns this election's spelling of a name from the lower result.
    pub fn local_name<'n>(&'n self, name: &'n str) -> &'n str {
        self.names.get(name).map_or(name, String::as_str)
    }
}

pub(super) fn commissions(file: &ElectionFile, format: &ElectionFormat) -> Result<Vec<LowerCommission>, Error> {
    let mut all: Vec<LowerCommission> = Vec::new();
    for raw in &format.lower_commission {
        let commission = raw.get_ref();
        if all.iter().any(|other| other.part == commission.part) {
            return Err(file.invalid(raw, msg!("part-listed-twice", part = commission.part)));
        }
        let keys = commission.keys.iter().map(|key| strip_key_comment(key));
        all.push(LowerCommission { keys: keys.collect(), ..commission.clone() });
    }
    Ok(all)
}

pub(super) fn parts(file: &ElectionFile, format: &ElectionFormat) -> Result<Vec<PartSettings>, Error> {
    let mut all = Vec::new();
    for LowerResultFormat { result, commission, revision, contests, names } in &format.below {
        match commission {
            None if format.lower_commission.is_empty() => {
                let error = file.invalid(result, msg!("part-signers-missing"));
                return Err(error.help(msg!("hint-add-part-commission")));
            }
            None => all.push(PartSettings {
                result: result.clone(),
                flags: PartFlags::from_revision(revision::read(file, revision.as_ref(), PartFlags::LATEST)?),
                contests: contests.clone(),
                names: names.clone(),
            }),
            Some(_) if contests.is_empty() && names.is_empty() => {}
            Some(digest) => {
                return Err(file.invalid(digest, msg!("mapping-needs-lower-commission")));
            }
        }
    }
    Ok(all)
}
