"""Whatever an officer asks for, a decided fact changes only by a count or with a second office."""

from datetime import timedelta
from functools import partial
from types import SimpleNamespace

import pytest

from bot.commands.seat_consent import confirm_or_list
from bot.jobs.unattended_votes import settle_unattended_votes
from handlers.people import second_office
from handlers.toolkit import on
from handlers.toolkit.i18n import translator
from models.criteria.actions import add_version, adopt_version, copy_last_adopted_table
from models.elections.actions.election import record_elected_term
from models.people.actions.consent import record_consent
from models.people.refusals import NotForYou, NotYoursToConfirm
from models.people.tables import ConsentRequest, OfficeTerm
from models.record.tables import RecordEntry
from models.scoring.actions.cancelling import cancel_period
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.time_limits import Timer
from models.scoring.refusals import ApprovalOutdated, OtherOfficeNeeded
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import Agreed, Period, Reopening
from models.voting.actions.corrections import comparison
from models.voting.actions.corrections.comparison import keep_decisions
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.actions.score_table_votes import publish_table
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.actions.tellers import put_count
from models.voting.queries.deciding.score_table_votes import find_approval
from models.voting.queries.hall.provisional_results import is_provisional
from models.voting.refusals import AlreadyDecided, DecisionDiffers, WitnessNeeded
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import NO_WITNESS, Motion, MotionState, is_set_aside
from tests.elections.election_helpers import USUAL
from tests.honours.honours_helpers import FLAG, TWO, Honours
from tests.meetings.meetings import living
from tests.people.consents import actor, sees
from tests.record.record_helpers import checked
from tests.scoring.score_table.correcting_helpers import ask_own_correction
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.conference.criteria_helpers import (
    decide_criteria,
    edit_newest,
    list_states,
    make_table,
    open_vote,
    pack_adoption,
)
from tests.voting.corrections.repair_helpers import (
    DEPUTY,
    YES,
    confirm_from_home,
    elect_on_paper,
    join_deputy,
    list_elected_heads,
)
from tests.voting.corrections.table_votes_helpers import WHY, Review
from tests.voting.refusing import refused
from tests.voting.room import Room, SparseSitting
from tests.voting.sessions import SessionDriver
from tests.voting.witnesses import confirm_waiting_hands

ONE_TO_SEVEN = ["yes", *["no"] * 7]


async def leave_to_the_clock(stage, **time):
    stage.clock.advance(timedelta(**time))
    await settle_unattended_votes(stage.app.database, stage.clock)


def count_hands(sitting, motion):
    sitting.by(enter_remaining_hands, motion, ["yes"])
    sitting.count_or_ask(motion)
    return motion


def reject_table(stage):
    review = Review(stage)
    review.decide(review.open_vote(), "no")
    review.by(end_timer, review.period_id, Timer.OBJECTIONS)
    return review


@pytest.mark.parametrize("is_edited", [False, True])
async def test_a_rejected_table_is_locked_only_with_a_second_office(either_stage, is_edited):
    stage = either_stage
    head, deputy = await stage.head(), await join_deputy(stage)
    review = reject_table(stage)
    if is_edited:
        review.change_points()
    await stage.later(minutes=1)

    await presses(head, f"agreeing.agreed:{review.period_id}")
    assert "dù các đơn vị đã biểu quyết không thông qua" in living(head)
    assert stage.period().stage is Stage.REVIEW
    await deputy.send("/tasks")
    await deputy.tap("Cần đồng chí xác nhận")
    await deputy.tap("Tôi xác nhận")
    await stage.later(seconds=2)
    assert "không thông qua bảng điểm" in next(x for x in deputy.texts if "Đã thống nhất và" in x)
    await presses(head, f"agreeing.published:{review.period_id}")

    assert stage.period().stage is Stage.PUBLISHED
    assert "Các đơn vị đã biểu quyết và không thông qua bảng điểm" in living(head)


async def test_a_rejected_table_leads_to_a_new_vote(stage):
    head = await stage.head()
    review = reject_table(stage)
    await stage.later(minutes=1)

    await presses(head, f"ranking.show:{review.period_id}:0")
    for label in ("Biểu quyết lại", "Mở bỏ phiếu"):
        await head.tap(label)
    await head.enter("Đã giải trình thêm")
    await head.tap("Mở bỏ phiếu")
    review.decide(stage.rows(Motion, state=MotionState.OPEN)[0].id)
    await stage.later(minutes=1)
    await presses(head, f"agreeing.agreed:{review.period_id}")

    assert (stage.period().stage, stage.rows(ConsentRequest)) == (Stage.LOCKED, [])


