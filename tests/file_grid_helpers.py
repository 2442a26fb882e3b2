"""Read and change a file's grid on the page, as a browser without scripts does."""

GRID = "//form[@class='file-grid']"


def read_grid(phone):
    """Return the words of the grid, without the options that are not chosen."""
    texts = phone.tree.xpath(f"{GRID}//text()[not(parent::option[not(@selected)])]")
    return " ".join(" ".join(texts).split())


def name_control(tree, words, control):
    """Return the key of a row's `kind` or `points`, or of a column's `role`, by its words."""
    place = f"{GRID}//th" if control == "role" else f"{GRID}//tbody/tr"
    holds = f".//text()[not(parent::option)][contains(., '{words}')]"
    names = tree.xpath(f"{place}[{holds}]//*[starts-with(@name, 'line.{control}.')]/@name")
    return names[0].removeprefix("line.")


async def correct(phone, words, **controls):
    (form,) = phone.tree.xpath(GRID)
    fields = {f"line.{name_control(phone.tree, words, x)}": value for x, value in controls.items()}
    await phone._do(lambda: phone._send_form(form, fields))
