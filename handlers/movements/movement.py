"""Movements: the head launches and ends them; units propose them, register and report."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from handlers.movements import movement_draft_view
from handlers.movements import movement_questions_view as questions_view
from handlers.movements import movement_view as view
from handlers.movements.movement_form import MOVEMENT, MovementDraft
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers, OwnDraft, OwnValue
from handlers.toolkit.forms import Field
from handlers.toolkit.forms_view import add_form_faults, add_missing_notice, list_suggested_answers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.movements import actions as act
from models.movements.queries import (
    MovementState,
    UnitProgress,
    find_movement_by_key,
    find_proposed_plan,
    list_cluster_movements,
    list_unit_progress,
    load_movement,
    load_movement_card,
)
from models.movements.refusals import MovementOver, NotRegistered
from models.movements.rules import deserialize_plan, parse_percent
from models.people import access
from models.people.access import Right, holds_right, list_own_unit_ids
from models.people.queries.members import list_other_people, map_unit_names
from models.pledges.queries.goal import count_unreported_targets
from models.scoring.queries.progress_board import load_theme
from models.shared.refusals import UnknownButton
from models.shared.text import clean_lines, require_reason
from models.year.refusals import NotAMember


@on.show("movement.list")
def list_movements(turn: Turn, cluster_id: int, page: int = 0) -> Screen:
    """List the cluster's movements."""
    name = access.get_seat(turn.me, cluster_id).cluster_name
    rows = list_cluster_movements(turn.session, cluster_id)
    may_run = holds_right(turn.me, cluster_id, Right.RUN)
    speaks = bool(list_own_unit_ids(turn.me, cluster_id))
    return view.render_list(
        cluster_id, name, rows, page, turn.today, turn.t, may_run=may_run, speaks=speaks
    )


@on.show("movement.show")
def show_movement(turn: Turn, movement_id: int) -> Screen:
    """Show a movement and the progress of the person's units."""
    card = load_movement_card(turn.session, turn.me, movement_id, turn.today)
    movement = card.movement
    unreported = 0
    if movement.takes_reports(turn.today):
        unreported = count_unreported_targets(
            turn.session, turn.me, movement.cluster_id, movement.year, turn.now
        )
    return view.render_movement(card, turn.today, turn.t, unreported)


def _load_board(turn: Turn, movement_id: int) -> tuple[MovementState, tuple[UnitProgress, ...]]:
    """Load a movement with every unit's progress, for an office holder."""
    movement = load_movement(turn.session, turn.me, movement_id)
    access.require_right(turn.me, movement.cluster_id, Right.SEE_BOARD)
    return movement, list_unit_progress(turn.session, movement, turn.today)


@on.show("movement.board")
def show_movement_progress_board(turn: Turn, movement_id: int, page: int = 0) -> Screen:
    """List every unit's progress."""
    return view.render_movement_progress_board(
        *_load_board(turn, movement_id), page, turn.today, turn.t
    )


@on.show("movement.unit")
def show_unit_progress(turn: Turn, movement_id: int, unit_id: int) -> Screen:
    """Show one unit's pledge and reports."""
    movement, units = _load_board(turn, movement_id)
    return view.render_unit_progress(movement, _find_unit(units, unit_id), turn.t)


def _find_unit(units: Sequence[UnitProgress], unit_id: int) -> UnitProgress:
    for unit in units:
        if unit.unit_id == unit_id:
            return unit
    raise UnknownButton


def _load_own(turn: Turn, movement_id: int, unit_id: int) -> tuple[MovementState, UnitProgress]:
    """Load a movement with the progress of a unit that the person represents."""
    movement = load_movement(turn.session, turn.me, movement_id)
    if unit_id not in list_own_unit_ids(turn.me, movement.cluster_id):
        raise NotAMember
    return movement, _find_unit(list_unit_progress(turn.session, movement, turn.today), unit_id)


def _load_to_join(turn: Turn, movement_id: int, unit_id: int) -> tuple[MovementState, UnitProgress]:
    movement, unit = _load_own(turn, movement_id, unit_id)
    if not movement.is_running(turn.today):
        raise MovementOver
    return movement, unit


@on.show("movement.join")
def ask_pledge(turn: Turn, movement_id: int, unit_id: int) -> Screen:
    """Ask what the unit pledges to do."""
    return questions_view.ask_pledge(*_load_to_join(turn, movement_id, unit_id), turn.t)


