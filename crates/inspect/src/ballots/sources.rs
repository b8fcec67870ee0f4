//! The sources of the election: which rows of which files are ballots of which contest, and how their cells are read.

use std::collections::{BTreeMap, BTreeSet};

use saylau_ingest::grouped::Grouped;
use saylau_sheets::form::{Form, Holds, Keep, Marker, Position, Question};

use super::contests::{Contest, Election, Part};
use super::names::Meaning;
use super::places::Spellings;
use super::table::At;
use super::{Asking, Read};
use crate::describe::Files;
use crate::describe::heads::Lie;
use crate::describe::questions::UNTITLED;
use crate::describe::words::{Spoilt, is_marked};

/// One `[[source]]`.
#[derive(Clone, Default)]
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
    /// The cells by which `--only` and `--skip` leave rows out.
    pub left_out: BTreeMap<usize, BTreeSet<String>>,
    pub places: Spellings,
    /// The reader that it needs, where the scanner is not enough.
    pub reader: Option<Reader>,
}

/// How ballots are read that have voters, weights or a way of their own.
#[derive(Clone, Default)]
pub(crate) struct Reader {
    /// Absent for an export.
    pub form: Option<Form>,
    /// Each contest by its name in the files, with its identifier.
    pub contests: Vec<(String, String)>,
    /// Whether some ballots may lack their number.
    pub lacks_numbers: bool,
}

/// What holds for the sources of all files.
pub(super) struct Shared<'s> {
    /// For each table where its numbers begin anew.
    pub within: &'s [Vec<usize>],
    pub places: &'s Spellings,
    /// Whether the scanner compares the codes of voters as it does numbers, where it can.
    pub scans_voters: bool,
}

/// The source of each form and export.
pub(super) fn of_surveys(election: &Election, all: &[Read], shared: &Shared) -> Vec<crate::source::Source> {
    let of = |(at, read): (usize, &Read)| {
        let parts = election.contests.iter().flat_map(|contest| contest.parts.iter().map(move |part| (contest, part)));
        let mut reader = Reader {
            form: read.files.form.as_ref().map(|guess| guess.form.clone()),
            lacks_numbers: read.files.lacks_numbers,
            contests: Vec::new(),
        };
        let mut whole: Option<Source> = None;
        for (contest, part) in parts.filter(|(_, part)| part.table == at) {
            let source = read.source(contest, part, election.areas[at], (&shared.within[at], shared.places));
            let name = part.groups().next().and_then(|group| read.contest_in_file(group))?.name.clone();
            reader.contests.push((name, contest.id.clone()));
            let names: BTreeSet<&String> =
                contest.papers.iter().flat_map(|paper| &paper.options).map(|one| &one.name).collect();
            let whole = whole.get_or_insert_with(|| Source {
                contest: None,
                only: BTreeMap::new(),
                spellings: BTreeMap::new(),
                ..source.clone()
            });
            whole.spellings.extend(source.spellings.into_iter().filter(|(spelling, _)| !names.contains(spelling)));
            source.marks.into_iter().for_each(|(key, cells)| whole.marks.entry(key).or_default().extend(cells));
        }
        let mut source = whole?;
        source.marks.values_mut().for_each(|cells| _ = cells.remove(""));
        // The rows of one voter are put together before any ballot is passed over.
        if let Some(form) = reader.form.as_mut().filter(|form| form.keep == Some(Keep::Together)) {
            let cells =
                read.table.left_out.keys().map(|(at, cell)| Marker { column: Position(*at), equals: cell.clone() });
            form.not_ballots.extend(cells);
        }
        Some(read.files.as_source(Source { reader: Some(reader), ..source }))
    };
    all.iter().enumerate().filter(|(_, read)| read.survey.is_some()).filter_map(of).collect()
}

