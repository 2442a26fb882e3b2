"""The words of a screen's main offer lead to its read-back, button or code, and never act."""

import pytest

from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from tests.scoring.way import PeriodDriver
from tests.zalo.witness_helpers import ask_witness, list_provisional
from tests.zalo.zalo_chat_helpers import join_without_page


async def lock_table(stage):
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    period.appraise_all()
    period.open()
    await stage.later(days=4)
    period.agree()


@pytest.mark.parametrize("words", ["công bố", "Da cong bo a"])
async def test_a_labels_first_words_lead_to_its_read_back_and_then_its_button(stage, words):
    head = await stage.head()
    await lock_table(stage)
    await head.tap_data("ranking.show:1:0")
    assert "➡️ Công bố kết quả" in head.buttons

    await head.send(words)
    assert "📣 Công bố" in head.buttons

    await head.send("công bố đi")
    assert "bấm “📣 Công bố”" in head.card
    assert stage.rows(Period)[0].stage is Stage.LOCKED


async def test_in_zalo_they_lead_to_the_read_back_and_its_verb(stage):
    [head] = await join_without_page(stage, "Cục Thuế")
    await lock_table(stage)
    assert "Công bố kết quả" in await head.send("xem bảng tổng hợp điểm")

    assert "Nhắn CHỐT" in await head.send("công bố")
    assert stage.rows(Period)[0].stage is Stage.LOCKED

    await head.send("CHỐT")
    assert stage.rows(Period)[0].stage is Stage.PUBLISHED


async def test_a_witness_who_answers_in_words_is_told_the_code_for_them(stage):
    witness, motions = await ask_witness(stage, "Thông qua báo cáo")

    for words, label, code in (("đúng", "Đúng", "N1"), ("không đúng", "Chưa đúng", "N2")):
        reply = await witness.send(words)
        assert reply == f"Bot chưa làm gì. Để trả lời “{label}”, đồng chí nhắn {code}."
    assert list_provisional(stage) == motions

    await witness.send("N1")
    assert list_provisional(stage) == []
