"""One year-end of three offices in English, against its approved transcript.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
from pathlib import Path

from tests.journeys.english_year_helpers import (
    PEOPLE,
    EnglishReader,
    appraise_sheets,
    join_and_open_scoring,
    set_up_offices,
    submit_sheets,
    vote_on_scores,
)
from tests.journeys.installation_helpers import install
from tests.journeys.school_year_helpers import write_transcript

APPROVED = Path(__file__).with_name("english_year.txt")


async def test_an_english_year_end_reads_as_approved(empty_url, tmp_path, monkeypatch):
    monkeypatch.setattr("handlers.toolkit.i18n._default_locale", "en")
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        people = [EnglishReader(installation, name) for name in PEOPLE]
        invitations = await set_up_offices(installation)
        await join_and_open_scoring(stage, people, invitations)
        await submit_sheets(stage, people)
        await appraise_sheets(stage, people)
        await vote_on_scores(stage, people)
    transcript = write_transcript(installation.zalo, (*people[:2], people[-1]))
    if os.environ.get("APPROVE"):
        APPROVED.write_text(transcript, "utf-8")

    assert transcript == APPROVED.read_text("utf-8")
