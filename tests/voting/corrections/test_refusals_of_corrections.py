"""Who may correct a vote or reopen a meeting, when, and what is refused."""

from dataclasses import replace
from datetime import timedelta

import pytest
from alembic import command

from bot.database import make_alembic_config
from handlers.people.second_office import give_consent
from models.elections.refusals import VoteReplaced
from models.honours.actions import honours
from models.honours.tables import HonourProposal, HonourState
from models.meetings.actions import rollcall
from models.meetings.refusals import ReopeningTooLate
from models.meetings.tables import Meeting
from models.people.actions.consent import ask_consent
from models.people.refusals import ConsentNeeded, NotYoursToConfirm
from models.voting.actions import motion
from models.voting.actions.corrections.cancelling import withdraw_honour
from models.voting.actions.corrections.revoting import NewQuestion, draft_revote
from models.voting.queries.outcome.results import load_group_result
from models.voting.refusals import NotRepeatable, RevoteFixed, StillOpen
from models.voting.rules.corrections import can_be_foreseen
from models.voting.rules.motion import Base, MotionKind, MotionTerms, Op, Threshold, VotingForm
from models.voting.rules.motion_edits import MotionPart
from models.voting.tables import Motion
from tests.elections.election_helpers import Elections
from tests.honours.honours_helpers import TWO, Honours
from tests.record.record_helpers import checked
from tests.record.verify_helpers import fault, voted
from tests.voting.refusing import refused
from tests.voting.room import Room
from tests.voting.sessions import USUAL, SessionDriver

WHY = "Đơn vị xin rút"


@pytest.mark.parametrize(
    ("num", "den", "op", "first_foreseeable"),
    [(1, 2, Op.MORE_THAN, 4), (2, 3, Op.AT_LEAST, 3), (9, 10, Op.AT_LEAST, 1)],
)
def test_an_outcome_can_be_foreseen_once_the_votes_could_decide(num, den, op, first_foreseeable):
    terms = MotionTerms((Threshold(op=op, num=num, den=den, base=Base.ENTITLED),))

    assert [n for n in range(9) if can_be_foreseen(terms, 8, n)] == [*range(first_foreseeable, 9)]


@pytest.mark.in_ci
def test_a_vote_is_held_again_once_at_a_time_and_under_its_own_rules(stage):
    sitting = SessionDriver(stage)
    first = sitting.add()
    sitting.open()
    sitting.cast_all(first, *["yes"] * 8)
    args = (first, NewQuestion("Thông qua?", {}, ()), "Bấm nhầm phiếu", "Biểu quyết lại")

    def draft():
        return sitting.by(lambda *given: draft_revote(*given).id, *args)

    with refused(stage, NotRepeatable):
        draft()
    sitting.close_early(first)
    draft()
    revote = sitting.motion(draft())
    assert len(stage.rows(Motion, replaces_id=first)) == 1
    with refused(stage, RevoteFixed):
        sitting.by(
            motion.change_motion, revote.id, revote.version, MotionPart.TITLE, "Câu hỏi khác"
        )
    stage.do(lambda session: session.get_one(Motion, revote.id).sqlmodel_update({"state": "open"}))
    with refused(stage, StillOpen):
        draft()


@pytest.mark.in_ci
def test_only_a_second_office_confirms_a_withdrawal_and_the_head_can_restore_it(stage):
    year = Honours(stage, TWO).all_voted()
    proposal = year.proposal("Kho bạc")
    with pytest.raises(ConsentNeeded) as needed:
        year.by(withdraw_honour, proposal.id, WHY)
    request_id = stage.do(lambda s: ask_consent(s, needed.value.change, stage.clock()).id)

    for unit in ("Cục Thuế", "Kho bạc"):
        with refused(stage, NotYoursToConfirm):
            year.by(give_consent, request_id, who=unit)
    year.by(give_consent, request_id, who="Quản lý thị trường")

    assert stage.rows(HonourProposal, id=proposal.id)[0].state is HonourState.WITHDRAWN
    assert "có xác nhận của thanh-hoa-quan-ly-thi-truong. Lý do: Đơn vị xin rút" in checked(stage)
    year.by(honours.propose_units, proposal.cluster_id, 2026, [(proposal.unit_id, proposal.code)])
    result = stage.do(lambda session: load_group_result(session, proposal.motion_id))
    assert [named.correction.kind for named in result.corrections] == ["withdrawn", "restored"]
    assert result.standing_correction is None


