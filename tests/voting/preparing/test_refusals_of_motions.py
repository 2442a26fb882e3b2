"""What the actions on agendas, motions and the steps of a meeting refuse."""

from datetime import timedelta
from functools import partial

import pytest

from models.consultation.actions import consultation
from models.consultation.actions.commenting import agree_to_draft
from models.consultation.refusals import ConsultationEnded
from models.consultation.rules.consultation import ConsultedKind
from models.consultation.tables import ConsultedDraft
from models.meetings.tables import Meeting
from models.people.refusals import NotForYou
from models.people.tables import Mandate, Role
from models.shared.dates import get_local_date
from models.shared.refusals import FileNotExpected, UnknownButton
from models.voting.actions import agenda, motion
from models.voting.actions.casting import store_named_answer
from models.voting.actions.comment_motions import put_to_vote
from models.voting.actions.conferences.conference import skip_step, take_step_next
from models.voting.actions.conferences.voting_method import apply_manner
from models.voting.actions.open_votes import draft_next_round, void_vote
from models.voting.actions.tie_break_lots import require_count_needing_lot
from models.voting.actions.voters.missing_voters import move_drafts_to_paper
from models.voting.queries.conferences.conference import load_conference
from models.voting.refusals import MannerNotAllowed, MarksInvalid, MotionChanged, NoLot, StillOpen
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion, ReviewSession
from tests.databases import OTHER_CLUSTER
from tests.meetings.meetings import HEAD, OTHER_HEAD, Gathering
from tests.voting.refusing import refused
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver

SHA256 = "a" * 64
REASON = "Mở nhầm nội dung biểu quyết"


def enclose_file(sitting, motion_id):
    """Change a draft by giving it a file; return its versions before and after."""
    before = sitting.motion(motion_id).version
    sitting.by(motion.attach_document, motion_id, SHA256, "quy-che.pdf")
    return before, sitting.motion(motion_id).version


def act_on_step(room, action, kind):
    def act(session, me, now):
        conference = load_conference(session, session.get_one(Meeting, room.meeting.id), now)
        action(session, me, conference, conference.find_step(kind), now)

    room.by(act)


@pytest.mark.in_ci
def test_a_person_who_leads_two_clusters_cannot_give_one_the_meeting_of_the_other(flat):
    own, other = Gathering(flat), Gathering(flat, cluster=OTHER_CLUSTER, head=OTHER_HEAD)
    seat = {"cluster_id": other.cluster_id, "unit_id": other.unit(OTHER_HEAD), "role": Role.LEADER}
    person_id = flat.do(lambda session: own.actor(session, HEAD).person_id)
    today = get_local_date(flat.clock())
    flat.do(lambda session: session.add(Mandate(**seat, person_id=person_id, from_on=today)))

    with refused(flat, NotForYou):
        own.by(agenda.create_session, own.cluster_id, other.id, "Phiên bình xét", "first")

    own.by(agenda.create_session, other.cluster_id, other.id, "Phiên bình xét", "second")
    assert [row.meeting_id for row in flat.rows(ReviewSession)] == [other.id]


@pytest.mark.in_ci
def test_only_a_question_is_answered_in_words(flat):
    sitting = SessionDriver(flat)
    document = sitting.add(MotionKind.DOCUMENT, VotingForm.OPEN)
    question = sitting.add(MotionKind.QUESTION, VotingForm.OPEN)
    sitting.open()

    with refused(flat, MarksInvalid):
        sitting.by(store_named_answer, document, sitting.unit(HEAD), "Nhất trí")

    sitting.by(store_named_answer, question, sitting.unit(HEAD), "Nhất trí")
    assert [vote.unit_id for vote in sitting.open_votes(question)] == [sitting.unit(HEAD)]


@pytest.mark.in_ci
def test_only_a_motion_on_a_document_takes_a_file(flat):
    sitting = SessionDriver(flat)
    question, document = sitting.add(MotionKind.QUESTION, VotingForm.OPEN), sitting.add()

    with refused(flat, FileNotExpected):
        enclose_file(sitting, question)

    enclose_file(sitting, document)
    assert sitting.motion(document).sha256 == SHA256


@pytest.mark.in_ci
def test_a_draft_that_has_changed_since_it_was_shown_is_not_moved(flat):
    sitting = SessionDriver(flat)
    first, second = sitting.add(), sitting.add()
    shown, current = enclose_file(sitting, first)

    with refused(flat, MotionChanged):
        sitting.by(motion.move_motion, first, shown, 2)

    sitting.by(motion.move_motion, first, current, 2)
    assert (sitting.motion(first).place, sitting.motion(second).place) == (2, 1)


