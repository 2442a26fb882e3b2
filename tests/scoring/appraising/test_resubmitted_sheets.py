"""A sheet has one total after it is resubmitted, and a changed result is sent again."""

from datetime import timedelta
from decimal import Decimal
from unittest.mock import patch

import pytest
from alembic import command
from sqlalchemy import update

from bot.database import make_alembic_config
from models.criteria.rules.answers import Answer
from models.scoring.actions import appraisal, explanations
from models.scoring.actions.cancelling import undo_return
from models.scoring.actions.period import return_sheet
from models.scoring.actions.sheets import submission
from models.scoring.actions.sheets.evidence import attach_link
from models.scoring.actions.sheets.sheet import record_answer, set_note
from models.scoring.queries.appraisal import load_appraisal, load_own_appraisal
from models.scoring.queries.appraised_total import sum_appraised
from models.scoring.refusals import NotAppraised, NotTold
from models.scoring.rules.stages import Stage
from models.scoring.tables import Appraisal, Period, Sheet
from tests.criteria.rules.criteria_tables import document_of
from tests.scoring.appraising.appraisal_helpers import UNIT, line, to_item, to_sheet
from tests.scoring.appraising.explaining_helpers import RESULT, explains, told
from tests.scoring.period_changes.steps import WHY, as_head, list_duties, november
from tests.scoring.short_table_helpers import COMPUTED, PLAIN, start_appraisal, start_scoring

LINK = "https://example.org/quyet-dinh"
EDITS = {
    "nothing": [],
    "a note": [(set_note, PLAIN, "Xin xem lại")],
    "evidence": [(attach_link, PLAIN, LINK)],
    "an answer and back": [
        (record_answer, PLAIN, "40", None),
        (record_answer, PLAIN, "30,0", None),
    ],
    "the cut item": [(record_answer, PLAIN, "35", None)],
    "the computed item": [(record_answer, COMPUTED, "65/50", None)],
}
TOTALS = [
    ("nothing", "57.5"),
    ("a note", "57.5"),
    ("evidence", "57.5"),
    ("an answer and back", "57.5"),
    ("the cut item", "72.5"),
    ("the computed item", "72.5"),
]


@pytest.fixture(params=["flat", "pg_flat"], ids=["sqlite", "postgresql"])
def either_flat(request):
    """Both databases without a running program, which would refuse an upgrade."""
    return request.getfixturevalue(request.param)


def wait(way):
    way.stage.clock.advance(timedelta(minutes=5))


def cut_and_return(stage):
    """Both items are cut, to 20 and 37.5 points; the unit is told, and gets its sheet back."""
    way = start_appraisal(stage)
    wait(way)
    way.appraise_all({way.place: {PLAIN: ("20", WHY), COMPUTED: ("55", WHY)}})
    give_back(way)
    return way


def give_back(way):
    wait(way)
    way.do(way.head, return_sheet, WHY, november(30, 17))


def edit(way, name):
    for action, *args in EDITS[name]:
        wait(way)
        way.do(way.unit, action, *args)


def resubmit(way):
    wait(way)
    way.do(way.unit, submission.submit_sheet)
    wait(way)


def resubmit_as_in_0_9_5(way):
    """It kept every appraisal, and took the result back if an appraised item had been edited."""
    with patch.object(submission, "drop_outdated_appraisals"):
        resubmit(way)
    unsend = update(Sheet).filter_by(id=way.sheet_id).values(appraised_at=None)
    way.stage.do(lambda session: session.execute(unsend))


def upgrade(stage):
    command.downgrade(make_alembic_config(stage.database.url), "0103")
    stage.database.upgrade()


def add_up_appraisal(way):
    def add_up(session, me, sheet_id, now):
        return sum_appraised(session, load_appraisal(session, me, sheet_id, now)).total

    return way.do(way.head, add_up)


def accept_and_send(way):
    way.do(way.head, appraisal.agree_rest, "")
    way.do(way.head, appraisal.send_appraisal)


def list_appraised(way):
    return sorted(row.code for row in way.stage.rows(Appraisal, sheet_id=way.sheet_id))


@pytest.mark.parametrize(("edited", "total"), TOTALS)
def test_only_a_different_answer_ends_a_cut(flat, edited, total):
    way = cut_and_return(flat)
    edit(way, edited)
    resubmit(way)
    assert add_up_appraisal(way) == Decimal(total)
    if edited != "nothing":
        with pytest.raises(NotAppraised):
            way.open()

    accept_and_send(way)
    way.open()

    assert way.standing.final == add_up_appraisal(way) == Decimal(total)


def test_the_table_has_the_new_answer_before_it_is_appraised(flat):
    way = start_appraisal(flat)
    way.appraise_all()
    give_back(way)
    edit(way, "the cut item")
    resubmit(way)

    assert way.standing.final == add_up_appraisal(way) == way.sheet.points == 80


