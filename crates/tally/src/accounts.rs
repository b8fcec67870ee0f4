//! Figures by account: a map from [`Account`] to [`Figure`].
//!
//! A nation has hundreds of thousands of counts, most with few accounts or none. So only those that are there take room.

use std::fmt;

use serde::de::{Deserialize, Deserializer, Error, MapAccess, Visitor};
use serde::ser::{Serialize, Serializer};

use crate::count::{Account, Figure};

/// Every account, at its place.
static PLACES: [Account; Account::ALL.len()] = Account::ALL;

/// The accounts that at least one station reported, in the order of a protocol.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Accounts {
    /// A bit for each account that is there.
    known: u16,
    /// Their figures, in their order.
    figures: Box<[Figure]>,
}

impl Accounts {
    /// No accounts.
    pub fn new() -> Self {
        Self::default()
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.known == 0
    }

    /// Whether an account is there.
    pub fn contains_key(&self, account: &Account) -> bool {
        self.known >> (*account as usize) & 1 == 1
    }

    /// The figure of an account.
    pub fn get(&self, account: &Account) -> Option<&Figure> {
        self.contains_key(account).then(|| &self.figures[self.place(*account)])
    }

    /// How many of the accounts before this one are there.
    fn place(&self, account: Account) -> usize {
        (self.known & ((1 << account as usize) - 1)).count_ones() as usize
    }

    /// The figure of an account, which begins with `first` where it is not there yet.
    pub fn get_or_insert(&mut self, account: Account, first: Figure) -> &mut Figure {
        if !self.contains_key(&account) {
            self.insert(account, first);
        }
        &mut self.figures[self.place(account)]
    }

    /// Puts a figure in its place, and gives the one that was there.
    pub fn insert(&mut self, account: Account, figure: Figure) -> Option<Figure> {
        let place = self.place(account);
        if self.contains_key(&account) {
            return Some(std::mem::replace(&mut self.figures[place], figure));
        }
        self.known |= 1 << account as usize;
        self.figures = [&self.figures[..place], &[figure], &self.figures[place..]].concat().into();
        None
    }

    /// Adds the figures of others; where a sum is too large, nothing is changed.
    pub(crate) fn add(&mut self, other: &Self) -> Option<()> {
        let sum = |ours: &Figure, theirs: &Figure| {
            Some(Figure {
                sum: ours.sum.checked_add(theirs.sum)?,
                stations: ours.stations.checked_add(theirs.stations)?,
            })
        };
        if self.known != other.known {
            let own = |account| self.get(account).copied().unwrap_or_default();
            let sums = other.iter().map(|(account, theirs)| Some((*account, sum(&own(account), theirs)?)));
            *self = self.iter().map(|(account, ours)| Some((*account, *ours))).chain(sums).collect::<Option<_>>()?;
            return Some(());
        }
        self.values().zip(other.values()).try_for_each(|(ours, theirs)| sum(ours, theirs).map(drop))?;
        for (ours, theirs) in self.values_mut().zip(other.values()) {
            *ours = sum(ours, theirs)?;
        }
        Some(())
    }

    /// Takes an account away, and gives the figure that was there.
    pub fn remove(&mut self, account: &Account) -> Option<Figure> {
        let (before, place) = (*self.get(account)?, self.place(*account));
        self.known &= !(1 << *account as usize);
        self.figures = [&self.figures[..place], &self.figures[place + 1..]].concat().into();
        Some(before)
    }

    /// The accounts with their figures.
    pub fn iter(&self) -> impl Iterator<Item = (&Account, &Figure)> + Clone {
        let mut left = self.known;
        self.figures.iter().map(move |figure| {
            let account = &PLACES[left.trailing_zeros() as usize];
            left &= left - 1;
            (account, figure)
        })
    }

    /// The accounts.
    pub fn keys(&self) -> impl Iterator<Item = &Account> + Clone {
        self.iter().map(|(account, _)| account)
    }

    /// The figures.
    pub fn values(&self) -> impl Iterator<Item = &Figure> + Clone {
        self.figures.iter()
    }

    /// The figures, to be changed.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut Figure> {
        self.figures.iter_mut()
    }
}

