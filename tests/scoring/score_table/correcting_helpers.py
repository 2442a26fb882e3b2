"""Years in which a mistake is found, and a phone that counts its taps."""

from datetime import timedelta

from models.meetings.tables import Meeting
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.tables import Period
from models.voting.actions.score_table_votes import publish_table
from tests.honours.honours_helpers import FLAG
from tests.remembered import remembered_conversation
from tests.voting.corrections.table_votes_helpers import Review

DEPUTY = "Quản lý thị trường"
REASON = "cộng nhầm khi thẩm định"


def ask_own_correction(*args):
    """Ask for a correction that answers no objection."""
    ask_correction(*args, exchange_id=None)


class Counted:
    """Presses only what the current screen offers, and counts the presses."""

    def __init__(self, phone):
        self.phone, self.taps = phone, 0

    async def tap(self, *labels):
        for label in labels:
            await self.phone.tap(label, message_id=self.phone.card_id)
            self.taps += 1


async def go_home(phone):
    """Let the letters arrive, then show home; return its main button."""
    await phone.stage.settle()
    await phone.send("/start")
    return phone.buttons[0]


async def show(phone, route):
    await go_home(phone)
    await phone.tap_data(route)


@remembered_conversation
async def send_dossier(stage):
    """Vote on the table and an honour, close the conference, publish, and send the dossier."""
    head = await stage.head()
    review = Review(stage)
    review.lock()
    review.decide(review.open_vote())
    review.voted("Hải quan", FLAG)
    review.by(publish_table, review.period_id)

    def close(session):
        session.get_one(Meeting, review.meeting.id).closed_at = stage.clock()

    stage.do(close)
    await stage.settle()  # it may stop at a batch of outdated letters; `show` sends the rest
    await show(head, f"honours.sent:{review.cluster_id}:2026")
    stage.clock.advance(timedelta(days=1))
    return review


def read_period(stage):
    return stage.rows(Period)[-1]


async def ask_from_table(head, period_id, unit="Kho bạc", points="90"):
    """Go from the score table to the sent request; return the taps and the preview."""
    await show(head, f"ranking.show:{period_id}:0")
    hand = Counted(head)
    await hand.tap(unit, "Sửa I.1.1")
    await head.send(f"{points} vì {REASON}")
    preview = head.card
    await hand.tap("Sửa và xin xác nhận")
    return hand.taps, preview


async def confirm(phone):
    assert await go_home(phone) == "Xem đề nghị sửa điểm"
    await Counted(phone).tap("Xem đề nghị sửa điểm", "Xác nhận sửa điểm")
