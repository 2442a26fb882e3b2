"""Prepare a session's motions: add them, change them part by part, move and delete them."""

import re
from collections.abc import Sequence

from handlers.criteria.criteria import list_editable_years
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft, is_plain_value
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.preparing import motion_view as view
from handlers.voting.preparing.motion_rules_view import PARTS
from handlers.voting.wording.motion_words import Wording, make_motion_wording
from models.criteria.queries import find_newest_version
from models.criteria.rules.settings import Honour
from models.criteria.tables import SetState
from models.people.access import Right, get_chaired_year, holds_right
from models.people.queries.members import MemberUnit, list_member_units
from models.people.tables import Cluster
from models.scoring.queries.period_units import list_year_units
from models.shared.refusals import UnknownButton
from models.shared.text import fold_text
from models.voting.actions import motion as act
from models.voting.queries.motion import find_last_agenda_position, load_motion, load_session
from models.voting.queries.preparing.agenda import Agenda, MotionItem, load_agenda, load_motion_item
from models.voting.queries.preparing.opening import list_votable_honours
from models.voting.refusals import NotADraft, SessionDropped, ShareNeeded
from models.voting.rules.motion import MotionKind
from models.voting.rules.motion_edits import MotionPart
from models.voting.tables import Motion, MotionState, ReviewSession

_VOTES = re.compile(r"([0-9]{1,3}) ?(?:phieu|votes?)")
_SHOWN_AFTER = {
    MotionPart.PRESET: "share",
    MotionPart.SHARE: "share",
    MotionPart.LEAST: "share",
    MotionPart.BASE: "share",
    MotionPart.SECOND: "share",
    MotionPart.OWN: "own",
    MotionPart.ABSENT: "own",
    MotionPart.QUORUM: "quorum",
    MotionPart.MEASURE: "quorum",
    MotionPart.TIES: "ties",
}
"""The screen that stays after a part was changed; any other part returns to the motion."""


def load_standing_session(
    turn: Turn, session_id: int, right: Right | None = Right.PREPARE
) -> ReviewSession:
    """Load a session, checking `right`. Raises SessionDropped if it was given up."""
    review = load_session(turn.session, turn.me, session_id, right)
    if review.dropped_at is not None:
        raise SessionDropped
    return review


def _load_motion(turn: Turn, motion_id: int) -> Motion:
    """Load a motion that the reader may prepare, in a session that was not given up."""
    motion = load_motion(turn.session, turn.me, motion_id, Right.PREPARE)
    load_standing_session(turn, motion.session_id)
    return motion


def _load_draft(turn: Turn, motion_id: int) -> MotionItem:
    motion = _load_motion(turn, motion_id)
    if motion.state is not MotionState.DRAFT:
        raise NotADraft
    return load_motion_item(turn.session, motion)


# -- adding -----------------------------------------------------------------------------------


@on.show("agenda.kinds")
def ask_motion_kind(turn: Turn, session_id: int) -> Screen:
    """Ask which kind of motion is to be added."""
    agenda = load_agenda(
        turn.session, load_standing_session(turn, session_id), turn.now, whole=True
    )
    year = get_chaired_year(turn.me, agenda.cluster_id)
    may_elect = holds_right(turn.me.grant_chair_rights(), agenda.cluster_id, Right.PREPARE, year)
    years = _list_criteria_years(turn, agenda)
    return view.ask_motion_kind(agenda, turn.t, may_elect=may_elect, criteria_years=years)


def _list_criteria_years(turn: Turn, agenda: Agenda) -> list[int]:
    """List the years whose criteria the reader may add: the next, and this one if it is drafted."""
    if not holds_right(turn.me, agenda.cluster_id, Right.RUN):
        return []
    newest = find_newest_version(turn.session, agenda.cluster_id, agenda.year)
    first = agenda.year if newest and newest.state == SetState.DRAFT else agenda.year + 1
    return [
        year
        for year in list_editable_years(turn, agenda.cluster_id)
        if first <= year <= agenda.year + 1
    ]


