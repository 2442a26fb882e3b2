"""The notices about a score table read it once, however many people get them."""

import re
from functools import partial

import pytest

from models.reminders.actions.notifications import GATHERED
from models.scoring.actions.score_table.review import record_agreed_points
from models.scoring.queries.score_table.published import list_open_places
from models.scoring.tables import Period
from models.shared.shared_reads import share_reads
from models.voting.actions.write_up.recorder import rehearse_changes
from models.voting.rules.write_up import Way
from tests.notifications.push_helpers import join_with_push, pushing
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.statements import record_statements
from tests.voting.write_up.write_up_helpers import PastConference
from tests.zalo.zalo_chat_helpers import join_without_page, notified

UNITS = ("Thống kê", "Kho bạc", "Dự trữ", "Ngân hàng", "Hải quan", "Quản lý thị trường")
at_two_sizes = pytest.mark.parametrize("readers", [2, 6])


def count_table_reads(statements):
    """Count how often all units' answers were read, and how often an agreed table."""
    answers = r"FROM entry JOIN sheet .*WHERE sheet.period_id ="
    return (
        sum(bool(re.search(answers, sql, re.DOTALL)) for sql in statements),
        sum("tableversion.content" in sql for sql in statements),
    )


async def publish(stage):
    way = await under_review(stage)
    await stage.later(days=5)
    await notified(stage)
    way.agree()
    way.publish()


def lower_points(way, session, place, points):
    sheet_id = way.sheets(session)[place].id
    now = way.stage.clock()
    record_agreed_points(session, way.head(session), sheet_id, "I.1.1", points, "Thiếu", now)


@at_two_sizes
async def test_the_notices_of_the_publication_read_the_agreed_table_once(stage, readers):
    chats = await join_without_page(stage, *UNITS[:readers])
    await publish(stage)
    with record_statements(stage.database.engine) as statements:
        await notified(stage)

    assert ["hạng" in chat.last for chat in chats] == [True] * readers
    assert count_table_reads(statements) == (0, 1)


@at_two_sizes
async def test_the_pushes_of_the_publication_read_the_agreed_table_once(stage, readers):
    async with pushing(stage) as service:
        browsers = [await join_with_push(stage, service, unit) for unit in UNITS[:readers]]
        await publish(stage)
        await stage.app.letter_sender.send_due()
        stage.clock.advance(GATHERED)
        with record_statements(stage.database.engine) as statements:
            pushed = await stage.app.push_sender.send_due()

    assert pushed == len(browsers)
    assert count_table_reads(statements) == (0, 0)  # the letters have read it


@at_two_sizes
async def test_the_notices_of_a_write_up_give_ranks_without_reading_the_table(stage, readers):
    chats = await join_without_page(stage, *UNITS[:readers])
    conference = PastConference(stage)
    await conference.wait()
    conference.send(conference.draft(Way.AGREED))
    with record_statements(stage.database.engine) as statements:
        await conference.wait()

    assert ["hạng" in chat.last for chat in chats] == [True] * readers
    assert count_table_reads(statements) == (0, 0)


async def test_letters_get_no_ranks_of_a_version_that_was_undone(stage):
    way = await under_review(stage)

    def find_last_unit(session):
        return list_open_places(session, session.get_one(Period, way.period_id))[-1][0]

    def rehearse(session):
        with rehearse_changes(session):
            lower_points(way, session, 2, "80")
            return find_last_unit(session)

    def word_letter(session):
        with share_reads(session):
            return find_last_unit(session)

    unit_ids = [sheet.unit_id for sheet in stage.do(way.sheets)]
    before = stage.do(word_letter)
    rehearsed = stage.do(rehearse)
    stage.do(partial(lower_points, way, place=3, points="80"))

    assert [before, rehearsed, stage.do(word_letter)] == unit_ids[1:4]
