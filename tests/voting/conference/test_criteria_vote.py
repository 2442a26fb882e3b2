"""A vote on next year's criteria adopts exactly the version that its ballot shows."""

import json
from decimal import Decimal

import pytest

from bot.files.import_export import import_criteria
from models.autopilot.actions.opening import keep_last_table
from models.criteria.actions import add_version, adopt_version
from models.criteria.tables import SetState
from models.meetings.tables import Meeting, MeetingKind
from models.people.actions.roster import assign_target
from models.people.tables import ConsentRequest
from models.voting.actions import witnessing
from models.voting.actions.opening import repeat_motion
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.queries.deciding.voted_criteria import CriteriaApproval, find_criteria_approval
from models.voting.queries.hall.witnessing import (
    choose_to_witness,
    hash_hand_lists,
    list_hand_lists,
)
from models.voting.queries.preparing.criteria_changes import VOTED_SET
from models.voting.tables import Motion, MotionState, is_set_aside
from tests.databases import CLUSTER
from tests.documents.papers import text_of
from tests.late_starter.late_starter_helpers import read_word
from tests.meetings.meetings import living
from tests.people.repairs_helpers import Typed, count_taps
from tests.record.record_helpers import checked
from tests.scoring.sheets.submission_helpers import presses
from tests.voting.conference.chairing import Hall
from tests.voting.conference.criteria_helpers import (
    decide_criteria,
    edit_newest,
    list_states,
    list_versions,
    make_table,
    open_vote,
    pack_adoption,
)
from tests.voting.corrections.repair_helpers import NO, YES, close, confirm_from_home, join_deputy
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver


async def reach_criteria_step(stage):
    hall = Hall(stage, await stage.head(), everybody_joins=False)
    kind = {"kind": MeetingKind.PREPARATORY}
    stage.do(lambda session: session.get_one(Meeting, hall.meeting.id).sqlmodel_update(kind))
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    await hall.tap("Bỏ qua bước")
    return hall


@pytest.mark.parametrize("is_reworded", [False, True])
async def test_the_chair_hears_which_targets_the_vote_would_drop(stage, is_reworded):
    name = "Nhiệm vụ theo văn bản giao"
    table = make_table("Bảng năm 2027")
    revised = json.loads(json.dumps(table, ensure_ascii=False).replace(name, "Khác"))

    def prepare(session):
        import_criteria(session, CLUSTER, table, stage.clock(), adopted=True)
        assign_target(session, 1, 2027, 3, "I.1.3", Decimal(90))
        draft = revised if is_reworded else make_table("Bảng sửa")
        import_criteria(session, CLUSTER, draft, stage.clock(), adopted=False)

    stage.do(prepare)
    hall = await reach_criteria_step(stage)

    assert "Bản 2 sửa đổi" in hall.text
    assert (f"bỏ chỉ tiêu đã giao: I.1.3 {name}" in hall.text) == is_reworded


async def test_the_chair_edits_a_row_and_the_meeting_adopts_it(stage):
    member = await stage.joins("Hải quan")
    hall = await reach_criteria_step(stage)
    assert "Giữ nguyên bảng tiêu chí năm 2026" in hall.text

    await hall.tap("Sửa bảng tiêu chí")
    await hall.phone.send("I.1.1")
    await hall.tap("Sửa điểm")
    await hall.phone.send("17")
    await hall.follow("Sửa xong")
    assert "thành 17 điểm" in hall.text
    await hall.follow("Mở biểu quyết thông qua")
    await member.tap_data(f"ballot.show:{hall.open_motions[0].id}")
    assert "thành 17 điểm" in living(member)
    await member.tap("Xem tiêu chí")
    await member.tap("Đọc bảng")
    assert "17" in living(member)

    await hall.follow("giơ tay đồng ý", "Kiểm phiếu", "Mời xác nhận")
    assert list_states(stage) == ["draft"]
    await stage.later(seconds=2)
    await member.tap("Đúng")
    await stage.later(seconds=2)
    assert list_states(stage) == ["adopted"]
    await hall.follow("Bế mạc")
    minutes = next(read_word(x) for name, x in hall.phone.files if name.endswith(".docx"))
    assert "Nội dung sửa đổi so với bảng năm 2026" in minutes
    assert "thành 17 điểm" in minutes
    assert "tiêu chí và quy chế" not in minutes
    assert "CHÚ Ý" not in checked(stage)