@on.act("agenda.add")
def add_motion(turn: Turn, session_id: int, kind: MotionKind, after: int) -> Screen:
    """Add a motion at the end of the agenda; a second press adds no other."""
    wording, source = _load_wording(turn, load_standing_session(turn, session_id))
    motion_id = act.add_motion(
        turn.session, turn.me, session_id, kind, after, source, wording, turn.now
    )
    return show_motion(turn, motion_id)


def _load_wording(turn: Turn, review: ReviewSession) -> tuple[Wording, str]:
    cluster = turn.session.get_one(Cluster, review.cluster_id)
    return make_motion_wording(cluster.locale, cluster.kind, review.year, cluster.year_kind)


# -- one motion -------------------------------------------------------------------------------


@on.show("agenda.motion")
def show_motion(turn: Turn, motion_id: int) -> Screen:
    """Show a motion with its options and rules."""
    motion = _load_motion(turn, motion_id)
    cluster = turn.session.get_one(Cluster, motion.cluster_id)
    last = find_last_agenda_position(turn.session, motion.session_id)
    units = len(list_member_units(turn.session, motion.cluster_id, turn.today))
    item = load_motion_item(turn.session, motion)
    return view.render_motion(item, cluster.kind, units, last, turn.t)


@on.show("agenda.part")
def edit_motion_field(turn: Turn, motion_id: int, screen_name: str) -> Screen:
    """Show the screen on which a draft's title or one of its rules is changed."""
    if screen_name not in PARTS:
        raise UnknownButton
    item = _load_draft(turn, motion_id)
    return PARTS[screen_name](item, len(_list_members(turn, motion_id)), turn.today, turn.t)


def _list_members(turn: Turn, motion_id: int) -> Sequence[MemberUnit]:
    """List the units of the motion's cluster."""
    return list_member_units(turn.session, _load_motion(turn, motion_id).cluster_id, turn.today)


@on.act("agenda.set")
def set_motion_field(
    turn: Turn, motion_id: int, version: int, part: MotionPart, value: str
) -> Screen:
    """Set one part of a draft to a value."""
    act.change_motion(turn.session, turn.me, motion_id, version, part, value, turn.now)
    if part in _SHOWN_AFTER:
        return edit_motion_field(turn, motion_id, _SHOWN_AFTER[part])
    return show_motion(turn, motion_id)


def _is_bare_rule(turn: Turn, _motion_id: int, _version: int, part: MotionPart) -> bool:
    is_figure = is_plain_value(turn) or _VOTES.fullmatch(fold_text(turn.text)) is not None
    return part is not MotionPart.TITLE and is_figure


@on.text("agenda.typed", kind=OwnDraft(takes_questions=True, is_bare=_is_bare_rule))
def save_typed_part(turn: Turn, motion_id: int, version: int, part: MotionPart) -> Screen:
    """Save a typed title or rule. A majority typed as a number of votes becomes the minimum."""
    votes = _VOTES.fullmatch(fold_text(turn.text))
    if part is MotionPart.SHARE and votes is not None:
        if int(votes[1]) > len(_list_members(turn, motion_id)):
            raise ShareNeeded  # more votes than there can be
        return set_motion_field(turn, motion_id, version, MotionPart.LEAST, votes[1])
    return set_motion_field(turn, motion_id, version, part, turn.text)


# -- options, and what it is about ------------------------------------------------------------


@on.show("agenda.options")
def edit_options(turn: Turn, motion_id: int, page: int) -> Screen:
    """List the units that can be marked as a draft's options."""
    item = _load_draft(turn, motion_id)
    return view.render_options(item, _list_members(turn, motion_id), page, turn.t)


@on.act("agenda.mark")
def toggle_unit_as_motion_option(
    turn: Turn, motion_id: int, version: int, unit_id: int, wanted: bool, page: int
) -> Screen:
    """Add a unit to the draft's options, or remove it."""
    act.choose_unit(turn.session, turn.me, motion_id, version, unit_id, turn.now, wanted=wanted)
    return edit_options(turn, motion_id, page)


