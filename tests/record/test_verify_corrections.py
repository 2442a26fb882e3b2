"""The verifier refuses impossible corrections, and points out a weaker new vote."""

import pytest

from bot import verify
from tests.record.record_samples import Chain, about, closing, share, table, terms
from tests.record.verify_helpers import fault

CORRECTION = {
    "why": "Ghi nhầm",
    "unit": "",
    "new_ballot": "",
    "confirmed_by": "",
    "by_operator": False,
}
RULE = {"quorum": [2, 3], "thresholds": [share(">", 1, 2, "entitled")]}


def add_vote(chain, form="secret", **changes):
    opened = chain.open(method="approve", form=form, terms=terms(**RULE | changes))
    chain.add("closed", closing(chain.rng, opened, [["yes"]] * 8))
    return opened["ballot"]


def add_replacement(chain, old, new):
    return chain.add(
        "vote-corrected", CORRECTION | {"how": "replaced", "ballot": old, "new_ballot": new}
    )


@pytest.mark.parametrize(
    ("changes", "weakness"),
    [
        ({}, ""),
        ({"quorum": [1, 10]}, "cần ít đơn vị tham gia hơn"),
        ({"thresholds": [share(">", 1, 2, "cast")]}, "cần ít phiếu đồng ý hơn"),
        ({"form": "open"}, "không bỏ phiếu kín"),
    ],
)
def test_a_replacement_by_a_weaker_vote_is_pointed_out(changes, weakness):
    chain = Chain()
    add_replacement(chain, add_vote(chain), add_vote(chain, **changes))

    (sentence,) = verify.verify(chain.written()).book.corrections

    assert sentence.startswith("CHÚ Ý") is bool(weakness)
    assert sentence.partition("nhưng lần sau ")[2].removesuffix(". Lý do: Ghi nhầm") == weakness


def test_an_earlier_vote_replaces_no_later_one():
    chain = Chain()
    first, second = add_vote(chain), add_vote(chain)

    assert "trước phiếu bị thay" in fault(add_replacement(chain, second, first))


def test_a_cancellations_entry_names_who_consented():
    chain = Chain()
    ballot = {"ballot": chain.open(method="approve", form="secret")["ballot"]}
    chain.add("void", ballot | {"why": "by_head:Mở nhầm"})
    chain.add("vote-corrected", CORRECTION | ballot | {"how": "cancelled"})

    assert "không có ai xác nhận" in fault(chain)


def correct_score():
    chain, change = Chain(), {"unit": "don-vi-01", "item": "I.1", "from": "9", "to": "8"}
    table(chain, 1)
    return chain.add("table-reopened", about(1, 1) | {"why": "Cộng nhầm", "change": change})


def test_the_table_follows_a_corrected_score_at_once():
    prompt, late = correct_score(), correct_score()
    table(prompt, 2)
    add_vote(late)
    table(late, 2)

    assert len(verify.verify(prompt.written()).entries) == 3
    assert "không có ngay bảng điểm mới" in fault(late)
    assert "không có ngay bảng điểm mới" in fault(correct_score())