async def test_a_later_vote_in_which_few_take_part_withdraws_no_honour(stage):
    year = Honours(stage, TWO).all_voted()
    proposal = year.proposal("Kho bạc")
    about = {"unit": proposal.unit_id, "honour": proposal.code}
    terms = replace(USUAL, quorum=(1, 8))
    later = year.add(
        MotionKind.HONOUR, VotingForm.OPEN, title="Lần nữa", terms=terms, subject=about
    )
    year.declare_revote(later)
    year.open(later)
    year.cast_all(later, "no")

    await year.run_out(later)

    assert year.motion(later).void_why == "no_quorum"
    assert year.proposal("Kho bạc").state is HonourState.PROPOSED


@pytest.mark.in_ci
def test_an_election_drafted_by_hand_replaces_the_one_before_it(stage):
    sitting, motions = Elections(stage), []
    for unit in ("Kho bạc", "Ngân hàng"):
        options = sitting.unit_options(unit)
        motions.append(
            sitting.add(MotionKind.HEAD, VotingForm.OPEN, options=options, subject={"year": 2027})
        )
        if len(motions) > 1:
            sitting.declare_revote(motions[-1])
        sitting.open(motions[-1])
        sitting.cast_all(motions[-1], *["yes"] * 8)
        sitting.close_early(motions[-1])

    with refused(stage, VoteReplaced):
        sitting.records(motions[0])
    assert sitting.records(motions[1])


def test_an_honour_withdrawn_by_an_earlier_version_is_noted_under_its_vote(either_stage):
    stage = either_stage
    year = Honours(stage, TWO).all_voted()
    proposal = year.proposal("Kho bạc")
    year.by(honours.withdraw_proposal, proposal.id, WHY)
    config = make_alembic_config(stage.database.url)
    command.downgrade(config, "0067")

    command.upgrade(config, "head")

    (named,) = stage.do(lambda session: load_group_result(session, proposal.motion_id)).corrections
    assert (named.unit, named.correction.why) == ("Kho bạc Nhà nước tỉnh", WHY)
    assert sum(bool(row.corrections) for row in stage.rows(Motion)) == 1


def test_a_meeting_is_reopened_only_on_the_day_of_its_closing(stage):
    meeting_id, sitting = Room(stage).meeting.id, SessionDriver(stage)
    sitting.by(rollcall.end_meeting, meeting_id)
    sitting.by(rollcall.resume_meeting, meeting_id)
    sitting.by(rollcall.resume_meeting, meeting_id)
    assert stage.rows(Meeting, id=meeting_id)[0].closed_at is None
    sitting.by(rollcall.end_meeting, meeting_id)
    stage.clock.advance(timedelta(days=1))

    with refused(stage, ReopeningTooLate):
        sitting.by(rollcall.resume_meeting, meeting_id)


@pytest.mark.parametrize(
    ("change", "why"),
    [
        ({"how": "forgotten"}, "không đúng mẫu"),
        ({"how": "replaced"}, "không đúng mẫu"),
        ({"how": "replaced", "new_ballot": "f" * 32}, "chưa được mở"),
        ({"how": "cancelled"}, "đã kiểm phiếu"),
        ({"unit": "don-vi-07"}, "không được phiếu này thông qua"),
    ],
)
def test_the_verifier_rejects_an_impossible_correction(change, why):
    facts = {"how": "withdrawn", "why": WHY, "unit": "", "new_ballot": "", "confirmed_by": ""}

    assert why in fault(voted(after=[("vote-corrected", facts | {"by_operator": False} | change)]))
