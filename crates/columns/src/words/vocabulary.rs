//! Loads the vocabulary of `words.txt` into lookup tables.

use std::sync::LazyLock;

use rustc_hash::{FxHashMap, FxHashSet};

use super::{Account, Header, norm};
use crate::headers;

macro_rules! meanings {
    ($($name:ident)*) => {
        /// A vocabulary category other than a [`Header`] or an [`Account`]. `words.txt` explains each above its
        /// entries.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Word {
            $(#[doc = concat!("The texts listed as ", stringify!($name), ".")] $name),*
        }

        const MEANINGS: &[&str] = &[$(stringify!($name)),*];
    };
}

meanings! {
    Abstain Amount Away Before Beside Called Constituency Count District Early Elect Election Flag Hint Hour Joint
    Kind Late Mark Money No Notes Nothing Number Office Pending Person Poll Primary Progress Rank Refusal Remark Reported
    Reporting Rest Round Seats Sex Share Signer Stage Stations Thing Together Unclear Unenrolled Unnamed Unopposed
    Version Way Weight Winner Year Yes
}

impl Word {
    /// Whether a text that is already normalised with [`norm`] is in this category.
    pub fn has(self, said: &str) -> bool {
        WORDS.sets[self as usize].contains(said)
    }

    /// Whether a whole text, once normalised, is in this category.
    pub fn is(self, text: &str) -> bool {
        self.has(&norm(text))
    }

    /// Whether a whole header is in this category, ignoring generic words such as `name` and `number`.
    pub fn heads(self, header: &str) -> bool {
        let said = norm(header);
        self.has(&said) || self.has(&WORDS.bare(&said))
    }

    /// Whether any single word of a text is in this category.
    pub fn is_in(self, text: &str) -> bool {
        norm(text).split(' ').any(|word| self.has(word))
    }

    /// Whether a text begins with a word or phrase of this category.
    pub fn begins(self, text: &str) -> bool {
        let said = norm(text);
        self.has(&said) || said.match_indices(' ').any(|(at, _)| self.has(&said[..at]))
    }

    /// All entries of this category.
    pub(super) fn all(self) -> impl Iterator<Item = &'static str> {
        WORDS.sets[self as usize].iter().map(String::as_str)
    }
}

#[derive(Default)]
pub(super) struct Words {
    pub headers: FxHashMap<String, Header>,
    /// The keys of `headers` that may be a party's name instead when they stand above numbers.
    pub names: FxHashSet<String>,
    pub accounts: FxHashMap<String, Account>,
    /// The entries of each [`Word`] category, indexed by its discriminant.
    sets: Vec<FxHashSet<String>>,
}

/// The rules of `headers.txt` whose keywords are whole texts too, each with its meaning in `words.txt`.
const OF_KEYWORDS: [(&str, &str); 10] = [
    ("station", "place"),
    ("station", "poll"),
    ("region", "place"),
    ("place", "place"),
    ("constituency", "constituency"),
    ("on_list", "electors"),
    ("in_boxes", "ballots"),
    ("valid", "valid"),
    ("invalid", "invalid"),
    ("against-all", "unnamed"),
];

pub(super) static WORDS: LazyLock<Words> = LazyLock::new(|| {
    let mut words = Words { sets: vec![FxHashSet::default(); MEANINGS.len()], ..Words::default() };
    let lines = include_str!("../words.txt").lines().filter(|line| !line.starts_with('#'));
    let lines = lines.filter_map(|line| line.split_once(": "));
    let lines = lines.flat_map(|(said, texts)| {
        let texts = texts.split(", ").map(|text| text.strip_prefix('@').map_or(text, headers::keywords));
        texts.map(|texts| (said.split(' ').next().unwrap_or_default(), texts))
    });
    let listed: FxHashSet<&str> = lines.clone().flat_map(|(_, texts)| texts.split(", ")).collect();
    let keywords = OF_KEYWORDS.into_iter().flat_map(|(rule, meaning)| {
        headers::plain_keywords(rule).filter(|text| !listed.contains(text)).map(move |text| (meaning, text))
    });
    let (generic, others): (Vec<_>, Vec<_>) = lines.partition(|(meaning, _)| *meaning == "kind");
    for (meaning, texts) in generic.into_iter().chain(keywords).chain(others) {
        words.add(meaning, texts);
    }
    // Ambiguous words are not headers: `Other names` are a candidate's, but `Other` means other candidates.
    words.headers.retain(|word, _| !words.sets[Word::Unclear as usize].contains(word));
    words
});

impl Words {
    /// Drops generic words such as `name` and `number` from a normalised text, unless nothing would remain.
    pub fn bare(&self, said: &str) -> String {
        let rest: Vec<&str> = said.split(' ').filter(|word| !self.sets[Word::Kind as usize].contains(*word)).collect();
        if rest.is_empty() { said.to_owned() } else { rest.join(" ") }
    }

    fn add(&mut self, meaning: &str, texts: &str) {
        let (meaning, of_names) = meaning.strip_suffix("-name").map_or((meaning, false), |meaning| (meaning, true));
        let header = match meaning {
            "place" => Some(Header::Place),
            "contest" | "constituency" | "district" => Some(Header::Contest),
            "choice" => Some(Header::Choice),
            "party" => Some(Header::Party),
            "list" => Some(Header::List),
            "votes" => Some(Header::Votes),
            "ballot" => Some(Header::Ballot),
            _ => None,
        };
        let account = match meaning {
            "electors" => Some(Account::Electors),
            "ballots" => Some(Account::Ballots),
            "part" => Some(Account::Part),
            "invalid" => Some(Account::Invalid),
            "valid" => Some(Account::Valid),
            "total" => Some(Account::Total),
            "other" => Some(Account::Other),
            _ => None,
        };
        let set = MEANINGS.iter().position(|name| name.eq_ignore_ascii_case(meaning));
        assert!(header.is_some() || account.is_some() || set.is_some(), "`{meaning}` is no meaning");
        for text in texts.split(", ") {
            // Placeholders may be punctuation, which normalisation would remove.
            let said = if meaning == "nothing" { text.to_owned() } else { norm(text) };
            // Also register the entry without its generic words, unless that form already has a meaning.
            let bare = Some(self.bare(&said))
                .filter(|bare| *bare != said && !self.headers.contains_key(bare) && !self.accounts.contains_key(bare));
            for key in bare.into_iter().chain([said]) {
                if let Some(set) = set {
                    self.sets[set].insert(key.clone());
                }
                if let Some(header) = header {
                    if !of_names {
                        self.names.remove(&key);
                    } else if !self.headers.contains_key(&key) {
                        self.names.insert(key.clone());
                    }
                    self.headers.insert(key, header);
                } else if let Some(account) = account {
                    self.accounts.insert(key, account);
                }
            }
        }
    }
}
