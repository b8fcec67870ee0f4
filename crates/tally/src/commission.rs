//! The commission that decides and signs a result: its members, their public keys and the number of signatures
//! required.
//!
//! Keys are stored as text. The code that reads and verifies files validates keys and signatures.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::text::{Id, Text};

/// An election commission (Law on Elections, Art. 10), as listed in the election file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Commission {
    /// The name of the commission.
    pub name: Text,
    /// All members, including those without a key.
    pub members: Vec<Member>,
    /// The number of members who must sign, from 1 to the number of members.
    pub must_sign: u64,
}

/// A commission and the election it was appointed for, as defined before the vote. The same members may decide many
/// elections.
#[derive(Clone, Debug)]
pub struct Announced {
    /// The identifier of the election.
    pub election: Id,
    /// The day of voting.
    pub date: Date,
    /// The commission that decides the election.
    pub commission: Commission,
}

/// A member of a commission.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Member {
    /// A short name used in files and by OpenSSH. See [`Member::is_valid_id`].
    pub id: Id,
    /// The member's name.
    pub name: Text,
    /// The member's role in the commission.
    pub role: Role,
    /// The public key in OpenSSH format, without a comment. A member without a key cannot sign.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
}

/// The role of a member in a commission (Law on Elections, Art. 10).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// The chairperson.
    Chairperson,
    /// A deputy chairperson.
    Deputy,
    /// The secretary.
    Secretary,
    /// Any other member.
    Member,
}

impl Role {
    /// All roles, in descending order of rank.
    pub const ALL: [Self; 4] = [Self::Chairperson, Self::Deputy, Self::Secretary, Self::Member];

    /// Returns the name used in files.
    pub fn name(self) -> &'static str {
        match self {
            Self::Chairperson => "chairperson",
            Self::Deputy => "deputy",
            Self::Secretary => "secretary",
            Self::Member => "member",
        }
    }
}

impl Member {
    /// Returns `true` if `id` is a valid member identifier.
    ///
    /// A valid identifier has 1 to 32 characters from `a-z`, `0-9`, `-` and `_`, and starts with a letter or digit.
    /// This makes it usable as a file name on every platform and as an OpenSSH signer name.
    pub fn is_valid_id(id: &str) -> bool {
        let is_alphanumeric = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
        (1..=32).contains(&id.len())
            && id.bytes().all(|byte| is_alphanumeric(byte) || matches!(byte, b'-' | b'_'))
            && id.bytes().next().is_some_and(is_alphanumeric)
    }
}

impl Commission {
    /// Returns the smallest majority of `members` (Law on Elections, Art. 20).
    pub fn majority(members: u64) -> u64 {
        members / 2 + 1
    }

    /// Returns the member with the given identifier, if any.
    pub fn member(&self, id: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.id.as_str() == id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn majority_is_more_than_half() {
        for (members, majority) in [(1, 1), (2, 2), (3, 2), (6, 4), (7, 4), (8, 5)] {
            assert_eq!(Commission::majority(members), majority, "{members}");
            assert!(2 * majority > members && 2 * (majority - 1) <= members);
        }
    }

    #[test]
    fn validates_member_ids() {
        assert!(Member::is_valid_id("chair") && Member::is_valid_id("7") && Member::is_valid_id("a_b-2"));
        let long = "a".repeat(33);
        for id in ["", "-a", "_a", ".a", "a.b", "a b", "Chair", "төраға", "a/b", "a,b", "a*", &long] {
            assert!(!Member::is_valid_id(id), "{id}");
        }
    }
}
