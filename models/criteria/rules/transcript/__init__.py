"""Turn the rows of an official's own file into a criteria document.

`blocks` finds the tables, `columns` and `cells` make lines of their rows, `places` proposes a
nesting from the numbering, and `lines`, `totals` and `sums` choose the columns and the nesting by
the file's own sums. That reading is a proposal: `review` says what became of each row, and
`issues` what is still open, and `corrections` applies what the file's owner changes. `doubts`
builds the tree, in which `nesting` places prices and ceilings. `document` writes it, with the rules
that `item_rules` reads, together with a list of everything that was not used.
"""
