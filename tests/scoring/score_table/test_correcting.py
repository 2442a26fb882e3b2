"""A wrong score in an agreed table is corrected where it is seen, and home leads on from there."""

import json
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from runpy import run_path

import pytest
from sqlalchemy import text, update

from bot.verify import verify
from models.criteria.rules.kinds.rule import Compared
from models.dossier.tables import DossierFact
from models.honours.tables import HonourProposal, HonourState
from models.meetings.actions import rollcall
from models.migrations import versions
from models.people.tables import Cluster, Office, OfficeTerm, Person, Role, UnitName
from models.record.tables import RecordEntry
from models.scoring.actions import stage_changes as steps
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.refusals import (
    NoReopening,
    OtherOfficeNeeded,
    PointsUnchanged,
    ReopeningWaits,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import Agreed, Reopening, TableVersion
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.queries.outcome.record import export_record
from models.voting.tables import Motion, MotionState
from tests.documents.minutes.minutes_helpers import words
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.score_table.correcting_helpers import (
    DEPUTY,
    REASON,
    Counted,
    ask_from_table,
    ask_own_correction,
    confirm,
    go_home,
    read_period,
    send_dossier,
    show,
)
from tests.voting.corrections.table_votes_helpers import Review


@pytest.mark.by_page_too
async def test_a_locked_score_is_corrected_in_three_taps(stage):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    unit = await stage.joins("Kho bạc")
    way = await under_review(stage)
    await stage.later(days=5)
    way.agree()
    way.publish()

    taps, preview = await ask_from_table(head, way.period_id, points="80")

    assert taps == 3
    rank = "Hạng của Kho bạc Nhà nước: 1 (đồng hạng) → 8"
    for line in ("I.1.1: 100 → 80 điểm", REASON, rank, "xác nhận"):
        assert line in preview
    assert "thông qua lại" not in preview
    assert stage.rows(Agreed) == []
    assert await go_home(head) == "Xem đề nghị"
    assert f"đang chờ Cục {DEPUTY} xác nhận" in head.card

    await confirm(deputy)
    await stage.later(minutes=1)

    assert [(row.code, row.points) for row in stage.rows(Agreed)] == [("I.1.1", Decimal(80))]
    assert read_period(stage).stage is Stage.PUBLISHED
    assert [row.version for row in stage.rows(TableVersion)] == [1, 2]
    (told,) = (message for message in unit.texts if "Điểm của đơn vị mình đã được sửa" in message)
    assert "100 → 80" in told
    assert REASON in told
    await go_home(head)
    assert "Đang sửa" not in head.card


async def test_a_head_corrects_a_score_alone_if_no_other_unit_has_ever_joined(stage):
    head = await stage.head()
    way = await under_review(stage)
    await stage.later(days=5)
    way.agree()

    await show(head, f"agreeing.correct:{way.sheet_of('Kho bạc')}:1")
    await head.send(f"80 vì {REASON}")
    assert "xác nhận" not in head.card
    await head.tap("Sửa điểm")

    assert [(row.code, row.points) for row in stage.rows(Agreed)] == [("I.1.1", Decimal(80))]
    assert (read_period(stage).stage, read_period(stage).version) == (Stage.LOCKED, 2)


async def test_a_sent_score_is_corrected_voted_on_again_and_sent_again(stage):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    review = await send_dossier(stage)
    assert "Đính chính" not in await go_home(head)

    taps, preview = await ask_from_table(head, review.period_id)
    await confirm(deputy)

    assert taps == 3
    assert "Các đơn vị thông qua lại bảng điểm\nHồ sơ đã gửi cần đính chính" in preview
    assert read_period(stage).stage is Stage.LOCKED
    await show(head, f"dossier.show:{review.cluster_id}:2026")
    assert "Bảng điểm đã thay đổi sau khi gửi hồ sơ" in head.card

    hand = Counted(head)
    await hand.tap(await go_home(head), "Mở bỏ phiếu")
    motion = stage.rows(Motion)[-1].id
    review.cast_all(motion, *["yes"] * 8)
    review.close_early(motion)
    assert read_period(stage).stage is Stage.PUBLISHED
    assert hand.taps == 2
    assert await go_home(head) == "Đính chính hồ sơ"

    await head.tap_data(f"rollcall.minutes:{review.meeting.id}")
    assert f"được điều chỉnh từ 99 thành 90. Lý do: {REASON}." in words(head.files[-2][1])
    (entry,) = stage.rows(RecordEntry, kind="table-reopened")
    facts = json.loads(entry.body)["facts"]
    assert (facts["why"], Decimal(facts["change"]["to"])) == (REASON, 90)
    record = stage.do(
        lambda s: export_record(s, s.get_one(Cluster, review.cluster_id), 2026, stage.clock())
    )
    assert len(verify(json.dumps(record).encode()).entries) == len(record["entries"])

    await show(head, f"dossier.corrected:{review.cluster_id}:2026:2")
    assert "đã thay đổi" not in head.card
    assert await go_home(head) != "Đính chính hồ sơ"


async def test_home_and_the_dossier_lead_to_an_open_new_vote_and_its_count(either_stage):
    stage = either_stage
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    review = Review(stage)
    review.lock()
    review.decide(review.open_vote())
    review.by(rollcall.end_meeting, review.meeting.id)
    await ask_from_table(head, review.period_id, unit="Hải quan")
    await confirm(deputy)
    await Counted(head).tap(await go_home(head), "Mở bỏ phiếu")
    motion = stage.rows(Motion, state=MotionState.OPEN)[0].id
    review.cast(motion, review.head, "yes")
    assert await go_home(head) == "Theo dõi bỏ phiếu: 1/8"

    review.cast_all(motion, *["yes"] * 8)
    await show(head, f"dossier.show:{review.cluster_id}:2026")
    assert head.data("Kết thúc biểu quyết đang mở") == f"voting.show:{motion}"
    assert not [label for label in head.buttons if "Biểu quyết lại" in label]
    assert await go_home(head) == "Kiểm phiếu"
    await head.tap("Kiểm phiếu")
    assert not stage.rows(Motion, state=MotionState.OPEN)


async def test_the_list_of_proposals_has_the_rank_that_a_correction_gives(stage):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    review = await send_dossier(stage)
    await ask_from_table(head, review.period_id, unit="Hải quan")
    await confirm(deputy)

    await show(head, f"dossier.draft:{review.cluster_id}:2026:proposals")

    assert [row.rank for row in stage.rows(HonourProposal)] == [1]
    assert " 7 990 " in " ".join(words(head.files[-1][1]).split())


def hand_over(stage, review):
    """Make Hải quan the head from 1 January, and go to the 5th."""
    term = OfficeTerm(
        cluster_id=review.cluster_id,
        unit_id=review.unit("Hải quan"),
        office=Office.HEAD,
        from_on=datetime(2027, 1, 1, tzinfo=UTC).date(),
        to_on=datetime(2027, 12, 31, tzinfo=UTC).date(),
    )
    stage.do(lambda session: session.add(term))
    stage.clock.set(datetime(2027, 1, 5, 2, tzinfo=UTC))


async def test_after_the_handover_each_head_gets_the_steps_that_she_can_take(stage):
    former, successor = await stage.head(), await stage.joins("Hải quan")
    review = await send_dossier(stage)
    hand_over(stage, review)

    await ask_from_table(former, review.period_id)
    await confirm(successor)

    assert await go_home(successor) == "Biểu quyết lại bảng điểm"
    await Counted(former).tap(await go_home(former))
    assert not [label for label in former.buttons if "Công bố" in label]
    await Counted(successor).tap("Biểu quyết lại", "Mở bỏ phiếu")
    review.decide(stage.rows(Motion)[-1].id)
    # The clock has counted, and it publishes nothing.
    assert await go_home(former) == await go_home(successor) == "Công bố lại kết quả"
    await Counted(former).tap("Công bố lại", "Công bố")
    assert await go_home(former) == await go_home(successor) == "Đính chính hồ sơ"


async def test_a_reopened_table_is_to_be_locked_from_home(stage):
    head = await stage.head()
    Review(stage).reopen()

    assert await go_home(head) == "Khóa lại bảng điểm"


def list_facts_after_upgrade(session):
    """List the facts that the migration finds for a dossier sent before it, and change nothing."""
    (module,) = Path(versions.__path__[0]).glob("*_score_corrections.py")
    query = run_path(str(module))["_REMEMBER_FACTS"].partition("value)")[2]
    return {tuple(row[2:]) for row in session.execute(text(query))}


async def test_any_difference_from_the_sent_dossier_is_pointed_out(either_stage):
    stage = either_stage
    head = await stage.head()
    review = await send_dossier(stage)
    page, signer = f"dossier.show:{review.cluster_id}:2026", review.voter("Cục Thuế")
    facts = {(x.kind, x.ref, x.value) for x in stage.rows(DossierFact) if x.kind != "person"}
    assert stage.do(list_facts_after_upgrade) == facts

    def respell(session):
        names = update(UnitName).filter_by(unit_id=unit_id)
        session.execute(names.values(name="Kho bạc Nhà nước khu vực"))
        session.get_one(Person, signer[0].id).name = "Tên Viết Đúng"

    unit_id = review.unit("Kho bạc")
    stage.do(respell)
    await show(head, page)
    assert "nay là “Kho bạc Nhà nước khu vực”" in head.card
    assert "nay là “Tên Viết Đúng”" in head.card
    await Counted(head).tap(await go_home(head), "Không cần đính chính")
    assert "nay là" not in head.card
    assert await go_home(head) != "Đính chính hồ sơ"

    (proposal,) = stage.rows(HonourProposal)
    stage.do(
        lambda s: setattr(s.get_one(HonourProposal, proposal.id), "state", HonourState.AWARDED)
    )
    assert await go_home(head) != "Đính chính hồ sơ"

    def decide_otherwise(session):
        session.get_one(HonourProposal, proposal.id).state = HonourState.WITHDRAWN
        session.get_one(OfficeTerm, 1).motion_id = proposal.motion_id

    stage.do(decide_otherwise)
    await Counted(head).tap(await go_home(head))
    assert "Đề nghị khen thưởng đã thay đổi" in head.card
    assert "Kết quả bầu đã thay đổi" in head.card
    assert "Không cần đính chính" not in head.buttons


async def test_points_and_reason_may_come_one_after_the_other(stage):
    head, review = await stage.head(), Review(stage)
    review.lock()
    await show(head, f"agreeing.correct:{review.sheet_id}:1")

    await head.send("99")
    assert "đang có đúng số điểm đó" in head.text
    await head.send("90")
    assert "Vì sao sửa thành 90?" in head.card
    await head.send(REASON)
    assert "99 → 90" in head.card
    assert stage.rows(Reopening) == []


async def test_a_corrected_result_shows_the_points_that_it_will_give(stage):
    head, deputy, review = await stage.head(), await stage.joins(DEPUTY), Review(stage)
    review.lock()
    items = enumerate(review.read(load_period_criteria).table.items, 1)
    number = next(number for number, item in items if isinstance(item.rule, Compared))
    await show(head, f"agreeing.correct:{review.sheet_id}:{number}")
    await head.send(f"50 vì {REASON}")
    change = head.card.splitlines()[0]
    await head.tap("Sửa và xin xác nhận")
    await confirm(deputy)
    await stage.settle()

    assert "→" in change
    assert change in head.texts[-1]


@pytest.mark.in_ci
def test_a_correction_needs_other_points_and_a_second_office(stage):
    review = Review(stage)
    own_sheet, period_id = review.way.sheet_of("Cục Thuế"), review.period_id
    review.lock()
    with pytest.raises(PointsUnchanged):
        review.by(ask_own_correction, own_sheet, "I.1.1", "99", REASON)
    review.by(ask_own_correction, own_sheet, "I.1.1", "100", REASON)
    (request,) = stage.rows(Reopening)
    with pytest.raises(ReopeningWaits):
        review.by(ask_own_correction, own_sheet, "I.1.1", "98", REASON)
    for role in (Role.LEADER, Role.OFFICER):
        with pytest.raises(OtherOfficeNeeded):
            review.by(confirm_correction, period_id, request.id, role=role)
    with pytest.raises(NoReopening):
        review.by(confirm_correction, period_id, request.id + 1, who=DEPUTY)
    with pytest.raises(NoReopening):
        review.by(steps.confirm_reopening, period_id, datetime(2027, 1, 1, tzinfo=UTC), who=DEPUTY)

    review.by(confirm_correction, period_id, request.id, who=DEPUTY)
    with pytest.raises(NoReopening):
        review.by(confirm_correction, period_id, request.id, who=DEPUTY)
    assert read_period(stage).version == 2


async def test_the_deputy_refuses_a_correction_only_after_a_question(stage):
    head, deputy = await stage.head(), await stage.joins(DEPUTY)
    review = await send_dossier(stage)
    await ask_from_table(head, review.period_id)
    await show(head, f"agreeing.declining:{review.period_id}")
    assert "Rút yêu cầu" in head.buttons

    await Counted(deputy).tap(await go_home(deputy), "Tôi không đồng ý")
    assert stage.rows(Reopening)[0].dropped_at is None
    await deputy.tap("Quay lại")
    await deputy.send("tôi không đồng ý, chỉ chậm 1 lần")
    assert stage.rows(Reopening)[0].dropped_at is None
    await deputy.tap("Từ chối đề nghị")

    assert stage.rows(Reopening)[0].dropped_at == stage.clock()
