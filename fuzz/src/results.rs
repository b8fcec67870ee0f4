//! Fuzzes the verification of tampered results, proofs and signatures.

use std::fs;

use saylau_ingest::{Loaded, load};
use saylau_record::digest::sha256;
use saylau_record::proof::{Proof, Wanted, prove};
use saylau_record::record::read_record_at;
use saylau_record::signing::signatures::Standing;
use saylau_report::{Documents, SignWith, ToSign, Verification, verify};
use saylau_tally::text::Id;

use super::folders::{certification, decide};
use super::scratch::Scratch;
use super::{Target, seed, split};

/// An election's definition and its protocols file.
type Folder = [(&'static str, &'static [u8])];

const CORRECTED: &Folder = &[
    ("election.toml", include_bytes!("../../fixtures/oddities/a-seat-moved-by-corrections/election.toml")),
    ("protocols.csv", include_bytes!("../../fixtures/oddities/a-seat-moved-by-corrections/protocols.csv")),
    ("corrections.csv", include_bytes!("../../fixtures/oddities/a-seat-moved-by-corrections/corrections.csv")),
];
const COMMISSION: &Folder = &[
    ("election.toml", include_bytes!("../../fixtures/oddities/a-commission-of-seven/election.toml")),
    ("protocols.csv", include_bytes!("../../fixtures/oddities/a-commission-of-seven/protocols.csv")),
];
const PAPERS: &Folder = &[
    ("election.toml", include_bytes!("../../fixtures/inputs/a-ballot-paper-a-constituency/election.toml")),
    ("protocols.csv", include_bytes!("../../fixtures/inputs/a-ballot-paper-a-constituency/protocols.csv")),
    ("stations.csv", include_bytes!("../../fixtures/inputs/a-ballot-paper-a-constituency/stations.csv")),
];

/// A result on disk, and its original documents.
struct Written {
    folder: Scratch,
    documents: Documents,
}

impl Written {
    fn new(election: &Folder) -> Self {
        let inputs = Scratch::new(election);
        let loaded: Loaded =
            load(inputs.path(), &saylau_job::load_options()).unwrap_or_else(|error| panic!("{}", error.message()));
        let (edition, results) = decide(&loaded).unwrap();
        let mut certification = certification(&loaded, edition, &results);
        certification.provisional = !certification.can_be_certified();
        let documents = Documents::of(&certification).unwrap();
        let folder = Scratch::new(&[]);
        documents.write(&folder.path().join("out")).unwrap();
        Self { folder, documents }
    }

    fn verify(&self) -> Verification {
        verify(&self.folder.path().join("out"), None).unwrap()
    }

    /// Verifies the result with one file replaced. If `update_digests` is set, `outputs.sha256` is updated to match.
    fn verify_with(&self, name: &str, bytes: &[u8], update_digests: bool) -> Verification {
        self.folder.write(&format!("out/{name}"), bytes);
        if update_digests {
            let lines = self
                .documents
                .files()
                .iter()
                .filter(|(file, _)| *file != "outputs.sha256")
                .map(|(file, held)| format!("{}  {file}\n", sha256(if *file == name { bytes } else { held })));
            self.folder.write("out/outputs.sha256", lines.collect::<String>().as_bytes());
        }
        let verification = self.verify();
        for file in [name, "outputs.sha256"] {
            self.folder.write(&format!("out/{file}"), self.documents.file(file).unwrap());
        }
        verification
    }
}

thread_local! {
    static RESULTS: [Written; 3] = [CORRECTED, COMMISSION, PAPERS].map(Written::new);
}

pub(crate) const RECORD: Target = Target {
    name: "record",
    run: record,
    seeds: || result_seeds(&["record.json"]),
    words: &[
        "0",
        "1",
        "-1",
        "1e3",
        "null",
        "[]",
        "{}",
        "\"\"",
        "9007199254740993",
        "18446744073709551616",
        "\\u0000",
        "nation",
        "2004",
        "1998",
        "true",
        "false",
        "majilis-list",
        "president",
        "runoff",
        "elected",
    ],
    tries: 80,
};

/// Returns the named files of every result as seeds, each prefixed with the byte that selects its name and result.
fn result_seeds(names: &[&str]) -> Vec<Vec<u8>> {
    RESULTS.with(|results| {
        let all = results.iter().enumerate().flat_map(|(number, result)| {
            let file =
                move |(place, name): (usize, &&str)| seed(number + 3 * place, result.documents.file(name).unwrap());
            names.iter().enumerate().map(file)
        });
        all.collect()
    })
}

/// Checks that only the original record matches the other files, even if the digests are updated.
fn record(bytes: &[u8]) {
    let (kind, file) = split(bytes);
    RESULTS.with(|results| {
        let result = &results[kind % 3];
        let verification = result.verify_with("record.json", file, true);
        let genuine = file == result.documents.file("record.json").unwrap();
        assert_eq!(verification.passed(), genuine, "{:?}", verification.first_failure());
    });
}

pub(crate) const FILES: Target = Target {
    name: "files",
    run: files,
    seeds: || result_seeds(&NAMES),
    words: &[
        "0",
        "1",
        "-1",
        "\"",
        "\r",
        "\n",
        ",",
        "  ",
        "=1",
        "<script>",
        "18446744073709551615",
        "station",
        "Ә",
        "\0",
    ],
    tries: 60,
};

