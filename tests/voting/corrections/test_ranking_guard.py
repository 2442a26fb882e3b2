"""Under review, no way round the editor favours the head's unit or undoes a vote."""

from datetime import timedelta

import pytest

from handlers.people.second_office import give_consent
from models.people.actions.consent import ask_consent
from models.people.refusals import ConsentNeeded, RequestOutdated
from models.people.rules.consent import ConsentKind
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import ConsentRequest
from models.released import guarded_changes as guarded
from models.scoring.actions.score_table import review
from models.scoring.queries.score_table.changes import list_changes
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import Agreed, Ineligible, ProxySheet, Sheet
from models.shared.dates import local_date
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import is_set_aside
from tests.documents.minutes.minutes_helpers import words
from tests.meetings.meetings import living
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.conference.sitting_helpers import WHY, Sitting, score_units
from tests.voting.corrections.repair_helpers import confirm_from_home, join_deputy
from tests.voting.corrections.table_votes_helpers import Review


def record_ground(room, unit, ground):
    args = (room.way.period_id, room.unit(unit), ground, WHY)
    room.by(lambda s, me, now: guarded.change_ground(s, me, *args, now, is_lifted=False))


def ask(stage, attempt):
    """Return the request that an attempt leads to."""
    with pytest.raises(ConsentNeeded) as needed:
        attempt()
    assert needed.value.change.kind is ConsentKind.RANKING
    return stage.do(lambda session: ask_consent(session, needed.value.change, stage.clock()))


async def toggle_ground(head, sheet_id, why):
    await head.tap_data(f"agreeing.ground:{sheet_id}:1")
    await head.send(why)
    await head.tap("Xác nhận")


async def read_minutes(head, room):
    await head.tap_data(f"rollcall.minutes:{room.meeting.id}")
    return " ".join(words(head.files[-2][1]).split())


@pytest.mark.parametrize("ground", ["K.1", "K.5"])
def test_a_ground_needs_a_second_office_only_if_it_favours_the_head(either_stage, ground):
    stage, room = either_stage, Sitting(either_stage)
    record_ground(room, "Hải quan", ground)
    before = (room.read_units(), stage.period().version)

    request = ask(stage, lambda: record_ground(room, "Kho bạc", ground))
    assert (room.read_units(), stage.period().version) == before
    room.by(give_consent, request.id, who=DEPUTY)
    assert len(stage.rows(Ineligible)) == 2


@pytest.mark.in_ci
def test_a_request_lapses_with_the_version_that_it_was_weighed_on(stage):
    room = Sitting(stage)
    request = ask(stage, lambda: record_ground(room, "Kho bạc", "K.1"))
    room.by(review.record_agreed_points, room.sheet_id, "I.1.1", "99", WHY)

    with pytest.raises(RequestOutdated):
        room.by(give_consent, request.id, who=DEPUTY)


async def test_a_head_with_nobody_to_ask_records_any_ground(stage):
    head, way = await stage.head(), score_units(stage)
    way.open()
    await toggle_ground(head, way.sheet_of("Kho bạc"), WHY)

    assert (len(stage.rows(Ineligible)), stage.rows(ConsentRequest)) == (1, [])


async def test_the_minutes_name_a_ground_and_who_confirmed_it(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    room = Sitting(stage)
    await toggle_ground(head, room.sheet_id, WHY)
    assert ("có lợi cho" in living(head), stage.rows(Ineligible)) == (True, [])
    await confirm_from_home(deputy)
    await toggle_ground(head, room.sheet_id, "ghi nhầm")

    recorded, lifted = (await read_minutes(head, room)).split("Gỡ trường hợp K.1")
    assert f"Lý do: {WHY}. Đồng chí" in recorded.split("Ghi nhận trường hợp K.1")[1]
    assert "Lý do: ghi nhầm. Đồng chí" not in lifted
    assert "Lý do: ghi nhầm." in lifted


@pytest.mark.in_ci
async def test_a_rival_that_never_joined_loses_its_rank_only_with_a_second_office(stage):
    await stage.head()
    deputy, way = await join_deputy(stage), score_units(stage)
    way.open()
    (sheet,) = stage.rows(Sheet, id=way.sheet_of("Kho bạc"))
    day = local_date(stage.clock()) + timedelta(days=1)
    change = UnitRequest(ChangeKind.END, day, sheet.unit_id, unranked=True)

    guard = guarded.guard_unranking
    ask(stage, lambda: stage.do(lambda s: guard(s, way.head(s), 1, change, stage.clock())))
    assert stage.rows(Sheet, unranked=True) == []
    await confirm_from_home(deputy)
    assert [row.id for row in stage.rows(Sheet, unranked=True)] == [sheet.id]


def change_paper(room, step, total=949):
    way = room.way
    if step == "enter":
        room.by(guarded.enter_paper_sheet, way.sheet_id, way.paper(**{WHOLE: total}), 1)
    else:
        room.by(guarded.remove_paper_sheet, way.sheet_id, 1)


@pytest.mark.in_ci
@pytest.mark.parametrize(("step", "points"), [("enter", 949), ("remove", None)])
def test_a_paper_sheet_undoes_a_vote_only_with_a_second_office(either_stage, step, points):
    stage, room = either_stage, Review(either_stage)
    room.by(guarded.enter_paper_sheet, room.way.sheet_id, room.way.paper(), 0)
    room.vote_on_paper_total("951")

    request = ask(stage, lambda: change_paper(room, step))
    assert (request.details["voted"], request.details["is_favoured"]) == ([WHOLE], False)
    assert [row.points for row in stage.rows(Agreed)] == [951]
    room.by(give_consent, request.id, who=DEPUTY)

    changes = room.by(lambda session, _, now: list_changes(session, room.period_id, now.date()))
    assert [(x.old_points, x.new_points) for x in changes] == [(950, 951), (951, points)]


@pytest.mark.in_ci
def test_a_paper_sheet_is_corrected_alone_unless_that_favours_the_head(stage):
    room = Review(stage)
    way = room.way
    room.by(guarded.enter_paper_sheet, way.sheet_id, way.paper(**{WHOLE: 1000}), 0)

    assert ask(stage, lambda: change_paper(room, "enter", 1)).details["is_favoured"] is True
    change_paper(room, "enter", "999.5")
    assert [row.number for row in stage.rows(ProxySheet)] == [2]


async def test_the_minutes_say_that_a_paper_sheet_has_overwritten_a_voted_change(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    room = Review(stage)
    room.enter_sheet()
    room.vote_on_paper_total("951")
    await presses(head, f"proxy.drop:{room.way.sheet_id}")
    await head.tap("Xóa bản nhập thay")
    assert "951" in living(head)
    await confirm_from_home(deputy)

    minutes = await read_minutes(head, room)
    assert "Bản nhập thay được sửa hoặc xóa" in minutes
    assert "Xóa bản nhập thay của Bảo hiểm" in minutes


@pytest.mark.parametrize("is_changed", [True, False])
def test_a_failed_vote_replaces_only_the_approval_of_its_own_version(stage, is_changed):
    room = Review(stage)
    first = room.open_vote()
    room.decide(first)
    again = room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Biểu quyết lại")
    room.declare_revote(again)
    if is_changed:
        room.change_points()
    room.open(again)
    room.decide(again, "no")

    assert is_set_aside(room.motion(first)) is not is_changed
