"""The replay finds a changed turn or letter, and passes over what only chance has changed."""

import shutil
import subprocess
import sys

import pytest

from tests.architecture_helpers import ROOT
from tests.replay.differences import compare_test, describe_difference
from tests.replay.recordings import PACKAGES, Recording, digest_source, record

TELEGRAM = 1_000_001
PAGE = 2**52 + 77
CONVERSATIONS = "tests/zalo/test_main_jobs.py"
GROUP_VOTES = "tests/voting/open_votes/test_group_card.py"


def make_record(route, text, chat=TELEGRAM, kind="turn"):
    content = {"card": {"chat_id": chat, "screen": {"text": text}}}
    return {"kind": kind, "chat": chat, "route": route, "content": content}


def list_groups(old, new):
    return [difference.group for difference in compare_test("test", old, new)]


def test_a_changed_reply_is_shown_by_its_changed_line():
    old = [make_record("home.show", "Home"), make_record("sheet.show", "Sheet\n3 items")]
    new = [make_record("home.show", "Home"), make_record("sheet.show", "Sheet\n4 items")]

    (difference,) = compare_test("test", old, new)

    assert difference.group == "turn sheet.show"
    assert describe_difference(difference) == [
        "test, telegram 1000001",
        "- card.screen.text: 3 items",
        "+ card.screen.text: 4 items",
    ]


def test_one_more_or_one_less_letter_shifts_none_of_the_others():
    letters = [make_record(name, name, kind="letter") for name in ("opened", "remind", "ranked")]

    assert list_groups(letters, letters[1:]) == ["letter opened (gone)"]
    assert list_groups(letters[::2], letters) == ["letter remind (new)"]


def test_a_turn_that_leads_elsewhere_names_both_routes():
    old = [make_record("sheet.show", "Sheet")]
    new = [make_record("sheet.part", "Sheet")]

    assert list_groups(old, new) == ["turn sheet.show → turn sheet.part"]


def test_the_order_of_two_chats_a_pages_number_and_a_code_are_left_to_chance():
    old = [make_record("home.show", "F4VNA-JQTHY", PAGE), make_record("home.show", "Home")]
    new = [make_record("home.show", "Home"), make_record("home.show", "MV7K9-D26DB", PAGE + 1)]

    assert list_groups(old, new) == []


@pytest.fixture
def other(tmp_path):
    """A second checkout with the same source."""
    checkout = tmp_path / "other"
    skipped = shutil.ignore_patterns("__pycache__", "node_modules")
    for package in PACKAGES:
        shutil.copytree(ROOT / package, checkout / package, ignore=skipped)
    shutil.copy(ROOT / "pyproject.toml", checkout)
    return checkout


def replay(other, store):
    command = [sys.executable, "-m", "tests.replay", other, CONVERSATIONS, "--workers=0"]
    return subprocess.run(
        [*command, f"--store={store}"], cwd=ROOT, capture_output=True, text=True, check=False
    )


def test_two_recordings_of_one_source_are_equal_and_a_changed_step_is_found(other, tmp_path):
    store = tmp_path / "recordings"
    same = replay(other, store)

    assert (same.returncode, same.stdout.startswith("0 of ")) == (0, True), same.stdout
    assert (store / digest_source(other, [CONVERSATIONS]) / "complete").exists()

    catalogue = other / "handlers/locales/vi/messages.po"
    wording = catalogue.read_text("utf-8").replace("sẽ đi qua Zalo", "đi qua Zalo")
    catalogue.write_text(wording, "utf-8")
    changed = replay(other, store)

    assert changed.returncode == 1
    assert changed.stdout.startswith("turn home.show: ")
    assert "+ card.screen.text: Tên, điểm và biểu quyết công khai sẽ đi qua Zalo" in changed.stdout


def test_presses_on_a_votes_card_in_a_group_are_recorded_whether_they_count_or_not(tmp_path):
    counted = f"{GROUP_VOTES}::test_a_press_in_an_english_group_stores_the_units_vote"
    refused = f"{GROUP_VOTES}::test_presses_without_the_right_count_nothing_and_say_why"

    record(ROOT, [counted, refused], tmp_path, workers="0")

    (press,) = list_presses(tmp_path, counted)
    assert [marks for _, _, marks in press["votes"]] == [["yes"]]
    refusal = list_presses(tmp_path, refused)[0]
    assert refusal["votes"] == []
    assert refusal["effects"]["toast"].startswith("Lần bấm này không được tính.")


def list_presses(folder, test):
    records = Recording(folder).read_test(test)["records"]
    return [each["content"] for each in records if each["kind"] == "press"]


def test_a_folder_that_is_no_checkout_is_refused(tmp_path):
    result = replay(tmp_path, tmp_path / "recordings")

    assert result.returncode == 2
    assert "is no checkout of this project" in result.stderr
