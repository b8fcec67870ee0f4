//! Checks the columns of a table that hold neither choices nor figures of the count, and records guessed roles for
//! `--strict`.

use saylau_draft::ask::common::{add_parts, correct_file, counted_in_favour, keep_apart, no_votes};
use saylau_draft::ask::{Answer, Argument, Check, Doubt, Ledger, Remark, Sign};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::choices::{abstains, heads_status};
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::{heads_rejection, heads_units};
use saylau_draft::words::wording::value_counts;
use saylau_draft::words::{
    answer, has, has_any, has_digit, header_role, is_address, is_all, is_any, is_marked, is_unknown_name, sum,
};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::areas::is_added;
use saylau_guess::state::columns::{column_word, quoted_values};
use saylau_guess::state::headers::is_flag;
use saylau_guess::state::rows::values;
use saylau_guess::state::{MAX_CATEGORIES, MAX_TYPED_ROWS};
use saylau_reading::column::{Column, Columns, Groups, Kind};
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::{self, Header, Word};
use saylau_statement::compile::visible;
use saylau_statement::{Role, Statement, documented};
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::{Figure, Paper, PlaceResult};
use super::{apart, dropped, slips, titles};
use crate::column::{self, LooseColumn};
use crate::options::check_left_out;

/// Checks each column that the user has not assigned: records a guessed role, namesakes, and values that may say which
/// rows count.
pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let (table, open) = (taken.table, taken.open);
    let file = table.file_column().map(|column| column.at);
    let names: Vec<[&str; 2]> = table.columns.iter().map(|column| [column.name.as_str(); 2]).collect();
    for (position, cells) in &open.applied.skipped {
        let filters: Vec<_> =
            request.filters.iter().filter(|filter| filter.find(&names) == Some(position - 1)).collect();
        for cell in cells {
            check_left_out(&filters, cell, ledger);
        }
    }
    for (column, (role, _)) in table.columns.iter().zip(taken.roles().columns) {
        if Some(column.at) == file && open.is_unassigned(column.at) {
            titles::check_files(column, role, request, ledger);
        }
        if request.choices.decides() && !open.applied.filtered.contains(&column.at) && role != Role::Beside {
            check_ticks(column, ledger);
        }
        if role == Role::Beside && open.applied.filtered.contains(&column.at) {
            check_rulings(column, request, ledger);
        }
        if !open.is_unassigned(column.at) || Some(column.at) == file || open.applied.filtered.contains(&column.at) {
            continue;
        }
        let stated = open.statement.as_ref().and_then(|statement| statement.stated(column.at));
        if role != Role::Empty && stated != Some(role) && !is_documented(column, role, request) {
            ledger.role(&[column.at], &open.headers[column.at], role);
        }
        if request.choices.decides() {
            check_role(taken, column, role, stated, request, ledger);
        }
        let namesakes = if matches!(role, Role::Beside | Role::Party) { namesakes(taken, column) } else { Vec::new() };
        if !namesakes.is_empty() {
            ask_about_namesakes(taken, column, &namesakes, papers, ledger);
        } else if (role.is_place() || matches!(role, Role::Beside | Role::Contest)) && request.choices.decides() {
            check_column(taken, column, role, papers, request, ledger);
        }
    }
}

/// Warns of invalid rows that `--skip` and `--only` leave in a column. Only ballots can be ruled invalid by their status.
fn check_rulings(column: &Column, request: &Request, ledger: &mut Ledger) {
    let mut left = values(column);
    left.retain(|(value, _)| is_all(value, "spoilt") || request.hints.is_invalid(value));
    if !left.is_empty() {
        let (header, values) = (visible(&column.name), value_counts(&left));
        ledger.remark(Check::RowStatus, say!("all rows are counted, although “{header}” has {values}"));
    }
}

