//! Reads the table of `--candidates`.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_ingest::import::{self, ImportError, Role, words};
use saylau_sources::error::Error;

use super::SideTable;
use super::facts::{FactColumns, Facts, Withdrawal};
use crate::names::{area_key, match_key, visible};
use crate::options::request::Request;

/// A candidate or party list from the table of candidates.
#[derive(Clone)]
pub(crate) struct Candidate {
    pub name: String,
    /// The code that the files may write instead of the name.
    pub code: Option<String>,
    pub constituency: Option<String>,
    pub party: Option<String>,
    pub facts: Facts,
}

impl From<Candidate> for import::Candidate {
    fn from(Candidate { name, code, constituency, facts, .. }: Candidate) -> Self {
        Self { name, code, constituency, has_withdrawn: facts.withdrawal == Some(Withdrawal::BeforeVote) }
    }
}

/// Finds candidates by name or code.
pub(crate) struct CandidateIndex<'c> {
    /// The last candidate with each name or code, in the whole table (`None`) and in each constituency.
    by_place: BTreeMap<Option<String>, BTreeMap<String, &'c Candidate>>,
}

impl<'c> CandidateIndex<'c> {
    pub(crate) fn new(all: &'c [Candidate]) -> Self {
        let mut by_place: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
        for candidate in all {
            let keys = candidate
                .code
                .as_deref()
                .map(match_key)
                .into_iter()
                .chain([match_key(&candidate.name), candidate.name.clone()]);
            let entries: Vec<_> = keys.map(|key| (key, candidate)).collect();
            if let Some(constituency) = &candidate.constituency {
                by_place.entry(Some(area_key(constituency))).or_default().extend(entries.clone());
            }
            by_place.entry(None).or_default().extend(entries);
        }
        Self { by_place }
    }

    /// Returns a function that finds the candidates of a constituency. The exact name wins over a similar one, and then
    /// a candidate of this constituency over a namesake elsewhere.
    pub(crate) fn in_constituency(&self, constituency: &str) -> impl Fn(&str) -> Option<&'c Candidate> + use<'_, 'c> {
        let places = [Some(area_key(constituency)), None].map(|place| self.by_place.get(&place));
        let find = move |key: &str| places.iter().flatten().find_map(|names| names.get(key)).copied();
        move |name| find(name).or_else(|| find(&match_key(name)))
    }
}

/// The indices of the columns of a table of candidates.
#[derive(Default)]
struct Columns {
    name: usize,
    code: Option<usize>,
    constituency: Option<usize>,
    party: Option<usize>,
    facts: FactColumns,
    has_header: bool,
}

impl SideTable {
    /// Reads the table as a ballot paper.
    pub(crate) fn candidates(&self, request: &Request) -> Result<Vec<Candidate>, ImportError> {
        let Columns { name, code, constituency, party, facts, has_header } = Columns::find(self)?;
        let used: Vec<usize> =
            [Some(name), code, constituency, party].into_iter().flatten().chain(facts.all()).collect();
        self.check_unused(&used, request)?;
        let is_error = |cell: &&String| cell.starts_with('#') && (cell.ends_with(['!', '?']) || *cell == "#N/A");
        for (row, line) in self.rows.iter().zip(&self.lines) {
            if let Some(cell) = used.iter().map(|index| &row[*index]).find(is_error) {
                return Err(self.error(msg!("spreadsheet-error-cell", line, cell), msg!("hint-correct-file")).into());
            }
        }
        let cell = |row: &[String], index: Option<usize>| {
            index.map(|index| visible(&row[index])).filter(|cell| !cell.is_empty())
        };
        let candidate = |(row, facts): (&Vec<String>, Facts)| {
            Some(Candidate {
                facts,
                // A party list may have its name only in the party column.
                name: cell(row, Some(name)).or_else(|| cell(row, party))?,
                code: cell(row, code),
                constituency: cell(row, constituency),
                party: cell(row, party),
            })
        };
        let rows = &self.rows[usize::from(has_header)..];
        let mut all: Vec<Candidate> = rows.iter().zip(facts.read(self, rows)?).filter_map(candidate).collect();
        if all.is_empty() {
            return Err(self.error(msg!("candidate-table-empty"), msg!("hint-candidate-rows")).into());
        }
        let (mut names, mut codes) = (BTreeMap::<_, BTreeSet<_>>::new(), BTreeMap::<_, BTreeSet<_>>::new());
        for candidate in &all {
            names.entry((&candidate.constituency, &candidate.code)).or_default().insert(&candidate.name);
            codes.entry((&candidate.constituency, &candidate.name)).or_default().insert(&candidate.code);
        }
        let is_ambiguous = |candidate: &Candidate| names[&(&candidate.constituency, &candidate.code)].len() > 1;
        if let Some(code) = all
            .iter()
            .filter(|candidate| candidate.code.is_some() && is_ambiguous(candidate))
            .find_map(|candidate| candidate.code.as_ref())
        {
            return Err(self.error(msg!("code-ambiguous", code), msg!("hint-unique-codes")).into());
        }
        let namesakes: Vec<bool> =
            all.iter().map(|candidate| codes[&(&candidate.constituency, &candidate.name)].len() > 1).collect();
        // Namesakes with different codes are different people.
        for (candidate, _) in all.iter_mut().zip(namesakes).filter(|(_, is_namesake)| *is_namesake) {
            candidate.name = format!("{} ({})", candidate.name, candidate.code.as_deref().unwrap_or_default());
        }
        Ok(all)
    }
}

impl Columns {
    /// Finds the columns by their headers. A single column of names needs no header.
    fn find(table: &SideTable) -> Result<Self, Error> {
        let (header, facts) = (&table.rows[0], FactColumns::find(table));
        let others = || table.columns().filter(|index| !facts.all().contains(index));
        let is_code = |index: &usize| words::has(&header[*index], "identifier-header") && !table.is_place(*index);
        let with_role = |role| others().find(|index| table.role(*index) == Some(role) && !is_code(index));
        let party = with_role(Role::Party);
        let is_name = |index: &usize| {
            words::has(&header[*index], "name-header")
                && !is_code(index)
                && !table.is_place(*index)
                && Some(*index) != party
        };
        let (labelled, chosen) = (others().find(is_name), with_role(Role::Choice));
        let has_codes =
            |index: &usize| table.rows[1..].iter().all(|row| row[*index].contains(|c: char| c.is_ascii_digit()));
        let numbered = chosen.filter(|index| labelled.is_some_and(|labelled| labelled != *index) && has_codes(index));
        let chosen = if numbered.is_none() { chosen } else { None };
        let Some(name) = chosen.or(labelled).or(party) else {
            let no_names_error = || table.error(msg!("candidate-column-missing"), msg!("hint-candidate-columns"));
            return (header.len() == 1).then(Self::default).ok_or_else(no_names_error);
        };
        let code = others().find(|index| is_code(index) && !table.is_row_number(*index)).or(numbered);
        let code = code.or_else(|| others().rfind(|index| table.is_row_number(*index)));
        let place = |role| others().find(|index| table.role(*index) == Some(role));
        let constituency = [Role::Constituency, Role::Place, Role::Region].into_iter().find_map(place);
        // `Green Party` may be the first of a single column of names.
        let has_header = header.len() > 1 || Some(name) != party || words::is(&header[0], "party-header");
        Ok(Self { name, code, constituency, party: party.filter(|index| *index != name), facts, has_header })
    }
}
