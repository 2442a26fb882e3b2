"""Helpers and values that `test_demo.py` shares with other tests."""

import asyncio
import contextlib
import re
import socket
import sys

from playwright.async_api import expect

from bot.turns.dispatch import MIN_READING_TIME

STARTS_WITHIN = 240
"""Seconds. A quiet machine needs 6; here it says that the demo starts at all, not how fast."""
PICTURE = "img[src*='/playground/files/']"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


@contextlib.asynccontextmanager
async def program(*command, ready=r"(http://\S+)/#people=(\S+)", env=None):
    """`python -m bot demo`, until it says where it is; it ends well when told to stop."""
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "bot", *(command or ["demo"]), "--port", str(free_port()),
        stdout=asyncio.subprocess.PIPE, stderr=asyncio.subprocess.STDOUT, env=env,
    )  # fmt: skip
    output = ""
    try:
        async with asyncio.timeout(STARTS_WITHIN):
            while not (match := re.search(ready, output)):
                line = await process.stdout.readline()
                assert line, output
                output += line.decode()
        yield match[0], match[1]
    finally:
        process.terminate()
        output += (await process.stdout.read()).decode()
        ended = await process.wait()
    assert ended == 0, output
    assert "Traceback" not in output, output


async def phone(stage, *words):
    """The phone of the one person whose note holds these words, opened by the picker if need be."""
    [person] = [who for who in stage.people if all(word in who["note"] for word in words)]
    column = stage.page.locator(f"section[data-person-id='{person['id']}']")
    if await column.count() == 0:
        await stage.page.get_by_test_id("person-picker").click()
        await stage.page.locator(f"input[data-person-id='{person['id']}']").check()
        await stage.page.get_by_test_id("person-picker").click()
    return column


async def reach_step(page, step):
    """Wait until the tour stands at this step."""
    await expect(page.locator("body")).to_have_attribute("data-step", step)


def card(column):
    """The newest message that has buttons."""
    return column.get_by_test_id("message").filter(has=column.page.get_by_test_id("button")).last


async def press(column, label):
    """As a person does, who reads before."""
    await clicks(card(column).get_by_test_id("button").filter(has_text=label).first)


async def clicks(button):
    """Read first: a button that has come up unasked takes no press for the whole reading time."""
    await expect(button).to_be_visible()
    await button.page.wait_for_timeout(1000 * MIN_READING_TIME.total_seconds())
    await button.click()
