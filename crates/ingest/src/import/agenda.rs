//! Gives each contest its rule: from the options that name it, else from its answers, else from the other options.

use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::MethodName;
use saylau_sources::form::ValueKind;
use saylau_sources::titles::seats_in;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::{Kind, Rule};

use super::choices::uses;
use super::contests::Part;
use super::{Argument, DraftChoices, Request, Role, headings};
use crate::dictionary::names::{answer_key, key};
use crate::dictionary::words;
use crate::questions::listed;
use crate::table::Table;

/// A contest as the files have it.
#[derive(Default)]
pub(super) struct Item<'a> {
    pub title: &'a str,
    /// The columns that hold it and no other contest.
    pub columns: Vec<usize>,
    /// Whether its only names are yes and no.
    pub is_motion: bool,
    /// How its ballots are marked, or `None` if it has totals or comes from a voting system.
    pub marking: Option<Marking>,
}

/// How ballots hold several choices.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Marking {
    /// A row has all the names of a ballot.
    InRow,
    /// A row has one name, and a ballot may take several rows.
    InRows,
    /// A row has a single name, ranks or points.
    Other,
}

/// What is stated for one contest.
#[derive(Clone, Default)]
pub(crate) struct Terms {
    /// The options that apply to it.
    pub choices: DraftChoices,
    /// Those of them that were given by its name.
    pub named: DraftChoices,
    /// The name by which an option is given for it alone, if the options or the files have several.
    pub name: Option<String>,
}

impl Terms {
    /// Returns the terms of a contest to which the unnamed options apply as they are.
    pub(super) fn shared(request: &Request) -> Self {
        Self { choices: DraftChoices { questions: Vec::new(), ..request.choices.clone() }, ..Self::default() }
    }

    /// Returns an option for this contest alone.
    pub(super) fn option(&self, option: &'static str, value: impl std::fmt::Display) -> Argument {
        Argument::new(option, self.name.as_ref().map_or_else(|| value.to_string(), |name| format!("{name}={value}")))
    }
}

impl<'a> Item<'a> {
    /// Describes the contest whose first round has these `parts`.
    pub(super) fn new(parts: &[&'a Part<'a>]) -> Self {
        let Part { table, vote, title, .. } = parts[0];
        let (columns, question) = (vote.columns(), &vote.question);
        let has_own_columns = table.contains_ballots() && !table.has(Role::Contest);
        let is_marked = !question.is_ranked() && question.holds != ValueKind::Scores && !table.has(Role::Seats);
        let is_in_row = |part: &&Part| part.vote.question.separator.is_some() || part.vote.question.columns.len() > 1;
        let marking = match (is_marked, parts.iter().any(is_in_row)) {
            (true, true) => Marking::InRow,
            (true, false) if !table.has(Role::Time) && !table.keeps_one => Marking::InRows,
            _ => Marking::Other,
        };
        Self {
            title: if title.is_empty() && has_own_columns { &table.headers[columns[0]] } else { title },
            columns: if has_own_columns { columns } else { Vec::new() },
            is_motion: are_answers(
                parts.iter().flat_map(|part| part.labels.keys().filter_map(|label| part.name(*label))),
            ),
            marking: table.contains_ballots().then_some(marking),
        }
    }
}

/// Returns `true` if there are names, and each is yes or no, or a word for a ballot without a vote. `Yes` beside
/// `Yes, with changes` offers more than yes and no.
pub(super) fn are_answers<'n>(names: impl IntoIterator<Item = &'n str>) -> bool {
    let (mut yes, mut no) = (None, None);
    let mut names = names.into_iter().filter(|name| !name.is_empty() && words::no_vote(name).is_none()).peekable();
    let mut is_only_wording = |name: &str| {
        let first = if words::option_role(name) == OptionRole::Yes { &mut yes } else { &mut no };
        *first.get_or_insert_with(|| answer_key(name)) == answer_key(name)
    };
    names.peek().is_some() && names.all(|name| words::is_answer(name) && is_only_wording(name))
}