def test_an_edit_hides_its_appraisal_until_the_return_is_undone(flat):
    way = cut_and_return(flat)
    edit(way, "the cut item")
    assert [item.code for item in way.do(way.unit, load_own_appraisal).differing] == [COMPUTED]

    flat.clock.advance(timedelta(days=40))
    way.do(way.head, undo_return)

    assert way.standing.final == add_up_appraisal(way) == Decimal("57.5")


def prove_agreed_item(stage):
    """An item was accepted with 0 points, and gets its required evidence after a return."""
    table = document_of(
        (PLAIN, "points", 40, {"evidence_required": True}), (COMPUTED, "points", 60, {})
    )
    way = start_scoring(stage, **table)
    way.submit_all({way.place: {PLAIN: Answer(Decimal(30)), COMPUTED: Answer(Decimal(0))}})
    way.close()
    wait(way)
    way.appraise_all()
    assert way.standing.final == 0
    give_back(way)
    edit(way, "evidence")
    return way


def test_evidence_that_earns_points_makes_no_cut_of_an_agreement(flat):
    way = prove_agreed_item(flat)
    resubmit(way)

    assert way.standing.final == add_up_appraisal(way) == 30


@pytest.mark.parametrize(
    ("edited", "kept"),
    [
        ("a note", [PLAIN, COMPUTED]),
        ("an answer and back", [PLAIN, COMPUTED]),
        ("the cut item", [COMPUTED]),
        ("the computed item", [PLAIN]),
    ],
)
def test_the_upgrade_drops_the_appraisals_of_replaced_answers(either_flat, edited, kept):
    way = cut_and_return(either_flat)
    edit(way, edited)
    resubmit_as_in_0_9_5(way)
    others = len(either_flat.rows(Appraisal)) - 2
    upgrade(either_flat)

    assert list_appraised(way) == kept
    assert len(either_flat.rows(Appraisal)) == others + len(kept)
    accept_and_send(way)
    assert way.standing.final == add_up_appraisal(way) == Decimal(dict(TOTALS)[edited])


def test_the_upgrade_drops_an_agreement_with_other_points(either_flat):
    way = prove_agreed_item(either_flat)
    resubmit_as_in_0_9_5(way)
    upgrade(either_flat)

    assert way.standing.final == add_up_appraisal(way) == 30


@pytest.mark.parametrize("period_stage", [Stage.REVIEW, Stage.LOCKED, Stage.PUBLISHED])
def test_an_open_or_locked_table_keeps_its_totals(either_flat, period_stage):
    way = cut_and_return(either_flat)
    edit(way, "the cut item")
    resubmit_as_in_0_9_5(way)
    either_flat.do(lambda session: session.execute(update(Period).values(stage=period_stage)))
    upgrade(either_flat)

    assert way.standing.final == add_up_appraisal(way) == Decimal("57.5")


def test_a_change_after_sending_has_to_be_sent_before_the_table_opens(either_flat):
    way = start_appraisal(either_flat)
    way.appraise_all({way.place: {PLAIN: ("20", WHY)}})
    way.do(way.unit, explanations.accept_appraisal)
    assert not list_duties(way, "appraisal:")
    either_flat.clock.advance(timedelta(days=10))
    way.do(way.head, appraisal.change_item, COMPUTED, "55", WHY, None)

    assert not way.do(way.head, load_appraisal).accepted
    assert [duty.about["count"] for duty in list_duties(way, "appraisal:")] == [1]
    assert not list_duties(way, f"begin:{way.period_id}")
    with pytest.raises(NotTold):
        way.do(way.unit, explanations.accept_appraisal)
    with pytest.raises(NotAppraised):
        way.open()

    way.tell(way.place)
    way.do(way.unit, explanations.explain_item, COMPUTED, WHY)  # it has time to explain again
    as_head(way, explanations.answer_explanation, 1, "", WHY)
    way.open()


@pytest.mark.by_page_too
async def test_the_head_is_led_from_the_vote_and_the_table_to_a_later_cut(stage):
    head, unit, way = await told(stage)
    await unit.tap(RESULT)
    await unit.tap("Không giải trình, đồng ý")
    await to_item(head, "I.2.1")
    await head.enter("50 vì xếp loại thấp hơn")
    assert "Đơn vị đồng ý" not in head.card

    await head.tap_data(f"appraisal.show:{way.period_id}")
    assert "đồng ý" not in line(head, UNIT)
    assert "đã gửi kết quả" not in line(head, UNIT)

    await head.send("/bieuquyet")
    assert "còn bảng đang thẩm định dở" in head.card

    await head.tap_data(f"agreeing.next:{way.period_id}")
    assert f"Cần gửi kết quả thẩm định cho {UNIT} trước." in head.card

    await to_sheet(head)
    await head.tap("Gửi lại kết quả")
    await stage.later(minutes=1)
    assert any("xếp loại thấp hơn" in text for text in unit.texts)

    await explains(unit)
    await head.tap_data(f"agreeing.next:{way.period_id}")
    assert f"Cần trả lời giải trình của {UNIT} trước." in head.card
