"""Add, invite and remove representatives: the head any unit's, and a leader her own staff."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from markupsafe import Markup

from handlers.people import representatives_view as view
from handlers.people.invitation_files import find_ways_in
from handlers.people.invitation_view import format_invitation
from handlers.people.seats import show_seats
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnValue, is_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from models.dossier.queries.dossier import list_sent_dossiers
from models.people import access
from models.people.access import Right
from models.people.actions import mandates as act
from models.people.actions.person_names import read_name
from models.people.queries.consent import is_turned_away, list_guarded_units
from models.people.queries.logins import (
    find_last_inviter,
    list_unrepresented_units,
    map_unused_code_expiries,
)
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    find_mandate_cluster_and_unit,
    find_namesake,
    is_last_of_head_unit,
    list_former_speakers,
    list_leavers,
    list_member_units,
    list_representatives,
    map_unit_names,
)
from models.people.queries.pending_letters import gather_params
from models.people.queries.seat_rights import (
    load_mandate_to_hand_on,
    manages_within_unit,
    require_right_to_add,
    require_right_to_manage,
)
from models.people.queries.unit_changes import find_former_unit, list_changes
from models.people.refusals import MandateOver, NotYourCluster
from models.people.rules.consent import ConsentKind, SeatChange
from models.people.rules.invitation_expiry import VALID_FOR
from models.people.tables import Cluster, Mandate, Role
from models.shared.refusals import Refusal, UnknownButton
from models.year.queries.current_review import find_closing_year


@on.show("people.show")
def list_units(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """List the cluster's units, and how many of their people have joined."""
    access.require_right(turn.me, cluster_id, Right.RESPELL)
    if not access.holds_right(turn.me, cluster_id, Right.INVITE):
        units = list_member_units(turn.session, cluster_id, turn.today)
        return view.render_unit_names(cluster_id, units, page, turn.t)
    return _render_units(turn, cluster_id, page)


def _render_units(turn: Turn, cluster_id: int, page: int = 0) -> Screen:
    units = list_member_units(turn.session, cluster_id, turn.today)
    people = list_representatives(turn.session, cluster_id, turn.today)
    alone = list_unrepresented_units(turn.session, cluster_id, turn.now, turn.today)
    approve = turn.session.get_one(Cluster, cluster_id).leaders_approve
    has_changes = bool(list_changes(turn.session, cluster_id))
    screen = view.render_units(
        cluster_id,
        units,
        people,
        page,
        turn.t,
        alone=alone,
        approve=approve,
        has_changes=has_changes,
        leavers=list_leavers(turn.session, cluster_id, turn.today),
    )
    if not turn.by_page:
        return screen
    return screen.with_page(table=view.make_units_table(cluster_id, units, people, turn.t))


def find_member_unit(turn: Turn, cluster_id: int, unit_id: int) -> MemberUnit:
    """Return a unit that belongs to the cluster today. Raises NotYourCluster."""
    for unit in list_member_units(turn.session, cluster_id, turn.today):
        if unit.unit_id == unit_id:
            return unit
    raise NotYourCluster


@on.show("people.unit")
def show_unit(turn: Turn, cluster_id: int, unit_id: int) -> Screen:
    """List a unit's representatives, and what can be changed about it."""
    is_own = access.speaks_for(turn.me, cluster_id, unit_id)
    if is_own and not access.holds_right(turn.me, cluster_id, Right.RESPELL):
        return show_seats(turn, cluster_id, unit_id)
    access.require_right(turn.me, cluster_id, Right.RESPELL)
    if former := find_former_unit(turn.session, cluster_id, unit_id, turn.today):
        return _render_former_unit(turn, cluster_id, *former)
    member = find_member_unit(turn, cluster_id, unit_id)
    kind = turn.session.get_one(Cluster, cluster_id).kind
    people = list_representatives(turn.session, cluster_id, turn.today, unit_id=unit_id)
    if not access.holds_right(turn.me, cluster_id, Right.INVITE):
        return view.render_names_of_unit(cluster_id, member, people, turn.t)
    declined = {
        speaker.mandate_id
        for speaker in people
        if is_turned_away(turn.session, cluster_id, speaker)
    }
    return view.render_unit(cluster_id, kind, member, people, turn.t, declined)


