"""WebKit and Firefox, driven by Selenium. iPhones, and Zalo's browser on them, are WebKit."""

import contextlib
import os
import shutil
import subprocess

import pytest
from selenium import webdriver
from selenium.webdriver.webkitgtk.service import Service as WebKitService

WINDOW = (500, 760)
"""Neither browser makes its window as narrow as a phone; this gets the phone's layout."""


def need_program(*names):
    """Return the path of the first program found; without one skip the test, or fail on CI."""
    path = next(filter(None, map(shutil.which, names)), None)
    if path is None:
        stop = pytest.fail if os.environ.get("CI") == "true" else pytest.skip
        stop(f"there is no {names[0]} on this machine")
    return path


@contextlib.contextmanager
def open_display():
    """Yield the name of a display of our own, since WebKit has no headless mode."""
    command = [
        need_program("Xvfb"),
        "-displayfd",
        "1",
        "-screen",
        "0",
        "800x900x24",
        "-nolisten",
        "tcp",
    ]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as server:
        try:
            yield f":{int(server.stdout.readline())}"
        finally:
            server.terminate()


@contextlib.contextmanager
def open_webkit():
    """Yield a driver of WebKitGTK's own small browser."""
    program = need_program("WebKitWebDriver")
    with open_display() as display:
        software = {"WEBKIT_DISABLE_COMPOSITING_MODE": "1", "NO_AT_BRIDGE": "1"}
        service = WebKitService(program, env=os.environ | software | {"DISPLAY": display})
        with webdriver.WebKitGTK(service=service) as driver:
            driver.set_window_size(*WINDOW)
            yield driver


@contextlib.contextmanager
def open_firefox():
    """Yield a driver of a headless Firefox."""
    options = webdriver.FirefoxOptions()
    options.binary_location = need_program("firefox-esr", "firefox")
    options.add_argument("-headless")
    service = webdriver.FirefoxService(need_program("geckodriver"))
    with webdriver.Firefox(options, service) as driver:
        driver.set_window_size(*WINDOW)
        yield driver
