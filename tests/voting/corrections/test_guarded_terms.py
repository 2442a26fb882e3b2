"""The head alone cannot undo an election by the days that she gives its term."""

from datetime import date

import pytest

from models.elections.rules.terms_of_office import is_curtailed
from models.people.refusals import ConsentNeeded, RequestOutdated
from models.people.tables import ConsentRequest, OfficeTerm
from models.voting.actions.corrections.decision_guard import guard_term
from models.voting.actions.units.consent import give_consent
from models.voting.rules.motion import MotionKind
from tests.elections.election_helpers import USUAL, Elections
from tests.people.consents import answer, sees
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.refusing import refused


@pytest.mark.parametrize(
    ("first", "last", "expected"),
    [
        ("2027-01-01", "2027-12-31", False),
        ("2026-11-10", "2027-12-31", False),
        ("2026-11-10", "2027-11-09", False),
        ("2027-02-01", "2027-12-31", False),
        ("2027-01-01", "2027-11-30", False),
        ("2027-02-02", "2028-02-01", True),
        ("2027-01-01", "2027-11-29", True),
        ("2026-11-10", "2026-11-10", True),
    ],
)
def test_a_term_is_curtailed_if_over_a_month_late_or_short(first, last, expected):
    assert is_curtailed((date.fromisoformat(first), date.fromisoformat(last)), USUAL) is expected


async def ask_for_one_day(stage):
    head, deputy = await stage.head(), await stage.joins("Quản lý thị trường")
    sitting = Elections(stage)
    motion = sitting.elected(MotionKind.HEAD, "Kho bạc")
    await presses(head, f"election.days:{motion}:20270101:20270101")
    await head.tap("✅ Ghi nhận")
    await stage.settle()
    return head, deputy, sitting, motion


async def test_a_term_of_one_day_waits_for_a_second_office(stage):
    _, deputy, _, motion = await ask_for_one_day(stage)
    assert not stage.rows(OfficeTerm, motion_id=motion)
    assert sees(deputy, "Kho bạc Nhà nước tỉnh từ ngày 01/01/2027 đến hết ngày 01/01/2027")

    await answer(deputy)

    assert [term.to_on for term in stage.rows(OfficeTerm, motion_id=motion)] == [USUAL[0]]


async def test_the_usual_term_needs_nobody_and_outdates_the_request(stage):
    head, _, sitting, motion = await ask_for_one_day(stage)
    await presses(head, f"election.show:{motion}")
    await head.tap("✅ Ghi nhận")

    (request,) = stage.rows(ConsentRequest, kind="term")
    with pytest.raises(RequestOutdated):
        sitting.by(give_consent, request.id, who="Quản lý thị trường")
    assert [term.to_on for term in stage.rows(OfficeTerm, motion_id=motion)] == [USUAL[1]]


def test_a_later_term_does_not_cut_the_elected_one_to_a_day(stage):
    sitting = Elections(stage)
    sitting.records(sitting.elected(MotionKind.HEAD, "Kho bạc"))
    later = sitting.elected(MotionKind.HEAD, "Cục Thuế")

    with refused(stage, ConsentNeeded):
        sitting.by(guard_term, later, (date(2027, 1, 2), USUAL[1]))
