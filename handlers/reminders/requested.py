"""List, cancel and deliver the reminders that people have asked for."""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from markupsafe import Markup

from handlers.reminders.duty_view import (
    NO_NAMES,
    format_duty_deadline,
    make_duty_button,
    name_shared_duty,
)
from handlers.reminders.meeting_reminder import name_meeting
from handlers.reminders.reminders_view import format_snoozed
from handlers.reminders.timing_view import name_offset, name_rhythm, say_how_to_stop
from handlers.toolkit import on
from handlers.toolkit.formatting import quote
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import join_parts
from handlers.toolkit.navigation import home_button, make_home_row
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from handlers.toolkit.turn import Turn
from models.people.queries.delivery_settings import (
    find_quiet_hours_ends,
    is_anybody_only_notified,
    is_reached,
)
from models.people.queries.members import list_member_units, list_representatives, map_unit_names
from models.reminders.actions import requested as act
from models.reminders.queries import list_all_duties, load_own_duties, load_snapshots
from models.reminders.requested import (
    UNDATED,
    Addressees,
    Matter,
    PendingReminder,
)
from models.reminders.rules.timing import Rhythm, Timing, restore_timing
from models.shared.dates import count_days_between
from models.shared.duties import DutyKind
from models.shared.text import fold_text
from models.year.queries.named_reviews import load_review_date

_ABOUT_SHEET = re.compile(r"\b(?:tu cham|cham (?:diem|tiep)|bang diem|nop bang|so lieu)\b")


def format_reminder_time(turn: Turn, at: datetime) -> str:
    """Format hour, weekday and date, by which a misread time is noticed."""
    if at == UNDATED:
        return turn.t("(waits for a date)")
    return f"{turn.t.time(at)} {turn.t.day(at, turn.now)}"


def promise_reminder(turn: Turn, at: datetime) -> tuple[Markup, list[Button]]:
    """Say when a reminder comes; if nothing would alert the person, say that and offer a way."""
    t = turn.t
    when = format_reminder_time(turn, at)
    if turn.by_zalo or is_reached(turn.session, turn.me.person_id):
        return format_snoozed(at, t, turn.now), []
    warning = t(  # a leading ⚠️ would mark a refusal, whose text stays in the page's box
        "🔕 Saved, but you have no notifications set up. At <b>%(when)s</b> the reminder will only "
        "appear on this page.",
        when=when,
    )
    set_up = button(t("Notifications"), "bells.show", role="notice")
    return warning, [set_up] if turn.installation.notifier_contacts else []


def _name_timing(turn: Turn, timing: Timing) -> Markup:
    if isinstance(timing, Rhythm):
        return name_rhythm(timing, turn.t)
    review = load_review_date(turn.session, timing.cluster, timing.year, timing.step, turn.now)
    return name_offset(timing, review, turn.now, turn.t)


def explain_timing(turn: Turn, timing: Timing | None, at: datetime, *, is_for_units: bool) -> str:
    """Say how a standing reminder that is first due `at` goes on; nothing for any other."""
    if timing is None:
        return ""
    t = turn.t
    name = _name_timing(turn, timing)
    if not isinstance(timing, Rhythm):
        return t("%(distance)s. If that date moves, so does the reminder.", distance=name)

    second = t.day(timing.find_next(at, on_working_days=is_for_units), turn.now)
    if is_for_units:
        name = t("%(rhythm)s, avoiding days off", rhythm=name)
    return t("%(rhythm)s. The one after that: %(day)s.", rhythm=name, day=second)


def say_where_words_are(turn: Turn) -> str:
    """Tell a user of the page that mail and push will not carry her words."""
    if not (turn.by_page and is_anybody_only_notified(turn.session, [turn.me.person_id])):
        return ""
    return turn.t("Emails and notifications give only the time; the text stays on this page.")


def say_if_words_are_linked(turn: Turn, addressees: Addressees) -> str:
    """Tell the head if somebody whom she reminds will get a link in place of her words."""
    people = [
        speaker.person_id
        for speaker in list_representatives(turn.session, addressees.cluster, turn.today)
        if speaker.unit_id and speaker.person_id != turn.me.person_id
        if not addressees.units or speaker.unit_id in addressees.units
    ]
    if not is_anybody_only_notified(turn.session, people):
        return ""
    return turn.t("Mail and notifications only link to these words.")


def make_list_button(turn: Turn) -> Button:
    """Make the button that opens the person's reminders."""
    return button(turn.t("Upcoming reminders"), "reminders.pending")


