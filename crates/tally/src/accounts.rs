//! A compact map from [`Account`] to [`Figure`].
//!
//! A national election has hundreds of thousands of counts, most with few or no accounts, so the map allocates space
//! only for the accounts that are present.

use std::fmt;

use serde::de::{Deserialize, Deserializer, Error, MapAccess, Visitor};
use serde::ser::{Serialize, Serializer};

use crate::count::{Account, Figure};

/// All accounts, indexed by discriminant.
static ACCOUNTS: [Account; Account::ALL.len()] = Account::ALL;

/// The accounts that at least one station reported, in protocol order.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Accounts {
    /// A bit set of the accounts that are present.
    present: u16,
    /// The figures of the accounts that are present, in account order.
    figures: Box<[Figure]>,
}

impl Accounts {
    /// Creates an empty map.
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns `true` if the map contains no accounts.
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.present == 0
    }

    /// Returns `true` if the map contains `account`.
    #[inline]
    pub fn contains_key(&self, account: &Account) -> bool {
        self.present >> (*account as usize) & 1 == 1
    }

    /// Returns the figure for `account`, if any.
    #[inline]
    pub fn get(&self, account: &Account) -> Option<&Figure> {
        self.contains_key(account).then(|| &self.figures[self.index(*account)])
    }

    /// Returns the index of `account` in `figures`, which is the number of present accounts that precede it.
    #[inline]
    fn index(&self, account: Account) -> usize {
        (self.present & ((1 << account as usize) - 1)).count_ones() as usize
    }

    /// Returns the figure for `account`, inserting `default` if the account is absent.
    pub fn get_or_insert(&mut self, account: Account, default: Figure) -> &mut Figure {
        if !self.contains_key(&account) {
            self.insert(account, default);
        }
        &mut self.figures[self.index(account)]
    }

    /// Inserts a figure and returns the previous one, if any.
    pub fn insert(&mut self, account: Account, figure: Figure) -> Option<Figure> {
        let index = self.index(account);
        if self.contains_key(&account) {
            return Some(std::mem::replace(&mut self.figures[index], figure));
        }
        self.present |= 1 << account as usize;
        self.figures = [&self.figures[..index], &[figure], &self.figures[index..]].concat().into();
        None
    }

    /// Adds the figures of `other`. On overflow, returns `None` and leaves `self` unchanged.
    pub(crate) fn add(&mut self, other: &Self) -> Option<()> {
        let sum = |ours: &Figure, theirs: &Figure| {
            Some(Figure {
                sum: ours.sum.checked_add(theirs.sum)?,
                stations: ours.stations.checked_add(theirs.stations)?,
            })
        };
        if self.present != other.present {
            let existing = |account| self.get(account).copied().unwrap_or_default();
            let sums = other.iter().map(|(account, theirs)| Some((*account, sum(&existing(account), theirs)?)));
            *self = self.iter().map(|(account, ours)| Some((*account, *ours))).chain(sums).collect::<Option<_>>()?;
            return Some(());
        }
        self.values().zip(other.values()).try_for_each(|(ours, theirs)| sum(ours, theirs).map(drop))?;
        for (ours, theirs) in self.values_mut().zip(other.values()) {
            *ours = sum(ours, theirs)?;
        }
        Some(())
    }

    /// Removes `account` and returns its figure, if any.
    pub fn remove(&mut self, account: &Account) -> Option<Figure> {
        let (removed, index) = (*self.get(account)?, self.index(*account));
        self.present &= !(1 << *account as usize);
        self.figures = [&self.figures[..index], &self.figures[index + 1..]].concat().into();
        Some(removed)
    }

    /// Returns an iterator over the accounts and their figures.
    pub fn iter(&self) -> impl Iterator<Item = (&Account, &Figure)> + Clone {
        let mut remaining = self.present;
        self.figures.iter().map(move |figure| {
            let account = &ACCOUNTS[remaining.trailing_zeros() as usize];
            remaining &= remaining - 1;
            (account, figure)
        })
    }

    /// Returns an iterator over the accounts.
    pub fn keys(&self) -> impl Iterator<Item = &Account> + Clone {
        self.iter().map(|(account, _)| account)
    }

    /// Returns an iterator over the figures.
    #[inline]
    pub fn values(&self) -> impl Iterator<Item = &Figure> + Clone {
        self.figures.iter()
    }

    /// Returns an iterator over mutable references to the figures.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut Figure> {
        self.figures.iter_mut()
    }
}

impl FromIterator<(Account, Figure)> for Accounts {
    fn from_iter<I: IntoIterator<Item = (Account, Figure)>>(figures: I) -> Self {
        let (mut present, mut all) = (0_u16, [Figure::default(); ACCOUNTS.len()]);
        for (account, figure) in figures {
            present |= 1 << account as usize;
            all[account as usize] = figure;
        }
        let mut indices = (0..all.len()).filter(|index| present >> index & 1 == 1);
        let figures =
            (0..present.count_ones()).map(|_| indices.next().map_or_else(Figure::default, |index| all[index]));
        Self { present, figures: figures.collect() }
    }
}

