"""Questions about the rules are answered from the cluster's own table, and store nothing."""

import re

import pytest
from sqlalchemy import update

from models.consultation.tables import Consultation
from models.people.tables import Cluster, Role
from models.scoring.tables import Entry
from models.shared.messaging_tables import Card
from tests.consultation import consultation_helpers
from tests.pledges import agreement_helpers
from tests.scoring.sheets.parts_helpers import adopt_free_table
from tests.scoring.short_table_helpers import adopt_short_table
from tests.scoring.way import PeriodDriver
from tests.zalo.vote_helpers import call_vote, seat_voter
from tests.zalo.zalo_chat_helpers import start


@pytest.mark.by_page_too
async def test_rules_are_quoted_and_a_remark_after_them_is_not_stored(stage):
    await stage.head()
    stage.open_period()
    phone = await stage.joins("Cục Hải quan")
    for typed, expected in [
        ("mục I.1.3 tối đa mấy điểm", "tối đa 70 điểm"),
        ("nếu đạt 90% thì sao", "63 điểm"),
        ("70 à", ""),
        ("mục II.3 chấm thế nào", "• II.3.1"),
        ("I.2.1 cần giấy tờ gì", "minh chứng"),
        ("bao nhiêu điểm thì xuất sắc", "• Từ "),
        ("cụm trưởng có biết tôi bầu ai không", "máy chủ"),
        ("ai được quyền bỏ phiếu", "một phiếu"),
    ]:
        await phone.send(typed)

        assert expected in phone.card, typed
        assert not stage.rows(Card, chat_id=phone.user_id)[0].asks, typed
    assert not stage.rows(Entry)


async def test_the_reason_for_a_change_is_told_to_its_own_unit_only(stage):
    await stage.head()
    phone, other, way = (
        await stage.joins("Cục Hải quan"),
        await stage.joins("Dự trữ"),
        PeriodDriver(stage),
    )
    place = [sheet.id for sheet in stage.do(way.sheets)].index(way.sheet_of("Hải quan"))
    way.submit_all()
    way.close()
    way.appraise_all({place: {"I.1.3": ("56", "Số liệu lệch quyết toán")}})
    way.open()
    await stage.settle()
    for asker in (phone, other):
        await asker.send("sao đơn vị tôi bị trừ điểm")

    assert "Số liệu lệch quyết toán" in phone.card
    assert "quyết toán" not in other.card


async def test_the_agreement_and_the_latest_regulation_are_quoted(stage):
    phone, question = await stage.joins("Cục Hải quan"), "quy chế nói gì về nguyên tắc hoạt động"
    await phone.send(question)

    assert "chưa đưa văn bản đó" in phone.card

    await agreement_helpers.put_up(stage)
    await consultation_helpers.put_up(stage)
    stage.do(lambda session: session.execute(update(Consultation).values(year=2025)).close())
    for typed, expected in [
        (question, "tự nguyện, bình đẳng"),
        ("giao ước cam kết gì về thu ngân sách", "Thu ngân sách nhà nước"),
        ("giao ước có nói gì về trồng cây xanh không", "chưa tìm thấy điều nào"),
    ]:
        await phone.send(typed)

        assert expected in phone.card, typed


@pytest.mark.parametrize(
    ("visible", "expected"), [("published", "khi bảng điểm được mở"), ("always", "cũng xem được")]
)
async def test_the_answer_on_who_sees_a_sheet_follows_the_clusters_setting(
    stage, visible, expected
):
    phone = await stage.joins("Cục Hải quan")
    stage.do(lambda s: s.execute(update(Cluster).values(points_visible=visible)).close())
    await phone.send("đơn vị khác có xem được điểm của bên tôi không")

    assert expected in phone.card


async def test_an_unknown_subject_is_asked_for_and_then_explained(stage):
    await stage.head()
    stage.open_period()
    phone = await stage.joins("Cục Hải quan")
    await phone.send("tiêu chí nuôi ong tính điểm thế nào")

    assert "chưa rõ đó là mục nào" in phone.card

    await phone.send("I.1.3")

    assert "tối đa 70 điểm" in phone.card
    assert not stage.rows(Card, chat_id=phone.user_id)[0].asks


async def test_a_table_without_a_rule_for_ties_says_so(stage):
    adopt_free_table(stage, [2, 4])
    stage.open_period()
    phone = await stage.joins("Cục Hải quan")

    await phone.send("Hai đơn vị bằng điểm nhau thì xếp thế nào")

    assert "không quy định cách xếp các đơn vị bằng điểm" in phone.card


@pytest.mark.parametrize(("has_own_table", "code"), [(False, "I.1.1"), (True, "1")])
async def test_an_unclear_item_is_named_by_its_code_in_zalo(stage, has_own_table, code):
    if has_own_table:
        adopt_short_table(stage)
    chat = await (await start(stage)).join("Kho bạc")
    await stage.head()
    stage.open_period()
    await chat.send("menu")
    await chat.send("tiêu chí nuôi ong tính điểm thế nào")

    assert "gõ đủ mã mục" in chat.last

    await chat.send(f"mục {code}")

    assert re.search(rf"\n{code}\.? .*tối đa", chat.last), chat.last


@pytest.mark.parametrize(("role", "may_vote"), [(Role.LEADER, True), (Role.OFFICER, False)])
async def test_only_a_voter_is_told_that_she_may_vote_again(stage, role, may_vote):
    await stage.joins("Cục Hải quan")
    phone = await stage.joins("Cục Hải quan", role)
    _, sitting = await seat_voter(stage)
    await call_vote(sitting)

    await phone.tap_data("ask.rule:revote")

    assert ("vẫn bỏ phiếu lại được" in phone.card) == may_vote
    assert ("không có phiếu" in phone.card) != may_vote


@pytest.mark.parametrize("by_zalo", [False, True])
async def test_a_bare_code_names_an_item_only_where_one_is_asked_for(stage, by_zalo):
    chat = await (await start(stage)).join("Kho bạc") if by_zalo else await stage.joins("Kho bạc")
    await stage.head()
    stage.open_period()

    async def reply_to(text):
        await chat.send(text)
        return chat.last if by_zalo else chat.card

    await reply_to("/start")
    await reply_to("tiêu chí nuôi ong tính điểm thế nào")

    assert "không cần nhập chữ" not in await reply_to("3.3"), "two items end so"
    assert "I.2.4" in await reply_to("2.4")
    assert "không cần nhập chữ" in await reply_to("1.4")
