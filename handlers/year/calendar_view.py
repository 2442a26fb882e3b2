"""The year's calendar, and putting it in force."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Status
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    blocks,
    button,
    compose,
    lines,
)
from handlers.words import bold, home_button, quote, small
from handlers.year.calendar_words import (
    announce_term,
    day_off,
    days_off_lines,
    owner,
    short_when,
    step_name,
    units_line,
    warn_of_early_dossier,
    when,
)
from models.shared.days import holiday, local_date
from models.year.queries.calendar import LinkKind, StepState, YearCalendar
from models.year.rules.steps import Copied, YearStep

# -- calendar -------------------------------------------------------------------------------------
# The year's calendar: all its steps, and where we are today.


NUMBERS, LABEL = 7, 40
"""Unused; kept for scripts that import them."""


@dataclass(frozen=True, slots=True)
class Reader:
    """What the one who looks may do with the year."""

    may_run: bool
    units: tuple[int, ...]
    """The units that they speak for in the cluster, that of the seat at hand first."""
    first_year: int
    last_year: int
    carries_over: bool = False
    """They would begin the year with last year's dates, which differ from the draft's."""
    heads_from: date | None = None
    """The day of this year on which their term as head will begin."""

    def has_done(self, state: StepState) -> bool:
        """Whether all their units have said so."""
        return bool(self.units) and state.done_by.issuperset(self.units)


def topic(calendar: YearCalendar) -> str:
    """What the cards about a year are about: all that the cluster does."""
    return f"cluster:{calendar.cluster_id}"


def back(calendar: YearCalendar, t: Translator) -> tuple[Button, ...]:
    """Back to all steps."""
    return (button(t("◀️ Calendar of the year"), "calendar.show", *key(calendar)),)


def key(calendar: YearCalendar) -> tuple[int, int]:
    """The first two arguments of everything here."""
    return calendar.cluster_id, calendar.year


# -- the whole year ------------------------------------------------------------------------------


def show(calendar: YearCalendar, reader: Reader, now: datetime, t: Translator) -> Screen:
    """Every step in the order of its date, and where we are today."""
    open_to_me = reader.may_run or calendar.planned_at is not None
    layout = Layout(
        t("📅 Calendar of the year %(year)s", year=calendar.year),
        context=calendar.cluster_name,
        body=lines(
            calendar.theme and t("Theme of the year: “%(theme)s”", theme=calendar.theme),
            t("Today: %(day)s", day=t.day(now, calendar_day(calendar)))
            if open_to_me
            else announce_term(reader.heads_from, calendar.year, t)
            if reader.heads_from
            else t(
                "The head of the cluster has not put the calendar of %(year)s in force yet. A "
                "message will be sent when it is.",
                year=calendar.year,
            ),
            _state_line(calendar, reader, t),
        ),
        entries=tuple(
            _make_entry(calendar, state, reader, now, t) for state in calendar.steps if open_to_me
        ),
    )
    rows = (
        *(_work_rows(calendar, reader, t) if open_to_me else ()),
        *_year_rows(calendar, reader),
        (button(t("📑 Criteria table"), "criteria.table", calendar.cluster_id), home_button(t)),
    )
    return compose(layout, rows, route=pack("calendar.show", *key(calendar)), topic=topic(calendar))


def heading(calendar: YearCalendar, t: Translator) -> Markup:
    """Which year of which cluster, and its theme."""
    return lines(
        bold(t("📅 Calendar of the year %(year)s", year=calendar.year)),
        Markup("{}").format(calendar.cluster_name),
        calendar.theme and t("Theme of the year: “%(theme)s”", theme=calendar.theme),
    )


def _state_line(calendar: YearCalendar, reader: Reader, t: Translator) -> Markup:
    if calendar.planned_at is not None:
        return small(t("In force since %(day)s.", day=t.date(calendar.planned_at)))
    if reader.carries_over:
        return t("These are the usual dates. Putting the calendar in force offers last year's.")
    if reader.may_run:
        return small(t("A draft: the units see it once it is put in force."))
    return Markup("")


def next_step(calendar: YearCalendar, reader: Reader | None, now: datetime) -> StepState | None:
    """The first step that lies ahead and is not done, by this reader's units or by all."""
    ahead = (
        each
        for each in calendar.steps
        if each.at > now
        and not each.done
        and not calendar.is_optional(each)
        and not (reader and reader.has_done(each))
    )
    return next(ahead, None)


