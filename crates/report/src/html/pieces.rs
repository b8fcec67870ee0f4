//! Page fragments that are used in several places. Each is a separate template, because askama compiles an included
//! template again at every use.

use askama::Template;

use crate::view::chamber::Chamber;
use crate::view::closeness::Certain;
use crate::view::contest::{ConstituencyView, ContestView};
use crate::view::map::MapView;
use crate::view::ranked::Ranked;
use crate::view::steps::{Block, Sentence};
use saylau_i18n::{Words, key};

/// Defines a template and the function that other templates call to embed it.
macro_rules! piece {
    ($path:literal, $piece:ident, $constructor:ident($($value:ident: $type:ty),+)) => {
        #[derive(Template)]
        #[template(path = $path)]
        pub(super) struct $piece<'a> {
            $($value: &'a $type,)+
        }

        // The lifetime could be elided only for fragments that have a single field.
        #[allow(clippy::elidable_lifetime_names)]
        pub(super) fn $constructor<'a>($($value: &'a $type),+) -> $piece<'a> {
            $piece { $($value),+ }
        }
    };
}

piece!("pieces/ballots.html", BallotsPiece, ballots(contest: ContestView, words: Words));
piece!("pieces/certain.html", CertainPiece, certain(certain: Certain));
piece!("pieces/chamber.html", ChamberPiece, chamber(chamber: Chamber, words: Words));
piece!("pieces/map.html", MapPiece, map(map: MapView, contest: ContestView, words: Words));
piece!("pieces/races.html", RacesPiece, races(contest: ContestView, words: Words));
piece!("pieces/ranked.html", RankedPiece, ranked(count: Ranked, decided: ConstituencyView, words: Words));
piece!("pieces/regions.html", RegionsPiece, regions(contest: ContestView, words: Words));
piece!("pieces/sentence.html", SentencePiece, sentence(step: Sentence));
piece!("pieces/votes.html", VotesPiece, votes(decided: ConstituencyView, words: Words));
piece!("pieces/way.html", WayPiece, way(decided: ConstituencyView, words: Words));