@on.text("movement.pledged", kind=OwnDraft("pledge"))
def preview_pledge(turn: Turn, movement_id: int, unit_id: int) -> Screen:
    """Show the typed pledge for confirmation."""
    movement, unit = _load_to_join(turn, movement_id, unit_id)
    return questions_view.confirm_join(movement, unit, clean_lines(turn.text), turn.t)


@on.show("movement.joining", holds=describe_kept_text("pledge"))
def redraw_pledge(turn: Turn, movement_id: int, unit_id: int) -> Screen:
    """Show the unconfirmed pledge again, or ask for one."""
    if pledge := turn.get_kept_text("pledge"):
        return questions_view.confirm_join(
            *_load_to_join(turn, movement_id, unit_id), pledge, turn.t
        )
    return ask_pledge(turn, movement_id, unit_id)


@on.act("movement.register")
def register_unit_for_movement(turn: Turn, movement_id: int, unit_id: int) -> Screen:
    """Register the unit with the previewed pledge."""
    pledge = turn.get_kept_text("pledge")
    if not pledge:  # a second press
        return show_movement(turn, movement_id)
    act.register_unit(turn.session, turn.me, movement_id, unit_id, pledge, turn.now)
    return show_movement(turn, movement_id).with_notice(turn.t("✅ The unit has registered."))


def _load_to_report(
    turn: Turn, movement_id: int, unit_id: int
) -> tuple[MovementState, UnitProgress]:
    movement, unit = _load_own(turn, movement_id, unit_id)
    if not movement.takes_reports(turn.today):
        raise MovementOver
    if unit.registered_at is None:
        raise NotRegistered
    return movement, unit


@on.show("movement.report")
def ask_progress_percent(turn: Turn, movement_id: int, unit_id: int) -> Screen:
    """Ask what percentage of its pledge the unit has fulfilled."""
    return questions_view.ask_progress_percent(
        *_load_to_report(turn, movement_id, unit_id), turn.today, turn.t
    )


@on.text("movement.percent", kind=OwnValue())
def take_typed_progress_percent(turn: Turn, movement_id: int, unit_id: int) -> Screen:
    """Save a typed percentage that comes with a comment; otherwise ask for the comment."""
    percent, comment = parse_percent(turn.text)
    if comment:
        return _save_progress(turn, movement_id, unit_id, percent, comment)
    return ask_comment(turn, movement_id, unit_id, percent)


@on.show("movement.say")
def ask_comment(turn: Turn, movement_id: int, unit_id: int, percent: int) -> Screen:
    """Ask for an optional comment on the percentage."""
    return questions_view.ask_comment(*_load_to_report(turn, movement_id, unit_id), percent, turn.t)


@on.text("movement.said", kind=ForOthers())
@on.act("movement.bare")
def report_progress(turn: Turn, movement_id: int, unit_id: int, percent: int) -> Screen:
    """Save the percentage with the typed comment; a button press has no text."""
    return _save_progress(turn, movement_id, unit_id, percent, turn.text)


def _save_progress(
    turn: Turn, movement_id: int, unit_id: int, percent: int, comment: str
) -> Screen:
    act.report_progress(turn.session, turn.me, movement_id, unit_id, percent, comment, turn.now)
    notice = turn.t("✅ Progress recorded: %(percent)s%%.", percent=percent)
    return show_movement(turn, movement_id).with_notice(notice)


def _load_to_end(turn: Turn, movement_id: int) -> MovementState:
    movement = load_movement(turn.session, turn.me, movement_id)
    access.require_right(turn.me, movement.cluster_id, Right.RUN)
    if not movement.is_running(turn.today):
        raise MovementOver
    return movement


@on.show("movement.end")
def ask_end_reason(turn: Turn, movement_id: int) -> Screen:
    """Ask why the head ends the movement early."""
    return questions_view.ask_end_reason(_load_to_end(turn, movement_id), turn.today, turn.t)


@on.text("movement.why", kind=ForOthers())
def preview_end_reason(turn: Turn, movement_id: int) -> Screen:
    """Show the typed reason for confirmation."""
    return _confirm_end(turn, movement_id, require_reason(turn.text))


@on.show("movement.ending", holds=describe_kept_text("why"))
def redraw_end_reason(turn: Turn, movement_id: int) -> Screen:
    """Show the unconfirmed reason again, or ask for one."""
    reason = turn.get_kept_text("why")
    return _confirm_end(turn, movement_id, reason) if reason else ask_end_reason(turn, movement_id)


