"""Derive a cluster's calendar from its records."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import MeetingKind
from models.people.queries.year_kind import load_year_kind
from models.people.rules.features import Feature, read_features
from models.people.tables import Office, ScoringScope
from models.scoring.rules.periods import compute_usual_deadline, compute_week_end
from models.scoring.tables import PeriodCode, Sheet
from models.shared.dates import compute_working_day_end, get_local_date
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.calendar_state import (
    AFTER_CONFERENCE,
    MEETING_OF,
    PERIOD_OF,
    STEP_OF,
    StepState,
    YearCalendar,
)
from models.year.queries.calendar_steps import Key, read_conference, read_steps
from models.year.queries.conferences import CONFERENCE_OF
from models.year.queries.inherited_dates import map_inherited_dates
from models.year.queries.review_deadlines import (
    REVIEW_OF,
    apply_period,
    build_schedules,
)
from models.year.queries.scored_periods import is_in_scope
from models.year.rules.expected_dates import GivenDates, derive_dates
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import (
    DAYS_FOR_DOSSIER,
    LATER,
    DateSource,
    YearStep,
)

_FEATURE_OF = {YearStep.REGISTRATION: Feature.REGISTRATION, YearStep.CROSS: Feature.CROSS}
_AFTER_SHEETS = (YearStep.APPRAISAL, YearStep.CROSS, YearStep.PREPARATORY, YearStep.DOSSIER)
_YEAR_END_ADOPTED = REVIEW_OF[PeriodCode.YEAR_END].get_code(Milestone.OBJECTIONS)


def load_year_calendar(
    session: Session, cluster_id: int, year: int, now: datetime, unit_id: int | None = None
) -> YearCalendar:
    """Load a cluster's calendar as it stands at `now`; with `unit_id`, with that unit's limits."""
    records = load_records(session, [cluster_id], [year - 1, year], get_local_date(now))
    periods = [row.id for row in records.periods if row.year == year]
    own = select(Sheet).where(Sheet.unit_id == unit_id, col(Sheet.period_id).in_(periods))
    return build_calendar(
        records, cluster_id, year, now, session.exec(own).all() if unit_id else ()
    )


def build_calendar(
    records: YearRecords, cluster_id: int, year: int, now: datetime, sheets: Sequence[Sheet] = ()
) -> YearCalendar:
    """Derive a cluster's calendar from records of that year and the last, and a unit's `sheets`.

    Until the year's dates are stored, it shows those that it will inherit.
    """
    is_stored = any((row.cluster_id, row.year) == (cluster_id, year) for row in records.planned)
    inherited = {} if is_stored else map_inherited_dates(records, cluster_id, year)
    had_agreement = any(
        (x.cluster_id, x.year) == (cluster_id, year - 1) for x in records.agreements
    )

    records = records.narrow(cluster_id, year)
    schedules = build_schedules(records.dates, records.meetings, records.planned)
    reviews = {code: schedules[cluster_id, year, code] for code in REVIEW_OF}
    steps = read_steps(records, (cluster_id, year), reviews[PeriodCode.YEAR_END], now)
    steps = _replace_expected(steps, inherited, DateSource.LAST_YEAR)
    steps = _follow_conferences(steps, records, (cluster_id, year))
    void = _list_void_meetings(steps, records)
    steps = [replace(state, is_void=True) if state.step in void else state for state in steps]
    launch = _find_launch(steps, records, now, had_agreement=had_agreement)
    steps = _mark_called_off(steps, launch, records)
    steps = _waive_conferences(steps, records)
    steps = _follow_closing_conference(steps, records)
    steps = _follow_late_vote(steps, records)

    own = {sheet.period_id: sheet for sheet in sheets}
    for period in (row for row in records.periods if row.period in reviews):
        reviews[period.period] = apply_period(reviews[period.period], period, own.get(period.id))
    cluster = records.clusters[0]
    row = next(iter(records.years), None)
    opened = {period.period for period in records.periods}
    for code in REVIEW_OF:
        if code not in opened and not is_in_scope(cluster.scoring_scope, code):
            reviews[code] = replace(reviews[code], deadlines={})
    units = {member.unit_id: member.short_name for member in records.members}
    heads = {term.unit_id for term in records.offices if term.office is Office.HEAD}
    steps = sorted(steps, key=lambda state: find_listed_date(state, steps))
    features = read_features(cluster.features)
    planned_at = row.planned_at if row else None
    hidden = _list_hidden_steps(steps, features, cluster.scoring_scope, planned_at)
    return YearCalendar(
        cluster_id=cluster_id,
        cluster_name=cluster.name,
        kind=cluster.cluster_kind,
        year=year,
        theme=(row.theme or "") if row else "",
        planned_at=planned_at,
        steps=tuple(state for state in steps if state.step not in hidden),
        units=units,
        heads=frozenset(heads & units.keys()),
        scheduled=frozenset(REVIEW_OF[x].conference for x in reviews if reviews[x].adopted_at),
        features=features,
        hidden=tuple(state for state in steps if state.step in hidden),
        reviews=reviews,
        scoring_scope=cluster.scoring_scope,
        opening_mode=cluster.opening_mode,
        reminds_of_reviews=cluster.reminds_of_reviews,
        year_kind=cluster.year_kind,
        launch=launch,
    )


def _find_launch(
    steps: Iterable[StepState], records: YearRecords, now: datetime, *, had_agreement: bool
) -> StepState | None:
    """Return the launch if it was called, or its day was typed for this year or an earlier one.

    The deadline of an agreement, this year's or the last's, is no day of a conference.
    """
    signing = next(state for state in steps if state.step is YearStep.SIGNING)
    launch = read_conference(records, signing, now)
    if launch.link is not None:
        return launch

    typed_at = next((x.at for x in records.dates if x.code == signing.step and x.is_chosen), None)
    if typed_at and get_local_date(typed_at) == get_local_date(signing.at):
        launch = replace(launch, at=typed_at)
    elif had_agreement or signing.source is not DateSource.LAST_YEAR:
        return None
    is_called_off = _is_called_off(launch, records)
    return replace(launch, is_void=is_called_off, is_called_off=is_called_off)


def _mark_called_off(
    steps: Iterable[StepState], launch: StepState | None, records: YearRecords
) -> list[StepState]:
    """Mark the conferences that have lost their day. An agreement keeps its deadline."""
    conferences = {review.conference for review in REVIEW_OF.values()}
    if launch and launch.is_called_off and not launch.is_sent:
        conferences.add(launch.step)
    return [
        replace(state, is_called_off=True, undated_at=_find_undating_time(state.step, records))
        if state.step in conferences and _is_called_off(state, records)
        else state
        for state in steps
    ]


def _find_undating_time(step: YearStep, records: YearRecords) -> datetime | None:
    """Return when a review's conference was called off, unless the cluster has done without it."""
    code = next((code for code, review in REVIEW_OF.items() if review.conference is step), None)
    periods = {row.period: row for row in records.periods}
    is_overtaken = code is PeriodCode.MID_YEAR and PeriodCode.YEAR_END in periods
    if code is None or is_overtaken or records.dossiers:
        return None

    times = [row.cancelled_at for row in records.dates if row.code == step and row.cancelled_at]
    times += [row.at for row in records.cancelled if row.kind is CONFERENCE_OF[step]]
    cancelled_at: datetime = max(times)
    period = periods.get(code)
    is_decided = period and period.is_approved and period.locked_at
    return None if is_decided and periods[code].locked_at > cancelled_at else cancelled_at


