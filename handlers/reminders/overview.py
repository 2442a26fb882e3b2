"""Show all coming reminders on one card, and list them singly to skip, send or cancel one."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.reminders import overview_view as view
from handlers.reminders import plan_view
from handlers.reminders.requested import describe_matter, format_reminder_time
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.formatting import quote
from handlers.toolkit.layout import Entry
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, join_lines
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.people.queries.members import map_unit_names
from models.people.queries.zalo_group import GROUP_INVITATION, load_group
from models.reminders.overview import ReminderOverview, load_reminder_overview
from models.reminders.plan import load_plan_state
from models.reminders.requested import (
    PendingReminder,
    list_delivered_words,
    list_pending_reminders,
)


@on.show("reminders.plan", overview=True)
def show_overview(turn: Turn, cluster_id: int) -> Screen:
    """Show all that the reader will be sent or has ordered. An office sees the whole cluster's."""
    return _render_card(turn, cluster_id)


@on.show("reminders.pending", overview=True)
def show_own_overview(turn: Turn) -> Screen:
    """Show the card below the reader's words that have lately come back, to which mail links."""
    card = _render_card(turn, get_selected_cluster(turn), _list_delivered(turn))
    return replace(card, route="reminders.pending")


def _render_card(turn: Turn, cluster_id: int, delivered: Sequence[Markup] = ()) -> Screen:
    overview = load_reminder_overview(turn.session, turn.me, cluster_id, turn.now)
    has_several = len({seat.cluster_id for seat in turn.me.everywhere}) > 1
    extras = view.CardExtras(
        unit_names=_map_named_units(turn, overview),
        cluster_name=overview.seat.cluster_name if has_several else "",
        delivered=delivered,
        group_link=_link_to_group(turn, overview),
        is_one_message=not turn.by_page,
    )
    return view.render_overview(overview, extras, turn.now, turn.t)


def get_selected_cluster(turn: Turn) -> int:
    """Return the id of the cluster whose card the reader gets, even as an outside scorer."""
    me = turn.me
    return (me.body or me.seat or me.everywhere[0]).cluster_id


def _map_named_units(turn: Turn, overview: ReminderOverview) -> dict[int, str]:
    requested = (*overview.ordered, *overview.ordered_by_others)
    unit_ids = {unit for x in requested if x.addressees for unit in x.addressees.units}
    names = map_unit_names(turn.session, sorted(unit_ids), turn.today)
    return {unit_id: short_name for unit_id, (_, short_name) in names.items()}


def _list_delivered(turn: Turn) -> list[Markup]:
    delivered = list_delivered_words(turn.session, turn.me.person_id, turn.now)
    return [
        join_lines(
            turn.t("✅ Reminded at %(when)s:", when=format_reminder_time(turn, at)), quote(text)
        )
        for at, text in delivered
    ]


def _link_to_group(turn: Turn, overview: ReminderOverview) -> Button | None:
    """Make the button to the group's reminders, if the cluster has a group or can link one."""
    if not overview.is_of_cluster:
        return None

    cluster_id = overview.seat.cluster_id
    route = "zalo.show" if overview.may_run else "zalo.text"
    uses_zalo = (
        "zalo" in turn.installation.notifier_contacts
        or GROUP_INVITATION in turn.installation.notifier_contacts
    )
    if uses_zalo or turn.by_zalo or load_group(turn.session, cluster_id).is_linked:
        return button(turn.t("Zalo group"), route, cluster_id, role="link")
    cluster = access.load_own_cluster(turn.session, turn.me, cluster_id)
    if overview.may_run and cluster.group_chat_id is not None:
        return button(turn.t("Posts in the group"), route, cluster_id, role="link")
    return None


@on.show("reminders.list")
def list_single_reminders(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """List the reminders that the reader can cancel, and for an office the planned ones too."""
    pending = list_pending_reminders(turn.session, turn.me.person_id, turn.now)
    requested = [_offer_cancelling(turn, reminder, pending) for reminder in pending]
    if access.holds_right(turn.me, cluster_id, Right.REMIND):
        state = load_plan_state(turn.session, turn.me, cluster_id, turn.now, foresees=True)
        return plan_view.render_reminder_plan(state, page, turn.now, turn.t, requested)
    if not requested:
        return show_overview(turn, cluster_id)
    return plan_view.render_reminder_list(cluster_id, requested, page, turn.t)


def _offer_cancelling(
    turn: Turn, reminder: PendingReminder, pending: list[PendingReminder]
) -> Entry:
    """Make the row that cancels a reminder. In a chat its label has to say so."""
    t = turn.t
    when = format_reminder_time(turn, reminder.at)
    matter = describe_matter(turn, reminder)
    cancel = pack("reminders.cancel", reminder.letter_id)
    if turn.by_page:
        return Entry(when, note=matter, to=cancel, action=t("Cancel the reminder"))

    simultaneous = [other for other in pending if other.at == reminder.at]
    if len(simultaneous) > 1:
        when = f"{when} ({simultaneous.index(reminder) + 1})"
    return Entry(t("Cancel %(when)s", when=when), note=matter, to=cancel)
