//! Doubts whether stacked tables or files are places or votes, where their titles do not bear the reading out.

use saylau_draft::ask::common::{add_parts, keep_apart};
use saylau_draft::ask::{Argument, Check, Doubt, Ledger, Sign};
use saylau_draft::request::Request;
use saylau_draft::words::is_named;
use saylau_draft::words::votes::names_place;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::vote_names::names_vote;
use saylau_guess::state::columns::{column_word, quoted_values};
use saylau_reading::column::Column;
use saylau_reading::grid::Class;
use saylau_reading::words::Word;
use saylau_statement::Role;
use saylau_tally::message::say;

pub(super) fn check(taken: &TableReading, titles: &Column, role: Role, request: &Request, ledger: &mut Ledger) {
    let [_, .., last] = &titles.texts[..] else { return };
    let called = column_word(taken.open, titles.at);
    let elect = matches!(role, Role::Contest | Role::Constituency);
    if matches!(role, Role::Station | Role::Region | Role::Place)
        && !titles.texts.iter().any(|title| names_place(title))
        && !titles.texts[2..].iter().all(|title| is_named(title, "continued"))
    {
        let option = Argument::new("only", format_args!("{called}={last}"));
        let text = say!("the tables are added up as places; if they are repeated votes, {option} counts the last");
        ledger.suggest(Check::VotesAddedUp, &text, option);
    } else if elect && are_stations(titles, request) {
        let [place, constituency] = ["place", "constituency"].map(|role| [Argument::column(role, &called)]);
        ledger.report(
            &taken.open.called(),
            Doubt::kept_apart(&quoted_values(titles), Sign::Tables, add_parts(place), [keep_apart(constituency)]),
        );
    } else if elect
        && (has_sequel(titles)
            || (!(names_vote(last, &request.choices) || Word::Office.begins(last)) && may_be_one_list(taken)))
    {
        let [unused, used] = ["none", "contest"].map(|role| [Argument::column(role, &called)]);
        let lack_rivals = taken.contests().any(|contest| Some(contest.options.len() as u64) < request.choices.seats);
        let doubt = Doubt::kept_apart(
            &quoted_values(titles),
            Sign::Tables.provided(lack_rivals),
            add_parts(unused),
            [keep_apart(used)],
        );
        ledger.report(&taken.open.called(), doubt);
    }
}

/// Warns of files that each elect a deputy, though they are named as stations. An observer's may well be of different
/// constituencies.
pub(super) fn check_files(files: &Column, role: Role, request: &Request, ledger: &mut Ledger) {
    if matches!(role, Role::Contest | Role::Constituency) && are_stations(files, request) {
        ledger.kept_apart(&quoted_values(files), &[Argument::column("place", "file")]);
    }
}

/// Whether the law elects by constituencies, and these `names` are those of stations alone.
fn are_stations(names: &Column, request: &Request) -> bool {
    request.choices.in_constituencies()
        && names.texts[1..].iter().all(|name| is_named(name, "station") && !is_named(name, "constituency"))
}

/// Whether a title repeats the one above it with more words, as `Board (continued)` does.
fn has_sequel(titles: &Column) -> bool {
    titles.texts[1..]
        .windows(2)
        .any(|pair| pair[1].strip_prefix(&*pair[0]).is_some_and(|more| more.starts_with([' ', ','])))
}

/// Whether the groups of names may be one list: they have one header or one numbering, and not each its own ballots.
fn may_be_one_list(taken @ TableReading { table, .. }: &TableReading) -> bool {
    let headers = table.lines_of(Class::Header).count();
    let numbers = (0..table.rows()).map(|row| table.columns[0].number(row)).filter(|number| *number > 0);
    (headers == table.head.len() || numbers.zip(1..).filter(|(number, next)| number == next).count() == standing(taken))
        && taken.contests().any(|contest| contest.accounts.is_empty())
}

fn standing(taken: &TableReading) -> usize {
    taken.contests().map(|contest| contest.options.len()).sum()
}
