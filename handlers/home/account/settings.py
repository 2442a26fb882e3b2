"""A person's own settings: language, notices, quiet hours and the current seat."""

from dataclasses import replace

from handlers.home.account import settings_view as view
from handlers.home.home import name_own_seats, show_home
from handlers.people.reminder_link import list_schedule_links
from handlers.toolkit import advertised, on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnValue, is_name
from handlers.toolkit.i18n import translator
from handlers.toolkit.screen import Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from models.meetings.actions.attendee_names import correct_own_name
from models.people import access
from models.people.actions import preferences as act
from models.people.queries.delivery_settings import load_quiet_hours
from models.people.refusals import Stranger
from models.shared.dates import ZONE as HOME_ZONE


@on.show("settings.show")
@on.slash_command(*advertised.SETTINGS.names)
def show_settings(turn: Turn) -> Screen:
    """Show the person's settings."""
    quiet = load_quiet_hours(turn.session, turn.me.person_id)
    return view.render_settings(
        turn.me,
        quiet,
        name_own_seats(turn),
        turn.t,
        by_page=turn.by_page,
        offers_notifications=bool(turn.installation.notifier_contacts),
    )


def _reload_person(turn: Turn) -> Turn:
    """Return the turn with the person as now stored, in their current language."""
    person = access.load_person_as_actor(turn.session, turn.me.person_id, turn.today)
    if person is None:
        raise Stranger
    return replace(turn, person=person, t=translator(person.locale))


@on.show("settings.languages")
@on.slash_command(*advertised.LANGUAGE.names)
def ask_language(turn: Turn) -> Screen:
    """Ask in which language the person wants to read."""
    return view.render_languages(turn.me, turn.t)


@on.act("settings.language", light=True)
def set_language(turn: Turn, locale: str) -> Screen:
    """Set the person's language."""
    act.choose_language(turn.session, turn.me, locale)
    return show_settings(_reload_person(turn))


@on.act("settings.loud", light=True)
def set_notice_style(turn: Turn, loud: bool) -> Screen:
    """Choose between notices that stay (`loud`) and short toasts."""
    act.choose_loudness(turn.session, turn.me, loud=loud)
    return show_settings(_reload_person(turn))


@on.show("settings.seats")
def list_own_seats(turn: Turn, page: PageNumber = 0) -> Screen:
    """Offer the clusters and units in which the person sits."""
    return view.render_seats(turn.me, name_own_seats(turn), page, turn.t)


@on.show("settings.name")
def ask_name(turn: Turn) -> Screen:
    """Ask for the person's full name."""
    return view.render_name_prompt(turn.me.name, turn.t)


@on.text("settings.named", kind=OwnValue(is_name))
def save_name(turn: Turn) -> Screen:
    """Save the typed name."""
    correct_own_name(turn.session, turn.me, require_name(turn.text), turn.now)
    return show_home(_reload_person(turn)).with_notice(turn.t("✅ Name saved."))


@on.show("settings.quiet")
def show_quiet_hours(turn: Turn) -> Screen:
    """Show the hours in which messages that can wait are held back."""
    hours = load_quiet_hours(turn.session, turn.me.person_id)
    return view.render_quiet_hours(hours, turn.t, list_schedule_links(turn))


@on.act("settings.rest", light=True)
def set_quiet_hours(turn: Turn, from_hour: int, to_hour: int) -> Screen:
    """Set the hours at which the person's quiet time begins and ends."""
    act.choose_quiet_hours(turn.session, turn.me, from_hour, to_hour)
    return show_quiet_hours(turn)


@on.show("settings.zone")
def show_time_zone(turn: Turn) -> Screen:
    """Show the time zone that reminders and quiet hours follow."""
    return view.render_time_zone(
        load_quiet_hours(turn.session, turn.me.person_id), turn.now, turn.t
    )


@on.act("settings.clocks", light=True)
def reset_time_zone(turn: Turn) -> Screen:
    """Set the time zone to that of Vietnam."""
    act.choose_zone(turn.session, turn.me, HOME_ZONE.key, turn.now)
    return show_time_zone(turn)


@on.text("settings.zone", kind=OwnValue())
def save_time_zone(turn: Turn) -> Screen:
    """Save the typed time zone."""
    act.choose_zone(turn.session, turn.me, turn.text, turn.now)
    return show_time_zone(turn)
