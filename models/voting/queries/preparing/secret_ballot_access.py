"""Whether every voter could cast a secret ballot, which only Telegram and the page take."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import exists
from sqlmodel import Session, col, select

from models.people.tables import Account, AddressKind, NotificationAddress
from models.voting.queries.motion import map_meeting_voters, map_voting_leaders
from models.voting.queries.preparing.agenda import find_meeting_of_vote


def excludes_any_voter(session: Session, voter_ids: Collection[int], *, has_page: bool) -> bool:
    """Say whether one of these people has neither Telegram nor the page.

    `has_page`: other people can open the page. Even if they cannot, somebody without any chat has
    it, for they work at the server's own machine.
    """
    if has_page:
        return False
    has_telegram = exists().where(
        col(Account.person_id) == NotificationAddress.person_id,
        col(Account.channel) == "telegram",
        col(Account.unreachable_at).is_(None),
    )
    only_in_zalo = select(NotificationAddress.person_id).where(
        col(NotificationAddress.person_id).in_(voter_ids),
        NotificationAddress.kind != AddressKind.MAIL,
        NotificationAddress.address != "",
        ~has_telegram,
    )
    return session.exec(only_in_zalo.limit(1)).first() is not None


def must_use_paper(
    session: Session,
    cluster_id: int,
    now: datetime,
    *,
    has_page: bool,
    closes_at: datetime | None = None,
) -> bool:
    """Say whether a secret vote that the cluster opened now would be held on paper."""
    if meeting := find_meeting_of_vote(session, cluster_id, now, closes_at):
        voters = map_meeting_voters(session, meeting, now)
    else:
        voters = map_voting_leaders(session, cluster_id, now)
    return excludes_any_voter(session, voters.values(), has_page=has_page)
