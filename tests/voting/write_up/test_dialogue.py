"""The head writes a meeting up, and corrects it, in Telegram, in Zalo and in the web app."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import update

from bot import verify
from bot.jobs.job_turn import make_job_turn
from handlers.write_up import answers
from handlers.write_up.dialogue import ask_line_again
from handlers.write_up.draft import DRAFT_JSON, KEY
from handlers.write_up.loading import load_past_meeting
from handlers.write_up.questions import Question, Topic
from models.elections.actions.succession import name_successor
from models.honours.rules.honour_plan import LEVELS
from models.honours.tables import HonourProposal
from models.meetings.actions.meeting import call_meeting, create_draft
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting, MeetingKind, Presence
from models.people.tables import Cluster, Office, OfficeTerm
from models.pledges.actions.agreement import publish_agreement
from models.pledges.rules.agreement import read_contents
from models.pledges.tables import Agreement, AgreementWord
from models.scoring.actions.score_table.review import record_agreed_points
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode, Sheet
from models.shared.messaging_tables import Card
from models.shared.refusals import UnknownButton
from models.voting.actions.write_up.answering import confirm_write_up
from models.voting.refusals import WriteUpReplaced
from models.voting.rules.write_up import HallMatter, Way
from models.voting.tables import Motion
from tests.meetings.meetings import STARTS, Gathering, living
from tests.one_person.decided_states import reject_table_without_a_meeting
from tests.record.record_helpers import exported
from tests.scoring.way import PeriodDriver
from tests.stage import EVERYBODY
from tests.voting.write_up.telling_helpers import (
    AGREED,
    CORRECT,
    DISSENT,
    READ_BACK,
    RECORD,
    SLIPS,
    UNANIMOUS,
    UNANIMOUS_CONFERENCE,
    VENUE,
    Teller,
    ZaloTeller,
    find_sent_draft,
    list_stated_honours,
)
from tests.voting.write_up.write_up_helpers import (
    CONTENTS,
    ENTERED,
    PHOTO,
    PastConference,
    ZaloConference,
)
from tests.zalo.zalo_chat_helpers import join_without_page

NOT_NAMES = [
    ("giám đốc Trần Văn Bình", "họ tên trước"),
    ("Trần Văn Bình Giám Đốc", "họ tên trước"),
    ("Sở Tư Pháp", "không ghi tên đơn vị"),
]
FLAG, CERTIFICATE = "Cờ thi đua của UBND tỉnh", "Bằng khen của Chủ tịch UBND tỉnh"
TO_ABSENT, TO_LEVEL, TO_RANKING, TO_OFFICES, TO_CONTENTS, TO_SIGNING, TO_READ_BACK = (
    UNANIMOUS_CONFERENCE[:count] for count in (2, 3, 4, 5, 7, 8, 9)
)


async def begin(stage, *texts):
    """Return the head once she has given these answers, and her conference."""
    head = Teller(await stage.head())
    past = PastConference(stage)
    await past.wait()
    await head.tell(*texts)
    return head, past


async def begin_in_zalo(stage):
    """Return the head and a witness at a conference whose venue and chair are known."""
    past = await ZaloConference.prepare(stage)
    stage.do(lambda session: session.execute(update(Meeting).values(place=VENUE)))
    return ZaloTeller(past.chats[0]), ZaloTeller(past.chats[1]), past


# -- how many messages it takes -------------------------------------------------------------------


@pytest.mark.telegram
async def test_a_unanimous_conference_takes_nine_messages_and_its_correction_three(stage):
    head, witness, past = await begin_in_zalo(stage)
    begun = head.sent

    await head.tell(*(answer for answer in UNANIMOUS_CONFERENCE if answer != VENUE), "GHI")
    assert head.sent - begun == 9
    await past.wait()
    await witness.tell("[Đúng]")
    await stage.later(days=3)
    assert stage.rows(OfficeTerm)[-1].unit_id == past.units[3]

    await head.tell("nhầm")
    assert head.is_offered("Sửa việc khác")
    await head.tell("8 Hải quan", "GHI")
    assert head.sent - begun == 9 + 3
    await past.wait()
    await witness.tell("[Đúng]")

    assert [term.unit_id for term in stage.rows(OfficeTerm)[-2:]] == [*past.units[2:5:2]]


@pytest.mark.telegram
async def test_a_contested_conference_takes_thirteen_messages(stage):
    head, _, past = await begin_in_zalo(stage)
    begun = head.sent

    await head.tell("họp xong rồi", "Bảo hiểm", "[UBND tỉnh]", f"[{DISSENT}]", "Dự trữ")
    await head.tell("[trở đi]", "trưởng Kho bạc 4, Hải quan 3; phó Ngân hàng", f"[{SLIPS}]")
    assert "Kho bạc Nhà nước được 4/7 đơn vị dự họp chọn, nhưng cần 5" in head.text
    await head.tell("[Công nhận trúng cử]", f"[{UNANIMOUS}]", CONTENTS, PHOTO, "GHI")

    draft = find_sent_draft(past)
    assert head.sent - begun == 13
    assert draft.hands["table"] == {past.units[6]: "no"}
    assert draft.slips == {"head": {f"u{past.units[2]}": 4, f"u{past.units[4]}": 3}}
    assert draft.sequels == {"head": "declared"}


async def hold_in_zalo(stage, kind):
    """Return the head at her home screen, three days after a called meeting."""
    (chat,) = await join_without_page(stage, "Cục Thuế")
    cluster = Gathering(stage, called=False, starts_at=STARTS + timedelta(days=20))
    cluster.id = cluster.by(create_draft, 1, kind, "Hội nghị", STARTS)
    cluster.change({MeetingField.PLACE: VENUE})
    cluster.by(call_meeting, cluster.id)
    stage.clock.set(ENTERED)
    for seconds in (10, 35):
        await stage.later(seconds=seconds)
    await chat.send("menu")
    return ZaloTeller(chat), cluster


@pytest.mark.telegram
async def test_a_signing_takes_five_messages_with_the_question_for_the_years_chair(stage):
    head, meeting = await hold_in_zalo(stage, MeetingKind.SIGNING)
    sign_by = ENTERED + timedelta(days=7)
    meeting.by(publish_agreement, 1, meeting.row.year, "text", read_contents(CONTENTS), sign_by)
    begun = head.sent

    await head.tell("[Đã họp rồi]", "Nguyễn Văn An, Giám đốc", "Bảo hiểm", PHOTO, "GHI")

    assert (head.sent - begun, len(stage.rows(AgreementWord))) == (5, 7)
    assert meeting.row.closed_at is not None


@pytest.mark.telegram
@pytest.mark.parametrize("request_", ["họp sơ kết xong rồi", "ghi biên bản"])
async def test_a_mid_year_meeting_takes_four_messages(stage, request_):
    period = PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    for advance in (period.submit_all, period.close, period.appraise_all):
        advance()
    head, meeting = await hold_in_zalo(stage, MeetingKind.MID_YEAR)
    begun = head.sent

    await head.tell(request_, "Bảo hiểm", f"[{UNANIMOUS}]", "GHI")

    assert head.sent - begun == 4
    assert find_sent_draft(meeting).ways == {"table": "all"}


# -- the questions --------------------------------------------------------------------------------


@pytest.mark.by_page_too
async def test_the_suggestions_and_the_read_back_store_nothing(stage):
    head, _ = await begin(stage, *TO_READ_BACK)

    assert f"{FLAG}: Cục Thống kê. Thông qua. Giơ tay: đồng ý 7/8 đơn vị có quyền" in head.text
    assert [stage.rows(x) for x in (Presence, Motion, HonourProposal, Agreement)] == [[]] * 4
    assert not stage.rows(Period)[0].stage.is_open
    assert not stage.rows(Cluster, id=1)[0].honour_level


@pytest.mark.telegram
async def test_a_second_press_sends_nothing_more(stage):
    witness = await stage.joins("Dự trữ")
    head, past = await begin(stage, *TO_CONTENTS, "chưa")
    press = head.device.prepare_press(RECORD)
    told = len(witness.texts)

    await head.device.send_press(press)
    await head.device.send_press(press)
    await past.wait()

    assert len(witness.texts) == told + 1


async def test_too_few_units_cannot_vote(stage):
    head, past = await begin(stage, *TO_ABSENT, "5 6 7 8")
    assert "Đơn vị nào vắng?" in head.text
    assert "⚠️" in head.text

    await head.tell("[chưa biểu quyết gì]", "chưa")
    assert head.text.count("Chưa quyết định") == 4

    await head.tell("4 7 8", "5", f"[{UNANIMOUS}]", f"[{RECORD}]")
    assert (find_sent_draft(past).absent, find_sent_draft(past).ways) == ((7, 8), {"table": "all"})


async def test_the_honours_of_another_authority_are_taken_by_their_names(stage):
    flag = "Cờ thi đua của Ủy ban MTTQ tỉnh"
    head, past = await begin(stage, *TO_LEVEL, flag)
    assert not head.is_offered(UNANIMOUS)
    await head.tell("giơ tay")
    assert "⚠️" in head.device.text

    await head.tell("Thống kê cờ; Kho bạc giấy khen", "Thống kê thêm tập thể lao động xuất sắc")
    await head.tell(f"[{UNANIMOUS}]", "chưa", "chưa", f"[{RECORD}]")

    assert list_stated_honours(past) == [
        (1, flag),
        (1, "Tập thể lao động xuất sắc"),
        (2, "Giấy khen"),
    ]


async def test_the_rest_means_the_units_that_she_has_not_spoken_of(stage):
    head, past = await begin(stage, *TO_LEVEL, "không", FLAG, "Cờ thi đua: Thống kê, Hải quan")
    assert f"Ngân hàng Nhà nước 998 · {CERTIFICATE} (gợi ý)" in head.text

    await head.tell("Dự trữ bằng khen, còn lại không", f"[{UNANIMOUS}]", "chưa", "chưa")
    await head.tell(f"[{RECORD}]")

    assert list_stated_honours(past) == [(1, FLAG), (4, FLAG), (6, CERTIFICATE)]


async def test_a_later_change_of_points_moves_no_honour(stage):
    head, past = await begin(stage, *TO_READ_BACK)

    await head.tell("5 Ngân hàng mục I.1.3 trừ 5 điểm vì báo cáo chậm", f"[{RECORD}]")

    assert list_stated_honours(past) == [(1, FLAG), (2, CERTIFICATE), (3, CERTIFICATE)]
    assert len(find_sent_draft(past).changes) == 1


async def test_a_tie_for_an_honour_is_hers_to_resolve(stage):
    head, past = await begin(stage, *TO_RANKING, "Thống kê mục I.1.3 trừ 1 điểm vì báo cáo chậm")
    assert "bằng điểm" in head.text
    await head.tell("giơ tay, đồng ý hết")
    assert "⚠️" in head.device.text

    await head.tell("Kho bạc cờ", f"[{UNANIMOUS}]", "chưa", "chưa", f"[{RECORD}]")

    assert sorted(list_stated_honours(past)) == [(1, CERTIFICATE), (2, FLAG), (3, CERTIFICATE)]


async def test_a_second_difference_is_not_added_to_the_first(stage):
    head, _ = await begin(stage, *TO_RANKING, "Dự trữ mục I.1.3 còn 5 vì báo cáo chậm")

    await head.tell("nhầm, Dự trữ mục I.1.3 chỉ trừ 1 điểm vì báo cáo chậm")
    assert "số điểm cuối cùng" in head.device.text
    await head.tell("Dự trữ mục 999")
    assert "⚠️" in head.device.text

    await head.tell("Dự trữ mục I.1.3 còn 7", "Kho bạc mục I.1.3 trừ 1 điểm vì nộp muộn")
    assert "→ 7 điểm (báo cáo chậm)" in head.text.lower()
    assert head.text.count("Sửa điểm: ") == 2


async def test_a_difference_is_not_calculated_on_an_item_that_the_appraisal_has_cut(stage):
    head = Teller(await stage.head())
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    period.appraise_all({6: {"I.1.3": ("5", "Báo cáo chậm")}})
    Gathering(stage)
    stage.clock.set(ENTERED)
    await stage.later(seconds=40)

    await head.tell(*TO_LEVEL, "Dự trữ mục I.1.3 trừ 2 điểm vì báo cáo chậm")
    assert "số điểm cuối cùng" in head.device.text

    await head.tell("Dự trữ mục I.1.3 còn 3 vì báo cáo chậm")
    assert "→ 3 điểm (" in head.text


@pytest.mark.telegram
async def test_each_honour_may_have_the_same_slips_and_no_slip_is_guessed(stage):
    head, _, past = await begin_in_zalo(stage)
    await head.tell("họp xong rồi", "Bảo hiểm", "[UBND tỉnh]", f"[{SLIPS}]", f"[{AGREED}]")
    await head.tell(f"[{SLIPS}]")
    stage.mind_reading()

    for figures in ("7/7", "7/7", "6/7 phiếu đồng ý"):
        await stage.later(seconds=20)
        await head.tell(figures)
    assert "1 phiếu còn lại" in head.text
    for answer in ("[Phiếu không hợp lệ]", "chưa", "chưa", "GHI"):
        await stage.later(seconds=20)
        await head.tell(answer)

    slips = [*find_sent_draft(past).slips.values()]
    assert slips == [{"yes": 7}, {"yes": 7}, {"yes": 6, "invalid": 1}]


async def test_hands_for_rivals_need_only_the_losers_names(stage):
    head, past = await begin(stage, *TO_OFFICES, "trưởng Kho bạc, Hải quan", "chưa", "[Giơ tay]")
    await head.tell("Kho bạc: 5\nHải quan: 2")
    assert "giơ tay chọn Cục Hải quan (2 phiếu)" in head.text

    await head.tell("2")
    assert "mà ứng viên này có 2 phiếu" in head.device.text
    await head.tell("Hải quan, Dự trữ", "chưa", f"[{RECORD}]")

    winner, loser = (f"u{past.units[place]}" for place in (2, 4))
    marks = find_sent_draft(past).hands["head"]
    assert [marks[unit_id] for unit_id in past.units[:7]] == [*[winner] * 4, loser, winner, loser]


async def test_a_deputy_goes_without_a_vote_only_with_a_sole_head(stage):
    head, past = await begin(stage, *TO_OFFICES, "luân phiên: trưởng Kho bạc, Hải quan")
    assert "một đơn vị" in head.device.text

    await head.tell("Kho bạc, Ngân hàng", f"[{SLIPS}]", f"[{UNANIMOUS}]")
    assert not head.is_offered(AGREED)
    await head.tell("không biểu quyết")
    assert "⚠️" in head.device.text
    await head.tell(f"[{UNANIMOUS}]", "chưa", "7 luân phiên", "8 luân phiên", f"[{RECORD}]")

    assert [find_sent_draft(past).ways[x] for x in ("head", "deputy")] == ["agreed", "agreed"]


async def test_a_question_with_choices_takes_no_other_text(stage):
    head, _ = await begin(stage, *TO_OFFICES, "Kho bạc, Ngân hàng", "17")
    assert "chỉ nhắn cách biểu quyết" in head.device.text

    await head.tell("phiếu giấy", "phiếu giấy", "4 đồng ý, 3 không")
    assert "Cuộc họp đã xử lý thế nào?" in head.text
    await head.tell("Hải quan")
    assert "chọn một" in head.device.text


def test_an_answer_to_a_question_that_does_not_apply_is_refused(flat):
    past = PastConference(flat)
    past.send(past.draft(ways={}))

    def answer(session):
        turn = make_job_turn(session, past.actor(session, past.head), flat.clock())
        meeting = load_past_meeting(turn, past.occasion)
        hands = answers.apply_choice(meeting, Question(Topic.WAY, "table"), "hands")
        attempts = (
            lambda: answers.apply_text(meeting, Question(Topic.COUNT, "table"), "7"),
            lambda: answers.apply_text(meeting, Question(Topic.RANKING, "table"), "Kho bạc cờ"),
            lambda: answers.apply_choice(meeting, Question(Topic.WAY, "lunch"), "hands"),
            lambda: answers.apply_choice(meeting, Question(Topic.PLACE), "later"),
            lambda: answers.apply_choice(meeting, Question(Topic.PLACE), "nobody"),
            lambda: answers.apply_choice(hands, Question(Topic.COUNT, "table"), "declared"),
            lambda: ask_line_again(turn, past.occasion, Topic.COUNT, "table"),
        )
        for attempt in attempts:
            with pytest.raises(UnknownButton):
                attempt()
        return answers.apply_choice(hands, Question(Topic.COUNT, "table"), "nobody").draft.hands

    assert flat.do(answer) == {"table": {}}


@pytest.mark.parametrize(
    ("text", "reply"),
    [
        ("có", "dán nội dung"),
        ("ký rồi ạ", "dán nội dung"),
        ("7", "toàn văn giao ước"),
        ("không", "Giao ước thi đua · Chưa ký"),
    ],
)
@pytest.mark.telegram
async def test_a_short_reply_does_not_become_the_agreement(stage, text, reply):
    head, _ = await begin(stage, *TO_CONTENTS, text)

    assert reply in head.device.text


@pytest.mark.telegram
async def test_an_agreement_may_come_in_several_messages(stage):
    head, _, past = await begin_in_zalo(stage)
    await head.tell(*(answer for answer in TO_SIGNING if answer != VENUE))

    await head.tell("3. Tiết kiệm chi phí\n4. Cải cách hành chính", "5. Chuyển đổi số")
    await head.tell("5. Chuyển đổi số", "Dự trữ\nHải quan")
    assert "Đã nhận 5 nội dung" in head.text
    await head.tell(PHOTO, "GHI")

    draft = find_sent_draft(past)
    assert (len(read_contents(draft.contents)), draft.unsigned) == (5, past.units[4:7:2])


@pytest.mark.parametrize(("text", "advice"), NOT_NAMES)
async def test_neither_a_title_nor_a_unit_becomes_the_chairs_name(stage, text, advice):
    head, past = await begin(stage)
    past.forget_signer()
    await head.tell(*TO_ABSENT, text)
    assert advice in head.device.text

    await head.tell("đ/c Trần Văn Bình - Giám đốc Cục Thuế")
    assert "Đơn vị nào vắng?" in head.text


async def test_the_signed_page_can_be_sent_after_the_write_up(stage):
    head, past = await begin(stage, *TO_SIGNING)
    for text in ("có", "đã ký cả rồi, ảnh gửi sau"):
        await head.tell(text)
        assert "Có thể gửi ảnh sau" in head.device.text

    await head.tell("[Để ảnh gửi sau]", f"[{RECORD}]")
    past.confirm()
    await past.wait()
    await head.tell("[Gửi ảnh ký giao ước]", PHOTO)

    assert len(stage.rows(AgreementWord)) == 7


# -- correcting a line ----------------------------------------------------------------------------


@pytest.mark.telegram
@pytest.mark.parametrize("in_zalo", [False, True])
async def test_a_line_with_a_day_begins_no_invitation_and_keeps_what_is_not_typed(stage, in_zalo):
    if in_zalo:
        head, _, past = await begin_in_zalo(stage)
    else:
        head, past = await begin(stage)
    await head.tell(*(x for x in TO_READ_BACK if not (in_zalo and x == VENUE)))

    for text in ("1 16/12/2025", "1 20/12/2026"):
        await head.tell(text)
        assert f"Ngày {text[2:]}" in (head.text if in_zalo else head.device.text)

    starts = []
    for text in ("1 14h ngày 16/12", "1 14h30", "1 17/12"):
        await head.tell(text)
        starts += re.findall(r"Giờ bắt đầu · (.*)/2026", head.text)[-1:]
    await head.tell(f"[{RECORD}]")

    assert starts == ["14:00 ngày 16/12", "14:30 ngày 16/12", "14:30 ngày 17/12"]
    assert find_sent_draft(past).held_at == STARTS + timedelta(days=2, hours=6, minutes=30)
    assert len(stage.rows(Meeting)) == 1


async def test_a_line_that_is_asked_again_keeps_its_answer_until_she_gives_another(stage):
    head, past = await begin(stage, *TO_READ_BACK)
    read_back = head.text

    await head.tell("[Cụm phó 2027]", "[Giữ nguyên]")
    assert head.text == read_back
    await head.tell("99")
    assert "nhắn số dòng đó trước" in head.device.text

    await head.tell("8", "Hải quan", "8", "[Sửa cách bầu]", f"[{SLIPS}]", "6 đồng ý, 1 không")
    await head.tell(f"[{RECORD}]")
    past.confirm()

    assert [motion.form for motion in past.motions] == [*["open"] * 5, "paper"]
    assert stage.rows(OfficeTerm)[-1].unit_id == past.units[4]


async def test_a_unit_that_turns_out_to_have_attended_is_not_taken_to_agree(stage):
    head, past = await begin(stage, *TO_RANKING, f"[{DISSENT}]", "Dự trữ", "Hải quan", "[trở đi]")
    await head.tell("chưa", "chưa", "4 Bảo hiểm có mặt")
    assert "Đã ghi: Cục Dự trữ" in head.text

    await head.tell("Bảo hiểm nữa", "[các nội dung khác]", f"[{RECORD}]")

    dissent = [[*marks] for marks in find_sent_draft(past).hands.values()]
    assert dissent == [[*past.units[6:]], [past.units[4]], [], []]


async def test_a_new_text_of_the_agreement_keeps_the_photo(stage):
    head, past = await begin(stage, *TO_READ_BACK, "9", "1. Tiết kiệm\n2. Kỷ cương", "3. Sáng tạo")

    await head.tell("[Dùng ảnh đã gửi]", f"[{RECORD}]")

    draft = find_sent_draft(past)
    assert (draft.contents, draft.page.name) == (
        "1. Tiết kiệm\n2. Kỷ cương\n3. Sáng tạo",
        "anh.jpg",
    )


async def test_a_mistake_leads_to_the_write_up_until_she_has_done_something_else(stage):
    head, past = await begin(stage, *TO_READ_BACK, f"[{RECORD}]", "nhầm")
    assert READ_BACK in head.text
    assert not head.is_offered(CORRECT)

    await head.tell("[Sửa việc khác]")
    assert "cần sửa việc nào" in head.text
    await stage.later(hours=1)
    past.by(create_draft, 1, MeetingKind.THEMATIC, "Giao ban", ENTERED + timedelta(days=9))
    past.by(call_meeting, stage.rows(Meeting)[-1].id)
    await head.tell("/start", "nhầm")
    assert "Giao ban" in head.text

    await head.tell("[Hội nghị tổng kết]")
    assert READ_BACK in head.text


async def test_a_draft_gives_way_to_a_version_that_her_other_chat_has_sent(stage):
    head, past = await begin(stage, *TO_READ_BACK)
    past.send(past.draft(place="Phòng họp số 1"))

    await head.tell(f"[{RECORD}]")

    assert "2. Địa điểm · Phòng họp số 1" in "".join(head.device.texts)
    assert find_sent_draft(past).place == "Phòng họp số 1"


async def restore_card(head, **stored):
    """Give the head's card what version 0.10.0 had stored; a browser loads its page again."""
    stage = head.device.stage
    card = update(Card).values(**stored).filter_by(chat_id=head.device.user_id)
    stage.do(lambda session: session.execute(card))
    if stage.by_page:
        await head.device.look()


