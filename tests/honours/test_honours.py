"""Honours: proposed by the votes, sent on, decided elsewhere."""

import json
from datetime import date, timedelta

import pytest

from handlers.record.record_view import describe_milestone
from handlers.toolkit.i18n import translator
from models.criteria.queries import parse_stored_table
from models.criteria.tables import CriteriaSet
from models.honours.actions import honours as act
from models.honours.queries.honours import list_unit_history, load_year_honours
from models.honours.queries.proposed import load_voted_honours
from models.honours.refusals import (
    BallotNeeded,
    DecisionNeeded,
    HonourSettled,
    ProposalNotSent,
    UnitIneligible,
)
from models.honours.rules.honours import HonourObstacle
from models.honours.tables import HonourProposal, HonourQuota, HonourState
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Cluster
from models.record.tables import RecordEntry
from models.scoring.rules.evidence import Decision
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, TableVersion
from models.shared.messaging_tables import Letter
from models.shared.refusals import (
    DateInFuture,
    OutOfRange,
    ReasonNeeded,
    UnknownButton,
)
from models.voting.queries.outcome.record import load_record_state
from models.voting.refusals import NoAgreedTable
from models.voting.rules.motion import (
    PRESETS,
    Base,
    MotionKind,
    MotionTerms,
    Op,
    Threshold,
    VotingForm,
)
from models.voting.tables import Motion
from tests.databases import OTHER_CLUSTER
from tests.honours.honours_helpers import DECISION, FLAG, MERIT, PROVINCE, TWO, Honours
from tests.meetings.meetings import living
from tests.people.consents import answer, confirm_latest
from tests.record.record_helpers import checked
from tests.scoring.one_moment_helpers import together
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

GIVEN = "được tặng"
"""What nothing says before a decision's number is recorded."""
SEED_001 = {
    "Liên minh": (1, FLAG),
    "Cục Thống kê": (2, PROVINCE),
    "Cục Thuế": (3, MERIT),
    "Kho bạc": (3, MERIT),
}
"""A bloc of ten: one flag of each kind, and a third place that two units share."""


def seed_001(stage):
    return Honours(stage, SEED_001, cluster=OTHER_CLUSTER, head="Liên minh").all_voted()


# -- the talks --------------------------------------------------------------------------------


async def test_the_votes_propose_what_seed_001_tells_of(either_stage):
    stage = either_stage
    head = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    third = await stage.joins("Kho bạc", cluster=OTHER_CLUSTER)
    honours = seed_001(stage)
    await presses(head, f"honours.show:{honours.cluster_id}:2026")

    assert "Bằng khen của Chủ tịch UBND tỉnh (10/10 phiếu)" in living(head)
    assert living(head).count("đã đề nghị") == 4
    assert "Cờ thi đua của Chính phủ: 1/1 chỉ tiêu" in living(head)
    assert any("đề nghị tặng đơn vị mình: Bằng khen của Chủ tịch UBND tỉnh" in text
               for text in third.texts)  # fmt: skip
    await third.tap("Xem các đề nghị")
    assert "Cờ thi đua của Chính phủ (hạng 1, 10/10 phiếu): đề nghị tặng" in third.card
    assert not any(GIVEN in text.lower() for phone in (head, third) for text in phone.texts)

    await presses(head, f"honours.sent:{honours.cluster_id}:2026")
    await presses(head, f"honours.show:{honours.cluster_id}:2026")
    assert "đề nghị tặng, đã gửi hồ sơ ngày 09/11/2026" in living(head)
    assert {proposal.state for proposal in stage.rows(HonourProposal)} == {HonourState.FORWARDED}
    assert not any(GIVEN in text.lower() for phone in (head, third) for text in phone.texts)

    await presses(head, f"honours.proposal:{honours.proposal('Kho bạc').id}")
    await head.tap("🏅 Ghi quyết định")
    await head.send("Số 45/QĐ-UBND ngày 09/11/2026 của UBND tỉnh")
    assert "Quyết định số 45/QĐ-UBND ngày 09/11/2026 của UBND tỉnh" in living(head)
    await head.tap("✅ Ghi quyết định")

    assert f"{GIVEN} theo Quyết định số 45/QĐ-UBND ngày 09/11/2026" in living(head)
    assert any(f"Đơn vị mình {GIVEN} Bằng khen" in text for text in third.texts)
    kinds = [entry.kind for entry in stage.rows(RecordEntry)]
    assert kinds.count("honours") == 4
    assert kinds.count("honour-decided") == 5


