//! The positions of Kazakhstan's regions on a tile map, for each administrative division since 1998.
//!
//! A map is drawn only if the election's regions match those of its date exactly by name, because a misplaced tile is
//! worse than no map.

use std::ops::RangeInclusive;

use jiff::civil::{Date, date};

use saylau_tally::election::{Election, Region};
use saylau_tally::text::{Language, Text};

/// One region on the map.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tile {
    /// The one-based column, from the west.
    pub(crate) column: u8,
    /// The one-based row, from the north.
    pub(crate) row: u8,
    place: &'static Place,
}

/// The names and codes of a region.
#[derive(Debug)]
struct Place {
    /// The former ISO 3166-2:KZ letter code, or one in the same style.
    code: &'static str,
    city: bool,
    /// The lower-case names, without the word for oblast or city.
    names: &'static [&'static str],
    /// The abbreviations in Kazakh, Russian and English.
    short: [&'static str; 3],
}

impl Tile {
    /// Returns the region's abbreviation, for small screens.
    pub(crate) fn short(&self, language: Language) -> &'static str {
        let [kk, ru, en] = self.place.short;
        match language {
            Language::Kazakh => kk,
            Language::Russian => ru,
            Language::English => en,
        }
    }
}

const fn oblast(code: &'static str, names: &'static [&'static str], short: [&'static str; 3]) -> Place {
    Place { code, city: false, names, short }
}

const fn city(code: &'static str, names: &'static [&'static str], short: [&'static str; 3]) -> Place {
    Place { code, city: true, names, short }
}

static ABAI: Place = oblast("ABA", &["абай", "абайская", "abai", "abay", "kz-10"], ["Абай", "Абай", "Aba"]);
static AKMOLA: Place = oblast("AKM", &["ақмола", "акмолинская", "akmola", "aqmola", "kz-11"], ["Ақм", "Акм", "Akm"]);
static AKTOBE: Place =
    oblast("AKT", &["ақтөбе", "актюбинская", "актобинская", "aktobe", "aqtobe", "kz-15"], ["Ақт", "Акт", "Akt"]);
static ALMATY_REGION: Place = oblast("ALM", &["алматы", "алматинская", "almaty", "kz-19"], ["АлмО", "АлмО", "AlmR"]);
static ATYRAU: Place = oblast("ATY", &["атырау", "атырауская", "atyrau", "kz-23"], ["Атр", "Атр", "Aty"]);
static WEST: Place =
    oblast("ZAP", &["батыс қазақстан", "западно-казахстанская", "west kazakhstan", "kz-27"], ["БҚО", "ЗКО", "WKR"]);
static ZHAMBYL: Place = oblast("ZHA", &["жамбыл", "жамбылская", "zhambyl", "jambyl", "kz-31"], ["Жмб", "Жмб", "Zha"]);
static ZHETISU: Place =
    oblast("JET", &["жетісу", "жетысу", "жетысуская", "zhetisu", "jetisu", "zhetysu", "kz-33"], ["Жтс", "Жтс", "Zht"]);
static KARAGANDA: Place = oblast(
    "KAR",
    &["қарағанды", "карагандинская", "karaganda", "karagandy", "qaragandy", "kz-35"],
    ["Қар", "Кар", "Kar"],
);
static KOSTANAY: Place =
    oblast("KUS", &["қостанай", "костанайская", "kostanay", "kostanai", "qostanay", "kz-39"], ["Қос", "Кст", "Kos"]);
static KYZYLORDA: Place =
    oblast("KZY", &["қызылорда", "кызылординская", "kyzylorda", "qyzylorda", "kz-43"], ["Қзо", "Кзо", "Kyz"]);
static MANGYSTAU: Place =
    oblast("MAN", &["маңғыстау", "мангистауская", "mangystau", "mangistau", "kz-47"], ["Маң", "Ман", "Man"]);
static PAVLODAR: Place = oblast("PAV", &["павлодар", "павлодарская", "pavlodar", "kz-55"], ["Пав", "Пав", "Pav"]);
static NORTH: Place =
    oblast("SEV", &["солтүстік қазақстан", "северо-казахстанская", "north kazakhstan", "kz-59"], ["СҚО", "СКО", "NKR"]);
