"""Errors are a sentence and a way on; what may be compressed and cached is."""

import errno
from datetime import timedelta
from unittest.mock import Mock

import pytest
from sqlalchemy.exc import OperationalError

from bot.page import endpoints, forms
from bot.page.assets import make_asset_url
from tests.documents import sample_files as sample
from tests.page.tab import Tab
from tests.page.visitor import Visitor, served


@pytest.fixture
async def head(stage):
    async with served(stage) as url:
        yield await Visitor(stage, url).joins("Cục Thuế")


def assert_error_page(visitor, status, words):
    assert visitor.answer.status_code == status
    assert words in visitor.tree.text_content()
    assert visitor.tree.xpath("//main//a[starts-with(@href, '/')]")
    assert visitor.answer.headers["Cache-Control"] == "no-store"


async def test_a_wrong_address_is_said(head):
    for path, status in (("/nowhere", 404), ("/s/x", 404), ("/s/a.b:%00", 404), ("/bam", 405)):
        await head.look(path)
        assert_error_page(head, status, "Không tìm thấy")


@pytest.mark.parametrize(
    ("error", "status", "words"),
    [(OperationalError("", None, OSError()), 503, "tạm thời"), (KeyError("riêng"), 500, "gặp lỗi")],
)
async def test_a_failure_is_said_and_logged_without_its_message(head, caplog, error, status, words):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(head.stage.database, "do", Mock(side_effect=error))
        await head.look()

    assert_error_page(head, status, words)
    assert type(error).__name__ in caplog.text
    assert "riêng" not in caplog.text


async def test_a_form_that_met_a_full_disk_can_be_sent_again(stage, head, monkeypatch):
    tab = await Tab(head).open("announce.new:1")
    with monkeypatch.context() as patch:
        patch.setattr(stage.page.came, "put", Mock(side_effect=OSError(errno.ENOSPC, "")))
        await tab.say("Mời họp", [("a.pdf", sample.pdf())])
    assert (tab.answer.status_code, tab.outcome) == (503, "retry")

    assert (await tab.resend()).outcome == "saved"
    assert "Mời họp" in tab.card


async def test_a_slow_turn_is_not_reported_as_saved(stage, head, monkeypatch):
    tab = await Tab(head).open("announce.new:1")
    with monkeypatch.context() as patch:
        patch.setattr(endpoints, "SERVED_WITHIN", 0)
        patch.setattr(stage.app.lanes, "schedule_update", Mock())
        await tab.say("Mời họp")
    assert tab.outcome == "retry"
    assert "đang xử lý" in tab.answer.text

    assert (await tab.resend()).outcome == "saved"


async def test_too_large_a_form_is_refused(head, monkeypatch):
    monkeypatch.setattr(forms, "LARGEST_FORM", 1000)
    await head.say("x" * 1000)

    assert_error_page(head, 413, "Chưa lưu được")


async def test_behind_a_proxy_the_browser_vouches_for_the_origin(head):
    head.wire.headers.update({"Origin": "https://proxy.example", "Sec-Fetch-Site": "same-origin"})
    assert (await head.say("/start")).status_code == 200

    head.wire.headers["Sec-Fetch-Site"] = "same-site"
    await head.say("/start")
    assert_error_page(head, 403, "trang khác")


async def test_a_file_is_linked_for_as_long_as_it_is_kept(stage, head):
    await head.look("/s/criteria.show:1")
    await head.tap("Excel")
    (link,) = head.files
    stage.clock.advance(timedelta(hours=23))
    assert "spreadsheetml" in (await head.wire.get(link)).headers["Content-Type"]

    stage.clock.advance(timedelta(hours=2))
    await head.look()
    assert not head.files
    await head.look(link)
    assert_error_page(head, 404, "hết hạn")


async def test_styles_are_compressed_and_kept_for_good_only_under_their_hash(head):
    current = await head.wire.get(make_asset_url("page.css"))
    outdated = await head.wire.get("/look/0123/page.css")

    assert current.headers["Content-Encoding"] == head.answer.headers["Content-Encoding"] == "gzip"
    assert "immutable" in current.headers["Cache-Control"]
    assert "immutable" not in outdated.headers["Cache-Control"]
