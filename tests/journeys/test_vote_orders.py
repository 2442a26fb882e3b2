"""Thirty model-written, model-labelled orders for a vote, typed in Zalo after the last sheet.

An order's `shows` are words of the screen that follows its line in the list of decisions. An order
without any does not get that list yet. `first_run` is its verdict from a blind run.
Where the bot first asks what is meant, `chooses` is the answer.
"""

import json
from pathlib import Path

from models.voting.tables import Motion
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.school_year_helpers import invite_schools
from tests.journeys.vote_command_helpers import SIZE, decide_review, submit_sheets

ORDERS = json.loads(Path(__file__).with_name("vote_orders.json").read_text("utf-8"))
LINES = {
    "table": "Thông qua bảng điểm thi đua năm",
    "points": "Điểm của một",
    "honours": "Khen thưởng",
    "election": "Bầu Cụm trưởng và",
    "other": "Việc khác",
}
LEVEL = "Chọn cấp khen thưởng"


async def follow_order(stage, head, order):
    """Return the screen behind the order's line in the list; empty if it gets no list."""
    await stage.later(minutes=2)
    await head.send("MENU")
    await head.send(order["text"])
    if "chooses" in order:
        await head.choose(order["chooses"])
    if "Biểu quyết việc gì?" not in head.screen:
        return ""

    await head.choose(LINES[order["kind"]])
    if order["kind"] != "honours":
        return head.screen

    if head.screen.startswith(LEVEL):
        await head.choose("UBND tỉnh")
    editable_list = head.screen
    await head.choose("Tiếp tục")
    return editable_list + head.screen


async def test_orders_lead_to_their_votes_and_open_none(empty_url, tmp_path, monkeypatch):
    on_honours = [order for order in ORDERS if order["kind"] == "honours"]
    others = [order for order in ORDERS if order not in on_honours]
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        people, invitations = await invite_schools(installation, ZaloUser, size=SIZE)
        head = people[0]
        await submit_sheets(stage, people, invitations, has_meeting=False)
        screens = [await follow_order(stage, head, order) for order in others]

        # Honours wait for the table, which is all that a mid-year's steps decide.
        await decide_review(stage, people, is_year_end=False, has_meeting=False)
        screens += [await follow_order(stage, head, order) for order in on_honours]
        assert len(stage.rows(Motion)) == 1

    wrong = {
        order["text"]: screen
        for order, screen in zip([*others, *on_honours], screens, strict=True)
        if not all(words in screen for words in order["shows"])
    }
    assert wrong == {}
    assert sum(map(bool, screens)) == 27
