"""A consultation on next year's criteria: accepted wording ends up in the adopted table."""

import json
from dataclasses import replace
from datetime import timedelta

import pytest

from models.consultation.queries import find_consultation
from models.consultation.rules.consultation import (
    Article,
    CommentVerdict,
    ConsultedKind,
    deserialize_articles,
    serialize_articles,
)
from models.consultation.rules.consulted_table import ConsultedRow, extract_wording, match_rows
from models.consultation.tables import Comment, Consultation, ConsultedDraft
from models.criteria.rules.table import read_table
from models.criteria.tables import CriteriaSet, SetState
from models.voting.queries.preparing.comment_motions import add_votes
from tests.remembered import remembered_conversation

CODE = "I.1.2"
WORDING = "Báo cáo đúng hạn, đủ nội dung & có số liệu"


def load_tables(stage, year=2027):
    rows = sorted(stage.rows(CriteriaSet, cluster_id=1, year=year), key=lambda row: row.version)
    return [(row.state, read_table(json.loads(row.content))) for row in rows]


@remembered_conversation
async def consult(stage, year=2027, press="Đề nghị sửa"):
    """The head asks for comments and a unit sends new wording for one row."""
    unit, head = await stage.joins("Kho bạc"), await stage.head()
    await head.tap_data(f"consult.open:1:{year}:criteria")
    await head.tap("Gửi các đơn vị góp ý")
    await propose(unit, WORDING, press)
    await head.tap_data("consult.waiting:1")
    return head, unit


async def propose(unit, wording, press="Đề nghị sửa"):
    unit.stage.clock.advance(timedelta(minutes=1))
    await unit.tap_data("consult.show:1")
    await unit.tap(CODE)
    await unit.send(wording)
    await unit.tap(press)


async def begin_adopting(head):
    await head.tap_data("criteria.show:1:2027")
    await head.tap("Xem bản")
    await head.tap("Thông qua bản này")


@pytest.mark.by_page_too
async def test_accepted_wording_replaces_the_rows_wording_and_is_adopted(stage):
    head, unit = await consult(stage)
    [(_, this_year)] = load_tables(stage, 2026)
    old = this_year.get_item(CODE)

    await head.tap("✅ Tiếp thu")
    assert old.name_vi in head.card
    assert WORDING in head.card
    assert load_tables(stage)[0][1].get_item(CODE) == old
    await head.tap("Tiếp thu, sửa vào bảng")
    await head.tap("Kết thúc lấy ý kiến")
    assert "Chưa tham gia nên chưa nhận được dự thảo" in head.card
    assert "chưa sửa" not in head.card
    await head.tap("Kết thúc sớm")
    await head.tap("Xem và thông qua bảng tiêu chí")
    await head.tap("Thông qua bản này")
    assert "Đã tiếp thu nhưng" not in head.card
    assert "Chưa kết thúc" not in head.card
    await head.tap("Đồng ý, thông qua")

    [(state, table)] = load_tables(stage)
    assert state is SetState.ADOPTED
    assert table.get_item(CODE) == replace(old, name_vi=WORDING, name_en=WORDING)
    assert load_tables(stage, 2026)[0][1] == this_year
    await unit.tap_data("consult.show:1")
    assert f"Tiêu chí {CODE}. {WORDING}" in unit.card


async def test_opening_twice_and_confirming_twice_change_nothing_more(either_stage):
    stage = either_stage
    head, _ = await consult(stage)
    await head.tap("✅ Tiếp thu")
    confirm = head.data("sửa vào bảng")
    await head.tap_data(confirm)
    await head.tap_data(confirm)
    await head.tap_data("consult.open:1:2027:criteria")

    assert [table.get_item(CODE).name_vi for _, table in load_tables(stage)] == [WORDING]
    assert len(stage.rows(ConsultedDraft)) == 1


async def test_the_head_may_change_the_proposal_which_then_counts_as_partly_accepted(stage):
    head, _ = await consult(stage)
    await head.tap("✅ Tiếp thu")
    await head.send("Báo cáo đúng hạn")
    await head.tap("sửa vào bảng")

    [comment] = stage.rows(Comment)
    assert (comment.verdict, comment.why) == (
        CommentVerdict.PARTLY,
        "Sửa thành: “Báo cáo đúng hạn”",
    )
    assert load_tables(stage)[0][1].get_item(CODE).name_vi == "Báo cáo đúng hạn"
    assert "chưa được sửa" not in head.card


async def test_a_plain_comment_can_become_the_wording(stage):
    head, _ = await consult(stage, press="Gửi ý kiến")
    await head.tap("✅ Tiếp thu")
    assert "chưa được sửa" in head.card
    await head.tap(f"Sửa Tiêu chí {CODE}")
    await head.tap("Sửa theo đề nghị của Kho bạc")
    await head.tap("Sửa vào bảng")

    assert load_tables(stage)[0][1].get_item(CODE).name_vi == WORDING
    assert "chưa được sửa" not in head.card


