"""How many held-out requests are understood. With `-s` it prints the figures and the misses."""

from dataclasses import replace
from statistics import median
from time import thread_time

import pytest
from markupsafe import Markup

from handlers.intents.conversation import interpret_text
from handlers.intents.facts import Facts
from handlers.intents.fields import FieldKind, classify_field
from handlers.intents.intents import load_matcher
from handlers.intents.place import Place
from handlers.intents.request import match_text_to_intent
from handlers.screen import Screen
from models.shared.text import fold
from tests.intents.spellings import list_by_spelling, load_held_out
from tests.intents.training.examples import load_examples
from tests.intents.turns import with_turn

AT_LEAST = 0.85
SETS = ("held_out", "held_out_second")


def measure(turn, requests):
    """Return the shares understood and opened at once, the misses, and each request's seconds."""
    misses, at_once, seconds = [], 0, []
    for intents, text in requests:
        began = thread_time()
        found = match_text_to_intent(Facts(turn), text)
        seconds.append(thread_time() - began)
        if intents.isdisjoint(found.intents):
            misses.append((text, found.intents, round(found.score, 2)))
        else:
            at_once += len(found.intents) == 1
    return 1 - len(misses) / len(requests), at_once / len(requests), misses, sorted(seconds)


@pytest.mark.parametrize("name", SETS)
async def test_held_out_requests_are_served_or_among_three_buttons(stage, name):
    head = await stage.head()
    stage.open_period()
    load_matcher()
    shares = {}
    for kind, requests in list_by_spelling(name).items():
        shares[kind], at_once, misses, seconds = with_turn(
            stage, head, lambda turn, requests=requests: measure(turn, requests)
        )
        wrong = sum(len(intents) == 1 for _, intents, _ in misses)
        print(
            f"\n{kind}: {shares[kind]:.1%} of {len(requests)}, at once {at_once:.0%},",
            f"sure and wrong {wrong}; median {median(seconds) * 1000:.1f} ms,",
            f"99th percentile {seconds[len(seconds) * 99 // 100] * 1000:.1f} ms",
            *(f"\n  {each}" for each in misses),
        )

    assert min(shares.values()) >= AT_LEAST, shares


def test_no_held_out_request_is_an_example():
    examples = {fold(example.text) for example in load_examples()}

    assert not examples & {fold(text) for name in SETS for _, _, text in load_held_out(name)}


def is_stopped(turn, field, text):
    asks = {
        FieldKind.NAME: "settings.named",
        FieldKind.VALUE: "sheet.typed:1:1:0",
        FieldKind.TEXT: "sheet.noted",
        FieldKind.REASON: "agreeing.reason",
        FieldKind.TITLE: "meeting.typed",
        FieldKind.MESSAGE: "announce.typed",
    }[field]
    assert classify_field(asks, takes_date=False) is field
    place = Place("", asks, (), (), False, False, lambda: Screen(Markup("?"), ((),)))
    return interpret_text(replace(turn, text=text), place) is not None


async def test_requests_are_stopped_in_fields_that_store_at_once(stage):
    phone = await stage.head()
    texts = [text for name in SETS for _, _, text in load_held_out(name)]

    def list_stored(turn):
        fields = (FieldKind.NAME, FieldKind.TEXT)
        return [[text for text in texts if not is_stopped(turn, x, text)] for x in fields]

    as_name, as_text = with_turn(stage, phone, list_stored)
    print(f"\nof {len(texts)} stored as a name: {as_name}, as a note: {as_text}")

    assert not as_name
    assert len(as_text) <= len(texts) * 0.03  # some are statements, as a note would be


async def test_usual_answers_are_not_stopped(stage):
    answers = {
        FieldKind.NAME: [
            "Trần Thị Hạnh",
            "nguyễn văn an",
            "Lê Minh Chung",
            "Hồ Văn Bản",
            "Dạ tôi tên là Trần Thị Lan ạ",
        ],
        FieldKind.VALUE: ["đạt", "không vi phạm", "có 2 sáng kiến", "hoàn thành tốt", "không giao"],
        FieldKind.TEXT: ["Theo báo cáo số 15", "Đã bổ sung minh chứng", "Thu đạt 105% dự toán."],
        FieldKind.REASON: ["Chưa đủ minh chứng", "trùng lịch họp của tỉnh", "Gửi nhầm cụm"],
        FieldKind.TITLE: ["Hội nghị tổng kết năm 2026", "Phiên bình xét"],
        FieldKind.MESSAGE: ["Đồng ý họp tại Huế không?", "Mời họp sáng thứ Hai"],
    }

    def list_stopped(turn):
        return [text for x, texts in answers.items() for text in texts if is_stopped(turn, x, text)]

    assert not with_turn(stage, await stage.head(), list_stopped)


async def test_whatever_is_typed_as_a_reason_is_the_reason_unless_it_asks(stage):
    requests = [text for name in SETS for _, _, text in load_held_out(name)]
    reasons = ["bảng tiêu chí", "Sửa bảng tiêu chí cho đủ", *(x.rstrip("? ") for x in requests)]

    def list_stopped(turn):
        texts = (*reasons, "hạn nộp khi nào?")
        return [text for text in texts if is_stopped(turn, FieldKind.REASON, text)]

    assert with_turn(stage, await stage.head(), list_stopped) == ["hạn nộp khi nào?"]


@pytest.mark.parametrize(
    "asks", ["agreeing.reason:1", "consult.because:1:declined", "movement.why:1", "extension.ask:2"]
)
def test_questions_for_a_reason_are_known_as_such(asks):
    assert classify_field(asks, takes_date=False) is FieldKind.REASON
