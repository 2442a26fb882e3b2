"""What the units, the head and the group read of a write-up, and how a unit answers."""

import re
from dataclasses import replace

import pytest

from models.voting.rules.motion import NO
from models.voting.rules.write_up import HallMatter, Way
from models.voting.tables import WriteUpState
from tests.voting.corrections.repair_helpers import join_deputy
from tests.voting.write_up.write_up_helpers import CERTIFICATE_NAME, PastConference, ZaloConference

TABLE, HONOURS, HEAD, DEPUTY = HallMatter
QUESTION = "Có đúng như đồng chí thấy"
REASON = "Sở tôi chỉ nộp chậm báo cáo quý III thôi, đề nghị ghi rõ"
OCCASION = "1:year_end:2026:1"


async def test_in_zalo_units_object_and_confirm_and_read_only_what_was_changed(stage):
    past = await ZaloConference.prepare(stage)
    head, member, absent, group = past.chats
    draft = past.draft_contest()
    past.send(draft)
    await past.wait()

    assert (
        "Giơ tay: đồng ý 6/8 đơn vị có quyền biểu quyết, không đồng ý 1 (Cục Dự trữ Nhà nước)."
        in member.last
    )
    assert (
        "đa số đơn vị có mặt. Phiếu giấy: Kho bạc Nhà nước 4/7 đơn vị có mặt, Cục Hải quan 3."
        in member.last
    )
    assert (QUESTION in member.last, QUESTION in absent.last, group.posts) == (True, False, [])

    await absent.send("Chưa đúng, Đơn vị tôi đến muộn, có ký giao ước")
    await absent.choose("Gửi người ghi")
    await past.wait()
    assert "báo chưa đúng: “Đơn vị tôi đến muộn, có ký giao ước”" in head.last

    past.send(replace(draft, draft_id="again", place="Phòng họp số 1"))
    await past.wait()
    assert ("Phòng họp số 1" in member.last, "trúng cử" in member.last) == (True, False)
    assert f"(Trước ghi là: {draft.place})" in member.last
    assert "Cụm trưởng 2027: kết quả tính theo đa số đơn vị có mặt" in member.last

    await member.choose("Đúng")
    past.confirm()
    await past.wait()
    assert past.sent.state is WriteUpState.APPLIED
    assert ["Mã đối chiếu" in text for text in (head.last, member.last)] == [True, True]
    [post] = [post for post in group.posts if "trúng cử" in post]
    assert "Mã đối chiếu" in post


@pytest.mark.by_page_too
async def test_home_leads_a_unit_to_the_write_up_and_no_other_is_asked_afterwards(stage):
    witness, other = [await stage.joins(unit) for unit in ("Dự trữ", "Hải quan")]
    past = PastConference(stage)
    past.send(past.draft(ways={HEAD: Way.UNANIMOUS}))
    await past.wait()
    assert len([text for text in other.texts if QUESTION in text]) == 1

    await witness.tap_data("home.show")
    await witness.tap("Xem phần đã ghi", message_id=witness.card_id)
    await witness.tap("Đúng", message_id=witness.card_id)
    await past.wait()

    assert past.sent.state is WriteUpState.APPLIED
    assert [text for text in other.texts if QUESTION in text] == []


async def test_a_button_of_a_replaced_version_confirms_nothing_and_shows_the_new_one(stage):
    member = await stage.joins("Dự trữ")
    past = PastConference(stage)
    past.send(past.draft(ways={HEAD: Way.AGREED}))
    past.send(past.draft(ways={HEAD: Way.AGREED}, place="Phòng họp số 1"))
    await past.wait()

    for route in ("writeup.right:1", "writeup.wrong:1"):
        await member.tap_data(route)
        assert "Phòng họp số 1" in member.card

    assert past.sent.confirmed == ()


async def test_the_deputys_one_press_applies_a_correction(stage):
    """Her turns are guarded against changes of what the units have decided."""
    deputy = await join_deputy(stage)
    past = PastConference(stage)
    past.record()
    hands = {TABLE: {past.units[6]: NO}}
    draft = past.draft(honours=past.draft().honours[:2], hands=hands)
    draft = replace(draft, ways={TABLE: Way.HANDS, HONOURS: Way.UNANIMOUS, HEAD: Way.AGREED})

    version_id = past.send(draft).version_id
    await deputy.tap_data(f"writeup.right:{version_id}")

    assert (past.sent.state, past.proposals) == (WriteUpState.APPLIED, sorted(draft.honours))


