"""A member who confirms the hands that the chair has entered."""

from sqlmodel import select

from models.people.access import load_person_as_actor
from models.shared.dates import get_local_date
from models.voting.actions.witnessing import ask_to_confirm_results, confirm_hands
from models.voting.queries.hall.witnessing import (
    choose_to_witness,
    hash_hand_lists,
    list_counted_lists,
    list_hand_lists,
)
from models.voting.tables import Motion, ReviewSession


def confirm_waiting_hands(stage):
    """Have a unit that may do so confirm all lists, asking for it if the chair has not yet.

    Returns the ids of the motions whose results are final by that.
    """

    def confirm(session):
        now, final = stage.clock(), []
        for session_id in session.exec(select(ReviewSession.id)).all():
            for hand_list in list_counted_lists(session, session_id, now)[:1]:
                chair_id = session.get_one(Motion, hand_list.motion_id).made_by
                chair = load_person_as_actor(session, chair_id, get_local_date(now))
                ask_to_confirm_results(session, chair, session_id, now)
            lists = [x for x in list_hand_lists(session, session_id, now) if x.awaits_witness]
            if lists:
                assert lists[0].witnesses, "no unit in the room can confirm these hands"
                me = load_person_as_actor(
                    session, max(lists[0].witnesses.values()), get_local_date(now)
                )
                stamp = hash_hand_lists(choose_to_witness(lists, me))
                final += confirm_hands(session, stage.keys, me, session_id, stamp, now)
        return final

    return stage.do(confirm)


async def witness_hands(stage):
    """Confirm whatever needs a witness, and let the screens follow."""
    final = confirm_waiting_hands(stage)
    if final:
        await stage.later(seconds=2)
    return final


def witness_before_count(monkeypatch):
    """Have every list checked before its count, as in a meeting after a denial."""
    monkeypatch.setattr("models.voting.actions.counting._can_be_witnessed_later", lambda *_: False)
