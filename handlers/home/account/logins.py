"""A person's logins (page, Telegram, Zalo), and the code that adds one more."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from handlers.home.account import logins_view as view
from handlers.toolkit import on
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from models.people.actions.signing_in import logins, pins
from models.people.actions.signing_in.devices import create_sign_in_code
from models.people.queries.logins import list_browsers, list_channels
from models.people.queries.members import find_mandate_cluster_and_unit
from models.people.rules.pin import WARN_AFTER
from models.people.tables import Person, Pin, identify_channel


@on.show("ways.show")
def show_logins(turn: Turn) -> Screen:
    """Show the channels through which the person signs in."""
    channels = list_channels(turn.session, turn.me.person_id, signed_in=True)
    return view.render_logins(channels, turn.t, may_forget=pins.may_forget(turn.session, turn.me))


@on.act("ways.code", light=True, signs_in=True)
def create_login_code(turn: Turn) -> Screen:
    """Create a code that adds a login. It is shown once, below the screen."""
    screen = show_logins(turn)
    account = turn.me.chat
    code = create_sign_in_code(turn.session, account, turn.now, turn.rng)
    return view.attach_login_code(
        screen, code, turn.installation.page, turn.installation.bot_name, turn.t
    )


@on.act("ways.forget", needs="pin")
def remove_pin(turn: Turn) -> Screen:
    """Remove the person's PIN."""
    pins.delete_forgotten_pin(turn.session, turn.me, turn.now)
    return show_logins(turn).with_notice(
        turn.t("You have no PIN any more. A new one is chosen on the page.")
    )


@on.act("ways.end", idempotent=True)
def sign_out_browser(turn: Turn, device_id: str) -> Screen:
    """Sign out the browser that a letter named, unless the press comes from that browser."""
    if turn.device and turn.device == device_id:
        return view.explain_own_browser(turn.t)
    logins.end_browser(turn.session, turn.me, device_id)
    notice = join_lines(
        turn.t("✅ Your page is closed in that browser."),
        turn.t("If it was yours after all, make a code here and enter it there."),
    )
    return show_logins(turn).with_notice(notice)


# -- letters --------------------------------------------------------------------------------------


@on.letter("new-way")
def write_new_login_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Warn of a new chat account, or of a new browser that is still signed in."""
    if "chat" in params:
        is_zalo = identify_channel(params.get("but", 0)) == "zalo"
        return view.warn_of_new_zalo(turn.t) if is_zalo else view.warn_of_new_chat(turn.t)
    browsers = list_browsers(turn.session, int(params["page"]))
    return next(
        (
            view.warn_of_new_browser(browser, turn.t)
            for browser in browsers
            if browser.id == params["browser"]
        ),
        None,
    )


@on.letter("way-moved")
def write_lost_login_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell somebody who still has a seat that one of her logins is another person's now."""
    return view.render_lost_login_letter(params["channel"], turn.t)


@on.letter("wrong-pins")
def write_pin_warning(turn: Turn, _params: Mapping[str, Any]) -> Screen | None:
    """Warn that my PIN is being guessed, unless it has been entered or replaced since."""
    pin = turn.session.get(Pin, turn.me.person_id)
    if pin is None or max(pin.invitation_tries, pin.browser_tries) < WARN_AFTER:
        return None
    return view.warn_of_wrong_pins(pin.invitation_tries, pin.browser_tries, turn.t)


@on.letter("seat-taken", farewell=True)
def write_seat_taken_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a person that somebody else has taken their seat by an invitation."""
    place = find_mandate_cluster_and_unit(turn.session, int(params["mandate"]), turn.today)
    inviter = turn.session.get(Person, params["by"]) if params["by"] else None
    at = datetime.fromisoformat(params["at"])
    return view.render_seat_taken_letter(
        place[1] if place else "", inviter.name if inviter else "", at, turn.t
    )