@pytest.mark.parametrize("step", ["edit", "vote"])
async def test_a_request_to_lock_is_filed_once_and_ends_when_the_table_moves_on(stage, step):
    head, review = await stage.head(), reject_table(stage)
    await stage.later(minutes=1)
    await presses(head, f"agreeing.agreed:{review.period_id}")
    await presses(head, f"chair.lock:{review.meeting.id}")
    assert [request.state for request in stage.rows(ConsentRequest)] == ["waiting"]

    if step == "vote":
        review.open_vote(is_revote=True)
    else:
        sheet_id = review.way.sheet_of("Hải quan")
        await presses(head, f"agreeing.correct:{sheet_id}:1")
        await head.send(f"100 vì {WHY}")
        await head.tap_data(f"objections.record:{sheet_id}:1")

    assert [request.state for request in stage.rows(ConsentRequest)] == ["withdrawn"]


def test_a_table_that_was_locked_before_its_rejection_is_not_published(stage):
    review = Review(stage)
    review.lock()
    review.decide(review.open_vote(), "no")

    with refused(stage, ApprovalOutdated):
        review.by(publish_table, review.period_id)


async def test_an_approved_table_is_edited_only_with_a_second_office(stage):
    head, review = await stage.head(), Review(stage)
    review.decide(review.open_vote())
    await stage.later(minutes=1)
    sheet_id = review.way.sheet_of("Hải quan")

    await presses(head, f"agreeing.correct:{sheet_id}:1")
    await head.send(f"100 vì {WHY}")
    assert "Sửa và xin xác nhận" in head.buttons
    await head.tap_data(f"objections.record:{sheet_id}:1")

    assert "đã được các đơn vị biểu quyết thông qua" in living(head)
    assert (stage.rows(Agreed), review.read(find_approval)) == ([], TableApproval.APPROVED)


async def test_only_witnessed_hands_approve_a_table_that_changed_after_its_vote(stage):
    review = Review(stage)
    review.decide(review.open_vote())
    review.change_points()
    second = count_hands(review, review.open_vote())
    stage.clock.advance(timedelta(minutes=6))

    with refused(stage, WitnessNeeded):
        review.close_early(second)
    assert review.read(find_approval) is TableApproval.OUTDATED
    confirm_waiting_hands(stage)
    assert review.read(find_approval) is TableApproval.APPROVED


async def test_the_clock_closes_an_agreed_paper_count_and_records_the_term(either_stage):
    stage, sitting = either_stage, SessionDriver(either_stage)
    motion = elect_on_paper(sitting, "Kho bạc")
    stage.clock.set(sitting.motion(motion).closes_at)
    await leave_to_the_clock(stage, minutes=-1)
    assert sitting.motion(motion).state is MotionState.OPEN

    await leave_to_the_clock(stage, minutes=31)
    await leave_to_the_clock(stage, days=52)

    assert list_elected_heads(stage) == [sitting.unit("Kho bạc")]
    assert checked(stage)


@pytest.mark.in_ci
async def test_the_clock_leaves_a_count_on_which_the_tellers_differ(stage):
    sitting = SessionDriver(stage)
    motion = elect_on_paper(sitting, "Kho bạc")
    numbers = {"issued": 8, "collected": 8, "invalid": 0, "option:abstain": 0}
    sitting.by(put_count, motion, numbers | {"option:yes": 7, "option:no": 1}, who=DEPUTY)

    await leave_to_the_clock(stage, days=1)

    assert sitting.motion(motion).state is MotionState.OPEN


async def elect_by_hands(stage):
    head, member = await stage.head(), await stage.joins("Hải quan")
    room = Room(stage)
    options = room.unit_options("Kho bạc")
    motion = room.add(MotionKind.HEAD, VotingForm.OPEN, options=options, subject={"year": 2027})
    room.open(motion)
    return head, member, room, count_hands(room, motion)


@pytest.mark.in_ci
@pytest.mark.parametrize("is_answered", [True, False])
async def test_the_clock_asks_for_the_witness_and_records_the_term(either_stage, is_answered):
    stage = either_stage
    _, member, room, motion = await elect_by_hands(stage)
    await leave_to_the_clock(stage, hours=3)
    await stage.later(seconds=2)
    if is_answered:
        await member.tap("Đúng")
    await leave_to_the_clock(stage, days=3)
    assert stage.do(partial(is_provisional, motion_id=motion)) is not is_answered

    await leave_to_the_clock(stage, days=49)

    assert list_elected_heads(stage) == [room.unit("Kho bạc")]
    assert checked(stage)


