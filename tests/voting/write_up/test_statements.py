"""A turn of a write-up loads the scores once, and does for all units together what it can."""

import re

import pytest

from tests.statements import record_statements
from tests.voting.write_up.telling_helpers import (
    READ_BACK,
    UNANIMOUS_CONFERENCE,
    Teller,
)
from tests.voting.write_up.write_up_helpers import PastConference

ALL_ANSWERS = r"SELECT entry.sheet_id, entry.code, .*JOIN sheet"
ALL_APPRAISALS = r"SELECT appraisal.sheet_id, appraisal.code, appraisal.points, CAST"
TO_RANKING = UNANIMOUS_CONFERENCE[:4]
CHANGE = "Dự trữ mục I.1.3 còn 5 vì báo cáo chậm"


def count(statements, pattern):
    return sum(bool(re.match(pattern, sql, re.DOTALL)) for sql in statements)


async def record_last_turn(stage, *answers):
    head = Teller(await stage.head())
    await PastConference(stage).wait()
    await head.tell(*answers[:-1])
    with record_statements(stage.database.engine) as statements:
        await head.tell(answers[-1])
    return head, statements


@pytest.mark.in_ci
@pytest.mark.telegram  # it counts one turn; the page draws its screen again
async def test_a_typed_honour_tries_the_table_once_and_holds_no_vote(stage):
    head, statements = await record_last_turn(stage, *TO_RANKING, CHANGE, "Hải quan bằng khen")

    assert "Cục Hải quan 997 · Bằng khen" in head.text
    assert count(statements, "INSERT INTO agreed") == 1
    assert count(statements, "INSERT INTO motion") == 0
    assert count(statements, ALL_ANSWERS) == count(statements, ALL_APPRAISALS) == 1


@pytest.mark.telegram  # it counts one turn; the page draws its screen again
async def test_the_read_back_repeats_nothing_for_each_vote_or_unit(stage):
    answers = (*TO_RANKING, CHANGE, *UNANIMOUS_CONFERENCE[4:])
    head, statements = await record_last_turn(stage, *answers)
    votes = count(statements, "INSERT INTO motion ")

    assert READ_BACK in head.text
    assert count(statements, ALL_ANSWERS) == count(statements, ALL_APPRAISALS) == 1
    assert count(statements, "SELECT handdispute.unit_id") == votes == 6
    assert (
        count(
            statements,
            r"SELECT DISTINCT openvote.unit_id|SELECT openvote.unit_id\s+FROM openvote JOIN",
        )
        == 0
    )
    assert count(statements, r"SELECT invitee.*invitee.unit_id = \?") == 0
    assert count(statements, r"SELECT agreementword.*agreementword.unit_id = \?") == 0
    assert count(statements, r"SELECT honourchoice.*honourchoice.unit_id = \?") == 3


async def test_a_correction_takes_all_signatures_and_stays_back_together(stage):
    await stage.head()
    past = PastConference(stage)
    past.record()
    with record_statements(stage.database.engine) as statements:
        rehearsal = past.rehearse(past.draft(place="Phòng họp số 1"))

    assert (rehearsal.outcome.place, len(rehearsal.outcome.signers)) == ("Phòng họp số 1", 7)
    assert count(statements, "DELETE FROM agreementword") == 1
    assert count(statements, "DELETE FROM presence") == 1
