//! Resolves the column names in a table's description to column indices.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use saylau_i18n::message::msg;
use saylau_manifest::{ContestSelector, ElectionFile, Purpose, Rule, VersionSource};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::sheet::Sheet;
use saylau_tally::count::Account;
use saylau_tally::mapping::{self, Mapping, Meaning};
use saylau_tally::text::Id;
use toml::Spanned;

use super::interner::Interner;
use super::rows::{Context, fixed_contest};
use super::select::{MatchedColumn, select};
use crate::count::groups;
use crate::count::readers::mapping::{add_columns, spellings};

/// The indices of the columns that name a row's contest, station, region, constituency and version.
#[derive(Default)]
pub(crate) struct PlaceColumns {
    pub contest: Vec<usize>,
    pub station: Vec<usize>,
    pub region: Option<usize>,
    pub constituency: Option<usize>,
    pub version: Option<usize>,
    /// The column of `--by`. It does not count as read.
    pub group: Option<usize>,
}

impl PlaceColumns {
    fn iter(&self) -> impl Iterator<Item = &usize> {
        self.contest.iter().chain(&self.station).chain(&self.region).chain(&self.constituency).chain(&self.version)
    }

    /// Returns the index of the rightmost of these columns.
    pub(super) fn last(&self) -> usize {
        self.iter().copied().chain(self.group).max().unwrap_or(0)
    }
}

/// The columns that together name one choice, and the columns that contain its votes.
pub(crate) struct ChoiceColumns {
    pub choice: Vec<usize>,
    pub votes: Vec<usize>,
}

/// A choice or account whose figure is a sum of columns; a column flagged `true` is subtracted.
pub(crate) struct SummedColumns {
    pub choice: u32,
    pub is_account: bool,
    pub columns: Vec<(usize, bool)>,
}

/// The resolved columns and row filters of a described table.
pub(crate) struct TotalsColumns {
    pub place: PlaceColumns,
    pub parts: Vec<usize>,
    pub groups: Vec<ChoiceColumns>,
    pub sums: Vec<SummedColumns>,
    pub empty: Vec<String>,
    pub empty_is_zero: bool,
    /// Whether a row with an empty cell of votes is kept as an unreported figure.
    pub keeps_empty: bool,
    /// The number of cells up to the last one that is read or is known to be numeric.
    pub width: usize,
    /// Whether the source maps an empty choice cell to an option or account.
    pub allows_empty_choice: bool,
    pub keep: Vec<(usize, Vec<String>)>,
    pub drop: Vec<(usize, Vec<String>)>,
    pub total: Vec<(usize, Vec<String>)>,
    /// The further columns that a layout reads.
    pub layout_columns: Vec<usize>,
    /// The numeric columns that the source declares not to be votes.
    pub not_votes: Vec<usize>,
}

impl TotalsColumns {
    /// Returns the indices of all columns that are read.
    pub(super) fn used(&self) -> Vec<usize> {
        let groups = self.groups.iter().flat_map(|group| group.choice.iter().chain(&group.votes));
        let sums = self.sums.iter().flat_map(|sum| sum.columns.iter().map(|(column, _)| column));
        let rules = [&self.keep, &self.drop, &self.total].into_iter().flatten().map(|(column, _)| column);
        self.place
            .iter()
            .chain(groups)
            .chain(sums)
            .chain(rules)
            .chain(&self.parts)
            .chain(&self.layout_columns)
            .copied()
            .collect()
    }
}

/// Returns the index of the first column that matches a name or pattern.
pub(super) fn first_column(sheet: &Sheet, name: &Spanned<ColumnName>, file: &ElectionFile) -> Result<usize, Error> {
    Ok(select(sheet, name, file, &BTreeSet::new())?[0].1)
}

