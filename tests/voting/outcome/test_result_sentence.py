"""The one sentence in which every channel gives a result."""

from dataclasses import replace
from functools import partial

from handlers.toolkit.i18n import translator
from handlers.voting.wording.result_sentence import state_result
from handlers.voting.wording.results_words import abbreviate_outcome
from models.voting.queries.outcome.results import load_group_result
from models.voting.rules.motion import PRESETS, MotionKind, MotionTerms, Option, VotingForm
from tests.voting.sessions import SessionDriver

HALF = MotionTerms((PRESETS["more_than_half"].threshold,), quorum=(1, 2))
PLACES = [Option("a", "Huế"), Option("b", "<Vinh>"), Option("c", "Hà Nội")]
CHOICE = {"kind": MotionKind.CHOICE, "options": PLACES[:2], "terms": HALF}
CASES = {
    "Không thông qua: 2/8 đồng ý, cần 5; 1 không đồng ý, 1 không có ý kiến.": (
        {"form": VotingForm.OPEN, "terms": HALF},
        ["yes", "yes", "no", "abstain"],
    ),
    "Không thông qua (4/8 đơn vị tham gia bỏ phiếu).": ({"terms": HALF}, ["yes"] * 4),
    "Thông qua: 5/8 đồng ý.": ({"terms": HALF}, ["yes"] * 5),
    "Chọn <Vinh>: 5/8 đơn vị, Huế được 1/8 đơn vị.": (CHOICE, "abbbbb"),
    "Vòng này chưa ngã ngũ: Huế được 3/8 đơn vị, <Vinh> được 3/8 đơn vị, cần 5.": (
        CHOICE,
        "aaabbb",
    ),
    "Chọn Huế và <Vinh>: Huế được 5/8 đơn vị, <Vinh> được 5/8 đơn vị, Hà Nội được 0/8 đơn vị.": (
        CHOICE | {"options": PLACES, "terms": replace(HALF, seats=2)},
        [("a", "b")] * 5,
    ),
    "Huế xếp thứ nhất (4/8 đơn vị tham gia bỏ phiếu).": (
        CHOICE | {"kind": MotionKind.RANKING},
        [("a", "b")] * 4,
    ),
}


async def test_a_result_has_its_figures_unless_few_secret_ballots_were_cast(stage):
    sitting = SessionDriver(stage)
    motions = [sitting.add(**fields) for fields, _ in CASES.values()]
    sitting.open()
    for motion, (_, choices) in zip(motions, CASES.values(), strict=True):
        sitting.cast_all(motion, *choices)
    await sitting.run_out(motions[0])

    results = [stage.do(partial(load_group_result, motion_id=motion)) for motion in motions]

    assert [state_result(result, translator("vi")).striptags() for result in results] == [*CASES]
    assert [str(abbreviate_outcome(results[n], translator("vi"))) for n in (0, 1, 2, 4)] == [
        "không đạt, 2/8 đơn vị, cần 5",
        "không đạt",
        "đạt, 5/8 đơn vị",
        "cần vòng tiếp theo (cao nhất 3/8 đơn vị, cần 5)",
    ]