async def test_an_elected_term_moves_by_a_merger_only_with_a_second_office(stage):
    deputy = await join_deputy(stage)
    head, member, room, motion = await elect_by_hands(stage)
    confirm_waiting_hands(stage)
    room.by(record_elected_term, motion, USUAL)
    await stage.later(days=1)
    winner, own = room.unit("Kho bạc"), room.unit("Cục Thuế")

    await presses(head, f"people.unit:1:{winner}")
    for label in ("Sáp nhập", "Thuế", "Ghi thay đổi"):
        await head.tap(label)
    assert "sẽ mất nhiệm kỳ này" in living(head)
    assert list_elected_heads(stage) == [winner]
    await confirm_from_home(deputy)
    await stage.later(hours=10)

    assert [x.unit_id for x in stage.rows(OfficeTerm, office="head", from_on=USUAL[0])] == [own]
    assert sees(member, "Đơn vị sau sáp nhập")
    assert len(stage.rows(RecordEntry, kind="elected")) == 2
    assert checked(stage)


def reject_criteria(stage, sitting):
    stage.do(lambda session: add_version(session, 1, make_table("Bảng mới"), stage.clock()))
    return decide_criteria(sitting, ONE_TO_SEVEN)


async def test_rejected_criteria_are_adopted_after_an_edit_only_with_a_second_office(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    votes = SessionDriver(stage)
    reject_criteria(stage, votes)
    await stage.later(minutes=1)

    await presses(head, pack_adoption(stage, edit_newest(votes)))
    assert "khác bảng các đơn vị đã biểu quyết" in living(head)
    assert "adopted" not in list_states(stage)
    await confirm_from_home(deputy)

    assert list_states(stage)[-1] == "adopted"


async def test_the_head_alone_keeps_the_old_criteria_after_a_rejected_revision(stage):
    head, votes = await stage.head(), SessionDriver(stage)
    reject_criteria(stage, votes)
    await stage.later(minutes=1)
    kept = votes.by(lambda *args: copy_last_adopted_table(*args).id, 1, 2027)

    await presses(head, pack_adoption(stage, kept))

    assert (list_states(stage)[-1], stage.rows(ConsentRequest)) == ("adopted", [])


@pytest.mark.in_ci
async def test_unwitnessed_hands_do_not_pass_rejected_criteria(stage):
    review = Review(stage)
    reject_criteria(stage, review)
    second = count_hands(review, open_vote(review, is_revote=True))

    await review.run_out(second)

    assert (review.motion(second).void_why, list_states(stage)) == (NO_WITNESS, ["draft"])


def test_an_administrator_does_not_replace_voted_criteria(stage):
    votes = SessionDriver(stage)
    decide_criteria(votes, YES)

    def adopt(year, session):
        table, now = make_table("Bảng của cấp trên") | {"year": year}, stage.clock()
        work = partial(adopt_version, session, add_version(session, 1, table, now), now, None)
        keep_decisions(session, None, [1], now, work)

    stage.do(partial(adopt, 2028))
    with refused(stage, DecisionDiffers):
        stage.do(partial(adopt, 2027))


async def test_a_ballot_and_a_cell_are_not_compared(stage, monkeypatch):
    head, sitting, readings = await stage.head(), SessionDriver(stage), []
    motion = sitting.add(MotionKind.QUICK, VotingForm.OPEN)
    sitting.open(motion)
    await stage.later(seconds=2)
    read = comparison.read_decided_facts
    monkeypatch.setattr(comparison, "read_decided_facts", lambda *x: readings.append(x) or read(*x))

    await presses(head, f"ballot.show:{motion}")
    readings.clear()  # the command that drew her card was compared
    await head.tap("Đồng ý")
    assert (len(sitting.open_votes(motion)), readings) == (1, [])
    await head.tap_data(f"voting.count:{motion}")
    assert len(readings) == 1


async def ask_for_correction(stage):
    await join_deputy(stage)
    member, review = await stage.joins("Hải quan"), Review(stage)
    review.lock()
    review.by(ask_own_correction, review.sheet_id, "I.1.1", "80", WHY)
    return member, review, stage.rows(ConsentRequest)[0]


async def test_any_unit_confirms_after_three_working_days(stage):
    member, review, request = await ask_for_correction(stage)
    await stage.later(days=3)
    with refused(stage, NotYoursToConfirm):
        review.by(record_consent, request.id, who="Hải quan")

    await stage.later(days=10)
    for label in ("Xem đề nghị", "Xác nhận sửa điểm"):
        await member.tap(label)

    assert [row.points for row in stage.rows(Agreed)] == [80]
    assert stage.rows(ConsentRequest)[0].state == "given"


@pytest.mark.parametrize("is_overdue", [False, True])
async def test_a_correction_that_waited_in_0_6_0_is_confirmed_by_the_same_units(
    either_stage, is_overdue
):
    stage = either_stage
    _, review, request = await ask_for_correction(stage)
    stage.do(lambda session: session.delete(session.get_one(ConsentRequest, request.id)))
    confirm = partial(review.by, confirm_correction, review.period_id, request.details["reopening"])
    with refused(stage, OtherOfficeNeeded):
        confirm()
    with refused(stage, NotForYou):
        confirm(who="Hải quan")
    await stage.later(days=13 if is_overdue else 0)
    confirm(who="Hải quan" if is_overdue else DEPUTY)

    assert [row.points for row in stage.rows(Agreed)] == [80]
    assert [(x.state, x.units, x.details) for x in stage.rows(ConsentRequest)] == [
        ("given", request.units, request.details)
    ]


def test_only_registered_routes_are_exempt_from_the_comparison():
    writing = {route for table in second_office._TABLES.values() for route in table}
    compared = {route for _, route in second_office._PLAIN}

    light = {name for name, traits in on.TRAITS.items() if traits.light}
    assert writing - compared - light == second_office._BALLOTS_AND_CELLS


async def test_the_operator_sees_and_confirms_a_correction(stage, monkeypatch):
    member, _, request = await ask_for_correction(stage)
    monkeypatch.setattr("bot.commands.seat_consent.read_time", stage.clock)

    (line,) = stage.do(lambda session: confirm_or_list(session, None, translator("vi")))
    assert "Kho bạc Nhà nước tỉnh: I.1.1 → 80" in line
    stage.do(lambda session: second_office.give_consent(session, None, request.id, stage.clock()))
    await stage.later(seconds=2)

    assert stage.rows(Reopening)[0].confirmed_at is not None
    assert sees(member, "quản trị viên")


@pytest.mark.in_ci
def test_a_plain_second_vote_that_was_open_at_an_upgrade_replaces_the_first(stage):
    year = Honours(stage, TWO)
    first = year.voted("Cục Thuế", FLAG)
    second = year.votes("Cục Thuế", FLAG, 1, again=True)

    def forget_first_vote(session):
        row = session.get_one(Motion, second)
        row.replaces_id, row.replaces_why = None, ""

    stage.do(forget_first_vote)
    year.close_early(second)

    assert is_set_aside(year.motion(first))
    assert year.proposal("Cục Thuế").state == "withdrawn"
    assert "Lý do: Các đơn vị biểu quyết lại" in checked(stage)


@pytest.mark.parametrize("first_form", [VotingForm.OPEN, VotingForm.SECRET])
def test_a_plain_second_vote_is_not_opened(stage, first_form):
    year = Honours(stage, TWO)
    year.voted("Cục Thuế", FLAG, form=first_form)

    with pytest.raises(AlreadyDecided):
        year.voted("Cục Thuế", FLAG)


async def test_a_member_sees_who_joined_for_another_unit_and_who_invited_them(stage):
    await stage.head()
    deputy, member = await join_deputy(stage), await stage.joins("Hải quan")

    await presses(member, f"seats.show:1:{SparseSitting(stage).unit('Hải quan')}")

    (line,) = (x for x in living(member).split("\n\n") if DEPUTY in x)
    assert actor(deputy).name in line
    assert "mời" in line


def cancel_period_among_other_changes(stage, monkeypatch, changes):
    """Cancel a period while somebody else changes the facts during so many attempts."""
    sitting = SessionDriver(stage)
    period_id = stage.open_period()
    attempts = []

    def read_facts(*_):
        version = min(len(attempts), changes)
        return SimpleNamespace(cluster_id=1, version=version, list_changed_kinds=list_no_kinds)

    def list_no_kinds(_facts):
        return set()

    def list_differences(_session, _me, old, new, _today):
        return [] if old == new else [{"kind": "table"}]

    def cancel(session, me, now):
        def work():
            attempts.append(now)
            cancel_period(session, me, period_id, now)

        keep_decisions(session, me, [1], now, work)

    monkeypatch.setattr(comparison, "read_decided_facts", read_facts)
    monkeypatch.setattr(comparison, "list_differences", list_differences)
    sitting.by(cancel)


@pytest.mark.in_ci
def test_work_is_tried_again_if_the_difference_was_somebody_elses(flat, monkeypatch):
    cancel_period_among_other_changes(flat, monkeypatch, changes=2)

    assert [period.stage for period in flat.rows(Period)] == [Stage.CANCELLED]


@pytest.mark.in_ci
def test_work_is_refused_if_the_facts_change_during_every_attempt(flat, monkeypatch):
    with pytest.raises(DecisionDiffers):
        cancel_period_among_other_changes(flat, monkeypatch, changes=3)

    assert [period.stage for period in flat.rows(Period)] == [Stage.SCORING]
