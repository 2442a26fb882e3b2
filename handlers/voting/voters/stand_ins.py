"""The chair brings in somebody who has come in a leader's place: unit, name, code."""

from dataclasses import replace
from functools import partial

from handlers.meetings.rollcall import get_invited_unit, load_roll_as_keeper
from handlers.people.invitation_files import find_ways_in
from handlers.people.invitation_slips import render_qr_picture
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnValue, is_name
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from handlers.voting.opening_preview import stand_ins_view as view
from handlers.voting.voters.absent_voters import make_back_button, show_absent_voter
from models.meetings.queries.meeting import load_meeting
from models.meetings.queries.rollcall import Roll, RollUnit
from models.meetings.rules import list_guest_names
from models.people.access import Right, holds_right
from models.people.queries.consent import list_waiting
from models.people.queries.members import Speaker, list_representatives
from models.people.tables import Role
from models.shared.refusals import StaleCard
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.stand_ins import correct_stand_in_name, invite_stand_in


def _load_roll(turn: Turn, meeting_id: int) -> Roll:
    load_meeting(turn.session, turn.me, meeting_id, Right.RUN)
    return load_roll_as_keeper(turn, meeting_id)


def _load_candidates(turn: Turn, meeting_id: int, unit_id: int) -> tuple[RollUnit, list[str]]:
    """Return a unit, and who may have come for it: its guests first, and none of its leaders."""
    state = _load_roll(turn, meeting_id)
    unit = get_invited_unit(state, unit_id)
    people = list_representatives(turn.session, state.cluster_id, turn.today, unit_id=unit_id)
    leaders = {person.name for person in people if person.role == Role.LEADER}
    guests = list_guest_names(unit.here.name if unit.here else unit.delegate)
    names = dict.fromkeys((*guests, *(person.name for person in people)))
    return unit, [name for name in names if name not in leaders]


@on.show("standin.units")
def ask_unit(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """Ask for which unit somebody else has come."""
    return view.ask_unit(_load_roll(turn, meeting_id), page, turn.t)


@on.show("standin.ask")
def ask_stand_in(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Ask who has come for a unit."""
    unit, names = _load_candidates(turn, meeting_id, unit_id)
    return replace(view.ask_name(meeting_id, unit, names, turn.t), kept=turn.kept)


@on.act("standin.invite")
def invite_named_stand_in(turn: Turn, meeting_id: int, unit_id: int, checksum: str) -> Screen:
    """Bring in the person whose name was pressed."""
    return _bring_in(turn, meeting_id, unit_id, _find_name(turn, meeting_id, unit_id, checksum))


def _find_name(turn: Turn, meeting_id: int, unit_id: int, checksum: str) -> str:
    _, names = _load_candidates(turn, meeting_id, unit_id)
    for name in names:
        if view.hash_person_name(name) == checksum:
            return name
    raise StaleCard


@on.show("standin.rename")
def ask_correct_name(turn: Turn, meeting_id: int, unit_id: int, checksum: str) -> Screen:
    """Ask how a substitute's name is really written."""
    name = _find_name(turn, meeting_id, unit_id, checksum)
    return replace(view.ask_correct_name(meeting_id, unit_id, name, turn.t), kept=turn.kept)


@on.text("standin.renamed", kind=OwnValue(is_name))
def save_correct_name(turn: Turn, meeting_id: int, unit_id: int, checksum: str) -> Screen:
    """Correct a substitute's name, and show a code again."""
    old_name = _find_name(turn, meeting_id, unit_id, checksum)
    name = require_name(turn.text)
    correct_stand_in_name(turn.session, turn.me, meeting_id, unit_id, old_name, name, turn.now)
    return _bring_in(turn, meeting_id, unit_id, name)


@on.text("standin.named", kind=OwnValue(is_name))
def invite_typed_stand_in(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Bring in the person whose name was typed."""
    return _bring_in(turn, meeting_id, unit_id, require_name(turn.text))


def _bring_in(turn: Turn, meeting_id: int, unit_id: int, name: str) -> Screen:
    """Note the person on the roll call, and show a code unless they have joined."""
    mandate_id, code = invite_stand_in(
        turn.session, turn.me, meeting_id, unit_id, name, turn.now, turn.rng
    )
    if not code:
        return follow_code(turn, meeting_id, unit_id, mandate_id)
    cluster_id = load_meeting(turn.session, turn.me, meeting_id).cluster_id
    people = list_representatives(turn.session, cluster_id, turn.today, unit_id=unit_id)
    speaker = next(person for person in people if person.mandate_id == mandate_id)
    links = find_ways_in(turn).make_links(code)
    screen = _render_code_card(turn, cluster_id, meeting_id, unit_id, speaker)
    screen = replace(screen, secrets=(view.describe_code(code, links, turn.t),))
    if turn.by_zalo or not links:
        return screen
    return screen.with_files(File("ma-qr.png", partial(render_qr_picture, links[0]), kind="photo"))


@on.show("standin.code")
def follow_code(turn: Turn, meeting_id: int, unit_id: int, mandate_id: int) -> Screen:
    """Keep a code's card until the code is used; then say by whom, and what comes next."""
    cluster_id = _load_roll(turn, meeting_id).cluster_id
    t = turn.t
    people = list_representatives(turn.session, cluster_id, turn.today, unit_id=unit_id)
    speaker = next((person for person in people if person.mandate_id == mandate_id), None)
    if speaker is None:
        return show_absent_voter(turn, meeting_id, unit_id)
    if speaker.joined:
        notice = t("✅ %(name)s has joined.", name=speaker.name)
    elif any(x.mandate_id == mandate_id for x in list_waiting(turn.session, cluster_id, turn.now)):
        notice = t("The code for %(name)s has been used.", name=speaker.name)
    else:
        return _render_code_card(turn, cluster_id, meeting_id, unit_id, speaker)
    return show_absent_voter(turn, meeting_id, unit_id).with_notice(notice)


def _render_code_card(
    turn: Turn, cluster_id: int, meeting_id: int, unit_id: int, speaker: Speaker
) -> Screen:
    back = make_back_button(turn, meeting_id)
    may_rename = holds_right(turn.me, cluster_id, Right.RESPELL)
    screen = view.render_code(meeting_id, unit_id, speaker, back, turn.t, may_rename=may_rename)
    return replace(screen, kept=turn.kept, topic=make_cluster_topic(cluster_id))
