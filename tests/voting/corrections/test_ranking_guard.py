"""Under review, no way round the editor favours the head's unit or undoes a vote."""

from decimal import Decimal

import pytest

from handlers.people.second_office import give_consent
from models.people.refusals import RequestOutdated
from models.people.rules.consent import ConsentState
from models.people.tables import ConsentRequest
from models.scoring.actions.score_table import review
from models.scoring.queries.score_table.changes import list_changes
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import Agreed, Ineligible, ProxySheet, Sheet
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import is_set_aside
from tests.documents.minutes.minutes_helpers import words
from tests.meetings.meetings import living
from tests.people.repairs_helpers import count_taps
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.conference.sitting_helpers import WHY, Sitting, score_units
from tests.voting.corrections.repair_helpers import confirm_from_home, join_deputy
from tests.voting.corrections.table_votes_helpers import Review


def read_request(stage):
    """Return the one request that waits for a second office, and the change that it shows."""
    (request,) = stage.rows(ConsentRequest, state=ConsentState.WAITING)
    (change,) = request.details["differences"]
    assert change["kind"] == "ranking"
    return request, change


async def toggle_ground(head, sheet_id, why, ground=1):
    await head.tap_data(f"agreeing.ground:{sheet_id}:{ground}")
    await head.send(why)
    await head.tap("Xác nhận")


async def read_minutes(head, room):
    await head.tap_data(f"rollcall.minutes:{room.meeting.id}")
    return " ".join(words(head.files[-2][1]).split())


@pytest.mark.parametrize("ground", [1, 5])
async def test_a_ground_needs_a_second_office_only_if_it_favours_the_head(either_stage, ground):
    stage = either_stage
    head, room = await stage.head(), Sitting(stage)
    await toggle_ground(head, room.way.sheet_of("Hải quan"), WHY, ground)
    before = (room.read_units(), stage.period().version)

    await toggle_ground(head, room.sheet_id, WHY, ground)
    request, _ = read_request(stage)
    assert (room.read_units(), stage.period().version) == before
    room.by(give_consent, request.id, who=DEPUTY)
    assert [row.ground for row in stage.rows(Ineligible)] == [f"K.{ground}"] * 2


@pytest.mark.in_ci
async def test_a_request_lapses_with_the_version_that_it_was_weighed_on(stage):
    head, room = await stage.head(), Sitting(stage)
    await toggle_ground(head, room.sheet_id, WHY)
    request, _ = read_request(stage)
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
    head, deputy, way = await stage.head(), await join_deputy(stage), score_units(stage)
    way.open()
    sheet_id = way.sheet_of("Kho bạc")
    await presses(head, f"ranking.show:{way.period_id}")

    await count_taps(head, "Kho bạc", "Sửa đơn vị", "Giải thể, rời cụm", "không xếp hạng")
    assert read_request(stage)[1]["is_favoured"] is True
    assert stage.rows(Sheet, unranked=True) == []
    await confirm_from_home(deputy)
    assert [row.id for row in stage.rows(Sheet, unranked=True)] == [sheet_id]


async def enter_paper(head, way, total):
    await presses(head, f"proxy.show:{way.sheet_id}")
    await head.send(total)
    await head.tap("Lưu")


async def remove_paper(head, way):
    await presses(head, f"proxy.drop:{way.sheet_id}")
    await head.tap("Xóa bản nhập thay")


@pytest.mark.in_ci
@pytest.mark.parametrize("points", [949, None], ids=["enter", "remove"])
async def test_a_paper_sheet_undoes_a_vote_only_with_a_second_office(either_stage, points):
    stage = either_stage
    head, room = await stage.head(), Review(stage)
    await enter_paper(head, room.way, "950")
    room.vote_on_paper_total("951")

    await (enter_paper(head, room.way, str(points)) if points else remove_paper(head, room.way))
    request, change = read_request(stage)
    assert (change["voted"], change["is_favoured"]) == ([WHOLE], False)
    assert [row.points for row in stage.rows(Agreed)] == [951]
    room.by(give_consent, request.id, who=DEPUTY)

    changes = room.by(lambda session, _, now: list_changes(session, room.period_id, now.date()))
    assert [(x.old_points, x.new_points) for x in changes] == [(950, 951), (951, points)]


@pytest.mark.in_ci
async def test_a_paper_sheet_is_corrected_alone_unless_that_favours_the_head(stage):
    head, way = await stage.head(), Review(stage).way
    await enter_paper(head, way, "1000")

    await enter_paper(head, way, "tổng 1")
    assert read_request(stage)[1]["is_favoured"] is True
    assert way.sheet.points == 1000

    await enter_paper(head, way, "999,5")
    assert [row.number for row in stage.rows(ProxySheet)] == [2]
    assert way.sheet.points == Decimal("999.5")


async def test_the_minutes_say_that_a_paper_sheet_has_overwritten_a_voted_change(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    room = Review(stage)
    room.enter_sheet()
    room.vote_on_paper_total("951")
    await remove_paper(head, room.way)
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
