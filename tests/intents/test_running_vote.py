"""While a vote is open, the head runs it in her own words."""

from datetime import timedelta
from random import Random
from types import SimpleNamespace

import pytest

from handlers.intents.readers.voting.vote_steps import (
    MAY_ORDER,
    VoteStep,
    list_fitting_votes,
    read_step_order,
)
from handlers.toolkit.grammar.dates_and_times import mark_times
from handlers.toolkit.grammar.sentence import Sentence
from models.shared.messaging_tables import Card
from models.shared.text import fold_text
from models.voting.rules.motion import Option, VotingForm
from models.voting.tables import Motion, MotionState
from tests.scoring.way import PeriodDriver
from tests.voting.deciding.deciding_helpers import open_table_vote, open_table_vote_in_zalo
from tests.voting.room import SparseSitting
from tests.voting.sessions import SessionDriver
from tests.zalo.vote_helpers import PLAN, REPORT, list_doubted
from tests.zalo.zalo_chat_helpers import join_without_page, notified

TABLE_VOTE = SimpleNamespace(title="Thông qua bảng điểm năm 2026", options=(), waiting=())
ORDERS = {
    VoteStep.CANCEL: (
        "cuộc biểu quyết này mở sai, hủy giúp tôi",
        "bỏ cuộc biểu quyết này đi, mai làm lại",
        "rút lại cuộc biểu quyết này",
        "hủy biểu quyết bảng điểm vì còn sai",
        "dừng biểu quyết, hủy đi",
        "mở nhầm biểu quyết rồi",
        "call off the vote",
        "scrap the vote on the scores",
        "can I cancel the vote?",
        "how do I cancel this poll",
        "undo the vote",
        "làm sao để hủy biểu quyết",
    ),
    VoteStep.EXTEND: (
        "gia hạn biểu quyết thêm 2 ngày",
        "cho thêm 2 tiếng nữa",
        "kéo dài thời gian biểu quyết",
        "nhiều đơn vị bận họp, lùi hạn bỏ phiếu đến 17h thứ sáu",
        "đừng kiểm phiếu, gia hạn thêm 1 ngày",
        "give them another day",
        "keep the vote open until Friday 5pm",
    ),
    VoteStep.COUNT: ("đủ rồi, kiểm phiếu luôn đi", "chốt biểu quyết", "close the voting"),
    VoteStep.REMIND: (
        "nhắc 2 xã chưa bỏ phiếu",
        "nhắc mấy đơn vị còn lại giúp chị",
        "chase the rest",
    ),
    VoteStep.SHOW: ("dừng biểu quyết lại", "mai mới đóng biểu quyết", "stop the vote"),
    None: (
        "hủy phiếu của tôi",
        "tôi bỏ phiếu nhầm, hủy giúp tôi",
        "không đồng ý, hủy đi",
        "P2, hủy đi",
        "đừng hủy biểu quyết",
        "hủy cuộc họp",
        "cuộc họp mai bận, hủy giúp tôi",
        "biểu quyết hủy chuyến đi",
        "gia hạn nộp báo cáo",
        "thông báo: gia hạn biểu quyết đến mai",
        "nhắc các đơn vị nộp báo cáo",
        "tắt nhắc biểu quyết",
        "biên bản kiểm phiếu",
        "khi nào kiểm phiếu",
        "cancel my vote",
        "cancel my last vote",
        "I don't want to cancel the vote",
        "how do I cancel my vote?",
        "who can cancel the vote?",
        "ai hủy biểu quyết",
        "start a vote on whether to cancel the trip",
    ),
}


def read_step(text, vote=TABLE_VOTE):
    order = read_step_order(mark_times(Sentence.read(text)), [vote])
    return order and order.step


@pytest.mark.parametrize(("step", "text"), [(step, x) for step in ORDERS for x in ORDERS[step]])
def test_an_order_names_its_step(step, text):
    assert read_step(text) is step
    if step:
        assert Sentence.read(text).find(MAY_ORDER)


def test_capitals_missing_diacritics_and_courtesies_change_no_step():
    rng = Random(1)  # noqa: S311 - repeatable
    orders = [(step, text) for step in filter(None, ORDERS) for text in ORDERS[step]]
    for step, text in rng.choices([x for x in orders if not x[1].isascii()], k=60):
        opening = rng.choice(["", "em ơi ", "dạ, "])
        polite = opening + text + rng.choice(["", " nhé", " giúp tôi", "."])
        typed = rng.choice([str, str.upper, fold_text])(polite)
        assert read_step(typed) is step, typed