def _render_former_unit(turn: Turn, cluster_id: int, unit: MemberUnit, left_on: date) -> Screen:
    people = []
    if access.holds_right(turn.me, cluster_id, Right.INVITE):
        people = list_former_speakers(turn.session, cluster_id, turn.today)
    own = [speaker for speaker in people if speaker.unit_id == unit.unit_id]
    return view.render_former_unit(cluster_id, unit, left_on, turn.t, own)


def load_managed_seat(
    turn: Turn, mandate_id: int, right: Right = Right.INVITE
) -> tuple[int, Speaker, str]:
    """Return the cluster's id, holder and unit's name of a seat, given an office's right."""
    access.load_row(turn.session, turn.me, Mandate, mandate_id, right)
    return _load_seat(turn, mandate_id)


def load_seat_to_hand_on(turn: Turn, mandate_id: int) -> tuple[int, Speaker, str]:
    """Return the cluster's id, holder and unit's name of a seat whose successor I may name."""
    load_mandate_to_hand_on(turn.session, turn.me, mandate_id)
    return _load_seat(turn, mandate_id)


def _load_seat_to_change(turn: Turn, mandate_id: int) -> tuple[int, Speaker, str]:
    require_right_to_manage(turn.me, access.load_row(turn.session, turn.me, Mandate, mandate_id))
    return _load_seat(turn, mandate_id)


def _load_seat_to_end(turn: Turn, mandate_id: int) -> tuple[int, Speaker, bool]:
    """Return a seat's cluster and holder, and whether its unit has left and is only scored."""
    mandate = access.load_row(turn.session, turn.me, Mandate, mandate_id)
    require_right_to_manage(turn.me, mandate)
    for speaker in list_former_speakers(turn.session, mandate.cluster_id, turn.today):
        if speaker.mandate_id == mandate_id:
            return mandate.cluster_id, speaker, True
    cluster_id, speaker, _ = _load_seat(turn, mandate_id)
    return cluster_id, speaker, False


def _load_seat(turn: Turn, mandate_id: int) -> tuple[int, Speaker, str]:
    place = find_mandate_cluster_and_unit(turn.session, mandate_id, turn.today)
    if place is None:
        raise NotYourCluster
    cluster_id, unit_name = place
    for speaker in list_representatives(turn.session, cluster_id, turn.today, outside=True):
        if speaker.mandate_id == mandate_id:
            return cluster_id, speaker, unit_name
    raise MandateOver


@on.show("people.person")
def show_person(turn: Turn, mandate_id: int) -> Screen:
    """Show the holder of a seat, with their unused invitation if there is one."""
    mandate = access.load_row(turn.session, turn.me, Mandate, mandate_id)
    is_head = access.holds_right(turn.me, mandate.cluster_id, Right.INVITE)
    if not is_head and not manages_within_unit(turn.me, mandate):
        return show_unit(turn, mandate.cluster_id, mandate.unit_id or 0)
    cluster_id, speaker, _ = _load_seat(turn, mandate_id)
    return _render_person(turn, cluster_id, speaker)


def _render_person(turn: Turn, cluster_id: int, speaker: Speaker) -> Screen:
    until = map_unused_code_expiries(turn.session, cluster_id, turn.now).get(speaker.mandate_id)
    needs_consent = False
    if until and (inviter := find_last_inviter(turn.session, speaker.mandate_id)):
        taking = SeatChange(
            ConsentKind.TAKE, cluster_id, inviter, [speaker.unit_id or 0], speaker.mandate_id
        )
        needs_consent = bool(list_guarded_units(turn.session, taking, turn.today))
    return view.render_person(
        cluster_id,
        speaker,
        turn.t,
        until=until,
        needs_consent=needs_consent,
        is_head=access.holds_right(turn.me, cluster_id, Right.INVITE),
    )