@pytest.mark.parametrize(("marks", "state"), [(YES, "adopted"), (NO, "draft")])
def test_an_edit_during_the_vote_is_another_version(either_stage, marks, state):
    votes = SessionDriver(either_stage)
    motion_id = open_vote(votes)
    (voted,) = list_versions(either_stage)
    edit_newest(votes)
    votes.cast_all(motion_id, *marks)
    votes.close_early(motion_id)

    assert list_states(either_stage) == [state, "draft"]
    assert list_versions(either_stage)[0].content == voted.content


@pytest.mark.parametrize(
    ("is_revised", "states"), [(False, ["draft"]), (True, ["draft", "adopted"])]
)
def test_last_years_table_is_kept_unless_the_units_reject_that_very_table(
    stage, is_revised, states
):
    votes = SessionDriver(stage)
    if is_revised:
        stage.do(lambda session: add_version(session, 1, make_table("Bảng khác"), stage.clock()))
    motion_id = open_vote(votes)
    stage.do(lambda session: keep_last_table(session, 1, 2027, stage.clock()))
    assert list_states(stage) == ["draft"], "the vote is still open"

    votes.cast_all(motion_id, *NO)
    votes.close_early(motion_id)
    stage.do(lambda session: keep_last_table(session, 1, 2027, stage.clock()))

    assert list_states(stage) == states


def test_the_vote_prevails_over_a_table_adopted_meanwhile(stage):
    votes, now = SessionDriver(stage), stage.clock()
    motion_id = open_vote(votes)
    other = make_table("Bảng khác")
    stage.do(lambda session: adopt_version(session, add_version(session, 1, other, now), now))
    votes.cast_all(motion_id, *YES)
    votes.close_early(motion_id)

    voted, _, last = list_versions(stage)
    assert (last.state, last.content) == (SetState.ADOPTED, voted.content)
    approval = stage.do(lambda session: find_criteria_approval(session, last))
    assert approval is CriteriaApproval.PASSED


@pytest.mark.in_ci
async def test_annulled_hands_adopt_nothing_and_the_repetition_takes_the_new_draft(stage):
    await stage.head()
    await stage.joins("Kho bạc")
    room = Room(stage)
    motion_id = open_vote(room)
    room.by(enter_remaining_hands, motion_id, ["yes"])
    room.count_or_ask(motion_id)
    room.by(witnessing.ask_to_confirm_results, room.id)

    def deny(session, me, now):
        lists = choose_to_witness(list_hand_lists(session, room.id, now), me)
        witnessing.deny_hands(session, me, room.id, hash_hand_lists(lists), motion_id, now)

    room.by(deny, who="Kho bạc")
    assert list_states(stage) == ["draft"]
    edited, again = edit_newest(room), room.by(repeat_motion, motion_id)
    room.open(again)
    assert room.motion(again).subject[VOTED_SET] == edited
    assert room.by(repeat_motion, motion_id) == again