def test_the_words_of_an_option_are_no_order():
    vote = SimpleNamespace(title="Chuyến đi?", options=[Option("o1", "Hủy")], waiting=())

    assert (read_step("hủy đi", vote), read_step("hủy biểu quyết", vote)) == (None, VoteStep.CANCEL)


def get_route(stage, phone):
    return stage.rows(Card, chat_id=phone.user_id)[0].route


async def test_her_orders_in_zalo_are_read_back_and_leave_her_own_vote_undoubted(stage):
    head, _, review = await open_table_vote_in_zalo(stage)
    await head.send("P1")
    closes_at = review.running[0].closes_at

    assert "Nhắc bỏ phiếu?" in await head.send("nhắc 2 xã chưa bỏ phiếu")
    assert "Giờ kết thúc mới" in await head.send("gia hạn biểu quyết thêm 2 ngày")
    assert review.running[0].closes_at == closes_at

    await head.send("chốt")
    assert review.running[0].closes_at == closes_at + timedelta(days=2)
    assert "Lý do: Mở nhầm biểu quyết" in await head.send("biểu quyết này mở sai, hủy giúp tôi")
    assert (list_doubted(stage), len(review.running)) == ([], 1)


async def test_at_her_receipt_only_an_order_leaves_her_vote_undoubted(stage):
    head, member, review = await open_table_vote_in_zalo(stage)
    await head.send("P1")
    assert "Vì sao hủy" in await head.send("thôi không biểu quyết nữa, hủy đi")
    assert list_doubted(stage) == []

    await member.send("P1")
    assert "Vì sao hủy" not in await member.send("thôi không biểu quyết nữa, hủy đi")
    assert len(review.running) == 1


@pytest.mark.by_page_too
async def test_each_step_leads_to_its_screen(stage):
    head = await stage.head()
    review = await open_table_vote(stage)
    motion = review.running[0].id

    for text, expected in (
        ("call off the vote", "Vì sao hủy biểu quyết này?"),
        ("extend the vote", "17:00 28/11"),
        ("keep the vote open until Friday 5pm", "17:00 ngày 13/11/2026"),
        ("cho thêm 2 giờ", "18:00 ngày 10/11/2026"),
        ("close the voting", "Chưa kiểm phiếu được"),
        ("stop the vote", "0/8"),
    ):
        await head.tap_data(f"ballot.show:{motion}")
        await head.send(text)
        assert expected in head.card, text

    review.cast_all(motion, *["yes"] * 8)
    await head.tap_data(f"voting.show:{motion}")
    await head.send("đủ rồi, kiểm phiếu luôn đi")
    assert (get_route(stage, head), len(review.running)) == (f"voting.ending:{motion}", 1)


@pytest.mark.parametrize(
    ("language", "text"), [("en", "count now please"), ("vi", "kiểm phiếu ngay")]
)
async def test_words_like_the_count_s_label_lead_to_its_read_back(stage, language, text):
    head = await stage.head()
    review = await open_table_vote(stage)
    motion = review.running[0].id
    review.cast_all(motion, *["yes"] * 8)
    await head.tap_data(f"settings.language:{language}")
    await head.tap_data(f"voting.show:{motion}")
    await head.send(text)

    assert (get_route(stage, head), len(review.running)) == (f"voting.ending:{motion}", 1)


async def test_a_lone_vote_has_a_whole_label_and_says_what_it_holds_up(stage):
    head = await stage.head()
    review = await open_table_vote(stage)
    motion = review.running[0]
    await head.tap_data(f"voting.run:{motion.session_id}")
    assert head.data("Xem biểu quyết") == f"voting.show:{motion.id}"

    await head.tap_data("decide.list:1")
    await head.tap("Điểm của một đơn vị")
    assert "kiểm phiếu hoặc hủy lượt biểu quyết đó trước" in head.card


OBJECTIONS = (
    "I object, Hải quan's item I.1.3 should be 7, they only had two initiatives",
    "Hải quan item I.1.3 should be 7",
    "Tôi phản đối, mục I.1.3 của Hải quan phải là 7 vì chỉ có hai sáng kiến",
)


