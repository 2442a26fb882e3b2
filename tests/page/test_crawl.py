"""Every screen that the demo's people can reach keeps the rules of the design on a small phone."""

from dataclasses import replace

import pytest
from markupsafe import Markup

from bot.sending.stored import serialize_screen
from handlers.layout import Entry, Layout
from handlers.screen import Screen, button, compose
from tests.browser import need_chromium
from tests.page.crawl.look import find_faults, open_page
from tests.page.crawl.walk import Sighting, walk_demo

UNITS = ("Cục Hải quan", "Kho bạc Nhà nước", "Bảo hiểm xã hội")
GOOD = compose(
    Layout(
        "Đơn vị", entries=tuple(Entry(f"Đơn vị {n}", "98", to=f"a.show:{n}") for n in range(30))
    ),
    ((button("Nộp", "a.do", style="primary"),),),
)


def list_buttons(labels):
    return tuple((button(label, "b.show", number),) for number, label in enumerate(labels))


def to_sighting(screen):
    return Sighting("a.show", serialize_screen(screen), "Cụm 10", "Cục Thuế")


async def test_no_screen_of_the_demo_breaks_a_rule(tmp_path):
    need_chromium()
    sightings = list(walk_demo(tmp_path).sightings.values())

    async with open_page(sightings[0]) as page:
        faults = [
            f"{sighting.route}: {fault}"
            for sighting in sightings
            for fault in await find_faults(page, sighting)
        ]

    reached = {sighting.route.partition(":")[0] for sighting in sightings}
    assert {"sheet.check", "ballot.sure", "appraisal.item", "letter.reminder"} <= reached
    assert not faults, "\n".join(faults)
    assert [sighting.route for sighting in sightings if not sighting.is_structured] == []


@pytest.mark.parametrize(
    ("screen", "fault"),
    [
        (replace(GOOD, rows=list_buttons("ABCDEFGHI")), "a menu of 9"),
        (replace(GOOD, rows=list_buttons("123")), "bare numbers"),
        (Screen(Markup("▰▰▱ 2/3")), "drawn with characters"),
        (Screen(Markup("\n").join(UNITS), list_buttons(UNITS)), "printed twice"),
    ],
)
async def test_a_broken_rule_is_noticed(screen, fault):
    async with open_page(to_sighting(GOOD)) as page:
        assert await find_faults(page, to_sighting(GOOD)) == []
        assert fault in " ".join(await find_faults(page, to_sighting(screen)))
