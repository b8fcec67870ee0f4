//! Offices and activities that are incompatible with a mandate.
//!
//! They do not bar a candidacy, because the winner gives them up. Each is therefore reported as a flag with its
//! article.

use crate::calendar::Office;
use crate::eligibility::Person;
use crate::named::named;
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, Value};

named! {
    /// An office or activity that a person has.
    pub enum Held {
        /// The President of the Republic.
        President = "president",
        /// A deputy of the Senate.
        Senator = "senator",
        /// A deputy of the Majilis.
        MajilisDeputy = "majilis-deputy",
        /// A deputy of a maslikhat other than the one stood for.
        MaslikhatDeputy = "maslikhat-deputy",
        /// A member of the Government.
        GovernmentMember = "government-member",
        /// The Chairperson or a member of the Constitutional Council.
        CouncilMember = "council-member",
        /// A judge.
        Judge = "judge",
        /// In military service.
        Military = "military",
        /// An employee of the bodies of national security.
        NationalSecurity = "national-security",
        /// An employee of the law-enforcement bodies.
        LawEnforcement = "law-enforcement",
        /// Another paid office.
        PaidOffice = "paid-office",
        /// Paid teaching, research or other creative work.
        TeachingOrCreative = "teaching-or-creative",
        /// Entrepreneurial activity.
        Entrepreneur = "entrepreneur",
        /// In a managing body or a supervisory board of a commercial organization.
        CompanyBoard = "company-board",
        /// A member of a political party, or on its list.
        PartyMember = "party-member",
    }
}

impl Held {
    /// Returns whether its holders may not belong to a political party (Art. 23(2)).
    fn excludes_party_membership(self) -> bool {
        matches!(self, Self::Military | Self::NationalSecurity | Self::LawEnforcement | Self::Judge)
    }

    /// Returns the article that makes it incompatible with `office`, if any.
    fn incompatible_with(self, office: Office) -> Option<Citation> {
        let article = match office {
            Office::President => self.incompatible_with_presidency(),
            Office::Senate | Office::Majilis => self.incompatible_with_parliament(office),
            Office::Maslikhat => self.incompatible_with_maslikhat(),
        };
        article.map(Citation::constitution)
    }

    /// Art. 43: the President may not be a deputy, hold another paid office or run a business, and suspends party
    /// activity. There is no exception for teaching.
    fn incompatible_with_presidency(self) -> Option<&'static str> {
        match self {
            Self::President | Self::CompanyBoard => None,
            Self::PartyMember => Some("43(2)"),
            _ => Some("43(1)"),
        }
    }

    /// Art. 50(4): no seat in both Chambers. Art. 52(3): no other representative body, business, company board, or paid
    /// office except teaching, research and creative work. Art. 68(2), 71(4) and 79(4) state the converse.
    fn incompatible_with_parliament(self, office: Office) -> Option<&'static str> {
        match self {
            Self::Senator => (office != Office::Senate).then_some("50(4)"),
            Self::MajilisDeputy => (office != Office::Majilis).then_some("50(4)"),
            Self::President => Some("43(1)"),
            Self::GovernmentMember => Some("68(2)"),
            Self::CouncilMember => Some("71(4)"),
            Self::Judge => Some("79(4)"),
            Self::TeachingOrCreative | Self::PartyMember => None,
            Self::MaslikhatDeputy
            | Self::Military
            | Self::NationalSecurity
            | Self::LawEnforcement
            | Self::PaidOffice
            | Self::Entrepreneur
            | Self::CompanyBoard => Some("52(3)"),
        }
    }

    /// Art. 86(3): only one maslikhat. The articles on the other offices exclude any mandate.
    fn incompatible_with_maslikhat(self) -> Option<&'static str> {
        match self {
            Self::MaslikhatDeputy => Some("86(3)"),
            Self::Senator | Self::MajilisDeputy => Some("52(3)"),
            Self::President => Some("43(1)"),
            Self::GovernmentMember => Some("68(2)"),
            Self::CouncilMember => Some("71(4)"),
            Self::Judge => Some("79(4)"),
            _ => None,
        }
    }
}

/// Returns the flags for a prospective judge. Art. 79(4): no deputy's mandate, business, company board, or paid office
/// except teaching, research and creative work. Art. 23(2): no party.
pub(super) fn flags_of_judge(person: &Person) -> Vec<Step> {
    give_up(person, |held| match held {
        Held::Judge | Held::TeachingOrCreative => None,
        Held::PartyMember => Some(Citation::constitution("23(2)")),
        _ => Some(Citation::constitution("79(4)")),
    })
}

/// Returns the flags for a person's offices, in the given order.
pub(super) fn flags(person: &Person, office: Office) -> Vec<Step> {
    give_up(person, |held| held.incompatible_with(office))
}

fn give_up(person: &Person, barred: impl Fn(Held) -> Option<Citation>) -> Vec<Step> {
    let Some(offices) = &person.offices else {
        return vec![Citation::constitution("33(4)").step("offices-not-known")];
    };
    let mut flags: Vec<Step> = offices
        .iter()
        .filter_map(|held| Some(Step::new(barred(*held)?, "office-to-give-up").with("office", word(*held))))
        .collect();
    if offices.contains(&Held::PartyMember) {
        let keeps_away = offices.iter().filter(|held| held.excludes_party_membership());
        flags.extend(
            keeps_away.map(|held| {
                Citation::constitution("23(2)").step("party-membership-barred").with("office", word(*held))
            }),
        );
    }
    flags
}

fn word(held: Held) -> Value {
    Value::Word(format!("office-{}", held.name()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn office_names_are_unique() {
        for held in Held::ALL {
            assert_eq!(Held::from_name(held.name()), Some(held));
        }
        assert_eq!(Held::from_name("no-such-office"), None);
    }
}
