"""The record: only ever added to, and checked by somebody who shares no code."""

import json
from datetime import timedelta

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError
from sqlmodel import select

from bot.playground.telegram.user_actions import migrate_to_supergroup, set_member
from models.meetings.actions.checkpoint import send_checkpoint
from models.meetings.tables import Meeting, MeetingKind
from models.people.access import load_person_as_actor
from models.people.outbox import enqueue_group_letter
from models.people.tables import Person
from models.record.actions import append_entry
from models.record.rules import FIRST, serialize_canonically
from models.record.tables import RecordEntry
from models.scoring.actions import stage_changes as stage_act
from models.shared.dates import compute_working_day_end
from models.shared.messaging_tables import Card, Letter, LetterState
from models.voting.queries.outcome.record import load_record_state
from tests.bot.group_helpers import Group, linked
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.record.record_helpers import FACTS, add, adding, checked, cluster_of, exported
from tests.scoring.one_moment_helpers import together
from tests.scoring.way import PeriodDriver


def kinds(stage):
    return [row.kind for row in stage.rows(RecordEntry)]


# -- the chain ------------------------------------------------------------------------------------


async def test_entries_hold_one_another_for_each_cluster_and_year(stage):
    add(stage)
    add(stage)
    add(stage, year=2027)
    add(stage, code=OTHER_CLUSTER)
    rows = stage.rows(RecordEntry)

    assert [(row.year, row.seq) for row in rows] == [(2026, 1), (2026, 2), (2027, 1), (2026, 1)]
    assert "2 mục" in checked(stage, f"2:{rows[1].hash[:16]}")
    assert "1 mục" in checked(stage, year=2027)
    assert "1 mục" in checked(stage, code=OTHER_CLUSTER)
    assert "0 mục" in checked(stage, year=2020)


async def test_an_entry_says_who_acted_as_office_and_unit_never_by_name(stage):
    head = await stage.head()
    person = stage.rows(Card, chat_id=head.user_id)[0].person_id

    def work(session):
        me = load_person_as_actor(session, person, stage.clock().date())
        append_entry(session, cluster_of(session).id, 2026, "handover", FACTS, stage.clock(), me)
        append_entry(session, cluster_of(session).id, 2026, "handover", FACTS, stage.clock())
        other = cluster_of(session, OTHER_CLUSTER)
        append_entry(session, other.id, 2026, "handover", FACTS, stage.clock(), me)
        return me.name

    name = stage.do(work)
    bodies = [json.loads(row.body) for row in stage.rows(RecordEntry)]

    assert bodies[0]["by"] == {"offices": ["head"], "unit": bodies[0]["by"]["unit"]}
    assert bodies[0]["by"]["unit"]
    assert [body["by"] for body in bodies[1:]] == [None, {"offices": [], "unit": None}]
    assert not any(name in row.body for row in stage.rows(RecordEntry))


async def test_vietnamese_is_written_in_one_form(stage):
    add(stage, facts={"incoming": "Đơn vi\u0323"})  # composed of two signs

    assert "Đơn vị" in stage.rows(RecordEntry)[0].body
    assert "1 mục" in checked(stage)


@pytest.mark.parametrize("facts", [{"points": 1.5}, {"points": [float("nan")]}, {"a": {1, 2}}])
async def test_facts_without_a_canonical_form_are_not_recorded(stage, facts):
    with pytest.raises(TypeError):
        add(stage, facts=facts)

    assert not stage.rows(RecordEntry)


@pytest.mark.parametrize("statement", [
    "UPDATE recordentry SET body = 'x'",
    "UPDATE recordentry SET hash = hash",
    "DELETE FROM recordentry",
])  # fmt: skip
async def test_the_database_itself_refuses_to_change_the_record(either_stage, statement):
    add(either_stage)
    with pytest.raises(DBAPIError, match="only added to"):
        either_stage.do(lambda session: session.execute(text(statement)))

    assert "1 mục" in checked(either_stage)


