# The checks of a verification.

check-files = the folder has all files of the result, and no others
check-outputs = outputs.sha256 has the checksums of the other files
check-record = record.json is well formed
check-digests = record.json has the checksums of the other files
check-sums = the station rows add up to the totals
check-roots = the polling stations match the checksum in record.json
check-votes = the rows of votes.csv add up to the totals
check-edition = the applied rules match the law
check-outcomes = applying the law to the totals gives the same outcomes and steps
check-same-outcomes = applying the law to the totals gives the same outcomes
check-findings = findings.csv agrees with record.json
check-relations = checking each station's protocol gives exactly the remarks in findings.csv
check-rejected = every row is either counted or set aside with a reason
check-certified = a certified result has no unresolved error or question
check-page = report.html matches record.json
check-second-program = verify.html is the verification page of the version that wrote the result
check-inputs-list = inputs.sha256 lists the files that were counted
check-corrections = the corrections give the recorded figures and changes
check-signatures = every file in signatures/ is a valid signature or opinion on this result
check-inputs = the inputs give this result, byte for byte
check-same-figures = the inputs are the same files and give the same figures and outcomes
check-former = the earlier results match the recorded chain of replacements
check-faults = no known fault of its release affects the result
check-audited = this is the audited result, and it verifies
check-audit = draws, risk and conclusion follow from the result, the seed and the counts

failed-files = a file is missing from the folder, or does not belong there
failed-outputs = a file does not match its checksum in outputs.sha256
failed-record = record.json is not well formed
failed-digests = a file does not match its checksum in record.json
failed-sums = the station rows do not add up to the totals
failed-roots = the polling stations do not match the checksum in record.json
failed-votes = the rows of votes.csv do not add up to the totals
failed-edition = the applied rules do not match the law
failed-outcomes = applying the law to the totals gives different outcomes or steps
failed-findings = findings.csv does not agree with record.json
failed-relations = checking a station's protocol gives different remarks from those in findings.csv
failed-rejected = some rows are neither counted nor set aside with a reason
failed-certified = something prevents the certification of this result
failed-page = report.html does not match record.json
failed-second-program = verify.html is not the verification page of the version that wrote the result
failed-inputs-list = inputs.sha256 does not list the files that were counted
failed-corrections = the corrections do not give the recorded figures and outcomes
failed-signatures = a file in signatures/ is not a valid signature or opinion on this result
failed-too-few = too few members of the commission have signed
failed-commission = nothing shows that the result comes from the trusted commission
failed-inputs = the inputs give a different result
failed-former = the earlier results do not match this one
failed-faults = the release that wrote the result got it wrong
failed-audited = the audited result is a different one, or does not verify
failed-audit = draws, risk or conclusion do not follow from the result, the seed and the counts
failed-not-made = a required check could not run

check-passed = passed
check-failed = failed
check-not-checked = not checked
check-difference = { $place }: expected { $expected }, found { $found }

verdict-passed = The result is verified: it was rebuilt from the inputs, and everything matches.
verdict-same-figures = The result is verified: its inputs were counted again, and every figure and outcome matches.
verdict-from-copy = The result is verified only in part: its figures are those of the files that were counted.
verdict-passed-in-part = The result is internally consistent. To check that its figures match the original files and that no file was left out, pass their folder with --inputs.
verdict-failed = The result is NOT verified. { $failed } { $failed-plural ->
        [one] check
       *[other] checks
    } failed.
verdict-wrong = The result is NOT verified. It is unaltered, but { $program } got it wrong.
verdict-too-few = No check found a difference, but too few members have signed: the result is NOT certified.

standing-page-not-compared = The result was written by another version, { $program }, so its page was not compared. The outcome is shown below; saylau page regenerates the page.
standing-copy-not-compared = A copy was counted, and it was not compared with its original. Compare them yourself: election.toml names the original under [[original]].
standing-provisional = The result is provisional, not certified.
standing-what-if = It is a what-if under the version “{ $name }” of the law, not the one in force on the day of voting, and is not certified.
standing-own-rule = Decided by the organizers’ own rule, not by the law of Kazakhstan: { $contests }.
standing-replaces = It replaces the result { $sha256 }; saylau diff shows what changed.
fault-right-outcome = The right outcome:
fault-remedy = Certify the election folder again with this release.
fault-ballots-taken-for-totals = Ballots were taken for rows of totals and not counted, because they began with letters such as “sum” or “total”.
fault-list-share-of-ballots = The votes of each list were divided by the number of ballots, although each voter had several votes.
fault-one-list-quota = Only one list met the threshold, and the quota was made from its votes alone. The law adds those of the next list.
fault-ruling-against-law = A ruling or a lot decided a point that the law settles otherwise.
fault-conditions-of-1998 = The turnout and the least share that the law required until May 1999 were not checked.
fault-rule-out-of-place = A rule was applied that did not hold on that day or for that office.
fault-refusal-elected = An answer such as “No” or “None of the above” was elected like a candidate.
fault-answers-added-up = Different answers were added up, because they begin with the same yes or no.
fault-names-joined = Several names in one cell were counted as one candidate.
fault-filter-value-split = A value of --only or --skip has a comma, and also selected the rows of its parts.
fault-home-voters-left-out = The ballots that were issued outside the polling stations were left out of the turnout.
fault-missing-value-counted = A missing value was counted as a candidate.
fault-remedy-files = Certify the original files again with this release, into a new folder.
expected-right-reading = a right reading of the files