async def test_the_head_sets_a_quota_and_the_suggestion_follows(stage):
    head = await stage.head()
    honours = Honours(stage, {**TWO, "Bảo hiểm": (4, MERIT), "Hải quan": (5, "")})
    await presses(head, f"honours.show:{honours.cluster_id}:2026")
    assert head.card.count("Bằng khen") == 2
    await head.tap("Chỉ tiêu")
    await head.tap("Bằng khen của Chủ tịch")
    for typed in ("hai", "-1", "2,5", "100", "²"):
        await head.send(typed)

        assert "Số chỉ tiêu hiện nay: 2" in head.card, typed
    await head.send("3")

    assert head.card.count("Bằng khen") == 3
    assert honours.load_card(MERIT).quota == 3


async def test_a_proposal_ends_with_a_reason(stage):
    head, deputy = await stage.head(), await stage.joins("Quản lý thị trường")
    other = await stage.joins("Kho bạc")
    honours = Honours(stage, TWO).all_voted()
    await presses(head, f"honours.proposal:{honours.proposal('Kho bạc').id}")
    await head.tap("↩️ Rút đề nghị")
    await head.send("x")
    assert "lý do" in head.card
    await head.send("Đơn vị xin rút")
    await head.tap("Rút và xin xác nhận")
    await confirm_latest(stage)
    await presses(head, f"honours.proposal:{honours.proposal('Kho bạc').id}")

    assert "đã rút đề nghị: Đơn vị xin rút" in head.card
    assert "Ghi quyết định" not in " ".join(head.buttons)
    await stage.settle()
    assert any("đã được rút" in text for text in other.texts)
    await presses(head, f"honours.proposal:{honours.proposal('Ngân hàng').id}")
    assert "✖️ Không được xét tặng" not in head.buttons
    honours.by(act.forward_proposals, honours.cluster_id, 2026, date(2026, 11, 9))
    await presses(head, f"honours.proposal:{honours.proposal('Ngân hàng').id}")
    await head.tap("✖️ Không được xét tặng")
    await head.enter("Không đủ tiêu chuẩn")
    await stage.settle()
    assert honours.proposal("Ngân hàng").state is HonourState.FORWARDED
    assert any("cấp có thẩm quyền không xét tặng Bằng khen" in text for text in deputy.texts)
    await answer(deputy)
    await presses(head, f"honours.proposal:{honours.proposal('Ngân hàng').id}")

    assert "cấp có thẩm quyền không xét tặng: Không đủ tiêu chuẩn" in head.card
    await head.tap("📖 Khen thưởng của đơn vị")
    assert "Bằng khen của Chủ tịch UBND tỉnh: 2026" in head.card


async def test_members_see_proposals_and_do_nothing(stage):
    await stage.head()
    member = await stage.joins("Bảo hiểm")
    honours = Honours(stage, TWO).all_voted()
    honours.voted("Bảo hiểm", FLAG, 2)
    number = honours.cluster_id
    await presses(member, f"honours.show:{number}:2026")
    assert "Bảo hiểm" not in member.card
    assert "Cờ thi đua của Chính phủ (hạng 1, 8/8 phiếu): đề nghị tặng" in member.card
    proposal_id = honours.proposal("Cục Thuế").id
    for data in (f"honours.making:{number}:2026", f"honours.made:{number}:2026",
                 f"honours.set:{number}:2026:{honours.unit('Kho bạc')}:{PROVINCE}:0",
                 f"honours.sending:{number}:2026", f"honours.sent:{number}:2026",
                 f"honours.quota:{number}:2026:{FLAG}",
                 f"honours.decision:{proposal_id}", f"honours.deciding:{proposal_id}",
                 f"honours.refused:{proposal_id}", f"honours.back:{proposal_id}"):  # fmt: skip
        await presses(member, data)

        assert "do Cụm trưởng" in member.card, data
    await presses(member, f"honours.award:{proposal_id}")
    await presses(member, f"honours.proposal:{proposal_id}")
    assert not any("Ghi quyết định" in label for label in member.buttons)
    assert [proposal.state for proposal in stage.rows(HonourProposal)] == [HonourState.PROPOSED] * 3


