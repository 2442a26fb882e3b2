"""A whole review of a cluster with school years, in which nothing names a calendar year."""

import re

from models.meetings.tables import Meeting
from models.shared.issued_papers import PaperFile
from models.voting.tables import Motion
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.school_year_helpers import PEOPLE, TABLE, TOKEN, UNITS, work_through_year
from tests.journeys.year_helpers import set_up
from tests.late_starter.late_starter_helpers import read_word

CALENDAR_YEAR = re.compile(r".{0,40}(?:(?<!\d )năm (?:thi đua )?202[67]|6 tháng(?! \d))")
"""In small letters and outside a date: the table's own heading stays as it was uploaded."""


async def test_messages_titles_and_papers_name_the_school_year(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        people = [ZaloUser(installation, name) for name in PEOPLE[: len(UNITS)]]
        invitations = await set_up(
            installation, "Bot Zalo", TOKEN, UNITS, TABLE, beginning="school-2026-review"
        )
        await work_through_year(stage, people, invitations)
        titles = [row.title for table in (Meeting, Motion) for row in stage.rows(table)]
        files = [file for file in stage.rows(PaperFile) if file.name.endswith(".docx")]
        papers = [read_word(stage.store.get(file.sha256)) for file in files]
    messages = [text for person in people for text in person.texts]

    assert "Bầu Cụm trưởng năm học 2027–2028" in titles
    for texts in (messages, titles, papers):
        assert any("năm học 2026–2027" in text for text in texts)
        assert CALENDAR_YEAR.findall("\n".join(texts)) == []
