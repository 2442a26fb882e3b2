"""Long lists, a page at a time."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial

from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Rows

MENU_LIMIT = 8


@dataclass(frozen=True, slots=True)
class Page[Row]:
    """A page of a list, with the buttons to the pages beside it."""

    rows: Sequence[Row]
    number: int
    """From 0, as in routes."""
    last: int
    """The number of the list's last page."""
    first: int
    """The position of its first row in the whole list, counted from 1."""
    way: Callable[[int], str]
    """The route to a page."""

    @property
    def route(self) -> str:
        """The route of this page."""
        return self.way(self.number)

    @property
    def back(self) -> tuple[Button, ...]:
        """The button to the page before; none on the first."""
        return (Button("◀️", self.way(self.number - 1)),) if self.number > 0 else ()

    @property
    def on(self) -> tuple[Button, ...]:
        """The button to the next page; none on the last."""
        return (Button("▶️", self.way(self.number + 1)),) if self.number < self.last else ()

    @property
    def turning(self) -> Rows:
        """The buttons to both neighbours as one row; no row for a list of one page."""
        return ((*self.back, *self.on),) if self.last else ()


def select_page[Row](
    rows: Sequence[Row], number: int, at_most: int, name: str, *args: object
) -> Page[Row]:
    """Return the page of that number, or the nearest one; `name:args:number` is its route."""
    return select_page_by_route(rows, number, at_most, partial(pack, name, *args))


def page_menu[Row](choices: Sequence[Row], number: int, name: str, *args: object) -> Page[Row]:
    """Return a page of at most `MENU_LIMIT` choices, the two arrows included."""
    size = MENU_LIMIT if len(choices) <= MENU_LIMIT else MENU_LIMIT - 2
    return select_page(choices, number, size, name, *args)


def select_page_by_route[Row](
    rows: Sequence[Row], number: int, at_most: int, way: Callable[[int], str]
) -> Page[Row]:
    """Return the page of that number, or the nearest one; `way` makes a page's route."""
    last = max(len(rows) - 1, 0) // at_most
    number = min(max(number, 0), last)
    start = number * at_most
    return Page(rows[start : start + at_most], number, last, start + 1, way)


def find_page_number[Row](row: Row, rows: Sequence[Row], at_most: int) -> int:
    """Return the number of the page on which a row stands."""
    return rows.index(row) // at_most


def list_neighbour_buttons(
    named: Sequence[tuple[str, str]], here: int, *between: Button
) -> tuple[Button, ...]:
    """Return the buttons to the entries before and after `here`, with others between them."""
    back = (Button(f"◀️ {name}".strip(), to) for name, to in named[max(here - 1, 0) : here])
    on = (Button(f"{name} ▶️".strip(), to) for name, to in named[here + 1 : here + 2])
    return (*back, *between, *on)
