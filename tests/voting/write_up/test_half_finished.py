"""A write-up that release 0.10.0 has applied in part is an ordinary begun meeting."""

from datetime import timedelta

import pytest

from bot.jobs.unattended_votes import settle_unattended_votes
from models.honours.actions.honour_plan import set_level
from models.meetings.actions.meeting import log_meeting_change
from models.meetings.actions.past_meeting import mark_others_present, open_past_roll
from models.meetings.tables import Meeting
from models.people.outbox import enqueue_group_letter, enqueue_letters, silence_letters
from models.people.tables import Office
from models.record.rules import hash_value
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.rules.stages import Stage
from models.shared.messaging_tables import Letter, LetterState
from models.voting.actions.conferences.voting_method import apply_manner
from models.voting.actions.counting import close_early
from models.voting.actions.opening import open_motions
from models.voting.actions.review_votes import draft_review_votes
from models.voting.actions.show_of_hands import enter_hands_in_all
from models.voting.actions.tellers import put_count
from models.voting.actions.witnessing import (
    ask_to_confirm_results,
    confirm_hands,
    count_or_ask,
    deny_hands,
)
from models.voting.ballot_sealing import NoKeys
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.conference_plan import plan_votes
from models.voting.queries.deciding.due_decisions import Decision
from models.voting.queries.hall.witnessing import hash_hand_lists, list_hand_lists
from models.voting.queries.write_up import WRITTEN_UP
from models.voting.queries.write_up_plans import list_due_matters
from models.voting.refusals import VoteAwaited
from models.voting.rules.motion import YES
from models.voting.rules.voting_method import Manner
from models.voting.rules.write_up import HallMatter, Way
from models.voting.tables import Motion, is_set_aside
from tests.meetings.meetings import STARTS
from tests.voting.write_up.write_up_helpers import PastConference, ZaloConference

TABLE, HONOURS, HEAD, DEPUTY = HallMatter
AFTERNOON = STARTS + timedelta(hours=7)
OFFICES = dict.fromkeys((HEAD, DEPUTY), Way.UNANIMOUS)


def enter_as_before(past, decisions, manner=Manner.HANDS, skipped=()):
    """Store what that release had: a roll, and votes that wait for their witness or tellers."""

    def enter(recorder):
        session, me, now = recorder.session, recorder.me, recorder.now
        meeting = open_past_roll(session, me, past.occasion, "", STARTS, "Hội trường", now)
        mark_others_present(session, me, meeting, past.units[7:], now)
        close_and_open_table(session, me, 1, now + timedelta(hours=1), now)
        set_level(session, me, 1, 2026, "province", now)
        meeting.is_held_on_paper = False  # only a running meeting still counts provisionally
        for decision in decisions:
            conference = load_conference(session, meeting, now)
            review = conference.review
            votes = plan_votes(session, conference, conference.find_step(decision), "")
            drafts = draft_review_votes(session, me, review, votes, "", recorder.words, now)
            ids, agenda = [draft.id for draft in drafts], drafts[0].session_id
            apply_manner(session, me, ids, manner, now)
            versions = {draft.id: draft.version for draft in drafts}
            end = now + timedelta(days=3)
            open_motions(session, NoKeys(), me, agenda, versions, end, now, recorder.rng)
            if manner is Manner.HANDS:
                enter_hands_in_all(session, me, ids, [YES], now)
                count_or_ask(session, NoKeys(), me, ids, now)
        ask_to_confirm_results(session, me, agenda, now)
        meeting = session.get_one(Meeting, meeting.id)
        meeting.is_held_on_paper = True
        meeting.skipped_steps = [*skipped]
        log_meeting_change(session, me, meeting, WRITTEN_UP, now)

    def enter_silently(recorder):
        with silence_letters(recorder.session):
            enter(recorder)

    past.stage.clock.set(AFTERNOON)
    past.act(enter_silently)


def hash_lists(past):
    session_id = past.stage.rows(Motion)[0].session_id
    now = past.stage.clock()
    return past.stage.do(lambda session: hash_hand_lists(list_hand_lists(session, session_id, now)))


