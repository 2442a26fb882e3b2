"""Screens and the letter for a conference and the deadlines before it."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import collect, list_warnings, make_rows
from handlers.toolkit.navigation import home_button
from handlers.toolkit.route import encode_moment, pack
from handlers.toolkit.screen import Button, Rows, Screen, button, compose, join_lines
from handlers.year.calendar_words import format_step_date, warn_of_days_off
from handlers.year.planned_venue import PlannedVenue
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.year.queries.open_conferences import YearConference
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.review_deadlines import Milestone, Schedule, ScheduleProposal
from models.year.rules.steps import YearStep


def ask_conference_day(cluster_id: int, step: YearStep, name: str, t: Translator) -> Screen:
    """Ask the head for the dates and the venue of a conference."""
    title = t("Meeting date") if step is YearStep.SIGNING else t("Deadline and meeting date")
    layout = Layout(title, context=name, question=word_dates_question(step, t))
    return _ask_for_day(
        layout, ((home_button(t),),), cluster_id, route=pack("schedule.day", cluster_id)
    )


def word_dates_question(step: YearStep, t: Translator) -> Markup:
    """Ask for all that one sentence can say of a conference. The launch has no sheets."""
    if step is YearStep.SIGNING:
        return t("When and where is the meeting? For example: 22/1 8:00 at the main hall.")
    return t(
        "When are the sheets due, and when and where is the meeting? For example: deadline 30/6, "
        "meeting 9/7 8:00 at the main hall. A date alone is the meeting's."
    )


def _ask_for_day(layout: Layout, rows: Rows, cluster_id: int, **fields: str) -> Screen:
    # A text field: no picker of a browser takes a day with an optional hour.
    asks = pack("schedule.day", cluster_id)
    return compose(replace(layout, placeholder="07/01 14:00"), rows, asks=asks, **fields)


def name_with_year(conference: YearConference, t: Translator) -> Markup:
    """Name a conference with its year."""
    return t(
        "%(conference)s %(year)s", conference=conference.step.describe(t), year=conference.year
    )


def make_dating_button(
    label: Markup, cluster_id: int, conference: YearConference, at: datetime, *due_at: datetime
) -> Button:
    """Make the button that shows what holding a conference `at` that moment changes."""
    if conference.code is None:
        return button(label, "calendar.sure", cluster_id, conference.year, conference.step, at)
    args = (cluster_id, conference.code, at, conference.year)
    return button(label, "schedule.propose", *args, *((0, *due_at) if due_at else ()))


def ask_which_conference(
    cluster_id: int,
    conferences: Sequence[YearConference],
    at: datetime,
    due_at: datetime | None,
    t: Translator,
    *,
    is_new: bool,
) -> Screen:
    """Ask which conference a day is for. A new cluster may also have the wrong year."""
    typed = (due_at,) if due_at else ()
    layout = Layout(t("Which of these meetings is it?"), body=format_step_date(at, t))
    rows = make_rows(
        *(
            make_dating_button(name_with_year(conference, t), cluster_id, conference, at, *typed)
            for conference in conferences
        ),
        is_new and button(t("Change the emulation year"), "beginning.ask", cluster_id),
        home_button(t),
    )
    route = pack("schedule.which", cluster_id, at, *typed)
    asks = pack("schedule.day", cluster_id, "", 0, 0, at, *typed)
    return replace(_ask_for_day(layout, rows, cluster_id, route=route), asks=asks)


def make_replan_button(
    cluster_id: int, code: PeriodCode, at: datetime, t: Translator, year: int
) -> Button:
    """Make the button that proposes deadlines for a year's conference `at` that moment."""
    label = t("Recalculate the deadlines")
    return button(label, "schedule.propose", cluster_id, code.value, at, year)


