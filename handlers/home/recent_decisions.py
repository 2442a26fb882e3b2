"""The head's recent decisions, each leading to its repair."""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from handlers.honours.honour_words import describe_state
from handlers.people.representatives_view import offer_name_correction
from handlers.people.units_view import describe_unit_change
from handlers.scoring.wording.approval_words import make_stage_status
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.formatting import office_name, period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, to_plain_text, to_uncut_text
from handlers.toolkit.shortening import cut_middle
from handlers.toolkit.turn import Turn
from handlers.voting.result_screens.revote_buttons import name_revote
from handlers.voting.wording.motion_words import format_title
from handlers.voting.wording.results_words import abbreviate_outcome
from models.honours.queries.honours import build_proposal_state
from models.honours.queries.recent_awards import list_recent_awards
from models.people import access
from models.people.access import Right, Seat
from models.people.queries.members import list_member_units
from models.people.rules.unit_change import UnitRequest
from models.people.tables import Office
from models.scoring.queries.period import find_period
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode, Sheet, SheetState
from models.shared.topic_names import make_cluster_topic
from models.voting.queries.deciding.score_table_votes import awaits_new_vote
from models.voting.queries.mending.corrections import list_winners
from models.voting.queries.mending.recent_decisions import RECENT, Decisions, load_decisions
from models.voting.queries.motion import find_rights_year
from models.voting.queries.outcome.results import load_motion_results
from models.voting.queries.write_up import SentWriteUp, list_correctable_write_ups
from models.voting.tables import MotionState
from models.year.queries.beginning import can_correct_beginning
from models.year.queries.current_review import find_closing_year

PER_PAGE = 6
TITLE_SHOWN = 120


class Repair(NamedTuple):
    """A decision's row, with when it was made and the units that it is about."""

    at: datetime
    entry: Entry
    unit_ids: Collection[int | None] = ()
    is_points: bool = False


def offer_repairs(
    cluster_id: int, t: Translator, unit_id: int = 0, *, points_first: bool = False
) -> Button:
    """Return the button to the list; with `unit_id`, what concerns that unit comes first."""
    args = (cluster_id, unit_id, 0, 1) if points_first else (cluster_id, unit_id)
    return button(t("Fix a mistake"), "repairs.list", *args, role="menu")


def offer_latest_write_up(turn: Turn, cluster_id: int) -> Button | None:
    """Return the button that corrects a write-up, if the head has decided nothing since."""
    sent = next(iter(list_correctable_write_ups(turn.session, turn.me, cluster_id)), None)
    if sent is None or turn.now - sent.sent_at > RECENT:
        return None
    decisions = load_decisions(turn.session, cluster_id, sent.occasion.year, turn.now)
    others = (
        *_list_votes(turn, decisions),
        *_list_meetings(decisions, turn.t),
        *_list_other_decisions(decisions, turn.now, turn.t),
    )
    has_new_period = decisions.period is not None and decisions.period.opened_at > sent.sent_at
    if has_new_period or any(repair.at > sent.sent_at for repair in others):
        return None
    return button(turn.t("Correct the write-up"), "writeup.show", *sent.occasion)


@on.show("repairs.list")
def list_repairs(
    turn: Turn, cluster_id: int, unit_id: int = 0, page: PageNumber = 0, points_first: bool = False
) -> Screen:
    """List what the head can mend, the newest first; before all, what concerns `unit_id`."""
    own = access.get_seat(turn.me, cluster_id)
    is_in_office = access.holds_right(turn.me, cluster_id, Right.RUN)
    if own.was_head and not (is_in_office or own.finishes):
        return _refer_to_present_head(turn, own)
    year = find_closing_year(turn.session, cluster_id, turn.today)
    if own.finishes and not is_in_office:
        year = own.finishes
    seat = access.require_right(turn.me.grant_chair_rights(), cluster_id, Right.RUN, year)
    t = turn.t
    decisions = load_decisions(turn.session, cluster_id, year, turn.now)
    if not is_in_office:
        decisions = _narrow_to_year(turn, decisions, year)
    units = list_member_units(turn.session, cluster_id, turn.today)
    names = {unit.unit_id: unit.short_name for unit in units}
    write_ups = list_correctable_write_ups(turn.session, turn.me, cluster_id)
    repairs = [
        *(_make_write_up_repair(sent, t) for sent in write_ups),
        *_list_votes(turn, decisions),
        *_list_meetings(decisions, t),
        *_list_awards(turn, cluster_id),
        *_list_other_decisions(decisions, turn.now, t),
    ]
    if period := decisions.period:
        repairs += _list_period(turn, period)
        repairs += _list_sheets(decisions, period, names, (unit_id, seat.unit_id), t)
    repairs.sort(key=lambda repair: (unit_id in repair.unit_ids, repair.at), reverse=True)
    listed = select_page(repairs, page, PER_PAGE, "repairs.list", cluster_id, unit_id)
    # Only within the page, so that turning it neither skips nor repeats a row.
    shown = sorted(listed.rows, key=lambda repair: not (points_first and repair.is_points))
    layout = Layout(
        t("What needs fixing?"),
        entries=tuple(repair.entry for repair in shown),
        section=t("Fix a mistake"),
    )
    to_names = offer_name_correction(cluster_id, t)
    if unit_id in names:
        label = t("Name or people of %(unit)s", unit=names[unit_id])
        to_names = button(label, "people.unit", cluster_id, unit_id, role="link")
    restart = button(t("Start again after a trial"), "trial.ask", cluster_id, role="link")
    rows = make_rows(
        *listed.turning,
        to_names,
        button(t("Change the meeting date"), "schedule.day", cluster_id, role="link"),
        is_in_office and _offer_other_beginning(turn, cluster_id),
        is_in_office and restart,
        make_home_row(t),
    )
    route = pack("repairs.list", cluster_id, unit_id, page, 1) if points_first else listed.route
    return compose(layout, rows, route=route, topic=make_cluster_topic(cluster_id))


