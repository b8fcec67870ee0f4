vote-not-auditable = it is the result of a parliamentary vote; only election results can be audited
noun-result = result
noun-export = export
noun-figure-sum = the sum of { $figure } in contest `{ $contest }`, constituency `{ $id }`,
noun-votes-for = votes for `{ $option }`
vote-not-exportable = it is the result of a parliamentary vote; only election results can be exported
export-inside-result = cannot export into a result's folder; choose another folder
reason-not-verified = it does not verify ({ $failed }); run `saylau verify` for details
reason-no-record = it has no record.json
vote-has-no-protocol = it is the result of a parliamentary vote; only elections have a protocol
reason-checksum-differs = its { $file } has the SHA-256 checksum { $found }, not the expected { $expected }
opinion-too-large = it is larger than 1 MiB
opinion-not-utf8 = it is not valid UTF-8 text
opinion-empty = it is empty
opinion-digest-missing = it does not identify the result: add a line with the checksum { $sha256 } and sign it again
not-private-key = not an OpenSSH private key
key-not-of-member = its key { $fingerprint } does not belong to a commission member; members with keys: { $members }
reason-not-writable = cannot be written to
reason-other-disk = is on another disk
sign-parent-unusable = signing writes to the result's parent folder, which { $above } ({ $source }): sign a copy of the result elsewhere
signature-file-invalid = { $folder }/{ $name }: expected { $expected }, found { $found }; remove the file first
signature-name-taken = a file with this name is signed by { $key }, which is not a member's key; rename the file
not-a-signature = expected a signature, found { $found }
signature-key-invalid = it was not made with a valid signing key
signature-wrong-namespace = it was made for the namespace `{ $other }`: sign again with `ssh-keygen -Y sign -n { $namespace }`
signature-mismatch = it is not a signature of { $of }, or it was altered
noun-audit = audit
noun-nobody = nobody
reason-incomplete = it is incomplete
audited-result-missing = cannot find the audited result (record.json with the SHA-256 checksum { $sha256 }) next to the audit; move it there, or pass its folder to `saylau verify` with --inputs
expected-signature-count = { $must_sign } member { $must_sign-plural ->
    [one] signature
   *[other] signatures
}
expected-independent-keys = the commission's keys from an independent source; pass them with --commission
expected-signed-result = a signed election result
expected-result-inputs = the files of this result
found-uncountable-files = files that cannot be counted
found-own-keys = only the keys in the result itself
expected-certified = a certified result
found-provisional = a provisional one
expected-law-in-force = the law in force on the day of voting
expected-statutory-rule = outcomes decided by the law
found-custom-rule = a custom rule
expected-input-folder = the input folder, passed with --inputs
expected-completed-check = a completed check
expected-verified-result = a result that verifies
expected-no-disclosure = no vote revealed by combining the two results
found-station-votes = the votes of station `{ $stations }`
expected-matching-rows = rows that match the counts in record.json
expected-record-format = a record (docs/development/record.md)
noun-file = a file
found-extra-file = a file that is not part of a result
expected-safe-numbers = numbers that fit in a record
expected-canonical-form = canonical form (RFC 8785)
noun-contest-station = contest `{ $contest }`, station `{ $station }`
expected-sorted-row = a row that sorts after station `{ $station }`
found-duplicate-row = a duplicate row
found-unsorted-row = a row that sorts before it
expected-summable-figures = figures that can be added up
expected-known-law = a version of the law that this program knows
expected-remark-rows = rows of remarks
remark-count = { $due } { $due-plural ->
    [one] remark
   *[other] remarks
}
expected-record-remarks = the remarks in record.json
expected-set-aside-rows = rows that were set aside
counted-and-set-aside = { $counted } counted + { $set_aside } set aside
expected-readable-rows = rows that can be read
unaccepted-error-count = { $open } unaccepted blocking { $open-plural ->
    [one] error
   *[other] errors
}
expected-no-errors = 0 in a certified result
noun-control-figures = expected, contest `{ $contest }`
expected-every-station = every station
found-missing-stations = missing stations
expected-outcome = an outcome
found-open-question = an open question
expected-rendered-page = the page rendered from record.json
expected-verification-page = the verification page of { $program }
found-different-file = a different file
expected-audit-counts = valid counts for this audit
expected-record = a record
expected-no-roll-call = nothing, because this is not a roll-call vote
expected-body-rows = rows that match the bodies in record.json
blocking-error-count = { $blocking } blocking { $blocking-plural ->
    [one] error
   *[other] errors
}
result-without-commission = the result names no commission; certify the files again with --commission FILE, or add `[commission]` to election.toml