/// The sources of all ballots that the scanner has grouped.
pub(super) fn of_groups(
    election: &Election,
    all: &[Read],
    shared: &Shared,
    grouped: &Grouped,
    asking: &Asking,
) -> Vec<Source> {
    let mut sources = Vec::new();
    for (at, read) in all.iter().enumerate().filter(|(_, read)| read.survey.is_none()) {
        let (within, needs_form) = (&shared.within[at], read.needs_form(&shared.within[at], shared.scans_voters));
        let parts = election.contests.iter().flat_map(|contest| contest.parts.iter().map(move |part| (contest, part)));
        let parts: Vec<(&Contest, &Part)> = parts.filter(|(_, part)| part.table == at).collect();
        let each: Vec<Source> = parts
            .iter()
            .map(|(contest, part)| read.source(contest, part, election.areas[at], (within, shared.places)))
            .collect();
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
            match Read::by_contest(&parts, &each).filter(|_| asking.choices.contest.is_none() && !needs_form) {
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
                let source = if needs_form { read.as_form(source) } else { source };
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
    fn source(
        &self,
        contest: &Contest,
        part: &Part,
        area: Option<usize>,
        (within, spelled): (&[usize], &Spellings),
    ) -> Source {
        let Self { files, table, roles, .. } = self;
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
        let values = |at: usize| {
            let mut values: BTreeSet<String> = part.values(&table.columns[at]).map(str::to_owned).collect();
            values.extend(
                spelled
                    .iter()
                    .filter(|(_, usual)| values.contains(*usual))
                    .map(|(cell, _)| cell.clone())
                    .collect::<Vec<_>>(),
            );
            (at, values)
        };
        let mut left_out: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
        table.left_out.keys().for_each(|(at, cell)| _ = left_out.entry(*at).or_default().insert(cell.clone()));
        let told_apart = part.paper.into_iter().chain(roles.round.as_ref().map(|(round, _)| *round));
        let mut source = Source {
            lie: files.lies[0].clone(),
            headers: files.headers.clone(),
            contest: Some(contest.id.clone()),
            columns: columns.into_iter().filter(|(_, columns)| !columns.is_empty()).collect(),
            only: told_apart.filter(|at| table.columns[*at].varies()).map(values).collect(),
            skip: table.skip.clone(),
            unnumbered: table.unnumbered,
            left_out,
            places: spelled.clone(),
            ..Source::default()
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

    /// Whether a number or a voter tells one ballot from another.
    pub(super) fn finds_repeats(&self) -> bool {
        self.files.serial.number.is_some() || !self.files.voters.columns.is_empty()
    }

    /// Whether the column that the scanner takes for the number is that of the voters.
    pub(super) fn numbers_voters(&self) -> bool {
        self.files.serial.number.is_some_and(|at| self.files.voters.columns.contains(&Position(at)))
    }

    /// Whether the ballots are more than the scanner can count. It compares bytes, and keeps no ballot of a voter rather than another.
    pub(super) fn needs_form(&self, within: &[usize], scans_voters: bool) -> bool {
        let Files { voters, serial, is_whole, .. } = &self.files;
        let is_scanned =
            self.numbers_voters() && voters.keep.is_none() && scans_voters && (!is_whole || !within.is_empty());
        voters.weight.is_some() || serial.keeps_numbers || !(voters.columns.is_empty() || is_scanned)
    }

    /// The same source as a form with one question, for only the reader of forms knows voters and weights.
    fn as_form(&self, mut source: Source) -> Source {
        let voters = &self.files.voters;
        let mut cells = |key: &str| {
            source.marks.remove(key).into_iter().flatten().filter(|cell| !cell.is_empty()).collect::<Vec<_>>()
        };
        let mut question = Question {
            title: UNTITLED.to_owned(),
            same: cells("marked").into_iter().filter(|cell| cell != "1").map(|cell| (cell, "1".to_owned())).collect(),
            blank: [cells("blank"), cells("unmarked")].concat(),
            invalid: cells("invalid"),
            overvoted: cells("overvoted"),
            separator: source.separator.take().map(String::from),
            ..Question::default()
        };
        for (id, at) in std::mem::take(&mut source.options) {
            question.holds = Holds::Marks;
            question.candidates.push(id);
            question.columns.push(Position(at));
        }
        let choices = source.columns.extract_if(.., |(key, _)| *key == "choice").flat_map(|(_, columns)| columns);
        question.columns.extend(choices.filter_map(|at| if let At::Cell(at) = at { Some(Position(at)) } else { None }));
        let mut voter = voters.columns.clone();
        if self.numbers_voters() {
            let within =
                source.columns.extract_if(.., |(key, _)| key.starts_with("ballot")).flat_map(|(_, columns)| columns);
            voter = within
                .filter_map(|at| if let At::Cell(at) = at { Some(Position(at)) } else { None })
                .chain(voter)
                .collect::<BTreeSet<_>>()
                .into_iter()
                .collect();
            source.unnumbered = 0;
        }
        let form = Form {
            header_rows: 1,
            voter,
            keep: voters.keep,
            weight: voters.weight,
            questions: vec![question],
            ..Form::default()
        };
        Source { reader: Some(Reader { form: Some(form), ..Reader::default() }), ..source }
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