@pytest.mark.by_page_too
async def test_an_unsent_draft_of_0_10_0_keeps_her_answers(stage):
    head, past = await begin(stage, *TO_ABSENT)
    units = past.units
    old = {
        "draft_id": "draft",
        "held_at": "2026-12-15T01:00:00Z",
        "place": VENUE,
        "chair": "",
        "absent": [units[7]],
        "level": "province",
        "changes": [],
        "honours": {str(units[4]): LEVELS["province"][1].code, str(units[3]): ""},
        "is_ranking_checked": True,
        "nominees": {"head": [units[2]], "deputy": [units[3]]},
        "ways": dict.fromkeys(("table", "honours", "head", "deputy"), "hands"),
        "hands": {"table": {str(units[6]): "no"}, str(units[1]): {str(units[5]): "abstain"}},
        "slips": {},
        "contents": "",
        "unsigned": [],
        "page": None,
        "is_signing_left": True,
        "is_form_filled": False,
    }
    question = f"1:year_end:2026:1:count:{units[2]}"
    await restore_card(
        head,
        kept={"write_up": old, "occasion": [1, "year_end", 2026, 1]},
        route=f"writeup.ask:{question}",
        asks=f"writeup.answer:{question}",
    )

    await head.tell("Hải quan", "[trở đi]", f"[{RECORD}]")

    assert list_stated_honours(past) == [(1, FLAG), (2, CERTIFICATE), (4, CERTIFICATE)]
    assert [marks for marks in find_sent_draft(past).hands.values() if marks] == [
        {units[6]: "no"},
        {units[5]: "abstain"},
        {units[4]: "no"},
    ]


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_a_form_that_0_10_0_left_open_keeps_its_draft_and_its_fields(stage):
    head, past = await begin(stage, "họp xong rồi")
    units = past.units
    flag, certificate = (honour.code for honour in LEVELS["province"])
    old = {"draft_id": "draft", "held_at": "2026-12-14T01:00:00Z", "place": VENUE, "honours": {}}
    old |= {"is_ranking_checked": False, "is_signing_left": False, "is_form_filled": False}
    values = {
        "chair": "Sở Tư Pháp",
        "level": "province",
        **{f"absent-{key}": "absent" if key == units[7] else "present" for key in units},
        **{
            f"ranking-{key}": {units[1]: flag, units[4]: certificate}.get(key, "none")
            for key in units
        },
        "points": "Dự trữ mục I.1.1 còn 90 vì nộp chậm",
        "way-table": "hands",
        "count-table": "Hải quan",
        "way-honours": "all",
        "offices-head": "3",
        "way-head": "all",
        "way-deputy": "later",
        "contents": CONTENTS,
    }
    fields = [{"key": key, "title": key, "value": value} for key, value in values.items()]
    await restore_card(
        head,
        kept={"write_up": old, "occasion": [1, "year_end", 2026, 1]},
        route="writeup.show:1:year_end:2026:1",
        asks="",
        screen={
            "text": past.row.title,
            "rows": [],
            "fields": fields,
            "fills": "writeup.filled:1:year_end:2026:1",
            "dialog": True,
        },
    )

    await head.device.send_form()
    await head.tell(f"[{UNANIMOUS}]", PHOTO, f"[{RECORD}]")

    draft = find_sent_draft(past)
    assert (draft.held_at, draft.place) == (STARTS - timedelta(days=1), VENUE)
    assert (draft.chair, draft.absent, draft.contents) == ("", units[7:], CONTENTS)
    assert [change.typed for change in draft.changes] == ["90"]
    assert (draft.hands, draft.nominees) == ({"table": {units[4]: "no"}}, {"head": units[2:3]})
    assert list_stated_honours(past) == [(1, FLAG), (4, CERTIFICATE)]


