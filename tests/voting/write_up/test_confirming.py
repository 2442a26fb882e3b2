"""Whose word a write-up needs, what an objection does, and how each wait ends."""

from collections import defaultdict
from datetime import date, timedelta

import pytest

from bot import verify
from bot.jobs.unattended_votes import settle_unattended_votes
from models.meetings.actions.meeting import cancel_meeting
from models.meetings.rules import MeetingField
from models.meetings.tables import Presence
from models.people.refusals import NotForYou
from models.people.tables import Office
from models.scoring.actions.score_table.review import record_agreed_points
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.rules.stages import Stage
from models.shared.messaging_tables import Letter
from models.voting.actions.write_up.answering import confirm_write_up
from models.voting.actions.write_up.confirmers import Confirmers
from models.voting.refusals import (
    CorrectionTooLate,
    NobodyToConfirm,
    NothingToConfirm,
    WriteUpReplaced,
)
from models.voting.rules.motion import NO, YES
from models.voting.rules.write_up import HallMatter, PointChange, Way
from models.voting.rules.write_up_outcome import Need, NeedRole
from models.voting.tables import (
    HandCheck,
    Motion,
    PaperCount,
    WriteUpAnswer,
    WriteUpState,
    WriteUpVersion,
)
from tests.record.record_helpers import exported
from tests.voting.write_up.write_up_helpers import ENTERED, PastConference

TABLE, HONOURS, HEAD, DEPUTY = HallMatter
WAITING, OBJECTED, FAILED, APPLIED, REPLACED = WriteUpState
ELECTED = {HEAD: Way.UNANIMOUS}


def map_letters(past, since):
    """Map the places of the units to the kinds of their leaders' letters, from that number on."""
    stage = past.stage
    leaders = [stage.do(lambda s, x=name: past.actor(s, x).person_id) for name in past.names]
    kinds = defaultdict(list)
    for letter in stage.rows(Letter)[since:]:
        if letter.person_id:
            kinds[leaders.index(letter.person_id)].append(letter.kind)
    return kinds


def test_only_another_unit_that_attended_confirms_and_only_once(flat):
    past = PastConference(flat)
    past.send(past.draft(ways={HEAD: Way.AGREED}))

    with pytest.raises(NotForYou):
        past.confirm(0)
    with pytest.raises(NothingToConfirm):
        past.confirm(7)
    assert (past.sent.state, past.new_offices) == (WAITING, {})

    past.confirm()
    past.confirm()

    assert (past.new_offices[Office.HEAD], len(flat.rows(WriteUpAnswer))) == (past.units[2], 1)


async def test_a_head_with_nobody_to_ask_records_and_corrects_at_once(stage):
    await stage.head()
    past = PastConference(stage, is_head_alone=True)
    change = PointChange(past.way.sheet_of("Cục Thuế"), "I.1.1", "96,5", "Cộng nhầm")

    versions = [past.send(past.draft_contest(changes=changes)) for changes in ((change,), ())]

    assert [sent.state for sent in versions] == [APPLIED] * 2
    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[3]}
    verify.verify(exported(stage))


def test_listing_all_others_as_absent_does_not_spare_her_their_word(flat):
    past = PastConference(flat)

    past.send(past.draft(ways={HEAD: Way.AGREED}, absent=past.units[1:]))

    assert past.sent.list_awaited_units(ENTERED) == {*past.units[1:]}


def test_each_unit_gets_one_letter_and_the_elected_a_second(flat):
    past = PastConference(flat)
    before = len(flat.rows(Letter))

    past.record()

    once, elected = ["write-up-sent"], ["write-up-sent", "elected"]
    expected = [["write-up-news"], once, elected, elected, once, once, once, once]
    assert map_letters(past, before) == dict(enumerate(expected))


@pytest.mark.in_ci
async def test_without_a_witness_the_scheduler_applies_it_after_three_working_days(either_stage):
    stage = either_stage
    past = PastConference(stage)
    past.send(past.draft(ways=ELECTED))

    states = []
    for days in (5, 6):
        stage.clock.set(ENTERED + timedelta(days=days))
        await settle_unattended_votes(stage.database, stage.clock)
        states.append(past.sent.state)

    assert states == [WAITING, APPLIED]
    assert [(x.asked_at, x.witness_unit_id) for x in stage.rows(HandCheck)] == [(ENTERED, None)]
    verify.verify(exported(stage))