async def test_a_passed_vote_is_a_proposal_on_everybodys_screen(stage):
    head, member = await stage.head(), await stage.joins("Bảo hiểm")
    honours = Honours(stage, TWO)
    page = f"honours.show:{honours.cluster_id}:2026"
    await presses(member, page)
    assert "Cờ thi đua" not in member.card, "a suggestion is the head's alone"
    honours.voted("Cục Thuế", FLAG, 7)
    for phone in (head, member):
        await presses(phone, page)

        assert "Cờ thi đua của Chính phủ" in phone.card
        assert "7/8 phiếu" in phone.card
    honours.by(act.withdraw_proposal, honours.proposal("Cục Thuế").id, "Đơn vị xin rút")
    for phone in (head, member):
        await presses(phone, page)

    assert "Cờ thi đua của Chính phủ (đã rút)" in head.card
    assert "Cờ thi đua" not in member.card


async def test_votes_that_were_not_enough_say_how_many_were(stage):
    """Seven of eight look like a success; where 90 % are asked for they are one too few."""
    head = await stage.head()
    honours = Honours(stage, TWO)
    about = {"unit": honours.unit("Cục Thuế"), "honour": FLAG}
    strict = MotionTerms((PRESETS["90"].threshold,))
    motion = honours.add(MotionKind.HONOUR, VotingForm.OPEN, subject=about, terms=strict)
    honours.open(motion)
    honours.cast_all(motion, *["yes"] * 7, "no")
    honours.close_early(motion)
    await presses(head, f"honours.show:{honours.cluster_id}:2026")

    assert "7/8 phiếu: biểu quyết không đạt, cần ít nhất 8 phiếu" in head.card


async def test_units_tied_in_a_choice_wait_for_the_next_step(stage):
    head = await stage.head()
    honours = Honours(stage, {**TWO, "Bảo hiểm": (3, MERIT)})
    options = honours.unit_options("Ngân hàng", "Bảo hiểm")
    half = MotionTerms((Threshold(Op.AT_LEAST, 1, 2, Base.ENTITLED),))
    about = {"honour": MERIT}
    motion = honours.add(
        MotionKind.CHOICE, VotingForm.OPEN, options=options, subject=about, terms=half
    )
    honours.open_below_rule(motion)
    honours.cast_all(motion, *[options[0].key] * 4, *[options[1].key] * 4)
    honours.close_early(motion)
    await presses(head, f"honours.show:{honours.cluster_id}:2026")

    assert head.card.count("đang bỏ phiếu") == 2
    assert not stage.rows(HonourProposal)


def test_the_score_table_proposes_whom_the_votes_have_passed(flat):
    ranks = {"Cục Thuế": (1, FLAG), "Kho bạc": (2, FLAG), "Ngân hàng": (3, MERIT)}
    honours = Honours(flat, ranks).all_voted()
    honours.voted("Ngân hàng", MERIT, 2, again=True)

    def told():
        return flat.do(lambda s: load_voted_honours(s, honours.cluster_id_in(s), 2026)).proposed

    assert told() == {FLAG: {honours.unit("Cục Thuế"), honours.unit("Kho bạc")}}
    honours.by(act.withdraw_proposal, honours.proposal("Cục Thuế").id, "Đơn vị xin rút")

    assert told() == {FLAG: {honours.unit("Kho bạc")}}


async def test_before_the_table_is_agreed_nothing_is_offered(stage):
    head = await stage.head()
    stage.open_period()
    sitting = SessionDriver(stage)
    await presses(head, f"honours.show:{sitting.cluster_id}:2026")

    assert "Đề nghị được lập sau khi thống nhất bảng điểm của năm" in head.card
    assert not any("bình xét" in label for label in head.buttons)
    await presses(head, f"honours.unit:{sitting.unit('Kho bạc')}")
    assert "Chưa ghi nhận đề nghị khen thưởng nào" in head.card


