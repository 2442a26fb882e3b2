"""A quick vote follows the terms in its question, or asks. The questions are model-written."""

from dataclasses import replace
from datetime import UTC, datetime
from random import Random

import pytest

from bot.sending.screen_json import restore_buttons
from models.shared.dates import convert_to_local
from models.shared.messaging_tables import Card
from models.shared.text import fold_text
from models.voting.rules.motion import USUAL_BALLOT, VotingForm, read_terms
from models.voting.rules.quick_vote import add_alternatives, has_unclear_options, parse_question
from models.voting.rules.stated_terms import (
    find_wanted_majority,
    list_unbound_terms,
    names_deadline,
    split_off_terms,
)
from models.voting.rules.typed_terms import sort_lines
from models.voting.tables import Motion
from tests.record.record_helpers import checked
from tests.voting.sessions import USUAL, SessionDriver
from tests.zalo.vote_helpers import list_votes
from tests.zalo.zalo_chat_helpers import join_without_page, notified


def parse(text):
    return parse_question(text, VotingForm.OPEN, USUAL_BALLOT, at_meeting=False)


def test_a_clause_binds_wherever_it_stands():
    rng = Random(5)  # noqa: S311 - seeded
    places = ["Họp ở đâu? ({})\nHuế\nVinh", "Họp ở đâu?\nHuế\nVinh\n{}", "{}: Họp ở đâu? Huế, Vinh"]
    for _ in range(100):
        clauses = rng.sample(["bỏ phiếu kín", "cần 2/3 đồng ý"], rng.choice([1, 2]))
        spell = rng.choice([str.upper, str.capitalize, fold_text])
        text = rng.choice(places).format(spell(", ".join(clauses)))
        terms = split_off_terms(text)

        assert parse(terms.text) == parse("Họp ở đâu?\nHuế\nVinh"), text
        assert terms.is_secret == ("bỏ phiếu kín" in clauses), text
        assert terms.majority == ("2/3" if "cần 2/3 đồng ý" in clauses else ""), text


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("Chọn 2 đơn vị tham luận?\nKho bạc\nHải quan\nThống kê", ["Chọn 2 đơn vị"]),
        ("Bầu thế nào?\nGiơ tay\nBỏ phiếu kín", []),
        ("Họp ở đâu?\nHuế\nVinh (giấu tên)", ["giấu tên"]),
        ("Góp 2 triệu nếu 75% đơn vị đồng ý?", ["75% đơn vị đồng ý"]),
        ("Họp ở đâu? (hạn cuối đợt)\nHuế\nVinh", ["hạn cuối đợt"]),
        ("Sửa quy chế, phải được 2/3 số xã tán thành", ["2/3 số xã tán thành"]),
        ("Tặng cờ cho Kho bạc, đạt từ 80% trở lên", ["80% trở lên"]),
        ("Bầu 2 xã trong An Hòa, Mỹ An, Tân Phú", ["Bầu 2 xã"]),
        ("Họp ở đâu?\nHuế\nVinh\nChốt 16h thứ sáu", ["Chốt 16h thứ sáu"]),
        ("Họp ngày 2/3, hạn chế khách mời?", []),
        ("Chốt 2 triệu mỗi đơn vị?", []),
    ],
)
def test_other_words_about_the_vote_are_pointed_out(text, words):
    assert split_off_terms(text) == (text, False, "")
    assert list_unbound_terms(parse(text), is_secret=False) == words


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("text", "is_unclear"),
    [
        ("Họp ngày nào? Thứ Sáu, 18/12 hay Thứ Bảy, 19/12", True),
        ("Đơn vị nào đăng cai? Sở Văn hóa, Thể thao và Du lịch, Sở Y tế", True),
        ("Họp ở đâu? Huế,Vinh,Hà Tĩnh", True),
        ("Họp ở đâu?\n1. Huế\n2. Vinh\nMong sớm trả lời", True),
        ("Đi đâu: Quảng Ninh, Đà Nẵng hoặc Cần Thơ. Chốt 16h thứ sáu", True),
        ("Họp ở Huế hay Vinh. Mong các đơn vị trả lời sớm", True),
        ("Họp ở đâu? Huế, Vinh hay Hà Tĩnh", False),
        ("Họp ở đâu? TP. Huế hay TP. Vinh", False),
        ("Họp ở đâu?\nHuế\nVinh. Đi về trong ngày", False),
        ("Có đồng ý góp 2 triệu / đơn vị không?", False),
    ],
)
def test_options_are_not_guessed(text, is_unclear):
    assert has_unclear_options(add_alternatives(text)) is is_unclear


