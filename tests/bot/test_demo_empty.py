"""Without a token, a newcomer starts her own cluster in a browser, and sees a reminder arrive."""

import os
import shlex
import subprocess

import pytest
from playwright.async_api import expect
from typer.testing import CliRunner

from bot.commands.cli import app
from tests.architecture_helpers import ROOT
from tests.bot.demo_helpers import card, clicks, press, program
from tests.browser import open_browser, script_errors
from tests.journeys.readme_helpers import TelegramStory

ADDRESS = r"(http://127\.0\.0\.1:\d+)\s"
START_LINKS = "a[href*='?start=']"
SETTINGS = "LANGUAGE=en\nTELEGRAM_TOKEN=123456:must-not-be-used\n"
UNITS = ("Water Board", "Port Authority", "City Library", "Fire Service")
CLOCK_BUTTONS = ("advance-hour", "advance-day", "advance-week", "next-reminder", "next-deadline")


@pytest.fixture
def environment(tmp_path):
    """An installation in English with a token, which neither command may touch."""
    (tmp_path / ".env").write_text(SETTINGS)
    inherited = {name: value for name, value in os.environ.items() if name != "LANGUAGE"}
    return inherited | {"THIDUA_HOME": str(tmp_path)}


def read_options_of_make():
    """Return what `make demo-empty` passes to the program, except for its port."""
    command = ["make", "-sn", "-o", ".venv/bin/thidua", "demo-empty"]
    line = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    return shlex.split(line)[1:-2]


def find_messages(column, words):
    return column.locator("[data-from=bot]").filter(has_text=words)


async def send(column, text, answer):
    """Send a text, and wait for a message with these words."""
    await column.get_by_role("textbox").fill(text)
    await column.get_by_role("button", name="Send", exact=True).click()
    await expect(find_messages(column, answer).last).to_be_visible()


async def start_cluster(head):
    """Follow the README up to the invitations, and return their links."""
    await head.locator(START_LINKS).click()
    await expect(find_messages(head, "What is the cluster called?")).to_be_visible()
    await send(head, "River Cluster", "send all its units")
    await send(head, "\n".join(UNITS), "Which unit is yours?")
    await press(head, UNITS[0])
    await expect(find_messages(head, "deputy head?")).to_be_visible()
    await press(head, UNITS[1])
    await press(head, "year-end review")
    await expect(find_messages(head, "your full name")).to_be_visible()
    await send(head, "Ann Lee", "River Cluster")
    await press(head, "Create the cluster")
    await press(head, "Criteria table")
    await send(head, TelegramStory.readme.read_block("text"), "Reports on time")
    for label in ("Yes", "adopt", "Invite representatives", "Create 3 codes"):
        await press(head, label)
    invitations = head.locator(START_LINKS)
    await expect(invitations).to_have_count(4)
    return [await link.get_attribute("href") for link in (await invitations.all())[1:]]


async def test_a_reminder_reaches_only_the_units_that_have_not_submitted(environment, tmp_path):
    running = program(*read_options_of_make(), ready=ADDRESS, env=environment)
    async with running as (_, url), open_browser() as browser:
        page = await browser.new_page(viewport={"width": 1366, "height": 768})
        errors = script_errors(page)
        await page.goto(url)
        head, punctual, late = [page.get_by_test_id("column").nth(place) for place in range(3)]
        await expect(page.get_by_test_id("person-picker")).to_have_accessible_name(
            "Participants, showing 3 of 5"
        )
        await page.get_by_test_id("advance-hour").click()  # the link outlasts this

        links = await start_cluster(head)
        for column, link, name in zip((punctual, late), links, ("Bob Ray", "Cara Diaz")):  # noqa: B905
            await send(column, link, "River Cluster")
            await press(column, "Yes")
            await send(column, name, name)
        await head.get_by_role("tab", name="Our group").click()
        await press(head, "Link this group")
        await expect(find_messages(head, "River Cluster").last).to_be_visible()
        await head.get_by_role("tab").first.click()
        await send(head, "/open", "review")
        for label in ("Year-end review", "Nov", "Open the period"):
            await press(head, label)
        await expect(find_messages(punctual, "Self-scoring is open")).to_be_visible()
        await send(punctual, "/score", "Plan fulfilled")
        await send(punctual, "1=55 2=35", "90")
        await clicks(card(punctual).get_by_role("button", name="Submit"))
        await expect(find_messages(punctual, "submitted").last).to_be_visible()
        await expect(page.get_by_test_id("next-reminder")).to_be_enabled()
        await expect(find_messages(late, "Reminder")).to_have_count(0)

        await page.get_by_test_id("next-reminder").click()

        await expect(find_messages(late, "Reminder")).to_contain_text(UNITS[2])
        await expect(find_messages(head, "Reminder").last).to_be_visible()
        await send(punctual, "/help", "/score:")
        await expect(find_messages(punctual, "Reminder:")).to_have_count(0)
        assert errors == []
    assert [path.name for path in tmp_path.iterdir()] == [".env"]
    assert (tmp_path / ".env").read_text() == SETTINGS


async def test_the_playground_alone_is_in_the_bots_language_and_offers_no_clock(environment):
    running = program("playground", ready=ADDRESS, env=environment)
    async with running as (_, url), open_browser() as browser:
        page = await browser.new_page(viewport={"width": 1366, "height": 768})
        await page.goto(url)

        await expect(page.get_by_text("Nobody's screen is open")).to_be_visible()
        await expect(page.get_by_test_id("clock")).to_contain_text("day")
        for button in CLOCK_BUTTONS:
            await expect(page.get_by_test_id(button)).to_be_hidden()
        await page.get_by_test_id("person-picker").click()
        await page.get_by_test_id("new-person").click()
        await expect(page.locator("#new-person select")).to_have_value("en")


@pytest.mark.parametrize("other", [["--text"], ["--keep", "demo.db"]])
def test_the_empty_demo_is_neither_printed_nor_kept(other):
    result = CliRunner().invoke(app, ["demo", "--empty", *other], env={"LANGUAGE": "en"})

    assert result.exit_code == 2
    assert "It goes with neither" in result.stderr
