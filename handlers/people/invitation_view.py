"""An invitation in words: a message that is passed on as it is."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.screen import blocks, lines
from handlers.words import comrade, role_name, small
from models.people.queries.members import Speaker
from models.people.rules.invitation import last_day
from models.shared.text import is_placeholder_name


def links_of(code: str, page: str, bot_name: str) -> list[str]:
    """Where a code can be used: in any browser, and in Telegram. `page`: the page's address."""
    found = [f"{page}/vao#{code}"] if page else []
    if bot_name:
        found.append(f"https://t.me/{bot_name}?start={code.replace('-', '')}")
    return found


def is_unnamed(name: str) -> bool:
    """Whether a name only stands in for a unit's representative."""
    return is_placeholder_name(name)


def name_invited(name: str, t: Translator) -> str:
    """Return the name to show beside the unit's full name."""
    return str(t("The unit's representative")) if is_unnamed(name) else name


def _address(who: Speaker, place: str, t: Translator) -> Markup:
    name, role = comrade(who.name, t), role_name(who.role, t)
    if not place:
        return t("Invitation for %(who)s – %(role)s", who=name, role=role)
    if is_unnamed(who.name):
        return t(
            "Invitation for the representative of %(place)s (%(role)s)", place=place, role=role
        )
    return t("Invitation for %(who)s – %(role)s, %(place)s", who=name, role=role, place=place)


def invitation(
    who: Speaker, place: str, code: str, links: Sequence[str], until: datetime, t: Translator
) -> Markup:
    """For whom, for which unit, the code, and until when it is good."""
    return blocks(
        _address(who, place, t),
        t("Press the link, or send this code to the bot: <code>%(code)s</code>", code=code)
        if len(links) == 1 and links[0].startswith("https://t.me/")
        else t("Open the link in any browser. The code is <code>%(code)s</code>", code=code)
        if links
        else t("The code is <code>%(code)s</code>", code=code),
        Markup("{}").format(links[0]) if links else "",
        lines(t("Who uses Telegram can press this link instead:"), Markup("{}").format(links[1]))
        if len(links) > 1
        else "",
        small(
            t(
                "Valid once, until the end of %(day)s. Please pass this message on to that person "
                "only.",
                day=t.date(last_day(until)),
            )
        ),
    )
