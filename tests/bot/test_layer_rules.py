"""The chat layer keeps its shape: one way for a message, and few names of other packages' routes."""

import ast

import grimp

from tests.architecture_helpers import ROOT, tree_of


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
