// A unit's self-score sheet on paper.
#import "decree.typ": counted, footed, letterhead, portrait, signatures, titled
#import "points.typ": in-column
#let data = json(bytes(sys.inputs.data))
#let aligned(points) = in-column(points, data.lang)

#let shade = luma(235)

#set document(title: data.title, author: ())
#set text(font: "Liberation Serif", size: 13pt, lang: data.lang, number-width: "tabular")
#set par(leading: 0.5em)
#set page(paper: "a4", margin: (..portrait, left: 25mm, right: 15mm), header: counted,
  footer: footed(data.edition))
#set table(stroke: 0.5pt + luma(90))

#let head(words) = table.cell(fill: shade, align: center + horizon, inset: (x: 0.6mm, y: 1.6mm), {
  set par(leading: 0.4em)
  text(weight: "bold", words)
})

#letterhead(data.head)
#titled(data.title, data.about)

#set text(size: 12.5pt)
#for line in data.lines { par(spacing: 5pt, strong(line.label) + ": " + line.words) }

#let of-sheet(..cells) = {
  set text(size: 10.5pt)
  table(
    columns: (15mm, 1fr, 14.5mm, 44mm, 16mm, 26mm), inset: (x: 1.2mm, y: 1.4mm),
    align: (left + horizon, left + horizon, right + horizon, left + horizon, right + horizon, left + horizon),
    ..cells,
  )
}

#block(above: 4mm, below: 0mm, of-sheet(
    table.header(..data.columns.map(head)),
    ..for row in data.rows {
      if row.kind == "item" {
        (row.code, row.name, row.max, row.result, aligned(row.points),
          text(size: 9.5pt, row.note))
      } else {
        let fill = if row.kind == "part" { shade } else { none }
        let bold(words) = table.cell(fill: fill, strong(words))
        (bold(row.code), bold(row.name), bold(row.max), table.cell(fill: fill)[],
          bold(aligned(row.points)), table.cell(fill: fill)[])
      }
    },
))

// The totals are a table of their own: they stay on the page of those who sign them.
#block(breakable: false, above: 0mm, {
  of-sheet(
    ..for row in data.sums {
      (table.cell(colspan: 4, fill: shade, align: left, strong(row.name)),
        table.cell(fill: shade, strong(aligned(row.points))), table.cell(fill: shade)[])
    },
  )
  set text(size: 11.5pt)
  for note in data.notes { par(justify: true, spacing: 5pt, emph(note)) }
  signatures(data.signers)
})
