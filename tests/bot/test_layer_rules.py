"""The chat layer keeps its shape: one way for a message, and few routes that it knows by name."""

import ast
from functools import cache

import grimp
import pytest

from handlers.routing_tables import on
from handlers.scoring.sheets.sheet_routes import is_own_sheet_route, is_sheet_step
from handlers.toolkit.route import is_draft_order, is_home, is_reply_route
from handlers.voting.casting import ballot_routes
from handlers.voting.conference.chair_routes import is_chair_route, is_chair_step
from tests.architecture_helpers import ROOT, sources, tree_of

GENERAL_CODE = ("bot/page", "bot/sending", "bot/turns", "bot/zalo", "handlers/intents")
OF_ONE_SUBJECT = (
    "bot/page/vote_echoes.py",
    "bot/turns/zalo_chat/ballot_replies.py",
    "bot/turns/zalo_chat/meeting_questions.py",
    "bot/turns/zalo_chat/meeting_summary.py",
    "bot/turns/zalo_chat/news.py",
    "bot/turns/zalo_chat/notification_text.py",
    "handlers/intents/answering",
    "handlers/intents/commands",
    "handlers/intents/readers",
)
"""These serve one feature each, and so may know its routes."""
MOST_ROUTE_TESTS = 51
"""Lower this when you remove one. For a new question, declare a trait or name the question."""


@cache
def list_route_names():
    tables = (on.ROUTES, on.ACTS, on.IDEMPOTENT_ACTS, on.ANSWERS, on.FORMS, on.FILES)
    return sorted(set().union(*tables))


def select_routes(question):
    return {name for name in list_route_names() if question(f"{name}:1")}


def test_nothing_that_handle_event_reaches_calls_it_again():
    graph = grimp.build_graph("bot", cache_dir=None)
    reached = graph.find_upstream_modules("bot.turns.routing") | {"bot.turns.routing"}
    paths = [ROOT / f"{module.replace('.', '/')}.py" for module in sorted(reached)]
    callers = [
        path.name
        for path in paths
        if path.exists()
        for node in ast.walk(tree_of(path))
        if isinstance(node, ast.Name) and node.id == "handle_event"
    ]

    assert "bot.turns.reading" in reached
    assert callers == []


def test_reading_a_zalo_message_cannot_reach_handle_event():
    graph = grimp.build_graph("bot", cache_dir=None)

    assert not graph.chain_exists("bot.turns.zalo_chat.reading", "bot.turns.routing")
    assert graph.chain_exists("bot.turns.zalo_chat.acting", "bot.turns.routing")


@pytest.mark.parametrize(
    ("question", "names"),
    [
        (ballot_routes.is_ballot_screen, "ballot.show"),
        (ballot_routes.is_result_screen, "results.show"),
        (ballot_routes.opens_blank_ballot, "ballot.vote"),
        (ballot_routes.is_ballot_paper, "ballot.vote ballot.sure"),
        (ballot_routes.is_part_of_voting, "ballot.vote ballot.sure ballot.about"),
        (ballot_routes.picks_choice, "ballot.tap ballot.pick"),
        (
            ballot_routes.marks_or_casts,
            "ballot.tap ballot.pick ballot.toggle ballot.rank ballot.cast",
        ),
        (is_chair_step, "chair.show"),
        (on.accepts_invitation, "join.accept join.new join.same"),
    ],
)
def test_a_named_question_selects_routes_that_exist(question, names):
    assert select_routes(question) == set(names.split())


@pytest.mark.parametrize(
    ("question", "families"),
    [(is_chair_route, {"chair"}), (is_reply_route, {"ask"}), (is_draft_order, {"ask", "quick"})],
)
def test_a_named_question_selects_whole_families_of_routes(question, families):
    expected = {name for name in list_route_names() if name.partition(".")[0] in families}

    assert select_routes(question) == expected != set()


def test_her_own_sheet_has_its_files_but_no_reviewers_screen_and_no_preview():
    steps = select_routes(is_sheet_step)
    around = select_routes(is_own_sheet_route) - steps

    assert {"sheet.item", "sheet.check"} <= steps
    assert {"evidence.show", "filing.where", "sheetfiles.show", "workbook.show"} <= around
    assert around.isdisjoint({"evidence.of", "evidence.send", "evidence.all", "workbook.preview"})


def test_home_and_the_traits_select_their_routes():
    assert [name for name in list_route_names() if is_home(name)] == ["home.show"]
    assert {name: traits.joins for name, traits in on.TRAITS.items() if traits.joins} == {
        "join.accept": "seat",
        "join.same": "seat",
        "join.new": "seat",
        "join.way": "login",
    }
    assert select_routes(lambda to: on.get_traits(to).signs_in) == {"bells.zalo", "ways.code"}
    assert select_routes(lambda to: on.get_traits(to).in_group) == {"group.link", "group.status"}


def test_two_handlers_of_one_name_add_up_their_traits(monkeypatch):
    monkeypatch.setattr(on, "TRAITS", {})

    on.act("script.save", light=True)
    on.text("script.save", returns_to="chair")

    assert on.get_traits("script.save:1") == on.Traits(light=True, returns_to="chair")
    assert on.get_traits("script.other") == on.Traits()


def names_route(node, constants, own_family):
    """Say whether an expression holds another package's route, or the beginning of some."""
    for part in ast.walk(node):
        if isinstance(part, ast.Name) and part.id in constants:
            return True
        text = part.value if isinstance(part, ast.Constant) else None
        if isinstance(text, str) and "." in text and not text.startswith(own_family):
            beginning = text.partition(":")[0]
            if any(name.startswith(beginning) for name in list_route_names()):
                return True
    return False


def list_route_tests(tree, own_family):
    """List the lines of a module that compare a route with a name, directly or by a constant."""
    constants = {
        node.targets[0].id
        for node in tree.body
        if isinstance(node, ast.Assign) and names_route(node.value, (), own_family)
    }
    lines = set()
    for node in ast.walk(tree):
        called = node.func if isinstance(node, ast.Call) else None
        is_prefix_test = isinstance(called, ast.Attribute) and called.attr == "startswith"
        is_test = is_prefix_test or isinstance(node, ast.Compare)
        if is_test and names_route(node, constants, own_family):
            lines.add(node.lineno)
    return sorted(lines)


def test_general_code_tests_no_more_routes_by_name():
    found = []
    for path, tree in sources(*GENERAL_CODE):
        name = path.relative_to(ROOT).as_posix()
        own_family = ("ask.",) if name.startswith("handlers/intents") else ()
        if not name.startswith(OF_ONE_SUBJECT):
            found += [f"{name}:{line}" for line in list_route_tests(tree, own_family)]

    assert 0 < len(found) <= MOST_ROUTE_TESTS, "\n".join(found)
