"""Screens and letters of announcements as the units read them."""

from collections.abc import Iterator
from dataclasses import replace

from handlers.toolkit.formatting import address_as_comrade, office_name, quote
from handlers.toolkit.forms_view import fact
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import collect, make_rows
from handlers.toolkit.navigation import home_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    File,
    LetterParts,
    Rows,
    Screen,
    button,
    compose,
    join_paragraphs,
    to_plain_text,
)
from models.announcements.queries import Announced, Confirmed, ListedAnnouncement, make_unread_key
from models.people.rules.features import Feature
from models.people.tables import Office
from models.shared.topic_names import make_announcement_topic

PER_PAGE = 5
LABEL_LENGTH = 32


# -- the list ---------------------------------------------------------------------------------


def render_list(
    cluster_id: int,
    cluster_name: str,
    rows: tuple[ListedAnnouncement, ...],
    page: int,
    t: Translator,
    *,
    may_run: bool,
    sees_all: bool,
    features: frozenset[Feature],
) -> Screen:
    """List the announcements, the newest first, and the activities among these `features`."""
    pager = select_page(rows, page, PER_PAGE, "announce.list", cluster_id)
    layout = Layout(
        t("Announcements, activities"),
        context=cluster_name,
        body="" if rows else t("There is no announcement yet."),
        entries=tuple(_make_entry(listed, t, sees_all=sees_all) for listed in pager.rows),
        section=t("Announcements"),
    )
    new = button(t("✍️ New announcement"), "announce.new", cluster_id, style="primary")
    optional = {
        Feature.MOVEMENTS: (t("Movements"), "movement.list"),
        Feature.REGISTRATION: (t("Registration and targets"), "registration.year"),
        Feature.CONSULTATION: (t("Comments on drafts"), "consult.list"),
        Feature.PRACTICES: (t("Good practices"), "practice.list"),
    }
    places = [place for feature, place in optional.items() if feature in features]
    places.append((t("Questions and replies"), "ask.list"))
    if may_run:
        places.append((t("Optional features"), "features.list"))
    links = (button(*place, cluster_id, role="menu") for place in places)
    buttons = make_rows(may_run and new, *pager.turning, *links, home_button(t))
    return compose(layout, buttons, route=pager.route)


def _make_entry(listed: ListedAnnouncement, t: Translator, *, sees_all: bool) -> Entry:
    title = format_title(listed.said, listed.file_name)
    if listed.withdrawn:
        status = Status(t("It is withdrawn"))
    elif sees_all:
        label = t("%(done)s/%(all)s units have confirmed", done=listed.confirmed, all=listed.units)
        status = Status(label, "good" if listed.confirmed == listed.units else "waiting")
    elif listed.mine:
        status = Status(t("Receipt not confirmed"), "waiting")
    else:
        status = Status(t("Receipt confirmed"), "good")
    return Entry(
        title,
        status=status,
        note=t.date(listed.at),
        to=pack("announce.show", listed.announcement_id),
        short=to_plain_text(f"{t.day(listed.at)} · {title}", LABEL_LENGTH),
    )


def format_title(text: str, file_name: str) -> str:
    """Return an announcement's title for lists: its first line, or else its file's name."""
    return to_plain_text(text.splitlines()[0] if text else file_name, 60)


# -- what a unit reads ------------------------------------------------------------------------


def lay_out_announcement(announcement: Announced, t: Translator, *entries: Entry) -> Layout:
    """Lay out an announcement as every reader gets it; a withdrawn one shows only the reason."""
    if announcement.withdrawn_at is not None:
        sentence = t(
            "The announcement “%(title)s” of %(sent)s was withdrawn at %(when)s. Reason:",
            title=format_title(announcement.said, announcement.file_name),
            sent=t.date(announcement.at),
            when=t.moment(announcement.withdrawn_at),
        )
        title = t("Announcement withdrawn · %(cluster)s", cluster=announcement.cluster_name)
        return Layout(
            title,
            body=join_paragraphs(sentence, quote(announcement.withdrawn_why)),
            section=t("Announcements"),
        )
    corrected_at = announcement.corrected_at
    status = (
        Status(t("Corrected at %(when)s", when=t.moment(corrected_at))) if corrected_at else None
    )
    return Layout(
        t("Announcement · %(cluster)s", cluster=announcement.cluster_name),
        context=t(
            "%(office)s: %(who)s, %(when)s",
            office=office_name(Office.HEAD, announcement.cluster_kind, t),
            who=address_as_comrade(announcement.by, t),
            when=t.moment(announcement.at),
        ),
        status=status,
        body=announcement.said,
        entries=collect(
            bool(announcement.file_name) and fact(t("Attached"), announcement.file_name), *entries
        ),
        section=t("Announcements"),
    )


