"""What the units have decided changes only by a new vote, or with a second office."""

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest

from models.criteria.actions import copy_last_adopted_table, store_draft
from models.criteria.tables import CriteriaSet, SetState
from models.honours.actions.honours import name_proposal, record_award
from models.honours.refusals import BallotNeeded
from models.honours.rules.honour_plan import make_honour
from models.honours.tables import HonourState
from models.people.refusals import ConsentNeeded
from models.people.tables import Cluster, ConsentRequest
from models.shared.audit import Audit
from models.shared.years import YearKind
from models.voting.actions.corrections.revoting import declare_revote
from models.voting.actions.motion import change_motion
from models.voting.actions.open_votes import void_vote
from models.voting.refusals import AlreadyBeingVoted, AlreadyDecided, NotRepeatable, RevoteWeaker
from models.voting.rules.motion import Base, MotionKind, MotionTerms, Op, Threshold, VotingForm
from models.voting.rules.motion_edits import MotionPart
from models.voting.tables import Motion, MotionState
from tests.criteria.rules.criteria_tables import sample_document
from tests.elections.election_helpers import Elections
from tests.honours.honours_helpers import DECISION, FLAG, TWO, Honours
from tests.late_starter.late_starter_helpers import read_word
from tests.meetings.meetings import living
from tests.people.consents import actor, sees
from tests.record.record_helpers import checked
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.conference.criteria_helpers import pack_adoption
from tests.voting.corrections.repair_helpers import (
    NO,
    YES,
    begin_election,
    close,
    confirm_from_home,
    elect,
    join_deputy,
    list_elected_heads,
    read_papers,
)
from tests.voting.refusing import refused
from tests.voting.sessions import SessionDriver

ONE_TENTH = MotionTerms((Threshold(Op.AT_LEAST, 1, 10, Base.ENTITLED),), quorum=(1, 10))


def draft_election(sitting, unit, form=VotingForm.OPEN, **parts):
    options = sitting.unit_options(unit)
    return sitting.add(MotionKind.HEAD, form, options=options, subject={"year": 2027}, **parts)


def hold_vote(sitting, motion_id, choices=YES):
    sitting.open(motion_id)
    sitting.cast_all(motion_id, *choices)
    sitting.close_early(motion_id)
    return motion_id


async def press_open(head, sitting):
    await head.send("/start")
    await head.tap_data(f"voting.open:{sitting.id}")
    await head.tap("Mở bỏ phiếu")


async def test_the_heads_single_ballot_does_not_replace_an_election(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)
    head, remote = hall.phone, SessionDriver(stage)
    second = draft_election(remote, "Cục Thuế", terms=ONE_TENTH)

    await press_open(head, remote)
    assert "Các đơn vị đã quyết định việc này" in living(head)
    await head.enter("Đơn vị trúng cử xin rút")
    await hall.follow("Mở bỏ phiếu")
    remote.cast(second, "Cục Thuế", "yes")
    await remote.run_out(second)

    vote = remote.motion(second)
    assert (vote.form, vote.void_why) == (VotingForm.SECRET, "no_quorum")
    assert list_elected_heads(stage) == [remote.unit("Kho bạc")]
    minutes, _ = await read_papers(hall)
    assert "Đơn vị trúng cử xin rút" in minutes


def test_a_secret_election_is_not_held_again_by_name(either_stage):
    sitting = SessionDriver(either_stage)
    hold_vote(sitting, draft_election(sitting, "Kho bạc", VotingForm.SECRET))
    second = draft_election(sitting, "Cục Thuế")
    sitting.declare_revote(second)
    sitting.by(change_motion, second, sitting.motion(second).version, MotionPart.FORM, "open")

    with refused(either_stage, RevoteWeaker):
        sitting.open(second)


def test_an_office_has_one_election_at_a_time_until_somebody_wins(stage):
    sitting = SessionDriver(stage)
    first, second = draft_election(sitting, "Kho bạc"), draft_election(sitting, "Hải quan")
    with refused(stage, AlreadyBeingVoted):
        sitting.open(first, second)
    sitting.open(first)
    with refused(stage, AlreadyBeingVoted):
        sitting.open(second)

    hold_vote(sitting, first, NO)
    sitting.open(second)

    assert sitting.motion(second).state is MotionState.OPEN


@pytest.mark.parametrize("kind", [MotionKind.SCORE_TABLE, MotionKind.DOCUMENT])
def test_an_approved_table_is_put_again_only_as_a_new_vote(stage, kind):
    year = Honours(stage, TWO)
    subject = {"criteria": 2027} if kind is MotionKind.DOCUMENT else {"period": year.period_id}
    first = hold_vote(year, year.add(kind, subject=subject))
    second = year.add(kind, subject=subject)
    with refused(stage, AlreadyDecided):
        year.open(second)

    year.declare_revote(second)
    hold_vote(year, second, NO)

    assert year.motion(first).corrections[0]["new_motion_id"] == second


