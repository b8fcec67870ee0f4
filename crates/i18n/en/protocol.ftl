# The protocol of the results on paper, which the commission signs.

protocol-heading = Protocol of the voting results
protocol-day = Day of voting
protocol-office = Office
protocol-question = Question
protocol-constituency = Constituency
protocol-part = Territory
protocol-constituencies = { $constituencies } { $constituencies-plural ->
    [one] constituency
   *[other] constituencies
}
protocol-regions = { $constituencies } { $constituencies-plural ->
    [one] region
   *[other] regions
}
protocol-nation = the whole Republic
office-president = President of the Republic of Kazakhstan
office-majilis = deputies of the Majilis
office-kurultai = deputies of the Kurultai
office-akim = the akim
office-senate = deputies of the Senate
office-maslikhat = deputies of the maslikhat
protocol-figures = The commission established
protocol-decision = Decision
protocol-words = In words
protocol-annex = Annex { $number }
protocol-annex-regions = Votes by region
protocol-annex-constituencies = Figures and outcomes by constituency
protocol-in-annex = The figures of each are in an annex.
protocol-signatures = Signatures of the commission
protocol-must-sign = The commission has { $members } { $members-plural ->
    [one] member
   *[other] members
}, of whom { $must } must sign.
protocol-signature = Signature
protocol-member-name = Name
protocol-seal = Seal
protocol-drawn-up = Drawn up on
protocol-place = at
protocol-digital = Digital signature
protocol-digital-yes = valid
protocol-digital-sufficient = { $signed } { $signed-plural ->
    [one] member has
   *[other] members have
} signed digitally; { $needed } would be enough.
protocol-digital-short = { $signed } { $signed-plural ->
    [one] member has
   *[other] members have
} signed digitally, of the { $needed } needed.
protocol-dissent = The dissenting opinion of { $name } is attached (signatures/{ $file }).
protocol-ink = Sign in ink of one colour. Nothing may be altered by hand.
protocol-source = The SHA-256 checksum on every sheet identifies the electronic copy of these results.
protocol-page = Page { $page } of { $pages }
protocol-replaces = This protocol replaces the one with this SHA-256 checksum:
protocol-amends = The question amends the Constitution.
protocol-stations = Polling stations counted
protocol-cast = Ballots cast
protocol-as-far-as-stated = as far as stated
protocol-majority-of-regions = Majority in the regions
protocol-took-part = Voted
protocol-voted-for = For
protocol-lots = Lots and rulings
protocol-reason = Reason
protocol-outcome-changed = The corrections changed the outcome.
protocol-accepted-in-all = { $finding }: { $accepted } accepted in all. The electronic copy lists each of them.
protocol-party = Party
protocol-of-them = Of them
protocol-annex-reading = { $warnings-any ->
    [no] How the files were read
   *[yes] How the files were read (warnings: { $warnings })
}
protocol-law-in-part = Some rules of the Law on Elections of that day are inferred from its other versions.
protocol-new-protocols = The decision rests on the new station protocols above.
protocol-corrected = The decision rests on the corrected figures above.
protocol-rows-not-counted = Rows of the files that are not counted: { $rows }. They are listed in the electronic copy.
parts-title = Summary table
parts-commission = Lower commission
parts-total = Total
seated-title = Deputies of the party lists
seated-position = Position in the list
seated-name = Deputy