async def test_a_later_change_is_not_called_adopted(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    votes = SessionDriver(stage)
    motion_id = open_vote(votes)
    votes.cast_all(motion_id, *YES)
    votes.close_early(motion_id)

    await head.tap_data(pack_adoption(stage, edit_newest(votes)))
    await confirm_from_home(deputy)
    await stage.later(seconds=2)
    await head.tap_data("criteria.show:1:2027")

    assert list_states(stage) == ["retired", "adopted"]
    assert "Bản 2: áp dụng từ" in living(head)
    assert any("chưa được các đơn vị biểu quyết thông qua" in text for text in deputy.texts)
    assert any("Đã ban hành" in text and "bản 1" in text for text in deputy.texts)


async def test_a_number_of_the_voted_criteria_is_mended_within_five_taps(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    decide_criteria(SessionDriver(stage), YES)
    await stage.later(seconds=2)
    await head.send("/start")
    await head.send("sửa khi lỡ nhầm")

    way = ("Bảng tiêu chí năm 2027", Typed("mục I.1.1 là 17"), "Về dự thảo", "Thông qua", "Đồng ý")
    assert await count_taps(head, *way) == 4
    assert list_states(stage) == ["adopted", "draft"]
    await confirm_from_home(deputy)
    assert list_states(stage) == ["retired", "adopted"]


@pytest.mark.in_ci
async def test_a_table_that_lowers_the_voting_rule_needs_a_second_office(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    votes, table = SessionDriver(stage), make_table("Bảng khác")
    table["ballot_defaults"] = {"quorum": "1/10"}
    stage.do(lambda session: add_version(session, 1, table, stage.clock()))
    motion_id = votes.add(subject={"criteria": 2027})

    await presses(head, f"voting.open:{votes.id}")
    await head.tap("Mở bỏ phiếu: 1")
    assert "bảng tiêu chí năm 2027" in living(head)
    assert votes.motion(motion_id).state is MotionState.DRAFT
    await confirm_from_home(deputy)
    await head.tap("Tiếp tục mở biểu quyết")
    await head.tap("Mở bỏ phiếu: 1")

    await deputy.tap_data(f"criteria.changes:{motion_id}")
    assert "1/10" in living(deputy)


@pytest.mark.in_ci
@pytest.mark.parametrize("is_revised", [True, False])
async def test_voted_criteria_stay_guarded_after_a_new_vote_fails(either_stage, is_revised):
    head, votes = await either_stage.head(), SessionDriver(either_stage)
    first = decide_criteria(votes, YES)
    revised = is_revised and edit_newest(votes)
    decide_criteria(votes, NO, is_revote=True)
    assert is_set_aside(votes.motion(first)) is not is_revised
    await either_stage.later(minutes=1)

    await presses(head, pack_adoption(either_stage, revised or edit_newest(votes)))

    (request,) = either_stage.rows(ConsentRequest)
    (change,) = request.details["differences"]
    assert (change["is_voted"], "is_rejected" in change) == (True, is_revised)
    assert list_states(either_stage) == ["adopted", "draft"]


def test_a_revision_that_passes_replaces_the_first_vote(stage):
    votes = SessionDriver(stage)
    first = decide_criteria(votes, YES)
    edit_newest(votes)
    decide_criteria(votes, YES, is_revote=True)

    assert (is_set_aside(votes.motion(first)), list_states(stage)) == (True, ["retired", "adopted"])


async def test_a_rejected_table_is_adopted_only_with_a_second_office(stage):
    head, deputy = await stage.head(), await join_deputy(stage)
    votes = SessionDriver(stage)
    rejected = votes.motion(decide_criteria(votes, NO)).subject[VOTED_SET]

    await head.tap_data(pack_adoption(stage, rejected))
    assert ("không thông qua" in living(head), list_states(stage)) == (True, ["draft"])
    await confirm_from_home(deputy)
    assert list_states(stage) == ["adopted"]


@pytest.mark.parametrize("is_in_meeting", [True, False])
async def test_a_draft_is_put_to_the_vote_without_a_preparatory_meeting(stage, is_in_meeting):
    hall = Hall(stage, await stage.head())
    if is_in_meeting:
        await hall.arrive()
        await hall.follow("Có mặt đủ 8")
        await hall.tap("Cả chương trình", "Bảng tiêu chí năm 2027")
    else:
        await hall.phone.tap_data("criteria.show:1:2027")
    await hall.tap("Dùng lại")
    assert hall.action == ("Đưa ra biểu quyết" if is_in_meeting else "✅ Thông qua bản này")

    await hall.tap("Đưa ra biểu quyết")
    assert "Thông qua bảng tiêu chí thi đua năm 2027" in hall.text
    await hall.follow("Mở")
    (motion,) = hall.open_motions
    assert motion.subject[VOTED_SET] == list_versions(stage)[0].id
    assert (motion.session_id == hall.votes.id) is is_in_meeting
    hall.votes.cast_all(motion.id, *YES)
    hall.votes.close_early(motion.id)

    assert list_states(stage) == ["adopted"]


@pytest.mark.in_ci
async def test_the_criteria_are_added_to_an_agenda_once(stage):
    hall = Hall(stage, await stage.head())
    for _ in range(2):
        await hall.phone.tap_data(f"agenda.kinds:{hall.votes.id}")
        await hall.tap("Bảng tiêu chí năm 2027")

    assert [motion.subject for motion in stage.rows(Motion)] == [{"criteria": 2027}]


async def test_the_papers_name_the_second_vote_that_passed_the_criteria(stage):
    hall = Hall(stage, head := await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    decide_criteria(hall.votes, ["no"] * 8)
    decide_criteria(hall.votes, [*["yes"] * 7, "no"], is_revote=True)
    await stage.later(seconds=60)
    await head.send("điều hành hội nghị")
    minutes, _ = await close(hall)
    assert " ".join(minutes.split()).count("(lần thứ 2)") == 1

    await head.tap_data(f"criteria.paper:{list_versions(stage)[0].id}")
    paper = " ".join(text_of(head.files[-1][1]).split())
    assert "biểu quyết thông qua ngày" in paper
    assert "Trên đây là bảng tiêu chí" not in paper
