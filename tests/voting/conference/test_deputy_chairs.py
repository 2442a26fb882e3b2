"""The deputy chairs a meeting that the head has not begun, with that meeting's rights alone."""

from datetime import timedelta
from decimal import Decimal

import pytest

from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.dossier.actions.dossier import record_sent
from models.dossier.actions.paper_details import set_missing_place
from models.honours.tables import HonourProposal
from models.meetings.actions import meeting as meeting_act
from models.meetings.actions import rollcall
from models.meetings.queries.rollcall import load_roll_call
from models.meetings.refusals import ChairNotVacant
from models.meetings.tables import Meeting, MeetingKind
from models.people.access import Right
from models.people.queries.consent import find_approvers
from models.people.refusals import NotForYou
from models.people.tables import Cluster, ConsentRequest, OfficeTerm
from models.scoring.actions import stage_changes
from models.scoring.actions.cancelling import cancel_period
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, ScoreChange
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.voting.actions import agenda
from models.voting.actions.conferences.acting_chair import take_chair, take_chair_back
from models.voting.queries.motion import load_session
from models.voting.queries.outcome.minutes import load_minutes
from models.voting.rules.motion import MotionKind, VotingForm
from models.year.actions.legal_basis import set_basis
from tests.documents.minutes.minutes_helpers import split_annex
from tests.documents.rendering_helpers import render_minutes_docx
from tests.meetings.meetings import STARTS, Gathering
from tests.record.record_helpers import checked
from tests.scoring.score_table.correcting_helpers import DEPUTY
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chair_paper_helpers import find_chair_line, read_papers
from tests.voting.conference.chairing import Hall
from tests.voting.conference.sitting_helpers import score_units
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

WHY = "giải ngân chậm"


def seat_deputy(stage):
    """Return a conference that the deputy has begun at its time."""
    meeting = Gathering(stage)
    stage.clock.set(STARTS)
    meeting.by(take_chair, meeting.id, who=DEPUTY)
    return meeting


async def test_the_deputy_leads_a_conference_to_its_papers(stage):
    way = PeriodDriver(stage)
    way.submit_all({n: {"I.1.1": Answer(Decimal(100 - 3 * n))} for n in range(8)})
    way.close()
    head = await stage.head()
    hall = Hall(stage, await stage.joins(DEPUTY))
    await stage.later(seconds=(STARTS - stage.clock()).total_seconds() + 600)
    await hall.phone.send("bắt đầu họp")
    await hall.follow("Bắt đầu họp, chủ trì thay")
    await stage.later(seconds=1)

    assert any("chủ trì thay đồng chí" in text for text in head.texts)

    await hall.phone.send("vắng Cục Thuế")
    await hall.follow("Ghi như trên", "Trình bảng điểm", "Mở biểu quyết thông qua")
    await hall.vote(None, *["yes"] * 7)
    await hall.follow("Mở bình xét")
    await hall.vote(None, *["yes"] * 7)
    for _office in range(2):
        await hall.open_free_election()
        await hall.vote(None, *[0] * 7)
    await hall.show()
    await hall.tap("Bỏ qua bước này")
    await hall.follow("Bế mạc")
    minutes, count = read_papers(hall.phone)

    deputy = hall.meeting.person(DEPUTY)
    assert deputy in find_chair_line(count)
    assert deputy in find_chair_line(minutes)
    assert find_chair_line(minutes).endswith("(Cụm phó).")
    assert "Vắng mặt: Cục Thuế" in minutes
    assert stage.rows(Period)[0].stage is Stage.PUBLISHED
    assert len(stage.rows(HonourProposal)) == 4
    assert {term.office.value for term in stage.rows(OfficeTerm) if term.motion_id} >= {
        "head",
        "deputy",
    }

    await hall.tap("Tải biên bản", "Mở lại cuộc họp", "Mở lại cuộc họp")

    assert hall.meeting.row.closed_at is None
    assert "Có mặt" in hall.action


@pytest.mark.in_ci
async def test_only_the_deputy_takes_the_chair_and_only_once_it_is_vacant(either_stage):
    stage = either_stage
    meeting, begun = Gathering(stage), Gathering(stage, starts_at=STARTS + timedelta(minutes=1))
    stage.clock.set(STARTS - timedelta(seconds=1))
    begun.by(rollcall.open_roll, begun.id, None)
    with pytest.raises(ChairNotVacant):
        meeting.by(take_chair, meeting.id, who=DEPUTY)

    stage.clock.advance(timedelta(minutes=5))
    with pytest.raises(ChairNotVacant):
        meeting.by(take_chair, begun.id, who=DEPUTY)
    with pytest.raises(NotForYou):
        meeting.by(take_chair, meeting.id, who="Kho bạc")
    for _ in range(2):
        meeting.by(take_chair, meeting.id, who=DEPUTY)

    assert meeting.row.acting_unit_id == meeting.unit(DEPUTY)
    with pytest.raises(NotForYou):
        meeting.by(rollcall.end_meeting, begun.id, who=DEPUTY)


@pytest.mark.in_ci
async def test_the_chair_gives_no_right_beyond_its_meeting(stage):
    way = score_units(stage)
    other = SessionDriver(
        stage, meeting_id=Gathering(stage, starts_at=STARTS + timedelta(days=9)).id
    )
    meeting = seat_deputy(stage)
    cluster_id = meeting.cluster_id
    acts = [
        (record_sent, cluster_id, 2026, get_local_date(STARTS)),
        (cancel_period, way.period_id),
        (set_basis, cluster_id, 2026, "Luật Thi đua, khen thưởng"),
        (
            meeting_act.create_draft,
            cluster_id,
            MeetingKind.YEAR_END,
            "Họp",
            STARTS + timedelta(days=1),
        ),
        (agenda.create_session, cluster_id, None, "Phiên khác", "key"),
        (lambda session, me, _now: load_session(session, me, other.id, Right.RUN),),
        (take_chair_back, meeting.id),
    ]

    for act in acts:
        with pytest.raises(NotForYou):
            meeting.by(*act, who=DEPUTY)

    meeting.by(rollcall.close_roll, meeting.id, who=DEPUTY)
    stage.clock.advance(timedelta(days=1))
    with pytest.raises(NotForYou):
        meeting.by(rollcall.end_meeting, meeting.id, who=DEPUTY)


