"""One step of the year, and moving it."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.route import pack
from handlers.screen import Button, Screen, blocks, button, compose, lines, split_into_rows
from handlers.words import bold, home_button, small
from handlers.year.calendar_view import Reader, back, key, topic
from handlers.year.calendar_words import (
    begun_meeting,
    day_off,
    days_away,
    days_off_lines,
    short_when,
    step_name,
    step_task,
    when,
)
from models.people.rules.features import Feature
from models.scoring.tables import PeriodCode
from models.shared.days import local_date
from models.year.queries.calendar import MEETING_OF, PERIOD_OF, LinkKind, StepState, YearCalendar
from models.year.rules.steps import Change, Way, YearStep

# -- calendar step --------------------------------------------------------------------------------
# One step of the year: what is to be done, until when, and who has done it.


TASK_ROUTES: Mapping[YearStep, str] = {
    YearStep.PLAN: "year.start",
    YearStep.SIGNING: "agreement.year",
    YearStep.REGISTRATION: "registration.year",
    YearStep.DOSSIER: "dossier.show",
    YearStep.HANDOVER: "handover.show",
}
"""The steps that are done by a task of their own, and its route, which takes cluster and year."""


def step(
    calendar: YearCalendar, state: StepState, reader: Reader, now: datetime, t: Translator
) -> Screen:
    """Show what a step asks and until when; the main button leads to its task."""
    closed = day_off(local_date(state.at), t)
    layout = Layout(
        step_name(state.step, t),
        context=t("%(cluster)s · %(year)s", cluster=calendar.cluster_name, year=calendar.year),
        body=blocks(
            step_task(state.step, t),
            lines(
                t("Planned for: <b>%(when)s</b>", when=when(state.at, t))
                if state.done
                else t("Date: <b>%(when)s</b>", when=when(state.at, t)),
                _standing(calendar, state, now, t),
                state.at != state.usual_at
                and small(t("Usual date: %(when)s", when=when(state.usual_at, t))),
                closed and t("⚠️ Not a working day: %(why)s.", why=closed),
                _link_line(state, t),
            ),
            _units_block(calendar, state, t),
        ),
    )
    task = _find_task(calendar, state, reader, t)
    is_done = state.done or (state.by_units and reader.has_done(state))
    buttons = [
        *([task if is_done else replace(task, style="primary")] if task else []),
        *_list_other_buttons(calendar, state, reader, t),
    ]
    return compose(
        layout,
        (*split_into_rows(buttons, 1), back(calendar, t), (home_button(t),)),
        route=pack("calendar.step", *_args(calendar, state)),
        topic=topic(calendar),
    )


def _args(calendar: YearCalendar, state: StepState) -> tuple[int, int, str]:
    return (*key(calendar), state.step.value)


def _standing(calendar: YearCalendar, state: StepState, now: datetime, t: Translator) -> Markup:
    if state.is_skipped:
        return t("No longer needed")
    if state.done:
        return t("✅ Done.")
    if calendar.passed(state, now):
        return small(t("This date is over; nobody is reminded of it."))
    return begun_meeting(state, now, t) or days_away(state.at, now, t)


def _link_line(state: StepState, t: Translator) -> Markup:
    if state.link is None:
        return Markup("")
    return small(
        {
            LinkKind.PERIOD: t("This is the deadline of the self-scoring period that is open."),
            LinkKind.ROUND: t("This is the deadline of the round of cross-scoring."),
            LinkKind.MEETING: t("This is the time of the meeting to which the units are invited."),
        }[state.link.kind]
    )


def _units_block(calendar: YearCalendar, state: StepState, t: Translator) -> Markup:
    if not (state.asked and state.by_units) or state.done:
        return Markup("")
    missing = [name for unit, name in calendar.units.items() if unit not in state.done_by]
    return lines(
        t(
            "%(done)s/%(all)s units have reported that it is done.",
            done=len(state.done_by),
            all=len(calendar.units),
        ),
        t("Still to do: %(units)s.", units=t.joined(missing)),
    )


def _find_task(
    calendar: YearCalendar, state: StepState, reader: Reader, t: Translator
) -> Button | None:
    """Return the way to what the step is about, or, for the head, the way to begin it."""
    labels = {
        YearStep.SIGNING: t("✍️ Emulation agreement"),
        YearStep.REGISTRATION: t("📝 Registration"),
        YearStep.HANDOVER: t("🤝 Handover list"),
    }
    if reader.may_run:
        labels[YearStep.DOSSIER] = t("🗂 Dossier")
        if not state.done:
            labels[YearStep.PLAN] = t("Begin the year %(year)s", year=calendar.year)
    if state.step in labels:
        return button(labels[state.step], TASK_ROUTES[state.step], *key(calendar))
    if state.link is not None and state.link.kind is LinkKind.MEETING:
        return button(t("👥 Open the meeting"), "meeting.show", state.link.ref)
    if state.link is not None:
        return button(t("📊 Progress board"), "board.show", state.link.ref)
    return _offer_beginning(calendar, state, t) if reader.may_run and not state.done else None


def _offer_beginning(calendar: YearCalendar, state: StepState, t: Translator) -> Button | None:
    if state.step in MEETING_OF:
        kind = MEETING_OF[state.step].value
        return button(t("👥 Prepare the meeting"), "meeting.new", calendar.cluster_id, kind)
    code = PeriodCode.YEAR_END if state.step is YearStep.GUIDANCE else PERIOD_OF.get(state.step)
    if code is not None:
        return button(t("🗓 Open a self-scoring period"), "period.due", *key(calendar), code.value)
    period = calendar.state(YearStep.YEAR_REPORT).link  # appraisal and cross-scoring begin there
    return button(t("📊 Progress board"), "board.show", period.ref) if period else None


def _list_other_buttons(
    calendar: YearCalendar, state: StepState, reader: Reader, t: Translator
) -> Iterator[Button]:
    args = _args(calendar, state)
    if state.step is YearStep.PLAN and Feature.CONSULTATION in calendar.features:
        yield button(t("💬 Comments on drafts"), "consult.list", calendar.cluster_id)
    if state.step in PERIOD_OF and Feature.REPORTS in calendar.features:
        words = t("👥 Reports of the units") if reader.may_run else t("📝 Report of the unit")
        yield button(words, "report.year", *key(calendar), PERIOD_OF[state.step].value)
    if not reader.may_run:
        return
    # The guidance is a letter outside the product, so only the head knows that it has gone.
    if state.step is YearStep.GUIDANCE and calendar.planned_at is not None:
        if not state.done:
            yield button(t("✅ It is done"), "calendar.done", *args, 1)
        elif state.done_by:
            yield button(t("↩️ Not done after all"), "calendar.done", *args, 0)
    if state.movable:
        yield button(t("🗓 Move the date"), "calendar.move", *args)


# -- calendar dates -------------------------------------------------------------------------------
# Moving a step of the year: likely dates, and what a date means before it is taken.


def _back(calendar: YearCalendar, state: StepState, t: Translator) -> tuple[Button, ...]:
    return (button(t("◀️ Back"), "calendar.step", *_args(calendar, state)),)


def ask(
    calendar: YearCalendar,
    state: StepState,
    offers: Sequence[datetime],
    now: datetime,
    t: Translator,
) -> Screen:
    """To which date; likely ones as buttons, or typed."""
    text = blocks(
        bold(t("🗓 Move: %(step)s", step=step_name(state.step, t))),
        t("Date until now: %(when)s", when=when(state.at, t)),
        t("Press a date, or type it: 15/11, 15/11/2026 17:00, next Friday."),
    )
    dates = [
        button(short_when(at, t, now), "calendar.sure", *_args(calendar, state), at)
        for at in offers
    ]
    return Screen(
        text,
        (*split_into_rows(dates, 2), _back(calendar, state, t)),
        route=pack("calendar.move", *_args(calendar, state)),
        asks=pack("calendar.move", *_args(calendar, state)),
        expects="date",
    )


def sure(
    calendar: YearCalendar,
    state: StepState,
    ways: Mapping[Way, Sequence[Change]],
    better: datetime | None,
    t: Translator,
) -> Screen:
    """Old and new, what else would move, and what is odd about the day.

    `ways`: how it can be moved -> what would change; a way that is missing would break the order.
    `better`: a working day near a date that is none.
    """
    changes = next(iter(ways.values()))
    new = next(change.new for change in changes if change.step is state.step)
    along = [change for change in ways.get(Way.ALONG, ()) if change.step is not state.step]
    text = blocks(
        bold(t("🗓 Move: %(step)s", step=step_name(state.step, t))),
        lines(
            t("Date until now: %(when)s", when=when(state.at, t)),
            bold(t("New date: %(when)s", when=when(new, t))),
        ),
        lines(*days_off_lines([(state.step, new)], t)),
        _along_block(along, Way.ALONE in ways, t),
        _told(calendar, changes, t),
    )
    return Screen(
        text,
        (
            *_way_rows(calendar, state, ways, new, t),
            *_better_row(calendar, state, better, t),
            (button(t("Another date"), "calendar.move", *_args(calendar, state)),),
            _back(calendar, state, t),
        ),
        route=pack("calendar.sure", *_args(calendar, state), new),
        asks=pack("calendar.move", *_args(calendar, state)),
        expects="date",
        kept={way.value: stored(found) for way, found in ways.items()},
    )


def stored(changes: Sequence[Change]) -> list[list[str]]:
    """What was shown, so that exactly that is done."""
    return [[each.step.value, each.old.isoformat(), each.new.isoformat()] for each in changes]


def _along_block(along: Sequence[Change], may_stay: bool, t: Translator) -> Markup:
    """The steps that would move along, with what is odd about their new days."""
    if not along:
        return Markup("")
    return blocks(
        lines(
            t("These steps would have too little time, and can move along:"),
            *(
                t(
                    "• %(step)s: %(old)s → <b>%(new)s</b>",
                    step=step_name(each.step, t),
                    old=t.day(each.old),
                    new=when(each.new, t),
                )
                for each in along
            ),
        ),
        lines(*days_off_lines([(each.step, each.new) for each in along], t)),
        not may_stay
        and t("This step alone cannot be moved there: the steps would be out of order."),
    )


def _told(calendar: YearCalendar, changes: Sequence[Change], t: Translator) -> Markup:
    """What happens beside the calendar."""
    links = {calendar.state(each.step).link for each in changes}
    kinds = {link.kind for link in links if link is not None}
    return lines(
        LinkKind.PERIOD in kinds
        and t(
            "The self-scoring period is open: its deadline moves with this date, and everybody "
            "of the cluster is told."
        ),
        LinkKind.ROUND in kinds
        and t("Cross-scoring is open: its deadline moves with this date, and the units are told."),
        small(
            t("Those whose step this is will be told.")
            if calendar.planned_at is not None
            else t("The calendar is not in force yet, so nobody is told.")
        )
        if None in links
        else "",
    )


def _way_rows(
    calendar: YearCalendar,
    state: StepState,
    ways: Mapping[Way, Sequence[Change]],
    new: datetime,
    t: Translator,
) -> list[tuple[Button, ...]]:
    words = {
        Way.ALONG: t("✅ Move these along"),
        Way.ALONE: t("Only this one") if Way.ALONG in ways else t("✅ Move the date"),
    }
    first = next(iter(ways))
    return [
        (
            button(
                words[way],
                "calendar.moved",
                *_args(calendar, state),
                new,
                way.value,
                style="primary" if way == first else "",
            ),
        )
        for way in ways
    ]


def _better_row(
    calendar: YearCalendar, state: StepState, better: datetime | None, t: Translator
) -> list[tuple[Button, ...]]:
    if better is None:
        return []
    words = t("Working day: %(when)s", when=t.day(better))
    args = (*_args(calendar, state), better)
    return [(button(words, "calendar.sure", *args),)]


def has_meeting(calendar: YearCalendar, state: StepState, t: Translator) -> Screen:
    """The step's date is a meeting's, and is changed there."""
    text = blocks(
        bold(step_name(state.step, t)),
        t(
            "The units are invited to this meeting for %(when)s. The date is changed on the "
            "meeting's own card, so that everybody invited is told.",
            when=when(state.at, t),
        ),
    )
    ref = state.link.ref if state.link is not None else 0
    look = button(t("👥 Open the meeting"), "meeting.show", ref, style="primary")
    return Screen(
        text,
        ((look,), _back(calendar, state, t), (home_button(t),)),
        route=pack("calendar.step", *_args(calendar, state)),
        topic=topic(calendar),
    )
