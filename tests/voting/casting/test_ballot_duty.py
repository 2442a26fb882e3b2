"""Voting is a duty: on the home card first, reminded of, met by the last vote."""

from datetime import timedelta

from sqlalchemy import func
from sqlmodel import select

from models.people.tables import Role
from models.reminders.queries import list_all_duties, load_snapshots
from models.reminders.rules.plan import list_reminder_items
from models.shared.duties import DutyKind
from models.shared.messaging_tables import Alarm, Letter
from models.voting.actions import casting
from models.voting.actions import open_votes as run
from models.voting.rules.motion import Absent, MotionKind, MotionTerms, OwnUnitRule, VotingForm
from tests.voting.sessions import USUAL, SessionDriver

VOTER = "Hải quan"
DAYS = 24 * 60


def owed(sitting, unit=None):
    """(left, all) of the ballots that units owe, or of one."""
    stage = sitting.stage
    open_duties = stage.do(lambda s: list_all_duties(s, [sitting.cluster_id_in(s)], stage.clock()))
    return [
        (duty.about["left"], duty.about["all"])
        for duty in open_duties
        if duty.kind is DutyKind.BALLOT and (unit is None or duty.unit_id == sitting.unit(unit))
    ]


async def test_one_duty_for_each_unit_and_opening_until_all_is_cast(stage):
    sitting = SessionDriver(stage)
    motions = [sitting.add(), sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN), sitting.add()]
    assert not owed(sitting)
    sitting.open()
    assert owed(sitting) == [(3, 3)] * 8
    sitting.cast(motions[0], VOTER, "yes")
    assert owed(sitting, VOTER) == [(2, 3)]
    sitting.cast(motions[0], VOTER, "no")
    sitting.cast(motions[1], VOTER, "no")
    assert owed(sitting, VOTER) == [(1, 3)]
    sitting.cast(motions[2], VOTER, "no")
    assert not owed(sitting, VOTER)
    assert len(owed(sitting)) == 7

    stage.clock.advance(timedelta(hours=1))
    assert not owed(sitting)
    await sitting.count()
    assert not owed(sitting)


async def test_it_is_due_when_the_first_vote_ends_that_is_not_cast(stage):
    sitting = SessionDriver(stage)
    first, second = sitting.add(), sitting.add()
    sitting.open()
    later = sitting.motion(first).closes_at + timedelta(hours=5)
    sitting.by(run.extend_vote, first, later)

    def due(unit):
        open_duties = stage.do(
            lambda s: list_all_duties(s, [sitting.cluster_id_in(s)], stage.clock())
        )
        return next(duty.due_at for duty in open_duties if duty.unit_id == sitting.unit(unit))

    assert due(VOTER) == sitting.motion(second).closes_at
    sitting.cast(second, VOTER, "yes")
    assert due(VOTER) == later
    await sitting.run_out(second)
    assert {due(VOTER), due("Kho bạc")} == {later}


async def test_a_cast_that_gives_its_unit_a_later_deadline_loses_no_reminder_of_it(either_stage):
    sitting = SessionDriver(either_stage)
    extended, other = sitting.add(), sitting.add()
    sitting.open()
    sitting.by(run.extend_vote, extended, either_stage.clock() + timedelta(days=4))
    await either_stage.later(seconds=2)

    sitting.cast(other, VOTER, "yes")

    (alarm,) = either_stage.rows(Alarm, cluster_id=sitting.cluster_id)
    assert alarm.at == alarm.ran_until == either_stage.clock()


async def test_a_cast_waits_for_no_alarm_and_its_letter_is_edited_after_a_restart(postgresql_stage):
    stage = postgresql_stage
    await stage.joins(VOTER)
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open()
    await stage.later(seconds=2)
    unit_id, voter = sitting.unit(VOTER), sitting.voter(VOTER)[0].id
    assert stage.rows(Letter, kind="ballot-open", person_id=voter)[0].open

    def cast(session):
        session.exec(select(func.set_config("lock_timeout", "1s", True)))
        me, now = sitting.actor(session, VOTER), stage.clock()
        casting.cast_vote(session, me, motion, unit_id, ["yes"], now, stage.rng, informed=True)

    with stage.database.engine.begin() as reminder_job:
        reminder_job.execute(select(Alarm).with_for_update())
        stage.do(cast)
    await stage.restart()

    (letter,) = stage.rows(Letter, kind="ballot-open", person_id=voter)
    assert (letter.open, letter.tells) == (False, [])


async def test_nobody_is_asked_who_cannot_vote(stage):
    sitting = SessionDriver(stage)
    subject = {"unit": sitting.unit(VOTER), "honour": "CTD_CP"}
    terms = MotionTerms(USUAL.thresholds, own_unit=OwnUnitRule.EXCLUDED)
    sitting.add(MotionKind.HONOUR, terms=terms, subject=subject)
    sitting.add(form=VotingForm.PAPER)
    sitting.open()

    assert not owed(sitting, VOTER)
    assert owed(sitting, "Kho bạc") == [(1, 1)]