@on.act("people.invite")
def invite_person(turn: Turn, mandate_id: int) -> Screen:
    """Make an invitation code, and show it once below the person's screen."""
    cluster_id, speaker, place = _load_seat_to_change(turn, mandate_id)
    code = act.create_invitation(turn.session, turn.me, mandate_id, turn.now, turn.rng)
    screen = _render_person(turn, cluster_id, speaker)
    return view.add_invitation(screen, _format_invitation(turn, speaker, place, code), turn.t)


def _format_invitation(turn: Turn, speaker: Speaker, place: str, code: str) -> Markup:
    """Format the message that is forwarded to the invited person."""
    links = find_ways_in(turn).make_links(code)
    return format_invitation(speaker, place, code, links, turn.now + VALID_FOR, turn.t)


@on.act("people.revoke")
def revoke_codes(turn: Turn, mandate_id: int) -> Screen:
    """Revoke the person's unused invitation codes."""
    _, speaker, _ = _load_seat_to_change(turn, mandate_id)
    act.revoke_invitations(turn.session, turn.me, speaker.mandate_id, turn.now)
    notice = turn.t("The unused codes have been cancelled.")
    return show_person(turn, speaker.mandate_id).with_notice(notice)


@on.show("people.inviting")
def confirm_invite_all(turn: Turn, cluster_id: int) -> Screen:
    """Ask before inviting all units that have no representative."""
    access.require_right(turn.me, cluster_id, Right.INVITE)
    missing = list_unrepresented_units(turn.session, cluster_id, turn.now, turn.today)
    return view.confirm_invite_all(cluster_id, missing, turn.t)


@on.act("people.all")
def invite_missing_units(turn: Turn, cluster_id: int, expected_count: int) -> Screen:
    """Make the codes that the confirmation counted, and show each once, ready to forward."""
    access.require_right(turn.me, cluster_id, Right.INVITE)
    missing = list_unrepresented_units(turn.session, cluster_id, turn.now, turn.today)
    if sum(not entry.invited for entry in missing) != expected_count:
        return confirm_invite_all(turn, cluster_id)
    t = turn.t
    unnamed = partial(view.name_unnamed_leader, locale=t.locale)
    invitations = act.invite_all(turn.session, turn.me, cluster_id, unnamed, turn.now, turn.rng)
    people = {
        speaker.mandate_id: speaker
        for speaker in list_representatives(turn.session, cluster_id, turn.today)
    }
    messages = [
        _format_invitation(turn, people[mandate], unit.name, code)
        for unit, mandate, code in invitations
    ]
    return view.add_invitations(_render_units(turn, cluster_id), messages, t)


@on.show("people.ending")
def confirm_seat_end(turn: Turn, mandate_id: int) -> Screen:
    """Ask before ending a person's seat."""
    cluster_id, speaker, has_left = _load_seat_to_end(turn, mandate_id)
    me = turn.me.person_id
    change = SeatChange(ConsentKind.END, cluster_id, me, [speaker.unit_id or 0], speaker.mandate_id)
    guarded = bool(list_guarded_units(turn.session, change, turn.today))
    waits = guarded and speaker.joined and speaker.person_id != me
    if has_left:
        return view.confirm_former_seat_end(cluster_id, speaker, turn.t, waits=waits)
    is_last_head = is_last_of_head_unit(turn.session, cluster_id, speaker, turn.today)
    return view.confirm_seat_end(speaker, turn.t, waits=waits, is_last_head=is_last_head)


@on.act("people.end")
def end_seat(turn: Turn, mandate_id: int) -> Screen:
    """End a person's seat, or ask for the consent that this needs."""
    cluster_id, speaker, _ = _load_seat_to_end(turn, mandate_id)
    act.end_mandate(turn.session, turn.me, speaker.mandate_id, turn.now, turn.today)
    notice = turn.t("The person no longer represents the unit.")
    if speaker.unit_id is None or speaker.role == Role.APPRAISER:
        return _render_units(turn, cluster_id).with_notice(notice)
    return show_unit(turn, cluster_id, speaker.unit_id).with_notice(notice)


