"""Consent carries a change out only while the asker may still make it."""

from datetime import timedelta

import pytest

from handlers.people.second_office import give_consent
from models.people.actions.consent import ask_consent
from models.people.actions.mandates import end_mandate
from models.people.refusals import ConsentNeeded, RequestOutdated
from models.people.tables import Mandate
from models.shared.dates import get_local_date
from tests.elections.outgoing_head_helpers import hand_over
from tests.voting.refusing import refused
from tests.voting.sessions import SessionDriver


def ask_to_end_seat(sitting, unit):
    """Have the head ask to end the seat of a unit's leader; return mandate and request ids."""
    now, (_, mandate) = sitting.stage.clock(), sitting.voter(unit)
    with pytest.raises(ConsentNeeded) as needed:
        sitting.by(lambda s, me, _now: end_mandate(s, me, mandate.id, now, get_local_date(now)))
    return mandate.id, sitting.stage.do(lambda s: ask_consent(s, needed.value.change, now).id)


def test_a_request_is_outdated_once_its_asker_has_left_office(flat):
    sitting, today = SessionDriver(flat), get_local_date(flat.clock())
    mandate_id, timely = ask_to_end_seat(sitting, "Hải quan")
    _, late = ask_to_end_seat(sitting, "Kho bạc")

    flat.do(lambda session: give_consent(session, None, timely, flat.clock()))
    assert flat.rows(Mandate, id=mandate_id)[0].to_on == today - timedelta(days=1)

    hand_over(sitting, today)
    with refused(flat, RequestOutdated):
        flat.do(lambda session: give_consent(session, None, late, flat.clock()))
