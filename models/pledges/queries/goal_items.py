"""Load the links from criteria items to targets or practices, and the answers they offer."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal

from sqlmodel import Session

from models.criteria.queries import find_current, get_cached_table, map_links
from models.criteria.rules.answers import NOTE_LIMIT
from models.criteria.rules.table import Item
from models.people.access import Actor
from models.people.queries.features import load_features
from models.people.rules.features import Feature
from models.pledges.queries.goal import Goal, GoalProgress, GoalsState, load_goals
from models.pledges.rules.goal_items import (
    COMMENDED,
    CONTENTS,
    PRACTICES,
    asks_contents,
    asks_practices,
    format_practice_answer,
    format_result_answer,
    guess_practice_source,
    names_match,
    share_answer,
    takes_target,
)
from models.practices.queries import list_unit_practices
from models.practices.tables import Practice
from models.shared.refusals import UnknownButton


@dataclass(frozen=True, slots=True)
class ProgressFile:
    """A file attached to a progress report or a good practice."""

    sha256: str
    file_name: str
    file_kind: str
    file_size: int


@dataclass(frozen=True, slots=True)
class GoalOffer:
    """An answer that a unit can copy into an item with one press.

    `typed` is the answer as it would be typed; None until the unit has reported anything.
    """

    name: str
    """The name of the target or of the practices; empty for the agreement as a whole."""
    typed: str | None
    untold: str = ""
    """The key of a target that the unit must report on first."""
    said: str = ""
    files: tuple[ProgressFile, ...] = ()
    practices: bool = False
    """Whether the answer counts good practices instead of measuring a target."""
    target: Decimal | None = None
    """The registered plan, where the item asks the unit for its target."""


@dataclass(frozen=True, slots=True)
class BoundItem:
    """A linkable criteria item, with its current link and the possible ones."""

    item: Item
    key: str
    """The current link: a target's key, `CONTENTS`, `PRACTICES`, `COMMENDED`, or empty."""
    alike: tuple[str, ...]
    """The links that the item's name suggests."""
    fits: tuple[str, ...]
    """All possible links, the suggested ones first."""


def _map_item_links(session: Session, criteria_set_id: int) -> dict[str, str]:
    """Map each linked item's code to the key that the head has linked it to."""
    return {code: key for code, (key, _) in map_links(session, criteria_set_id).items()}


def collect_planned_goals(goals: GoalsState) -> dict[str, Goal]:
    """Return all units' targets that have a planned figure, by key, the agreement's first."""
    every = [goal for unit in goals.units for goal in unit.goals]
    every.sort(key=lambda goal: not goal.common)
    return {goal.key: goal for goal in every if goal.planned is not None}


def list_linkable_items(session: Session, state: GoalsState) -> tuple[BoundItem, ...]:
    """List the linkable items of the year's criteria table; empty without a table."""
    row = find_current(session, state.cluster_id, state.year)
    if row is None:
        return ()
    items = get_cached_table(session, row.id, row.content_hash).table.items
    bound = _map_item_links(session, row.id)
    goals = collect_planned_goals(state)
    return tuple(
        _bind_item(item, bound.get(item.code, ""), goals.values(), state)
        for item in items
        if takes_target(item) or asks_practices(item)
    )


def _bind_item(item: Item, key: str, goals: Iterable[Goal], state: GoalsState) -> BoundItem:
    alike = tuple(_iterate_alike_keys(item, goals, state))
    fits = [*alike]
    if takes_target(item):
        fits += [*(goal.key for goal in goals), *([CONTENTS] if state.common else [])]
    if asks_practices(item):
        fits += [PRACTICES, COMMENDED]
    return BoundItem(item, key, alike, tuple(dict.fromkeys(fits)))


def _iterate_alike_keys(item: Item, goals: Iterable[Goal], state: GoalsState) -> Iterator[str]:
    if asks_practices(item) and (likely := guess_practice_source(item)):
        yield likely
    if asks_contents(item) and state.common:
        yield CONTENTS
    if takes_target(item):
        yield from (goal.key for goal in goals if names_match(item, goal.content))


def get_linkable_item(items: Sequence[BoundItem], code: str) -> BoundItem:
    """Return the item with that code; raise UnknownButton if the table no longer has it."""
    for bound_item in items:
        if bound_item.item.code == code:
            return bound_item
    raise UnknownButton


def find_item_offer(
    session: Session,
    me: Actor,
    place: tuple[int, int, int],
    criteria_set_id: int,
    item: Item,
    assigned: Decimal | None,
    now: datetime,
) -> GoalOffer | None:
    """Return the answer that a unit can copy into an item; None without a link that fits.

    `place` is (cluster id, year, unit id). `assigned` is the target that the head gave the unit.
    """
    cluster_id, year, unit_id = place
    key = _map_item_links(session, criteria_set_id).get(item.code)
    feature = Feature.PRACTICES if key in (PRACTICES, COMMENDED) else Feature.REGISTRATION
    if key is None or feature not in load_features(session, cluster_id):
        return None
    if key in (PRACTICES, COMMENDED) and asks_practices(item):
        return _offer_practices(session, place, item, assigned, commended=key == COMMENDED)
    if not takes_target(item):
        return None
    unit = load_goals(session, me, cluster_id, year, now).get_unit(unit_id)
    if key == CONTENTS:
        return _offer_contents(item, assigned, [goal for goal in unit.goals if goal.common])
    goal = next((goal for goal in unit.goals if goal.key == key), None)
    return None if goal is None else _offer_goal(item, assigned, goal)


def _offer_goal(item: Item, assigned: Decimal | None, goal: Goal) -> GoalOffer | None:
    if goal.planned is None:
        return None
    plan = goal.planned
    at_plan = format_result_answer(item, assigned, goal.content, plan, plan) if plan else None
    stated = (at_plan or "").partition("/")[2]
    target = Decimal(stated) if stated else None
    if goal.told is None or goal.told.actual is None or goal.is_awaited:
        return GoalOffer(goal.content.text, None, goal.key, target=target)
    answer = format_result_answer(item, assigned, goal.content, goal.told.actual, goal.planned)
    if answer is None:
        return None
    return GoalOffer(
        goal.content.text,
        answer,
        said=goal.told.said,
        files=_list_files([goal.told]),
        target=target,
    )


def _offer_contents(
    item: Item, assigned: Decimal | None, goals: Sequence[Goal]
) -> GoalOffer | None:
    if not goals:
        return None
    untold = next((goal.key for goal in goals if goal.is_awaited or not goal.has_verdict), "")
    if untold:
        return GoalOffer("", None, untold)
    answer = share_answer(item, assigned, sum(goal.done for goal in goals), len(goals))
    told = [goal.told for goal in goals if goal.told]
    return None if answer is None else GoalOffer("", answer, files=_list_files(told))


def _offer_practices(
    session: Session,
    place: tuple[int, int, int],
    item: Item,
    assigned: Decimal | None,
    *,
    commended: bool,
) -> GoalOffer | None:
    told = list_unit_practices(session, *place, commended=commended)
    answer = format_practice_answer(item, assigned, len(told))
    if answer is None or (commended and not told):
        return None
    names = "; ".join(practice.name for practice in told)[:NOTE_LIMIT]
    return GoalOffer(
        names, answer if told else None, said=names, files=_list_files(told), practices=True
    )


def _list_files(told: Sequence[GoalProgress] | Sequence[Practice]) -> tuple[ProgressFile, ...]:
    return tuple(
        ProgressFile(report.sha256, report.file_name, report.file_kind, report.file_size)
        for report in told
        if report.file_kind
    )
