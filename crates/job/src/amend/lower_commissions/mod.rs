//! Makes an election of the signed results of lower commissions, and adds later ones to its folder.
//!
//! Only a result that counts shapes the ballot papers. Every result is listed, and the count says why one does not count.

mod arrived;
mod commissions;
mod options;
mod whole;
mod write;

use crate::plan::Plan;
use crate::request::{Request, ask, law_format, refused};
use crate::signed_results::is_result;
use crate::signed_results::results_in;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, ImportError};
use saylau_manifest::manifest::{ElectionFormat, Name, unspanned};
use std::collections::BTreeSet;

use crate::below::Received;
use saylau_i18n::message::msg;
use saylau_manifest::LowerCommission;
use saylau_sources::input::InputPath;
use saylau_tally::Threshold;
use saylau_tally::election::Election as Model;
use saylau_tally::finding::Code;
use saylau_tally::law::Edition;
use saylau_tally::outcome::Value;
use saylau_tally::text::{Language, Text};
use toml_edit::{InlineTable, Table, value};

use self::arrived::Arrived;
use self::whole::{Renamed, Whole, is_alike};
use super::text::{ElectionText, tables, text_of};
use super::{Editor, is_second};

/// Whether a request is for adding up results.
pub(crate) fn are_given(request: &Request) -> bool {
    !request.levels.lower_commissions.is_empty() || request.paths.iter().any(is_result)
}

/// Drafts and counts the election that the request's results are parts of.
pub(crate) fn plan(request: &Request) -> Result<Plan, ImportError> {
    let about = request.paths[0].display().to_string();
    if request.levels.lower_commissions.is_empty() {
        let meaning = msg!("choice-published-members");
        let answer = Answer::new([Argument::placeholder("lower-commissions", "FILE")], meaning);
        return Err(ask(Check::Reading, about, msg!("ask-part-signers"), [answer]));
    }
    let commissions = commissions::published(request)?;
    let mut all = arrived::all(request.paths, request, &commissions)?;
    let given = all.len();
    arrived::drop_superseded(&mut all);
    // The count needs some ballot paper to say why nothing counts.
    if all.iter().all(|one| !one.is_signed) {
        for one in &mut all {
            one.is_signed = true;
        }
    }
    let signed: Vec<&Received> = all
        .iter()
        .filter(|one| one.is_signed && !one.is_runoff)
        .filter_map(|one| Some(&one.read.as_ref()?.0))
        .collect();
    let nothing = || ImportError::Usage(msg!("with-detail", text = about, detail = msg!("no-matching-results")));
    let model = &typical(&signed, request).ok_or_else(nothing)?.record.election;
    let part = request.levels.part.as_ref();
    let empty = Model {
        part: part.map(Text::same),
        regions: Vec::new(),
        parties: Vec::new(),
        contests: Vec::new().into(),
        ..model.clone()
    };
    // A draft is called after its first file, which says nothing of the whole.
    let is_shared = signed.len() > 1 && signed.iter().all(|one| one.record.election.id == model.id);
    let id = if is_shared { model.id.to_string() } else { format!("election-{}", model.date) };
    let id = request.choices.id.clone().unwrap_or(id);
    let title = request.choices.title.as_ref().map_or_else(|| title(model, &signed, &id), Text::same);
    let manifest = ElectionFormat {
        part: part.map(|part| unspanned(Name(Text::same(part)))),
        lower_commission: commissions.iter().cloned().map(unspanned).collect(),
        law: law_format(edition(&signed, request)?, quorum(&signed, request)?),
        ..ElectionFormat::new(id, model.date, title)
    };
    let (mut text, mut files) = (ElectionText::parse(&manifest.to_toml())?, Vec::new());
    enter(&all, &mut Whole::new(empty, [].into(), request), (&mut text, &mut files), request)?;

    let toml = text.to_string();
    let count = request.digests.load(&toml, &files, &request.options);
    let mut plan = Plan::new(toml, files, count);
    plan.note(msg!("parts-read", results = given, commissions = commissions.len()));
    Editor::amend(plan, request)
}

