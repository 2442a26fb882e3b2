"""A second office's consent, for tests that are about the vote which needs it."""

from models.people.rules.consent import ConsentState
from models.people.tables import ConsentRequest


def store_consent(session, change, now):
    consent = ConsentRequest.make_for_change(change, now)
    consent.state = ConsentState.GIVEN
    session.add(consent)
