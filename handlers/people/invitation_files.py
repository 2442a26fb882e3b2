"""Files with many people's invitation codes: a workbook, or messages to forward."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from handlers.documents.list_workbook.layout import DAY, ListColumn, Listing
from handlers.documents.list_workbook.writing import Writer
from handlers.people.invitation_view import (
    format_invitation,
    format_invitee_name,
    list_invitation_links,
)
from handlers.toolkit.formatting import role_name
from handlers.toolkit.i18n import choose_translator
from handlers.toolkit.screen import join_paragraphs
from handlers.toolkit.turn import Turn
from models.people.actions.bulk_invitations import InvitedPerson
from models.people.rules.invitation_expiry import get_last_valid_day
from models.people.tables import AddressKind

SEPARATOR = "-" * 40
"""Stands between two messages, so that none is forwarded with a part of the next."""


@dataclass(frozen=True, slots=True)
class WaysIn:
    """The page and the bots at which codes can be used; each may be missing."""

    page: str
    bot_name: str
    zalo: str
    """The link that opens the chat in Zalo. It cannot carry a code."""
    language: str = ""
    """The language of the invitations, where they all have the same."""

    def make_links(self, code: str, language: str = "") -> list[str]:
        """Return the links that open the invitation with this code, in its language."""
        return list_invitation_links(
            code, self.page, self.bot_name, self.zalo, language or self.language
        )


def get_zalo_link(contacts: Mapping[str, str]) -> str:
    """Return the link to the Zalo bot or else the Official Account; empty if there is neither."""
    return contacts.get(AddressKind.ZALO_BOT) or contacts.get(AddressKind.ZALO_OA, "")


def find_ways_in(turn: Turn) -> WaysIn:
    """Return where the codes that are made in this turn can be used."""
    return WaysIn(
        turn.installation.page,
        turn.installation.bot_name,
        get_zalo_link(turn.installation.notifier_contacts),
        turn.t.locale,
    )


def build_invitations_workbook(made: Sequence[InvitedPerson], ways: WaysIn) -> bytes:
    """Build a workbook with a row for each person, in the language of their cluster."""
    t = choose_translator(cluster=made[0] if made else None)
    columns = (
        ListColumn(str(t("Cluster")), "cluster", width=30),
        ListColumn(str(t("Unit")), "unit", width=34),
        ListColumn(str(t("Name")), "name", width=26),
        ListColumn(str(t("Role")), "role", width=20),
        ListColumn(str(t("Code")), "code", width=15),
        ListColumn(str(t("Valid until the end of")), "until", DAY, width=14),
        ListColumn(str(t("Link")), "link", width=44),
        ListColumn(str(t("Message to forward")), "message", width=60, printed=False),
    )
    guide = t(
        "Each code works once, and only for the person in its row. The codes are not stored "
        "anywhere else."
    )
    entries = [
        {
            "cluster": invitee.cluster_name,
            "unit": invitee.place,
            "name": format_invitee_name(invitee.speaker.name, t),
            "role": str(role_name(invitee.speaker.role, t)),
            "code": invitee.code,
            "until": get_last_valid_day(invitee.until),
            "link": "\n".join(ways.make_links(invitee.code, invitee.locale)),
            "message": format_plain_invitation(invitee, ways),
        }
        for invitee in made
    ]
    writer = Writer()
    writer.list(Listing(str(t("Invitations")), str(guide), columns), entries)
    return writer.finish()


def build_invitations_text(made: Sequence[InvitedPerson], ways: WaysIn) -> bytes:
    """Join the messages into one text file, to be copied into Zalo or an e-mail."""
    return (
        f"\n\n{SEPARATOR}\n\n".join(
            format_plain_invitation(invitee, ways) for invitee in made
        ).encode()
        + b"\n"
    )


def format_plain_invitation(person: InvitedPerson, ways: WaysIn) -> str:
    """Format the message that is forwarded to one person, without markup."""
    t = choose_translator(cluster=person)
    links = ways.make_links(person.code, person.locale)
    text = format_invitation(person.speaker, person.place, person.code, links, person.until, t)
    purpose = t(
        "%(cluster)s invites you to take part in self-scoring and voting online.",
        cluster=person.cluster_name,
    )
    return "\n".join(line.striptags() for line in join_paragraphs(purpose, text).split("\n"))