def test_hands_wait_with_the_slips_and_the_tellers_are_reminded(flat):
    past = PastConference(flat)
    ways = {HEAD: Way.SLIPS, DEPUTY: Way.UNANIMOUS}
    past.send(past.draft(ways=ways, slips={HEAD: {YES: 6, NO: 1}}))
    past.confirm(2)  # the candidate can witness the hands, and not count the slips
    before = len(flat.rows(Letter))

    past.let_days_pass(6)
    past.let_days_pass(1)

    assert flat.rows(Motion) == []
    tellers = {place: ["write-up-sent"] for place in (1, 3, 4, 5, 6)}
    assert map_letters(past, before) == {0: ["write-up-news"], **tellers}

    past.let_days_pass(70)
    assert flat.rows(WriteUpVersion)[0].remind_at is None
    past.confirm()
    assert {count.unit_id for count in flat.rows(PaperCount)} == {past.units[0], past.units[5]}


def test_slips_on_her_own_unit_need_two_others(flat):
    past = PastConference(flat)
    nominees = {HEAD: past.units[:1]}
    past.send(past.draft(ways={HEAD: Way.SLIPS}, nominees=nominees, slips={HEAD: {YES: 7}}))

    past.confirm(5)
    assert past.sent.state is WAITING
    past.confirm(6)

    assert {count.unit_id for count in flat.rows(PaperCount)} == {*past.units[5:7]}


def test_her_own_points_wait_for_the_deputy_and_then_for_any_unit(flat):
    past = PastConference(flat)
    change = PointChange(past.way.sheet_of("Cục Thuế"), "I.1.1", "96,5", "Cộng nhầm")
    past.send(past.draft(ways={TABLE: Way.AGREED}, changes=(change,)))

    past.confirm(6)
    assert (past.sent.state, past.table_stage) == (WAITING, Stage.APPRAISAL)

    past.let_days_pass(6)
    assert (past.sent.state, past.table_stage) == (APPLIED, Stage.PUBLISHED)


def test_a_step_whose_word_is_missing_is_refused(flat):
    past = PastConference(flat)

    def ask(session, me, now, unit_id):
        confirmers = Confirmers(
            session=session,
            writer=me,
            cluster_id=1,
            now=now,
            people={2: me.person_id},
            asked_at=now,
            is_overdue=True,
        )
        return [*confirmers.ask(Need(NeedRole.TELLER, (unit_id,)))]

    assert past.by(lambda *args: ask(*args, 2)) == [2]
    with pytest.raises(NobodyToConfirm):
        past.by(lambda *args: ask(*args, 3))


# -- objections -----------------------------------------------------------------------------------


@pytest.mark.in_ci
def test_an_objection_stops_a_version_once_and_silence_no_longer_suffices(flat):
    past = PastConference(flat)
    past.send(past.draft(ways=ELECTED))

    past.object(7, "Đơn vị tôi có dự")
    past.object(7, "Đơn vị tôi có dự")
    with pytest.raises(NothingToConfirm):
        past.confirm()
    past.let_days_pass(6)
    assert past.sent.state is OBJECTED
    assert len(flat.rows(Letter, kind="write-up-news")) == 2  # the objection, and a reminder

    past.send(past.draft(ways=ELECTED))
    past.object(7, "Chúng tôi vẫn không nhất trí")
    past.let_days_pass(7)
    assert past.sent.state is WAITING

    past.confirm()
    assert [(x.unit_id, x.why) for x in past.sent.objections] == [
        (past.units[7], "Chúng tôi vẫn không nhất trí")
    ]
    report = verify.report(verify.verify(exported(flat)), [], [])
    assert sum("có đơn vị không nhất trí" in line for line in report) == 1


def test_a_changed_version_needs_its_own_confirmation(flat):
    past = PastConference(flat)
    first = past.send(past.draft(ways=ELECTED))
    past.object(7)

    past.send(past.draft(ways=ELECTED, absent=()))

    with pytest.raises(WriteUpReplaced):
        past.act(confirm_write_up, first.version_id, who=past.names[5])
    past.confirm(7)
    assert (len(flat.rows(Presence)), past.sent.objections) == (8, ())