async def test_the_deputy_who_chairs_a_signing_puts_up_the_years_agreement(stage):
    meeting = Gathering(stage)
    stage.do(lambda s: s.get_one(Meeting, meeting.id).sqlmodel_update({"kind": "signing"}).id)
    way = score_units(stage)
    deputy = await stage.joins(DEPUTY)
    stage.clock.set(STARTS)
    meeting.by(take_chair, meeting.id, who=DEPUTY)

    await deputy.send("/start")
    await deputy.tap_data(f"agreement.new:{meeting.cluster_id}:2026")

    assert stage.rows(Card, chat_id=deputy.user_id)[0].route.startswith("agreement.")
    stage.do(lambda s: s.get_one(Cluster, meeting.cluster_id).sqlmodel_update({"place": ""}).id)
    meeting.by(set_missing_place, meeting.cluster_id, 2026, "Sông Xanh", who=DEPUTY)
    assert stage.rows(Cluster, id=meeting.cluster_id)[0].place == "Sông Xanh"
    with pytest.raises(NotForYou):
        meeting.by(set_missing_place, meeting.cluster_id, 2026, "Sông Xanh", who="Kho bạc")
    with pytest.raises(NotForYou):
        meeting.by(stage_changes.lock_agreed_table, way.period_id, who=DEPUTY)


async def test_the_deputy_in_the_chair_is_not_her_own_second_office(stage):
    score_units(stage)
    hall = Hall(stage, await stage.joins(DEPUTY))
    await hall.arrive()
    await hall.follow("Bắt đầu họp, chủ trì thay", "Có mặt đủ", "Trình bảng điểm")
    await hall.phone.send(f"Thống kê mục I.1.1 còn 25 vì {WHY}")
    await hall.tap("Sửa ngay")

    assert len(stage.rows(ScoreChange)) == 1

    await hall.phone.send(f"{DEPUTY} mục I.1.1 còn 30 vì đã bổ sung minh chứng")
    await hall.tap("xác nhận")
    request = stage.rows(ConsentRequest)[-1]
    approvers = stage.do(lambda session: find_approvers(session, request, get_local_date(STARTS)))

    assert len(stage.rows(ScoreChange)) == 1
    assert hall.votes.voter(DEPUTY)[0].id not in approvers
    assert hall.votes.voter("Cục Thuế")[0].id in approvers


async def test_in_zalo_the_deputy_begins_and_the_head_takes_over(stage):
    head, deputy = await join_without_page(stage, "Cục Thuế", DEPUTY)
    meeting = Gathering(stage)
    stage.clock.set(STARTS + timedelta(minutes=5))
    await notified(stage)

    assert "có thể chủ trì thay" in await deputy.send("menu")
    assert "Nhắn MỞ để bắt đầu họp" in await deputy.send("bắt đầu họp")
    assert "Đơn vị nào vắng?" in await deputy.send("mở")

    await notified(stage)

    assert any("chủ trì thay đồng chí" in text for text in head.received)
    assert "Cụm phó đang chủ trì." in await head.send("bắt đầu họp")
    assert (await head.send("chốt")).startswith("✅ Đồng chí đã nhận lại việc chủ trì.")

    await notified(stage)

    assert any("Cụm trưởng đã nhận lại việc chủ trì." in text for text in deputy.received)
    with pytest.raises(NotForYou):
        meeting.by(rollcall.end_meeting, meeting.id, who=DEPUTY)
    line = find_chair_line(read_minutes(meeting))
    assert meeting.person("Cục Thuế") in line
    assert line.endswith("(Cụm trưởng); trước 08:06 do Cụm phó chủ trì.")


def read_minutes(meeting):
    def render(session, me, now):
        roll = load_roll_call(session, me, meeting.id, get_local_date(now))
        return render_minutes_docx(load_minutes(session, roll, now), translator("vi"))

    return split_annex(meeting.by(render))[0]


async def test_the_deputy_counts_a_vote_on_the_table_that_was_opened_on_the_eve(stage):
    way = score_units(stage)
    way.open()
    hall = Hall(stage, await stage.joins(DEPUTY))
    stage.clock.set(STARTS - timedelta(hours=12))
    remote = SessionDriver(stage)
    motion = remote.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title="Thông qua bảng điểm")
    remote.open(motion, minutes=20 * 60)
    remote.cast_all(motion, *["yes"] * 8)
    await hall.arrive()

    await hall.follow("Bắt đầu họp, chủ trì thay", "Có mặt đủ", "Kiểm phiếu")

    assert stage.rows(Period)[0].stage is Stage.LOCKED


@pytest.mark.in_ci
async def test_the_verifier_accepts_the_hands_that_the_deputy_records(stage):
    score_units(stage)
    hall = Hall(stage, await stage.joins(DEPUTY))
    await hall.arrive()
    await hall.follow("Bắt đầu họp, chủ trì thay", "Có mặt đủ", "Trình bảng điểm")
    await hall.tap("Giơ tay")
    await hall.follow("Mở biểu quyết thông qua", "giơ tay đồng ý", "Kiểm phiếu")

    assert stage.period().stage is Stage.LOCKED
    assert checked(stage).startswith("ĐẠT")
