"""What stays on the page and why, and what a letter may do in Zalo."""

from random import Random

import pytest
from markupsafe import Markup

from bot.sending.styled_text import count_utf16_units, split_bold, split_message
from bot.zalo.allowed_routes import BINDING, OFFERED
from bot.zalo.keywords import BINDING_READ_BACK
from bot.zalo.text_menu import Prompt, compose_prompt
from handlers.i18n import translator
from handlers.routing_tables import NEEDS
from handlers.screen import Button, Screen
from tests.authorization.matrix import list_downloads

ON_THE_PAGE = {
    "file": """
        agreement.paper agreement.signed announce.file ballot.paper basis.plan calendar.file
        chair.papers consult.file consult.papers consult.table consult.text criteria.drafted
        criteria.file criteria.paper dossier.download dossier.draft dossier.finished
        dossier.preview dossier.zip evidence.all evidence.see evidence.send goal.file
        handover.minutes invited.ics invited.papers meeting.fetch meeting.letter meeting.proof
        practice.file practice.paper proxy.workbook ranking.excel ranking.pdf ranking.picture
        record.take registration.page registration.paper report.draft report.open report.word
        results.docx results.minutes results.number results.pdf results.picture rollcall.minutes
        sheet.downloads sheet.paper sheet.picture sheetfiles.send tellers.paper transcript.file
        voting.ballots workbook.get workbook.show
    """,
    "grid": "proxy.form proxy.grid workbook.grid",
    "pin": "ways.forget",
    "token": """
        bells.allow bells.bind bells.device bells.login bells.mail bells.mute bells.remove
        bells.show bells.try bells.zalo hall.link hall.make
    """,
    "personal data": "personal.file personal.show",
}
ONLY_DESCRIBE_FILES = {
    *(f"dossier.{verb}" for verb in ("correct", "detail", "details", "paper", "receipt", "show")),
    "honours.sending",
    "report.review",
}
"""These share their code with a download, and send nothing."""


def compose(*buttons, before=None):
    screen = Screen(Markup("Họp ngày 10/12?"), (buttons,))
    return compose_prompt(screen, before or Prompt(), "", translator("vi"), "")


def test_these_routes_stay_on_the_page():
    listed = {route: need for need, routes in ON_THE_PAGE.items() for route in routes.split()}

    assert listed == NEEDS


def test_every_download_declares_its_file():
    assert list_downloads() & OFFERED == ONLY_DESCRIBE_FILES


def test_whatever_touches_sign_in_or_personal_data_is_decided_route_by_route():
    offered = {route for route in OFFERED if route.startswith(("ways.", "bells.", "personal."))}

    assert offered == {"ways.show", "ways.code", "ways.end"}


def test_an_action_binds_unless_it_is_light():
    binding = {*BINDING_READ_BACK, "voting.end", "voting.void", "chair.close", "agreement.sign"}

    assert binding | {"consent.give", "sheet.withdraw"} <= BINDING
    assert not {"sheet.set", "ballot.pick", "board.remind", "voting.ending"} & BINDING


def test_the_hint_names_no_secondary_choice():
    prompt = compose(
        Button("Mở", "quick.open:1", style="primary"), Button("Mở kín", "quick.open:2")
    )

    assert prompt.text.splitlines()[2:] == [
        "A. Mở",
        "X47. Mở kín",
        "Nhắn chữ cái hay mã đầu dòng, hoặc: MENU",
    ]


@pytest.mark.parametrize("text", ["đồng ý", "ok", "vâng", "có"])
def test_a_plain_yes_takes_no_step_of_the_chair(text):
    prompt = compose(Button("Kiểm phiếu", "chair.count:1", style="primary"))

    assert prompt.find_key(text) == ""
    assert prompt.find_key("kiểm phiếu") == "A"


@pytest.mark.parametrize("seed", range(5))
def test_a_long_text_is_split_without_loss(seed):
    rng = Random(seed)  # noqa: S311 - the same texts each time
    lines = [f"<b>Mục</b> {'🗳đ' * rng.randrange(60)}." for _ in range(20)]
    text, bold = split_bold("\n".join(lines))

    parts = split_message(text, bold, 100)

    assert max(count_utf16_units(part) for part, _ in parts) <= 100
    assert "".join(part for part, _ in parts).replace("\n", "") == text.replace("\n", "")
    assert [
        part.encode("utf-16-le")[2 * at : 2 * (at + size)].decode("utf-16-le")
        for part, runs in parts
        for at, size in runs
    ] == ["Mục"] * 20
