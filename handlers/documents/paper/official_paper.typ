// An official paper from its blocks: the same ones that make its Word file.
#import "decree.typ": counted, footed, in-phrases, letterhead, portrait, post-of, signatures, titled
#let data = json(bytes(sys.inputs.data))

#set document(title: data.name, author: ())
#set text(font: "Liberation Serif", size: 13pt, lang: data.lang, number-width: "tabular")
#set par(leading: 0.62em)
#let foot = data.blocks.filter(each => each.block == "foot").map(each => each.text)
#let foot = (foot + if "footnote" in data { (data.footnote,) }).join("\n")
#set page(paper: "a4", margin: portrait, header: counted,
  footer: if foot != none { footed(align(center, foot)) })
#set table(stroke: 0.5pt + luma(90))

#let body(words, sticky: false) = block(above: 11pt, below: 11pt, sticky: sticky, width: 100%,
  par(justify: true, first-line-indent: (amount: 1.27cm, all: true), spacing: 6pt, words))

#let broken(words) = words.split("\n").intersperse(linebreak()).join()

#let head-cell(words) = table.cell(fill: luma(235), align: center + horizon, {
  set par(leading: 0.4em, justify: false)
  strong(words)
})

#let blank(lines) = for _ in range(lines) {
  block(above: 9pt, below: 3pt, width: 100%, box(width: 1fr, repeat(gap: 1.5pt)[.]))
}

// A short table is not torn between two pages; one with tall rows may be, between its rows.
#let may-break(each) = each.at("may_break", default: false)
#let is-whole(each) = each.rows.len() <= 10 and not may-break(each)
// Only agreements that an earlier version has stored give a height.
#let row-height(each) = each.at("row_height", default: 0) * 1cm
#let body-cell(words, height) = {
  let content = if words == "" [] else { broken(words) }
  if height == 0cm { content } else { grid(columns: (0pt, 1fr), align: top, box(height: height - 3.2mm), content) }
}
#let grid-of(each, sticky) = block(sticky: sticky and is-whole(each),
  above: 10pt, below: 12pt, width: 100%, breakable: not is-whole(each), {
  set table.cell(breakable: false) if may-break(each)
  set text(size: 12pt)
  set par(leading: 0.45em, justify: false)
  let widths = each.columns.map(column => column.width * 1fr)
  table(
    columns: widths, inset: (x: 1.5mm, y: 1.6mm),
    align: (place, _) => horizon + (if each.columns.at(place).centred { center } else { left }),
    table.header(..each.columns.map(column => head-cell(column.title))),
    ..each.rows.flatten().map(words => body-cell(words, row-height(each))),
  )
})

#let recipients(each) = block(above: 8mm, breakable: false, {
  set par(leading: 0.45em)
  // No bold italic lies beside the program: the letters of the italic are drawn thicker.
  text(size: 12pt, style: "italic", stroke: 0.3pt, each.title)
  for line in each.lines { linebreak(); text(size: 11pt, line) }
})

#let closing(each) = block(breakable: false, above: 8mm, width: 100%, grid(
  columns: (1fr, 1fr), column-gutter: 4mm, align: (left + top, center + top),
  recipients(each),
  {
    set text(size: 13pt, weight: "bold")
    set par(leading: 0.45em, justify: false)
    stack(spacing: 2.6mm, in-phrases(each.signer.for), each.signer.as, v(22mm), each.signer.name, post-of(each.signer))
  },
))

#let party(each, height) = grid(columns: (0pt, 1fr), align: center + top, box(height: height), {
  set text(size: 12pt)
  set par(leading: 0.45em, justify: false)
  stack(spacing: 5mm, strong(each.name), emph(each.note))
})

#let joint-signatures(each) = block(breakable: false, above: 6mm, width: 100%, {
  grid(columns: (1fr, 1fr), column-gutter: 4mm, ..each.parties.map(one => party(one, each.height * 1cm)))
  if each.signers.len() > 0 { signatures(each.signers) }
})

#for (at, each) in data.blocks.enumerate() {
  // The last contents go along to the page of the signatures.
  let next = data.blocks.at(at + 1, default: (block: ""))
  let signed = next.block in ("signatures", "joint_signatures") or next.at("before_signing", default: false)
  if each.block == "head" { letterhead(each.data) }
  else if each.block == "title" { titled(each.kind, each.subject) }
  else if each.block == "annex" { counter(page).update(0); pagebreak(); titled(each.title, each.subject) }
  else if each.block == "heading" { block(above: 17pt, below: 11pt, sticky: true, strong(each.text)) }
  else if each.block == "point" {
    let words = if each.bold { strong(each.text) } else { each.text }
    body(sticky: signed or each.sticky or each.value == "", if each.value == "" { words } else { words + [ ] + broken(each.value) })
  }
  else if each.block == "say" {
    let words = broken(each.text)
    body(sticky: signed or each.before_signing, if each.italic { emph(words) } else { words })
  }
  else if each.block == "blank" { blank(each.lines) }
  else if each.block == "picture" { align(center, image(bytes(each.content), width: each.width * 1cm)) }
  else if each.block == "table" { grid-of(each, signed) }
  else if each.block == "signatures" { for pair in each.signers.chunks(2) { signatures(pair, sticky: true) } }
  else if each.block == "joint_signatures" { joint-signatures(each) }
  else if each.block == "recipients" { recipients(each) }
  else if each.block == "closing" { closing(each) }
  else if each.block == "centred" { block(above: 11pt, below: 11pt, width: 100%, align(center, broken(each.text))) }
}
