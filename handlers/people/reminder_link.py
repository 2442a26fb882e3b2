"""The button that leads from any reply about reminders to the cluster's schedule."""

from handlers.toolkit.screen import Button, button
from handlers.toolkit.turn import Turn
from models.people.access import Right, has_right


def list_schedule_links(turn: Turn) -> list[Button]:
    """Return the button to the cluster's reminders, if the reader may open them."""
    seat = turn.me.seat
    if seat is None or not has_right(seat, Right.REMIND):
        return []
    label = turn.t("📨 The cluster's reminders")
    return [button(label, "reminders.plan", seat.cluster_id, role="link")]
