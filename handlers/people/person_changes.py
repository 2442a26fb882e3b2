"""Correct a person's name, move them to another unit, or give their seat to a successor."""

from collections.abc import Mapping
from typing import Any

from handlers.people import person_changes_view as view
from handlers.people.representatives import (
    describe_sent_dossier,
    find_member_unit,
    invite_person,
    load_managed_seat,
    load_seat_to_hand_on,
    show_person,
)
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from models.meetings.actions.attendee_names import correct_attendee_name
from models.people.access import Right, holds_right
from models.people.actions import person_moves as act
from models.people.actions.person_names import read_name
from models.people.queries.members import (
    find_mandate_cluster_and_unit,
    is_last_of_head_unit,
    list_member_units,
)
from models.people.tables import Mandate
from models.shared.refusals import UnknownButton
from models.voting.queries.rolls.leaving_voters import find_waiting_handover
from models.voting.queries.rolls.voters import find_uncast_ballot


@on.show("moving.typed")
@on.text("people.renamed", kind=ForOthers())
def ask_if_same_person(turn: Turn, mandate_id: int) -> Screen:
    """Ask whether the typed name corrects this person's or names a successor."""
    cluster_id, speaker, _ = load_managed_seat(turn, mandate_id, Right.RESPELL)
    name = read_name(require_name(turn.text)) if turn.text else _read_stored_name(turn)
    note = describe_sent_dossier(turn, cluster_id)
    may_replace = holds_right(turn.me, cluster_id, Right.INVITE)
    return view.ask_if_same_person(speaker, name, turn.t, note, may_replace=may_replace)


def _read_stored_name(turn: Turn) -> str:
    """Read the typed name that the previous screen stores."""
    name = turn.kept.get("name")
    if not name:
        raise UnknownButton
    return read_name(str(name))


@on.act("moving.name")
def save_corrected_name(turn: Turn, mandate_id: int) -> Screen:
    """Correct the person's name to the one on screen."""
    _, speaker, _ = load_managed_seat(turn, mandate_id, Right.RESPELL)
    correct_attendee_name(
        turn.session, turn.me, speaker.person_id, _read_stored_name(turn), turn.now
    )
    return show_person(turn, speaker.mandate_id).with_notice(turn.t("✅ Name saved."))


@on.show("moving.other")
@on.text("moving.other", kind=ForOthers())
def ask_successor(turn: Turn, mandate_id: int) -> Screen:
    """Ask for the successor's name; once it is typed, ask for confirmation."""
    if turn.text:
        return confirm_successor(turn, mandate_id)
    _, speaker, _ = load_seat_to_hand_on(turn, mandate_id)
    return view.ask_successor(speaker, turn.t)


@on.show("moving.named")
def confirm_successor(turn: Turn, mandate_id: int) -> Screen:
    """Ask before giving the seat to the person whose name was typed."""
    _, speaker, place = load_seat_to_hand_on(turn, mandate_id)
    name = read_name(turn.text) if turn.text else _read_stored_name(turn)
    mandate = turn.session.get_one(Mandate, mandate_id)
    return view.confirm_seat_handover(
        speaker,
        place,
        name,
        turn.t,
        is_voting=find_uncast_ballot(turn.session, mandate, turn.now) is not None,
        is_own=mandate.person_id == turn.me.person_id,
    )


@on.act("moving.replace")
def replace_person(turn: Turn, mandate_id: int) -> Screen:
    """Give the seat to the successor, and show their invitation code once."""
    _, speaker, _ = load_seat_to_hand_on(turn, mandate_id)
    successor_mandate = act.name_successor(
        turn.session, turn.me, speaker.mandate_id, _read_stored_name(turn), turn.now, turn.today
    )
    return invite_person(turn, successor_mandate)


@on.show("moving.units")
def ask_new_unit(turn: Turn, mandate_id: int, page: PageNumber = 0) -> Screen:
    """Ask to which unit the person moves."""
    cluster_id, speaker, _ = load_managed_seat(turn, mandate_id)
    members = list_member_units(turn.session, cluster_id, turn.today)
    return view.ask_new_unit(speaker, cluster_id, members, page, turn.t)


@on.show("moving.to")
def confirm_move(turn: Turn, mandate_id: int, unit_id: int) -> Screen:
    """Ask before moving the person to another unit."""
    cluster_id, speaker, place = load_managed_seat(turn, mandate_id)
    unit = find_member_unit(turn, cluster_id, unit_id)
    is_last_head = is_last_of_head_unit(turn.session, cluster_id, speaker, turn.today)
    return view.confirm_move(speaker, place, unit, turn.t, is_last_head=is_last_head)


@on.act("moving.move")
def move_person(turn: Turn, mandate_id: int, unit_id: int) -> Screen:
    """Move the person to another unit, or ask for the consent that this needs."""
    _, speaker, _ = load_managed_seat(turn, mandate_id)
    new_mandate = act.move_person(
        turn.session, turn.me, speaker.mandate_id, unit_id, turn.now, turn.today
    )
    notice = turn.t("🔁 The person now represents another unit.")
    return show_person(turn, new_mandate).with_notice(notice)


@on.letter("unit-changed")
def write_move_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a person of their new unit, if they still hold that seat."""
    if all(seat.mandate_id != params["mandate"] for seat in turn.me.seats):
        return None
    place = find_mandate_cluster_and_unit(turn.session, params["mandate"], turn.today)
    return view.render_move_letter(place[1], turn.t) if place else None


@on.letter("successor-waits", calls=True)
def write_waiting_successor_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a voter that her successor cannot join before she has voted, while that is so."""
    waiting = find_waiting_handover(turn.session, params["invitation"], turn.now)
    if waiting is None:
        return None
    return view.render_waiting_successor_letter(waiting, turn.t)
