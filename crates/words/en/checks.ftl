# The checks of a verification.

check-files = all files are in the folder, and no others
check-outputs = outputs.sha256 has the digests of the other files
check-record = record.json is well formed
check-digests = the record has the digests of the other files
check-sums = the rows of stations add up to the record's sums
check-roots = the polling stations match the checksum in the record
check-votes = the rows of votes.csv add up to the record's counts
check-edition = the edition's parameters are those of the law
check-outcomes = the law, run again on the sums, gives the same outcomes and steps
check-same-outcomes = the law, run again on the sums, gives the same outcomes
check-findings = findings.csv has the record's findings
check-relations = the lines of every station's protocol give the findings of findings.csv and no others
check-rejected = every row that was read is counted, or it says why not
check-certified = a certified result leaves no blocking finding and no question open
check-page = report.html is the page of the record
check-second-program = verify.html is the second program of the version that wrote the result
check-inputs-list = inputs.sha256 lists the record's sources
check-corrections = the corrections lead to the figures, and change what the record says they change
check-signatures = every file in signatures/ is a true signature or opinion on this record
check-inputs = the inputs give this result, byte for byte
check-same-figures = the inputs are the same files and give the same figures and outcomes
check-former = the former results are those that this one and they say they replace
check-audited = the result that was audited is this one, and verifies
check-audit = draws, risk and conclusion follow from the result, the seed and the counts

check-passed = passed
check-failed = failed
check-not-checked = not checked
check-difference = { $place }: expected { $expected }, found { $found }

verdict-passed = The result is verified: everything was made again from the inputs, and nothing differs.
verdict-same-figures = The result is verified: its inputs were counted again, and no figure and no outcome differs.
verdict-passed-in-part = The result is internally consistent. Whether its figures are those of the original files, and whether any was left out, only these files can show: name their folder with --inputs.
verdict-failed = The result is NOT verified. Checks that failed: { $failed }.

standing-page-not-compared = { $program } wrote it, another version than this one, so its page was not compared: who won stands above, and saylau page writes the page again.
standing-provisional = The result is provisional, not certified.
standing-what-if = It is a what-if by the edition “{ $name }” of the law, not the one in force on the day of voting, and is not certified.
standing-own-rule = Decided by a rule in election.toml, not by the law of Kazakhstan: { $contests }.
standing-replaces = It replaces the result { $sha256 }; saylau diff shows what changed.
