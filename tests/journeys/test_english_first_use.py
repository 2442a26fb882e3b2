"""From `thidua run` in an empty folder to the three main jobs, in English and in a real browser."""

import re
from datetime import datetime

from playwright.async_api import expect

from models.shared.dates import ZONE
from tests.browser import open_browser
from tests.journeys.first_use_helpers import (
    choose_english,
    invite_units,
    join,
    open_reader,
    run_program,
    set_up_cluster,
)

START = datetime(2026, 11, 2, 9, tzinfo=ZONE)
DAY_BEFORE_DEADLINE = datetime(2026, 11, 19, 10, tzinfo=ZONE)
PEOPLE = {"Water Board": "Ann Lee", "Port Authority": "Bob Ray", "Ferry Office": "Cy Dunn"}
CRITERIA = """No,Criterion,Points
1,Plan fulfilled,30
2,Reports on time,20
3,Training,20
4,Safety,15
5,Public satisfaction,15
"""


async def open_self_scoring(head):
    await head.press("menu.scoring")
    await head.press("period.new")
    await head.press("period.due:1:2026:TK")
    await head.say("20 Nov")
    await expect(head.card).to_contain_text("20 Nov 2026")
    await head.press("period.open")


async def submit_sheet(member):
    await member.open_home()
    await member.press("sheet.next")
    await member.press("sheet.item")
    await member.say("21.5")
    await member.press("sheet.rest")
    await member.press("sheet.submit")


async def hold_vote(head, members):
    await head.say("/vote")
    await head.press("decide.show")
    await expect(head.card).to_contain_text("waiting for Water Board and Port Authority")
    await head.press("timer.show")
    await head.press("timer.end")
    await head.press("decide.open")
    for member in members:
        await member.open_home()
        await member.press("ballot.show")
        await expect(member.card).to_contain_text("91.5")
        await member.press("ballot.tap")
    await head.say("/vote")
    await head.press("ballot.tap")
    await head.press("voting.count")


async def test_a_stranger_does_the_three_jobs_and_meets_no_vietnamese(tmp_path, monkeypatch):
    monkeypatch.delenv("LANGUAGE", raising=False)
    async with run_program(tmp_path, START) as server, open_browser() as browser:
        admin = await open_reader(browser, server)
        await choose_english(admin, await server.wait_for_link())
        assert (server.home / "data" / "thidua.db").exists()
        await set_up_cluster(admin, [*PEOPLE], CRITERIA)
        links = await invite_units(admin, PEOPLE)
        head, late, prompt = [
            await join(await open_reader(browser, server), links[unit], name)
            for unit, name in PEOPLE.items()
        ]

        await open_self_scoring(head)
        await submit_sheet(prompt)
        await expect(prompt.card).to_contain_text("TK26-")
        await expect(prompt.card).to_contain_text("91.5")

        reminder = re.compile("Reminder.*Port Authority", re.DOTALL)
        await expect(late.page.locator("article").filter(has_text=reminder)).to_have_count(0)
        server.set_clock(DAY_BEFORE_DEADLINE)
        await expect(late.page.locator("article").filter(has_text=reminder)).to_have_count(1)
        await late.read()
        await prompt.open_home()
        await expect(prompt.page.locator("article").filter(has_text="Reminder")).to_have_count(0)

        await hold_vote(head, (late, prompt))
        await expect(head.card).to_contain_text(re.compile("Passed: 3(/| of )3"))
        await expect(head.card).to_contain_text("locked")
        await head.press("results.show")