@pytest.mark.by_page_too
async def test_an_edit_while_it_waits_counts_only_once_it_is_sent(stage):
    head, past = await begin(stage, *TO_READ_BACK, f"[{RECORD}]")
    first = past.sent
    await past.wait()

    await head.tell("nhầm", "8 Hải quan")
    assert past.sent == first
    await head.tell(f"[{CORRECT}]")

    with pytest.raises(WriteUpReplaced):
        past.act(confirm_write_up, first.version_id, who=past.names[5])
    assert (past.new_offices, stage.rows(Motion)) == ({}, [])
    past.confirm()
    assert past.new_offices == {Office.HEAD: past.units[2], Office.DEPUTY: past.units[4]}
    assert not past.sent.is_correction


# -- where it begins ------------------------------------------------------------------------------


@pytest.mark.telegram
async def test_once_the_start_has_passed_home_offers_it_beside_the_chairs_screen(stage):
    head, _, past = await begin_in_zalo(stage)
    stage.clock.set(STARTS - timedelta(minutes=5))
    await head.tell("menu")
    assert not head.is_offered("Đã họp rồi")

    stage.clock.set(STARTS + timedelta(hours=8))
    await head.tell("menu")
    assert head.is_offered("Điều hành")
    await head.tell("[Đã họp rồi]", *TO_READ_BACK[2:], "GHI", "menu")

    assert "Đã ghi lại, đang chờ xác nhận." in head.text
    assert not any(map(head.is_offered, ("Điều hành", "Đã họp rồi", "Biểu quyết bảng điểm")))
    assert past.row.closed_at is None


