//! Resolves the column names in a table's description to column indices.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use saylau_definition::{ContestOf, ElectionFile, Purpose, Rule};
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::error::Error;
use saylau_sheets::sheet::Sheet;
use saylau_tally::count::Account;
use saylau_tally::mapping::{self, Column, Mapping, Meaning};
use saylau_tally::message::say;
use saylau_tally::text::Id;
use toml::Spanned;

use super::interner::Interner;
use super::rows::Context;
use super::select::{MatchedColumn, select};

/// The indices of the columns that name a row's contest, station, region and constituency.
#[derive(Clone, Debug)]
pub(super) struct PlaceColumns {
    pub contest: Vec<usize>,
    pub station: Vec<usize>,
    pub region: Option<usize>,
    pub constituency: Option<usize>,
}

impl PlaceColumns {
    /// The index of the rightmost of these columns.
    pub(super) fn last(&self) -> usize {
        let Self { contest, station, region, constituency } = self;
        contest.iter().chain(station).chain(region).chain(constituency).copied().max().unwrap_or(0)
    }
}

/// The columns that together name one choice, and the columns that hold its votes.
pub(super) struct ChoiceColumns {
    pub choice: Vec<usize>,
    /// Each column with its "subtract" flag, which is always false here.
    pub votes: Vec<(usize, bool)>,
}

/// A choice or account whose figure is a sum of columns; a column flagged `true` is subtracted.
pub(super) struct SummedColumns {
    pub choice: u32,
    pub is_account: bool,
    pub columns: Vec<(usize, bool)>,
}

/// The resolved columns and row filters of a described table.
pub(super) struct DescribedColumns {
    pub place: PlaceColumns,
    pub parts: Vec<usize>,
    pub groups: Vec<ChoiceColumns>,
    pub sums: Vec<SummedColumns>,
    pub empty: Vec<String>,
    pub empty_is_zero: bool,
    /// The number of cells up to the last one that is read or known to hold a number.
    pub width: usize,
    /// Whether the source maps an empty choice cell to an option or account.
    pub takes_nameless: bool,
    pub keep: Vec<(usize, Vec<String>)>,
    pub drop: Vec<(usize, Vec<String>)>,
    pub total: Vec<(usize, Vec<String>)>,
}

impl DescribedColumns {
    /// The indices of all columns that are read, including `merged`.
    pub(super) fn used(&self, merged: &[usize]) -> Vec<usize> {
        let PlaceColumns { contest, station, region, constituency } = &self.place;
        let votes = |group: &ChoiceColumns| group.votes.iter().map(|(column, _)| *column).collect::<Vec<_>>();
        let groups: Vec<usize> =
            self.groups.iter().flat_map(|group| [group.choice.clone(), votes(group)].concat()).collect();
        let sums = self.sums.iter().flat_map(|sum| sum.columns.iter().map(|(column, _)| column));
        let rules = [&self.keep, &self.drop, &self.total].into_iter().flatten().map(|(column, _)| column);
        let place = contest.iter().chain(station).chain(region).chain(constituency);
        place.chain(&groups).chain(sums).chain(rules).chain(&self.parts).chain(merged).copied().collect()
    }
}

/// The index of the first column that matches a name or pattern.
pub(super) fn first_column(sheet: &Sheet, name: &Spanned<ColumnName>, file: &ElectionFile) -> Result<usize, Error> {
    Ok(select(sheet, name, file, &BTreeSet::new())?[0].1)
}