def _replace_expected(
    steps: Iterable[StepState], dates: Mapping[YearStep, datetime], source: DateSource
) -> list[StepState]:
    """Give these dates to the steps for which nobody has chosen one."""
    return [
        replace(state, at=dates[state.step], source=source)
        if state.is_suggested and state.step in dates
        else state
        for state in steps
    ]


def _follow_conferences(steps: list[StepState], records: YearRecords, key: Key) -> list[StepState]:
    """Derive the expected deadlines from the conferences, wherever these got their days."""
    if not any(state.is_suggested for state in steps):
        return steps

    # Adopting a review's deadlines also dates a preparatory meeting, which nobody has planned.
    is_scheduled = any(row.code == _YEAR_END_ADOPTED for row in records.dates)
    fixed = {
        state.step
        for state in steps
        if not state.is_suggested
        if state.step is not YearStep.PREPARATORY
        or state.is_chosen
        or state.link
        or not is_scheduled
    }
    given = GivenDates(
        year=key[1],
        year_kind=records.get_year_kind(key[0]),
        plan={state.step: state.at for state in steps},
        fixed=fixed,
        inherited={state.step for state in steps if state.source is DateSource.LAST_YEAR},
        known_since=_map_dating_times(records),
    )
    return _replace_expected(steps, derive_dates(given), DateSource.DERIVED)