/// Returns the items that `name` fits best: as their title, as the number of a column, as words of their title, or as
/// any part of it.
fn fitting(items: &[Item], name: &str) -> Vec<usize> {
    let (whole, part, number) = (key(name), words::normalise(name), name.parse::<usize>().ok());
    let tests: [&dyn Fn(&Item) -> bool; 5] = [
        &|item| item.title == name,
        &|item| key(item.title) == whole,
        &|item| item.columns.iter().any(|column| Some(column + 1) == number),
        &|item| !part.is_empty() && format!(" {} ", words::normalise(item.title)).contains(&format!(" {part} ")),
        &|item| !part.is_empty() && number.is_none() && words::normalise(item.title).contains(&part),
    ];
    let fitting = |test: &dyn Fn(&Item) -> bool| (0..items.len()).filter(|index| test(&items[*index])).collect();
    tests.into_iter().map(fitting).find(|found: &Vec<usize>| !found.is_empty()).unwrap_or_default()
}

/// Returns the index of the one item that `name` fits.
pub(super) fn find(items: &[Item], name: &str) -> Result<usize, Message> {
    match fitting(items, name)[..] {
        [only] => Ok(only),
        [] => Err(msg!("question-unknown", name, titles = listed(items.iter().map(|item| item.title)))),
        ref several => {
            Err(msg!("question-ambiguous", name, titles = listed(several.iter().map(|index| items[*index].title))))
        }
    }
}

/// Returns the options that name a column of `table`.
fn naming<'c>(table: &Table, column: usize, choices: &'c DraftChoices) -> impl Iterator<Item = &'c DraftChoices> {
    let item = |column: usize| {
        let header = &table.headers[column];
        let title = headings::split(header).map_or(header.as_str(), |(title, _)| title);
        Item { title, columns: vec![column], ..Item::default() }
    };
    let items: Vec<Item> = (0..if choices.questions.is_empty() { 0 } else { table.width() }).map(item).collect();
    choices.questions.iter().filter(move |(name, _)| fitting(&items, name).contains(&column)).map(|(_, own)| own)
}

/// Returns `true` if some option names a column of `table`.
pub(super) fn is_named(table: &Table, column: usize, request: &Request) -> bool {
    naming(table, column, &request.choices).next().is_some()
}

/// Returns the options by which a column is read, before its contest is known.
pub(super) fn for_column(table: &Table, column: usize, request: &Request) -> DraftChoices {
    naming(table, column, &request.choices).fold(Terms::shared(request).choices, |choices, own| DraftChoices {
        rule: own.rule.or(choices.rule),
        votes_each: own.votes_each.or(own.seats.filter(|seats| *seats > 1)).or(choices.votes_each),
        ..choices
    })
}

/// Returns the terms of each item.
///
/// # Errors
///
/// Returns an error if a name does not fit exactly one item, or if an option would have no effect.
pub(super) fn settle(items: &[Item], request: &Request) -> Result<Vec<Terms>, Message> {
    let (stated, is_late) = (&request.choices, !request.known.is_empty());
    let mut named = vec![DraftChoices::default(); items.len()];
    for (name, own) in &stated.questions {
        // Late files need not have every question of the election.
        let index =
            if is_late { items.iter().position(|item| key(item.title) == key(name)) } else { Some(find(items, name)?) };
        if let Some(index) = index {
            named[index] =
                merge(&named[index], own).ok_or_else(|| msg!("question-named-twice", title = items[index].title))?;
        }
    }
    let is_several = items.len() > 1;
    let settle = |(item, named): (&Item, DraftChoices)| {
        let name = (is_several || named != DraftChoices::default()).then(|| item.title.to_owned());
        let decides = stated.decides() || (request.asks_for_rules && is_several && item.marking.is_some());
        let is_motion = item.is_motion && decides && !is_late && stated.kind == Kind::Custom && !stated.is_for_lists();
        let rule = named.rule.or(is_motion.then_some(Rule::Question)).or(stated.rule);
        let mut choices = inherit(Terms::shared(request).choices, rule, &named);
        let seats = named.seats.or_else(|| seats_in(item.title)).or(choices.seats).filter(|seats| *seats > 1);
        let allows_marks = match item.marking {
            Some(Marking::InRow) => name.is_some(),
            Some(Marking::InRows) => named.seats.is_some(),
            Some(Marking::Other) | None => false,
        };
        if allows_marks && stated.kind == Kind::Custom && rule.is_none_or(|rule| rule == Rule::Plurality) {
            choices.votes_each = named.votes_each.or(named.seats.and(seats)).or(choices.votes_each).or(seats);
        }
        Terms { choices, named, name }
    };
    let all: Vec<Terms> = items.iter().zip(named).map(settle).collect();
    if !is_late {
        reject_unused(&all, stated)?;
    }
    Ok(all)
}

