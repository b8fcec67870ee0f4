//! The sources of the election: which rows of which files are ballots of which contest, and how their cells are read.

use std::collections::{BTreeMap, BTreeSet};

use saylau_ingest::grouped::Grouped;

use super::contests::{Contest, Election, Part};
use super::heads::Lie;
use super::names::Meaning;
use super::table::At;
use super::words::{Spoilt, is_marked};
use super::{Asking, Read};

/// One `[[source]]`.
#[derive(Clone)]
pub(crate) struct Source {
    pub files: Vec<String>,
    pub lie: Lie,
    pub headers: Vec<String>,
    /// The contest of all rows; absent where the columns have one that names it.
    pub contest: Option<String>,
    /// The keys of `[source.columns]`, each with its columns.
    pub columns: Vec<(&'static str, Vec<At>)>,
    /// The rows that are its own, and those that are nobody's, by a cell.
    pub only: BTreeMap<usize, BTreeSet<String>>,
    pub skip: BTreeMap<usize, BTreeSet<String>>,
    /// Spellings, each with the identifier of its option.
    pub spellings: BTreeMap<String, String>,
    /// For each option the column of its marks; none where a column names the choice.
    pub options: Vec<(String, usize)>,
    /// The keys of `[source.marks]`, each with its cells.
    pub marks: BTreeMap<&'static str, BTreeSet<String>>,
    pub separator: Option<char>,
    /// How many ballots of its files lack their number.
    pub unnumbered: u64,
}

/// The sources of all contests. `within` has for each table where its numbers begin anew.
pub(super) fn of(
    election: &Election,
    all: &[Read],
    within: &[Vec<usize>],
    grouped: &Grouped,
    asking: &Asking,
) -> Vec<Source> {
    let mut sources = Vec::new();
    for (at, read) in all.iter().enumerate() {
        let parts = election.contests.iter().flat_map(|contest| contest.parts.iter().map(move |part| (contest, part)));
        let parts: Vec<(&Contest, &Part)> = parts.filter(|(_, part)| part.table == at).collect();
        let each: Vec<Source> =
            parts.iter().map(|(contest, part)| read.source(contest, part, election.areas[at], &within[at])).collect();
        let inputs = |part: &Part| {
            let input = |group: &u32| read.table.inputs[*group as usize] as usize;
            part.groups
                .chunk_by(|one, next| input(one) == input(next))
                .map(|run| input(&run[0]))
                .collect::<BTreeSet<_>>()
        };
        let counted: BTreeSet<usize> = read.table.inputs.iter().map(|input| *input as usize).collect();
        // A file without a ballot that can be read is named too, so that its rows are accounted for.
        let mut idle: BTreeSet<usize> = read.files.inputs.clone().filter(|input| !counted.contains(input)).collect();
        let found: Vec<(Source, BTreeSet<usize>)> =
            match Read::by_contest(&parts, &each).filter(|_| asking.choices.contest.is_none()) {
                Some(all) => vec![(all, counted)],
                None => each.into_iter().zip(parts.iter().map(|(_, part)| inputs(part))).collect(),
            };
        for (source, mut inputs) in found {
            inputs.append(&mut idle);
            let mut lies: BTreeMap<&Lie, Vec<String>> = BTreeMap::new();
            for input in inputs {
                lies.entry(&read.files.lies[input - read.files.inputs.start])
                    .or_default()
                    .push(grouped.files[input].head.path.clone());
            }
            for source in read.by_status(source) {
                sources.extend(lies.iter().map(|(lie, files)| Source {
                    files: files.clone(),
                    lie: (*lie).clone(),
                    ..source.clone()
                }));
            }
        }
    }
    sources
}

impl Read {
    /// The columns that name the station: those of the rows, else the place that the ballots are counted in, else the name of the file.
    pub(super) fn station(&self, area: Option<usize>) -> Vec<usize> {
        let Self { table, roles, .. } = self;
        let is_filled = |at: &usize| !table.columns[*at].values.contains(&String::new());
        let place = area.or(roles.region.filter(is_filled));
        let by_file = self.by_file();
        let is_finer = |place: usize| {
            by_file.len() > 1 || table.columns[table.file()].values.len() > table.columns[place].values.len()
        };
        match place {
            _ if !roles.station.is_empty() => roles.station.clone(),
            Some(place) if by_file.is_empty() || !is_finer(place) || !table.fixes(table.file(), place) => {
                // The same number may be that of a constituency in each region.
                roles
                    .region
                    .filter(|region| is_filled(region) && !table.fixes(place, *region))
                    .into_iter()
                    .chain([place])
                    .collect()
            }
            _ => by_file,
        }
    }

