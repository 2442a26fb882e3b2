"""The head links items of the criteria table to targets of the year, or to good practices."""

from handlers.pledges import goal_items_view as view
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.pledges.actions import goal_items as act
from models.pledges.queries.goal import GoalsState, load_goals
from models.pledges.queries.goal_items import (
    collect_planned_goals,
    get_linkable_item,
    list_linkable_items,
)


def _load_goals(turn: Turn, cluster_id: int, year: int) -> GoalsState:
    access.require_right(turn.me, cluster_id, Right.RUN)
    return load_goals(turn.session, turn.me, cluster_id, year, turn.now)


@on.show("goal.items")
def list_linked_items(turn: Turn, cluster_id: int, year: int, page: PageNumber = 0) -> Screen:
    """List the items that ask for a result, and what each is linked to."""
    state = _load_goals(turn, cluster_id, year)
    return view.render_item_goal_links(
        state, list_linkable_items(turn.session, state), collect_planned_goals(state), page, turn.t
    )


@on.show("goal.item")
def ask_item_goal(
    turn: Turn, cluster_id: int, year: int, item_code: str, page: PageNumber = 0
) -> Screen:
    """Ask which target an item is linked to."""
    state = _load_goals(turn, cluster_id, year)
    item = get_linkable_item(list_linkable_items(turn.session, state), item_code)
    return view.ask_goal_for_criteria_item(state, item, collect_planned_goals(state), page, turn.t)


@on.act("goal.bind")
def link_item_to_goal(
    turn: Turn, cluster_id: int, year: int, item_code: str, goal_key: str
) -> Screen:
    """Link an item to a target or to good practices; the key "none" removes its link."""
    key = "" if goal_key == "none" else goal_key
    act.link_item(turn.session, turn.me, cluster_id, year, item_code, key, turn.now)
    state = _load_goals(turn, cluster_id, year)
    item = get_linkable_item(list_linkable_items(turn.session, state), item_code).item
    notice = view.describe_saved_link(item, key, collect_planned_goals(state), turn.t)
    return list_linked_items(turn, cluster_id, year).with_notice(notice)
