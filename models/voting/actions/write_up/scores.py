"""Enter what a hall did with the score table, and take that back for a correction."""

from dataclasses import replace
from functools import partial

from sqlalchemy import delete
from sqlmodel import col, select

from models.people.access import list_own_unit_ids
from models.scoring import access
from models.scoring.actions.score_table.correcting import (
    draft_request,
    make_approved_change,
    undo_change,
)
from models.scoring.actions.score_table.review import preview_change, record_agreed_points
from models.scoring.actions.stage_changes import close_and_open_table, unlock_table
from models.scoring.queries.score_table.changes import list_favoured_units
from models.scoring.queries.score_table.reopening import find_waiting_reopening
from models.scoring.refusals import ChangeNeedsApproval, OwnUnit, ReopeningWaits
from models.scoring.tables import Period, Reopening, ScoreChange
from models.scoring.visibility import build_reader
from models.shared.dates import compute_day_end, get_local_date
from models.voting.actions.conferences.conference import waive_approval
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.write_up.confirmers import Confirmers
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.sitting import Sitting
from models.voting.actions.write_up.votes import hold_votes, plan_vote
from models.voting.queries.conferences.conference import must_lock_before_vote
from models.voting.queries.deciding.score_table_votes import draft_table_motion
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.rules.write_up import HallMatter, HallVote, PointChange, Way
from models.voting.rules.write_up_outcome import Entries

# -- changes of points ----------------------------------------------------------------------------


def present_table(
    recorder: Recorder,
    period: Period,
    changes: tuple[PointChange, ...],
    confirmers: Confirmers,
    entries: Entries,
) -> None:
    """Open the table, and make the hall's changes unless `entries` has them already.

    Refuses: ReopeningWaits, NobodyToConfirm, and what opening and changing a table refuse.
    """
    session = recorder.session
    now = recorder.now
    close_and_open_table(session, recorder.me, period.id, compute_day_end(get_local_date(now)), now)
    access.forget_sheets(session)
    if find_waiting_reopening(session, period.id):
        raise ReopeningWaits
    if entries.table_versions:
        return

    first_version = period.version + 1
    for change in changes:
        if period.stage.is_fixed or not _try_changing_alone(recorder, change):
            _change_with_second_office(recorder, period, change, confirmers, entries)
    entries.table_versions = tuple(range(first_version, period.version + 1))


def _try_changing_alone(recorder: Recorder, change: PointChange) -> bool:
    try:
        record_agreed_points(recorder.session, recorder.me, *change, recorder.now)
    except ChangeNeedsApproval, OwnUnit:  # both are raised before anything is written
        return False
    return True


def _change_with_second_office(
    recorder: Recorder,
    period: Period,
    change: PointChange,
    confirmers: Confirmers,
    entries: Entries,
) -> None:
    session = recorder.session
    me = recorder.me
    now = recorder.now
    request = draft_request(session, me, *change, now, exchange_id=None)
    opened = access.load_any_sheet(session, me, change.sheet_id, get_local_date(now))
    reader = build_reader(session, me, period, get_local_date(now))
    tables = preview_change(session, reader, opened, change.code, request.typed, now)
    is_own = opened.sheet.unit_id in list_own_unit_ids(me, period.cluster_id)
    office = confirmers.ask_second_office(list_favoured_units(*tables), is_own_points=is_own)

    request.confirmed_by = office.person_id
    request.confirmed_at = now
    made = make_approved_change(session, office, opened, request, now)
    if made and office is not me:
        made.confirmed_by = office.person_id
    if request in session:
        entries.reopening_ids += (request.id,)


def strike_changes(recorder: Recorder, period: Period, entries: Entries) -> None:
    """Give the items back what they had before the write-up, and forget its changes."""
    session = recorder.session
    me = recorder.me
    now = recorder.now
    session.refresh(period, with_for_update=True)
    was_locked_before = period.stage.is_fixed and not entries.has_locked_table
    is_own = col(ScoreChange.version).in_(entries.table_versions)
    query = select(ScoreChange).filter_by(period_id=period.id).where(is_own)
    for change in session.exec(query.order_by(col(ScoreChange.version).desc())).all():
        opened = access.load_any_sheet(session, me, change.sheet_id, get_local_date(now))
        undo_change(session, me, opened, change, now)
        session.delete(change)
    session.execute(delete(Reopening).where(col(Reopening.id).in_(entries.reopening_ids)))
    access.forget_sheets(session)

    if not was_locked_before:
        release_table(recorder, period, entries)
    elif not period.stage.is_fixed:
        lock_table(session, me, period.id, now)
    entries.table_versions = ()
    entries.reopening_ids = ()


# -- the decision ---------------------------------------------------------------------------------


def enter_table(sitting: Sitting, period: Period) -> None:
    """Make the hall's changes, and lock the table unless the hall has rejected it."""
    recorder = sitting.recorder
    entries = sitting.entries
    present_table(recorder, period, sitting.draft.changes, sitting.confirmers, entries)
    entries.has_locked_table |= not period.stage.is_fixed
    lock = partial(lock_table, recorder.session, recorder.me, period.id, recorder.now)
    if sitting.draft.get_way(HallMatter.TABLE) is Way.AGREED:
        waive_approval(recorder.session, recorder.me, sitting.meeting.id, recorder.now)
        if not period.stage.is_fixed:
            sitting.settle_without_vote(lock)
        return

    if must_lock_before_vote(recorder.session, period, sitting.meeting):
        lock()
    _vote_on_table(sitting, period)
    if not sitting.votes[-1].is_won:
        release_table(recorder, period, entries)
    elif not period.stage.is_fixed:
        lock()  # its refusal says why the count has not locked it


def _vote_on_table(sitting: Sitting, period: Period) -> None:
    vote = HallVote(HallMatter.TABLE)
    planned = plan_vote(sitting, vote)
    ballot = load_voting_rules(sitting.recorder.session, period.cluster_id, period.year)
    usual = draft_table_motion(period, ballot, sitting.recorder.source)
    hold_votes(sitting, {vote: replace(usual, form=planned.form, terms=planned.terms)})


def release_table(recorder: Recorder, period: Period, entries: Entries) -> None:
    """Put the table under review again, if it is locked by the write-up alone."""
    if entries.has_locked_table and period.stage.is_fixed:
        until = compute_day_end(get_local_date(recorder.now))
        unlock_table(recorder.session, recorder.me, period, "", until, recorder.now)
    entries.has_locked_table = False