/// A result of the kind and the day that were stated, or else of the day that most first rounds have.
fn typical<'r>(signed: &[&'r Received], request: &Request) -> Option<&'r Received> {
    let meant = signed
        .iter()
        .copied()
        .filter(|one| is_meant(one, request) && request.day.is_none_or(|day| day == one.record.election.date));
    meant.rev().max_by_key(|one| {
        let Model { date, contests, .. } = &one.record.election;
        (!contests.iter().all(is_second), signed.iter().filter(|other| other.record.election.date == *date).count())
    })
}

fn is_meant(received: &Received, request: &Request) -> bool {
    received.record.election.contests.iter().all(|contest| options::is_meant(contest, request))
}

/// What a result says that it rests on.
fn premise<'r>(received: &'r Received, key: &str) -> Option<&'r str> {
    received.record.listed(Code::RestsOn).next()?.text(key)
}

/// The title that all parts share, unless it names one of them. Otherwise `id`, for which reports say what is elected.
fn title(model: &Model, signed: &[&Received], id: &str) -> Text {
    let is_shared = signed.iter().all(|one| one.record.election.title == model.title);
    let english = model.title.get(Language::English);
    let names_part = signed.len() == 1 && signed[0].part().is_some_and(|part| english.contains(part));
    if is_shared && !names_part { model.title.clone() } else { Text::same(id) }
}

/// The edition of the law that is named here, or else by the parts.
fn edition(signed: &[&Received], request: &Request) -> Result<Option<&'static Edition>, ImportError> {
    if request.edition.is_some() || !signed.iter().any(|one| one.record.is_what_if()) {
        return Ok(request.edition);
    }
    let used: BTreeSet<&str> = signed.iter().map(|one| one.record.edition.name.as_str()).collect();
    if used.len() > 1 {
        return Err(ImportError::Usage(msg!("parts-differ-law")));
    }
    Ok(used.first().and_then(|name| Edition::named(name)))
}

/// The quorum that is stated here, or else by the parts.
fn quorum(signed: &[&Received], request: &Request) -> Result<Option<Threshold>, ImportError> {
    let mut stated: Vec<Threshold> = signed.iter().filter_map(|one| one.record.election.quorum()).collect();
    stated.dedup();
    if stated.len() > 1 && request.quorum.is_none() {
        return Err(ImportError::Usage(msg!("parts-differ-quorum")));
    }
    Ok(request.quorum.or(stated.first().copied()))
}

/// Adds results to the `whole`, and to the text and the files of its folder.
fn enter(
    all: &[Arrived],
    whole: &mut Whole,
    (text, files): (&mut ElectionText, &mut Vec<(InputPath, String)>),
    request: &Request,
) -> Result<(), ImportError> {
    options::ensure_used(request)?;
    let (before, mut unused) = (whole.election.clone(), request.reading.same.clone());
    let mut taken =
        files.iter().filter_map(|(_, name)| Some(name.strip_suffix("/record.json")?.to_lowercase())).collect();
    for one in all {
        let mut renamed = Renamed::default();
        if let Some((received, commission)) = &one.read {
            renamed.names.insert(received.part().unwrap_or_default().to_owned(), commission.part.to_string());
            if one.is_signed && is_meant(received, request) {
                whole.add(received, one.is_runoff, &mut renamed)?;
                enter_reading(received, text);
            }
        }
        unused.retain(|(written, _)| one.is_signed && !renamed.names.keys().any(|name| is_alike(name, written)));
        let mut table = Table::from_iter([
            ("result", value(one.put(&mut taken, files))),
            ("revision", value(saylau_manifest::PartFlags::LATEST.cast_signed())),
        ]);
        for (key, names) in [("contests", renamed.contests), ("names", renamed.names)] {
            let others: InlineTable = names.into_iter().filter(|(theirs, ours)| theirs != ours).collect();
            table.extend((!others.is_empty()).then_some((key, others)));
        }
        tables(text.root(), "below").push(table);
    }
    if let Some((written, name)) = unused.first().filter(|_| !all.is_empty()) {
        return Err(refused(&Argument::same(written, name).to_string(), msg!("part-name-unknown")));
    }
    if request.hints.second_date.is_some() && whole.days.is_empty() {
        return Err(refused("--second-date", msg!("no-runoff-parts")));
    }
    for commission in tables(text.root(), "lower_commission").iter_mut().filter(|_| !request.reading.columns.is_empty())
    {
        commission.insert("own_numbers", value(true));
    }
    whole.write(&before, text);
    options::ensure_listed(&whole.election.contests, request)
}

