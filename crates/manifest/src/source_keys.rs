//! Typed access to the keys that sources of different layouts share.

use std::collections::BTreeMap;

use crate::manifest::{
    ColumnName, OneOrMany, Purpose, RulesFormat, SkipFormat, SourceFormat, Spanned, Spellings, unspanned,
};

type Columns = Option<OneOrMany<ColumnName>>;

/// The keys that every source has.
#[expect(missing_docs, reason = "the fields are the keys of the same name")]
pub struct SourceKeys<'s> {
    pub files: &'s mut Vec<Spanned<String>>,
    pub purpose: &'s mut Purpose,
    pub contest: &'s mut Option<Spanned<String>>,
    pub contest_columns: &'s mut Columns,
    pub station: &'s mut Columns,
    pub region: &'s mut Option<Spanned<ColumnName>>,
    pub constituency: &'s mut Option<Spanned<ColumnName>>,
}

/// Evaluates `$value` for a source with one of the `$layout`s, or else `$other`.
macro_rules! with_layout {
    ($source:expr, $($layout:ident)|+ ($format:ident) => $value:expr, $other:expr) => {
        match $source {
            $(Self::$layout($format) => {
                let $format = $format.get_mut();
                $value
            })+
            _ => $other,
        }
    };
}

macro_rules! keys {
    ($format:ident, $files:expr) => {{
        let columns = $format.columns.get_mut();
        SourceKeys {
            files: &mut $files.0,
            purpose: &mut $format.purpose,
            contest: &mut $format.contest,
            contest_columns: &mut columns.contest,
            station: &mut columns.station,
            region: &mut columns.region,
            constituency: &mut columns.constituency,
        }
    }};
}

/// Returns a column as the key of a row filter, or `None` if it is taken from the file's name.
fn filter_key(column: &ColumnName) -> Option<Spanned<String>> {
    match column {
        ColumnName::Header(header) => Some(unspanned(header.clone())),
        ColumnName::Position(position) => Some(unspanned(position.to_string())),
        ColumnName::File(_) => None,
    }
}

fn extend_rule(rules: &mut RulesFormat, column: Spanned<String>, cells: OneOrMany<String>) {
    rules.entry(column).or_default().0.extend(cells.0);
}

/// Moves each entry whose key is renamed by `ids`, and removes these keys from `rest`.
fn rename_keys<T>(
    map: &mut BTreeMap<Spanned<String>, T>,
    ids: &BTreeMap<String, String>,
    rest: &mut BTreeMap<String, String>,
) {
    let rename = |(old, value): (Spanned<String>, T)| {
        rest.remove(old.get_ref());
        (ids.get(old.get_ref()).cloned().map_or(old, unspanned), value)
    };
    *map = std::mem::take(map).into_iter().map(rename).collect();
}

impl SourceFormat {
    /// Returns the keys that every source has.
    ///
    /// # Panics
    ///
    /// Panics for [`Self::KindMismatch`], which a parsed election never has.
    pub fn keys(&mut self) -> SourceKeys<'_> {
        if let Self::Totals(format) = self {
            let format = format.get_mut();
            return keys!(format, format.files.get_or_insert(unspanned(OneOrMany(Vec::new()))).get_mut());
        }
        with_layout!(self, Wide | Columns | Long | Choice | Marks | Cvr | Form(format) => keys!(format, format.files), unreachable!())
    }

    /// Returns `true` if the source reads this file.
    pub fn reads(&mut self, file: &str) -> bool {
        self.keys().files.iter().any(|pattern| saylau_sources::folder::matches_pattern(pattern.get_ref(), file))
    }

    /// Returns `true` if the rows are ballots.
    pub fn has_ballots(&self) -> bool {
        matches!(self, Self::Choice(_) | Self::Marks(_) | Self::Cvr(_) | Self::Form(_))
    }

    /// Returns the contests in the files with their identifiers, if the layout names them.
    pub fn contests(&mut self) -> Option<&mut Spellings> {
        with_layout!(self, Cvr | Form(format) => Some(&mut format.contests).filter(|named| !named.is_empty()), None)
    }

    /// Returns `true` if the source may have rows of this contest.
    pub fn may_supply(&mut self, contest: &str) -> bool {
        self.keys().contest.as_ref().is_none_or(|id| id.get_ref() == contest)
            && self.contests().is_none_or(|named| named.values().any(|id| id.get_ref() == contest))
    }

    /// Returns the columns in which the ballot numbers restart, if the ballots have numbers.
    pub fn ballot_within(&mut self) -> Option<&mut Columns> {
        with_layout!(self, Choice | Marks | Cvr | Form(format) => {
            let columns = format.columns.get_mut();
            columns.ballot.as_ref().map(|_| &mut columns.ballot_within)
        }, None)
    }

    /// Skips the rows that have one of `cells` in `column`. Returns `false` if that is no column of the file.
    pub fn skip_rows(&mut self, column: ColumnName, cells: OneOrMany<String>) -> bool {
        let Some(key) = filter_key(&column) else { return false };
        if let Self::Totals(format) = self {
            let format = format.get_mut();
            extend_rule(&mut format.drop, key, cells);
            return true;
        }
        let rule =
            unspanned(SkipFormat { column: unspanned(column), equals: Some(cells), starts_with: None, empty: None });
        with_layout!(self, Wide | Columns | Long | Choice | Marks | Cvr | Form(format) => format.skip.push(rule), ());
        true
    }

    /// Skips the rows of totals instead of comparing them with the other rows.
    pub fn skip_totals(&mut self) {
        with_layout!(self, Totals(format) => for (column, cells) in std::mem::take(&mut format.total) {
            extend_rule(&mut format.drop, column, cells);
        }, ());
    }

    /// Returns a source for only the rows of the contest `old`, as the contest `new`, if columns name the contests.
    pub fn restricted(&self, old: &str, new: &str) -> Option<Self> {
        let mut copy = self.clone();
        let columns = copy.keys().contest_columns.take()?.0;
        let cells = columns.iter().zip(old.splitn(columns.len(), '/'));
        let kept: RulesFormat = cells
            .map(|(column, cell)| Some((filter_key(column.get_ref())?, OneOrMany::from_iter([cell.to_owned()]))))
            .collect::<Option<_>>()?;
        *copy.keys().contest = Some(unspanned(new.to_owned()));
        // Only a profile names contests by columns, and its sources are descriptions.
        with_layout!(&mut copy, Totals(format) => (format.keep, format.other_contests) = (kept, None), return None);
        Some(copy)
    }

    /// Renames options. `ids` maps their old identifiers to the new ones.
    pub fn rename_options(&mut self, ids: &BTreeMap<String, String>) {
        let mut in_cells = ids.clone();
        with_layout!(&mut *self, Totals(format) => rename_keys(&mut format.figures, ids, &mut in_cells), ());
        with_layout!(&mut *self, Marks(format) => format.options.iter_mut().for_each(|own| rename_keys(own, ids, &mut in_cells)), ());
        let spellings = with_layout!(self, Totals | Choice | Cvr | Form(format) => &mut format.choices, return);
        for id in spellings.values_mut().map(Spanned::get_mut) {
            *id = ids.get(id).unwrap_or(id).clone();
        }
        for (old, new) in in_cells {
            spellings.entry(unspanned(old)).or_insert(unspanned(new));
        }
    }
}
