"""The letter that tells a voter of opened votes, unless their page has shown the ballot first.

It is always queued with the opening. For a voter who has only the page, where the ballot may come
up by itself, it is dated a few seconds ahead, and dropped if the page reports the ballot by then.
"""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta

from sqlalchemy import String, bindparam, cast, update
from sqlmodel import Session, col, select

from models.people.outbox import enqueue_letters
from models.people.tables import Account
from models.shared.messaging_tables import IS_WAITING, Letter, LetterState
from models.shared.tables import execute_write, select_columns
from models.voting.actions.vote_messages import has_voter_news, make_opening_params
from models.voting.queries.conferences.vote_auto_open import list_followed_sessions
from models.voting.tables import Motion, ReviewSession

REPORTED_WITHIN = timedelta(seconds=5)
"""The time that a page gets to receive a ballot and to report that it shows it."""


def enqueue_opening_letters(
    session: Session,
    agenda: ReviewSession,
    opened: Sequence[Motion],
    voters: Collection[int],
    now: datetime,
    raising_hands: Collection[int] = (),
) -> None:
    """Queue one letter for each voter about the votes that were opened together.

    Those who are `raising_hands` hear the chair's call, and get theirs without a sound.
    """
    waiting = set[int]()
    says_more = has_voter_news(session, opened[0])  # a ballot names no changed voters
    if not says_more and agenda.id in list_followed_sessions(session, [agenda.cluster_id], now):
        waiting = _find_page_readers(session, voters)
    key = f"{agenda.id}:{agenda.openings}"
    quiet = {*raising_hands}
    for is_quiet, readers in ((False, {*voters} - quiet), (True, {*voters} & quiet)):
        thread = make_opening_params(session, opened, is_quiet=is_quiet)
        params = {"agenda": agenda.id, "opening": agenda.openings, **thread}
        for due, people in ((now, readers - waiting), (now + REPORTED_WITHIN, readers & waiting)):
            enqueue_letters(session, due, "ballot-open", key, sorted(people), **params)


def _find_page_readers(session: Session, people: Collection[int]) -> set[int]:
    """Find those who can vote only on their page.

    Whoever has a chat gets the ballot there in any case: her tab may be open in an empty office.
    """
    accounts = session.exec(
        select(Account.person_id, Account.channel).where(
            col(Account.person_id).in_(people), col(Account.unreachable_at).is_(None)
        )
    ).all()
    on_page = {person for person, channel in accounts if channel == "page"}
    return on_page - {person for person, channel in accounts if channel != "page"}


_KEY = (
    select_columns(
        "ballot-open:"
        + cast(Motion.session_id, String)
        + ":"
        + cast(Motion.opening, String)
        + ":"
        + cast(Account.person_id, String)
    )
    .join_from(Motion, Account, col(Account.user_id) == bindparam("chat"))
    .where(col(Motion.id) == bindparam("motion"), col(Account.channel) == "page")
    .scalar_subquery()
)
_DROP = (
    update(Letter)
    .where(col(Letter.key) == _KEY, col(Letter.made_at) > bindparam("now"))
    .where(IS_WAITING, col(Letter.held_until).is_(None))
    .values(state=LetterState.DROPPED)
)


def drop_opening_letter(session: Session, chat: int, motion_id: int, now: datetime) -> None:
    """Drop the letter about a vote whose ballot a person's page shows, if it is not due yet."""
    execute_write(session, _DROP, chat=chat, motion=motion_id, now=now)
