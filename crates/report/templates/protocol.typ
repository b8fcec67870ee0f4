// The protocol of the results: A4, to be printed and signed. Every word and figure comes from the texts.

#let t = json("/texts.json")
#let label(key) = t.labels.at(key)
#let rule = 0.4pt + luma(150)
#let faint = luma(90)

#set document(title: label("protocol-heading") + ". " + t.title, author: if t.commission == none { () } else { t.commission })
#set text(font: "Inter", size: 9.5pt, lang: t.language, fallback: false, hyphenate: false)
#set par(leading: 0.6em, spacing: 0.9em)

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
      box(height: 2.4em, clip: true, inset: (bottom: 0.25em), label("protocol-heading") + ". " + t.day + ". " + t.title),
      if t.watermark != none { strong(t.watermark) },
    )
  },
  footer: context {
    set text(7.5pt, fill: faint)
    let number = t.page.replace("{page}", str(counter(page).get().first())).replace("{pages}", str(counter(page).final().first()))
    grid(
      columns: (1fr, auto),
      label("protocol-record") + " " + t.record_sha256,
      number,
    )
  },
)

#show heading.where(level: 1): it => block(above: 1.6em, below: 0.8em, text(12.5pt, it.body))
#show heading.where(level: 2): it => block(above: 1.3em, below: 0.7em, text(10.5pt, it.body))
#show heading.where(level: 3): it => block(above: 1.2em, below: 0.6em, text(9.5pt, it.body))
#show heading: set block(sticky: true)
#set table(stroke: (x: none, y: rule), inset: (x: 4pt, y: 4pt))
#set table.cell(breakable: false)
#set list(indent: 0.4em)
// What may not be broken must fit a page, or its end would be lost below the margin: only lines of the usual number and length stay together.
#let lines(texts, letters) = texts.map(one => calc.ceil((one.clusters().len() + 1) / letters)).sum(default: 0)
#let member-lines = lines(t.signing.members.map(member => member.name), 26) + lines(t.signing.members.map(member => member.role), 32)
#let together = t.signing.members.len() * 5.6mm + member-lines * 3.6mm <= 150mm and lines(t.signing.dissents, 80) <= 6

// A number in figures, right-aligned with its words below it where there is room for them.
#let in-words(figure) = text(8.5pt, style: "italic", figure.words)
#let head(..cells) = table.header(..cells.pos().map(cell => text(8pt, fill: faint, cell)))
#let right-aligned(columns) = (column, row) => if columns.contains(column) { right } else { left }