async def test_a_missing_sheet_is_awaited_while_it_has_time_and_named_afterwards(stage):
    head = Teller(await stage.head())
    PeriodDriver(stage).submit_all(but=(3,))
    Gathering(stage, starts_at=stage.clock() + timedelta(days=1))
    await stage.later(days=2)

    await head.tell("đã họp rồi")
    assert "Chưa ghi được vì" in head.text

    await stage.later(days=30)
    await head.device.tap_data("writeup.show:1:year_end:2026:1")
    await head.tell(VENUE, "không ai")
    assert "Chưa có điểm nên không xếp hạng: Ngân hàng" in head.text


async def test_a_meeting_that_was_abandoned_keeps_its_roll(stage):
    head = Teller(await stage.head())
    past = PastConference(stage, at=STARTS)
    await head.device.tap_data("chair.show:1")
    await head.tell("[Có mặt đủ]")
    stage.clock.set(ENTERED)
    await past.wait()

    await head.tell("/start", "[Đã họp rồi]", VENUE, "[Chưa xét khen thưởng]", f"[{UNANIMOUS}]")
    await head.tell("chưa", "chưa", f"[{RECORD}]")
    past.confirm()

    assert [len(past.votes.open_votes(motion.id)) for motion in past.motions] == [8]


@pytest.mark.parametrize("kind", [MeetingKind.PREPARATORY, MeetingKind.THEMATIC])
async def test_a_meeting_that_was_never_prepared_is_created(stage, kind):
    witness = await stage.joins("Dự trữ")
    head = Teller(await stage.head())
    past = PastConference(stage, called=False)
    await past.wait()

    await head.device.tap_data(f"writeup.show:1:{kind.value}:2026:0")
    await head.tell("8h")
    assert "nhắn cả ngày họp" in head.device.text
    await head.tell("8:00 15/12", VENUE, "không ai")
    if kind is MeetingKind.PREPARATORY:
        await head.tell("[UBND tỉnh]", f"[{AGREED}]", "[Chưa quyết định]")
    await head.tell(f"[{RECORD}]")
    if kind is MeetingKind.PREPARATORY:
        await past.wait()
        await witness.tap("Đúng")

    (meeting,) = stage.rows(Meeting, kind=kind)
    assert (meeting.starts_at, meeting.place, bool(meeting.closed_at)) == (STARTS, VENUE, True)
    assert len(stage.rows(HonourProposal)) == (3 if kind is MeetingKind.PREPARATORY else 0)


