"""Start codes: whoever sends one to the bot may describe the first cluster, and become its head."""

from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from random import Random

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people.actions.signing_in.invitation_codes import (
    CODE_LENGTH,
    check_wrong_code_limit,
    draw_code,
    hash_code,
    hash_possible_codes,
)
from models.people.queries.members import has_any_cluster
from models.people.refusals import WrongStartCode
from models.people.tables import StartCode, identify_channel

LASTS = timedelta(minutes=30)
_IS_UNUSED = col(StartCode.user_id).is_(None)


def make_start_code(session: Session, now: datetime, rng: Random) -> str:
    """Create a code for the operator, and store its hash. Return nothing once a cluster exists."""
    if has_any_cluster(session):
        return ""
    session.execute(delete(StartCode).where(_IS_UNUSED, col(StartCode.expires_at) <= now))
    code = draw_code(rng)
    session.add(StartCode(code_hash=hash_code(code), expires_at=now + LASTS))
    return code


def use_start_code(session: Session, user_id: int, code: str, now: datetime) -> None:
    """Bind a valid code, and an empty draft, to a chat account that has none.

    The caller counts wrong codes with `count_wrong_code`. Raises WrongStartCode, TooManyTries.
    """
    check_wrong_code_limit(session, user_id, now)
    if identify_channel(user_id) == "page":
        raise WrongStartCode
    valid = update(StartCode).where(
        col(StartCode.code_hash) == hash_code(code), _IS_UNUSED, col(StartCode.expires_at) > now
    )
    if session.scalar(valid.values(user_id=user_id).returning(col(StartCode.code_hash))) is None:
        raise WrongStartCode


def holds_start_code(session: Session, text: str) -> bool:
    """Say whether a start code, used or not, stands in a text. Its shape could be a name's."""
    hashes = hash_possible_codes(text, CODE_LENGTH)
    stored = session.exec(select(StartCode.code_hash)).all()
    return not hashes.isdisjoint(stored)


def find_answers(session: Session, user_id: int) -> dict[str, str] | None:
    """Return what an account has said of its cluster; None unless it has used a start code."""
    code = session.exec(select(StartCode).filter_by(user_id=user_id)).first()
    return code.answers if code else None


def save_answers(session: Session, user_id: int, answers: Mapping[str, str]) -> None:
    """Replace the draft of an account that has used a start code."""
    session.execute(update(StartCode).filter_by(user_id=user_id).values(answers=answers))


def revoke_start_codes(session: Session, hashes: Collection[str]) -> bool:
    """Delete the unused codes with these hashes, and say whether there were any."""
    unused = delete(StartCode).where(col(StartCode.code_hash).in_(hashes), _IS_UNUSED)
    return bool(session.scalars(unused.returning(col(StartCode.code_hash))).all())


def end_start_codes(session: Session) -> set[int | None]:
    """Delete all codes and drafts, as a cluster is created. Return the accounts that had one.

    Of two transactions that do this at once, the second waits for the first and finds none.
    """
    return set(session.scalars(delete(StartCode).returning(col(StartCode.user_id))))
