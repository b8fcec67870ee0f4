# Who signed a result, and on its page who is to sign it.

commission-must-sign = { $must } of { $members } { $members-plural ->
        [one] member
       *[other] members
    } must sign. { $signed-any ->
        [yes] { $signed } { $signed-plural ->
            [one] has
           *[other] have
        } signed so far
       *[no] Nobody has signed yet
    }.
commission-compare = Anybody can write keys into a result. Compare their fingerprints with those that the commission published before the vote, or let saylau verify do it: name them with --commission.
commission-majority = A decision of a commission takes a majority of all of its members [Law on Elections, Art. 20].
column-role = Role
commission-no-key = signs by hand

role-chairperson = chairperson
role-deputy = deputy chairperson
role-secretary = secretary
role-member = member

signatures-of = Signatures, { $commission }
signatures-claimed = Signed by { $signed } of { $members } { $members-plural ->
        [one] member
       *[other] members
    }; { $must } must sign. These keys come from the result itself, and anybody can write keys into one: to be sure, add --commission FILE with the table of members or the election.toml that the commission published, or compare the fingerprints.
signatures-enough = Signed by { $signed } of { $members } { $members-plural ->
        [one] member
       *[other] members
    } of the commission that you named; { $must } must sign. Sufficient.
signatures-short = Signed by { $signed } of { $members } { $members-plural ->
        [one] member
       *[other] members
    } of the commission that you named; { $must } must sign. NOT SUFFICIENT.
signatures-no-commission = The result names no commission, so no signature counts.
signatures-signed = signed
signatures-not-signed = not signed
signatures-foreign = by a key that belongs to no member, { $key }: not counted
signatures-repeated = another signature of { $name }: not counted
signatures-dissent = dissenting opinion of { $name }
signatures-foreign-dissent = opinion signed by a key that belongs to no member, { $key }: not counted
signatures-wrong = NOT COUNTED: expected { $expected }, found { $found }
signatures-written = Signed by { $name }, { $role }:
signatures-dissent-written = Dissenting opinion of { $name }, { $role }, signed:
signatures-to-sign = To be signed:
signatures-aloud = to read aloud:
signatures-ask = Sign this? Type yes:
commission-by-hand = The commission signs the printed protocol by hand. Look for the signatures there: it needs { $must } of { $members }.
