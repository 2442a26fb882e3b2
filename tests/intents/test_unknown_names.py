"""A request is about the unit that it names. An unknown name never stands for everybody."""

import pytest
from sqlalchemy import update

from handlers.intents.commands.command import Command, Verb
from handlers.intents.commands.confirmation import hash_command
from handlers.intents.parsing.names import STRANGER
from handlers.intents.parsing.slots import mark_names_and_times
from handlers.intents.parsing.unknown_names import mark_unknown_name
from models.people.queries.members import MemberUnit
from models.people.tables import UnitName
from tests.intents.commands_helpers import CUSTOMS, has_main_button, read_draft, running
from tests.intents.training.examples import TODAY
from tests.voting.sessions import SessionDriver

RIVERSIDE = "Riverside Commune"


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Remind Oakwood", ["Oakwood"]),
        ("remind oakwood to submit", ["oakwood"]),
        ("remind Riverside Commune and Oakwood Ward", ["Oakwood Ward"]),
        ("Has Oakwood submitted?", ["Oakwood"]),
        ("Vĩnh Khang nộp chưa", ["Vĩnh Khang"]),
        ("nhac xa vinh khang", ["vinh khang"]),
        ("extend the deadline for Friday", []),
        ("give us until next week", []),
        ("has anybody submitted?", []),
        ("remind Please submit", []),
        ("nhắc Khẩn trương nộp bảng", []),
        ("thông báo nghỉ cho Tết Dương lịch từ 1/1", []),
        ("thông báo riêng cho Vĩnh Khang mai gửi số liệu", ["Vĩnh Khang"]),
        ("thông báo lần nữa cho Vĩnh Khang: mai gửi số liệu", ["Vĩnh Khang"]),
        ("nhắc laggards", []),
        ("nhắc nhóm chưa nộp", []),
        ("hạn nộp của Cụm là bao giờ", []),
        ("lùi hạn nộp vì chờ số liệu của Vĩnh Khang", []),
    ],
)
def test_a_name_is_found_where_a_unit_is_expected(text, names):
    units = [MemberUnit(1, RIVERSIDE, RIVERSIDE, frozenset())]
    sentence = mark_unknown_name(mark_names_and_times(text, units, TODAY))

    assert sentence.list_values(STRANGER) == names


async def test_a_short_english_name_means_its_unit_alone(stage):
    head, _ = await running(stage)
    await stage.joins("Cục Hải quan")
    renaming = update(UnitName).filter_by(unit_id=CUSTOMS)
    stage.do(lambda session: session.execute(renaming.values(name=RIVERSIDE, short_name=RIVERSIDE)))

    await head.send("remind Riverside")
    assert read_draft(stage, head)["units"] == [CUSTOMS]

    await head.send("/start")
    await head.send("extend the deadline for Riverside to 25 Nov")
    draft = read_draft(stage, head)
    assert (draft["verb"], draft["units"]) == (Verb.EXTEND, [CUSTOMS])

    await head.send("/start")
    await head.send("has Riverside submitted?")
    assert f"{RIVERSIDE} chưa nộp" in head.card


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("/remind Oakwood", "Oakwood"),
        ("extend the deadline for Oakwood to 25 Nov", "Oakwood"),
        ("lùi hạn nộp cho vĩnh khang đến 25/11", "vĩnh khang"),
        ("nhắc Sở Du lịch chưa nộp", "Sở Du lịch"),
        ("thông báo cho Vĩnh Khang: mai gửi lại số liệu", "Vĩnh Khang"),
    ],
)
async def test_an_order_for_somebody_unknown_asks_for_the_unit(stage, text, name):
    head, _ = await running(stage)
    await stage.joins("Cục Hải quan")

    await head.send(text)
    assert f"Không tìm thấy đơn vị “{name}”" in head.card
    assert read_draft(stage, head)["units"] == []
    assert not has_main_button(head)

    await head.send("Hải quan")
    assert read_draft(stage, head)["units"] == [CUSTOMS]
    assert name not in head.card
    assert has_main_button(head)


async def test_a_question_about_somebody_unknown_is_not_answered_for_the_own_unit(stage):
    head, _ = await running(stage)

    await head.send("has Oakwood submitted?")

    assert "Không tìm thấy đơn vị “Oakwood”" in head.card


def test_a_confirming_button_that_somebody_holds_fits_its_command():
    assert hash_command(Command(Verb.REMIND, cluster=1, units=(5,))) == "f080497b"


async def test_during_a_vote_an_unknown_name_is_not_answered_for_others(stage):
    head, _ = await running(stage)
    votes = SessionDriver(stage)
    votes.open(votes.add())
    await stage.settle()
    await head.send("/start")

    await head.send("nhắc Vĩnh Khang bỏ phiếu")
    assert "Bot chưa nhắc ai" in head.card
    assert not has_main_button(head)

    await head.send("has Oakwood submitted?")
    assert "Không tìm thấy đơn vị" in head.card
    assert "Oakwood" not in head.card  # during a vote, a name may be somebody's choice

    await head.send("nhắc Hải quan bỏ phiếu")
    assert has_main_button(head)