def render_proposed_deadlines(
    cluster_id: int,
    code: PeriodCode,
    proposal: ScheduleProposal,
    due_at: datetime | None,
    venue: PlannedVenue,
    t: Translator,
    *,
    is_changed: bool,
    is_derived: bool,
) -> Screen:
    """Read the two dates back, with all that adopting them changes; `due_at` was just typed."""
    at = proposal.conference_at
    year = proposal.year
    layout = _lay_out_deadlines(
        year, code, Schedule(at, proposal.deadlines), t, is_derived=is_derived
    )
    layout = replace(
        layout,
        entries=(
            *layout.entries,
            *venue.list_entries(t),
            *list_warnings(_warn_of_proposal(code, proposal, t)),
        ),
        question=join_lines(
            warn_of_replacement(proposal.replaces, t),
            proposal.moves_meeting and t("The meeting already scheduled will move to this time."),
            proposal.moves_period
            and t(
                "These deadlines will apply to the open period, including units with a longer "
                "extension."
            ),
            venue.describe_invitation(REVIEW_OF[code].conference, t),
        ),
        footnote=t(
            "The units will be notified. To change a date, type for example: deadline 30/6, or "
            "meeting 9/7 14:00."
        ),
    )

    typed = (due_at,) if due_at else ()
    args = (cluster_id, code.value, at, year, int(is_changed))
    other = next(review for review in REVIEW_OF if review is not code)
    change = t("Change to: %(period)s", period=period_name(other, year, t))
    other_args = (cluster_id, other.value, at, year, int(not is_changed), *typed)
    adopting = (cluster_id, code.value, at, proposal.fingerprint, year, int(is_changed))
    label = t("✅ Confirm the dates and invite") if venue.invites else t("✅ Use these deadlines")
    rows = make_rows(
        button(label, "schedule.adopt", *adopting, style="primary"),
        (recounted := proposal.recounted_due_at) is not None
        and not is_derived
        and button(
            t("Move the deadline to %(day)s", day=t.day(recounted)),
            "schedule.propose",
            *args,
            recounted,
        ),
        t.year_kind.get_year(get_local_date(at)) == year
        and venue.called is None  # an invitation cannot become the other review's
        and button(change, "schedule.propose", *other_args, role="link"),
        home_button(t),
    )
    screen = _ask_for_day(layout, rows, cluster_id, route=pack("schedule.propose", *args, *typed))
    asks = pack("schedule.day", cluster_id, code.value, year, int(is_changed), at, *typed)
    # The adopting button has no room for a second moment.
    kept = {"due": encode_moment(due_at)} if due_at else {}
    return replace(screen, asks=asks, kept=kept | venue.kept)


def _warn_of_proposal(
    code: PeriodCode, proposal: ScheduleProposal, t: Translator
) -> Sequence[Markup]:
    review = REVIEW_OF[code]
    dates = [(review.conference, proposal.conference_at)]
    if due_at := proposal.deadlines.get(Milestone.SCORING):
        dates.insert(0, (review.steps[Milestone.SCORING], due_at))
    return collect(
        *(
            t(
                "%(step)s: this replaces %(when)s.",
                step=move.step.describe(t),
                when=t.moment(move.old),
            )
            for move in proposal.moved
        ),
        proposal.cuts_late_days
        and t("The days for late sheets do not all fit before the meeting."),
        proposal.leaves_no_time and t("This leaves no time for the appraisal."),
        *warn_of_days_off(dates, t),
        proposal.drops_roll
        and t("The meeting has begun, so its roll will be dropped and called again."),
        proposal.uses_days_off and t("Time is so short that some deadlines fall on days off."),
        not proposal.keeps_office
        and t("According to the roster, your term as head ends before that date."),
        bool(proposal.leaving)
        and t("No longer members on that day: %(units)s.", units=t.joined(proposal.leaving)),
    )


def warn_of_replacement(replaced: YearStep | None, t: Translator) -> Markup:
    """Say which conference loses its date; empty if none does."""
    if replaced is None:
        return Markup()
    return t("This replaces the date chosen for “%(conference)s”.", conference=replaced.describe(t))


