"""One-time links that sign an administrator in."""

from datetime import datetime

from sqlmodel import Session

from bot.config import Config
from models.admin.actions.sign_in import list_keys, make_link, make_spare_link
from models.admin.tables import AdminRole
from models.people.queries.members import has_any_cluster

ROOT = "/quan-tri"
SIGN_IN = "/vao"


def create_link(session: Session, config: Config, role: AdminRole, now: datetime) -> str:
    """Return a new link. Its secret follows `#`, so that it reaches no proxy's log."""
    return f"{config.page_url}{ROOT}{SIGN_IN}#{make_link(session, role, now)}"


def create_spare_link(session: Session, config: Config, now: datetime) -> str:
    """Return a new spare link, in place of the earlier one."""
    return f"{config.page_url}{ROOT}{SIGN_IN}#{make_spare_link(session, now)}"


def offer_first_link(session: Session, config: Config, now: datetime, *, watched: bool) -> str:
    """Return a link to print at the start, or nothing once somebody administers.

    An installation that has clusters gets one only at a terminal (`watched`): a service's output
    is kept in logs, whose readers must not come to administer it.
    """
    if any(not key.is_link and key.role is AdminRole.ADMIN for key in list_keys(session, now)):
        return ""
    if not watched and has_any_cluster(session):
        return ""
    return create_link(session, config, AdminRole.ADMIN, now)
