"""A code for the substitute whom a unit has named, for its leader or the head to pass on."""

from dataclasses import replace

from handlers.meetings.invitation_reply import show_invitation
from handlers.meetings.meeting import show_unit_answer
from handlers.people.invitation_files import find_ways_in
from handlers.people.invitation_view import format_invitation
from handlers.toolkit import on
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.meetings.queries.meeting import load_meeting
from models.people.queries.members import list_representatives, map_unit_names
from models.people.rules.invitation_expiry import VALID_FOR
from models.voting.actions.agenda import is_unit_leader
from models.voting.actions.voters.substitutes import invite_delegate


@on.act("invited.code", light=True)
def send_delegate_code(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Show the unit's answer with a message that lets its substitute join."""
    session = turn.session
    t = turn.t
    invitation = invite_delegate(session, turn.me, meeting_id, unit_id, turn.now, turn.rng)
    cluster_id = load_meeting(session, turn.me, meeting_id).cluster_id
    if is_unit_leader(turn.me, cluster_id, unit_id):
        screen = show_invitation(turn, meeting_id, unit_id=unit_id)
    else:
        screen = show_unit_answer(turn, meeting_id, unit_id)
    if invitation is None:
        return screen
    mandate_id, code = invitation
    people = list_representatives(session, cluster_id, turn.today, unit_id=unit_id)
    delegate = next(person for person in people if person.mandate_id == mandate_id)
    unit_name, _ = map_unit_names(session, [unit_id], turn.today)[unit_id]
    links = find_ways_in(turn).make_links(code)
    message = format_invitation(delegate, unit_name, code, links, turn.now + VALID_FOR, t)
    rows = tuple(row for row in screen.rows if get_route_name(row[0].to) != "invited.code")
    notice = t("Forward this code only to %(name)s.", name=delegate.name)
    return replace(screen.with_notice(notice), rows=rows, secrets=(message,), is_dialog=True)