def _find_status(
    calendar: YearCalendar, state: StepState, reader: Reader, now: datetime, t: Translator
) -> Status | None:
    """Return a step's state in a word; a step that is simply ahead has none."""
    if state.is_skipped:
        return Status(t("No longer needed"))
    if state.done or (state.by_units and reader.has_done(state) and not reader.may_run):
        return Status(t("Done"), "good")
    if calendar.is_optional(state):
        return Status(t("Optional"))
    if state.is_held(now):
        return Status(t("Under way"), "waiting")
    if state.at <= now:
        return Status(t("Past")) if calendar.passed(state, now) else Status(t("Overdue"), "bad")
    return Status(t("Up next"), "waiting") if state is next_step(calendar, reader, now) else None


def _make_entry(
    calendar: YearCalendar, state: StepState, reader: Reader, now: datetime, t: Translator
) -> Entry:
    whose = owner(state.step, calendar.kind, t)
    if state.asked and state.by_units and not state.done:
        whose = units_line(state, len(calendar.units), t)
    return Entry(
        Markup("{}. {}").format(calendar.place(state), step_name(state.step, t)),
        status=_find_status(calendar, state, reader, now, t),
        note=Markup(" · ").join(filter(None, (*_describe_date(calendar, state, t), whose))),
        to=_open_step(calendar, state, t).to,
    )


def _describe_date(calendar: YearCalendar, state: StepState, t: Translator) -> tuple[str, ...]:
    """Return a step's day and its holiday. A deadline must not read as the day it was done on."""
    day = short_when(state.at, t, calendar_day(calendar))
    if not state.done or (state.link and state.link.kind is LinkKind.MEETING):
        return day, holiday(local_date(state.at), t.locale)
    was_due = state.link or (calendar.planned_at and calendar.planned_at < state.at)
    return (t("was due %(day)s", day=day),) if was_due and not state.is_skipped else ()


def _open_step(calendar: YearCalendar, state: StepState, t: Translator) -> Button:
    return button(step_name(state.step, t), "calendar.step", *key(calendar), state.step.value)


def calendar_day(calendar: YearCalendar) -> datetime:
    """A day of the year: dates in another year than this are said with it."""
    return next(each.usual_at for each in calendar.steps if each.step is YearStep.PLAN)


def _work_rows(calendar: YearCalendar, reader: Reader, t: Translator) -> list[tuple[Button, ...]]:
    rows: list[tuple[Button, ...]] = []
    if reader.may_run and calendar.planned_at is None:
        words = t("✅ Put the calendar in force")
        route = "year.start" if reader.carries_over else "calendar.making"
        rows.append((button(words, route, *key(calendar), style="primary"),))
    rows += [(_open_step(calendar, state, t),) for state in calendar.steps]
    if calendar.scheduled:
        rows.append((button(t("📅 Day of the conference"), "schedule.show", calendar.cluster_id),))
    if reader.may_run and calendar.planned_at is None:
        rows.append((button(t("📋 Take last year's dates"), "calendar.copying", *key(calendar)),))
    rows.append(
        (
            button(t("📄 Plan as a file"), "basis.plan", *key(calendar)),
            button(t("📅 Download (.ics)"), "calendar.file", *key(calendar)),
        )
    )
    if reader.may_run:
        rows.append(
            (
                button(t("🎯 Theme of the year"), "calendar.theme", *key(calendar)),
                button(t("⚖️ Legal basis"), "basis.show", *key(calendar)),
            )
        )
    return rows


def _year_rows(calendar: YearCalendar, reader: Reader) -> Rows:
    row = [
        button(words, "calendar.show", calendar.cluster_id, year)
        for words, year in (
            (f"◀️ {calendar.year - 1}", calendar.year - 1),
            (f"{calendar.year + 1} ▶️", calendar.year + 1),
        )
        if reader.first_year <= year <= reader.last_year
    ]
    return (tuple(row),) if row else ()


# -- calendar year --------------------------------------------------------------------------------
# Putting a year's calendar in force, taking over the last one's dates, and letters about it.