@pytest.mark.parametrize("way", [Way.AGREED, Way.LATER])
def test_what_she_told_as_voted_becomes_unvoted_only_with_a_second_office(flat, way):
    past = PastConference(flat)
    past.send(past.draft(ways={HEAD: Way.HANDS}, hands={HEAD: dict.fromkeys(past.units[3:7], NO)}))

    past.send(past.draft(ways={HEAD: way, TABLE: Way.AGREED}))
    past.confirm(6)

    [need] = past.sent.list_open_needs(ENTERED)
    assert (past.sent.state, need.role) == (WAITING, NeedRole.SECOND_OFFICE)
    past.confirm(past.units.index(need.unit_ids[0]))
    assert past.sent.state is APPLIED


def test_a_deputy_who_gains_by_it_does_not_confirm_that_there_was_no_vote(flat):
    past = PastConference(flat)
    nominees = {HEAD: past.units[5:6]}
    hands = {HEAD: dict.fromkeys(past.units[1:5], NO)}
    past.send(past.draft(ways={HEAD: Way.HANDS}, nominees=nominees, hands=hands))
    past.send(past.draft(ways={HEAD: Way.AGREED}, nominees=nominees))

    past.confirm(5)
    assert past.sent.state is WAITING

    past.confirm(6)
    assert past.new_offices[Office.HEAD] == past.units[5]


async def test_cancelling_the_meeting_shakes_off_neither_a_vote_nor_an_objection(either_stage):
    past = PastConference(either_stage)
    past.send(past.draft(ways={HEAD: Way.HANDS}, hands={HEAD: dict.fromkeys(past.units[3:7], NO)}))
    past.object()
    past.by(cancel_meeting, past.id, "Không họp được")

    needs = past.send(past.draft(ways={HEAD: Way.AGREED})).outcome.needs

    assert [(need.role, need.may_lapse) for need in needs] == [
        (NeedRole.WITNESS, False),
        (NeedRole.SECOND_OFFICE, False),
    ]


def test_a_unit_objects_after_the_confirmation_and_the_result_stands(flat):
    past = PastConference(flat)
    past.record(past.draft(ways=ELECTED))
    before = len(flat.rows(Letter))

    past.object(6)

    assert (past.sent.state, len(past.sent.objections)) == (APPLIED, 1)
    assert map_letters(past, before) == {0: ["write-up-news"]}


# -- changes while it waits -----------------------------------------------------------------------


@pytest.mark.in_ci
def test_nothing_is_applied_if_the_points_have_changed_since_the_sending(flat):
    past = PastConference(flat)
    past.send()
    past.by(close_and_open_table, 1, ENTERED + timedelta(hours=1))
    past.by(record_agreed_points, past.way.sheet_of(past.names[7]), "I.1.1", "80", "Thiếu hồ sơ")
    before = len(flat.rows(Letter))

    past.confirm()

    assert (past.sent.state, flat.rows(Motion), flat.rows(Presence)) == (FAILED, [], [])
    assert map_letters(past, before) == {0: ["write-up-news"]}
    past.record()
    assert past.table_stage is Stage.PUBLISHED


def test_a_unit_that_is_about_to_leave_holds_up_no_vote(flat):
    past = PastConference(flat, at=ENTERED + timedelta(days=12))
    past.leaves("Bảo hiểm", date(2026, 12, 31))

    past.record(past.draft(ways=ELECTED))

    assert past.new_offices[Office.HEAD] == past.units[2]
    verify.verify(exported(flat))


def test_the_write_up_of_a_cancelled_meeting_waits_no_longer(flat):
    past = PastConference(flat)
    version_id = past.send(past.draft(ways=ELECTED)).version_id
    past.by(cancel_meeting, past.id, "Không họp được")

    with pytest.raises(CorrectionTooLate):
        past.act(confirm_write_up, version_id, who=past.names[5])
    past.let_days_pass(6)

    [version] = flat.rows(WriteUpVersion)
    assert (version.applied_at, version.remind_at) == (None, None)


def test_the_write_up_of_a_postponed_meeting_gives_way_to_that_of_its_new_day(flat):
    past = PastConference(flat)
    version_id = past.send(past.draft(ways=ELECTED)).version_id
    flat.clock.advance(timedelta(minutes=5))
    new_start = past.row.starts_at + timedelta(days=13)
    past.change({MeetingField.STARTS: new_start})

    with pytest.raises(CorrectionTooLate):
        past.act(confirm_write_up, version_id, who=past.names[5])
    past.let_days_pass(11)
    assert (past.sent, past.row.starts_at, past.row.closed_at) == (None, new_start, None)

    past.record(past.draft(ways=ELECTED, held_at=new_start))
    assert past.new_offices[Office.HEAD] == past.units[2]
