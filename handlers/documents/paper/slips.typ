// Invitations on paper: two columns of slips to be cut out, the QR code at the left of each.
#let data = json(bytes(sys.inputs.data))

#set document(title: data.title, author: ())
#set page(paper: "a4", margin: (x: 8mm, top: 12mm, bottom: 8mm))
#set text(font: "Be Vietnam Pro", size: 8.5pt, lang: data.lang)
#set par(leading: 0.45em)

#let drawn(qr) = {
  let side = str(qr.side)
  let head = "<svg xmlns='http://www.w3.org/2000/svg' shape-rendering='crispEdges' viewBox='0 0 "
  let picture = head + side + " " + side + "'><path d='" + qr.path + "'/></svg>"
  image(bytes(picture), format: "svg", width: 34mm)
}

#let words(slip) = {
  text(size: 7.5pt, slip.purpose)
  v(2mm, weak: true)
  text(size: 14pt, weight: "bold", slip.code)
  if slip.how != "" { v(2mm, weak: true); slip.how }
  v(2mm, weak: true)
  text(size: 7.5pt, slip.until)
}

#let slip-of(cluster, slip) = block(
  width: 100%, height: 67mm, clip: true, inset: 4mm,
  stroke: (thickness: 0.4pt, paint: luma(150), dash: "dashed"),
  {
    text(size: 7.5pt, fill: luma(70), cluster)
    v(1.5mm, weak: true)
    text(size: 10pt, weight: "bold", slip.name)
    linebreak()
    [#slip.role#if slip.place != "" [, #slip.place]]
    v(3.5mm, weak: true)
    if slip.qr == none { words(slip) } else {
      grid(columns: (34mm, 1fr), column-gutter: 5mm, align: horizon, drawn(slip.qr), words(slip))
    }
  },
)

#for (number, cluster) in data.clusters.enumerate() {
  if number > 0 { pagebreak() }
  grid(columns: (1fr, 1fr), ..cluster.slips.map(slip => slip-of(cluster.name, slip)))
}