# -- a table that the units have rejected ---------------------------------------------------------


async def tell_rejected_table(stage, way, *, is_vote_later=False):
    """Reach the read-back of a meeting that took up a table which a remote vote has rejected."""
    head = Teller(await stage.head())
    await reject_table_without_a_meeting(stage)
    meeting = Gathering(stage)
    if is_vote_later:
        counted = update(Motion).values(closed_at=STARTS + timedelta(days=1))
        stage.do(lambda session: session.execute(counted))
    stage.clock.set(ENTERED)
    await stage.later(seconds=40)
    await head.tell("đã họp rồi", VENUE, "không ai", "chưa xét khen thưởng", f"[{way}]")
    await head.tell("chưa", "chưa")
    return head, meeting


@pytest.mark.parametrize(("way", "is_vote_later"), [(UNANIMOUS, True), (AGREED, False)])
async def test_the_read_back_says_why_a_matter_cannot_be_decided(stage, way, is_vote_later):
    head, meeting = await tell_rejected_table(stage, way, is_vote_later=is_vote_later)
    assert "5. Bảng điểm · ⚠️" in head.text
    assert not head.is_offered(RECORD)

    await head.tell("5 chưa", f"[{RECORD}]")

    assert (stage.rows(Period)[0].stage, len(stage.rows(Motion))) == (Stage.REVIEW, 1)
    assert meeting.row.closed_at is not None