/// Warns of ticks under a header such as `Valid`: they rule on their rows, and are no numbers of ballots.
fn check_ticks(column: &Column, ledger: &mut Ledger) {
    let are_ticks = || column.texts.iter().all(|text| !has_digit(text) && is_marked(text).is_some());
    if heads_status(&column.name)
        && are_ticks()
        && column.texts.iter().any(|text| is_marked(text) == Some(true))
        && let all = &values(column)
        && all.iter().any(|(value, _)| is_marked(value) == Some(false))
    {
        let (header, values) = (visible(&column.name), value_counts(all));
        ledger.remark(Check::RowStatus, say!("all rows are counted, although “{header}” has {values}"));
    }
}

/// Checks the `role` that a column has in an election. Its header may have `stated` one.
fn check_role(
    taken @ TableReading { open, table, .. }: &TableReading,
    column: &Column,
    role: Role,
    stated: Option<Role>,
    request: &Request,
    ledger: &mut Ledger,
) {
    let is_sum = matches!(role.account(), Some(Account::Valid | Account::InBoxes));
    if !is_sum && lacks_header(taken, column) {
        let question = say!("Column {} has figures and no header. Whose are they?", column.at + 1);
        let unused = no_votes(open.column_option("none", column.at));
        let (_, line) = table.place(table.head_line.unwrap_or(1));
        ledger.ask(
            Check::UncountedColumn,
            &format!("{}:{line}", open.files[0].path.display()),
            question,
            [correct_file(), unused],
        );
    }
    if stated.is_none() {
        check_proposed(taken, column, role, ledger);
    }
    if table.title_column().is_some_and(|titles| titles.at == column.at) {
        titles::check(taken, column, role, request, ledger);
    }
    if stated.is_none() && (role.is_place() || role == Role::Beside) {
        slips::check_column(taken, column, ledger);
    }
    if stated.is_none() && !matches!(role, Role::Votes | Role::Option) {
        dropped::check_column(taken, column, request, ledger);
    }
    if stated.is_none() && role == Role::Option {
        slips::check_candidate(taken, column, ledger);
    }
    if role == Role::Votes {
        slips::check_header(taken, column, ledger);
        if taken.reading.roles.votes.len() == 1 && heads_rejection(&column.name) {
            ledger.remark(Check::VotesAgainst, counted_in_favour(&visible(&column.name)));
        }
        if has(&column.name, "thousands") {
            ledger.remark(
                Check::NotVotes,
                say!(
                    "the figures under “{}” are counted as single votes; if they are thousands, give the exact votes",
                    visible(&column.name)
                ),
            );
        }
        if stated.is_none() && !taken.is_chosen {
            check_votes(taken, column, ledger);
        }
    }
    match (role, stated) {
        (Role::Contest, Some(Role::Station)) => {
            ledger.kept_apart(&quoted_values(column), &[open.column_option("station", column.at)]);
        }
        (Role::Contest, _) => apart::check_days(taken, column, request, ledger),
        _ => {}
    }
    if role == Role::Contest && stated.is_none() {
        check_occupations(taken, column, request, ledger);
    }
}

/// Warns of a column at the edge of the candidates that may have codes or the numbers of places, and of a place among
/// them that may be a name.
fn check_proposed(taken: &TableReading, column: &Column, role: Role, ledger: &mut Ledger) {
    let (name, roles, facts) = (&column.name, &taken.reading.roles, &taken.reading.facts.list);
    let (choices, has_statement) = (&roles.choices, taken.open.statement.is_some());
    let is_code = has_statement && column.numbering && [choices.first(), choices.last()].contains(&Some(&column.at));
    // Several rows need something to tell them apart.
    let may_name_rows = column.at == 0
        && roles.places.is_empty()
        && roles.contests.is_empty()
        && column.distinct == column.filled
        && facts.iter().any(|fact| fact.row != facts[0].row)
        && answer(name).is_none();
    if role == Role::Option && may_name_rows {
        let option = taken.open.column_option("station", column.at);
        let text = say!("“{name}” is counted as votes; if it has the numbers of the places, add {option}");
        ledger.suggest(Check::CodesAsVotes, &text, option);
    } else if role == Role::Option && is_code {
        let option = taken.open.column_option("none", column.at);
        let text = say!("“{name}” is counted as votes, though its numbers look like codes; {option} leaves it out");
        ledger.suggest(Check::CodesAsVotes, &text, option);
    } else if has_statement
        && role.is_place()
        && taken.is_wide()
        && column.kind == Kind::Figure
        && (choices[0] < column.at || (taken.table.rows() == 1 && heads_units(name) && is_unknown_name(name)))
    {
        ledger.remark(
            Check::NameNotCounted,
            say!("“{name}” is read as a place; if it is a candidate, give the ballot paper with --candidates"),
        );
    }
}

