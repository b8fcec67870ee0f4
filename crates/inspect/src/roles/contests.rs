//! Which columns tell the contests of ballots, and which only places.

use std::collections::hash_map::Entry;
use std::collections::{BTreeMap, HashMap, HashSet};

use saylau_cvr::ballot::is_write_in;

use super::{Role, Roles, Why, is_number, says};
use saylau_columns::column::{self, Column, ColumnType};
use saylau_columns::headers::{self, Says};
use saylau_columns::matrix::{MISSING, Matrix};

/// Settles which columns tell contests: offices, and districts in which others stand than elsewhere or of which a
/// station has one for each office. Other districts name places.
pub(super) fn assign(roles: &mut Roles, columns: &[Column], matrix: &Matrix) {
    let of = |role| roles.of(role).into_iter().map(|position| position - 1).collect::<Vec<_>>();
    let rows = Rows { columns, matrix, chosen: of(Role::Choice) };
    let (offices, mut districts) = (of(Role::Contest), [of(Role::Constituency), of(Role::Place)].concat());
    let station = Some(of(Role::Station)).filter(|station| !station.is_empty()).unwrap_or_else(|| of(Role::Region));
    if rows.chosen.is_empty() || (offices.is_empty() && station.len() + districts.len() < 2) {
        return;
    }
    let mut told = Vec::new();
    for office in offices {
        let name = rows.name_of(office, roles);
        roles.columns[office] = (Role::Beside, Why::Values);
        told.extend(name);
    }
    rows.with_districts(&mut told, &mut districts, station);
    for at in told {
        let why = if says(&columns[at]) == Some(Says::Contest) { Why::Header } else { Why::Values };
        roles.columns[at] = (Role::Contest, why);
    }
}

/// Ballots that name their choice.
struct Rows<'a> {
    columns: &'a [Column],
    matrix: &'a Matrix,
    /// The columns that name them.
    chosen: Vec<usize>,
}

impl Rows<'_> {
    /// The column with the names of an office that is a code, or else its own.
    fn name_of(&self, office: usize, roles: &Roles) -> Option<usize> {
        let names = |at: &usize| {
            self.columns[*at].kind == ColumnType::Text
                && roles.columns[*at].0 == Role::Unknown
                && follows(self.matrix, &[office], *at)
                && follows(self.matrix, &[*at], office)
        };
        let is_code = is_number(&self.columns[office]) && self.columns[office].distinct > 1;
        (0..self.columns.len()).find(|at| is_code && names(at)).or(Some(office))
    }

    /// Adds to the columns that tell contests the districts that do.
    fn with_districts(&self, told: &mut Vec<usize>, districts: &mut Vec<usize>, mut station: Vec<usize>) {
        while let Some((own, next)) =
            districts.iter().filter_map(|&at| Some((self.own_people(told, at)?, at))).max_by_key(|(own, _)| *own)
            && own > 50
        {
            told.push(next);
            districts.retain(|at| *at != next);
        }
        if station.is_empty() {
            // The finest of the others is the station's.
            let filled = districts.iter().copied().filter(|&at| self.columns[at].blank == 0);
            station.extend(filled.max_by_key(|&at| self.columns[at].distinct));
        }
        let office = [station.as_slice(), told].concat();
        let offices = self.matrix.different(&office);
        let of_office = |place: &usize| {
            let with = self.matrix.different(&[office.as_slice(), &[*place]].concat());
            // Where nobody stands in two of them, a row or two may have a wrong one.
            let strays = if self.own_people(told, *place).is_none() { offices / 10 + 1 } else { 0 };
            self.columns[*place].distinct == 1 || (!follows(self.matrix, &station, *place) && with <= offices + strays)
        };
        let free = districts.iter().copied().filter(|place| !told.is_empty() && !station.contains(place));
        let more: Vec<usize> = free.filter(of_office).collect();
        told.extend(more);
    }

    /// How many of a hundred people stand in one place of a column only, among the offices for which people stand in several: where most do, each place
    /// holds a contest of its own. Answers and names written in are no people; nothing where none stand in several.
    fn own_people(&self, offices: &[usize], place: usize) -> Option<usize> {
        let (columns, matrix) = (self.columns, self.matrix);
        let answers = self.chosen.iter().flat_map(|&at| &columns[at].values).map(|(text, _)| text);
        let nobody: HashSet<u64> = answers
            .filter(|text| headers::read(text).is_some() || is_write_in(text))
            .map(|text| column::comparable(text))
            .collect();
        let mut met: BTreeMap<Vec<u64>, HashMap<Vec<u64>, HashSet<u64>>> = BTreeMap::new();
        for row in 0..matrix.rows() {
            let cells = |of: &[usize]| of.iter().map(|&at| matrix.columns[at][row]).collect::<Vec<_>>();
            let (person, at) = (cells(&self.chosen), matrix.columns[place][row]);
            if at != MISSING && person[0] != MISSING && !person.iter().any(|cell| nobody.contains(cell)) {
                met.entry(cells(offices)).or_default().entry(person).or_default().insert(at);
            }
        }
        let (mut own, mut all) = (0, 0);
        for people in met.values() {
            if people.values().flatten().collect::<HashSet<_>>().len() > 1 {
                own += people.values().filter(|places| places.len() == 1).count();
                all += people.len();
            }
        }
        (own * 100).checked_div(all)
    }
}

/// Whether a column has one value wherever some others are the same, and these are the same in several rows.
fn follows(matrix: &Matrix, others: &[usize], column: usize) -> bool {
    let mut values: HashMap<Vec<u64>, u64> = HashMap::new();
    let mut again = 0;
    for row in 0..matrix.rows() {
        let value = matrix.columns[column][row];
        let key = others.iter().map(|&other| matrix.columns[other][row]).collect();
        match values.entry(key) {
            Entry::Occupied(known) if *known.get() != value => return false,
            Entry::Occupied(_) => again += 1,
            Entry::Vacant(free) => drop(free.insert(value)),
        }
    }
    again > 0
}
