"""Installed from a wheel, the program meets nobody else's packages."""

import asyncio
import os
import re
import site
import subprocess
import sys
import venv
from datetime import timedelta
from importlib.util import find_spec
from pathlib import Path
from zipfile import ZipFile

import pytest
from playwright.async_api import expect

from bot import __version__
from bot.commands.cli import ServerFile
from bot.page.guides import MANUAL
from bot.timing.clock import read_system_clock
from models.people.rules.beginning import (
    FirstStep,
    propose_beginning,
)
from models.shared.years import YearKind
from tests.admin.clerk import NAME, UNITS
from tests.bench.programs import free_port
from tests.browser import open_browser, script_errors
from tests.criteria.own_tables import DOCX, word_file
from tests.page.browsing import PHONE
from tests.scoring.sheets.filled_tables import fill
from tests.windows.journey import run_journey

ROOT = Path(__file__).parents[2]


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    """Built as an index would; that takes the build's own library from one."""
    if find_spec("pip") is None and os.environ.get("CI") != "true":
        pytest.skip("this environment has no pip")
    folder = tmp_path_factory.mktemp("wheel")
    made = pip("wheel", "--no-deps", "--wheel-dir", folder, ROOT)
    if made.returncode and os.environ.get("CI") != "true":
        pytest.skip("pip reaches no index")
    assert made.returncode == 0, made.stderr
    return next(folder.glob("*.whl"))


@pytest.fixture(scope="module")
def installed(wheel, tmp_path_factory):
    """An environment with nothing of ours but the wheel; the libraries are lent."""
    folder = tmp_path_factory.mktemp("installed") / ".venv"
    venv.create(folder, symlinks=True)
    python = folder / "bin" / "python"
    done = pip("--python", python, "install", "--no-deps", "--no-index", wheel)
    assert done.returncode == 0, done.stderr
    [packages] = folder.glob("lib/python*/site-packages")
    (packages / "lent.pth").write_text("\n".join(site.getsitepackages()))
    return python


def pip(*words):
    return subprocess.run(
        [sys.executable, "-m", "pip", "-q", "--disable-pip-version-check", *map(str, words)],
        capture_output=True, text=True, check=False,
    )  # fmt: skip


def says(*words):
    """What a program says that is started far from the repository."""
    done = subprocess.run(
        [str(word) for word in words], cwd="/", capture_output=True, text=True, check=False
    )
    return done.stdout + done.stderr


def test_a_wheel_has_one_package_of_a_name_that_is_ours(wheel):
    with ZipFile(wheel) as archive:
        places = {name.partition("/")[0] for name in archive.namelist()}

    assert {place for place in places if "dist-info" not in place} == {"thidua_bot"}


def test_a_wheel_holds_the_guides_with_their_pictures(wheel):
    wanted = {f"thidua_bot/{path.relative_to(ROOT)}" for path in MANUAL.iterdir()}
    with ZipFile(wheel) as archive:
        assert wanted <= set(archive.namelist())


def test_the_command_runs_and_finds_the_folder_beside_its_environment(installed):
    thidua, home = installed.with_name("thidua"), installed.parents[2]

    assert says(thidua, "--version") == f"thidua {__version__}\n"
    assert f"no database at {home}/data/thidua.db" in " ".join(says(thidua, "invite", "x").split())


@pytest.mark.parametrize("name", ServerFile)
def test_the_installed_command_prints_the_files_for_a_server(installed, name):
    printed = says(installed.with_name("thidua"), "show", name)

    assert printed == (ROOT / "docs" / name).read_text("utf-8")


def test_others_packages_keep_their_names(installed):
    [packages] = installed.parents[1].glob("lib/python*/site-packages")
    (packages / "models.py").write_text("WHOSE = 'theirs'")

    assert says(installed, "-c", "import models; print(models.WHOSE)") == "theirs\n"
    assert "A new database" in says(installed.with_name("thidua"), "migrate")


def test_the_installed_command_reads_a_file_in_its_worker(installed, tmp_path):
    (tmp_path / "bang.docx").write_bytes(word_file())

    output = says(installed.with_name("thidua"), "criteria", "check", tmp_path / "bang.docx")

    assert "no fault" in output


