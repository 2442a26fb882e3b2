"""Honours belong to the year: suggested by the ranking, changed by the head, proposed by votes."""

from datetime import date

import pytest
from alembic import command
from alembic.script import ScriptDirectory
from sqlalchemy import delete

from bot.database import make_alembic_config
from models.honours.actions import honour_plan, honours
from models.honours.tables import HonourChoice, HonourProposal, HonourState
from models.people.tables import Cluster
from models.shared.refusals import UnknownButton
from models.voting.refusals import StillOpen
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Motion, MotionState
from tests.documents.years import by_number, read_text
from tests.honours.honour_years import list_proposed, name_proposed, reach_honours
from tests.honours.honours_helpers import FLAG, MERIT, PROVINCE, TWO, Honours
from tests.late_starter.late_starter_helpers import read_word
from tests.meetings.meetings import living
from tests.record.record_helpers import checked
from tests.voting.witnesses import witness_hands

GOVERNMENT = "Cờ thi đua của Chính phủ"
PROVINCIAL = "Cờ thi đua của UBND tỉnh"
CERTIFICATE = "Bằng khen của Chủ tịch UBND tỉnh"
KEY = "1:2026"


async def press(hall, payload):
    await hall.phone.send("/start")
    await hall.phone.tap_data(payload, hall.card.message_id)


async def tap_rank(hall, rank):
    """Tap the first unit of that rank in the list."""
    buttons = (button for row in hall.card.screen["rows"] for button in row)
    await hall.tap(
        next(
            button["label"]
            for button in buttons
            if button["to"].startswith("honours.") and button["label"].startswith(f"{rank}. ")
        )
    )


async def test_a_table_without_honours_gets_the_usual_ones_into_every_paper(stage):
    hall = await reach_honours(stage)
    assert "Gợi ý theo thông lệ" in hall.text
    await tap_rank(hall, 1)
    await hall.tap(GOVERNMENT)
    await tap_rank(hall, 2)
    await hall.phone.enter("đề nghị tặng cờ thi đua của Bộ <Tài chính>")
    await hall.follow("Mở bình xét 4 đề nghị")
    await hall.vote(*["yes"] * 8)

    named = "Cờ thi đua của Bộ <Tài chính>"
    assert list_proposed(stage) == [(1, GOVERNMENT), (2, named), (3, CERTIFICATE), (3, CERTIFICATE)]
    assert "Bầu" in hall.text, "the step ends by itself"
    await press(hall, f"dossier.zip:{KEY}")
    papers = {n: read_text(x) for n, x in by_number(hall.phone.files[-1][1]).items()}
    await press(hall, f"ranking.show:{hall.period_id}")
    for unit, honour in name_proposed(stage):
        assert honour in hall.text
        for number in (1, 3, 4, 6):
            assert unit in papers[number], number
            assert honour in papers[number], number
    assert not any(PROVINCIAL in text for text in (hall.text, *papers.values()))
    assert "nhật ký" in checked(stage).lower()


async def test_the_level_is_asked_once_and_can_be_changed_before_the_vote(stage):
    hall = await reach_honours(stage, level="")
    assert ("Chọn cấp khen thưởng" in hall.text, CERTIFICATE in hall.text) == (True, False)
    with pytest.raises(UnknownButton):
        hall.votes.by(honour_plan.set_level, 1, 2026, "district")
    await hall.tap("Cờ thi đua của Bộ")
    assert "Bằng khen của Bộ trưởng" in hall.text
    await hall.tap("Chọn cấp khen thưởng", GOVERNMENT)
    await hall.follow("Mở bình xét 4 đề nghị")
    await hall.vote(*["yes"] * 8)

    premiers = "Bằng khen của Thủ tướng Chính phủ"
    assert list_proposed(stage) == [(1, GOVERNMENT), (2, premiers), (3, premiers), (3, premiers)]


