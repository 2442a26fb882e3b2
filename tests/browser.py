"""A real Chromium, for tests of what people see in a browser."""

import atexit
import contextlib
import functools
import os
import re
import shutil
import signal
import subprocess
import tempfile
import threading
from collections.abc import AsyncIterator

import pytest
from playwright.async_api import Browser, ConsoleMessage, Page, async_playwright, expect

NAMES = (
    "chromium-headless-shell",  # the same engine, without a window to be built for each page
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
)
# It runs in containers, and calls nobody but the page under test.
ARGS = (
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
)
SEEN_WITHIN = 60_000
"""Milliseconds. A test says that something comes, not how fast: the machine may be busy."""
expect.set_options(timeout=SEEN_WITHIN)


def find_chromium() -> str | None:
    """The browser of this machine, if it has one."""
    return next(filter(None, map(shutil.which, NAMES)), None)


def need_chromium() -> str:
    """The browser's path; without one the test is skipped, but on CI it fails."""
    path = find_chromium()
    if path is None and os.environ.get("CI") == "true":
        pytest.fail("there is no Chromium on this CI machine")
    if path is None:
        pytest.skip("there is no Chromium on this machine")
    return path


@functools.cache
def _endpoint() -> str:
    """One browser for all tests of this process; each has pages, cookies and storage of its own."""
    folder = tempfile.mkdtemp(prefix="thidua-chromium-")
    port = ("--headless=new", "--remote-debugging-port=0", f"--user-data-dir={folder}")
    process = subprocess.Popen(
        [need_chromium(), *port, *ARGS, "about:blank"],
        stderr=subprocess.PIPE,
        text=True,
        process_group=0,
    )
    atexit.register(_stop, process, folder)
    os.environ.setdefault("NODE_COMPILE_CACHE", f"{folder}/node")  # each test starts Playwright
    assert process.stderr is not None
    for line in process.stderr:
        if match := re.search(r"ws://\S+", line):
            threading.Thread(target=process.stderr.read, daemon=True).start()  # it may say more
            return match[0]
    raise RuntimeError("Chromium did not say where it listens")


def _stop(process: subprocess.Popen[str], folder: str) -> None:
    os.killpg(process.pid, signal.SIGKILL)  # what was started may be only the browser's script
    process.wait()
    shutil.rmtree(folder, ignore_errors=True)


@contextlib.asynccontextmanager
async def open_browser() -> AsyncIterator[Browser]:
    """A headless browser for the length of a block; skips the test where there is none."""
    need_chromium()
    async with async_playwright() as playwright:
        # Otherwise a chosen file is copied through the connection, which takes seconds.
        browser = await playwright.chromium.connect_over_cdp(_endpoint(), is_local=True)
        try:
            yield browser
        finally:
            for context in browser.contexts:
                await context.close()
            await browser.close()


def script_errors(page: Page) -> list[str]:
    """A list that fills with what goes wrong in the page's scripts; call it before `goto`."""
    errors: list[str] = []

    def note(message: ConsoleMessage) -> None:
        if message.type == "error":
            errors.append(message.text)

    page.on("console", note)
    page.on("pageerror", lambda error: errors.append(str(error)))
    return errors