class Finger:
    """A phone's browser that counts its taps. Typing into a field or choosing a file is one."""

    def __init__(self, page):
        self.page, self.taps, self.errors = page, 0, script_errors(page)

    async def tap(self, *labels):
        for label in labels:
            self.taps += 1
            await self.page.locator("button:visible, a:visible", has_text=label).first.click()
            await expect(self.page.locator("[aria-busy]")).to_have_count(0)

    async def type(self, label, text):
        self.taps += 1
        await self.page.get_by_label(label).fill(text)

    async def attach(self, content):
        self.taps += 1
        file = {"name": "bang.docx", "mimeType": DOCX, "buffer": content}
        await self.page.locator("input[type=file]").first.set_input_files(file)

    async def follow(self, link):
        self.taps += 1
        await self.page.goto(link)

    async def join(self, link):
        await self.follow(link)
        await self.tap("Tiếp tục", "Đúng", "Để sau")


async def read_until(process, pattern):
    async for line in process.stdout:
        if match := re.search(pattern, line.decode()):
            return match[0]
    raise AssertionError(f"the program ended without {pattern}")


async def test_one_command_and_a_browser_lead_to_the_first_sheet(installed, tmp_path):
    today = read_system_clock().date()
    first = propose_beginning(YearKind.CALENDAR, FirstStep.REVIEW, today)
    _, last_day = YearKind.CALENDAR.get_closing_season(first.year)
    conference = today + timedelta(days=45)
    if conference > last_day:  # too late for last year's review: the mid-year one comes next
        first = propose_beginning(YearKind.CALENDAR, FirstStep.START, today)
    settings = {"WEB_LISTEN": f"127.0.0.1:{free_port()}", "MONITOR_LISTEN": ""}
    async with open_browser() as browser:
        contexts = [await browser.new_context(viewport=PHONE, locale="vi-VN") for _ in range(3)]
        admin, head, member = [Finger(await context.new_page()) for context in contexts]
        process = await asyncio.create_subprocess_exec(
            installed.with_name("thidua"), "--home", tmp_path, "run",
            env=os.environ | settings | {"READING_SECONDS": "0"}, stdout=subprocess.PIPE,
        )  # fmt: skip
        try:
            link = await read_until(process, r"http\S+#\w+")
            await read_until(process, "page at")
            await admin.follow(link)
            await admin.tap("Đăng nhập")
            await admin.type("Tên cụm", NAME)
            await admin.type("Các đơn vị", UNITS)
            await admin.page.locator(f'[value="{first.key}"]').check()
            await admin.tap("Tiếp tục", "Tạo cụm", "Tiếp theo")
            await admin.attach(word_file(year=str(first.year)))
            await admin.tap("Đọc tệp", "Đúng, tiếp tục", "Dùng bảng này", "Tiếp theo")
            await admin.type("Ngày, kèm giờ", f"{conference:%d/%m/%Y}")
            await admin.tap("Tiếp tục")
            if first.step is FirstStep.START:
                await admin.tap("Hội nghị sơ kết")
            await admin.tap("Chọn ngày này", "Mời các đại diện")
            await expect(admin.page.locator(".copy")).to_have_count(3)
            links = re.findall(r"http\S+#\S+", await admin.page.inner_text("main"))

            await head.join(links[0])
            await head.tap("Mở đợt tự chấm điểm")
            await expect(head.page.locator('[value^="period.open"]')).to_be_visible()
            await head.tap("Mở đợt tự chấm điểm")
            await member.join(links[2])
            await member.tap("Bắt đầu tự chấm")
            await member.attach(word_file(fill(), year=str(first.year)))
            await member.tap("Ghi nhận 8", "Nộp, tổng")
            await expect(member.page.locator("#card")).to_contain_text("Đã nộp")
            assert admin.errors + head.errors + member.errors == []
        finally:
            process.terminate()
            await process.communicate()

    assert [finger.taps for finger in (admin, head, member)] == [16, 6, 8]


async def test_a_secret_vote_is_counted_and_survives_a_restore(installed, tmp_path):
    """The journey that `make test-windows` runs under Wine."""
    await run_journey(installed.with_name("thidua"), tmp_path)
