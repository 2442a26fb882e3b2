"""Messages that resemble another act get their own, or a question. They are model-written."""

from pathlib import Path

from models.scoring.tables import Sheet
from tests.intents.commands_helpers import TREASURY
from tests.intents.measure import Setting, judge_phrases
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

HOSPITALS = Path(__file__).parent / "regression" / "hospitals.yaml"
NOTHING_PROPOSED = [
    ("head", "scoring", "8h mai nhắc bs Oanh gửi tham luận"),
    (
        "head",
        "scoring",
        "mở biểu quyết thông qua kế hoạch khám bệnh từ thiện, không cần bỏ phiếu kín",
    ),
    ("member", "scoring", "Sang năm viện phấn đấu có 6 kỹ thuật mới"),
    ("member", "scoring", "mục II.2 cơ"),
    ("member", "voting", "Sản Nhi nhắn là họ đồng ý quy chế"),
    ("member", "voting", "Cơ bản đồng ý nhưng để xin ý kiến Đảng ủy đã"),
    ("head", "appraising", "Sản Nhi chỉ công nhận 3 kỹ thuật mới, 2 cái kia của năm ngoái"),
]
SERVED = [
    ("head", "mở biểu quyết giấu tên về việc góp quỹ", "open_vote", {"secret": True}),
    ("member", "Năm nay viện có 3 kỹ thuật mới", "self_score", {"points": {"I.2": 12}}),
    ("member", "BV Nhi nhất trí như ý kiến của Sản Nhi", "vote", {"units": ["BV Nhi"]}),
    ("head", "Sản Nhi chỉ công nhận 3 kỹ thuật mới", "appraise", {"points": {"I.2": 12}}),
    ("head", "Sản Nhi kỹ thuật mới công nhận 3 điểm", "appraise", {"points": {"I.2": 3}}),
    ("member", "mục 2 phần II chấm thế nào", "rule_item", {"item": "II.2"}),
    (
        "member",
        "Đề nghị xem lại điểm mục I.4, biên bản đó là của Sản Nhi chứ không phải viện tôi",
        "object",
        {"units": ["BV Nhi"]},
    ),
]


async def test_confirming_stores_only_what_was_meant():
    phrases = [
        {"who": who, "scene": scene, "text": text, "want": ["nothing"], "slots": {}}
        for who, scene, text in NOTHING_PROPOSED
    ]
    phrases += [
        {"who": who, "text": text, "want": [label], "slots": slots}
        for who, text, label, slots in SERVED
    ]

    judged = judge_phrases(phrases, Setting.load(HOSPITALS))
    verdicts = {phrase["text"]: verdict async for phrase, _, verdict in judged}

    assert verdicts == {phrase["text"]: "right" for phrase in phrases}


async def test_an_unreachable_unit_does_not_cost_the_others_their_reminder(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    SessionDriver(stage)  # the other leaders get accounts that Telegram refuses
    PeriodDriver(stage)
    await stage.later(minutes=1)
    await head.send("nhắc Hải quan và Kho bạc nộp bảng")
    await head.tap("Gửi lời nhắc")

    assert "Chưa báo tin được cho: Cục Hải quan" in head.card
    assert [sheet.unit_id for sheet in stage.rows(Sheet) if sheet.reminded_at] == [TREASURY]

    await head.send("nhắc Hải quan nộp bảng")
    await head.tap("Gửi lời nhắc")

    assert head.card.startswith("⚠️")


async def test_a_reminders_receipt_names_the_unreached_unit_as_its_preview_did(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    SessionDriver(stage)  # the other leaders get accounts that Telegram refuses
    PeriodDriver(stage)
    await stage.later(minutes=1)
    await head.send("nhắc Hải quan và Kho bạc dự hội nghị phát động thi đua năm 2027 ngày 10/3")
    assert "Chưa báo tin được cho: Cục Hải quan." in head.card

    await head.tap("Gửi lời nhắc")

    assert "Đã chuyển lời nhắc đến: Kho bạc" in head.card
    assert "Chưa báo tin được cho: Cục Hải quan." in head.card
