// The protocol of the results: A4, to be printed and signed. Every word and figure comes from the texts.

#let t = json("/texts.json")
#let rule = 0.4pt + luma(150)
#let faint = luma(90)

#set document(title: t.title_of_file, author: if t.commission == none { () } else { t.commission })
#set text(font: "Inter", size: 9.5pt, lang: t.language, fallback: false, hyphenate: false)
#set par(leading: 0.6em, spacing: 0.8em)

#set page(
  paper: "a4",
  margin: (left: 25mm, right: 15mm, top: 18mm, bottom: 24mm),
  background: if t.watermark != none {
    rotate(-52deg, block(width: 240mm, align(center, text(40pt, weight: "bold", fill: rgb("#f3dcdc"), t.watermark))))
  },
  header: context if counter(page).get().first() > 1 {
    set text(7.5pt, fill: faint)
    grid(
      columns: (1fr, auto),
      // A title of many lines stands in full on the first page.
      // The box of a line ends at its letters' feet, which some letters go below.
      box(height: 2.4em, clip: true, inset: (bottom: 0.25em), t.heading + ". " + t.day + ". " + t.title),
      if t.watermark != none { strong(t.watermark) },
    )
  },
  footer: context {
    set text(7.5pt, fill: faint)
    let number = t.page.replace("{page}", str(counter(page).get().first())).replace("{pages}", str(counter(page).final().first()))
    grid(
      columns: (1fr, auto),
      "SHA-256 " + t.record_sha256,
      number,
    )
  },
)

#show heading: it => block(above: 13pt, below: 7pt, sticky: true, it.body)
#set table(stroke: (x: none, top: none, bottom: rule))

// The room between the margins. What may not be broken must fit it, or its end would be lost below the margin.
#let room = (width: 170mm, height: 250mm)
// A cell of more bytes may not fit a sheet.
#let long-cell = 600
#let widths = (label: 30%, text: 1fr, figure: auto, number: auto, note: 1fr, signature: 1fr)
#let small = text.with(8pt)

#let cell(column, words) = table.cell(
  breakable: words.len() > long-cell,
  if column == "figure" { strong(words) } else if column == "note" { small(style: "italic", words) } else { words },
)

// A long header wraps, so that the numbers below it leave room for the names.
#let header(column, words) = {
  let words = small(fill: faint, words)
  if widths.at(column) == auto { context box(width: calc.min(measure(words).width, 28mm), words) } else { words }
}

#let rows(one) = table(
  columns: one.columns.map(column => widths.at(column)),
  align: one.columns.map(column => if widths.at(column) == auto { right } else { left }),
  inset: one.columns.map(column => (
    // Spaces part the thousands, so two numbers must stand further apart than those.
    left: if widths.at(column) == auto { 12pt } else { 4pt },
    top: if "signature" in one.columns { 11pt } else { 3.5pt },
    rest: 3.5pt,
  )),
  ..if one.head.len() > 0 { (table.header(..one.columns.zip(one.head).map(pair => header(..pair))),) },
  ..for row in one.rows { one.columns.zip(row).map(pair => cell(..pair)) },
)

// The seal stands beside the first signatures, so that it is never alone on a sheet.
#let sealed(one) = grid(
  columns: (1fr, auto),
  column-gutter: 6mm,
  rows(one),
  pad(top: 22pt, rect(width: 40mm, height: 30mm, stroke: (paint: faint, thickness: 0.4pt, dash: "dashed"), align(center + horizon, one.seal))),
)

#let blank = box(width: 1fr, baseline: 2pt, stroke: (bottom: 0.6pt), height: 1.4em)

#let kinds = (
  title: one => heading(level: 2, text(12pt, one.text)),
  heading: one => heading(level: one.level, outlined: false, text(10pt, one.text)),
  text: one => par(one.text),
  strong: one => block(above: 1.1em, text(1.1em, strong(one.text))),
  note: one => par(small(one.text)),
  blanks: one => par(for label in one.labels [#label #blank ]),
  table: one => if one.seal == none { rows(one) } else {
    context block(breakable: measure(sealed(one), width: room.width).height > room.height, sealed(one))
  },
)

#let sections(all) = {
  // Screen readers allow no level to be skipped, and the only contest of an election has no title.
  let level = 2
  for section in all {
    let body = for one in section.blocks {
      if one.kind == "title" { level = 3 }
      kinds.at(one.kind)((..one, level: level))
    }
    context {
      let is-whole = section.is_whole and measure(body, width: room.width).height <= room.height
      block(above: 14pt, width: 100%, breakable: not is-whole, body)
    }
  }
}

#align(center, {
  if t.commission != none { par(text(11pt, t.commission)) }
  heading(level: 1, text(14pt, upper(t.heading)))
  par(text(12pt, strong(t.title)))
  par(t.day)
})
#sections(t.signed)
#pagebreak()
#set text(8.5pt)
#sections(t.annexes)
