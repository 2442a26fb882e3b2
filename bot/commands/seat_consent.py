"""The work of `thidua consent`, imported only when the command runs."""

from sqlmodel import Session

from bot.commands.terminal import read_time
from handlers import routing_tables  # noqa: F401 - a confirmed request runs its handler again
from handlers.people.consent_summary import describe_change
from handlers.people.second_office import give_consent
from handlers.toolkit.i18n import Translator
from models.people.queries.consent import list_waiting
from models.people.tables import Cluster, ConsentRequest


def confirm_or_list(session: Session, number: int | None, t: Translator) -> list[str]:
    """Confirm the request of that number, or list all that wait; return the lines to print."""
    now = read_time()
    if number is None:
        waiting = [_describe(session, request, t) for request in list_waiting(session, None, now)]
        return waiting or [t("No request waits for confirmation.")]
    give_consent(session, None, number, now)
    return [_describe(session, session.get_one(ConsentRequest, number), t), t("✅ Recorded.")]


def _describe(session: Session, request: ConsentRequest, t: Translator) -> str:
    cluster = session.get_one(Cluster, request.cluster_id).code
    return f"{request.id}  {cluster}  {describe_change(session, request, t).striptags()}"