async def test_a_letter_that_is_no_longer_true_is_not_sent(stage):
    head = await stage.head()
    other = await stage.joins("Kho bạc")
    honours = Honours(stage, TWO).all_voted()
    honours.by(act.withdraw_proposal, honours.proposal("Kho bạc").id, "Đơn vị xin rút")
    await stage.settle()

    letters = [text for text in other.texts if "Khen thưởng năm 2026" in text]
    assert len(letters) == 1
    assert "đã được rút" in letters[0]
    assert head.texts


async def test_the_table_that_was_really_agreed_is_read(stage):
    """Eight units with the same points: nobody is told apart by the order of anything."""
    await stage.head()
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.appraise_all()
    way.open()
    stage.clock.advance(timedelta(days=10))
    way.agree()
    sitting = SessionDriver(stage)
    today = date(2026, 11, 9)
    state = stage.do(lambda s: load_year_honours(
        s, sitting.actor(s, "Cục Thuế"), sitting.cluster_id_in(s), 2026, today))  # fmt: skip

    assert state.agreed
    assert [card.quota for card in state.honours] == [1, 1, 2]
    assert state.open == ()


# -- who can be proposed ----------------------------------------------------------------------


def test_without_a_vote_that_passed_nobody_is_proposed(flat):
    honours = Honours(flat, TWO)
    with pytest.raises(BallotNeeded):
        honours.proposes("Cục Thuế")
    honours.votes("Kho bạc", PROVINCE)  # still open
    with pytest.raises(BallotNeeded):
        honours.proposes("Kho bạc")
    honours.voted("Ngân hàng", MERIT, 5)  # 70 % of eight is six
    with pytest.raises(BallotNeeded):
        honours.proposes("Ngân hàng")
    assert honours.why(MERIT) == {
        "Ngân hàng Nhà nước Chi nhánh Thanh Hóa": HonourObstacle.NOT_PASSED
    }
    honours.voted("Cục Thuế", FLAG)
    with pytest.raises(BallotNeeded):  # the vote was on another honour
        honours.proposes("Cục Thuế", code=PROVINCE)
    assert [proposal.code for proposal in flat.rows(HonourProposal)] == [FLAG]


def test_the_last_vote_on_a_unit_counts(flat):
    honours = Honours(flat, TWO)
    honours.voted("Cục Thuế", FLAG, 8)
    flat.clock.advance(timedelta(minutes=1))
    honours.voted("Cục Thuế", FLAG, 3, again=True)
    assert honours.proposal("Cục Thuế").state is HonourState.WITHDRAWN
    with pytest.raises(BallotNeeded):
        honours.proposes("Cục Thuế")
    flat.clock.advance(timedelta(minutes=1))
    last = honours.voted("Cục Thuế", FLAG, 7, again=True)

    (proposal,) = flat.rows(HonourProposal)
    assert (proposal.state, proposal.motion_id) == (HonourState.PROPOSED, last)
    assert "nhật ký" in checked(flat).lower()


def test_a_new_vote_that_fails_also_withdraws_what_has_been_sent(flat):
    honours = Honours(flat, TWO)
    honours.voted("Cục Thuế", FLAG)
    honours.by(act.forward_proposals, honours.cluster_id, 2026, date(2026, 11, 9))
    honours.voted("Cục Thuế", FLAG, 3, again=True)

    assert honours.proposal("Cục Thuế").state is HonourState.WITHDRAWN
    assert honours.proposal("Cục Thuế").why == "Ghi nhầm phiếu"


def test_the_winner_of_a_choice_is_proposed(flat):
    honours = Honours(flat, {**TWO, "Bảo hiểm": (3, MERIT)})
    options = honours.unit_options("Ngân hàng", "Bảo hiểm")
    motion = honours.add(
        MotionKind.CHOICE, VotingForm.OPEN, options=options, subject={"honour": MERIT}
    )
    honours.open(motion)
    honours.cast_all(motion, *[options[1].key] * 7, options[0].key)
    honours.close_early(motion)
    with pytest.raises(BallotNeeded):
        honours.proposes("Ngân hàng")

    assert [(x.unit_id, x.motion_id) for x in flat.rows(HonourProposal)] == [
        (honours.unit("Bảo hiểm"), motion)
    ]


