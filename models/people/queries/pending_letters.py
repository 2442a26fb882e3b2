"""The letters that wait together in a person's notification."""

from collections.abc import Mapping
from typing import Any

from sqlmodel import Session

from models.shared.messaging_tables import Letter, PendingNotification


def gather_params(
    session: Session, person_id: int, kind: str, params: Mapping[str, Any]
) -> list[Mapping[str, Any]]:
    """Return a letter's parameters; for its notification, those of all of its kind in there.

    Letters that are worded from these read alike, and a notification tells them once.
    """
    pending = session.get(PendingNotification, person_id) if "is_sent" in params else None
    letters = (session.get(Letter, number) for number in (pending.letters if pending else ()))
    return [letter.params for letter in letters if letter and letter.kind == kind] or [params]
