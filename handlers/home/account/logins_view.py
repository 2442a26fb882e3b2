"""Screens and letters about a person's logins."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button, home_button, make_home_row
from handlers.toolkit.screen import (
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.people.queries.logins import SignIn
from models.people.rules.pin import MOST_TRIES


def render_logins(channels: Collection[str], t: Translator, *, may_forget: bool) -> Screen:
    """List the channels through which the person signs in, and offer a code to add one."""
    names = {"page": t("Browser"), "telegram": t("Telegram"), "zalo": "Zalo"}
    in_use = Status(t("In use"), "good")
    layout = Layout(
        t("Open on another device"),
        body=t(
            "A code opens your page in one more browser, or adds your Telegram. You stay one "
            "person with one vote, and everything looks the same everywhere."
        ),
        entries=tuple(
            Entry(name, status=in_use) for channel, name in names.items() if channel in channels
        ),
        section=t("Settings"),
    )
    rows = make_rows(
        button(t("Make a code"), "ways.code", style="primary"),
        may_forget and button(t("Remove the PIN"), "ways.forget", role="link"),
        (back_button(t, "settings.show"), home_button(t)),
    )
    return compose(layout, rows, route="ways.show")


def attach_login_code(screen: Screen, code: str, page: str, bot: str, t: Translator) -> Screen:
    """Add to the screen a message, shown once, with the code and where to use it."""
    noticed = screen.with_notice(t("📲 The code stands in the message below."))
    return replace(noticed, secrets=(describe_login_code(code, page, bot, t),))


def describe_login_code(code: str, page: str, bot: str, t: Translator) -> Markup:
    """Give a person their own login code, with its links and how long it is valid."""
    plain = code.replace("-", "")
    browser_instruction = (
        join_lines(
            t("In a browser, on the phone or a computer, open:"),
            Markup("{}/vao#{}").format(page, plain),
        )
        if page
        else t("To use the page, enter it on the computer that runs the bot.")
    )
    return join_paragraphs(
        t("Your code: <code>%(code)s</code>", code=code),
        browser_instruction,
        bot
        and join_lines(
            t("In Telegram press this, or send the code to the bot:"),
            Markup("https://t.me/{}?start={}").format(bot, plain),
        ),
        t("It works once, within 5 minutes. Please give it to nobody: it is for you only."),
    )


def write_recovery_mail(code: str, page: str, t: Translator) -> tuple[str, str]:
    """Return the subject and text of the mail to a person who cannot sign in.

    It names neither the person nor the cluster.
    """
    text = t(
        "The code that opens your page again: %(code)s. It works once, within 30 minutes.",
        code=code,
    )
    opens = t("Open: %(page)s", page=f"{page}/vao#{code}") if page else ""
    other = t("If you did not ask for it, nothing needs to be done.")
    return to_plain_text(t("Code: %(code)s", code=code)), to_plain_text(
        join_lines(text, opens, other), 300
    )


# -- letters --------------------------------------------------------------------------------------


def warn_of_new_browser(browser: SignIn, t: Translator) -> Screen:
    """Warn that a new browser has signed in, and offer to sign it out."""
    layout = Layout(
        t(
            "A new device has opened your page: %(kind)s.",
            kind=browser.kind or t("an unknown browser"),
        ),
        body=t("If that was you, there is nothing to do. If not, please sign it out at once."),
        footnote=t("Lost your old phone? Sign it out under “Devices” in the menu of the page."),
    )
    sign_out = button(t("That was not me: sign it out"), "ways.end", browser.id, style="danger")
    return compose(layout, ((sign_out,),))


def explain_own_browser(t: Translator) -> Screen:
    """Explain that the warning about a new device means the one in the reader's hand."""
    body = t(
        "That message is about the device you are using now, so it stays signed in. To sign out, "
        "press “Devices” in the menu of the page."
    )
    return compose(
        Layout(t("This is your own device"), body=body), (make_home_row(t),), route="home.show"
    )


def warn_of_new_chat(t: Translator) -> Screen:
    """Warn that a Telegram account was added to the reader's logins."""
    title = t("A Telegram account has been added and opens the same as your page.")
    return compose(Layout(title, body=_advise_on_new_chat(t)))


def warn_of_new_zalo(t: Translator) -> Screen:
    """Warn that a Zalo account was added. It is silent, since that account would be notified."""
    title = t("A Zalo account has been added and can act in your name.")
    return compose(Layout(title, body=_advise_on_new_chat(t)), letter=LetterParts(silent=True))


def _advise_on_new_chat(t: Translator) -> Markup:
    return t(
        "If that was you, there is nothing to do. If not, please press “Devices” in the "
        "menu of your page and end it there."
    )


def render_lost_login_letter(channel: str, t: Translator) -> Screen:
    """Say that a chat or a browser of the reader has passed to somebody else."""
    title = t("Somebody else has signed in on one of your browsers")
    if channel != "page":
        title = t("Somebody else now uses your %(app)s account here", app=channel.title())
    body = t("You are signed out there, and get no more messages there. You keep your seat.")
    return compose(Layout(title, body=body))


def warn_of_wrong_pins(by_invitation: int, in_browsers: int, t: Translator) -> Screen:
    """Say where the reader's PIN was missed and how often, and what to do about it."""
    body = join_lines(
        by_invitation > 0
        and t("With a new invitation to your seat: %(count)s times.", count=by_invitation),
        in_browsers > 0 and t("In a new browser: %(count)s times.", count=in_browsers),
        t("If that was not you, tell the deputy head and look through your devices."),
        max(by_invitation, in_browsers) >= MOST_TRIES
        and t("This PIN alone is no longer enough. Choose a new one under “Devices” on your page."),
    )
    return compose(Layout(t("Somebody has entered your PIN wrongly several times"), body=body), ())


def render_seat_taken_letter(place: str, by: str, at: datetime, t: Translator) -> Screen:
    """Tell the former holder of a seat that somebody has used an invitation to it."""
    layout = Layout(
        t("Somebody else has taken your place as the unit's representative"),
        body=join_lines(
            t(
                "Somebody else represents %(unit)s since %(when)s: a new invitation to your seat "
                "was used.",
                unit=place or t("your unit"),
                when=t.moment(at),
            ),
            by and t("The invitation was made by %(name)s.", name=by),
        ),
        footnote=t(
            "If you knew of this, there is nothing to do. If not, please ask the head of the "
            "cluster, and tell the other units. With a new invitation and your PIN you come back."
        ),
    )
    return compose(layout)
