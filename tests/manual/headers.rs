//! `docs/reference/headers.md` lists the documented headers of the dictionary.

use std::collections::BTreeMap;

#[test]
fn page_lists_exactly_the_documented_headers() {
    let words = include_str!("../../crates/ingest/src/dictionary/words.txt").lines();
    let documented: BTreeMap<_, _> = words.filter_map(|line| line.strip_prefix("header-")?.split_once(" = ")).collect();

    let page = include_str!("../../docs/reference/headers.md").replace('`', "");
    let section = page.split("\n## ").find(|section| section.starts_with("The headers")).unwrap();
    let rows = section.lines().filter_map(|line| line.strip_prefix("| ")?.strip_suffix(" |")).skip(1);
    let listed = rows.filter_map(|row| Some((row.split_once(" | ")?.0, row.rsplit_once(" | ")?.1)));
    assert_eq!(listed.collect::<BTreeMap<_, _>>(), documented);
}
