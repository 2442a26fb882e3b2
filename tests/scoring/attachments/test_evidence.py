"""Talks about evidence: sent, linked, named, taken away, used twice; who may look, and when."""

import json
import socket

import pytest

from bot.turns import inbox
from models.people import access
from models.people import tables as people_tables
from models.people.tables import Role
from models.scoring import access as scoring_access
from models.scoring.actions.sheets import evidence as act
from models.scoring.queries.progress_board import find_latest_period
from models.scoring.queries.sheets.evidence import find_cross_duplicates
from models.scoring.rules.evidence import PIECES_AT_MOST
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, EvidenceKind, PeriodCode, Sheet, Submission
from models.shared.dates import get_local_date
from tests.documents import sample_files as sample
from tests.scoring.attachments.evidence_helpers import (
    B1,
    B4,
    DECISION,
    PLAIN,
    at_evidence,
    proven,
    rows,
)
from tests.scoring.sheets.sheet_helpers import at_item, go_to, sheet_of
from tests.scoring.sheets.submission_helpers import SUBMIT, to_check

NAME_IT = "Ghi số, ngày quyết định"
GRADE = 5
"""I.2.1, whose grade others give: its evidence may follow the sheet."""


async def reads(phone, data):
    """Presses a button of one's own making, on the living card."""
    await phone.send("/start")
    await phone.tap_data(data)
    return "\n".join([phone.card, *phone.buttons])


async def hands_in(phone):
    await to_check(phone)
    await phone.tap("📤 ")


def tell(stage, sheet_id):
    """The unit is told how its sheet is appraised."""

    def work(session):
        session.get_one(Sheet, sheet_id).appraised_at = stage.clock()

    stage.do(work)


def move_to(stage, goal):
    def work(session):
        find_latest_period(session, 1).stage = goal

    stage.do(work)


# -- sending ----------------------------------------------------------------------------------


async def test_a_photo_sent_right_at_the_item_becomes_its_evidence(stage):
    phone = await at_item(stage, PLAIN)
    before = len(phone.posts)
    await phone.send_photo(sample.photo_from_a_phone())
    row = rows(stage)[0]

    assert "Đã nhận minh chứng" in phone.card
    assert "I.1.1 · " in phone.card
    assert (row.code, row.kind, row.sheet_id) == ("I.1.1", EvidenceKind.IMAGE, sheet_of(phone))
    assert stage.store.get(row.sha256)
    assert len(phone.posts) == before

    if stage.by_page:  # which shows the list of evidence
        await phone.tap("Về nội dung")

    assert "Minh chứng (1)" in phone.buttons