async def test_the_read_back_says_that_a_told_matter_has_been_decided_meanwhile(stage):
    head, past = await begin(stage, *TO_CONTENTS, "chưa", f"[{RECORD}]")
    past.by(name_successor, 1, 2026, past.units[4], None)

    await head.device.tap_data("writeup.show:1:year_end:2026:1")

    [line] = [line for line in head.text.splitlines() if "Cụm trưởng 2027" in line]
    assert "Nội dung này đã được quyết định ngoài bản ghi" in line


async def test_the_halls_vote_replaces_a_rejection_once_another_unit_confirms(stage):
    witness = await stage.joins("Dự trữ")
    head, meeting = await tell_rejected_table(stage, UNANIMOUS)
    await head.tell(f"[{RECORD}]")
    assert stage.rows(Period)[0].stage is Stage.REVIEW

    await stage.later(seconds=40)
    await witness.tap("Đúng")

    rejection, vote = stage.rows(Motion)
    verify.verify(exported(stage))
    assert (vote.replaces_id, stage.rows(Period)[0].stage) == (rejection.id, Stage.PUBLISHED)
    assert meeting.row.closed_at is not None


# -- afterwards -----------------------------------------------------------------------------------


@pytest.mark.by_page_too
async def test_the_attendance_list_gives_no_time_of_entry(stage):
    head = await stage.head()
    past = PastConference(stage)
    past.record()
    past.confirm()

    await head.tap_data(f"rollcall.show:{past.id}")

    assert "Bảo hiểm xã hội" in head.card
    assert "từ 09:00" not in head.card
    assert "Chưa có mặt" not in head.card


