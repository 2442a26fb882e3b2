"""What the members owe, as the cluster's group reads it: from the bot, or pasted by the head."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from markupsafe import Markup

from handlers.reminders.duty_view import format_duty_deadline, name_shared_duty
from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import pack, url_of
from handlers.toolkit.screen import join_lines, join_paragraphs, shorten_names
from models.shared.duties import Duty, DutyKind

TASKS_SHOWN = 4
NAMES_ROOM = 1000
"""The characters that all lists of units in one text share."""


@dataclass(frozen=True, slots=True)
class PublicDuties:
    """Duties that every member may know of, nearest first."""

    duties: Sequence[Duty]
    units: Mapping[int, str]
    """The short names of all member units, and of any former one that has a duty."""
    page: str
    """The address of the page, if others can open it."""
    submitted: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    """How many units have submitted their sheets, and of how many, by `Duty.thing`."""


def describe_public_duties(public: PublicDuties, now: datetime, t: Translator) -> Markup:
    """Say what is due, by when, and from which units; never a person, points or a choice."""
    tasks: dict[tuple[str, datetime], list[Duty]] = {}
    for duty in public.duties:
        tasks.setdefault((duty.thing, duty.due_at), []).append(duty)
    if not tasks:
        return Markup()
    shown = [*tasks.values()][:TASKS_SHOWN]
    more = len(tasks) - len(shown)
    return join_paragraphs(
        *(_describe_task(duties, public, NAMES_ROOM // len(shown), now, t) for duties in shown),
        more > 0 and t.n("And %(count)s more thing.", "And %(count)s more things.", more),
        format_link(public.page, _find_shared_route(shown[0][0]) if len(tasks) == 1 else "", t),
    )


def _describe_task(
    duties: Sequence[Duty], public: PublicDuties, room: int, now: datetime, t: Translator
) -> Markup:
    title = bold(Markup("🔔 {}").format(name_shared_duty(duties[0], t)))
    deadline = format_duty_deadline(duties[0], now, t)
    if duties[0].has_start_time:  # a meeting waits for no unit
        place = duties[0].about["place"]
        return join_lines(title, deadline, place and Markup("{}: {}").format(t("Venue"), place))

    owing = {duty.unit_id for duty in duties}
    names = [name for unit_id, name in public.units.items() if unit_id in owing]
    if len(names) == len(public.units):
        missing = t("This applies to all units.")
    else:
        missing = t.n(
            "Still waiting for %(count)s unit: %(units)s.",
            "Still waiting for %(count)s units: %(units)s.",
            len(names),
            units=", ".join(shorten_names(names, room)),
        )
    done, units = public.submitted.get(duties[0].thing, (0, 0))
    progress = done and t.n(
        "%(count)s of %(all)s units has submitted.",
        "%(count)s of %(all)s units have submitted.",
        done,
        all=units,
    )
    return join_lines(title, deadline, progress, missing)


def _find_shared_route(duty: Duty) -> str:
    """Return the route that opens a duty for any unit; empty if each unit has its own."""
    if duty.has_start_time:
        return pack("invited.show", duty.ref)
    return pack("ballot.list", duty.ref) if duty.kind is DutyKind.BALLOT else ""


def format_link(page: str, route: str, t: Translator) -> Markup:
    """Return the line that opens a screen, or else the home screen; empty without a page."""
    if not page:
        return Markup()
    return t("Open: %(page)s", page=page.rstrip("/") + url_of(route) if route else page)
