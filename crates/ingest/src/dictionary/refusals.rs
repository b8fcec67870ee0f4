//! Finds "No" and "None of the above" among the candidates, so that no rule elects them.

use saylau_tally::election::{BallotOption, Election, Role};
use saylau_tally::text::Language;

use super::words;

/// Gives [`Role::No`] to each candidate or list of `election` whose name is a refusal in any language.
///
/// This changes no figure, and applies to an election from any source, including a hand-written `election.toml`.
pub fn mark_refusals(election: &mut Election) {
    // A part elects nobody, and its ballot papers are compared with those of the whole.
    if election.part.is_some() {
        return;
    }
    for paper in election.contests.iter_mut().flat_map(|contest| contest.constituencies.iter_mut()) {
        let meanings: Vec<Option<(Role, &str)>> = paper.options.iter().map(meaning).collect();
        let has_yes = meanings.iter().flatten().any(|(role, _)| *role == Role::Yes);
        let are_all_answers = meanings.iter().all(Option::is_some);
        let is_refusal = |meaning: &Option<(Role, &str)>| match *meaning {
            Some((Role::AgainstAll, _)) => true,
            // `F` or `NU` may be a candidate or a party, and so may `No, Min-ji`.
            Some((Role::No, name)) if is_abbreviation(name) => are_all_answers,
            Some((Role::No, name)) => has_yes || words::is(name, "no"),
            _ => false,
        };
        let refusal = |(option, meaning)| is_refusal(meaning) || reopens_nominations(option, &paper.options);
        let refusals: Vec<bool> = paper.options.iter().zip(&meanings).map(refusal).collect();
        if !refusals.contains(&true) {
            continue;
        }
        for (option, is_refusal) in paper.options.iter_mut().zip(refusals) {
            if is_refusal && option.role == Role::Contender {
                option.role = Role::No;
            }
        }
    }
}

/// Returns what an option means by the dictionary, with the name that says so. Returns `None` for a candidate.
fn meaning(option: &BallotOption) -> Option<(Role, &str)> {
    let mut names = Language::ALL.map(|language| option.name.get(language)).to_vec();
    names.dedup();
    names.into_iter().map(|name| (words::option_role(name), name)).find(|(role, _)| *role != Role::Contender)
}

/// Returns `true` for "Re-open nominations", and for `RON` unless all names are in capitals. `Ron` is a person.
fn reopens_nominations(option: &BallotOption, options: &[BallotOption]) -> bool {
    let has_lowercase = |option: &BallotOption| option.name.get(Language::English).contains(char::is_lowercase);
    let name = option.name.get(Language::English);
    words::is(name, "reopen") && (name.contains(' ') || (!has_lowercase(option) && options.iter().any(has_lowercase)))
}

fn is_abbreviation(name: &str) -> bool {
    name.chars().filter(|letter| letter.is_alphabetic()).count() <= 2
        && !name.chars().any(char::is_lowercase)
        && name != "NO"
}
