"""Long lists, a page at a time."""

import pytest

from handlers.toolkit.paging import select_page


def labels(page):
    return [[button.label for button in row] for row in page.turning]


@pytest.mark.parametrize(
    ("asked", "rows", "buttons"),
    [
        (0, "abc", [["▶️"]]),
        (1, "def", [["◀️", "▶️"]]),
        (2, "g", [["◀️"]]),
        (9, "g", [["◀️"]]),
        (-1, "abc", [["▶️"]]),
    ],
)
def test_a_page_out_of_range_is_the_nearest(asked, rows, buttons):
    page = select_page("abcdefg", asked, 3, "list.show", 5)

    assert page.rows == rows
    assert labels(page) == buttons
    assert page.route == f"list.show:5:{page.number}"


def test_its_buttons_lead_to_the_pages_beside_it():
    page = select_page("abcdefg", 1, 3, "list.show", 5)

    assert [button.to for button in page.turning[0]] == ["list.show:5:0", "list.show:5:2"]
    assert list(enumerate(page.rows, page.first)) == [(4, "d"), (5, "e"), (6, "f")]


@pytest.mark.parametrize("rows", ["", "abc"])
def test_a_list_of_one_page_or_of_nothing_has_no_buttons(rows):
    page = select_page(rows, 0, 3, "list.show")

    assert (page.rows, page.turning, page.route) == (rows, (), "list.show:0")