@pytest.mark.parametrize("fixture", ["flat", "pg_flat"], ids=["sqlite", "postgresql"])
def test_the_upgrade_keeps_the_level_of_a_cluster_that_has_begun_its_honours(request, fixture):
    stage = request.getfixturevalue(fixture)
    stage.do(lambda session: session.add(HonourChoice(cluster_id=1, year=2026, unit_id=1, code="")))

    migrate_again(stage, "level_of_honours.py")

    assert [row.id for row in stage.rows(Cluster, honour_level="province")] == [1]
    assert stage.rows(Cluster, honour_level="")


async def test_by_hands_the_step_takes_four_taps(stage):
    hall = await reach_honours(stage)
    await hall.tap("Giơ tay")
    await hall.follow("Mở bình xét 4", "giơ tay", "Kiểm phiếu")
    await witness_hands(stage)

    assert len(list_proposed(stage)) == 4


async def test_a_usual_agenda_takes_the_honours_that_the_head_has_chosen(stage):
    hall = await reach_honours(stage)
    await tap_rank(hall, 1)
    await hall.tap(GOVERNMENT)
    await press(hall, f"agenda.fill:{stage.rows(Motion)[0].session_id}")
    first, *others = (motion.title for motion in stage.rows(Motion, kind=MotionKind.HONOUR))

    assert GOVERNMENT in first
    assert [CERTIFICATE in title for title in others] == [True] * 3


async def test_the_chair_is_told_that_a_tie_adds_a_unit_to_the_usual_number(stage):
    hall = await reach_honours(stage)

    assert f"{CERTIFICATE}: 3 đơn vị thay vì 2, do đồng hạng." in hall.text


async def test_on_a_tie_both_are_proposed_and_the_quota_warns(stage):
    hall = await reach_honours(stage, lambda table: [{**honour, "count": 1} for honour in table])
    assert hall.text.count("chờ bình chọn") == 2
    await hall.tap("Thể lệ")
    assert [motion.kind for motion in stage.rows(Motion)][-1] is MotionKind.CHOICE
    await hall.show()
    await hall.tap("Đề nghị cả 2")
    assert f"{CERTIFICATE}: 2 đơn vị, chỉ tiêu là 1" in hall.text
    await hall.follow("Mở bình xét 4 đề nghị")
    await hall.vote(*["yes"] * 8)

    expected = [(1, GOVERNMENT), (2, PROVINCIAL), (3, CERTIFICATE), (3, CERTIFICATE)]
    assert list_proposed(stage) == expected


async def test_without_any_honour_the_main_button_asks_for_one(stage):
    hall = await reach_honours(stage, percents=range(100, 92, -1))
    for rank in (3, 2, 1):
        await tap_rank(hall, rank)
        await hall.tap("Không đề nghị")
    await hall.follow("Chọn đơn vị")
    await tap_rank(hall, 8)
    for typed in ("...", "x" * 121):
        await hall.phone.send(typed)
        assert "Đề nghị tặng hình thức nào" in hall.text
    await hall.phone.enter("bang khen cua chu tich UBND tinh")
    await hall.follow("Mở bình xét 1 đề nghị")
    unit_id = hall.open_motions[0].subject["unit"]
    with pytest.raises(StillOpen):
        hall.votes.by(honour_plan.choose_honour, 1, 2026, [unit_id], "")
    await hall.vote(*["yes"] * 8)

    assert list_proposed(stage) == [(8, CERTIFICATE)]


async def test_a_failed_vote_is_put_again_only_if_the_head_chooses_it_again(stage):
    hall = await reach_honours(stage)
    await hall.follow("Mở bình xét")
    await hall.vote(*["no"] * 8)
    assert "Bầu" in hall.text
    await press(hall, f"chair.show:{hall.meeting.id}:honours")
    await tap_rank(hall, 1)
    await hall.tap(PROVINCIAL, "Về điều hành")
    await hall.follow("Mở bình xét 1 đề nghị")
    await hall.phone.enter("Đơn vị đã bổ sung minh chứng")
    await hall.follow("Mở bỏ phiếu")
    await hall.vote(*["yes"] * 8)

    assert list_proposed(stage) == [(1, PROVINCIAL)]