async def test_five_of_eight_do_not_pass_a_secret_vote_that_needs_two_thirds(stage):
    head = await stage.head()
    sitting = SessionDriver(stage)
    await head.send("/bieuquyet Góp 2 triệu? (bỏ phiếu kín, cần 2/3 đồng ý)")
    await head.tap(next(iter(head.buttons)))
    [motion] = stage.rows(Motion)
    sitting.cast_all(motion.id, *["yes"] * 5, *["no"] * 3)
    sitting.close_early(motion.id)

    assert motion.title == "Góp 2 triệu?"
    assert motion.form == VotingForm.SECRET
    assert sitting.motion(motion.id).result["elected"] == []


@pytest.mark.parametrize(
    ("question", "votes"),
    [
        ("Góp 2 triệu nếu hai phần ba số đơn vị đồng ý?", 6),
        ("Sửa quy chế, cần trên ba phần tư", 7),
        ("Góp 2 triệu nếu 80% đơn vị đồng ý?", 7),
        ("Góp 2 triệu nếu 7 đơn vị đồng ý?", 7),
    ],
)
async def test_the_main_button_first_applies_the_majority_of_a_title(stage, question, votes):
    head = await stage.head()
    SessionDriver(stage)
    await head.send(f"/bieuquyet {question}")
    await head.tap(head.buttons[0])

    assert stage.rows(Motion) == []
    assert "⚠️" not in head.card

    await head.tap(head.buttons[0])
    [motion] = stage.rows(Motion)
    [threshold] = read_terms(motion.terms).thresholds

    assert threshold.count_needed(8) == votes


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("words", "main"),
    [
        ("cần hai phần ba đồng ý", "Mở biểu quyết công khai"),
        ("cần 6 đơn vị đồng ý", "Áp dụng: cần 6/8 phiếu"),
    ],
)
async def test_an_order_does_not_lose_the_majority_that_follows_its_question(stage, words, main):
    head = await stage.head()
    SessionDriver(stage)
    await head.send(f"Cho các đơn vị biểu quyết việc nâng mức đóng quỹ cụm lên 3 triệu, {words}")

    assert head.buttons[0] == main

    if main.startswith("Áp dụng"):
        await head.tap(main)
    await head.tap("Mở biểu quyết công khai")
    [motion] = stage.rows(Motion)

    assert read_terms(motion.terms).thresholds[0].count_needed(8) == 6


@pytest.mark.in_ci
async def test_a_majority_is_chosen_by_button_and_one_against_the_title_is_asked_about(stage):
    head = await stage.head()
    SessionDriver(stage)
    await head.send("/bieuquyet Góp 2 triệu nếu 7 đơn vị đồng ý?")
    await head.tap("Tỷ lệ thông qua")
    await head.tap("2/3")

    assert head.buttons[0] == "Áp dụng: cần 7/8 phiếu"

    await head.tap("Sửa câu hỏi")
    await head.send("Góp 2 triệu?")
    await head.tap(head.buttons[0])
    [motion] = stage.rows(Motion)

    assert read_terms(motion.terms).thresholds[0].count_needed(8) == 6


async def test_two_options_are_chosen_in_zalo_once_the_head_has_applied_that(stage):
    head, voter = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    sitting = SessionDriver(stage)
    await head.send("/bieuquyet Chọn 2 đơn vị tham luận?\nKho bạc\nHải quan\nThống kê")

    assert "Chọn 2 phương án nhiều phiếu nhất" in await head.send("a")

    await head.send("mở")
    await notified(stage)
    await voter.send("P1 P3")
    [motion] = stage.rows(Motion)

    assert list_votes(stage) == {motion.id: ["o1", "o3"]}

    sitting.cast_all(motion.id, *[("o1", "o3")] * 8)
    sitting.close_early(motion.id)

    assert sitting.motion(motion.id).result["elected"] == ["o1", "o3"]
    assert "ĐẠT" in checked(stage)


@pytest.mark.parametrize(
    ("question", "main"),
    [("Chọn 1 nơi?\nHuế\nVinh\nHà Tĩnh", "quick.open"), ("Chọn 2 nơi?\nHuế\nVinh", "quick.edit")],
)
async def test_a_new_wording_does_not_inherit_the_number_of_seats(stage, question, main):
    head = await stage.head()
    SessionDriver(stage)
    await head.send("/bieuquyet Chọn 2 nơi?\nHuế\nVinh\nHà Tĩnh")
    await head.tap("Áp dụng")
    await head.tap("Sửa câu hỏi")
    await head.send(question)
    [card] = stage.rows(Card, chat_id=head.user_id)
    [button] = [x for x in restore_buttons(card.screen) if x.style == "primary"]

    assert "Chỉ chọn 1 phương án" in head.card
    assert button.to.startswith(main)


