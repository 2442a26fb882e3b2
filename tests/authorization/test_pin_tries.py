"""A browser gets a limited number of tries at its person's PIN."""

from random import SystemRandom

from models.people.actions.signing_in import devices, logins, pins
from models.people.rules.pin import MOST_TRIES
from models.people.tables import Device
from tests.stage import MONDAY


def test_one_try_too_many_signs_that_browser_out_and_no_other(flat):
    def sign_in_twice(session):
        page = logins.ensure_page_account(session, 1, MONDAY, SystemRandom())
        for token in ("own", "new"):
            devices.sign_in(session, page, token, MONDAY)
        pins.store_pin(session, "own", "hash", MONDAY)

    def try_pin(session):
        return pins.try_in_browser(session, "new", MONDAY)

    flat.do(sign_in_twice)

    assert [flat.do(try_pin) for _ in range(MOST_TRIES + 1)] == ["hash"] * MOST_TRIES + [None]
    assert [device.token_hash for device in flat.rows(Device)] == [devices.hash_token("own")]
