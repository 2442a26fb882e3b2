"""Turn the rows of an official's own file into a criteria document.

`structure` finds the table and its nesting. `draft` builds the tree, in which `price_placement`
places prices and ceilings. `document` writes it, with the rules that `item_rules` reads, together
with a list of everything that was not used. That reading is a proposal: `review` says what became
of each row, `issues` what is still open, and `corrections` applies what the file's owner changes.
`vocabulary` has the words of both languages; only Vietnamese sentences become rules.
"""
