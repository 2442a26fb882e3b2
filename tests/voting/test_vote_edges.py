"""Where votes meet something else: messages, a meeting's end, another person, other keys."""

import json
from datetime import date, timedelta

import pytest
from sqlmodel import select

from bot.turns import inbox
from models.meetings.actions import rollcall
from models.people.tables import Account, Mandate, Role
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.messaging_tables import Inbox
from models.voting.actions import motion as agenda_motion
from models.voting.actions import open_votes, opening, tellers
from models.voting.actions.agenda import appoint_proxy
from models.voting.ballot_sealing import StoreAway
from models.voting.queries.preparing.opening import load_opening
from models.voting.queries.running.open_votes import load_vote_board
from models.voting.refusals import (
    FurtherRoundFixed,
    KeyStoreFailed,
    MotionChanged,
    NoAgreedTable,
    SubjectNeeded,
)
from models.voting.rules.motion import (
    Base,
    MotionKind,
    MotionTerms,
    Op,
    QuorumOn,
    Threshold,
    VotingForm,
)
from models.voting.rules.motion_edits import MotionPart
from models.voting.tables import MotionState
from tests.meetings.meetings import STARTS, Gathering
from tests.scoring.one_moment_helpers import together
from tests.voting.casting.ballot_helpers import VOTER, opened, ready
from tests.voting.sessions import SessionDriver

HALF = MotionTerms((Threshold(Op.MORE_THAN, 1, 2, Base.VALID),))
OF_PRESENT = MotionTerms(
    (Threshold(Op.MORE_THAN, 1, 2, Base.PRESENT),),
    quorum=(1, 2),
    quorum_on=QuorumOn.PRESENCE,
)


# -- what the platform shows or brings -----------------------------------------------------------


def test_of_what_a_message_answers_nothing_is_written_down(stage):
    """A reply carries the message it answers: the card, with a choice that is not cast yet."""
    card = {"message_id": 7, "text": "Lựa chọn: Không đồng ý", "chat": {"id": 5}, "date": 1}
    message = {
        "message_id": 8,
        "chat": {"id": 5, "type": "private"},
        "from": {"id": 5, "is_bot": False, "first_name": "A"},
        "date": 2,
        "text": "ý kiến",
        "reply_to_message": card,
        "quote": {"text": "Không đồng ý", "position": 0},
        "external_reply": {"origin": {}, "text": "Không đồng ý"},
    }
    pinned = {**{key: message[key] for key in ("message_id", "chat", "from", "date")},
              "pinned_message": card}  # fmt: skip
    raws = [{"update_id": 901, "message": message}, {"update_id": 902, "message": pinned}]
    stage.do(lambda session: inbox.store_updates(session, raws, stage.clock()))

    bodies = [row.body for row in stage.rows(Inbox) if row.update_id in (901, 902)]
    assert len(bodies) == 2
    assert json.loads(bodies[0])["message"]["text"] == "ý kiến"
    assert "ồng ý" not in "".join(bodies)


@pytest.mark.telegram  # about what Telegram sends with a press
async def test_of_the_card_that_is_pressed_nothing_is_written_down(stage):
    """A press carries its message: the choice read back, and every button of it."""
    phone, sitting = await ready(stage)
    motion = sitting.add()
    await opened(stage, phone, sitting)
    await phone.tap_data(f"ballot.show:{motion}")
    await phone.tap("Không đồng ý")
    assert "Xác nhận: Không đồng ý" in phone.buttons
    await phone.tap("Xác nhận", settle=False)
    raws = await stage.pull()
    assert "Không đồng ý" in json.dumps(raws, ensure_ascii=False)  # so it comes from Telegram

    stage.do(lambda session: inbox.store_updates(session, raws, stage.clock()))

    (body,) = [row.body for row in stage.rows(Inbox) if row.done_at is None]
    assert json.loads(body)["callback_query"]["data"].startswith("ballot.cast:")
    assert "ồng ý" not in body
    assert "reply_markup" not in body


def count_shown_choices(phone):
    return sum(
        "Xác nhận: " in str(post.data) or "Lựa chọn:" in str(post.data) for post in phone.posts
    )


