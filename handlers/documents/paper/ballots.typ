// Ballots to be cut out. Those of one motion have the same size, so that none can be recognised.
#let data = json(bytes(sys.inputs.data))

#set document(title: data.title, author: ())
#set page(paper: "a4", margin: 8mm)
#set text(font: "Be Vietnam Pro", size: 11pt, lang: data.lang)
#set par(leading: 0.5em, spacing: 0.9em)

#let face(ballot) = pad(6mm, {
  align(center, {
    par(text(size: 9pt, data.cluster))
    par(text(size: 14pt, weight: "bold", data.title))
    par(strong(ballot.question))
    for nominee in ballot.nominees { par(nominee) }
  })
  par(text(size: 9pt, ballot.how))
  grid(
    columns: (5mm, 1fr), column-gutter: 3mm, row-gutter: 2.2mm, align: horizon,
    ..ballot.boxes.map(label => (square(size: 5mm, stroke: 0.7pt), label)).flatten(),
  )
  par(text(size: 9pt, data.foot))
})

#for ballot in data.ballots {
  pagebreak(weak: true)
  context {
    let height = measure(face(ballot), width: 97mm).height
    if height <= 280mm {
      grid(
        columns: (97mm, 97mm), rows: 280mm / calc.floor(280mm / height),
        stroke: (thickness: 0.4pt, paint: luma(150), dash: "dashed"),
        ..(face(ballot),) * data.copies,
      )
    } else {
      for _ in range(data.copies) { pagebreak(weak: true); face(ballot) }
    }
  }
}
