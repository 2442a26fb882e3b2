"""Compare the decided facts around an officer's request, and repeat it once it is confirmed."""

from collections.abc import Callable
from datetime import datetime
from functools import partial, wraps
from random import SystemRandom

from sqlmodel import Session

from handlers.toolkit import on
from handlers.toolkit.handler_tables import Handler
from handlers.toolkit.i18n import translator
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.access import Actor, load_actor
from models.people.actions.consent import call_for_second_office
from models.people.refusals import ConsentNeeded, RequestOutdated
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.voting.actions.corrections.comparison import keep_decisions, list_office_clusters
from models.voting.actions.corrections.decision_guard import log_second_office
from models.voting.actions.units.consent import grant_request
from models.voting.refusals import DecisionDiffers

_TABLES = {
    "act": on.ACTS,
    "idempotent act": on.IDEMPOTENT_ACTS,
    "text": on.ANSWERS,
    "form": on.FORMS,
    "file": on.FILES,
    "command": on.COMMANDS,
}
_BALLOTS_AND_CELLS = {
    *("ballot.tap", "ballot.cast", "ballot.said"),
    *("sheet.typed", "sheet.entered", "sheet.filled", "sheet.noted"),
    *("appraisal.agree", "appraisal.typed", "appraisal.because", "appraisal.save"),
}
"""These come by the hundred, and are cast or saved before anything is decided."""
_PLAIN: dict[tuple[str, str], Handler] = {}
"""The handlers without the comparison, by table and route."""
ShowRequest = Callable[[Turn, ConsentNeeded], Screen]


def guard_writing_handlers(ask: ShowRequest) -> None:
    """Put every registered handler that writes behind the comparison; `ask` files a request."""
    for table, handlers in _TABLES.items():
        for route, handler in handlers.items():
            if not on.get_traits(route).light and route not in _BALLOTS_AND_CELLS:
                _PLAIN[table, route] = handler
                handlers[route] = _guard(table, route, ask)


def _guard(table: str, route: str, ask: ShowRequest) -> Handler:
    handler = _PLAIN[table, route]

    def serve(turn: Turn) -> Screen:
        try:
            return handler(turn)
        except ConsentNeeded as needed:
            return ask(turn, needed)

    @wraps(handler)
    def compare(turn: Turn) -> Screen:
        clusters = list_office_clusters(turn.person) if turn.person else ()
        if not clusters:
            return serve(turn)
        try:
            return keep_decisions(turn.session, turn.me, clusters, turn.now, partial(serve, turn))
        except DecisionDiffers as refusal:
            if turn.upload:  # a file is not kept, so the request could not be repeated
                raise
            typed = {"text": turn.text, "filled": dict(turn.filled), "kept": dict(turn.kept)}
            details = {
                "differences": refusal.differences,
                "why": turn.text if table == "text" else "",
                "repeat": {"table": table, "route": route, "args": list(turn.args), **typed},
            }
            return ask(
                turn,
                call_for_second_office(turn.me, refusal.cluster_id, ConsentKind.DECISION, details),
            )

    return compare


def give_consent(session: Session, me: Actor | None, request_id: int, now: datetime) -> None:
    """Do `grant_request`, and repeat a screen's request that it has confirmed."""
    if request := grant_request(session, me, request_id, now):
        _repeat(session, request, now)


def _find_plain_handler(table: str, route: str) -> Handler:
    """Find a stored request's handler, which a later release may declare as another kind of act."""
    for name in (table, "act", "idempotent act"):
        if route in _TABLES[name]:
            return _PLAIN.get((name, route), _TABLES[name][route])
    raise RequestOutdated


def _repeat(session: Session, request: ConsentRequest, now: datetime) -> None:
    """Serve the asker's request again. It must change exactly what the second office was shown."""
    asked = request.details["repeat"]
    differences = request.details["differences"]
    asker = load_actor(session, request.asked_by, get_local_date(now))
    turn = Turn(
        session,
        now,
        translator(asker.locale),
        SystemRandom(),
        chat_id=0,
        person=asker,
        args=tuple(asked["args"]),
        text=asked["text"],
        filled=asked["filled"],
        kept=asked["kept"],
    )
    serve = partial(_find_plain_handler(asked["table"], asked["route"]), turn)
    try:
        keep_decisions(session, asker, [request.cluster_id], now, serve, differences)
    except Refusal:
        raise RequestOutdated from None
    period_ids = {difference["period"] for difference in differences if "period" in difference}
    for period_id in period_ids:  # the minutes name who has confirmed a change of the table
        log_second_office(session, request, f"period:{period_id}", now)
