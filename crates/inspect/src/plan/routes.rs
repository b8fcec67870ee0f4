//! The routes by which files are read, in the order in which they are tried.
//!
//! A route returns `None` if it does not apply. It may hand the files, or parts or copies of them, to the routes after
//! it, and never to an earlier one.

use std::cell::LazyCell;

use saylau_draft::amend::Plan;
use saylau_draft::ask::{DraftError, TallyError};
use saylau_draft::request::Request;
use saylau_guess::open::cut;
use saylau_sheets::input::InputPath;

use super::blocks::{self, limits, roll_calls, rounds, typed};
use super::files::files_by_round;
use super::one_table::{self, OneTable};
use super::parts::{self, sitting, unlike};
use super::{ballots, codes, members, profile, stated, tables};

/// A way to read files.
struct Route<Planner> {
    name: &'static str,
    /// The route does not apply if a file has more bytes.
    max_bytes: u64,
    plan: Planner,
}

/// The plan of a route, or `None` if it does not apply.
pub(super) type Routed = Result<Option<Plan>, TallyError>;

type FilePlanner = fn(&Request, Routes) -> Routed;
type TablePlanner = fn(&OneTable, &Request) -> Routed;

const ANY: u64 = u64::MAX;

const ROUTES: &[Route<FilePlanner>] = &[
    Route { name: "stated", max_bytes: ANY, plan: stated::plan },
    Route { name: "typed-lines", max_bytes: cut::MAX_BYTES, plan: typed::plan },
    Route { name: "unnamed-runoff", max_bytes: rounds::MAX_STATED_BYTES, plan: rounds::plan },
    Route { name: "too-long-to-cut", max_bytes: ANY, plan: limits::plan },
    Route { name: "blocks", max_bytes: cut::MAX_BYTES, plan: blocks::plan },
    Route { name: "roll-call", max_bytes: cut::MAX_BYTES, plan: roll_calls::plan },
    Route { name: "rounds-and-votes", max_bytes: ANY, plan: parts::plan },
    Route { name: "unlike-files", max_bytes: ANY, plan: unlike::plan },
    Route { name: "sitting", max_bytes: sitting::MAX_BYTES, plan: sitting::plan },
    Route { name: "codes", max_bytes: ANY, plan: codes::plan },
    Route { name: "member-lists", max_bytes: ANY, plan: members::plan },
    Route { name: "profile", max_bytes: ANY, plan: |request, _| profile::plan(request) },
    Route { name: "minutes", max_bytes: cut::MAX_BYTES, plan: |request, _| tables::plan_minutes(request) },
    Route { name: "ballots", max_bytes: ANY, plan: |request, _| ballots::plan(request, false) },
    Route { name: "tables", max_bytes: ANY, plan: |request, _| tables::plan(request).map(Some) },
];

/// Where `tables` finds a single table, these are tried before it is read as totals.
const TABLE_ROUTES: &[Route<TablePlanner>] = &[
    Route { name: "typed-list", max_bytes: ANY, plan: one_table::typed_list },
    Route { name: "marks", max_bytes: ANY, plan: one_table::marks },
    Route { name: "typed-ballots", max_bytes: ballots::MAX_TYPED_BYTES, plan: one_table::typed_ballots },
    Route { name: "long-table", max_bytes: ANY, plan: one_table::long_table },
    Route { name: "blank-form", max_bytes: ANY, plan: one_table::blank_form },
    Route { name: "choice-column", max_bytes: ANY, plan: one_table::choice_column },
];

/// The routes from some place in the list to its end.
#[derive(Clone, Copy)]
pub(crate) struct Routes(&'static [Route<FilePlanner>]);

impl Routes {
    pub(crate) const ALL: Self = Self(ROUTES);

    /// Skips the routes before the one with this `name`.
    pub(crate) fn skip_to(self, name: &str) -> Self {
        Self(&self.0[self.0.iter().take_while(|route| route.name != name).count()..])
    }

    /// Skips the routes that cut sheets.
    pub(super) fn uncut(self) -> Self {
        self.skip_to("rounds-and-votes")
    }

    /// Plans a request by the first route that applies.
    pub(super) fn plan(self, request: &Request) -> Result<Plan, TallyError> {
        self.plan_with_name(request).1
    }

    /// The same with the name of that route.
    pub(crate) fn plan_with_name(self, request: &Request) -> (&'static str, Result<Plan, TallyError>) {
        let _sharing = request.store.share();
        first_that_applies(self.0, request, |plan, later| plan(request, Self(later)))
            .unwrap_or_else(|| ("", Err(DraftError::NothingToCount.into())))
    }
}

/// Plans a single table, unless it has totals.
pub(super) fn plan_table(table: &OneTable, request: &Request) -> Routed {
    first_that_applies(TABLE_ROUTES, request, |plan, _| plan(table, request)).map(|(_, plan)| plan).transpose()
}

/// Tries the `routes` in order. A plan keeps the name of the last route that it went through.
fn first_that_applies<Planner>(
    routes: &'static [Route<Planner>],
    request: &Request,
    run: impl Fn(&Planner, &'static [Route<Planner>]) -> Routed,
) -> Option<(&'static str, Result<Plan, TallyError>)> {
    let longest = LazyCell::new(|| {
        let [(paths, _), _] = files_by_round(request).unwrap_or_default();
        paths.iter().filter_map(InputPath::length).max().unwrap_or(0)
    });
    let mut fitting =
        routes.iter().enumerate().filter(|(_, route)| route.max_bytes == ANY || *longest <= route.max_bytes);
    fitting.find_map(|(at, route)| {
        let mut plan = run(&route.plan, &routes[at + 1..]).transpose()?;
        if let Ok(plan) = &mut plan {
            plan.route.get_or_insert(route.name);
        }
        Some((route.name, plan))
    })
}
