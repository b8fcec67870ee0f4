# The checks of a verification.

check-files = all files are in the folder, and no others
check-outputs = outputs.sha256 has the checksums of the other files
check-record = record.json is well formed
check-digests = record.json has the checksums of the other files
check-sums = the rows of stations add up to the totals
check-roots = the polling stations match the checksum in record.json
check-votes = the rows of votes.csv add up to the totals
check-edition = the rules that were applied are those of the law
check-outcomes = the law, run again on the sums, gives the same outcomes and steps
check-same-outcomes = the law, run again on the sums, gives the same outcomes
check-findings = findings.csv agrees with record.json
check-relations = the lines of every station's protocol give the remarks in findings.csv and no others
check-rejected = every row that was read is counted, or it says why not
check-certified = a certified result leaves no error and no question open
check-page = report.html shows what record.json says
check-second-program = verify.html is the checking page of the version that wrote the result
check-inputs-list = inputs.sha256 lists the files that were counted
check-corrections = the corrections lead to the figures, and change what the result says they change
check-signatures = every file in signatures/ is a valid signature or opinion on this result
check-inputs = the inputs give this result, byte for byte
check-same-figures = the inputs are the same files and give the same figures and outcomes
check-former = the former results are those that this one and they say they replace
check-audited = the result that was audited is this one, and verifies
check-audit = draws, risk and conclusion follow from the result, the seed and the counts

failed-files = a file is missing from the folder, or does not belong there
failed-outputs = a file does not match its checksum in outputs.sha256
failed-record = record.json is not well formed
failed-digests = a file does not match its checksum in record.json
failed-sums = the rows of stations do not add up to the totals
failed-roots = the polling stations do not match the checksum in record.json
failed-votes = the rows of votes.csv do not add up to the totals
failed-edition = the rules that were applied are not those of the law
failed-outcomes = the law, run again on the sums, gives another outcome or other steps
failed-findings = findings.csv does not agree with record.json
failed-relations = a station's protocol gives other remarks than findings.csv has
failed-rejected = some rows are neither counted nor set aside with a reason
failed-certified = something prevents the certification of this result
failed-page = report.html does not show what record.json says
failed-second-program = verify.html is not the checking page of the version that wrote the result
failed-inputs-list = inputs.sha256 lists other files than were counted
failed-corrections = the corrections do not lead to the figures and outcomes of the result
failed-signatures = a file in signatures/ is not a valid signature or opinion on this result
failed-too-few = too few members of the commission have signed
failed-commission = nothing shows that the result is of the commission that you trust
failed-inputs = the inputs give a different result
failed-former = the former results do not fit this one
failed-audited = the result that was audited is another one, or does not verify
failed-audit = draws, risk or conclusion do not follow from the result, the seed and the counts
failed-not-made = a check that you require could not be made

check-passed = passed
check-failed = failed
check-not-checked = not checked
check-difference = { $place }: expected { $expected }, found { $found }

verdict-passed = The result is verified: it was rebuilt from the inputs, and everything matches.
verdict-same-figures = The result is verified: its inputs were counted again, and every figure and outcome matches.
verdict-from-copy = The result is verified only in part: its figures are those of the files that were counted.
verdict-passed-in-part = The result is internally consistent. Whether its figures are those of the original files, and whether any was left out, only these files can show: name their folder with --inputs.
verdict-failed = The result is NOT verified. { $failed } { $failed-plural ->
        [one] check
       *[other] checks
    } failed.
verdict-too-few = No check found a difference, but too few members have signed: the result is NOT certified.

standing-page-not-compared = { $program } wrote it, another version than this one, so its page was not compared: who won stands below, and saylau page writes the page again.
standing-copy-not-compared = A copy was counted, and it was not compared with its original. Compare them yourself: election.toml names the original under [[original]].
standing-provisional = The result is provisional, not certified.
standing-what-if = It is a what-if under the version “{ $name }” of the law, not the one in force on the day of voting, and is not certified.
standing-own-rule = Decided by the organizers’ own rule, not by the law of Kazakhstan: { $contests }.
standing-replaces = It replaces the result { $sha256 }; saylau diff shows what changed.
