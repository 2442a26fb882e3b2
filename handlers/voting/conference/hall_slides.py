"""What the hall screen shows of a meeting: the open vote, its result, the ranking or the step."""

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Literal

from markupsafe import Markup
from sqlmodel import Session

from handlers.criteria.version_words import summarize_criteria_changes
from handlers.scoring.layouts import join_with_dots, name_item
from handlers.scoring.score_table.correcting import read_proposal
from handlers.scoring.score_table.correcting_view import format_points
from handlers.scoring.score_table.ranking_view import make_rank_status
from handlers.scoring.score_table.session_view import (
    tabulate_parts,
    tabulate_proposal,
)
from handlers.toolkit.formatting import bold, cite_item, describe_departure
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.screen import WideTable, join_lines, to_plain_text
from handlers.voting.conference.hall_scores import tabulate_shown_items
from handlers.voting.result_screens.results_view import list_votes, name_verdict
from handlers.voting.wording import results_words
from handlers.voting.wording.hands_words import describe_entered_vote_count
from handlers.voting.wording.motion_words import format_deadline, format_title
from handlers.voting.wording.score_words import describe_score_motion
from handlers.voting.wording.step_words import lay_out_count, name_step
from models.criteria.rules.items import parse_given_points
from models.criteria.rules.kinds.rule import Compared
from models.scoring.queries.score_table.changes import map_earlier_points
from models.scoring.queries.score_table.ranking import Objection, load_objections
from models.scoring.queries.score_table.scores import ScoreTable
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.voting.queries.conferences.attendees import count_absent_units
from models.voting.queries.conferences.conference import Conference, Step
from models.voting.queries.conferences.hall_screen import (
    choose_open_vote,
    find_shown_item,
    list_last_ended,
    read_open_table,
)
from models.voting.queries.conferences.scoring_session import (
    list_meeting_changes,
)
from models.voting.queries.outcome.minutes import load_preparation
from models.voting.queries.outcome.results import Result, load_motion_results
from models.voting.queries.preparing.criteria_changes import find_voted_changes
from models.voting.rules.conference import StepKind, StepProgress
from models.voting.rules.motion import YES, Base, Method, VotingForm, read_options
from models.voting.rules.score_motion import CHANGE, ScoreMotion, read_score_motion
from models.voting.tables import Motion, MotionState

RESULT_STAYS = timedelta(minutes=2)
"""How long a result is shown before a step that has content of its own replaces it."""
_OPTIONS_SHOWN = 6
_PLACES_ANNOUNCED = 3
_UNITS_BY_PARTS = 14
"""More units are listed with their totals alone, in columns."""
_TILES_BELOW_TABLE = 20
_MAX_NAME_LENGTH = 100
_RANKING_STEPS = frozenset({StepKind.TABLE, StepKind.HONOURS})


@dataclass(frozen=True, slots=True)
class Slide:
    """The middle of the hall screen, and how its entries are drawn."""

    layout: Layout
    entries_as: Literal["tiles", "chart"] = "chart"
    step: StepKind | None = None
    """The step of a result, which the meeting may have left already."""
    table: WideTable | None = None
    """Drawn above the figure and the entries; a row that is `mine` is marked."""

    @property
    def filled_columns(self) -> list[int]:
        """The positions of the table's columns that are not empty throughout."""
        rows = self.table.rows if self.table else ()
        return sorted({index for row in rows for index, cell in enumerate(row.cells) if cell})


def list_agenda(
    conference: Conference, t: Translator, shown: StepKind | None = None
) -> list[tuple[Markup, str]]:
    """Return each step's title with its state; `current` is the one shown, else the running one."""
    current = shown or conference.current.kind
    return [
        (
            name_step(conference, x.kind, t),
            "current" if x.kind is current else _name_state(conference, x),
        )
        for x in conference.steps
    ]


def _name_state(conference: Conference, step: Step) -> str:
    """Name a step's state. One that was left after a count or amid signing is not struck out."""
    has_result = any(motion.state is MotionState.CLOSED for motion in step.motions)
    has_result |= step.kind is StepKind.AGREEMENT and conference.agreement is not None
    return "partial" if step.state is StepProgress.SKIPPED and has_result else step.state.value


