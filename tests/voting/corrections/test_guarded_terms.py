"""The head alone cannot undo an election by the days of its term, or by recording none."""

from datetime import date, timedelta
from functools import partial

import pytest

from bot.jobs.unattended_votes import settle_unattended_votes
from handlers.people.second_office import give_consent
from models.elections.rules.terms_of_office import is_curtailed, is_term_due
from models.meetings.tables import Meeting, MeetingKind
from models.people.refusals import RequestOutdated
from models.people.tables import ConsentRequest, OfficeTerm
from models.shared.audit import Audit
from models.shared.years import YearKind
from models.voting.actions.corrections import comparison
from models.voting.queries.mending.decided_facts import list_differences
from models.voting.rules.motion import MotionKind
from tests.elections.election_helpers import USUAL, Elections
from tests.people.consents import answer, sees
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.corrections.repair_helpers import begin_election, close, list_elected_heads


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


async def record_term(head, motion, first_day, last_day):
    await presses(head, f"election.days:{motion}:{first_day}:{last_day}")
    await head.tap("✅ Ghi nhận")


async def ask_for_one_day(stage):
    head, deputy = await stage.head(), await stage.joins("Quản lý thị trường")
    sitting = Elections(stage)
    motion = sitting.elected(MotionKind.HEAD, "Kho bạc")
    await record_term(head, motion, "20270101", "20270101")
    await stage.settle()
    return head, deputy, sitting, motion


async def test_a_term_of_one_day_waits_for_a_second_office(stage):
    _, deputy, _, motion = await ask_for_one_day(stage)
    assert not stage.rows(OfficeTerm, motion_id=motion)
    assert sees(deputy, "chỉ đảm nhiệm từ ngày 01/01/2027 đến hết ngày 01/01/2027")

    await answer(deputy)

    assert [term.to_on for term in stage.rows(OfficeTerm, motion_id=motion)] == [USUAL[0]]


async def test_a_request_of_0_7_0_is_confirmed_when_the_comparison_says_more(stage, monkeypatch):
    _, deputy, sitting, motion = await ask_for_one_day(stage)
    released = {
        "kind": "term",
        "motion": motion,
        "office": "head",
        "unit": sitting.unit("Kho bạc"),
        "days": ["2027-01-01", "2027-01-01"],
        "rivals": [],
        "leaves": False,
    }

    def store_as_in_0_7_0(session):
        request = session.get_one(ConsentRequest, 1)
        request.details = {**request.details, "differences": [released]}

    def list_with_new_key(*args):
        return [{**difference, "note": "new"} for difference in list_differences(*args)]

    stage.do(store_as_in_0_7_0)
    monkeypatch.setattr(comparison, "list_differences", list_with_new_key)
    await answer(deputy)

    assert [term.to_on for term in stage.rows(OfficeTerm, motion_id=motion)] == [USUAL[0]]


@pytest.mark.parametrize("table", ["act", "idempotent act"])
async def test_a_request_finds_its_act_however_that_was_declared(stage, table):
    _, _, sitting, motion = await ask_for_one_day(stage)

    def confirm_as(session, me, now, **stored):
        request = session.get_one(ConsentRequest, 1)
        request.details = {**request.details, "repeat": request.details["repeat"] | stored}
        give_consent(session, me, request.id, now)

    with pytest.raises(RequestOutdated):
        sitting.by(partial(confirm_as, route="election.gone"), who="Quản lý thị trường")
    sitting.by(partial(confirm_as, table=table), who="Quản lý thị trường")

    assert [term.to_on for term in stage.rows(OfficeTerm, motion_id=motion)] == [USUAL[0]]


async def test_the_usual_term_needs_nobody_and_outdates_the_request(stage):
    head, _, _, motion = await ask_for_one_day(stage)
    await presses(head, f"election.show:{motion}")
    await head.tap("✅ Ghi nhận")

    assert [request.state for request in stage.rows(ConsentRequest)] == ["withdrawn"]
    assert [term.to_on for term in stage.rows(OfficeTerm, motion_id=motion)] == [USUAL[1]]


