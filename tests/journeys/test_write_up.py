"""A year-end conference that the head writes up in Zalo, against an approved transcript.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
from pathlib import Path

from tests.journeys.transcript_helpers import Transcript, record_zalo
from tests.voting.write_up.write_up_helpers import CONTENTS, PHOTO, ZaloConference

APPROVED = Path(__file__).with_name("zalo_write_up.txt")


async def test_a_conference_takes_twelve_messages_and_reads_as_approved(stage, monkeypatch):
    conference = await ZaloConference.prepare(stage, knows_signer=False)
    head, witness, absentee, group = conference.chats
    transcript = Transcript(stage.clock)
    record_zalo(head.platform, transcript, monkeypatch)

    transcript.writer = head.address
    await head.send("menu")
    begun = len(head.messages)
    await head.choose("Đã họp rồi")
    await head.send("Hội trường tầng 2")
    await head.send("Nguyễn Văn An, Giám đốc")
    await head.send("Bảo hiểm xã hội")
    await head.choose("UBND tỉnh")
    await head.send("Hải quan bằng khen")
    await head.send("B")  # the manners keep the letters that they had before the correction
    await head.send("Kho bạc, Ngân hàng Nhà nước")
    await head.choose("Giơ tay, đồng ý hết")
    await head.send(CONTENTS)
    await head.send(photo=PHOTO)
    await head.send("GHI")
    transcript.writer = None
    await conference.wait()
    transcript.writer = witness.address
    await witness.choose("Đúng")
    transcript.writer = None
    await conference.wait()

    titles = {
        head.address: "The head",
        witness.address: "A unit that attended",
        absentee.address: "The absent unit",
        group.address: "The group",
    }
    written = transcript.write(titles)
    if os.environ.get("APPROVE"):
        APPROVED.write_text(written, "utf-8")
    assert sum(message.mine for message in head.messages[begun:]) == 12
    assert conference.row.closed_at is not None
    assert written == APPROVED.read_text("utf-8")
