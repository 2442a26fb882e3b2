"""The verifier recounts raised hands and quick votes, and refuses forged ones."""

import pytest

from tests.record.test_verify import fault, put, said, voted

UNJOINED = "don-vi-08"


def raise_hand(change=None):
    def enter(facts):
        hand = {"offices": ["secretary"], "unit": "don-vi-01", "late": False}
        facts["votes"][UNJOINED] |= {"written": False, "hand": hand}
        if change:
            change(facts["votes"][UNJOINED])

    return voted(enter, form="open")


def test_a_unit_without_a_voter_is_counted_by_its_hand():
    assert "thư ký ghi: 1." in said(raise_hand().written())


@pytest.mark.parametrize(
    ("change", "why"),
    [
        (put("marks", value=lambda old: ["no"] if old == ["yes"] else ["yes"]), "số phiếu"),
        (put("marks", value=["yes", "no"]), "không hợp lệ"),
        (put("written", value=True), "không hợp lệ"),
        (put("hand", "offices", value=["deputy"]), "không do cụm trưởng"),
        (put("hand", "unit", value="don-vi-99"), "không do cụm trưởng"),
        (put("hand", "late", value=lambda old: not old), "điểm danh"),
        (put("hand", value={}), "thiếu trường"),
        (lambda vote: vote.pop("hand"), "không có người bỏ phiếu"),
    ],
)
def test_a_forged_hand_is_refused(change, why):
    assert why in fault(raise_hand(change))


def test_a_quick_vote_with_options_is_a_choice():
    assert "ĐẠT" in said(voted(kind="quick", method="choose", ballots=[["A"]] * 8).written())
    assert "biểu quyết nhanh" in fault(voted(kind="quick", keys=["A", "B"]))