async def test_in_zalo_unclear_options_and_unbound_seats_are_asked_about(stage):
    head, voter = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    SessionDriver(stage)
    await head.send("/bieuquyet Chọn 2 nơi?\nHuế\nVinh\nHà Tĩnh")

    assert "áp dụng, sửa câu hỏi, hay vẫn mở?" in head.last
    assert (await head.send("mở")).endswith("Mở biểu quyết công khai\n\nNhắn MỞ để mở.")

    await head.send("menu")

    assert "mỗi phương án một dòng" in await head.send("lấy ý kiến: họp ở Huế / Vinh")
    assert stage.rows(Motion) == []

    await head.send("Họp ở đâu?\n1. Huế\n2. Vinh\nTrân trọng!")
    await head.send("mở")
    await notified(stage)

    assert "P1. Huế\nP2. Vinh" in voter.last
    assert "Trân trọng" not in voter.last


@pytest.mark.parametrize(
    "text",
    [
        "/bieuquyet Góp 2 triệu, hạn 7h sáng nay",
        "/bieuquyet Góp 2 triệu, hạn 5/11",
        "lấy ý kiến góp 2 triệu, hạn 7h sáng nay",
    ],
)
async def test_a_past_deadline_is_asked_for_again(stage, text):
    head = await stage.head()
    SessionDriver(stage)
    await head.send(text)

    assert "Biểu quyết đến khi nào?" in head.card

    await head.send("17h thứ sáu")
    await head.tap("công khai")
    [motion] = stage.rows(Motion)

    assert motion.title == "Góp 2 triệu"
    assert f"{convert_to_local(motion.closes_at):%d/%m %H:%M}" == "13/11 17:00"


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("words", "minutes", "is_same"),
    [
        ("Trả lời trong 5 phút.", 5, True),
        ("Trả lời trong 15 phút", 5, False),
        ("trả lời trong 1 ngày", 1440, True),
        ("Trả lời trước 1 giờ", 60, False),
        ("Trả lời trước 17h thứ sáu", 0, True),
        ("Trả lời trước 16h thứ sáu", 0, False),
        ("hạn cuối đợt", 0, False),
        ("Bỏ phiếu kín", 5, False),
    ],
)
def test_a_stated_deadline_is_compared_with_that_of_the_vote(words, minutes, is_same):
    monday = datetime(2026, 11, 9, 2, tzinfo=UTC)
    friday = datetime(2026, 11, 13, 10, tzinfo=UTC)

    assert names_deadline(words, minutes, friday, monday) is is_same


@pytest.mark.parametrize(
    ("span", "warnings"),
    [("5 phút", []), ("2 phút", ["⚠️ Thời gian biểu quyết ngắn nhất là 5 phút."])],
)
async def test_once_the_deadline_is_the_stated_one_the_verb_opens_the_vote(stage, span, warnings):
    (head,) = await join_without_page(stage, "Cục Thuế")
    SessionDriver(stage)
    await head.send("/bieuquyet Góp 2 triệu, có đồng ý không? Trả lời trong 5 phút")
    assert "không áp dụng điều đó" in head.last

    await head.send("đổi hạn")
    card = await head.send(span)
    await head.send("MỞ")

    assert [line for line in card.splitlines() if "⚠️" in line] == warnings
    assert "Hạn: 5 phút" in card
    assert [motion.state for motion in stage.rows(Motion)] == ["open"]


@pytest.mark.parametrize(
    ("ending", "majority"),
    [
        ("We need 90%.", ""),
        ("80% required, or no minimum", ""),
        ("Last year, 75% in favour.", ""),
        ("It needs 75% in favour", "75%"),
        ("75% needed to pass", "75%"),
        ("It needs two thirds", "2/3"),
    ],
)
def test_a_percentage_binds_only_if_it_is_said_of_this_vote(ending, majority):
    question = "Shall we raise the attendance target?"
    text = f"{question} {ending}"

    assert split_off_terms(text) == (question if majority else text, False, majority)