def render_letter(
    announcement: Announced, units: tuple[int, ...], t: Translator, *, again: bool = False
) -> Screen:
    """Render the announcement as a letter, with the button that confirms its receipt."""
    if not again:
        question = t("Please press “Received” so that the sender knows.")
    elif announcement.corrected_at:
        question = t(
            "The announcement has been corrected; the unit has not confirmed the new text yet."
        )
    else:
        question = t(
            "Reminder: the unit has not confirmed that it has received this announcement yet."
        )
    return compose(
        replace(lay_out_announcement(announcement, t), question=question),
        (make_confirm_row(announcement, t), *list_file_rows(announcement, t)),
        letter=LetterParts(
            matter=question if again else t("An announcement waits to be read"),
            link=button(t("Announcement"), "announce.show", announcement.announcement_id),
            tells=_list_duties(announcement, units, t),
        ),
    )


def _list_duties(
    announcement: Announced, units: tuple[int, ...], t: Translator
) -> tuple[tuple[str, str], ...]:
    """Return the key and the label of each unit's duty to confirm."""
    label = str(
        t("Received: “%(title)s”", title=format_title(announcement.said, announcement.file_name))
    )
    return tuple(
        (make_unread_key(announcement.cluster_id, announcement.announcement_id, unit_id), label)
        for unit_id in units
    )


def render_updated_letter(
    announcement: Announced, owing: tuple[int, ...], mine: tuple[Confirmed, ...], t: Translator
) -> Screen:
    """Render the letter again after it was confirmed, corrected or withdrawn.

    `owing` are the reader's units that have yet to confirm.
    """
    layout = lay_out_announcement(announcement, t, *_list_confirmations(mine, t))
    if announcement.withdrawn_at is not None:
        return compose(layout)
    rows = make_rows(
        bool(owing) and make_confirm_row(announcement, t), *list_file_rows(announcement, t)
    )
    return compose(layout, rows, letter=LetterParts(tells=_list_duties(announcement, owing, t)))


def make_confirm_row(announcement: Announced, t: Translator) -> tuple[Button, ...]:
    """Make the row with the button that confirms receipt."""
    return (
        button(t("✅ Received"), "announce.seen", announcement.announcement_id, style="primary"),
    )


def list_file_rows(announcement: Announced, t: Translator) -> Rows:
    """Return the row that opens the attachment; none without one, or after a withdrawal."""
    if not announcement.sha256 or announcement.withdrawn_at is not None:
        return ()
    return (
        (button(t("Open the file"), "announce.file", announcement.announcement_id, role="link"),),
    )


def render_announcement(
    announcement: Announced, mine: tuple[Confirmed, ...], me: int, t: Translator
) -> Screen:
    """Show an announcement to a member. `mine` are the confirmations of their units."""
    is_settled = (
        any(confirmation.person_id == me for confirmation in mine)
        or announcement.withdrawn_at is not None
    )
    return compose(
        lay_out_announcement(announcement, t, *_list_confirmations(mine, t)),
        make_rows(
            not is_settled and make_confirm_row(announcement, t),
            *list_file_rows(announcement, t),
            (make_list_button(announcement.cluster_id, t), home_button(t)),
        ),
        route=pack("announce.show", announcement.announcement_id),
        topic=make_announcement_topic(announcement.announcement_id),
    )


def make_list_button(cluster_id: int, t: Translator) -> Button:
    """Make the button back to the list of announcements."""
    return button(t("◀️ All announcements"), "announce.list", cluster_id, role="back")


def _list_confirmations(confirmations: tuple[Confirmed, ...], t: Translator) -> Iterator[Entry]:
    for confirmation in confirmations:
        who = address_as_comrade(confirmation.name, t)
        when = t.moment(confirmation.at)
        yield Entry(t("✅ Received: %(who)s, %(when)s", who=who, when=when))


def make_attachment(announcement: Announced, t: Translator) -> File:
    """Return the file for sending: a picture as a photo, anything else as a document."""
    return File(
        announcement.file_name,
        stored=announcement.sha256,
        kind="photo" if announcement.file_kind == "image" else "document",
        caption=t("Announcement · %(cluster)s", cluster=announcement.cluster_name),
    )
