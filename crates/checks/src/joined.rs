//! Checks files that were each counted alone before they are added up: no vote may count twice, or under two names.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{count_apart, take_out_repeat};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::DraftKind;
use saylau_draft::words::near::folded_words;
use saylau_draft::words::votes::is_way_of_voting;
use saylau_draft::words::{has, has_digit, pairs, quoted_names, sum};
use saylau_guess::propose::joined::overlaps::{Parts, names};
use saylau_guess::propose::joined::{FileCount, JoinedContest, are_forms, name, options, title};
use saylau_guess::propose::vote_names::{name_different_votes, name_several_votes};
use saylau_sheets::alike::fold;
use saylau_sheets::form::Keep;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::election::Role;
use saylau_tally::message::{Message, say};

use crate::names::{list_pairs, same_or_apart};
use crate::twins;

/// Shorter words say nothing of what a motion is about.
const STEM_LETTERS: usize = 4;

/// Checks that the files are of the same contests, with the same names and other voters.
pub fn check(joined: &Parts, ledger: &mut Ledger) {
    check_titles(joined, ledger);
    for contest in joined.contests {
        check_names(joined, contest, ledger);
        check_rules(joined, contest, ledger);
        check_subjects(joined, contest, ledger);
    }
    check_voters(joined, ledger);
}

/// Asks about a voter who is named in two files. Numbers may begin anew in each, so they only give a warning.
fn check_voters(joined: &Parts, ledger: &mut Ledger) {
    for both @ [one, other] in joined.added_pairs().filter(|_| joined.request.hints.keep != Some(Keep::Every)) {
        let twice = one.shared_voters(other);
        if !twice.is_empty() {
            let voters = quoted_names(twice);
            let question = say!("{} both have a ballot of {voters}. Which counts?", names(both));
            ledger.ask(Check::RepeatedVoter, &one.name(), question, [take_out_repeat()]);
        }
    }
    repeated_voters(joined).for_each(|warning| ledger.remark(Check::RepeatedVoter, warning));
}

/// The warnings about files that share voters or numbers. They go into the result, so they name nobody.
pub fn repeated_voters(joined: &Parts) -> impl Iterator<Item = Message> {
    let share = |[one, other]: &[&FileCount; 2]| {
        !one.shared_voters(other).is_empty()
            || one.clues.numbers.iter().zip(&other.clues.numbers).any(|(own, theirs)| !own.is_disjoint(theirs))
    };
    joined
        .added_pairs()
        .filter(share)
        .map(|both| say!("{} share voters or ballot numbers, and all their rows are counted", names(both)))
}

/// Warns of two files whose names, titles or columns speak of different votes.
fn check_subjects(joined: &Parts, contest: &JoinedContest, ledger: &mut Ledger) {
    for parts in pairs(&contest.parts) {
        let both = parts.map(|part| &joined.files[part.file]);
        let titles = parts.map(|part| {
            let file = &joined.files[part.file];
            title(&file.loaded.election.contests[part.contest], file, joined.request)
        });
        let headings = |at: usize| [&titles[at]].into_iter().chain(&both[at].clues.titles).map(String::as_str);
        let labels = [0, 1].map(|at| {
            headings(at).chain(both[at].clues.labels.iter().chain([&both[at].label]).map(String::as_str)).collect()
        });
        let [one, other] = [0, 1].map(|at| {
            let subject = joined.subject(both[at]);
            let lines = headings(at).filter(|line| !is_way_of_voting(line) && !has(line, "room"));
            let words = lines.flat_map(folded_words).chain(folded_words(&subject));
            let stems = words.map(|word| word.chars().take(STEM_LETTERS).collect::<Vec<_>>());
            stems.filter(|stem| stem.len() == STEM_LETTERS).collect::<BTreeSet<_>>()
        });
        // All motions have the same choices, so only the wording tells them apart.
        let are_unrelated = contest.is_motion()
            && titles.iter().any(String::is_empty)
            && !one.is_empty()
            && !other.is_empty()
            && 2 * one.intersection(&other).count() <= one.len().min(other.len());
        if are_unrelated || joined.are_of_one_room(both) || name_several_votes(&labels, &joined.request.choices) {
            return ledger.added_up(&quoted_names(both.map(|file| file.label.as_str())), &[]);
        }
    }
}

