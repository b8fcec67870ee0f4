//! The commission of `election.toml`: who signs the result, and with which keys.

use saylau_i18n::message::{ToMessage, msg};
use saylau_tally::commission::{Announced, Commission, Member, Role};
use saylau_tally::text::Id;
use serde::Deserialize;
use toml::Spanned;
use toml::value::Datetime;

use super::ElectionFile;
use super::format::{CommissionFormat, MemberFormat};
use saylau_sources::error::Error;

impl ElectionFile {
    /// Reads only the commission, its keys and the election that it is named for. The election may be still to come.
    pub fn announced(&self) -> Result<Option<(Announced, Vec<StatedKey>)>, Error> {
        #[derive(Deserialize)]
        struct Definition {
            id: Spanned<String>,
            date: Spanned<Datetime>,
            commission: Option<Spanned<CommissionFormat>>,
        }
        let definition: Definition = self.parse()?;
        let Some(format) = definition.commission else { return Ok(None) };
        let (election, date) = (self.id(&definition.id)?, self.date(&definition.date)?);
        Ok(Some((Announced { election, date, commission: read(self, &format)? }, keys(&format).collect())))
    }
}

/// Reads the table `commission`.
pub(super) fn read(file: &ElectionFile, format: &Spanned<CommissionFormat>) -> Result<Commission, Error> {
    let (at, format) = (format.span(), format.get_ref());
    let name = file.name(&format.name)?;
    let mut members: Vec<Member> = Vec::new();
    for one in &format.member {
        let member = member(file, one)?;
        refuse_repetition(file, one, &member, &members)?;
        members.push(member);
    }
    let all = members.len() as u64;
    if all == 0 {
        return Err(file.complain(at, msg!("commission-empty")).help(msg!("hint-add-member")));
    }
    let majority = Commission::majority(all);
    let must_sign = match &format.must_sign {
        None => majority,
        Some(number) if (majority..=all).contains(number.get_ref()) => *number.get_ref(),
        Some(number) => {
            let message = msg!("must-sign-out-of-range", number = number.get_ref(), all);
            let help = msg!("hint-must-sign-range", majority, all);
            return Err(file.complain(number.span(), message).help(help));
        }
    };
    let keys = members.iter().filter(|member| member.key.is_some()).count();
    // A commission that has no keys at all is only named; one that has some, but too few, is a mistake that would be found too late.
    if keys > 0 && (keys as u64) < must_sign {
        let span = format.must_sign.as_ref().map_or(at, Spanned::span);
        let message = msg!("too-few-keys", must_sign, keys, all);
        return Err(file.complain(span, message).help(msg!("hint-add-keys")));
    }
    Ok(Commission { name, members, must_sign })
}

fn member(file: &ElectionFile, format: &MemberFormat) -> Result<Member, Error> {
    let id = format.id.get_ref();
    if !Member::is_fit(id) {
        let message = msg!("member-id-invalid", id);
        let help = msg!("hint-member-id");
        return Err(file.complain(format.id.span(), message).help(help));
    }
    Ok(Member {
        id: Id::new(id.clone()).map_err(|error| file.complain(format.id.span(), error.to_message()))?,
        name: file.name(&format.name)?,
        role: format.role,
        key: format.key.as_ref().map(|key| without_comment(key.get_ref())),
    })
}

fn refuse_repetition(file: &ElectionFile, format: &MemberFormat, new: &Member, others: &[Member]) -> Result<(), Error> {
    if others.iter().any(|other| other.id == new.id) {
        return Err(file.complain(format.id.span(), msg!("member-listed-twice", member = new.id)));
    }
    if new.role == Role::Chairperson && others.iter().any(|other| other.role == new.role) {
        return Err(file.complain(format.id.span(), msg!("second-chairperson")));
    }
    Ok(())
}

/// A public key as `election.toml` states it. This crate does not validate keys.
#[derive(Debug)]
pub struct StatedKey {
    /// The member of this election's commission who holds it, or `None` for a key of a lower commission.
    pub member: Option<String>,
    /// The line of the key.
    pub line: Spanned<String>,
}

/// Returns the keys of the commission's members.
pub(super) fn keys(format: &Spanned<CommissionFormat>) -> impl Iterator<Item = StatedKey> {
    let key = |member: &MemberFormat| {
        Some(StatedKey { member: Some(member.id.get_ref().clone()), line: member.key.clone()? })
    };
    format.get_ref().member.iter().filter_map(key)
}

/// Returns the line of a key without its comment.
pub(super) fn without_comment(line: &str) -> String {
    line.split_ascii_whitespace().take(2).collect::<Vec<_>>().join(" ")
}
