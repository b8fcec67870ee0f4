//! Digests of the files that earlier releases included in every result.

/// The program version and the SHA-256 digest of `verify.html` for each release. Two releases shared version 0.1.0.
pub(crate) const RELEASED_VERIFIERS: &[(&str, &str)] = &[
    ("saylau 0.1.0", "9cbec449e0b10dc959feb51a304ed6f9948045bb6cafeb7188b52e0c69bc0c9f"),
    ("saylau 0.1.0", "a469edb651909a02c228db4dd8bc0466b277919bff5c345b5feddedd68854480"),
    ("saylau 0.2.0", "b2a6c29642e13424c34c8dfecf30b6f5070148d94cb0cc65d6e3e8a34e9e3bd0"),
    ("saylau 0.3.0", "cd52f59db988e4c3521eed23e72e2587aefb482a1e6a8f29cd3ab252bd4c6f49"),
    ("saylau 0.4.0", "2aafa48427a960f4eaca6e34a5ef18b4b6b2a5ff58e8403799ef50cce2d609c5"),
    ("saylau 0.5.0", "85349892d5b222d62036f2cd7d78d9533d11ac6563d8a53b541e28ba827745c3"),
    ("saylau 0.6.0", "f5c4abc23363d62326f2742dc804d1c5d39b6a2c81d7cda5a50689186d9aa99c"),
    ("saylau 0.7.0", "d97c697e7937223f6e1f9ded9e5407c83687a44189eaa45029d14f47aa7ee0a0"),
    ("saylau 0.8.0", "686e4608ab845a524f4701fad5cf2d11122321ded6f06ad0892c7d78e465ee01"),
];