async def test_last_years_honours_are_suggested_with_their_numbers(stage):
    hall = await reach_honours(stage)
    old = {"cluster_id": 1, "year": 2025, "code": "KT_GK", "vi": "Giấy khen", "en": "Diploma"}
    old |= {"by": 1, "at": stage.clock()}
    states = (HonourState.AWARDED, HonourState.FORWARDED, HonourState.WITHDRAWN)
    rows = [HonourProposal(**old, unit_id=n, state=state) for n, state in enumerate(states, 1)]
    stage.do(lambda session: session.add_all(rows))
    await hall.show()

    assert "Gợi ý như năm trước" in hall.text
    labels = [button["label"] for row in hall.card.screen["rows"] for button in row]
    assert (sum("Giấy khen" in label for label in labels), hall.action) == (
        2,
        "Mở bình xét 2 đề nghị",
    )


async def test_honours_that_the_table_gives_without_a_vote_are_proposed_by_one_press(stage):
    hall = await reach_honours(stage, lambda table: [{**x, "needs_ballot": False} for x in table])
    await hall.follow("Đề nghị 4 đơn vị")

    assert [proposal.motion_id for proposal in stage.rows(HonourProposal)] == [None] * 4


async def close_without_honours(stage):
    hall = await reach_honours(stage)
    await press(hall, f"chair.show:{hall.meeting.id}:close")
    await hall.tap("Bế mạc")
    await press(hall, f"honours.show:{KEY}")
    return hall


async def test_after_the_meeting_agreed_honours_are_put_in_the_dossier(stage):
    hall = await close_without_honours(stage)
    await hall.tap("Đã thống nhất")
    assert not stage.rows(HonourProposal), "it asks first"
    await hall.follow("Đúng, ghi vào hồ sơ")
    assert len(list_proposed(stage)) == 4
    assert "có thay đổi" not in hall.text.lower()
    await tap_rank(hall, 5)
    await hall.phone.enter("Giấy khen")
    await hall.tap("Đã thống nhất", "Đúng, ghi")

    assert list_proposed(stage)[-1] == (5, "Giấy khen")
    assert "Hồ sơ" in hall.action


async def test_no_paper_presents_honours_of_after_the_meeting_as_voted(stage):
    hall = await close_without_honours(stage)
    await hall.tap("Đã thống nhất", "Đúng, ghi")
    await press(hall, f"rollcall.minutes:{hall.meeting.id}")
    minutes = [read_word(x) for name, x in hall.phone.files if name.endswith(".docx")][-1]
    note = minutes.split("bổ sung đề nghị khen thưởng, không qua biểu quyết: ")[1].split(").")[0]
    assert all(unit in note for unit, _ in name_proposed(stage))

    await press(hall, f"dossier.draft:{KEY}:submission")
    submission = [read_word(x) for name, x in hall.phone.files if name.endswith(".docx")][-1]
    assert "Căn cứ kết quả chấm điểm, bình xét năm 2026" in submission
    assert "phiếu" not in submission.split("(Hồ sơ gửi kèm")[0].split("Căn cứ kết quả")[1]


async def test_after_the_meeting_honours_are_voted_on_by_themselves(stage):
    hall = await close_without_honours(stage)
    for _twice in range(2):
        await press(hall, f"honours.show:{KEY}")
        await hall.follow("Đưa ra bình xét")
    await hall.follow("4 nội dung")
    for motion in hall.open_motions:
        hall.votes.cast_all(motion.id, *["yes"] * 8)
        hall.votes.close_early(motion.id)

    assert len(list_proposed(stage)) == 4
    assert not stage.rows(Motion, state=MotionState.DRAFT)