impl FromIterator<(Account, Figure)> for Accounts {
    fn from_iter<I: IntoIterator<Item = (Account, Figure)>>(figures: I) -> Self {
        let (mut known, mut all) = (0_u16, [Figure::default(); PLACES.len()]);
        for (account, figure) in figures {
            known |= 1 << account as usize;
            all[account as usize] = figure;
        }
        let mut there = (0..all.len()).filter(|place| known >> place & 1 == 1);
        let figures = (0..known.count_ones()).map(|_| there.next().map_or_else(Figure::default, |place| all[place]));
        Self { known, figures: figures.collect() }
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
        struct Figures;

        impl<'de> Visitor<'de> for Figures {
            type Value = Accounts;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("accounts with their figures")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Accounts, A::Error> {
                let mut accounts = Accounts::new();
                while let Some((account, figure)) = map.next_entry::<Account, Figure>()? {
                    if accounts.insert(account, figure).is_some() {
                        return Err(A::Error::custom(format_args!("`{}` stands twice", account.name())));
                    }
                }
                Ok(accounts)
            }
        }

        deserializer.deserialize_map(Figures)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Accounts {
        fn plus(&self, other: &Self) -> Option<Self> {
            let mut sum = self.clone();
            let added = sum.add(other);
            assert!(added.is_some() || sum == *self, "a sum that is too large has changed something");
            added.map(|()| sum)
        }
    }

    #[test]
    fn every_account_has_its_own_place() {
        for (place, account) in PLACES.into_iter().enumerate() {
            assert_eq!(account as usize, place);
        }
    }

    #[test]
    fn what_was_taken_away_leaves_nothing() {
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
    fn a_sum_holds_every_account_of_either_side() {
        let of = |figures: [(Account, u64, u64); 2]| {
            figures
                .into_iter()
                .map(|(account, sum, stations)| (account, Figure { sum, stations }))
                .collect::<Accounts>()
        };
        let sum = of([(Account::OnList, 9, 1), (Account::Valid, 7, 1)])
            .plus(&of([(Account::Invalid, 2, 1), (Account::Valid, 8, 3)]))
            .unwrap();
        let figures: Vec<_> = sum.iter().map(|(account, figure)| (*account, figure.sum, figure.stations)).collect();
        assert_eq!(figures, [(Account::OnList, 9, 1), (Account::Invalid, 2, 1), (Account::Valid, 15, 4)]);
    }

    #[test]
    fn there_is_no_sum_where_the_votes_or_the_stations_or_both_are_too_many() {
        let of = |sum, stations| Accounts::from_iter([(Account::Received, Figure { sum, stations })]);
        let one = of(1, 1);
        assert_eq!(of(u64::MAX - 1, u64::MAX - 1).plus(&one), Some(of(u64::MAX, u64::MAX)));
        assert_eq!(of(u64::MAX, 1).plus(&one), None);
        assert_eq!(of(1, u64::MAX).plus(&one), None);
        assert_eq!(of(u64::MAX, u64::MAX).plus(&one), None);
    }

    #[test]
    fn only_the_figures_that_are_there_can_be_changed() {
        let figure = |sum| Figure { sum, stations: 1 };
        let mut accounts = Accounts::from_iter([(Account::Valid, figure(7)), (Account::OnList, figure(9))]);
        accounts.values_mut().for_each(|figure| figure.sum *= 10);
        assert_eq!(accounts, Accounts::from_iter([(Account::OnList, figure(90)), (Account::Valid, figure(70))]));
        assert_eq!(accounts.values().collect::<Vec<_>>(), [&figure(90), &figure(70)]);
        assert_eq!(accounts.values_mut().count(), 2);
    }

    #[test]
    fn an_account_that_stands_twice_is_refused() {
        let figure = r#"{"sum":7,"stations":1}"#;
        let read = |text: &str| serde_json::from_str::<Accounts>(text);
        let once = read(&format!(r#"{{"valid":{figure}}}"#)).unwrap();
        assert_eq!(serde_json::to_string(&once).unwrap(), format!(r#"{{"valid":{figure}}}"#));
        assert!(read(&format!(r#"{{"valid":{figure},"valid":{figure}}}"#)).is_err());
        assert!(read(&format!(r#"{{"votes":{figure}}}"#)).is_err());
    }

    #[test]
    fn accounts_are_shown_as_a_map_and_asked_for_where_something_else_stands() {
        let accounts = Accounts::from_iter([(Account::Valid, Figure { sum: 7, stations: 1 })]);
        assert_eq!(format!("{accounts:?}"), "{Valid: Figure { sum: 7, stations: 1 }}");
        let error = serde_json::from_str::<Accounts>("7").unwrap_err().to_string();
        assert!(error.contains("expected accounts with their figures"), "{error}");
    }
}
