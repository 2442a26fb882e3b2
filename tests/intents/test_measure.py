"""The benchmark notices a wrong unit, recipient, value or term of a vote."""

from pathlib import Path

from tests.intents.measure import Setting, judge_phrases

COMMUNES = Path(__file__).parent / "regression" / "communes.yaml"
CASES = [
    ("gia hạn cho Tân Phú Đông đến 25/11", "extend", {"units": ["Tân Phú Đông"]}, "right"),
    ("gia hạn cho Tân Phú Đông đến 25/11", "extend", {"units": ["Phú Đông"]}, "wrong"),
    ("gia hạn cho Tân Phú Đông đến 25/11", "extend", {"date": "2026-11-26"}, "wrong"),
    ("gia hạn cho Tân Phú Đông đến 25/11", "nothing", {}, "wrong"),
    ("Tân Phú Đông nộp chưa", "who_submitted", {"units": ["Tân Phú Đông"]}, "right"),
    ("Tân Phú Đông nộp chưa", "who_submitted", {"units": ["Tân Phú"]}, "wrong"),
    ("8h mai nhắc tôi mang dấu", "reminder", {"units": []}, "right"),
    ("8h mai nhắc tôi mang dấu", "reminder", {"units": ["An Hòa"]}, "stored"),
    ("bỏ phiếu kín: mua loa mới", "open_vote", {"secret": True, "majority": "1/2"}, "right"),
    ("bỏ phiếu kín: mua loa mới", "open_vote", {"secret": False}, "wrong"),
    ("bỏ phiếu kín: mua loa mới", "open_vote", {"majority": "2/3"}, "wrong"),
]


async def test_a_verdict_rests_on_what_is_stored():
    phrases = [
        {"who": "head", "text": text, "want": [label], "slots": slots}
        for text, label, slots, _ in CASES
    ]

    judged = judge_phrases(phrases, Setting.load(COMMUNES))

    assert [verdict async for _, _, verdict in judged] == [case[-1] for case in CASES]
