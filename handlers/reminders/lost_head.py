"""The letter that tells the deputy what cannot reach the head, and who can help."""

from collections.abc import Mapping
from typing import Any

from handlers.reminders.duty_view import format_duty_deadline, name_shared_duty
from handlers.toolkit import on
from handlers.toolkit.formatting import office_name
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.screen import Screen, compose, join_lines
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.queries.lost_people import is_head_lost
from models.people.queries.members import list_member_units, list_representatives
from models.people.tables import Office
from models.reminders.queries import load_snapshot

TASKS_SHOWN = 4


@on.letter("head-lost", daytime=True)
def write_lost_head_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Say that nothing reaches the head, and what waits for her; nothing once she is back."""
    t = turn.t
    seat = access.get_seat(turn.me, params["cluster"])
    if not is_head_lost(turn.session, seat.cluster_id, turn.today):
        return None

    units = list_member_units(turn.session, seat.cluster_id, turn.today)
    unit = next(unit for unit in units if Office.HEAD in unit.offices)
    people = list_representatives(turn.session, seat.cluster_id, turn.today, unit_id=unit.unit_id)
    head = office_name(Office.HEAD, seat.cluster_kind, t)
    body = join_lines(
        t(
            "Please ask %(who)s (%(unit)s) to write to the bot again.",
            who=t.joined([person.name for person in people if person.joined]),
            unit=unit.short_name,
        ),
        t(
            "If that unit needs a new person here, ask the administrator, who set up the bot, to "
            "choose “Invite the %(head)s again” on the cluster's page.",
            head=head,
        ),
    )
    layout = Layout(
        t("Messages do not reach the %(head)s", head=head),
        context=seat.cluster_name,
        body=body,
        entries=_list_waiting_tasks(turn, seat.cluster_id, unit.unit_id),
    )
    return compose(layout, (make_home_row(t),))


def _list_waiting_tasks(turn: Turn, cluster_id: int, unit_id: int) -> tuple[Entry, ...]:
    """List the tasks of which the head's unit is being reminded in vain, the nearest first."""
    book = load_snapshot(turn.session, cluster_id, turn.now)
    tasks: dict[str, Entry] = {}
    for duty in sorted(book.duties, key=lambda duty: duty.due_at):
        is_waiting = duty.is_inquiry or book.find_current_slot(duty, min(book.zones), turn.now)
        if duty.unit_id == unit_id and is_waiting:
            label = turn.t("Waiting: %(task)s", task=name_shared_duty(duty, turn.t))
            tasks.setdefault(label, Entry(label, note=format_duty_deadline(duty, turn.now, turn.t)))
    return tuple(tasks.values())[:TASKS_SHOWN]