def _offer_other_beginning(turn: Turn, cluster_id: int) -> Button | None:
    """Make the link to the other choices of set-up, as long as one can be taken."""
    if not can_correct_beginning(turn.session, cluster_id, turn.today):
        return None
    return button(turn.t("Change the emulation year"), "beginning.ask", cluster_id, role="link")


def _refer_to_present_head(turn: Turn, seat: Seat) -> Screen:
    t = turn.t
    cluster_id = seat.cluster_id
    units = list_member_units(turn.session, cluster_id, turn.today)
    body = t(
        "Your term has ended. Please ask the current %(office)s: %(unit)s.",
        office=office_name(Office.HEAD, seat.cluster_kind, t),
        unit=t.joined([unit.name for unit in units if Office.HEAD in unit.offices]),
    )
    layout = Layout(t("Fix a mistake"), body=body)
    route = pack("repairs.list", cluster_id)
    return compose(layout, (make_home_row(t),), route=route, topic=make_cluster_topic(cluster_id))


def _narrow_to_year(turn: Turn, decisions: Decisions, year: int) -> Decisions:
    """Leave out the decisions that only the head in office can mend."""
    period = decisions.period
    if period and period.year != year:  # the successor has opened one
        period = find_period(turn.session, period.cluster_id, year, PeriodCode.YEAR_END)
        decisions = replace(decisions, period=period, sheets=())
    return replace(
        decisions,
        votes=tuple(
            vote
            for vote in decisions.votes
            if find_rights_year(turn.session, turn.me, vote) == year
        ),
        meetings=tuple(meeting for meeting in decisions.meetings if meeting.year == year),
        unit_change=None,
        announcement=None,
        next_criteria=None,
    )


def _make_entry(label: str, note: str, action: str, to: str, subject: str = "") -> Entry:
    """Make a row. A chat's button says the action, and the `subject` or else the label."""
    label = cut_middle(to_uncut_text(label), TITLE_SHOWN)
    action = to_plain_text(action)
    short = f"{action}: {to_uncut_text(subject) or label}"
    return Entry(label, note=to_plain_text(note, TITLE_SHOWN), to=to, action=action, short=short)


def _make_write_up_repair(sent: SentWriteUp, t: Translator) -> Repair:
    note = t("Written up on %(day)s", day=t.date(sent.sent_at))
    entry = _make_entry(sent.title, note, t("Edit"), pack("writeup.show", *sent.occasion))
    return Repair(sent.sent_at, entry)


def _list_votes(turn: Turn, decisions: Decisions) -> Iterator[Repair]:
    t = turn.t
    results = load_motion_results(turn.session, decisions.votes)
    for motion, result in zip(decisions.votes, results, strict=True):
        unit_ids = [motion.subject.get("unit")]
        if motion.state is MotionState.OPEN:
            action = t("Cancel the vote")
            to = pack("voting.voiding", motion.id, 1)
        else:
            action = name_revote(motion.kind, t)
            to = pack("revote.ask", motion.id)
            unit_ids += list_winners(motion)
        title = format_title(motion.title, motion.round, t)
        subject = result.unit.short_name if result.unit else ""
        entry = _make_entry(title, abbreviate_outcome(result, t), action, to, subject)
        # On a phone, the action's full name would squeeze the vote's long title.
        verb = t("Cancel") if motion.state is MotionState.OPEN else t("Edit")
        entry = replace(entry, action=verb)
        yield Repair(motion.closed_at or motion.opened_at or turn.now, entry, unit_ids)


def _list_meetings(decisions: Decisions, t: Translator) -> Iterator[Repair]:
    for meeting in decisions.meetings:
        if meeting.closed_at:
            note = t("Closed at %(time)s", time=t.time(meeting.closed_at))
            action = t("Reopen")
            to = pack("chair.reopening", meeting.id)
        else:
            note = t("Called for %(when)s", when=t.moment(meeting.starts_at))
            action = t("Edit")
            to = pack("meeting.show", meeting.id)
        at = meeting.closed_at or meeting.called_at or meeting.made_at
        yield Repair(at, _make_entry(meeting.title, note, action, to))


