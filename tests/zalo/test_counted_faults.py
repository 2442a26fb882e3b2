"""In Zalo a count is a number, so that no letter which is sent again erases it."""

import pytest

from tests.criteria.rules.transcript.grid_helpers import read_rule
from tests.scoring.sheets.filled_tables import open_own_table
from tests.zalo.zalo_chat_helpers import answered, join_without_page, notified

LATE = "Mỗi báo cáo chậm trừ 2 điểm"
TWO_FAULTS = f"{LATE}; mỗi lần vắng họp trừ 1 điểm"


async def open_item(stage, rule):
    (chat,) = await join_without_page(stage, "Kho bạc")
    open_own_table(stage, read_rule(rule).data)
    await notified(stage)
    await chat.send("menu")
    await chat.send("mục 1")
    return chat


def list_counts(stage):
    (answer,) = answered(stage).values()
    return list(answer["counts"].values())


async def test_a_fault_is_named_and_its_count_is_asked_as_a_number(stage):
    chat = await open_item(stage, LATE)
    assert "báo cáo chậm" in chat.last.lower()
    assert "➕" not in chat.last

    await chat.send("2")
    assert list_counts(stage) == [2]


@pytest.mark.parametrize("repeats", [1, 2])
async def test_a_faults_letter_that_is_sent_again_changes_no_count(stage, repeats):
    chat = await open_item(stage, TWO_FAULTS)
    await chat.send("3")
    await chat.choose("chậm")
    assert "\nA. Mục sau" in chat.last
    await chat.send("2")
    letter = chat.key("họp")

    for _ in range(1 + repeats):
        await chat.send(letter)

    assert list_counts(stage) == [3, 2]