def render_hall_slide(
    session: Session, conference: Conference, now: datetime, t: Translator
) -> Slide:
    """Choose what the hall sees now."""
    if conference.meeting.closed_at is not None:
        closed = t("Meeting closed")
        return _render_ranking(session, conference, closed, now, t) or Slide(Layout(closed))
    step = conference.current
    if step.open_motions:
        return _render_open_votes(session, conference, now, t)
    if unit := _render_shown_unit(session, conference, now, t):
        return unit
    ended = list_last_ended(conference)
    # The session goes on from a change or a void vote, so their result stands above the table.
    is_at_table = step.kind is StepKind.TABLE
    if is_at_table and any(CHANGE in x.subject or x.state is MotionState.VOID for x in ended):
        ended = []
    is_decisive = step.state is StepProgress.PENDING and any(
        vote in step.motions and vote.state is MotionState.CLOSED for vote in ended
    )
    stays = _select_fresh(ended, now) or (is_decisive and not is_at_table)
    own = None if stays else _render_step(session, conference, now, t)
    if own is None and ended:
        last = max(ended, key=lambda vote: vote.closed_at or now)
        kind = next(held.kind for held in conference.steps if last in held.motions)
        results = tuple(
            replace(result, absent_count=count_absent_units(session, conference.units, result))
            for result in load_motion_results(session, ended)
        )
        return replace(_render_results(results, t), step=kind)
    return own or Slide(Layout(name_step(conference, step.kind, t)))


def _render_step(
    session: Session, conference: Conference, now: datetime, t: Translator
) -> Slide | None:
    """Draw the current step, if it has anything to show. Members see no names of who is here."""
    kind = conference.current.kind
    title = name_step(conference, kind, t)
    if kind in _RANKING_STEPS:
        return _render_ranking(session, conference, title, now, t)
    if kind is StepKind.DECISIONS:
        return _render_decisions(session, conference, title, now, t)
    if kind is StepKind.CRITERIA:  # guests see no draft
        return Slide(Layout(title))
    if kind is StepKind.ROLL or (kind is StepKind.AGREEMENT and conference.agreement):
        return Slide(lay_out_count(conference, kind, title, t))
    return None


def _render_decisions(
    session: Session, conference: Conference, title: str, now: datetime, t: Translator
) -> Slide | None:
    """Draw what the preparatory meeting has decided, below the first places of a locked table."""
    preparation = load_preparation(session, conference.meeting)
    if preparation is None:
        return None
    table = read_open_table(session, conference, now)
    leaders = (
        f"{row.rank}. {row.short_name}: {format_points(row.final, t)}"
        for row in (table.rows if table and table.stage.is_fixed else ())
        if row.rank and row.rank <= _PLACES_ANNOUNCED
    )
    entries = tuple(_summarize_result(result, t) for result in preparation.results)
    return Slide(Layout(title, body=join_with_dots(*leaders), entries=entries))


def _render_ranking(
    session: Session, conference: Conference, title: str, now: datetime, t: Translator
) -> Slide | None:
    table = read_open_table(session, conference, now)
    if table is None:
        return None
    entries = tuple(
        Entry(
            f"{x.rank}. {x.short_name}" if x.rank else x.short_name,
            format_points(x.final, t),
            note=describe_departure(x.left_on, t),
        )
        for x in table.rows
    )
    status = Status(t("Scores may still change"), "waiting")
    if table.stage.is_fixed:
        status = Status(t("Scores locked"), "good")
    layout = Layout(title, status=status, entries=entries)
    if conference.current.kind is not StepKind.TABLE:
        return Slide(layout)
    objections = load_objections(session, table.period.period_id, get_local_date(now))
    objection = next((objection for objection in objections if objection.waits), None)
    fresh = _select_fresh(list_last_ended(conference), now)
    results = load_motion_results(session, fresh) if fresh else ()
    body = join_lines(
        *(_summarize_result(result, t).to_text() for result in results),
        objection and _describe_objection(objection, table, t),
    )
    if len(entries) > _UNITS_BY_PARTS:
        return Slide(replace(layout, body=body))
    changes = list_meeting_changes(session, conference.meeting)
    points = map_earlier_points(changes)
    before = read_open_table(session, conference, now, points) if points else None
    marked = [row.unit_id for row in table.rows if objection and row.sheet_id == objection.sheet_id]
    by_parts = tabulate_parts(table, changes, t, marked, before)
    return Slide(replace(layout, body=body, entries=()), table=by_parts)