@pytest.mark.telegram
async def test_an_outgoing_head_is_not_sent_to_her_successor_for_the_minutes(stage):
    past = await ZaloConference.prepare(stage)
    head, member, *_ = past.chats
    past.record()
    past.confirm()
    await stage.later(days=20)
    stage.app.dispatcher.local_page = "http://127.0.0.1:8080"

    assert "máy tính chạy chương trình" in await head.send("biên bản")
    assert "nhắn đăng nhập" in head.last
    assert "http://127.0.0.1:8080" in head.last
    assert "gửi giúp" in await member.send("biên bản")
    assert "http" not in member.last


@pytest.mark.by_page_too
async def test_the_list_of_meetings_offers_a_conference_that_only_the_calendar_has(stage):
    head = await stage.head()
    await head.send("hạn nộp bảng điểm tổng kết là 1/12, hội nghị ngày 15/12")
    await head.tap("Dùng các thời hạn này")
    await head.tap_data("meeting.list:1")
    assert "Đã họp rồi" not in head.buttons
    stage.clock.set(ENTERED)

    await head.tap_data("meeting.list:1")
    assert "Theo lịch năm: Hội nghị tổng kết, 15/12/2026" in head.card

    await head.tap("Đã họp rồi")
    assert "Ghi lại: " in head.text