@pytest.mark.in_ci
def test_an_absolute_majority_in_a_title_means_five_of_eight_votes():
    content = parse_question("Góp 2 triệu?", VotingForm.OPEN, USUAL_BALLOT, at_meeting=False)
    content = replace(content, title="Góp 2 triệu nếu quá bán?", terms=USUAL)

    assert find_wanted_majority(content, 8).count_needed(8) == 5


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("lines", "options", "doubted", "terms"),
    [
        ("How?|Secret ballot|Show of hands|By rotation", 3, 0, 0),
        ("Which?|2/3 majority|Consensus|By lot", 3, 0, 0),
        ("Which?|1. By lot|2. By rotation|3. Secret ballot", 3, 0, 0),
        ("Where?|Hue|Vinh|Secret ballot|Deadline: 10 minutes", 2, 0, 2),
        ("Where?|Hue|Vinh|Deadline: 17:00 20/11|Thanks a lot", 4, 0, 0),
        ("Họp ở đâu?|Huế|Vinh|Hạn 17h thứ sáu|Trân trọng", 2, 0, 1),
        ("Họp ở đâu?|Huế|Vinh|Hạn chế đi xa", 3, 0, 0),
        ("Có đổi hình thức khen thưởng không?|Bỏ phiếu kín", 0, 0, 1),
        ("Bầu thế nào?|1. Giơ tay|2. Luân phiên|Bỏ phiếu kín", 2, 0, 1),
        ("Bầu thế nào?|Giơ tay|Luân phiên|Bỏ phiếu kín|Hạn 10 phút", 2, 1, 1),
        ("Which exam format?|Essay|Oral|Multiple choice", 2, 1, 0),
        ("Which?|Consensus|2/3 majority", 1, 1, 0),
        ("Chọn hạn nào?|Hạn 17h thứ sáu|Hạn 17h thứ bảy", 1, 1, 0),
    ],
)
def test_each_line_is_an_option_a_term_or_asked_about(lines, options, doubted, terms):
    found = sort_lines(lines.replace("|", "\n"), (), datetime(2026, 11, 9, 2, tzinfo=UTC))

    assert tuple(map(len, found[1:])) == (options, doubted, terms)


def test_no_line_is_lost_or_moved():
    rng = Random(6)  # noqa: S311 - seeded
    lines = ["Huế", "Giơ tay", "Bỏ phiếu kín", "1. Secret ballot", "2/3 majority", "hạn 5 phút"]
    for _ in range(200):
        typed = [rng.choice(["Bầu thế nào?", "Ở đâu?"]), *rng.sample(lines, rng.randrange(6))]
        found = sort_lines("\n".join(typed), (), datetime(2026, 11, 9, 2, tzinfo=UTC))

        assert [found.question, *found.options, *found.doubted, *found.terms] == typed


async def test_terms_among_the_options_stay_options_and_closing_ones_bind(stage):
    head = await stage.head()
    SessionDriver(stage)
    await head.send("/vote How?\nSecret ballot\n2/3 majority\nBy lot\nDeadline: 10 minutes")
    assert "“Deadline: 10 minutes” là quy định" in head.card

    await head.tap("Mở biểu quyết công khai")
    [motion] = stage.rows(Motion)

    assert [x["label"] for x in motion.options] == ["Secret ballot", "2/3 majority", "By lot"]
    assert read_terms(motion.terms).is_plurality
    assert (motion.closes_at - motion.opened_at).seconds // 60 == 10


@pytest.mark.parametrize(
    ("answer", "form", "options"), [("a", VotingForm.OPEN, 3), ("b", VotingForm.SECRET, 2)]
)
async def test_in_zalo_a_line_that_could_be_either_is_asked_about(stage, answer, form, options):
    (head,) = await join_without_page(stage, "Cục Thuế")
    SessionDriver(stage)
    asked = await head.send("/bieuquyet Bầu thế nào?\nLuân phiên\nBốc thăm\nBỏ phiếu kín")
    assert "“Bỏ phiếu kín” là một phương án" in asked

    await head.send(answer)
    await head.send("mở")
    [motion] = stage.rows(Motion)

    assert (motion.form, len(motion.options)) == (form, options)


async def test_an_option_stays_one_when_further_lines_follow(stage):
    head = await stage.head()
    SessionDriver(stage)
    await head.send("/bieuquyet Chọn gì?\n1. Luân phiên\n2. Bốc thăm\n3. Bỏ phiếu kín")
    await head.send("Chỉ định")
    await head.tap("Sửa câu hỏi")
    await head.tap("Bỏ phương án cuối")
    await head.send("cần 2/3 đồng ý")
    await head.tap("Là quy định")
    await head.tap("Mở biểu quyết công khai")
    [motion] = stage.rows(Motion)

    assert [x["label"] for x in motion.options] == ["Luân phiên", "Bốc thăm", "Bỏ phiếu kín"]
    assert read_terms(motion.terms).thresholds[0].count_needed(8) == 6