async def test_an_entry_that_is_rolled_back_leaves_no_gap(either_stage):
    add(either_stage)

    def fails(session):
        adding(either_stage)(session)
        raise LookupError

    with pytest.raises(LookupError):
        either_stage.do(fails)
    add(either_stage)

    assert "2 mục" in checked(either_stage)


async def test_two_at_one_moment_follow_each_other(postgresql_stage):
    stage = postgresql_stage
    together(stage, adding(stage), adding(stage, "paper", {"number": 1, "code": "BB",
                                                           "subject": "session:1"}))  # fmt: skip

    assert kinds(stage) == ["handover", "paper"]
    assert "2 mục" in checked(stage)


async def test_an_export_is_one_document_with_its_head(stage):
    empty = json.loads(exported(stage))
    add(stage)
    add(stage)
    content = json.loads(exported(stage))

    assert (empty["entries"], empty["head"]) == ([], FIRST)
    assert sorted(content) == ["cluster", "entries", "exported_at", "format", "head", "year"]
    assert content["head"] == content["entries"][-1]["hash"]
    assert all(
        serialize_canonically(json.loads(entry["body"])) == entry["body"]
        for entry in content["entries"]
    )


# -- the score table ------------------------------------------------------------------------------


@pytest.fixture
def agreed(either_stage):
    """A table that is agreed."""
    way = PeriodDriver(either_stage)
    way.submit_all()
    way.close()
    way.appraise_all()
    way.open()
    either_stage.clock.advance(timedelta(days=9))
    way.agree()
    return way


def reopen(stage, way):
    def work(session):
        now = stage.clock()
        stage_act.ask_reopening(session, way.head(session), way.period_id, "Sai số liệu", now)
        session.flush()
        until = compute_working_day_end(now, 3)
        stage_act.confirm_reopening(session, way.deputy(session), way.period_id, until, now)

    stage.do(work)
    stage.clock.advance(timedelta(days=9))


async def test_agreeing_publishing_and_reopening_a_table_are_entries(either_stage, agreed):
    agreed.publish()
    reopen(either_stage, agreed)
    agreed.agree()

    assert kinds(either_stage) == [
        "table-agreed", "table-published", "table-reopened", "table-agreed",
    ]  # fmt: skip
    assert "4 mục" in checked(either_stage)
    facts = json.loads(either_stage.rows(RecordEntry)[0].body)["facts"]
    assert [unit["unit"] for unit in facts["units"]] == sorted(
        unit["unit"] for unit in facts["units"]
    )
    assert len(facts["units"]) == 8
    assert all(isinstance(each["final"], str) for each in facts["units"])


# -- the group ------------------------------------------------------------------------------------


CODE = "không bị sửa: "


def told(group):
    """Checkpoints that the group has received."""
    return [post.data["text"] for post in group.posts if CODE in post.data["text"]]


def letters(stage):
    return [(row.state, row.error) for row in stage.rows(Letter) if row.person_id is None]


def close_meeting(stage, code=CLUSTER, year=2026, *, has_entry=True):
    """Hold a meeting that nobody attends, and have its checkpoint sent."""

    def work(session):
        now = stage.clock()
        meeting = Meeting(
            cluster_id=cluster_of(session, code).id,
            year=year,
            kind=next(iter(MeetingKind)),
            title="Họp cụm",
            starts_at=now,
            answer_by=now,
            made_at=now,
            made_by=session.exec(select(Person.id)).first(),
            roll_opened_at=now,
            closed_at=now,
        )
        session.add(meeting)
        session.flush()
        send_checkpoint(session, meeting, now)
        if has_entry:
            adding(stage, year=year, code=code)(session)

    stage.do(work)


async def test_a_closing_gives_the_group_the_last_entrys_code(either_stage):
    _, group = await linked(either_stage)
    add(either_stage)
    await either_stage.later(hours=5)
    assert letters(either_stage) == []

    close_meeting(either_stage)
    await either_stage.settle()

    mark = f"2:{either_stage.rows(RecordEntry)[1].hash[:16]}"
    assert told(group) == [
        f"Cuộc họp đã kết thúc\n\nMã đối chiếu, để sau này kiểm tra số liệu không bị sửa: {mark}"
    ]
    assert "2 mục" in checked(either_stage, mark)


