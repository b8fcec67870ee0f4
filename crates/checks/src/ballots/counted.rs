//! Asks about what only the count reveals: repeat voters, or a reading of ranks that spoils many ballots.

use std::collections::BTreeSet;

use saylau_draft::ask::common::each_sheet_alone;
use saylau_draft::ask::{Answer, Argument, Check};
use saylau_draft::election::Draft;
use saylau_draft::request::DraftKind;
use saylau_draft::words::count_distinct;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::{BallotContext, Stop, typed_lists};
use saylau_ingest::Loaded;
use saylau_sheets::form::Holds;
use saylau_statement::Role;
use saylau_tally::finding::Code;
use saylau_tally::message::say;
use saylau_tally::rules::ranked::{End, Path};

/// If more than one in this many ranked ballots is spoilt, the ranks are probably misread.
const SPOILT_ONE_IN: u64 = 3;

/// This many spoilt ranked ballots never raise a question, however small the vote.
const TOLERATED_SPOILT: u64 = 2;

/// Gives the weights in all files the same number of decimals. Fails if only some files have weights, because weighted
/// and unweighted ballots cannot be added up.
pub fn align_weights(all: &mut [BallotSet], asking: &BallotContext) -> Result<(), Stop> {
    let Some(decimals) = all.iter().filter_map(|read| Some(read.files.voters.weight?.decimals)).max() else {
        return Ok(());
    };
    for files in all.iter_mut().map(|read| &mut read.files) {
        let Some(weight) = &mut files.voters.weight else {
            let why = say!(
                "other files weigh their ballots, and this one does not; give all the same columns, or count each by itself"
            );
            return Err(BallotContext { file: files.display_name.clone(), ..asking.clone() }.refuse(why));
        };
        weight.decimals = decimals;
        files.form.iter_mut().for_each(|guess| guess.form.weight = Some(*weight));
    }
    Ok(())
}

/// Returns the first question for the user that the finished count raises, if any.
pub fn check_count(loaded: &Loaded, draft: &Draft, all: &[BallotSet], asking: &BallotContext) -> Result<(), Stop> {
    check_repeat_voters(loaded, draft, all, asking)?;
    check_spoilt_rankings(loaded, all, asking)?;
    let is_typed = all.iter().any(|read| read.files.form.is_some()) && asking.choices.votes_each.is_none();
    if let Some(question) = typed_lists::votes_each_question(&asking.file, loaded, asking.choices).filter(|_| is_typed)
    {
        return Err(question.into());
    }
    Ok(())
}

