"""Somebody of a body from outside the cluster, who has joined without the talk about it."""

from models.people import access
from models.people.actions import joining, mandates
from models.people.actions.outside_bodies import name_body, set_outside_body_items
from models.people.queries.members import list_representatives
from models.people.tables import Role
from models.shared.dates import get_local_date


async def comes(stage, *codes, body="Sở Tài chính", cluster_id=1):
    """The phone of a person whose body scores these parts or items this year."""
    phone = stage.stranger(body)
    number = phone.user_id or phone.sign_in()
    stage.do(lambda session: _seat(session, stage, number, codes, body, cluster_id))
    await phone.send("/start")
    return phone


def _seat(session, stage, number, codes, body, cluster_id):
    now = stage.clock()
    today = get_local_date(now)
    unit_id = name_body(session, None, cluster_id, today.year, body, now)
    set_outside_body_items(session, None, cluster_id, today.year, unit_id, codes, now)
    head = _head(session, cluster_id, today)
    who = (f"Người của {body}", Role.APPRAISER)
    mandate = mandates.add_speaker(session, head, cluster_id, unit_id, *who, now, today)
    code = mandates.create_invitation(session, None, mandate, now, stage.rng)
    invitation = joining.load_invitation_for_code(session, number, code, now, today)
    joining.accept_invitation(session, number, invitation.invitation_id, now)


def _head(session, cluster_id, today):
    for speaker in list_representatives(session, cluster_id, today):
        me = access.load_person_as_actor(session, speaker.person_id, today)
        if any(access.has_right(seat, access.Right.RUN) for seat in me.seats):
            return me
    raise LookupError("no head")