def join_unit_names(turn: Turn, unit_ids: Iterable[int]) -> str:
    """List the short names of units."""
    names = map_unit_names(turn.session, sorted(unit_ids), turn.today)
    return ", ".join(short_name for _, short_name in names.values())


def describe_addressees(turn: Turn, addressees: Addressees) -> Markup:
    """Say which units a scheduled reminder is for, and of which duties it reminds them."""
    t = turn.t
    if addressees.meeting:
        meeting = name_meeting(turn, addressees.cluster, addressees.meeting)
        if not meeting:
            return t("No unit is left to remind.")
        return t("To all units, about the meeting: %(meeting)s", meeting=meeting)

    names = join_unit_names(turn, addressees.units)
    if not (addressees.things or addressees.matter):
        return t("To: %(names)s", names=names or t("all units"))
    if addressees.matter:
        what = _name_owed_matter(turn, addressees.matter)
    else:
        what = _name_duties(turn, addressees.cluster, addressees.things)
    if not what:
        return t("No unit is left to remind.")
    if names:
        return t("To %(names)s, if this is still unfinished: %(what)s", names=names, what=what)
    return t("To the units that have not finished by then: %(what)s", what=what)


def _name_owed_matter(turn: Turn, matter: Matter) -> Markup:
    t = turn.t
    return {
        Matter.BALLOT: t("casting their vote"),
        Matter.INVITATION: t("answering the invitation"),
        Matter.CROSS: t("their cross-scoring"),
        Matter.AGREEMENT: t("signing the agreement"),
        Matter.REPORT: t("their report or sheet"),
        Matter.SHEET: t("their sheet"),
        Matter.ANY: t("their sheet, or another open task"),
    }[matter]


def _name_duties(turn: Turn, cluster_id: int, things: Sequence[str]) -> Markup:
    duties = list_all_duties(turn.session, [cluster_id], turn.now)
    owed = (name_shared_duty(duty, turn.t) for duty in duties if duty.thing in things)
    replies = (
        turn.t("Reply to the invitation: %(title)s", title=duty.about["title"])
        for duty in duties
        if duty.missing_reply in things
    )
    return Markup("; ").join(dict.fromkeys((*owed, *replies)))


def describe_outcome(
    turn: Turn, cluster_id: int, matter: str, units: Sequence[int] | None
) -> Markup:
    """Say of what and which units were reminded; `units` is None if the right was lost."""
    if units is None:
        outcome = turn.t("It was not sent, because you no longer hold that office.")
    elif units:
        people = list_representatives(turn.session, cluster_id, turn.today)
        notified = {person.unit_id for person in people if person.has_notifications}
        reached = [unit_id for unit_id in units if unit_id in notified]
        missed = [unit_id for unit_id in units if unit_id not in notified]
        outcome = join_lines(
            reached
            and turn.t(
                "The reminder is on its way to: %(names)s", names=join_unit_names(turn, reached)
            ),
            missed
            and turn.t(
                "⚠️ Notifications do not reach: %(units)s.", units=join_unit_names(turn, missed)
            ),
        )
    else:
        outcome = turn.t("No unit is left to remind.")
    return join_lines(outcome, matter and quote(matter))


def warn_of_delivery(turn: Turn, addressees: Addressees, at: datetime) -> Markup:
    """Name the units that no reminder alerts, and say if quiet hours will delay it."""
    t = turn.t
    cluster_id = addressees.cluster
    book = load_snapshots(turn.session, [cluster_id], turn.now)[cluster_id]
    members = list_member_units(turn.session, cluster_id, turn.today)
    units = set(addressees.units or (unit.unit_id for unit in members))
    if addressees.things:
        owing = {duty.unit_id for duty in book.duties if duty.is_among(addressees.things)}
        units = owing.intersection(addressees.units or owing)
    people = [person for person in book.people if person.unit_id in units]
    unreached = units - {person.unit_id for person in people if person.has_notifications}
    ends = find_quiet_hours_ends(turn.session, [person.person_id for person in people], at)
    return join_lines(
        unreached
        and t("⚠️ Notifications do not reach: %(units)s.", units=join_unit_names(turn, unreached)),
        max(ends.values(), default=at) > at
        and t("Anyone in quiet hours will get it in the morning."),
    )