async def test_the_same_write_up_from_her_other_chat_is_not_sent_again(stage):
    head, past = await begin(stage, *TO_READ_BACK)
    [card] = stage.rows(Card, chat_id=head.device.user_id)
    draft = DRAFT_JSON.validate_python(card.kept[KEY])
    first = past.send(replace(draft, draft_id="other-chat"))

    await head.tell(f"[{RECORD}]")

    assert (past.sent.version_id, past.sent.state) == (first.version_id, first.state)


async def test_the_read_back_does_not_call_changed_points_those_that_she_has_sent(stage):
    head, past = await begin(stage)
    past.send(past.draft(ways={HallMatter.TABLE: Way.UNANIMOUS}))
    past.object()
    await past.wait()
    await head.device.tap_data("writeup.show:1:year_end:2026:1")
    assert "Đây là bản đã gửi" in living(head.device)

    past.by(close_and_open_table, 1, ENTERED + timedelta(hours=5))
    [sheet] = stage.rows(Sheet, unit_id=past.units[6])
    past.by(record_agreed_points, sheet.id, "I.1.3", "5", "Báo cáo chậm")
    await head.device.tap_data("writeup.show:1:year_end:2026:1")

    text = living(head.device)
    assert ("Dự trữ Nhà nước 929" in text, "Đây là bản đã gửi" in text) == (True, False)
