"""Somebody who tells a meeting through the dialogue, or answers it, in any channel."""

from models.meetings.queries.past_meeting import identify_occasion
from models.voting.queries.write_up import find_write_up
from tests.voting.write_up.write_up_helpers import CONTENTS, PHOTO
from tests.zalo import reading_helpers

VENUE = "Hội trường tầng 2"
UNANIMOUS = "Giơ tay, đồng ý hết"
DISSENT = "Giơ tay, có ý kiến khác"
SLIPS = "Phiếu giấy"
AGREED = "Thống nhất, không biểu quyết"
RECORD = "Ghi cuộc họp"
CORRECT = "Ghi bản đã sửa"
READ_BACK = "Muốn sửa dòng nào"
UNANIMOUS_CONFERENCE = (
    "họp xong rồi",
    VENUE,
    "Bảo hiểm",
    "[UBND tỉnh]",
    f"[{UNANIMOUS}]",
    "Kho bạc, Ngân hàng",
    f"[{UNANIMOUS}]",
    CONTENTS,
    PHOTO,
)
"""Leads to the read-back of a `PastConference`."""


def find_sent_write_up(meeting):
    """Return the last version that the head has sent of a `Gathering`."""
    occasion = identify_occasion(meeting.row)
    return meeting.stage.do(lambda session: find_write_up(session, occasion))


def find_sent_draft(meeting):
    return find_sent_write_up(meeting).draft


def list_stated_honours(conference):
    """List that version's honours, each with its unit's place on the roster."""
    honours = find_sent_draft(conference).honours
    return [(conference.units.index(unit_id), name) for unit_id, name in honours]


class Teller:
    """A person at a phone, with Telegram or a browser."""

    def __init__(self, device):
        self.device = device

    @property
    def text(self):
        return self.device.card

    def is_offered(self, label):
        return any(label in button for button in self.device.buttons)

    async def tell(self, *answers):
        """Send each answer: a text, a photo's bytes, or a button's label in square brackets."""
        for answer in answers:
            if isinstance(answer, bytes):
                await self._send_photo(answer)
            elif answer.startswith("["):
                await self._choose(answer.strip("[]"))
            else:
                await self.device.send(answer)

    async def _send_photo(self, content):
        await self.device.send_photo(content)

    async def _choose(self, label):
        await self.device.tap(label)


class ZaloTeller(Teller):
    """A person in Zalo."""

    @property
    def text(self):
        """The messages since her own last one; a long screen comes in several."""
        messages = self.device.messages
        last_own = max(place for place, message in enumerate(messages) if message.mine)
        return "\n".join(message.text for message in messages[last_own + 1 :])

    @property
    def sent(self):
        """The number of her messages so far."""
        return sum(message.mine for message in self.device.messages)

    def is_offered(self, label):
        return reading_helpers.find_key(self.device.last, label) is not None

    async def _send_photo(self, content):
        await self.device.send(photo=content)

    async def _choose(self, label):
        await self.device.choose(label)
