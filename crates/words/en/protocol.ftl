# The protocol of the results on paper, which the commission signs.

protocol-heading = Protocol
protocol-subject = of the voting results
protocol-day = Day of voting
protocol-office = Office
protocol-question = Question
protocol-constituency = Constituency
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
office-senate = deputies of the Senate
office-maslikhat = deputies of the maslikhat
protocol-figures = The commission established
protocol-decision = Decision
protocol-words = in words
protocol-constituency-number = No.
protocol-annex = Annex { $number }
protocol-annex-regions = Votes by region
protocol-annex-constituencies = Figures and outcomes by constituency
protocol-in-annex = The figures of every constituency are in annex { $number }.
protocol-regions-in-annex = The votes in each region are in annex { $number }.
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
protocol-digital-no = none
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
protocol-record = SHA-256
