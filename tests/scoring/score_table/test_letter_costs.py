"""A letter to all units loads only its reader's own facts, and a paper skips what is unchanged."""

import re
from dataclasses import replace
from decimal import Decimal
from functools import partial
from unittest.mock import Mock

import pytest
from sqlalchemy import update

from bot.sending.outbox import claim_due_letters
from handlers.scoring.papers import score_table_words
from handlers.scoring.papers.score_paper import _describe_steps
from handlers.toolkit.i18n import translator
from models.scoring.queries.period import parse_agreed_table
from models.scoring.queries.score_table.published import list_open_places
from models.scoring.queries.score_table.ranking import rank_open_table
from models.scoring.tables import Appraisal, Period
from models.shared.messaging_tables import Letter
from models.shared.shared_reads import share_reads
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.score_tables import score_table
from tests.scoring.way import PeriodDriver
from tests.statements import record_statements
from tests.voting.write_up.write_up_helpers import PastConference

UNITS = ("Cục Hải quan", "Cục Thống kê", "Cục Dự trữ")


def list_reads(statements, table):
    return [sql for sql in statements if re.search(rf"FROM {table}\b", sql)]


async def test_the_letters_of_the_closing_load_no_answers_and_alert_who_missed_it(stage):
    phones = [await stage.joins(unit) for unit in UNITS]
    way = PeriodDriver(stage)
    way.submit_all(but=[1])
    await stage.later(days=30)
    way.close()
    with record_statements(stage.database.engine) as statements:
        letters = stage.do(
            lambda session: claim_due_letters(session, stage.clock(), stage.rng, "", 25, "", ())
        )

    is_silent = {letter.chat_id: letter.silent for letter in letters}
    assert [is_silent[phone.user_id] for phone in phones] == [True, False, True]
    assert list_reads(statements, "entry") == []


@pytest.mark.telegram  # the page draws a letter only when somebody looks
async def test_the_letters_of_the_publication_read_the_agreed_table_once(stage):
    phones = [await stage.joins(unit) for unit in UNITS]
    way = await under_review(stage)
    await stage.later(days=5)
    way.agree()
    way.publish()
    parse_agreed_table.cache_clear()
    with record_statements(stage.database.engine) as statements:
        await stage.app.letter_sender.send_due()

    assert ["990" in phone.text for phone in phones] == [False, True, False]
    assert list_reads(statements, "entry") == []
    assert sum("tableversion.content" in sql for sql in statements) == 1
    assert parse_agreed_table.cache_info().misses == 1


def test_a_paper_lists_no_steps_of_an_item_without_a_reason(monkeypatch):
    table = score_table()
    item = next(item for item in table.rows[0].items.values() if item.why)
    list_steps = Mock(wraps=score_table_words.list_scoring_steps)
    monkeypatch.setattr(score_table_words, "list_scoring_steps", list_steps)

    assert _describe_steps(table, replace(item, reasons={}), translator("vi")) == ""
    assert list_steps.call_count == 0
    assert item.why in _describe_steps(table, item, translator("vi"))


async def test_the_letters_of_a_write_up_compute_no_ranking(stage):
    conference = PastConference(stage)
    await conference.wait()
    conference.record()
    with record_statements(stage.database.engine) as statements:
        batch = await stage.app.letter_sender._claim_batch()

    notices = {letter.id for letter in stage.rows(Letter, kind="write-up-sent")}
    assert sum(letter.letter_id in notices for letter in batch) >= 7
    assert list_reads(statements, "entry") == []


async def test_a_locked_table_gives_the_places_that_were_computed_before(stage):
    way = await under_review(stage)

    def list_places(session):
        return list_open_places(session, session.get_one(Period, way.period_id))

    computed = stage.do(list_places)
    await stage.later(days=5)
    way.agree()
    with record_statements(stage.database.engine) as statements:
        stored = stage.do(list_places)

    assert stored == computed
    assert len({rank for _, _, rank in stored}) > 1
    assert list_reads(statements, "entry") == []


async def test_a_common_fact_is_shared_only_inside_its_block(stage):
    way = await under_review(stage)

    def work(session):
        load = partial(list_open_places, session, session.get_one(Period, way.period_id))
        with share_reads(session):
            first, second = load(), load()
        return first is second, first is load(), first == load()

    assert stage.do(work) == (True, False, True)


async def test_a_version_is_not_ranked_by_what_was_read_before_it(postgresql_stage):
    stage = postgresql_stage
    way = await under_review(stage)

    def rank_units(session):
        period = session.get_one(Period, way.period_id, populate_existing=True)
        return rank_open_table(session, period).ranking

    def change_points(session):
        session.execute(update(Appraisal).values(points=Decimal(0)))
        session.get_one(Period, way.period_id).version += 1

    def rank_around_change(session):
        with share_reads(session):
            before = rank_units(session)
            stage.do(change_points)
            return before, rank_units(session)

    before, after = stage.do(rank_around_change)

    assert after == stage.do(rank_units) != before
