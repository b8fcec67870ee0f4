# Proofs that a row's figures are in the count of the nation.

proof-kicker = Proof of the figures of a polling station
proof-station = Polling station { $stations }
proof-stations = Polling stations { $stations }
proof-region = Region { $region }
proof-no-region = Polling stations without a region
proof-constituency = Constituency { $constituency }
proof-figures = Figures in the count
proof-compare = Compare them with the protocol of the commission. Exactly these figures are in the result of the whole election.
proof-merged = These stations are published together, so that no row reveals how anyone voted. Compare the sums with the total of their protocols.
proof-partly = { $sum } (reported by { $stations } of the stations)
proof-check = How to check
proof-how = The proof is in this page and in the .json file beside it. To check it, you need only the published checksum of the count. Pass either file to the program, or drop it on the result's verify.html, and trust only the figures that the check shows.
proof-root = Checksum of the count (root)
proof-command = With this program
proof-votes = Votes in the order of the ballot paper
proof-holds = The proof holds: exactly these figures are in the count of “{ $contest }” over { $stations } { $stations-plural ->
        [one] station
       *[other] stations
    }. Its checksum is { $root }.
proof-refused = The proof does NOT hold.
proof-at-subject = what is proved
proof-at-step = step { $number } of the path
proof-at-end = the end of the path
proof-not-a-proof = This is not a proof: { $reason }.
proof-wrong-stations = The number of stations is { $counted } in the figures but { $named } in the list of names, or one is named twice.
proof-wrong-number = { $place }: a number exceeds 9007199254740991, or a line of the protocol covers more stations than its count.
proof-wrong-neighbour = { $place }: a neighbour must have a side, a hash, and one number for each option and line of the protocol.
proof-wrong-levels = The number of levels in the path is { $found } and should be { $expected }: one for each region, constituency and nation above the proved figures.
proof-wrong-order = { $place }: the levels must be complete in the order region, constituency, nation, and the nation is the last step.
proof-wrong-hash = { $place }: { $hash } is not a SHA-256 hash.
proof-altered = The figures give the checksum { $found }, but the proof states { $stated }: a figure, a name or a hash was changed.
proof-other-root = The proof is for the checksum { $stated }, but the trusted one is { $trusted }: it belongs to another result, or is forged.
proof-other-record = The proof is for the result { $stated }, but this one is { $found }.
proof-no-contest = The result has no count of “{ $contest }”.
proof-other-sum = { $place }: the subtotal differs from the one in record.json, so the record contradicts its own checksum.
