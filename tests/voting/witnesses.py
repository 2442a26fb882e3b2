"""A member who confirms the hands that the chair has entered."""

from sqlmodel import select

from models.people.access import actor_of
from models.shared.days import local_date
from models.voting.actions.witnessing import confirm_hands
from models.voting.queries.witnessing import choose_to_witness, list_hand_lists, stamp_lists
from models.voting.tables import ReviewSession


def confirm_waiting_hands(stage):
    """Have a unit that may do so confirm all waiting lists; return the counted motions' ids."""

    def confirm(session):
        now, counted = stage.clock(), []
        for session_id in session.exec(select(ReviewSession.id)).all():
            lists = [x for x in list_hand_lists(session, session_id, now) if x.awaits_witness]
            if lists:
                assert lists[0].witnesses, "no unit in the room can confirm these hands"
                me = actor_of(session, max(lists[0].witnesses.values()), local_date(now))
                stamp = stamp_lists(choose_to_witness(lists, me))
                counted += confirm_hands(session, stage.keys, me, session_id, stamp, now)
        return counted

    return stage.do(confirm)


async def witness_hands(stage):
    """Confirm whatever waits for a witness, which counts it, and let the screens follow."""
    counted = confirm_waiting_hands(stage)
    if counted:
        await stage.later(seconds=2)
    return counted