@pytest.mark.parametrize("second", [1, 2])
async def test_a_quota_warns_and_drops_nobody(stage, second):
    head = await stage.head()
    honours = Honours(stage, {"Cục Thuế": (1, FLAG), "Kho bạc": (second, FLAG)}).all_voted()
    page, warning = f"honours.show:{honours.cluster_id}:2026", "2 đơn vị, chỉ tiêu là 1"
    await presses(head, page)
    assert warning in head.card
    assert [proposal.state for proposal in stage.rows(HonourProposal)] == [HonourState.PROPOSED] * 2

    honours.by(act.set_quota, honours.cluster_id, 2026, FLAG, 2)
    await presses(head, page)
    assert "chỉ tiêu là" not in head.card


def test_all_are_proposed_or_none(flat):
    honours = Honours(flat, TWO)
    honours.voted("Cục Thuế", FLAG)
    honours.by(act.withdraw_proposal, honours.proposal("Cục Thuế").id, "Đơn vị xin rút")
    with pytest.raises(BallotNeeded):
        honours.proposes("Cục Thuế", "Kho bạc")

    assert [proposal.state for proposal in flat.rows(HonourProposal)] == [HonourState.WITHDRAWN]


def test_grounds_and_grades_bar(flat):
    honours = Honours(
        flat,
        {**TWO, "Bảo hiểm": (None, "")},
        grades={"Kho bạc": "HTNV"},
    )
    content = json.loads(flat.rows(TableVersion)[0].content)
    ground = flat.do(lambda s: _first_ground(s, content["criteria"]))
    _reground(flat, honours, "Cục Thuế", ground)
    for name in ("Cục Thuế", "Kho bạc"):
        with pytest.raises(UnitIneligible):
            honours.proposes(name)
    with pytest.raises(UnitIneligible):
        honours.proposes("Bảo hiểm", code=MERIT)
    assert honours.why(FLAG)["Cục Thuế Thanh Hóa"] is HonourObstacle.GROUND
    assert honours.why(PROVINCE)["Kho bạc Nhà nước tỉnh"] is HonourObstacle.GRADE

    honours.voted("Cục Thuế", FLAG)
    honours.voted("Bảo hiểm", MERIT)
    warned = [now.why for card in honours.year().honours for _, now in card.changed]
    assert warned == [HonourObstacle.GROUND, HonourObstacle.UNRANKED], (
        "a passed vote stands, with a warning"
    )


def _first_ground(session, criteria_set_id):
    table = parse_stored_table(session.get_one(CriteriaSet, criteria_set_id).content).table
    return next(ground.code for ground in table.ineligibility if ground.effect != "unranked")


def _reground(stage, honours, name, ground):
    unit_id = honours.unit(name)

    def work(session):
        row = session.get_one(TableVersion, (honours.period_id, 1))
        content = json.loads(row.content)
        for unit in content["units"]:
            if unit["unit"] == unit_id:
                unit["grounds"] = [ground]
        row.content = json.dumps(content)

    stage.do(work)


def test_honours_that_the_table_does_not_know_are_refused(flat):
    honours = Honours(flat, TWO).all_voted()
    with pytest.raises(UnknownButton):
        honours.proposes("Cục Thuế", code="HUAN_CHUONG")
    with pytest.raises(UnknownButton):
        honours.by(act.propose_units, honours.cluster_id, 2026, [(999_999, FLAG)])
    with pytest.raises(UnknownButton):
        honours.by(act.set_quota, honours.cluster_id, 2026, "HUAN_CHUONG", 1)


def test_a_secret_ballot_among_few_shows_no_numbers(flat):
    honours = Honours(flat, TWO)
    motion = honours.votes("Cục Thuế", FLAG, 6, form=VotingForm.SECRET, cast=8)
    honours.close_early(motion)
    assert honours.load_card(FLAG).proposals[0].vote.votes == 6

    def few(session):
        row = session.get_one(Motion, motion)
        row.result = {**row.result, "valid": 4}

    flat.do(few)
    assert honours.load_card(FLAG).proposals[0].vote.votes is None


