//! The lower commissions of `election.toml`, and the results that are held against them.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};
use toml::Spanned;

use crate::ElectionFile;
use crate::commission::without_comment;
use crate::format::{BelowFormat, ElectionFormat};
use crate::revision::{self, PartFlags};

/// One `[[lower_commission]]`, as it was published before the vote.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LowerCommission {
    /// The part that it certifies.
    pub part: Id,
    /// How many members it has, with a key or without one.
    pub members: usize,
    /// Their public keys.
    pub keys: Vec<String>,
    /// Whether it numbers its stations on its own, so that the name of the part goes before each number.
    #[serde(default, skip_serializing_if = "crate::values::is_default")]
    pub own_numbers: bool,
}

/// One `[[below]]` of a lower commission.
#[derive(Clone, Debug)]
pub struct PartSettings {
    /// The folder of the result.
    pub result: Spanned<String>,
    /// The behaviour that its `revision` selects.
    pub flags: PartFlags,
    /// Its contests that have another identifier here.
    pub contests: BTreeMap<String, String>,
    /// Its names that are spelt otherwise here: of the part, of options, constituencies and regions.
    pub names: BTreeMap<String, String>,
}

impl PartSettings {
    /// How a name of the result is spelt here.
    pub fn spelt<'n>(&'n self, name: &'n str) -> &'n str {
        self.names.get(name).map_or(name, String::as_str)
    }
}

pub(super) fn commissions(file: &ElectionFile, format: &ElectionFormat) -> Result<Vec<LowerCommission>, Error> {
    let mut all: Vec<LowerCommission> = Vec::new();
    for written in &format.lower_commission {
        let one = written.get_ref();
        if all.iter().any(|other| other.part == one.part) {
            return Err(file.complain(written.span(), msg!("part-listed-twice", part = one.part)));
        }
        let keys = one.keys.iter().map(|key| without_comment(key));
        all.push(LowerCommission { keys: keys.collect(), ..one.clone() });
    }
    Ok(all)
}

pub(super) fn parts(file: &ElectionFile, format: &ElectionFormat) -> Result<Vec<PartSettings>, Error> {
    let mut all = Vec::new();
    for BelowFormat { result, commission, revision, contests, names } in &format.below {
        match commission {
            None if format.lower_commission.is_empty() => {
                let error = file.complain(result.span(), msg!("part-signers-missing"));
                return Err(error.help(msg!("hint-add-part-commission")));
            }
            None => all.push(PartSettings {
                result: result.clone(),
                flags: PartFlags::of(revision::read(file, revision.as_ref(), PartFlags::LATEST)?),
                contests: contests.clone(),
                names: names.clone(),
            }),
            Some(_) if contests.is_empty() && names.is_empty() => {}
            Some(digest) => {
                let why = msg!("mapping-needs-lower-commission");
                return Err(file.complain(digest.span(), why));
            }
        }
    }
    Ok(all)
}
