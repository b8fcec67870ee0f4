//! Builds the `[[source]]` entries of `election.toml`: which rows of which files belong to which contest, and how their
//! cells are read.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::words::choices::is_sentence;
use saylau_draft::words::{Spoilt, heads_blank, is_marked};
use saylau_ingest::grouped::Grouped;
use saylau_sheets::form::{Form, Holds, Keep, Marker, Position, Question};
use saylau_statement::compile::{BallotSource, ColumnSource, CsvDialect, Reader};

use crate::compile::source::Source;
use crate::propose::BallotContext;
use crate::propose::ballots::BallotSet;
use crate::propose::ballots::contests::{Contest, Election, Part};
use crate::propose::ballots::names::Meaning;
use crate::propose::ballots::places::Spellings;
use crate::propose::sample::FileSet;
use crate::propose::sample::questions::UNTITLED;

/// Settings shared by all ballot sources of an election.
pub struct SourceSettings<'s> {
    /// For each ballot set, the columns within whose values the ballot numbers restart.
    pub within: &'s [Vec<usize>],
    pub places: &'s Spellings,
    /// Whether the scanner should check voter codes for duplicates as it does ballot numbers, where possible.
    pub scans_voters: bool,
    /// Whether a question that a voter left empty is a blank ballot.
    pub has_all_contests: bool,
}

