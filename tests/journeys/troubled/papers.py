"""Compare the papers of a finished review with the model."""

import re

from models.meetings.tables import Meeting
from models.people.tables import Office, OfficeTerm, Role
from models.voting.tables import Motion
from tests.documents.minutes.minutes_helpers import split_annex
from tests.documents.papers import text_of
from tests.journeys.people_helpers import READING, TelegramUser
from tests.journeys.troubled.checks import NAME, POINTS, read_places
from tests.journeys.troubled.cluster import CODE
from tests.record.record_helpers import checked


async def check_papers(review):
    """The head's clerk fetches them in Telegram, since Zalo carries no files."""
    stage = review.stage
    clerk = TelegramUser(review.head.installation, "clerk")
    await clerk.send(stage.code_for(review.head.name, Role.OFFICER, CODE))
    await clerk.choose("Đúng")

    score_table = await _download(clerk, f"ranking.pdf:{review.period.id}", ".pdf")
    _check_score_table(text_of(score_table), review)

    count_minutes = await _download(clerk, f"results.minutes:{stage.rows(Motion)[-1].id}", ".docx")
    _check_minutes(count_minutes, review)
    if review.is_in_hall:
        [meeting] = stage.rows(Meeting)
        _check_minutes(await _download(clerk, f"rollcall.minutes:{meeting.id}", ".docx"), review)

    elected = {term.office: term.unit_id for term in stage.rows(OfficeTerm) if term.motion_id}
    assert elected == ({Office.HEAD: 2} if review.is_agreed else {})
    assert checked(stage, code=CODE).startswith("ĐẠT")


async def _download(clerk, route, suffix):
    before = len(clerk.phone.files)
    clerk.installation.stage.clock.advance(READING)
    await clerk.phone.tap_data(route)
    [content] = [content for name, content in clerk.phone.files[before:] if name.endswith(suffix)]
    return content


def _check_score_table(text, review):
    summary = text.partition("Điểm cuối cùng theo từng phần")[0]
    rows = re.findall(rf"(\d+)(?: đồng hạng)? Xã ({NAME}).*? ({POINTS}) HT", summary)
    assert read_places(rows) == review.table.rank_units()
    assert ("Đã thống nhất" in text or "Đã công bố" in text) == review.is_agreed
    assert ("đã được các đơn vị biểu quyết thông qua" in text) == review.is_agreed


def _check_minutes(content, review):
    text, _ = split_annex(content)
    leader = review.table.list_leaders()[0]
    in_table = rf"(?:Đồng ý|Xã {leader})\n(\d+)\n{POINTS}%"
    in_sentence = r"(\d+)/\d+ đơn vị(?: đồng ý)?, đạt"
    figures = re.findall(f"{in_table}|{in_sentence}", text)
    in_favour = [int(tabled or worded) for tabled, worded in figures]
    assert in_favour == [count.in_favour for count in review.counts if not count.is_void]

    flags = re.findall(rf"đề nghị tặng Cờ.* cho Xã ({NAME})", text)
    assert set(flags) == ({leader} if review.is_agreed else set())
