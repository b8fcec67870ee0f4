//! Citations of the legal provisions that steps apply.

use std::borrow::Cow;
use std::fmt;

use serde::{Deserialize, Serialize};

/// A legal act.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Act {
    /// The 1995 Constitution of the Republic of Kazakhstan, as amended at the time of the election.
    Constitution,
    /// The Constitution in force from 1 July 2026, whose articles are numbered differently.
    #[serde(rename = "constitution-2026")]
    Constitution2026,
    /// The Constitutional Law on Elections.
    Elections,
    /// The Constitutional Law on the Republican Referendum.
    Referendum,
    /// The Constitutional Law on the Parliament and the Status of its Deputies.
    Parliament,
    /// The Constitutional Law on the Constitutional Council.
    ConstitutionalCouncil,
    /// A custom rule in the election file, which is not part of the law of Kazakhstan.
    Custom,
}

impl Act {
    /// Returns the name used in files.
    pub fn name(self) -> &'static str {
        match self {
            Self::Constitution => "constitution",
            Self::Constitution2026 => "constitution-2026",
            Self::Elections => "elections",
            Self::Referendum => "referendum",
            Self::Parliament => "parliament",
            Self::ConstitutionalCouncil => "constitutional-council",
            Self::Custom => "custom",
        }
    }
}

/// A reference to a provision: an act and an article in that act's numbering, such as `51(5)`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Citation {
    /// The act.
    pub act: Act,
    /// The article, with its paragraph in parentheses. Empty for [`Act::Custom`].
    pub article: Cow<'static, str>,
}

impl Citation {
    /// Creates a citation of the Constitution.
    pub const fn constitution(article: &'static str) -> Self {
        Self { act: Act::Constitution, article: Cow::Borrowed(article) }
    }

    /// Creates a citation of the Constitutional Law on Elections.
    pub const fn elections(article: &'static str) -> Self {
        Self { act: Act::Elections, article: Cow::Borrowed(article) }
    }

    /// Creates a citation of the Constitutional Law on the Republican Referendum.
    pub const fn referendum(article: &'static str) -> Self {
        Self { act: Act::Referendum, article: Cow::Borrowed(article) }
    }

    /// Creates a citation of the Constitutional Law on the Parliament.
    pub const fn parliament(article: &'static str) -> Self {
        Self { act: Act::Parliament, article: Cow::Borrowed(article) }
    }

    /// Creates a citation of the Constitutional Law on the Constitutional Council.
    pub const fn council(article: &'static str) -> Self {
        Self { act: Act::ConstitutionalCouncil, article: Cow::Borrowed(article) }
    }

    /// Creates a citation of the custom rule in the election file.
    pub const fn custom() -> Self {
        Self { act: Act::Custom, article: Cow::Borrowed("") }
    }
}

impl fmt::Display for Citation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.act {
            Act::Constitution => write!(f, "Constitution, Art. {}", self.article),
            Act::Constitution2026 => write!(f, "Constitution of 2026, Art. {}", self.article),
            Act::Elections => write!(f, "Law on Elections, Art. {}", self.article),
            Act::Referendum => write!(f, "Law on the Referendum, Art. {}", self.article),
            Act::Parliament => write!(f, "Law on the Parliament, Art. {}", self.article),
            Act::ConstitutionalCouncil => write!(f, "Law on the Constitutional Council, Art. {}", self.article),
            Act::Custom => f.write_str("the rule of the election's file"),
        }
    }
}