static SOUTH: Place =
    oblast("YUZ", &["оңтүстік қазақстан", "южно-казахстанская", "south kazakhstan"], ["ОҚО", "ЮКО", "SKR"]);
static TURKISTAN: Place =
    oblast("TUR", &["түркістан", "туркестанская", "turkistan", "turkestan", "kz-61"], ["Түр", "Тур", "Tur"]);
static ULYTAU: Place = oblast("ULY", &["ұлытау", "улытау", "улытауская", "ulytau", "kz-62"], ["Ұлт", "Улт", "Uly"]);
static EAST: Place =
    oblast("VOS", &["шығыс қазақстан", "восточно-казахстанская", "east kazakhstan", "kz-63"], ["ШҚО", "ВКО", "EKR"]);
static ASTANA: Place =
    city("AST", &["астана", "нұр-сұлтан", "нур-султан", "astana", "nur-sultan", "kz-71"], ["Аст", "Аст", "Ast"]);
static ALMATY: Place = city("ALA", &["алматы", "алма-ата", "almaty", "kz-75"], ["Алм", "Алм", "Alm"]);
static SHYMKENT: Place = city("SHY", &["шымкент", "shymkent", "kz-79"], ["Шым", "Шым", "Shy"]);

/// The start date of each layout: the capital is named Astana; South Kazakhstan is divided; three oblasts are created.
const LAYOUTS: [Date; 3] = [date(1998, 5, 6), date(2018, 6, 19), date(2022, 6, 8)];

