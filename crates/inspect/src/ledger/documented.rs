//! The documented headers, which are the format to ask a vendor for. Each fixes the role of its column, and `--strict`
//! accepts no other header without a `--column`.

use saylau_columns::words::norm;

use crate::Role;

/// One line per role: its `--column` name and its headers. `docs/reference/headers.md` has the same list.
const HEADERS: &str = include_str!("documented.txt");

/// The role that the manual assigns to a header, ignoring case and punctuation.
pub(crate) fn documented(header: &str) -> Option<Role> {
    static ALL: std::sync::LazyLock<Vec<(String, Role)>> = std::sync::LazyLock::new(|| {
        let lines = HEADERS.lines().filter_map(|line| line.split_once(" = "));
        let roles = lines.filter_map(|(role, headers)| Some((crate::told::role(role)?, headers)));
        roles.flat_map(|(role, headers)| headers.split(", ").map(move |header| (norm(header), role))).collect()
    });
    let header = norm(header);
    ALL.iter().find(|(other, _)| *other == header).map(|(_, role)| *role)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_lists_every_documented_header_with_its_role() {
        let page = include_str!("../../../../docs/reference/headers.md");
        for (role, headers) in HEADERS.lines().map(|line| line.split_once(" = ").unwrap()) {
            let row = page.lines().find(|row| row.starts_with(&format!("| `{role}` |"))).unwrap_or_default();
            for header in headers.split(", ") {
                assert!(row.contains(&format!("`{header}`")), "{role}: {header}");
                assert_eq!(documented(header), crate::told::role(role), "{header}");
            }
        }
    }
}