def render_conference_today(
    cluster_id: int, code: PeriodCode, starts_at: datetime | None, why: str, t: Translator
) -> Screen:
    """Say why today's conference gets no deadlines; offer to hold it, or to invite for later."""
    kind = REVIEW_OF[code].kind.value
    hold = button(t("Run today's meeting"), "chair.new", cluster_id, kind, style="primary")
    layout = Layout(t("The meeting is today"), body=why)
    invite = starts_at is not None and button(
        t("Invite for %(time)s today", time=t.time(starts_at)),
        "meeting.make",
        cluster_id,
        kind,
        starts_at,
    )
    rows = make_rows(hold, invite, home_button(t))
    return _ask_for_day(layout, rows, cluster_id, route=pack("schedule.day", cluster_id))


def render_adopted_deadlines_letter(
    cluster_name: str,
    year: int,
    code: PeriodCode,
    schedule: Schedule,
    t: Translator,
    *,
    is_moved: bool,
    is_derived: bool,
) -> Screen:
    """Tell a member of the deadlines that the head has adopted, and if the conference has moved."""
    layout = _lay_out_deadlines(year, code, schedule, t, is_derived=is_derived)
    layout = replace(layout, context=cluster_name)
    if is_moved and schedule.conference_at:
        news = t(
            "The meeting has been moved to %(when)s.",
            when=format_step_date(schedule.conference_at, t),
        )
        layout = replace(layout, body=news)
    return compose(layout, ((home_button(t),),))


def _lay_out_deadlines(
    year: int, code: PeriodCode, schedule: Schedule, t: Translator, *, is_derived: bool
) -> Layout:
    entries = list_dates_before_conference(code, schedule, t, is_derived=is_derived)
    if at := schedule.conference_at:
        entries.append(Entry(REVIEW_OF[code].conference.describe(t), format_step_date(at, t)))
    title = t("Deadlines: %(period)s", period=period_name(code, year, t))
    return Layout(title, entries=tuple(entries))


def list_dates_before_conference(
    code: PeriodCode, schedule: Schedule, t: Translator, *, is_derived: bool
) -> list[Entry]:
    """List the units' next deadline and a preparatory meeting. A derived period takes no sheets."""
    due_at = schedule.deadlines.get(Milestone.SCORING)
    listed: tuple[Milestone, ...] = (Milestone.OBJECTIONS,)
    if due_at:
        listed = () if is_derived else (Milestone.SCORING, Milestone.LATE)
    elif Milestone.APPRAISAL in schedule.deadlines:
        listed = (Milestone.EXPLANATIONS,)

    entries = []
    for milestone in listed:
        at = schedule.deadlines.get(milestone)
        name = (
            REVIEW_OF[code].steps.get(milestone, milestone).describe(t)
        )  # as the calendar calls it
        if milestone is Milestone.LATE and due_at and (at is None or at <= due_at):
            entries.append(Entry(t("No late sheets")))
        elif at:
            entries.append(Entry(name, f"{t.time(at)} {t.day(at)}"))
    if at := schedule.preparatory_at:
        entries.append(Entry(YearStep.PREPARATORY.describe(t), format_step_date(at, t)))
    return entries


def describe_conference_start(at: datetime, t: Translator, code: PeriodCode) -> Markup:
    """Name a review's conference, and say when it begins."""
    return describe_step_start(REVIEW_OF[code].conference, at, t)


def describe_step_start(step: YearStep, at: datetime, t: Translator) -> Markup:
    """Name a meeting of the calendar, and say when it begins."""
    return Markup("🤝 {}: <b>{}</b>").format(step.describe(t), format_step_date(at, t))


def make_edit_button(cluster_id: int, year: int, code: PeriodCode, t: Translator) -> Button:
    """Make the button that asks for another day of a review's conference."""
    label = t("Change the meeting date")
    step = REVIEW_OF[code].conference
    return button(label, "calendar.move", cluster_id, year, step.value)


def warn_of_overrun(schedule: Schedule, conference_at: datetime, t: Translator) -> Markup:
    """Name the stages that would end after a meeting at that moment; empty if none does."""
    late = [milestone.describe(t) for milestone in schedule.list_overruns(conference_at)]
    if not late:
        return Markup()
    return t("⚠️ These end after the meeting begins: %(stages)s.", stages=t.joined(late))
