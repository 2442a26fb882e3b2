"""A head's year in Zalo, from the start to the handover, against its approved transcript.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
import re
from pathlib import Path

from models.dossier.tables import Dossier
from models.meetings.tables import Meeting
from tests.journeys.heads_year_helpers import HeadsYear
from tests.journeys.installation_helpers import install
from tests.zalo.platforms import TOKEN

APPROVED = Path(__file__).with_name("zalo_year.txt")
LETTERED = re.compile(r"^[A-Z]\. ", re.MULTILINE)


async def test_a_year_takes_at_most_95_messages_and_one_form(empty_url, tmp_path, monkeypatch):
    monkeypatch.setenv("ZALO_BOT_TOKEN", TOKEN)
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        year = HeadsYear(installation, monkeypatch)
        await year.play()
        meetings = installation.stage.rows(Meeting)
        dossiers = installation.stage.rows(Dossier)
    transcript = year.write_transcript()
    texts = [text for person in year.people for text in person.texts]
    if os.environ.get("APPROVE"):
        APPROVED.write_text(transcript, "utf-8")

    assert transcript == APPROVED.read_text("utf-8")
    assert year.count_heads_messages() <= 95
    assert [meeting.closed_at is not None for meeting in meetings] == [True] * 3
    assert len(dossiers) == 1
    assert sum(len(text) > 600 for text in texts) <= 0.07 * len(texts)
    assert max(len(LETTERED.findall(text)) for text in texts) == 5