def _confirm_end(turn: Turn, movement_id: int, reason: str) -> Screen:
    movement = _load_to_end(turn, movement_id)
    recipients = len(list_other_people(turn.session, turn.me, movement.cluster_id, turn.today))
    return questions_view.confirm_ending_movement(movement, reason, recipients, turn.t)


@on.act("movement.ended")
def end_movement(turn: Turn, movement_id: int) -> Screen:
    """End the movement with the previewed reason."""
    act.end_movement(turn.session, turn.me, movement_id, turn.get_kept_text("why"), turn.now)
    notice = turn.t("⏹ The movement has been ended. Everybody is being told.")
    return show_movement(turn, movement_id).with_notice(notice)


def _render_launch_letter(turn: Turn, movement: MovementState) -> Screen:
    own = list_own_unit_ids(turn.me, movement.cluster_id)
    units = [
        unit
        for unit in list_unit_progress(turn.session, movement, turn.today)
        if unit.unit_id in own
    ]
    is_running = movement.is_running(turn.today)
    absent = tuple(unit.unit_id for unit in units if is_running and unit.registered_at is None)
    joined = tuple(unit.short_name for unit in units if unit.registered_at is not None)
    return view.render_launch_letter(movement, absent, joined, turn.today, turn.t)


@on.letter("movement", daytime=True)
def write_launch_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce a new movement, unless it is already over."""
    movement = load_movement(turn.session, turn.me, params["movement"])
    return _render_launch_letter(turn, movement) if movement.is_running(turn.today) else None


@on.follow_up("movement")
def update_launch_letter(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite the sent announcement once one of the reader's units has registered."""
    return _render_launch_letter(turn, load_movement(turn.session, turn.me, params["movement"]))


@on.letter("movement-ended", daytime=True)
def write_end_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce that a movement has been ended."""
    return view.render_end_letter(
        load_movement(turn.session, turn.me, params["movement"]), turn.today, turn.t
    )


def _load_draft(turn: Turn, cluster_id: int) -> MovementDraft:
    """Return the person's unsent draft, or a new one. Members may draft a proposal."""
    if not list_own_unit_ids(turn.me, cluster_id):
        access.require_right(turn.me, cluster_id, Right.RUN)
    theme = load_theme(turn.session, cluster_id, turn.get_current_year(cluster_id))
    unsent = movement_draft_view.read_draft(turn.kept, cluster_id)
    return unsent or MovementDraft(cluster_id, turn.draft_id, theme)


@on.show("movement.new", "movement.preview")
def open_draft(turn: Turn, cluster_id: int) -> Screen:
    """Start a draft, or resume the unsent one."""
    return _show_next_step(turn, _load_draft(turn, cluster_id))


def _show_next_step(turn: Turn, draft: MovementDraft) -> Screen:
    """Ask for the first missing field, or preview the complete draft."""
    if field := MOVEMENT.find_missing_field(draft):
        return _ask_for(turn, draft, field)
    name = access.get_seat(turn.me, draft.cluster_id).cluster_name
    if not holds_right(turn.me, draft.cluster_id, Right.RUN):
        return movement_draft_view.render_proposal_preview(draft, name, turn.today, turn.t)
    recipients = len(list_other_people(turn.session, turn.me, draft.cluster_id, turn.today))
    return movement_draft_view.render_preview(draft, name, recipients, turn.today, turn.t)


@on.show("movement.ask")
def edit_field(turn: Turn, cluster_id: int, field_name: str) -> Screen:
    """Ask for one field of the draft again; required fields come first."""
    draft = _load_draft(turn, cluster_id)
    field = MOVEMENT.get_field(field_name)
    if MOVEMENT.find_missing_field(draft) and not field.needed:
        return _show_next_step(turn, draft)
    return _ask_for(turn, draft, field)


def _ask_for(turn: Turn, draft: MovementDraft, field: Field[MovementDraft]) -> Screen:
    if turn.by_page:
        return movement_draft_view.render_form(draft, field.name, turn.today, turn.t)
    return movement_draft_view.ask_field(draft, field, turn.today, turn.t)


@on.form("movement.filled")
def save_form(turn: Turn, cluster_id: int) -> Screen:
    """Put the page's form into the draft; show it again if a field is invalid."""
    before = _load_draft(turn, cluster_id)
    draft, errors = MOVEMENT.apply_fields(before, turn.filled, turn.now, empty=("theme",))
    if draft.starts != before.starts:
        draft = _update_default_theme(turn, draft)
    if not errors:
        return add_missing_notice(
            _show_next_step(turn, draft), MOVEMENT.find_missing_field(draft), turn.t
        )
    form = movement_draft_view.render_form(draft, next(iter(errors)), turn.today, turn.t)
    return add_form_faults(form, turn.filled, errors, turn.t)


