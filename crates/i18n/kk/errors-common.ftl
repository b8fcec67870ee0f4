# Punctuation that joins other messages.

with-detail = { $text }: { $detail }
quoted = “{ $text }”
with-parentheses = { $text } ({ $detail })
joined-by-stop = { $first }. { $second }
code-with-detail = `{ $text }`: { $detail }
with-brackets = { $text } [{ $detail }]
answer-line = { "  " }{ $arguments }{ $gap }{ $meaning }
with-gap = { $first }{ $gap }{ $second }
concatenated = { $first }{ $second }
joined-by-semicolon = { $first }; { $second }
option-with-detail = `{ $option } { $value }`: { $detail }
code-with-detail-and-help = `{ $text }`: { $detail }; { $help }
joined-by-comma = { $first }, { $second }
code = `{ $text }`
trailing-detail = : { $detail }
