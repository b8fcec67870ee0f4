//! Checks points that may be the totals of small stations.

use saylau_sheets::form::{Holds, Position};
use saylau_tally::message::say;

use crate::ask::ledger::Ledger;
use crate::ask::{Argument, Check, Remark};
use crate::propose::ballots::BallotSet;
use crate::words::whole_number;
use crate::words::wording::range;

impl BallotSet {
    /// Warns of `Name,1,2,3`: people may give points to numbered entries, or have votes at numbered stations.
    pub(super) fn check_numbered_points(&self, ledger: &mut Ledger) {
        let files = &self.files;
        let Some(form) = files.form.as_ref().map(|guess| &guess.form) else { return };
        let ([question], &[Position(names)]) = (&form.questions[..], &form.voter[..]) else { return };
        let columns: Vec<usize> = question.positions().collect();
        let is_open = |at: &usize| files.told[*at].is_none() && whole_number(&files.headers[*at]).is_some();
        if question.holds == Holds::Scores && files.told[names].is_none() && columns.iter().all(is_open) {
            let options =
                [Argument::column("choice", format!("{0}-{0}", names + 1)), Argument::column("votes", range(&columns))];
            let all = Argument::typed(&options);
            let text = say!(
                "the numbered columns are taken for the choices; if they are stations, and each row is a candidate, add {all}"
            );
            ledger.remark(Check::Transposed, Remark::new(&text, options));
        }
    }
}