/// Asks how ranks are meant if over a third of a form's ranked ballots are spoilt at the first rank. Voters do not err
/// that often, so the numbers probably mean something else.
fn check_spoilt_rankings(loaded: &Loaded, all: &[BallotSet], asking: &BallotContext) -> Result<(), Stop> {
    let forms = || all.iter().filter_map(|read| Some((&read.files.form.as_ref()?.form, &read.files.rows)));
    let is_said = |wanted: &str| asking.choices.ranked.iter().any(|(key, _)| *key == wanted);
    for papers in loaded.rankings.values().filter(|_| forms().next().is_some()) {
        let ballots = |fits: &dyn Fn(&Path) -> bool| {
            papers
                .values()
                .flatten()
                .filter(|path| fits(path))
                .fold(0, |sum: u64, path| sum.saturating_add(path.ballots))
        };
        let marked = ballots(&|path| path.end != End::Blank);
        let spoilt = |end: End, key: &str| {
            let spoilt = ballots(&|path| path.through.is_empty() && path.end == end);
            Some(spoilt).filter(|spoilt| *spoilt > (marked / SPOILT_ONE_IN).max(TOLERATED_SPOILT) && !is_said(key))
        };
        let (question, mut ways) = if let Some(spoilt) = spoilt(End::Overvote, "overvote") {
            let question = say!(
                "{spoilt} of {marked} {marked|ballot|ballots} {spoilt|has|have} several first preferences. Is 1 the best rank?"
            );
            (question, vec![Answer::new([Argument::new("overvote", "ends")], say!("yes, these ballots are invalid"))])
        } else if let Some(spoilt) = spoilt(End::Skipped, "skipped_ranks") {
            let question = say!(
                "{spoilt} of {marked} {marked|ballot|ballots} {spoilt|has|have} no first preference. Is 1 the best rank?"
            );
            let counted =
                Answer::new([Argument::new("skipped-ranks", "any")], say!("yes, and the best rank on a ballot counts"));
            (
                question,
                vec![
                    counted,
                    Answer::new([Argument::new("skipped-ranks", "0")], say!("yes, and a ballot ends at an empty rank")),
                ],
            )
        } else {
            continue;
        };
        let numbers = forms().flat_map(|(form, rows)| {
            let columns = form.questions.iter().filter(|one| one.holds == Holds::Ranks).flat_map(|one| &one.columns);
            columns.flat_map(move |at| rows.iter().filter_map(|row| row[at.0].parse::<u8>().ok()))
        });
        let numbers: BTreeSet<u8> = numbers.filter(|number| *number > 0).collect();
        let reversed: Vec<Argument> = numbers
            .iter()
            .rev()
            .zip(1..)
            .map(|(number, rank)| Argument::new("same", format_args!("{number}={rank}")))
            .collect();
        if reversed.len() > 1 && asking.hints.same.is_empty() {
            ways.insert(0, Answer::new(reversed, say!("no, the highest number is the best")));
        }
        return Err(asking.ask(Check::Ranks, question, ways));
    }
    Ok(())
}

/// Asks which ballot counts (`--keep`) if a voter cast more than one.
fn check_repeat_voters(loaded: &Loaded, draft: &Draft, all: &[BallotSet], asking: &BallotContext) -> Result<(), Stop> {
    let again = loaded.findings.iter().filter(|finding| finding.code == Code::VoterRepeated);
    let again: Vec<_> = again.filter_map(|finding| finding.place.as_ref()).collect();
    let Some(first) = again.first() else { return Ok(()) };
    let path = draft.files.iter().find(|(_, name)| *name == first.file).map(|(path, _)| path.display().to_string());
    let file = format!("{}:{}", path.unwrap_or_else(|| first.file.clone()), first.line);
    let question = say!(
        "This voter has answered before, and {} {0|row repeats|rows repeat} a voter. Which answer counts?",
        again.len()
    );
    let ways = [
        Answer::new([Argument::new("keep", "first")], say!("the first of each voter")),
        Answer::new([Argument::new("keep", "last")], say!("the last of each voter")),
        Answer::new([Argument::new("keep", "every")], say!("all of them")),
    ];
    let may_join = all.iter().any(|read| read.files.form.as_ref().is_some_and(|guess| guess.may_join));
    let joined = may_join.then(|| {
        Answer::new(
            [Argument::placeholder("votes-each", "N")],
            say!("the rows of a voter are one ballot with up to N votes"),
        )
    });
    let may_be_votes = asking.choices.kind == DraftKind::Custom
        && all.iter().any(|read| {
            let files = read.files.paths.iter().map(|path| path.file_stem());
            count_distinct(files.zip(read.files.dialects.iter().map(|dialect| &dialect.sheet))) > 1
        })
        && !asking.choices.names_files();
    let apart = may_be_votes
        .then(|| Answer::new(each_sheet_alone().arguments, say!("each file or sheet is a vote of its own")));
    let is_numbered = |read: &&BallotSet| {
        let files = &read.files;
        matches!(files.voters.columns[..], [only] if files.hints[only.0] == Some(Role::RowNumber))
    };
    let anew = all.iter().filter(is_numbered).find_map(|read| read.restart_option(all));
    Err(BallotContext { file, ..asking.clone() }.ask(
        Check::RepeatedVoter,
        question,
        anew.into_iter().chain(ways).chain(joined).chain(apart),
    ))
}
