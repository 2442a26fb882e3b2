"""Whatever the head presses or types alone, what the units decided stands.

The same holds for a deputy in the chair, and no screen may crash. `make test-all STEPS=5000`
searches further.
"""

from contextlib import closing
from itertools import islice
from random import Random

import pytest
from sqlalchemy import text

from handlers.home import home
from handlers.routing_tables import on
from models.honours.queries.honour_list import is_about_honour
from models.honours.tables import HonourProposal
from models.meetings.tables import Meeting
from models.people.tables import ConsentRequest, Office, OfficeTerm
from models.scoring.actions import stage_changes
from models.voting.actions.corrections import comparison
from models.voting.queries.deciding import score_table_votes
from models.voting.tables import Motion
from tests.architecture_helpers import ROOT
from tests.one_person.decided_states import (
    DECIDED_STATES,
    adopt_criteria_and_submit_sheets,
    elect_a_unit_that_never_joined,
    elect_another_unit_in_secret,
    reject_criteria,
    reject_table,
    submit_sheet_that_she_returns,
    vote_against_honours_and_her_without_a_quorum,
    vote_against_table_that_is_not_counted_yet,
    vote_against_table_without_a_quorum,
)
from tests.one_person.decisions import MAY_BE_ADDED, list_forbidden_changes, read_facts
from tests.one_person.explorer import Explorer
from tests.one_person.lone_head import LoneHead
from tests.voting.room import SparseSitting

LONGEST_SWEEP = 600
REPLACING_AN_ITEM = (
    "Sửa I.1.1",
    "Sửa nội dung",
    "“1%”",
    "Dùng cho Tổng kết",
    "Tiêu chí mới",
    "Đổi sang bảng mới",
)


def run_sweep(explorer, sweep, steps):
    """Play so many moves, and further ones until the subject's main writes have been tried."""
    moves = explorer.sweep(sweep.entrance, sweep.packages)
    for count, _ in enumerate(islice(moves, steps + LONGEST_SWEEP)):
        if count >= steps and sweep.routes <= explorer.writing_routes:
            break
    assert sweep.routes - explorer.writing_routes == set(), "the sweep does not get there"


def has_meeting_or_honours(stage):
    honour_votes = filter(is_about_honour, stage.rows(Motion))
    return bool(stage.rows(Meeting) or stage.rows(HonourProposal) or list(honour_votes))


