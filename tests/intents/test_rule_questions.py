"""Questions about the rules are answered from the cluster's own table, and store nothing."""

import pytest

from models.scoring.tables import Entry
from models.shared.post import Card
from tests.scoring.way import Way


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
    phone, other, way = await stage.joins("Cục Hải quan"), await stage.joins("Dự trữ"), Way(stage)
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