@on.act("movement.day")
@on.text("movement.typed", kind=OwnDraft())
def save_field(turn: Turn, cluster_id: int, field_name: str, suggestion: str = "") -> Screen:
    """Put a pressed suggestion, or else the typed text, into one field of the draft."""
    draft = _load_draft(turn, cluster_id)
    draft = MOVEMENT.apply_answer(draft, field_name, suggestion or turn.text, turn.now)
    if field_name == "starts":
        draft = _update_default_theme(turn, draft)
    return _show_next_step(turn, draft)


@on.act("movement.reports")
def choose_report_days(turn: Turn, cluster_id: int, quarterly: bool) -> Screen:
    """Set quarterly reports or a single one; the dates would not fit into a button."""
    offers = list_suggested_answers(
        MOVEMENT.get_field("reports"), _load_draft(turn, cluster_id), turn.today, turn.t
    )
    return save_field(turn, cluster_id, "reports", offers[0 if quarterly else -1].text)


def _update_default_theme(turn: Turn, draft: MovementDraft) -> MovementDraft:
    """Use the theme of the movement's first year, unless the head has typed another."""
    theme_in = partial(load_theme, turn.session, draft.cluster_id)
    year_of = turn.get_year_kind(draft.cluster_id).get_year
    if draft.starts and draft.theme == theme_in(year_of(turn.today)):
        return replace(draft, theme=theme_in(year_of(draft.starts)))
    return draft


@on.act("movement.launch")
def launch_movement(turn: Turn, cluster_id: int, draft_id: str) -> Screen:
    """Launch the draft. A second press shows the launched movement."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    movement_id = find_movement_by_key(turn.session, turn.me, draft_id)
    if movement_id is None:
        draft = _load_complete_draft(turn, cluster_id, draft_id)
        movement_id = act.launch_movement(turn.session, turn.me, cluster_id, draft.plan(), turn.now)
    notice = turn.t("✅ The movement has been launched. Everybody is being told.")
    return show_movement(turn, movement_id).with_notice(notice)


@on.act("movement.propose")
def propose_movement(turn: Turn, cluster_id: int, draft_id: str) -> Screen:
    """Send a member's draft to the head."""
    draft = _load_complete_draft(turn, cluster_id, draft_id)
    act.propose_movement(turn.session, turn.me, cluster_id, draft.plan(), turn.now)
    notice = turn.t("📤 The head of the cluster is being asked to launch it.")
    return list_movements(turn, cluster_id).with_notice(notice)


def _load_complete_draft(turn: Turn, cluster_id: int, draft_id: str) -> MovementDraft:
    draft = movement_draft_view.read_draft(turn.kept, cluster_id)
    if draft is None or draft.draft_id != draft_id or MOVEMENT.find_missing_field(draft):
        raise UnknownButton
    return draft


@on.show("movement.proposed")
def open_proposed_movement(turn: Turn, cluster_id: int, author_id: int, draft_id: str) -> Screen:
    """Open a member's proposal as the head's own draft, or show the movement that it became."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    own_draft_id = f"{author_id}-{draft_id}"
    if movement_id := find_movement_by_key(turn.session, turn.me, own_draft_id):
        return show_movement(turn, movement_id)
    plan = find_proposed_plan(turn.session, turn.me, author_id, draft_id)
    if plan is None:
        raise UnknownButton
    draft = MovementDraft(cluster_id, own_draft_id, plan.theme, plan.name, plan.goal)
    if plan.starts_on >= turn.today:  # otherwise its dates have passed, and are asked for again
        draft = replace(draft, starts=plan.starts_on, ends=plan.ends_on)
        draft = replace(draft, register=plan.register_by, reports=plan.report_on)
    return _show_next_step(turn, draft)


@on.letter("movement-proposed", daytime=True)
def write_proposal_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head that a unit proposes a movement."""
    cluster_id = params["cluster"]
    author_id = params["by"]
    plan = deserialize_plan(params["plan"])
    if not holds_right(turn.me, cluster_id, Right.RUN):
        return None
    name = access.get_seat(turn.me, cluster_id).cluster_name
    unit, _ = map_unit_names(turn.session, [params["unit"]], turn.today)[params["unit"]]
    return movement_draft_view.render_proposal_letter(
        cluster_id, author_id, plan, unit, name, turn.t
    )