# -- presses ----------------------------------------------------------------------------------


def test_counted_twice_a_unit_is_proposed_once(flat):
    honours = Honours(flat, TWO)
    honours.close_early(honours.voted("Kho bạc", PROVINCE))
    assert honours.proposes("Kho bạc", "Kho bạc") == 0

    assert len(flat.rows(HonourProposal)) == 1
    assert [entry.kind for entry in flat.rows(RecordEntry)].count("honours") == 1
    assert len(flat.rows(Letter, kind="honour")) == 1


def test_two_presses_at_one_moment_propose_once(pg_flat):
    honours = Honours(pg_flat, TWO).all_voted()
    honours.by(act.withdraw_proposal, honours.proposal("Cục Thuế").id, "Đơn vị xin rút")
    args = (honours.cluster_id, 2026, honours.picks("Cục Thuế"), pg_flat.clock())
    me = pg_flat.do(lambda s: honours.actor(s, "Cục Thuế"))
    together(pg_flat, *[lambda s: act.propose_units(s, me, *args)] * 2)

    assert honours.proposal("Cục Thuế").state is HonourState.PROPOSED
    assert [entry.kind for entry in pg_flat.rows(RecordEntry)].count("honours") == len(TWO) + 1


def test_a_withdrawn_proposal_stays_withdrawn_until_the_head_makes_it_again(flat):
    honours = Honours(flat, TWO)
    honours.voted("Cục Thuế", FLAG)
    honours.by(act.withdraw_proposal, honours.proposal("Cục Thuế").id, "Đơn vị xin rút")
    honours.by(act.withdraw_proposal, honours.proposal("Cục Thuế").id, "Đơn vị xin rút")
    honours.voted("Kho bạc", PROVINCE)
    assert honours.proposal("Cục Thuế").state is HonourState.WITHDRAWN
    assert honours.proposes("Cục Thuế") == 1

    assert (honours.proposal("Cục Thuế").state, honours.proposal("Cục Thuế").why) == (
        HonourState.PROPOSED, "")  # fmt: skip


def test_an_award_decision_is_recorded_once(flat):
    honours = Honours(flat, TWO).all_voted()
    first, second = honours.proposal("Cục Thuế").id, honours.proposal("Kho bạc").id
    with pytest.raises(DecisionNeeded):
        honours.by(act.record_award, first, Decision(" ", DECISION.on, DECISION.issuer))
    with pytest.raises(DecisionNeeded):
        honours.by(act.record_award, first, Decision("1/QĐ", DECISION.on, ""))
    with pytest.raises(DateInFuture):
        honours.by(act.record_award, first, Decision("1/QĐ", date(2026, 11, 10), "UBND"))
    honours.by(act.record_award, first, DECISION)
    honours.by(act.record_award, first, DECISION)
    for verb, args in ((act.withdraw_proposal, ("Nhầm đơn vị",)),
                       (act.record_award_refusal, ("Nhầm đơn vị",))):  # fmt: skip
        with pytest.raises(HonourSettled):
            honours.by(verb, first, *args)
    honours.by(act.forward_proposals, honours.cluster_id, 2026, date(2026, 11, 9))
    for verb in (act.withdraw_proposal, act.record_award_refusal):
        with pytest.raises(ReasonNeeded):
            honours.by(verb, second, " ")
    honours.by(act.record_award_refusal, second, "Không đủ tiêu chuẩn")
    with pytest.raises(HonourSettled):
        honours.by(act.record_award, second, DECISION)

    decided = [entry for entry in flat.rows(RecordEntry) if entry.kind == "honour-decided"]
    assert len(decided) == 4  # the award, two sendings and the refusal
    assert '"number":"231/QĐ-TTg"' in decided[0].body
    assert "nhật ký" in checked(flat).lower()