/// The whole rests on every guess that a part made.
fn enter_reading(received: &Received, text: &mut ElectionText) {
    let columns = premise(received, "columns").filter(|columns| *columns == "guessed").unwrap_or("stated");
    let paper = premise(received, "ballot_paper").filter(|paper| *paper == "as-found").unwrap_or("given");
    let (keys, readings) = ([("columns", columns), ("ballot_paper", paper)], tables(text.root(), "reading"));
    if !readings.iter().any(|known| keys.iter().all(|(key, said)| text_of(known, key) == Some(said))) {
        readings.push(Table::from_iter(keys));
    }
}

impl Plan {
    /// Whether it adds up the results of lower commissions.
    pub(crate) fn has_lower_commissions(&self) -> bool {
        !commissions::stored(&self.toml).is_empty()
    }
}

impl Editor<'_> {
    /// Adds the results that are named beside a stored election, each in the place of the one that it supersedes.
    pub(super) fn enter_results(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        if !self.plan.is_stored {
            return Ok(());
        }
        let (folders, paths): (Vec<InputPath>, Vec<InputPath>) =
            request.paths.iter().cloned().partition(|path| path.join("election.toml").exists());
        let commissions = commissions::stored(&self.plan.toml);
        let Some(folder) = folders.first().filter(|_| !commissions.is_empty()) else {
            let why = msg!("no-lower-commissions");
            return if paths.iter().all(|path| results_in(path).is_empty()) {
                Ok(())
            } else {
                Err(ImportError::Usage(why))
            };
        };
        let mut all = arrived::all(&paths, request, &commissions)?;
        if all.is_empty() {
            return Ok(());
        }
        let days = self.loaded.findings.iter().filter(|one| one.code == Code::SecondRoundDay);
        let days = days.filter_map(|one| match one.values.get("date")? {
            Value::Date(day) => Some((one.contest.clone()?, *day)),
            _ => None,
        });
        let mut whole = Whole::new(self.loaded.election.clone(), days.collect(), request);
        let mut files = std::mem::take(&mut self.plan.files);
        let text = self.text_mut()?;
        tables(text.root(), "below").retain(|table| {
            let earlier = text_of(table, "result").and_then(|place| arrived::open(&folder.join(place)).ok()?);
            earlier.filter(|earlier| stays(earlier, &mut all)).inspect(|earlier| whole.note_question(earlier)).is_some()
        });
        arrived::drop_superseded(&mut all);
        enter(&all, &mut whole, (text, &mut files), request)?;
        self.plan.files = files;
        Ok(self.count_corrected()?)
    }
}

/// Whether a result of the folder stays beside the `new` ones. If it is among them, it is not new.
fn stays(earlier: &Received, new: &mut Vec<Arrived>) -> bool {
    let supersedes = |(later, commission): &(Received, &LowerCommission)| {
        let (old, new) = (&earlier.record, &later.record);
        let adds_a_round = new.sums.len() > old.sums.len() && old.roots.iter().all(|root| new.roots.contains(root));
        earlier.part() == later.part()
            && (later.supersedes(earlier) || adds_a_round || earlier.check(commission).is_err())
    };
    if new.iter().filter(|one| one.is_signed).flat_map(|one| &one.read).any(supersedes) {
        return false;
    }
    new.retain(|one| one.read.as_ref().is_none_or(|(later, _)| later.sha256() != earlier.sha256()));
    true
}