@pytest.mark.parametrize("title", ["Ngắn", "Nội dung dài " * 9], ids=["marked", "read back"])
async def test_a_card_that_is_left_behind_shows_no_choice(stage, title):
    """Something is typed, or a letter's button pressed: the choice does not stay in the chat."""
    phone, sitting = await ready(stage)
    motion = sitting.add(title=title)
    await opened(stage, phone, sitting)
    letter = max(phone.chat.posts)
    way = phone.data("🗳 Bỏ phiếu")
    await phone.tap("🗳 Bỏ phiếu")
    await phone.tap("Không có ý kiến")
    assert count_shown_choices(phone) == 1
    await phone.send("gì đó")
    assert count_shown_choices(phone) == 1
    await phone.tap_data(way, letter)
    assert not count_shown_choices(phone)

    await phone.tap("Không có ý kiến")
    await phone.send("/start")
    assert not count_shown_choices(phone)
    assert not sitting.envelopes(motion)


# -- the meeting ----------------------------------------------------------------------------------


def at_the_meeting(stage, *there):
    """A session of a meeting that goes on, with these units there."""
    gathering = Gathering(stage)
    sitting = SessionDriver(stage, meeting_id=gathering.id)
    stage.clock.advance(STARTS - stage.clock())
    gathering.by(rollcall.open_roll, gathering.id, None)
    for name in there:
        gathering.by(rollcall.check_in, gathering.id, gathering.unit(name), 0, who=name)
    return gathering, sitting


async def test_a_person_who_was_there_when_the_meeting_ended_counts_as_present(either_stage):
    """Else a head who ends the meeting first makes a majority of those present out of a few."""
    names = [name for _, name in SessionDriver(either_stage).units()]
    gathering, sitting = at_the_meeting(either_stage, *names)
    motion = sitting.add(form=VotingForm.OPEN, terms=OF_PRESENT)
    sitting.open(minutes=30)
    for name in names[:4]:
        sitting.cast(motion, name, "yes")
    gathering.by(rollcall.end_meeting, gathering.id)

    def shown(session):
        me = sitting.actor(session, sitting.head)
        return load_vote_board(session, me, motion, either_stage.clock()).present

    assert either_stage.do(shown) == 8
    ended_motion = await sitting.run_out(motion)

    assert ended_motion.state is MotionState.CLOSED
    assert ended_motion.result["sizes"]["present"] == len(names) == 8
    assert ended_motion.result["elected"] == []


async def test_a_vote_that_was_opened_after_the_meeting_counts_who_takes_part(stage):
    names = [name for _, name in SessionDriver(stage).units()]
    gathering, sitting = at_the_meeting(stage, *names)
    stage.clock.advance(timedelta(minutes=30))
    gathering.by(rollcall.end_meeting, gathering.id)
    stage.clock.advance(timedelta(hours=1))
    motion = sitting.add(
        form=VotingForm.OPEN, terms=MotionTerms(OF_PRESENT.thresholds, quorum=OF_PRESENT.quorum)
    )
    sitting.open(minutes=30)
    for name in names[:4]:
        sitting.cast(motion, name, "yes")
    result = (await sitting.run_out(motion)).result

    assert result["sizes"]["present"] == 4
    assert result["elected"] == ["yes"]


async def test_paper_ballots_are_entered_after_the_meeting(stage):
    names = [name for _, name in SessionDriver(stage).units()]
    gathering, sitting = at_the_meeting(stage, *names)
    motion = sitting.add(form=VotingForm.PAPER, terms=OF_PRESENT)
    sitting.open(minutes=30)
    gathering.by(rollcall.end_meeting, gathering.id)
    stage.clock.advance(timedelta(hours=1))
    numbers = {"issued": 4, "collected": 4, "invalid": 0, "written": 0, "option:yes": 4,
               "option:no": 0, "option:abstain": 0}  # fmt: skip
    for who in names[:2]:
        sitting.by(tellers.put_count, motion, numbers, who=who)
    sitting.close_early(motion)

    result = sitting.motion(motion).result
    assert result["sizes"]["present"] == 8
    assert result["elected"] == []


# -- two people at one moment ---------------------------------------------------------------------


@pytest.fixture
def pg_stage(postgresql_stage):
    """Each transaction has a connection of its own, so that two can be open at once."""
    return postgresql_stage


