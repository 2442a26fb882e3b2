"""Codes for many people, to be handed out: a list, or texts to be forwarded."""

from collections.abc import Sequence
from dataclasses import dataclass

from handlers.documents.listbook.layout import DAY, Column, Listing
from handlers.documents.listbook.writing import Writer
from handlers.i18n import translator
from handlers.people.invitation_view import invitation, links_of, name_invited
from handlers.screen import blocks
from handlers.words import role_name
from models.people.actions.inviting import Invited
from models.people.rules.invitation import last_day

CUT = "-" * 40
"""Between two texts: neither is sent with a piece of the next."""


@dataclass(frozen=True, slots=True)
class WaysIn:
    """Where codes can be used; either may be missing."""

    page: str = ""
    bot_name: str = ""

    def links(self, code: str) -> list[str]:
        """The addresses that open this very invitation."""
        return links_of(code, self.page, self.bot_name)


def invitations_list(made: Sequence[Invited], ways: WaysIn) -> bytes:
    """A workbook with a line for each person, in the language of their cluster."""
    t = translator(made[0].locale if made else None)
    columns = (
        Column(str(t("Cluster")), "cluster", width=30),
        Column(str(t("Unit")), "unit", width=34),
        Column(str(t("Name")), "name", width=26),
        Column(str(t("Takes part as")), "role", width=20),
        Column(str(t("Code")), "code", width=15),
        Column(str(t("Good until the end of")), "until", DAY, width=14),
        Column(str(t("Link")), "link", width=44),
        Column(str(t("Message to forward")), "message", width=60, printed=False),
    )
    guide = t(
        "Each code is good once, for the person in its line only. Codes are kept nowhere else."
    )
    entries = [
        {
            "cluster": each.cluster_name,
            "unit": each.place,
            "name": name_invited(each.speaker.name, t),
            "role": str(role_name(each.speaker.role, t)),
            "code": each.code,
            "until": last_day(each.until),
            "link": "\n".join(ways.links(each.code)),
            "message": message(each, ways),
        }
        for each in made
    ]
    writer = Writer()
    writer.list(Listing(str(t("Invitations")), str(guide), columns), entries)
    return writer.finish()


def invitations_text(made: Sequence[Invited], ways: WaysIn) -> bytes:
    """The messages one below the other, to be copied into Zalo or an e-mail."""
    return f"\n\n{CUT}\n\n".join(message(each, ways) for each in made).encode() + b"\n"


def message(each: Invited, ways: WaysIn) -> str:
    """What is forwarded to one person, without markup."""
    t = translator(each.locale)
    said = invitation(each.speaker, each.place, each.code, ways.links(each.code), each.until, t)
    purpose = t(
        "%(cluster)s invites you to its online self-scoring and voting.", cluster=each.cluster_name
    )
    return "\n".join(line.striptags() for line in blocks(purpose, said).split("\n"))