def test_a_refused_honour_passes_only_by_a_new_vote_and_an_awarded_one_has_none(stage):
    year = Honours(stage, TWO)
    year.voted("Cục Thuế", FLAG, 1)

    year.voted("Cục Thuế", FLAG, again=True)

    assert "Lý do: Ghi nhầm phiếu" in checked(stage)
    year.by(record_award, year.proposal("Cục Thuế").id, DECISION)
    with pytest.raises(NotRepeatable):
        year.voted("Cục Thuế", FLAG, again=True)


def test_a_vote_without_an_honour_is_not_named_after_a_refused_one(stage):
    year = Honours(stage, TWO)
    year.voted("Cục Thuế", FLAG, 1)
    year.voted("Cục Thuế", "")

    with refused(stage, BallotNeeded):
        year.by(name_proposal, year.proposal("Cục Thuế").id, make_honour("Cờ", code=FLAG))


def test_a_new_vote_on_the_loser_of_a_choice_leaves_the_winner_its_honour(stage):
    year = Honours(stage, TWO)
    options = year.unit_options("Kho bạc", "Cục Thuế")
    choice = year.add(MotionKind.CHOICE, options=options, subject={"honour": FLAG})
    hold_vote(year, choice, [options[0].key] * 8)

    year.voted("Cục Thuế", FLAG, again=True)

    assert [year.proposal(option.label).state for option in options] == [HonourState.PROPOSED] * 2