def making(calendar: YearCalendar, people: int, now: datetime, t: Translator) -> Screen:
    """Before the calendar is put in force: what that means, and what everybody gets."""
    closed = days_off_lines([(each.step, each.at) for each in calendar.steps if each.at > now], t)
    passed = sum(each.at <= now and not each.done for each in calendar.steps)
    text = blocks(
        heading(calendar, t),
        t(
            "Everybody of the cluster will see this calendar, and whoever has to do a step will "
            "be reminded in time."
        ),
        t.n(
            "%(count)s person will receive this message:",
            "%(count)s people will receive this message:",
            people,
        ),
        quote(made_text(calendar, now, t)),
        passed
        and t.n(
            "%(count)s step lies in the past; nobody is reminded of it.",
            "%(count)s steps lie in the past; nobody is reminded of them.",
            passed,
        ),
        lines(*closed, warn_of_early_dossier(calendar, t)),
    )
    yes = button(
        t("✅ Put the calendar in force"), "calendar.made", *key(calendar), style="primary"
    )
    rows = ((yes,), *offer_dossier_date(calendar, t), back(calendar, t))
    return Screen(text, rows, route=pack("calendar.making", *key(calendar)))


def offer_dossier_date(calendar: YearCalendar, t: Translator) -> Rows:
    """Return the way to move a dossier that is due too early."""
    if not calendar.is_dossier_early:
        return ()
    args = (*key(calendar), YearStep.DOSSIER.value)
    return ((button(t("🗓 Move the dossier's date"), "calendar.move", *args),),)


def made_text(calendar: YearCalendar, now: datetime, t: Translator) -> Markup:
    """What everybody gets when the calendar is put in force."""
    state = next_step(calendar, None, now)
    return lines(
        t(
            "%(cluster)s has announced the emulation calendar of %(year)s.",
            cluster=calendar.cluster_name,
            year=calendar.year,
        ),
        state
        and t(
            "Next step: %(step)s, %(when)s.",
            step=step_name(state.step, t),
            when=when(state.at, t),
        ),
    )


def made_letter(calendar: YearCalendar, now: datetime, t: Translator) -> Screen:
    """The calendar is in force."""
    look = button(t("📅 See the calendar"), "calendar.show", *key(calendar), style="primary")
    return Screen(made_text(calendar, now, t), ((look,),))


def moved_letter(calendar: YearCalendar, steps: Sequence[YearStep], t: Translator) -> Screen:
    """Steps have other dates."""
    text = blocks(
        t(
            "%(cluster)s has changed dates in the emulation calendar of %(year)s:",
            cluster=calendar.cluster_name,
            year=calendar.year,
        ),
        lines(
            *(
                t(
                    "• %(step)s: <b>%(when)s</b>",
                    step=step_name(each, t),
                    when=when(calendar.state(each).at, t),
                )
                for each in steps
            )
        ),
    )
    look = button(t("📅 See the calendar"), "calendar.show", *key(calendar), style="primary")
    return Screen(text, ((look,),))


def copying(calendar: YearCalendar, found: Sequence[Copied], t: Translator) -> Screen:
    """Last year's dates, before they are taken over."""
    text = blocks(
        bold(
            t(
                "Dates of %(last)s for the year %(year)s",
                last=calendar.year - 1,
                year=calendar.year,
            )
        ),
        lines(*(_copy_line(each, t) for each in found)),
        t("The other steps keep their dates. Every date can still be moved afterwards."),
    )
    yes = button(t("✅ Take these dates"), "calendar.copied", *key(calendar), style="primary")
    return Screen(text, ((yes,), back(calendar, t)), route=pack("calendar.copying", *key(calendar)))


def _copy_line(each: Copied, t: Translator) -> Markup:
    name, day = step_name(each.step, t), when(each.at, t)
    if each.instead_of is None:
        return t("• %(step)s: <b>%(when)s</b>", step=name, when=day)
    return t(
        "• %(step)s: <b>%(when)s</b>, the working day before %(day)s (%(why)s)",
        step=name,
        when=day,
        day=t.date(each.instead_of),
        why=day_off(each.instead_of, t),
    )


def theme(calendar: YearCalendar, limit: int, t: Translator) -> Screen:
    """Ask for the theme of the year."""
    text = blocks(
        heading(calendar, t),
        t("Please type the theme of the year, at most %(limit)s characters.", limit=limit),
    )
    return Screen(
        text,
        (back(calendar, t),),
        route=pack("calendar.theme", *key(calendar)),
        asks=pack("calendar.theme", *key(calendar)),
    )
