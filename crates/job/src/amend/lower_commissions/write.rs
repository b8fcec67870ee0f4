//! Writes the contests of the combined election into `election.toml`.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_manifest::manifest::{Assumption, ConstituencyFormat, ContestFormat, ElectionFormat, Zero, date, unspanned};
use saylau_tally::election::{Contest, ContestKind, Election};

use super::combined::CombinedElection;
use crate::amend::format::ElectionEdits;
use crate::contests::{is_nationwide, is_second_round};

impl CombinedElection<'_> {
    /// Writes the parties, contests and ballot papers that have been added or changed since `before`.
    pub(super) fn write(&self, before: &Election, format: &mut ElectionFormat) -> Result<(), saylau_ingest::Error> {
        format.add_parties(&self.election.parties[before.parties.len()..]);
        for contest in &self.election.contests {
            let earlier = before.contest(&contest.id);
            if earlier.is_none() {
                format.contest.push(unspanned(self.settings(contest)));
            }
            let own = format.contest_mut(&contest.id)?;
            if self.assume_no_invalid.contains(&contest.id) {
                own.unstated_invalid = Some(Zero::Zero);
            }
            if let Some(settings) = self.list_settings.get(&contest.id) {
                own.add_list_settings(settings);
            }
            if earlier.is_some_and(|earlier| earlier.constituencies == contest.constituencies) {
                continue;
            }
            if matches!(contest.kind, ContestKind::Maslikhat { .. }) || !is_nationwide(contest) {
                let known: BTreeMap<String, ConstituencyFormat> =
                    own.constituency.drain(..).map(|known| (known.id.get_ref().clone(), known)).collect();
                own.constituency.extend(contest.constituencies.iter().map(|paper| {
                    let (entitled, present) =
                        known.get(paper.id.as_str()).map_or_default(|known| (known.entitled, known.present.clone()));
                    ConstituencyFormat { entitled, present, ..paper.into() }
                }));
            }
            own.write_options(contest);
        }
        Ok(())
    }

    /// Returns a contest without its ballot papers.
    fn settings(&self, contest: &Contest) -> ContestFormat {
        let mut format = ContestFormat::from_contest(contest, self.election.date);
        let is_by_law =
            matches!(contest.kind, ContestKind::MajilisConstituency | ContestKind::Senate) && !is_second_round(contest);
        format.assumed.extend((is_by_law && self.election.part.is_none()).then_some(Assumption::Constituencies));
        format.assumed.extend(self.assume_stations.get(&contest.id).map(|_| Assumption::Stations));

        // The contest for regions that fill one seat needs a title if other regions fill one seat per term.
        let first_rounds = self.election.contests.iter().filter(|other| !is_second_round(other)).count();
        if format.title.is_none() && is_by_law && contest.kind == ContestKind::Senate && first_rounds > 1 {
            format.title = Some(saylau_ingest::import::name(&msg!("title-senate")));
        }
        format.date = self.days.get(&contest.id).copied().map(date);
        format
    }
}