/// Asks about the proposed column of the `votes` if it is a part of another, if it includes votes against or a later
/// round, or if the lines of the protocol have their figures in another.
fn check_votes(taken: &TableReading, votes: &Column, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let (&[names], [_]) = (&table.at(&roles.choices)[..], &roles.votes[..]) else { return };
    let is_unused = |column: &&Column| {
        column.at > names.at && column.at != votes.at && !taken.accounts.values().flatten().any(|at| *at == column.at)
    };
    let others = || table.columns.iter().filter(is_unused);
    let is_whole = |whole: &&Column| {
        let parts: Vec<&Column> = others().filter(|part| part.at < whole.at && part.kind == Kind::Figure).collect();
        whole.account == Some(words::Account::Total)
            && votes.at < whole.at
            && parts.whole() > 0
            && (0..table.rows()).all(|row| sum([votes.number(row), parts.sum_in(row)]) == whole.number(row))
    };
    let lines: Vec<usize> = (0..table.rows()).filter(|row| words::account(names.name_of(*row)).is_some()).collect();
    let has_lines = |other: &&Column| {
        votes.header != Some(Header::Votes)
            && !lines.is_empty()
            && lines.iter().all(|row| votes.text(*row).is_empty() && has_digit(other.text(*row)))
    };
    let is_no_vote = |Column { name, .. }: &&Column| {
        answer(name) == Some(false)
            || heads_rejection(name)
            || has(name, "negation")
            || abstains(name)
            || round_named(name) == Some(true)
    };
    let (rest, parts): (Vec<&Column>, Vec<_>) = others().filter(|part| part.kind == Kind::Figure).partition(is_no_vote);
    let is_left =
        |part: &&Column| (0..table.rows()).all(|row| sum([part.number(row), rest.sum_in(row)]) == votes.number(row));
    let own = || parts.iter().copied().filter(|_| rest.whole() > 0).find(is_left);
    if let Some(other) = others().find(|other| is_whole(other) || has_lines(other)).or_else(own) {
        let only = |(column, unused): (&Column, &Column)| {
            let options = [("choice", names), ("votes", column), ("none", unused)];
            let options = options.map(|(role, column)| taken.open.column_option(role, column.at));
            Answer::new(options, say!("only “{}” counts", column.name))
        };
        ledger.ask(
            Check::VotesColumn,
            &taken.open.called(),
            say!("Which column holds the votes?"),
            [(other, votes), (votes, other)].map(only),
        );
    }
}

/// Doubts a column of contests that follows the names and has no known office: it may say what each candidate does for
/// a living. It is a question if none is written as a title, and some would have fewer candidates than seats.
fn check_occupations(taken: &TableReading, column: &Column, request: &Request, ledger: &mut Ledger) {
    let is_office = |text: &str| Word::Office.is_in(text) || has(text, "constituency") || has_digit(text);
    if taken.is_wide()
        || taken.contests().count() < 2
        || request.choices.answers()
        || taken.reading.roles.choices.iter().any(|names| *names > column.at)
        || column.distinct < 2
        || column.header == Some(Header::Place)
        || header_role(&column.name).is_some_and(Role::is_place)
        || is_added(taken.table, column.at)
        || column.texts.iter().any(|text| is_office(text))
    {
        return;
    }
    let [unused, used] = ["none", "contest"].map(|role| taken.open.column_option(role, column.at));
    let name = &column.name;
    let are_titles = column.texts.iter().any(|text| text.starts_with(char::is_uppercase));
    let fewest = if request.choices.kind == DraftKind::Custom { request.choices.seats } else { Some(2) };
    let is_sure = !are_titles && taken.contests().any(|contest| Some(contest.options.len() as u64) < fewest);
    let warning =
        say!("each “{name}” has a result of its own; if this column only describes the candidates, add {unused}");
    let doubt = Doubt::kept_apart(
        &quoted_values(column),
        Sign::Columns.provided(is_sure),
        add_parts([unused.clone()]),
        [keep_apart([used])],
    );
    ledger.report(&taken.open.called(), Doubt { warning: Remark::new(&warning, [unused]), ..doubt });
}