#let figures(part) = block(breakable: false, table(
  columns: (1fr, auto),
  align: right-aligned((1,)),
  head(label("column-account"), label("column-number")),
  ..if part.stations != none { ([#label("column-stations") \ #in-words(part.stations)], strong(part.stations.number)) },
  ..for line in part.accounts {
    (
      [#line.name #if line.partial != none [(#line.partial)] \ #in-words(line.figure)],
      strong(line.figure.number),
    )
  },
  ..if part.turnout != none { (part.turnout.first(), strong(part.turnout.last())) },
))

#let votes(decided) = {
  if decided.quorum != none { block(sticky: true, decided.quorum) }
  if decided.ranked != none { block(sticky: true, strong(label("ranked-first-preferences"))) }
  let seats = decided.seats
  table(
    columns: (auto, 1fr, auto, auto) + if seats { (auto,) },
    align: right-aligned((0, 2, 3, 4)),
    head(label("protocol-constituency-number"), label("column-option"), label("column-votes"), label("column-share"), ..if seats { (label("column-seats"),) }),
    ..for (index, option) in decided.options.enumerate(start: 1) {
      (
        str(index),
        [#(if option.won { strong } else { x => x })(option.name) #if option.mark != "" [— #option.mark] \ #in-words(option.votes)],
        strong(option.votes.number),
        option.share,
      )
      if seats {
        (if option.seats == none { "–" } else [#strong(option.seats.number) \ #in-words(option.seats)],)
      }
    },
  )
  for line in (decided.base, decided.bar) { if line != none { text(8.5pt, line + linebreak()) } }
}

#let cite(provision) = box(text(8.5pt, fill: faint, "[" + provision + "]"))

#let step(block) = {
  if block.block == "sentence" {
    [#block.text #cite(block.citation)]
    if block.comparison != none [ \ #text(8.5pt)[#block.comparison.arithmetic — #block.comparison.verdict]]
  } else {
    [#block.caption #cite(block.citation)]
    set text(8.5pt)
    let of = label(block.of)
    if block.block == "comparisons" {
      table(
        columns: (1fr, auto, auto),
        head(of, label("column-arithmetic"), label("column-result")),
        ..for row in block.rows { (row.name, row.arithmetic, row.verdict) },
      )
    } else if block.block == "quotas" {
      table(
        columns: (1fr, auto, auto, auto, auto),
        align: right-aligned((1, 2, 3, 4)),
        head(of, label("column-votes"), label("column-integer"), label("column-remainder"), label("column-extra")),
        ..for row in block.rows { (row.name, row.votes, row.seats, row.remainder, if row.extra { "+ 1" } else { "–" }) },
      )
    } else {
      table(
        columns: (1fr, auto, auto, auto, auto),
        align: right-aligned((1, 2, 3, 4)),
        head(of, label("column-votes"), label("column-seats"), label("column-last"), label("column-next")),
        ..for row in block.rows { (row.name, row.votes, row.seats, row.last, row.next) },
      )
    }
  }
}

#let verdict(text-of) = block(width: 100%, stroke: (left: 2pt), inset: (left: 8pt, y: 4pt), above: 1em, below: 1em, text(10.5pt, strong(text-of)))

// The way to it.
#let way(decided, level: 3) = {
  if decided.ranked != none {
    heading(level: level, outlined: false, label("ranked-rounds"))
    set text(8.5pt)
    for sheet in decided.ranked.tables {
      block(breakable: lines(sheet.rows.map(row => row.name), 40) > 30, table(
        columns: (1fr,) + (auto,) * sheet.head.len(),
        align: (column, row) => if column == 0 { left } else { right },
        head("", ..sheet.head),
        ..for row in sheet.rows { (row.name, ..row.cells.map(cell => if cell.elected { strong(cell.votes) } else { cell.votes })) },
      ))
    }
  }
  if decided.flags.len() > 0 {
    heading(level: level, outlined: false, label("section-flags"))
    list(..decided.flags.map(((text-of, provision)) => [#text-of #cite(provision)]))
  }
  if decided.steps.len() > 0 {
    heading(level: level, outlined: false, label("section-how"))
    enum(..decided.steps.map(step))
  }
}

#let rows(names, rows, columns: none) = table(
  columns: if columns == none { names.len() } else { columns },
  head(..names.map(label)),
  ..rows.flatten(),
)

// The head.
#align(center)[
  #if t.commission != none { text(11pt, strong(t.commission)) }
  #v(0.6em)
  #block(below: 0.5em, text(18pt, strong(upper(label("protocol-heading")))))
  #text(11pt, label("protocol-subject"))
  #v(0.4em)
  #text(13pt, strong(t.title))

  #t.day
]
#v(0.5em)
#if t.status != none {
  block(width: 100%, stroke: 0.6pt + (if t.watermark == none { luma(120) } else { rgb("#a32020") }), inset: 8pt)[
    #strong(t.status)
    #if t.reasons.len() > 0 { list(..t.reasons) }
  ]
}

// The contests: voters and turnout, then the votes, then what follows from them.
#for contest in t.contests {
  if contest.is_titled { heading(level: 1, contest.title) }
  if contest.about.len() > 0 { block(sticky: true, contest.about.join(linebreak())) }
  // Without a heading for the contest, its parts are those of the sheet.
  let part(name) = heading(level: if contest.is_titled { 2 } else { 1 }, label(name))
  if contest.accounts.len() > 0 or contest.stations != none {
    part("protocol-figures")
    figures(contest)
  }
  if contest.only != none {
    part("column-votes")
    votes(contest.only)
    way(contest.only, level: 2)
    // The decision above the signatures says it of a single contest.
    if t.contests.len() > 1 or contest.only.is_void { verdict(contest.only.outcome) }
  }
  if contest.constituencies != none {
    let outcomes(parts) = table(
      columns: (1fr, 2.4fr),
      head(label("column-constituency"), label("column-outcome")),
      ..for decided in parts { (decided.name, [#decided.outcome #decided.quorum]) },
    )
    let parts = contest.constituencies.parts
    let waiting = parts.position(decided => decided.begins_waiting)
    part("column-outcome")
    block(sticky: true, contest.tally)
    if waiting != 0 { outcomes(parts.slice(0, waiting)) }
    if waiting != none {
      part("section-waiting")
      outcomes(parts.slice(waiting))
    }
    par(contest.constituencies.pointer)
  }
  if contest.regions != none { par(contest.regions.pointer) }
}

// What was decided, accepted, corrected and found.
#if t.decisions.len() > 0 {
  heading(level: 1, label("section-decisions"))
  rows(
    ("column-question", "column-among", "column-chosen", "column-author", "column-date"),
    t.decisions.map(row => (row.place, row.among, strong(row.chosen) + " (" + row.kind + ")", row.author, row.date)),
    columns: (1fr, 1fr, 1fr, 1fr, auto),
  )
}
#if t.corrections != none {
  heading(level: 1, label("section-corrections"))
  if t.corrections.rows.len() == 0 { par(label("corrections-none")) } else {
    for row in t.corrections.rows {
      block(breakable: false)[
        #strong(row.place), #label("column-station") #row.station: #row.figure: #row.old → #strong(row.new) \
        #text(8.5pt)[#row.date. #row.author. #row.reason]
        #if row.changed.len() > 0 { list(..row.changed) }
      ]
    }
    if t.corrections.outcomes.len() == 0 { par(label("corrections-outcomes-same")) } else {
      rows(
        ("column-question", "column-outcome-before", "column-outcome-after"),
        t.corrections.outcomes.map(row => (row.place, row.before, row.after)),
        columns: (1fr, 1fr, 1fr),
      )
    }
  }
}
#if t.assumed.len() > 0 {
  heading(level: 1, label("section-assumed"))
  list(..t.assumed)
}
#if t.findings.len() > 0 {
  heading(level: 1, label("section-findings"))
  table(
    columns: (1fr, auto, auto, auto),
    align: right-aligned((2, 3)),
    head(label("column-finding"), label("column-severity"), label("column-found"), label("column-accepted")),
    ..for row in t.findings { (row.heading, row.severity, row.found, row.accepted) },
  )
}
#if t.rows_set_aside != none { par(t.rows_set_aside) }
#if t.acceptances.len() > 0 {
  heading(level: 2, label("section-acceptances"))
  rows(
    ("column-finding", "column-about", "column-reason", "column-author", "column-date"),
    t.acceptances.map(row => (row.heading, row.about, row.reason, row.author, row.date)),
    columns: (1fr, auto, 1.4fr, 1fr, auto),
  )
}

// The decision. It stays on one page with the signatures, which say nothing alone.
#heading(level: 1, label("protocol-decision"))
#block(sticky: true, text(14pt, strong(t.outcome)))
#for line in t.beside { block(sticky: true, line) }
#if t.chamber.len() > 0 {
  block(sticky: true, table(
    columns: (1fr, auto, auto),
    align: right-aligned((2,)),
    ..for (name, seats, from) in t.chamber { (name, text(8.5pt, from), [#in-words(seats) #h(0.6em) #strong(seats.number)]) },
  ))
}
#block(sticky: true, text(8.5pt, t.law.join(linebreak())))

// The signatures. Each member's line stays on one page.
#let blank(width) = box(width: width, baseline: 2pt, stroke: (bottom: 0.6pt), height: 1em)
#let digital = t.signing.digital != none
#block(breakable: not together, above: 2em)[
#heading(level: 1, label("protocol-signatures"))
#block(sticky: true)[
  #if t.signing.note != none { t.signing.note + linebreak() }
  #label("protocol-drawn-up") #blank(38mm) #h(1em) #label("protocol-place") #blank(50mm)
]
#table(
  columns: (1fr, 1.1fr) + if digital { (auto,) },
  inset: (x: 4pt, top: 11pt, bottom: 5pt),
  align: left + bottom,
  head([#label("protocol-member-name") \ #label("column-role")], label("protocol-signature"), ..if digital { (label("protocol-digital"),) }),
  ..for member in t.signing.members {
    ([#strong(member.name) \ #text(8.5pt, member.role)], "")
    if digital { (text(8.5pt, member.digital),) }
  },
)
#if digital { par(t.signing.digital) }
#for dissent in t.signing.dissents { par(dissent) }
#block(breakable: false, above: 1.4em)[
  #grid(
    columns: (35mm, 1fr),
    column-gutter: 6mm,
    rect(width: 35mm, height: 24mm, stroke: (paint: luma(170), thickness: 0.5pt, dash: "dashed"), align(center + horizon, text(8.5pt, fill: faint, label("protocol-seal")))),
    text(8.5pt)[
      #label("protocol-ink")

      #label("protocol-source")

      #t.made
    ],
  )
]
]

// The annexes.
#for contest in t.contests {
  if contest.constituencies != none {
    pagebreak()
    heading(level: 1, contest.constituencies.number + ". " + contest.title + ". " + label("protocol-annex-constituencies"))
    for decided in contest.constituencies.parts {
      let part = {
        set text(8.5pt)
        set table(inset: (x: 4pt, y: 2pt))
        heading(level: 2, decided.name + if decided.region not in ("", decided.name) { ", " + decided.region })
        figures(decided)
        votes(decided)
        way(decided)
        verdict(decided.outcome)
      }
      // A constituency is read on one page, where it has room on one: 170 mm by 255 mm.
      context block(above: 1.8em, breakable: measure(part, width: 170mm).height > 240mm, part)
    }
  }
  if contest.regions != none {
    pagebreak()
    heading(level: 1, contest.regions.number + ". " + contest.title + ". " + label("protocol-annex-regions"))
    columns(2, gutter: 6mm, for region in contest.regions.parts {
      set text(8pt)
      let names = (..region.options, ..region.accounts).map(row => row.first())
      block(breakable: lines(names, 25) > 40, {
        heading(level: 2, region.name)
        table(
          columns: (1fr, auto, auto),
          inset: (x: 3pt, y: 2.5pt),
          align: right-aligned((1, 2)),
          head(label("column-option"), label("column-votes"), label("column-share")),
          ..region.options.flatten(),
          ..for (name, sum) in region.accounts { (text(fill: faint, name), text(fill: faint, sum), "") },
          ..if region.stations != none { (text(fill: faint, label("column-stations")), text(fill: faint, region.stations), "") },
        )
      })
    })
  }
}