const NAMES: [&str; 8] = [
    "results.csv",
    "findings.csv",
    "rejected.csv",
    "inputs.sha256",
    "outputs.sha256",
    "report.html",
    "verify.html",
    "outcome.csv",
];

/// Checks that only the original files match the record, even if the digests are updated.
fn files(bytes: &[u8]) {
    let (kind, file) = split(bytes);
    let name = NAMES[kind / 3 % NAMES.len()];
    RESULTS.with(|results| {
        let result = &results[kind % 3];
        let genuine = file == result.documents.file(name).unwrap();
        let update_digests = kind / 3 / NAMES.len() % 2 == 1 && name != "outputs.sha256";
        let verification = result.verify_with(name, file, update_digests);
        assert_eq!(verification.passed(), genuine, "{:?}", verification.first_failure());
    });
}

pub(crate) const PROOF: Target = Target {
    name: "proof",
    run: proof,
    seeds: || {
        proofs().iter().enumerate().map(|(number, (_, proof))| seed(number, &proof.to_bytes().unwrap())).collect()
    },
    words: &[
        "\"votes\"",
        "\"left\"",
        "\"right\"",
        "\"part\"",
        "nation",
        "region",
        "constituency",
        "same_paper",
        "true",
        "false",
        "0",
        "-1",
        "9007199254740991",
        "18446744073709551615",
        "1e2",
        "null",
        "[]",
    ],
    tries: 2_000,
};

/// Returns the proof of every station, with the index of its result.
fn proofs() -> Vec<(usize, Proof)> {
    RESULTS.with(|results| {
        let of_result = |(number, result): (usize, &Written)| {
            let out = result.folder.path().join("out");
            let record = read_record_at(&out).unwrap();
            let bytes = fs::read(out.join("record.json")).unwrap();
            let rows = fs::read(out.join("results.csv")).unwrap();
            let stations = ["1", "2", "3", "4", "station"].into_iter().filter_map(|station| Id::new(station).ok());
            let wanted = stations.map(|station| Wanted { station: Some(station), ..Wanted::default() });
            let proved = wanted.filter_map(|wanted| prove(&record, &bytes, &rows, &wanted).ok());
            proved.map(|proof| (number, proof)).collect::<Vec<_>>()
        };
        results.iter().enumerate().flat_map(of_result).collect()
    })
}

/// Checks that a proof that is valid for a root shows a real place of that result with its real figures.
fn proof(bytes: &[u8]) {
    thread_local! {
        static PROOFS: Vec<(usize, Proof)> = proofs();
    }
    let (_, file) = split(bytes);
    let Ok(claimed) = Proof::read(file) else { return };
    match claimed.to_bytes() {
        Ok(bytes) => assert_eq!(Proof::read(&bytes).unwrap(), claimed),
        // A number that cannot be serialised cannot be part of a valid proof.
        Err(_) => return assert!(claimed.verify_with_root(&claimed.root).is_err()),
    }
    PROOFS.with(|proofs| {
        for (_, genuine) in proofs {
            if claimed.verify_with_root(&genuine.root).is_ok() {
                let of_root = |proof: &Proof| proof.root == genuine.root;
                let same = proofs.iter().any(|(_, other)| of_root(other) && other.subject == claimed.subject);
                // Proofs of higher-level places are also valid, but only those of stations are listed here.
                assert!(same || claimed.path.len() < genuine.path.len(), "{claimed:?}");
            }
        }
    });
}

pub(crate) const SIGNATURE: Target = Target {
    name: "signature",
    run: signature,
    seeds: || SIGNED.with(|(_, signature)| vec![signature.clone()]),
    words: &[
        "-----BEGIN SSH SIGNATURE-----",
        "-----END SSH SIGNATURE-----",
        "\r\n",
        " ",
        "AAAA",
        "U1NIU0lH",
        "=",
        "==",
    ],
    tries: 60,
};

thread_local! {
    /// A result that a member of its commission signed, and the signature.
    static SIGNED: (Written, Vec<u8>) = {
        let result = Written::new(COMMISSION);
        let out = result.folder.path().join("out");
        let key = include_bytes!("../../fixtures/oddities/a-commission-of-seven/keys/aigul");
        let key = result.folder.write("key", key);
        let signed = ToSign::read(&out).unwrap().sign(&[SignWith::Key(&key)]).unwrap();
        let signature = fs::read(&signed.by[0].1).unwrap();
        (result, signature)
    };
}

/// Checks that only the genuine signature is accepted, ignoring whitespace.
fn signature(bytes: &[u8]) {
    let plain = |bytes: &[u8]| bytes.iter().copied().filter(|byte| !byte.is_ascii_whitespace()).collect::<Vec<u8>>();
    SIGNED.with(|(result, genuine)| {
        result.folder.write("out/signatures/aigul.sig", bytes);
        let signatures = result.verify().signatures.unwrap();
        let counts = |(_, standing): &(String, Standing)| matches!(standing, Standing::Counts(_));
        if signatures.files.iter().any(counts) {
            assert_eq!(plain(bytes), plain(genuine));
        } else {
            assert_ne!(bytes, genuine);
        }
    });
}
