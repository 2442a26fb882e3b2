"""A witness who works in Zalo, and the results by hands that she is asked to confirm."""

import re

from models.voting.actions.show_of_hands import enter_hand, enter_remaining_hands
from models.voting.actions.witnessing import ask_to_confirm_results
from models.voting.queries.outcome.results import load_group_results
from models.voting.rules.motion import VotingForm
from tests.voting.room import Room
from tests.zalo.zalo_chat_helpers import notified, start


async def ask_witness(stage, *titles, after_menu=False):
    witness = await (await start(stage)).join("Kho bạc")
    await stage.head()
    room, motions = Room(stage), []
    for title in titles:
        motions.append(room.add(form=VotingForm.OPEN, title=title))
        room.open()
        room.by(enter_hand, motions[-1], room.unit("Hải quan"), ["no"])
        room.by(enter_remaining_hands, motions[-1], ["yes"])
        room.count_or_ask(motions[-1])
    await notified(stage)

    assert re.search(f"tạm thời.*{titles[-1]}.*giơ tay: Đồng ý", witness.last, re.DOTALL)

    await witness.send("menu" if after_menu else "hướng dẫn")
    room.by(ask_to_confirm_results, room.id)
    await notified(stage)
    return witness, motions


def list_provisional(stage):
    def load(session):
        return [x.motion_id for x in load_group_results(session, 1).results if x.is_provisional]

    return stage.do(load)