    /// The source of one part, without its files.
    fn source(&self, contest: &Contest, part: &Part, area: Option<usize>, within: &[usize]) -> Source {
        let Self { files, table, roles } = self;
        let places = |columns: &[usize]| columns.iter().map(|at| table.columns[*at].at.clone()).collect::<Vec<_>>();
        let choice = &table.columns[part.choice];
        let columns = [
            ("ballot", places(files.serial.number.as_slice())),
            ("ballot_within", places(within)),
            ("station", places(&self.station(area))),
            ("region", places(roles.region.as_slice())),
            ("constituency", places(part.area.as_slice())),
            ("choice", places(Some(part.choice).filter(|_| matches!(choice.at, At::Cell(_))).as_slice())),
        ];
        let values = |at: usize| (at, part.values(&table.columns[at]).map(str::to_owned).collect::<BTreeSet<_>>());
        let told_apart = part.paper.into_iter().chain(roles.round.as_ref().map(|(round, _)| *round));
        let mut source = Source {
            files: Vec::new(),
            lie: files.lies[0].clone(),
            headers: files.headers.clone(),
            contest: Some(contest.id.clone()),
            columns: columns.into_iter().filter(|(_, columns)| !columns.is_empty()).collect(),
            only: told_apart.filter(|at| table.columns[*at].varies()).map(values).collect(),
            skip: table.skip.clone(),
            spellings: BTreeMap::new(),
            options: Vec::new(),
            marks: BTreeMap::new(),
            separator: None,
            unnumbered: table.unnumbered,
        };
        let ids: BTreeMap<&String, &String> =
            contest.papers.iter().flat_map(|paper| &paper.options).map(|one| (&one.name, &one.id)).collect();
        let id = |value: &String| {
            if let Some(Meaning::Name(name)) = contest.meanings.get(value) { ids.get(name).copied() } else { None }
        };
        if let At::Marks(columns) = &choice.at {
            source.options = columns
                .iter()
                .zip(&choice.values)
                .filter_map(|(at, header)| Some((id(header)?.clone(), *at)))
                .collect();
            for cell in columns.iter().flat_map(|at| &table.columns[*at].values).chain([&String::new()]) {
                if let Some(is_marked) = is_marked(cell) {
                    source.marks.entry(if is_marked { "marked" } else { "unmarked" }).or_default().insert(cell.clone());
                }
            }
            return source;
        }
        for (value, meaning) in &contest.meanings {
            match (meaning, id(value)) {
                (Meaning::Spoilt(spoilt), _) => {
                    source.marks.entry(spoilt.key()).or_default().insert(value.clone());
                }
                (Meaning::Several(sign), _) => source.separator = Some(*sign),
                (Meaning::Name(_), id) => {
                    source.spellings.extend(id.filter(|id| *id != value).map(|id| (value.clone(), id.clone())));
                }
            }
        }
        source
    }

    /// One source for all contests, where a column has the identifier of each. With thousands of contests, a source each would take long.
    fn by_contest(parts: &[(&Contest, &Part)], each: &[Source]) -> Option<Source> {
        let paper = parts.first()?.1.paper.filter(|_| parts.len() > 1)?;
        let mut all = Source { contest: None, only: BTreeMap::new(), ..each[0].clone() };
        for ((contest, _), source) in parts.iter().zip(each) {
            let is_named = source.only == BTreeMap::from([(paper, BTreeSet::from([contest.id.clone()]))]);
            if !is_named || source.columns != all.columns || !source.options.is_empty() {
                return None;
            }
            all.spellings.extend(source.spellings.clone());
            all.separator = all.separator.or(source.separator);
            source.marks.iter().for_each(|(key, cells)| all.marks.entry(key).or_default().extend(cells.clone()));
        }
        all.columns.push(("contest", vec![At::Cell(paper)]));
        let mut options = parts.iter().flat_map(|(contest, _)| &contest.papers).flat_map(|paper| &paper.options);
        options.all(|one| !all.spellings.contains_key(&one.id)).then_some(all)
    }

    /// Where a column says which ballots are spoilt, these are a source of their own, in which that column is the choice.
    fn by_status(&self, mut source: Source) -> Vec<Source> {
        let Some((at, is_spoilt)) = &self.roles.status else { return vec![source] };
        let values = |wanted: bool| -> BTreeSet<String> {
            self.table.columns[*at]
                .values
                .iter()
                .zip(is_spoilt)
                .filter(|(_, is)| **is == wanted)
                .map(|(value, _)| value.clone())
                .collect()
        };
        let marks = BTreeMap::from([(Spoilt::Invalid.key(), values(true))]);
        let mut spoilt =
            Source { spellings: BTreeMap::new(), options: Vec::new(), marks, separator: None, ..source.clone() };
        spoilt.columns.retain(|(key, _)| *key != "choice");
        spoilt.columns.push(("choice", vec![At::Cell(*at)]));
        spoilt.only.insert(*at, values(true));
        source.only.insert(*at, values(false));
        vec![source, spoilt]
    }
}