@pytest.mark.parametrize("text", OBJECTIONS)
async def test_a_member_s_words_on_another_unit_s_item_are_an_objection(stage, text):
    member = await stage.joins("Kho bạc")
    await open_table_vote(stage)
    await member.send("/start")
    await member.send(text)

    assert "Về điểm của Cục Hải quan" in member.card
    assert "I.1.3" in member.card
    assert member.buttons[0] == "Gửi ý kiến"


async def test_an_objection_to_a_running_number_is_asked_for_its_item(stage):
    member = await stage.joins("Kho bạc")
    await open_table_vote(stage)
    await member.send("/start")
    await member.send("Hải quan item 3 should be 7")

    assert "Về điểm của Cục Hải quan" in member.card
    assert "Về mục nào?" in member.card


@pytest.mark.parametrize("text", OBJECTIONS)
async def test_zalo_leads_the_same_words_to_an_objection(stage, text):
    _, member, _ = await open_table_vote_in_zalo(stage)
    await member.send("menu")
    reply = await member.send(text)

    assert "Về điểm của Cục Hải quan" in reply


async def test_of_several_votes_she_means_the_one_shown_or_named_or_is_asked(stage):
    head = await stage.head()
    sitting = SparseSitting(stage)
    plan, report = (sitting.add(form=VotingForm.OPEN, title=title) for title in (PLAN, REPORT))
    sitting.open()
    await stage.later(minutes=2)

    await head.send("/start")
    await head.send("hủy biểu quyết")
    assert "cuộc biểu quyết nào?" in head.card
    await head.tap(PLAN)
    assert get_route(stage, head) == f"voting.voiding:{plan}"

    await head.tap_data(f"voting.show:{report}")
    await head.send("gia hạn biểu quyết")
    assert get_route(stage, head) == f"voting.more:{report}"

    await head.tap_data(f"voting.show:{report}")
    await head.send("gia hạn biểu quyết kế hoạch")
    assert get_route(stage, head) == f"voting.more:{plan}"
    assert {motion.state for motion in stage.rows(Motion)} == {MotionState.OPEN}


@pytest.mark.parametrize("form", [VotingForm.OPEN, VotingForm.SECRET])
async def test_who_voted_against_leads_to_the_latest_vote_if_that_was_named(stage, form):
    member, _ = await stage.joins("Kho bạc"), await stage.head()
    votes = SessionDriver(stage)
    votes.everybody_joins()
    motion = votes.add(form=form, title=PLAN)
    votes.open()
    votes.cast_all(motion, *["yes"] * 7, "no")
    votes.close_early(motion)
    await stage.later(minutes=2)

    for text in ("who voted against?", "ai không đồng ý vậy"):
        await member.send("/start")
        await member.send(text)
        is_at_choices = get_route(stage, member).startswith(f"results.votes:{motion}")
        assert is_at_choices == (form is VotingForm.OPEN), text


async def test_zalo_numbers_the_votes_that_she_may_mean(stage):
    (head,) = await join_without_page(stage, "Cục Thuế")
    sitting = SparseSitting(stage)
    for title in (PLAN, REPORT):
        sitting.add(form=VotingForm.OPEN, title=title)
    sitting.open()
    await notified(stage)
    await head.send("menu")

    assert f"2. {REPORT}" in await head.send("gia hạn biểu quyết thêm 10 phút")
    read_back = await head.send("2")
    assert (REPORT in read_back, "Giờ kết thúc mới" in read_back) == (True, True)


@pytest.mark.parametrize(
    ("text", "route"),
    [
        ("Hủy biểu quyết về đi tham quan Đà Lạt", "ask.offer"),
        ("biểu quyết đi Đà Lạt, hủy đi", "ask.offer"),
        ("gia hạn biểu quyết tham quan thêm 10 phút", "ask.offer"),
        ("nhắc các đơn vị biểu quyết tham quan", "ask.offer"),
        ("close the vote on the trip", "ask.offer"),
        ("Hủy biểu quyết về hội thao", "voting.voiding"),
        ("huy bieu quyet to chuc hoi thao giup toi", "voting.voiding"),
        ("gia hạn biểu quyết hội thao thêm 10 phút", "voting.later"),
    ],
)
async def test_an_order_that_names_another_vote_is_asked_about(stage, text, route):
    head = await stage.head()
    sitting = SparseSitting(stage)
    sitting.add(form=VotingForm.OPEN, title="Tổ chức hội thao cụm")
    sitting.open()
    await stage.later(minutes=2)
    await head.send("/start")

    await head.send(text)

    assert get_route(stage, head).partition(":")[0] == route
    assert ("Không thấy cuộc biểu quyết nào" in head.card) == (route == "ask.offer")