def describe_matter(turn: Turn, reminder: PendingReminder) -> str:
    """Say what a waiting reminder is about and whom it is for, to a person who may cancel it."""
    if reminder.is_snooze:
        return turn.t("To-do list")
    whom = describe_addressees(turn, reminder.addressees) if reminder.addressees else ""
    timing = _name_timing(turn, reminder.timing) if reminder.timing else ""
    return join_parts(to_plain_text(reminder.text, 100), timing, to_plain_text(whom, 150))


@on.act("reminders.cancel", idempotent=True, light=True)
def cancel_reminder(turn: Turn, letter_id: int) -> Screen:
    """Cancel one of the person's reminders, and answer with a receipt instead of the list.

    In Zalo the next reminder would take over this one's reply letter, and a repeat would cancel it.
    """
    reminder = act.cancel_reminder(turn.session, turn.me, letter_id, turn.now)
    what = describe_matter(turn, reminder)
    if reminder.at == UNDATED:
        notice = turn.t("✅ The reminder is cancelled: %(what)s", what=what)
    else:
        when = format_reminder_time(turn, reminder.at)
        notice = turn.t("✅ The reminder at %(when)s is cancelled: %(what)s", when=when, what=what)
    if isinstance(reminder.timing, Rhythm):
        notice = join_lines(notice, turn.t("It will not repeat."))
    rows = ((make_list_button(turn),), make_home_row(turn.t))
    return Screen(notice, rows, notice=notice, route="reminders.pending")


def _name_reminder(turn: Turn, at: datetime) -> Markup:
    return turn.t("⏰ Your reminder for %(when)s", when=format_reminder_time(turn, at))


def _describe_standing(turn: Turn, params: Mapping[str, Any]) -> str:
    """Say below a delivered reminder when its series comes next, or which review it is for."""
    if "next" in params:
        day = turn.t.day(datetime.fromisoformat(params["next"]), turn.now)
        return join_lines(turn.t("Next reminder: %(day)s.", day=day), say_how_to_stop(turn.t))
    timing = restore_timing(params.get("timing", {}))
    return turn.t("As requested: %(timing)s.", timing=_name_timing(turn, timing)) if timing else ""


@on.letter("own-reminder", daytime=True)
def write_own_reminder(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Bring a person's own words back. Mail and push only say where they are."""
    t = turn.t
    title = _name_reminder(turn, datetime.fromisoformat(params["promised"]))
    lines = [quote(params["text"])]
    rows = [make_home_row(t)]
    written = datetime.fromisoformat(params.get("written", turn.now.isoformat()))
    if count_days_between(written, turn.now):  # her “mai” counts from that day
        lines.append(t("You set this on %(day)s.", day=t.day(written, turn.now)))
    if _ABOUT_SHEET.search(fold_text(params["text"])):
        duties = load_own_duties(turn.session, turn.me, turn.now)
        if sheet := next((duty for duty in duties if duty.kind is DutyKind.SHEET), None):
            lines += [name_shared_duty(sheet, t), format_duty_deadline(sheet, turn.now, t)]
            rows.insert(0, (make_duty_button(sheet, NO_NAMES, t, first=True),))
    return compose(
        Layout(title, body=join_lines(*lines, _describe_standing(turn, params))),
        tuple(rows),
        letter=LetterParts(
            matter=t("%(reminder)s. Open the web app to read it", reminder=title),
            link=button(t("Read the reminder"), "reminders.pending", style="primary"),
        ),
    )


@on.letter("units-reminder")
def write_units_receipt(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell who scheduled a reminder which units it went to; a failure or a new owner alerts."""
    t = turn.t
    units = params["reminded"]
    duties = _name_duties(turn, params["cluster"], params["things"]).striptags() if units else ""
    if units and "of_meeting" in params:
        duties = name_meeting(turn, params["cluster"], params["of_meeting"]).striptags()
    title = _name_reminder(turn, datetime.fromisoformat(params["promised"]))
    body = describe_outcome(turn, params["cluster"], params["text"] or duties, units)
    if units is None and "is_late" in params:
        reason = t(
            "Not sent, because the system was down. Please check its dates and set it again."
        )
        body = join_lines(reason, quote(params["text"]))
    if "is_overtaken" in params:
        reason = t("Not sent, because the date it refers to has passed.")
        body = join_lines(reason, params["text"] and quote(params["text"]))

    is_inherited = "is_inherited" in params
    origin = is_inherited and t("An earlier office holder set this reminder. It is yours now.")
    layout = Layout(title, body=join_lines(origin, body, _describe_standing(turn, params)))
    return compose(
        layout,
        ((home_button(t),),),
        letter=LetterParts(silent=units is not None and not is_inherited),
    )
