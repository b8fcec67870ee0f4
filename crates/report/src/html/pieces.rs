//! Parts of a page that stand in several places or in every constituency. Each is a template of its own: what a template includes is compiled anew at
//! each place.

use askama::Template;

use crate::view::chamber::Chamber;
use crate::view::closeness::Certain;
use crate::view::contest::{ContestView, Decided};
use crate::view::map::MapView;
use crate::view::ranked::Ranked;
use crate::view::steps::{Block, Sentence};
use saylau_words::Words;

/// A template, and the function by which others put it where it belongs.
macro_rules! piece {
    ($path:literal, $piece:ident, $of:ident($($value:ident: $type:ty),+)) => {
        #[derive(Template)]
        #[template(path = $path)]
        pub(super) struct $piece<'a> {
            $($value: &'a $type,)+
        }

        // A piece of one value could do without the name of its lifetime, the others could not.
        #[allow(clippy::elidable_lifetime_names)]
        pub(super) fn $of<'a>($($value: &'a $type),+) -> $piece<'a> {
            $piece { $($value),+ }
        }
    };
}

piece!("pieces/ballots.html", BallotsPiece, ballots(contest: ContestView, words: Words));
piece!("pieces/certain.html", CertainPiece, certain(certain: Certain));
piece!("pieces/chamber.html", ChamberPiece, chamber(chamber: Chamber, words: Words));
piece!("pieces/map.html", MapPiece, map(map: MapView, contest: ContestView, words: Words));
piece!("pieces/races.html", RacesPiece, races(contest: ContestView, words: Words));
piece!("pieces/ranked.html", RankedPiece, ranked(count: Ranked, decided: Decided, words: Words));
piece!("pieces/regions.html", RegionsPiece, regions(contest: ContestView, words: Words));
piece!("pieces/sentence.html", SentencePiece, sentence(step: Sentence));
piece!("pieces/votes.html", VotesPiece, votes(decided: Decided, words: Words));
piece!("pieces/way.html", WayPiece, way(decided: Decided, words: Words));