@on.text("agenda.lines", kind=OwnDraft(is_stored=True, takes_questions=True))
def add_typed_options(turn: Turn, motion_id: int, version: int) -> Screen:
    """Add each typed line as an option."""
    act.add_lines(turn.session, turn.me, motion_id, version, turn.text, turn.now)
    return edit_options(turn, motion_id, 0)


@on.show("agenda.others")
def ask_option_to_remove(turn: Turn, motion_id: int, page: int) -> Screen:
    """Ask which option is to be removed."""
    return view.ask_option_to_remove(_load_draft(turn, motion_id), page, turn.t)


@on.act("agenda.out")
def remove_option(turn: Turn, motion_id: int, version: int, key: str, page: int) -> Screen:
    """Remove an option from the draft."""
    act.remove_option(turn.session, turn.me, motion_id, version, key, turn.now)
    return ask_option_to_remove(turn, motion_id, page)


@on.show("agenda.units")
def ask_proposed_unit(turn: Turn, motion_id: int, page: int) -> Screen:
    """Ask which unit the motion proposes for an honour."""
    item = _load_draft(turn, motion_id)
    units = _list_year_units(turn, _load_motion(turn, motion_id))
    return view.ask_proposed_unit(item, units, page, turn.t)


@on.show("agenda.honours")
def ask_proposed_honour(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Ask for which honour the unit is proposed."""
    item = _load_draft(turn, motion_id)
    motion = _load_motion(turn, motion_id)
    name = next(
        (unit.name for unit in _list_year_units(turn, motion) if unit.unit_id == unit_id), None
    )
    if name is None:
        raise UnknownButton
    return view.ask_proposed_honour(item, unit_id, name, _list_honours(turn, motion), turn.t)


def _list_year_units(turn: Turn, motion: Motion) -> list[MemberUnit]:
    year = load_standing_session(turn, motion.session_id).year
    return list_year_units(turn.session, motion.cluster_id, year, turn.today)


def _list_honours(turn: Turn, motion: Motion) -> tuple[Honour, ...]:
    return list_votable_honours(
        turn.session, motion.cluster_id, load_standing_session(turn, motion.session_id).year
    )


@on.act("agenda.about")
def set_motion_unit_and_honour(
    turn: Turn, motion_id: int, version: int, unit_id: int, number: int
) -> Screen:
    """Set the unit and its honour, by its number in the criteria table; 0 is any other honour."""
    motion = _load_motion(turn, motion_id)
    honours = _list_honours(turn, motion)
    if not 0 <= number <= len(honours):
        raise UnknownButton
    code = honours[number - 1].code if number else ""
    wording, _ = _load_wording(turn, load_standing_session(turn, motion.session_id))
    act.set_unit_and_honour(
        turn.session, turn.me, motion_id, version, unit_id, code, wording, turn.now
    )
    return show_motion(turn, motion_id)


# -- the order --------------------------------------------------------------------------------


@on.file("agenda.take")
def attach_document(turn: Turn, motion_id: int) -> Screen:
    """Attach the uploaded document, which the motion is to adopt."""
    upload = turn.require_upload()
    act.attach_document(turn.session, turn.me, motion_id, upload.sha256, upload.name, turn.now)
    return show_motion(turn, motion_id).with_notice(turn.t("📎 Added: %(name)s", name=upload.name))


@on.act("agenda.move")
def reorder_agenda_item(turn: Turn, motion_id: int, version: int, place: int) -> Screen:
    """Move a draft to this place on the agenda."""
    act.move_motion(turn.session, turn.me, motion_id, version, place, turn.now)
    return show_motion(turn, motion_id)


@on.show("agenda.delete")
def confirm_deletion(turn: Turn, motion_id: int) -> Screen:
    """Ask before a draft is deleted."""
    return view.confirm_delete(_load_draft(turn, motion_id), turn.t)
