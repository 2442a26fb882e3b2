// Points in a right-aligned column. Room is kept for missing decimals, so that the units line up.
#let in-column(points, lang) = {
  let mark = if lang == "vi" { "," } else { "." }
  let parts = points.split(mark)
  let missing = if parts.len() > 1 { "0" * calc.max(0, 2 - parts.last().len()) } else { mark + "00" }
  if points.ends-with(regex("[0-9]")) { box(points + hide(missing)) } else { points }
}
