"""Two people at one moment on PostgreSQL: a session is made once, and nothing is opened half."""

import pytest

from models.voting.actions import agenda as act
from models.voting.actions import motion, open_votes
from models.voting.refusals import MotionChanged, NotADraft
from models.voting.rules.motion import MotionKind
from models.voting.rules.motion_edits import MotionPart
from models.voting.tables import Motion, MotionState, ReviewSession
from tests.record.record_votes_helpers import HALF
from tests.scoring.one_moment_helpers import together
from tests.voting.sessions import SessionDriver


@pytest.fixture
def stage(postgresql_stage):
    """Each transaction has a connection of its own, so that two can be open at once."""
    return postgresql_stage


def by_head(stage, sitting, work, *args):
    """An action of the head, as `together` takes it."""
    return lambda session: work(session, sitting.actor(session, "Cục Thuế"), *args, stage.clock())


def test_one_press_that_comes_twice_makes_one_session(stage):
    sitting = SessionDriver(stage)
    press = by_head(stage, sitting, act.create_session, sitting.cluster_id, None, "Phiên", "123")
    second = together(stage, press, press)

    assert len(stage.rows(ReviewSession)) == 2, "the first one is the sitting's own"
    assert second == stage.rows(ReviewSession)[-1].id


def test_the_usual_motions_are_put_on_the_agenda_once(stage):
    sitting = SessionDriver(stage)
    press = by_head(
        stage, sitting, act.add_usual_motions, sitting.id, "", lambda draft: draft.kind.value
    )
    together(stage, press, press)

    assert [row.kind for row in stage.rows(Motion)] == [MotionKind.HEAD, MotionKind.DEPUTY]


def test_two_who_add_an_item_at_once_add_one(stage):
    sitting = SessionDriver(stage)
    add = motion.add_motion
    one = by_head(stage, sitting, add, sitting.id, MotionKind.DOCUMENT, 0, "", lambda _: "Một")
    other = by_head(stage, sitting, add, sitting.id, MotionKind.HEAD, 0, "", lambda _: "Hai")

    assert isinstance(together(stage, one, other), MotionChanged)
    assert len(stage.rows(Motion)) == 1


@pytest.mark.in_ci
def test_a_motion_that_is_being_opened_is_not_changed_under_way(stage):
    sitting = SessionDriver(stage)
    number = sitting.add(MotionKind.DOCUMENT)

    def opens(session):
        motion = session.get(Motion, number)
        act.lock_agenda(session, sitting.actor(session, "Cục Thuế"), sitting.id)
        motion.state = MotionState.OPEN

    change = by_head(stage, sitting, motion.change_motion, number, 1, MotionPart.TITLE, "Khác")

    assert isinstance(together(stage, opens, change), NotADraft)
    assert stage.rows(Motion)[0].title == "Nội dung 1"


async def test_a_run_off_and_an_item_added_at_once_take_different_places(stage):
    sitting = SessionDriver(stage)
    options = sitting.unit_options("Cục Hải quan", "Kho bạc", "Cục Thống kê")
    first = sitting.add(MotionKind.HEAD, options=options, terms=HALF)
    sitting.open()
    one, two, three = (option.key for option in options)
    sitting.cast_all(first, *[one] * 3, *[two] * 3, *[three] * 2)
    await sitting.run_out(first)
    add = by_head(
        stage, sitting, motion.add_motion, sitting.id, MotionKind.DOCUMENT, 1, "", lambda _: "A"
    )

    def draft_run_off(session):
        return open_votes.draft_next_round(session, sitting.actor(session, "Cục Thuế"), first)

    run_off = together(stage, add, draft_run_off)

    places = {row.id: row.place for row in stage.rows(Motion)}
    assert sorted(places.values()) == [1, 2, 3]
    assert places[run_off] == 3