async def test_a_void_vote_is_owed_no_more(stage):
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open()
    sitting.by(run.void_vote, motion, "Nhầm danh sách")

    assert not owed(sitting)


async def test_home_says_it_first_and_leads_to_it(stage):
    phone = await stage.joins(VOTER)
    stage.open_period(days=0)
    sitting = SessionDriver(stage)
    motions = [sitting.add() for _ in range(6)]
    sitting.open(minutes=3 * DAYS)
    for motion in motions[:3]:
        sitting.cast(motion, VOTER, "yes")
    await stage.later(seconds=2)
    await phone.send("/home")

    assert "Bỏ phiếu: còn 3/6 nội dung" in phone.card.splitlines()[0]
    assert phone.buttons[0] == "Bỏ phiếu"
    await phone.tap("Bỏ phiếu")
    assert phone.data("Đồng ý").startswith(f"ballot.pick:{motions[3]}:")


async def test_the_person_on_the_roll_is_reminded_and_nobody_else_of_the_unit(stage):
    leader = await stage.joins(VOTER)
    officer = await stage.joins(VOTER, Role.OFFICER)
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open(minutes=4 * DAYS)
    await stage.later(hours=1)
    text_count = len(officer.texts)
    assert "Mời biểu quyết" in leader.text
    await stage.later(days=1)

    assert "Biểu quyết: Nội dung 1" in leader.text
    [notice] = officer.texts[text_count:]  # her unit is the deputy, and the head has not joined
    assert notice.startswith("Không gửi được tin cho Cụm trưởng")
    sitting.cast(motion, VOTER, "no")
    await stage.later(seconds=2)
    assert "✅ Đã xong: Biểu quyết: Nội dung 1" in leader.texts
    told = len(leader.texts)
    await stage.later(days=1)
    await stage.later(days=1)

    assert len(leader.texts) == told


async def test_the_voter_is_reminded_whatever_audience_the_schedule_names(stage):
    await stage.joins(VOTER)
    await stage.joins(VOTER, Role.OFFICER)
    sitting = SessionDriver(stage)
    sitting.add()
    sitting.open(minutes=4 * DAYS)

    cluster, unit = sitting.cluster_id, sitting.unit(VOTER)

    def asked(session):
        book = load_snapshots(session, [cluster], stage.clock())[cluster]
        later = stage.clock() + timedelta(days=3, hours=6)
        return {
            person.person_id: [
                item.own for item in list_reminder_items([book], person.person_id, later)
            ]
            for person in book.people
            if person.unit_id == unit
        }

    voter = sitting.voter(VOTER)[0].id
    assert {person: own for person, own in stage.do(asked).items() if own} == {voter: [True]}


async def test_the_letter_is_edited_once_all_is_cast_and_not_sent_if_it_was(stage):
    early = await stage.joins("Kho bạc")
    phone = await stage.joins(VOTER)
    sitting = SessionDriver(stage)
    first, second = sitting.add(), sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN)
    sitting.open()
    sitting.cast(first, "Kho bạc", "yes")
    sitting.cast(second, "Kho bạc", "yes")
    await stage.later(seconds=2)

    assert not any("Đã mở bỏ phiếu" in text for text in early.texts)
    assert "Đã mở bỏ phiếu" in phone.text
    assert "1. Nội dung 1 · Bỏ phiếu kín\n2. Nội dung 2" in phone.text
    assert "Đã bỏ phiếu 0/2" in phone.text
    voter = sitting.voter(VOTER)[0].id
    (letter,) = stage.rows(Letter, kind="ballot-open", person_id=voter)
    assert letter.open
    assert letter.tells
    sitting.cast(first, VOTER, "yes")
    sitting.cast(second, VOTER, "yes")
    await stage.later(seconds=2)
    assert "Đã bỏ phiếu 2/2" in next(text for text in phone.texts if "Đã mở bỏ phiếu" in text)


async def test_a_letter_of_one_motion_that_is_over_says_so(stage):
    phone = await stage.joins(VOTER)
    sitting = SessionDriver(stage)
    motion = sitting.add(title="Thông qua quy chế")
    sitting.open()
    await stage.later(seconds=2)
    assert phone.data("🗳 Bỏ phiếu") == f"ballot.show:{motion}"
    await stage.later(hours=2)
    await stage.later(seconds=2)

    assert any(text.startswith("Thông qua quy chế\nĐã kết thúc") for text in phone.texts)


async def test_a_vote_among_those_present_asks_no_absent_unit(stage):
    sitting = SessionDriver(stage)
    sitting.add()
    sitting.open()
    stage.do(lambda s: absent_allowed(s, Absent.NONE))

    assert not owed(sitting)


def absent_allowed(session, absent):
    from models.voting.tables import Motion

    for motion in session.exec(select(Motion)).all():
        motion.terms = {**motion.terms, "absent": absent.value}