impl fmt::Debug for Accounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl Serialize for Accounts {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

impl<'de> Deserialize<'de> for Accounts {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct AccountsVisitor;

        impl<'de> Visitor<'de> for AccountsVisitor {
            type Value = Accounts;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("accounts with their figures")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Accounts, A::Error> {
                let mut accounts = Accounts::new();
                while let Some((account, figure)) = map.next_entry::<Account, Figure>()? {
                    if accounts.insert(account, figure).is_some() {
                        return Err(A::Error::custom(format_args!("duplicate account `{}`", account.name())));
                    }
                }
                Ok(accounts)
            }
        }

        deserializer.deserialize_map(AccountsVisitor)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Accounts {
        fn checked_add(&self, other: &Self) -> Option<Self> {
            let mut sum = self.clone();
            let added = sum.add(other);
            assert!(added.is_some() || sum == *self, "a failed addition modified the map");
            added.map(|()| sum)
        }
    }

    #[test]
    fn discriminants_match_indices() {
        for (index, account) in ACCOUNTS.into_iter().enumerate() {
            assert_eq!(account as usize, index);
        }
    }

    #[test]
    fn removing_all_accounts_empties_map() {
        let figure = Figure { sum: 7, stations: 1 };
        let mut accounts = Accounts::new();
        assert_eq!(accounts.insert(Account::Valid, figure), None);
        assert_eq!(accounts.get_or_insert(Account::OnList, figure), &figure);
        assert_eq!(accounts.keys().collect::<Vec<_>>(), [&Account::OnList, &Account::Valid]);
        assert_eq!((accounts.contains_key(&Account::Valid), accounts.is_empty()), (true, false));
        assert_eq!((accounts.remove(&Account::OnList), accounts.remove(&Account::Valid)), (Some(figure), Some(figure)));
        assert_eq!((accounts.remove(&Account::Valid), accounts.is_empty()), (None, true));
        assert_eq!(accounts, Accounts::new());
    }

    #[test]
    fn add_merges_accounts() {
        let accounts = |figures: [(Account, u64, u64); 2]| {
            figures
                .into_iter()
                .map(|(account, sum, stations)| (account, Figure { sum, stations }))
                .collect::<Accounts>()
        };
        let sum = accounts([(Account::OnList, 9, 1), (Account::Valid, 7, 1)])
            .checked_add(&accounts([(Account::Invalid, 2, 1), (Account::Valid, 8, 3)]))
            .unwrap();
        let figures: Vec<_> = sum.iter().map(|(account, figure)| (*account, figure.sum, figure.stations)).collect();
        assert_eq!(figures, [(Account::OnList, 9, 1), (Account::Invalid, 2, 1), (Account::Valid, 15, 4)]);
    }

    #[test]
    fn add_detects_overflow() {
        let accounts = |sum, stations| Accounts::from_iter([(Account::Received, Figure { sum, stations })]);
        let one = accounts(1, 1);
        assert_eq!(accounts(u64::MAX - 1, u64::MAX - 1).checked_add(&one), Some(accounts(u64::MAX, u64::MAX)));
        assert_eq!(accounts(u64::MAX, 1).checked_add(&one), None);
        assert_eq!(accounts(1, u64::MAX).checked_add(&one), None);
        assert_eq!(accounts(u64::MAX, u64::MAX).checked_add(&one), None);
    }

    #[test]
    fn values_mut_visits_present_figures() {
        let figure = |sum| Figure { sum, stations: 1 };
        let mut accounts = Accounts::from_iter([(Account::Valid, figure(7)), (Account::OnList, figure(9))]);
        accounts.values_mut().for_each(|figure| figure.sum *= 10);
        assert_eq!(accounts, Accounts::from_iter([(Account::OnList, figure(90)), (Account::Valid, figure(70))]));
        assert_eq!(accounts.values().collect::<Vec<_>>(), [&figure(90), &figure(70)]);
        assert_eq!(accounts.values_mut().count(), 2);
    }

    #[test]
    fn rejects_duplicate_or_unknown_account() {
        let figure = r#"{"sum":7,"stations":1}"#;
        let parse = |text: &str| serde_json::from_str::<Accounts>(text);
        let once = parse(&format!(r#"{{"valid":{figure}}}"#)).unwrap();
        assert_eq!(serde_json::to_string(&once).unwrap(), format!(r#"{{"valid":{figure}}}"#));
        assert!(parse(&format!(r#"{{"valid":{figure},"valid":{figure}}}"#)).is_err());
        assert!(parse(&format!(r#"{{"votes":{figure}}}"#)).is_err());
    }

    #[test]
    fn debug_format_and_type_error() {
        let accounts = Accounts::from_iter([(Account::Valid, Figure { sum: 7, stations: 1 })]);
        assert_eq!(format!("{accounts:?}"), "{Valid: Figure { sum: 7, stations: 1 }}");
        let error = serde_json::from_str::<Accounts>("7").unwrap_err().to_string();
        assert!(error.contains("expected accounts with their figures"), "{error}");
    }
}