/// Whether a column has counts where the candidates of a stated table have theirs, and no name above them.
fn lacks_header(taken: &TableReading, column: &Column) -> bool {
    let follows_place = |statement: &Statement| (0..column.at).any(|at| statement.role(at).is_some());
    taken.is_wide()
        && !taken.is_chosen
        && column.name.is_empty()
        && column.kind == Kind::Figure
        && taken.open.statement.as_ref().is_some_and(follows_place)
}

/// Whether a column's role follows from a documented header or the candidates list, so that it is no guess. A region
/// may serve as the station, and a party as the choice.
fn is_documented(column: &Column, role: Role, request: &Request) -> bool {
    let labels = |role: Role| role.is_place() || role == Role::Contest;
    match (documented(&column.name), role) {
        (_, Role::Option) => request.hints.candidates.is_some() || words::is_answer(&column.name),
        (Some(Role::Party), Role::Choice)
        | (Some(Role::Choice | Role::Party | Role::Time | Role::Status | Role::Round), Role::Beside) => true,
        (Some(said), _) => labels(said) && (labels(role) || role == Role::Beside),
        (None, _) => false,
    }
}

/// If `ids` holds candidate numbers, finds the rows whose candidate shares a name with an earlier one of a different
/// number.
fn namesakes(taken: &TableReading, ids: &Column) -> Vec<usize> {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let names = table.at(&roles.choices);
    let numbers = |name: &&Column| {
        (name.header.is_some() && name.header == words::header(&ids.name))
            || words::name_one_choice(&name.name, &ids.name)
    };
    if taken.is_wide() || !ids.coded() || !names.iter().any(numbers) {
        return Vec::new();
    }
    let contests = table.at(&[&roles.contests[..], &roles.regions].concat());
    let district = taken.district().map(|position| &table.columns[position - 1]);
    let contests = Groups::by(&contests.into_iter().chain(district).collect::<Vec<_>>(), table.rows());
    let (by_name, by_id) = (contests.with(&Groups::by(&names, table.rows())), contests.and(ids));
    let mut first = vec![0; by_name.count()];
    let facts = &taken.reading.facts;
    let rows = facts.list.iter().filter(|fact| facts.is_choice(fact)).map(|fact| fact.row as usize);
    let rows = rows.filter(|row| {
        let (id, first) = (ids.name_code(*row), &mut first[by_name.of[*row] as usize]);
        *first = if *first == 0 { id } else { *first };
        id != 0 && id != *first
    });
    // Row numbers, and ballot positions that vary between stations, do not identify a candidate.
    let are_own =
        by_id.count() < 2 * by_name.count() && names.iter().all(|name| by_id.determines(name, Tolerance::ButForSlips));
    if are_own { rows.collect() } else { Vec::new() }
}

