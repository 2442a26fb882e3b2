"""The letters that wait together in a person's notification."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from sqlmodel import Session

from models.shared.messaging_tables import Letter, PendingNotification

GATHERED_KINDS = ("joined", "admin-code-used")
"""The kinds of letters whose writers call `gather_params`."""


def gather_params(
    session: Session, person_id: int, kind: str, params: Mapping[str, Any]
) -> list[Mapping[str, Any]]:
    """Return a letter's parameters; for its notification, those of all of its kind in there.

    Letters that are worded from these read alike, and a notification tells them once.
    """
    pending = session.get(PendingNotification, person_id) if "is_sent" in params else None
    letters = (session.get(Letter, number) for number in (pending.letters if pending else ()))
    return [letter.params for letter in letters if letter and letter.kind == kind] or [params]


def drop_repeated_letters(session: Session, letters: Sequence[Letter]) -> list[Letter]:
    """Leave out a person's gathered letters that read like others of the same cluster.

    The oldest and the newest stay, because they decide the order of a notification's parts.
    """
    gathered = [letter for letter in letters if letter.kind in GATHERED_KINDS]
    pending = session.get(PendingNotification, gathered[0].person_id) if gathered else None
    alike = defaultdict[tuple[str, int | None], list[int]](list)
    for letter in gathered:
        if pending and letter.id in pending.letters:
            alike[letter.kind, letter.params.get("cluster")].append(letter.id)
    repeated = {letter_id for letter_ids in alike.values() for letter_id in letter_ids[1:-1]}
    return [letter for letter in letters if letter.id not in repeated]
