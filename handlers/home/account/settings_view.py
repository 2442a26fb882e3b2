"""A person's own settings."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from markupsafe import Markup

from handlers.toolkit.formatting import make_choice, role_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import page_menu
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    split_into_rows,
)
from models.people.access import Actor
from models.people.queries.delivery_settings import Rest
from models.people.rules.quiet_hours import QUIET_HOURS
from models.shared.dates import ZONE
from models.shared.text import is_placeholder_name


def render_settings(
    me: Actor,
    rest: Rest,
    seats: Mapping[int, str],
    t: Translator,
    *,
    by_page: bool = False,
    offers_notifications: bool,
) -> Screen:
    """Render the settings, each as a row with its present value.

    `seats` names the reader's seats by mandate id. `by_page` omits the choice of notices, which
    always stay on the page. `offers_notifications`: a notification channel is set up.
    """
    seat = me.body or me.seat
    entries = [
        Entry(t("My name"), note=me.name, to="settings.name"),
        Entry(t("Quiet hours"), value=_format_hours(rest.hours, t), to="settings.quiet"),
        Entry(t("Time zone"), value=_name_zone(rest.zone, t), to="settings.zone"),
        Entry(t("Open on another device"), to="ways.code"),
        Entry(t("My data"), to="personal.show"),
    ]
    if offers_notifications:
        entries.insert(1, Entry(t("Notifications"), to="bells.show"))
    if seat and seat.unit_id and not me.body:
        own_unit = pack("seats.show", seat.cluster_id, seat.unit_id)
        entries.append(Entry(t("Representatives of the units"), to=own_unit))
    if seat and len(me.everywhere) > 1:
        entries.insert(
            0, Entry(t("Cluster at hand"), note=seats[seat.mandate_id], to="settings.seats")
        )
    rows = [_make_language_row(me)]
    if not by_page:
        rows.append(
            (
                make_choice(t("Short notices"), "settings.loud", 0, selected=not me.loud),
                make_choice(t("Notices that stay"), "settings.loud", 1, selected=me.loud),
            )
        )
    layout = Layout(t("Settings"), entries=tuple(entries))
    return compose(layout, (*rows, make_home_row(t)), route="settings.show")


def render_languages(me: Actor, t: Translator) -> Screen:
    """Offer the languages, each under its own name."""
    rows = (_make_language_row(me), make_home_row(t))
    return compose(Layout(t("Language")), rows, route="settings.languages")


def _make_language_row(me: Actor) -> tuple[Button, ...]:
    is_english = me.locale == "en"
    return (
        make_choice("Tiếng Việt", "settings.language", "vi", selected=not is_english),
        make_choice("English", "settings.language", "en", selected=is_english),
    )


def render_seats(me: Actor, seats: Mapping[int, str], page: int, t: Translator) -> Screen:
    """List the reader's seats, to choose the one that the home screen is about."""
    current = page_menu(me.everywhere, page, "settings.seats")
    entries = tuple(
        Entry(
            seats[seat.mandate_id],
            note=role_name(seat.role, t),
            to=pack("home.seat", seat.mandate_id),
            selected=seat == (me.body or me.seat),
        )
        for seat in current.rows
    )
    layout = Layout(t("Cluster at hand"), entries=entries, section=t("Settings"))
    return compose(
        layout, (*current.turning, make_back_row(t, "settings.show")), route=current.route
    )


def render_name_prompt(present: str, t: Translator) -> Screen:
    """Ask for the name that boards, minutes and the bot use for the person."""
    layout = Layout(
        t("Please type your full name."),
        context="" if is_placeholder_name(present) else t("Current name: %(name)s", name=present),
        body=t("It will appear in the cluster's lists and minutes."),
        placeholder=t("Name"),
    )
    skip = t("Not now") if is_placeholder_name(present) else t("Leave it as it is")
    rows = ((button(skip, "home.show", role="link"),),)
    return compose(layout, rows, route="settings.name", asks="settings.named")


def render_quiet_hours(rest: Rest, t: Translator, links: Sequence[Button]) -> Screen:
    """Offer the hours in which messages that can wait are held back."""
    layout = Layout(
        t("Quiet hours"),
        body=t(
            "In these hours no reminder and no announcement is sent; they come once the hours are "
            "over. A call to vote and other news of your work still come at once."
        ),
        section=t("Settings"),
    )
    is_preset = any(_are_same_hours(hours, rest.hours) for hours in QUIET_HOURS)
    choices = [
        make_choice(
            _format_hours(hours, t),
            "settings.rest",
            *hours,
            selected=_are_same_hours(hours, rest.hours),
        )
        for hours in (QUIET_HOURS if is_preset else (rest.hours, *QUIET_HOURS))
    ]
    return compose(
        layout,
        (*split_into_rows([*choices, *links], 1), make_back_row(t, "settings.show")),
        route="settings.quiet",
    )


def _are_same_hours(one: tuple[int, int], other: tuple[int, int]) -> bool:
    """Compare quiet hours. All that begin and end at the same hour mean none, and are equal."""
    return one == other or (one[0] == one[1] and other[0] == other[1])


def _format_hours(hours: tuple[int, int], t: Translator) -> Markup:
    if hours[0] == hours[1]:
        return t("none")
    return t("from %(begin)s:00 to %(end)s:00", begin=hours[0], end=hours[1])


def render_time_zone(rest: Rest, now: datetime, t: Translator) -> Screen:
    """Show the time zone that reminders follow, and ask for another."""
    local_time = t.time(now, ZoneInfo(rest.zone))
    layout = Layout(
        t("Time zone"),
        context=t("Now: %(zone)s, %(time)s", zone=_name_zone(rest.zone, t), time=local_time),
        body=t(
            "Reminders and quiet hours follow the clocks of this zone; deadlines are always in the "
            "time of Vietnam."
        ),
        question=t("For another zone please type its name, for example Asia/Tokyo."),
        placeholder="Asia/Tokyo",
        section=t("Settings"),
    )
    home = make_choice(t("Vietnam"), "settings.clocks", selected=rest.zone == ZONE.key)
    return compose(
        layout,
        ((home,), make_back_row(t, "settings.show")),
        route="settings.zone",
        asks="settings.zone",
    )


def _name_zone(zone: str, t: Translator) -> Markup:
    return t("Vietnam") if zone == ZONE.key else Markup("{}").format(zone)
