"""Invitations on paper: a slip for each person, to be cut out, with a QR code that opens it."""

from collections.abc import Sequence
from datetime import datetime
from io import BytesIO
from itertools import groupby

import segno
from markupsafe import Markup

from handlers.documents.paper.typesetting import Data, typeset_pdf
from handlers.people.invitation_files import WaysIn
from handlers.people.invitation_view import format_invitee_name, is_unnamed
from handlers.toolkit.formatting import address_as_comrade, role_name
from handlers.toolkit.i18n import Translator, choose_translator
from models.people.actions.bulk_invitations import InvitedPerson
from models.people.rules.invitation_expiry import get_last_valid_day

MASK = 3
"""A fixed QR mask: cameras read any, and choosing the best took four fifths of the time."""


def build_invitation_slips(made: Sequence[InvitedPerson], ways: WaysIn, now: datetime) -> bytes:
    """Build the PDF, eight slips a page. Each cluster starts a page, so its head gets one pile."""
    t = choose_translator(cluster=made[0] if made else None)
    clusters = [
        {"name": name, "slips": [_make_slip(invitee, ways) for invitee in group]}
        for name, group in groupby(made, key=lambda invitee: invitee.cluster_name)
    ]
    data = {"lang": t.locale, "title": t("Invitations"), "clusters": clusters}
    return typeset_pdf("slips.typ", data, now)


def _make_slip(invitee: InvitedPerson, ways: WaysIn) -> Data:
    t = choose_translator(cluster=invitee)
    links = ways.make_links(invitee.code, invitee.locale)
    name = invitee.speaker.name
    return {
        "place": invitee.place,
        "name": format_invitee_name(name, t) if is_unnamed(name) else address_as_comrade(name, t),
        "purpose": t("Code for online self-scoring and voting"),
        "role": role_name(invitee.speaker.role, t),
        "code": invitee.code,
        "how": _explain_slip(ways, t),
        "until": t(
            "Valid for one use, until the end of %(day)s. For this person only.",
            day=t.date(get_last_valid_day(invitee.until)),
        ),
        "qr": make_qr_code(links[0]) if links else None,
    }


def _explain_slip(ways: WaysIn, t: Translator) -> Markup:
    """Say how to use the QR code, which holds the first link, and name the other bots."""
    links = ways.make_links("")
    if not links:
        return Markup()
    first, *others = (link.partition("://")[2].partition("?")[0] for link in links)
    if ways.page:
        how = t(
            "Scan it with the phone's camera, or open %(address)s and type the code.",
            address=ways.page.partition("://")[2],
        )
    elif ways.zalo:
        how = t(
            "Scan it with Zalo, or open %(address)s. Then send the bot the code.", address=first
        )
    else:
        how = t("Scan it, or open t.me/%(bot)s in Telegram and send the code.", bot=ways.bot_name)
    if not others:
        return how
    return Markup(" ").join((how, t("Or send the code to %(bots)s", bots=", ".join(others))))


def make_qr_code(link: str) -> Data:
    """Return a QR code as an SVG path, with a rectangle for each run of dark squares."""
    squares = segno.make(link, error="m", micro=False, mask=MASK).matrix
    steps = []
    for y, row in enumerate(squares):
        x = 0
        for dark, run in groupby(row):
            length = len(list(run))
            if dark:
                steps.append(f"M{x} {y}h{length}v1h-{length}z")
            x += length
    return {"path": " ".join(steps), "side": len(squares)}


def render_qr_picture(link: str) -> bytes:
    """Draw a link as a PNG that is scanned from a screen."""
    picture = BytesIO()
    segno.make(link, error="m", micro=False).save(picture, kind="png", scale=10)
    return picture.getvalue()
