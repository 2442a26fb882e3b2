"""The letters that bring voters their ballots, and whether these have left."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.queries.chat_channels import list_chat_accounts
from models.people.queries.zalo_consent import ZALO_KINDS
from models.shared.messaging_tables import NOT_NOTIFIED, Letter, LetterState
from models.voting.queries.running.asked_votes import CALLS
from models.voting.queries.running.interruptions import list_missing_units, list_voters
from models.voting.tables import Motion


def map_ballot_letters(
    session: Session, motion: Motion, people: Sequence[int]
) -> dict[int | None, list[Letter]]:
    """Map people to the sent or waiting letters that call them to a vote, or remind them of it."""
    letters = session.exec(
        select(Letter).where(
            col(Letter.person_id).in_(people),
            col(Letter.kind).in_((*CALLS, "remind")),
            col(Letter.state).in_((LetterState.WAITING, LetterState.SENT)),
            col(Letter.made_at) >= motion.opened_at,
        )
    ).all()
    duties = {key for letter in letters if _is_call(letter, motion) for key in _list_duties(letter)}

    by_person = defaultdict[int | None, list[Letter]](list)
    for letter in letters:
        if _is_call(letter, motion) or duties.intersection(_list_duties(letter)):
            by_person[letter.person_id].append(letter)
    return dict(by_person)


def _is_call(letter: Letter, motion: Motion) -> bool:
    opening = letter.params.get("agenda"), letter.params.get("opening")
    return opening == (motion.session_id, motion.opening)


def _list_duties(letter: Letter) -> list[str]:
    return [key for key, _ in letter.tells or ()]


def find_units_without_ballot(session: Session, motion: Motion, now: datetime) -> set[int]:
    """Return the ids of the missing units to whose voters Zalo has carried no ballot."""
    if motion.is_by_hands:
        return set()

    missing = list_missing_units(session, motion, now)
    in_zalo = list_chat_accounts(session, list_voters(missing), ZALO_KINDS)
    letters = map_ballot_letters(session, motion, [account.person_id for account in in_zalo])
    return {unit.unit_id for unit in missing if _have_all_failed(letters.get(unit.person_id, []))}


def _have_all_failed(letters: Sequence[Letter]) -> bool:
    errors = {letter.error for letter in letters if letter.state == LetterState.SENT}
    return errors == {NOT_NOTIFIED}