def opens(sitting, motion, version):
    """The head's press as its handler serves it: first the preview is read, then it is opened."""

    def work(session):
        me, now = sitting.actor(session, sitting.head), sitting.stage.clock()
        load_opening(session, me, sitting.id, now)
        return opening.open_motions(
            session, sitting.stage.keys, me, sitting.id, {motion: version},
            now + timedelta(hours=1), now, sitting.stage.rng,
        )  # fmt: skip

    return work


async def test_a_motion_changed_at_the_last_moment_is_not_opened_as_it_was(pg_stage):
    sitting = SessionDriver(pg_stage)
    motion = sitting.add(title="Như trên màn hình")

    def change(session):
        me = sitting.actor(session, sitting.head)
        agenda_motion.change_motion(
            session, me, motion, 1, MotionPart.TITLE, "Khác hẳn", pg_stage.clock()
        )

    outcome = together(pg_stage, change, opens(sitting, motion, 1))

    assert isinstance(outcome, MotionChanged)
    assert sitting.motion(motion).state is MotionState.DRAFT


async def test_two_of_the_heads_people_open_at_one_moment(pg_stage):
    sitting = SessionDriver(pg_stage)
    motion = sitting.add()
    work = opens(sitting, motion, 1)
    outcome = together(pg_stage, work, work)

    assert outcome == 1
    assert len(pg_stage.keys.list_seals()) == 1
    assert sitting.motion(motion).seal == pg_stage.keys.list_seals()[0]


# -- keys -----------------------------------------------------------------------------------------


async def test_a_store_that_is_away_is_not_begun_anew(stage):
    """Else the votes that are open would find no key in the new one, and would be void."""
    sitting = SessionDriver(stage)
    first = sitting.add()
    sitting.open()
    sitting.cast_all(first, *["yes"] * 8)
    root = stage.keys.root
    away = root.rename(root.with_name("away"))
    root.mkdir()
    second = sitting.add()
    with pytest.raises(KeyStoreFailed):
        sitting.open(second)
    root.rmdir()
    away.rename(root)
    sitting.open(second)
    ended_motion = await sitting.run_out(first)

    assert ended_motion.state is MotionState.CLOSED
    assert ended_motion.result["votes"]["yes"] == 8


async def test_a_key_that_opens_nothing_is_a_lost_one(stage):
    """A file of the right length and the wrong content: no vote is called invalid for it."""
    sitting = SessionDriver(stage)
    motion = sitting.add()
    sitting.open()
    sitting.cast_all(motion, *["yes"] * 8)
    (stage.keys.root / f"{sitting.motion(motion).seal}.key").write_bytes(bytes(range(32)))
    ended_motion = await sitting.run_out(motion)

    assert (ended_motion.state, ended_motion.void_why) == (MotionState.VOID, "key_lost")
    assert sitting.ballots(motion) == []


async def test_a_key_that_cannot_be_removed_holds_up_no_other(stage, monkeypatch):
    sitting = SessionDriver(stage)
    motions = [sitting.add(), sitting.add()]
    sitting.open()
    for motion in motions:
        sitting.by(open_votes.void_vote, motion, "Nhầm nội dung")
    stuck = min(stage.keys.list_seals())
    before = stage.keys.destroy

    def destroy(seal):
        if seal == stuck:
            raise StoreAway
        before(seal)

    monkeypatch.setattr(stage.keys, "destroy", destroy)
    await sitting.count()

    assert stage.keys.list_seals() == [stuck]


def test_only_our_own_leftovers_are_swept(stage):
    root = stage.keys.root
    root.mkdir(exist_ok=True)
    ours, theirs = root / ".abcd_123", root / ".env"
    for path in (ours, theirs, root / ".gitignore"):
        path.write_bytes(b"x" * 32)
    stage.keys.sweep(timedelta(0))

    assert not ours.exists()
    assert theirs.read_bytes() == b"x" * 32


# -- further rounds -------------------------------------------------------------------------------


async def tied(stage):
    """Three who stand for head, two of them with equally many votes; the motion, the keys."""
    sitting = SessionDriver(stage)
    options = sitting.unit_options("Cục Hải quan", "Kho bạc", "Cục Thống kê")
    first = sitting.add(MotionKind.HEAD, options=options, terms=HALF)
    sitting.open()
    keys = [option.key for option in options]
    sitting.cast_all(first, *([keys[0]] * 3 + [keys[1]] * 3 + [keys[2]] * 2))
    await sitting.run_out(first)
    return sitting, first