@on.show("people.add")
def ask_new_name(turn: Turn, cluster_id: int, unit_id: int, role: Role) -> Screen:
    """Ask for a new representative's name."""
    require_right_to_add(turn.me, cluster_id, unit_id, role)
    member = find_member_unit(turn, cluster_id, unit_id)
    _check_role(role)
    people = list_representatives(turn.session, cluster_id, turn.today, unit_id=member.unit_id)
    leader = next((speaker for speaker in people if speaker.role == role == Role.LEADER), None)
    return view.ask_name(cluster_id, member, role, turn.t, leader=leader)


def _check_role(role: Role) -> None:
    if role not in view.MAY_BE_NAMED:
        raise UnknownButton


@on.text("people.named", kind=OwnValue(is_name))
def add_representative(turn: Turn, cluster_id: int, unit_id: int, role: Role) -> Screen:
    """Add a representative with the typed name, or show the one who has it already."""
    name = read_name(require_name(turn.text))
    require_right_to_add(turn.me, cluster_id, unit_id, role)
    find_member_unit(turn, cluster_id, unit_id)
    _check_role(role)
    people = list_representatives(turn.session, cluster_id, turn.today, unit_id=unit_id)
    # A colleague who becomes the leader needs a leader's seat.
    holders = [person for person in people if role != Role.LEADER or person.role == role]
    if known := find_namesake(holders, name):
        notice = turn.t("This person is already in the unit, so nobody was added.")
        return show_person(turn, known.mandate_id).with_notice(notice)
    mandate_id = act.add_speaker(
        turn.session, turn.me, cluster_id, unit_id, name, role, turn.now, turn.today
    )
    return show_person(turn, mandate_id)


@on.show("people.rename")
def ask_corrected_name(turn: Turn, mandate_id: int) -> Screen:
    """Ask for a person's correct name."""
    _, speaker, _ = load_managed_seat(turn, mandate_id, Right.RESPELL)
    return view.ask_corrected_name(speaker, turn.t)


def describe_sent_dossier(turn: Turn, cluster_id: int) -> Markup:
    """Say that a corrected name leaves the dossier to be corrected; empty if none was sent."""
    year = find_closing_year(turn.session, cluster_id, turn.today)
    if not list_sent_dossiers(turn.session, cluster_id, [year]):
        return Markup()
    return turn.t("The dossier that was sent needs a correction if it has this name.")


# -- letters -------------------------------------------------------------------------------------


@on.letter("joined", daytime=True)
def write_joined_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the inviter who has joined."""
    joined = []
    for facts in gather_params(turn.session, turn.me.person_id, "joined", params):
        with suppress(Refusal):  # that seat has ended meanwhile
            cluster_id, speaker, place = _load_seat_to_change(turn, facts["mandate"])
            joined.append((speaker.name, place))
    if not joined:
        return None

    letter = view.render_joined_letter(*joined[0], cluster_id, turn.t, joined)
    if not access.holds_right(turn.me, cluster_id, Right.INVITE):
        letter = replace(letter, rows=())  # its button opens the head's list
    return letter.with_letter(silent=True)


@on.letter("unreachable")
def write_unreachable_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head or her deputy that messages do not reach a person, unless they do again."""
    cluster_id, speaker, place = load_managed_seat(turn, params["mandate"], Right.SEE_BOARD)
    if speaker.reachable:
        return None
    letter = view.render_unreachable_letter(speaker.name, place, cluster_id, turn.t)
    if access.holds_right(turn.me, cluster_id, Right.INVITE):
        return letter
    return replace(letter, rows=())  # its button opens the head's list


@on.letter("missing")
def write_missing_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """After a change of the bot's account, tell the head who has not opened the new one."""
    cluster_id = params["cluster"]
    people = list_representatives(turn.session, cluster_id, turn.today, outside=True)
    names = map_unit_names(
        turn.session, [person.unit_id for person in people if person.unit_id], turn.today
    )
    unreached = [
        (person.name, names[person.unit_id][1] if person.unit_id else "")
        for person in people
        if person.joined and not person.reachable
    ]
    if not unreached:
        return None
    has_group = turn.session.get_one(Cluster, cluster_id).group_chat_id is not None
    return view.render_missing_letter(
        cluster_id, unreached, turn.installation.bot_name, turn.t, has_group=has_group
    )