/// Resolves all columns of a description against a sheet's header, and builds the mapping that the result reports.
pub(super) fn columns(cx: &Context, sheet: &Sheet, texts: &mut Interner) -> Result<(TotalsColumns, Mapping), Error> {
    let Context { file, settings, source, description } = *cx;
    let resolve_all = |names: &[Spanned<ColumnName>]| {
        names.iter().map(|name| first_column(sheet, name, file)).collect::<Result<Vec<_>, _>>()
    };
    let resolve_optional =
        |name: &Option<Spanned<ColumnName>>| name.as_ref().map(|name| first_column(sheet, name, file)).transpose();
    let contest = match &source.contest {
        ContestSelector::Columns(names) => resolve_all(names)?,
        ContestSelector::Fixed(_) | ContestSelector::File => Vec::new(),
    };
    let (region, constituency) = (resolve_optional(&source.region)?, resolve_optional(&source.constituency)?);
    let version = match source.versions.as_ref().map(|versions| &versions.source) {
        Some(VersionSource::Column(name)) => Some(first_column(sheet, name, file)?),
        Some(VersionSource::Fixed(_)) | None => None,
    };
    let station = [resolve_all(&source.station)?, resolve_all(&source.station_else)?].concat();
    let group = groups::column(source, sheet, file, [region, constituency]);
    let place = PlaceColumns { contest, station, region, constituency, version, group };
    let parts = resolve_all(&description.parts)?;
    let groups = resolve_groups(cx, sheet)?;
    let rules = |rules: &[Rule]| {
        let rule = |(name, texts): &Rule| Ok((first_column(sheet, name, file)?, texts.clone()));
        rules.iter().map(rule).collect::<Result<Vec<_>, Error>>()
    };
    let layout = if groups.is_empty() { mapping::Layout::Wide } else { mapping::Layout::Long };
    let mut mapping = Mapping::new(description.layout.unwrap_or(layout));
    mapping.check = source.purpose == Purpose::Check;
    mapping.contest = fixed_contest(source).map(|contest| settings.election.contests[contest].id.clone());
    add_columns(&mut mapping, sheet, Meaning::Contest, place.contest.iter().copied());
    add_columns(&mut mapping, sheet, Meaning::Station, place.station.iter().copied());
    add_columns(&mut mapping, sheet, Meaning::Region, place.region);
    add_columns(&mut mapping, sheet, Meaning::Constituency, place.constituency);
    add_columns(&mut mapping, sheet, Meaning::Version, place.version);
    add_columns(&mut mapping, sheet, Meaning::Option, groups.iter().flat_map(|group| &group.choice).copied());
    add_columns(&mut mapping, sheet, Meaning::Votes, groups.iter().flat_map(|group| &group.votes).copied());
    mapping.choices = spellings(&description.choices);
    let mut columns = TotalsColumns {
        keep: rules(&description.keep)?,
        drop: rules(&description.drop)?,
        total: rules(&description.total)?,
        not_votes: indices(&select_all(cx, sheet, &source.not_votes)?),
        place,
        parts,
        groups,
        width: 0,
        sums: Vec::new(),
        layout_columns: Vec::new(),
        empty: description.empty.clone(),
        empty_is_zero: description.empty_is_zero,
        keeps_empty: description.checks_gaps,
        allows_empty_choice: description.choices.contains_key(""),
    };
    columns.sums = resolve_sums(cx, sheet, texts, &columns, &mut mapping)?;
    let cells = columns
        .used()
        .into_iter()
        .chain(columns.not_votes.iter().copied())
        .filter(|index| sheet.mapped(*index).position.is_some());
    columns.width = cells.max().map_or(0, |last| last + 1);
    Ok((columns, mapping))
}

/// Resolves the `choice` and `votes` columns. A pattern that matches several columns yields one choice for each text
/// that its `*` matches.
fn resolve_groups(context: &Context, sheet: &Sheet) -> Result<Vec<ChoiceColumns>, Error> {
    let Context { file, description, .. } = *context;
    let (choice, votes) =
        (select_all(context, sheet, &description.choice)?, select_all(context, sheet, &description.votes)?);
    if votes.is_empty() {
        return Ok(Vec::new());
    }
    // With a single choice, several vote columns are summed.
    if choice.iter().all(|columns| columns.len() == 1)
        && !description.choice.iter().any(|name| name.get_ref().is_pattern(sheet.headers()))
    {
        return Ok(vec![ChoiceColumns { choice: indices(&choice), votes: indices(&votes) }]);
    }
    let captures: Vec<&str> = match choice.iter().chain(&votes).find(|columns| columns.len() > 1) {
        Some(matches) => matches.iter().map(|(star, _)| star.as_str()).collect(),
        None => vec![""],
    };
    let columns_for = |columns: &[Vec<MatchedColumn>], star: &str, names: &[Spanned<ColumnName>]| {
        let column = |(columns, name): (&Vec<MatchedColumn>, &Spanned<ColumnName>)| {
            match columns.as_slice() {
                // A column named without `*` is shared by all choices.
                [(_, only)] if captures.len() == 1 || !name.get_ref().is_pattern(sheet.headers()) => Ok(*only),
                matches => {
                    matches.iter().find(|(other, _)| other == star).map(|(_, column)| *column).ok_or_else(|| {
                        file.error_at(name.span(), msg!("no-column-matches", name = name.get_ref(), star))
                            .help(msg!("hint-column-wildcard"))
                    })
                }
            }
        };
        columns.iter().zip(names).map(column).collect::<Result<Vec<_>, Error>>()
    };
    let group = |star: &&str| {
        let votes = columns_for(&votes, star, &description.votes)?;
        Ok(ChoiceColumns { choice: columns_for(&choice, star, &description.choice)?, votes })
    };
    captures.iter().map(group).collect()
}

