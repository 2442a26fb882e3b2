"""`/vote` alone leads the head through a review, on each channel, with and without a meeting.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from models.honours.tables import HonourProposal
from models.people.tables import Office, OfficeTerm
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.voting.tables import Motion, ReviewSession
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import PageUser, TelegramUser, ZaloUser
from tests.journeys.school_year_helpers import invite_schools, write_transcript
from tests.journeys.vote_command_helpers import SIZE, decide_review, submit_sheets

APPROVED = Path(__file__).with_name("zalo_votes.txt")
FLAG = "Cờ thi đua của UBND tỉnh"
CERTIFICATE = "Bằng khen của Chủ tịch UBND tỉnh"
TO_JUNE = timedelta(weeks=30)


@pytest.mark.before_release
@pytest.mark.parametrize("has_meeting", [False, True], ids=["remote", "meeting"])
@pytest.mark.parametrize("code", [PeriodCode.MID_YEAR, PeriodCode.YEAR_END])
@pytest.mark.parametrize("user", [ZaloUser, TelegramUser, PageUser])
async def test_the_command_leads_to_every_decision(
    user, code, has_meeting, empty_url, tmp_path, monkeypatch
):
    is_year_end = code is PeriodCode.YEAR_END
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        if not is_year_end:
            stage.clock.advance(TO_JUNE)
        when = {} if is_year_end else {"day": "25/06/2027", "beginning": "calendar-2027-start"}
        people, invitations = await invite_schools(installation, user, size=SIZE, **when)
        await submit_sheets(stage, people, invitations, has_meeting=has_meeting)
        await decide_review(stage, people, is_year_end=is_year_end, has_meeting=has_meeting)

        [period] = stage.rows(Period)
        [agenda] = stage.rows(ReviewSession)
        approval, *others = sorted(stage.rows(Motion), key=lambda motion: motion.id)
        proposals = {(row.unit_id, row.vi) for row in stage.rows(HonourProposal)}
        elected = {term.office: term.unit_id for term in stage.rows(OfficeTerm) if term.motion_id}

    assert (period.code, agenda.meeting_id is not None) == (code, has_meeting)
    assert approval.subject == {"period": period.id, "version": 1}
    assert [Decimal(unit["total"]) for unit in approval.ranking] == [99, 98, 97, 96]
    if is_year_end:
        assert period.stage is Stage.PUBLISHED
        assert proposals == {(1, FLAG), (2, CERTIFICATE), (3, CERTIFICATE)}
        assert (elected[Office.HEAD], elected[Office.DEPUTY]) == (2, 3)
    else:
        assert (period.stage, others) == (Stage.LOCKED, [])


async def test_a_year_end_without_a_meeting_reads_as_approved(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        people, invitations = await invite_schools(installation, ZaloUser, size=SIZE)
        await submit_sheets(installation.stage, people, invitations, has_meeting=False)
        installation.zalo.arrivals.clear()
        await decide_review(installation.stage, people, is_year_end=True, has_meeting=False)
    transcript = write_transcript(installation.zalo, [people[0], people[-1]])
    if os.environ.get("APPROVE"):
        APPROVED.write_text(transcript, "utf-8")

    assert transcript == APPROVED.read_text("utf-8")
