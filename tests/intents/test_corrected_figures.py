"""A message with one new figure and no other item corrects the figure that was just given."""

import pytest

from models.scoring.tables import Appraisal, CrossScore
from models.shared.grammar.amounts import LoneFigure, find_lone_figure
from tests.bot.unsaved_input_helpers import HEAD, at_first_part, join, name_screen, read_points
from tests.scoring.appraising.appraisal_helpers import UNIT
from tests.scoring.cross_scoring.rounds import Round
from tests.scoring.sheets.parts_helpers import adopt_free_table
from tests.scoring.way import PeriodDriver

SECOND_THOUGHTS = ("sorry, I meant 3", "à quên, 3 chứ", "actually 3", "it was 3")
REASON = "thiếu minh chứng"


@pytest.mark.parametrize(
    ("text", "figure"),
    [
        ("sorry, I meant 3", LoneFigure("3", is_count=False)),
        ("không, 8,5 điểm cơ", LoneFigure("8,5", is_count=False, has_unit=True)),
        ("à quên, 95%", LoneFigure("95%", is_count=False)),
        ("à quên, 7 căn chứ", LoneFigure("7", is_count=True)),
        ("bớt 1 điểm", LoneFigure("1", is_count=True, has_unit=True)),
        ("không phải 3", None),
        ("thiếu phiếu số 3", None),
        ("3 hay 4", None),
        ("3 vì chậm", None),
        ("mục I.3", None),
    ],
)
def test_a_lone_figure_is_told_from_counts_labels_and_denials(text, figure):
    assert find_lone_figure(text) == figure


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
async def test_a_representative_corrects_the_answer_just_saved(stage, channel):
    person = await at_first_part(stage, channel)
    for text in SECOND_THOUGHTS:
        await person.open(person.first_part)
        for step in ("P1.2", "8", text):
            await person.send(step)

        assert read_points(stage) == {"P1.2": 8}, text
        await person.choose("Sửa P1.2: 3")  # the list also has a row 3
        await person.choose("Đúng, lưu")
        assert read_points(stage) == {"P1.2": 3}, text


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
async def test_a_figure_that_may_number_a_row_is_not_proposed_as_points(stage, channel):
    person = await at_first_part(stage, channel)
    await person.send("P1.2=7")
    for text in ("chọn 3", "dòng 3", "mở 3", "cho tôi xem 3"):
        await person.open(person.first_part)
        await person.send(text)
        assert name_screen(person) == "sheet.part", text

        await person.choose("Mục P1.3")
        assert name_screen(person) == "sheet.item", text
        assert "P1.3" in person.text


async def test_a_figure_that_can_only_be_points_is_proposed_at_once(stage):
    person = await at_first_part(stage, "telegram")
    await person.send("P1.2=7")
    for text, points in (("actually 3 points", 3), ("à nhầm, 4", 4), ("sorry, I meant 9", 9)):
        await person.send(text)
        await person.choose("Đúng, lưu")

        assert read_points(stage) == {"P1.2": points}, text


async def test_a_representative_corrects_the_last_row_of_a_list(stage):
    person = await at_first_part(stage, "telegram")
    for text in SECOND_THOUGHTS:
        await person.send("P1.1 7, P1.2 2")
        await person.send(text)

        assert person.card.kept["typed"] == "1=7\n2=3", text


async def test_other_messages_with_a_figure_correct_nothing(stage):
    person = await at_first_part(stage, "telegram")
    for text in ("mục 3", "3 ạ", "phần 2", "nhắc 3 xã còn lại", "không phải 3", "nếu 3 thì sao"):
        await person.open(person.first_part)
        for step in ("P1.2", "8", text):
            await person.send(step)

        assert not person.card.route.startswith("sheet.propose"), text


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
async def test_both_items_are_offered_at_the_next_one(stage, channel):
    person = await at_first_part(stage, channel)
    await person.choose("ừng mục")
    for text in ("8", "mục này 2,5"):
        await person.send(text)

    assert "mục vừa lưu" in person.text
    await person.choose("Đúng, lưu")
    assert read_points(stage) == {"P1.1": 8, "P1.2": 2.5}

    for text in SECOND_THOUGHTS:
        await person.open(f"sheet.item:{person.first_part.split(':')[1]}:3:2")
        await person.send(text)
        routes = [person.card.route, *(b["to"] for row in person.card.screen["rows"] for b in row)]
        assert any(x.startswith("sheet.propose") and x.endswith(":2:3") for x in routes), text


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
@pytest.mark.parametrize(
    ("start", "steps"),
    [
        ("appraisal.item:{}:2", [f"5 vì {REASON}"]),
        ("appraisal.sheet:{}", [f"P1.2 cho 5 vì {REASON}", "lưu"]),
    ],
)
async def test_an_appraiser_corrects_the_points_and_keeps_the_reason(stage, channel, start, steps):
    adopt_free_table(stage, (4, 3))
    person = await join(stage, channel, HEAD)
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    await stage.later(minutes=5)

    for text in SECOND_THOUGHTS:
        await person.open(start.format(way.sheet_of(UNIT)))
        for step in (*steps, text):
            await person.send(step)
        assert "P1.2" in person.text, text
        await person.choose("ưu mục P1.2: 3")

        assert [(row.code, row.reason) for row in stage.rows(Appraisal)] == [("P1.2", REASON)]


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
@pytest.mark.parametrize("text", ["thôi để 3", "tôi nghĩ 3", "sorry, I meant 3"])
async def test_an_appraiser_is_offered_both_items_at_the_next_one(stage, channel, text):
    adopt_free_table(stage, (4, 3))
    person = await join(stage, channel, HEAD)
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    await stage.later(minutes=5)
    await person.open(f"appraisal.item:{way.sheet_of(UNIT)}:2")
    for step in (f"5 vì {REASON}", "lưu", text):
        await person.send(step)

    assert "P1.3" in person.text
    await person.choose("P1.2 vừa lưu")
    await person.choose("ưu mục P1.2: 3")

    assert [(row.code, row.reason) for row in stage.rows(Appraisal)] == [("P1.2", REASON)]
    assert not person.card.drafts


@pytest.mark.parametrize("is_correction", [True, False])
async def test_a_peer_is_offered_the_correction_beside_the_item_on_screen(stage, is_correction):
    adopt_free_table(stage, (4, 3))
    person = await join(stage, "telegram", "Hải quan")
    task_id = Round(stage).task(4, 5).id
    await stage.later(minutes=5)
    await person.open(f"cross.item:{task_id}:2")
    await person.send(f"5 vì {REASON}")
    await person.choose("Lưu")
    await person.send("à quên, 3 chứ")

    await person.choose("Lưu" if is_correction else "mục khác")

    points = [(row.code, row.points) for row in stage.rows(CrossScore)]
    assert points == [("P1.2", 3 if is_correction else 5)]
    assert "P1.3" in person.text