def test_the_dossier_is_sent_once(flat):
    honours = Honours(flat, TWO)
    args = (honours.cluster_id, 2026)
    honours.voted("Cục Thuế", FLAG)
    honours.voted("Kho bạc", PROVINCE)
    with pytest.raises(DateInFuture):
        honours.by(act.forward_proposals, *args, date(2026, 11, 10))
    assert honours.by(act.forward_proposals, *args, date(2026, 11, 6)) == 2
    assert honours.by(act.forward_proposals, *args, date(2026, 11, 9)) == 0
    honours.voted("Ngân hàng", MERIT)
    assert honours.by(act.forward_proposals, *args, date(2026, 11, 9)) == 1

    cluster = flat.rows(Cluster, id=args[0])[0]
    newest = flat.do(lambda s: load_record_state(s, cluster, args[1])).milestones[0]
    assert describe_milestone(newest, translator("vi")).startswith("Gửi hồ sơ khen thưởng")
    days = {proposal.decided_on for proposal in flat.rows(HonourProposal)}
    assert days == {date(2026, 11, 6), date(2026, 11, 9)}


def test_only_the_head_does_any_of_it(flat):
    honours = Honours(flat, TWO).all_voted()
    proposal_id, number = honours.proposal("Cục Thuế").id, honours.cluster_id
    everything = (
        (act.propose_units, (number, 2026, honours.picks("Kho bạc"))),
        (act.set_quota, (number, 2026, FLAG, 2)),
        (act.forward_proposals, (number, 2026, date(2026, 11, 9))),
        (act.record_award, (proposal_id, DECISION)),
        (act.undo_award, (proposal_id,)),
        (act.record_award_refusal, (proposal_id, "Không đủ")),
        (act.withdraw_proposal, (proposal_id, "Nhầm đơn vị")),
    )
    for who in ("Cục Quản lý thị trường", "Bảo hiểm"):
        for verb, args in everything:
            with pytest.raises(NotForYou):
                honours.by(verb, *args, who=who)
    other = SessionDriver(flat, cluster=OTHER_CLUSTER, head="Liên minh")
    for verb, args in everything:
        with pytest.raises(NotYourCluster):
            other.by(verb, *args)
    with pytest.raises(NotYourCluster):
        honours.by(act.record_award, 999_999, DECISION)


def test_places_that_cannot_be(flat):
    honours = Honours(flat, TWO)
    args = (honours.cluster_id, 2026, FLAG)
    for count in (-1, 100):
        with pytest.raises(OutOfRange):
            honours.by(act.set_quota, *args, count)
    for count in (3, 3, 0):
        honours.by(act.set_quota, *args, count)

    assert [quota.count for quota in flat.rows(HonourQuota)] == [0]


async def test_the_stored_source_of_a_quota_is_shown_until_the_number_is_set_anew(stage):
    head, honours = await stage.head(), Honours(stage, TWO)
    honours.by(act.set_quota, 1, 2026, FLAG, 3)
    stage.do(lambda s: setattr(s.get_one(HonourQuota, (1, 2026, FLAG)), "source", "Công văn 12"))
    await presses(head, "honours.quotas:1:2026")
    assert "Công văn 12" in head.card

    await head.tap_data(f"honours.quota:1:2026:{FLAG}")
    await head.send("2")

    assert [(quota.count, quota.source) for quota in stage.rows(HonourQuota)] == [(2, "")]


def test_a_reopened_table_keeps_the_proposals_and_takes_no_new_ones(flat):
    honours = Honours(flat, TWO)
    honours.voted("Cục Thuế", FLAG)
    flat.do(lambda s: setattr(s.get_one(Period, honours.period_id), "stage", Stage.REVIEW))
    with pytest.raises(NoAgreedTable):
        honours.proposes("Kho bạc")
    state = honours.year()

    assert not state.agreed
    assert [card.code for card in state.honours] == [FLAG]
    assert len(state.honours[0].proposals) == 1


