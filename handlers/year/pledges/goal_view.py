"""Targets of the year on screen: plan, done, per cent; for one unit, and for the head by target."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import (
    Button,
    Row,
    Screen,
    Table,
    blocks,
    button,
    lines,
    split_into_rows,
    to_plain_text,
)
from handlers.words import bar, bold, comrade, home_button, quote, small
from models.year.queries.goal import WHOLE, Goal, GoalsState, Told, UnitGoals
from models.year.rules.agreement import Content

SHOWN = 6
UNITS_SHOWN = 8
NAME = 120
"""Characters of a target's name in a list; its own card has all of it."""
NEXT = 34
HEADING = 60


def topic(found: GoalsState) -> str:
    """What the cards about a year's targets are about."""
    return f"goals:{found.cluster_id}:{found.year}"


def _title(found: GoalsState, name: str, t: Translator) -> Markup:
    return lines(bold(t("🎯 Targets of %(year)s", year=found.year)), Markup("{}").format(name))


def plan_words(content: Content, t: Translator) -> Markup:
    """What is planned, with its unit."""
    return (
        t("Plan: <b>%(plan)s</b>", plan=content.planned)
        if content.plan
        else t("No plan in numbers.")
    )


def told_words(goal: Goal, t: Translator) -> Markup:
    """How far it is, in a few words."""
    told = goal.told
    if told is None:
        return t("not told yet")
    state = t("done") if told.done else t("under way")
    if not told.amount:
        return state
    share = state if goal.percent is None else f"{goal.percent}%"
    return Markup("<b>{}</b> · {}").format(told.amount, share)


def _mark(goal: Goal) -> str:
    if goal.told is None:
        return "⬜"
    return "✅" if goal.done else "🔸"


# -- one unit -------------------------------------------------------------------------------------


def listing(
    found: GoalsState,
    unit: UnitGoals,
    page: int,
    t: Translator,
    *,
    own: bool,
    sees_all: bool,
    sheet: int,
) -> Screen:
    """All targets of a unit; the next that is to be told is one press away.

    `sheet`: the id of the reader's own sheet while it is being filled in, else 0.
    """
    args = (found.cluster_id, found.year, unit.unit_id)
    here = paged(unit.goals, page, SHOWN, "goal.list", *args)
    numbered = list(enumerate(here.rows, here.first))
    left = len(unit.untold)
    text = blocks(
        _title(found, unit.name, t),
        lines(*(_line(number, each, t) for number, each in numbered))
        if unit.goals
        else t("There are no targets yet: neither in the agreement nor registered by the unit."),
        unit.goals
        and lines(
            t("Told: %(part)s/%(all)s", part=len(unit.goals) - left, all=len(unit.goals)),
            left
            and found.next_at
            and t("To be told before the scoring of %(day)s.", day=t.date(found.next_at)),
        ),
    )
    looks = [button(f"🎯 {number}", "goal.one", *args, each.key) for number, each in numbered]
    rows = [*split_into_rows(looks, 3), *here.turning]
    if own and left:
        rows.insert(0, (_next(found, unit, t),))
    rows += _back_to_sheet(sheet, t)
    if sees_all:
        rows.append((button(t("👥 Targets of all units"), "goal.board", *args[:2]),))
    return Screen(text, (*rows, (home_button(t),)), route=here.route, topic=topic(found))


def _back_to_sheet(sheet: int, t: Translator) -> list[tuple[Button, ...]]:
    return [(button(t("📋 The unit's sheet"), "sheet.show", sheet),)] if sheet else []


def _next(found: GoalsState, unit: UnitGoals, t: Translator) -> Button:
    each = unit.untold[0]
    words = t("▶️ Tell: %(name)s", name=to_plain_text(each.content.text, NEXT))
    args = (found.cluster_id, found.year, unit.unit_id, each.key)
    return button(words, "goal.one", *args, style="primary")


def _line(number: int, goal: Goal, t: Translator) -> Markup:
    content = goal.content
    plan = f" ({content.planned})" if content.plan else ""
    stale = goal.told is not None and not goal.fresh
    return Markup("{} {}. {}{}: {}{}").format(
        _mark(goal),
        number,
        to_plain_text(content.text, NAME),
        plan,
        told_words(goal, t),
        small(Markup(" ({})").format(t.date(goal.told.at))) if stale and goal.told else "",
    )


def one(
    found: GoalsState, unit: UnitGoals, goal: Goal, t: Translator, *, own: bool, sheet: int
) -> Screen:
    """One target: plan, done, per cent; what is typed now is how far the unit is.

    `sheet`: as for `listing`.
    """
    args = (found.cluster_id, found.year, unit.unit_id)
    told, number = goal.told, goal.planned is not None
    text = blocks(
        _title(found, unit.name, t),
        lines(bold(goal.content.text), plan_words(goal.content, t)),
        _standing(goal, told, t) if told else t("⬜ Not told yet."),
        own and bold(_question(goal, t)),
        own
        and told
        and not told.file_name
        and small(t("📎 A photo or file may be sent as proof.")),
    )
    rows: list[tuple[Button, ...]] = []
    if own and not number:
        wanted = ((t("✅ It is done"), 1), (t("🔸 Under way"), 0))
        rows.append(tuple(button(words, "goal.done", *args, goal.key, to) for words, to in wanted))
    if own and goal.fresh and unit.untold:
        rows.append((_next(found, unit, t),))
    if told and told.file_name:
        rows.append((button(t("📎 Open the file"), "goal.file", *args, goal.key),))
    rows += _back_to_sheet(sheet, t)
    rows.append((button(t("◀️ All targets"), "goal.list", *args),))
    return Screen(
        text,
        tuple(rows),
        route=pack("goal.one", *args, goal.key),
        topic=topic(found),
        asks=pack("goal.told", *args, goal.key) if own else "",
        takes=pack("goal.proof", *args, goal.key) if own else "",
    )