async def test_a_request_that_no_longer_makes_the_shown_change_is_refused(stage):
    _, _, sitting, motion = await ask_for_one_day(stage)
    sitting.records(motion)

    (request,) = stage.rows(ConsentRequest, kind="decision")
    with pytest.raises(RequestOutdated):
        sitting.by(give_consent, request.id, who="Quản lý thị trường")
    assert [term.to_on for term in stage.rows(OfficeTerm, motion_id=motion)] == [USUAL[1]]


async def test_a_later_term_does_not_cut_the_elected_one_to_a_day(stage):
    head, sitting = await stage.head(), Elections(stage)
    sitting.records(sitting.elected(MotionKind.HEAD, "Kho bạc"))
    later = sitting.elected(MotionKind.HEAD, "Cục Thuế")
    terms = stage.rows(OfficeTerm)

    await record_term(head, later, "20270102", "20271231")

    assert (len(stage.rows(ConsentRequest)), stage.rows(OfficeTerm)) == (1, terms)


async def test_an_early_start_does_not_end_the_elected_deputys_term(stage):
    head, sitting = await stage.head(), Elections(stage)
    first = sitting.elected(MotionKind.DEPUTY, "Kho bạc")
    sitting.records(first, (date(2026, 11, 10), date(2026, 12, 31)), shorten=True)
    stage.clock.advance(timedelta(days=2))
    later = sitting.elected(MotionKind.DEPUTY, "Quản lý thị trường")
    terms = stage.rows(OfficeTerm)

    await record_term(head, later, "20261112", "20271231")
    assert (len(stage.rows(ConsentRequest)), stage.rows(OfficeTerm)) == (1, terms)

    await record_term(head, later, "20270101", "20271231")
    assert [term.from_on for term in stage.rows(OfficeTerm, motion_id=later)] == [USUAL[0]]


@pytest.mark.parametrize(
    ("elected_on", "today", "expected"),
    [
        ("2026-11-09", "2026-12-30", False),
        ("2026-11-09", "2026-12-31", True),
        ("2026-11-09", "2027-12-30", True),
        ("2026-11-09", "2027-12-31", False),
        ("2027-01-20", "2027-01-20", False),
        ("2027-01-20", "2027-01-21", True),
    ],
)
def test_a_term_is_due_from_its_eve_while_it_could_begin(elected_on, today, expected):
    assert (
        is_term_due(
            2026,
            date.fromisoformat(elected_on),
            date.fromisoformat(today),
            year_kind=YearKind.CALENDAR,
        )
        is expected
    )


async def record_terms_after(stage, days):
    stage.clock.advance(timedelta(days=days))
    await settle_unattended_votes(stage.app.database, stage.clock)


async def test_a_term_that_the_head_never_records_begins_all_the_same(stage):
    sitting = Elections(stage)
    motion = sitting.elected(MotionKind.HEAD, "Kho bạc")
    await record_terms_after(stage, days=51)
    assert not stage.rows(OfficeTerm, motion_id=motion)

    await record_terms_after(stage, days=1)
    await record_terms_after(stage, days=1)

    assert sitting.runs("Kho bạc")
    assert not sitting.runs("Cục Thuế")
    assert [line.person_id for line in stage.rows(Audit, verb="elected")] == [None]


async def test_a_due_term_leaves_an_office_that_was_filled_after_the_election(stage):
    sitting = Elections(stage)
    motion = sitting.elected(MotionKind.HEAD, "Kho bạc")
    (present,) = stage.rows(OfficeTerm, office="head", cluster_id=sitting.cluster_id)
    holder = present.model_dump(include={"cluster_id", "unit_id", "office"})
    stage.do(lambda s: s.add(OfficeTerm(**holder, from_on=USUAL[0], to_on=USUAL[1])))

    await record_terms_after(stage, days=55)

    assert not stage.rows(OfficeTerm, motion_id=motion)


async def test_closing_an_ordinary_meeting_records_its_election(stage):
    hall = await begin_election(stage)

    def make_ordinary(session):
        session.get_one(Meeting, hall.meeting.id).kind = MeetingKind.THEMATIC

    stage.do(make_ordinary)
    Elections(stage, meeting_id=hall.meeting.id).elected(MotionKind.HEAD, "Kho bạc")

    await close(hall)

    assert list_elected_heads(stage) == [hall.votes.unit("Kho bạc")]