/// Combines the options of two names for one question. Returns `None` if they differ.
fn merge(one: &DraftChoices, other: &DraftChoices) -> Option<DraftChoices> {
    let prefer = |first: &DraftChoices, second: &DraftChoices| DraftChoices {
        rule: first.rule.or(second.rule),
        seats: first.seats.or(second.seats),
        threshold: first.threshold.or(second.threshold),
        base: first.base.or(second.base),
        votes_each: first.votes_each.or(second.votes_each),
        ..DraftChoices::default()
    };
    Some(prefer(one, other)).filter(|merged| *merged == prefer(other, one))
}

/// Returns the `named` options, with those of `shared` that `rule` can use.
fn inherit(mut shared: DraftChoices, rule: Option<Rule>, named: &DraftChoices) -> DraftChoices {
    if let Some(rule) = rule {
        let has_one_vote = shared.rule != Some(rule) && matches!(rule, Rule::Majority | Rule::Question);
        shared.seats.take_if(|_| !uses(rule, "seats"));
        shared.threshold.take_if(|_| !uses(rule, "threshold"));
        shared.base.take_if(|_| !uses(rule, "base"));
        shared.votes_each.take_if(|_| has_one_vote || !uses(rule, "votes-each"));
        shared.method.take_if(|method| !uses(rule, "method") || is_for_stv(*method) != (rule == Rule::Stv));
    }
    DraftChoices {
        rule,
        seats: named.seats.or(shared.seats),
        threshold: named.threshold.or(shared.threshold),
        base: named.base.or(shared.base),
        votes_each: named.votes_each.or(shared.votes_each),
        ..shared
    }
}

fn is_for_stv(method: MethodName) -> bool {
    matches!(method, MethodName::Scotland | MethodName::Portland)
}

/// Fails if the rule of a question does not use an option that names it. If some rule is named, also fails if no rule
/// uses an option that has no name.
fn reject_unused(all: &[Terms], stated: &DraftChoices) -> Result<(), Message> {
    for terms @ Terms { choices, named, .. } in all {
        let (by, unused) = match choices.rule {
            _ if choices.kind != Kind::Custom => {
                let unused =
                    named.rule.map(|_| "rule").or_else(|| named.rule_options().find(|option| *option != "votes-each"));
                (Argument::new("kind", choices.kind.name()), unused)
            }
            Some(Rule::Stv) if choices.method.is_none() => return Err(msg!("stv-method-missing")),
            Some(rule) => (terms.option("rule", rule.name()), named.unused_by(rule)),
            None => continue,
        };
        if let Some(option) = unused {
            return Err(msg!("option-unused-by-rule", by, option = format!("--{option}")));
        }
    }
    if !stated.has_named_rules() || all.iter().any(|terms| terms.choices.rule.is_none()) {
        return Ok(());
    }
    let is_used = |option: &str| all.iter().any(|terms| terms.choices.rule_options().any(|own| own == option));
    let has_ranks = all.iter().any(|terms| terms.choices.is_ranked());
    let for_ranks = if has_ranks { None } else { stated.ranked.first_option() };
    match stated.rule_options().find(|option| !is_used(option)).or(for_ranks) {
        Some(option) => Err(msg!("option-unused-by-questions", option)),
        None => Ok(()),
    }
}
