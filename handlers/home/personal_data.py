"""What is kept of a person as a workbook: handed out to whoever asks for their own data."""

from datetime import datetime

from handlers.documents.listbook.layout import Column, Listing
from handlers.documents.listbook.writing import Writer
from handlers.home.personal_view import SUBJECTS, fate, seat, stays, way
from handlers.i18n import Translator
from handlers.reminders.ringing import ABOUT
from models.personal import Dossier


def personal_workbook(found: Dossier, now: datetime, t: Translator) -> bytes:
    """Who the person is to the bot, what they were sent, what they did, and what stays."""
    writer = Writer()
    asked = str(t("As of %(now)s, on request (Law 91/2025/QH15).", now=t.moment(now)))
    sheet = (Column(str(t("What")), "what", width=30), Column(str(t("Kept")), "kept", width=80))
    writer.list(
        Listing(str(t("Personal data")), asked, sheet),
        [{"what": str(what), "kept": str(kept)} for what, kept in _kept(found, t)],
    )
    sent = (
        Column(str(t("When")), "at", width=22),
        Column(str(t("About")), "about", width=34),
        Column(str(t("What became of it")), "fate", width=44),
    )
    writer.list(
        Listing(str(t("Messages")), str(t("Their words stand in your chat.")), sent),
        [
            {
                "at": t.moment(each.made_at),
                "about": str(t(ABOUT.get(each.kind, "Things to do"))),
                "fate": str(fate(each, now, t).unescape()),
            }
            for each in found.messages
        ],
    )
    return writer.finish()


def _kept(found: Dossier, t: Translator) -> list[tuple[str, str]]:
    """A line for each thing, in words."""
    quiet = f"{found.quiet[0]}:00 – {found.quiet[1]}:00"
    rows = [
        (t("Name"), found.name),
        (t("Language, time zone, quiet hours"), f"{found.locale}, {found.zone}, {quiet}"),
        *((t("Represents"), seat(each, t).unescape()) for each in found.seats),
        *((t("Way in"), f"{way(each, t).unescape()} ({each.number})") for each in found.ways),
        *(
            (t("Browser"), f"{kind}: {t.moment(made)} – {t.moment(seen)}")
            for kind, made, seen in found.devices
        ),
        *(
            (t("Address for short texts"), f"{kind}: {address}")
            for kind, address in found.addresses
        ),
        *([(t("PIN"), t("chosen; only its hash is kept"))] if found.has_pin else []),
        *(
            (t("Done for units"), f"{t(SUBJECTS[each.subject])}: {each.count}")
            for each in found.work
        ),
        (t("What stays on request to delete"), stays(found, t).unescape()),
    ]
    return [(str(what), str(kept)) for what, kept in rows]