/// Returns the columns that match each of `names`.
fn select_all(
    context: &Context,
    sheet: &Sheet,
    names: &[Spanned<ColumnName>],
) -> Result<Vec<Vec<MatchedColumn>>, Error> {
    names.iter().map(|name| select(sheet, name, context.file, &BTreeSet::new())).collect()
}

fn indices(matches: &[Vec<MatchedColumn>]) -> Vec<usize> {
    matches.iter().flatten().map(|(_, column)| *column).collect()
}

/// Resolves the columns of `[source.figures]` and records them in `mapping`.
fn resolve_sums(
    context: &Context,
    sheet: &Sheet,
    texts: &mut Interner,
    columns: &TotalsColumns,
    mapping: &mut Mapping,
) -> Result<Vec<SummedColumns>, Error> {
    let Context { file, description, .. } = *context;
    let mut used: BTreeSet<usize> = columns.used().into_iter().chain(columns.not_votes.iter().copied()).collect();
    let mut sums = Vec::new();
    let (wildcards, named): (Vec<_>, Vec<_>) = description.figures.iter().partition(|(name, _)| name.get_ref() == "*");
    let mut unique: FxHashMap<&str, Option<usize>> = FxHashMap::default();
    for (index, header) in sheet.headers().iter().enumerate() {
        unique.entry(header).and_modify(|known| *known = None).or_insert(Some(index));
    }
    for (name, terms_spec) in named {
        let mut terms = Vec::new();
        for term in terms_spec {
            // Use the index, because a linear search of the header is too slow with thousands of candidates.
            if let ColumnName::Header(header) = term.get_ref()
                && !header.starts_with('-')
                && let Some(Some(column)) = unique.get(header.trim())
            {
                terms.push((*column, false));
                continue;
            }
            let (term, minus) = strip_minus(sheet, term)?;
            terms.extend(select(sheet, &term, file, &BTreeSet::new())?.into_iter().map(|(_, column)| (column, minus)));
        }
        used.extend(terms.iter().map(|(column, _)| *column));
        let label = description.meaning(name.get_ref());
        let account = Account::from_name(label);
        let mapped: Vec<_> = terms.iter().map(|(column, _)| sheet.mapped(*column)).collect();
        match (account, Id::new(label), mapped.as_slice()) {
            (Some(account), ..) => {
                mapping.accounts.insert(account, mapped);
            }
            (None, Ok(id), [only]) => {
                mapping.options.insert(id, only.clone());
            }
            _ => {}
        }
        sums.push(SummedColumns {
            choice: texts.intern(name.get_ref()),
            is_account: account.is_some(),
            columns: terms,
        });
    }
    for name in wildcards.iter().flat_map(|(_, terms_spec)| terms_spec) {
        for (star, column) in select(sheet, name, file, &used)?.into_iter().filter(|(_, column)| !used.contains(column))
        {
            let label = if star.is_empty() { sheet.column_name(column) } else { star };
            let canonical = description.meaning(&label);
            if let Ok(id) = Id::new(canonical) {
                mapping.options.entry(id).or_insert_with(|| sheet.mapped(column));
            }
            let is_account = Account::from_name(canonical).is_some();
            sums.push(SummedColumns { choice: texts.intern(&label), is_account, columns: vec![(column, false)] });
        }
    }
    Ok(sums)
}

/// Strips the leading `-` that marks a column to subtract, and returns whether it was present. The name is unchanged if
/// a header actually starts with `-`.
fn strip_minus(sheet: &Sheet, name: &Spanned<ColumnName>) -> Result<(Spanned<ColumnName>, bool), Error> {
    if let ColumnName::Header(header) = name.get_ref()
        && let Some(rest) = header.strip_prefix('-')
        && sheet.named(header)?.is_none()
    {
        return Ok((Spanned::new(name.span(), ColumnName::Header(rest.to_owned())), true));
    }
    Ok((name.clone(), false))
}