/// Asks about contests that no file has together, and that may be one under two titles.
fn check_titles(joined: &Parts, ledger: &mut Ledger) {
    let (file, choices) = (&joined.files[0].name(), &joined.request.choices);
    let is_open = |one: &JoinedContest| !one.title.is_empty() && joined.request.hints.renamed(&one.title).is_none();
    let may_be_one = |[one, other]: &[&JoinedContest; 2]| {
        !one.title.is_empty()
            && is_open(other)
            && !name_different_votes(&[one.title.clone(), other.title.clone()], choices)
            && one.parts.iter().all(|part| other.part(part.file).is_none())
            && one.has_choices_of(&other.contest)
    };
    let mut asked = BTreeSet::new();
    let mut twins: Vec<_> = pairs(joined.contests).filter(may_be_one).collect();
    // Those with the most words in common are paired first, and the rest in their order.
    twins.sort_by_key(|[one, other]| {
        std::cmp::Reverse(
            folded_words(&one.title).intersection(&folded_words(&other.title)).filter(|word| !has_digit(word)).count(),
        )
    });
    twins.retain(|both| {
        let is_new = both.iter().all(|one| !asked.contains(&one.title));
        asked.extend(both.iter().filter(|_| is_new).map(|one| &one.title));
        is_new
    });
    twins::ask(twins.iter().map(|both| both.map(|one| one.title.as_str())).collect(), file, ledger);
    for contest in joined.contests.iter().filter(|contest| contest.parts.len() < joined.files.len()) {
        let own = quoted_names(contest.parts.iter().map(|part| joined.files[part.file].label.as_str()));
        if contest.title.is_empty() || !matches!(choices.kind, DraftKind::Custom | DraftKind::Referendum) {
            let same = Argument::same("NAME", "NAME").with_placeholder();
            let ways = [
                Answer::new([same], say!("another spelling of this name")),
                Answer::advice(say!("If there are several votes, give each the same title in every file.")),
                count_apart(),
            ];
            let question = say!("It is not clear which vote of the other files {own} belongs to. Is it a part of one?");
            if twins.is_empty() {
                return ledger.ask(Check::NearTitles, file, question, ways);
            }
        }
        ledger.remark(Check::NearTitles, say!("“{}” has the votes of only some files: {own}", visible(&contest.title)));
    }
}

/// Asks about alike names that no file has together, and warns of any others that none has together.
fn check_names(joined: &Parts, contest: &JoinedContest, ledger: &mut Ledger) {
    let (paper, hints) = (options(&contest.contest), joined.request.hints);
    let mut order: Vec<usize> = (0..paper.len()).filter(|at| paper[*at].role == Role::Contender).collect();
    order.sort_by_key(|at| name(&paper[*at]).chars().filter(|sign| sign.is_alphabetic()).count());
    let meet = |both: &[&usize; 2]| contest.parts.iter().any(|part| both.iter().all(|at| part.options.contains(at)));
    let apart = pairs(&order).filter(|both| !meet(both) && hints.candidates.is_none());
    let (mut fuller, mut strangers) = (BTreeMap::<&str, Vec<&str>>::new(), BTreeSet::new());
    for [short, full] in apart.map(|both| both.map(|at| name(&paper[*at]))) {
        match () {
            () if hints.renamed(short) == Some(short) => {}
            () if are_forms(short, full) || fold(short) == fold(full) => {
                fuller.entry(short).or_default().push(full);
            }
            () => strangers.extend([short, full]),
        }
    }
    let (file, mut sure) = (&joined.files[0].name(), Vec::new());
    for (short, all) in &fuller {
        match all.iter().filter(|full| !fuller.contains_key(**full)).collect::<Vec<_>>()[..] {
            [] => {}
            [full] => sure.push((*short, *full)),
            ref several => {
                let same = |full, meaning| Answer::new([Argument::same(short, full)], meaning);
                let ways = several.iter().map(|full| same(full, say!("another spelling of this name")));
                let own = same(short, say!("a candidate or list of this name"));
                ledger.ask(Check::NearNames, file, say!("Who is “{}”?", visible(short)), ways.chain([own]));
            }
        }
    }
    if !sure.is_empty() {
        ledger.ask(
            Check::NearNames,
            file,
            say!("Are these the same people: {}?", list_pairs(&sure)),
            same_or_apart(&sure),
        );
    } else if !strangers.is_empty() {
        let names = quoted_names(strangers);
        ledger.remark(
            Check::NearNames,
            say!("{names} stand in different files; if two are one candidate, say so with --same"),
        );
    }
}

/// Checks that a vote weighs the same in every file, and that each has only its own voters.
fn check_rules(joined: &Parts, contest: &JoinedContest, ledger: &mut Ledger) {
    for parts in pairs(&contest.parts) {
        let both = parts.map(|part| &joined.files[part.file]);
        let [one, other] = parts.map(|part| {
            let file = &joined.files[part.file];
            let own = &file.loaded.election.contests[part.contest];
            (
                &own.kind,
                own.votes_each,
                own.ranked,
                file.weight_decimals,
                file.are_totals && joined.request.choices.counts_rounds(),
            )
        });
        if one != other {
            let question =
                say!("{} differ in seats, votes for each voter, ranks or weights. Which is right?", names(both));
            let advice =
                say!("State --seats and --votes-each, and give ranks or weights in the same form in every file.");
            return ledger.ask(Check::UnlikeFiles, &both[0].name(), question, [Answer::advice(advice)]);
        }
        let [one, other] = parts.map(|part| {
            let stations = &joined.files[part.file].loaded.counts[part.contest].stations;
            sum(stations.iter().filter_map(|station| station.count.account(Account::OnList)))
        });
        if one == other && one > 0 {
            ledger.remark(
                Check::EligibleVoters,
                say!("{} have the same number of voters, and these are added up too", names(both)),
            );
        }
    }
}