/// Builds one source for each form and each export.
pub fn from_surveys(election: &Election, all: &[BallotSet], shared: &SourceSettings) -> Vec<Source> {
    let of = |(at, read): (usize, &BallotSet)| {
        let parts = election.contests.iter().flat_map(|contest| contest.parts.iter().map(move |part| (contest, part)));
        let mut reader = Reader {
            form: read.files.form.as_ref().map(|guess| guess.form.clone()),
            lacks_numbers: read.files.lacks_numbers,
            has_all_contests: shared.has_all_contests && !read.is_from_system(),
            ..Reader::default()
        };
        let mut whole: Option<BallotSource> = None;
        for (contest, part) in parts.filter(|(_, part)| part.table == at) {
            let source = read.source(contest, part, election.areas[at], (&shared.within[at], shared.places));
            let name = part.groups().next().and_then(|group| read.contest_in_file(group))?.name.clone();
            reader.contests.push((name, contest.id.clone()));
            let names: BTreeSet<&String> =
                contest.papers.iter().flat_map(|paper| &paper.options).map(|one| &one.name).collect();
            let whole = whole.get_or_insert_with(|| BallotSource {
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
        let mut blank = source.marks.get(Spoilt::Blank.key()).into_iter().flatten();
        reader.has_abstentions = !read.is_from_system() && blank.any(|choice| heads_blank(choice));
        // A voter's rows are merged before ballots are filtered, so the form itself must drop the filtered rows.
        if let Some(form) = reader.form.as_mut().filter(|form| form.keep == Some(Keep::Together)) {
            let cells =
                read.table.left_out.keys().map(|(at, cell)| Marker { column: Position(*at), equals: cell.clone() });
            form.not_ballots.extend(cells);
        }
        Some(read.files.as_source(read.split_by_status(BallotSource { reader: Some(reader), ..source })))
    };
    all.iter().enumerate().filter(|(_, read)| read.survey.is_some()).filter_map(of).collect()
}

/// Builds the sources for the ballots that the scanner grouped.
pub fn from_groups(
    election: &Election,
    all: &[BallotSet],
    shared: &SourceSettings,
    grouped: &Grouped,
    asking: &BallotContext,
) -> Vec<BallotSource> {
    let mut sources = Vec::new();
    for (at, read) in all.iter().enumerate().filter(|(_, read)| read.survey.is_none()) {
        let within = &shared.within[at];

        let parts = election.contests.iter().flat_map(|contest| contest.parts.iter().map(move |part| (contest, part)));
        let parts: Vec<(&Contest, &Part)> = parts.filter(|(_, part)| part.table == at).collect();
        let each: Vec<BallotSource> = parts
            .iter()
            .map(|(contest, part)| read.source(contest, part, election.areas[at], (within, shared.places)))
            .collect();
        let needs_form = read.needs_form(within, shared.scans_voters)
            || parts.iter().any(|(contest, _)| read.has_option_as_spoilt(contest, election));
        let inputs = |part: &Part| {
            let input = |group: &u32| read.table.inputs[*group as usize] as usize;
            part.groups
                .chunk_by(|one, next| input(one) == input(next))
                .map(|run| input(&run[0]))
                .collect::<BTreeSet<_>>()
        };
        let counted: BTreeSet<usize> = read.table.inputs.iter().map(|input| *input as usize).collect();
        // List files without a readable ballot too, so that their rows are accounted for.
        let mut idle: BTreeSet<usize> = read.files.inputs.clone().filter(|input| !counted.contains(input)).collect();
        let found: Vec<(BallotSource, BTreeSet<usize>)> = match BallotSet::merge_contests(&parts, &each)
            .filter(|_| asking.choices.contest.is_none() && !needs_form)
        {
            Some(all) => vec![(all, counted)],
            None => each.into_iter().zip(parts.iter().map(|(_, part)| inputs(part))).collect(),
        };
        for (source, mut inputs) in found {
            inputs.append(&mut idle);
            let mut dialects: BTreeMap<&CsvDialect, Vec<String>> = BTreeMap::new();
            for input in inputs {
                dialects
                    .entry(&read.files.dialects[input - read.files.inputs.start])
                    .or_default()
                    .push(grouped.files[input].head.path.clone());
            }
            for source in read.split_by_status(source) {
                let source = if needs_form { read.as_form(source) } else { source };
                sources.extend(dialects.iter().map(|(dialect, files)| BallotSource {
                    files: files.clone(),
                    dialect: (*dialect).clone(),
                    ..source.clone()
                }));
            }
        }
    }
    sources
}

impl BallotSet {
    /// Builds the source for one `part` of a contest, leaving its list of files empty.
    fn source(
        &self,
        contest: &Contest,
        part: &Part,
        area: Option<usize>,
        (within, spelled): (&[usize], &Spellings),
    ) -> BallotSource {
        let Self { files, table, roles, .. } = self;
        let places = |columns: &[usize]| columns.iter().map(|at| table.columns[*at].at.clone()).collect::<Vec<_>>();
        let choice = &table.columns[part.choice];
        let columns = [
            ("ballot", places(files.serial.number.as_slice())),
            ("ballot_within", places(within)),
            ("station", places(&self.station(area))),
            ("region", places(roles.region.as_slice())),
            ("constituency", places(part.area.as_slice())),
            ("choice", places(Some(part.choice).filter(|_| matches!(choice.at, ColumnSource::Cell(_))).as_slice())),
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
        let mut skip: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
        let private: BTreeSet<&String> =
            files.strays.iter().filter(|stray| !stray.is_public()).map(|stray| &stray.label).collect();
        for (at, label) in table.skip.iter().flat_map(|(at, labels)| labels.iter().map(move |label| (*at, label))) {
            let rules = if is_sentence(label) || private.contains(label) { &mut left_out } else { &mut skip };
            rules.entry(at).or_default().insert(label.clone());
        }
        let told_apart = part.paper.into_iter().chain(roles.round.as_ref().map(|(round, _)| *round));
        let mut source = BallotSource {
            dialect: files.dialects[0].clone(),
            headers: files.headers.clone(),
            contest: Some(contest.id.clone()),
            columns: columns.into_iter().filter(|(_, columns)| !columns.is_empty()).collect(),
            only: told_apart.filter(|at| table.columns[*at].varies()).map(values).collect(),
            skip,
            unnumbered: table.unnumbered,
            left_out,
            places: spelled.clone(),
            ..BallotSource::default()
        };
        let ids: BTreeMap<&String, &String> =
            contest.papers.iter().flat_map(|paper| &paper.options).map(|one| (&one.name, &one.id)).collect();
        let id = |value: &String| {
            if let Some(Meaning::Name(name)) = contest.meanings.get(value) { ids.get(name).copied() } else { None }
        };
        if let ColumnSource::Marks(columns) = &choice.at {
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
            // Tellers write why a ballot is spoilt across its empty fields.
            for column in columns.iter().map(|at| &table.columns[*at]) {
                let mut reasons: Vec<bool> = column.spoilt.iter().map(Option::is_some).collect();
                let with_vote = table.groups().filter(|group| choice.spoilt[choice.code(*group)].is_none());
                with_vote.for_each(|group| reasons[column.code(group)] = false);
                let reasons = column.values.iter().zip(reasons).filter(|(_, is_reason)| *is_reason);
                source.marks.entry("unmarked").or_default().extend(reasons.map(|(cell, _)| cell.clone()));
            }
            return source;
        }
        for (value, meaning) in &contest.meanings {
            match (meaning, id(value)) {
                // That is how another file of this vote has its rows with several marks.
                (Meaning::Spoilt(Spoilt::Overvoted), _) if value.is_empty() => {}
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

    /// Whether a word for a spoilt ballot is on the ballot paper too: `No` under `Valid`, or a listed name that `--invalid`
    /// gives. The scanner would count it as a vote.
    fn has_option_as_spoilt(&self, contest: &Contest, election: &Election) -> bool {
        let rulings =
            self.roles.status.iter().flat_map(|(at, is_spoilt)| self.table.columns[*at].values.iter().zip(is_spoilt));
        let rulings: BTreeSet<&String> =
            rulings.filter(|(_, is_spoilt)| **is_spoilt).map(|(ruling, _)| ruling).collect();
        let mut names =
            contest.papers.iter().flat_map(|paper| &paper.options).flat_map(|option| [&option.id, &option.name]);
        let is_spoilt = |round: &Contest, name: &String| matches!(round.meanings.get(name), Some(Meaning::Spoilt(_)));
        // Votes for a listed candidate who is not in the runoff are invalid there alone.
        let runoff = election.contests.iter().find(|other| other.follows.as_ref() == Some(&contest.id));
        names.any(|name| {
            rulings.contains(name)
                || (is_spoilt(contest, name) && !runoff.is_some_and(|runoff| is_spoilt(runoff, name)))
        })
    }

    /// Whether the voter column serves as the scanner's ballot number.
    pub fn numbers_voters(&self) -> bool {
        self.files.serial.number.is_some_and(|at| self.files.voters.columns.contains(&Position(at)))
    }

    /// Whether these ballots need the form reader. The scanner only compares bytes: it applies no weights, sees no
    /// mark but those of the choices, and cannot choose among a voter's ballots.
    pub(super) fn needs_form(&self, within: &[usize], scans_voters: bool) -> bool {
        let FileSet { voters, serial, is_whole, .. } = &self.files;
        let is_scanned =
            self.numbers_voters() && voters.keep.is_none() && scans_voters && (!is_whole || !within.is_empty());
        voters.weight.is_some()
            || self.roles.abstentions.is_some()
            || serial.keeps_numbers
            || !(voters.columns.is_empty() || is_scanned)
    }

    /// Converts `source` into a form with one question, because only the form reader supports voters and weights.
    fn as_form(&self, mut source: BallotSource) -> BallotSource {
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
        let abstentions = self.roles.abstentions.filter(|_| !source.options.is_empty());
        let abstentions = abstentions.map(|at| (self.files.headers[at].clone(), at));
        let has_abstentions = abstentions.is_some();
        source.marks.extend(abstentions.iter().map(|(header, _)| (Spoilt::Blank.key(), [header.clone()].into())));
        for (id, at) in std::mem::take(&mut source.options).into_iter().chain(abstentions) {
            question.holds = Holds::Marks;
            question.candidates.push(id);
            question.columns.push(Position(at));
        }
        let choices = source.columns.extract_if(.., |(key, _)| *key == "choice").flat_map(|(_, columns)| columns);
        question
            .columns
            .extend(choices.filter_map(|at| if let ColumnSource::Cell(at) = at { Some(Position(at)) } else { None }));
        let mut voter = voters.columns.clone();
        if self.numbers_voters() {
            let within =
                source.columns.extract_if(.., |(key, _)| key.starts_with("ballot")).flat_map(|(_, columns)| columns);
            voter = within
                .filter_map(|at| if let ColumnSource::Cell(at) = at { Some(Position(at)) } else { None })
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
        BallotSource { reader: Some(Reader { form: Some(form), has_abstentions, ..Reader::default() }), ..source }
    }

    /// Merges the sources of all contests into one, if a column holds each row's contest id. With thousands of
    /// contests, a source for each would be slow.
    fn merge_contests(parts: &[(&Contest, &Part)], each: &[BallotSource]) -> Option<BallotSource> {
        let paper = parts.first()?.1.paper.filter(|_| parts.len() > 1)?;
        let mut all = BallotSource { contest: None, only: BTreeMap::new(), ..each[0].clone() };
        for ((contest, _), source) in parts.iter().zip(each) {
            let is_named = source.only == BTreeMap::from([(paper, BTreeSet::from([contest.id.clone()]))]);
            if !is_named || source.columns != all.columns || !source.options.is_empty() {
                return None;
            }
            all.spellings.extend(source.spellings.clone());
            all.separator = all.separator.or(source.separator);
            source.marks.iter().for_each(|(key, cells)| all.marks.entry(key).or_default().extend(cells.clone()));
        }
        all.columns.push(("contest", vec![ColumnSource::Cell(paper)]));
        let mut options = parts.iter().flat_map(|(contest, _)| &contest.papers).flat_map(|paper| &paper.options);
        options.all(|one| !all.spellings.contains_key(&one.id)).then_some(all)
    }

    /// If there is a status column, splits the spoilt ballots off into a second source, which reads that column as the
    /// choice.
    fn split_by_status(&self, mut source: BallotSource) -> Vec<BallotSource> {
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
            BallotSource { spellings: BTreeMap::new(), options: Vec::new(), marks, separator: None, ..source.clone() };
        if let Some(form) = spoilt.reader.as_mut().and_then(|reader| reader.form.as_mut()) {
            spoilt.marks.clear();
            for question in &mut form.questions {
                *question = Question {
                    title: question.title.clone(),
                    contest: question.contest,
                    columns: vec![Position(*at)],
                    invalid: values(true).into_iter().collect(),
                    ..Question::default()
                };
            }
        } else {
            spoilt.columns.retain(|(key, _)| *key != "choice");
            spoilt.columns.push(("choice", vec![ColumnSource::Cell(*at)]));
        }
        spoilt.only.insert(*at, values(true));
        source.only.insert(*at, values(false));
        vec![source, spoilt]
    }
}
