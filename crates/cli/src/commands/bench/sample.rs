//! Generates deterministic ballot files for benchmarks, faster than they can be counted.
//!
//! Rows look like `KZ-0000000001,10-0123,majilis-list,OTAN`. For a complete election, use `saylau generate`.

use std::io::{self, Write};

use saylau_sources::ballots::groups::Grouping;

use crate::generator::random::{Random, Shuffle};

/// The choices, each with its share of 10,000 ballots.
pub(crate) const CHOICES: [(&str, u64); 10] = [
    ("OTAN", 6061),
    ("AKZHOL", 1204),
    ("ASAR", 1138),
    ("AIST", 707),
    ("KOMDVK", 344),
    ("KNPK", 198),
    ("AUYL", 173),
    ("DPK", 76),
    ("PPK", 55),
    ("RUHANIYAT", 44),
];

/// The shape of a generated ballot file.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sample {
    /// The number of ballots, each with a unique number.
    pub ballots: u64,
    /// The number of equally sized stations, from 1 to 159,984.
    pub stations: u64,
    /// Whether both the stations and the ballot numbers are in random order.
    pub shuffled: bool,
    /// The percentage of rows that belong to a random station, if the file is not shuffled.
    pub strays: u64,
    /// The percentage of rows with quoted cells.
    pub quoted: u64,
    /// Whether to include the ballot number and contest columns.
    pub wide: bool,
}

/// Returns a station name: a two-digit region and a four-digit number.
fn station(number: u64) -> String {
    format!("{}-{:04}", 10 + number % 16, number / 16 + 1)
}

/// Returns the last ten digits of `number`.
fn digits(mut number: u64) -> [u8; 10] {
    let mut digits = [b'0'; 10];
    for digit in digits.iter_mut().rev() {
        *digit += u8::try_from(number % 10).unwrap_or(0);
        number /= 10;
    }
    digits
}

impl Sample {
    /// Writes the file.
    ///
    /// If `constituencies` is given, each has its own candidates, as in `KZ-0000000001,10-0123,7,OTAN candidate 7`. The
    /// sample must then be `wide`.
    pub(super) fn write(&self, constituencies: Option<u64>, out: &mut dyn Write) -> io::Result<()> {
        let mut random = Random::new(1, &[self.ballots, self.stations]);
        let shuffle = Shuffle::new(self.ballots, &mut random);
        // For each station: its name, the text between it and the choice, and the suffix of the choice.
        let with_contest = |number: u64| match constituencies.map(|all| 1 + number * all / self.stations) {
            Some(constituency) => [station(number), format!(",{constituency},"), format!(" candidate {constituency}")],
            None => [station(number), if self.wide { ",majilis-list," } else { "," }.to_owned(), String::new()],
        };
        let stations: Vec<[String; 3]> = (0..self.stations).map(with_contest).collect();
        let mut block = Vec::with_capacity(1 << 16);
        block.extend_from_slice(match (constituencies, self.wide) {
            (Some(_), _) => b"ballot_id,station_id,constituency,choice\n",
            (None, true) => b"ballot_id,station_id,contest,choice\n",
            (None, false) => b"station_id,choice\n",
        });
        let choices: Vec<&[u8]> = CHOICES
            .iter()
            .flat_map(|(choice, share)| std::iter::repeat_n(choice.as_bytes(), usize::try_from(*share).unwrap_or(0)))
            .collect();
        for row in 0..self.ballots {
            let number = if self.shuffled { shuffle.get(row) } else { row };
            let stray = self.shuffled || random.below(100) < self.strays;
            let place = if stray { random.below(self.stations) } else { row * self.stations / self.ballots };
            let [station, contest, choice_suffix] = usize::try_from(place)
                .ok()
                .and_then(|place| stations.get(place))
                .map_or_default(|cells| cells.each_ref().map(String::as_bytes));
            let point = usize::try_from(random.below(10_000)).unwrap_or(0);
            let choice = choices.get(point).copied().unwrap_or_default();
            let quote = if self.quoted > 0 && random.below(100) < self.quoted { b"\"".as_slice() } else { b"" };
            let number = digits(number + 1);
            let before: &[&[u8]] = if self.wide { &[quote, b"KZ-", &number, quote, b","] } else { &[] };
            let after = [quote, station, quote, contest, quote, choice, choice_suffix, quote, b"\n"];
            before.iter().chain(&after).for_each(|piece| block.extend_from_slice(piece));
            if block.len() > 60_000 {
                out.write_all(&block)?;
                block.clear();
            }
        }
        out.write_all(&block)
    }

    /// Returns how the rows of the file are grouped. If `numbered` is set, their numbers are checked for duplicates.
    pub(crate) fn grouping(&self, numbered: bool) -> Grouping {
        Grouping {
            delimiter: b',',
            header_rows: 1,
            width: if self.wide { 4 } else { 2 },
            number: (self.wide && numbered).then_some(0),
            left_out: Vec::from_iter((self.wide && !numbered).then_some(0)),
            ..Grouping::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use saylau_sources::ballots::groups::group;
    use saylau_sources::ballots::{Input, Settings};

    #[test]
    fn all_ballots_are_counted_without_duplicates() {
        for (shuffled, quoted, wide) in [(false, 0, true), (true, 5, true), (false, 100, true), (true, 0, false)] {
            let sample = Sample { ballots: 5000, stations: 70, shuffled, strays: 2, quoted, wide };
            let mut file = Vec::new();
            sample.write(None, &mut file).unwrap();
            let inputs = vec![(Input::from_bytes("sample", file), sample.grouping(true))];
            let groups = group(inputs, &Settings::default(), &|_| {}, &|_, _, _| {}).unwrap();
            assert_eq!((groups.rows(), groups.has_repeats()), (5000, false), "{sample:?}");
        }
    }
}
