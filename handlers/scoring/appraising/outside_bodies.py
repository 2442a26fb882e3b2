"""Bodies from outside the cluster: the head names them, assigns parts and invites people."""

from collections.abc import Mapping
from typing import Any

from handlers.people import representatives
from handlers.people.representatives_view import make_placeholder_name
from handlers.scoring.appraising import outside_bodies_view as view
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers, OwnValue, is_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from models.people.access import Seat
from models.people.actions import outside_bodies as people_act
from models.people.actions.mandates import add_speaker
from models.people.queries.members import map_unit_names
from models.people.tables import Role
from models.scoring import access
from models.scoring.actions import outside_bodies as act
from models.scoring.queries.appraisal_overview import AppraisalOverview, load_appraisal_overview
from models.scoring.queries.outside_bodies import OutsideScoring, load_outside_bodies
from models.scoring.queries.progress_board import find_latest_period
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.scoring.visibility import build_reader, list_outside_body_items
from models.shared.refusals import NothingTyped, UnknownButton

CODES_AT_MOST = 60
"""Of the codes in one message, only this many are read."""


def _load_bodies(turn: Turn, cluster_id: int, year: int) -> OutsideScoring:
    return load_outside_bodies(turn.session, turn.me, cluster_id, year, turn.now)


@on.show("outside.show")
def list_outside_bodies(turn: Turn, cluster_id: int, year: int | None = None) -> Screen:
    """List a year's outside bodies; by default in the year of the period under way."""
    if year is None:
        period = find_latest_period(turn.session, cluster_id)
        year = (
            period.year
            if period and period.stage is not Stage.PUBLISHED
            else turn.get_current_year(cluster_id)
        )
    return view.render_outside_bodies(_load_bodies(turn, cluster_id, year), turn.t)


@on.text("outside.named", kind=OwnValue(is_name))
def add_outside_body(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Add a body with the typed name, and show it so that its parts can be chosen."""
    name = require_name(turn.text)
    unit_id = people_act.name_body(turn.session, turn.me, cluster_id, year, name, turn.now)
    return show_outside_body(turn, cluster_id, year, unit_id)


@on.show("outside.body")
def show_outside_body(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Show what one body scores, and who its people are."""
    state = _load_bodies(turn, cluster_id, year)
    return view.render_outside_body(state, state.get_body(unit_id), turn.t)


@on.act("outside.choose")
def assign_part_to_outside_body(
    turn: Turn, cluster_id: int, year: int, unit_id: int, position: int, assigned: bool
) -> Screen:
    """Let the body score the part at this position (from 0), or take all of that part away."""
    state = _load_bodies(turn, cluster_id, year)
    body = state.get_body(unit_id)
    parts = state.loaded.table.parts if state.loaded else ()
    if not 0 <= position < len(parts):
        raise UnknownButton
    part = parts[position]
    in_part = {part.code, *view.list_codes_below(part)}
    codes = [code for code in body.codes if code not in in_part]
    if assigned:
        codes.append(part.code)
    act.assign_items(turn.session, turn.me, cluster_id, year, unit_id, codes, turn.now)
    return show_outside_body(turn, cluster_id, year, unit_id)


@on.text("outside.typed", kind=ForOthers())
def assign_typed_codes(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Let the body score exactly the parts, groups and items whose codes are typed."""
    body = _load_bodies(turn, cluster_id, year).get_body(unit_id)
    codes = turn.text.replace(",", " ").replace(";", " ").split()[:CODES_AT_MOST]
    if not codes:
        raise NothingTyped
    act.assign_items(turn.session, turn.me, cluster_id, year, body.unit_id, codes, turn.now)
    notice = turn.t("✅ The part has been saved.")
    return show_outside_body(turn, cluster_id, year, unit_id).with_notice(notice)


@on.act("outside.invite")
def invite_person(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Make an invitation code for one more person of the body, who gives their own name."""
    body = _load_bodies(turn, cluster_id, year).get_body(unit_id)
    name = make_placeholder_name(body.short_name, turn.t)
    invitation = add_speaker(
        turn.session, turn.me, cluster_id, unit_id, name, Role.APPRAISER, turn.now, turn.today
    )
    return representatives.invite_person(turn, invitation)


@on.show("outside.releasing")
def confirm_unassigning_body(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Ask before everything that the body scores is taken away."""
    state = _load_bodies(turn, cluster_id, year)
    return view.confirm_unassigning_body(state, state.get_body(unit_id), turn.t)


@on.act("outside.release")
def unassign_outside_body(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Take away everything that the body scores."""
    people_act.release_body(turn.session, turn.me, cluster_id, year, unit_id, turn.now)
    return list_outside_bodies(turn, cluster_id, year)


def _load_overview(turn: Turn, period: Period) -> AppraisalOverview:
    reader = build_reader(turn.session, turn.me, period, turn.today)
    return load_appraisal_overview(turn.session, period, reader, turn.now, turn.today)


def show_outside_scorer_home(turn: Turn, seat: Seat) -> Screen:
    """Show the home screen of a person of an outside body: what there is to score."""
    period = find_latest_period(turn.session, seat.cluster_id)
    unit_id = seat.unit_id or 0
    body_name, _ = map_unit_names(turn.session, [unit_id], turn.today)[unit_id]
    state = None
    if period is not None and list_outside_body_items(turn.session, turn.me, period):
        state = _load_overview(turn, period)
    return view.render_outside_scorer_home(turn.me, seat, body_name, state, turn.t)


@on.letter("charged", calls=True)
def write_charged_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a body's people that sheets wait for their scores, while any do."""
    state = _load_overview(
        turn, access.load_appraised_period(turn.session, turn.me, params["period"])
    )
    if state.period.stage is not Stage.APPRAISAL or not state.to_accept:
        return None
    return view.render_charged_letter(state, turn.t)