def _select_fresh(votes: list[Motion], now: datetime) -> list[Motion]:
    return [vote for vote in votes if vote.closed_at and now < vote.closed_at + RESULT_STAYS]


def _describe_objection(objection: Objection, table: ScoreTable, t: Translator) -> Markup:
    item = cite_item(objection.label, t)
    points = ""
    said = read_proposal(objection).reason if objection.typed else objection.said
    row = next((row for row in table.rows if row.sheet_id == objection.sheet_id), None)
    if row and objection.code in row.items:
        item = name_item(table.get_table(row).get_item(objection.code), t, 50)
        final = row.items[objection.code].final
        points = "" if final is None else t.points(final)
    disputed_points = (
        bold(f"{points} → {objection.typed}")
        if objection.typed
        else points and t("%(points)s points", points=points)
    )
    return join_with_dots(
        t("Objection from %(unit)s", unit=objection.by_unit),
        not objection.is_about_own_points
        and t("About the points of %(unit)s", unit=objection.unit),
        item,
        disputed_points,
        f"“{to_plain_text(said, 80)}”",
    )


def _render_shown_unit(
    session: Session, conference: Conference, now: datetime, t: Translator
) -> Slide | None:
    """Draw the items of the unit that the chair has open, if she has one."""
    sheet_id, number = find_shown_item(session, conference.meeting_id)
    table = read_open_table(session, conference, now) if sheet_id else None
    row = next((row for row in table.rows if row.sheet_id == sheet_id), None) if table else None
    if table is None or row is None:
        return None
    items = tabulate_shown_items(table, row, number, t)
    context = join_with_dots(
        t("%(points)s points", points=format_points(row.final, t)),
        len(items.rows) < len(row.items)
        and t("showing %(shown)s of %(all)s items", shown=len(items.rows), all=len(row.items)),
    )
    layout = Layout(row.name, context=context, status=make_rank_status(table, row, t))
    return Slide(layout, step=StepKind.TABLE, table=items)


def _render_open_votes(
    session: Session, conference: Conference, now: datetime, t: Translator
) -> Slide:
    motions = conference.current.open_motions
    on_phones = [item for item in motions if item.form is not VotingForm.PAPER]
    if not on_phones:
        entries = tuple(Entry(format_title(item.title, item.round, t)) for item in motions)
        return Slide(Layout(results_words.name_voting_form(VotingForm.PAPER, t), entries=entries))
    vote = choose_open_vote(session, on_phones, now)
    number, motion = next(x for x in enumerate(on_phones, 1) if x[1].id == vote.motion_id)
    entitled = [unit for unit in vote.roll if not unit.excluded]
    place = t("Motion %(number)s of %(all)s", number=number, all=len(on_phones))
    form = results_words.name_voting_form(vote.form, t)
    has_voted = Status(t("Has voted"), "good")
    criteria = find_voted_changes(session, motion.subject)
    change = read_score_motion(motion.subject)
    layout = Layout(
        format_title(vote.title, vote.round, t),
        context=join_with_dots(form, len(on_phones) > 1 and place),
        due=format_deadline(vote.closes_at, now, t),
        figure=Figure(str(vote.voted), t("/%(all)s have voted", all=len(entitled))),
        progress=ProgressBar(vote.voted, len(entitled)),
        body=describe_score_motion(change, t)
        or (criteria and summarize_criteria_changes(criteria, t, most=2))
        or _list_options(conference, motion, t),
        entries=tuple(
            Entry(unit.short_name, status=has_voted if unit.voted else None) for unit in entitled
        ),
        ends_at=vote.closes_at,
    )
    has_room = len(entitled) <= _TILES_BELOW_TABLE
    if change and has_room and (effect := _tabulate_effect(session, conference, change, now, t)):
        reason = t("Reason: %(reason)s", reason=change.why)
        return Slide(replace(layout, body=reason), "tiles", table=effect)
    return Slide(layout, "tiles")