@pytest.mark.by_page_too
async def test_a_photo_right_after_an_answer_proves_what_was_answered(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")

    assert "I.1.2 · " in phone.card, "the next item has come by itself"

    await phone.send_photo(sample.photo_from_a_phone())

    assert [row.code for row in rows(stage)] == ["I.1.1"]

    await go_to(phone, 2)
    await phone.send_photo(sample.photo_from_a_phone())

    assert [row.code for row in rows(stage)] == ["I.1.1", "I.1.2"]


async def test_another_format_than_the_table_asks_for_is_told_and_taken(stage):
    phone = await at_evidence(stage, PLAIN)

    assert "Định dạng cần có: pdf hoặc ảnh chụp, xlsx." in phone.card

    await phone.send_photo(sample.picture())

    receipt = "✅ Đã nhận minh chứng cho I.1.1. Mức hoàn thành kế hoạch, dự toán được giao.\n\n"
    assert phone.card.startswith(receipt), "a photo is as good as a PDF"

    await phone.send("https://bao.vn/tin")

    assert "Bảng tiêu chí yêu cầu dạng pdf, xlsx" in phone.card
    assert "⚠️" not in phone.card
    assert len(rows(stage)) == 2


async def test_an_album_of_five_leaves_one_card_with_five_pieces(stage):
    phone = await at_evidence(stage, B4)
    cards = len(phone.posts)
    album = stage.world.take_next_album()
    for side in range(5):
        content = sample.picture(size=(60 + side, 40))
        await phone.send_photo(content, album=album, settle=False)
    await stage.settle()

    assert "Minh chứng: 5" in phone.card
    assert len(rows(stage)) == 5
    assert len(phone.posts) == cards


@pytest.mark.in_ci
async def test_the_same_file_on_the_same_item_is_nothing_new(stage):
    phone = await proven(stage)
    await phone.send_file("ten-khac.pdf", sample.pdf())

    assert "đã có ở B.4. Sáng kiến" in phone.card
    assert len(rows(stage)) == 1


async def test_an_update_delivered_twice_makes_one_piece(either_stage):
    phone = await at_evidence(either_stage, B4)
    await phone.send_file("qd.pdf", sample.pdf(), settle=False)
    raws = await either_stage.pull()
    for _ in range(2):
        await either_stage.app.accept(raws)
        await either_stage.settle()

    assert len(rows(either_stage)) == 1
    assert "Đã nhận minh chứng" in phone.card


async def test_a_restart_between_sending_and_taking_loses_nothing(stage):
    phone = await at_evidence(stage, B4)
    await phone.send_file("qd.pdf", sample.pdf(), settle=False)
    raws = await stage.pull()
    stage.do(lambda session: inbox.store_updates(session, raws, stage.clock()))
    await stage.restart()

    assert "1. qd.pdf" in " ".join(phone.buttons)
    assert [row.name for row in rows(stage)] == ["qd.pdf"]

    await stage.restart()
    await phone.tap("1. qd.pdf")
    await phone.tap("Xem tệp")

    assert phone.files == [("qd.pdf", sample.pdf())]


async def test_a_name_of_a_thousand_characters_is_cut_and_keeps_its_ending(stage):
    phone = await proven(stage, name="Quyết định " * 91 + ".pdf")
    row = rows(stage)[0]

    assert len(row.name) <= 100
    assert row.name.endswith(".pdf")
    assert "Quyết định Quyết định" in phone.card


@pytest.mark.in_ci
async def test_an_item_takes_twenty_documents_and_no_more(stage):
    phone = await at_evidence(stage, B4)
    for number in range(PIECES_AT_MOST):
        await phone.send(f"https://bao.vn/tin/{number}")
    await phone.send("https://bao.vn/tin/nua")

    assert "tối đa 20 tài liệu" in phone.card
    assert len(rows(stage)) == PIECES_AT_MOST

    await phone.tap("◀️")

    assert "9. https://bao.vn/tin/8" in phone.buttons

    await phone.tap("▶️")

    assert "20. https://bao.vn/tin/19" in phone.buttons


async def test_the_colleague_who_looks_at_the_item_sees_the_new_evidence(stage):
    colleague = await at_item(stage, PLAIN, role=Role.OFFICER)
    phone = await at_evidence(stage, PLAIN)
    await phone.send_file("qd.pdf", sample.pdf())

    assert "Minh chứng (1)" in colleague.buttons


async def test_the_history_of_the_item_names_the_file_that_came_and_went(stage):
    phone = await proven(stage)
    await phone.enter(DECISION)
    await phone.tap("1. qd.pdf")
    await phone.tap("Xóa")
    await phone.tap("🗑")
    await phone.tap_data(f"sheet.history:{sheet_of(phone)}:{B4}")

    assert "Gửi minh chứng “qd.pdf”" in phone.card
    assert "Ghi số, ngày ban hành của “qd.pdf”" in phone.card
    assert "Xóa minh chứng “qd.pdf”" in phone.card


# -- what counts without evidence -------------------------------------------------------------


async def test_an_item_that_needs_evidence_counts_nothing_until_it_has_some(stage):
    phone = await at_item(stage, B4)
    await phone.send("2")

    assert "0 điểm (chưa có minh chứng)" in phone.card

    await go_to(phone, B4)

    assert "chưa có minh chứng nên chưa được tính điểm" in phone.card

    await phone.tap_data(f"sheet.show:{sheet_of(phone)}")

    assert phone.points == "0"
    assert "1 mục chưa có minh chứng nên chưa được tính điểm: B.4" in phone.card

    await phone.tap("Minh chứng B.4")
    await phone.send_file("qd.pdf", sample.pdf())
    await phone.tap_data(f"sheet.show:{sheet_of(phone)}")

    assert phone.points == "5"
    assert "Minh chứng B.4" in " ".join(phone.buttons)  # its decision is still to be named
    assert stage.rows(Sheet, id=sheet_of(phone))[0].points == 5

    await phone.tap("Minh chứng B.4")
    await phone.tap("1. qd.pdf")
    await phone.tap("Xóa")
    await phone.tap("🗑")
    await phone.tap_data(f"sheet.show:{sheet_of(phone)}")

    assert phone.points == "0"
    assert stage.rows(Sheet, id=sheet_of(phone))[0].points == 0


async def test_an_answer_of_none_asks_for_no_evidence(stage):
    phone = await at_item(stage, B4)
    await phone.send("0")
    await phone.tap_data(f"sheet.show:{sheet_of(phone)}")

    assert "chưa có minh chứng" not in phone.card

    await phone.tap("Phần B")

    assert "chưa có minh chứng" not in phone.card


async def test_the_check_list_names_what_the_evidence_leaves_open(stage):
    phone = await at_item(stage, B1)
    await phone.send("1")
    await go_to(phone, B4)
    await phone.send("2")
    await proven(stage)
    await to_check(phone)

    assert "1 mục chưa có minh chứng nên chưa được tính điểm: B.1" in phone.card
    assert "B.4 thiếu số quyết định" in phone.card

    await phone.tap("Minh chứng B.1")

    assert "B.1 · tối đa" in phone.card

    await phone.send_file("qd.pdf", sample.pdf())
    await phone.enter(DECISION)
    await to_check(phone)

    assert "dùng nhiều lần (B.1 và B.4)" in phone.card


async def test_the_submission_and_its_receipt_cover_the_evidence(stage):
    phone = await at_item(stage, PLAIN)
    await phone.tap("95%")
    await go_to(phone, B4)
    await phone.send("2")
    await proven(stage)
    await phone.enter(DECISION)
    await at_evidence(stage, PLAIN + 1)
    await phone.send("https://bao.vn/tin")
    await to_check(phone)

    assert phone.points == "100"

    await phone.tap(SUBMIT)
    row = stage.rows(Submission)[0]
    kept = json.loads(row.entries)

    assert row.points == 100
    assert kept["B.4"]["evidence"] == [
        {
            "sha256": rows(stage)[0].sha256,
            "name": "qd.pdf",
            "number": "123/QĐ-UBND",
            "date": "2026-03-12",
            "issuer": "UBND tỉnh",
        }
    ]
    assert "evidence" not in kept["I.1.1"]
    assert kept["I.1.2"] == {
        "answer": None,
        "evidence": [{"url": "https://bao.vn/tin"}],
        "note": "",
        "points": "0.00",
    }


# -- the decision -----------------------------------------------------------------------------


@pytest.mark.in_ci
async def test_a_decision_is_asked_for_and_named_in_one_message(stage):
    phone = await proven(stage)

    await phone.tap(NAME_IT)

    assert "Tài liệu 1: số, ngày và cơ quan ban hành là gì?" in phone.card

    await phone.enter(DECISION)
    row = rows(stage)[0]

    assert "Đã lưu: Số 123/QĐ-UBND ngày 12/03/2026, UBND tỉnh" in phone.card
    assert NAME_IT not in phone.buttons
    assert (row.doc_number, row.doc_on.isoformat(), row.issuer) == (
        "123/QĐ-UBND",
        "2026-03-12",
        "UBND tỉnh",
    )


async def test_a_caption_may_name_the_decision(stage):
    phone = await at_item(stage, B4)
    await phone.send_file("qd.pdf", sample.pdf(), caption=DECISION)

    assert "Số 123/QĐ-UBND ngày 12/03/2026, UBND tỉnh" in phone.card
    assert NAME_IT not in phone.buttons

    await phone.send_file("b.pdf", sample.pdf(2), caption="ảnh chụp hôm qua")

    assert NAME_IT in phone.buttons


async def test_an_item_that_asks_for_no_decision_asks_for_none(stage):
    phone = await proven(stage, PLAIN)

    assert NAME_IT not in phone.buttons


@pytest.mark.parametrize(
    ("typed", "answer"),
    [
        ("Số 123/QĐ-UBND của UBND tỉnh", "Còn thiếu: ngày, tháng, năm ban hành"),
        ("ngày 12/03/2026 của UBND tỉnh", "Còn thiếu: số, ký hiệu"),
        ("Số 123/QĐ-UBND ngày 12/03/2026", "Còn thiếu: cơ quan ban hành"),
        ("Số 1/QĐ ngày 31/02/2026 của Bộ Tài chính", "Không có ngày “ngày 31/02/2026” trong lịch"),
        ("Số 1/QĐ ngày 10/11/2026 của Bộ Tài chính", "Ngày 10/11/2026 chưa đến"),
    ],
)
async def test_a_decision_half_named_is_refused_with_what_is_missing(stage, typed, answer):
    phone = await proven(stage)
    await phone.send(typed)

    assert answer in phone.card
    assert rows(stage)[0].doc_number == ""

    await phone.enter(DECISION)

    assert rows(stage)[0].doc_number == "123/QĐ-UBND"


async def test_a_decision_without_a_document_is_not_kept(stage):
    phone = await at_evidence(stage, B4)
    await phone.send(DECISION)

    assert "Không có tài liệu nào đang chờ số văn bản" in phone.card


async def test_a_piece_can_be_named_anew(stage):
    phone = await proven(stage)
    await phone.enter(DECISION)
    await phone.tap("1. qd.pdf")
    await phone.tap("Số, ngày, cơ quan ban hành")
    await phone.enter("45/QĐ-BTC; 01/02/2026; Bộ Tài chính")

    assert "Đã lưu: Số 45/QĐ-BTC ngày 01/02/2026, Bộ Tài chính" in phone.card
    assert rows(stage)[0].doc_key == "45/qd-btc@2026"


# -- used twice -------------------------------------------------------------------------------


async def test_a_file_used_for_another_item_is_told_to_the_unit(stage):
    await proven(stage, B1)
    phone = await proven(stage, B4)

    assert "Tệp này đã dùng ở B.1; một thành tích chỉ tính một lần" in phone.card
    receipt = "✅ Đã nhận minh chứng cho B.4. Sáng kiến được ngành hoặc tỉnh công nhận."
    assert phone.card.startswith(f"{receipt}\n⚠️ Tệp này đã dùng ở B.1")

    await phone.tap("1. qd.pdf")

    assert "đã dùng ở B.1" in phone.card


@pytest.mark.parametrize(
    "again", ["số 0123/qđ - ubnd, 12/03/2026, UBND tinh", "123/QD–UBND; 01/02/2026; UBND tỉnh"]
)
async def test_a_number_is_the_same_whatever_its_case_and_spaces(stage, again):
    phone = await proven(stage, B1)
    await phone.enter(DECISION)
    await proven(stage, B4, content=sample.pdf(2))
    await phone.enter(again)

    assert "đã dùng ở B.1; một thành tích chỉ tính một lần" in phone.card


async def test_the_other_sheet_of_the_year_is_named_unless_it_is_the_same_item(stage):
    await stage.head()
    stage.open_period(code=PeriodCode.MID_YEAR)
    phone = await proven(stage, B1)
    stage.open_period()
    for number, told in ((B1, False), (B4, True)):
        await phone.tap_data(f"evidence.show:{_latest(stage, phone)}:{number}")
        await phone.send_file("qd.pdf", sample.pdf())

        assert ("B.1 (Sơ kết 6 tháng đầu năm 2026)" in phone.card) is told

    await phone.tap_data(f"evidence.of:{_latest(stage, phone)}:{B4}")

    assert "Tệp này đã dùng ở B.1;" in phone.card


def _latest(stage, phone):
    return max(row.id for row in stage.rows(Sheet, unit_id=_unit(stage, phone)))


async def test_the_same_number_of_another_year_is_another_decision(stage):
    phone = await proven(stage, B1)
    await phone.enter(DECISION)
    await proven(stage, B4, content=sample.pdf(2))
    await phone.enter("Số 123/QĐ-UBND ngày 12/03/2025 của UBND tỉnh")

    assert "một thành tích chỉ tính một lần" not in phone.card


async def test_a_page_is_known_again_by_its_address(stage):
    phone = await at_evidence(stage, B1)
    await phone.send("https://Bao.vn/tin-1/")
    await at_evidence(stage, B4)
    await phone.send("http://bao.vn/tin-1#dau")

    assert "Đường dẫn này đã dùng ở B.1" in phone.card


async def test_shared_evidence_is_flagged_only_to_readers_of_both_sheets(either_stage):
    first = await proven(either_stage, B4, "Cục Hải quan")
    second = await proven(either_stage, B4, "Kho bạc")
    head = await either_stage.head()

    for phone in (first, second):
        assert "Đơn vị khác" not in phone.card
        for data in ("evidence.show", "evidence.of"):
            assert "Đơn vị khác" not in await reads(
                phone, f"{data}:{_sheet(either_stage, phone)}:36"
            )
    assert "Đơn vị khác cũng sử dụng: B.4 (Kho bạc" in await reads(
        head, f"evidence.of:{_sheet(either_stage, first)}:{B4}"
    )

    move_to(either_stage, Stage.REVIEW)

    assert "Đơn vị khác cũng sử dụng" in await reads(
        second, f"evidence.of:{_sheet(either_stage, first)}:{B4}"
    )


def _sheet(stage, phone):
    """The sheet of the phone's unit."""
    return stage.rows(Sheet, unit_id=_unit(stage, phone))[0].id


def _unit(stage, phone):
    def work(session):
        return access.find_actor(session, phone.user_id, get_local_date(stage.clock())).seat.unit_id

    return stage.do(work)


async def test_the_heads_own_unit_is_not_told_what_others_use(stage):
    await proven(stage, B4, "Cục Hải quan")
    head = await proven(stage, B4, "Cục Thuế")

    def told(session):
        today = get_local_date(stage.clock())
        me = access.find_actor(session, head.user_id, today)
        open_sheet = scoring_access.load_own_sheet(session, me, sheet, today)
        return find_cross_duplicates(session, me, open_sheet, today)

    sheet = _sheet(stage, head)

    assert stage.do(told) == {}


# -- links ------------------------------------------------------------------------------------


async def test_a_link_is_shown_and_never_fetched(stage, monkeypatch):
    phone = await at_evidence(stage, B4)
    reached = []
    monkeypatch.setattr(socket.socket, "connect", lambda *where: reached.append(where))
    monkeypatch.setattr(socket, "getaddrinfo", lambda *where, **_: reached.append(where) or [])
    for url in ("http://127.0.0.1/admin", "http://10.0.0.1", "https://bao.vn/tin"):
        await phone.send(url)

        assert url in " ".join(phone.buttons)
    assert not reached
    assert [row.url for row in rows(stage)] == [
        "http://127.0.0.1/admin",
        "http://10.0.0.1",
        "https://bao.vn/tin",
    ]


async def test_only_a_link_that_everybody_can_reach_has_a_button(stage):
    phone = await at_evidence(stage, B4)
    await phone.send("http://127.0.0.1/admin")
    await phone.tap("1. http")

    assert "http://127.0.0.1/admin" in phone.card
    assert not any("Mở" in label for label in phone.buttons)

    await phone.tap("Danh sách")
    await phone.send("https://bao.vn/tin")
    await phone.tap("2. https")

    assert "🔗 Mở https://bao.vn/tin" in phone.buttons


@pytest.mark.parametrize(
    "typed",
    [
        "javascript:alert(1)",
        "ftp://bao.vn/tin",
        "http://",
        "https://user:secret@bao.vn/",
        "www.bao.vn/tin",
        "https://bao.vn/tin moi",
    ],
)
async def test_a_malformed_link_is_refused(stage, typed):
    phone = await at_evidence(stage, B4)
    await phone.send(typed)

    assert "Đường dẫn chưa hợp lệ" in phone.card
    assert not rows(stage)


async def test_an_address_of_more_than_a_thousand_characters_is_refused(stage):
    phone = await at_evidence(stage, B4)
    await phone.send("https://bao.vn/" + "a" * 1000)

    assert "tối đa 1000 ký tự" in phone.card
    assert not rows(stage)


# -- taking away ------------------------------------------------------------------------------


async def test_a_piece_is_taken_away_after_a_question_and_can_come_back(either_stage):
    phone = await proven(either_stage)
    await phone.tap("1. qd.pdf")
    await phone.tap("Xóa")

    assert len(rows(either_stage, removed_at=None)) == 1

    await phone.tap("Giữ lại")
    await phone.tap("Xóa")
    again = phone.data("🗑")
    await phone.tap("🗑")

    assert "Chưa có minh chứng" in phone.card
    assert [row.removed_at is None for row in rows(either_stage)] == [False]

    await phone.tap_data(again)

    assert "Tài liệu này không còn" in phone.card

    await phone.tap_data(f"evidence.show:{sheet_of(phone)}:{B4}")
    await phone.send_file("qd.pdf", sample.pdf())

    assert "Đã nhận minh chứng" in phone.card
    assert [row.removed_at is None for row in rows(either_stage)] == [False, True]


async def test_a_sheet_handed_in_lets_its_evidence_be_seen_and_not_be_changed(stage):
    phone = await proven(stage)
    sheet, piece = sheet_of(phone), rows(stage)[0].id
    await go_to(phone, PLAIN)
    await phone.tap("95%")
    await hands_in(phone)

    assert "đã nộp" in await reads(phone, f"evidence.remove:{piece}")

    await phone.tap_data(f"evidence.describe:{piece}")
    await phone.send(DECISION)

    assert "đã nộp" in phone.card

    await phone.tap_data(f"evidence.show:{sheet}:{B4}")
    await phone.send_file("b.pdf", sample.pdf(2))

    assert "rút lại bảng đã nộp" in phone.card
    assert len(rows(stage)) == 1

    await phone.tap("Không phải minh chứng")
    await phone.tap_data(f"sheet.item:{sheet}:{B4}")
    await phone.tap("Minh chứng (1)")
    await phone.tap("1. qd.pdf")

    assert phone.buttons == ["📥 Xem tệp", "◀️ Danh sách minh chứng"]

    await phone.tap("Xem tệp")

    assert phone.files == [("qd.pdf", sample.pdf())]
    assert [(row.removed_at, row.doc_number) for row in rows(stage)] == [(None, "")]


@pytest.mark.in_ci
async def test_later_evidence_does_not_prove_the_submitted_sheet(stage):
    phone = await at_item(stage, B4)
    await phone.send("2")
    sheet = sheet_of(phone)
    given = act.NewEvidence(EvidenceKind.PDF, "a" * 64, "qd.pdf", 100)

    def work(session, *, later):
        now = stage.clock()
        me = access.find_actor(session, phone.user_id, get_local_date(now))
        open_sheet = scoring_access.load_own_sheet(
            session, me, sheet, get_local_date(now), lock=True
        )
        return act.add_evidence(session, me, open_sheet, "B.4", given, "", now, later=later).new

    assert stage.do(lambda session: work(session, later=True))

    await phone.tap_data(f"sheet.show:{sheet}")

    assert phone.points == "0"

    # The sheet is returned, and the same file comes with it again.
    assert not stage.do(lambda session: work(session, later=False))

    await phone.tap_data(f"sheet.show:{sheet}")

    assert phone.points == "5"


async def test_where_the_table_says_so_evidence_may_follow_until_the_unit_is_told(either_stage):
    stage = either_stage
    phone = await at_item(stage, GRADE)
    await phone.tap("Hoàn thành xuất sắc")
    await hands_in(phone)
    sheet, points = sheet_of(phone), phone.points
    await phone.tap_data(f"sheet.item:{sheet}:{GRADE}")

    assert "vẫn nhận minh chứng bổ sung" in phone.card

    await phone.tap("Minh chứng")
    await phone.send_file("xep-loai.pdf", sample.pdf())
    await phone.enter(DECISION)
    (piece,) = rows(stage)

    assert (piece.later, piece.doc_number) == (True, "123/QĐ-UBND")
    assert "bổ sung sau" in phone.card

    await phone.tap_data(f"sheet.show:{sheet}")

    assert phone.points == points

    move_to(stage, Stage.APPRAISAL)
    tell(stage, sheet)
    await phone.tap_data(f"evidence.show:{sheet}:{GRADE}")
    await phone.send_file("b.pdf", sample.pdf(2))

    assert "không nhận thêm minh chứng" in phone.card
    assert "đã nộp" in await reads(phone, f"evidence.remove:{piece.id}")
    assert len(rows(stage)) == 1


async def test_late_evidence_joins_a_withdrawn_sheet(stage):
    phone = await at_item(stage, GRADE)
    await phone.tap("Hoàn thành xuất sắc")
    await hands_in(phone)
    sheet = sheet_of(phone)
    await phone.tap_data(f"evidence.show:{sheet}:{GRADE}")
    await phone.send_file("xep-loai.pdf", sample.pdf())
    await phone.tap_data(f"sheet.recall:{sheet}")
    await phone.tap("↩️ Rút lại")

    assert [row.later for row in rows(stage)] == [False]


async def test_later_evidence_keeps_the_appraisal_and_is_pointed_out_to_the_appraiser(stage):
    phone = await at_item(stage, GRADE)
    await phone.tap("Hoàn thành xuất sắc")
    await hands_in(phone)
    sheet = sheet_of(phone)
    move_to(stage, Stage.APPRAISAL)
    head = await stage.head()
    await reads(head, f"appraisal.item:{sheet}:{GRADE}")
    await head.tap("✅ Đồng ý")
    await stage.later(minutes=5)
    await phone.tap_data(f"evidence.show:{sheet}:{GRADE}")
    await phone.send_file("xep-loai.pdf", sample.pdf())
    await reads(head, f"appraisal.item:{sheet}:{GRADE}")

    assert "✅ đồng ý" in head.card

    await reads(head, f"appraisal.sheet:{sheet}")

    assert "đơn vị có cập nhật mục I.2.1." in head.card


# -- who may look -----------------------------------------------------------------------------


async def test_another_units_evidence_cannot_be_touched(stage):
    phone = await proven(stage)
    sheet, piece = sheet_of(phone), rows(stage)[0].id
    other = await stage.joins("Kho bạc")
    for data in (
        f"evidence.show:{sheet}:{B4}",
        f"evidence.piece:{piece}",
        f"evidence.see:{piece}",
        f"evidence.describe:{piece}",
        f"evidence.drop:{piece}",
        f"evidence.remove:{piece}",
    ):
        assert "của đơn vị khác" in await reads(other, data), data
    for data in (
        f"evidence.of:{sheet}:{B4}",
        f"evidence.send:{piece}",
        f"evidence.all:{sheet}:{B4}:0",
    ):
        assert (await reads(other, data)).startswith("⚠️"), data
        assert "qd.pdf" not in other.card
    assert not other.files
    assert rows(stage)[0].removed_at is None


async def test_a_member_looks_at_evidence_once_the_table_is_open_and_not_before(stage):
    phone = await proven(stage)
    sheet, piece = sheet_of(phone), rows(stage)[0].id
    member = await stage.joins("Kho bạc")
    for closed in (Stage.SCORING, Stage.APPRAISAL):
        move_to(stage, closed)

        assert "qd.pdf" not in await reads(member, f"evidence.of:{sheet}:{B4}")
    for opened in (Stage.REVIEW, Stage.LOCKED, Stage.PUBLISHED):
        move_to(stage, opened)

        assert "qd.pdf" in await reads(member, f"evidence.of:{sheet}:{B4}")
    await member.tap_data(f"evidence.send:{piece}")

    assert member.files == [("qd.pdf", sample.pdf())]
    assert "của đơn vị khác" in await reads(member, f"evidence.remove:{piece}")


async def test_the_head_and_an_observer_read_it_and_change_nothing(stage):
    phone = await proven(stage)
    sheet, piece = sheet_of(phone), rows(stage)[0].id
    for reader in (await stage.head(), await stage.joins("", Role.OBSERVER)):
        assert "1. qd.pdf" in await reads(reader, f"evidence.of:{sheet}:{B4}")

        await reader.tap("1. qd.pdf")

        assert reader.files == [("qd.pdf", sample.pdf())]
        assert "của đơn vị khác" in await reads(reader, f"evidence.remove:{piece}")


async def test_a_stranger_is_told_nothing(stage):
    phone = await proven(stage)
    stranger = stage.stranger()
    await stranger.send("/start")
    for data in (f"evidence.of:{sheet_of(phone)}:{B4}", f"evidence.send:{rows(stage)[0].id}"):
        await stranger.tap_data(data)

        assert "qd.pdf" not in stranger.text
    assert not stranger.files


@pytest.mark.parametrize(
    "data",
    [
        "evidence.piece:99999",
        "evidence.see:99999",
        "evidence.send:99999",
        "evidence.remove:99999",
        "evidence.piece:x",
        "evidence.show:1:99",
        "evidence.show:1",
        "evidence.of:99999:1",
        "evidence.all:1:99:0",
    ],
)
async def test_a_forged_button_is_refused_with_a_sentence(stage, data):
    phone = await proven(stage)

    assert (await reads(phone, data)).startswith("⚠️")
    assert not phone.files


async def test_the_way_back_from_the_evidence_is_to_where_it_is_appraised(stage):
    phone = await at_item(stage, PLAIN)
    await phone.tap("95%")
    await proven(stage, PLAIN)
    await hands_in(phone)
    head = await stage.head()
    move_to(stage, Stage.APPRAISAL)
    await reads(head, f"evidence.of:{_sheet(stage, phone)}:{PLAIN}")

    assert head.data("Về nội dung") == f"appraisal.item:{_sheet(stage, phone)}:{PLAIN}"


async def test_the_head_reads_the_evidence_from_the_board(stage):
    phone = await at_item(stage, PLAIN)
    await phone.tap("95%")
    await at_evidence(stage, PLAIN)
    await phone.send_photo(sample.picture())
    await phone.send_photo(sample.picture(size=(80, 40)))
    workbook = sample.xlsx()
    await phone.send_file("bang.xlsx", workbook)
    await phone.send("https://bao.vn/tin")
    head = await stage.head()
    await reads(head, f"board.sheet:{sheet_of(phone)}:0")
    await head.tap("📎 I.1.1 (4)")

    assert "🔗 Mở https://bao.vn/tin" in head.buttons

    await head.tap("Gửi tất cả")

    assert len(head.files) == 3
    assert head.files[-1] == ("bang.xlsx", workbook)

    await head.tap("Về bảng tự chấm điểm")

    assert "📎 I.1.1 (4)" in head.buttons


async def test_a_member_who_may_read_points_by_setting_is_not_offered_the_evidence(stage):
    phone = await at_item(stage, PLAIN)
    await phone.tap("95%")
    await proven(stage, PLAIN)

    def always(session):
        session.get_one(people_tables.Cluster, 1).points_visible = "always"

    stage.do(always)
    member = await stage.joins("Kho bạc")

    assert "95%" in await reads(member, f"board.sheet:{sheet_of(phone)}:0")
    assert not any("📎" in label for label in member.buttons)


async def test_a_file_that_is_refused_leaves_the_item_as_it_was(stage):
    phone = await at_item(stage, B4)
    await phone.send("2")
    await at_evidence(stage, B4)
    await phone.send_file("qd.pdf", sample.EXE)

    assert phone.card.startswith("⚠️")
    assert not rows(stage)
    assert len(stage.rows(Entry)) == 1
