// What the pictures for the chat share: colours, figures that stand in line, names that break.
#let ink = rgb("#1b2430")
#let soft = rgb("#566273")
#let line-colour = rgb("#dde2e9")
#let red = rgb("#a3141e")
#let gold = rgb("#f6c344")
#let up = rgb("#0b57a4")
#let down = rgb("#b23a00")

// 1080 pixels wide, as tall as it needs to be.
#let chat-page(lang, body) = {
  set page(width: 540pt, height: auto, margin: 0pt, fill: white)
  set text(font: "Be Vietnam Pro", size: 13pt, fill: ink, lang: lang)
  set par(leading: 0.5em)
  body
}

// The decimals get a width of their own, even if there are none, so that a column stands in line.
#let figure(words) = {
  let cut = words.match(regex("^(.*?\d)([.,]\d\d?|)$"))
  if cut == none { words } else {
    cut.captures.at(0)
    box(width: 1.68em, align(left, cut.captures.at(1)))
  }
}
