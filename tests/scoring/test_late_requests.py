"""Scoring actions refuse what was right when it was shown and is not any more."""

from decimal import Decimal

import pytest

from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from models.criteria.rules.answers import Answer
from models.people.refusals import NotYourCluster
from models.scoring.access import load_own_sheet
from models.scoring.actions import cross_scores
from models.scoring.actions.score_table import review
from models.scoring.actions.sheets import sheet as sheet_actions
from models.scoring.queries.sheets.sheet import load_sheet_details
from models.scoring.refusals import RoundExists, WorkbookAgain
from models.scoring.tables import CrossConflict, Entry, Exchange, ExchangeKind, Sheet
from models.shared.dates import get_local_date
from tests.scoring.cross_scoring.rounds import CIRCLE, Round
from tests.scoring.way import PeriodDriver

ITEM, WHY = "I.1.1", "Theo biên bản hội nghị"


def act(way, action, *args, unit_id=None):
    """Run an action as a unit's leader, or as the head."""

    def work(session):
        me = way.actors(session)[unit_id] if unit_id else way.head(session)
        return action(session, me, *args, way.stage.clock())

    return way.stage.do(work)


@pytest.mark.in_ci
def test_a_workbook_compared_before_a_newer_answer_overwrites_nothing(flat):
    way = PeriodDriver(flat)
    sheet = flat.rows(Sheet, id=way.sheet_of("Kho bạc"))[0]

    def read_stamp(session, me, now):
        opened = load_own_sheet(session, me, sheet.id, get_local_date(now))
        return compute_sheet_stamp(load_sheet_details(session, opened, now))

    def apply(result, stamp):
        wanted = {ITEM: sheet_actions.WantedEntry(Answer(Decimal(result)), "")}
        return act(
            way, sheet_actions.apply_workbook, sheet.id, wanted, stamp, unit_id=sheet.unit_id
        )

    stale = act(way, read_stamp, unit_id=sheet.unit_id)
    assert [apply(90, stale), apply(90, stale)] == [1, 0]
    answers = flat.rows(Entry)

    with pytest.raises(WorkbookAgain):
        apply(80, stale)

    assert flat.rows(Entry) == answers
    assert apply(80, act(way, read_stamp, unit_id=sheet.unit_id)) == 1


@pytest.mark.in_ci
def test_a_conflict_is_lifted_only_before_the_round_opens(flat):
    crossing = Round(flat, pairs=())
    lifted, kept = ((crossing.unit_id(0), crossing.unit_id(place)) for place in (3, 4))
    for pair in (lifted, kept):
        act(crossing.way, cross_scores.declare_conflict, crossing.period_id, *pair, WHY)
    act(crossing.way, cross_scores.lift_conflict, crossing.period_id, *lifted)
    crossing.open(CIRCLE)

    with pytest.raises(RoundExists):
        act(crossing.way, cross_scores.lift_conflict, crossing.period_id, *kept)

    assert len(flat.rows(CrossConflict)) == 1


@pytest.mark.in_ci
def test_only_an_objection_is_answered_as_one(flat):
    way = Round(flat, pairs=()).way
    way.appraise_all()
    way.open()
    sheet = flat.rows(Sheet, id=way.sheet_of("Kho bạc"))[0]
    act(way, review.object_to, sheet.id, ITEM, WHY, unit_id=sheet.unit_id)
    (objection,) = flat.rows(Exchange, kind=ExchangeKind.OBJECTION)
    other_kind = next(kind for kind in ExchangeKind if kind is not ExchangeKind.OBJECTION)
    other = Exchange(**objection.model_dump() | {"id": objection.id + 1, "kind": other_kind})
    flat.do(lambda session: session.add(other))

    for exchange_id in (other.id, other.id + 1):
        with pytest.raises(NotYourCluster):
            act(way, review.answer_objection, exchange_id, "", WHY)
    act(way, review.answer_objection, objection.id, "", WHY)

    assert flat.rows(Exchange, id=objection.id) != [objection]
