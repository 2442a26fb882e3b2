"""The set-up without a token, then the README's labels, in English and at any hour of the day."""

import re
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from playwright.async_api import expect

from models.shared.dates import ZONE
from tests.browser import open_browser
from tests.journeys.first_use_helpers import (
    MAIN,
    Reader,
    invite_units,
    join,
    open_reader,
    run_program,
    set_up_cluster,
)

README = (Path(__file__).parents[2] / "README.md").read_text("utf-8")
MANUAL = (Path(__file__).parents[2] / "docs/setup.md").read_text("utf-8")
CRITERIA = re.search(r"```csv\n(.*?)```", MANUAL, re.DOTALL)[1]
HEAD, MEMBER = UNITS = ("Water Board", "Port Authority")


async def choose(reader, label):
    """Press a button that the README names."""
    assert f"*{label}*" in " ".join(README.split())
    await press_label(reader, label)


async def press_label(reader, label):
    button = reader.card.get_by_role("button", name=label).first
    await reader.press(await button.get_attribute("value"))


async def expect_message(reader, words):
    message = reader.page.locator("article").filter(has_text=words)
    await expect(message).to_be_in_viewport(ratio=0.75)
    await reader.read()
    return message


async def click_invitation(admin, link, name):
    """Join in the tab that the link opens. The click alone signs nobody in, and keeps the codes."""
    cookies = await admin.page.context.cookies()
    async with admin.page.context.expect_page() as opened:
        await admin.page.get_by_role("link", name=link).click()
    reader = Reader(await opened.value, admin.server)
    await reader.read()
    await expect(reader.page.locator("#code")).to_have_value(link.partition("#")[2])
    assert await admin.page.context.cookies() == cookies
    await expect(admin.page.locator("section.card a")).to_have_count(len(UNITS))

    await reader.follow(MAIN)
    await expect(reader.card).to_contain_text(HEAD)
    await reader.press("join.accept")
    await expect(reader.card.get_by_role("button", name="Not now")).to_be_visible()
    await reader.say(name)
    return reader


async def remind(server, head, member):
    await head.say("/remind")
    await choose(head, "Send the reminder")
    await expect_message(member, "Reminder: your self-assessment")

    await member.say("remind me in 2 minutes to submit")
    server.advance_clock(timedelta(minutes=3))
    await expect(member.page.locator("#unread ~ article").last).to_be_in_viewport(ratio=0.9)


async def submit_sheet(reader):
    await reader.open_home()
    for text in ("/score", "1=55 2=35"):
        assert f"`{text}`" in README
        await reader.say(text)
    await reader.press("sheet.submit")
    await expect(reader.card).to_contain_text("TK26-")
    await expect(reader.card).to_contain_text("90")


async def vote_on_scores(head, member):
    await head.say("/vote")
    await head.press("decide.show")
    await choose(head, "Open the vote")
    await member.press("ballot.tap", await expect_message(member, "Please vote"))
    for route in ("ballot.list", "ballot.tap"):
        await head.press(route)
    await choose(head, "Count the votes now")


@pytest.mark.parametrize("hour", [12, 0], ids=["noon", "midnight"])
async def test_the_steps_end_with_a_locked_table(hour, tmp_path, monkeypatch):
    monkeypatch.setenv("LANGUAGE", "en")  # as `make run LANGUAGE=en` does
    start = datetime(2026, 11, 17, hour, tzinfo=ZONE)
    async with run_program(tmp_path, start) as server, open_browser() as browser:
        head = await open_reader(browser, server)
        await head.open(await server.wait_for_link())
        await head.follow(MAIN)
        await set_up_cluster(head, UNITS, CRITERIA)
        links = await invite_units(head, UNITS)
        head = await click_invitation(head, links[HEAD], "Ann Lee")
        member = await join(await open_reader(browser, server), links[MEMBER], "Bob Ray")

        await head.say("/open")
        await press_label(head, "Year-end review")
        await head.press("period.preview")
        await choose(head, "Open the period")
        await remind(server, head, member)
        await submit_sheet(member)
        await submit_sheet(head)
        await vote_on_scores(head, member)

        await expect(head.card).to_contain_text(re.compile("Passed: 2(/| of )2"))
        await expect(head.card).to_contain_text("locked")
