"""Renders the sign-in pages: the code, the PIN, and the list of devices."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from markupsafe import Markup

from bot.page.signing_in.destination import Arrival
from bot.page.templating import draw_qr_code, render_template
from handlers.toolkit.i18n import Translator
from models.people.queries.logins import SignIn
from models.people.queries.zalo_consent import ZaloLink


def render_code_form(
    t: Translator,
    arrival: Arrival,
    *,
    mails: bool,
    signed_in: bool,
    wrong: bool = False,
    typed: str = "",
    in_zalo: bool = False,
    was_signed_out: bool = False,
    has_zalo: bool,
) -> str:
    """Render the form that asks for a code. It reveals nothing about clusters or people.

    `mails` says whether codes can be sent by e-mail, and `in_zalo` that Zalo's app shows the page.
    `was_signed_out`: the browser has a cookie that opens nothing any more. `has_zalo`: Zalo is
    connected, so people can get their code there.
    """
    error = wrong and t(
        "This code is not valid. Please check each character, or ask the person who sent it for a "
        "new one."
    )
    return render_template(
        "sign_in/entry.html",
        t,
        arrival=arrival,
        mails=mails,
        signed_in=signed_in,
        error=error,
        typed=typed,
        in_zalo=in_zalo,
        was_signed_out=was_signed_out,
        has_zalo=has_zalo,
    )


def render_missing_cookie_page(t: Translator, arrival: Arrival, *, insecure: bool) -> str:
    """Render the page that explains why a valid code has not signed the browser in."""
    return render_template("sign_in/no_cookie.html", t, arrival=arrival, insecure=insecure)


def render_code_sent(t: Translator, arrival: Arrival) -> str:
    """Render the answer to a request for a code by mail, which is the same for every address."""
    return render_template("sign_in/mail_sent.html", t, arrival=arrival)


def render_returning_member_form(
    code: str, arrival: Arrival, t: Translator, error: Markup | str = ""
) -> str:
    """Render the form in which a seat's earlier holder enters their PIN to regain their account."""
    return render_template("sign_in/came_before.html", t, code=code, arrival=arrival, error=error)


def render_pin_form(t: Translator, error: Markup | str = "", *, has_one: bool) -> str:
    """Render the form to set, change or remove the PIN."""
    return render_template("sign_in/choose_pin.html", t, error=error, has_one=has_one)


def render_pin_saved(t: Translator) -> str:
    """Render the confirmation that the PIN is saved."""
    return render_template("sign_in/pin_saved.html", t)


def render_pin_prompt(onward: Mapping[str, str], t: Translator, error: Markup | str = "") -> str:
    """Render the PIN prompt of a new browser; `onward` holds the request to resume afterwards."""
    return render_template("sign_in/ask_pin.html", t, onward=onward, error=error)


@dataclass(frozen=True, slots=True)
class Devices:
    """The browsers and chats in which a person is signed in."""

    browsers: Sequence[SignIn]
    chats: Sequence[SignIn]
    here: str
    """The id of the browser that shows the list."""
    code: str = field(repr=False)
    """The code for another device, if one was just issued."""
    place: str
    """The page's own address."""
    in_zalo: bool
    zalo: Sequence[ZaloLink]
    error: Markup | str

    def draw_qr(self) -> Markup:
        """Draw the link for the other device. The code is its fragment, which no log sees."""
        return draw_qr_code(f"{self.place}/vao#{self.code}")


def render_devices(shown: Devices, t: Translator, new_letters: int) -> str:
    """Render the list of devices, with buttons to sign each out and to add another."""
    return render_template(
        "sign_in/devices.html", t, shown=shown, error=shown.error, new_letters=new_letters
    )


def confirm_last_sign_out(t: Translator, *, has_pin: bool) -> str:
    """Render the question before somebody signs out of her only way in."""
    return render_template("sign_in/last_login.html", t, has_pin=has_pin)
