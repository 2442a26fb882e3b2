"""A vote that the head has told of binds her, also while her write-up is not applied."""

from datetime import timedelta

import pytest

from handlers.people.consent_differences import describe_differences
from handlers.toolkit.i18n import translator
from models.elections.actions.succession import name_successor
from models.honours.actions.honour_plan import set_level
from models.honours.actions.honours import propose_units
from models.meetings.actions.meeting import cancel_meeting
from models.meetings.tables import MeetingKind
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest, Office
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.tables import PeriodCode
from models.voting.actions.corrections.comparison import keep_decisions
from models.voting.actions.score_table_votes import lock_table, publish_table
from models.voting.refusals import DecisionDiffers
from models.voting.rules.motion import NO
from models.voting.rules.write_up import HallMatter, Way
from models.voting.rules.write_up_outcome import NeedRole
from tests.people.consents import answer, sees
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.corrections.repair_helpers import join_deputy
from tests.voting.write_up.write_up_helpers import CERTIFICATE, ENTERED, FLAG, PastConference

TABLE, HONOURS, HEAD, DEPUTY = HallMatter


def tell_lost_election(past):
    hands = {HEAD: dict.fromkeys(past.units[3:7], NO)}
    past.send(past.draft(ways={TABLE: Way.AGREED, HEAD: Way.HANDS}, hands=hands))


def do_guarded(past, action, *args):
    """Run an action as the head's turn would; return the matters that need a second office."""

    def work(session, me, now):
        keep_decisions(session, me, [1], now, lambda: action(session, me, *args, now))

    try:
        past.by(work)
    except DecisionDiffers as refusal:
        return [difference["matter"] for difference in refusal.differences]
    return []


async def test_naming_the_loser_of_a_told_election_takes_a_second_office(either_stage):
    stage = either_stage
    head = await stage.head()
    deputy = await join_deputy(stage)
    past = PastConference(stage)
    past.record(past.draft(ways={TABLE: Way.AGREED}))
    tell_lost_election(past)
    past.object()

    await presses(head, f"handover.successor:1:2026:{past.units[2]}")
    await head.tap("🏛 Ghi nhận")

    await past.wait()
    assert sees(deputy, "dù chủ trì đã ghi là cuộc họp có biểu quyết")
    assert past.new_offices == {}

    await answer(deputy)
    assert past.new_offices[Office.HEAD] == past.units[2]


@pytest.mark.parametrize("is_withdrawn", [False, True])
@pytest.mark.parametrize("way", [Way.UNANIMOUS, Way.AGREED])
def test_only_a_told_vote_keeps_her_from_locking_the_table_alone(flat, way, is_withdrawn):
    past = PastConference(flat)
    past.by(close_and_open_table, 1, ENTERED + timedelta(hours=1))
    past.send(past.draft(ways={TABLE: way, HEAD: Way.UNANIMOUS}))
    if is_withdrawn:
        past.by(cancel_meeting, past.id, "Không họp được")

    assert do_guarded(past, lock_table, 1) == ([] if way is Way.AGREED else [TABLE])


@pytest.mark.parametrize("way", [Way.UNANIMOUS, Way.AGREED])
def test_only_a_told_vote_keeps_her_from_proposing_an_honour_alone(flat, way):
    past = PastConference(flat)
    past.by(close_and_open_table, 1, ENTERED + timedelta(hours=1))
    past.by(lock_table, 1)
    past.by(set_level, 1, 2026, "province")
    past.send(past.draft(ways={TABLE: Way.AGREED, HONOURS: way}))

    held_back = do_guarded(past, propose_units, 1, 2026, [(past.units[1], FLAG)])

    assert held_back == ([] if way is Way.AGREED else [HONOURS])


@pytest.mark.parametrize("way", [Way.UNANIMOUS, Way.LATER])
def test_only_a_told_vote_keeps_her_from_naming_the_deputy_alone(flat, way):
    past = PastConference(flat)
    past.record(past.draft(ways={TABLE: Way.AGREED}))
    past.send(past.draft(ways={TABLE: Way.AGREED, HEAD: Way.AGREED, DEPUTY: way}))

    held_back = do_guarded(past, name_successor, 1, 2026, past.units[2], past.units[4])

    assert held_back == ([] if way is Way.LATER else [DEPUTY])


@pytest.mark.parametrize("way", [Way.UNANIMOUS, Way.AGREED])
def test_only_a_told_vote_keeps_her_from_publishing_a_locked_table_alone(flat, way):
    past = PastConference(flat)
    past.by(close_and_open_table, 1, ENTERED + timedelta(hours=1))
    past.by(lock_table, 1)
    past.send(past.draft(ways={TABLE: way}))

    assert do_guarded(past, publish_table, 1) == ([] if way is Way.AGREED else [TABLE])


def test_a_told_vote_on_honours_binds_her_for_any_unit_after_an_objection(flat):
    past = PastConference(flat)
    past.record(past.draft(ways={TABLE: Way.AGREED}))
    past.by(set_level, 1, 2026, "province")
    past.send(past.draft(ways={TABLE: Way.AGREED, HONOURS: Way.UNANIMOUS}))
    past.object()

    assert do_guarded(past, propose_units, 1, 2026, [(past.units[0], CERTIFICATE)]) == [HONOURS]
    assert past.proposals == []


def test_she_names_the_head_alone_once_a_second_office_has_confirmed_that_nobody_voted(flat):
    past = PastConference(flat)
    tell_lost_election(past)
    past.record(past.draft(ways={TABLE: Way.AGREED}))

    assert do_guarded(past, name_successor, 1, 2026, past.units[2], None) == []
    assert past.new_offices[Office.HEAD] == past.units[2]


def test_a_withdrawn_correction_still_binds_her(flat):
    past = PastConference(flat)
    past.record(past.draft(ways={TABLE: Way.AGREED}))
    tell_lost_election(past)
    past.send(past.draft(ways={TABLE: Way.AGREED}))

    assert do_guarded(past, name_successor, 1, 2026, past.units[2], None) == [HEAD]


def test_another_meetings_write_up_does_not_pass_over_a_told_vote(flat):
    past = PastConference(flat)
    past.send(
        past.draft(ways={TABLE: Way.HANDS}, hands={TABLE: dict.fromkeys(past.units[3:7], NO)})
    )
    past.occasion = past.occasion._replace(kind=MeetingKind.PREPARATORY)

    sent = past.send(past.draft(ways={TABLE: Way.AGREED}, contents="", page=None))

    assert NeedRole.SECOND_OFFICE in {need.role for need in sent.outcome.needs}


def test_the_second_office_reads_which_table_would_go_without_a_vote():
    told = {"kind": "told", "year": 2026, "review": PeriodCode.YEAR_END, "matter": TABLE}
    request = ConsentRequest(kind=ConsentKind.DECISION, details={"differences": [told]})

    words = describe_differences(None, request, translator("vi"))

    assert "năm 2026 không qua biểu quyết" in words
