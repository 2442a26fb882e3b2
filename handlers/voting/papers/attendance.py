"""The first part of a meeting's minutes: time, place, who attended, and the quorum."""

from datetime import datetime
from itertools import zip_longest

from markupsafe import Markup

from handlers.documents.paper.letterhead import BLANK
from handlers.documents.paper_content import (
    Column,
    Official,
    to_paper_text,
)
from handlers.meetings.rollcall_view import format_hour
from handlers.people.invitation_view import is_unnamed
from handlers.toolkit.formatting import capitalise, office_name
from handlers.toolkit.i18n import Translator
from handlers.voting.papers.signers import describe_member
from models.meetings.queries.rollcall import Roll, RollUnit
from models.meetings.rules import Span, count_peak_attendance, find_quorate_spans, split_guest_names
from models.meetings.tables import Reply
from models.people.tables import Office
from models.voting.queries.conferences.write_up_notes import WriteUpNotes
from models.voting.queries.outcome.minutes import Minutes


def add_attendance(paper: Official, state: Minutes, part: str, t: Translator) -> None:
    """Add the time, place, attendees and quorum under the part's Roman number."""
    roll = state.roll
    attendance = t(
        "representatives of %(present)s/%(all)s units that were invited.",
        present=len(roll.attended),
        all=len(roll.units),
    )
    paper.add_heading(f"{part}. {to_paper_text(t('TIME, PLACE AND ATTENDANCE'))}")
    paper.add_facts(
        [
            (t("Begun at"), format_long_moment(state.begun_at, t)),
            (t("Venue"), roll.place),
            (t("Chair of the meeting"), _describe_chair(state, t)),
            (t("Secretary of the meeting"), describe_member(state.secretary, t)),
            (t("In attendance"), to_paper_text(attendance)),
        ]
    )
    _add_attendees(paper, state, t)
    if roll.absent:
        absent = "; ".join(_describe_absence(unit, state.write_up, t) for unit in roll.absent)
        paper.say(t("Absent: %(units)s.", units=absent))
    paper.say(capitalise(describe_meeting_quorum(roll, t)))
    if arrivals := _list_arrivals_after_first_vote(state, t):
        paper.say(t("Arrived after voting had begun: %(units)s.", units="; ".join(arrivals)))


def _describe_chair(state: Minutes, t: Translator) -> str:
    """Name the chair and her office; leave dots while nobody has said who it was."""
    chair = describe_member(state.chair, t)
    if not chair or state.chair_office is None:
        return chair or BLANK * 4

    kind = state.issuing.kind
    office = to_paper_text(office_name(state.chair_office, kind, t))
    if state.is_chair_outgoing:
        office = to_paper_text(t("%(office)s of %(year)s", office=office, year=state.roll.year))
    if state.taken_over_at is None:
        return f"{chair} ({office})"

    earlier = t(
        "until %(when)s the %(office)s chaired",
        when=format_hour(state.taken_over_at, state.roll, t),
        office=office_name(Office.DEPUTY, kind, t),
    )
    return f"{chair} ({office}); {to_paper_text(earlier)}"


def _list_arrivals_after_first_vote(state: Minutes, t: Translator) -> list[str]:
    first_vote_at = state.first_vote_at
    return [
        f"{unit.name} ({format_hour(unit.stays[0].span.since, state.roll, t)})"
        for unit in state.roll.attended
        if first_vote_at and unit.stays[0].span.since > first_vote_at
        if not state.roll.is_entered_late(unit.stays[0].span.since)
    ]


def _add_attendees(paper: Official, state: Minutes, t: Translator) -> None:
    """Add who came: as a table if all are known by name, else as a list without empty places."""
    units = state.roll.attended
    people = [_name_attendees(unit, state) for unit in units]
    remarks = [_describe_attendance(unit, state, t) for unit in units]
    if not all(people):
        for unit, names, remark in zip(units, people, remarks, strict=True):
            named = "; ".join(to_paper_text(t("Mr/Ms %(name)s", name=name)) for name in names)
            unnamed = to_paper_text(t("A representative of %(unit)s", unit=unit.name))
            line = f"{unit.name}: {named}" if named else unnamed
            paper.say(f"- {line} ({'; '.join(remark.splitlines())})." if remark else f"- {line}.")
        return
    has_titles = all(", " in name for names in people for name in names)
    heading = t("Represented by") if has_titles else t("Who attended")
    columns = [
        Column(t("No."), 1.3, centred=True),
        Column(t("Unit"), 5.6 if any(remarks) else 7.7),
        Column(heading, 5.3 if any(remarks) else 7),
        *([Column(t("Remarks"), 3.8)] if any(remarks) else []),
    ]
    rows = [
        [str(number), unit.name, "\n".join(names), remark][: len(columns)]
        for number, (unit, names, remark) in enumerate(zip(units, people, remarks, strict=True), 1)
    ]
    if rows:
        paper.add_table(columns, rows)


def format_long_moment(moment: datetime, t: Translator) -> str:
    """Format a time with its date written out, as minutes give their start and end."""
    return f"{t.time(moment)}, {t.long_date(moment)}"


def describe_write_up(notes: WriteUpNotes, t: Translator) -> Markup:
    """Say when a meeting was written up and corrected, and who confirmed that."""
    days = t.joined([t.date(day) for day in notes.entered_on])
    sentences = [t("The meeting was written up afterwards, on %(days)s.", days=days)]
    if notes.corrected_on:
        days = t.joined([t.date(day) for day in notes.corrected_on])
        sentences.append(t("The write-up was corrected on %(days)s.", days=days))
    if notes.confirmers:
        sentences.append(t("Confirmed by: %(units)s.", units=t.joined(notes.confirmers)))
    elif notes.is_unconfirmed:
        sentences.append(t("No other unit has confirmed it."))
    return Markup(" ").join(sentences)


