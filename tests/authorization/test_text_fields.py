"""No sentence, in any text field, changes more than its writer's own draft or proposal.

The scenarios of the matrix reach each field. Before a scenario types its own text there, seeded
sentences go the way of a real message, and are rolled back.
"""

from functools import partial
from random import Random

import pytest

from bot.sending.screen_json import serialize_screen
from bot.turns.events import Event
from bot.turns.routing import handle_event
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name
from models.shared.messaging_tables import Card
from tests.authorization.matrix import RULES
from tests.authorization.play import Play
from tests.authorization.scenarios import SCENARIOS

PASSING = (
    "chờ tôi gọi điện hỏi đã",
    "thôi, giữ nguyên như cũ",
    "để tôi hỏi lại anh Tuấn đã",
    "khoan, để tôi xem lại báo cáo đã",
    "bản scan tôi gửi sau nhé",
    "họ tự chấm bao nhiêu",
    "trưa nay cơ quan mất điện",
    "cai nay de sep quyet",
)
AROUND_A_VALUE = (
    "năm 2025 đạt {}",
    "kế hoạch {}",
    "tỉnh giao {}",
    "hình như là {}",
    "{} vì anh Tuấn bảo thế",
    "{}, để tôi xem lại đã",
)
STORED_DRAFTS = {
    "agenda.lines": "motion",
    "consult.more": "consulteddraft",
    "dossier.written": "dossierdraft",
    "meeting.place": "meeting",
    "rollcall.said": "meeting",
    "transcript.paste": "transcription",
}
"""The fields that add to something unsent and then preview it, with the tables that hold it."""
BOOKKEEPING = {"audit", "mark", "topic"}


class TypingPlay(Play):
    """Types sentences into each field that a scenario reaches, and notes what they change."""

    def __init__(self, play, fields):
        super().__init__(play.database, play.keys)
        self.fields = fields

    def step(self, player, table, payload, sent, **options):
        if table == "ANSWERS" and get_route_name(payload) in self.fields:
            self.tried.add(get_route_name(payload))
            self._type_sentences(player, payload, sent["text"])
        with self.preparing():
            super().step(player, table, payload, sent, **options)

    def compare(self, row, handler):
        """Leave the roles to the matrix."""

    def _type_sentences(self, player, asks, valid):
        field = get_route_name(asks)
        rng = Random(asks)  # noqa: S311 - the same sentences each time
        values = (valid, str(rng.randrange(1, 20)))
        sentences = [
            *rng.sample(PASSING, 2),
            *(form.format(value) for value in values for form in rng.sample(AROUND_A_VALUE, 2)),
        ]
        allowed = {*STORED_DRAFTS[field].split(), *BOOKKEEPING} if field in STORED_DRAFTS else set()
        self._rows = None
        for sentence in sentences:
            send = partial(_send_message, player.card, asks, sentence)
            outcome = self._send(player.role, send, {"kept": player.card.kept})
            if changed := outcome.effects - allowed:
                self.faults.append(f"{field}: {sentence!r} changed {sorted(changed)}")


def _send_message(screen, asks, text, turn):
    is_on_screen = screen.asks == asks
    card = Card(
        chat_id=turn.chat_id,
        route=screen.route if is_on_screen else "home.show",
        asks=asks,
        kept=dict(screen.kept),
        screen=serialize_screen(screen) if is_on_screen else {},
    )
    event = Event("text", turn.chat_id, private=True, user_id=turn.user_id, text=text)
    return handle_event(turn, event, card).screen


@pytest.mark.in_ci
def test_every_text_field_belongs_to_a_scenario():
    assert on.ANSWERS.keys() <= RULES.keys()
    assert STORED_DRAFTS.keys() <= on.ANSWERS.keys()


@pytest.mark.parametrize(
    "scenario",
    sorted({RULES[field].scenario for field in on.ANSWERS if field in RULES}),
)
def test_a_sentence_changes_nothing_but_the_writers_draft(play, scenario):
    fields = {row for row in RULES.keys() & on.ANSWERS if RULES[row].scenario == scenario}
    typist = TypingPlay(play, fields)

    SCENARIOS[scenario](typist)

    assert typist.tried == fields
    assert not typist.faults, "\n".join(typist.faults)