fn ask_about_namesakes(taken: &TableReading, ids: &Column, rows: &[usize], papers: &[Paper], ledger: &mut Ledger) {
    let is_namesake =
        |place: &PlaceResult, figure: &Figure| place.is_of(taken) && rows.binary_search(&figure.row).is_ok();
    if !papers.iter().any(|paper| paper.depends_on(is_namesake)) {
        let name = taken.table.columns[taken.reading.roles.choices[0]].name_of(rows[0]);
        return ledger.warn(
            Check::Namesakes,
            say!("“{name}” has two numbers under “{}”, and their votes are added up", ids.name),
        );
    }
    let word = |at: &usize| column_word(taken.open, *at);
    let both: Vec<String> = taken.reading.roles.choices.iter().chain([&ids.at]).map(word).collect();
    let votes: Vec<String> = taken.reading.roles.votes.iter().map(word).collect();
    let ways = [
        Answer::new(
            [Argument::column("choice", both.join(",")), Argument::column("votes", votes.join(","))],
            say!("yes, each number is a candidate or list"),
        ),
        Answer::new([Argument::column("none", word(&ids.at))], say!("no, add them up")),
    ];
    let question = say!("One name has two numbers under “{}”. Are they two of one name?", ids.name);
    ledger.ask(Check::Namesakes, &taken.open.called(), question, ways);
}

/// Passes a column to the ledger if it may say which rows count, such as a status, date or remark.
fn check_column(
    taken: &TableReading,
    column: &Column,
    role: Role,
    papers: &[Paper],
    request: &Request,
    ledger: &mut Ledger,
) {
    let (table, header) = (taken.table, column.name.as_str());
    let is_day = header_role(header) == Some(Role::Time) || documented(header) == Some(Role::Time) || column.time;
    // A column headed "state" is a region, unless its cells are status values.
    let is_region = words::norm(header).split(' ').any(|word| word == "state")
        && !column.texts.iter().any(|text| is_any(text, &["counts", "void"]));
    let is_remark = column.header.is_none()
        && !is_region
        && (Word::Notes.heads(header) || has_any(header, &["state", "void", "admits", "remarks"]));
    // Columns of parties, winners and the like may contain any word.
    if matches!(column.header, Some(Header::Party | Header::Choice | Header::List))
        || (!is_remark && has(header, "party"))
        || Word::Winner.heads(header)
        || (column.account.is_some() && !is_day && !is_remark)
    {
        return;
    }
    let is_by_law = request.choices.kind != DraftKind::Custom;
    // A table may hold elections from several dates, each a contest of its own.
    if !(column.kind == Kind::Text || is_flag(column))
        || (role == Role::Contest && !is_remark && !(is_day && is_by_law))
    {
        return;
    }
    let role = match role {
        _ if is_day => Some(Role::Time),
        _ if is_region => Some(Role::Place),
        Role::Beside if column.header != Some(Header::Place) => None,
        _ if is_remark => None,
        role => Some(role),
    };
    let mut values = values(column);
    for row in taken.total_rows() {
        values
            .iter_mut()
            .filter(|(value, _)| *value == column.text(row))
            .for_each(|(_, rows)| *rows = rows.saturating_sub(1));
    }
    values.retain(|(_, rows)| *rows > 0);
    if (values.len() > MAX_CATEGORIES && role.is_none() && !is_remark)
        || values.iter().any(|(value, _)| is_address(value))
    {
        return;
    }
    // Skip attributes of a choice: dropping the rows of a party, or of all winners, trivially changes the outcome.
    let of_choices = role.is_none() && !taken.is_wide() && {
        let named = [&taken.reading.roles.contests[..], &taken.reading.roles.choices].concat();
        Groups::by(&table.at(&named), table.rows()).determines(column, Tolerance::Exactly)
    };
    // A name or remark that differs in every row is no category either, and a program exports many that only describe.
    let is_category = || {
        table.rows() <= MAX_TYPED_ROWS
            && 2 * values.len() <= Groups::by(&table.at(&taken.station), table.rows()).count()
    };
    let sorts = role.is_none() && !of_choices && (is_remark || is_category());
    let decides = |value: &str| {
        sorts
            && !(is_remark && value.is_empty())
            && papers
                .iter()
                .any(|paper| paper.depends_on(|place, figure| place.is_of(taken) && column.text(figure.row) == value))
    };
    let (file, headers) = (&taken.open.called(), &taken.open.headers);
    column::check_column(
        ledger,
        &LooseColumn { file, headers, at: column.at, role, values, without_choice: Vec::new() },
        &decides,
        request,
    );
}
