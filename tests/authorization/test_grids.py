"""Worksheets and previews serve the same roles as the chat's routes for the same thing."""

from hashlib import sha256

from bot.page.worksheets.grid_transactions import open_grid, take_snapshot
from handlers.toolkit.grid import Edit
from handlers.toolkit.screen import NO_WORDS, File, Screen
from handlers.toolkit.turn import Upload
from models.people.refusals import NotForYou
from models.scoring.queries.sheets.stored_files import may_see_file
from tests.authorization.play import PHOTO, WORDS
from tests.authorization.scenarios.scoring import open_period, submit_sheets
from tests.documents.sample_files import picture

DONE = Screen(NO_WORDS)


def use(route, code, action):
    """Return a handler that does something with a row; it refuses who is not shown the row."""

    def handle(turn):
        grid = open_grid(turn, route, lock=True)
        keys = {row.code: row.key for row in take_snapshot(grid, route).rows}
        key = keys.get(code) or keys.get(code.removeprefix("I."))  # a flat sheet prints I.2 as 2
        if key is None:
            raise NotForYou
        action(grid, key)
        return DONE

    return handle


def read(route, code):
    return use(route, code, lambda grid, key: grid.read_row(key))


def write(route, code, **values):
    return use(route, code, lambda grid, key: grid.save(Edit(key, values)))


def preview(content):
    def handle(turn):
        is_open = may_see_file(turn.session, turn.me, sha256(content).hexdigest(), turn.now)
        return DONE.with_files(File("preview")) if is_open else DONE

    return handle


def test_a_sheet_is_filled_in_by_its_unit_or_drafted_by_the_organisers(play):
    open_period(play)
    upload = Upload("anh.jpg", "image", len(PHOTO), sha256(PHOTO).hexdigest(), PHOTO)
    attach = use("grid.sheet:2", "I.2", lambda grid, key: grid.attach(key, upload))

    assert play.list_served(read("grid.sheet:2", "I.2")) == {"leader", "officer"}
    assert play.list_served(read("grid.proxy:2", "I.2")) == {"head", "secretary"}
    assert play.list_served(write("grid.proxy:1", "I.2", points="9")) == {"secretary"}

    play.compare("sheet.typed", write("grid.sheet:2", "I.2", result="9", note=WORDS))
    play.compare("evidence.take", attach)

    assert not play.faults


def test_the_outline_is_the_heads(play):
    play.compare("outline.find", read("grid.outline:1", "I.2"))
    play.compare("outline.edit", write("grid.outline:1", "I.2", name=WORDS))

    assert not play.faults


def test_appraisers_see_and_score_their_own_items(play):
    open_period(play)
    submit_sheets(play)
    with play.preparing():
        play.head.press("agreeing.closed:1")
    for row, sheet, code, readers in (
        ("appraisal.agree", 2, "I.2", {"head"}),
        ("appraisal.agree/heads-sheet", 1, "I.2", {"deputy"}),
        ("appraisal.agree/outside-item", 2, "I.3", {"head", "outside_body"}),
    ):
        assert play.list_served(read(f"grid.appraisal:{sheet}", code)) == readers
        play.compare(row, write(f"grid.appraisal:{sheet}", code, points="9", note=WORDS))

    assert not play.faults


def test_a_file_is_previewed_by_those_who_may_download_it(play):
    outside, signed = picture(size=(61, 40)), picture(size=(62, 40))
    open_period(play)
    with play.preparing():
        play.leader.upload("evidence.take:2:2")
        play.leader.upload("evidence.take:2:3", outside)
        play.leader.upload("sheetfiles.take:2", signed)
        play.compare("evidence.send", preview(PHOTO))
        play.compare("sheetfiles.send", preview(signed))
        submit_sheets(play)
        play.head.press("agreeing.closed:1")
    play.compare("evidence.send/submitted", preview(PHOTO))
    play.compare("evidence.send/outside-item", preview(outside))
    play.compare("sheetfiles.send/submitted", preview(signed))

    assert not play.faults