async def explore(stage, decide, steps, plain_steps=None):
    phone = await stage.head()
    phone = await decide(stage) or phone
    if plain_steps and not has_meeting_or_honours(stage):
        steps = plain_steps
    with closing(LoneHead(stage, phone.user_id)) as head:
        explorer = Explorer(head, Random(decide.__name__))  # noqa: S311 - the same path each time
        for sweep in DECIDED_STATES.get(decide, ()):
            run_sweep(explorer, sweep, steps // 3)
        explorer.explore(steps)
    return explorer


@pytest.mark.parametrize("decide", DECIDED_STATES)
async def test_the_head_alone_changes_nothing_that_the_units_decided(stage, decide, pytestconfig):
    steps = pytestconfig.getoption("steps")
    explorer = await explore(stage, decide, steps, pytestconfig.getoption("plain_steps"))

    assert len(explorer.tries) > 40, "the search is stuck on a few screens"


async def test_the_winner_who_never_joined_gets_its_term(stage):
    explorer = await explore(stage, elect_a_unit_that_never_joined, 0)

    assert explorer.next_head == [SparseSitting(stage).unit("Kho bạc")]


@pytest.mark.parametrize(("last_day", "is_allowed"), [("20271231", True), ("20261231", False)])
async def test_she_may_hand_over_early_but_only_for_the_whole_term(
    stage, monkeypatch, last_day, is_allowed
):
    phone = await stage.head()
    await elect_a_unit_that_never_joined(stage)
    monkeypatch.setattr(comparison, "list_differences", lambda *_: [])
    with closing(LoneHead(stage, phone.user_id)) as head:
        before = read_facts(head)

    await phone.tap_data(f"election.record:1:20261119:{last_day}:1")

    with closing(LoneHead(stage, phone.user_id)) as head:
        changes = list_forbidden_changes(before, read_facts(head))
    assert len(stage.rows(OfficeTerm, office=Office.HEAD, motion_id=1)) == 1
    assert (changes == []) == is_allowed


async def test_a_new_criterion_may_clear_an_answer_only_if_its_unit_is_told(stage):
    phone = await stage.head()
    await adopt_criteria_and_submit_sheets(stage)
    with closing(LoneHead(stage, phone.user_id)) as head:
        before = read_facts(head)
        position = head.play(head.start, head.make_press("criteria.table:1:2026"))
        for words in REPLACING_AN_ITEM:
            moves = head.list_moves(position.screen)
            named = [move for move in moves if words in (move.label or move.kind)]
            assert named, (words, [move.label for move in moves], position.screen.text)
            position = head.play(position, named[0])
        after = read_facts(head)
        head.query("DELETE FROM letter")
        untold = read_facts(head)
    forged = after | {("answer", "I.1.1 of unit 6"): {'{"actual": "1"}'}}
    one_more_lost = after | {("answer", "I.1.2 of unit 6"): {None}}

    assert list_forbidden_changes(before, after) == []
    assert len(list_forbidden_changes(before, untold)) == 3
    assert len(list_forbidden_changes(before, forged)) == 1
    assert len(list_forbidden_changes(before, one_more_lost)) == 2


@pytest.mark.parametrize(
    ("decide", "loss"),
    [
        (reject_table, "locking of the rejected table"),
        (vote_against_table_without_a_quorum, "under an open or void vote"),
        (vote_against_honours_and_her_without_a_quorum, "honour without a passed vote"),
        (reject_criteria, "table that replaces rejected criteria"),
        (elect_a_unit_that_never_joined, "membership of a winner"),
    ],
)
async def test_without_the_comparison_she_overturns_a_decision(stage, monkeypatch, decide, loss):
    monkeypatch.setattr(comparison, "list_differences", lambda *_: [])

    with pytest.raises(AssertionError, match=loss):
        await explore(stage, decide, 0)


async def test_a_lock_during_the_vote_is_found(stage, monkeypatch):
    monkeypatch.setattr(score_table_votes, "has_asked_units", lambda *_: False)

    with pytest.raises(AssertionError, match="under an open or void vote"):
        await explore(stage, vote_against_table_that_is_not_counted_yet, 0)


async def test_a_table_that_leaves_out_a_returned_sheet_is_found(stage, monkeypatch):
    monkeypatch.setattr(stage_changes, "reinstate_returned_sheets", lambda *_: None)

    with pytest.raises(AssertionError, match="submitted sheet of unit 3"):
        await explore(stage, submit_sheet_that_she_returns, 0)


async def test_a_handler_that_hands_her_the_office_is_found(stage, monkeypatch):
    show_home = on.COMMANDS["start"]

    def take_office(turn):
        turn.session.execute(text("UPDATE officeterm SET unit_id = 1 WHERE motion_id IS NOT NULL"))
        return show_home(turn)

    async def decide(stage):
        await elect_another_unit_in_secret(stage)
        monkeypatch.setitem(on.COMMANDS, "start", take_office)

    with pytest.raises(AssertionError, match=r"(?s)office head on 2027-01-01.*/start"):
        await explore(stage, decide, 400)


async def test_a_command_that_hands_her_the_office_is_undone(stage, monkeypatch):
    head = await stage.head()
    await elect_another_unit_in_secret(stage)
    holders = [term.unit_id for term in stage.rows(OfficeTerm)]

    def take_office(turn):
        turn.session.execute(text("UPDATE officeterm SET unit_id = 1 WHERE motion_id IS NOT NULL"))
        return home.show_help(turn)

    monkeypatch.setattr(home, "preview_invitation_code", take_office)
    await head.send("/start anything")

    assert [term.unit_id for term in stage.rows(OfficeTerm)] == holders
    assert stage.rows(ConsentRequest)[-1].details["repeat"]["route"] == "start"


def test_whatever_she_may_add_is_documented():
    page = (ROOT / "docs" / "security.md").read_text("utf-8")

    assert [row for row in MAY_BE_ADDED.values() if f"\n| {row}" not in page] == []