/// A position on the map: the layouts that use it, the column, the row and the region.
type Position = (RangeInclusive<usize>, u8, u8, &'static Place);

/// The positions of all layouts. The second layout makes Shymkent a city of republican significance and renames the
/// rest of South Kazakhstan to Turkistan. The third adds the oblasts Abai, Zhetisu and Ulytau.
const POSITIONS: &[Position] = &[
    (0..=2, 4, 1, &NORTH),
    (0..=2, 1, 2, &WEST),
    (0..=2, 2, 2, &AKTOBE),
    (0..=2, 3, 2, &KOSTANAY),
    (0..=2, 4, 2, &AKMOLA),
    (0..=2, 5, 2, &PAVLODAR),
    (0..=2, 1, 3, &ATYRAU),
    (2..=2, 3, 3, &ULYTAU),
    (0..=2, 4, 3, &ASTANA),
    (0..=2, 5, 3, &KARAGANDA),
    (0..=1, 6, 3, &EAST),
    (2..=2, 6, 3, &ABAI),
    (2..=2, 7, 3, &EAST),
    (0..=2, 1, 4, &MANGYSTAU),
    (0..=2, 3, 4, &KYZYLORDA),
    (0..=0, 4, 4, &SOUTH),
    (1..=2, 4, 4, &TURKISTAN),
    (0..=2, 5, 4, &ZHAMBYL),
    (0..=2, 6, 4, &ALMATY_REGION),
    (2..=2, 7, 4, &ZHETISU),
    (1..=2, 4, 5, &SHYMKENT),
    (0..=2, 6, 5, &ALMATY),
];

/// Returns the tile of each region of an election, in order. Returns `None` unless the regions are exactly those of the
/// election date.
pub(crate) fn tiles(election: &Election) -> Option<Vec<Tile>> {
    let layout = LAYOUTS.iter().rposition(|from| *from <= election.date)?;
    let layout: Vec<&Position> = POSITIONS.iter().filter(|(layouts, ..)| layouts.contains(&layout)).collect();
    if election.regions.len() != layout.len() {
        return None;
    }
    let tiles: Vec<Tile> = election.regions.iter().map(|region| find_tile(region, &layout)).collect::<Option<_>>()?;
    let has_duplicate = tiles
        .iter()
        .enumerate()
        .any(|(index, tile)| tiles[..index].iter().any(|other| std::ptr::eq(other.place, tile.place)));
    (!has_duplicate).then_some(tiles)
}

/// Returns the unique tile that matches all names of a region.
fn find_tile(region: &Region, layout: &[&Position]) -> Option<Tile> {
    let Text { kk, ru, en } = &region.name;
    let names: Vec<_> = [kk, ru, en].into_iter().flatten().map(|name| strip_kind(name)).collect();
    let is_match = |place: &Place| {
        names.iter().all(|(name, city)| {
            let known = place.names.iter().any(|known| normalize_script(known) == *name);
            (known && city.is_none_or(|city| city == place.city))
                || *name == normalize_script(&place.code.to_lowercase())
        })
    };
    let mut candidates = layout.iter().filter(|(.., place)| is_match(place));
    if names.is_empty() {
        return None;
    }
    let (_, column, row, place) = candidates.next()?;
    candidates.next().is_none().then_some(Tile { column: *column, row: *row, place })
}

/// Strips the word for oblast or city from a name. Also returns whether that word was "city", if there was one.
fn strip_kind(name: &str) -> (String, Option<bool>) {
    const PREFIXES: [(&str, bool); 5] =
        [("область ", false), ("город ", true), ("г. ", true), ("г.", true), ("city of ", true)];
    const SUFFIXES: [(&str, bool); 8] = [
        (" облысы", false),
        (" область", false),
        (" обл.", false),
        (" region", false),
        (" oblast", false),
        (" қаласы", true),
        (" қ.", true),
        (" city", true),
    ];
    let name = name.to_lowercase().split_whitespace().collect::<Vec<_>>().join(" ");
    for (word, city) in PREFIXES {
        if let Some(rest) = name.strip_prefix(word) {
            return (normalize_script(rest), Some(city));
        }
    }
    for (word, city) in SUFFIXES {
        if let Some(rest) = name.strip_suffix(word) {
            return (normalize_script(rest), Some(city));
        }
    }
    (normalize_script(&name), None)
}

/// Replaces the Cyrillic letter і with the Latin i, since older Kazakh texts mix the two.
fn normalize_script(text: &str) -> String {
    text.replace('і', "i")
}

#[cfg(test)]
mod tests {
    use saylau_tally::text::Id;

    use super::*;

    fn election(day: Date, names: &[[&str; 3]]) -> Election {
        let region = |[kk, ru, en]: &[&str; 3]| {
            let text = |name: &str| (!name.is_empty()).then(|| name.to_owned());
            let name = Text { kk: text(kk), ru: text(ru), en: text(en) };
            Region { id: Id::new(name.get(Language::Kazakh)).unwrap(), name }
        };
        let regions = names.iter().map(region).collect();
        Election {
            id: Id::new("e").unwrap(),
            title: Text::same("e"),
            date: day,
            edition: None,
            part: None,
            regions,
            parties: Vec::new(),
            contests: Vec::new().into(),
        }
    }

    /// The official names of the twenty regions.
    const NAMES_2022: [[&str; 3]; 20] = [
        ["Абай облысы", "область Абай", "Abai"],
        ["Ақмола облысы", "Акмолинская область", "Akmola"],
        ["Ақтөбе облысы", "Актюбинская область", "Aktobe"],
        ["Алматы облысы", "Алматинская область", "Almaty Region"],
        ["Атырау облысы", "Атырауская область", "Atyrau"],
        ["Батыс Қазақстан облысы", "Западно-Казахстанская область", "West Kazakhstan"],
        ["Жамбыл облысы", "Жамбылская область", "Zhambyl"],
        ["Жетісу облысы", "область Жетісу", "Zhetisu"],
        ["Қарағанды облысы", "Карагандинская область", "Karaganda"],
        ["Қостанай облысы", "Костанайская область", "Kostanay"],
        ["Қызылорда облысы", "Кызылординская область", "Kyzylorda"],
        ["Маңғыстау облысы", "Мангистауская область", "Mangystau"],
        ["Павлодар облысы", "Павлодарская область", "Pavlodar"],
        ["Солтүстік Қазақстан облысы", "Северо-Казахстанская область", "North Kazakhstan"],
        ["Түркістан облысы", "Туркестанская область", "Turkistan"],
        ["Ұлытау облысы", "область Ұлытау", "Ulytau"],
        ["Шығыс Қазақстан облысы", "Восточно-Казахстанская область", "East Kazakhstan"],
        ["Астана қаласы", "город Астана", "Astana"],
        ["Алматы қаласы", "город Алматы", "Almaty"],
        ["Шымкент қаласы", "город Шымкент", "Shymkent"],
    ];

    /// Returns the 2022 names without those in `out` and with those in `more`.
    fn edited_names(out: &[&str], more: &[[&'static str; 3]]) -> Vec<[&'static str; 3]> {
        let kept = NAMES_2022.into_iter().filter(|[.., en]| !out.contains(en));
        kept.chain(more.iter().copied()).collect()
    }

    #[test]
    fn tiles_do_not_overlap() {
        for layout in 0..LAYOUTS.len() {
            let positions: Vec<&Position> =
                POSITIONS.iter().filter(|(layouts, ..)| layouts.contains(&layout)).collect();
            for (index, (_, column, row, _)) in positions.iter().enumerate() {
                assert!(positions[..index].iter().all(|(_, c, r, _)| (c, r) != (column, row)), "{column} {row}");
            }
        }
    }

    #[test]
    fn regions_must_match_election_date() {
        const NEW: [&str; 3] = ["Abai", "Zhetisu", "Ulytau"];
        let south = ["Оңтүстік Қазақстан облысы", "Южно-Казахстанская область", "South Kazakhstan"];
        let names_2004 = edited_names(&[&NEW[..], &["Turkistan", "Shymkent"]].concat(), &[south]);
        let names_2019 = edited_names(&NEW, &[]);
        let days = [date(2004, 9, 19), date(2022, 6, 5), date(2022, 11, 20)];
        let name_sets = [names_2004, names_2019, NAMES_2022.to_vec()];
        assert_eq!(name_sets.each_ref().map(Vec::len), [16, 17, 20]);
        for (at, day) in days.into_iter().enumerate() {
            for (layout, names) in name_sets.iter().enumerate() {
                assert_eq!(tiles(&election(day, names)).is_some(), at == layout, "{day} with {} regions", names.len());
            }
        }
    }

    #[test]
    fn bare_almaty_is_ambiguous() {
        let day = date(2023, 3, 19);
        let place = |names: &[[&str; 3]], name: &str| {
            let election = election(day, names);
            let index = election.regions.iter().position(|region| region.name.en.as_deref() == Some(name)).unwrap();
            tiles(&election).map(|tiles| tiles[index].place.code)
        };
        assert_eq!(place(&NAMES_2022, "Almaty"), Some("ALA"));
        assert_eq!(place(&NAMES_2022, "Almaty Region"), Some("ALM"));
        let bare = edited_names(&["Almaty"], &[["", "", "Almaty"]]);
        assert_eq!(place(&bare, "Almaty"), None, "the name alone may mean either");
    }

    #[test]
    fn rejects_unknown_missing_or_duplicate_region() {
        let day = date(2023, 3, 19);
        assert!(tiles(&election(day, &NAMES_2022)).is_some());
        let abroad = ["Шет елдер", "За рубежом", "Abroad"];
        for names in [
            edited_names(&[], &[abroad]),
            edited_names(&["Abai"], &[abroad]),
            edited_names(&["Abai"], &[]),
            edited_names(&["Abai"], &[["Астана қаласы", "город Астана", "Astana City"]]),
            edited_names(&["Abai"], &[["Абай облысы", "город Астана", "Abai"]]),
        ] {
            assert!(tiles(&election(day, &names)).is_none());
        }
        assert!(tiles(&election(date(1995, 8, 30), &NAMES_2022)).is_none());
    }

    #[test]
    fn accepts_mixed_scripts_and_codes() {
        let names = edited_names(
            &["Zhetisu", "Akmola"],
            &[["Жетiсу облысы", "область Жетiсу", "Zhetisu"], ["AKM", "AKM", "AKM"]],
        );
        assert!(tiles(&election(date(2023, 3, 19), &names)).is_some());
    }
}
