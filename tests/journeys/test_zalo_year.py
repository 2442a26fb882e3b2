"""One year-end of six schools in Zalo, against its approved transcript.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
import re
from pathlib import Path

from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.school_year_helpers import invite_schools, work_through_year, write_transcript

APPROVED = Path(__file__).with_name("zalo_year.txt")
LETTERED = re.compile(r"^[A-Z]\. ", re.MULTILINE)


async def test_a_year_end_reads_as_approved(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        people, invitations = await invite_schools(installation, ZaloUser)
        await work_through_year(installation.stage, people, invitations)
    transcript = write_transcript(
        installation.zalo, (*people[:2], people[-1])
    )  # the rest are alike
    texts = [text for person in people for text in person.texts]
    long = [text for text in texts if len(text) > 600]
    print(f"the bot sent {len(texts)} messages, {len(long)} of them over 600 characters")
    if os.environ.get("APPROVE"):
        APPROVED.write_text(transcript, "utf-8")

    assert transcript == APPROVED.read_text("utf-8")
    assert sum(x.mine for x in installation.zalo.arrivals.list_messages(people[0].name)) <= 68
    assert len(long) <= 0.03 * len(texts)
    assert max(len(LETTERED.findall(text)) for text in texts) == 5