async def test_the_heads_screens_say_what_a_write_up_waits_for(stage):
    head = await stage.head()
    past = PastConference(stage)
    past.send(past.draft(ways={HEAD: Way.UNANIMOUS}))
    await past.wait()
    await head.tap_data("writeup.sent:1:mid_year:2026:0")
    assert "không còn" in head.toast

    await head.tap_data("chair.show:1")
    assert "hoặc sau" in head.card

    past.send(past.draft_contest())
    await past.wait()
    await head.tap_data(f"writeup.sent:{OCCASION}")
    assert "Quản lý thị trường xác nhận; quá ba ngày" in head.card
    assert "xác nhận số phiếu" in head.card


async def test_a_deputy_that_is_elected_is_named_as_unable_to_confirm_the_majority(stage):
    head = await stage.head()
    past = PastConference(stage)
    winner, loser = past.units[5], past.units[4]
    slips = {HEAD: {f"u{winner}": 4, f"u{loser}": 3}}
    past.send(
        past.draft_contest(nominees={HEAD: (winner, loser), DEPUTY: past.units[3:4]}, slips=slips)
    )
    await past.wait()

    await head.tap_data(f"writeup.sent:{OCCASION}")

    assert re.search(
        r"một đơn vị xác nhận, trừ [^,]*Thuế[^,]*, [^,]*Quản lý thị trường\.", head.card
    )
    past.confirm(5)
    assert past.sent.state is WriteUpState.WAITING
    past.confirm(6)
    assert past.sent.state is WriteUpState.APPLIED


@pytest.mark.by_page_too
async def test_a_typed_objection_is_read_back_and_its_notice_ends_with_its_version(either_stage):
    head, member = await either_stage.head(), await either_stage.joins("Dự trữ")
    past = PastConference(either_stage)
    past.send(past.draft(ways={HEAD: Way.UNANIMOUS}))
    await past.wait()
    await member.tap_data(f"writeup.sent:{OCCASION}")

    await member.send(f"Chưa đúng, {REASON}")
    assert past.sent.objections == ()
    await member.tap("Gửi người ghi")
    await past.wait()
    assert [objection.why for objection in past.sent.objections] == [REASON]
    assert len([text for text in head.texts if "Chờ người ghi gửi lại" in text]) == 1

    past.send(past.draft(ways={HEAD: Way.UNANIMOUS}, place="Phòng họp số 1"))
    await past.wait()
    assert [text for text in head.texts if "Chờ người ghi gửi lại" in text] == []


@pytest.mark.telegram  # on the page, a text answers the open screen and not a letter
async def test_an_objection_is_read_below_the_request_to_confirm(stage):
    member = await stage.joins("Dự trữ")
    past = PastConference(stage)
    past.send()
    await past.wait()

    await member.send("Chưa đúng")
    assert "Gửi ý kiến này?" not in member.card
    past.send(past.draft(place="Phòng họp số 1"))
    await past.wait()
    await member.send(f"Chưa đúng, {REASON}")

    assert (REASON in member.card, "Gửi ý kiến này?" in member.card) == (True, True)


async def test_a_unit_hears_once_what_a_correction_takes_from_it(stage):
    loser, other = [await stage.joins(unit) for unit in ("Ngân hàng", "Kho bạc")]
    past = PastConference(stage)
    first = past.draft()
    past.record(first)
    await past.wait()
    honours = tuple(honour for honour in first.honours if honour.unit_id != past.units[3])
    past.send(past.draft(honours=honours, nominees={**first.nominees, DEPUTY: past.units[4:5]}))
    await past.wait()
    assert [text for text in loser.texts if "mình không còn" in text] == []

    past.confirm()
    await past.wait()

    [news] = [text for text in (*loser.texts, *other.texts) if "mình không còn" in text]
    assert news in loser.texts
    assert "không còn là Cụm phó 2027." in news
    assert f"không còn được đề nghị tặng {CERTIFICATE_NAME}." in news
    assert "Cục Hải quan trúng cử" in news


@pytest.mark.parametrize("is_given_back", [False, True])
async def test_a_loss_is_told_after_a_second_correction_unless_that_undoes_it(stage, is_given_back):
    loser = await stage.joins("Ngân hàng")
    past = PastConference(stage)
    first = past.draft(ways={HEAD: Way.UNANIMOUS, DEPUTY: Way.UNANIMOUS})
    past.record(first)
    await past.wait()
    second = replace(first, draft_id="second", nominees={**first.nominees, DEPUTY: past.units[4:5]})
    past.record(second)
    past.record(replace(first if is_given_back else second, draft_id="third", place="Phòng số 1"))
    await past.wait()

    news = [text for text in loser.texts if "không còn là Cụm phó 2027." in text]
    assert len(news) == (0 if is_given_back else 1)
