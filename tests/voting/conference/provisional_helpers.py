"""A show of hands that is counted at once, and a unit that denies it."""

from models.voting.actions import witnessing
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.queries.hall.witnessing import (
    choose_to_witness,
    hash_hand_lists,
    list_hand_lists,
)
from models.voting.rules.motion import MotionKind, VotingForm


def count_by_hands(room, kind=MotionKind.DOCUMENT, **parts):
    motion = room.add(kind, VotingForm.OPEN, **parts)
    room.open(motion)
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    return motion


def deny(room, motion, who="Kho bạc"):
    def work(session, me, now):
        lists = choose_to_witness(list_hand_lists(session, room.id, now), me)
        witnessing.deny_hands(session, me, room.id, hash_hand_lists(lists), motion, now)

    room.by(witnessing.ask_to_confirm_results, room.id)
    room.by(work, who=who)