def round_after(sitting, motion):
    return sitting.stage.do(
        lambda session: open_votes.draft_next_round(
            session, sitting.actor(session, sitting.head), motion
        )
    )


async def test_a_void_round_is_prepared_again(stage):
    sitting, first = await tied(stage)
    second = round_after(sitting, first)
    sitting.open(second)
    assert round_after(sitting, first) == second
    await sitting.run_out(second)  # nobody comes
    assert sitting.motion(second).state is MotionState.VOID
    third = round_after(sitting, first)

    assert third != second
    assert sitting.motion(third).state is MotionState.DRAFT
    assert (sitting.motion(third).round, sitting.motion(third).follows_id) == (2, first)
    assert round_after(sitting, first) == third


async def test_the_candidates_of_a_further_round_are_fixed(stage):
    """The record says who; another list would make it look forged."""
    sitting, first = await tied(stage)
    second = round_after(sitting, first)
    version, unit = sitting.motion(second).version, sitting.unit("Dự trữ")

    def choose(session, me, now):
        agenda_motion.choose_unit(session, me, second, version, unit, now, wanted=True)

    with pytest.raises(FurtherRoundFixed):
        sitting.by(choose)
    with pytest.raises(FurtherRoundFixed):
        sitting.by(agenda_motion.change_motion, second, version, MotionPart.SEATS, "2")
    sitting.by(agenda_motion.change_motion, second, version, MotionPart.TITLE, "Bầu lại")


# -- who votes ------------------------------------------------------------------------------------


async def test_a_substitute_who_speaks_for_the_unit_no_longer_leaves_the_vote_to_its_leader(
    stage,
):
    await stage.joins(VOTER, Role.OFFICER)
    sitting = SessionDriver(stage)
    unit = sitting.unit(VOTER)
    officer = stage.do(lambda session: sitting.actor(session, VOTER, Role.OFFICER).person_id)
    sitting.by(appoint_proxy, sitting.id, unit, officer)

    def ends(session):
        row = session.exec(select(Mandate).where(Mandate.person_id == officer)).one()
        row.to_on = date(2026, 1, 31)

    stage.do(ends)
    motion = sitting.add()
    sitting.open()
    roll = {elector.unit_id: elector.person_id for elector in sitting.roll(motion)}

    assert roll[unit] == stage.do(lambda session: sitting.actor(session, VOTER).person_id)


async def test_a_person_who_joins_after_the_opening_is_told_that_nobody_votes(stage):
    sitting = SessionDriver(stage)
    leader = stage.do(lambda session: sitting.actor(session, VOTER).person_id)

    def leaves(session):
        session.delete(session.exec(select(Account).where(Account.person_id == leader)).one())

    stage.do(leaves)
    motion = sitting.add()
    sitting.open()
    phone = await stage.joins(VOTER)
    await phone.tap_data(f"ballot.show:{motion}")

    assert "đơn vị chưa có người bỏ phiếu" in phone.card
    assert "Người bỏ phiếu của đơn vị" not in phone.card


# -- what is put to the vote ----------------------------------------------------------------------


async def test_a_table_that_was_reopened_is_not_put_to_the_vote(stage):
    period_id = stage.open_period()
    sitting = SessionDriver(stage)
    about = {"period": period_id, "version": 1}
    motion = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, subject=about)

    def lacks(session):
        state = load_opening(
            session, sitting.actor(session, sitting.head), sitting.id, stage.clock()
        )
        return type(state.drafts[0].missing)

    with pytest.raises(NoAgreedTable):
        sitting.open()
    assert stage.do(lacks) is NoAgreedTable
    stage.do(lambda session: setattr(session.get_one(Period, period_id), "stage", Stage.LOCKED))
    assert stage.do(lacks) is type(None)
    sitting.open(motion)

    assert sitting.motion(motion).state is MotionState.OPEN


async def test_an_honour_for_nobody_is_not_offered_for_opening(stage):
    sitting = SessionDriver(stage)
    sitting.add(MotionKind.HONOUR)

    def lacks(session):
        state = load_opening(
            session, sitting.actor(session, sitting.head), sitting.id, stage.clock()
        )
        return type(state.drafts[0].missing)

    assert stage.do(lacks) is SubjectNeeded
    with pytest.raises(SubjectNeeded):
        sitting.open()