async def test_a_vote_below_the_clusters_rule_waits_for_the_deputy(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    sitting = SessionDriver(stage)
    election = draft_election(sitting, "Cục Thuế", terms=replace(ONE_TENTH, quorum=(1, 2)))

    await press_open(head, sitting)
    assert "Chỉ cần 4/8 đơn vị tham gia, 1 đồng ý" in living(head)
    assert sitting.motion(election).state is MotionState.DRAFT
    await confirm_from_home(deputy)
    await head.tap("Tiếp tục mở biểu quyết")
    await head.tap("Mở bỏ phiếu: 1")

    assert sitting.motion(election).state is MotionState.OPEN
    question = sitting.add(terms=ONE_TENTH)
    sitting.open(question)  # it decides nothing that is guarded, so it needs no consent
    sitting.by(void_vote, question, "Mở nhầm")
    still_lower = sitting.add(terms=ONE_TENTH, subject={"criteria": 2027})
    with refused(stage, ConsentNeeded):
        sitting.open(still_lower)

    sitting.cast_all(election, *["yes"] * 8)
    sitting.close_early(election)
    await head.tap_data(f"results.minutes:{sitting.id}")
    (minutes,) = (read_word(data) for name, data in head.files if name.endswith(".docx"))
    assert re.search(r"Quản lý thị trường[\w ]* đã đồng ý áp dụng", minutes)


def draft_criteria(sitting, **changes):
    sitting.stage.clock.advance(timedelta(minutes=1))
    document = sample_document() | {"year": 2027} | changes
    return sitting.by(lambda *args: store_draft(*args).id, sitting.cluster_id, document)


async def adopt(head, set_id):
    """Have the head adopt a table; return its state and the number of requests for consent."""
    await head.stage.settle()  # a letter on its way would cover the card
    await presses(head, pack_adoption(head.stage, set_id))
    (table,) = head.stage.rows(CriteriaSet, id=set_id)
    return table.state, len(head.stage.rows(ConsentRequest))


async def test_a_slip_in_voted_criteria_is_mended_with_the_deputy(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    sitting = SessionDriver(stage)
    voted = draft_criteria(sitting)
    hold_vote(sitting, sitting.add(subject={"criteria": 2027}))
    assert await adopt(head, voted) == (SetState.ADOPTED, 0)
    mended = draft_criteria(sitting, title_vi="Bảng đã sửa")

    await head.tap_data(pack_adoption(stage, mended))
    assert "khác bảng các đơn vị đã biểu quyết" in living(head)
    assert stage.rows(CriteriaSet, id=mended)[0].state is SetState.DRAFT
    await confirm_from_home(deputy)

    assert stage.rows(CriteriaSet, id=mended)[0].state is SetState.ADOPTED
    (entry,) = stage.rows(Audit, verb="consent-given")
    assert (entry.person_id, entry.new["kind"]) == (actor(deputy).person_id, "decision")


async def test_who_confirms_changed_criteria_reads_the_old_and_new_points_and_words(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    sitting = SessionDriver(stage)
    hold_vote(sitting, sitting.add(subject={"criteria": 2027}))
    parts = sample_document()["sections"]
    first, _, second, _ = parts[0]["children"][0]["children"]
    old = first["max"]
    first["max"], second["max"] = old + 5, second["max"] - 5
    ending = " ".join(first["name_vi"].split()[-3:])
    first["name_vi"] += " đúng hạn"

    await head.tap_data(pack_adoption(stage, draft_criteria(sitting, sections=parts)))
    await deputy.send("/start")

    assert f"tối đa {old} → {old + 5} điểm" in living(deputy)
    assert f"I.1.1: “…{ending}” → “…{ending} đúng hạn”" in living(deputy)


async def test_a_vote_without_a_draft_keeps_the_last_criteria(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    hold_vote(sitting, sitting.add(subject={"criteria": 2027}))
    kept = sitting.by(lambda *args: copy_last_adopted_table(*args).id, sitting.cluster_id, 2027)
    assert await adopt(head, kept) == (SetState.ADOPTED, 0)

    changed = draft_criteria(sitting, title_vi="Bảng khác")
    assert await adopt(head, changed) == (SetState.DRAFT, 1)


async def test_criteria_without_a_vote_need_a_second_office_only_to_lower_the_rule(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    renamed = draft_criteria(sitting, title_vi="Bảng đã sửa")
    assert await adopt(head, renamed) == (SetState.ADOPTED, 0)

    lower = draft_criteria(sitting, ballot_defaults={"quorum": "1/10"})
    assert await adopt(head, lower) == (SetState.DRAFT, 1)


async def test_a_new_vote_outside_a_meeting_can_choose_its_end(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    first = hold_vote(sitting, sitting.add(MotionKind.QUICK))

    await head.tap_data(f"revote.preview:{first}")
    for label in ("Chọn giờ đóng phiếu khác", "15 phút", "Mở bỏ phiếu"):
        await head.tap(label)

    (revote,) = stage.rows(Motion, replaces_id=first)
    assert (revote.closes_at - revote.opened_at) // timedelta(minutes=1) == 15


def test_a_short_term_frees_next_years_office_only_once_it_has_begun(stage):
    sitting = Elections(stage)
    first = hold_vote(sitting, draft_election(sitting, "Kho bạc"))
    sitting.records(first, (date(2026, 12, 1), date(2026, 12, 31)), shorten=True)
    second = draft_election(sitting, "Cục Thuế")
    with refused(stage, AlreadyDecided):
        sitting.open(second)

    stage.clock.advance(timedelta(days=30))
    sitting.head = "Kho bạc"
    sitting.open(second)

    assert sitting.motion(second).replaces_id is None


async def test_the_call_and_the_ballot_say_what_is_repeated_and_why(stage):
    member = await stage.joins("Kho bạc")
    sitting = Elections(stage)
    hold_vote(sitting, draft_election(sitting, "Kho bạc"))
    second = draft_election(sitting, "Cục Thuế")
    sitting.by(declare_revote, second, "Đơn vị trúng cử xin rút")
    sitting.open(second)
    await stage.later(minutes=1)
    said = "thay kết quả ngày 09/11/2026 về “Nội dung 1”.\nLý do: Đơn vị trúng cử xin rút."

    assert sees(member, said)
    await presses(member, f"ballot.show:{second}")
    assert said in living(member)


async def test_a_repeated_election_drops_the_nominee_who_has_withdrawn(stage):
    head, sitting = await stage.head(), SessionDriver(stage)
    winner, *others = options = sitting.unit_options("Thống kê", "Kho bạc", "Hải quan")
    election = sitting.add(MotionKind.HEAD, options=options, subject={"year": 2027})
    hold_vote(sitting, election, [winner.key] * 8)

    await head.tap_data(f"revote.ask:{election}")
    for label in ("xin rút", "Thống kê", "Mở bầu lại"):
        await head.tap(label)

    (revote,) = stage.rows(Motion, replaces_id=election, state=MotionState.OPEN)
    assert [option["unit_id"] for option in revote.options] == [unit.unit_id for unit in others]


async def change_to_school_years(head):
    await head.send("/start")
    await head.tap_data("beginning.sure:1:school-2026-start")
    await head.tap("Đổi năm thi đua")


def read_year_kind(stage):
    return stage.rows(Cluster, id=1)[0].year_kind


async def test_a_kind_of_year_that_delays_her_successor_waits_for_the_deputy(stage):
    head = await stage.head()
    deputy = await join_deputy(stage)
    sitting = SessionDriver(stage)
    hold_vote(sitting, draft_election(sitting, "Kho bạc"))

    await change_to_school_years(head)
    assert read_year_kind(stage) == YearKind.CALENDAR
    assert "01/08/2027" in living(head)

    await confirm_from_home(deputy)
    assert read_year_kind(stage) == YearKind.SCHOOL


@pytest.mark.parametrize(("nominee", "choices"), [("Cục Thuế", YES), ("Kho bạc", NO)])
async def test_without_a_successor_she_changes_the_kind_of_year_alone(stage, nominee, choices):
    head = await stage.head()
    await join_deputy(stage)
    sitting = SessionDriver(stage)
    hold_vote(sitting, draft_election(sitting, nominee), choices)

    await change_to_school_years(head)

    assert read_year_kind(stage) == YearKind.SCHOOL