def vote_by_hand(sitting, unit, title):
    about = {"unit": sitting.unit(unit), "honour": ""}
    motion_id = sitting.add(MotionKind.HONOUR, VotingForm.OPEN, title=title, subject=about)
    sitting.open(motion_id)
    sitting.cast_all(motion_id, *["yes"] * 8)
    sitting.close_early(motion_id)
    return motion_id


async def test_a_motion_added_by_hand_is_proposed_by_its_title_or_named_by_the_head(stage):
    head, year = await stage.head(), Honours(stage, TWO)
    vote_by_hand(year, "Cục Thuế", f"Đề nghị tặng {GOVERNMENT} cho Cục Thuế")
    motion_id = vote_by_hand(year, "Kho bạc", "Đề nghị khen thưởng Kho bạc")
    assert year.proposal("Cục Thuế").code == FLAG
    await stage.settle()
    await head.tap_data(f"honours.show:{KEY}")
    await head.tap("Ghi hình thức khen thưởng")
    await head.tap(CERTIFICATE)

    proposal = year.proposal("Kho bạc")
    assert (proposal.code, proposal.motion_id) == (MERIT, motion_id)
    assert f"{CERTIFICATE} (8/8 phiếu)" in living(head)
    assert "Ghi hình thức khen thưởng" not in head.buttons
    assert not stage.rows(HonourChoice)


def upgrade_from_votes_alone(stage, *kept):
    """Store only these units' proposals, as a version without automatic ones did; then upgrade."""
    others = delete(HonourProposal).where(HonourProposal.unit_id.not_in(kept))
    stage.do(lambda session: session.execute(others).rowcount)
    migrate_again(stage, "honours_of_the_year.py")


def migrate_again(stage, name):
    config = make_alembic_config(stage.url)
    scripts = ScriptDirectory.from_config(config).walk_revisions()
    (script,) = (script for script in scripts if script.path.endswith(name))
    command.downgrade(config, script.down_revision)
    command.upgrade(config, "head")


def describe_proposals(stage):
    rows = stage.rows(HonourProposal)
    return sorted((x.unit_id, x.code, x.vi, x.rank, x.motion_id, x.state, x.at) for x in rows)


@pytest.mark.parametrize("fixture", ["flat", "pg_flat"], ids=["sqlite", "postgresql"])
def test_the_upgrade_proposes_what_has_passed_and_keeps_what_was_withdrawn(request, fixture):
    stage = request.getfixturevalue(fixture)
    year = Honours(stage, TWO).all_voted()
    year.voted("Hải quan", PROVINCE, 2)
    vote_by_hand(year, "Bảo hiểm", "Đề nghị tặng Giấy khen của Hội cho Bảo hiểm")
    options = year.unit_options("Thống kê", "Hải quan")
    choice = year.add(
        MotionKind.CHOICE, VotingForm.OPEN, options=options, subject={"honour": MERIT}
    )
    year.open(choice)
    year.cast_all(choice, *[options[0].key] * 8)
    year.close_early(choice)
    year.by(honours.withdraw_proposal, year.proposal("Kho bạc").id, "Đơn vị xin rút")
    expected = describe_proposals(stage)

    upgrade_from_votes_alone(stage, year.unit("Kho bạc"))

    assert len(expected) == 5
    assert describe_proposals(stage) == expected


async def test_the_upgrade_leaves_a_sent_dossier_and_the_head_can_correct_it(stage):
    head, year = await stage.head(), Honours(stage, TWO)
    year.voted("Cục Thuế", FLAG)
    year.by(honours.forward_proposals, 1, 2026, date(2026, 11, 9))
    upgrade_from_votes_alone(stage)
    assert not stage.rows(HonourProposal)

    await stage.settle()
    await head.tap_data(f"honours.show:{KEY}")
    assert "biểu quyết đạt, chưa lập đề nghị" in living(head)
    await head.tap("Đã thống nhất")
    await head.tap("Đúng, ghi")
    assert year.proposal("Cục Thuế").motion_id is not None
