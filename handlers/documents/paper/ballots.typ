// Ballots to be cut out. Those of one kind have the same size, so that none can be recognised.
#let data = json(bytes(sys.inputs.data))

#set document(title: data.title, author: ())
#set page(paper: "a4", margin: 8mm)
#set text(font: "Be Vietnam Pro", size: 11pt, lang: data.lang)
#set par(leading: 0.5em, spacing: 0.9em)

#let square-box = square(size: 5mm, stroke: 0.7pt)

#let choices(ballot) = {
  par(text(size: 9pt, ballot.how))
  grid(
    columns: (5mm, 1fr), column-gutter: 3mm, row-gutter: 2.2mm, align: horizon,
    ..ballot.boxes.map(label => (square-box, label)).flatten(),
  )
  for rule in ballot.rules { par(text(size: 9pt, rule)) }
}

#let single(ballot) = {
  align(center, {
    par(strong(ballot.question))
    for nominee in ballot.nominees { par(nominee) }
  })
  choices(ballot)
}

// The yes-or-no questions are the lines of one table; a choice among units follows it.
#let shared(ballots) = {
  let lines = ballots.filter(ballot => not ballot.is_choice)
  if lines.len() > 0 {
    par(text(size: 9pt, data.how))
    table(
      columns: (1fr, 22mm, 22mm, 22mm), stroke: 0.4pt, inset: 2mm,
      align: (left + horizon, ..(center + horizon,) * 3),
      table.header([], ..lines.first().boxes.map(label => text(size: 9pt, strong(label)))),
      ..lines.enumerate(start: 1).map(((number, ballot)) => (
        (str(number) + ". " + ballot.question, ..ballot.nominees).join(linebreak()),
        ..(square-box,) * 3,
      )).flatten(),
    )
  }
  for ballot in ballots.filter(ballot => ballot.is_choice) {
    par(strong(ballot.question))
    choices(ballot)
  }
}

#let face(slip) = pad(6mm, {
  align(center, {
    par(text(size: 9pt, data.cluster))
    par(text(size: 14pt, weight: "bold", data.title))
  })
  if slip.len() == 1 { single(slip.first()) } else { shared(slip) }
  par(text(size: 9pt, data.foot))
})

#for slip in data.slips {
  pagebreak(weak: true)
  context {
    let columns = if slip.len() == 1 { (97mm, 97mm) } else { (194mm,) }
    let height = measure(face(slip), width: columns.first()).height
    if height <= 280mm {
      grid(
        columns: columns, rows: 280mm / calc.floor(280mm / height),
        stroke: (thickness: 0.4pt, paint: luma(150), dash: "dashed"),
        ..(face(slip),) * data.copies,
      )
    } else {
      for _ in range(data.copies) { pagebreak(weak: true); face(slip) }
    }
  }
}