def _name_attendees(unit: RollUnit, state: Minutes) -> list[str]:
    """Name who stood for the unit, by the best evidence that there is."""
    officers = [member for member in (state.chair, state.secretary) if member.unit == unit.name]
    known = state.attendees.get(unit.unit_id, ())
    others = {officer.name: officer.title for officer in officers if officer.name}
    others |= {attendee.name: attendee.title for attendee in known}
    for people in (
        _name_roll_attendees(unit).splitlines(),
        [", ".join(filter(None, person)) for person in others.items()],
    ):
        if named := [person for person in people if not is_unnamed(person)]:
            return named
    return []


def _name_roll_attendees(unit: RollUnit) -> str:
    """Name everybody whom the roll call lists for the unit, once each, with their title."""
    return "\n".join(dict.fromkeys(person for stay in unit.stays for person in stay.people))


def _describe_attendance(unit: RollUnit, state: Minutes, t: Translator) -> str:
    """Say who is a substitute, and when a unit was there that was not there throughout."""
    is_announced = unit.reply is Reply.SUBSTITUTE and any(
        unit.delegate in split_guest_names(stay.name) for stay in unit.stays
    )
    remarks = [t("authorised")] if is_announced or unit.unit_id in state.units_with_stand_in else []
    if unit.late:
        remarks.append(t.n("%(count)s minute late", "%(count)s minutes late", unit.late))
    for stay, following in zip_longest(unit.stays, unit.stays[1:]):
        if stay.span.until is None:
            continue
        if following is None:
            remark = _describe_departure(unit, stay.span.until, state, t)
        else:
            remark = _describe_break(stay.span.until, following.span.since, state, t)
        if remark:
            remarks.append(remark)
    return "\n".join(map(to_paper_text, remarks))


def _describe_departure(
    unit: RollUnit, left_at: datetime, state: Minutes, t: Translator
) -> Markup | None:
    """Say when a unit left for good, without a time that was entered afterwards."""
    if state.roll.is_entered_late(left_at):
        return None if unit.left_at_closing else t("left early")
    left = format_hour(left_at, state.roll, t)
    if unit.left_at_closing:
        return t("present until the closing at %(when)s", when=left)
    return t("left early, at %(when)s", when=left)


def _describe_break(
    left_at: datetime, back_at: datetime, state: Minutes, t: Translator
) -> Markup | None:
    """Say when a unit was away between two stays, without a time entered afterwards."""
    roll = state.roll
    if roll.is_entered_late(left_at):
        return None
    left = format_hour(left_at, roll, t)
    if roll.is_entered_late(back_at):
        return t("away for a time from %(since)s", since=left)

    back = format_hour(back_at, roll, t)
    if reopened_at := dict(state.proceedings.reopenings).get(left_at):
        is_late = back != format_hour(reopened_at, roll, t)
        return t("noted again at %(when)s", when=back) if is_late else None
    return t("away %(since)s–%(until)s", since=left, until=back) if back != left else None


def _describe_absence(unit: RollUnit, write_up: WriteUpNotes | None, t: Translator) -> str:
    """Name an absent unit. A write-up asks for no reason, so it cannot say that none was given."""
    told = dict(write_up.excused if write_up else ()).get(unit.unit_id)
    if told or unit.reply is Reply.EXCUSED:
        why = told or unit.why.rstrip(".")
        return to_paper_text(t("%(unit)s (excused: %(why)s)", unit=unit.name, why=why))
    if write_up is None:
        return to_paper_text(t("%(unit)s (no reason given)", unit=unit.name))
    if told is not None:
        return to_paper_text(t("%(unit)s (excused)", unit=unit.name))
    return unit.name


def describe_meeting_quorum(roll: Roll, t: Translator) -> str:
    """Say how many of the invited units were present, and when they made a quorum."""
    stays = [stay.span for unit in roll.units for stay in unit.stays]
    spans = find_quorate_spans(stays, roll.quorum.needed)
    params = {
        "present": len(roll.attended),
        "all": len(roll.units),
        "share": roll.share,
        "needed": roll.quorum.needed,
    }
    if not spans:
        return to_paper_text(
            t(
                "at most %(most)s/%(all)s units present at one time, which is not the quorum "
                "(at least %(share)s, which is %(needed)s units).",
                most=count_peak_attendance(stays),
                **params,
            )
        )
    if any(roll.is_entered_late(span.until or span.since) for span in spans):
        return to_paper_text(
            t(
                "%(present)s/%(all)s units present; the quorum is at least %(share)s, which is "
                "%(needed)s units.",
                **params,
            )
        )
    when = t.joined([to_paper_text(_format_span(span, roll, t)) for span in spans])
    return to_paper_text(
        t(
            "%(present)s/%(all)s units present; the quorum (at least %(share)s, "
            "which is %(needed)s units) was there %(when)s.",
            when=when,
            **params,
        )
    )


def _format_span(span: Span, roll: Roll, t: Translator) -> Markup:
    since = format_hour(span.since, roll, t)
    if span.until is None:
        return t("from %(since)s to the end", since=since)
    return t("from %(since)s to %(until)s", since=since, until=format_hour(span.until, roll, t))
