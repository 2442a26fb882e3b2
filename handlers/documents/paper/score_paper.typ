// The score table on paper: the summary upright, one annex across for each part.
#import "decree.typ": annex-mark, counted, counted-annex, footed, landscape, letterhead, portrait, signatures, titled
#import "points.typ": in-column
#let data = json(bytes(sys.inputs.data))
#let aligned(points) = in-column(points, data.lang)

#let up = rgb("#0b57a4")
#let down = rgb("#a83200")
#let shade = luma(235)
#let thin = 0.5pt + luma(90)

#set document(title: data.title, author: ())
#set text(font: "Liberation Serif", size: 13pt, lang: data.lang, number-width: "tabular")
#set par(leading: 0.5em)
#set page(paper: "a4", margin: portrait, header: counted, footer: footed({
  data.edition
  if "footnote" in data { linebreak(); data.footnote }
}))
#set table(stroke: thin)

#let head(words) = table.cell(fill: shade, align: center + horizon, inset: (x: 0.5mm, y: 1.6mm), {
  set par(leading: 0.4em)
  text(weight: "bold", size: 0.95em, words)
})
#let apart(cell) = if cell.difference != "" {
  text(fill: if cell.sign > 0 { up } else { down }, aligned(cell.difference))
}

// -- the summary -----------------------------------------------------------------------------
#letterhead(data.head)
#titled(data.title, data.about)

#for line in data.lines [#par(justify: true, first-line-indent: (amount: 1cm, all: true), spacing: 6pt, line)]

#let points = 15mm
#let summary = data.summary
#let if-graded(cell) = if summary.graded { (cell,) }
#let place-of(at, row) = if summary.ranked { row.rank } else { str(at + 1) }
#block(above: 4mm, {
  set text(size: 10pt)
  table(
    columns: (10mm, 1fr, ..summary.layers.map(_ => points), 17mm, ..if-graded(19mm)), inset: (x: 1.2mm, y: 1.6mm),
    align: (center + horizon, left + horizon, ..summary.layers.map(_ => right + horizon),
      right + horizon, center + horizon),
    table.header(..(summary.rank, summary.unit, ..summary.layers, summary.final, ..if-graded(summary.grade)).map(head)),
    ..for (at, row) in summary.rows.enumerate() {
      (
        { place-of(at, row); if row.tied != "" { linebreak(); text(size: 8pt, row.tied) } },
        row.name,
        ..row.cells.map(cell => {
          aligned(cell.points)
          if cell.difference != "" { linebreak(); text(size: 9pt, apart(cell)) }
        }),
        strong(aligned(row.final)),
        ..if-graded(row.grade),
      )
    },
  )
  // Wordings stored by earlier versions have the key among their notes.
  if summary.at("key", default: "") != "" { block(above: 2mm, emph(summary.key)) }
})

#if data.parts.rows.len() > 0 {
  block(above: 6mm, below: 3mm, sticky: true, strong(data.parts.title))
  set text(size: 10pt)
  table(
    columns: (10mm, 1fr, ..data.parts.columns.map(_ => points), 17mm), inset: (x: 1.2mm, y: 1.6mm),
    align: (center + horizon, left + horizon, ..data.parts.columns.map(_ => right + horizon), right + horizon),
    table.header(..(summary.rank, summary.unit, ..data.parts.columns, summary.final).map(head)),
    ..for (at, row) in data.parts.rows.enumerate() {
      (place-of(at, row), row.name, ..row.cells.map(aligned), strong(aligned(row.final)))
    },
  )
}

// A short list of proposals and notes goes along to the page of the signatures.
#let short = data.proposals.rows.len() + data.notes.len() <= 10
#block(sticky: short, breakable: not short, above: 6mm, width: 100%)[
#if data.proposals.rows.len() > 0 {
  block(above: 6mm, below: 3mm, sticky: true, strong(data.proposals.title))
  set text(size: 11pt)
  table(
    columns: (10mm, 62mm, 1fr), inset: (x: 1.2mm, y: 1.6mm),
    align: (center + horizon, left + horizon, left + horizon),
    table.header(..data.proposals.columns.map(head)),
    ..for row in data.proposals.rows { (row.number, row.name, row.words) },
  )
}

#if data.notes.len() > 0 {
  block(above: 6mm, below: 2mm, sticky: true, strong(data.notes_title))
  set text(size: 11pt)
  for note in data.notes { par(justify: true, hanging-indent: 4mm, spacing: 5pt, "- " + note) }
}
]

// Nobody signs on a page without what they sign.
#block(sticky: true, above: 4mm, par(justify: true, first-line-indent: (amount: 1cm, all: true), data.closing))
#signatures(data.signers)

// Who entered what, and which version this is; wordings stored by earlier versions have none.
#let audit = data.at("audit", default: none)

// -- an annex for each part ------------------------------------------------------------------
#let unit-width = 16mm
#for (position, annex) in data.annexes.enumerate(start: 1) {
  page(flipped: true, margin: landscape, header: counted-annex)[
    #annex-mark
    #align(center, {
      set par(leading: 0.5em)
      text(size: 14pt, weight: "bold", annex.number)
      linebreak()
      text(size: 13pt, weight: "bold", annex.title)
      linebreak()
      text(size: 12pt, style: "italic", annex.with)
    })
    #for (place, sheet) in annex.sheets.enumerate() {
      if place > 0 { pagebreak() }
      set text(size: 9.5pt)
      let units = sheet.units.len()
      table(
        columns: (14mm, 1fr, 15mm, ..sheet.units.map(_ => unit-width)), inset: (x: 1mm, y: 0.9mm),
        align: (left + horizon, left + horizon, right + horizon, ..sheet.units.map(_ => right + horizon)),
        table.header(
          ..annex.columns.map(head),
          ..sheet.units.map(name => table.cell(fill: shade, align: center + horizon,
            text(size: 8.5pt, weight: "bold", name))),
        ),
        ..for row in sheet.rows {
          if row.kind == "group" and "cells" in row {
            (strong(row.code), strong(row.name), strong(row.max),
              ..row.cells.map(cell => strong(aligned(cell.points))))
          } else if row.kind == "group" {
            (strong(row.code), strong(row.name), strong(row.max),
              table.cell(colspan: units)[])
          } else if row.kind == "sum" {
            (table.cell(colspan: 2, fill: shade, strong(row.name)), table.cell(fill: shade, strong(row.max)),
              ..row.cells.map(cell => table.cell(fill: shade, strong(aligned(cell.points)))))
          } else {
            (row.code, row.name, row.max, ..row.cells.map(cell => {
              aligned(cell.points)
              if cell.difference != "" { linebreak(); text(size: 8.5pt, apart(cell)) }
            }))
          }
        },
      )
    }
    #set text(size: 10pt)
    #v(2mm)
    #for note in annex.notes { par(justify: true, hanging-indent: 4mm, spacing: 5pt, "- " + note) }
    // The few lines for checking would leave a page of their own nearly empty.
    #if audit != none and position == data.annexes.len() {
      block(above: 4mm, below: 2mm, sticky: true, strong(audit.number + ". " + audit.title))
      for note in audit.notes { par(justify: true, hanging-indent: 4mm, spacing: 5pt, "- " + note) }
    }
  ]
}

#if audit != none and data.annexes.len() == 0 {
  page(header: counted-annex)[
    #annex-mark
    #titled(audit.number, audit.title)
    #for note in audit.notes { par(justify: true, hanging-indent: 4mm, spacing: 8pt, "- " + note) }
  ]
}