def _map_dating_times(records: YearRecords) -> dict[YearStep, datetime]:
    """Map each meeting to when the head gave it a day that the calendar did not have before."""
    rows = {row.code: row for row in records.dates if row.source is not DateSource.USUAL}
    meetings = {row.kind: row for row in records.meetings}

    times = {}
    for step, kind in MEETING_OF.items():
        row = rows.get(step)
        meeting = meetings.get(kind)
        if meeting and (row is None or get_local_date(row.at) != get_local_date(meeting.starts_at)):
            times[step] = meeting.called_at
        elif row and row.source is DateSource.CALENDAR:
            times[step] = row.set_at
    return times


def _list_void_meetings(steps: Iterable[StepState], records: YearRecords) -> set[YearStep]:
    """List the meetings that were called off and not dated again, and the defaults that lapsed.

    A default lapses once the dossier is sent, or if the cluster was set up after that day.
    """
    set_up_on = next((row.closing_chosen_on for row in records.years), None)

    def has_lapsed(state: StepState) -> bool:
        is_missed = set_up_on is not None and get_local_date(state.at) <= set_up_on
        return state.source is DateSource.USUAL and (is_missed or bool(records.dossiers))

    uncalled = (state for state in steps if state.step in MEETING_OF and state.link is None)
    return {state.step for state in uncalled if _is_called_off(state, records) or has_lapsed(state)}


def _is_called_off(state: StepState, records: YearRecords) -> bool:
    """Say whether a step's date or invitation was cancelled, and it has not been dated again."""
    if state.done or state.link is not None:
        return False
    if any(row.code == state.step and row.cancelled_at for row in records.dates):
        return True

    dated_at = {row.code: row.set_at for row in records.dates}
    return any(
        state.is_suggested or row.at >= dated_at.get(state.step, row.at)
        for row in records.cancelled
        if row.kind is CONFERENCE_OF[state.step]
    )


def _waive_conferences(steps: Iterable[StepState], records: YearRecords) -> list[StepState]:
    """Mark the default or cancelled conference of each review that was decided without one."""
    approved = {row.period for row in records.periods if row.is_approved and row.stage.is_fixed}
    if any(row.kind is MeetingKind.PREPARATORY for row in records.meetings):
        approved.discard(PeriodCode.YEAR_END)

    conferences = {review.conference for code, review in REVIEW_OF.items() if code in approved}
    return [
        replace(state, is_waived=True)
        if state.step in conferences and (state.source is DateSource.USUAL or state.is_void)
        else state
        for state in steps
    ]