async def test_an_adopted_table_stays_and_the_wording_begins_a_draft(stage):
    head, _ = await consult(stage, year=2026)
    [adopted] = load_tables(stage, 2026)
    await head.tap("✅ Tiếp thu")
    assert "Bảng đã thông qua giữ nguyên" in head.card
    await head.tap("sửa vào bảng")

    kept, (state, draft) = load_tables(stage, 2026)
    assert kept == adopted
    assert (state, draft.get_item(CODE).name_vi) == (SetState.DRAFT, WORDING)


async def test_adopting_warns_of_missing_wording_and_of_an_open_consultation(stage):
    head, _ = await consult(stage)
    await head.tap_data("consult.accept:1")
    await begin_adopting(head)
    assert f"chưa sửa vào bảng này: Tiêu chí {CODE}" in head.card
    assert "Chưa kết thúc lấy ý kiến" in head.card

    await head.tap(f"Sửa Tiêu chí {CODE}")
    await head.tap("Sửa vào bảng")
    await begin_adopting(head)
    assert "chưa sửa vào bảng này" not in head.card

    await head.tap_data("criteria.reuse:1:2027")
    await head.tap("Thông qua bản này")
    assert "chưa sửa vào bảng này" in head.card, "a fresh copy lacks it again"


async def test_of_two_accepted_proposals_the_later_one_counts(stage):
    head, unit = await consult(stage)
    await propose(unit, "Báo cáo trước ngày 20")
    for comment_id in (1, 2):
        stage.clock.advance(timedelta(minutes=1))
        await head.tap_data(f"consult.comment:{comment_id}")
        await head.tap("✅ Tiếp thu")
        await head.tap("sửa vào bảng")
    await begin_adopting(head)

    assert load_tables(stage)[0][1].get_item(CODE).name_vi == "Báo cáo trước ngày 20"
    assert "chưa sửa vào bảng này" not in head.card


async def test_the_next_draft_shows_the_table_as_edited_and_takes_no_free_text(stage):
    head, unit = await consult(stage)
    await head.tap_data("consult.next:1")
    await head.tap("Tiếp tục")
    stale = head.data("Gửi các đơn vị góp ý")
    await head.tap_data("consult.wording:1:1")
    await head.send("Hoàn thành kế hoạch")
    await head.tap("Sửa vào bảng")
    await head.tap_data(stale)
    assert [draft.at is None for draft in stage.rows(ConsultedDraft)] == [False, True]

    await head.tap_data("consult.replace:1")
    await head.send("1. Nội dung khác")
    assert "sửa trực tiếp các dòng của bảng" in head.card
    await head.tap_data("consult.sending:1")
    assert "Đã sửa: Tiêu chí I.1.1\n" in head.card
    await head.tap("Gửi các đơn vị góp ý")
    await unit.tap_data("consult.show:1")
    assert "Tiêu chí I.1.1. Hoàn thành kế hoạch" in unit.card


async def test_ending_before_the_deadline_needs_its_own_confirmation(stage):
    head, _ = await consult(stage)
    await head.tap_data("consult.accept:1")
    await head.tap_data("consult.end:1")
    assert stage.rows(Consultation)[0].ended_at is None

    await head.tap_data("consult.ending:1")
    await head.tap("Kết thúc sớm")
    assert stage.rows(Consultation)[0].ended_at is not None


async def test_wording_that_the_units_voted_for_is_missed_until_it_is_in_the_table(stage):
    head, _ = await consult(stage)
    await head.tap_data("consult.vote:1:1")
    place = 1, 2027, ConsultedKind.CRITERIA, stage.clock().date()
    state = stage.do(lambda session: add_votes(session, find_consultation(session, *place)))

    assert state.missing_wording == ()
    assert replace(state, voted_in=frozenset({1})).missing_wording == state.comments


async def test_a_consultation_that_was_stored_as_free_text_still_reaches_the_table(stage):
    head, _ = await consult(stage)

    def unlink(session):
        draft = session.get_one(ConsultedDraft, 1)
        draft.articles = [article[:4] for article in draft.articles]

    stage.do(unlink)
    await head.tap_data("consult.accept:1")
    await begin_adopting(head)
    await head.tap(f"Sửa Tiêu chí {CODE}")
    await head.tap("Sửa vào bảng")

    assert load_tables(stage)[0][1].get_item(CODE).name_vi == WORDING


def test_comments_follow_their_row_when_codes_shift():
    articles = [Article(n, f"Tiêu chí I.{n}", f"{text}\n10") for n, text in enumerate("ABC", 1)]
    rows = [ConsultedRow(0, "I.1", "1", "B", "", ""), ConsultedRow(1, "I.3", "3", "New", "", "")]

    assert match_rows(articles, rows) == {2: rows[0], 3: rows[1]}


def test_a_label_or_rule_that_was_copied_along_is_no_wording():
    article = Article(1, "Tiêu chí II.2", "Báo cáo\nTối đa 15 điểm")

    assert extract_wording(article, "II.2. Báo cáo\nđúng hạn\nTối đa 15 điểm") == "Báo cáo đúng hạn"


def test_free_text_is_stored_without_a_row():
    rows = [[1, "Điều 1", "Phạm vi", ""]]

    assert serialize_articles(deserialize_articles(rows)) == rows