async def test_a_proposal_that_the_table_bears_out_no_longer_is_pointed_at(stage):
    honours = Honours(stage, TWO).all_voted()
    honours.by(act.record_award, honours.proposal("Ngân hàng").id, DECISION)

    criteria = json.loads(stage.rows(TableVersion)[0].content)["criteria"]
    ground = stage.do(lambda s: _first_ground(s, criteria))
    first, second = honours.unit("Cục Thuế"), honours.unit("Kho bạc")

    def anew(session):
        row = session.get_one(TableVersion, (honours.period_id, 1))
        content = json.loads(row.content)
        ranks = {first: 2, second: 1}
        for unit in content["units"]:
            unit["rank"] = ranks.get(unit["unit"], unit["rank"] + 1)
            if unit["unit"] == second:
                unit["grounds"] = [ground]
        facts = row.model_dump(exclude={"version", "content"})
        session.add(TableVersion(**facts, version=2, content=json.dumps(content)))

    assert not honours.load_card(FLAG).changed
    stage.do(anew)
    head, member = await stage.head(), await stage.joins("Bảo hiểm")
    await presses(head, f"honours.show:{honours.cluster_id}:2026")
    await presses(member, f"honours.show:{honours.cluster_id}:2026")

    told = "\n".join(line for line in head.card.splitlines() if "Có thay đổi sau khi" in line)
    assert "Cục Thuế Thanh Hóa (hạng 2, 8/8 phiếu): hạng khi đề nghị là 1" in told
    assert "Kho bạc Nhà nước tỉnh (hạng 1, 8/8 phiếu): không đủ điều kiện" in told
    assert "Ngân hàng" not in told, "a decision was made"
    assert "Có thay đổi" not in member.card


def test_a_units_history_over_the_years(flat):
    honours = Honours(flat, TWO).all_voted()
    honours.by(act.record_award, honours.proposal("Cục Thuế").id, DECISION)

    def earlier(session):
        row = session.get_one(HonourProposal, honours.proposal_id)
        facts = row.model_dump(exclude={"id", "year"})
        session.add(HonourProposal(**facts, year=2025))

    honours.proposal_id = honours.proposal("Cục Thuế").id
    flat.do(earlier)
    unit, today = honours.unit("Cục Thuế"), date(2026, 11, 9)
    rows = flat.do(lambda s: list_unit_history(s, honours.actor(s, "Bảo hiểm"), unit, today))

    assert [(row.year, row.state) for row in rows] == [
        (2026, HonourState.AWARDED), (2025, HonourState.AWARDED)]  # fmt: skip
    other = SessionDriver(flat, cluster=OTHER_CLUSTER, head="Liên minh")
    assert flat.do(lambda s: list_unit_history(s, other.actor(s, "Liên minh"), unit, today)) == ()


async def test_a_reason_that_is_none_is_asked_for_without_talk_of_mending(stage):
    honours = Honours(stage, TWO).all_voted()
    head = await stage.head()
    honours.by(act.forward_proposals, honours.cluster_id, 2026, date(2026, 11, 9))
    await presses(head, f"honours.refused:{honours.proposal('Cục Thuế').id}")
    await head.send("-1")

    assert "lý do" in head.card.split("\n")[0]
    assert "chỉnh sửa" not in head.card


async def test_a_typed_day_of_the_dossier_is_read_back_before_it_is_recorded(stage):
    honours = Honours(stage, TWO).all_voted()
    head = await stage.head()
    key = f"{honours.cluster_id}:2026"
    await presses(head, f"honours.sending:{key}")
    await head.send("3.5")

    assert "Ngày gửi hồ sơ: 03/05/2026" in head.card
    assert honours.proposal("Cục Thuế").state is HonourState.PROPOSED
    await head.send("8/11")
    await head.tap("✅ Ghi nhận ngày 08/11/2026")

    assert honours.proposal("Cục Thuế").decided_on == date(2026, 11, 8)
    await head.tap_data(f"honours.sent:{key}:20261108x")
    assert honours.proposal("Cục Thuế").decided_on == date(2026, 11, 8)


def test_only_a_sent_proposal_is_refused_and_unsending_takes_that_back(flat):
    honours = Honours(flat, TWO)
    honours.voted("Cục Thuế", FLAG)
    refusal = (act.record_award_refusal, honours.proposal("Cục Thuế").id, "Không đủ tiêu chuẩn")
    with pytest.raises(ProposalNotSent):
        honours.by(*refusal)
    honours.by(act.forward_proposals, honours.cluster_id, 2026, date(2026, 11, 9))
    honours.by(*refusal)
    assert honours.proposal("Cục Thuế").state is HonourState.NOT_AWARDED

    honours.by(act.undo_forwarding, honours.cluster_id, 2026)

    assert honours.proposal("Cục Thuế").state is HonourState.PROPOSED