async def test_a_meeting_that_has_recorded_nothing_gets_no_code(stage):
    _, group = await linked(stage)
    add(stage)
    await stage.later(minutes=1)

    close_meeting(stage, has_entry=False)
    await stage.settle()

    assert told(group) == []
    assert letters(stage) == [(LetterState.DROPPED, None)]


async def test_the_group_reads_its_clusters_language(stage):
    _, group = await linked(stage)

    def english(session):
        cluster_of(session).locale = "en"

    stage.do(english)
    close_meeting(stage)
    await stage.settle()

    assert "The meeting is over" in group.posts[-1].data["text"]
    assert not told(group)


async def test_a_group_that_throws_the_bot_out_gets_nothing_and_holds_up_nobody(either_stage):
    head, group = await linked(either_stage)
    bot, chat = either_stage.world.bot_id, group.chat
    chat.members[bot] = "kicked"  # and the update that says so is still on its way
    close_meeting(either_stage)
    await either_stage.settle()
    states = letters(either_stage)
    chat.members[bot] = "member"
    set_member(either_stage.world, chat, bot, "kicked", by=head.user_id)
    await either_stage.settle()
    close_meeting(either_stage)
    await either_stage.settle()

    assert states == [(LetterState.DEAD, "forbidden")]
    assert [state for state, _ in letters(either_stage)] == [LetterState.DEAD, LetterState.DROPPED]
    assert "2 mục" in checked(either_stage)


async def test_the_notice_follows_a_group_that_has_become_a_supergroup(either_stage):
    _, group = await linked(either_stage)
    new = migrate_to_supergroup(either_stage.world, group.chat)
    old = group.chat
    group.chat = either_stage.world.chats[new]
    close_meeting(either_stage)  # before the bot has heard of it
    await either_stage.settle()
    await either_stage.later(seconds=5)

    assert len(told(group)) == 1
    assert not [post for post in old.posts.values() if CODE in post.data.get("text", "")]
    assert letters(either_stage) == [(LetterState.SENT, None)]


async def test_a_notice_with_a_bug_is_put_aside_and_the_others_go(stage):
    _, group = await linked(stage)

    def owed(session):
        enqueue_group_letter(
            session, stage.clock(), "meeting-checkpoint", "x", cluster_of(session).id, cluster=1
        )

    stage.do(owed)
    close_meeting(stage)
    await stage.settle()

    assert letters(stage) == [(LetterState.DEAD, "KeyError"), (LetterState.SENT, None)]
    assert len(told(group)) == 1


async def test_the_same_notice_is_owed_once(either_stage):
    def owed(session):
        cluster = cluster_of(session).id
        return enqueue_group_letter(
            session, either_stage.clock(), "meeting-checkpoint", "x", cluster, cluster=1
        )

    assert [either_stage.do(owed), either_stage.do(owed)] == [True, False]


async def test_notices_of_two_clusters_reach_their_own_groups(stage):
    _, group = await linked(stage)
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    theirs = Group(stage, other)
    await stage.settle()

    def link(session):
        cluster_of(session, OTHER_CLUSTER).group_chat_id = theirs.chat.id

    stage.do(link)
    close_meeting(stage)
    close_meeting(stage, OTHER_CLUSTER, 2027)
    await stage.settle()

    assert ["2027" in words for words in told(group)] == [False]
    assert ["2027" in words for words in told(theirs)] == [True]


async def test_pages_of_milestones_come_last_first(stage):
    for _ in range(14):
        add(stage)

    def shown(page):
        return stage.do(lambda session: load_record_state(session, cluster_of(session), 2026, page))

    assert [milestone.seq for milestone in shown(0).milestones] == [14, 13, 12, 11, 10, 9]
    assert [milestone.seq for milestone in shown(99).milestones] == [2, 1]
    assert shown(-5).page == 0
    assert shown(0).last_page == 2