def test_the_usual_orders_name_no_other_vote():
    for text in (text for step in filter(None, ORDERS) for text in ORDERS[step]):
        order = read_step_order(mark_times(Sentence.read(text)), [TABLE_VOTE])
        assert list_fitting_votes(order, [TABLE_VOTE]) == [TABLE_VOTE], text


async def test_a_typed_length_counts_from_the_closing_time(stage):
    head = await stage.head()
    review = await open_table_vote(stage)  # it closes at 16:00 on 10/11

    for text, hour in (
        ("+30 minutes", "16:30"),
        ("+30 phút", "16:30"),
        ("30p", "16:30"),
        ("2 hours", "18:00"),
        ("+2 giờ", "18:00"),
        ("1 tiếng rưỡi nữa", "17:30"),
        ("19h", "19:00"),
        ("20h ngày 10.11", "20:00"),
    ):
        await head.tap_data(f"voting.more:{review.running[0].id}")
        await head.send(text)
        assert f"{hour} ngày 10/11/2026" in head.card, text


@pytest.mark.parametrize(
    ("text", "is_published"),
    [
        ("announce the results", True),
        ("announce the ranking to all units", True),
        ("thông báo kết quả cho các đơn vị", True),
        ("announce: the results", False),
        ("announce that the results come on Friday", False),
    ],
)
async def test_announcing_the_results_leads_to_publishing_them(stage, text, is_published):
    head = await stage.head()
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    period.appraise_all()
    period.open()
    await stage.later(days=4)
    period.agree()
    await head.send("/start")

    await head.send(text)

    assert head.buttons[0].endswith("Công bố") == is_published, (head.card, head.buttons)


async def test_her_question_about_cancelling_is_never_about_her_own_ballot(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    sitting.open(sitting.add(form=VotingForm.OPEN, title="Thông qua quy chế"))
    await stage.settle()
    texts = (
        "hủy biểu quyết được không?",
        "hủy biểu quyết hay không?",
        "tôi có hủy được cuộc biểu quyết không?",
        "cancel my poll",
    )
    for text in texts:
        await head.send("/help")
        await head.send(text)

        assert get_route(stage, head).startswith("voting.voiding:"), text

    await stage.later(hours=2)
    for text in (*texts[:3], "I want to cancel the vote", "how do I cancel the vote?"):
        await head.send("/help")
        await head.send(text)

        assert get_route(stage, head).startswith("repairs.list:"), text
        assert head.card.startswith("Hiện không có lượt bỏ phiếu nào đang mở.")


@pytest.mark.parametrize(
    "text", ["I disagree", "I don't agree", "I don’t agree", "we do not agree"]
)
async def test_an_english_no_below_the_help_leads_to_the_ballot(stage, text):
    member = await stage.joins("Kho bạc")
    sitting = SessionDriver(stage)
    sitting.open(sitting.add(form=VotingForm.OPEN, title="Thông qua quy chế"))
    await stage.settle()
    await member.send("/help")
    await member.send(text)

    assert get_route(stage, member).startswith("ballot.sure:")
    assert "☑️ Không đồng ý" in member.buttons


async def test_a_message_about_a_cancelled_vote_is_no_order_to_cancel_one(stage):
    head = await stage.head()
    routes = {
        "thông báo các đơn vị là cuộc họp ngày mai hủy biểu quyết": "ask.command:announce",
        "start a vote on whether to cancel the vote on the trip": "quick.new:",
        "cancel the vote": "repairs.list:",
        "hủy cuộc biểu quyết vừa rồi": "repairs.list:",
    }
    for text, route in routes.items():
        await head.send("/start")
        await head.send(text)

        assert get_route(stage, head).startswith(route), text
