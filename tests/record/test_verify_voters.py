"""The verifier's rules for entries about voters, and for the unit of an honour."""

from datetime import timedelta

import pytest

from bot.verify import BrokenError, verify
from tests.record.record_samples import BEGIN, Chain

CHANGE = {"unit": "don-vi-01", "how": "replaced", "from": "2026-11-09", "consent": "office"}
LEADER = {"unit": "don-vi-01", "changed_on": "", "proxy": False, "shares_with": "don-vi-01"}
PROXY = LEADER | {"unit": "don-vi-02", "proxy": True}


def record(change=CHANGE, second=PROXY, times=1):
    chain = Chain()
    chain.add("voter-changed", change)
    ballot = chain.open()["ballot"]
    for _ in range(times):
        chain.add("voters-noted", {"ballots": [ballot], "units": [LEADER, second]})
    return chain.written()


def test_changed_and_shared_voters_are_gathered():
    book = verify(record()).book

    assert (book.changed, book.shared) == ({"don-vi-01"}, {"don-vi-01", "don-vi-02"})


@pytest.mark.parametrize(
    "wrong",
    [
        *({"change": CHANGE | {name: "x"}} for name in ("how", "from", "consent", "person")),
        {"second": PROXY | {"proxy": False}},
        {"second": PROXY | {"unit": "don-vi-99"}},
        {"second": PROXY | {"shares_with": ""}},
        {"second": PROXY | {"changed_on": 3}},
        {"second": LEADER},
        {"times": 2},
    ],
)
def test_a_wrong_entry_about_voters_is_refused(wrong):
    with pytest.raises(BrokenError):
        verify(record(**wrong))


def test_an_honour_without_its_unit_is_refused():
    chain = Chain()
    chain.open(kind="honour", method="approve", keys=())

    with pytest.raises(BrokenError, match="phải nêu một đơn vị"):
        verify(chain.written())


def admit(*units, minutes=0, **manifest):
    """Make a record in which units get their voter after a vote has opened without the first."""
    chain = Chain()
    ballot = chain.open(**{"form": "open", "absent": ["don-vi-01"]} | manifest)["ballot"]
    at = (BEGIN + timedelta(minutes=minutes)).isoformat(timespec="seconds")
    for unit in units:
        chain.add("voter-admitted", {"ballot": ballot, "unit": unit}, at=at)
    return chain.written()


def test_a_first_voter_is_admitted_to_a_named_vote():
    assert verify(admit("don-vi-01")).book.admitted == {"don-vi-01"}


@pytest.mark.parametrize(
    ("units", "others", "reason"),
    [
        (["don-vi-02"], {}, "đã có người bỏ phiếu"),
        (["don-vi-01"] * 2, {}, "đã có người bỏ phiếu"),
        (["don-vi-99"], {}, "không có trong danh sách"),
        (["don-vi-01"], {"form": "secret"}, "chỉ biểu quyết công khai"),
        (["don-vi-01"], {"minutes": 2}, "hết thời hạn"),
    ],
)
def test_any_other_admission_is_refused(units, others, reason):
    with pytest.raises(BrokenError, match=reason):
        verify(admit(*units, **others))