@pytest.mark.parametrize(
    ("skipped", "is_closed"), [(("honours", "election"), True), (("honours",), False)]
)
async def test_the_old_button_witnesses_the_hands_and_closes_a_finished_meeting(
    stage, skipped, is_closed
):
    member = await stage.joins("Dự trữ")
    past = PastConference(stage)
    enter_as_before(past, [Decision.TABLE], skipped=skipped)

    await member.tap_data(f"writeup.confirm:{past.id}:000000000000")
    assert "Xem kết quả giơ tay cần xác nhận" in " ".join(member.buttons)
    await member.tap_data(f"writeup.confirm:{past.id}:{hash_value([hash_lists(past), []])[:12]}")

    assert (past.row.closed_at is not None) is is_closed
    assert past.table_stage is (Stage.PUBLISHED if is_closed else Stage.LOCKED)


async def test_unwitnessed_hands_become_final_and_a_new_write_up_tells_the_rest(stage):
    past = PastConference(stage)
    enter_as_before(past, [Decision.TABLE])
    rest = past.draft(absent=None, ways=OFFICES)
    with pytest.raises(VoteAwaited):
        past.send(rest)

    stage.clock.advance(timedelta(days=6))
    await settle_unattended_votes(stage.database, stage.clock)
    assert past.by(list_due_matters, past.occasion) == (HONOURS, HEAD, DEPUTY)
    past.record(rest)
    past.record(past.draft(absent=None, ways={HEAD: Way.UNANIMOUS}))

    assert (past.table_stage, past.new_offices) == (Stage.PUBLISHED, {Office.HEAD: past.units[2]})
    assert [*map(is_set_aside, stage.rows(Motion))] == [False, True, True, False]


def test_a_denied_honour_is_told_again(flat):
    past = PastConference(flat)
    enter_as_before(past, [Decision.TABLE, Decision.HONOURS])
    witness = past.names[5]
    past.by(deny_hands, past.session_id, hash_lists(past), past.motions[-1].id, who=witness)
    args = (past.session_id, hash_lists(past))
    past.by(lambda session, me, now: confirm_hands(session, NoKeys(), me, *args, now), who=witness)

    denied = past.draft().honours[2:3]
    past.record(past.draft(absent=None, ways={HONOURS: Way.UNANIMOUS}, honours=denied))

    assert past.proposals == sorted(past.draft().honours[:3])


def test_slips_are_counted_by_their_tellers_and_a_write_up_closes_the_meeting(flat):
    past = PastConference(flat)
    enter_as_before(past, [Decision.TABLE], Manner.PAPER)
    [vote] = past.motions
    figures = {"issued": 7, "collected": 7, "option:yes": 7}
    for teller in past.names[4:6]:
        past.by(put_count, vote.id, figures, who=teller)
    past.by(lambda session, me, now: close_early(session, NoKeys(), me, vote.id, now))

    past.send(past.draft(absent=None, ways={}))

    assert (past.row.closed_at, past.table_stage) == (AFTERNOON, Stage.PUBLISHED)


async def test_its_waiting_letters_are_sent_with_their_checkpoint(stage):
    past = await ZaloConference.prepare(stage)
    head, member, _, group = past.chats
    enter_as_before(past, [Decision.TABLE])
    params = {"meeting": past.id, "cluster": 1, "year": 2026, "seq": 1, "checkpoint": "1:abcdef"}

    def queue(session, me, now):
        reader = past.actor(session, past.names[6]).person_id
        enqueue_letters(session, now, "written-up", "1", [reader], **params)
        enqueue_letters(session, now, "write-up-closed", "1", [me.person_id], **params)
        enqueue_letters(session, now, "write-up-waits", "1", [me.person_id], meeting=past.id)
        enqueue_group_letter(session, now, "meeting-summary", "1", 1, **params)

    stage.clock.advance(timedelta(days=4, hours=-5))
    past.by(queue)
    await past.wait()

    kinds = ("written-up", "write-up-closed", "write-up-waits")
    assert [stage.rows(Letter, kind=kind)[0].state for kind in kinds] == [LetterState.SENT] * 3
    readers = (member.received, head.received, group.posts)
    assert ["1:abcdef" in " ".join(texts) for texts in readers] == [True] * 3