def _tabulate_effect(
    session: Session, conference: Conference, change: ScoreMotion, now: datetime, t: Translator
) -> WideTable | None:
    """Return what a motion would do to a unit's points; None if it names a result instead."""
    table = read_open_table(session, conference, now)
    old = next((x for x in table.rows if x.sheet_id == change.sheet_id), None) if table else None
    if table is None or old is None or change.code not in old.items:
        return None
    item = table.get_table(old).get_item(change.code)
    if isinstance(item.rule, Compared):
        return None
    with suppress(Refusal):  # its sheet may have been replaced since
        points = {(old.sheet_id, item.code): parse_given_points(item, change.typed)}
        after = read_open_table(session, conference, now, points) or table
        new = next(row for row in after.rows if row.sheet_id == old.sheet_id)
        return tabulate_proposal(old, new, item, t)
    return None


def _list_options(conference: Conference, motion: Motion, t: Translator) -> str:
    short_names = {unit.unit_id: unit.short_name for unit in conference.units}
    names = [short_names.get(x.unit_id or 0, x.label) for x in read_options(motion.options)]
    if len(names) > _OPTIONS_SHOWN:
        return t("%(count)s options on the ballot", count=len(names))
    return t("On the ballot: %(names)s", names="; ".join(names)) if names else ""


def _render_results(results: tuple[Result, ...], t: Translator) -> Slide:
    if len(results) > 1:
        entries = tuple(_summarize_result(result, t) for result in results)
        absent = results_words.describe_absentees(max(results, key=lambda x: x.absent_count), t)
        return Slide(Layout(t("Voting results"), context=absent, entries=entries))
    (result,) = results
    entries = list_votes(result, _MAX_NAME_LENGTH, t)
    body = results_words.describe_outcome(result, t)
    # The chart says the outcome, except for a candidate who stood alone.
    is_charted = result.method is Method.RANK or not result.options
    if entries and is_charted:
        needs = Markup("; ").join(results_words.describe_thresholds(result, t))
        body = needs and t("Needed to pass: %(needs)s", needs=needs)
    context = [
        results_words.name_voting_form(result.form, t) + describe_entered_vote_count(result, t)
    ]
    if entries and result.count and result.method is not Method.RANK:
        base = result.count.needs[0].base if result.count.needs else Base.VALID
        size = results_words.get_base_size(result)
        name = results_words.name_threshold_base(base, t)
        context.append(t("Percentages are of %(size)s %(base)s", size=size, base=name))
    layout = Layout(
        results_words.format_result_title(result, t),
        context=join_with_dots(*context, results_words.describe_absentees(result, t)),
        status=name_verdict(result, t),
        body=join_lines(body, results_words.describe_tie_break(result, t)),
        entries=_fold_unchosen(entries, t),
    )
    return Slide(layout)


def _fold_unchosen(entries: tuple[Entry, ...], t: Translator) -> tuple[Entry, ...]:
    """Sum up the options without a vote in one line, where they would crowd out the others."""
    chosen = tuple(entry for entry in entries if entry.progress and entry.progress.done)
    if len(entries) <= _OPTIONS_SHOWN or len(entries) - len(chosen) <= 1:
        return entries
    return (*chosen, Entry(t("%(count)s other options", count=len(entries) - len(chosen)), "0"))


def _summarize_result(result: Result, t: Translator) -> Entry:
    title = results_words.format_result_title(result, t) + describe_entered_vote_count(result, t)
    entry = Entry(title, note=results_words.abbreviate_outcome(result, t))
    count = result.count
    size = results_words.get_base_size(result)
    if count is None or result.few:
        return entry
    if result.method is Method.APPROVE:
        return replace(entry, progress=ProgressBar(count.votes.get(YES, 0), size))
    if result.method is not Method.CHOOSE or not result.elected or count.further:
        return entry
    votes = [(result.names[key].short_name, count.votes.get(key, 0)) for key in result.elected]
    note = Markup("; ").join(
        Markup("{}, {}").format(name, results_words.describe_share(result, number, t))
        for name, number in votes
    )
    note = join_with_dots(note, results_words.describe_tie_break(result, t))
    return replace(
        entry, note=note, progress=ProgressBar(votes[0][1], size) if len(votes) == 1 else None
    )
