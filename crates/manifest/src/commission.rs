//! The commission of `election.toml`: who signs the result, and with which keys.
//!
//! A key is taken apart here, so that a mistake in it is shown at its line and not found when the signatures are wanted.

use saylau_i18n::message::{Message, ToMessage, say};
use saylau_record::public_key::{KeyError, PublicKey};
use saylau_tally::commission::{Announced, Commission, Member, Role};
use saylau_tally::text::Id;
use serde::Deserialize;
use toml::Spanned;
use toml::value::Datetime;

use super::ElectionFile;
use super::format::{CommissionFormat, MemberFormat};
use saylau_sources::error::Error;

/// The commission that a definition of this name and these bytes names, and for which election. Nothing else in it is looked at: the election may
/// be still to come.
pub fn announced(name: &str, content: &[u8]) -> Result<Option<Announced>, Error> {
    #[derive(Deserialize)]
    struct Definition {
        id: Spanned<String>,
        date: Spanned<Datetime>,
        commission: Option<Spanned<CommissionFormat>>,
    }
    let file = ElectionFile::named(name, content)?;
    let definition: Definition = file.parse()?;
    let Some(format) = definition.commission else { return Ok(None) };
    let (election, date) = (file.id(&definition.id)?, file.date(&definition.date)?);
    Ok(Some(Announced { election, date, commission: read(&file, &format)? }))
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
    let all = u64::try_from(members.len()).unwrap_or(u64::MAX);
    if all == 0 {
        return Err(file.complain(at, say!("the commission has no members")).help(say!("add `[[commission.member]]`")));
    }
    let majority = Commission::majority(all);
    let must_sign = match &format.must_sign {
        None => majority,
        Some(number) if (majority..=all).contains(number.get_ref()) => *number.get_ref(),
        Some(number) => {
            let message = say!("`must_sign` cannot be {} of {all} {all|member|members}", number.get_ref());
            let help = say!(
                "write a number from {majority} to {all}: a decision takes a majority of all members (Law on Elections, Art. 20)"
            );
            return Err(file.complain(number.span(), message).help(help));
        }
    };
    let keys = members.iter().filter(|member| member.key.is_some()).count();
    // A commission that has no keys at all is only named; one that has some, but too few, is a mistake that would be found too late.
    if keys > 0 && u64::try_from(keys).unwrap_or(u64::MAX) < must_sign {
        let span = format.must_sign.as_ref().map_or(at, Spanned::span);
        let message = say!("{must_sign} members must sign, and only {keys} of {all} {keys|has|have} a key");
        return Err(file.complain(span, message).help(say!("add the keys of the other members")));
    }
    Ok(Commission { name, members, must_sign })
}

fn member(file: &ElectionFile, format: &MemberFormat) -> Result<Member, Error> {
    let id = format.id.get_ref();
    if !Member::is_fit(id) {
        let message = say!("`{id}` cannot be the identifier of a member");
        let help = say!(
            "write 1 to 32 of the characters a-z, 0-9, - and _, the first a letter or digit: it names the file of a signature"
        );
        return Err(file.complain(format.id.span(), message).help(help));
    }
    Ok(Member {
        id: Id::new(id.clone()).map_err(|error| file.complain(format.id.span(), error.to_message()))?,
        name: file.name(&format.name)?,
        role: format.role,
        key: format.key.as_ref().map(|key| public_key(file, key)).transpose()?,
    })
}

fn refuse_repetition(file: &ElectionFile, format: &MemberFormat, new: &Member, others: &[Member]) -> Result<(), Error> {
    if others.iter().any(|other| other.id == new.id) {
        return Err(file.complain(format.id.span(), say!("the member `{}` is listed twice", new.id)));
    }
    if new.role == Role::Chairperson && others.iter().any(|other| other.role == new.role) {
        return Err(file.complain(format.id.span(), say!("a commission has one chairperson, and this is the second")));
    }
    // One private key signs for all forms of its public half, those of a hardware token too.
    let key = |member: &Member| PublicKey::read(member.key.as_deref()?).ok();
    let same = key(new)
        .and_then(|new| others.iter().find(|other| key(other).is_some_and(|other| other.is_of_the_same_holder(&new))));
    match (same, &format.key) {
        (Some(other), Some(key)) => {
            let message = say!("this is also the key of `{}`", other.id);
            Err(file.complain(key.span(), message).help(say!("each member signs with a key of their own")))
        }
        _ => Ok(()),
    }
}

/// The key as OpenSSH writes it, without its comment.
pub(super) fn public_key(file: &ElectionFile, key: &Spanned<String>) -> Result<String, Error> {
    let complain = |message: Message| {
        file.complain(key.span(), message).help(say!(
            "write the line of the file `….pub`, such as \"ssh-ed25519 AAAA…\"; `ssh-keygen -t ed25519` makes one"
        ))
    };
    if key.get_ref().contains("PRIVATE KEY") {
        return Err(complain(say!(
            "this is a private key, which belongs to its owner alone; it is no secret any more"
        )));
    }
    let read = PublicKey::read(key.get_ref()).map_err(|error| match error {
        KeyError::Weak => file
            .complain(key.span(), error.to_message())
            .help(say!("ask the member for another one; `ssh-keygen -t ed25519` makes it")),
        error => complain(error.to_message()),
    })?;
    Ok(read.line())
}