def _list_awards(turn: Turn, cluster_id: int) -> Iterator[Repair]:
    t = turn.t
    for row, at in list_recent_awards(turn.session, cluster_id, turn.now):
        if not access.holds_right(turn.me, cluster_id, Right.MANAGE, row.year):
            continue
        award = build_proposal_state(turn.session, row, turn.today)
        label = t("Award for %(unit)s", unit=award.unit_name)
        entry = _make_entry(
            label, describe_state(award, t), t("Edit"), pack("honours.proposal", row.id)
        )
        yield Repair(at, entry, [row.unit_id])


def _list_other_decisions(decisions: Decisions, now: datetime, t: Translator) -> Iterator[Repair]:
    if dossier := decisions.dossier:
        label = t("Dossier %(year)s", year=dossier.year)
        note = t("Sent on %(day)s", day=t.date(dossier.sent_on))
        to = pack("dossier.correct", dossier.cluster_id, dossier.year)
        yield Repair(dossier.at, _make_entry(label, note, t("Edit"), to))
    if version := decisions.next_criteria:
        label = t("Criteria table %(year)s", year=version.year)
        to = pack("outline.show", version.id)
        entry = _make_entry(label, t("Wording or maximum points"), t("Edit"), to)
        yield Repair(version.adopted_at or now, entry)
    if change := decisions.unit_change:
        request = UnitRequest.deserialize(change.request)
        label = describe_unit_change(request, change.names, t)
        to = pack("units.undo", change.id)
        yield Repair(change.at, _make_entry(label, "", t("Take back"), to), [change.unit_id])
    if sent := decisions.announcement:
        label = t("Announcement of %(day)s", day=t.date(sent.at))
        to = pack("announce.show", sent.id)
        yield Repair(sent.at, _make_entry(label, sent.said, t("Edit"), to))


def _list_period(turn: Turn, period: Period) -> Iterator[Repair]:
    t = turn.t
    name = period_name(period.code, period.year, t)
    if period.stage is not Stage.SCORING:
        route = "appraisal.show" if period.stage is Stage.APPRAISAL else "ranking.show"
        label = t("Points, %(period)s", period=name)
        stage = make_stage_status(
            period.stage, t, awaits_new_vote=awaits_new_vote(turn.session, period)
        )
        entry = _make_entry(label, stage.label, t("Edit"), pack(route, period.id))
        yield Repair(period.locked_at or period.closed_at or period.opened_at, entry)
    if period.stage.is_running:
        label = t("Period: %(period)s", period=name)
        to = pack("period.manage", period.id)
        note = t("Its deadline, or the whole period")
        yield Repair(period.opened_at, _make_entry(label, note, t("Edit"), to))
        note = t("Wording or maximum points")
        to = pack("criteria.table", period.cluster_id)
        yield Repair(period.opened_at, _make_entry(t("Criteria table"), note, t("Edit"), to))


def _list_sheets(
    decisions: Decisions,
    period: Period,
    names: dict[int, str],
    units: tuple[int, int | None],
    t: Translator,
) -> Iterator[Repair]:
    """List the entered sheets, and those of `units`: the one that was named, and the head's."""
    entered = {row.sheet_id: row for row in decisions.entered}
    (named_id, own_id) = units
    for sheet in decisions.sheets:
        unit_id = sheet.unit_id
        name = names.get(sheet.unit_id)
        if name is None:
            continue
        if row := entered.get(sheet.id):
            label = t("Sheet entered for %(unit)s", unit=name)
            note = t("%(points)s points", points=t.points(sheet.points))
            entry = _make_entry(label, note, t("Edit"), pack("proxy.show", sheet.id))
            yield Repair(row.at, entry, [unit_id])
        if unit_id == own_id and period.stage is Stage.SCORING:
            entry = _make_entry(t("Our own sheet"), "", t("Edit"), pack("sheet.show", sheet.id))
            yield Repair(period.opened_at, entry, [unit_id])
        elif unit_id == named_id:
            label = t("Points of %(unit)s", unit=name)
            to = _find_points_screen(period, sheet, is_own=unit_id == own_id)
            entry = _make_entry(label, "", t("Edit"), to)
            yield Repair(period.locked_at or period.opened_at, entry, [unit_id], is_points=True)


def _find_points_screen(period: Period, sheet: Sheet, *, is_own: bool) -> str:
    """Return the route at which the head changes a unit's sheet at the period's stage."""
    if period.stage.is_open:
        return pack("ranking.unit", sheet.id, 0)
    is_appraised = period.stage is Stage.APPRAISAL and sheet.state is SheetState.SUBMITTED
    return pack("appraisal.sheet" if is_appraised and not is_own else "board.unit", sheet.id)
