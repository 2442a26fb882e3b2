"""Which PINs are taken, and what rests of them."""

import pytest

from models.people.refusals import EasyPin, NotSixDigits
from models.people.rules.pin import hash_pin, parse_new_pin, read_pin, verify_pin


@pytest.mark.parametrize("typed", ["395 712", "39-57-12", " 395712 ", "395.712"])
def test_six_digits_are_read_however_they_are_written(typed):
    assert read_pin(typed) == "395712"


@pytest.mark.parametrize("typed", ["", "39571", "3957123", "39571a", "٣٩٥٧١٢", "三九五七一二"])
def test_all_else_is_no_pin(typed):
    with pytest.raises(NotSixDigits):
        read_pin(typed)


@pytest.mark.parametrize(
    "easy", ["000000", "123456", "654321", "121212", "123123", "112233", "789456", "147258"]
)
def test_a_common_pin_is_refused(easy):
    with pytest.raises(EasyPin):
        parse_new_pin(easy)


def test_nearly_every_other_one_is_taken():
    def is_taken(pin):
        try:
            return parse_new_pin(pin) == pin
        except EasyPin:
            return False

    varied = [f"{number:06}" for number in range(0, 10**6, 7) if len(set(f"{number:06}")) > 3]

    assert sum(not is_taken(pin) for pin in varied) < 10


def test_only_a_salted_hash_rests():
    one, other = hash_pin("395712", b"1" * 16), hash_pin("395712", b"2" * 16)

    assert "395712" not in one
    assert one != other
    assert verify_pin("395712", one)
    assert not verify_pin("395713", one)


def test_a_stored_pin_goes_on_fitting():
    """scrypt with N = 32,768, r = 8, p = 1. Earlier releases did not store the cost."""
    key = "b7924c3e6e8ab0f2e3fa791795e8da69eebf8715edb54610c9463a8485e4d40c"

    assert verify_pin("395712", f"{'31' * 16}:{key}")


def test_the_cost_can_change_without_locking_anybody_out(monkeypatch):
    before = hash_pin("395712", b"1" * 16)
    monkeypatch.setattr("models.people.rules.pin._COST", 10)
    after = hash_pin("395712", b"1" * 16)

    assert len(before) <= 100, "the length of its column"
    assert before.split(":")[1] != after.split(":")[1]
    assert verify_pin("395712", before)
    assert verify_pin("395712", after)
