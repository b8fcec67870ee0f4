//! Withholds the names of files that hold the ballot of one voter.

use std::collections::BTreeSet;

use saylau_record::secrecy::OMITTED;
use saylau_tally::finding::Source;

use super::PublicInputs;

impl PublicInputs {
    /// Lists the `personal` files as one source without a name. Numbers would not do, because their order is that of
    /// the names.
    pub(super) fn withhold_names(&mut self, personal: &BTreeSet<String>) {
        if personal.is_empty() {
            return;
        }
        let (mut all, mut mappings) = (Source { path: OMITTED.to_owned(), ..Source::default() }, BTreeSet::new());
        for source in self.sources.extract_if(.., |source| personal.contains(&source.path)) {
            all.rows_read += source.rows_read;
            all.rows_counted += source.rows_counted;
            all.rows_set_aside += source.rows_set_aside;
            all.rows_skipped += source.rows_skipped;
            mappings.extend(source.mappings);
        }
        all.mappings.extend(mappings);
        all.mappings.sort_by_key(|number| usize::try_from(*number).ok().and_then(|number| self.mappings.get(number)));
        self.sources.push(all);

        let places = self.findings.iter_mut().filter_map(|finding| finding.place.as_mut());
        for place in places.chain(self.set_aside.iter_mut().map(|row| &mut row.place)) {
            if personal.contains(&place.file) {
                OMITTED.clone_into(&mut place.file);
            }
        }
        self.set_aside.sort();
        self.findings.sort_by_cached_key(|finding| (finding.place.clone(), finding.code.clone()));
        for sentence in self.sentences() {
            for name in personal.iter().filter_map(|path| path.rsplit('/').next()) {
                *sentence = sentence.replace(name, OMITTED);
            }
        }
    }
}
