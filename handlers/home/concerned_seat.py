"""Tell somebody with several seats which of her units or clusters a screen concerns."""

from dataclasses import replace
from inspect import signature
from typing import Any

from markupsafe import escape

from handlers.people.seat_names import name_seat
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.sheets.sheet_routes import is_sheet_step
from handlers.toolkit import on
from handlers.toolkit.screen import Screen, join_paragraphs
from handlers.toolkit.turn import Turn
from models.meetings.tables import Meeting
from models.people.access import find_actor
from models.people.actions.preferences import switch_active_seat
from models.scoring.tables import Period, Sheet
from models.shared.topic_names import make_cluster_topic, make_sheet_topic, read_topic_id
from models.voting.tables import Motion, ReviewSession

_SUBJECTS: dict[str, type[Any]] = {
    "period_id": Period,
    "meeting_id": Meeting,
    "motion_id": Motion,
    "session_id": ReviewSession,
}
"""The rows that belong to a cluster, by the parameter with which a route names one."""


def name_concerned_seat(turn: Turn, screen: Screen) -> Screen:
    """Add the unit or cluster to a screen that leaves it open, if its reader has several."""
    seats = (*turn.person.seats, *turn.person.former) if turn.person and turn.private else ()
    # Home names the seat of each of its tasks.
    if len(seats) <= 1 or screen.secret_version or screen.route.startswith("home."):
        return screen

    cluster_id, unit_id = _find_subject(turn, screen.route, screen.topic)
    shown = screen.without_notice().text
    names = [name for name in name_seat(seats, cluster_id, unit_id) if escape(name) not in shown]
    if not names:
        return screen
    if screen.layout is None:
        return replace(screen, text=join_paragraphs(screen.text, join_with_dots(*names)))

    layout = replace(screen.layout, context=join_with_dots(*names, screen.layout.context))
    text = screen.text.replace(screen.layout.to_text(), layout.to_text())
    return replace(screen, layout=layout, text=text)


def select_seat_of_sheet(turn: Turn, route: str, topic: str = "") -> Turn:
    """Select the seat whose sheet a route shows, so that a typed “nộp” means that sheet.

    Returns the turn with the person as she is now stored.
    """
    seats = turn.person.seats if turn.person and turn.user_id else ()
    if len(seats) <= 1 or not is_sheet_step(route):
        return turn

    return select_seat(turn, *_find_subject(turn, route, topic))


def select_seat(turn: Turn, cluster_id: int | None, unit_id: int | None) -> Turn:
    """Select the person's seat for a unit, if she has one; return the turn as she is now stored."""
    subject = (cluster_id, unit_id)
    owners = [seat for seat in turn.me.seats if (seat.cluster_id, seat.unit_id) == subject]
    if not (owners and turn.user_id) or turn.me.seat in owners:
        return turn

    switch_active_seat(turn.session, turn.me, owners[0].mandate_id)
    return replace(turn, person=find_actor(turn.session, turn.user_id, turn.today))


def _find_subject(turn: Turn, route: str, topic: str) -> tuple[int | None, int | None]:
    """Return the ids of the cluster and unit that a screen's route or topic leads to."""
    ids = _read_route_ids(route)
    sheet_id = ids.get("sheet_id") or read_topic_id(topic, make_sheet_topic)
    if sheet_id and (sheet := turn.session.get(Sheet, sheet_id)):
        return turn.session.get_one(Period, sheet.period_id).cluster_id, sheet.unit_id
    for parameter, table in _SUBJECTS.items():
        if parameter in ids and (row := turn.session.get(table, ids[parameter])):
            return row.cluster_id, ids.get("unit_id")

    cluster_id = ids.get("cluster_id") or read_topic_id(topic, make_cluster_topic)
    if cluster_id is None and route.startswith("ask.") and turn.me.seat:
        # A typed request is read for the selected seat.
        return turn.seat.cluster_id, turn.seat.unit_id
    return cluster_id, ids.get("unit_id")


def _read_route_ids(route: str) -> dict[str, int]:
    """Map the parameters of a route's handler to their numeric arguments."""
    name, *args = route.split(":")
    if name not in on.ROUTES:
        return {}
    parameters = list(signature(on.ROUTES[name]).parameters)[1:]
    return {key: int(arg) for key, arg in zip(parameters, args, strict=False) if arg.isdecimal()}