def _follow_closing_conference(steps: list[StepState], records: YearRecords) -> list[StepState]:
    """Let the stored dates that were counted from the closing conference wait or move with it.

    They are only expected while it has no day, and keep behind an invitation for a later day.
    """
    conference = next(state for state in steps if state.step is YearStep.YEAR_REVIEW)
    dated_at = next((row.at for row in records.dates if row.code == conference.step), None)
    if dated_at is None:
        return steps

    def follow(state: StepState) -> StepState:
        is_counted = state.step in AFTER_CONFERENCE and state.at > dated_at
        if not is_counted or state.is_chosen or state.done:
            return state
        if conference.is_called_off:
            return replace(state, is_suggested=True)
        if conference.link and get_local_date(conference.at) > get_local_date(dated_at):
            earliest = compute_working_day_end(conference.at, DAYS_FOR_DOSSIER)
            return replace(state, at=max(state.at, earliest))
        return state

    return [follow(state) for state in steps]


def _follow_late_vote(steps: list[StepState], records: YearRecords) -> list[StepState]:
    """Expect the dossier and the handover no sooner after a vote than after a conference."""
    period = next((row for row in records.periods if row.period is PeriodCode.YEAR_END), None)
    if not (period and period.is_approved and period.locked_at):
        return steps
    states = {state.step: state for state in steps}
    conference = states[YearStep.YEAR_REVIEW]
    if not (conference.is_waived or conference.is_past(period.locked_at)):
        return steps

    earliest = compute_working_day_end(period.locked_at, DAYS_FOR_DOSSIER)
    early = (step for step in AFTER_CONFERENCE if states[step].at < earliest)
    return _replace_expected(steps, dict.fromkeys(early, earliest), DateSource.DERIVED)


def _list_hidden_steps(
    steps: Iterable[StepState],
    features: Collection[Feature],
    scope: ScoringScope,
    planned_at: datetime | None,
) -> set[YearStep]:
    """List the steps of what the cluster does without, and of meetings that it never held."""
    states = {state.step: state for state in steps}
    hidden = {step for step, feature in _FEATURE_OF.items() if feature not in features}

    for sheets, code in PERIOD_OF.items():
        if is_in_scope(scope, code) or states[sheets].link:
            continue
        if Feature.REPORTS not in features:  # reports share the sheets' date
            hidden.add(sheets)
        if code is PeriodCode.YEAR_END:
            hidden.update(step for step in _AFTER_SHEETS if not states[step].link)

    if states[YearStep.YEAR_REVIEW].done and states[YearStep.PREPARATORY].link is None:
        hidden.add(YearStep.PREPARATORY)
    if planned_at and states[YearStep.MID_REVIEW].at < planned_at:
        mid_year = (YearStep.MID_REPORT, YearStep.MID_REVIEW)
        hidden.update(step for step in mid_year if states[step].source is DateSource.USUAL)
    return hidden


def find_listed_date(state: StepState, steps: Iterable[StepState]) -> datetime:
    """Return where a step is listed: at its date, but a finished one not after its conference."""
    later = LATER[state.step] if state.done and state.step is not YearStep.DOSSIER else ()
    conferences = {review.conference for review in REVIEW_OF.values()}.intersection(later)
    return min([state.at, *(other.at for other in steps if other.step in conferences)])


def find_planned_deadline(
    session: Session, cluster_id: int, year: int, code: PeriodCode, now: datetime
) -> datetime | None:
    """Return the calendar's deadline for a period's sheets; None if it has passed.

    A review has such a deadline only if the cluster has dates. A quarter or a month is not a
    step of the calendar, and gets its usual day. A week is due at the end of the current week.
    """
    if code.is_week:
        return compute_week_end(get_local_date(now))
    step = STEP_OF.get(code)
    if step is None:
        at = compute_usual_deadline(code, year, load_year_kind(session, cluster_id))
        return at if at > now else None
    calendar = load_year_calendar(session, cluster_id, year, now)
    return calendar.plan[step] if calendar.planned_at and calendar.plan[step] > now else None
