"""The most frequent requests as short conversations, for tests that watch the database."""

from bot.sending.screen_json import decrypt_screen
from models.scoring.tables import Entry
from models.shared.messaging_tables import Card
from models.voting.rules.motion import VotingForm
from tests.statements import record_statements
from tests.voting.sessions import SessionDriver


class Visitor:
    """A representative who presses buttons; `counts` has each route's SQL statements."""

    def __init__(self, stage, phone):
        self.stage, self.phone, self.counts = stage, phone, {}

    def read_card(self):
        return self.stage.rows(Card, chat_id=self.phone.user_id)[0]

    def find_button(self, prefix):
        """Return the payload of the card's first button that begins with the prefix."""
        rows = decrypt_screen(self.read_card().screen, self.stage.keys)["rows"]
        payloads = (button.get("to", "") for row in rows for button in row)
        return next(payload for payload in payloads if payload.startswith(prefix))

    async def press(self, payload):
        tap = self.phone.tap_data(payload, self.read_card().message_id)
        await self._count(payload.partition(":")[0], tap)

    async def send(self, text):
        await self._count(text, self.phone.send(text))

    async def _count(self, name, request):
        """Count the statements from storing the update to marking it as done."""
        with record_statements(self.stage.database.engine) as statements:
            await request
        assert "⚠️" not in self.phone.card
        done = [sql.startswith("UPDATE inbox") for sql in statements].index(True)
        self.counts[name] = done + 1


async def start_visit(stage):
    """Return a visitor of a process that has done the reads which it does only once."""
    phone = await stage.joins("Hải quan")
    await phone.send("/start")
    return Visitor(stage, phone)


async def answer_item(stage):
    """Open the sheet, open its first item and answer it."""
    stage.open_period()
    visitor = await start_visit(stage)
    sheet_id = visitor.find_button("sheet.").split(":")[1]
    await visitor.press(f"sheet.show:{sheet_id}")
    await visitor.press(f"sheet.item:{sheet_id}:1")
    await visitor.press(visitor.find_button("sheet.set"))
    assert len(stage.rows(Entry)) == 1
    return visitor.counts


async def cast_vote(stage, form=VotingForm.SECRET):
    """List three open motions, open the first, and vote on it."""
    visitor = await start_visit(stage)
    sitting = SessionDriver(stage)
    motion_id, *_ = [sitting.add(form=form) for _ in range(3)]
    sitting.open()
    await stage.later(seconds=2)
    await visitor.press(f"ballot.list:{sitting.id}")
    await visitor.press(f"ballot.show:{motion_id}")
    for route in ("ballot.tap",) if form is VotingForm.OPEN else ("ballot.pick", "ballot.cast"):
        await visitor.press(visitor.find_button(route))
    assert len(sitting.envelopes(motion_id) + sitting.open_votes(motion_id)) == 1
    return visitor.counts
