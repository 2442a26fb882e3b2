"""The text of an invitation, which is forwarded unchanged."""

from collections.abc import Sequence
from datetime import datetime

from markupsafe import Markup, escape

from handlers.toolkit.formatting import address_as_comrade, role_name
from handlers.toolkit.i18n import Translator, choose_translator
from handlers.toolkit.screen import join_lines, join_paragraphs
from models.people.queries.members import Speaker
from models.people.rules.invitation_expiry import get_last_valid_day
from models.shared.text import is_placeholder_name

_TELEGRAM = "https://t.me/"
_ZALO = "https://zalo.me/"


def list_invitation_links(
    code: str, page: str, bot_name: str, zalo: str = "", language: str = ""
) -> list[str]:
    """List where a code is used: on the page at the address `page`, in Zalo, and in Telegram.

    The page's link names the invitation's `language`, unless the page opens in that anyway.
    """
    query = "" if language in ("", choose_translator().locale) else f"?lang={language}"
    links = [f"{page}/vao{query}#{code}"] if page else []
    if zalo:
        links.append(zalo)
    if bot_name:
        links.append(f"{_TELEGRAM}{bot_name}?start={code.replace('-', '')}")
    return links


def is_unnamed(name: str) -> bool:
    """Return whether the name is only a placeholder for a unit's representative."""
    return is_placeholder_name(name)


def format_invitee_name(name: str, t: Translator) -> str:
    """Return the name to show beside the unit's full name."""
    return str(t("The unit's representative")) if is_unnamed(name) else name


def _format_addressee(speaker: Speaker, place: str, t: Translator) -> Markup:
    name = address_as_comrade(speaker.name, t)
    role = role_name(speaker.role, t)
    if not place:
        return t("Invitation for %(who)s – %(role)s", who=name, role=role)
    if is_unnamed(speaker.name):
        return t(
            "Invitation for the representative of %(place)s (%(role)s)", place=place, role=role
        )
    return t("Invitation for %(who)s – %(role)s, %(place)s", who=name, role=role, place=place)


def _explain_code(links: Sequence[str], t: Translator) -> Markup:
    """Say what to do with a code at the first of its links."""
    if not links:
        return t("Your code is:")
    if links[0].startswith(_ZALO):
        return t("Open the link in Zalo, and send the bot only this code, not the whole message:")
    if links[0].startswith(_TELEGRAM):
        return t("Press the link, or send this code to the bot:")
    return t("Open the link in any browser. Your code is:")


def _offer_other_link(link: str, t: Translator) -> Markup:
    if link.startswith(_ZALO):
        return join_lines(t("Or send only the code to this bot in Zalo:"), escape(link))
    return join_lines(t("If you use Telegram, open this link instead:"), escape(link))


def format_invitation(
    who: Speaker, place: str, code: str, links: Sequence[str], until: datetime, t: Translator
) -> Markup:
    """Format an invitation: the person, the unit, the code, its links and its expiry."""
    return join_paragraphs(
        _format_addressee(who, place, t),
        join_lines(_explain_code(links, t), Markup("<code>{}</code>").format(code)),
        *map(escape, links[:1]),
        *(_offer_other_link(link, t) for link in links[1:]),
        (
            t(
                "Valid for one use, until the end of %(day)s. Please forward this message to that "
                "person only.",
                day=t.date(get_last_valid_day(until)),
            )
        ),
    )
