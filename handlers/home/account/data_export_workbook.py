"""The workbook with all data about a person, who gets it on request."""

from datetime import datetime

from handlers.documents.list_workbook.layout import ListColumn, Listing
from handlers.documents.list_workbook.writing import Writer
from handlers.home.account.data_export_view import (
    SUBJECTS,
    describe_delivery,
    describe_login,
    describe_retained_data,
    describe_seat,
)
from handlers.reminders.letters import find_letter_subject
from handlers.toolkit.i18n import Translator
from models.personal_data import PersonalData


def build_personal_workbook(personal_data: PersonalData, now: datetime, t: Translator) -> bytes:
    """Build a workbook of the person's details, messages and work, and of what is retained."""
    writer = Writer()
    subtitle = str(t("As of %(now)s, on request (Law 91/2025/QH15).", now=t.moment(now)))
    sheet = (
        ListColumn(str(t("What")), "what", width=30),
        ListColumn(str(t("Kept")), "kept", width=80),
    )
    writer.list(
        Listing(str(t("Personal data")), subtitle, sheet),
        [
            {"what": str(label), "kept": str(value)}
            for label, value in _list_details(personal_data, t)
        ],
    )
    sent = (
        ListColumn(str(t("When")), "at", width=22),
        ListColumn(str(t("About")), "about", width=34),
        ListColumn(str(t("What became of it")), "fate", width=44),
    )
    writer.list(
        Listing(str(t("Messages")), str(t("Their words stand in your chat.")), sent),
        [
            {
                "at": t.moment(message.made_at),
                "about": str(t(find_letter_subject(message.kind))),
                "fate": str(describe_delivery(message, now, t).unescape()),
            }
            for message in personal_data.messages
        ],
    )
    return writer.finish()


def _list_details(dossier: PersonalData, t: Translator) -> list[tuple[str, str]]:
    """List the person's stored details as labels and values."""
    quiet = f"{dossier.quiet[0]}:00 – {dossier.quiet[1]}:00"
    rows = [
        (t("Name"), dossier.name),
        (t("Language, time zone, quiet hours"), f"{dossier.locale}, {dossier.zone}, {quiet}"),
        *((t("Represents"), describe_seat(held, t).unescape()) for held in dossier.seats),
        *(
            (t("Way in"), f"{describe_login(login, t).unescape()} ({login.number})")
            for login in dossier.ways
        ),
        *(
            (t("Browser"), f"{kind}: {t.moment(made)} – {t.moment(seen)}")
            for kind, made, seen in dossier.devices
        ),
        *(
            (t("Address for short texts"), f"{kind}: {address}")
            for kind, address in dossier.addresses
        ),
        *((t("Address for papers"), address) for address in dossier.paper_addresses),
        *((t("Scheduled reminders"), f"{t.moment(at)}: {text}") for at, text in dossier.reminders),
        *([(t("PIN"), t("chosen; only its hash is kept"))] if dossier.has_pin else []),
        *(
            (t("Done for units"), f"{t(SUBJECTS[work.subject])}: {work.count}")
            for work in dossier.work
        ),
        (t("What stays on request to delete"), describe_retained_data(dossier, t).unescape()),
    ]
    return [(str(label), str(value)) for label, value in rows]