def _standing(goal: Goal, told: Told, t: Translator) -> Markup:
    share = goal.percent
    return lines(
        t("So far: %(done)s", done=told_words(goal, t)),
        share is not None and bar(min(share, WHOLE), WHOLE),
        told.said and quote(told.said),
        told.file_name and Markup("📎 {}").format(told.file_name),
        small(t("%(who)s, %(when)s", who=comrade(told.by, t), when=t.moment(told.at))),
        not goal.fresh and t("⚠️ This was told for an earlier scoring. Please tell it anew."),
    )


def _question(goal: Goal, t: Translator) -> Markup:
    if goal.planned is None:
        return t("Is it done? Press an answer, or type what has been reached.")
    return t(
        "How much has been reached? Please type the number, with a few words if need be: "
        "%(example)s",
        example=t("480, accepted on 30/05"),
    )


# -- the head -------------------------------------------------------------------------------------


def board(found: GoalsState, page: int, t: Translator, *, runs: bool) -> Screen:
    """How much each unit has told and reached, and who has said nothing."""
    args = (found.cluster_id, found.year)
    here = paged(found.units, page, UNITS_SHOWN, "goal.board", *args)
    silent = [each.short_name for each in found.units if each.untold]
    listed = lines(*(_unit_line(each, t) for each in here.rows))
    text = blocks(
        _title(found, found.cluster_name, t),
        listed,
        lines(
            silent and t("Not told everything: %(units)s.", units=t.joined(silent)),
            found.next_at and t("Next scoring: %(day)s", day=t.date(found.next_at)),
        ),
    )
    looks = [
        button(each.short_name, "goal.list", *args, each.unit_id)
        for each in here.rows
        if each.goals
    ]
    rows = [*split_into_rows(looks, 2), *here.turning]
    if found.common:
        words = t("🎯 Target by target")
        rows.insert(0, (button(words, "goal.across", *args, 0, style="primary"),))
    if runs and silent:
        count = len(silent)
        words = t.n("📨 Remind %(count)s unit", "📨 Remind %(count)s units", count)
        rows.append((button(words, "goal.remind", *args),))
    if runs:
        rows.append((button(t("🔗 Targets in the self-score sheet"), "goal.items", *args),))
    return Screen(
        text, (*rows, (home_button(t),)), route=here.route, topic=topic(found), listed=listed
    )


def untold_letter(found: GoalsState, units: Sequence[UnitGoals], t: Translator) -> Screen:
    """The head asks how far the reader's units are."""
    text = blocks(
        t(
            "%(cluster)s asks the units to tell how far they are with the year's targets.",
            cluster=found.cluster_name,
        ),
        lines(
            *(
                t.n(
                    "%(unit)s: %(count)s target to tell",
                    "%(unit)s: %(count)s targets to tell",
                    len(each.untold),
                    unit=each.short_name,
                )
                for each in units
            )
        ),
    )
    rows = [
        (
            button(
                t("🎯 Tell: %(unit)s", unit=each.short_name) if units[1:] else t("🎯 Tell now"),
                "goal.list",
                found.cluster_id,
                found.year,
                each.unit_id,
                style="primary",
            ),
        )
        for each in units
    ]
    return Screen(text, tuple(rows))


def as_table(found: GoalsState, t: Translator) -> Table:
    """Unit by unit what is reached of each target of the agreement, all at once."""
    names = (
        to_plain_text(Markup("{}. {}").format(number, each.content.text), HEADING)
        for number, each in enumerate(found.common, start=1)
    )
    return Table(
        (to_plain_text(t("Unit")), to_plain_text(t("Told")), *names),
        tuple(
            Row(
                (
                    unit.name,
                    f"{len(unit.goals) - len(unit.untold)}/{len(unit.goals)}",
                    *(to_plain_text(told_words(unit.goal(each.key), t)) for each in found.common),
                ),
                pack("goal.list", found.cluster_id, found.year, unit.unit_id),
            )
            for unit in found.units
        ),
    )


def _unit_line(unit: UnitGoals, t: Translator) -> Markup:
    if not unit.goals:
        return t("⬜ %(unit)s: no targets", unit=unit.short_name)
    return t(
        "%(mark)s %(unit)s: told %(told)s/%(all)s, reached %(done)s",
        mark="⬜" if unit.untold else "✅",
        unit=unit.short_name,
        told=len(unit.goals) - len(unit.untold),
        all=len(unit.goals),
        done=sum(each.done for each in unit.goals),
    )


def across(found: GoalsState, page: int, t: Translator) -> Screen:
    """A target of the agreement, and how far every unit is with it; the next one beside it."""
    here = paged(found.common, page, 1, "goal.across", found.cluster_id, found.year)
    back = (button(t("◀️ All units"), "goal.board", found.cluster_id, found.year),)
    if not here.rows:
        return Screen(_title(found, found.cluster_name, t), (back,), route=here.route)
    goal = here.rows[0]
    text = blocks(
        _title(found, found.cluster_name, t),
        lines(
            bold(Markup("{}. {}").format(here.first, goal.content.text)),
            plan_words(goal.content, t),
        ),
        lines(*(_across_line(unit, unit.goal(goal.key), t) for unit in found.units)),
    )
    return Screen(text, (*here.turning, back), route=here.route, topic=topic(found))


def _across_line(unit: UnitGoals, goal: Goal, t: Translator) -> Markup:
    old = goal.told is not None and not goal.fresh
    return Markup("{} {}: {}{}").format(
        _mark(goal),
        unit.short_name,
        told_words(goal, t),
        small(Markup(" ({})").format(t.date(goal.told.at))) if old and goal.told else "",
    )
