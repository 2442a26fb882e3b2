"""Screens on which office holders follow, correct and withdraw a sent announcement."""

from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.announcements.announcement_view import (
    format_title,
    lay_out_announcement,
    list_file_rows,
    make_confirm_row,
    make_list_button,
    render_announcement,
)
from handlers.toolkit.formatting import quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar, Status
from handlers.toolkit.layout_parts import count_units, make_rows
from handlers.toolkit.navigation import home_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, to_plain_text
from models.announcements.queries import Announced, AnnouncementRecipient, Reached, UnitDelivery
from models.shared.topic_names import make_announcement_topic

UNITS_PER_PAGE = 8


EXCERPT_LENGTH = 300


PEOPLE_NAMED = 4
"""People of a unit who are named one by one."""


def render_delivery_status(
    announcement: Announced,
    units: tuple[UnitDelivery, ...],
    page: int,
    now: datetime,
    t: Translator,
    *,
    may_remind: bool,
    mine: bool,
    may_run: bool = False,
) -> Screen:
    """Show office holders an announcement with its delivery to each unit.

    `mine` means that the reader has yet to confirm it for their own unit.
    """
    if announcement.withdrawn_at is not None:
        return render_announcement(announcement, (), 0, t)
    announcement_id = announcement.announcement_id
    pager = select_page(units, page, UNITS_PER_PAGE, "announce.show", announcement_id)
    done = sum(unit.confirmed for unit in units)
    pending = sum(unit.owes for unit in units)
    entries = (_make_delivery_entry(unit, now, t) for unit in pager.rows)
    layout = replace(
        lay_out_announcement(
            replace(announcement, said=to_plain_text(announcement.said, EXCERPT_LENGTH)),
            t,
            *entries,
        ),
        figure=count_units(done, len(units), t("units have confirmed receipt")),
        progress=ProgressBar(done, len(units)),
        footnote=_summarize_delivery(units, now, t),
    )
    remind = t.n("🔔 Remind %(count)s unit", "🔔 Remind %(count)s units", pending)
    rows = make_rows(
        mine and make_confirm_row(announcement, t),
        may_remind
        and bool(pending)
        and button(remind, "announce.remind", announcement_id, style="" if mine else "primary"),
        *pager.turning,
        len(announcement.said) > EXCERPT_LENGTH
        and button(t("Read the whole text"), "announce.read", announcement_id, role="link"),
        *list_file_rows(announcement, t),
        may_run
        and (
            button(t("Correct the text"), "announce.correct", announcement_id, role="link"),
            button(
                t("Take it back from the units"), "announce.withdraw", announcement_id, role="link"
            ),
        ),
        (make_list_button(announcement.cluster_id, t), home_button(t)),
    )
    return compose(layout, rows, route=pager.route, topic=make_announcement_topic(announcement_id))


def _make_keep_button(announcement: Announced, t: Translator) -> Button:
    label = t("◀️ Leave it as it is")
    return button(label, "announce.show", announcement.announcement_id, role="back")


def ask_correction(announcement: Announced, text: str, t: Translator) -> Screen:
    """Ask for the corrected text; once it is typed (`text`), show it for confirmation."""
    announcement_id = announcement.announcement_id
    question = (
        t("Is this the right text?") if text else t("Please type the whole text as it should read.")
    )
    footnote = (
        join_lines(
            t("The messages that the units have already received are changed to it."),
            t("To change the text, type it again."),
        )
        if text
        else t("Nothing is changed before it is confirmed on the next screen.")
    )
    layout = Layout(
        t("Correct the announcement"),
        body=quote(text or announcement.said) if text or announcement.said else "",
        question=question,
        footnote=footnote,
        placeholder=t("Text of the announcement"),
    )
    again = t("Correct, and ask all to confirm again")
    rows = make_rows(
        bool(text)
        and button(t("✅ Correct it"), "announce.amend", announcement_id, 0, style="primary"),
        bool(text) and button(again, "announce.amend", announcement_id, 1, role="link"),
        _make_keep_button(announcement, t),
    )
    return compose(
        layout,
        rows,
        route=pack("announce.correct", announcement_id),
        asks=pack("announce.corrected", announcement_id),
        kept={"correct": announcement_id, "text": text} if text else {},
    )