/// Resolves all columns of a description against a sheet's header, and builds the mapping that the result reports.
pub(super) fn columns(
    given: &Context,
    sheet: &Sheet,
    texts: &mut Interner,
) -> Result<(DescribedColumns, Mapping), Error> {
    let Context { file, settings, source, description } = *given;
    let all = |names: &[Spanned<ColumnName>]| {
        names.iter().map(|name| first_column(sheet, name, file)).collect::<Result<Vec<_>, _>>()
    };
    let first =
        |name: &Option<Spanned<ColumnName>>| name.as_ref().map(|name| first_column(sheet, name, file)).transpose();
    let contest = match &source.contest {
        ContestOf::Columns(names) => all(names)?,
        ContestOf::Source(_) | ContestOf::File => Vec::new(),
    };
    let (region, constituency) = (first(&source.region)?, first(&source.constituency)?);
    let place = PlaceColumns { contest, station: all(&source.station)?, region, constituency };
    let parts = all(&description.parts)?;
    let groups = groups(given, sheet)?;
    let rules = |rules: &[Rule]| {
        let rule = |(name, texts): &Rule| Ok((first_column(sheet, name, file)?, texts.clone()));
        rules.iter().map(rule).collect::<Result<Vec<_>, Error>>()
    };
    let layout = if groups.is_empty() { mapping::Layout::Wide } else { mapping::Layout::Long };
    let mut mapping = Mapping::new(layout);
    mapping.check = source.purpose == Purpose::Check;
    if let ContestOf::Source(contest) = source.contest {
        mapping.contest = Some(settings.election.contests[contest].id.clone());
    }
    let told =
        |columns: &mut dyn Iterator<Item = usize>| columns.map(|column| sheet.mapped(column)).collect::<Vec<_>>();
    let votes = &mut groups.iter().flat_map(|group| group.votes.iter().map(|(column, _)| *column));
    let choice = &mut groups.iter().flat_map(|group| group.choice.iter().copied());
    for (meaning, columns) in [
        (Meaning::Contest, told(&mut place.contest.iter().copied())),
        (Meaning::Station, told(&mut place.station.iter().copied())),
        (Meaning::Region, told(&mut place.region.into_iter())),
        (Meaning::Constituency, told(&mut place.constituency.into_iter())),
        (Meaning::Option, told(choice)),
        (Meaning::Votes, told(votes)),
    ] {
        if !columns.is_empty() {
            mapping.columns.insert(meaning, columns);
        }
    }
    mapping.choices = crate::readers::mapping::spellings(&description.choices);
    let mut columns = DescribedColumns {
        keep: rules(&description.keep)?,
        drop: rules(&description.drop)?,
        total: rules(&description.total)?,
        place,
        parts,
        groups,
        width: 0,
        sums: Vec::new(),
        empty: description.empty.clone(),
        empty_is_zero: description.empty_is_zero,
        takes_nameless: description.choices.contains_key(""),
    };
    columns.sums = sums(given, sheet, texts, &columns, &mut mapping)?;
    let cells = columns.used(&not_votes(given, sheet)?).into_iter().filter(|at| sheet.mapped(*at).position.is_some());
    columns.width = cells.max().map_or(0, |last| last + 1);
    Ok((columns, mapping))
}

/// Resolves the `choice` and `votes` columns. A pattern that matches several columns yields one choice for each text
/// that its `*` matches.
fn groups(given: &Context, sheet: &Sheet) -> Result<Vec<ChoiceColumns>, Error> {
    let Context { file, description, .. } = *given;
    let none = BTreeSet::new();
    let selected = |names: &[Spanned<ColumnName>]| {
        names.iter().map(|name| select(sheet, name, file, &none)).collect::<Result<Vec<_>, _>>()
    };
    let (choice, votes) = (selected(&description.choice)?, selected(&description.votes)?);
    if votes.is_empty() {
        return Ok(Vec::new());
    }
    // With a single choice, several vote columns are summed.
    if choice.iter().all(|columns| columns.len() == 1)
        && !description.choice.iter().any(|name| name.get_ref().is_pattern(sheet.headers()))
    {
        let all = |columns: &[Vec<MatchedColumn>]| columns.concat().into_iter().map(|(_, column)| column);
        return Ok(vec![ChoiceColumns {
            choice: all(&choice).collect(),
            votes: all(&votes).map(|column| (column, false)).collect(),
        }]);
    }
    let stars: Vec<&str> = match choice.iter().chain(&votes).find(|columns| columns.len() > 1) {
        Some(several) => several.iter().map(|(star, _)| star.as_str()).collect(),
        None => vec![""],
    };
    let of = |columns: &[Vec<MatchedColumn>], star: &str, names: &[Spanned<ColumnName>]| {
        let column = |(columns, name): (&Vec<MatchedColumn>, &Spanned<ColumnName>)| {
            match columns.as_slice() {
            // A column named without `*` is shared by all choices.
            [(_, only)] if stars.len() == 1 || !name.get_ref().is_pattern(sheet.headers()) => Ok(*only),
            several => several.iter().find(|(other, _)| other == star).map(|(_, column)| *column).ok_or_else(|| {
                file.complain(name.span(), say!("no column is {} with `{star}` for `*`", name.get_ref()))
                    .help(say!("the columns of each choice are found by what stands for `*`, which must be the same in all of them"))
            }),
        }
        };
        columns.iter().zip(names).map(column).collect::<Result<Vec<_>, Error>>()
    };
    let group = |star: &&str| {
        let votes = of(&votes, star, &description.votes)?.into_iter().map(|column| (column, false)).collect();
        Ok(ChoiceColumns { choice: of(&choice, star, &description.choice)?, votes })
    };
    stars.iter().map(group).collect()
}

