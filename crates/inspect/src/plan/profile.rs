//! The route for files that a publisher's profile describes.

use saylau_draft::amend::Plan;
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger};
use saylau_draft::election::Draft;
use saylau_draft::request::profiles::Profile;
use saylau_draft::request::{ByProfile, DraftKind, Purpose, Request};
use saylau_guess::count::is_countable;
use saylau_ingest::grouped::Digests;
use saylau_ingest::{Loaded, Options};
use saylau_sheets::input::InputPath;
use saylau_tally::message::{Message, say};

use crate::plan::routes::Routed;

/// Plans the files by a publisher's profile; `None` if none applies. Only a first count reveals the contests, so the
/// files are counted again if an outcome is wanted.
pub(super) fn plan(request: &Request) -> Routed {
    let Request { paths, choices, options, purpose, .. } = request;
    let in_folders =
        paths.iter().any(InputPath::is_dir).then(|| saylau_draft::source::files::expand(paths).ok()).flatten();
    let paths = in_folders.as_deref().unwrap_or(paths);
    let (profile, loaded, is_named) = match request.profile {
        ByProfile::Named(profile) => (profile.clone(), profile.count_inputs(paths, options)?, true),
        ByProfile::Recognised if choices.kind != DraftKind::Majilis => match recognised(paths, options)? {
            Some((profile, loaded)) => (profile, loaded, false),
            None => return Ok(None),
        },
        _ => return Ok(None),
    };
    let mut draft = match profile.state(
        &paths.iter().map(|path| path.to_path_buf()).collect::<Vec<_>>(),
        &loaded.election.contests,
        choices,
    ) {
        _ if *purpose == Purpose::Sums => Draft::default(),
        Some(mut stated) => {
            stated.election.caveats = Ledger::default().caveats(Some(false));
            stated.compile()
        }
        None if is_named => {
            return Err(DraftError::File(say!(
                "no profile says which answer of a question means yes; leave out --profile"
            ))
            .into());
        }
        None => return Ok(None),
    };
    draft.toml.push_str(request.commission);
    let reading = crate::explain::by_profile(profile.name(), &loaded);
    let decides = matches!(purpose, Purpose::Outcome | Purpose::Result) && is_countable(&draft);
    let count =
        if decides { Digests::Wanted.load(&draft.toml, &draft.inputs(&request.store), options) } else { Ok(loaded) };
    Ok(Some(Plan { reading, profile: (!is_named).then(|| profile.name().to_owned()), ..Plan::new(draft, count) }))
}

/// The built-in profile that fits the files, with its count. Asks if several do.
fn recognised(paths: &[InputPath], options: &Options) -> Result<Option<(Profile, Loaded)>, DraftError> {
    let mut all = Profile::fitting(paths, options);
    if all.len() < 2 {
        return Ok(all.pop());
    }
    let ways =
        all.iter().map(|(profile, _)| Answer::new([Argument::new("profile", profile.name())], Message::default()));
    Err(DraftError::ask(
        Check::SeveralReadings,
        paths[0].display().to_string(),
        say!("It has the columns of several profiles. Which one describes it?"),
        ways,
    ))
}