def ask_withdrawal_reason(announcement: Announced, why: str, t: Translator) -> Screen:
    """Ask for the reason; once it is typed (`why`), show it for confirmation."""
    announcement_id = announcement.announcement_id
    layout = Layout(
        t("Withdraw the announcement"),
        context=format_title(announcement.said, announcement.file_name),
        body=quote(why) if why else "",
        question="" if why else t("Please type the reason. Every unit will read it."),
        footnote=t("The messages that the units have received say then that it is withdrawn."),
        placeholder=t("Reason"),
    )
    confirm = button(layout.title, "announce.withdrawn", announcement_id, style="danger")
    return compose(
        layout,
        make_rows(bool(why) and confirm, _make_keep_button(announcement, t)),
        route=pack("announce.withdraw", announcement_id),
        asks=pack("announce.why", announcement_id),
        kept={"withdraw": announcement_id, "why": why} if why else {},
    )


def render_full_text(announcement: Announced, t: Translator) -> Screen:
    """Show the announcement's whole text."""
    announcement_id = announcement.announcement_id
    back = button(t("◀️ Back to the announcement"), "announce.show", announcement_id, role="back")
    rows = (*list_file_rows(announcement, t), (back, home_button(t)))
    return compose(
        lay_out_announcement(announcement, t), rows, route=pack("announce.read", announcement_id)
    )


def _make_delivery_entry(unit: UnitDelivery, now: datetime, t: Translator) -> Entry:
    """Return a row with the unit, its people, and the delivery to each of them."""
    if unit.left and not unit.confirmed:
        return Entry(unit.short_name, note=t("no longer in the cluster"))
    best = min(
        (person.reached for person in unit.people),
        key=list(Reached).index,
        default=Reached.NOT_JOINED,
    )
    people = [_format_person_delivery(person, now, t) for person in unit.people[:PEOPLE_NAMED]]
    if len(unit.people) > PEOPLE_NAMED:
        people.append(t("%(count)s others", count=len(unit.people) - PEOPLE_NAMED))
    status = {
        Reached.CONFIRMED: Status(t("Receipt confirmed"), "good"),
        Reached.DELIVERED: Status(t("It has arrived"), "waiting"),
        Reached.WAITING: Status(t("It waits to be sent"), "waiting"),
        Reached.FAILED: Status(t("It has not arrived"), "bad"),
    }.get(best, Status(t("It was not sent")))
    note = t.joined(people) if people else t("no representative")
    return Entry(unit.short_name, status=status, note=note)


def _summarize_delivery(units: tuple[UnitDelivery, ...], now: datetime, t: Translator) -> Markup:
    people = [person for unit in units for person in unit.people]

    def count(*wanted: Reached) -> int:
        return sum(person.reached in wanted for person in people)

    delayed_until = [
        person.at
        for person in people
        if person.reached is Reached.WAITING and person.at and person.at > now
    ]
    return join_lines(
        t(
            "Delivered to %(sent)s people, waiting %(waiting)s, not delivered %(failed)s.",
            sent=count(Reached.DELIVERED, Reached.CONFIRMED),
            waiting=count(Reached.WAITING),
            failed=count(Reached.FAILED, Reached.NOT_JOINED, Reached.JOINED_SINCE),
        ),
        delayed_until
        and t(
            "Who waits is in their quiet hours; the first gets it at %(when)s.",
            when=t.moment(min(delayed_until)),
        ),
    )


def _format_person_delivery(person: AnnouncementRecipient, now: datetime, t: Translator) -> Markup:
    if person.at is None:
        return {
            Reached.FAILED: t("%(name)s (not delivered)", name=person.name),
            Reached.JOINED_SINCE: t("%(name)s (joined after it was sent)", name=person.name),
        }.get(person.reached, t("%(name)s (has not joined)", name=person.name))
    when = t.moment(person.at)
    if person.reached is Reached.CONFIRMED:
        return t("%(name)s (confirmed at %(when)s)", name=person.name, when=when)
    if person.reached is Reached.DELIVERED:
        return t("%(name)s (delivered at %(when)s)", name=person.name, when=when)
    if person.at > now:
        return t("%(name)s (not before %(when)s)", name=person.name, when=when)
    return t("%(name)s (on its way)", name=person.name)