/// The indices of the numeric columns that the source declares not to be votes.
pub(super) fn not_votes(given: &Context, sheet: &Sheet) -> Result<Vec<usize>, Error> {
    let selected = given.source.not_votes.iter().map(|name| select(sheet, name, given.file, &BTreeSet::new()));
    Ok(selected.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().map(|(_, column)| column).collect())
}

/// Resolves the columns of `[source.figures]` and records them in `mapping`.
fn sums(
    given: &Context,
    sheet: &Sheet,
    texts: &mut Interner,
    columns: &DescribedColumns,
    mapping: &mut Mapping,
) -> Result<Vec<SummedColumns>, Error> {
    let Context { file, description, .. } = *given;
    let mut taken: BTreeSet<usize> = columns.used(&[]).into_iter().chain(not_votes(given, sheet)?).collect();
    let mut sums = Vec::new();
    let (each, named): (Vec<_>, Vec<_>) = description.figures.iter().partition(|(name, _)| name.get_ref() == "*");
    let mut unique: FxHashMap<&str, Option<usize>> = FxHashMap::default();
    for (at, header) in sheet.headers().iter().enumerate() {
        unique.entry(header).and_modify(|known| *known = None).or_insert(Some(at));
    }
    for (name, written) in named {
        let mut of_sum = Vec::new();
        for one in written {
            // A search of the header for each of thousands of candidates would take too long.
            if let ColumnName::Header(header) = one.get_ref()
                && !header.starts_with('-')
                && let Some(Some(column)) = unique.get(header.trim())
            {
                of_sum.push((*column, false));
                continue;
            }
            let (one, minus) = strip_minus(sheet, one)?;
            of_sum.extend(select(sheet, &one, file, &BTreeSet::new())?.into_iter().map(|(_, column)| (column, minus)));
        }
        taken.extend(of_sum.iter().map(|(column, _)| *column));
        let called = description.choices.get(name.get_ref()).unwrap_or(name.get_ref());
        let account = Account::from_name(called);
        let told: Vec<Column> = of_sum.iter().map(|(column, _)| sheet.mapped(*column)).collect();
        match (account, Id::new(called.as_str()), told.as_slice()) {
            (Some(account), ..) => drop(mapping.accounts.insert(account, told)),
            (None, Ok(id), [only]) => drop(mapping.options.insert(id, only.clone())),
            _ => {}
        }
        sums.push(SummedColumns {
            choice: texts.intern(name.get_ref()),
            is_account: account.is_some(),
            columns: of_sum,
        });
    }
    for name in each.iter().flat_map(|(_, written)| written) {
        for (star, column) in
            select(sheet, name, file, &taken)?.into_iter().filter(|(_, column)| !taken.contains(column))
        {
            let called = if star.is_empty() { sheet.column_name(column) } else { star };
            let meant = description.choices.get(&called).unwrap_or(&called);
            if let Ok(id) = Id::new(meant.as_str()) {
                mapping.options.entry(id).or_insert_with(|| sheet.mapped(column));
            }
            let is_account = Account::from_name(meant).is_some();
            sums.push(SummedColumns { choice: texts.intern(&called), is_account, columns: vec![(column, false)] });
        }
    }
    Ok(sums)
}

/// Strips the leading `-` that marks a column to subtract, and returns whether there was one. A header that really
/// starts with `-` is left alone.
fn strip_minus(sheet: &Sheet, name: &Spanned<ColumnName>) -> Result<(Spanned<ColumnName>, bool), Error> {
    if let ColumnName::Header(header) = name.get_ref()
        && let Some(rest) = header.strip_prefix('-')
        && sheet.named(header)?.is_none()
    {
        return Ok((Spanned::new(name.span(), ColumnName::Header(rest.to_owned())), true));
    }
    Ok((name.clone(), false))
}