@pytest.mark.in_ci
def test_a_draft_that_has_changed_since_it_was_shown_is_not_deleted(flat):
    sitting = SessionDriver(flat)
    draft = sitting.add()
    shown, current = enclose_file(sitting, draft)

    with refused(flat, MotionChanged):
        sitting.by(motion.delete_motion, sitting.id, draft, shown)

    sitting.by(motion.delete_motion, sitting.id, draft, current)
    assert not flat.rows(Motion)


@pytest.mark.in_ci
def test_one_changed_draft_keeps_all_from_being_put_on_paper(flat):
    room = Room(flat)
    room.add()
    draft = room.add()
    shown, current = enclose_file(room, draft)

    with refused(flat, MotionChanged):
        room.by(move_drafts_to_paper, room.id, {draft: shown})

    room.by(move_drafts_to_paper, room.id, {draft: current})
    assert [row.form for row in flat.rows(Motion)] == [VotingForm.PAPER, VotingForm.PAPER]


@pytest.mark.in_ci
def test_a_question_is_not_put_to_a_show_of_hands(flat):
    room = Room(flat)
    document, question = room.add(), room.add(MotionKind.QUESTION, VotingForm.OPEN)

    with refused(flat, MannerNotAllowed):
        room.by(apply_manner, [document, question], Manner.HANDS)

    room.by(apply_manner, [document], Manner.HANDS)
    assert room.motion(document).form is VotingForm.OPEN


@pytest.mark.in_ci
def test_a_further_round_waits_for_the_count(flat):
    sitting = SessionDriver(flat)
    vote = sitting.add(form=VotingForm.OPEN)
    sitting.open()

    with refused(flat, StillOpen):
        sitting.by(lambda session, me, _now: draft_next_round(session, me, vote))


@pytest.mark.in_ci
def test_a_void_vote_has_no_lot(flat):
    sitting = SessionDriver(flat)
    vote = sitting.add(form=VotingForm.OPEN)
    sitting.open()
    sitting.by(void_vote, vote, REASON)

    with pytest.raises(NoLot):
        require_count_needing_lot(sitting.motion(vote))


@pytest.mark.in_ci
@pytest.mark.parametrize("action", [skip_step, take_step_next])
def test_roll_call_and_closing_keep_their_places(flat, action):
    room = Room(flat)

    for kind in (StepKind.ROLL, StepKind.CLOSE):
        with refused(flat, UnknownButton):
            act_on_step(room, action, kind)


@pytest.mark.in_ci
def test_a_step_is_not_skipped_while_its_vote_is_open(flat):
    room = Room(flat)
    SessionDriver.everybody_joins(room)
    vote = room.add(MotionKind.HEAD, VotingForm.OPEN, options=room.unit_options(HEAD))
    room.open()

    with refused(flat, StillOpen):
        act_on_step(room, skip_step, StepKind.ELECTION)

    room.by(void_vote, vote, REASON)
    act_on_step(room, skip_step, StepKind.ELECTION)
    assert room.meeting.row.skipped_steps == [StepKind.ELECTION]


@pytest.mark.in_ci
def test_an_ended_consultation_takes_neither_a_vote_nor_an_answer(flat):
    sitting = SessionDriver(flat)
    key = sitting.by(
        consultation.start_consultation, sitting.cluster_id, 2026, ConsultedKind.REGULATION
    )
    sitting.by(
        lambda s, me, _now: consultation.append_draft_text(s, me, key, "Điều 1. Cụm họp hằng quý.")
    )
    [draft] = flat.rows(ConsultedDraft)
    sitting.by(
        consultation.publish_draft, key, draft.id, draft.version, flat.clock() + timedelta(days=1)
    )
    request = (key, 0, "Biểu quyết góp ý", "stamp", lambda *_: "Góp ý", "")
    assert sitting.by(put_to_vote, *request)[1] == 0
    sitting.by(partial(agree_to_draft, wanted=True), key, 1, who="Kho bạc")
    sitting.by(lambda s, me, now: consultation.end_consultation(s, me, key, now, early=True))

    with refused(flat, ConsultationEnded):
        sitting.by(put_to_vote, *request)
    with refused(flat, ConsultationEnded):
        sitting.by(partial(agree_to_draft, wanted=False), key, 1, who="Kho bạc")
