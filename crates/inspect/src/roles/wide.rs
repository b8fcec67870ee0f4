//! What the columns of figures mean where a row is the protocol of a station.

use saylau_tally::count::Account;

use super::{Role, Roles, Why};
use saylau_columns::headers::Says;
use saylau_columns::matrix::{MISSING, Matrix};
use saylau_columns::relations::{Compared, Relation};

/// Assigns the lines of a protocol that no header explains.
pub(super) fn assign(roles: &mut Roles, says: &[Option<Says>], matrix: &Matrix, relations: &[Relation]) {
    if roles.of(Role::Option).is_empty() {
        propose(roles, says, relations);
    }
    let valid = valid(roles, matrix, relations);
    one_column_an_account(roles, valid);
    boxes(roles, relations);
    issued_outside(roles, relations);
    ballots(roles, says, matrix);
    blank_ones(roles, matrix);
}

/// Where no reading says who is voted for, the parts of the longest sum are shown as the options. Nothing is counted by that.
fn propose(roles: &mut Roles, says: &[Option<Says>], relations: &[Relation]) {
    let sums =
        relations.iter().filter(|sum| sum.comparison == Compared::Equal && sum.left.len() == 1).map(|sum| &sum.right);
    let sums = sums.filter(|parts| parts.len() > 2 && parts.iter().all(|part| says[part - 1].is_none()));
    for position in sums.max_by_key(|parts| parts.len()).into_iter().flatten() {
        roles.columns[position - 1] = (Role::Option, Why::Relation);
    }
}

/// Where blank ballots stand beside the invalid ones and not among them, both are invalid: some station has more of them, or only with both do the ballots
/// add up.
fn blank_ones(roles: &mut Roles, matrix: &Matrix) {
    let of = |account| roles.of(Role::Account(account)).first().copied();
    let (Some(blank), Some(invalid)) = (of(Account::Blank), of(Account::Invalid)) else { return };
    let number = |position: usize, row: usize| sum(matrix, &[position], row);
    let votes = roles.of(Role::Option);
    let adds_up = |boxes: usize, row: usize| {
        let ballots = votes.iter().chain([&blank, &invalid]).map(|position| number(*position, row)).sum::<u128>();
        number(boxes, row) == ballots
    };
    let all_rows =
        |boxes: usize| (0..matrix.rows()).filter(|&row| adds_up(boxes, row)).count() * 10 >= matrix.rows() * 9;
    let more = (0..matrix.rows()).any(|row| number(blank, row) > number(invalid, row));
    if more || of(Account::InBoxes).is_some_and(all_rows) {
        for position in [blank, invalid] {
            roles.columns[position - 1] = (Role::Part(Account::Invalid), Why::Relation);
        }
    }
}

/// Of several columns whose headers say the same line the first is taken, but of those of the valid ballots the one that the votes make.
fn one_column_an_account(roles: &mut Roles, valid: Option<usize>) {
    for account in Account::ALL {
        let mut called = roles.of(Role::Account(account));
        called.sort_by_key(|position| Some(*position) != valid);
        for position in called.into_iter().skip(1) {
            roles.columns[position - 1] = (Role::Beside, Why::Header);
        }
    }
}

/// The column of the valid ballots that the votes make. If no header names them, it is the one that nothing else explains.
fn valid(roles: &mut Roles, matrix: &Matrix, relations: &[Relation]) -> Option<usize> {
    let (options, called) = (roles.of(Role::Option), roles.of(Role::Account(Account::Valid)));
    let adds_up = |whole: &usize| {
        let holds = |row: &usize| sum(matrix, &options, *row) == sum(matrix, &[*whole], *row);
        10 * (0..matrix.rows()).filter(holds).count() >= 9 * matrix.rows()
    };
    if !called.is_empty() {
        return called.into_iter().find(adds_up);
    }
    let sums =
        relations.iter().filter(|relation| relation.comparison == Compared::Equal).map(|relation| relation.left[0]);
    let valid = sums.filter(|whole| roles.columns[whole - 1].0 == Role::Unknown).find(adds_up)?;
    roles.columns[valid - 1] = (Role::Account(Account::Valid), Why::Relation);
    Some(valid)
}

/// What some columns make together in a row.
fn sum(matrix: &Matrix, positions: &[usize], row: usize) -> u128 {
    let numbers = positions.iter().map(|position| matrix.columns[position - 1][row]);
    numbers.filter(|number| *number != MISSING).map(u128::from).sum()
}

/// Where the ballots in mobile boxes are those issued outside and others, such as those of voters who voted early, all of these
/// were issued outside the premises.
fn issued_outside(roles: &mut Roles, relations: &[Relation]) {
    let of = |account| roles.of(Role::Account(account)).first().copied();
    let (Some(mobile), Some(outside)) = (of(Account::InMobileBoxes), of(Account::IssuedOutside)) else { return };
    let early = |position: &usize| *position == outside || roles.columns[position - 1].0 == Role::Part(Account::Issued);
    let sums = relations.iter().filter(|relation| relation.comparison == Compared::Equal);
    let mut sums = sums.filter(|relation| relation.left == [mobile] && relation.right.contains(&outside));
    let Some(parts) = sums.find(|relation| relation.right.iter().all(early)).map(|relation| relation.right.clone())
    else {
        return;
    };
    for position in parts {
        roles.columns[position - 1] = (Role::Part(Account::IssuedOutside), Why::Relation);
    }
}

/// Where the valid ballots are known, the sum they stand in tells the invalid ones and those in the boxes.
fn boxes(roles: &mut Roles, relations: &[Relation]) {
    let Some(valid) = roles.of(Role::Account(Account::Valid)).first().copied() else { return };
    for relation in relations.iter().filter(|relation| relation.comparison == Compared::Equal) {
        let (with, other) = match (relation.left.contains(&valid), relation.right.contains(&valid)) {
            (true, false) => (&relation.left, &relation.right),
            (false, true) => (&relation.right, &relation.left),
            _ => continue,
        };
        let &[a, b] = with.as_slice() else { continue };
        let invalid = if a == valid { b } else { a };
        let free = |roles: &Roles, position: usize| roles.columns[position - 1].0 == Role::Unknown;
        let known = roles.columns[invalid - 1].0 == Role::Account(Account::Invalid);
        if !known && (!free(roles, invalid) || !roles.of(Role::Account(Account::Invalid)).is_empty()) {
            continue;
        }
        let boxes = [roles.of(Role::Account(Account::InBoxes)), roles.of(Role::Part(Account::InBoxes))].concat();
        if !boxes.is_empty() || other.len() > 2 || !other.iter().all(|&position| free(roles, position)) {
            if boxes == *other {
                roles.columns[invalid - 1] = (Role::Account(Account::Invalid), Why::Relation);
            }
            continue;
        }
        roles.columns[invalid - 1] =
            if known { roles.columns[invalid - 1] } else { (Role::Account(Account::Invalid), Why::Relation) };
        let role = if other.len() == 1 { Role::Account(Account::InBoxes) } else { Role::Part(Account::InBoxes) };
        for &position in other {
            roles.columns[position - 1] = (role, Why::Relation);
        }
        return;
    }
}

/// A column of "ballots" without more is those in the boxes where it is nearly always their sum, and those received where it is nearly
/// never smaller than what was issued.
fn ballots(roles: &mut Roles, says: &[Option<Says>], matrix: &Matrix) {
    for at in (0..says.len()).filter(|&at| says[at] == Some(Says::Ballots)) {
        if roles.columns[at].0 != Role::Unknown {
            continue;
        }
        let accounts = roles.accounts();
        let sum = |columns: &[usize], row: usize| sum(matrix, columns, row);
        let share = |fits: &dyn Fn(usize) -> bool| (0..matrix.rows()).filter(|&row| fits(row)).count() * 100;
        let mut votes = roles.of(Role::Option);
        votes.extend(accounts.get(&Account::Invalid).into_iter().flatten());
        let own = |row: usize| sum(&[at + 1], row);
        if !accounts.contains_key(&Account::InBoxes) && share(&|row| own(row) == sum(&votes, row)) >= matrix.rows() * 90
        {
            roles.columns[at] = (Role::Account(Account::InBoxes), Why::Relation);
        } else if let (false, Some(issued)) =
            (accounts.contains_key(&Account::Received), accounts.get(&Account::Issued))
            && share(&|row| own(row) >= sum(issued, row)) >= matrix.rows() * 95
        {
            roles.columns[at] = (Role::Account(Account::Received), Why::Relation);
        }
    }
}
